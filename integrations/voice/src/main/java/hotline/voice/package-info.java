/**
 * Voice calls between two parties.
 *
 * <p>The {@link hotline.voice.Switchboard} processes the urgent messages that ring, answer and end
 * a call. While a call is connected, each node signs the Opus packets of its own officers and sends
 * them to the other node. Received audio is played only after its sender's signature has been
 * verified, and the node never decodes audio. The module reaches the rest of the node only through
 * {@link hotline.voice.CallHost}.
 *
 * <p><b>Nodes relay and sign the speech of a call.</b> WebRTC would tolerate packet loss better,
 * but it needs a TURN server, exposes the browsers to the other party, and leaves no evidence with
 * the nodes. A media server needs further ports, and signs nothing. The page therefore sends Opus
 * packets to its own node, which signs and forwards them. The price is that TCP turns loss into
 * delay, and that another party's bytes reach the browser's Opus decoder.
 *
 * <p><b>Speech is posted one batch at a time.</b> A long-lived response would need its own
 * deadlines and its own reverse channel, and could fill the link's queue in front of a STOP. A
 * repeatable POST uses the existing transport unchanged, and with one batch in flight the queue
 * cannot grow. It also needs one signature for each batch instead of each packet. The price is up
 * to one round trip of further delay.
 */
@NullMarked
package hotline.voice;

import org.jspecify.annotations.NullMarked;
