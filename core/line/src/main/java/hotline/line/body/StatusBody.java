package hotline.line.body;

import static hotline.line.base.Codecs.STATEMENT_ID;
import static hotline.line.base.Codecs.TIME_US;
import static hotline.line.base.Codecs.byNumericCode;
import static hotline.record.cbor.Codec.text;
import static hotline.record.cbor.Key.key;

import hotline.line.base.UtcText;
import hotline.record.cbor.RecordCodec;
import hotline.record.statement.StatementId;
import java.util.Optional;

/**
 * Statements that declare a party's status (open or suspended), and that make or answer offers to
 * restore a suspended line.
 */
public sealed interface StatusBody extends Body {
  /** The maximum length of the text of a status or an offer, in characters. */
  int TEXT_LENGTH_MAX = 1000;

  /** The maximum length of the reason for refusing an offer, in characters. */
  int REASON_LENGTH_MAX = 500;

  /**
   * Declares the party's own status: open or suspended.
   *
   * @param effectiveUs the declared start of the status, which may be before or after the time of
   *     signing; the status never takes effect before it was signed
   * @param scope the part of the line to which the status applies; the status of the rest is
   *     unchanged
   */
  record State(
      ChannelState state,
      long effectiveUs,
      Optional<Condition> condition,
      String words,
      Scope scope)
      implements StatusBody {
    public static final RecordCodec<State> CODEC =
        RecordCodec.of(
            key(1, "state", byNumericCode(ChannelState.values()), State::state),
            key(2, "effectiveUs", TIME_US, State::effectiveUs),
            key(3, "condition", Condition.CODEC.nullable(), State::condition),
            key(4, "words", text(TEXT_LENGTH_MAX), State::words),
            key(5, "scope", Scope.CODEC, State::scope),
            State::new);

    public State(
        ChannelState state, long effectiveUs, Optional<Condition> condition, String words) {
      this(state, effectiveUs, condition, words, Scope.WHOLE_LINE);
    }

    /**
     * Returns false for a suspension, so that a party can suspend the line even if its node has not
     * yet received the terms in force.
     */
    @Override
    public boolean requiresCurrentTerms() {
      return state == ChannelState.IN_FORCE;
    }

    @Override
    public String summary(Summary formatter) {
      return "%s from %s: “%s”%s"
          .formatted(
              state == ChannelState.SUSPENDED ? "suspends" : "is in force",
              UtcText.format(effectiveUs),
              words,
              Summary.formatCondition(condition));
    }
  }

  /**
   * Offers to restore a suspended line, optionally subject to a condition. The offer lapses at
   * {@code lapsesUs}.
   *
   * @param counters if this is a counter-offer, the other party's offer that it answers
   * @param scope the part of the line to which the offer applies
   */
  record Offer(
      Optional<Condition> condition,
      String words,
      long lapsesUs,
      Optional<StatementId> counters,
      Scope scope)
      implements StatusBody {
    public static final RecordCodec<Offer> CODEC =
        RecordCodec.of(
            key(1, "condition", Condition.CODEC.nullable(), Offer::condition),
            key(2, "words", text(TEXT_LENGTH_MAX), Offer::words),
            key(3, "lapsesUs", TIME_US, Offer::lapsesUs),
            key(4, "counters", STATEMENT_ID.nullable(), Offer::counters),
            key(5, "scope", Scope.CODEC, Offer::scope),
            Offer::new);

    /** Creates an offer for the whole line that is not a counter-offer. */
    public Offer(Optional<Condition> condition, String words, long lapsesUs) {
      this(condition, words, lapsesUs, Optional.empty(), Scope.WHOLE_LINE);
    }

    @Override
    public boolean requiresCurrentTerms() {
      return true;
    }

    @Override
    public String summary(Summary formatter) {
      return "offers to restore: “%s”%s".formatted(words, Summary.formatCondition(condition));
    }
  }

  /** Accepts another party's offer to restore the line. The offer then binds both parties. */
  record Accept(StatementId offer) implements StatusBody {
    public static final RecordCodec<Accept> CODEC =
        RecordCodec.of(key(1, "offer", STATEMENT_ID, Accept::offer), Accept::new);

    @Override
    public boolean requiresCurrentTerms() {
      return true;
    }

    @Override
    public String summary(Summary formatter) {
      return "accepts offer %s".formatted(formatter.formatStatementId(offer));
    }
  }

  /** Refuses another party's offer to restore the line, which ends the offer. */
  record Refuse(StatementId offer, String reason) implements StatusBody {
    public static final RecordCodec<Refuse> CODEC =
        RecordCodec.of(
            key(1, "offer", STATEMENT_ID, Refuse::offer),
            key(2, "reason", text(REASON_LENGTH_MAX), Refuse::reason),
            Refuse::new);

    @Override
    public String summary(Summary formatter) {
      return "refuses offer %s: “%s”".formatted(formatter.formatStatementId(offer), reason);
    }
  }

  /** Withdraws the party's own offer to restore a suspended line. */
  record Withdraw(StatementId offer) implements StatusBody {
    public static final RecordCodec<Withdraw> CODEC =
        RecordCodec.of(key(1, "offer", STATEMENT_ID, Withdraw::offer), Withdraw::new);
  }
}
