package hotline.node.service.plan;

import hotline.airspace.typed.InputReader;
import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.request.NoticeRequest;
import hotline.flight.FlightAirspace;
import hotline.flight.FlownFlight;
import hotline.flight.Sortie;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.node.base.Micros;
import hotline.node.own.MoveRestrictionStore.FlightLocks;
import hotline.node.own.PrivateStore;
import hotline.node.own.VolumeRequests;
import hotline.node.service.guidance.EnteredAltitudes;
import hotline.planner.CruisingLevel;
import hotline.planner.Displacement;
import hotline.text.Sentence;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One of this party's flights that the planner may move.
 *
 * @param notice the flight's notice in the record, or null if the flight is not declared yet
 * @param offset the total change of level and time that has been applied since the officer last
 *     entered the flight
 * @param entered the request with which the officer last entered the flight, or null if unknown
 * @param awaitsPermission whether the flight is or may be a published reservation, for which the
 *     planner proposes no move until an officer permits it
 * @param readAtUs when the flight was read. A move is checked and declared as of this time, so that
 *     both agree on the legs that an airborne flight has yet to fly
 * @param isAirborne whether a change of level needs a way to the new level. Unlike {@link
 *     #isActivated}, this can be private, so no enquiry may depend on it
 */
record MovableFlight(
    FlownFlight flown,
    @Nullable Notice notice,
    Displacement offset,
    FlightLocks locks,
    NoticeRequest.@Nullable Declare entered,
    boolean awaitsPermission,
    long readAtUs,
    boolean isAirborne) {

  /**
   * Reads a declared flight from the private database.
   *
   * @throws RefusedException if its volumes are missing or cannot be read
   */
  static MovableFlight load(Notice notice, TrafficSurvey.Factory node) {
    PrivateStore store = node.store();
    try {
      FlightAirspace airspace = store.ownAirspace(notice.versionRef());
      if (airspace.declared().isEmpty()) {
        throw volumesMissingException();
      }
      return new MovableFlight(
          node.flown().flightOf(notice.versionRef(), airspace, null, node.terms()),
          notice,
          store.moveRestrictions().totalDisplacement(notice.versionRef()),
          store.moveRestrictions().locksOf(notice.entity()),
          store.enteredFlights().findRequest(notice.versionRef()).orElse(null),
          store.enteredFlights().awaitsPermission(notice.versionRef()),
          Micros.fromInstant(node.context().clock().instant()),
          node.flown().phaseOf(notice).mayHaveLeft());
    } catch (IOException e) {
      throw diskFailureException(e);
    }
  }

  /**
   * Works like {@link #load}, but locks a flight whose arrangement a plan must not disturb.
   *
   * @param isHeld whether to lock the flight in any case
   */
  static MovableFlight loadForPlan(Notice notice, TrafficSurvey.Factory node, boolean isHeld) {
    MovableFlight it = load(notice, node);
    return isHeld || node.traffic().arranged().hasArrangement(notice.entity())
        ? new MovableFlight(
            it.flown,
            notice,
            it.offset,
            FlightLocks.BOTH,
            it.entered,
            it.awaitsPermission,
            it.readAtUs,
            it.isAirborne)
        : it;
  }

  NoticeRef ref() {
    return flown.ref();
  }

  FlightAirspace airspace() {
    return flown.airspace();
  }

  static RefusedException volumesMissingException() {
    return new RefusedException(
        RefusalCodes.VOLUMES_MISSING, Sentence.of("notice.volumes-missing"));
  }

  static RefusedException diskFailureException(IOException e) {
    return new RefusedException(RefusalCodes.DISK, Sentence.of("notice.disk", e.getMessage()));
  }

  /**
   * Returns whether the flight has been reported as started, regardless of its declared start time.
   */
  boolean isActivated() {
    return notice != null && notice.state() != NoticeState.ACCEPTED;
  }

  /**
   * Returns whether the record says that the flight has left, and no officer has corrected that.
   */
  boolean isReportedAirborne() {
    return isActivated() && (isAirborne || airspace().isBroad());
  }

  /** Returns the locks that apply to the moves that the node proposes. */
  FlightLocks locksForProposals() {
    return awaitsPermission ? FlightLocks.BOTH : locks;
  }

  /** Returns this flight with its blocks in place of its private route. */
  MovableFlight withoutRoute() {
    return airspace().isBroad()
        ? new MovableFlight(
            flown.withoutRoute(),
            notice,
            offset,
            locks,
            NoticeRequest.Declare.builder("")
                .volumes(VolumeRequests.toRequestVolumes(airspace().declared()))
                .build(),
            awaitsPermission,
            readAtUs,
            isActivated())
        : this;
  }

  /**
   * Returns this flight with other airspace and both locks, so that an enquiry covers only that.
   */
  MovableFlight fixedAt(FlightAirspace next) {
    return new MovableFlight(
        flown.with(next),
        notice,
        Displacement.NONE,
        FlightLocks.BOTH,
        entered,
        false,
        readAtUs,
        false);
  }

  /** Returns the time from which a move changes the levels of a sortie's legs. */
  long movesFromUs() {
    return isAirborne ? readAtUs - Math.max(0, flown.delayUs()) : Sortie.BEFORE_FLIGHT_US;
  }

  /** Returns the legs that are still to be flown at a cruising altitude. */
  List<CruisingLevel> altitudes(InputReader input) {
    return EnteredAltitudes.of(entered, airspace().flown(), offset.feet(), movesFromUs(), input);
  }

  /** Returns the airspace after a move, or empty if the move is impossible. */
  Optional<FlightAirspace> after(Displacement move) {
    return airspace().moved(move, movesFromUs());
  }

  /**
   * Returns the airspace after a move, with the blocks that protect an airborne flight on its way
   * to the new level.
   *
   * @param clearedByUs the time by which the move is applied
   */
  Optional<FlightAirspace> afterLevelChange(Displacement move, long clearedByUs) {
    return isAirborne
        ? airspace().movedInFlight(move, readAtUs, clearedByUs, flown.delayUs())
        : after(move);
  }

  /** Returns whether a move changes a level or a time that an officer has locked. */
  boolean isLockedAgainst(Displacement move) {
    return (move.feet() != 0 && locks.level()) || (move.us() != 0 && locks.time());
  }
}
