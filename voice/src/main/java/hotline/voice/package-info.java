/**
 * Voice calls between two parties.
 *
 * <p>The {@link hotline.voice.Switchboard} follows the urgent messages that ring, answer and end a
 * call. While a call is connected, each node signs the Opus packets of its own officers and sends
 * them to the other node. Nothing is played that its party has not signed, and no audio is ever
 * decoded. The module reaches the rest of the node only through {@link hotline.voice.CallHost}.
 */
@NullMarked
package hotline.voice;

import org.jspecify.annotations.NullMarked;
