package hotline.traffic.track;

import static hotline.traffic.track.TestSky.EASTBOUND;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.traffic.report.Quality;
import hotline.traffic.report.Sensor;
import hotline.traffic.report.TargetReport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when an aircraft's claims about its own navigation begin and end a doubt. */
class RestoredIntegrityTest {
  private final TestSky sky = new TestSky();

  private void flyUntil(int second, int version, int nic, double offsetNm) {
    Quality quality = new Quality(Sensor.ADS_B, nic, null, false, false, 0).withVersion(version);
    sky.runUntil(
        second,
        t -> sky.hear("adsb", EASTBOUND.movedBy(0, offsetNm).at(t).aircraft(0xa).quality(quality)));
  }

  private void replyUntil(int second, int feet) {
    sky.runUntil(
        second,
        t ->
            sky.hear(
                "adsb",
                new TargetReport.Builder(TestSky.timeUs(t)).aircraft(0xa).pressureFt(feet)));
  }

  private boolean isDoubtful() {
    return sky.track("00000a").isDoubtful();
  }

  @ParameterizedTest
  @CsvSource({"0, false", "1, true", "2, true"})
  void noIntegrityAtFirstSightIsDoubtfulUnlessTheTransponderIsOld(int version, boolean expected) {
    flyUntil(5, version, 0, 0);
    assertThat(isDoubtful()).isEqualTo(expected);
  }

  @Test
  void aircraftThatWasNeverTrustedIsBelievedWhereItRegainsIntegrity() {
    flyUntil(5, 0, 0, 200);
    flyUntil(60, 2, 0, 200);
    flyUntil(100, 2, 8, 0);
    assertThat(isDoubtful()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "true, 0, false",
    "true, 100, true",
    "false, 0, false",
    "false, 5, false",
    "false, 100, true"
  })
  void integrityAfterJammingIsBelievedOnlyWithinReach(
      boolean hasPositions, double offsetNm, boolean expected) {
    flyUntil(30, 2, 8, 0);
    if (hasPositions) {
      flyUntil(150, 2, 0, 0);
    } else {
      replyUntil(150, 30_000);
    }
    flyUntil(200, 2, 8, offsetNm);
    assertThat(isDoubtful()).isEqualTo(expected);
  }

  @Test
  void jumpFromATrustedPathIsNotExcusedByTogglingTheIntegrity() {
    flyUntil(30, 2, 8, 0);
    flyUntil(60, 2, 8, 10);
    flyUntil(150, 2, 0, 10);
    flyUntil(200, 2, 8, 10);
    assertThat(sky.track("00000a").doubt()).isEqualTo(Doubt.JUMP);
  }

  @Test
  void oneGarbledReplyDoesNotReplaceAnOldHeight() {
    replyUntil(5, 38_000);
    sky.runUntil(25, _ -> {});
    replyUntil(26, 12_725);
    assertThat(sky.track("00000a").pressureFt()).isIn(null, 38_000);
    replyUntil(28, 38_000);
    assertThat(sky.track("00000a").pressureFt()).isEqualTo(38_000);
  }

  @Test
  void twoRelayedCopiesOfOneAircraftRaiseNoAlert() {
    Quality relayed = Quality.of(Sensor.REBROADCAST);
    sky.runUntil(
        60,
        t -> {
          sky.hear("adsb", EASTBOUND.at(t).aircraft(0xa).quality(relayed));
          if (t >= 20) {
            sky.hear(
                "adsb",
                EASTBOUND
                    .movedBy(0.1, 0.1)
                    .at(t)
                    .motion(450, t < 26 ? 10 : 90)
                    .aircraft("~00000b")
                    .quality(relayed));
          }
        });
    assertThat(sky.alertedSeconds).isEmpty();
    assertThat(sky.ids()).containsExactly("00000a");
  }
}
