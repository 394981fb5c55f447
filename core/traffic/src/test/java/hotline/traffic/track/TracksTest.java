package hotline.traffic.track;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import hotline.traffic.report.Place;
import hotline.traffic.report.Sensor;
import hotline.traffic.report.TargetReport;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TracksTest {
  private static final long START_US = 1_700_000_000_000_000L;
  private static final long SECOND_US = 1_000_000L;

  /** The change in latitude per second of an aircraft that flies north at 250 m/s. */
  private static final long LAT_STEP_NANODEGREES = 2_250_000L;

  private final Tracks tracks = new Tracks(100);

  private static TargetReport.Builder reportAt(int second) {
    return new TargetReport.Builder(START_US + second * SECOND_US).aircraft(0x4b1805);
  }

  private static Place positionAt(int second) {
    return new Place(46_000_000_000L + second * LAT_STEP_NANODEGREES, 7_000_000_000L);
  }

  private void reportNorthboundFlight(int from, int until) {
    for (int second = from; second < until; second++) {
      tracks.hear(
          "a",
          reportAt(second).place(positionAt(second)).motion(486, 0).pressureFt(30_000).build());
    }
  }

  private Track firstTrackAt(int second) {
    return tracks.at(START_US + second * SECOND_US).getFirst();
  }

  @Test
  void reportsFromAllFeedsFormOneTrackPerAircraft() {
    tracks.hear("a", reportAt(0).place(positionAt(0)).build());
    tracks.hear("b", reportAt(0).callsign("SWR1").geometricFt(31_000).build());
    tracks.hear("c", reportAt(0).trackNumber(7).pressureFt(30_000).build());
    tracks.hear("c", new TargetReport.Builder(START_US).trackNumber(7).climbFpm(-500).build());
    tracks.hear("d", new TargetReport.Builder(START_US).trackNumber(7).climbFpm(900).build());
    assertThat(tracks.at(START_US)).extracting(Track::id).containsExactly("4b1805", "d/7");
    Track all = firstTrackAt(0);
    assertThat(all.callsign()).isEqualTo("SWR1");
    assertThat(all.source()).isEqualTo("a");
    assertThat(all.pressureFt()).isEqualTo(30_000);
    assertThat(all.geometricFt()).isEqualTo(31_000);
    assertThat(all.climbFpm()).isEqualTo(-500);
    tracks.hear("d", new TargetReport.Builder(START_US).callsign("NOBODY").build());
    assertThat(tracks.nameless()).isEqualTo(1);
  }

  private static TargetReport.Builder numberedReportAt(int number, int second) {
    return new TargetReport.Builder(START_US + second * SECOND_US).trackNumber(number);
  }

  private List<String> trackIdsAt(int second) {
    return tracks.at(START_US + second * SECOND_US).stream().map(Track::id).toList();
  }

  /** A leftover second track of the same aircraft would appear as a loss of separation. */
  @Test
  void lateAddressReplacesNumberedTrack() {
    tracks.hear("r", numberedReportAt(7, 0).place(positionAt(0)).build());
    assertThat(trackIdsAt(0)).containsExactly("r/7");
    tracks.hear("r", numberedReportAt(7, 1).aircraft(0x4b1805).place(positionAt(1)).build());
    tracks.hear("r", numberedReportAt(7, 2).place(positionAt(2)).build());
    assertThat(trackIdsAt(2)).containsExactly("4b1805");
    assertThat(firstTrackAt(2).place()).isEqualTo(positionAt(2));
  }

  @Test
  void numbersOfExpiredTracksDoNotDisplaceNumberInUse() {
    tracks.hear("r", numberedReportAt(0, 0).aircraft(0x4b1805).place(positionAt(0)).build());
    for (int number = 1; number <= 150; number++) {
      int second = 30 * number;
      tracks.hear("r", numberedReportAt(number, second).callsign("PASSING").build());
      tracks.hear("r", numberedReportAt(0, second).place(positionAt(second)).build());
      tracks.expire(START_US + second * SECOND_US, Set.of());
    }
    assertThat(trackIdsAt(4_500)).contains("4b1805").doesNotContain("r/0");
  }

  /** Otherwise an aircraft that returned months after a restart would still be doubted. */
  @Test
  void restoredEvidenceExpiresIfItsAircraftStaysAway() {
    tracks.restore(
        new DoubtEvidence("4b1805", "a", Sensor.ADS_B, START_US, START_US, true, true, null, 0));
    tracks.expire(START_US + Contacts.LOST_RETENTION_US - 60 * SECOND_US, Set.of());
    assertThat(tracks.evidenceAgainst(Set.of(), 0)).hasSize(1);
    tracks.expire(START_US + Contacts.LOST_RETENTION_US, Set.of());
    assertThat(tracks.evidenceAgainst(Set.of(), 0)).isEmpty();
  }

  @Test
  void reusedTrackNumberStartsNewTrack() {
    tracks.hear("r", numberedReportAt(7, 0).aircraft(0x4b1805).place(positionAt(0)).build());
    tracks.hear("r", numberedReportAt(8, 0).callsign("SWR1").place(positionAt(0)).build());
    tracks.hear("r", numberedReportAt(7, 61).place(positionAt(61)).build());
    tracks.hear("r", numberedReportAt(8, 61).place(positionAt(61)).build());
    assertThat(trackIdsAt(61)).containsExactly("4b1805", "r/7", "r/8");
    assertThat(firstTrackAt(61).place()).isEqualTo(positionAt(0));
    assertThat(tracks.at(START_US + 61 * SECOND_US).getLast().callsign()).isNull();
  }

  @Test
  void placeholderAddressesDoNotMergeTracks() {
    for (int number = 1; number <= 3; number++) {
      tracks.hear(
          "r", numberedReportAt(number, 0).aircraft(0).place(positionAt(number * 100)).build());
      tracks.hear("r", numberedReportAt(10 + number, 0).aircraft(0xffffff).build());
    }
    assertThat(trackIdsAt(0)).containsExactly("r/1", "r/11", "r/2", "r/12", "r/3", "r/13");
  }

  /**
   * Duplicate addresses do occur, and merging the tracks would hide one aircraft from all warnings.
   */
  @Test
  void distantAircraftWithSameAddressAreSeparateTracks() {
    for (int second = 0; second < 20; second++) {
      tracks.hear(
          "r", numberedReportAt(7, second).aircraft(0x4b1805).place(positionAt(second)).build());
      tracks.hear(
          "r",
          numberedReportAt(8, second).aircraft(0x4b1805).place(positionAt(999 - second)).build());
    }
    assertThat(trackIdsAt(19)).containsExactly("4b1805", "r/8");
    assertThat(firstTrackAt(19).place()).isEqualTo(positionAt(19));
    assertThat(tracks.at(START_US + 19 * SECOND_US).getLast().place()).isEqualTo(positionAt(980));
  }

  /** An aircraft remains one track if its tracker renumbers it or reports it twice. */
  @Test
  void oneAircraftWithTwoTrackNumbersIsOneTrack() {
    for (int second = 0; second < 20; second++) {
      tracks.hear(
          "r", numberedReportAt(7, second).aircraft(0x4b1805).place(positionAt(second)).build());
      tracks.hear(
          "r",
          numberedReportAt(8, second).aircraft(0x4b1805).place(positionAt(second + 1)).build());
    }
    tracks.hear("r", numberedReportAt(9, 20).aircraft(0x4b1805).place(positionAt(20)).build());
    assertThat(trackIdsAt(20)).containsExactly("4b1805");
  }

  /**
   * An unknown status must not count as "on the ground", because aircraft on the ground are not
   * watched.
   */
  @Test
  void onGroundStatusExpires() {
    tracks.hear("a", reportAt(0).place(positionAt(0)).onGround(true).build());
    assertThat(firstTrackAt(15).onGround()).isTrue();
    reportNorthboundFlight(1, 17);
    assertThat(firstTrackAt(16).onGround()).isFalse();
  }

  @Test
  void heightsAreKeptSeparateAndExpire() {
    tracks.hear("a", reportAt(0).geometricFt(31_000).build());
    assertThat(firstTrackAt(0).pressureFt()).isNull();
    tracks.hear("a", reportAt(1).pressureFt(30_000).build());
    assertThat(firstTrackAt(15).geometricFt()).isEqualTo(31_000);
    assertThat(firstTrackAt(16).geometricFt()).isNull();
    assertThat(firstTrackAt(16).pressureFt()).isEqualTo(30_000);
    assertThat(firstTrackAt(17).pressureFt()).isNull();
  }

  @Test
  void positionJumpIsDiscardedUntilThreeReportsAgree() {
    reportNorthboundFlight(0, 5);
    Place far = new Place(47_000_000_000L, 7_000_000_000L);
    Place farther = new Place(10_000_000_000L, 7_000_000_000L);
    tracks.hear("a", reportAt(5).place(far).build());
    tracks.hear("a", reportAt(6).place(farther).build());
    tracks.hear("a", reportAt(7).place(far).build());
    assertThat(firstTrackAt(7).place()).isEqualTo(positionAt(4));
    assertThat(firstTrackAt(7).leftOut()).isEqualTo(3);
    tracks.hear("a", reportAt(8).place(far).build());
    tracks.hear("a", reportAt(9).place(far).build());
    assertThat(firstTrackAt(9).place()).isEqualTo(far);
  }

  @Test
  void implausibleHeightsAreDiscarded() {
    reportNorthboundFlight(0, 3);
    tracks.hear("a", reportAt(3).pressureFt(123_100).build());
    tracks.hear("a", reportAt(4).pressureFt(20_000).build());
    assertThat(firstTrackAt(4).pressureFt()).isEqualTo(30_000);
    tracks.hear("a", reportAt(5).pressureFt(20_000).build());
    tracks.hear("a", reportAt(6).pressureFt(20_025).build());
    assertThat(firstTrackAt(6).pressureFt()).isEqualTo(20_025);
    assertThat(firstTrackAt(6).leftOut()).isEqualTo(3);
  }

  /** A receiver repeats the last state of an airliner that has landed, with one garbled height. */
  @Test
  void repetitionsOfOneStateConfirmNoJumpInHeight() {
    reportNorthboundFlight(0, 3);
    for (int second = 3; second < 40; second++) {
      var repetition = reportAt(second).place(positionAt(2)).motion(486, 0);
      tracks.hear("a", repetition.pressureFt(250).build());
      assertThat(firstTrackAt(second).pressureFt()).isIn(30_000, null);
    }
  }

  @Test
  void repeatedPositionIsIgnoredOnlyWhileMoving() {
    reportNorthboundFlight(0, 3);
    for (int second = 3; second < 30; second++) {
      tracks.hear("a", reportAt(second).place(positionAt(2)).motion(486, 0).build());
    }
    assertThat(firstTrackAt(29).repeated()).isEqualTo(27);
    assertThat(firstTrackAt(29).state()).isEqualTo(Track.State.COASTING);
    tracks.hear(
        "b",
        new TargetReport.Builder(START_US).aircraft(1).place(positionAt(0)).motion(0, 0).build());
    tracks.hear(
        "b",
        new TargetReport.Builder(START_US + 20 * SECOND_US)
            .aircraft(1)
            .place(positionAt(0))
            .motion(0, 0)
            .onGround(true)
            .build());
    Track parked = tracks.at(START_US + 30 * SECOND_US).getLast();
    assertThat(parked.state()).isEqualTo(Track.State.LIVE);
    assertThat(parked.onGround()).isTrue();
  }

  @Test
  void otherFeedTakesOverOnlyWhenCurrentFeedIsSilent() {
    reportNorthboundFlight(0, 3);
    tracks.hear("b", reportAt(3).place(new Place(46_010_000_000L, 7_000_000_000L)).build());
    assertThat(firstTrackAt(3).source()).isEqualTo("a");
    tracks.hear("b", reportAt(6).place(positionAt(6)).build());
    assertThat(firstTrackAt(6).source()).isEqualTo("b");
    assertThat(firstTrackAt(6).place()).isEqualTo(positionAt(6));
  }

  @Test
  void silentTrackCoastsThenIsLostButRetained() {
    reportNorthboundFlight(0, 1);
    assertThat(firstTrackAt(15).state()).isEqualTo(Track.State.LIVE);
    assertThat(firstTrackAt(16).state()).isEqualTo(Track.State.COASTING);
    assertThat(firstTrackAt(60).state()).isEqualTo(Track.State.COASTING);
    assertThat(firstTrackAt(61).state()).isEqualTo(Track.State.LOST);
    assertThat(firstTrackAt(1_000_000).state()).isEqualTo(Track.State.LOST);
  }

  @Test
  void fullTableEvictsLongestSilentTracksButNeverLiveOnes() {
    for (int i = 0; i < 100; i++) {
      tracks.hear("a", new TargetReport.Builder(START_US + i * SECOND_US).aircraft(i).build());
    }
    tracks.hear("a", new TargetReport.Builder(START_US + 100 * SECOND_US).aircraft(1_000).build());
    assertThat(tracks.forgotten()).isEqualTo(10);
    List<Track> left = tracks.at(START_US + 100 * SECOND_US);
    assertThat(left).hasSize(91);
    assertThat(left.getFirst().id()).isEqualTo("00000a");
    for (int i = 2_000; i < 2_200; i++) {
      tracks.hear("a", new TargetReport.Builder(START_US + 200 * SECOND_US).aircraft(i).build());
    }
    assertThat(tracks.at(START_US + 200 * SECOND_US)).hasSize(100);
    assertThat(tracks.refused()).isEqualTo(100);
  }

  @GateTest
  @Test
  void randomReportsYieldBoundedPlausibleTracks() {
    Chance.seeds()
        .forEach(seed -> {
          Chance chance = Chance.of(seed);
          Tracks any = new Tracks(20);
          for (int i = 0; i < 500; i++) {
            any.hear(chance.pick(List.of("a", "b")), randomReport(chance));
          }
          List<Track> all = any.at(START_US + 100 * SECOND_US);
          assertThat(all).as("seed %d", seed).hasSizeLessThanOrEqualTo(20);
          assertThat(all).extracting(Track::id).doesNotHaveDuplicates();
          for (Track each : all) {
            Integer feet = each.pressureFt();
            assertThat(feet == null || (feet >= -2_000 && feet <= 60_000)).isTrue();
          }
        });
  }

  private static TargetReport randomReport(Chance chance) {
    TargetReport.Builder report =
        new TargetReport.Builder(START_US + chance.between(0, 100 * SECOND_US));
    if (!chance.oneIn(5)) {
      report.aircraft((int) chance.between(0, 30));
    }
    if (chance.oneIn(2)) {
      report.trackNumber((int) chance.between(0, 9));
    }
    if (chance.oneIn(2)) {
      report.place(
          new Place(
              chance.between(-90_000_000_000L, 90_000_000_000L),
              chance.between(-180_000_000_000L, 180_000_000_000L)));
    }
    if (chance.oneIn(2)) {
      report.pressureFt((int) chance.between(Integer.MIN_VALUE, Integer.MAX_VALUE));
    }
    return report.build();
  }
}
