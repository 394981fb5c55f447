package hotline.traffic.watch;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Minima;
import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import hotline.traffic.track.FeedOutages;
import hotline.traffic.track.LostContact;
import hotline.traffic.track.Tracks;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the two ends of an alert. Two aircraft fly head-on, lose separation at second 106, pass at
 * second 125 and regain separation at second 145.
 */
class LostContactTest {
  private static final long START_US = 1_700_000_000_000_000L;
  private static final long LAT_STEP_NANODEGREES = 2_158_000L;

  private final Tracks tracks = new Tracks();
  private final LiveWatch watch = new LiveWatch(new Minima(9_260_000, 800), 120);
  private int second;

  /**
   * Flies until a second. The second aircraft's report is edited, or omitted if that gives null.
   */
  private Situation flyUntil(
      int until, Function<TargetReport.Builder, TargetReport.@Nullable Builder> edit) {
    for (; second < until; second++) {
      long nowUs = START_US + second * 1_000_000L;
      long flown = second * LAT_STEP_NANODEGREES;
      tracks.hear("f", report(0xa, nowUs, 46_000_000_000L + flown, 0).pressureFt(3_000).build());
      var other = edit.apply(report(0xb, nowUs, 46_540_000_000L - flown, 180));
      if (other != null) {
        tracks.hear("g", other.build());
      }
      watch.update(nowUs, tracks.at(nowUs), _ -> false);
    }
    return watch.situations().getLast();
  }

  private Situation flyUntil(int until) {
    return flyUntil(until, report -> report.pressureFt(3_000));
  }

  private static TargetReport.Builder report(int aircraft, long timeUs, long lat, double track) {
    return new TargetReport.Builder(timeUs)
        .aircraft(aircraft)
        .place(new Place(lat, 7_000_000_000L))
        .motion(240 / 0.514444, track)
        .climbFpm(0)
        .onGround(false);
  }

  private static List<String> lostTracksOf(Situation situation) {
    LostContact loss = situation.lostContact();
    return loss == null ? List.of() : loss.tracks();
  }

  @Test
  void aircraftThatAreSeenToPartEndTheAlert() {
    assertThat(flyUntil(100).closestApproachUs())
        .isBetween(START_US + 123_000_000, START_US + 127_000_000);
    assertThat(flyUntil(135).closestApproachUs()).isNull();
    assertThat(flyUntil(155).state()).isEqualTo(Situation.State.PAST);
    assertThat(flyUntil(400, _ -> null).lostContact()).isNull();
  }

  /** At second 140, the extrapolated positions part, but no report confirms that. */
  @ParameterizedTest
  @ValueSource(ints = {50, 113, 140})
  void silentAircraftStaysLost(int lastSeen) {
    var _ = flyUntil(lastSeen);
    assertThat(flyUntil(lastSeen + 55, _ -> null).state()).isNotEqualTo(Situation.State.PAST);
    Situation lost = flyUntil(lastSeen + 65, _ -> null);
    assertThat(lost.state()).isEqualTo(Situation.State.PAST);
    assertThat(lostTracksOf(lost)).containsExactly("00000b");
    assertThat(flyUntil(2_400, _ -> null).lostContact()).isEqualTo(lost.lostContact());
    assertThat(watch.situations()).hasSize(1);
  }

  @Test
  void lostContactHasAClosestApproachOnlyUntilThatTime() {
    var _ = flyUntil(50);
    assertThat(flyUntil(120, _ -> null).closestApproachUs()).isNotNull();
    assertThat(flyUntil(130, _ -> null).closestApproachUs()).isNull();
  }

  @Test
  void aircraftThatIsSeenAgainEndsTheLoss() {
    var _ = flyUntil(110);
    assertThat(flyUntil(260, _ -> null).lostContact()).isNotNull();
    assertThat(flyUntil(270).lostContact()).isNull();
  }

  @Test
  void aircraftThatLosesItsHeightIsLost() {
    var _ = flyUntil(60);
    assertThat(flyUntil(120, report -> report).state()).isNotEqualTo(Situation.State.PAST);
    assertThat(lostTracksOf(flyUntil(170, report -> report))).containsExactly("00000b");
  }

  /** The aircraft descends by 300 ft/min at 150 kt, and its flag appears at second 90. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void groundFlagEndsTheAlertOnlyIfTheAircraftSlowsDown(boolean lands) {
    long[] lat = {46_390_000_000L};
    Function<TargetReport.Builder, TargetReport.@Nullable Builder> approach =
        report -> {
          int landedS = lands ? Math.max(0, second - 90) : 0;
          int knots = Math.max(15, 150 - 10 * landedS);
          lat[0] -= knots * 1_000_000_000L / 3_600 / 60;
          return report
              .place(new Place(lat[0], 7_000_000_000L))
              .motion(knots, 180)
              .pressureFt(3_600 - 5 * (second - landedS))
              .climbFpm(landedS > 0 ? 0 : -300)
              .onGround(second >= 90);
        };
    var _ = flyUntil(90, approach);
    while (second < 100) {
      assertThat(flyUntil(second + 1, approach).state()).isNotEqualTo(Situation.State.PAST);
    }
    Situation later = flyUntil(125, approach);
    assertThat(later.state() == Situation.State.PAST).isEqualTo(lands);
    assertThat(later.lostContact()).isNull();
  }

  @Test
  void failedFeedLosesItsAircraftAtOnceAndTheAlertResumesWithThem() {
    long number = flyUntil(50).number();
    watch.setOutages(new FeedOutages(Map.of("g", 7L), Map.of(), Set.of()));
    assertThat(flyUntil(68, _ -> null).lostContact())
        .isEqualTo(new LostContact(List.of("00000b"), "g", 7));
    watch.setOutages(FeedOutages.NONE);
    assertThat(flyUntil(80))
        .returns(number, Situation::number)
        .returns(Situation.State.PREDICTED, Situation::state)
        .returns(null, Situation::lostContact);
  }

  @Test
  void endOfARecordingIsNoLoss() {
    var _ = flyUntil(50);
    watch.setOutages(new FeedOutages(Map.of(), Map.of(), Set.of("g")));
    assertThat(flyUntil(130, _ -> null))
        .returns(Situation.State.PAST, Situation::state)
        .returns(null, Situation::lostContact);
  }
}
