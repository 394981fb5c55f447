/** A simulated network link on loopback, for tests and benchmarks with real sockets. */
@NullMarked
package hotline.testkit.link;

import org.jspecify.annotations.NullMarked;
