package hotline.line.arrangement;

import hotline.airspace.AgreedMinima;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.DeclaredVolume;
import hotline.airspace.Footprint;
import hotline.airspace.HeightBand;
import hotline.airspace.Minima;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.line.commitment.ExactVolume;
import hotline.line.message.Arrangement.EndReason;
import hotline.line.message.Arrangement.Region;
import java.util.ArrayList;
import java.util.Collection;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * The airspace and the period in which two flights can lose their separation, rounded outward to a
 * circle in whole miles, flight levels and minutes. Both parties get the same result, because it
 * depends only on the volumes that conflict, and not on their order.
 *
 * <p>This class is immutable.
 */
public final class ConflictArea {

  /** By how much the period of an arrangement may exceed its conflict at each end. */
  static final long PERIOD_MARGIN_MAX_US = 15 * 60_000_000L;

  static final long MINUTE_US = 60_000_000;
  private static final long NAUTICAL_MILE_MM = 1_852_000;

  /** Bounds the work, because the other party chooses how many volumes it has. */
  private static final int CONFLICTING_PAIRS_MAX = 512;

  private static final int SAMPLES_PER_BORDER = 64;
  private static final int OUTWARD_STEPS = 5;

  /** A point on the border of one flight's volume that is near the other flight's footprint. */
  private record Sample(Position position, Footprint other) {}

  private record Pair(DeclaredVolume one, DeclaredVolume other) {}

  private final List<Sample> samples = new ArrayList<>();
  private final Minima minima;
  private final Region region;

  /** Returns the area, or empty if the flights do not conflict or have too many volumes that do. */
  public static Optional<ConflictArea> of(
      Collection<ExactVolume> one, Collection<ExactVolume> other, AgreedMinima agreed) {
    List<DeclaredVolume> others = other.stream().map(each -> each.under(agreed)).toList();
    List<Pair> pairs =
        one.stream()
            .map(each -> each.under(agreed))
            .flatMap(own -> others.stream().filter(own::conflictsWith).map(it -> new Pair(own, it)))
            .limit(CONFLICTING_PAIRS_MAX + 1)
            .toList();
    return pairs.isEmpty() || pairs.size() > CONFLICTING_PAIRS_MAX
        ? Optional.empty()
        : Optional.of(new ConflictArea(pairs));
  }

  private ConflictArea(List<Pair> pairs) {
    minima =
        pairs.stream()
            .map(each -> each.one().minimaWith(each.other(), 0).minima())
            .reduce(Minima::larger)
            .orElseThrow();
    long startUs = Long.MAX_VALUE;
    long endUs = 0;
    long floor = Long.MAX_VALUE;
    long ceiling = Long.MIN_VALUE;
    for (Pair pair : pairs) {
      addSamples(pair.one(), pair.other().volume().footprint());
      addSamples(pair.other(), pair.one().volume().footprint());
      TimeInterval times = pair.one().times().common(pair.other().times()).orElseThrow();
      startUs = Math.min(startUs, times.startUs());
      endUs = Math.max(endUs, times.endUs());
      HeightBand a = pair.one().volume().heights();
      HeightBand b = pair.other().volume().heights();
      long higherFloor = Math.max(pressureFeet(a, a.floor(), -1), pressureFeet(b, b.floor(), -1));
      long lowerCeiling =
          Math.min(pressureFeet(a, a.ceiling(), 1), pressureFeet(b, b.ceiling(), 1));
      floor = Math.min(floor, Math.min(higherFloor, lowerCeiling));
      ceiling = Math.max(ceiling, Math.max(higherFloor, lowerCeiling));
    }
    Position centre = findCentre();
    long floorLevel = Math.floorDiv(floor, 100);
    region =
        new Region(
            circle(centre, Math.ceilDiv(reachMm(centre), NAUTICAL_MILE_MM) * NAUTICAL_MILE_MM),
            band(100 * floorLevel, 100 * Math.max(floorLevel + 1, Math.ceilDiv(ceiling, 100))),
            new TimeInterval(
                startUs / MINUTE_US * MINUTE_US,
                Math.min(TimeInterval.MAX_US, Math.ceilDiv(endUs, MINUTE_US) * MINUTE_US)));
  }

  /** Converts a limit of a band to a pressure altitude, adding the datum margin in a direction. */
  private long pressureFeet(HeightBand band, long height, int direction) {
    return band.datum().isInFeet()
        ? height
        : Math.round(10.0 * height / Datum.TENTHS_OF_MM_PER_FOOT)
            + direction * minima.datumMarginFeet();
  }

  private static Circle circle(Position centre, long radiusMm) {
    long largestMm = Circle.RADIUS_MAX_MM / NAUTICAL_MILE_MM * NAUTICAL_MILE_MM;
    return new Circle(centre, Math.clamp(radiusMm, NAUTICAL_MILE_MM, largestMm));
  }

  private static HeightBand band(long floorFeet, long ceilingFeet) {
    Datum datum = Datum.STANDARD_PRESSURE;
    return new HeightBand(
        datum,
        floorFeet <= 0 ? datum.least() : Math.min(floorFeet, datum.most() - 100),
        Math.clamp(ceilingFeet, 100, datum.most()));
  }

  /** Keeps each point of a volume's border that is near the other footprint, or next to one. */
  private void addSamples(DeclaredVolume volume, Footprint other) {
    Footprint footprint = volume.volume().footprint();
    List<Position> border = borderOf(footprint);
    boolean isAnyNear = false;
    for (int i = 0; i < border.size(); i++) {
      Position point = border.get(i);
      long stepMm =
          Math.max(
              point.distanceMm(border.get((i + 1) % border.size())),
              point.distanceMm(border.get(Math.floorMod(i - 1, border.size()))));
      if (other.distanceMm(point) <= minima.horizontalMm() + stepMm) {
        samples.add(new Sample(point, other));
        isAnyNear = true;
      }
    }
    var path = volume.path();
    if (path != null && !path.staysWithin(footprint)) {
      path.points().forEach(each -> samples.add(new Sample(each.position(), other)));
    } else if (!isAnyNear && !footprint.intersects(other)) {
      // The conflict is with a path that leaves the other footprint.
      border.forEach(each -> samples.add(new Sample(each, other)));
    }
  }

  static List<Position> borderOf(Footprint footprint) {
    List<Position> points = new ArrayList<>();
    switch (footprint) {
      case Circle circle -> {
        for (int i = 0; i < SAMPLES_PER_BORDER; i++) {
          points.add(circle.centre().toward(360_000L * i / SAMPLES_PER_BORDER, circle.radiusMm()));
        }
      }
      case Outline outline -> {
        List<Position> corners = outline.vertices();
        long perimeterMm = 0;
        for (int i = 0; i < corners.size(); i++) {
          perimeterMm += corners.get(i).distanceMm(corners.get((i + 1) % corners.size()));
        }
        long stepMm = Math.max(NAUTICAL_MILE_MM, perimeterMm / SAMPLES_PER_BORDER);
        for (int i = 0; i < corners.size(); i++) {
          Position from = corners.get(i);
          Position to = corners.get((i + 1) % corners.size());
          long bearing = from.initialBearingMillidegrees(to);
          long lengthMm = from.distanceMm(to);
          points.add(from);
          for (long mm = stepMm; mm < lengthMm; mm += stepMm) {
            points.add(from.toward(bearing, mm));
          }
        }
      }
    }
    return points;
  }

  /** Returns the middle of the samples' bounding box in space, to a hundredth of a degree. */
  private Position findCentre() {
    double x = middle(each -> StrictMath.cos(latitude(each)) * StrictMath.cos(longitude(each)));
    double y = middle(each -> StrictMath.cos(latitude(each)) * StrictMath.sin(longitude(each)));
    double z = middle(each -> StrictMath.sin(latitude(each)));
    return new Position(
        toRoundedNanodegrees(StrictMath.atan2(z, StrictMath.hypot(x, y))),
        toRoundedNanodegrees(StrictMath.atan2(y, x)));
  }

  private double middle(ToDoubleFunction<Position> coordinate) {
    DoubleSummaryStatistics range =
        samples.stream().map(Sample::position).mapToDouble(coordinate).summaryStatistics();
    return (range.getMin() + range.getMax()) / 2;
  }

  private static double latitude(Position position) {
    return Math.toRadians(position.latNanodegrees() / 1e9);
  }

  private static double longitude(Position position) {
    return Math.toRadians(position.lngNanodegrees() / 1e9);
  }

  private static long toRoundedNanodegrees(double radians) {
    return Math.round(100 * Math.toDegrees(radians)) * 10_000_000;
  }

  /**
   * Returns how far from a centre either aircraft can be while the separation is lost. If the other
   * footprint continues beyond a sample, so does the conflict, by up to the horizontal minimum.
   */
  private long reachMm(Position centre) {
    long reachMm = 0;
    for (Sample sample : samples) {
      long distanceMm = centre.distanceMm(sample.position());
      long bearing = centre.initialBearingMillidegrees(sample.position());
      reachMm = Math.max(reachMm, distanceMm);
      for (int step = OUTWARD_STEPS; step > 0; step--) {
        long outerMm = distanceMm + minima.horizontalMm() * step / OUTWARD_STEPS;
        long innerMm = distanceMm + minima.horizontalMm() * (step - 1) / OUTWARD_STEPS;
        if (outerMm > reachMm && sample.other().contains(centre.toward(bearing, innerMm))) {
          reachMm = outerMm;
        }
      }
    }
    return reachMm;
  }

  /** Returns the largest minima under which the two flights conflict. */
  public Minima minima() {
    return minima;
  }

  /** Returns the largest region that an arrangement may have. */
  public Region largestRegion() {
    return widened(minima.horizontalMm(), PERIOD_MARGIN_MAX_US);
  }

  /**
   * Returns the regions that a node proposes, the largest first. A large one outlasts more delay,
   * but contains more of each flight, all of which must be able to keep to the arrangement.
   */
  public List<Region> candidateRegions() {
    return List.of(
        largestRegion(),
        widened(0, PERIOD_MARGIN_MAX_US),
        widened(minima.horizontalMm(), 5 * MINUTE_US),
        widened(0, 5 * MINUTE_US));
  }

  private Region widened(long mm, long us) {
    long feet = minima.verticalFeet() / 100 * 100;
    return new Region(
        circle(
            region.place().centre(),
            region.place().radiusMm() + mm / NAUTICAL_MILE_MM * NAUTICAL_MILE_MM),
        band(region.band().floor() - feet, region.band().ceiling() + feet),
        region.period().widenedBy(us));
  }

  /** Returns whether a region reaches beyond {@link #largestRegion}. */
  public boolean isExceededBy(Region proposed) {
    Region largest = largestRegion();
    return largest.place().centre().distanceMm(proposed.place().centre())
                + proposed.place().radiusMm()
            > largest.place().radiusMm()
        || !largest.band().holds(proposed.band(), 0)
        || !contains(largest.period(), proposed.period());
  }

  /**
   * Returns whether this conflict is at the levels of another, and within a minimum of its place.
   */
  public boolean isInAirspaceOf(ConflictArea other) {
    Circle place = other.largestRegion().place();
    return other.region.band().holds(region.band(), 0)
        && reachMm(place.centre()) <= place.radiusMm();
  }

  /** Returns in which respect this conflict lies outside a region, or empty if it is inside. */
  public Optional<EndReason> findDepartureFrom(Region agreed) {
    if (!contains(agreed.period(), region.period())) {
      return Optional.of(EndReason.LEFT_PERIOD);
    }
    if (!agreed.band().holds(region.band(), 0)) {
      return Optional.of(EndReason.LEFT_BAND);
    }
    return reachMm(agreed.place().centre()) > agreed.place().radiusMm()
        ? Optional.of(EndReason.LEFT_PLACE)
        : Optional.empty();
  }

  private static boolean contains(TimeInterval outer, TimeInterval inner) {
    return outer.startUs() <= inner.startUs() && inner.endUs() <= outer.endUs();
  }
}
