package hotline.node.service.plan;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.request.NoticeRequest;
import hotline.flight.FlightAirspace;
import hotline.flight.FlightDelay;
import hotline.flight.FlownFlight;
import hotline.flight.Sortie;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeState;
import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Notice;
import hotline.node.base.Micros;
import hotline.node.own.MoveRestrictionStore.FlightLocks;
import hotline.node.own.PrivateStore;
import hotline.node.own.VolumeRequests;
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
 * @param delayUs how much later than its route the aircraft is flying, as far as that is measured
 */
record MovableFlight(
    NoticeRef ref,
    @Nullable Notice notice,
    FlightAirspace airspace,
    Displacement offset,
    FlightLocks locks,
    NoticeRequest.@Nullable Declare entered,
    boolean awaitsPermission,
    long readAtUs,
    long delayUs) {

  /** Creates a flight without a measured delay. */
  MovableFlight(
      NoticeRef ref,
      @Nullable Notice notice,
      FlightAirspace airspace,
      Displacement offset,
      FlightLocks locks,
      NoticeRequest.@Nullable Declare entered,
      boolean awaitsPermission,
      long readAtUs) {
    this(ref, notice, airspace, offset, locks, entered, awaitsPermission, readAtUs, 0);
  }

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
          notice.versionRef(),
          notice,
          airspace,
          store.moveRestrictions().totalDisplacement(notice.versionRef()),
          store.moveRestrictions().locksOf(notice.entity()),
          store.enteredFlights().findRequest(notice.versionRef()).orElse(null),
          store.enteredFlights().awaitsPermission(notice.versionRef()),
          Micros.fromInstant(node.context().clock().instant()),
          node.flown().delaysUs().getOrDefault(notice.versionRef(), 0L));
    } catch (IOException e) {
      throw diskFailureException(e);
    }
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

  /** Returns the locks that apply to the moves that the node proposes. */
  FlightLocks locksForProposals() {
    return awaitsPermission ? FlightLocks.BOTH : locks;
  }

  /** Returns this flight with its blocks in place of its private route. */
  MovableFlight withoutRoute() {
    return airspace.isBroad()
        ? new MovableFlight(
            ref,
            notice,
            airspace.withoutRoute(),
            offset,
            locks,
            NoticeRequest.Declare.builder("")
                .volumes(VolumeRequests.toRequestVolumes(airspace.declared()))
                .build(),
            awaitsPermission,
            readAtUs)
        : this;
  }

  /** Returns the time from which a move changes the levels of a sortie's legs. */
  long movesFromUs() {
    return isActivated() ? readAtUs - delayUs : Sortie.BEFORE_FLIGHT_US;
  }

  /** Returns the airspace after a move, or empty if the move is impossible. */
  Optional<FlightAirspace> after(Displacement move) {
    return airspace.moved(move, movesFromUs());
  }

  /** Returns some volumes of this flight at the time at which its aircraft flies them. */
  List<ExactVolume> atItsDelay(List<ExactVolume> volumes) {
    return FlightDelay.delayed(volumes, delayUs);
  }

  /** Returns whether this flight, if it is among the given ones, meets another after a move. */
  boolean meetsAnyAfter(Displacement move, List<FlownFlight> flights) {
    return flights.stream()
        .filter(each -> each.id().equals(ref.entity()))
        .flatMap(own ->
            after(move).map(moved -> own.along(atItsDelay(moved.flown().volumes()))).stream())
        .anyMatch(moved -> !moved.meetingsWith(flights, readAtUs).isEmpty());
  }

  /**
   * Returns the airspace after a move, with the blocks that protect an activated flight on its way
   * to the new level.
   *
   * @param clearedByUs the time by which the move is applied
   */
  Optional<FlightAirspace> afterLevelChange(Displacement move, long clearedByUs) {
    return isActivated()
        ? airspace.movedInFlight(move, readAtUs, clearedByUs, delayUs)
        : after(move);
  }

  /** Returns whether a move changes a level or a time that an officer has locked. */
  boolean isLockedAgainst(Displacement move) {
    return (move.feet() != 0 && locks.level()) || (move.us() != 0 && locks.time());
  }
}
