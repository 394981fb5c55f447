package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.DisclosureCheck;
import hotline.testkit.GateTest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the content and the forms of the pages for incidents, cases, breaches and third parties.
 */
@GateTest
class DisputePagesTest {
  private static final String EXHIBIT_ID = Samples.statementId(230);

  private final FakeLine line = new FakeLine();
  private final ConsoleClient screen = new ConsoleClient(line);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/incidents",
        "/incidents/I-KQWM",
        "/group",
        "/group/W-TRBD",
        "/breaches",
        "/traffic",
        "/third"
      })
  void everyPageIsSelfContained(String address) {
    screen.assertSelfContained(address);
    assertThat(screen.fetchHtml(address)).contains("name=\"do\" value=\"STOP\"");
  }

  @Test
  void trafficPageShowsTracksAlertsAndFeedProblems() {
    assertThat(screen.fetchHtml("/traffic?show=ours")).contains("38000 ft", "38600 ft", "4b1805");
    assertThat(screen.fetchHtml("/traffic"))
        .contains("SWR12AB", "FL380", "predicted")
        .contains("This machine has no network interface eth7.", "3 malformed", "lost");
  }

  @Test
  void nonconformingFlightCanBeReportedWithOneButton() {
    assertThat(screen.fetchHtml("/traffic"))
        .contains("outside by 1.21 NM, 300 ft")
        .contains("/act/notices/" + Samples.entityId(412) + "/state", "value=\"NONCONFORMING\"");
    assertThat(screen.fetchHtml("/notices/" + Samples.entityId(412)))
        .contains("outside by 1.21 NM, 300 ft", "name=\"squawk\"", "value=\"1054\"");
  }

  @Test
  void accountsAreShownInOrderAndMissingAccountIsExplained() {
    String page = screen.fetchHtml("/incidents/I-KQWM");
    assertThat(page)
        .containsSubsequence(
            "Timeline", "Account by", "We ask for a turn rule", "Our aircraft held its heading.");
    CaseViews.Incident original = SampleDisputes.incident();
    line.incidents.set(
        0,
        new CaseViews.Incident(
            original.reference(),
            original.by(),
            original.title(),
            original.from(),
            original.to(),
            null,
            null,
            List.of(new CaseViews.Account("north", true, null, null)),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            new CaseViews.Closings(false, List.of(), List.of())));
    assertThat(screen.fetchHtml("/incidents/I-KQWM"))
        .contains("This party has given no account. That is not an admission.", "not given");
  }

  @Test
  void falseDisclosureIsHighlighted() {
    String page = screen.fetchHtml("/incidents/I-KQWM");
    assertThat(page)
        .contains("Checked: this matches what the party signed at the time.")
        .contains(
            "FALSE: this is not what the party signed at the time.",
            "The opened leaf is not under the committed root.");
    int row = page.indexOf("<tr class=\"p2\" id=\"e-" + Samples.statementId(233));
    assertThat(row).isPositive();
    assertThat(page.substring(row, page.indexOf("</tr>", row))).contains("FALSE: this");
    line.incidents.set(
        0,
        new IncidentCopier(SampleDisputes.incident())
            .withExhibits(
                List.of(withUnverifiedDisclosure(SampleDisputes.incident().exhibits().get(3)))));
    assertThat(screen.fetchHtml("/incidents/I-KQWM"))
        .contains("Not verified: ", "this node cannot check it.")
        .doesNotContain("FALSE: this", "Checked: this");
  }

  private static CaseViews.Exhibit withUnverifiedDisclosure(CaseViews.Exhibit original) {
    return new CaseViews.Exhibit(
        original.by(),
        original.sort(),
        original.what(),
        original.from(),
        original.to(),
        null,
        null,
        original.sealedAt(),
        DisclosureCheck.UNKNOWN,
        null,
        null,
        original.state(),
        original.views(),
        original.mayAssess());
  }

  /** Builds a copy of an incident with different exhibits. */
  private record IncidentCopier(CaseViews.Incident original) {
    CaseViews.Incident withExhibits(List<CaseViews.Exhibit> newExhibits) {
      return new CaseViews.Incident(
          original.reference(),
          original.by(),
          original.title(),
          original.from(),
          original.to(),
          original.place(),
          original.band(),
          original.accounts(),
          newExhibits,
          original.agreed(),
          original.differing(),
          original.findings(),
          original.dues(),
          original.refers(),
          original.closings());
    }
  }

  @Test
  void eachPartysAssessmentIsShown() {
    assertThat(screen.fetchHtml("/incidents/I-KQWM"))
        .contains(
            "<b>accepts</b>",
            "time base 7 s off",
            "<b>has no firm information</b>",
            "<b>cannot verify</b>",
            "has given no view",
            "narrowed by its own party");
  }

  @Test
  void vetoedMotionRemainsVisibleWithItsReason() {
    for (String page : List.of("/incidents/I-KQWM", "/group/W-TRBD")) {
      assertThat(screen.fetchHtml(page))
          .contains("Ended by a veto", "the word “corridor”", "Agreed: signed by all");
    }
    assertThat(screen.fetchHtml("/incidents/I-KQWM")).contains("Dissents: ");
  }

  @Test
  void workingGroupPagesAreMarkedAsSeparateFromTheSafetyLine() {
    for (String page : List.of("/group", "/group/W-TRBD")) {
      assertThat(screen.fetchHtml(page))
          .contains("<main class=\"apart\" id=\"main\">", "not the safety line.");
    }
    assertThat(screen.fetchHtml("/")).doesNotContain("<main class=\"apart\"");
    String original = screen.fetchHtml("/group/W-TRBD");
    assertThat(original.indexOf("id=\"ca\">Agreed"))
        .isBetween(0, original.indexOf("id=\"cd\">Not agreed"));
  }

  @Test
  void statisticsShowEachCountWithItsDenominator() {
    assertThat(screen.fetchHtml("/breaches"))
        .contains(
            "6 of 41",
            "1 in 17 flights",
            "1 disputed",
            "4 of 340",
            "the same at every node",
            "no answer");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /act/incidents/I-KQWM/account|words=ours|Account[incident=I-KQWM, words=ours]
          /act/incidents/I-KQWM/attach|item=aa|Attach[incident=I-KQWM, item=aa]
          /act/items/aa/assess|word=DISPUTES&reason=why|Assess[item=aa, word=DISPUTES, reason=why]
          /act/claims|incident=I-KQWM&words=w&from=a&to=b&position=&narrows=cc|Claim[incident=I-KQWM, words=w, from=a, to=b, position=null, narrows=cc]
          /act/claims|words=w&from=a&to=b|Claim[incident=null, words=w, from=a, to=b, position=null, narrows=null]
          /act/evidence|incident=I-KQWM&sort=FILE&title=t&sha256=ab cd&bytes=7&from=&to=|Seal[sort=FILE, title=t, sha256=abcd, bytes=7, from=null, to=null, incident=I-KQWM]
          /act/evidence|sort=FILE&title=t&sha256=ab&bytes=7|Seal[sort=FILE, title=t, sha256=ab, bytes=7, from=null, to=null, incident=null]
          /act/incidents/I-KQWM/disclosures|notice=N-0412&version=3&item=0|Disclose[incident=I-KQWM, notice=N-0412, version=3, item=0, evidence=null]
          /act/incidents/I-KQWM/disclosures|evidence=aa|Disclose[incident=I-KQWM, notice=null, version=null, item=null, evidence=aa]
          /act/incidents/I-KQWM/facts|words=w&refers=a, b|Fact[file=I-KQWM, words=w, refers=[a, b]]
          /act/incidents/I-KQWM/findings|words=w|Finding[incident=I-KQWM, words=w, refers=[]]
          /act/items/aa/agree|dissent=no|Agree[item=aa, dissent=no, seat=null]
          /act/items/aa/veto|scope=s&reason=r|Veto[item=aa, scope=s, reason=r, seat=null]
          /act/items/aa/retract|reason=r|Retract[item=aa, reason=r]
          /act/incidents/I-KQWM/dues|party=south&words=w&due=d|Due[file=I-KQWM, party=south, words=w, due=d]
          /act/dues/aa/done|words=w|Done[due=aa, words=w]
          /act/cases|title=t&agenda=x&refers=&seat=head|Open[title=t, agenda=[x], refers=[], seat=head]
          /act/cases/W-TRBD/positions|item=2&words=w&seat=head|Position[file=W-TRBD, item=2, words=w, seat=head]
          /act/cases/W-TRBD/proposals|words=w&narrows=aa&terms=&seat=head|Propose[file=W-TRBD, words=w, narrows=aa, terms=null, seat=head]
          /act/cases/W-TRBD/minutes|words=w&next=n&seat=head|Minutes[file=W-TRBD, words=w, next=n, seat=head]
          /act/items/aa/agree|seat=head|Agree[item=aa, dissent=null, seat=head]
          /act/items/aa/veto|scope=s&reason=r&seat=head|Veto[item=aa, scope=s, reason=r, seat=head]
          /act/breaches/aa/answer|word=NEEDS_TIME&until=u&text=|Answer[breach=aa, word=NEEDS_TIME, until=u, text=null]
          /act/breaches/aa/follow-up|step=WITHDRAWN&words=w|FollowUp[breach=aa, step=WITHDRAWN, words=w]
          /act/third-parties/{name}/reach|name=centre&can=no&words=w|Reach[name=centre, can=false, words=w]
          /act/relays|notice=S-0287&to=centre&state=HANDED_ON&words=|Relay[message=null, notice=S-0287, to=centre, state=HANDED_ON, words=]
          /act/messages/aa/hand-off|file=&words=w|HandOff[message=aa, file=null, words=w]
          """)
  void everyFormSubmitsItsRequest(String action, String fields, String call) {
    assertThat(screen.postForm(action, fields).status()).isEqualTo(303);
    assertThat(line.receivedRequests.getLast()).isEqualTo(call);
  }

  @Test
  void incidentAndBreachFormsSubmitTypedValues() {
    screen.postForm(
        "/act/incidents", "title=t&from=a&to=b&position=p&words=w&refers=N-0412 S-0287");
    assertThat(line.receivedRequests.getLast())
        .isEqualTo(
            "Open[title=t, from=a, to=b, position=p, floor=null, ceiling=null,"
                + " words=w, refers=[N-0412, S-0287]]");
    screen.postForm("/act/breaches", "party=south&clause=4&from=a&to=b&zone=&words=w");
    assertThat(line.receivedRequests.getLast())
        .isEqualTo(
            "Claim[party=south, clause=4, notice=null, track=null, from=a, to=b,"
                + " position=null, floor=null, ceiling=null, zone=null, words=w]");
  }

  @Test
  void clauseOptionsShowNumberAndNames() {
    assertThat(screen.fetchHtml("/breaches"))
        .contains(
            "<option value=\"7\">7 Separation, Buffers, Heights of different datums</option>",
            "<option value=\"15\">15 Reply within</option>");
  }

  @Test
  void incidentCanBeClosedAndCaseReopenedThroughForms() {
    assertThat(screen.fetchHtml("/incidents/I-KQWM"))
        .contains("Closed so far by: ", "All is said.", "Close the file for our party")
        .doesNotContain("Closed: every party");
    screen.postForm("/act/incidents/I-KQWM/close", "words=so be it");
    screen.postForm("/act/cases/W-TRBD/reopen", "words=the tape&seat=chair");
    assertThat(line.receivedRequests)
        .containsExactly(
            "Close[file=I-KQWM, words=so be it, seat=null]",
            "Reopen[file=W-TRBD, words=the tape, seat=chair]");
    assertThat(screen.fetchHtml("/incidents")).contains("1 overdue");
  }

  @Test
  void seatsAreChosenFromTheTerms() {
    assertThat(screen.fetchHtml("/group/W-TRBD"))
        .contains("<option value=\"chair\">chair</option>", "<option value=\"scribe\">")
        .doesNotContain("<option value=\"envoy\">");
  }

  @Test
  void sealedFileCanBeUploadedThroughForm() {
    assertThat(screen.fetchHtml("/incidents/I-KQWM"))
        .contains("enctype=\"multipart/form-data\"", "type=\"file\" name=\"file\" required");
    assertThat(screen.uploadFile("/act/evidence/bytes", new byte[3]).status()).isEqualTo(303);
    assertThat(line.receivedRequests).containsExactly("KeepSealed 3");
    assertThat(screen.bodyHtml(screen.postForm("/act/evidence/bytes", "form=bytes")))
        .contains("Choose a file.");
  }

  @Test
  void seatIsRememberedOnlyAfterASuccessfulRequest() {
    assertThat(screen.postForm("/act/items/aa/agree", "seat= head ").keep())
        .containsEntry("seat", "head");
    line.forcedRefusal = Reply.refused("seat-unknown", "There is no such seat.");
    assertThat(screen.postForm("/act/items/aa/agree", "seat=x").keep()).isEmpty();
  }

  @Test
  void onlyTheRefusedFormIsRedisplayedExpandedWithItsInput() {
    line.forcedRefusal = Reply.refused("reason-missing", "A dispute has a reason: give one.");
    String page =
        screen.bodyText(
            screen.postForm(
                "/act/items/" + EXHIBIT_ID + "/assess",
                "page=/incidents/I-KQWM&form=/act/items/"
                    + EXHIBIT_ID
                    + "/assess&word=DISPUTES&reason=half a reason"));
    assertThat(page).contains("A dispute has a reason: give one.", "reason-missing");
    assertThat(ConsoleClient.countOccurrences(page, "<details open ")).isEqualTo(1);
    assertThat(ConsoleClient.countOccurrences(page, "value=\"half a reason\"")).isEqualTo(1);
    assertThat(ConsoleClient.countOccurrences(page, "value=\"DISPUTES\" required checked"))
        .isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({
    "/act/evidence,sort=FILE&bytes=many,length-malformed",
    "/act/incidents/I-KQWM/disclosures,item=-1,number-malformed",
    "/act/incidents/I-KQWM/disclosures,version=99999999999&item=0,number-malformed",
    "/act/cases/W-TRBD/positions,item=first,number-malformed",
    "/act/breaches,clause=four,number-malformed"
  })
  void invalidNumberIsRefusedWithoutCallingTheNode(String action, String fields, String code) {
    assertThat(screen.bodyText(screen.postForm(action, fields))).contains(code);
    assertThat(line.receivedRequests).isEmpty();
  }

  @Test
  void bundleIsDownloadedOrItsRefusalIsExplained() {
    assertThat(screen.getPage("/incidents/I-KQWM/bundle").mediaType()).isEqualTo("application/zip");
    assertThat(screen.getPage("/incidents/I-XXXX/bundle").status()).isEqualTo(404);
    line.refuseBundleExport = true;
    assertThat(screen.getPage("/incidents/I-KQWM/bundle").status()).isEqualTo(409);
    assertThat(screen.fetchHtml("/incidents/I-KQWM/bundle"))
        .contains("A sealed thing is not kept here.", "Close approach near the Alpine zone");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/incidents/I-XXXX",
        "/group/W-XXXX",
        "/incidents/I-KQWM/other",
        "/group/W-TRBD/bundle",
        "/third/centre"
      })
  void unknownPathReturns404(String address) {
    assertThat(screen.getPage(address).status()).isEqualTo(404);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/act/incidents/I-KQWM/other",
        "/act/incidents/other",
        "/act/cases/W-TRBD/other",
        "/act/breaches/aa/other",
        "/act/third/other"
      })
  void unknownFormActionIsRefused(String action) {
    assertThat(screen.postForm(action, "words=w").status()).isEqualTo(422);
    assertThat(line.receivedRequests).isEmpty();
  }

  @Test
  void untrustedTextIsEscaped() {
    String untrusted = "</textarea></script><img src=x onerror=alert(1)>\u202e\u0000";
    line.incidents.set(0, SampleDisputes.incident(untrusted, untrusted));
    line.cases.set(0, SampleCases.workingGroupCase(untrusted, untrusted));
    line.breaches.add(SampleDisputes.breach(250, "north", untrusted));
    line.unattachedExhibits.add(
        SampleDisputes.exhibit(251, "north", "CLAIM", untrusted, "DISPUTES", untrusted));
    line.thirdParties.addAll(SampleCases.thirdParties(untrusted));
    line.relays.addAll(SampleCases.relays(untrusted));
    for (String address :
        List.of(
            "/incidents", "/incidents/I-KQWM", "/group", "/group/W-TRBD", "/breaches", "/third")) {
      assertThat(screen.fetchHtml(address))
          .as(address)
          .doesNotContain("<img", "</textarea></script>", "\u202e", "\u0000");
    }
  }
}
