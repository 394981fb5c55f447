package hotline.api.view;

import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Query results that describe the terms and the parties' status. See {@link Views} for the units.
 */
public final class TermsViews {
  private TermsViews() {}

  /**
   * A party's declaration that the line, or a part of it, is open or suspended. It applies until
   * the same party overrides it with a later declaration.
   *
   * @param said when the declaration was signed
   * @param words the party's explanation, as free text
   * @param counts true if the declaration is in effect now; false if it takes effect later
   * @param contradicts the ids of the party's earlier statements that give a different status for
   *     the same time
   */
  public record ChannelWord(
      String party,
      boolean own,
      Views.Scope scope,
      PartyState state,
      Instant effective,
      Instant said,
      Views.@Nullable Condition condition,
      String words,
      String statementId,
      boolean confirmed,
      boolean counts,
      List<String> contradicts) {}

  /**
   * A party's status for one zone or flight category: open ({@code IN_FORCE}) or {@code SUSPENDED}.
   */
  public record PartStatus(Views.Scope scope, PartyState state) {}

  /**
   * Two declarations of one party that give different statuses for the same period; {@code to} is
   * null if the period has no end.
   */
  public record Contradiction(
      String party, ChannelWord earlier, ChannelWord later, Instant from, @Nullable Instant to) {}

  /**
   * The entries that were recorded during the most recent suspension of the line, or of a part of
   * it.
   *
   * @param suspendedBy the party that declared the suspension
   * @param scope the zone or category that was suspended
   * @param suspendedAt the index of the entry that began the suspension
   * @param restoredAt the index of the entry that ended the suspension; null if it has not ended. A
   *     suspension of the whole line ends when no party suspends it any more, and a partial one
   *     when the suspending party ends it.
   * @param entries the entries recorded during the suspension, oldest first, at most 1,000
   * @param more the number of entries that were omitted because of that limit
   */
  public record Reconciliation(
      String suspendedBy,
      Views.Scope scope,
      long suspendedAt,
      @Nullable Long restoredAt,
      List<Views.Entry> entries,
      long more) {}

  /**
   * The current and imminent flights, of any party, that are not allowed because of a suspension or
   * a party's condition. The result is the same at every node.
   *
   * @param since when the latest status declaration took effect; null if there is none
   * @param outside the flights that are not allowed, soonest first, at most 1,000
   * @param more the number of flights that were omitted because of that limit
   * @param again the flights that the latest status declaration has allowed again
   */
  public record Outside(
      @Nullable Instant since, List<OutsideNotice> outside, long more, List<OutsideNotice> again) {}

  /**
   * A flight that is not allowed because of a suspension or a party's condition, with the reason
   * for each party whose status disallows it.
   *
   * @param running true if the flight has begun; false if it begins within two hours
   */
  public record OutsideNotice(
      String entity,
      String reference,
      String party,
      boolean own,
      int version,
      NoticeStatus state,
      Instant start,
      Instant end,
      boolean running,
      List<OutsideReason> reasons) {}

  /** The reason why one party's suspension or condition does not allow a flight. */
  public record OutsideReason(
      String party, boolean own, String statementId, Instant effective, Sentence why) {}

  /**
   * Terms that are in force, proposed, agreed but not yet in force, or ended.
   *
   * @param clauses the clauses in order, each with its number, name and text, such as {@code 15.1
   *     Reply by: 1 min}
   * @param proposedBy the party that proposed the terms; null for the terms in force
   * @param effective when the terms come into force, if they specify a time
   * @param lapses the deadline for signing
   * @param end who ended the proposal and why, if it ended without coming into force
   * @param lines the corridors, and the boundary lines that may be crossed only with prior notice
   * @param signers the parties that must sign, in order, including those that join or leave
   * @param levels the allocation of levels; null if the terms have none
   */
  public record Terms(
      String hash,
      long number,
      TermsState state,
      List<String> signedBy,
      List<Sentence> clauses,
      List<Zone> zones,
      List<FlightViews.Place> points,
      List<String> categories,
      List<String> survives,
      long minimumHorizontalMm,
      long minimumVerticalFeet,
      @Nullable String proposedBy,
      @Nullable Instant effective,
      @Nullable Instant lapses,
      @Nullable End end,
      List<Seats> seats,
      List<Line> lines,
      List<String> signers,
      @Nullable AllocatedLevels levels) {

    public Terms {
      signers = List.copyOf(signers);
    }

    /** Returns the zones that are places, without those that only state an allocation of levels. */
    public List<Zone> places() {
      List<String> hidden = levels == null ? List.of() : levels.hiddenZones();
      return zones.stream().filter(each -> !hidden.contains(each.zone())).toList();
    }

    /** The seats of a party in the working group. */
    public record Seats(String party, List<String> seats) {}

    /**
     * A zone that the terms define, with its outline for drawing on a map.
     *
     * @param minima the zone's own minima; null if it has none
     */
    public record Zone(
        String zone,
        String title,
        List<Long> outlineLatLngNanodegrees,
        @Nullable ZoneMinima minima) {}

    /**
     * The minima that replace the general ones in a zone.
     *
     * @param floorFeet the lowest pressure altitude at which they apply; null for the surface
     * @param ceilingFeet the highest one; null if there is no upper limit
     */
    public record ZoneMinima(
        long horizontalMm,
        long verticalFeet,
        @Nullable Long floorFeet,
        @Nullable Long ceilingFeet) {}

    /**
     * A boundary line or corridor that the terms define, with its points for drawing on a map.
     *
     * @param band the heights at which it applies; null for all heights
     */
    public record Line(
        String line,
        String title,
        LineSort sort,
        List<Long> latLngNanodegrees,
        long widthMm,
        FlightViews.@Nullable Band band,
        @Nullable String left,
        @Nullable String right) {}

    /**
     * The party that ended a proposal of terms, for example by refusing it. {@code scope} is the
     * part of the terms to which the party objected, and {@code reason} is its explanation; both
     * may be empty.
     */
    public record End(String by, String scope, String reason, Instant said) {}
  }

  /**
   * The version of the rules that is in force, and the progress of an upgrade to a newer version.
   *
   * @param newest the newest rules version that this node supports
   * @param ready whether that version can be proposed now
   * @param proposed the hash of proposed terms that name a newer version; null if there are none
   * @param next a message that describes the next step of the upgrade, and who must take it
   * @param faults a description of each defect in the current rules that a newer version corrects
   */
  public record Rules(
      int inForce,
      int newest,
      List<PartyRules> parties,
      boolean ready,
      @Nullable String proposed,
      Sentence next,
      List<Sentence> faults) {
    /** Returns the newest version that this node and every party support. */
    public int newestInCommon() {
      return parties.stream().mapToInt(PartyRules::knows).reduce(newest, Math::min);
    }
  }

  /** The newest rules version that a party has announced it supports. */
  public record PartyRules(String party, boolean own, int knows) {}

  /**
   * The differences between proposed terms and the terms in force.
   *
   * @param against the hash of the terms in force; null if there are none, so that every clause is
   *     new
   */
  public record TermsDiff(String hash, @Nullable String against, List<ClauseChange> changes) {}

  /**
   * A clause that differs between proposed terms and the terms in force. {@code before} is null for
   * an added clause, and {@code after} is null for a removed one.
   *
   * @param number the clause's number, such as {@code 15.1}
   * @param what the clause's title
   */
  public record ClauseChange(
      String number, Sentence what, @Nullable Sentence before, @Nullable Sentence after) {}
}
