/** The page of the map layers. */
@NullMarked
package hotline.console.layer;

import org.jspecify.annotations.NullMarked;
