package hotline.api.auth;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** A group of API operations that a named token may use. No scope includes another. */
public enum TokenScope {
  /** Permits reading everything that a viewer can read, including the event stream. */
  READ,
  /** Permits checking, declaring and amending the party's flights. */
  DECLARE,
  /** Permits sending STOP, DISTRESS and WARNING messages. */
  URGENT,
  /**
   * Permits operating feeds, connectors and the sequencer, and submitting statements signed by a
   * root key.
   */
  ADMINISTER;

  /** Returns the name of this scope as users type it, such as {@code read}. */
  public String displayName() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the scope with the given name, if there is one. */
  public static Optional<TokenScope> of(String displayName) {
    return Arrays.stream(values())
        .filter(each -> each.displayName().equals(displayName))
        .findFirst();
  }
}
