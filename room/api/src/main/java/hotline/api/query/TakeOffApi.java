package hotline.api.query;

import hotline.api.request.NoticeRequest;
import hotline.api.request.TakeOffChoice;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Queries for this party's flights that are about to take off. {@link NoticeRequest.Ready} starts
 * the check of such a flight, and {@link NoticeRequest.AcceptTakeOff} acts on its answer.
 */
public interface TakeOffApi {
  /** Returns the flights that have been checked recently, are waiting, or should have left. */
  @Query(value = "/take-offs", summary = "This party's flights that are about to take off")
  List<TakeOff> takeOffs();

  /** Returns the entry of one flight in {@link #takeOffs}. */
  @Query(value = "/notices/{id}/take-off", summary = "The take-off check of one flight")
  Optional<TakeOff> takeOff(String id);

  /** Returns when one of this party's flights has taken off, if the node knows that. */
  @Query(value = "/notices/{id}/take-off-time", summary = "When a flight has taken off")
  Optional<TakenOff> takenOff(String id);

  /** The take-off of a flight. */
  record TakenOff(Instant at) {}

  /** Why a flight is listed. */
  enum TakeOffStage {
    /** It has a recent answer. */
    CHECKED,
    /** An officer has accepted a wait, which is not over. */
    WAITING,
    /** The wait is over. */
    DUE,
    /** Its start has passed without an activation or a track. */
    MISSED,
    /** Its take-off was accepted, but it has not been activated. */
    NOT_ACTIVATED,
    /** It is flying, and a change has a recent answer. */
    CHANGE_CHECKED,
    /** It has been changed in flight, but the other parties have not been told. */
    CHANGE_NOT_RECORDED
  }

  /** The outcome of a take-off check. None of them is a clearance. */
  enum TakeOffResult {
    /** Other parties have yet to answer. */
    CHECKING,
    NO_KNOWN_CONFLICT,
    WAIT,
    OTHER_LEVEL,
    NOT_KNOWN,
    NO_MOVE,
    /** Every flight in the way of a take-off now is covered by an arrangement. */
    ARRANGED
  }

  /**
   * A flight that is about to take off.
   *
   * @param name the flight's label, or else its reference
   * @param planned the present take-off time of the flight
   * @param answer the answer in the stage {@link TakeOffStage#CHECKED}, or that which has kept the
   *     flight from being activated; otherwise null
   */
  record TakeOff(
      String entity,
      String name,
      int version,
      boolean broad,
      Instant planned,
      TakeOffStage stage,
      @Nullable TakeOffAnswer answer) {}

  /**
   * The answer of a take-off check.
   *
   * @param id distinguishes the answer from others for the same flight
   * @param reasons what is in the way, who has not answered, or what was checked
   * @param cautions what the officer should know before choosing an option
   * @param options the choices that the record would accept, best first
   */
  record TakeOffAnswer(
      long id,
      Instant checked,
      TakeOffResult result,
      Sentence headline,
      List<Sentence> reasons,
      List<Sentence> cautions,
      List<TakeOffOption> options) {}

  /**
   * One way to proceed after a take-off check.
   *
   * @param at the time of the take-off
   * @param feet the change of level; positive is up
   * @param amends whether other parties see an amendment
   */
  record TakeOffOption(
      TakeOffChoice choice, Instant at, long feet, boolean amends, Sentence words) {}
}
