/** The immutable results of queries about the line, its flights and its messages. */
@NullMarked
package hotline.api.view;

import org.jspecify.annotations.NullMarked;
