package hotline.line.status;

import hotline.line.body.ChannelState;
import hotline.line.body.Condition;
import hotline.line.body.Scope;
import hotline.line.rule.Digested;
import hotline.record.statement.StatementId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The status (open or suspended) that one party has declared for the line, or for a part of it.
 *
 * @param scope the part of the line to which it applies
 * @param claimedUs the start that the party declared, in µs since 1970 UTC
 * @param effectiveUs when it takes effect: the declared start, but not before it was signed
 * @param saidUs when the party signed it
 * @param condition the condition to which the party commits itself, or null
 * @param statement the party's STATUS, OFFER or OFFER-ACCEPT statement that set it
 * @param index the index of the entry at which it was set
 * @param contradicts the party's earlier statements that declare a different status for an
 *     overlapping period; see {@link Statuses#contradictoryStatusesOf}
 */
public record ChannelStatus(
    String party,
    Scope scope,
    ChannelState state,
    long claimedUs,
    long effectiveUs,
    long saidUs,
    @Nullable Condition condition,
    String words,
    StatementId statement,
    long index,
    List<StatementId> contradicts)
    implements Digested {
  public ChannelStatus {
    contradicts = List.copyOf(contradicts);
  }

  /**
   * Returns whether this status was announced for a time after its signing. Any other status takes
   * effect as soon as it is recorded.
   */
  public boolean isAnnouncedInAdvance() {
    return claimedUs > saidUs;
  }

  /**
   * Returns the start of the period that this status describes, which is used to detect
   * contradictions. This is the start that the party declared, even if it is in the past. If the
   * status took effect only after it was signed, it is the time at which it took effect.
   */
  long describedPeriodStartUs() {
    return effectiveUs > saidUs ? effectiveUs : claimedUs;
  }

  /**
   * Returns whether both statuses have the same state (open or suspended) and the same condition.
   * Their scopes and times are ignored.
   */
  boolean hasSameStateAndCondition(ChannelStatus other) {
    return state == other.state
        && Optional.ofNullable(condition).equals(Optional.ofNullable(other.condition));
  }

  ChannelStatus withContradictedStatements(List<StatementId> earlier) {
    return new ChannelStatus(
        party,
        scope,
        state,
        claimedUs,
        effectiveUs,
        saidUs,
        condition,
        words,
        statement,
        index,
        earlier);
  }
}
