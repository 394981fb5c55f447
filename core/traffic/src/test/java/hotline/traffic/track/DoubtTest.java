package hotline.traffic.track;

import static hotline.traffic.track.TestSky.EASTBOUND;
import static hotline.traffic.track.TestSky.WESTBOUND;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.traffic.report.Quality;
import hotline.traffic.report.Sensor;
import hotline.traffic.report.TargetReport;
import hotline.traffic.track.TestSky.Flight;
import hotline.traffic.watch.Advice;
import hotline.traffic.watch.AircraftAdvice;
import hotline.traffic.watch.PairAdvisor;
import hotline.traffic.watch.Situation;
import hotline.traffic.watch.Surroundings;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that false and late sources are recognised, and hide no conflict. */
class DoubtTest {
  private static final Quality RADAR = Quality.of(Sensor.INDEPENDENT);

  private final TestSky sky = new TestSky();

  private List<AircraftAdvice> advice() {
    return new PairAdvisor(Surroundings.UNKNOWN)
        .advise(sky.watch.scene(), sky.watch.situations().getFirst());
  }

  @ParameterizedTest
  @CsvSource({"0, 3, true", "0, 50, true", "70, 3, true", "70, 150, true", "70, 150, false"})
  void radarStaysTrustedWhenTheBroadcastIsSpoofed(int from, int nm, boolean radarHasAddress) {
    IntConsumer reports =
        t -> {
          boolean isSpoofed = t >= from && t < 110;
          sky.hear("adsb", EASTBOUND.movedBy(0, isSpoofed ? nm : 0).at(t).aircraft(0xa));
          sky.hear("adsb", WESTBOUND.at(t).aircraft(0xb));
          if (t % 4 == 0) {
            TargetReport.Builder plot = EASTBOUND.at(t).trackNumber(1).quality(RADAR);
            sky.hear("radar", radarHasAddress ? plot.aircraft(0xa) : plot);
          }
        };
    sky.runUntil(100, reports);
    assertThat(sky.track("00000a").source()).isEqualTo("radar");
    assertThat(sky.track("00000a").isDoubtful()).isFalse();
    assertThat(sky.track("00000a/b").isDoubtful()).isTrue();
    assertThat(sky.track("00000a/b").mainId()).isEqualTo("00000a");
    assertThat(advice()).hasSize(2).allMatch(each -> each.action() != null);
    sky.runUntil(140, reports);
    assertThat(sky.ids()).containsExactly("00000a", "00000b");
    assertThat(sky.picture).noneMatch(Track::isDoubtful);
    assertThat(sky.wasAlertedThroughout(65, 140)).isTrue();
    assertThat(sky.watch.situations()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"450, 0, 30000", "60, 90, 30000", "450, 90, 34000"})
  void falseValuesOfOneSourceDoNotInterruptTheAlert(int knots, int degrees, int feet) {
    sky.runUntil(
        140,
        t -> {
          TargetReport.Builder broadcast = EASTBOUND.at(t).aircraft(0xa);
          sky.hear("adsb", t < 75 ? broadcast : broadcast.motion(knots, degrees).pressureFt(feet));
          sky.hear("adsb", WESTBOUND.at(t).aircraft(0xb));
          if (t % 4 == 0) {
            sky.hear("radar", EASTBOUND.at(t).aircraft(0xa).quality(RADAR));
          }
        });
    assertThat(sky.wasAlertedThroughout(65, 140)).isTrue();
    assertThat(sky.watch.situations()).hasSize(1);
    assertThat(sky.track("00000a").source()).isEqualTo("radar");
  }

  @Test
  void aircraftThatIsSpoofedAwayIsStillCheckedOnItsLastTrustedPath() {
    IntConsumer reports =
        t -> {
          sky.hear("adsb", EASTBOUND.movedBy(0, t >= 30 && t < 250 ? 80 : 0).at(t).aircraft(0xa));
          sky.hear("adsb", WESTBOUND.at(t).aircraft(0xb));
        };
    sky.runUntil(100, reports);
    assertThat(sky.track("00000a").doubt()).isEqualTo(Doubt.JUMP);
    assertThat(advice().getFirst().action()).isNull();
    assertThat(sky.watch.scene().advice("00000a", "00000b"))
        .extracting(Advice::aircraft)
        .containsOnly("00000b");
    sky.runUntil(200, reports);
    assertThat(sky.wasAlertedThroughout(65, 160)).isTrue();
    assertThat(sky.watch.situations().getFirst().lostContact()).isNotNull();
    sky.runUntil(260, reports);
    assertThat(sky.picture).noneMatch(Track::isDoubtful);
    assertThat(sky.watch.situations().getFirst().lostContact()).isNull();
  }

  @Test
  void lostIntegrityIsDoubtButAnOldTransponderIsNot() {
    IntConsumer reports =
        t -> {
          Quality quality = t >= 30 && t < 100 ? Quality.ofAdsB(0, 0) : Quality.ofAdsB(8, 9);
          sky.hear("web", EASTBOUND.at(t).aircraft(0xa).quality(quality));
          sky.hear("sbs", EASTBOUND.at(t).aircraft(0xa));
          sky.hear("web", WESTBOUND.at(t).aircraft(0xb).quality(Quality.ofAdsB(0, 0)));
        };
    sky.runUntil(90, reports);
    assertThat(sky.picture).extracting(Track::doubt).containsExactly(Doubt.INTEGRITY_LOST, null);
    assertThat(advice()).extracting(each -> each.action() != null).containsExactly(false, true);
    sky.runUntil(120, reports);
    assertThat(sky.picture).noneMatch(Track::isDoubtful);
    assertThat(sky.wasAlertedThroughout(65, 120)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"450, 0,", "60, 90, IMPOSSIBLE_MOTION"})
  void falseVelocityOfTheOnlySourceIsReplaced(int knots, int degrees, @Nullable Doubt doubt) {
    sky.runUntil(
        120,
        t -> {
          sky.hear("adsb", EASTBOUND.at(t).aircraft(0xa).motion(knots, degrees));
          sky.hear("adsb", WESTBOUND.at(t).aircraft(0xb));
        });
    assertThat(sky.track("00000a").doubt()).isEqualTo(doubt);
    assertThat(sky.wasAlertedThroughout(70, 120)).isTrue();
  }

  @Test
  void balloonIsNotDoubted() {
    Flight balloon = new Flight(0, 0, 40, 90, 55_000);
    sky.runUntil(60, t -> sky.hear("adsb", balloon.at(t).aircraft(0xa)));
    assertThat(sky.track("00000a").doubt()).isNull();
  }

  @Test
  void aircraftThatJumpToOnePointRaiseNoAlertsAmongThemselves() {
    Flight point = new Flight(150, 0, 60, 0, 30_000);
    sky.runUntil(
        90,
        t -> {
          for (int i = 1; i <= 4; i++) {
            Flight shown = t < 10 * i ? EASTBOUND.movedBy(0, 20 * i) : point.movedBy(0.2 * i, 0);
            sky.hear("adsb", shown.at(t).aircraft(i));
          }
        });
    assertThat(sky.picture).extracting(Track::doubt).containsOnly(Doubt.COMMON_POINT);
    assertThat(sky.activeAlerts()).isEmpty();
    // The first two had an alert before the point was recognised, and were not seen to part.
    assertThat(sky.watch.situations()).hasSize(1).allMatch(each -> each.lostContact() != null);
  }

  /** Returns a report with timestamps 90 s old, whose position is as old as {@code ageS}. */
  private static TargetReport.Builder delayed(Flight flight, int second, int ageS) {
    return flight
        .at(second)
        .place(flight.placeAt(second - ageS))
        .quality(Quality.UNKNOWN.withDelayUs(90_000_000));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 90})
  void feedWithOldTimestampsAloneIsCheckedUnderBothExplanations(int ageS) {
    sky.runUntil(
        120,
        t -> {
          sky.hear("old", delayed(EASTBOUND, t, ageS).aircraft(0xa));
          sky.hear("near", WESTBOUND.at(t).aircraft(0xb));
        });
    assertThat(sky.wasAlertedThroughout(65, 120)).isTrue();
    assertThat(sky.watch.situations())
        .extracting(Situation::state)
        .containsExactly(Situation.State.PREDICTED);
    assertThat(sky.picture).hasSize(2).noneMatch(Track::isDoubtful);
    assertThat(sky.track("00000a").assessment().delayUs()).isEqualTo(90_000_000);
  }

  @Test
  void wrongClockRaisesNoAlertBetweenAircraftInTrail() {
    sky.runUntil(
        30,
        t -> {
          sky.hear("old", delayed(EASTBOUND, t, 0).aircraft(0xa));
          sky.hear("old", delayed(EASTBOUND.movedBy(11, 0), t, 0).aircraft(0xb));
        });
    assertThat(sky.watch.situations()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0, WRONG_CLOCK, true", "90, LATE, true", "90, LATE, false"})
  void timelyFeedIsPreferredAndExplainsOldTimestamps(
      int ageS, FeedTiming timing, boolean hasAddress) {
    Flight other = EASTBOUND.movedBy(0, 50);
    sky.runUntil(
        40,
        t -> {
          TargetReport.Builder old = delayed(EASTBOUND, t, ageS);
          sky.hear("old", hasAddress ? old.aircraft(0xa) : old.trackNumber(1));
          sky.hear("old", delayed(other, t, ageS).aircraft(0xc));
          if (t >= 4) {
            sky.hear("near", EASTBOUND.at(t).aircraft(0xa));
          }
        });
    assertThat(sky.ids()).containsExactlyInAnyOrder("00000a", "00000c");
    assertThat(sky.track("00000a").place()).isEqualTo(EASTBOUND.placeAt(40));
    assertThat(sky.track("00000a").isDoubtful()).isFalse();
    assertThat(sky.tracks.timingOf("old", TestSky.timeUs(40))).isEqualTo(timing);
    assertThat(sky.track("00000c").doubt()).isEqualTo(ageS == 0 ? null : Doubt.LATE);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 70})
  void stuckGroundFlagHidesNoConflict(int from) {
    Flight low = new Flight(-6, 0, 140, 90, 3_000);
    Flight other = new Flight(6, 0, 140, 270, 3_000);
    sky.runUntil(
        140,
        t -> {
          sky.hear("raw", low.at(t).aircraft(0xa).onGround(t >= from));
          sky.hear("raw", other.at(t).aircraft(0xb));
        });
    assertThat(sky.wasAlertedThroughout(40, 140)).isTrue();
  }

  /** The false position stands almost still, as that of an aircraft that has landed does. */
  @ParameterizedTest
  @ValueSource(ints = {0, 64, 90})
  void driftingPositionDoesNotLandAnAircraftInLevelFlight(int flaggedFrom) {
    sky.runUntil(
        140,
        t -> {
          double nm = (80.0 * t - 75.0 * Math.max(0, t - 60)) / 3600;
          Flight at = new Flight(nm, 0, 0, 90, 9_700);
          sky.hear("raw", at.at(t).motion(80, 90).aircraft(0xa).onGround(t >= flaggedFrom));
          assertThat(sky.picture).noneMatch(each -> t > 30 && each.onGround());
        });
  }

  /** Receivers repeat the last speed and height in flight while the aircraft brakes and taxis. */
  @Test
  void landedAircraftWithAStaleSpeedIsOnTheGround() {
    sky.runUntil(
        200,
        t -> {
          int brakingS = Math.clamp(t - 60, 0, 30);
          double nm =
              (130.0 * Math.min(t, 60)
                      + (130 - 2.0 * brakingS) * brakingS
                      + 10.0 * Math.max(0, t - 90))
                  / 3600;
          Flight at = new Flight(nm, 0, 0, 90, 12 * Math.max(0, 60 - t));
          sky.hear("raw", at.at(t).motion(130, 90).aircraft(0xa).onGround(t >= 60));
          assertThat(sky.picture).allMatch(each -> each.onGround() == (t > 60));
        });
  }

  @Test
  void takeOffRunAtAHighAirfieldIsOnTheGround() {
    sky.runUntil(
        70,
        t -> {
          double knots = 2.7 * t;
          Flight rolling = new Flight(knots * t / 7200, 0, 0, 90, 13_300);
          sky.hear("raw", rolling.at(t).motion(knots, 90).aircraft(0xa).onGround(true));
          assertThat(sky.picture).allMatch(Track::onGround);
        });
  }

  @ParameterizedTest
  @CsvSource({"false, 32000, 1", "false, 35000, 0", "true, 30500, 1", "true, 32000, 0"})
  void qnhAltitudeIsComparedWithTheDatumMarginExceptWithAnother(
      boolean bothQnh, int feet, int alerts) {
    Quality qnh = new Quality(Sensor.UNKNOWN, null, null, false, true, 0);
    sky.runUntil(
        100,
        t -> {
          sky.hear(
              "radar",
              EASTBOUND.at(t).pressureFt(null).geometricFt(30_000).quality(qnh).trackNumber(1));
          TargetReport.Builder other = WESTBOUND.at(t).geometricFt(feet).trackNumber(2);
          sky.hear("radar", bothQnh ? other.pressureFt(null).quality(qnh) : other.pressureFt(feet));
        });
    assertThat(sky.activeAlerts()).hasSize(alerts);
  }
}
