package hotline.line.status;

import hotline.line.body.Condition;
import hotline.line.body.Scope;
import hotline.line.rule.Digested;
import hotline.record.statement.StatementId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An offer to restore a suspended line, or a part of it, with the other parties' acceptances.
 *
 * @param id the id of the OFFER statement
 * @param condition the condition that would bind the parties, or null
 * @param lapsesUs the deadline for answers
 * @param counters the other party's offer to which this is a counter-offer, or null
 * @param scope the part of the line to restore
 * @param acceptances the acceptances so far, sorted by party
 * @param end how the offer ended, or null while it is open
 */
public record Offer(
    StatementId id,
    String party,
    @Nullable Condition condition,
    String words,
    long saidUs,
    long lapsesUs,
    @Nullable StatementId counters,
    Scope scope,
    long index,
    List<Acceptance> acceptances,
    @Nullable End end)
    implements Digested {
  public Offer {
    acceptances = List.copyOf(acceptances);
  }

  /** One party's acceptance of an offer to restore the line. */
  public record Acceptance(String party, StatementId statement, long timeUs) {}

  /** The ways in which an offer to restore a suspended line can end. */
  public enum Ending {
    /** All required parties have accepted, so the offer is binding. */
    ACCEPTED,
    REFUSED,
    WITHDRAWN,
    /** The offer expired: its deadline had passed when its party made another offer. */
    LAPSED,
    /**
     * The offer was superseded by a new status of the offering party, by another accepted offer
     * with the same scope, or by new terms.
     */
    OVERTAKEN
  }

  /**
   * How an offer ended.
   *
   * @param by the party whose statement ended it
   * @param reason the reason given, or empty
   */
  public record End(Ending ending, String by, String reason, long timeUs, long index) {}

  /**
   * Returns whether no statement has ended this offer. An open offer may nevertheless be past its
   * deadline; see {@link #isLapsedAt}.
   */
  public boolean isOpen() {
    return end == null;
  }

  /** Returns whether the given time is after the deadline for answering the offer. */
  public boolean isLapsedAt(long timeUs) {
    return timeUs > lapsesUs;
  }

  /**
   * Returns whether the offer's time has run out before anything else ended it. A node withdraws
   * its party's offers when they expire, so such a withdrawal counts as a lapse.
   */
  public boolean hasLapsedUnanswered(long nowUs) {
    return end == null
        ? isLapsedAt(nowUs)
        : end.ending() == Ending.LAPSED
            || (end.ending() == Ending.WITHDRAWN && isLapsedAt(end.timeUs()));
  }

  /** Returns the given party's acceptance of this offer, if there is one. */
  public Optional<Acceptance> acceptanceBy(String acceptingParty) {
    return acceptances.stream().filter(each -> each.party().equals(acceptingParty)).findFirst();
  }

  Offer withAcceptance(Acceptance acceptance) {
    List<Acceptance> updatedAcceptances = new ArrayList<>(acceptances);
    updatedAcceptances.add(acceptance);
    updatedAcceptances.sort(Comparator.comparing(Acceptance::party));
    return new Offer(
        id,
        party,
        condition,
        words,
        saidUs,
        lapsesUs,
        counters,
        scope,
        index,
        updatedAcceptances,
        end);
  }

  Offer withoutAcceptanceBy(String acceptingParty) {
    List<Acceptance> remainingAcceptances =
        acceptances.stream().filter(each -> !each.party().equals(acceptingParty)).toList();
    return new Offer(
        id,
        party,
        condition,
        words,
        saidUs,
        lapsesUs,
        counters,
        scope,
        index,
        remainingAcceptances,
        end);
  }

  Offer withEnd(End ending) {
    return new Offer(
        id, party, condition, words, saidUs, lapsesUs, counters, scope, index, acceptances, ending);
  }
}
