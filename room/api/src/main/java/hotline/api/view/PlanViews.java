package hotline.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Query results of the planner, which proposes moves of this party's flights in order to resolve
 * conflicts.
 */
public final class PlanViews {
  private PlanViews() {}

  /** The stage that a plan has reached. */
  public enum PlanState {
    /** The node is asking the other parties for their exact volumes, or is searching for moves. */
    PLANNING,
    /**
     * Planning is paused because another party limits the rate of enquiries. It resumes
     * automatically.
     */
    WAITING,
    /** The node is applying the moves that the officer selected. */
    APPLYING,
    /** Planning has finished, and the officer can apply the proposed moves. */
    READY,
    /** Planning failed. Moves that resolve the conflicts may still exist. */
    FAILED;

    /** Returns whether the node is still working on the plan. */
    public boolean inProgress() {
      return this == PLANNING || this == WAITING || this == APPLYING;
    }
  }

  /** Why a plan leaves a conflict unresolved. */
  public enum RemainingReason {
    /** No move within the allowed limits of level and time separates the two flights. */
    LIMITS,
    /** Every move that separates the two flights leads into another party's levels. */
    ALLOCATED,
    /** Resolving the conflict would require changing a level or time that an officer has locked. */
    LOCKED,
    /**
     * Resolving the conflict would require changing the time of a flight that has already started,
     * or moving its start into the past.
     */
    UNDER_WAY,
    /**
     * After the move, the flight would no longer be allowed by the condition attached to a party's
     * status.
     */
    CONDITION,
    /** Moving the flight would create a new conflict with a different flight of another party. */
    OTHER_FLIGHTS,
    /** Moving the flight would create a conflict with another of this party's flights. */
    OWN_FLIGHTS,
    /**
     * The exact volumes of the nearby flights could not be obtained, so it is unknown whether a
     * move exists.
     */
    NOT_KNOWN
  }

  /**
   * A plan to resolve all of this party's open conflicts by moving its flights.
   *
   * @param summary a message for the user that gives the progress, the result or the reason for
   *     failure
   * @param done the number of flights processed so far in the current stage
   * @param total the number of flights to process in the current stage
   * @param conflicts the number of conflicts that were open when the plan was made
   * @param remaining the conflicts that remain if all moves are applied
   * @param cautions what the officer must know before applying the moves
   * @param leftOut the ids of the flights whose moves were not chosen when the plan was last
   *     applied
   * @param held the ids of the flights that the plan does not move, because they were left out of
   *     an earlier one
   * @param late null until the search has finished, and for a plan that was restored
   */
  public record Plan(
      String id,
      PlanState state,
      Sentence summary,
      Instant started,
      boolean twiceAsFar,
      int done,
      int total,
      int conflicts,
      List<PlannedMove> moves,
      List<RemainingConflict> remaining,
      List<Sentence> cautions,
      List<String> leftOut,
      List<String> held,
      @Nullable LateConflicts late) {
    /** Says why a move that resolves no conflict is proposed; empty for any other move. */
    public Sentence purposeOf(PlannedMove move) {
      if (!move.resolves().isEmpty()) {
        return Sentence.EMPTY;
      }
      List<String> dependent =
          moves.stream()
              .filter(each -> each.requires().contains(move.reference()))
              .map(each -> Objects.requireNonNullElse(each.label(), each.reference()))
              .toList();
      return dependent.isEmpty()
          ? Sentence.of("plan.move.for-delays")
          : Sentence.of("plan.move.for-others", dependent);
    }
  }

  /**
   * How many conflicts with other parties must be expected if each take-off is up to ten minutes
   * late. Only the volumes that this node knows are counted.
   */
  public record LateConflicts(long tenthsWithoutMoves, long tenthsWithMoves) {
    /** Rounds both numbers to tenths of a conflict. */
    public static LateConflicts of(double withoutMoves, double withMoves) {
      return new LateConflicts(Math.round(10 * withoutMoves), Math.round(10 * withMoves));
    }

    /** Describes the numbers in words. */
    public Sentence describe() {
      return Sentence.of("plan.late", tenthsWithMoves / 10.0, tenthsWithoutMoves / 10.0);
    }
  }

  /**
   * A proposed change of level or time for one of this party's flights.
   *
   * @param version the version of the notice that the move applies to
   * @param verticalFeet the change of level from that version; positive is up
   * @param seconds the change of time from that version; positive is later
   * @param totalFeet the total change from the level that the officer originally entered
   * @param totalSeconds the total change from the time that the officer originally entered
   * @param band the flight's levels after the move
   * @param start the flight's start after the move
   * @param end the flight's end after the move
   * @param resolves the references of the conflicts that the move resolves
   * @param requires the references of this party's other flights that must also move, to make room
   * @param stay null unless a stay also moves sideways
   */
  public record PlannedMove(
      String entity,
      String reference,
      @Nullable String label,
      int version,
      long verticalFeet,
      long seconds,
      long totalFeet,
      long totalSeconds,
      FlightViews.Band band,
      Instant start,
      Instant end,
      List<String> resolves,
      List<String> requires,
      boolean applied,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable MovedStay stay) {
    /** Describes the move in words. */
    public Sentence describe() {
      Sentence shift = describeMove(verticalFeet, seconds);
      if (stay == null) {
        return shift;
      }
      return verticalFeet == 0 && seconds == 0
          ? stay.describe()
          : Sentence.of("plan.move.both", shift, stay.describe());
    }

    /** Returns a copy of this move that is marked as applied. */
    public PlannedMove asApplied() {
      return new PlannedMove(
          entity,
          reference,
          label,
          version,
          verticalFeet,
          seconds,
          totalFeet,
          totalSeconds,
          band,
          start,
          end,
          resolves,
          requires,
          true,
          stay);
    }
  }

  /**
   * A sideways move of a stay, from its present place.
   *
   * @param bearingDegrees the true direction of the move
   * @param addedSeconds the change of the flying time, which is negative if the route is shorter
   */
  public record MovedStay(
      List<Long> fromLatLngNanodegrees,
      List<Long> toLatLngNanodegrees,
      long radiusMm,
      int bearingDegrees,
      long distanceMm,
      long addedSeconds) {
    /** Describes the move in words. */
    public Sentence describe() {
      return Sentence.of(
          addedSeconds < 0 ? "plan.move.stay.shorter" : "plan.move.stay",
          Math.round(distanceMm / 1_852_000.0),
          String.format(Locale.ROOT, "%03d", bearingDegrees == 0 ? 360 : bearingDegrees),
          Math.round(Math.abs(addedSeconds) / 60.0));
    }
  }

  /**
   * A conflict that the plan does not resolve.
   *
   * @param conflict the reference of the conflict
   * @param why a message for the user that gives the reason and what to do next
   */
  public record RemainingConflict(
      String conflict,
      String ownEntity,
      String ownReference,
      String otherReference,
      String otherParty,
      RemainingReason reason,
      Sentence why) {}

  /**
   * Two of this party's flights that conflict, because a plan moved one of them and stopped before
   * it moved the other.
   *
   * @param start when the conflict begins
   */
  public record OwnConflict(
      String firstEntity,
      String firstName,
      String secondEntity,
      String secondName,
      Instant start) {}

  /**
   * Whether the level, the time and the stays of one of this party's flights are locked, so that
   * the planner may not change them.
   */
  public record FlightLock(
      String entity, String reference, boolean level, boolean time, boolean stays) {}

  /** Describes a move in words, such as "1,000 ft up and 2 min later". */
  public static Sentence describeMove(long feet, long seconds) {
    Sentence level = Sentence.of(feet < 0 ? "notice.move.down" : "notice.move.up", Math.abs(feet));
    Sentence time =
        Sentence.of(
            seconds < 0 ? "notice.move.earlier" : "notice.move.later",
            Duration.ofSeconds(seconds).abs());
    if (feet == 0) {
      return seconds == 0 ? Sentence.of("plan.move.none") : time;
    }
    return seconds == 0 ? level : Sentence.of("plan.move.both", level, time);
  }
}
