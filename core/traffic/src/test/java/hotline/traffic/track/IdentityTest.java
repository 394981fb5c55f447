package hotline.traffic.track;

import static hotline.traffic.track.TestSky.EASTBOUND;
import static hotline.traffic.track.TestSky.WESTBOUND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import hotline.testkit.GateTest;
import hotline.traffic.report.Quality;
import hotline.traffic.report.Sensor;
import hotline.traffic.report.TargetReport;
import hotline.traffic.track.TestSky.Flight;
import hotline.traffic.watch.Situation;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which reports are taken for one aircraft. */
class IdentityTest {
  private static final int TRIALS = 500;

  private final TestSky sky = new TestSky();

  @Test
  void encounterInAdsBAndInARadarWithoutAddressesIsOneAlert() {
    sky.runUntil(
        120,
        t -> {
          sky.hear("adsb", EASTBOUND.at(t).aircraft(0xa));
          sky.hear("adsb", WESTBOUND.at(t).aircraft(0xb));
          if (t % 5 == 2) {
            sky.hear("radar", EASTBOUND.movedBy(0.1, 0.1).at(t).trackNumber(1));
            sky.hear("radar", WESTBOUND.movedBy(0, -0.2).positionAt(t).trackNumber(2));
          }
        });
    assertThat(sky.ids()).containsExactly("00000a", "00000b");
    assertThat(sky.track("00000a").assessment().mergedIds()).containsExactly("radar/1");
    assertThat(sky.picture).noneMatch(Track::isDoubtful);
    assertThat(sky.watch.situations()).hasSize(1);
  }

  @Test
  void radarTrackWithoutAVelocityStaysMergedWhenAnotherFeedTakesOver() {
    sky.runUntil(
        100,
        t -> {
          if (t < 50) {
            sky.hear("first", EASTBOUND.at(t).aircraft(0xa));
          }
          sky.hear("second", EASTBOUND.at(t).aircraft(0xa));
          if (t % 4 == 2) {
            sky.hear("radar", EASTBOUND.movedBy(0.1, 0).positionAt(t).trackNumber(1));
          }
        });
    assertThat(sky.ids()).containsExactly("00000a");
    assertThat(sky.watch.situations()).isEmpty();
  }

  @Test
  void alertKeepsItsNumberWhenItsRadarTrackGetsAnAddress() {
    sky.runUntil(
        120,
        t -> {
          sky.hear("radar", EASTBOUND.at(t).trackNumber(1));
          sky.hear("adsb", WESTBOUND.at(t).aircraft(0xb));
          if (t >= 100) {
            sky.hear("adsb", EASTBOUND.at(t).aircraft(0xa));
          }
        });
    assertThat(sky.watch.situations()).hasSize(1);
    assertThat(sky.activeAlerts()).containsExactly("00000a 00000b");
  }

  @Test
  void rebroadcastCopyInTheSameFeedIsMerged() {
    Flight light = new Flight(0, 0, 120, 90, 4_500);
    sky.runUntil(
        60,
        t -> {
          sky.hear("web", light.at(t).aircraft(0xa).squawk(01200));
          sky.hear(
              "web",
              light
                  .movedBy(-0.1, 0.05)
                  .at(t)
                  .aircraft("~2a0072")
                  .quality(Quality.of(Sensor.REBROADCAST)));
        });
    assertThat(sky.ids()).containsExactly("00000a");
    assertThat(sky.watch.situations()).isEmpty();
  }

  @Test
  void formationThatOneSourceShowsAsTwoStaysTwo() {
    Flight wingman = EASTBOUND.movedBy(0, 0.2);
    sky.runUntil(
        40,
        t -> {
          sky.hear("adsb", EASTBOUND.at(t).aircraft(0xa));
          sky.hear("radar", wingman.at(t).trackNumber(2));
          sky.hear("radar", EASTBOUND.at(t).trackNumber(1));
        });
    assertThat(sky.ids()).containsExactly("00000a", "radar/2");
  }

  @Test
  void closingInNeverMerges() {
    Flight joining = new Flight(-18, 1.5, 452, 95, 30_000);
    sky.runUntil(
        200,
        t -> {
          sky.hear("adsb", EASTBOUND.at(t).aircraft(0xa));
          sky.hear("radar", (t < 130 ? joining : EASTBOUND.movedBy(0, 0.08)).at(t).trackNumber(1));
        });
    assertThat(sky.ids()).containsExactly("00000a", "radar/1");
    assertThat(sky.wasAlertedThroughout(0, 200)).isTrue();
  }

  @Test
  void aircraftThatLeavesAFormationGetsItsOwnTrack() {
    Flight leaving = new Flight(-18, 0, 450, 80, 30_000);
    sky.runUntil(
        120,
        t -> {
          sky.hear("adsb", EASTBOUND.at(t).aircraft(0xa));
          sky.hear("radar", leaving.at(t).trackNumber(1));
        });
    assertThat(sky.ids()).containsExactly("00000a", "radar/1");
    assertThat(sky.picture).noneMatch(Track::isDoubtful);
    assertThat(sky.activeAlerts()).containsExactly("00000a radar/1");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 0x123456})
  void twoAircraftWithOneAddressAreBothChecked(int address) {
    Flight distant = new Flight(60, 20, 250, 90, 9_000);
    sky.runUntil(
        120,
        t -> {
          sky.hear("sbs", distant.at(t).aircraft(address));
          if (t >= 2) {
            sky.hear("sbs", EASTBOUND.at(t).aircraft(address));
          }
          sky.hear("sbs", WESTBOUND.at(t).aircraft(0xb));
        });
    assertThat(sky.picture).hasSize(3).noneMatch(Track::isDoubtful);
    assertThat(sky.picture.get(1).address()).isEqualTo(sky.picture.getFirst().id());
    assertThat(sky.wasAlertedThroughout(80, 120)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"first", "second"})
  void twoAircraftWithOneAddressAreCheckedAgainstEachOther(String secondFeed) {
    sky.runUntil(
        140,
        t -> {
          sky.hear("first", EASTBOUND.at(t).aircraft(0xa));
          sky.hear(secondFeed, WESTBOUND.at(t).aircraft(0xa));
        });
    assertThat(sky.wasAlertedThroughout(80, 140)).isTrue();
    assertThat(sky.watch.situations()).extracting(Situation::second).containsExactly("00000a/b");
  }

  @Test
  void multilaterationOutliersAreNeitherDoubtNorASecondAircraft() {
    sky.runUntil(
        300,
        t ->
            sky.hear(
                "mlat",
                EASTBOUND
                    .movedBy(0, t % 7 == 3 || t % 50 > 45 ? 1.5 : 0)
                    .positionAt(t)
                    .aircraft(0xa)
                    .quality(Quality.of(Sensor.INDEPENDENT))));
    assertThat(sky.picture).hasSize(1).noneMatch(Track::isDoubtful);
    assertThat(sky.watch.situations()).isEmpty();
  }

  /** Returns the number of seconds for which multilateration and a radar raise an alert. */
  private static int alertedSeconds(Flight multilaterated, Flight onRadar, int seed) {
    SplittableRandom random = new SplittableRandom(seed);
    TestSky sky = new TestSky();
    sky.runUntil(
        60,
        t -> {
          if (t % 2 == 0) {
            double nm = random.nextInt(8) == 0 ? random.nextDouble(1, 2) : random.nextDouble(0.1);
            double radians = random.nextDouble(2 * Math.PI);
            sky.hear(
                "mlat",
                multilaterated
                    .movedBy(nm * Math.sin(radians), nm * Math.cos(radians))
                    .positionAt(t)
                    .aircraft(0xa)
                    .quality(Quality.of(Sensor.INDEPENDENT)));
          }
          if (t % 4 == seed % 4) {
            sky.hear("radar", onRadar.movedBy(0.05, -0.05).at(t).trackNumber(1));
          }
        });
    return sky.alertedSeconds.size();
  }

  @GateTest
  @ParameterizedTest
  @ValueSource(ints = {80, 250, 520})
  void multilaterationOutliersRarelyKeepARadarTrackApart(int knots) {
    Flight flight = new Flight(0, 0, knots, 37, 5_000);
    assertThat(IntStream.range(0, TRIALS).filter(seed -> alertedSeconds(flight, flight, seed) > 15))
        .hasSizeLessThan(TRIALS / 100);
  }

  @GateTest
  @ParameterizedTest
  @ValueSource(ints = {80, 250, 520})
  void multilaterationOutliersDoNotMergeAnOvertakingAircraft(int knots) {
    Flight ahead = new Flight(0, 0, knots, 90, 5_000);
    Flight behind = new Flight(-2.1, 0, knots + 70, 90, 5_000);
    assertThat(IntStream.range(0, TRIALS).filter(seed -> alertedSeconds(ahead, behind, seed) < 30))
        .isEmpty();
  }

  /** The radar's velocity lags the turn by ten seconds, and so never matches the broadcast one. */
  @Test
  void radarTrackThatAppearsInATurnIsMerged() {
    double radiusNm = 240 / (60 * Math.PI);
    sky.runUntil(
        90,
        t -> {
          double radians = Math.toRadians(3 * t);
          Flight at =
              new Flight(-radiusNm * Math.cos(radians), radiusNm * Math.sin(radians), 0, 0, 9_000);
          sky.hear("adsb", at.at(t).motion(240, 3 * t).aircraft(0xa));
          if (t >= 20 && t % 4 == 0) {
            sky.hear("radar", at.movedBy(0.05, 0).at(t).motion(240, 3 * t - 30).trackNumber(1));
          }
        });
    assertThat(sky.ids()).containsExactly("00000a");
    assertThat(sky.alertedSeconds).hasSizeLessThan(15);
  }

  /** The late feed shows its aircraft where the radar shows the one that is overtaking it. */
  @Test
  void lateTrackDoesNotMergeWithTheAircraftBehindIt() {
    Flight late = new Flight(-1.86, 0, 248, 90, 7_600);
    Flight overtaking = new Flight(-2.16, 0, 320, 90, 7_600);
    Quality delayed = Quality.UNKNOWN.withDelayUs(27_000_000);
    sky.runUntil(
        108,
        t -> {
          sky.hear("late", late.at(t).aircraft(0xa).quality(delayed));
          sky.hear("radar", overtaking.at(t).trackNumber(1));
        });
    assertThat(sky.ids()).containsExactly("00000a", "radar/1");
    assertThat(sky.wasAlertedThroughout(5, 108)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aircraftWithoutAPositionIsToldFromANamesakeInItsFeed(boolean hasCallsignsApart) {
    Flight distant = new Flight(60, 20, 250, 90, 9_000);
    sky.runUntil(
        60,
        t -> {
          var jammed = new TargetReport.Builder(TestSky.timeUs(t)).aircraft(0xa).pressureFt(30_000);
          sky.hear("sbs", hasCallsignsApart ? jammed : jammed.callsign("OUR1"));
          var located = distant.at(t).aircraft(0xa);
          sky.hear("sbs", hasCallsignsApart ? located : located.callsign("FAR1"));
          for (String each : hasCallsignsApart ? List.of("OUR1", "FAR1") : List.<String>of()) {
            sky.hear(
                "sbs", new TargetReport.Builder(TestSky.timeUs(t)).aircraft(0xa).callsign(each));
          }
        });
    assertThat(sky.picture)
        .extracting(Track::callsign, Track::pressureFt, each -> each.place() != null)
        .containsExactly(tuple("FAR1", 9_000, true), tuple("OUR1", 30_000, false));

    sky.runUntil(
        70,
        t -> {
          sky.hear("sbs", EASTBOUND.at(t).aircraft(0xa));
          sky.hear("sbs", distant.at(t).aircraft(0xa));
        });
    assertThat(sky.ids()).containsExactly("00000a", "00000a/b");
    assertThat(sky.track("00000a/b").place()).isEqualTo(EASTBOUND.placeAt(70));
  }

  @Test
  void alternatingCallsignsRevealANamesakeWithoutAPositionAtTheSameHeight() {
    sky.runUntil(
        40,
        t -> {
          sky.hear(
              "sbs", new TargetReport.Builder(TestSky.timeUs(t)).aircraft(0xa).pressureFt(30_100));
          sky.hear("sbs", EASTBOUND.at(t).aircraft(0xa));
          sky.hear(
              "sbs",
              new TargetReport.Builder(TestSky.timeUs(t))
                  .aircraft(0xa)
                  .callsign(t % 2 == 0 ? "OUR1" : "FAR1"));
        });
    assertThat(sky.picture).extracting(each -> each.place() != null).containsExactly(true, false);
  }

  @Test
  void garbledHeightsAreNoSecondAircraft() {
    sky.runUntil(
        60,
        t -> {
          sky.hear("raw", EASTBOUND.at(t).aircraft(0xa));
          int feet = 1_000 + t * 7_300 % 25_000;
          sky.hear(
              "raw", new TargetReport.Builder(TestSky.timeUs(t)).aircraft(0xa).pressureFt(feet));
          assertThat(sky.picture).hasSizeLessThan(2);
        });
  }

  @Test
  void matcherKeepsTracksThatCloseInDistinct() {
    IdentityMatcher matcher = new IdentityMatcher();
    Kinematics seen = new Kinematics(47, 8, 30_000, Double.NaN, 200, 0, 0, 0);
    for (int second = 0; second < 100; second++) {
      matcher.beginUpdate(TestSky.timeUs(second));
      double lat = 47 + 0.0003 * (100 - second);
      Kinematics closing = new Kinematics(lat, 8, 30_000, Double.NaN, 200, -33, 0, 0);
      assertThat(matcher.isSameAircraft("closing", closing, "seen", seen, 3_000)).isFalse();
      assertThat(matcher.isSameAircraft("twin", seen, "seen", seen, 3_000)).isTrue();
    }
    assertThat(matcher.matchesOf("twin")).containsExactly("seen");
  }
}
