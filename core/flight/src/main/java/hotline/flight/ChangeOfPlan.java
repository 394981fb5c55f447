package hotline.flight;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Footprint;
import hotline.airspace.Outline;
import hotline.airspace.PathPoint;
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
 * and flies straight to the next point of the new plan. Times are in microseconds.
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

  private static final long PIECE_MM = 10 * NM_MM;
  private static final int PIECES_MAX = 12;
  private static final long OUTLINE_MAX_MM = 60 * NM_MM;
  private static final int FLOWN_VOLUMES_MAX = 48;

  /**
   * An aircraft as a track shows it.
   *
   * @param pressureFeet null if it reports no level
   */
  public record Sighting(
      Position position,
      @Nullable Integer pressureFeet,
      long climbFeetPerMinute,
      double knots,
      long ageUs) {}

  /** The point to which the aircraft flies next, with the half-width of its airspace there. */
  private record Target(Position position, double knots, long halfWidthMm, long marginUs) {}

  /** Returns whether the old plan has the aircraft anywhere, or a track shows it. */
  public boolean isUnderWay() {
    return sighting != null || !during(earlier, nowUs, nowUs + 1).isEmpty();
  }

  /**
   * Returns the volumes to add to a plan that an officer or a program has entered. They include the
   * part of the old plan that has been flown, if the new plan has rewritten it.
   */
  public List<ExactVolume> additionsTo(FlownRoute next) {
    List<ExactVolume> kept = missingFrom(next, Long.MIN_VALUE);
    List<ExactVolume> all =
        new ArrayList<>(kept.subList(Math.max(0, kept.size() - FLOWN_VOLUMES_MAX), kept.size()));
    all.addAll(wayTo(next, null, /* isEntered= */ true));
    return all;
  }

  /**
   * Returns the volumes to add to a sortie whose legs contain the part that has been flown.
   *
   * @param turnsFrom where the aircraft may be when it turns to a new leg, or null if it does not
   */
  public List<ExactVolume> additionsTo(FlownRoute next, @Nullable Circle turnsFrom) {
    return Stream.concat(
            missingFrom(next, nowUs).stream(),
            wayTo(next, turnsFrom, /* isEntered= */ false).stream())
        .toList();
  }

  /**
   * Returns the further volumes for a sortie whose level changes. Its legs have the change at one
   * point, but with a wide margin of time the aircraft may begin it far before or after that point.
   *
   * @param level the new level
   * @param bufferUs the margin of time for which the legs themselves allow
   */
  public List<ExactVolume> levelChangeWithinMargin(Sortie next, Heights level, long bufferUs) {
    long marginUs = next.assumptions().timeMarginUs();
    List<ExactVolume> present = during(earlier, fromUs, fromUs + REACTION_US);
    if (marginUs <= bufferUs || present.isEmpty()) {
      return List.of();
    }
    Heights from = presentHeights(present, null);
    long arrivalUs = new Climb(from, next.assumptions().slowestFeetPerMinute(), level).arrivalUs();
    return during(next.volumes(), fromUs, arrivalUs).stream()
        .map(each ->
            block(
                each.volume().footprint(),
                from.including(level, datumMarginFeet),
                Math.max(fromUs, each.occupiedTimes().startUs()),
                Math.min(arrivalUs + 2 * marginUs, each.occupiedTimes().endUs())))
        .toList();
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

  private List<ExactVolume> wayTo(FlownRoute next, @Nullable Circle turnsFrom, boolean isEntered) {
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
    List<Footprint> places = footprintsOf(meanwhile);
    boolean isOnRoute =
        turnsFrom == null
            && !places.isEmpty()
            && (seen != null
                ? FootprintEdges.contain(places, seen.position)
                : footprintsOf(during(present, fromUs, fromUs + 1)).stream()
                    .allMatch(each ->
                        FootprintEdges.areAround(
                            footprintsOf(
                                during(
                                    next.volumes(),
                                    fromUs - 3 * MINUTE_US,
                                    fromUs + 3 * MINUTE_US)),
                            each)));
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
    if (!isOnRoute) {
      Target target = targetOf(next, ahead);
      Circle start =
          seen != null
              ? new Circle(
                  seen.position,
                  distanceMm(seen.knots, REACTION_US + seen.ageUs)
                      + Turn.of(Math.max(1, seen.knots), 180).overshootMm()
                      + NM_MM)
              : turnsFrom != null ? turnsFrom : FootprintEdges.circleAround(footprintsOf(present));
      way.addAll(funnel(start, target, ahead, climb));
    }
    return way;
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

  /** Returns the end of the leg that the new plan has at present, or else its next area. */
  private Target targetOf(FlownRoute next, List<ExactVolume> ahead) {
    long atUs = fromUs + REACTION_US;
    Sortie sortie = next.sortie();
    for (int i = 0; sortie != null && i < sortie.legs().size(); i++) {
      Sortie.Leg leg = sortie.legs().get(i);
      if (!leg.isStay()
          && leg.startUs() <= atUs
          && (leg.endUs() > atUs || leg.startUs() >= fromUs)) {
        Position from = i == 0 ? sortie.origin() : sortie.legs().get(i - 1).place();
        return new Target(
            leg.place(),
            knotsOf(from, leg.place(), leg.endUs() - leg.startUs()),
            halfWidthMm(ahead, leg.place()),
            sortie.assumptions().timeMarginUs());
      }
    }
    List<PathPoint> points =
        ahead.stream()
            .takeWhile(each -> each.path() != null)
            .flatMap(each -> Objects.requireNonNull(each.path()).points().stream())
            .distinct()
            .toList();
    if (points.size() < 2 || points.getFirst().timeUs() > atUs) {
      Circle area = FootprintEdges.circleAround(List.of(ahead.getFirst().volume().footprint()));
      return new Target(area.centre(), 0, 0, 0);
    }
    int end = 1;
    while (end < points.size() - 1 && (points.get(end).timeUs() <= atUs || !turnsAt(points, end))) {
      end++;
    }
    PathPoint from = points.get(end - 1);
    PathPoint to = points.get(end);
    return new Target(
        to.position(),
        knotsOf(from.position(), to.position(), to.timeUs() - from.timeUs()),
        halfWidthMm(ahead, to.position()),
        REACTION_US);
  }

  private static boolean turnsAt(List<PathPoint> points, int index) {
    Position before = points.get(index - 1).position();
    Position at = points.get(index).position();
    Position after = points.get(index + 1).position();
    return (double) before.distanceMm(after)
        < 0.999 * (double) (before.distanceMm(at) + at.distanceMm(after));
  }

  /** Returns how far the corridor of the new plan reaches beyond a point of its centre line. */
  private static long halfWidthMm(List<ExactVolume> ahead, Position point) {
    return ahead.stream()
        .flatMap(each ->
            each.volume().footprint() instanceof Outline it && it.contains(point)
                ? Stream.of(it)
                : Stream.empty())
        .flatMapToLong(each -> each.vertices().stream().mapToLong(point::distanceMm))
        .min()
        .orElse(NM_MM);
  }

  /**
   * Returns the blocks that contain every straight flight from a circle to the target. Without a
   * speed, the aircraft may be anywhere in them until the slowest one has arrived.
   */
  private List<ExactVolume> funnel(
      Circle start, Target target, List<ExactVolume> ahead, Climb climb) {
    long lengthMm = start.centre().distanceMm(target.position);
    boolean isTimed = target.knots >= 1;
    double knots = isTimed ? target.knots : SLOWEST_KNOTS;
    long turnedUs = fromUs + REACTION_US + Turn.of(knots, 180).durationUs();
    long count = Math.clamp(Math.ceilDiv(lengthMm, PIECE_MM), 1, PIECES_MAX);
    List<ExactVolume> blocks = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      double begin = (double) i / (double) count;
      double end = (i + 1.0) / (double) count;
      long startUs =
          i == 0 || !isTimed
              ? fromUs
              : Math.max(
                  fromUs,
                  fromUs
                      + durationUs(begin * (double) (lengthMm - start.radiusMm()), knots)
                      - target.marginUs);
      long endUs =
          turnedUs
              + durationUs(end * (double) (lengthMm + start.radiusMm()), knots)
              + target.marginUs;
      if (i == count - 1) {
        // If the new plan begins later, the aircraft waits for it.
        endUs =
            Math.max(
                endUs,
                Math.min(
                    ahead.getFirst().volume().times().startUs(),
                    fromUs + FlightDelay.DELAY_MAX_US));
      }
      // The levels of the plan depend on the distance to go, so those nearer to the target do not
      // apply.
      double toGoMm = (1 - end) * (double) (lengthMm - start.radiusMm());
      List<ExactVolume> meanwhile = during(ahead, startUs, endUs);
      List<ExactVolume> asFar =
          meanwhile.stream()
              .filter(each ->
                  (double) FootprintEdges.reachMm(each.volume().footprint(), target.position)
                      >= toGoMm)
              .toList();
      List<ExactVolume> planned = isTimed && !asFar.isEmpty() ? asFar : meanwhile;
      Heights heights =
          hullOf(
              planned.isEmpty()
                  ? List.of(
                      startUs < ahead.getFirst().volume().times().startUs()
                          ? ahead.getFirst()
                          : ahead.getLast())
                  : planned);
      long halfWidthMm =
          Math.max(
              NM_MM,
              Math.round(
                  (1 - begin) * (double) start.radiusMm() + begin * (double) target.halfWidthMm));
      blocks.add(
          block(
              around(
                  FootprintEdges.between(start.centre(), target.position, begin),
                  FootprintEdges.between(start.centre(), target.position, end),
                  Math.max(halfWidthMm, target.halfWidthMm)),
              climb.widen(heights, startUs),
              startUs,
              endUs));
    }
    return blocks;
  }

  private static Footprint around(Position from, Position to, long halfWidthMm) {
    long lengthMm = from.distanceMm(to);
    return lengthMm < NM_MM || lengthMm > OUTLINE_MAX_MM || 2 * halfWidthMm > OUTLINE_MAX_MM
        ? new Circle(FootprintEdges.between(from, to, 0.5), halfWidthMm + lengthMm / 2)
        : Outline.around(List.of(from, to), halfWidthMm);
  }

  /**
   * Returns where an aircraft that no track shows may be once it has turned from a leg.
   *
   * @param reachMm how far it may be from the given position when the change begins
   */
  public static Circle turningCircle(Position position, long reachMm, double knots) {
    return new Circle(position, reachMm + Turn.of(knots, 180).overshootMm());
  }

  public static long distanceMm(double knots, long us) {
    return Math.round(knots * NM_MM * (double) us / 3.6e9);
  }

  private static long durationUs(double mm, double knots) {
    return Math.round(3.6e9 * mm / NM_MM / knots);
  }

  private static double knotsOf(Position from, Position to, long us) {
    return 3.6e9 * (double) from.distanceMm(to) / NM_MM / (double) Math.max(1, us);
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
