/**
 * The reverse channel, which carries a node's calls over connections that the called party opens.
 * It is used while only one of two parties can open connections, for example because of NAT.
 *
 * <p>The node that cannot connect is the <i>caller</i>. It detects the condition ({@link
 * hotline.node.reverse.DirectRouteMonitor}), asks for polls in its responses to the other party's
 * calls, and queues its own calls ({@link hotline.node.reverse.CallQueue}). The other node polls
 * for them, executes them and returns the replies ({@link hotline.node.reverse.Poller}).
 *
 * <p>Polls and carried calls are untrusted input. Neither names a party: the identity always comes
 * from the TLS connection. Nothing is sent while both parties can connect.
 *
 * <p>The reverse channel carries whole HTTP requests and passes them through the same routes as
 * direct ones, so a new peer call needs no extra support and cannot gain extra rights. Urgent and
 * routine calls share no queue, thread or connection. The direct route is probed at least once a
 * minute, and is used again as soon as it responds. One risk remains: while the direct route is
 * blocked, anyone who holds a party's TLS key can collect the calls to that party without
 * controlling its address.
 */
@NullMarked
package hotline.node.reverse;

import org.jspecify.annotations.NullMarked;
