/**
 * Connects the node to its party's TAK server, by Cursor on Target (CoT) in XML over mutual TLS.
 *
 * <p>Active volumes are sent as shapes, and each STOP and DISTRESS as an emergency and a chat
 * message. Air tracks from the server are passed to a traffic feed. Events are unsigned, so nothing
 * that arrives can send, acknowledge or lift a message. The protocol has no delivery receipts, so
 * this package knows only what was sent to the server, and never what was delivered.
 *
 * <p>The attributes {@code ce} and {@code le} are ignored, because gateways do not write these
 * errors in metres. An estimated position is used, because it still indicates an aircraft. An
 * emergency is cancelled only on evidence that its message has ended, because a false cancellation
 * is worse than a late one.
 */
@NullMarked
package hotline.connectors.tak;

import org.jspecify.annotations.NullMarked;
