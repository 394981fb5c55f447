package hotline.traffic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import hotline.airspace.Minima;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.util.ArrayList;
import java.util.List;
import net.sf.geographiclib.Geodesic;
import org.junit.jupiter.api.Test;

/** Tests the search with synthetic encounters, and against sampling with GeographicLib. */
class LossSearchTest {
  private static final Minima FIVE_NM_MINIMA = new Minima(9_260_000, 1_000);
  private static final long SECOND_US = 1_000_000;

  /**
   * The allowed difference between the closed form and the geodesic distance; see {@link
   * LossSearch#continuous}.
   */
  private static final double TOLERANCE_MM = 1_000;

  @Test
  void crossingBetweenSamplesIsFoundOnlyByContinuousSearch() {
    // The aircraft fly head-on at 0.3° (33 km) per minute each, and pass after 30 s.
    RecordedTrack east = track(pointAt(0, 0, 0, 30_000), pointAt(60, 0, 300_000_000, 30_000));
    RecordedTrack west = track(pointAt(0, 0, 300_000_000, 30_500), pointAt(60, 0, 0, 30_500));
    assertThat(LossSearch.atInstants(List.of(east), List.of(west), FIVE_NM_MINIMA)).isEmpty();
    List<Loss> losses = LossSearch.continuous(List.of(east), List.of(west), FIVE_NM_MINIMA);
    assertThat(losses).hasSize(1);
    Loss loss = losses.getFirst();
    // They close by 2 × 33,396 m per minute, so they are within 9,260 m for 8.3 s either side of 30
    // s.
    assertThat(loss.fromUs()).isCloseTo(21_681_000L, within(2_000L));
    assertThat(loss.untilUs()).isCloseTo(38_319_000L, within(2_000L));
    assertThat(loss.closestUs()).isCloseTo(30 * SECOND_US, within(1_000L));
    assertThat(loss.horizontalMm()).isLessThan(1_000);
    assertThat(loss.verticalFt()).isEqualTo(500);
  }

  @Test
  void distanceExactlyAtMinimumIsNotALoss() {
    RecordedTrack low = track(pointAt(0, 0, 0, 30_000), pointAt(10, 0, 1_000_000, 30_000));
    RecordedTrack high = track(pointAt(0, 0, 0, 31_000), pointAt(10, 0, 1_000_000, 31_000));
    RecordedTrack lower = track(pointAt(0, 0, 0, 30_999), pointAt(10, 0, 1_000_000, 30_999));
    assertThat(LossSearch.continuous(List.of(low), List.of(high), FIVE_NM_MINIMA)).isEmpty();
    assertThat(LossSearch.atInstants(List.of(low), List.of(high), FIVE_NM_MINIMA)).isEmpty();
    assertThat(LossSearch.continuous(List.of(low), List.of(lower), FIVE_NM_MINIMA)).hasSize(1);
    assertThat(LossSearch.atInstants(List.of(low), List.of(lower), FIVE_NM_MINIMA)).hasSize(1);
  }

  @Test
  void horizontalAndVerticalProximityAtDifferentTimesIsNotALoss() {
    // They start at the same position but 5,000 ft apart, and end at the same level but 66 km
    // apart.
    RecordedTrack one = track(pointAt(0, 0, 0, 30_000), pointAt(60, 0, -300_000_000, 30_000));
    RecordedTrack other = track(pointAt(0, 0, 0, 35_000), pointAt(60, 0, 300_000_000, 30_000));
    assertThat(LossSearch.continuous(List.of(one), List.of(other), FIVE_NM_MINIMA)).isEmpty();
  }

  @Test
  void lossAtSingleCommonInstantIsFound() {
    RecordedTrack until = track(pointAt(0, 0, 0, 30_000), pointAt(10, 0, 20_000_000, 30_000));
    RecordedTrack from =
        track(pointAt(10, 0, 20_000_000, 30_000), pointAt(20, 0, 40_000_000, 30_000));
    RecordedTrack after =
        track(pointAt(11, 0, 20_000_000, 30_000), pointAt(20, 0, 40_000_000, 30_000));
    Loss loss = LossSearch.continuous(List.of(until), List.of(from), FIVE_NM_MINIMA).getFirst();
    assertThat(loss.fromUs()).isEqualTo(10 * SECOND_US);
    assertThat(loss.untilUs()).isEqualTo(10 * SECOND_US);
    assertThat(LossSearch.atInstants(List.of(until), List.of(from), FIVE_NM_MINIMA))
        .containsExactly(loss);
    assertThat(LossSearch.continuous(List.of(until), List.of(after), FIVE_NM_MINIMA)).isEmpty();
  }

  @Test
  void everyPairIsCheckedAndIdentifiedByIndex() {
    RecordedTrack here = track(pointAt(0, 0, 0, 30_000), pointAt(10, 0, 1_000_000, 30_000));
    RecordedTrack far =
        track(pointAt(0, 50_000_000_000L, 0, 30_000), pointAt(10, 50_000_000_000L, 0, 30_000));
    assertThat(
            LossSearch.continuous(List.of(far, here, far), List.of(here, far), FIVE_NM_MINIMA)
                .stream()
                .map(loss -> loss.first() + "-" + loss.second()))
        .containsExactly("0-1", "1-0", "2-1");
  }

  /** Compares the closed form with distances that GeographicLib computes four times a second. */
  @GateTest
  @Test
  void closedFormAgreesWithSampledDistances() {
    int[] seen = new int[2];
    Chance.seeds()
        .forEach(seed -> {
          Chance chance = Chance.of(seed);
          RecordedTrack one = randomTrack(chance, 0);
          RecordedTrack other = randomTrack(chance, chance.between(0, 9) * SECOND_US);
          List<Loss> losses = LossSearch.continuous(List.of(one), List.of(other), FIVE_NM_MINIMA);
          seen[losses.size()]++;
          assertMatchesSampledDistances(one, other, losses);
        });
    if (Long.getLong("seed") == null) {
      assertThat(seen[0]).isGreaterThan(20);
      assertThat(seen[1]).isGreaterThan(20);
    }
  }

  private static void assertMatchesSampledDistances(
      RecordedTrack one, RecordedTrack other, List<Loss> losses) {
    long fromUs = Math.max(one.startUs(), other.startUs());
    long endUs = Math.min(one.endUs(), other.endUs());
    double closestMm = Double.POSITIVE_INFINITY;
    for (long timeUs = fromUs; timeUs <= endUs; timeUs += 250_000) {
      TrackPoint a = one.at(timeUs).orElseThrow();
      TrackPoint b = other.at(timeUs).orElseThrow();
      double mm = 1000 * geodesicDistanceM(a, b);
      int feet = Math.abs(a.heightFt() - b.heightFt());
      boolean clearlyInside = mm < FIVE_NM_MINIMA.horizontalMm() - TOLERANCE_MM && feet < 999;
      boolean clearlyOutside = mm > FIVE_NM_MINIMA.horizontalMm() + TOLERANCE_MM || feet > 1_001;
      long at = timeUs;
      boolean within =
          losses.stream().anyMatch(loss -> loss.fromUs() <= at && at <= loss.untilUs());
      if (clearlyInside) {
        assertThat(within).as("inside at %d: %s mm, %d ft", timeUs, mm, feet).isTrue();
      }
      if (!clearlyOutside && within) {
        closestMm = Math.min(closestMm, mm);
      }
    }
    if (!losses.isEmpty() && closestMm < Double.POSITIVE_INFINITY) {
      // With four samples a second and a closing speed of at most 600 m/s, the sampled minimum is
      // within 75 m of the true one.
      double least = closestMm;
      assertThat((double) losses.getFirst().horizontalMm())
          .isBetween(least - 75_000 - TOLERANCE_MM, least + TOLERANCE_MM);
    }
  }

  private static double geodesicDistanceM(TrackPoint a, TrackPoint b) {
    return Geodesic.WGS84.Inverse(
            a.latNanodegrees() * 1e-9,
            a.lngNanodegrees() * 1e-9,
            b.latNanodegrees() * 1e-9,
            b.lngNanodegrees() * 1e-9)
        .s12;
  }

  /** Returns a random two-minute track within about 20 km of 47 N 8 E, at up to 280 m/s. */
  private static RecordedTrack randomTrack(Chance chance, long startUs) {
    long lat = 47_000_000_000L + chance.between(-150_000_000, 150_000_000);
    long lng = 8_000_000_000L + chance.between(-200_000_000, 200_000_000);
    long height = 33_000 + chance.between(-800, 800);
    List<TrackPoint> points = new ArrayList<>();
    long latStep = chance.between(-17_000_000, 17_000_000);
    long lngStep = chance.between(-25_000_000, 25_000_000);
    long heightStep = chance.between(-1, 1) * chance.between(0, 200);
    for (int i = 0; i <= 12; i++) {
      points.add(
          new TrackPoint(
              startUs + i * 10L * SECOND_US,
              lat + i * latStep + chance.between(-500_000, 500_000),
              lng + i * lngStep + chance.between(-500_000, 500_000),
              (int) (height + i * heightStep)));
    }
    return new RecordedTrack("aaaaaa", "", points);
  }

  private static RecordedTrack track(TrackPoint... points) {
    return new RecordedTrack("aaaaaa", "", List.of(points));
  }

  private static TrackPoint pointAt(long timeS, long lat, long lng, int heightFt) {
    return new TrackPoint(timeS * SECOND_US, lat, lng, heightFt);
  }
}
