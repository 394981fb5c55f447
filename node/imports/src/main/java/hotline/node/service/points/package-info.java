/**
 * Shows, changes, loads and exports the party's {@linkplain hotline.node.points list of points}.
 */
@NullMarked
package hotline.node.service.points;

import org.jspecify.annotations.NullMarked;
