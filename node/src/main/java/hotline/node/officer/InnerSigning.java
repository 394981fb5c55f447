package hotline.node.officer;

import hotline.record.statement.LineId;
import hotline.record.statement.Officer;
import hotline.text.Sentence;
import java.util.Optional;

/** Asks the acting officer's browser for the inner signature of a statement. */
public interface InnerSigning {
  /** That of the press which this thread works on; unbound where nobody's key is asked for. */
  ScopedValue<InnerSigning> PRESS = ScopedValue.newInstance();

  /** The signer bound to this thread, if any. */
  static Optional<InnerSigning> here() {
    return PRESS.isBound() ? Optional.of(PRESS.get()) : Optional.empty();
  }

  /** Whether there is a key to be asked for. */
  default boolean asks() {
    return true;
  }

  /**
   * The officer's signature, checked; waits for it, an instant for an urgent statement and some
   * seconds for others.
   *
   * @param timeUs by the node's clock, µs since 1970 UTC
   * @return empty if none came in time: the node says it alone
   * @throws WrongSignature if one came that does not hold; never for an urgent statement, which the
   *     node then signs alone
   */
  Optional<Officer> sign(LineId line, Officer.Act act, long timeUs, boolean urgent)
      throws WrongSignature;

  /** A signature that does not hold under the officer's key over the statement's content. */
  final class WrongSignature extends Exception {
    private static final long serialVersionUID = 1;

    private final String officer;

    public WrongSignature(String officer) {
      super("wrong signature of " + officer);
      this.officer = officer;
    }

    /** For a person. */
    public Sentence sentence() {
      return Sentence.of("reply.wrong-signature", officer);
    }
  }
}
