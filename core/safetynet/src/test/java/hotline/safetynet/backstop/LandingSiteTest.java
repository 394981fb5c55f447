package hotline.safetynet.backstop;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what a landing site may hide. Traffic from the south reaches the site at 100 s. */
class LandingSiteTest {
  private static final int MEETING_S = 100;
  private static final int SITE_FT = 700;
  private static final Map<String, String> OURS =
      Map.of("HELI1", "HELI1", "HELI2", "HELI2", "HELI3", "HELI3");

  private final Backstop backstop = new Backstop((_, _) -> OptionalInt.empty());
  private int startS;

  private TargetReport.Builder at(int second, double northNm, String callsign) {
    return new TargetReport.Builder((startS + second) * 1_000_000L)
        .aircraft(callsign.hashCode() & 0xffffff)
        .callsign(callsign)
        .place(new Place(Math.round(northNm / 60 * 1e9), 0));
  }

  /** Reports a helicopter that sets its ground flag at 10 s, and then sends no height. */
  private TargetReport.Builder flagged(int second, String callsign, double northNm, int feet) {
    var report = at(second, northNm, callsign).motion(0, 0).onGround(second >= 10);
    return second < 10 ? report.pressureFt(feet) : report;
  }

  private TargetReport.Builder traffic(int second, String callsign, int knots, int feet, int fpm) {
    return at(second, knots * (second - MEETING_S) / 3_600.0, callsign)
        .motion(knots, 0)
        .pressureFt(feet + fpm * (second - MEETING_S) / 60)
        .climbFpm(fpm);
  }

  /** Returns whether a collision is found at least 25 s ahead. */
  private boolean findsCollision(IntFunction<List<TargetReport.Builder>> reports) {
    boolean isFound = false;
    for (int second = 0; second <= MEETING_S - 25; second++) {
      backstop.hear(
          new Backstop.Source("adsb", false),
          reports.apply(second).stream().map(TargetReport.Builder::build).toList());
      isFound |= !backstop.check((startS + second) * 1_000_000L, OURS).isEmpty();
    }
    return isFound;
  }

  /** The flag may be false, so only our own landing and traffic far above are excused. */
  @ParameterizedTest
  @CsvSource({
    "HELI2, 120,  700,  -700, false",
    "HELI2, 120,  700,     0, true",
    "HELI2, 250,  700,  -700, true",
    "OTHER, 120,  700,  -700, true",
    "OTHER,  40,  700,     0, true",
    "OTHER, 300, 1400,     0, true",
    "OTHER, 300, 1700,     0, false",
    "OTHER, 300,  700, -6000, true"
  })
  void flaggedAircraftIsStillCheckedAgainstTrafficInFlight(
      String callsign, int knots, int feet, int fpm, boolean isFound) {
    assertThat(
            findsCollision(s ->
                List.of(flagged(s, "HELI1", 0, SITE_FT), traffic(s, callsign, knots, feet, fpm))))
        .isEqualTo(isFound);
  }

  @ParameterizedTest
  @CsvSource({"HELI2", "OTHER"})
  void forgedSiteHidesNoTruthfulHover(String callsign) {
    assertThat(
            findsCollision(s ->
                List.of(
                    flagged(s, "HELI3", 1, SITE_FT),
                    at(s, 0, "HELI1").motion(0, 0).pressureFt(SITE_FT),
                    traffic(s, callsign, 40, SITE_FT, -300))))
        .isTrue();
  }

  @Test
  void lowSiteDoesNotHideAFlaggedHoverAboveIt() {
    assertThat(
            findsCollision(s ->
                List.of(
                    flagged(s, "HELI1", 0, 3_000),
                    flagged(s, "HELI3", 1, SITE_FT),
                    traffic(s, "OTHER", 300, 3_000, 0))))
        .isTrue();
  }

  /** One of ours lands towards a parked stranger, some time after another has stood nearby. */
  @ParameterizedTest
  @CsvSource({
    "HELI3, 1, 3600, false",
    "HELI3, 1, 90000, true",
    "HELI3, 3, 3600, true",
    "SPOOF, 1, 3600, true"
  })
  void siteOfOurAircraftIsRememberedForADay(
      String earlier, double awayNm, int laterS, boolean isFound) {
    assertThat(findsCollision(s -> List.of(flagged(s, earlier, awayNm, SITE_FT)))).isFalse();
    startS = laterS;
    assertThat(
            findsCollision(s ->
                List.of(flagged(s, "OTHER", 0, SITE_FT), traffic(s, "HELI2", 120, SITE_FT, -700))))
        .isEqualTo(isFound);
  }
}
