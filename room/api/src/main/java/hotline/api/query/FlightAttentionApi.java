package hotline.api.query;

import com.fasterxml.jackson.annotation.JsonInclude;
import hotline.api.view.BroadViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.traffic.FlightCoverage;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Queries for flights that need an officer's attention because conflict detection does not protect
 * them. These flights have left their declared volumes, or their declaration failed.
 */
public interface FlightAttentionApi {
  /** Returns the flights of all parties that are reported outside their declared volumes. */
  @Query(value = "/off-plan-flights", summary = "Flights that are NONCONFORMING or CONTINGENT")
  List<OffPlanFlight> offPlanFlights();

  /**
   * Returns the activated flights that are outside their declared time: this party's, and those of
   * other parties that are near one of its flights.
   */
  @Query(value = "/out-of-time-flights", summary = "Flights that are activated outside their time")
  List<OutOfTimeFlight> outOfTimeFlights();

  /**
   * Returns this party's flights that are still live a day after their declared end, and that the
   * node does not end by itself because they may have flown. The oldest comes first.
   */
  @Query(value = "/past-flights", summary = "This party's past flights that an officer must end")
  List<PastFlight> pastFlights();

  /**
   * A flight whose declared end was more than a day ago.
   *
   * @param name the flight's label, or else its reference
   * @param watched whether one of its aircraft has neither been seen to land nor been released
   */
  record PastFlight(String entity, String name, Instant end, NoticeStatus state, boolean watched) {
    /**
     * Returns whether its aircraft is unaccounted for, so that it is ended only if it is chosen.
     */
    public boolean needsAttention() {
      return watched || state == NoticeStatus.NONCONFORMING || state == NoticeStatus.CONTINGENT;
    }
  }

  /** Returns this party's flights that are flown later or earlier than they are declared. */
  @Query(
      value = "/late-flights",
      summary = "This party's flights that are flown at another time than declared")
  List<LateFlight> lateFlights();

  /** Returns the flights for which the node has recently signed a step, or has failed to. */
  @Query(
      value = "/followed-flights",
      summary = "What the node has declared for this party's flights by itself")
  List<FollowedFlight> followedFlights();

  /**
   * A flight that the node has activated, amended or ended without a press, or has failed to.
   *
   * @param name the flight's label, or else its reference
   * @param at when the latest step was recorded, or became due
   * @param steps the recorded steps, or what is missing and why
   * @param warnings the keep-outs and the arrangements that the recorded steps affect
   */
  record FollowedFlight(
      String entity,
      String name,
      Instant at,
      List<Sentence> steps,
      List<Sentence> warnings,
      boolean recorded) {}

  /** Returns the conflicts between this party's own flights, the earliest first. */
  @Query(
      value = "/own-meetings",
      summary = "Conflicts between this party's own flights, at their measured delays")
  List<OwnMeeting> ownMeetings();

  /**
   * Returns this party's broad flights that should be activated or ended. This depends only on the
   * times of the blocks, because reporting the take-off or the landing would reveal the times of
   * the route.
   */
  List<BroadViews.StateDue> broadFlightsDue();

  /**
   * Returns, by the id of its flight, each take-off that is imminent or up to an hour overdue. This
   * party's exact flights have their real times, including those after a stop on the ground. Every
   * other flight has the start that the record shows, until it is activated. That includes this
   * party's broad flights, because acting at the time of the route would reveal that time.
   */
  Map<String, Instant> nextTakeOffs();

  /** Returns which of the active flights have an aircraft that is checked for separation. */
  @Query(
      value = "/flight-coverage",
      summary = "Active flights, and whether their aircraft are seen")
  FlightCoverage flightCoverage();

  /**
   * Returns this party's flights whose declaration was queued but never took effect, oldest first.
   * Failures that an officer has acknowledged are omitted.
   */
  @Query(
      value = "/undeclared-flights",
      summary = "This party's flights that were queued, and then withdrawn or refused")
  List<UndeclaredFlight> undeclaredFlights();

  /**
   * A flight that has left its declared volumes, so that its notice is {@code NONCONFORMING} or
   * {@code CONTINGENT}.
   *
   * @param name the flight's label if it belongs to this party and has one; otherwise the notice's
   *     reference
   * @param stateIndex the index of the record entry that reported this state
   */
  record OffPlanFlight(
      String entity, String name, String party, boolean own, NoticeStatus state, long stateIndex) {}

  /**
   * A flight that was activated well before its start, or is still activated after its end.
   *
   * @param name as in {@link OffPlanFlight}
   * @param declared the start of an early flight, or the end of an overdue one, as in the record
   * @param heldUntil until when its first or last airspace is protected; null if that has passed
   * @param nearby the names of the first few flights of the opposite side that come near that
   *     airspace within an hour
   * @param urgent whether such a flight is there soon, and the aircraft is likely to be there too
   */
  record OutOfTimeFlight(
      String entity,
      String name,
      String party,
      boolean own,
      int version,
      boolean early,
      Instant declared,
      @Nullable Instant heldUntil,
      List<String> nearby,
      boolean urgent) {}

  /**
   * A declaration or a change of a flight that was queued but never took effect.
   *
   * @param id the id of the statement
   * @param name the flight's label, if it has one; otherwise the notice's reference
   * @param version 1 for a new flight, greater for a change
   * @param withdrawn true if this node withdrew it, false if it was refused
   * @param declaredAgain whether a flight with the same name has been recorded since
   */
  record UndeclaredFlight(
      String id,
      String name,
      long version,
      Instant start,
      boolean withdrawn,
      Sentence reason,
      boolean declaredAgain) {}

  /**
   * A flight of this party that is protected at the wrong time.
   *
   * @param name the flight's label, or else its reference
   * @param seconds by how much it should be shifted; negative if its aircraft is early
   * @param seen whether a track shows this; otherwise, it follows from the time of the activation
   * @param conflicts the references of the first few flights with which the shifted flight may
   *     conflict. No enquiry has been sent, but it is clear if there are none.
   * @param keepOuts a warning for each keep-out that only the shifted flight crosses
   * @param warningCount how many different conflicts and keep-outs the offer has named so far
   * @param followers the references of the flights that follow it under the same call sign. If
   *     there are any, it should not be shifted without them. They are checked with it.
   * @param ownFlights the references of the first few flights of this party that it would meet
   * @param stay the number of the stay that its aircraft has overrun, and that should be lengthened
   *     by {@code seconds}; null if the whole flight should be shifted
   * @param cautions what else the node knows about the air near its route
   */
  record LateFlight(
      String entity,
      String name,
      int version,
      long seconds,
      boolean seen,
      boolean broad,
      List<String> conflicts,
      List<Sentence> keepOuts,
      int warningCount,
      List<String> followers,
      List<String> ownFlights,
      @Nullable Integer stay,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable List<Sentence> cautions) {}

  /**
   * Two of this party's flights that conflict, at the delays that the node has measured.
   *
   * @param start when the next period of the conflict begins
   * @param flying whether either flight is activated, or its aircraft has been seen on its route
   * @param intended whether an officer has marked the meeting as intended
   */
  record OwnMeeting(
      String firstEntity,
      String firstName,
      String secondEntity,
      String secondName,
      Instant start,
      Instant end,
      boolean flying,
      boolean intended) {}
}
