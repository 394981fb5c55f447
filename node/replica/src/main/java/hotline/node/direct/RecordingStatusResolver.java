package hotline.node.direct;

import hotline.api.view.UnrecordedState;
import hotline.line.Outcome;
import hotline.line.Verdict;
import hotline.line.body.MessageBody;
import hotline.line.body.StatusBody;
import hotline.line.message.Delivery;
import hotline.line.rule.Refusals;
import hotline.line.status.ChannelStatus;
import hotline.node.base.Micros;
import hotline.node.direct.DirectStatement.FinalFailure;
import hotline.node.record.LocalRecord;
import hotline.node.record.keys.Keyring;
import hotline.record.cbor.Decoded;
import hotline.record.statement.Basis;
import hotline.record.statement.ChainRules;
import hotline.record.statement.ChainVerdict;
import hotline.record.statement.Statement;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.OptionalLong;

/** Determines from the verified record what has become of a directly sent statement. */
final class RecordingStatusResolver {
  /** How long a statement may remain unrecorded before it is overdue. */
  static final Duration RECORDING_OVERDUE_AFTER = Duration.ofMinutes(1);

  /**
   * How long a directly received statement is shown as needing an officer's attention. The period
   * runs from its arrival, or from when this node learned that it will never take effect.
   */
  static final Duration OFFICER_ATTENTION_PERIOD = Duration.ofHours(24);

  /** What has become of a directly sent statement, according to the record. */
  sealed interface RecordingStatus {}

  /**
   * The status of a directly sent statement that has not taken effect in the record yet, but still
   * may.
   */
  record Waiting() implements RecordingStatus {}

  /**
   * The status of a directly sent statement that has taken effect, through the record entry at the
   * given index or an earlier one.
   */
  record Recorded(long index) implements RecordingStatus {}

  /**
   * The status of an answer that the host recorded before its question, which has since been
   * recorded too. The rules give such an answer no effect, so the answering party has to sign it
   * again.
   */
  record AnsweredEarly() implements RecordingStatus {}

  /**
   * The status of a directly sent statement that will never take effect, for example because it was
   * refused or withdrawn.
   */
  record Ended(FinalFailure ending) implements RecordingStatus {}

  private final LocalRecord record;
  private final Keyring keyring;
  private final InstantSource clock;

  RecordingStatusResolver(LocalRecord record, Keyring keyring, InstantSource clock) {
    this.record = record;
    this.keyring = keyring;
    this.clock = clock;
  }

  RecordingStatus statusOf(DirectStatement direct) {
    Statement statement = direct.statement();
    // Check the statement's chain before looking up its index. In the opposite order, a statement
    // recorded between the two reads would appear to have lost its sequence number to another
    // statement.
    ChainVerdict verdict = record.read(state -> ChainRules.check(state.heads(), statement.claim()));
    OptionalLong index = record.indexOf(statement.id());
    RecordingStatus result =
        index.isPresent()
            ? statusOfRecorded(direct, index.getAsLong())
            : statusOfUnrecorded(direct, verdict);
    FinalFailure known = direct.ending();
    return known == null || result instanceof Recorded ? result : new Ended(known);
  }

  private RecordingStatus statusOfUnrecorded(DirectStatement direct, ChainVerdict verdict) {
    return switch (verdict) {
      case ChainVerdict.Withdrawn _ -> new Ended(createWithdrawnFailure());
      case ChainVerdict.Used _,
          ChainVerdict.DoubleUsed _,
          ChainVerdict.WrongPrevious _,
          ChainVerdict.TimeWentBack _ ->
          createEndedStatus(UnrecordedState.ABANDONED, verdict.code());
      default -> {
        if (keyring.isRevoked(direct.party(), direct.statement().keyId())) {
          yield createEndedStatus(UnrecordedState.ABANDONED, Refusals.KEY_REVOKED.code());
        }
        yield keyring.hasLeft(direct.party())
            ? createEndedStatus(UnrecordedState.ABANDONED, Refusals.PARTY_LEFT.code())
            : new Waiting();
      }
    };
  }

  private RecordingStatus statusOfRecorded(DirectStatement direct, long index) {
    if (direct.body() instanceof MessageBody.Answer answer) {
      OptionalLong question = record.indexOf(answer.message());
      if (question.isEmpty()) {
        return new Waiting();
      }
      if (question.getAsLong() > index) {
        return statusOfEarlyAnswer(direct, answer);
      }
    }
    return readOutcome(index)
        .map(leaf ->
            leaf.verdict() == Verdict.ACCEPTED
                ? new Recorded(index)
                : createEndedStatus(UnrecordedState.REFUSED, leaf.code()))
        .orElseGet(Waiting::new);
  }

  private RecordingStatus statusOfEarlyAnswer(DirectStatement direct, MessageBody.Answer answer) {
    Delivery delivery =
        record
            .read(state -> state.messages().message(answer.message()))
            .map(question -> question.deliveryTo(direct.party()).filterByMode(question.mode()))
            .orElse(null);
    if (delivery == null) {
      return createEndedStatus(UnrecordedState.REFUSED, Refusals.MESSAGE_UNKNOWN.code());
    }
    boolean closed = delivery.finalAnswer().isPresent();
    if (delivery.answers().stream().anyMatch(each -> each.word() == answer.word())
        || (closed && !answer.word().isFinal())) {
      return new Recorded(record.size() - 1);
    }
    return closed
        ? createEndedStatus(UnrecordedState.REFUSED, "answered-otherwise")
        : new AnsweredEarly();
  }

  private Optional<Outcome.Leaf> readOutcome(long index) {
    return record.read(_ -> {
      try {
        return Outcome.decodeLeaf(record.outcomes().entry(index))
                instanceof Decoded.Value<Outcome.Leaf>(Outcome.Leaf leaf)
            ? Optional.of(leaf)
            : Optional.empty();
      } catch (IOException e) {
        return Optional.empty();
      }
    });
  }

  private RecordingStatus createEndedStatus(UnrecordedState state, String code) {
    return new Ended(new FinalFailure(state, code, clock.instant()));
  }

  /** Returns a failure reason which states that a statement was withdrawn at the current time. */
  FinalFailure createWithdrawnFailure() {
    return new FinalFailure(UnrecordedState.WITHDRAWN, "withdrawn", clock.instant());
  }

  /**
   * Returns the current state of a received statement, or empty if it has taken effect in the
   * record.
   */
  Optional<DirectExchange.ReceivedStatement> assessIfNotInEffect(DirectStatement direct) {
    Instant now = clock.instant();
    return switch (statusOf(direct)) {
      case Recorded _ -> Optional.empty();
      case Ended(FinalFailure ending) ->
          Optional.of(
              new DirectExchange.ReceivedStatement(
                  direct.withFinalFailure(ending),
                  ending.state(),
                  ending.at().plus(OFFICER_ATTENTION_PERIOD).isAfter(now)));
      case Waiting _, AnsweredEarly _ -> {
        boolean overdue = direct.at().plus(RECORDING_OVERDUE_AFTER).isBefore(now);
        // A directly received suspension does not expire with time. It needs attention until its
        // party records a later status.
        boolean open =
            direct.isSuspension()
                ? !isSupersededByLaterStatus(direct)
                : direct.at().plus(OFFICER_ATTENTION_PERIOD).isAfter(now);
        yield Optional.of(
            new DirectExchange.ReceivedStatement(
                direct, overdue ? UnrecordedState.OVERDUE : UnrecordedState.PENDING, open));
      }
    };
  }

  private boolean isSupersededByLaterStatus(DirectStatement direct) {
    long nowUs = Micros.fromInstant(clock.instant());
    return direct.body() instanceof StatusBody.State status
        && record
            .read(state -> state.statuses().statusesInEffectNow(direct.party(), nowUs))
            .stream()
            .anyMatch(each -> each.scope().includes(status.scope()) && isSignedAfter(each, direct));
  }

  /**
   * Returns whether a recorded status was demonstrably signed after a directly received suspension.
   * Their signing times cannot show this, because the party's clock may have been set back between
   * them. Instead, the signer must have read more of the record when it signed the status, which
   * its basis shows. The status must also be dated after the suspension's arrival, because a node
   * that is restored from a backup signs with an old basis.
   */
  private boolean isSignedAfter(ChannelStatus status, DirectStatement suspension) {
    OptionalLong index = record.indexOf(status.statement());
    return status.saidUs() > Micros.fromInstant(suspension.at())
        && index.isPresent()
        && record
            .statement(index.getAsLong())
            .filter(each -> basisSize(each) > basisSize(suspension.statement()))
            .isPresent();
  }

  private static long basisSize(Statement statement) {
    Basis basis = statement.header().basis();
    return basis == null ? 0 : basis.size();
  }
}
