/**
 * Stores what only this party may know about its flights: their routes, labels and aircraft, and
 * the requests with which they were entered. The code that answers another party cannot reach this
 * package, which {@code ArchitectureTest} checks.
 */
@NullMarked
package hotline.node.own;

import org.jspecify.annotations.NullMarked;
