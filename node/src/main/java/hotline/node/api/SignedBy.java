package hotline.node.api;

import org.jspecify.annotations.Nullable;

/**
 * The officer who signed a statement in addition to the node.
 *
 * @param officer as the party has enrolled the key; null: its node signed alone, as far as it
 *     counts
 * @param code {@code ok} with an officer; {@code none}: no officer's signature is inside; else why
 *     the one that is inside does not count; {@code sender-not-verified}: the sender is not known
 */
public record SignedBy(@Nullable String officer, String code) {
  /**
   * By nobody who is known: the message came while this node could not tell whose key it is, or is
   * still not in the record.
   */
  public static final SignedBy UNVERIFIED = new SignedBy(null, "sender-not-verified");

  /** By its node alone. */
  public static final SignedBy NODE = new SignedBy(null, "none");
}
