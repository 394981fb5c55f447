package hotline.console;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.AlertApi;
import hotline.api.query.TrafficApi;
import hotline.api.view.AnswerWord;
import hotline.api.view.KeepOutViews;
import hotline.api.view.MessagingViews;
import hotline.api.view.MessagingViews.Message;
import hotline.api.view.StripViews;
import hotline.api.view.traffic.AlertAlarm;
import hotline.api.view.traffic.AlertHeights;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.PredictedMiss.MissThreat;
import hotline.api.view.traffic.ProximityViews.Warning;
import hotline.api.view.traffic.TrafficViews.Aircraft;
import hotline.api.view.traffic.TrafficViews.Alert;
import hotline.text.Sentence;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests alerts beside keep-outs, false positions, formations and our own messages. */
class CompetingDangersTest extends EncounterFixture {
  private static final Aircraft AIRLINER = new Aircraft("aa1", "DLH1", 38_000, false);

  private static Alert collision(long number) {
    return alert(number, MissThreat.COLLISION_COURSE, false);
  }

  /** Returns an imminent collision with an aircraft whose position has jumped. */
  private static Alert withGhost(Aircraft second) {
    Alert alert = alert(1, MissThreat.IMMINENT_COLLISION, false);
    return with(
        alert,
        Map.of(
            "first",
            new Aircraft("bb1", "GHOST", 38_000, false, DOUBT, null),
            "second",
            second,
            "occurrence",
            with(requireNonNull(alert.occurrence()), Map.of("flood", "spoofing-1"))));
  }

  private static Warning inKeepOut(boolean isOurKeepOut) {
    return with(
        SampleProximity.warning(1, isOurKeepOut, AlertState.CURRENT, AlertAlarm.UNACCEPTED),
        Map.of("keepOut", true, "strangers", isOurKeepOut, "aircraftCount", 1));
  }

  /** The aircraft with the track {@code 4b1801} reports a resolution advisory. */
  private void reportAdvisoryDuringAnAlert() {
    var attention = SampleStrips.attentionFor(StripViews.Concern.ADVISORY);
    var silent = with(attention.dangers().getFirst(), Map.of("isSilent", true));
    line.stripsNeedingAttention = with(attention, Map.of("dangers", List.of(silent)));
  }

  private static Message answered(Message message, AnswerWord word) {
    return SampleMessages.withAnswer(
        message, new MessagingViews.PartyAnswer("south", word, null, Samples.NOW));
  }

  private void warnOf(Alert alert, AnswerWord answer) {
    Message warning = Samples.message(60, "WARNING", "north", Samples.NOW, 6, "Traffic.");
    var life = with(alert.life(), Map.of("warned", Samples.NOW, "warning", warning.id()));
    line.alerts.add(with(alert, Map.of("life", life)));
    line.addMessage(answered(warning, answer));
  }

  private static Alert endedForTheLeader() {
    return between(SampleTraffic.alert(7, "PAST", "ACCEPTED"), OTHER.id(), OURS.id(), "f");
  }

  @Test
  void spoofedStrangersDoNotDisplaceOurEmergency() {
    line.alerts.add(withGhost(AIRLINER));
    line.stripsNeedingAttention = SampleStrips.attentionFor(StripViews.Concern.EMERGENCY);
    assertThat(text(worstCard())).contains("HAWK1");
  }

  @Test
  void ghostBesideOneOfOursDoesNotDisplaceTheCollisionCourseOfAnother() {
    line.alerts.addAll(
        List.of(withGhost(new Aircraft("4b1801", "HAWK1", 38_000, true)), collision(7)));
    assertThat(text(worstCard())).contains("Collision course: SWR12AB");
    assertThat(list()).contains("data-pin=\"advice\"");
  }

  @Test
  void airlinerInOurKeepOutPrecedesAnEscort() {
    line.alerts.add(SampleTraffic.alert(7, "CURRENT", "ACCEPTED"));
    line.proximityWarnings.add(inKeepOut(true));
    assertThat(text(worstCard())).contains("inside our keep-out");
  }

  @Test
  void ourAircraftInAKeepOutPrecedesAWidePassWhosePhraseStaysInView() {
    line.alerts.add(widePass());
    line.proximityWarnings.add(inKeepOut(false));
    assertThat(text(worstCard())).contains("Our DLH4YK is inside", "avoiding action");
  }

  @Test
  void keepOutKeepsItsOwnCardBelowACollisionCourse() {
    line.alerts.add(collision(7));
    line.proximityWarnings.add(inKeepOut(true));
    assertThat(text(worstCard())).contains("Collision course").doesNotContain("keep-out");
    assertThat(list()).containsPattern("\"unaccepted\"\\s+data-key=\"proximity:1");
  }

  @Test
  void intruderInOurAirspacePrecedesAWidePassOfStrangers() {
    line.alerts.add(with(widePass(), Map.of("second", AIRLINER)));
    line.proximityWarnings.add(areaWarning(1, 1));
    assertThat(text(worstCard())).contains("inside the airspace of our flight");
  }

  @Test
  void advisoryStaysInViewAfterItsAlertHasEnded() {
    reportAdvisoryDuringAnAlert();
    assertThat(list()).contains("data-pin=\"danger\"");
    assertThat(text(worstCard())).contains("HAWK1 reports a resolution advisory");
  }

  @Test
  void advisoryPrecedesTheClosePassOfItsAircraft() {
    reportAdvisoryDuringAnAlert();
    line.alerts.add(between(alert(7, MissThreat.CLOSE_PASS, false), "X1", "4b1801", ""));
    assertThat(text(list())).containsSubsequence("reports a resolution advisory", "Close pass");
  }

  @Test
  void warningForAnotherOfOurFlightsHasItsOwnCard() {
    line.alerts.add(collision(7));
    line.proximityWarnings.add(areaWarning(1, 1));
    assertThat(worstCard()).doesNotContain("proximity:1");
    assertThat(list()).containsPattern("\"unaccepted\"\\s+data-key=\"proximity:1");
  }

  @Test
  void silentAlertDoesNotMakeItsAreaWarningLookMinor() {
    line.alerts.add(alert(7, MissThreat.CLOSE_PASS, true));
    line.proximityWarnings.add(with(areaWarning(1, 1), Map.of("label", "SWR12AB")));
    assertThat(worstCard()).contains("class=\"item p2\"");
  }

  @Test
  void wilcoIsShownOnTheCardAndDoesNotSound() {
    warnOf(collision(7), AnswerWord.WILCO);
    var _ = screen.postForm("/act/todo/accept", "item=traffic:7");
    assertThat(worstCard()).contains("\"accepted\"", "WILCO").doesNotContain("refusal", "/warn");
  }

  @Test
  void refusedWarningAboutSilentStrangersIsNotCountedAway() {
    warnOf(
        with(alert(7, MissThreat.CLOSE_PASS, true), Map.of("second", AIRLINER)), AnswerWord.UNABLE);
    assertThat(list())
        .contains("will NOT comply")
        .containsPattern("\"unaccepted\"\\s+data-key=\"traffic:7");
  }

  @Test
  void newKeepOutDoesNotUnpinTheStopInEffect() {
    Message stop = Samples.message(61, "STOP", "south", Samples.NOW, 6, "Stop.");
    Message keepOut = Samples.message(62, "STOP", "south", Samples.NOW, 4, "Keep out.");
    var area =
        new KeepOutViews.KeepOutArea(
            KeepOutViews.KeepOutShape.CIRCLE,
            List.of(47_000_000_000L, 8_000_000_000L),
            9_260_000L,
            Samples.bandInFeet(0, 10_000),
            Samples.NOW,
            null,
            null,
            Sentence.of("keep-out.name"),
            KeepOutViews.KeepOutLabel.EMPTY);
    line.alerts.add(collision(7));
    line.addMessage(answered(stop, AnswerWord.WILCO));
    line.addMessage(
        with(keepOut, Map.of("understood", with(keepOut.understood(), Map.of("keepOut", area)))));
    assertThat(list())
        .containsSubsequence("alarm-banner\" data-state", keepOut.id(), stop.id() + "\" data-pin");
  }

  @Test
  void leaderIsNotClearWhileItsWingmanIsInAnAlert() {
    line.alerts.add(endedForTheLeader());
    assertThat(list()).contains(CLEAR);
    line.alerts.add(between(collision(8), "X1", "HAWK2", "f"));
    assertThat(text(list())).doesNotContain(CLEAR);
  }

  @Test
  void leaderIsNotClearWhileItsWingmanFollowsAnAdvisory() {
    line.alerts.add(endedForTheLeader());
    reportAdvisoryDuringAnAlert();
    assertThat(text(list())).doesNotContain(CLEAR);
  }

  @Test
  void anotherAircraftsAlertDoesNotWithholdClearOfTraffic() {
    line.alerts.add(SampleTraffic.alert(7, "PAST", "ACCEPTED"));
    line.alerts.add(between(collision(8), "X1", "HAWK2", ""));
    assertThat(list()).contains("SWR12AB, " + CLEAR).doesNotContain("HAWK2, " + CLEAR);
  }

  @Test
  void clearOfTrafficIsNotOfferedMinutesLater() {
    Alert ended = SampleTraffic.alert(7, "PAST", "ACCEPTED");
    line.alerts.add(with(ended, Map.of("last", ended.last().minusSeconds(300))));
    assertThat(list()).doesNotContain(CLEAR);
  }

  @Test
  void missWithoutAHeightClaimsNoVerticalDistance() {
    line.alerts.add(with(collision(7), Map.of("heights", AlertHeights.UNKNOWN)));
    assertThat(text(worstCard())).contains("0.1 NM / ? ft").doesNotContain("100 ft");
  }

  @Test
  void stripShowsTrafficInTheAirspaceOfItsFlight() {
    var intruder =
        with(areaWarning(1, 1).aircraft().getFirst(), Map.<String, Object>of("aircraft", AIRLINER));
    line.proximityWarnings.add(with(areaWarning(1, 1), Map.of("aircraft", List.of(intruder))));
    assertThat(strips()).contains("Airspace warning");
  }

  @Test
  void phraseStaysWhileTheRecordIsClosed() {
    var watching =
        new FakeLine() {
          @Override
          public AlertApi alerts() {
            return this;
          }

          @Override
          public TrafficApi traffic() {
            return this;
          }
        };
    watching.alerts.set(0, collision(7));
    watching.recordClosedReason = "The disk has failed.";
    assertThat(new ConsoleClient(watching).fetchHtml("/menu"))
        .containsSubsequence("data-pin=\"danger\"", "Collision course", "avoiding action");
  }

  @Test
  void collisionCourseIsPinnedOnPagesThatAreNoTabs() {
    line.alerts.add(collision(7));
    assertThat(List.of("/?at=14:00Z", "/nowhere", "/keep-out", "/keepouts", "/watch", "/paper"))
        .allMatch(path -> screen.bodyHtml(screen.getPage(path)).contains("data-pin=\"danger\""));
  }
}
