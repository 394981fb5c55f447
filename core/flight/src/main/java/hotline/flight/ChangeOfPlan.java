package hotline.flight;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Footprint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.commitment.ExactVolume;
import hotline.planner.LevelChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The moment at which an airborne aircraft is given a new plan. It computes the volumes that the
 * new plan lacks: the old plan until the pilot can have reacted, and the way from there to the new
 * one.
 *
 * <p>The pilot begins the change within a minute, climbs or descends at the slowest rate or faster,
 * and makes a {@link DirectFlight} to the next point of the new plan. Times are in microseconds.
 *
 * @param earlier the volumes of the old plan, at the times at which the aircraft flies them
 * @param sighting where a trusted track shows the aircraft now, or null
 * @param fromUs when the pilot is to begin the change; not before {@code nowUs}
 */
public record ChangeOfPlan(
    List<ExactVolume> earlier,
    @Nullable Sighting sighting,
    long nowUs,
    long fromUs,
    long datumMarginFeet) {
  /** The time for passing a change to the crew, and for the crew to react. */
  public static final long REACTION_US = 60_000_000;

  private static final long MINUTE_US = 60_000_000;
  private static final long NM_MM = 1_852_000;

  /** The speed that is assumed on the way to an area, where nothing else is known. */
  private static final double SLOWEST_KNOTS = 100;

  /** How far an aircraft in a band of levels may climb or descend while its pilot reacts. */
  private static final long DRIFT_FEET = 1_000;

  /** How far an aircraft that keeps its level may be reported from it. */
  private static final long LEVEL_TOLERANCE_FEET = 200;

  private static final int FLOWN_VOLUMES_MAX = 48;

  /**
   * An aircraft as a track shows it.
   *
   * @param pressureFeet null if it reports no level
   * @param trackMillidegrees null if it reports no direction
   */
  public record Sighting(
      Position position,
      @Nullable Integer pressureFeet,
      long climbFeetPerMinute,
      double knots,
      @Nullable Integer trackMillidegrees,
      boolean isTurning,
      long ageUs) {
    /** Returns whether the aircraft is flying towards a point. */
    public boolean isHeadingFor(Position point) {
      return !position.equals(point) && follows(position.initialBearingMillidegrees(point));
    }

    private boolean follows(long courseMillidegrees) {
      return trackMillidegrees != null
          && Math.abs(
                  Math.IEEEremainder((double) (trackMillidegrees - courseMillidegrees), 360_000))
              <= DirectFlight.COURSE_TOLERANCE_MILLIDEGREES;
    }

    /** Returns the aircraft at the place that it has reached now if it has flown straight on. */
    public Sighting extrapolated() {
      Position now =
          trackMillidegrees == null
              ? position
              : position.toward(trackMillidegrees, distanceMm(knots, ageUs));
      return new Sighting(
          now, pressureFeet, climbFeetPerMinute, knots, trackMillidegrees, isTurning, 0);
    }
  }

  /** Returns whether the old plan has the aircraft anywhere, or a track shows it. */
  public boolean isUnderWay() {
    return sighting != null || !during(earlier, nowUs, nowUs + 1).isEmpty();
  }

  /**
   * Returns the changed sortie for an aircraft that proceeds direct to its next point. A corner
   * normally has a block in which the aircraft can return to the centre line. If a track shows
   * where the aircraft turns, that block is omitted, because the way to the point covers any turn.
   */
  public Sortie flownDirect(Sortie next) {
    List<ExactVolume> ahead = during(next.volumes(), fromUs, Long.MAX_VALUE);
    return sighting == null || sighting.pressureFeet == null || fromUs != nowUs || ahead.isEmpty()
        ? next
        : next.withoutCornerAt(NextPoint.of(FlownRoute.of(next), ahead, fromUs, 0, true).startUs());
  }

  /**
   * Returns the volumes to add to a plan that an officer or a program has entered. They include the
   * part of the old plan that has been flown, if the new plan has rewritten it.
   */
  public List<ExactVolume> additionsTo(FlownRoute next) {
    List<ExactVolume> kept = missingFrom(next, Long.MIN_VALUE);
    List<ExactVolume> all =
        new ArrayList<>(kept.subList(Math.max(0, kept.size() - FLOWN_VOLUMES_MAX), kept.size()));
    all.addAll(wayTo(next, null, Long.MAX_VALUE, /* isEntered= */ true));
    return all;
  }

  /**
   * Returns the volumes to add to a sortie whose legs contain the part that has been flown.
   *
   * @param turnsFrom where the plan has an aircraft that turns to a new leg; otherwise null
   * @param marginUs the old plan's margin of time. The way needs no more, even if the new plan does
   */
  public List<ExactVolume> additionsTo(
      FlownRoute next, @Nullable TurnStart turnsFrom, long marginUs) {
    return Stream.concat(
            missingFrom(next, nowUs).stream(),
            wayTo(next, turnsFrom, marginUs, /* isEntered= */ false).stream())
        .toList();
  }

  /**
   * Returns the further volumes for a sortie whose level changes. Its legs have the change at one
   * point, but an aircraft that is early or late begins it before or after that point.
   *
   * @param level the new level
   */
  public List<ExactVolume> levelChangeWithinMargin(Sortie next, Heights level) {
    List<ExactVolume> present = during(earlier, fromUs, fromUs + REACTION_US);
    if (present.isEmpty()) {
      return List.of();
    }
    Heights from = presentHeights(present, null);
    long feetPerMinute =
        from.feetUpTo(level, datumMarginFeet) <= 0
            ? next.rates().descentFeetPerMinute()
            : level.feetUpTo(from, datumMarginFeet) <= 0
                ? next.rates().climbFeetPerMinute()
                : next.assumptions().slowestFeetPerMinute();
    var climb = new Climb(from, feetPerMinute, level);
    List<ExactVolume> planned = next.volumes();
    List<ExactVolume> blocks = new ArrayList<>();
    for (ExactVolume each : during(planned, fromUs, climb.arrivalUs())) {
      long startUs = Math.max(fromUs, each.occupiedTimes().startUs());
      // A late aircraft can reach the new level while it is still on a leg that has the old one.
      boolean hasLevel =
          PlannedHeights.of(each).including(level, 0).equals(PlannedHeights.of(each));
      long endUs = climb.arrivalUs() + (hasLevel ? 0 : 2 * next.marginAtUs(climb.arrivalUs()));
      blocks.add(
          block(
              each.volume().footprint(),
              climb.widen(level, startUs),
              startUs,
              Math.min(endUs, each.occupiedTimes().endUs())));
    }
    blocks.removeIf(each -> planned.stream().anyMatch(it -> contains(it, each)));
    return blocks;
  }

  /**
   * Returns the way of an earlier change that has yet to begin, at the levels of the new plan.
   *
   * @param appended the volumes that earlier changes have added to the old plan
   */
  public List<ExactVolume> pendingWayOn(FlownRoute next, List<ExactVolume> appended) {
    List<Footprint> declared = footprintsOf(next.volumes());
    List<ExactVolume> way =
        during(appended, nowUs, Long.MAX_VALUE).stream()
            .filter(each -> !declared.contains(each.volume().footprint()))
            .toList();
    if (!during(way, nowUs, nowUs + REACTION_US).isEmpty()) {
      return List.of();
    }
    List<ExactVolume> blocks = new ArrayList<>();
    for (ExactVolume each : way) {
      TimeInterval times = each.volume().times();
      List<ExactVolume> meanwhile = during(next.volumes(), times.startUs(), times.endUs());
      if (!meanwhile.isEmpty()) {
        blocks.add(
            block(each.volume().footprint(), hullOf(meanwhile), times.startUs(), times.endUs()));
      }
    }
    return blocks;
  }

  /** Returns the old volumes between a time and the pilot's reaction that the new plan lacks. */
  private List<ExactVolume> missingFrom(FlownRoute next, long sinceUs) {
    long reactedUs = fromUs + REACTION_US;
    return during(earlier, sinceUs, reactedUs).stream()
        .filter(each -> !next.volumes().contains(each))
        .map(each ->
            each.path() != null && each.volume().times().endUs() <= reactedUs + 3 * MINUTE_US
                ? each
                : block(
                    each.volume().footprint(),
                    PlannedHeights.of(each),
                    each.volume().times().startUs(),
                    Math.min(reactedUs, each.volume().times().endUs())))
        .filter(each -> next.volumes().stream().noneMatch(it -> contains(it, each)))
        .distinct()
        .toList();
  }

  private static boolean contains(ExactVolume outer, ExactVolume inner) {
    Volume large = outer.volume();
    Volume small = inner.volume();
    return Objects.equals(outer.path(), inner.path())
        && large.footprint().equals(small.footprint())
        && large.heights().datum() == small.heights().datum()
        && large.heights().holds(small.heights(), 0)
        && large.times().startUs() <= small.times().startUs()
        && large.times().endUs() >= small.times().endUs();
  }

  private List<ExactVolume> wayTo(
      FlownRoute next, @Nullable TurnStart turnsFrom, long marginMaxUs, boolean isEntered) {
    List<ExactVolume> present = during(earlier, fromUs, fromUs + REACTION_US);
    List<ExactVolume> ahead = during(next.volumes(), fromUs, Long.MAX_VALUE);
    Sighting seen = fromUs == nowUs ? sighting : null;
    if (ahead.isEmpty()
        || (present.isEmpty() && (seen == null || seen.pressureFeet == null))
        || (turnsFrom == null && !present.isEmpty() && next.volumes().containsAll(present))) {
      return List.of();
    }
    Heights heights = presentHeights(present, seen);
    List<ExactVolume> meanwhile = during(ahead, fromUs, fromUs + REACTION_US);
    long feetPerMinute =
        next.sortie() == null
            ? LevelChange.FEET_PER_MINUTE
            : Math.min(
                next.sortie().rates().climbFeetPerMinute(),
                next.sortie().rates().descentFeetPerMinute());
    var climb =
        new Climb(
            heights,
            feetPerMinute,
            PlannedHeights.endOfLevelChange(ahead)
                .filter(_ -> isEntered)
                .orElseGet(
                    () -> hullOf(meanwhile.isEmpty() ? List.of(ahead.getFirst()) : meanwhile)));
    List<ExactVolume> way = new ArrayList<>();
    for (ExactVolume each : during(ahead, fromUs, climb.arrivalUs())) {
      TimeInterval times = each.volume().times();
      long startUs = Math.max(fromUs, times.startUs());
      way.add(
          block(
              each.volume().footprint(),
              climb.widen(PlannedHeights.of(each), startUs),
              startUs,
              Math.min(climb.arrivalUs(), each.occupiedTimes().endUs())));
    }
    NextPoint target = NextPoint.of(next, ahead, fromUs, marginMaxUs, turnsFrom != null);
    if (turnsFrom != null || !isOnRoute(next, target, present, seen)) {
      TurnStart start =
          seen != null
              ? startOf(seen, turnsFrom, target, present)
              : turnsFrom != null
                  ? turnsFrom
                  : TurnStart.within(FootprintEdges.circleAround(footprintsOf(present)));
      way.addAll(directTo(target, start, seen == null ? 0 : seen.knots, ahead, climb));
    }
    return way;
  }

  /**
   * Returns whether the aircraft needs no turn to follow the new plan. One that is over its new leg
   * may still have to make the turn of an earlier change.
   */
  private boolean isOnRoute(
      FlownRoute next, NextPoint target, List<ExactVolume> present, @Nullable Sighting seen) {
    List<Footprint> places = footprintsOf(during(next.volumes(), fromUs, fromUs + REACTION_US));
    if (places.isEmpty() || (seen != null && !FootprintEdges.contain(places, seen.position))) {
      return false;
    }
    List<Footprint> nearby =
        footprintsOf(during(next.volumes(), fromUs - 3 * MINUTE_US, fromUs + 3 * MINUTE_US));
    return (seen != null && (!target.isTimed() || seen.isHeadingFor(target.position())))
        || footprintsOf(during(present, fromUs, fromUs + 1)).stream()
            .allMatch(each -> FootprintEdges.areAround(nearby, each));
  }

  /**
   * Narrows the start of a turn by a track. The old plan counts only if the aircraft follows it.
   */
  private static TurnStart startOf(
      Sighting seen, @Nullable TurnStart planned, NextPoint target, List<ExactVolume> present) {
    long errorMm = 1 + distanceMm(seen.knots, seen.ageUs);
    if (planned != null
        && planned.staysInside()
        && planned.area().contains(seen.position)
        && planned.area().radiusMm() < errorMm + distanceMm(seen.knots, REACTION_US)) {
      return planned;
    }
    Long course = planned == null ? null : planned.courseMillidegrees();
    if (course == null
        || seen.isTurning
        || !seen.follows(course)
        || !FootprintEdges.contain(footprintsOf(present), seen.position)) {
      return TurnStart.from(new Circle(seen.position, errorMm));
    }
    // The aircraft may be on its way to the speed of the plan.
    long driftMm = distanceMm(Math.abs(seen.knots - target.knots()), REACTION_US);
    return new TurnStart(new Circle(seen.position, errorMm + driftMm), false, course);
  }

  private Heights presentHeights(List<ExactVolume> present, @Nullable Sighting seen) {
    Heights planned = present.isEmpty() ? null : hullOf(present);
    Sighting reported = seen == null ? sighting : seen;
    Integer feet = reported == null ? null : reported.pressureFeet;
    if (reported == null || feet == null) {
      return Objects.requireNonNull(planned);
    }
    long climbFeet = reported.climbFeetPerMinute * (REACTION_US + reported.ageUs) / MINUTE_US;
    var measured =
        new Heights(
            Datum.STANDARD_PRESSURE, feet + Math.min(0, climbFeet), feet + Math.max(0, climbFeet));
    if (planned == null) {
      return measured;
    }
    Heights allowed = planned.asPressure(datumMarginFeet);
    if (feet < allowed.floor() - LEVEL_TOLERANCE_FEET
        || feet > allowed.ceiling() + LEVEL_TOLERANCE_FEET) {
      // The aircraft is off its level, and may be on its way back to it.
      return measured.including(allowed, 0);
    }
    return seen == null || planned.datum() != Datum.STANDARD_PRESSURE
        ? planned
        : new Heights(
            Datum.STANDARD_PRESSURE,
            Math.clamp(measured.floor() - DRIFT_FEET, planned.floor(), planned.ceiling()),
            Math.clamp(measured.ceiling() + DRIFT_FEET, planned.floor(), planned.ceiling()));
  }

  /** The climb or descent from the present heights to those of the new plan. */
  private final class Climb {
    private final Heights from;
    private final long feetPerMinute;
    private final long feet;

    Climb(Heights from, long feetPerMinute, Heights to) {
      this.from = from;
      this.feetPerMinute = feetPerMinute;
      Heights all = from.including(to, datumMarginFeet);
      Heights target = all.datum() == to.datum() ? to : to.asPressure(datumMarginFeet);
      long beyondFeet =
          Math.max(target.floorFeet() - all.floorFeet(), all.ceilingFeet() - target.ceilingFeet());
      // Converting a height makes it uncertain, which can hide a real difference.
      feet =
          from.datum() == to.datum()
              ? beyondFeet
              : Math.max(from.feetUpTo(to, datumMarginFeet), to.feetUpTo(from, datumMarginFeet));
    }

    /** Returns when the aircraft is at its new level at the latest. */
    long arrivalUs() {
      return feet == 0
          ? Long.MIN_VALUE
          : fromUs + REACTION_US + Math.ceilDiv(feet * MINUTE_US, feetPerMinute);
    }

    /** Returns some heights of the new plan, with those at which the aircraft may still be. */
    Heights widen(Heights planned, long atUs) {
      if (atUs >= arrivalUs()) {
        return planned;
      }
      Heights all = planned.including(from, datumMarginFeet);
      Heights target =
          all.datum() == planned.datum() ? planned : planned.asPressure(datumMarginFeet);
      long gainedFeet = Math.max(0, atUs - fromUs - REACTION_US) * feetPerMinute / MINUTE_US;
      return new Heights(
          all.datum(),
          Math.min(target.floor(), all.raised(gainedFeet).floor()),
          Math.max(target.ceiling(), all.raised(-gainedFeet).ceiling()));
    }
  }

  /**
   * Returns the blocks that contain every direct flight to a point. Without a speed, the aircraft
   * may be anywhere in them until the slowest one has passed.
   */
  private List<ExactVolume> directTo(
      NextPoint target,
      TurnStart start,
      double presentKnots,
      List<ExactVolume> ahead,
      Climb climb) {
    double knots = target.isTimed() ? target.knots() : SLOWEST_KNOTS;
    var flight = new DirectFlight(start, target.position(), knots, presentKnots);
    long beginsUs =
        Math.min(ahead.getFirst().volume().times().startUs(), fromUs + FlightDelay.DELAY_MAX_US);
    List<ExactVolume> blocks = new ArrayList<>();
    for (DirectFlight.Strip strip : flight.strips(target.halfWidthMm())) {
      long startUs =
          fromUs + (target.isTimed() ? Math.max(0, strip.earliestUs() - target.marginUs()) : 0);
      long endUs = fromUs + strip.latestUs() + target.marginUs();
      if (strip.toGoMm() == 0) {
        // If the new plan begins later, the aircraft waits for it.
        endUs = Math.max(endUs, beginsUs);
      }
      Heights planned = heightsOver(strip, target, ahead, startUs, endUs);
      blocks.add(block(strip.footprint(), climb.widen(planned, startUs), startUs, endUs));
    }
    // An aircraft that arrives early or late flies its last hold and its circuit then.
    for (ExactVolume each : target.isLast() ? ahead : List.<ExactVolume>of()) {
      TimeInterval times = each.volume().times();
      if (each.volume().footprint() instanceof Circle it
          && it.centre().equals(target.position())
          && times.endUs() >= target.arrivalUs()) {
        long aheadUs = fromUs - target.arrivalUs();
        long startUs = Math.max(fromUs, times.startUs() + aheadUs + flight.earliestArrivalUs());
        long endUs = times.endUs() + aheadUs + flight.latestArrivalUs();
        blocks.add(
            block(
                it,
                climb.widen(PlannedHeights.of(each), startUs),
                startUs,
                Math.max(startUs + 1, endUs)));
      }
    }
    return blocks;
  }

  /**
   * Returns the heights of the new plan that apply in a strip. A descent to the target depends on
   * the distance to go, so the levels that the plan has only nearer to the target do not apply.
   */
  private Heights heightsOver(
      DirectFlight.Strip strip,
      NextPoint target,
      List<ExactVolume> ahead,
      long startUs,
      long endUs) {
    long untilUs =
        target.isTimed()
            ? Math.max(
                target.startUs(),
                target.arrivalUs() - durationUs((double) strip.toGoMm(), target.knots()))
            : endUs;
    List<ExactVolume> meanwhile =
        during(ahead, Math.min(startUs, untilUs), Math.max(startUs, untilUs) + 1);
    if (meanwhile.isEmpty()) {
      boolean isBefore = startUs < ahead.getFirst().volume().times().startUs();
      return PlannedHeights.of(isBefore ? ahead.getFirst() : ahead.getLast());
    }
    return hullOf(meanwhile);
  }

  public static long distanceMm(double knots, long us) {
    return Math.round(knots * NM_MM * (double) us / 3.6e9);
  }

  static long durationUs(double mm, double knots) {
    return Math.round(3.6e9 * mm / NM_MM / knots);
  }

  private Heights hullOf(List<ExactVolume> volumes) {
    return volumes.stream()
        .map(PlannedHeights::of)
        .reduce((one, other) -> one.including(other, datumMarginFeet))
        .orElseThrow();
  }

  private static List<Footprint> footprintsOf(List<ExactVolume> volumes) {
    return volumes.stream().map(each -> each.volume().footprint()).toList();
  }

  private static List<ExactVolume> during(List<ExactVolume> volumes, long startUs, long endUs) {
    return volumes.stream()
        .filter(each ->
            each.occupiedTimes().endUs() > startUs && each.occupiedTimes().startUs() < endUs)
        .toList();
  }

  private static ExactVolume block(Footprint footprint, Heights heights, long startUs, long endUs) {
    return new ExactVolume(
        new Volume(footprint, heights.toBand(), new TimeInterval(startUs, endUs)), null);
  }
}
