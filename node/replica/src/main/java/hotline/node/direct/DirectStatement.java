package hotline.node.direct;

import hotline.api.view.UnrecordedState;
import hotline.line.body.Body;
import hotline.line.body.ChannelState;
import hotline.line.body.Kind;
import hotline.line.body.StatusBody;
import hotline.record.statement.Lane;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A routine statement that is sent directly to the other nodes as well as to the host for
 * recording.
 *
 * @param at when this node received or signed the statement
 * @param ending why the statement will never take effect, or null if it still may
 */
public record DirectStatement(
    Statement statement, Body body, Instant at, @Nullable FinalFailure ending) {
  private static final Set<Kind> ELIGIBLE_KINDS = EnumSet.of(Kind.STATUS, Kind.QUERY, Kind.ANSWER);

  /**
   * The reason why a statement will never take effect.
   *
   * @param at when this node learned of it
   */
  public record FinalFailure(UnrecordedState state, String code, Instant at) {}

  /**
   * Returns whether a statement qualifies for direct delivery, which is the case for a routine
   * change of status, question or answer.
   */
  public static boolean isEligible(Statement statement) {
    return statement.header().chain().lane() == Lane.ROUTINE
        && Kind.ofCode(statement.header().kind()).filter(ELIGIBLE_KINDS::contains).isPresent();
  }

  /**
   * Decodes a statement for direct delivery. Returns empty if statements of its kind are not sent
   * directly, or if its content is malformed.
   */
  static Optional<DirectStatement> of(Statement statement, Instant receivedOrSignedAt) {
    return isEligible(statement)
        ? Body.of(statement, Body.class)
            .map(body -> new DirectStatement(statement, body, receivedOrSignedAt, null))
        : Optional.empty();
  }

  public StatementId id() {
    return statement.id();
  }

  /** Returns the party that signed the statement. */
  public String party() {
    return statement.header().chain().party();
  }

  boolean isSuspension() {
    return body instanceof StatusBody.State status && status.state() == ChannelState.SUSPENDED;
  }

  DirectStatement withFinalFailure(FinalFailure reason) {
    return new DirectStatement(statement, body, at, reason);
  }
}
