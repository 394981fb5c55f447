/**
 * Converts flights, conflicts and zones into two-dimensional features for other systems' maps. The
 * map layers and the TAK connector share this code, so that one place decides what an export
 * reveals.
 */
@NullMarked
package hotline.connectors.picture;

import org.jspecify.annotations.NullMarked;
