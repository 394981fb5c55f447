/**
 * The protocol between nodes: the calls, the client that makes them, and the handlers that answer
 * them. All input from other parties is untrusted until it has been verified. Nothing here depends
 * on an HTTP server.
 *
 * <p>The timeout of a call is the sum of the time that the called node may need (2 s for an urgent
 * message), twice the measured delay, and the time to transfer the request and the response at the
 * minimum rate of {@code LinkLimits}. The response is counted as at most 2 KB or, for a file, a
 * poll or the answer to a detail request, as at most its size limit. A peer therefore cannot
 * prolong a call by continuing to send.
 *
 * <p><b>Connections between nodes always use small segments.</b> Switching to small segments only
 * after a path has lost large ones would make the first long STOP wait for that discovery. The
 * permanent limit costs about 6% of the link's capacity, and slows a long download on a link that
 * loses packets. Only the caller sets it, because a limit on the listening port would hide a faulty
 * path from the other party's probe.
 *
 * <p><b>Nodes use HTTP/1.1.</b> With HTTP/2, all calls to a party share one connection. One stalled
 * call then delays the others, and closing the connection aborts them all.
 *
 * <p><b>Calls between nodes do not use the JDK's HTTP client.</b> A slow link imposes three
 * requirements. A handshake must continue after the call that started it has timed out, spare
 * connections must be open before an alarm needs one, and a timeout must be extended while bytes
 * are arriving. The JDK's client exposes neither its connections nor progress below TLS, and it
 * closes a connection when the call times out.
 *
 * <p><b>Planning takes as long as its sequential round trips.</b> A follower posts its declaration,
 * and has it in its verified record when the host's checkpoint arrives one round trip later. The
 * host's promise does not suffice, because it does not show what precedes the entry. Only then can
 * the follower request details, because its record determines which notices it asks for and holds
 * their commitments. A third round trip is needed if the other flight may lie within the minima but
 * outside the extents; the terms ration such enquiries, so a node spends one only on airspace that
 * is still unanswered. These cases add round trips:
 *
 * <ul>
 *   <li>The checkpoint contains entries that are not in the follower's outbox, and must be
 *       downloaded. Each further bundle adds one, as does each hash tile if the follower is more
 *       than 256 entries behind.
 *   <li>The entries exceed what the link is known to carry in a second, so that one transfer could
 *       delay a STOP. This limit starts at 600 bytes, grows up to eightfold with each transfer, and
 *       expires after 10 s.
 *   <li>An earlier checkpoint is not cosigned yet. The host sends one at a time, because the
 *       witness protocol proves consistency from the last cosigned size, and a second one could
 *       delay a STOP.
 *   <li>No connection is idle, so TCP and TLS each need a round trip.
 * </ul>
 *
 * <p>A move takes one round trip each for its enquiry, its amendment and its WILCO, which must not
 * report a move that the host may still refuse. The new version has a new commitment, so both nodes
 * compare it again meanwhile. A plan enquires about the flights that block a move only after its
 * first search, because asking about all flights would disclose more.
 */
@NullMarked
package hotline.node.peer;

import org.jspecify.annotations.NullMarked;
