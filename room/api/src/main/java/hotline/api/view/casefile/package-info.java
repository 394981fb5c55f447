/** The immutable results of queries about incidents, breaches and the working group. */
@NullMarked
package hotline.api.view.casefile;

import org.jspecify.annotations.NullMarked;
