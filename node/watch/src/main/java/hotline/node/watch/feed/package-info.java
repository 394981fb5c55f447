/**
 * Reads live traffic from receivers, trackers and recordings, and decodes it into bounded queues of
 * reports.
 *
 * <p>Each feed has its own thread and shares only the clock with other feeds. All input is
 * untrusted: lines, frames, datagrams and bodies are limited in size before they are decoded, and
 * undecodable input is counted. A feed that fails is retried with exponential backoff, and one that
 * floods loses only its own oldest reports. Feed input must never block the node, and this package
 * does not forward it.
 *
 * <p><b>A slow feed lengthens a track's life, not its prediction.</b> A feed's limits decide when
 * its tracks are coasting and lost, so that a tracker that reports every two minutes does not raise
 * false faults. They do not extend the 15 s for which a position is extrapolated. A helicopter can
 * be miles from its extrapolated position after two minutes, and "no alert" would then be a claim
 * without evidence.
 */
@NullMarked
package hotline.node.watch.feed;

import org.jspecify.annotations.NullMarked;
