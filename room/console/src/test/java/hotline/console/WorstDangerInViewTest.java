package hotline.console;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.StripViews;
import hotline.api.view.traffic.AlertAlarm;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.DangerOccurrence;
import hotline.api.view.traffic.PredictedMiss.MissThreat;
import hotline.api.view.traffic.TrackState;
import hotline.api.view.traffic.TrafficViews;
import hotline.api.view.traffic.TrafficViews.Alert;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests which danger and which phrase the list and the strips show when several compete. */
class WorstDangerInViewTest extends EncounterFixture {
  private static Alert passingAt(Alert alert, String state, String time) {
    var occurrence = requireNonNull(alert.occurrence());
    var miss = with(requireNonNull(occurrence.miss()), Map.of("at", Samples.todayAt(time)));
    return with(
        alert,
        Map.of(
            "state",
            AlertState.valueOf(state),
            "closestApproach",
            miss.at(),
            "occurrence",
            with(occurrence, Map.of("miss", miss))));
  }

  @Test
  void resolutionAdvisoryPrecedesAWidePass() {
    line.alerts.add(widePass());
    line.stripsNeedingAttention = SampleStrips.attentionFor(StripViews.Concern.ADVISORY);
    assertThat(text(worstCard())).contains("HAWK1");
  }

  @Test
  void emergencyPrecedesAWidePass() {
    line.alerts.add(widePass());
    line.stripsNeedingAttention = SampleStrips.attentionFor(StripViews.Concern.EMERGENCY);
    assertThat(text(worstCard())).contains("HAWK1");
  }

  @Test
  void collisionCoursePrecedesAnEmergency() {
    line.alerts.add(alert(7, MissThreat.COLLISION_COURSE, false));
    line.stripsNeedingAttention = SampleStrips.attentionFor(StripViews.Concern.EMERGENCY);
    assertThat(text(worstCard())).contains("Collision course");
  }

  @Test
  void lostAircraftPrecedesAnAcknowledgedEscort() {
    line.alerts.add(
        SampleTraffic.alert(
            7,
            "CURRENT",
            "ACCEPTED",
            new DangerOccurrence("traffic:7", null, null, null, null, null)));
    var _ = screen.postForm("/act/todo/accept", "item=traffic:7");
    assertThat(worstCard()).contains("\"accepted\"");
    line.stripsNeedingAttention = SampleStrips.attentionFor(StripViews.Concern.LOSS);
    assertThat(text(worstCard())).contains("HAWK1");
  }

  @Test
  void acknowledgedLossStaysPinned() {
    line.stripsNeedingAttention = SampleStrips.attentionFor(StripViews.Concern.LOSS);
    var _ = screen.postForm("/act/todo/accept", "item=aircraft-LOSS:1.1");
    assertThat(text(worstCard())).contains("HAWK1");
  }

  @Test
  void soonerCollisionPrecedesOneThatIsAlreadyWithinTheMinima() {
    line.alerts.add(
        passingAt(
            between(alert(1, MissThreat.COLLISION_COURSE, false), "X1", "SLOW", ""),
            "CURRENT",
            "08:01:50"));
    line.alerts.add(
        passingAt(
            between(alert(2, MissThreat.COLLISION_COURSE, false), "X2", "FAST", ""),
            "PREDICTED",
            "08:00:50"));
    assertThat(text(worstCard())).contains("FAST");
  }

  @Test
  void acknowledgementDoesNotChangeTheWorstOfTwoCollisions() {
    line.alerts.add(
        passingAt(
            between(alert(1, MissThreat.COLLISION_COURSE, false), "X1", "SOON", ""),
            "PREDICTED",
            "08:00:50"));
    line.alerts.add(
        passingAt(
            between(alert(2, MissThreat.COLLISION_COURSE, false), "X2", "LATE", ""),
            "PREDICTED",
            "08:01:50"));
    var _ = screen.postForm("/act/todo/accept", "item=traffic:1");
    assertThat(text(worstCard())).contains("SOON");
  }

  @Test
  void formationCardAdvisesTheMemberOnTheCollisionCourse() {
    line.alerts.add(between(alert(1, MissThreat.CLOSE_PASS, false), "X1", "HAWK1", "HAWK1"));
    Alert wingman = between(alert(2, MissThreat.COLLISION_COURSE, false), "X1", "HAWK2", "HAWK1");
    line.alerts.add(wingman);
    assertThat(text(worstCard())).contains("Collision course", "HAWK2, avoiding action");
  }

  @Test
  void collisionCourseIsPinnedOnEveryTab() {
    line.alerts.add(alert(7, MissThreat.COLLISION_COURSE, false));
    for (String path :
        List.of(
            "/", "/messages", "/traffic", "/status", "/incidents", "/settings", "/help", "/todo")) {
      assertThat(screen.fetchHtml(path).contains("data-pin=\"danger\"")).as(path).isTrue();
    }
  }

  @Test
  void stopAndCollisionCourseAreBothPinned() {
    line.alerts.add(alert(7, MissThreat.COLLISION_COURSE, false));
    line.addMessage(Samples.message(61, "STOP", "south", Samples.NOW, 0, "Stop."));
    assertThat(list()).contains("data-pin=\"danger\"", "p1 alarm-banner");
    var _ = screen.postForm("/act/messages/" + Samples.statementId(61) + "/answer", "word=WILCO");
    assertThat(list()).contains("data-pin=\"danger\"", "data-pin=\"stop\"");
  }

  @Test
  void undeliveredWarningOutlivesItsAlert() {
    MessagingViews.Message warning =
        Samples.message(60, "WARNING", "north", Samples.NOW, 0, "Traffic.");
    Alert ended = SampleTraffic.alert(7, "PAST", "ACCEPTED");
    line.alerts.add(
        with(
            ended,
            Map.of(
                "life",
                with(ended.life(), Map.of("warned", Samples.NOW, "warning", warning.id())))));
    line.addMessage(warning);
    assertThat(text(list())).contains("WARNING NOT DELIVERED");
  }

  @Test
  void areaWarningOfASilentAlertStillSounds() {
    line.alerts.add(alert(7, MissThreat.CLOSE_PASS, true));
    line.proximityWarnings.add(areaWarning(1, 1));
    assertThat(worstCard()).contains("\"unaccepted\"");
  }

  @Test
  void ourAircraftInTheirAirspacePrecedesAWidePassOfStrangers() {
    line.alerts.add(
        with(
            widePass(),
            Map.of("second", new TrafficViews.Aircraft("aa1", "AIRLINER", 38_000, false))));
    line.proximityWarnings.add(
        SampleProximity.warning(1, false, AlertState.CURRENT, AlertAlarm.UNACCEPTED));
    assertThat(text(worstCard())).contains("DLH4YK");
  }

  @Test
  void pilotIsNotClearOfACoastingTrack() {
    line.alerts.add(SampleTraffic.alert(7, "PAST", "ACCEPTED"));
    line.tracks = List.of(OURS, with(OTHER, Map.of("state", TrackState.COASTING)));
    assertThat(text(list())).doesNotContain(CLEAR);
  }

  @Test
  void stripOnACollisionCourseComesFirst() {
    line.alerts.add(alert(7, MissThreat.COLLISION_COURSE, false));
    line.stripsNeedingAttention = SampleStrips.attentionFor(StripViews.Concern.EMERGENCY);
    assertThat(strips()).containsSubsequence("HAWK5", "Collision course", "HAWK1");
  }

  @Test
  void apiCardsAndStripsPutAClosePassBeforeAnEmergencyAndASoonerWidePass() {
    line.alerts.add(alert(8, MissThreat.CLOSE_PASS, false));
    line.alerts.add(
        with(
            between(widePass(), "X1", "HAWK9", ""),
            Map.of("closestApproach", Samples.todayAt("08:00:10"))));
    line.stripsNeedingAttention = SampleStrips.attentionFor(StripViews.Concern.EMERGENCY);
    line.addMessage(SampleMessages.incomingStop());
    assertThat(line.todo().todoItems())
        .extracting(each -> each.kind() == ItemKind.STOP ? "STOP" : each.key())
        .startsWith("STOP", "traffic:8", "aircraft-EMERGENCY:1.1", "traffic:7");
    assertThat(text(worstCard())).contains("Close pass");
    assertThat(strips()).containsSubsequence("HAWK5", "Close pass", "HAWK1", "Emergency");
  }

  @Test
  void stripsOfEqualDangersHaveTheSoonerFirst() {
    line.alerts.add(alert(1, MissThreat.COLLISION_COURSE, false));
    line.alerts.add(between(alert(9, MissThreat.COLLISION_COURSE, false), "X1", "4b1801", ""));
    assertThat(strips()).containsSubsequence("HAWK5", "HAWK1");
  }

  @Test
  void stripOfAnEscortedAircraftShowsItsEmergency() {
    line.alerts.add(between(SampleTraffic.alert(7, "CURRENT", "ACCEPTED"), "X1", "4b1801", ""));
    line.stripsNeedingAttention = SampleStrips.attentionFor(StripViews.Concern.EMERGENCY);
    assertThat(strips()).containsIgnoringCase("emergency");
  }

  @Test
  void stripOnACollisionCourseStillShowsThatItsPositionIsDoubtful() {
    line.tracks = List.of(with(OURS, Map.of("doubt", DOUBT)), OTHER);
    assertThat(strips()).containsIgnoringCase("doubt");
    line.alerts.add(alert(7, MissThreat.COLLISION_COURSE, false));
    assertThat(strips()).containsIgnoringCase("doubt");
  }

  @Test
  void searchFindsALiveAircraftInLowerCase() {
    assertThat(text(screen.fetchHtml("/search?q=swr12"))).contains("SWR12AB");
  }
}
