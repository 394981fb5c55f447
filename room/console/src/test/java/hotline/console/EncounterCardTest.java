package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.MessagingViews;
import hotline.api.view.StripViews;
import hotline.api.view.traffic.PredictedMiss.MissThreat;
import hotline.api.view.traffic.TrackState;
import hotline.api.view.traffic.TrafficViews;
import hotline.api.view.traffic.TrafficViews.Alert;
import hotline.console.traffic.AfterThePass;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the card of an encounter, from the collision course to "clear of traffic". */
class EncounterCardTest extends EncounterFixture {
  @Test
  void collisionCourseIsNamedWithItsMissAndPrecedesSoonerPasses() {
    for (int number = 1; number <= 6; number++) {
      line.alerts.add(
          alert(number, number == 6 ? MissThreat.COLLISION_COURSE : MissThreat.CLOSE_PASS, false));
    }
    assertThat(worstCard())
        .contains("Collision course: SWR12AB and 3c6444", "NM / 100 ft", "46 s", "until closest")
        .doesNotContain("11.3 NM");
    assertThat(ConsoleClient.countOccurrences(list(), "class=\"phrase\"")).isOne();
  }

  @Test
  void joinedAreaWarningSoundsOnTheCardAndThatOfAnotherFlightStaysApart() {
    line.alerts.add(alert(7, MissThreat.COLLISION_COURSE, false));
    var _ = screen.postForm("/act/todo/accept", "item=traffic:7");
    line.proximityWarnings.addAll(
        List.of(with(areaWarning(1, 1), Map.of("label", "SWR12AB")), areaWarning(2, 3)));
    assertThat(worstCard()).contains("\"unaccepted\"", "name=\"joined\" value=\"proximity:1.2\"");

    var _ = screen.postForm("/act/todo/accept", "item=traffic:7&joined=proximity:1.2");
    assertThat(worstCard()).contains("\"accepted\"", "inside the airspace");
    assertThat(list()).containsPattern("\"unaccepted\"\\s+data-key=\"proximity:2");
  }

  @Test
  void undeliveredWarningIsShownOnTheCard() {
    MessagingViews.Message warning =
        Samples.message(60, "WARNING", "north", Samples.NOW, 0, "Traffic.");
    Alert alert = alert(7, MissThreat.COLLISION_COURSE, false);
    line.alerts.add(
        with(
            alert,
            Map.of(
                "life",
                with(alert.life(), Map.of("warned", Samples.NOW, "warning", warning.id())))));
    line.addMessage(warning);
    assertThat(worstCard()).containsSubsequence("in-row strong", "WARNING NOT DELIVERED");
    assertThat(list()).containsOnlyOnce("WARNING NOT DELIVERED");
  }

  @Test
  void silentAlertsOfStrangersAreOneRow() {
    for (int number = 1; number <= 30; number++) {
      line.alerts.add(
          with(
              alert(number, MissThreat.CLOSE_PASS, true),
              Map.of("second", new TrafficViews.Aircraft("aa" + number, null, 9_000, false))));
    }
    assertThat(list())
        .contains("between other aircraft: 30")
        .doesNotContain("data-encounter", "btn more");
    assertThat(screen.fetchHtml("/traffic"))
        .contains("Listed in silence")
        .doesNotContain("Not acknowledged");
  }

  @Test
  void manoeuvreEndsOnlyWhenTrustedTracksMoveApart() {
    var detail = SampleTraffic.alertDetail(SampleTraffic.alert(7, "CURRENT", "ACCEPTED"));
    assertThat(AfterThePass.areMovingApart(with(detail, Map.of("second", OTHER)))).isTrue();
    assertThat(
            List.of(
                with(OTHER, Map.of("trackDegrees", 92)),
                with(OTHER, Map.of("doubt", DOUBT)),
                with(OTHER, Map.of("state", TrackState.COASTING))))
        .noneMatch(other -> AfterThePass.areMovingApart(with(detail, Map.of("second", other))));
  }

  /** Puts the other aircraft on a reciprocal track, at a distance ahead of ours and 6 NM aside. */
  private void flyPast(double aheadNm) {
    Map<String, Object> ours = Map.of("latNanodegrees", 0L, "lngNanodegrees", 0L);
    Map<String, Object> other =
        Map.of("latNanodegrees", 100_000_000L, "lngNanodegrees", (long) (aheadNm / 60 * 1e9));
    line.tracks =
        List.of(
            with(with(OURS, ours), Map.of("trackDegrees", 90, "speedKnots", 300)),
            with(with(OTHER, other), Map.of("trackDegrees", 270, "speedKnots", 300)));
  }

  @Test
  void clearOfTrafficWaitsForThePassHoweverEarlyTheAlertEnded() {
    Alert ended = SampleTraffic.alert(7, "PAST", "ACCEPTED");
    line.alerts.add(ended);
    flyPast(18.5);
    assertThat(list()).doesNotContain(CLEAR);

    line.alerts.set(0, with(ended, Map.of("last", ended.last().minusSeconds(120))));
    flyPast(1);
    assertThat(list()).doesNotContain(CLEAR);
    flyPast(-2);
    assertThat(list()).contains("SWR12AB, " + CLEAR);
    flyPast(-16);
    assertThat(list()).as("96 s after the pass").doesNotContain(CLEAR);
  }

  @Test
  void clearOfTrafficWaitsForTheTrafficOfAnEarlierAlertToo() {
    Alert ended = SampleTraffic.alert(7, "PAST", "ACCEPTED");
    Alert earlier = with(ended, Map.of("number", 8L, "last", ended.last().minusSeconds(120)));
    line.alerts.addAll(List.of(ended, between(earlier, "X1", OURS.id(), "")));
    Map<String, Object> ahead = Map.of("id", "X1", "lngNanodegrees", 9_000_000_000L);
    line.tracks = List.of(OURS, OTHER, with(OTHER, ahead));
    assertThat(list()).doesNotContain(CLEAR);
    line.tracks = List.of(OURS, OTHER, with(OTHER, Map.of("id", "X1")));
    assertThat(list()).contains(CLEAR);
  }

  @Test
  void clearOfTrafficIsNotOfferedWithoutAdvice() {
    Alert ended = SampleTraffic.alert(7, "PAST", "ACCEPTED");
    line.alerts.add(ended);
    line.alertDetails.put(7L, with(SampleTraffic.alertDetail(ended), Map.of("adviceOff", true)));
    assertThat(list()).doesNotContain(CLEAR);
  }

  @Test
  void clearOfTrafficNeedsEveryAlertEndedByTrustedReportsAndNoAdvisory() {
    Alert ended = SampleTraffic.alert(7, "PAST", "ACCEPTED");
    line.alerts.add(ended);
    assertThat(list()).contains("SWR12AB, " + CLEAR);

    var loss = new TrafficViews.ContactLoss(List.of("3c6444"), "tower", Samples.NOW);
    for (Alert other :
        List.of(
            alert(8, MissThreat.CLOSE_PASS, true),
            with(ended, Map.of("number", 8L, "contactLost", loss)))) {
      line.alerts.add(other);
      assertThat(list()).doesNotContain(CLEAR);
      line.alerts.remove(other);
    }
    line.tracks = List.of(OURS, with(OTHER, Map.of("doubt", DOUBT)));
    assertThat(list()).doesNotContain(CLEAR);

    line.tracks = List.of(OURS, OTHER);
    var advisory = SampleStrips.attentionFor(StripViews.Concern.ADVISORY);
    var ofOurs =
        with(
            advisory.dangers().getFirst(),
            Map.of("aircraft", SampleStrips.strip(5, StripViews.StripState.AIRBORNE, null)));
    line.stripsNeedingAttention = with(advisory, Map.of("dangers", List.of(ofOurs)));
    assertThat(list()).doesNotContain(CLEAR);
  }
}
