/**
 * Stores what only this party may know about its flights: their routes, labels and aircraft, and
 * the requests with which they were entered. The code that answers another party cannot reach this
 * package, which {@code ArchitectureTest} checks. {@link hotline.node.own.FlightData} lists each
 * kind of data, with its lifetime and its way to another line.
 */
@NullMarked
package hotline.node.own;

import org.jspecify.annotations.NullMarked;
