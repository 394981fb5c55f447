package hotline.node.api;

import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Views of terms and channel status. Units as in {@link Views}. */
public final class TermsViews {
  private TermsViews() {}

  /**
   * One word of a party on its channel, on the whole line or a part of it. Its words stand where no
   * later one does; none is ever taken from another party's.
   *
   * @param counts whether it stands now; false: it is to take effect later
   * @param contradicts the party's own earlier statements that say otherwise of the same time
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

  /** {@code IN_FORCE} or {@code SUSPENDED} in a part of the line. */
  public record PartStatus(Views.Scope scope, PartyState state) {}

  /** Two words of one party that speak of the same time, and differ; {@code to} null: no end. */
  public record Contradiction(
      String party, ChannelWord earlier, ChannelWord later, Instant from, @Nullable Instant to) {}

  /**
   * The entries made during the last suspension of the channel or a part of it.
   *
   * @param suspendedBy whose word suspended it, at entry {@code suspendedAt}
   * @param scope of the suspension
   * @param restoredAt the entry from which no party's channel was suspended, or this one's on that
   *     part; null: not yet
   * @param entries in between, oldest first, at most 1,000
   * @param more how many came after those
   */
  public record Reconciliation(
      String suspendedBy,
      Views.Scope scope,
      long suspendedAt,
      @Nullable Long restoredAt,
      List<Views.Entry> entries,
      long more) {}

  /**
   * Running and soon starting notices, of either party, that a suspension or condition excludes:
   * the same at every node.
   *
   * @param since when the latest word of a party took effect; null: nobody has said anything
   * @param outside soonest first, at most 1,000; {@code more}: how many besides
   * @param again the notices that were outside just before that statement and are inside now
   */
  public record Outside(
      @Nullable Instant since, List<OutsideNotice> outside, long more, List<OutsideNotice> again) {}

  /**
   * A notice with each party's reason.
   *
   * @param running false: it begins within two hours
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

  /** Why a notice is outside for one party, by that party's own word. */
  public record OutsideReason(
      String party, boolean own, String statementId, Instant effective, Sentence why) {}

  /**
   * Terms that are in force, proposed, agreed (all have signed, and their time has not come) or
   * over.
   *
   * @param clauses in order; the values of each are its number, name and text: {@code 15.1 Reply
   *     by: 1 min}
   * @param proposedBy null of those in force
   * @param effective from when they are in force, if they say so
   * @param lapses a signature signed later comes too late
   * @param end how a proposal ended; a refusal is a veto with its scope and reason
   * @param lines that are crossed only with notice, and corridors, for drawing
   * @param signers who has to sign, in order: the parties, those that join and those that leave
   */
  public record Terms(
      String hash,
      long number,
      TermsState state,
      List<String> signedBy,
      List<Sentence> clauses,
      List<Zone> zones,
      List<Views.Place> points,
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
      List<String> signers) {

    /** Nodes of earlier versions tell no signers. */
    public Terms {
      signers = List.copyOf(Objects.requireNonNullElse(signers, List.of()));
    }

    /** The seats of a party in the working group. */
    public record Seats(String party, List<String> seats) {}

    /** A zone with its outline for drawing. */
    public record Zone(String zone, String title, List<Long> outlineLatLngNanodegrees) {}

    /**
     * An agreed line or a corridor with its points, for drawing.
     *
     * @param band the heights it is for; null: all
     */
    public record Line(
        String line,
        String title,
        LineSort sort,
        List<Long> latLngNanodegrees,
        long widthMm,
        Views.@Nullable Band band) {}

    /** The party that ended a proposal, and why; scope and reason may be empty. */
    public record End(String by, String scope, String reason, Instant said) {}
  }

  /**
   * The version of the rules that judge statements, and the step to a newer one.
   *
   * @param newest that this node's program knows
   * @param ready whether the newest can be proposed now
   * @param proposed the hash of proposed terms that bring newer rules; null: none are proposed
   * @param next the next step and who takes it, as a sentence
   * @param faults the faults of the rules in force that newer ones correct, a sentence for each
   */
  public record Rules(
      int inForce,
      int newest,
      List<PartyRules> parties,
      boolean ready,
      @Nullable String proposed,
      Sentence next,
      List<Sentence> faults) {}

  /** The newest rules that a party's program knows, as far as it has said. */
  public record PartyRules(String party, boolean own, int knows) {}

  /**
   * The differences from the terms in force, in plain words.
   *
   * @param against the hash of those in force; null: there are none, and everything is new
   */
  public record TermsDiff(String hash, @Nullable String against, List<ClauseChange> changes) {}

  /**
   * One clause that differs; {@code before} null: it is new; {@code after} null: it is gone.
   *
   * @param number of the clause, the same everywhere: {@code 15.1}
   */
  public record ClauseChange(
      String number, Sentence what, @Nullable Sentence before, @Nullable Sentence after) {}
}
