package hotline.line.casefile;

import hotline.line.body.MotionBody;
import hotline.line.rule.Digested;
import hotline.record.statement.StatementId;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A fact, finding, proposal or minutes that a party has submitted for agreement, with its
 * signatures.
 *
 * @param needs the parties that must sign it, under the terms in force when it was submitted
 * @param signatures the signatures in record order, beginning with the author's
 * @param end how the motion ended; null while it is open
 */
public record Motion(
    Attribution said,
    MotionBody content,
    List<String> needs,
    List<Signature> signatures,
    @Nullable End end)
    implements Digested {
  public Motion {
    needs = List.copyOf(needs);
    signatures = List.copyOf(signatures);
  }

  /** Whether a motion is open and, if not, how it ended. */
  public enum State {
    OPEN,
    /** All required parties have signed the motion. */
    AGREED,
    /** A party has vetoed the motion. */
    VETOED,
    /** The author has withdrawn the motion. */
    RETRACTED
  }

  /**
   * The statement that ended a motion.
   *
   * @param state the final state, never {@code OPEN}
   * @param said the attribution of the last signature, the veto or the retraction
   * @param scope the scope of a veto; otherwise empty
   * @param reason the reason for a veto or a retraction; otherwise empty
   * @param seat the seat that vetoed, in the working group; otherwise null
   */
  public record End(
      State state, Attribution said, String scope, String reason, @Nullable String seat) {}

  /** Returns the ID of the statement that submitted the motion. */
  public StatementId id() {
    return said.id();
  }

  public State state() {
    return end == null ? State.OPEN : end.state();
  }

  public boolean isSignedBy(String party) {
    return signatures.stream().anyMatch(each -> each.said().party().equals(party));
  }

  /** Returns the required parties that have not yet signed the motion. */
  public List<String> missingSigners() {
    return needs.stream().filter(party -> !isSignedBy(party)).toList();
  }

  Motion withSignature(Signature signature) {
    return new Motion(
        said,
        content,
        needs,
        Stream.concat(signatures.stream(), Stream.of(signature)).toList(),
        end);
  }

  Motion withEnd(End ending) {
    return new Motion(said, content, needs, signatures, ending);
  }
}
