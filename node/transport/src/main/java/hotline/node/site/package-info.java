/** Describes where a node listens, and how its users reach it. */
@NullMarked
package hotline.node.site;

import org.jspecify.annotations.NullMarked;
