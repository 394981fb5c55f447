package hotline.safetynet.flight;

import hotline.airspace.Volume;
import hotline.flight.FlightAirspace;
import hotline.flight.Sortie;
import hotline.flight.Tolerances;
import hotline.line.body.NoticeState;
import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Notice;
import hotline.traffic.track.Track;
import hotline.traffic.watch.DeclaredWay;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One of this party's live notices, with the private data needed to check conformance.
 *
 * @param flownBy the aircraft's identifiers as entered by an officer; the call sign defaults to the
 *     one in the notice's label
 * @param volumes the volumes in which the aircraft flies, or empty if this node does not have them
 * @param ways the declared flight paths and the centre lines of level legs
 * @param members the names of the further aircraft of a formation
 * @param routeEnd where and when its last path or leg ends, in µs since 1970 UTC; null if it ends
 *     in an area
 * @param broad the blocks of a broad flight; null for an exact one
 * @param sortie its legs; null if it was not declared with legs
 */
public record OwnNotice(
    Notice notice,
    AircraftIdentifiers flownBy,
    List<Volume> volumes,
    List<DeclaredWay> ways,
    List<String> members,
    @Nullable PositionFix routeEnd,
    @Nullable BroadPlan broad,
    @Nullable Sortie sortie) {
  /**
   * How long before the start of a notice a surveillance track may be matched to it, in
   * microseconds.
   */
  private static final long MATCH_LEAD_TIME_US = 3_600_000_000L;

  /** How long before the end of its route a landing can count as the last one. */
  private static final long EARLY_LANDING_MAX_US = 300_000_000;

  /** How far beyond its margin of time an aircraft may be that its flight still follows. */
  private static final long FOLLOWING_LAG_US = 90_000_000;

  public OwnNotice {
    volumes = List.copyOf(volumes);
    ways = List.copyOf(ways);
  }

  /** Creates a flight of one aircraft. */
  OwnNotice(
      Notice notice, AircraftIdentifiers flownBy, List<Volume> volumes, List<DeclaredWay> ways) {
    this(notice, flownBy, volumes, ways, List.of(), null, null, null);
  }

  /** Creates a flight from its airspace and the terms' buffer in time. */
  public static OwnNotice of(
      Notice notice,
      AircraftIdentifiers flownBy,
      FlightAirspace airspace,
      List<String> members,
      long timeBufferUs) {
    List<ExactVolume> exact = airspace.flown().volumes();
    Sortie sortie = airspace.flown().sortie();
    return new OwnNotice(
        notice,
        flownBy,
        exact.stream().map(LevelBuffer::around).map(ExactVolume::volume).toList(),
        DeclaredPaths.fromVolumes(exact, true),
        members,
        sortie == null ? endOf(exact) : endOf(sortie.legs().getLast()),
        airspace.isBroad() ? BroadPlan.of(airspace, timeBufferUs) : null,
        sortie);
  }

  private static @Nullable PositionFix endOf(List<ExactVolume> volumes) {
    return volumes.stream()
        .max(Comparator.comparingLong(each -> each.volume().times().endUs()))
        .map(ExactVolume::path)
        .map(path -> path.points().getLast())
        .map(end -> new PositionFix(end.position(), end.timeUs(), null, null, null))
        .orElse(null);
  }

  private static @Nullable PositionFix endOf(Sortie.Leg last) {
    long endUs = last.isOnGround() ? last.startUs() : last.endUs();
    return last.isStay() && !last.isOnGround()
        ? null
        : new PositionFix(last.place(), endUs, null, null, null);
  }

  /** Returns whether the aircraft is to leave an area at the end, and not to reach a point. */
  boolean endsInArea() {
    return sortie == null ? ways.isEmpty() : routeEnd == null;
  }

  /** Returns whether a track is within some distance of the last point of the route. */
  boolean endsNear(@Nullable Track track, long distanceMm) {
    PositionFix fix = track == null ? null : PositionFix.of(track);
    return fix != null
        && routeEnd != null
        && fix.position().distanceMm(routeEnd.position()) <= distanceMm;
  }

  boolean endsWithLanding() {
    return sortie != null && sortie.legs().getLast().isOnGround();
  }

  /**
   * Returns how early or late a sortie's aircraft may reach the end of its route without an
   * amendment, or 0 for any other flight. A margin that was widened at the take-off counts only as
   * the default one, because it would otherwise admit an aircraft that has just left.
   */
  long arrivalToleranceUs() {
    if (sortie == null) {
      return 0;
    }
    long widenedUs =
        Math.max(0, sortie.assumptions().timeMarginUs() - Tolerances.DEFAULT.margin().takeOffUs());
    return sortie.marginAtEndUs(sortie.legs().size() - 1) - widenedUs + FOLLOWING_LAG_US;
  }

  /** Returns the stop of this flight at which an aircraft has landed, or was last seen. */
  Optional<GroundStop> stopOf(Strip strip, long clockOffsetUs) {
    PositionFix last = strip.seen() == null ? null : strip.seen().fix();
    if (sortie == null || last == null || !strip.flown().contains(id())) {
      return Optional.empty();
    }
    long atUs = strip.state() == Strip.State.LANDED ? strip.sinceUs() : last.atUs();
    return GroundStop.at(last.position(), atUs + clockOffsetUs, sortie);
  }

  /**
   * Returns whether an aircraft is on the ground, or presumed to be, at a stop after which this
   * flight is still to continue.
   */
  public boolean isPausedBy(Strip strip, long clockOffsetUs, long utcUs) {
    return (strip.state() == Strip.State.LANDED || strip.expectedLoss() != null)
        && utcUs < notice.endUs()
        && stopOf(strip, clockOffsetUs).isPresent();
  }

  /**
   * Returns whether an aircraft has flown this flight, and has landed at the end of its route. One
   * that has landed anywhere else, at a declared stop, or long before the end, may take off again.
   */
  boolean isFinishedBy(Strip strip, long clockOffsetUs) {
    PositionFix ground = strip.ground();
    return strip.state() == Strip.State.LANDED
        && strip.flown().contains(id())
        && !strip.isUnconfirmed()
        && ground != null
        && routeEnd != null
        && strip.sinceUs() + clockOffsetUs
            >= routeEnd.atUs() - Math.max(EARLY_LANDING_MAX_US, arrivalToleranceUs())
        && ground.position().distanceMm(routeEnd.position()) <= GroundStop.RANGE_MM
        && stopOf(strip, clockOffsetUs).isEmpty();
  }

  /** Returns a broad flight as other parties see it, which is an exact flight in its blocks. */
  OwnNotice asDeclared(BroadPlan plan) {
    return new OwnNotice(notice, flownBy, plan.blocks(), List.of(), members, null, null, null);
  }

  /**
   * Returns an order in which the active flights come first, and then those nearest in time. A
   * broad flight whose route is over does not count as active.
   */
  static Comparator<OwnNotice> byRelevance(long utcUs) {
    return Comparator.comparing((OwnNotice each) ->
            !each.isFlying() || (each.broad != null && utcUs >= each.broad.routeTimes().endUs()))
        .thenComparingLong(each -> each.timeOutsideSpanUs(utcUs))
        .thenComparing(each -> each.notice().entity());
  }

  String id() {
    return notice.entity().hex();
  }

  boolean isFlying() {
    return notice.state() != NoticeState.ACCEPTED;
  }

  /**
   * Returns whether an aircraft may be flying this notice, which is the case if the notice has been
   * activated or starts within an hour.
   */
  boolean isFlyingOrImminent(long nowUs) {
    return isFlying() || nowUs >= notice.startUs() - MATCH_LEAD_TIME_US;
  }

  /**
   * Returns how many microseconds the given time lies before the start of this notice or after its
   * end, or 0 if it lies within the notice's time span. The blocks of consecutive broad flights
   * overlap, so the times of their routes count instead.
   */
  long timeOutsideSpanUs(long nowUs) {
    long startUs = broad == null ? notice.startUs() : broad.routeTimes().startUs();
    long endUs = broad == null ? notice.endUs() : broad.routeTimes().endUs();
    return Math.max(0, Math.max(startUs - nowUs, nowUs - endUs));
  }
}
