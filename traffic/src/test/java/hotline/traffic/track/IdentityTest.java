package hotline.traffic.track;

import static hotline.traffic.track.TestSky.EASTBOUND;
import static hotline.traffic.track.TestSky.WESTBOUND;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.traffic.report.Quality;
import hotline.traffic.report.Sensor;
import hotline.traffic.track.TestSky.Flight;
import hotline.traffic.watch.Situation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which reports are taken for one aircraft. */
class IdentityTest {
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
