package hotline.airspace.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Footprint;
import hotline.airspace.HeightBand;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares {@link Fit} with a brute-force reference implementation, which measures the distance to
 * every volume in a local plane instead of along geodesics.
 */
@GateTest
class FitTest {
  static final Tolerance TOLERANCE = new Tolerance(200_000, 200, 30_000_000);
  private static final long DATUM_MARGIN_FEET = 1_500;
  private static final long SECOND_US = 1_000_000;
  private static final long BASE_TIME_US = 1_900_000_000L * SECOND_US;

  /**
   * The expected horizontal, vertical and time distances from a sighting to one volume, as the
   * reference implementation computes them. {@code feet} is null if the vertical distance is
   * unknown.
   */
  private record ExpectedDeviation(double metres, @Nullable BigDecimal feet, long us) {
    double maxToleranceRatio() {
      double max = Math.max(metres / 200, Math.abs(us) / 30e6);
      return feet == null ? max : Math.max(max, feet.doubleValue() / 200);
    }

    boolean isZero() {
      return metres == 0 && us == 0 && feet != null && feet.signum() == 0;
    }
  }

  /** A position in metres east and north of a reference point. */
  private record PlanePoint(double east, double north) {
    static PlanePoint of(Position middle, Position position) {
      double azimuth = Math.toRadians(middle.initialBearingMillidegrees(position) / 1000.0);
      double metres = middle.distanceMm(position) / 1000.0;
      return new PlanePoint(metres * Math.sin(azimuth), metres * Math.cos(azimuth));
    }

    double distanceToSegmentM(PlanePoint from, PlanePoint to) {
      double dx = to.east - from.east;
      double dy = to.north - from.north;
      double part = ((east - from.east) * dx + (north - from.north) * dy) / (dx * dx + dy * dy);
      double cut = Math.clamp(part, 0, 1);
      return Math.hypot(east - from.east - cut * dx, north - from.north - cut * dy);
    }
  }

  static LongStream seeds() {
    return Chance.seeds();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void fitMatchesBruteForceOracle(long seed) {
    Chance chance = Chance.of(seed);
    Position middle =
        new Position(
            chance.between(-70_000_000_000L, 70_000_000_000L),
            chance.between(-179_000_000_000L, 180_000_000_000L));
    List<Volume> volumes = new ArrayList<>();
    for (long left = chance.between(1, 4); left > 0; left--) {
      volumes.add(randomVolume(chance, randomPositionNear(chance, middle)));
    }
    for (int draw = 0; draw < 20; draw++) {
      Sighting observed = randomSighting(chance, randomPositionNear(chance, middle));
      List<ExpectedDeviation> gaps =
          volumes.stream().map(each -> expectedDeviation(each, observed)).toList();
      assertFitMatchesOracle(Fit.of(observed, volumes, TOLERANCE, DATUM_MARGIN_FEET), gaps);
    }
  }

  private static void assertFitMatchesOracle(Fit fit, List<ExpectedDeviation> gaps) {
    double min =
        gaps.stream().mapToDouble(ExpectedDeviation::maxToleranceRatio).min().orElseThrow();
    boolean onTheBorder =
        gaps.stream().anyMatch(gap -> gap.metres > 0 && gap.metres < 0.1) || min < 0.001;
    switch (fit) {
      case Fit.Inside _ ->
          assertThat(gaps.stream().anyMatch(ExpectedDeviation::isZero) || onTheBorder).isTrue();
      case Fit.NoHeight _ -> {
        assertThat(gaps).noneMatch(ExpectedDeviation::isZero);
        assertThat(gaps).anyMatch(gap -> gap.feet == null && gap.us == 0 && gap.metres < 0.1);
      }
      case Fit.Outside outside -> {
        assertThat(gaps.stream().noneMatch(ExpectedDeviation::isZero) || onTheBorder).isTrue();
        double ratio =
            TOLERANCE.maxDeviationRatio(
                outside.horizontalMm(),
                outside.verticalFeet() == null ? 0 : outside.verticalFeet(),
                Math.abs(outside.timeUs()));
        // Allow for rounding up to whole feet, and for the small error of the projection.
        assertThat(ratio).isCloseTo(min, within(0.01 + min * 0.001));
        assertThat(outside.beyond()).isEqualTo(ratio > 1);
        assertThat(gaps)
            .anyMatch(gap ->
                Math.abs(gap.metres - outside.horizontalMm() / 1000.0) < 1
                    && gap.us == outside.timeUs()
                    && (gap.feet == null) == (outside.verticalFeet() == null));
      }
    }
  }

  private static Position randomPositionNear(Chance chance, Position middle) {
    return middle.toward(chance.between(0, 359_999), chance.between(0, 4_000_000));
  }

  private static Volume randomVolume(Chance chance, Position middle) {
    HeightBand band;
    if (chance.oneIn(2)) {
      long floor = chance.between(1_000, 5_000);
      band = new HeightBand(Datum.STANDARD_PRESSURE, floor, floor + chance.between(1, 5_000));
    } else {
      long floor = chance.between(300_000, 1_500_000);
      band = new HeightBand(Datum.W84, floor, floor + chance.between(1, 1_500_000));
    }
    long start = BASE_TIME_US + chance.between(0, 60) * SECOND_US;
    return new Volume(
        randomFootprint(chance, middle),
        band,
        new TimeInterval(start, start + chance.between(1, 60) * SECOND_US));
  }

  private static Footprint randomFootprint(Chance chance, Position middle) {
    if (chance.oneIn(2)) {
      return new Circle(middle, chance.between(100_000, 3_000_000));
    }
    List<Position> corners = new ArrayList<>();
    int count = (int) chance.between(3, 8);
    for (int i = 0; i < count; i++) {
      corners.add(
          middle.toward(
              (360_000L * i + chance.between(0, 200_000)) / count,
              chance.between(500_000, 3_000_000)));
    }
    return new Outline(corners);
  }

  private static Sighting randomSighting(Chance chance, Position at) {
    return new Sighting(
        BASE_TIME_US + chance.between(-40, 160) * SECOND_US,
        at,
        chance.oneIn(3) ? null : chance.between(0, 11_000),
        chance.oneIn(3) ? null : chance.between(0, 3_400_000),
        null);
  }

  private static ExpectedDeviation expectedDeviation(Volume volume, Sighting observed) {
    TimeInterval times = volume.times();
    long us =
        observed.timeUs() < times.startUs()
            ? observed.timeUs() - times.startUs()
            : Math.max(0, observed.timeUs() - times.endUs());
    return new ExpectedDeviation(
        distanceOutsideM(volume.footprint(), observed.position()),
        distanceOutsideBandFeet(volume.heights(), observed),
        us);
  }

  private static double distanceOutsideM(Footprint footprint, Position position) {
    return switch (footprint) {
      case Circle circle ->
          Math.max(0, (circle.centre().distanceMm(position) - circle.radiusMm()) / 1000.0);
      case Outline outline -> distanceOutsideM(outline.vertices(), position);
    };
  }

  private static double distanceOutsideM(List<Position> corners, Position position) {
    PlanePoint here = new PlanePoint(0, 0);
    double min = Double.POSITIVE_INFINITY;
    boolean inside = false;
    for (int i = 0; i < corners.size(); i++) {
      PlanePoint from = PlanePoint.of(position, corners.get(i));
      PlanePoint to = PlanePoint.of(position, corners.get((i + 1) % corners.size()));
      min = Math.min(min, here.distanceToSegmentM(from, to));
      if (from.north > 0 != to.north > 0
          && from.east + (0 - from.north) / (to.north - from.north) * (to.east - from.east) > 0) {
        inside = !inside;
      }
    }
    return inside ? 0 : min;
  }

  /**
   * Returns how many feet the sighting lies above or below the height band, or null if the reported
   * heights do not determine that distance.
   */
  private static @Nullable BigDecimal distanceOutsideBandFeet(HeightBand band, Sighting observed) {
    Long same = band.datum() == Datum.W84 ? observed.geometricMm() : observed.pressureFt();
    Long other = band.datum() == Datum.W84 ? observed.pressureFt() : observed.geometricMm();
    BigDecimal height;
    if (same != null) {
      height = toFeet(band.datum(), same);
    } else if (other != null) {
      height = toFeet(band.datum() == Datum.W84 ? Datum.STANDARD_PRESSURE : Datum.W84, other);
    } else {
      return null;
    }
    BigDecimal margin = BigDecimal.valueOf(same != null ? 0 : DATUM_MARGIN_FEET);
    BigDecimal above = height.subtract(toFeet(band.datum(), band.ceiling()));
    BigDecimal outside = above.max(toFeet(band.datum(), band.floor()).subtract(height));
    if (outside.compareTo(margin) > 0) {
      return outside.subtract(margin);
    }
    return outside.compareTo(margin.negate()) <= 0 ? BigDecimal.ZERO : null;
  }

  private static BigDecimal toFeet(Datum datum, long height) {
    return datum == Datum.W84
        ? BigDecimal.valueOf(height).divide(new BigDecimal("304.8"), MathContext.DECIMAL128)
        : BigDecimal.valueOf(height);
  }
}
