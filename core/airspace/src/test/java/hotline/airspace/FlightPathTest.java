package hotline.airspace;

import static hotline.airspace.TestShapes.latLng;
import static hotline.airspace.TestShapes.offsetPosition;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import net.sf.geographiclib.GeodesicData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class FlightPathTest {
  private static final long SECOND_US = 1_000_000L;
  private static final Minima MINIMA = new Minima(9_260_000, 1_000, 3_000);

  static LongStream seeds() {
    return Chance.seeds();
  }

  /**
   * Checks the computed closest approach against the distances at 301 evenly spaced instants, for
   * which the test computes the positions independently.
   */
  @GateTest
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void closestApproachIsNoFartherThanAnySample(long seed) {
    Chance chance = Chance.of(seed);
    Position middle = TestShapes.randomPosition(chance);
    Datum datum = chance.pick(List.of(Datum.values()));
    FlightPath a = randomPath(chance, middle, datum);
    FlightPath b = randomPath(chance, middle, chance.oneIn(4) ? Datum.W84 : datum);
    var found = FlightPath.closestApproach(a, b, MINIMA);
    if (!a.times().meets(b.times())) {
      assertThat(found).isEmpty();
      return;
    }
    ClosestApproach closest = found.orElseThrow();
    assertThat(closest.positionOfA()).isEqualTo(positionAt(a, closest.timeUs()));
    assertThat(closest.positionOfB()).isEqualTo(positionAt(b, closest.timeUs()));
    double best = separationRatioAt(a, b, closest.timeUs());
    assertThat(closest.inside(MINIMA)).isEqualTo(best < 1);
    assertThat(FlightPath.insideMinima(b, a, MINIMA)).isEqualTo(best < 1);
    long fromUs = Math.max(a.times().startUs(), b.times().startUs());
    long toUs = Math.min(a.times().endUs(), b.times().endUs());
    for (int i = 0; i <= 300; i++) {
      double sampled = separationRatioAt(a, b, fromUs + (toUs - fromUs) * i / 300);
      // Allow an error of 0.2 m (2.2e-5 of the 5 NM minimum), or of 0.1 % when the flights are far
      // apart.
      assertThat(best).isLessThanOrEqualTo(sampled < 5.4 ? sampled + 2.2e-5 : sampled * 1.001);
    }
  }

  @Test
  void headOnFlightsAtSameLevelMeetHalfway() {
    Position west = latLng(47, 8);
    Position east = offsetPosition(west, 90, 60_000);
    FlightPath a = singleLegPath(west, 30_000, east, 30_000);
    FlightPath b = singleLegPath(east, 30_000, west, 30_000);
    ClosestApproach closest = FlightPath.closestApproach(a, b, MINIMA).orElseThrow();
    assertThat(closest.timeUs()).isCloseTo(120 * SECOND_US, within(2L));
    assertThat(closest.horizontalMm()).isLessThan(5);
    assertThat(closest.verticalFeet()).isZero();
  }

  @Test
  void distanceExactlyAtMinimumIsNotALossOfSeparation() {
    Position west = latLng(47, 8);
    Position east = offsetPosition(west, 90, 60_000);
    FlightPath low = singleLegPath(west, 30_000, east, 30_000);
    assertThat(FlightPath.insideMinima(low, singleLegPath(east, 31_000, west, 31_000), MINIMA))
        .isFalse();
    assertThat(FlightPath.insideMinima(low, singleLegPath(east, 30_999, west, 30_999), MINIMA))
        .isTrue();
    Position south = latLng(0, 0);
    long apartMm = south.distanceMm(latLng(0, 0.5));
    FlightPath first = singleLegPath(south, 0, latLng(1, 0), 0);
    FlightPath second = singleLegPath(latLng(0, 0.5), 0, latLng(1, 0.5), 0);
    ClosestApproach closest =
        FlightPath.closestApproach(first, second, new Minima(apartMm, 1, 0)).orElseThrow();
    // Meridians converge northward, so the flights are closest at the end.
    assertThat(closest.timeUs()).isEqualTo(240 * SECOND_US);
    assertThat(closest.horizontalMm())
        .isCloseTo(latLng(1, 0).distanceMm(latLng(1, 0.5)), within(1L));
  }

  @Test
  void pathsWithoutTimeOverlapHaveNoClosestApproach() {
    FlightPath a = singleLegPath(latLng(47, 8), 0, latLng(47.1, 8), 0);
    assertThat(FlightPath.closestApproach(a, a.shifted(241 * SECOND_US, 0), MINIMA)).isEmpty();
    ClosestApproach end =
        FlightPath.closestApproach(a, a.shifted(240 * SECOND_US, 0), MINIMA).orElseThrow();
    assertThat(end.timeUs()).isEqualTo(240 * SECOND_US);
    assertThat(end.horizontalMm()).isCloseTo(latLng(47, 8).distanceMm(latLng(47.1, 8)), within(1L));
  }

  @Test
  void differentDatumsAreFlaggedAndMarginIsSubtracted() {
    FlightPath std = singleLegPath(latLng(47, 8), 35_000, latLng(47.1, 8), 35_000);
    FlightPath w84 =
        new FlightPath(
            List.of(
                new PathPoint(0, latLng(47, 8), 9_500_000),
                new PathPoint(240 * SECOND_US, latLng(47.1, 8), 9_500_000)),
            Datum.W84);
    ClosestApproach closest = FlightPath.closestApproach(std, w84, MINIMA).orElseThrow();
    assertThat(closest.datumsDiffer()).isTrue();
    // 9,500 m is 31,168 ft, so the flights are 3,832 ft apart before the 3,000 ft margin is
    // subtracted.
    assertThat(closest.verticalFeet()).isEqualTo(832);
  }

  @Test
  void invalidPathsAreRejected() {
    PathPoint first = new PathPoint(0, latLng(0, 0), 0);
    assertThatThrownBy(() -> new FlightPath(List.of(first), Datum.W84))
        .hasMessageContaining("2 to");
    assertThatThrownBy(() -> new FlightPath(List.of(first, first), Datum.W84))
        .hasMessageContaining("point 2 is not later");
    assertThatThrownBy(
            () -> new FlightPath(List.of(first, new PathPoint(1, latLng(0, 90), 0)), Datum.W84))
        .hasMessageContaining("5,000 km");
    assertThatThrownBy(() ->
            new FlightPath(
                List.of(first, new PathPoint(1, latLng(0, 1), 600_000)), Datum.STANDARD_PRESSURE))
        .hasMessageContaining("ft STD, not 600000 at point 2");
    assertThatThrownBy(() -> new PathPoint(-1, latLng(0, 0), 0)).hasMessageContaining("1970");
  }

  private static FlightPath singleLegPath(
      Position from, long height, Position to, long heightAtEnd) {
    return new FlightPath(
        List.of(new PathPoint(0, from, height), new PathPoint(240 * SECOND_US, to, heightAtEnd)),
        Datum.STANDARD_PRESSURE);
  }

  private static FlightPath randomPath(Chance chance, Position middle, Datum datum) {
    List<PathPoint> points = new ArrayList<>();
    Position at = offsetPosition(middle, 360 * chance.fraction(), 40_000 * chance.fraction());
    double heading = 360 * chance.fraction();
    long timeUs = chance.between(0, 100 * SECOND_US);
    // Each leg lasts up to ten seconds or, in some paths, up to 200 seconds.
    long stepUs = chance.oneIn(3) ? 200 * SECOND_US : 10 * SECOND_US;
    double height = chance.between(30_000, 36_000);
    double unit = datum == Datum.W84 ? 304.8 : 1;
    for (int i = 0; i < 12; i++) {
      points.add(new PathPoint(timeUs, at, Math.round(height * unit)));
      long durationUs = chance.between(stepUs / 2, stepUs);
      timeUs += durationUs;
      at = offsetPosition(at, heading, 250.0 * durationUs / SECOND_US);
      heading += 40 * (chance.fraction() - 0.5);
      height += 30.0 * durationUs / SECOND_US * (chance.fraction() - 0.5);
    }
    return new FlightPath(points, datum);
  }

  private static double separationRatioAt(FlightPath a, FlightPath b, long timeUs) {
    double apartM =
        TestShapes.solveInverseGeodesic(positionAt(a, timeUs), positionAt(b, timeUs)).s12;
    double margin = a.datum() == b.datum() ? 0 : MINIMA.datumMarginFeet();
    double feet = Math.max(0, Math.abs(heightFeetAt(a, timeUs) - heightFeetAt(b, timeUs)) - margin);
    return Math.max(1000 * apartM / MINIMA.horizontalMm(), feet / MINIMA.verticalFeet());
  }

  private static int legIndexAt(FlightPath path, long timeUs) {
    int leg = 0;
    while (leg < path.points().size() - 2 && path.points().get(leg + 1).timeUs() <= timeUs) {
      leg++;
    }
    return leg;
  }

  private static double elapsedFractionOfLeg(FlightPath path, int leg, long timeUs) {
    long from = path.points().get(leg).timeUs();
    return (double) (timeUs - from) / (path.points().get(leg + 1).timeUs() - from);
  }

  private static Position positionAt(FlightPath path, long timeUs) {
    int leg = legIndexAt(path, timeUs);
    var line =
        TestShapes.geodesicBetween(
            path.points().get(leg).position(), path.points().get(leg + 1).position());
    GeodesicData point = line.Position(line.Distance() * elapsedFractionOfLeg(path, leg, timeUs));
    return latLng(point.lat2, point.lon2);
  }

  private static double heightFeetAt(FlightPath path, long timeUs) {
    int leg = legIndexAt(path, timeUs);
    double from = path.points().get(leg).height();
    double to = path.points().get(leg + 1).height();
    double height = from + (to - from) * elapsedFractionOfLeg(path, leg, timeUs);
    return path.datum() == Datum.W84 ? height / 304.8 : height;
  }
}
