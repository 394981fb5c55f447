package hotline.bench.privacy;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.line.planning.FlightPathConverter;
import hotline.line.terms.TermsDefaults;
import hotline.testkit.GateTest;
import hotline.traffic.RecordedTrack;
import hotline.traffic.TrackPoint;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks that the adversary's estimate is reasonably accurate, without which the benchmark would be
 * meaningless.
 */
@GateTest
class PathEstimateTest {
  private static final long MINUTE_US = 60_000_000;
  private static final long NOON_US = 1_800_000_000_000_000L;

  /** Returns the track of an aircraft that flies east for half an hour at about 420 kt. */
  private static RecordedTrack eastboundTrack(double lat, int heightFt) {
    List<TrackPoint> points = new ArrayList<>();
    for (int i = 0; i <= 180; i++) {
      points.add(
          new TrackPoint(
              NOON_US + i * 10_000_000L,
              Math.round(lat * 1e9),
              Math.round((6.5 + i * 0.0285) * 1e9),
              heightFt));
    }
    return new RecordedTrack("4b1800", "TEST", points);
  }

  private static PathEstimate estimateFromNotice(RecordedTrack track) {
    if (!(FlightPathConverter.toVolumes(
            FlightPathConverter.toFlightPath(track).orElseThrow(),
            TermsDefaults.SEPARATION,
            TermsDefaults.PLANNING,
            TermsDefaults.LIMITS)
        instanceof FlightPathConverter.Result.Volumes(List<ExactVolume> volumes))) {
      throw new AssertionError("the track could not be declared");
    }
    double paddingUs = TermsDefaults.SEPARATION.bufferTimeUs() + MINUTE_US / 2.0;
    return new PathEstimate(
        Extents.enclosing(volumes, TermsDefaults.GRANULARITY).list(), paddingUs);
  }

  @Test
  void estimateIsCloseToStraightFlight() {
    RecordedTrack track = eastboundTrack(47, 33_000);
    PathEstimate estimate = estimateFromNotice(track);
    for (TrackPoint point : track.points()) {
      PlaneProjection.PlanePoint spot =
          PlaneProjection.project(point.latNanodegrees(), point.lngNanodegrees());
      assertThat(estimate.distanceFromPathKm(spot)).isLessThan(12);
      assertThat(estimate.positionAt(point.timeUs()).distanceKm(spot)).isLessThan(40);
      assertThat(estimate.heightErrorFt(point)).isLessThan(1_500);
      assertThat(estimate.activeAreaKm2(point.timeUs())).isPositive();
    }
  }

  @Test
  void noticeMatchesOnlyItsOwnTrack() {
    PathEstimate estimate = estimateFromNotice(eastboundTrack(47, 33_000));
    long slackUs = TermsDefaults.SEPARATION.bufferTimeUs() + MINUTE_US;
    assertThat(estimate.couldMatchTrack(eastboundTrack(47, 33_000), slackUs)).isTrue();
    assertThat(estimate.couldMatchTrack(eastboundTrack(46.4, 33_000), slackUs)).isFalse();
    assertThat(estimate.couldMatchTrack(eastboundTrack(47, 12_000), slackUs)).isFalse();
    assertThat(
            estimate.couldMatchTrack(eastboundTrack(47, 33_000).moved(20 * MINUTE_US, 0), slackUs))
        .isFalse();
  }
}
