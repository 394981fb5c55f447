package hotline.api.view;

import org.jspecify.annotations.Nullable;

/**
 * Identifies the officer, if any, who signed a statement with a personal key in addition to the
 * node's signature.
 *
 * @param officer the name under which the officer's key is enrolled; null if the statement has no
 *     valid signature of an officer
 * @param code {@code ok} if an officer signed, {@code none} if no officer signed, {@code
 *     sender-not-verified} if the sender is unknown, or otherwise the reason why the officer's
 *     signature is invalid
 */
public record SignedBy(@Nullable String officer, String code) {
  /**
   * Indicates that the sender of a message could not be verified. Either this node could not
   * identify the signing key when the message arrived, or the message is still not in the record.
   */
  public static final SignedBy UNVERIFIED = new SignedBy(null, "sender-not-verified");

  /** Indicates that a statement was signed only by the node, and not by an officer. */
  public static final SignedBy NODE = new SignedBy(null, "none");
}
