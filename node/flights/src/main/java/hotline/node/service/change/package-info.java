/** Turns a change in flight into the amendment of a sortie. */
@NullMarked
package hotline.node.service.change;

import org.jspecify.annotations.NullMarked;
