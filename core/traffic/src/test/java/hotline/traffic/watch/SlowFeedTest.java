package hotline.traffic.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import hotline.airspace.Minima;
import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import hotline.traffic.track.SilenceLimits;
import hotline.traffic.track.Track;
import hotline.traffic.track.Tracks;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the tracks of a feed that reports only every two minutes. */
class SlowFeedTest {
  private static final long SECOND_US = 1_000_000;

  private final Tracks tracks =
      new Tracks(Map.of("slow", new SilenceLimits(150 * SECOND_US, 360 * SECOND_US)));

  private static TargetReport.Builder report(long atS, int number, double lng, double course) {
    return new TargetReport.Builder(atS * SECOND_US)
        .trackNumber(number)
        .place(new Place(47_000_000_000L, Math.round(lng * 1e9)))
        .motion(120, course);
  }

  @Test
  void eachTrackFollowsTheLimitsOfItsFeed() {
    tracks.hear("slow", report(0, 1, 8, 90).geometricFt(6_000).build());
    tracks.hear("radar", report(0, 1, 9, 90).geometricFt(6_000).build());
    assertThat(tracks.at(150 * SECOND_US))
        .extracting(Track::state)
        .containsExactly(Track.State.LIVE, Track.State.LOST);
    assertThat(tracks.at(150 * SECOND_US))
        .extracting(Track::geometricFt)
        .containsExactly(6_000, null);
    assertThat(tracks.at(360 * SECOND_US).getFirst().state()).isEqualTo(Track.State.COASTING);
    assertThat(tracks.at(361 * SECOND_US).getFirst().state()).isEqualTo(Track.State.LOST);
  }

  @Test
  void heightOfAnEarlierReportIsNotAttachedToANewPosition() {
    tracks.hear("slow", report(0, 1, 8, 90).callsign("R4").geometricFt(6_000).build());
    tracks.hear("slow", report(120, 1, 8.1, 90).build());
    Track track = tracks.at(121 * SECOND_US).getFirst();
    assertThat(track.callsign()).isEqualTo("R4");
    assertThat(track.geometricFt()).isNull();
  }

  @Test
  void alertOfAnOldPositionIsHeldUntilTheTrackIsLost() {
    LiveWatch watch = new LiveWatch(new Minima(9_260_000, 800), 120);
    tracks.hear("slow", report(0, 1, 8, 90).geometricFt(6_000).build());
    tracks.hear("slow", report(0, 2, 8.1, 270).geometricFt(6_000).build());
    for (long second = 0; second <= 360; second++) {
      watch.update(second * SECOND_US, tracks.at(second * SECOND_US), _ -> false);
      assertThat(watch.watched()).as("at %d s", second).isEqualTo(second <= 15 ? 2 : 0);
      if (second >= 10) {
        assertThat(watch.situations().getFirst().state()).isEqualTo(Situation.State.CURRENT);
      }
    }
    watch.update(370 * SECOND_US, tracks.at(370 * SECOND_US), _ -> false);
    assertThat(watch.situations().getFirst().state()).isEqualTo(Situation.State.PAST);
  }

  @Test
  void lateTrackerJoinsTheBroadcastWithItsCallsign() {
    LiveWatch watch = new LiveWatch(new Minima(9_260_000, 800), 120);
    for (long second = 0; second <= 300; second++) {
      tracks.hear("adsb", flown(second).aircraft("4b1805").build());
      if (second % 120 == 20) {
        tracks.hear("slow", flown(second - 20).trackNumber(1).build());
      }
      List<Track> all = tracks.at(second * SECOND_US);
      watch.update(second * SECOND_US, all, _ -> true);
      assertThat(all).extracting(Track::id).containsExactly("4b1805");
    }
    assertThat(watch.situations()).isEmpty();
  }

  @Test
  void motionOfATrackerThatSendsOnlyPositionsIsDerived() {
    LiveWatch watch = new LiveWatch(new Minima(9_260_000, 800), 120);
    for (long second = 0; second <= 200; second++) {
      if (second % 120 == 0) {
        tracks.hear("slow", located(second).trackNumber(1).build());
      }
      watch.update(second * SECOND_US, tracks.at(second * SECOND_US), _ -> false);
    }
    assertThat(watch.scene().possibleStates().getFirst().latDegrees())
        .isCloseTo(47 + 200 / 1_800.0, within(0.002));
  }

  /** Returns the position of an aircraft that flies north at 120 kt. */
  private static TargetReport.Builder located(long atS) {
    return new TargetReport.Builder(atS * SECOND_US)
        .callsign("R4")
        .place(new Place(Math.round((47 + atS / 1_800.0) * 1e9), 8_000_000_000L))
        .geometricFt(6_000);
  }

  private static TargetReport.Builder flown(long atS) {
    return located(atS).motion(120, 0);
  }
}
