package hotline.node.officer;

import hotline.record.statement.LineId;
import hotline.record.statement.Officer;
import hotline.text.Sentence;
import java.util.Optional;

/**
 * Obtains an officer's personal signature from the officer's browser. The node embeds that
 * signature in the statement that it signs for the officer's action.
 */
public interface OfficerSigner {
  /**
   * The signer of the officer whose action the current thread is executing. It is unbound if the
   * action needs no officer's signature.
   */
  ScopedValue<OfficerSigner> CURRENT = ScopedValue.newInstance();

  /** Returns the signer bound to this thread, if any. */
  static Optional<OfficerSigner> current() {
    return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
  }

  /** Returns whether the officer has a key whose signature can be requested. */
  default boolean hasKey() {
    return true;
  }

  /**
   * Requests and verifies the officer's signature. Waits briefly for an urgent statement, and
   * several seconds for others.
   *
   * @param timeUs the signing time by the node's clock, in µs since 1970 UTC
   * @return the signature, or empty if none arrived in time, in which case only the node signs
   * @throws InvalidSignatureException if the signature is invalid. For an urgent statement, empty
   *     is returned instead
   */
  Optional<Officer> sign(LineId line, Officer.Act officerAction, long timeUs, boolean urgent)
      throws InvalidSignatureException;

  /**
   * Thrown when a signature does not verify against the officer's key and the statement's content.
   */
  final class InvalidSignatureException extends Exception {
    private static final long serialVersionUID = 1;

    private final String officer;

    public InvalidSignatureException(String officer) {
      super("invalid signature from " + officer);
      this.officer = officer;
    }

    /** Returns a translatable message for the user. */
    public Sentence sentence() {
      return Sentence.of("reply.wrong-signature", officer);
    }
  }
}
