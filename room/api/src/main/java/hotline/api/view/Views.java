package hotline.api.view;

import hotline.api.alarm.WarningId;
import hotline.api.query.LineApi;
import hotline.api.view.MessagingViews.PartyAnswer;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The plain records that {@link LineApi} returns. Digests and ids are in lower-case hexadecimal,
 * positions in nanodegrees and distances in millimetres. Heights use their datum's unit:
 * millimetres for {@code W84}, and feet for {@code STANDARD_PRESSURE}. The time of an event that
 * has not happened is null, never an estimate.
 */
public final class Views {
  private Views() {}

  /** A summary of the line as this node sees it. The top bar of every page displays it. */
  public record Line(
      String lineId,
      String name,
      String party,
      String node,
      String host,
      LineMode mode,
      Instant now,
      List<PartyStatus> parties,
      RecordState record,
      Outbox outbox,
      @Nullable Instant lastProven,
      @Nullable String lastProvenBy,
      int unacceptedAlarms,
      List<Trouble> troubles,
      @Nullable UrgentProfile urgentProfile,
      @Nullable Sentence trial) {}

  /**
   * A warning about the node or the line. It is displayed until the problem ends, or permanently if
   * it reports that a party has misbehaved.
   *
   * @param sentence a message that explains what is wrong and what to do
   * @param alarm whether the warning sounds an alarm at each duty post, until the problem ends or
   *     an officer silences it
   */
  public record Trouble(Instant since, String code, Sentence sentence, boolean alarm) {
    /** Creates a warning that is displayed without sounding an alarm. */
    public Trouble(Instant since, String code, CharSequence sentence) {
      this(since, code, sentence, false);
    }

    /** Creates a warning from a localisable message or from verbatim text. */
    public Trouble(Instant since, String code, CharSequence sentence, boolean alarm) {
      this(since, code, Sentence.from(sentence), alarm);
    }

    /** Creates a warning that sounds if its kind always does. */
    public Trouble(Instant since, WarningId id, CharSequence sentence) {
      this(since, id, sentence, false);
    }

    /** Creates a warning of a kind that sounds only when it has escalated. */
    public Trouble(Instant since, WarningId id, CharSequence sentence, boolean escalated) {
      this(since, id.code(), sentence, id.kind().sounds(escalated));
    }

    /** Returns the warning's kind and subject. */
    public WarningId id() {
      return WarningId.parse(code);
    }
  }

  /**
   * One party's latest status (open or suspended), with the state of this node's contact with that
   * party.
   *
   * @param heard when this node last received a signed statement from the party, over any transport
   * @param parts the zones and categories for which the party currently declares a different status
   * @param restored when the party ended a suspension with its latest status; null if it did not
   * @param telephone the party's telephone number, or null
   * @param tested when the party last answered a line check; null if never
   * @param slowRoundTripMs the network round-trip time to the party's node, if it is half a second
   *     or more; null if it is shorter or unknown, and in a view of the past
   */
  public record PartyStatus(
      String party,
      boolean own,
      PartyState state,
      @Nullable Instant effective,
      @Nullable Instant said,
      @Nullable Condition condition,
      String words,
      @Nullable String statementId,
      boolean confirmed,
      @Nullable Instant heard,
      List<TermsViews.PartStatus> parts,
      @Nullable Instant restored,
      @Nullable String telephone,
      @Nullable Instant tested,
      @Nullable Long slowRoundTripMs) {
    /**
     * Creates a party's status that does not report a slow network connection to the party's node.
     */
    public PartyStatus(
        String party,
        boolean own,
        PartyState state,
        @Nullable Instant effective,
        @Nullable Instant said,
        @Nullable Condition condition,
        String words,
        @Nullable String statementId,
        boolean confirmed,
        @Nullable Instant heard,
        List<TermsViews.PartStatus> parts,
        @Nullable Instant restored,
        @Nullable String telephone,
        @Nullable Instant tested) {
      this(
          party,
          own,
          state,
          effective,
          said,
          condition,
          words,
          statementId,
          confirmed,
          heard,
          parts,
          restored,
          telephone,
          tested,
          null);
    }

    /**
     * Returns a copy of this status that reports a slow network connection, with the given
     * round-trip time to the party's node.
     */
    public PartyStatus withSlowRoundTrip(long milliseconds) {
      return new PartyStatus(
          party,
          own,
          state,
          effective,
          said,
          condition,
          words,
          statementId,
          confirmed,
          heard,
          parts,
          restored,
          telephone,
          tested,
          milliseconds);
    }

    /** Returns a copy with the time of the party's last answered line check. */
    public PartyStatus withTested(Instant at) {
      return new PartyStatus(
          party,
          own,
          state,
          effective,
          said,
          condition,
          words,
          statementId,
          confirmed,
          heard,
          parts,
          restored,
          telephone,
          at,
          slowRoundTripMs);
    }
  }

  /**
   * A condition that a party attaches to its status in order to limit which flights it allows. It
   * is given both as free text and as machine-readable rules.
   */
  public record Condition(String words, List<Rule> rules) {
    /**
     * One kind of flight that a condition allows. A null field matches any value.
     *
     * @param times the daily hours in UTC, such as {@code 22:00-06:00}; they may span midnight
     * @param floor the lowest allowed height as the user entered it, with its datum; it must be
     *     given together with a ceiling
     */
    public record Rule(
        @Nullable String category,
        @Nullable String zone,
        @Nullable String times,
        @Nullable String floor,
        @Nullable String ceiling) {
      /**
       * Creates a rule that allows flights of the given category in the given zone, at all times
       * and heights.
       */
      public Rule(@Nullable String category, @Nullable String zone) {
        this(category, zone, null, null, null);
      }
    }
  }

  /**
   * The zone or flight category to which a status or an offer applies. If both are null, it applies
   * to the whole line.
   */
  public record Scope(@Nullable String zone, @Nullable String category) {}

  /** The size, root hashes and confirmation state of the record, and the state of its sequencer. */
  public record RecordState(
      String origin,
      SequencerState sequencer,
      long size,
      String root,
      long confirmedSize,
      @Nullable Instant confirmedAt,
      long outcomesSize,
      String outcomesRoot) {}

  /** This node's statements that are not yet recorded. */
  public record Outbox(int waiting, List<Waiting> statements) {
    public record Waiting(String id, String kind, Instant signed, Sentence why) {}
  }

  /**
   * An offer to restore a suspended line, with its state.
   *
   * @param scope the zone or category to restore
   * @param counters if this is a counter-offer, the id of the other party's offer; otherwise null
   */
  public record Offer(
      String id,
      String party,
      boolean own,
      @Nullable Condition condition,
      String words,
      Instant said,
      Instant lapses,
      OfferState state,
      List<PartyAnswer> answers,
      Scope scope,
      @Nullable String counters) {}

  /** An entry of the record, with its outcome and a description. */
  public record Entry(
      long index,
      String id,
      String kind,
      String party,
      String node,
      EntryLane lane,
      long sequence,
      Instant signed,
      EntryVerdict verdict,
      String code,
      Sentence sentence,
      int bytes,
      boolean confirmed,
      SignedBy by) {}

  /**
   * A summary of the line at a past instant.
   *
   * @param entries the number of entries that this node had received by then
   * @param parties each party's status (open or suspended) at that instant
   */
  public record PastLine(Instant at, long entries, List<PartyStatus> parties) {}
}
