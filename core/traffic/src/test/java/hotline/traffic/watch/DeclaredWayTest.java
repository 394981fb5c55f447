package hotline.traffic.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import hotline.airspace.Minima;
import hotline.testkit.Chance;
import hotline.traffic.report.Place;
import hotline.traffic.watch.Predictor.Prediction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests when a declared path applies to an aircraft, and how own and foreign declarations affect
 * alerts.
 */
class DeclaredWayTest {
  private static final long NOW_US = 1_000_000_000;
  private static final double SPEED_MPS = 240;
  private static final double M_PER_DEGREE = 111_130;
  private static final Minima MINIMA = new Minima(9_260_000, 800);

  private final Predictor predictor = new ProbabilisticPredictor(MINIMA, 120);

  private static DeclaredWay.Point pathPoint(double atS, double lat, double lng, int feet) {
    return new DeclaredWay.Point(
        NOW_US + Math.round(atS * 1e6),
        new Place(Math.round(lat * 1e9), Math.round(lng * 1e9)),
        feet);
  }

  private static double latitudeAfter(double seconds) {
    return 46 + SPEED_MPS * seconds / M_PER_DEGREE;
  }

  private static AircraftSnapshot northboundAircraft(double lat, double feet) {
    return new AircraftSnapshot(lat, 7, feet, SPEED_MPS, 0, 0, 0, 0, Double.NaN);
  }

  /**
   * Returns a northbound path that passes 46° N now at 34,000 ft, and climbs by {@code feet} after
   * 20 s.
   */
  private static DeclaredWay climbingPath(int feet, boolean own) {
    return new DeclaredWay(
        List.of(
            pathPoint(-200, latitudeAfter(-200), 7, 34_000),
            pathPoint(20, latitudeAfter(20), 7, 34_000),
            pathPoint(60, latitudeAfter(60), 7, 34_000 + feet),
            pathPoint(200, latitudeAfter(200), 7, 34_000 + feet)),
        own);
  }

  @Test
  void pathAppliesToAnAircraftThatIsLateWithinItsMargin() {
    List<DeclaredWay.Point> points =
        List.of(
            pathPoint(-500, latitudeAfter(-200), 7, 34_000),
            pathPoint(-100, latitudeAfter(200), 7, 34_000));
    AircraftSnapshot late = northboundAircraft(46, 34_000);

    assertThat(new DeclaredWay(points, true, 240_000_000).predictFrom(late, NOW_US)).isNull();
    assertThat(
            requireFollowing(new DeclaredWay(points, true, 360_000_000), late).isOwnDeclaration())
        .as("it may be on another lap, so the path suppresses no alert")
        .isFalse();
  }

  private static AircraftSnapshot withDeclaredPath(AircraftSnapshot now, DeclaredWay path) {
    return now.withDeclaredPath(path.predictFrom(now, NOW_US));
  }

  private static DeclaredPathSamples requireFollowing(DeclaredWay path, AircraftSnapshot now) {
    return Objects.requireNonNull(
        path.predictFrom(now, NOW_US),
        () -> "the aircraft does not follow the declared path: " + now);
  }

  private static AircraftSnapshot southboundAircraft(double feet) {
    return new AircraftSnapshot(
        latitudeAfter(120), 7, feet, SPEED_MPS, Math.PI, 0, 0, 0, Double.NaN);
  }

  private Optional<Cause> predictedCause(AircraftSnapshot one, double southboundFt) {
    Optional<Prediction> found =
        predictor.predict(one, southboundAircraft(southboundFt), false, false);
    assertThat(predictor.predict(southboundAircraft(southboundFt), one, false, false))
        .isEqualTo(found);
    return found.map(Prediction::cause);
  }

  @Test
  void declaredClimbIsPredicted() {
    AircraftSnapshot level = northboundAircraft(46, 34_000);
    assertThat(predictedCause(level, 36_000)).isEmpty();
    for (boolean own : new boolean[] {true, false}) {
      assertThat(predictedCause(withDeclaredPath(level, climbingPath(2_000, own)), 36_000))
          .contains(Cause.INTENT);
    }
  }

  @Test
  void declarationDoesNotSuppressClearConflict() {
    AircraftSnapshot level = northboundAircraft(46, 34_000);
    for (boolean own : new boolean[] {true, false}) {
      assertThat(predictedCause(withDeclaredPath(level, climbingPath(2_000, own)), 34_000))
          .isPresent();
    }
  }

  @Test
  void declaredPathIsIgnoredAfterItsEnd() {
    DeclaredWay ends =
        new DeclaredWay(
            List.of(pathPoint(0, 46, 7, 34_000), pathPoint(20, latitudeAfter(20), 7, 35_000)),
            true);
    assertThat(predictedCause(withDeclaredPath(northboundAircraft(46, 34_000), ends), 35_000))
        .isEmpty();
    assertThat(predictedCause(withDeclaredPath(northboundAircraft(46, 34_000), ends), 34_000))
        .contains(Cause.STRAIGHT);
  }

  /**
   * Another party's declaration never suppresses an alert, whatever the aircraft fly and declare.
   */
  @Test
  void foreignDeclarationNeverSuppressesAlert() {
    long silenced = 0;
    for (long seed : Chance.seeds().limit(3_000).toArray()) {
      Chance chance = Chance.of(seed);
      double fpm = chance.between(-2_500, 2_500);
      AircraftSnapshot plain =
          new AircraftSnapshot(
              46,
              7,
              34_000,
              SPEED_MPS,
              0,
              fpm / 60,
              fpm / 60,
              chance.oneIn(2) ? 0.01 : 0,
              Double.NaN);
      int feet = (int) chance.between(-4_000, 4_000);
      double otherHeightFt = 34_000.0 + chance.between(-3_000, 3_000);
      boolean before = predictedCause(plain, otherHeightFt).isPresent();
      if (before) {
        assertThat(
                predictedCause(withDeclaredPath(plain, climbingPath(feet, false)), otherHeightFt))
            .as("seed %d", seed)
            .isPresent();
        silenced +=
            predictedCause(withDeclaredPath(plain, climbingPath(feet, true)), otherHeightFt)
                    .isEmpty()
                ? 1
                : 0;
      }
    }
    // The party's own declaration does suppress alerts where the motion alone is inconclusive.
    assertThat(silenced).isPositive();
  }

  @Test
  void timeAndLateralOffsetsArePreserved() {
    for (long offS : new long[] {-55, -20, 0, 20, 55}) {
      AircraftSnapshot now =
          northboundAircraft(latitudeAfter((double) offS), 34_000 + 50.0 * Math.max(0, offS - 20));
      DeclaredPathSamples by = requireFollowing(climbingPath(2_000, true), now);
      // The climb is half complete at 40 s along the path, which is this many seconds from now.
      double halfUpS = 40 - offS;
      if (halfUpS >= 5 && halfUpS <= 70) {
        int step = (int) Math.round(halfUpS / 5);
        assertThat(by.heightFt()[step]).isCloseTo(35_000, within(260.0));
      }
      assertThat(by.northM()[10]).isCloseTo(SPEED_MPS * 50, within(60.0));
    }
    AircraftSnapshot beside =
        new AircraftSnapshot(46, 7.04, 34_100, SPEED_MPS, 0, 0, 0, 0, Double.NaN);
    DeclaredPathSamples by = requireFollowing(climbingPath(2_000, true), beside);
    assertThat(by.eastM()[15]).isCloseTo(0, within(1.0));
    assertThat(by.heightFt()[0]).isEqualTo(34_100);
    assertThat(by.heightFt()[15]).isEqualTo(36_000);
  }

  @Test
  void pathDoesNotApplyToAircraftThatLeftIt() {
    DeclaredWay path = climbingPath(2_000, true);
    assertThat(path.predictFrom(northboundAircraft(46, 34_501), NOW_US)).isNull();
    assertThat(path.predictFrom(northboundAircraft(46, 33_499), NOW_US)).isNull();
    assertThat(path.predictFrom(northboundAircraft(latitudeAfter(85), 34_000), NOW_US)).isNull();
    assertThat(
            path.predictFrom(
                new AircraftSnapshot(46, 7.07, 34_000, SPEED_MPS, 0, 0, 0, 0, Double.NaN), NOW_US))
        .isNull();
    assertThat(
            path.predictFrom(
                new AircraftSnapshot(46, 7, 34_000, SPEED_MPS, Math.PI / 2, 0, 0, 0, Double.NaN),
                NOW_US))
        .isNull();
    // At half the declared speed, the aircraft cannot follow the path.
    assertThat(
            path.predictFrom(
                new AircraftSnapshot(46, 7, 34_000, 120, 0, 0, 0, 0, Double.NaN), NOW_US))
        .isNull();
    assertThat(path.predictFrom(northboundAircraft(46, 34_000), NOW_US - 300_000_000)).isNull();
    assertThat(
            path.predictFrom(northboundAircraft(latitudeAfter(200), 36_000), NOW_US + 300_000_000))
        .isNull();
  }

  @Test
  void pathMayCrossAntimeridian() {
    DeclaredWay path =
        new DeclaredWay(
            List.of(
                pathPoint(-100, 0, 179.9, 30_000),
                pathPoint(100, 0, -179.7, 30_000),
                pathPoint(200, 0, -179.5, 30_000)),
            true);
    for (double lng : new double[] {-179.9, 180.1}) {
      AircraftSnapshot now =
          new AircraftSnapshot(0, lng, 30_000, 222, Math.PI / 2, 0, 0, 0, Double.NaN);
      DeclaredPathSamples by = requireFollowing(path, now);
      assertThat(by.eastM()[2]).isCloseTo(2_226, within(5.0));
    }
  }

  @Test
  void invalidPathsAreRejected() {
    assertThatThrownBy(() -> new DeclaredWay(List.of(pathPoint(0, 46, 7, 30_000)), true))
        .hasMessageContaining("2 to");
    assertThatThrownBy(() ->
            new DeclaredWay(
                List.of(pathPoint(0, 46, 7, 30_000), pathPoint(0, 46, 7, 30_000)), true))
        .hasMessageContaining("strictly increasing");
  }

  /**
   * Another party's disclosed path does not identify an aircraft, so it is assigned to the track
   * that follows it.
   */
  @Test
  void disclosedPathIsMatchedToTrackThatFollowsIt() {
    List<DeclaredWay> others = new ArrayList<>();
    others.add(climbingPath(-1_000, false));
    others.add(climbingPath(2_000, false));
    Declarations all = new Declarations(Map.of("own", List.of(climbingPath(1_000, true))), others);
    AircraftSnapshot now = northboundAircraft(46, 34_000);
    assertThat(all.bestMatchingPath("own", now, NOW_US))
        .isNotNull()
        .matches(DeclaredPathSamples::isOwnDeclaration);
    assertThat(all.bestMatchingPath("theirs", now, NOW_US))
        .isNotNull()
        .matches(each -> !each.isOwnDeclaration());
    assertThat(all.bestMatchingPath("theirs", northboundAircraft(47, 34_000), NOW_US)).isNull();
    AircraftSnapshot offPath = northboundAircraft(46, 30_000);
    // An own aircraft that has left its path is not matched against other parties' paths.
    assertThat(all.bestMatchingPath("own", offPath, NOW_US)).isNull();
  }
}
