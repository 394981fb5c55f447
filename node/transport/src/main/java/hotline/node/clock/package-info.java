/** Decides which time has certainly passed, although the machine's clock may be wrong. */
@NullMarked
package hotline.node.clock;

import org.jspecify.annotations.NullMarked;
