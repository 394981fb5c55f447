/**
 * Runs the sharing of positions: the threads that send and check them, the supervisor's switches,
 * and their storage. The module {@code positions} decides what is sent, and what raises an alert.
 *
 * <p>Received positions leave this package only through {@link hotline.api.query.PositionApi}. They
 * never enter {@link hotline.node.watch.feed.LiveTraffic}, so they cannot change one of its alerts,
 * and cannot reach a WARNING, a connector or another party.
 */
@NullMarked
package hotline.node.service.positions;

import org.jspecify.annotations.NullMarked;
