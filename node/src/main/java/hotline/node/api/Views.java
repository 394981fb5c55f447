package hotline.node.api;

import hotline.airspace.Datum;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answers of {@link LineApi}: plain records. Digests and ids are lower-case hex, positions 10⁻⁹
 * degree, distances millimetres, heights in their datum's unit ({@code W84}: millimetres, {@code
 * STANDARD_PRESSURE}: feet). A time that has not come is null, never a guess.
 */
public final class Views {
  private Views() {}

  /** The line as this node sees it: the top bar of every page. */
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
      List<Trouble> troubles) {}

  /**
   * Something wrong with the node or the line, shown until it is over; evidence stays.
   *
   * @param sentence what is wrong, and what to do
   * @param alarm whether it sounds at the posts, until it is over or silenced there
   */
  public record Trouble(Instant since, String code, Sentence sentence, boolean alarm) {
    /** Without an alarm. */
    public Trouble(Instant since, String code, CharSequence sentence) {
      this(since, code, sentence, false);
    }

    /** With text that may be verbatim. */
    public Trouble(Instant since, String code, CharSequence sentence, boolean alarm) {
      this(since, code, Sentence.from(sentence), alarm);
    }
  }

  /**
   * One party's latest channel status; never merged with another party's.
   *
   * @param state {@code IN_FORCE}, {@code SUSPENDED} or {@code UNKNOWN} (has said nothing)
   * @param heard when this node last had a signed word of it, by any way
   * @param parts of the line of which it says something else now
   * @param restored since when the party's latest word ends a suspension; null: it ends none
   * @param telephone from the party's file; null: it names none
   * @param tested when the party last answered a line check; null: never
   * @param slowRoundTripMs the round trip to the party's node if it is half a second or more; null
   *     if it is shorter or unknown, and in a view of the past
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
    /** Creates a status without a round trip. */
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

    /** Returns a copy with the given {@link #slowRoundTripMs}. */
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
  }

  /** A condition as its words and as its rules; a null category or zone means any. */
  public record Condition(String words, List<Rule> rules) {
    /**
     * An allowed activity; null means any.
     *
     * @param times of every UTC day, as {@code 22:00-06:00}; it may pass midnight
     * @param floor as typed, with its datum; given with a ceiling, or not at all
     */
    public record Rule(
        @Nullable String category,
        @Nullable String zone,
        @Nullable String times,
        @Nullable String floor,
        @Nullable String ceiling) {
      /** At any time and any height. */
      public Rule(@Nullable String category, @Nullable String zone) {
        this(category, zone, null, null, null);
      }
    }
  }

  /** The scope of a status or an offer; both null: the whole line. */
  public record Scope(@Nullable String zone, @Nullable String category) {}

  /**
   * How far the record is.
   *
   * @param sequencer {@code RUNNING}, {@code WAITING} or {@code STOPPED} (this node hosts it, and
   *     it waits for the others to show their copies, or is stopped), {@code REACHED} or {@code
   *     UNREACHED} (another party hosts it)
   */
  public record RecordState(
      String origin,
      SequencerState sequencer,
      long size,
      String root,
      long confirmedSize,
      @Nullable Instant confirmedAt,
      long outcomesSize,
      String outcomesRoot) {}

  /** Own statements that are not in the record yet. */
  public record Outbox(int waiting, List<Waiting> statements) {
    public record Waiting(String id, String kind, Instant signed, Sentence why) {}
  }

  /**
   * A step that a statement or message has reached, with its time; null: not yet.
   *
   * @param answer for display: one word of each party, joined. {@link Message#answers} has values
   */
  public record Delivery(
      Instant sent,
      @Nullable Instant recorded,
      @Nullable Instant confirmed,
      @Nullable Instant delivered,
      @Nullable Instant displayed,
      @Nullable Instant accepted,
      @Nullable Instant answered,
      @Nullable String acceptedBy,
      @Nullable String answer) {}

  /** A position with its rendering against the nearest reference point of the terms. */
  public record Place(
      long latNanodegrees,
      long lngNanodegrees,
      Sentence text,
      @Nullable String referencePoint,
      @Nullable Long bearingMillidegrees,
      @Nullable Long distanceMm) {
    /** With a text that is the same in every language. */
    public Place(
        long latNanodegrees,
        long lngNanodegrees,
        String text,
        @Nullable String referencePoint,
        @Nullable Long bearingMillidegrees,
        @Nullable Long distanceMm) {
      this(
          latNanodegrees,
          lngNanodegrees,
          Sentence.verbatim(text),
          referencePoint,
          bearingMillidegrees,
          distanceMm);
    }
  }

  /** A height band; {@code floor} and {@code ceiling} in the datum's unit. */
  public record Band(Datum datum, long floor, long ceiling, String text) {
    /** Whether its heights can be compared with flight levels as they are. */
    public boolean atStandardPressure() {
      return datum == Datum.STANDARD_PRESSURE;
    }

    /** A height of this band in feet above its datum. */
    public double feet(long height) {
      return datum.isInFeet() ? height : height * 10.0 / Datum.TENTHS_OF_MM_PER_FOOT;
    }
  }

  /** A volume this node may know exactly: its own, or one opened to it; its path as it is typed. */
  public record Volume(
      int item,
      List<Long> outlineLatLngNanodegrees,
      @Nullable Long radiusMm,
      Band band,
      Instant start,
      Instant end,
      @Nullable List<String> path) {}

  /**
   * A notice as the record has it, and as much of its volumes as this node knows.
   *
   * @param reference short name for talk: {@code N-0412}
   * @param covered for each party with a condition in force, whether the condition covers it
   * @param startsInSeconds negative once it runs
   * @param label the owner's private label (call sign); null for another party's notice
   * @param release third parties to whom others may hand it on
   * @param crossings which agreed lines it crosses and which corridors it uses, as far as this node
   *     knows
   * @param seen where its party says that the aircraft is, which flies otherwise; null: it says
   *     none
   */
  public record Notice(
      String entity,
      String reference,
      String party,
      boolean own,
      int version,
      NoticeStatus state,
      String category,
      @Nullable String label,
      Band band,
      Instant start,
      Instant end,
      long startsInSeconds,
      boolean late,
      List<Covered> covered,
      List<Volume> volumes,
      List<String> cellTokens,
      int conflicts,
      List<Dispute> disputes,
      Delivery delivery,
      LineMode mode,
      List<String> release,
      List<Crossing> crossings,
      ConformanceViews.@Nullable Seen seen) {}

  /** Whether one party's condition covers a notice, and the words to show. */
  public record Covered(String party, boolean covered, Sentence why) {}

  /** A party's recorded dispute of a notice. */
  public record Dispute(String party, Instant said, DisputeGround ground, String reason) {}

  /**
   * Two notices of two parties whose volumes overlap, or may.
   *
   * @param certainty {@code EXACT}, or {@code POSSIBLE}: the other party's volumes are not known
   *     here, which is never clear
   * @param horizontalMm least distance of the unbuffered paths when they are closest; null if
   *     unknown
   * @param toMove the party whose notice was ordered later and is to move
   * @param counterMessageId the CONFLICT by which that party, having answered UNABLE, asks the
   *     other to move instead; null if there is none
   * @param unresolvable whether both parties have answered UNABLE
   */
  public record Conflict(
      String reference,
      String ownEntity,
      String ownReference,
      String otherEntity,
      String otherReference,
      String otherParty,
      Certainty certainty,
      ConflictState state,
      String toMove,
      Instant overlapStart,
      Instant overlapEnd,
      Band overlapBand,
      @Nullable Place place,
      @Nullable Instant closestAt,
      @Nullable Long horizontalMm,
      @Nullable Long verticalFeet,
      @Nullable String messageId,
      boolean toBeAnsweredHere,
      @Nullable String counterMessageId,
      Boolean unresolvable) {
    /** Nodes of earlier releases omit {@code unresolvable}. */
    public Conflict {
      unresolvable = Boolean.TRUE.equals(unresolvable);
    }

    /** Returns whether the other party is unable to move, and this party has yet to try. */
    public boolean offeredHere() {
      return state == ConflictState.UNABLE && !unresolvable && toMove.equals(otherParty);
    }

    /** Returns the CONFLICT addressed to this party if there is one, or else the first call. */
    public @Nullable String messageHere() {
      return counterMessageId != null && toMove.equals(otherParty) ? counterMessageId : messageId;
    }
  }

  /**
   * A message between posts.
   *
   * @param late whether it was signed so long before it came that it must not alarm
   * @param alarm {@code NONE}, {@code UNACCEPTED} or {@code ACCEPTED}, also by an answer
   * @param way {@code RECORD}, {@code DIRECT} or {@code BOTH}: how it came; {@code STICK}: it was
   *     carried here by hand before it came in any other way
   * @param signed when it was signed; of one that was entered later, when it was entered
   * @param passed when it was really said, by voice or on paper, as its sender says; null: it was
   *     not entered later
   * @param understood how it is understood, and until when it is to be accepted
   */
  public record Message(
      String id,
      MessageKind kind,
      boolean urgent,
      String from,
      boolean own,
      List<String> to,
      Instant signed,
      @Nullable Instant replyBy,
      @Nullable String text,
      @Nullable String language,
      @Nullable Place place,
      @Nullable Band band,
      List<String> notices,
      Delivery delivery,
      List<PartyAnswer> answers,
      MessageAlarm alarm,
      boolean late,
      MessageWay way,
      LineMode mode,
      @Nullable Long index,
      SignedBy by,
      @Nullable Instant passed,
      Understood understood) {}

  /** One answer to a message. */
  public record PartyAnswer(String party, AnswerWord word, @Nullable String text, Instant said) {}

  /**
   * An offer to restore, and its state: open, accepted, refused, withdrawn, lapsed, overtaken.
   *
   * @param scope the zone or category to restore
   * @param counters the other party's offer that it answers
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

  /**
   * A post and who has the watch there; null officer: nobody has said so.
   *
   * @param handingTo to whom it is handed over; null: to nobody, or it was taken
   * @param handed since when it is handed over and not taken
   * @param open statements that were handed over with it
   */
  public record Watch(
      String party,
      String post,
      @Nullable String officer,
      @Nullable Instant since,
      @Nullable String handingTo,
      @Nullable Instant handed,
      List<String> open) {}

  /** One entry of the record, explained. */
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
   * A disclosure of exact volumes, as logged at this end.
   *
   * @param direction {@code GIVEN} by this party, or {@code RECEIVED} from {@code peer}
   * @param opened how many volumes
   * @param withheld of how many notices nothing was opened
   */
  public record Disclosure(
      Instant at,
      DisclosureDirection direction,
      String peer,
      String onBehalfOf,
      int opened,
      int withheld,
      String requestDigest) {}

  /**
   * The line at an instant that is past, as a whole.
   *
   * @param entries of the record that this node had by then
   * @param parties each party's channel status then
   */
  public record PastLine(Instant at, long entries, List<PartyStatus> parties) {}
}
