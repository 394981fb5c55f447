/** Assembles, starts and stops a node. The rules of the line are in {@code hotline.line}. */
@NullMarked
package hotline.node.wiring;

import org.jspecify.annotations.NullMarked;
