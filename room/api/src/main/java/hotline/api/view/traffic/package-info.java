/** The immutable results of queries about live traffic and its alerts. */
@NullMarked
package hotline.api.view.traffic;

import org.jspecify.annotations.NullMarked;
