package hotline.flight;

import hotline.airspace.Circle;
import hotline.airspace.FlightPath;
import hotline.airspace.Footprint;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.SeparationTerms;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The centre line and the stays of a route, on which the delay of an aircraft is measured. Times
 * are in microseconds, and an early aircraft has a negative delay. This class is immutable.
 */
public final class Itinerary {
  /** Two legs whose delays differ by less than this meet at a corner, and are not two laps. */
  private static final long LAP_MIN_US = 120_000_000;

  /** The time before the end in which at least one report of a slow radar arrives. */
  private static final long ARRIVAL_US = 15_000_000;

  /** How long after it has left its leg an aircraft in an orbit or a hold may be flying back. */
  private static final long TURN_US = 120_000_000;

  private static final double BEYOND_LEG_MAX_MM = 500_000;
  private static final long OFF_PATH_MIN_MM = 1_852_000;
  private static final int OFF_TRACK_MAX_MILLIDEGREES = 45_000;

  /**
   * How far an aircraft has come.
   *
   * @param measuredUs the delay that was last measured on a straight leg
   * @param leg the index of its leg in a sortie, and 0 on any other route
   * @param overstayUs how much longer than planned it has remained in the stay that is this leg
   */
  public record Progress(long measuredUs, int leg, long overstayUs) {
    public static Progress lateBy(long delayUs) {
      return new Progress(delayUs, 0, 0);
    }

    /** Returns how late the aircraft is for the rest of its route. */
    public long delayUs() {
      return measuredUs + overstayUs;
    }
  }

  /** A position of an aircraft, with its direction and its time. */
  public record Fix(Position position, int trackMillidegrees, long atUs) {}

  /** A straight leg. An aircraft in its corridor is on it, however far from the centre line. */
  private record Segment(int leg, PathPoint from, PathPoint to, List<Footprint> corridor) {}

  /** A stay in the air, with the time at which a punctual aircraft leaves its circle. */
  private record Stay(int leg, Footprint circle, long exitUs) {}

  private final List<Segment> segments = new ArrayList<>();
  private final List<Stay> stays = new ArrayList<>();

  /** The other volumes in which the aircraft may have any direction. */
  private final List<Volume> areas = new ArrayList<>();

  private @Nullable Long departureUs;

  /** How far from its declared time an aircraft that is first seen is taken to be on its lap. */
  private long firstToleranceUs;

  private Itinerary() {}

  /** Returns the itinerary of a sortie, or that of the paths and areas of any other route. */
  public static Itinerary of(FlownRoute route) {
    var result = new Itinerary();
    if (route.sortie() != null) {
      result.addLegs(route.sortie());
      return result;
    }
    // The blocks that protect a change of level lie over the paths, and are not areas.
    Set<Footprint> corridor =
        route.volumes().stream()
            .filter(each -> each.path() != null)
            .map(each -> each.volume().footprint())
            .collect(Collectors.toSet());
    FlightPath first = route.volumes().isEmpty() ? null : route.volumes().getFirst().path();
    result.departureUs = first == null ? null : first.times().startUs();
    for (ExactVolume each : route.volumes()) {
      if (each.path() != null) {
        result.addPath(each.path());
      } else if (!corridor.contains(each.volume().footprint())) {
        result.areas.add(each.volume());
      }
    }
    return result;
  }

  /**
   * Returns the itinerary of a route that is flown at one speed. The blocks of a route with a band
   * of levels do not contain its centre line, so the caller supplies its points.
   */
  public static Itinerary along(List<Position> points, TimeInterval times) {
    long[] flownMm = new long[points.size()];
    for (int i = 1; i < points.size(); i++) {
      flownMm[i] = flownMm[i - 1] + points.get(i - 1).distanceMm(points.get(i));
    }
    double usPerMm = (double) (times.endUs() - times.startUs()) / flownMm[points.size() - 1];
    var result = new Itinerary();
    result.departureUs = times.startUs();
    for (int i = 1; i < points.size(); i++) {
      long fromUs = times.startUs() + Math.round(flownMm[i - 1] * usPerMm);
      long toUs = times.startUs() + Math.round(flownMm[i] * usPerMm);
      result.segments.add(
          new Segment(
              0,
              new PathPoint(fromUs, points.get(i - 1), 0),
              new PathPoint(toUs, points.get(i), 0),
              List.of()));
    }
    return result;
  }

  private void addPath(FlightPath path) {
    for (int i = 1; i < path.points().size(); i++) {
      segments.add(new Segment(0, path.points().get(i - 1), path.points().get(i), List.of()));
    }
  }

  private void addLegs(Sortie sortie) {
    List<Sortie.Leg> legs = sortie.legs();
    boolean beginsInStay = legs.getFirst().isStay() && !legs.getFirst().isOnGround();
    departureUs = beginsInStay ? null : sortie.startUs();
    firstToleranceUs = Math.min(LAP_MIN_US, sortie.assumptions().timeMarginUs());
    List<List<Footprint>> corridors =
        legs.stream().<List<Footprint>>map(_ -> new ArrayList<>()).toList();
    for (Sortie.Piece each : sortie.pieces()) {
      Volume volume = each.level().volume();
      Sortie.Leg leg = legs.get(each.leg());
      if (leg.isStay() && !leg.isOnGround()) {
        long exitUs = volume.times().endUs() - sortie.marginAtEndUs(each.leg());
        stays.add(new Stay(each.leg(), volume.footprint(), exitUs));
      } else if (volume.footprint() instanceof Circle) {
        areas.add(volume);
      } else {
        corridors.get(each.leg()).add(volume.footprint());
      }
    }
    for (int i = 0; i < legs.size(); i++) {
      Sortie.Leg leg = legs.get(i);
      if (!leg.isStay()) {
        Position from = i == 0 ? sortie.origin() : legs.get(i - 1).place();
        segments.add(
            new Segment(
                i,
                new PathPoint(leg.startUs(), from, 0),
                new PathPoint(leg.endUs(), leg.place(), 0),
                corridors.get(i)));
      }
    }
  }

  /** Returns when the aircraft is to set out, or empty if the route begins in an area. */
  public Optional<Long> departureUs() {
    return Optional.ofNullable(departureUs);
  }

  /** Returns whether an aircraft that had some progress at a time was at the end of the route. */
  public boolean isAtEnd(Progress progress, long atUs) {
    return !segments.isEmpty()
        && stays.stream().allMatch(each -> each.leg < segments.getLast().leg)
        && atUs - progress.delayUs() >= segments.getLast().to.timeUs() - ARRIVAL_US;
  }

  /**
   * Returns whether a new progress may be due to a mere turn. An aircraft that circles on its way
   * out seems for a moment to be on its way back, and to be early by all that lies between.
   */
  public boolean mayBeTurning(Progress last, long lastUs, Progress next, long nextUs) {
    return nextUs - lastUs < TURN_US
        && next.delayUs() < last.delayUs() - LAP_MIN_US
        && segmentAt(lastUs - last.delayUs())
            .filter(each -> each.leg == last.leg && nextUs - last.delayUs() < each.to.timeUs())
            .isPresent();
  }

  /** Returns whether an aircraft that has some progress at a time is approaching its origin. */
  public boolean isReturning(Progress progress, long atUs) {
    return segmentAt(atUs - progress.delayUs())
        .filter(each -> {
          Position origin = segments.getFirst().from.position();
          return origin.distanceMm(each.to.position()) < origin.distanceMm(each.from.position());
        })
        .isPresent();
  }

  /**
   * Returns whether an aircraft is on its first way out. Before its present leg, it has flown only
   * straight legs that end within the given distance of the origin.
   */
  public boolean isSettingOut(Progress progress, long radiusMm) {
    List<Segment> flown = segments.stream().filter(each -> each.leg < progress.leg).toList();
    return progress.leg <= 1
        || (!flown.isEmpty()
            && flown.getFirst().leg <= 1
            && flown.size() == progress.leg - flown.getFirst().leg
            && flown.stream()
                .map(each -> each.to.position().distanceMm(flown.getFirst().from.position()))
                .allMatch(mm -> mm <= radiusMm));
  }

  /** Returns the last straight leg that a punctual aircraft has begun by a time. */
  private Optional<Segment> segmentAt(long plannedUs) {
    return segments.reversed().stream().filter(each -> each.from.timeUs() <= plannedUs).findFirst();
  }

  /**
   * Returns the progress of an aircraft, or empty if it is not flying along the route. If the route
   * passes its position more than once, the result is empty too, unless the aircraft is on time for
   * one of the laps, given its last delay. In a stay or an area, that delay is kept.
   *
   * @param last the previous result, or null
   */
  public Optional<Progress> measure(Fix fix, @Nullable Progress last, SeparationTerms terms) {
    long expectedUs = last == null ? 0 : last.delayUs();
    List<Progress> passages =
        segments.stream().flatMap(each -> passageOf(each, fix, terms).stream()).toList();
    Optional<Progress> nearest =
        passages.stream()
            .min(Comparator.comparingLong(each -> Math.abs(each.measuredUs - expectedUs)));
    long toleranceUs = Math.max(terms.bufferTimeUs(), last == null ? firstToleranceUs : 0);
    Optional<Progress> asExpected =
        nearest.filter(each -> Math.abs(each.measuredUs - expectedUs) <= toleranceUs);
    Progress kept = last == null ? Progress.lateBy(0) : last;
    List<Stay> around = stays.stream().filter(each -> isNear(each.circle, fix)).toList();
    if (!around.isEmpty()) {
      Optional<Stay> stay = findStay(around, fix.atUs, last);
      // An aircraft that passes through the circle on another leg is not in the stay.
      Optional<Progress> passing =
          asExpected.filter(each -> stay.isEmpty() || Math.abs(each.leg - stay.get().leg) > 1);
      return passing.or(() -> stay.map(found -> inStay(found, fix.atUs, kept)));
    }
    if (areas.stream().anyMatch(each -> isInside(each, fix, expectedUs))) {
      return Optional.of(kept);
    }
    boolean mayBeOrbiting =
        areas.stream()
            .anyMatch(each -> each.footprint() instanceof Circle && isNear(each.footprint(), fix));
    return asExpected.or(() ->
        nearest.filter(best ->
            !mayBeOrbiting
                && passages.stream()
                    .allMatch(each -> Math.abs(each.measuredUs - best.measuredUs) < LAP_MIN_US)));
  }

  /**
   * Returns the stay that an aircraft has reached. Of several stays at one place, it is in the
   * first that it has not left, or in a later one that follows without a transit.
   */
  private static Optional<Stay> findStay(List<Stay> around, long atUs, @Nullable Progress last) {
    // An aircraft that has overshot its circle seems to be on the next leg for a moment.
    List<Stay> ahead =
        around.stream().filter(each -> last == null || each.leg >= last.leg - 1).toList();
    long plannedUs = atUs - (last == null ? 0 : last.measuredUs);
    return IntStream.range(0, ahead.size())
        .filter(i ->
            i == ahead.size() - 1
                || plannedUs < ahead.get(i).exitUs
                || (last != null && ahead.get(i + 1).leg > ahead.get(i).leg + 1))
        .mapToObj(ahead::get)
        .findFirst();
  }

  private static Progress inStay(Stay stay, long atUs, Progress last) {
    long keptUs = last.leg > stay.leg ? Math.max(0, last.measuredUs) : last.measuredUs;
    return new Progress(keptUs, stay.leg, Math.max(0, atUs - keptUs - stay.exitUs));
  }

  private static boolean isInside(Volume area, Fix fix, long delayUs) {
    return area.times().startUs() <= fix.atUs - delayUs
        && fix.atUs - delayUs < area.times().endUs()
        && area.footprint().contains(fix.position);
  }

  private static boolean isNear(Footprint footprint, Fix fix) {
    return footprint.distanceMm(fix.position) <= OFF_PATH_MIN_MM;
  }

  /** Returns the progress that an aircraft has if it is flying a leg beside which it is. */
  private static Optional<Progress> passageOf(Segment segment, Fix fix, SeparationTerms terms) {
    Position from = segment.from.position();
    double legMm = (double) from.distanceMm(segment.to.position());
    double bearing =
        legMm == 0 ? 0 : (double) from.initialBearingMillidegrees(segment.to.position());
    if (legMm == 0
        || Math.abs(Math.IEEEremainder(fix.trackMillidegrees - bearing, 360_000))
            > OFF_TRACK_MAX_MILLIDEGREES) {
      return Optional.empty();
    }
    double distanceMm = (double) from.distanceMm(fix.position);
    double angle =
        distanceMm == 0
            ? 0
            : Math.toRadians(
                ((double) from.initialBearingMillidegrees(fix.position) - bearing) / 1e3);
    double alongMm = distanceMm * Math.cos(angle);
    boolean isBeside =
        alongMm >= -BEYOND_LEG_MAX_MM
            && alongMm <= legMm + BEYOND_LEG_MAX_MM
            && (Math.abs(distanceMm * Math.sin(angle))
                    <= (double) Math.max(OFF_PATH_MIN_MM, terms.bufferHorizontalMm())
                || segment.corridor.stream().anyMatch(each -> each.contains(fix.position)));
    long legUs = segment.to.timeUs() - segment.from.timeUs();
    long dueUs = segment.from.timeUs() + Math.round(alongMm / legMm * (double) legUs);
    return isBeside
        ? Optional.of(new Progress(fix.atUs - dueUs, segment.leg, 0))
        : Optional.empty();
  }
}
