package hotline.node.service.plan;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.request.NoticeRequest;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeState;
import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Notice;
import hotline.node.details.MoveRestrictionStore.FlightLocks;
import hotline.node.details.PrivateStore;
import hotline.planner.Displacement;
import hotline.planner.FlightVolume;
import hotline.planner.LevelChange;
import hotline.text.Sentence;
import java.io.IOException;
import java.util.ArrayList;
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
 */
record MovableFlight(
    NoticeRef ref,
    @Nullable Notice notice,
    List<ExactVolume> volumes,
    Displacement offset,
    FlightLocks locks,
    NoticeRequest.@Nullable Declare entered,
    boolean awaitsPermission) {

  /**
   * Reads a declared flight from the private database.
   *
   * @throws RefusedException if its volumes are missing or cannot be read
   */
  static MovableFlight load(Notice notice, PrivateStore store) {
    try {
      List<ExactVolume> volumes =
          store.ownVolumes(notice.versionRef()).orElseThrow(MovableFlight::volumesMissingException);
      return new MovableFlight(
          notice.versionRef(),
          notice,
          volumes,
          store.moveRestrictions().totalDisplacement(notice.versionRef()),
          store.moveRestrictions().locksOf(notice.entity()),
          store.enteredFlights().findRequest(notice.versionRef()).orElse(null),
          store.enteredFlights().awaitsPermission(notice.versionRef()));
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

  /** Returns the volumes in the form that the planner takes. */
  List<FlightVolume> plannerVolumes() {
    return TrafficSurvey.toFlightVolumes(volumes);
  }

  /**
   * Returns the blocks that protect the flight on its way to a new level. There are none unless it
   * is activated.
   */
  List<ExactVolume> levelChangeBlocks(Displacement displacement, long nowUs) {
    return isActivated()
        ? LevelChange.blocks(plannerVolumes(), displacement, nowUs, nowUs).stream()
            .map(block -> new ExactVolume(block, null))
            .toList()
        : List.of();
  }

  /** Returns the volumes after a move, or empty if a height or time would be out of range. */
  Optional<List<ExactVolume>> volumesAfterMove(Displacement displacement) {
    List<ExactVolume> moved = new ArrayList<>(volumes.size());
    for (ExactVolume each : volumes) {
      each.shifted(displacement.us(), displacement.heightChangeIn(each.volume().heights().datum()))
          .ifPresent(moved::add);
    }
    return moved.size() == volumes.size() ? Optional.of(List.copyOf(moved)) : Optional.empty();
  }
}
