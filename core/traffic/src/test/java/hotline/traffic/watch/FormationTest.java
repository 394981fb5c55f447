package hotline.traffic.watch;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Minima;
import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import hotline.traffic.track.Tracks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.DoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which aircraft fly together, and when they raise alerts against each other. */
class FormationTest {
  private static final long START_US = 1_700_000_000_000_000L;
  private static final double NM_PER_S = 420 / 3_600.0;
  private static final String A = "00000a";
  private static final String B = "00000b";
  private static final String C = "00000c";
  private static final String D = "00000d";

  /** A position in nautical miles from a point on the equator. */
  private record At(double east, double north) {}

  private final Tracks tracks = new Tracks();
  private final LiveWatch watch = new LiveWatch(new Minima(9_260_000, 800), 75);
  private final Map<String, DoubleFunction<At>> paths = new TreeMap<>();
  private final Map<String, Integer> firstAlertS = new HashMap<>();
  private Set<String> own = Set.of();
  private int second;

  private static DoubleFunction<At> northbound(double eastNm) {
    return t -> new At(eastNm, t * NM_PER_S);
  }

  /** Closes on the line of the leader at the given speed, and then stays 0.1 NM from it. */
  private static DoubleFunction<At> joining(double eastNm, double fromS, double knots) {
    return t ->
        new At(Math.max(0.1, eastNm - Math.max(0, t - fromS) * knots / 3_600), t * NM_PER_S);
  }

  private void declare(String... members) {
    own = Set.of(members);
    watch.setOwnFlights(List.of(own));
  }

  /** Flies on to the given second. The report of B is always 0.9 s older than the others. */
  private void flyUntil(int endS) {
    for (; second < endS; second++) {
      long nowUs = START_US + second * 1_000_000L;
      paths.forEach((id, path) -> {
        double t = second - (id.equals(B) ? 0.9 : 0);
        At at = path.apply(t);
        double east = (path.apply(t + 0.001).east() - at.east()) * 3_600_000;
        double north = (path.apply(t + 0.001).north() - at.north()) * 3_600_000;
        tracks.hear(
            "feed",
            new TargetReport.Builder(START_US + Math.round(t * 1e6))
                .aircraft(Integer.parseInt(id, 16))
                .place(new Place(Math.round(at.north() / 60e-9), Math.round(at.east() / 60e-9)))
                .pressureFt(25_000)
                .motion(
                    Math.hypot(east, north), (Math.toDegrees(Math.atan2(east, north)) + 360) % 360)
                .climbFpm(0)
                .onGround(false)
                .build());
      });
      watch.update(nowUs, tracks.at(nowUs), track -> own.contains(track.id()));
      openAlerts().forEach(each -> firstAlertS.putIfAbsent(each, second));
    }
  }

  private List<String> openAlerts() {
    return watch.situations().stream()
        .filter(each -> each.state() != Situation.State.PAST)
        .map(each -> each.first().substring(5) + each.second().substring(5))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void fourShipIsOneSilentGroupEvenIfItsEndsAreFarApart(boolean isOurs) {
    paths.putAll(Map.of(A, northbound(0), B, northbound(1), C, northbound(2), D, northbound(3)));
    if (isOurs) {
      declare(A, B, C, D);
    }
    flyUntil(60);
    assertThat(firstAlertS).isEmpty();
    assertThat(watch.scene().formations().groupOf(D)).containsExactly(A, B, C, D);
  }

  @ParameterizedTest
  @CsvSource({"0.3, 0", "-0.3, 0", "0, 4"})
  void membersAreSilentInAHardTurn(double outsideNm, double behindS) {
    double radiansPerS = Math.toRadians(5);
    double radius = NM_PER_S / radiansPerS;
    for (String id : List.of(A, B)) {
      double wider = id.equals(A) ? 0 : outsideNm;
      paths.put(
          id,
          t -> {
            double angle = (t - (id.equals(A) ? 0 : behindS)) * radiansPerS;
            return new At((radius + wider) * Math.cos(angle), (radius + wider) * Math.sin(angle));
          });
    }
    declare(A, B);
    flyUntil(15);
    firstAlertS.clear();
    flyUntil(80);
    assertThat(firstAlertS).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"true, 40, false", "true, 60, true", "false, 40, false", "false, 60, true"})
  void fastClosureWithinAFormationRaisesAnAlertUntilItEnds(
      boolean isOurs, int knots, boolean alerts) {
    paths.putAll(Map.of(A, northbound(0), B, joining(1, 30, knots)));
    if (isOurs) {
      declare(A, B);
    }
    flyUntil(140);
    assertThat(firstAlertS).isEqualTo(alerts ? Map.of("ab", 31) : Map.of());
    assertThat(openAlerts()).isEmpty();
  }

  @Test
  void memberThatClosesFastLeavesTheGroupUntilItsAlertsEnd() {
    paths.putAll(Map.of(A, joining(1, 30, 100), B, northbound(0), C, northbound(-0.2)));
    declare(A, B, C);
    flyUntil(40);
    assertThat(openAlerts()).containsExactlyInAnyOrder("ab", "ac");
    assertThat(List.of(watch.formations(), watch.scene().formations()))
        .allMatch(each -> each.groupOf(B).equals(List.of(B, C)) && each.idOf(A) == null);
    flyUntil(90);
    assertThat(watch.scene().formations().groupOf(B)).containsExactly(A, B, C);
  }

  @Test
  void fastClosureJustAfterAnAircraftWasIdentifiedIsANewAlert() {
    paths.putAll(Map.of(A, northbound(0), B, joining(1, 30, 100)));
    declare(A);
    flyUntil(15);
    declare(A, B);
    flyUntil(35);
    assertThat(watch.situations())
        .extracting(Situation::state)
        .containsExactly(Situation.State.CURRENT, Situation.State.PAST);
  }

  @Test
  void strangerOnOurWingIsAnInterceptionUntilAnOfficerIdentifiesIt() {
    paths.putAll(Map.of(A, northbound(0), B, northbound(0.2), C, northbound(0.4)));
    flyUntil(5);
    declare(A);
    flyUntil(40);
    assertThat(openAlerts()).containsExactlyInAnyOrder("ab", "ac");
    assertThat(watch.formations().groupOf(B)).containsExactly(B, C);
    declare(A, B);
    flyUntil(50);
    assertThat(openAlerts()).containsExactlyInAnyOrder("ac", "bc");
    assertThat(watch.formations().groupOf(B)).containsExactly(A, B);
  }

  @Test
  void endOfOurFlightNeitherSilencesAnInterceptionNorAlarmsItsMembers() {
    paths.putAll(Map.of(A, northbound(0), B, northbound(0.2), C, northbound(0.4)));
    declare(A, B);
    flyUntil(20);
    declare();
    flyUntil(60);
    assertThat(openAlerts()).containsExactlyInAnyOrder("ac", "bc");
  }

  @ParameterizedTest
  @CsvSource({"6, 45", "1.2, 40"})
  void strangersThatJoinUpKeepTheirAlertEvenIfAThirdAppearsBetweenThem(double nm, int knots) {
    paths.putAll(Map.of(A, northbound(0), B, joining(nm, -1, knots)));
    flyUntil(500);
    paths.put(C, northbound(0.05));
    flyUntil(540);
    assertThat(openAlerts()).containsExactly("ab");
  }

  @Test
  void strangersThatPartDoNotBecomeSilentAgain() {
    paths.put(A, northbound(0));
    paths.put(
        B, t -> new At(0.2 + Math.max(0, Math.min(t - 20, 460 - t)) * 40 / 3_600, t * NM_PER_S));
    flyUntil(500);
    assertThat(firstAlertS.get("ab")).isBetween(180, 195);
    assertThat(openAlerts()).containsExactly("ab");
  }

  @Test
  void formationSurvivesAGapInTheReportsOfOneAircraft() {
    paths.putAll(Map.of(A, northbound(0), B, northbound(0.2)));
    flyUntil(40);
    paths.remove(B);
    flyUntil(80);
    assertThat(watch.formations().groupOf(A)).containsExactly(A, B);
    assertThat(watch.scene().formations().groupOf(A)).containsExactly(A);
    paths.put(B, northbound(0.2));
    flyUntil(100);
    assertThat(firstAlertS).isEmpty();
  }
}
