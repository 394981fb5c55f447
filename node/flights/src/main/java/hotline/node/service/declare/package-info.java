/** Checks, declares and amends this party's flights. */
@NullMarked
package hotline.node.service.declare;

import org.jspecify.annotations.NullMarked;
