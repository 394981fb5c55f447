package hotline.console;

import static hotline.console.EncounterFixture.text;
import static hotline.console.EncounterFixture.with;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.CaseworkApi.WaitingItem;
import hotline.api.query.CaseworkApi.WaitingKind;
import hotline.api.query.CaseworkApi.WaitingStep;
import hotline.api.view.casefile.CaseViews;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that the pages of casework offer the steps that are possible, and no others. */
class CaseworkStepsTest {
  private static final String INCIDENT = "/incidents/I-KQWM";
  private final FakeLine line = new FakeLine();
  private final ConsoleClient screen = new ConsoleClient(line);

  private String summaryOf(Map<String, Object> changes) {
    line.incidents.set(0, with(SampleDisputes.incident(), changes));
    String page = screen.fetchHtml(INCIDENT);
    return text(page.substring(page.indexOf("id=\"incident-summary\""), page.indexOf("id=\"ih\"")));
  }

  private void await(int number, WaitingStep step) {
    line.casework.waitingItems.add(
        new WaitingItem(
            Samples.statementId(number),
            WaitingKind.INCIDENT,
            "south",
            "I-KQWM",
            "Text " + number,
            null,
            false,
            step));
  }

  @Test
  void closedIncidentOffersNoSignature() {
    assertThat(summaryOf(Map.of())).contains("Sign this text");
    assertThat(summaryOf(Map.of("closings", SampleDisputes.closings(true))))
        .contains("No lights were seen", "Reopen it")
        .doesNotContain("Sign this text");
  }

  @Test
  void closedIncidentOffersNoReportOfATask() {
    assertThat(screen.fetchHtml(INCIDENT)).contains("Report it as done");
    var _ = summaryOf(Map.of("closings", SampleDisputes.closings(true)));
    assertThat(screen.fetchHtml(INCIDENT))
        .contains("Send the tower")
        .doesNotContain("Report it as done");
  }

  @Test
  void closedCaseOffersNoSignature() {
    line.cases.replaceAll(each -> with(each, Map.of("closings", SampleDisputes.closings(true))));
    assertThat(text(screen.fetchHtml("/group/W-TRBD")))
        .contains("Drones next time")
        .doesNotContain("Sign this text");
  }

  @Test
  void findingThatAThirdPartyHasNotSignedIsNotAgreed() {
    line.parties.add(Samples.partyInForce("east", false));
    var signed = SampleDisputes.incident().findings().getFirst().signatures();
    var finding =
        with(
            SampleDisputes.motion(215, "FINDING", "north", "Too near.", "OPEN", signed),
            Map.of("needed", List.of("north", "south", "east")));
    assertThat(
            summaryOf(
                Map.of(
                    "findings", List.of(finding),
                    "agreed", List.of(),
                    "differing", List.of(),
                    "exhibits", List.of(),
                    "dues", List.of(),
                    "closings", new CaseViews.Closings(false, List.of(), List.of()))))
        .containsSubsequence("Wait for", "No fact or finding is signed by all", "Too near.", "East")
        .doesNotContainIgnoringCase("joint finding");
  }

  @Test
  void dissentAndVetoAreListedAsDisputed() {
    assertThat(summaryOf(Map.of()))
        .containsSubsequence("Our next step", "Disputed", "held its heading", "left its corridor");
  }

  @Test
  void itemLeadsToTheTextThatAwaitsOurSignature() {
    await(212, WaitingStep.FACT);
    String anchor = "m-" + Samples.statementId(212);
    assertThat(screen.fetchHtml("/menu")).contains(INCIDENT + "#" + anchor);
    assertThat(screen.fetchHtml(INCIDENT)).contains("id=\"" + anchor + "\"");
  }

  @Test
  void agreedTextsDoNotPushAVetoOffTheList() {
    for (int number = 1; number <= 5; number++) {
      await(number, WaitingStep.AGREED);
    }
    await(6, WaitingStep.VETOED);
    assertThat(text(screen.fetchHtml("/menu"))).contains("has vetoed our text");
  }
}
