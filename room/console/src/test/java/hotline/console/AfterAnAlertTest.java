package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.AnswerWord;
import hotline.api.view.MessagingViews.Message;
import hotline.api.view.MessagingViews.PartyAnswer;
import hotline.api.view.StripViews;
import hotline.api.view.traffic.AlertAlarm;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.PositionViews;
import hotline.api.view.traffic.TrafficViews.Aircraft;
import hotline.api.view.traffic.TrafficViews.Alert;
import hotline.api.view.traffic.TrafficViews.ContactLoss;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the list and the strips when an alert has ended, or an aircraft is not seen. */
class AfterAnAlertTest extends EncounterFixture {
  private static final ContactLoss LOSS = new ContactLoss(List.of("3c6444"), "tower", Samples.NOW);

  private static Alert ended() {
    return SampleTraffic.alert(7, "PAST", "UNACCEPTED");
  }

  private static Alert lost() {
    return with(ended(), Map.of("number", 8L, "contactLost", LOSS));
  }

  private static Alert lostBetweenStrangers() {
    return with(lost(), Map.of("second", new Aircraft("aa1", "DLH1", 38_000, false)));
  }

  /** Returns the text of the strip of the aircraft that has a track. */
  private String ourStrip() {
    String all = strips();
    int start = all.indexOf("HAWK5");
    int next = all.indexOf("HAWK1", start);
    return all.substring(start, next < 0 ? all.length() : next);
  }

  @Test
  void endedAlertIsNoDangerAndOffersNeitherManoeuvreNorWarning() {
    line.alerts.add(ended());
    assertThat(list())
        .contains("has ended", "Came within")
        .doesNotContain("data-pin=\"danger\"", "avoiding action", "/warn");
    assertThat(ourStrip()).contains("Airborne");
  }

  @Test
  void lostContactDoesNotStateAMissThatNobodySaw() {
    line.alerts.add(lost());
    assertThat(text(worstCard())).contains("not seen to end").doesNotContain("Came within");
  }

  @Test
  void lostStrangerDoesNotDisplaceOurLostAircraft() {
    line.alerts.add(lostBetweenStrangers());
    line.stripsNeedingAttention = SampleStrips.attentionFor(StripViews.Concern.LOSS);
    assertThat(text(worstCard())).contains("HAWK1");
  }

  @Test
  void lostStrangerDoesNotDisplaceOurAircraftThatIsTooClose() {
    line.alerts.add(lostBetweenStrangers());
    line.alerts.add(SampleTraffic.alert(7, "CURRENT", "UNACCEPTED"));
    assertThat(text(worstCard())).contains("too close now");
  }

  @Test
  void refusalThatArrivesAfterTheEndSounds() {
    Message warning = Samples.message(60, "WARNING", "north", Samples.NOW, 6, "Traffic.");
    var life = with(ended().life(), Map.of("warned", Samples.NOW, "warning", warning.id()));
    line.alerts.add(with(ended(), Map.of("life", life)));
    line.addMessage(
        SampleMessages.withAnswer(
            warning, new PartyAnswer("south", AnswerWord.UNABLE, null, Samples.NOW)));
    assertThat(list()).containsPattern("\"unaccepted\"\\s+data-key=\"[^\"]*" + warning.id());
  }

  @Test
  void pilotIsNotClearOnceTheOtherTrackHasGone() {
    line.alerts.add(ended());
    line.tracks = List.of(OURS);
    assertThat(list()).doesNotContain(CLEAR);
  }

  @Test
  void pilotWhoHasLandedIsNotCalled() {
    line.alerts.add(ended());
    line.tracks = List.of(with(OURS, Map.of("onGround", true)), OTHER);
    assertThat(list()).doesNotContain(CLEAR);
  }

  @Test
  void twoEndedAlertsMakeOneCall() {
    line.alerts.addAll(List.of(ended(), with(ended(), Map.of("number", 8L))));
    assertThat(list()).containsOnlyOnce(CLEAR);
  }

  @Test
  void stripShowsThatTheOtherAircraftHasVanished() {
    line.alerts.add(lost());
    assertThat(ourStrip()).contains("Nearby traffic not seen");
  }

  @Test
  void stripShowsThatAnIntruderHasVanishedInItsAirspace() {
    var area = SampleProximity.warning(1, true, AlertState.PAST, AlertAlarm.UNACCEPTED);
    line.proximityWarnings.add(with(area, Map.of("contactLost", LOSS)));
    assertThat(ourStrip()).contains("Nearby traffic not seen");
  }

  @Test
  void stripForgetsAnIntruderThatHasLeft() {
    line.proximityWarnings.add(
        SampleProximity.warning(1, true, AlertState.PAST, AlertAlarm.UNACCEPTED));
    assertThat(ourStrip()).contains("Airborne");
  }

  @Test
  void stripShowsAReportedAircraftInItsAirspace() {
    var intrusion =
        new PositionViews.ReportedAlert(
            "1.1",
            AlertState.CURRENT,
            "south",
            Samples.entityId(287),
            "S-0287",
            null,
            "HAWK",
            Samples.NOW,
            Samples.NOW,
            null,
            null,
            null,
            null,
            null,
            null,
            null);
    line.sharedTraffic =
        new PositionViews.SharedTraffic(
            Samples.NOW, List.of(), List.of(), List.of(intrusion), null, 0);
    assertThat(ourStrip()).contains("Airspace warning");
  }

  @Test
  void airborneStripWithoutATrackDoesNotLookNormal() {
    line.tracks = List.of(OTHER);
    assertThat(ourStrip()).contains("No recent position");
  }

  @Test
  void foldedStripsStillNameAnEmergency() {
    line.stripsNeedingAttention = SampleStrips.attentionFor(StripViews.Concern.EMERGENCY);
    var _ = strips();
    String page = screen.fetchHtml("/");
    int start = page.indexOf("id=\"strip-counts\"");
    assertThat(page.substring(start, page.indexOf("</summary>", start))).contains("Emergency");
  }
}
