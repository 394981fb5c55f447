/**
 * Voice calls between two parties.
 *
 * <p>The {@link hotline.voice.Switchboard} processes the urgent messages that ring, answer and end
 * a call. While a call is connected, each node signs the Opus packets of its own officers and sends
 * them to the other node. Received audio is played only after its sender's signature has been
 * verified, and the node never decodes audio. The module reaches the rest of the node only through
 * {@link hotline.voice.CallHost}.
 */
@NullMarked
package hotline.voice;

import org.jspecify.annotations.NullMarked;
