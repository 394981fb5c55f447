/**
 * Histories of operations on a running line, and their checks. The clients' calls, answers and
 * times enter; the first operation that no correct line can have answered leaves. Nothing here asks
 * a node anything.
 *
 * <p>The record is a list, the watch at a post is a register, and notices are compared and set. The
 * list shows its own order: an append to place i comes at 2i+1, a read of size n at 2n, and an
 * operation that returned before another was called must not come after it. Notices are judged in
 * the order of their places. Registers are judged by Wing and Gong's search with Lowe's memory, of
 * 2,000,000 steps at most: an undecided history fails.
 *
 * <p>A history is a file of JSON, one operation a line:
 *
 * <ul>
 *   <li>{@code client}: one call at a time; {@code node}, {@code run}, {@code host}: who was asked,
 *       which start of it, whether it hosts.
 *   <li>{@code act}: {@code SAY}, {@code SIZE}, {@code ENTRY} of the list; {@code TAKE}, {@code
 *       HOLDER} of a register; {@code DECLARE}, {@code NOTICE} (read from the copies in the end) of
 *       notices.
 *   <li>{@code key}: {@code record}, {@code party/post}, or the party of the notice; {@code value}:
 *       what was said, stands there, was written or read, or null.
 *   <li>{@code index}: the place or the size; {@code basis}, of {@code NOTICE} alone: the record
 *       that it was compared with, as a size.
 *   <li>{@code outcome}: {@code OK}, {@code KEPT}, {@code REFUSED}, {@code UNKNOWN} (no answer); of
 *       {@code NOTICE}, whether it counts or is stale.
 *   <li>{@code callUs}, {@code returnUs}: µs since the beginning, by one clock.
 * </ul>
 */
@NullMarked
package hotline.testkit.history;

import org.jspecify.annotations.NullMarked;
