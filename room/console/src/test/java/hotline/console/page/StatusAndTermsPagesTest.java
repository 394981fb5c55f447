package hotline.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.view.LineAction;
import hotline.api.view.Permissions;
import hotline.api.view.Views;
import hotline.console.ConsoleClient;
import hotline.console.FakeLine;
import hotline.console.SampleChannel;
import hotline.console.SampleMessages;
import hotline.console.Samples;
import hotline.testkit.GateTest;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the pages for partial suspensions, offers and counter-offers, and changes of terms. */
@GateTest
class StatusAndTermsPagesTest {
  private final FakeLine line = new FakeLine();
  private final ConsoleClient screen = new ConsoleClient(line);

  @BeforeEach
  void addSuspensionAndOffers() {
    line.addOffer(Samples.offer());
    line.addOffer(SampleChannel.counterOffer("South restores the Alpine zone first."));
    line.channelWords.addAll(SampleChannel.zoneSuspensionAndRestoration("No patrols for now."));
    line.contradictions.add(SampleChannel.contradiction("No flights at all."));
    line.reconciliation = SampleChannel.reconciliation();
    line.endedTerms.add(SampleChannel.vetoedTerms("Too thin."));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/status", "/terms", "/status?at=14:02Z", "/terms?at=14:02Z"})
  void everyPageIsSelfContained(String address) {
    screen.assertSelfContained(address);
  }

  @Test
  void partialStatusIsShownOnlyUnderItsParty() {
    String page = screen.fetchHtml("/status");
    String south = page.substring(page.indexOf("id=\"p-south\""));
    assertThat(page.substring(page.indexOf("id=\"p-north\""), page.indexOf("id=\"p-south\"")))
        .doesNotContain("No patrols for now.");
    assertThat(south)
        .contains("No patrols for now.", "z-alps", "not yet in effect", "Back in the evening.")
        .contains("every day ", "22:00-06:00 UTC", "FL280 to FL400");
  }

  @Test
  void statusPageListsWhatTheNodeRefuses() {
    assertThat(screen.fetchHtml("/status")).contains("may not keep clear of your flights");
    line.permissions.grants.put(LineAction.DECLARE, Permissions.Grant.NO);
    assertThat(screen.fetchHtml("/status").split("id=\"mn\"", 2)[1])
        .containsSubsequence(
            "STOP", "Yes", "texts", "Yes", "new and amended flights", "No: telephone");
  }

  @Test
  void everyPageSaysThatAStopDoesNotReachAPartyThatHasLeft() {
    line.permissions.departed.add("east");
    assertThat(screen.fetchHtml("/flights"))
        .containsSubsequence("East has left", "STOP does not reach it");
  }

  @Test
  void contradictionShowsBothStatusTexts() {
    assertThat(screen.fetchHtml("/status"))
        .contains(
            "South has contradicted an earlier status",
            "All flights are welcome.",
            "No flights at all.");
  }

  @Test
  void excludedFlightsAreListedWithTheReason() {
    assertThat(screen.fetchHtml("/status")).doesNotContain("Flights affected", "Allowed again");
    line.outsideNotices = SampleChannel.outsideNotices("suspended: <zone> east");
    assertThat(screen.fetchHtml("/status"))
        .contains(
            "Flights affected: 4", "N-2A3B4", "flying · running", "suspended: &lt;zone&gt; east")
        .contains("Allowed again", "N-9Z8Y7");
    assertThat(screen.fetchHtml("/status?at=14:02Z")).contains("N-2A3B4");
    screen.assertSelfContained("/status");
  }

  @Test
  void openOfferIsShownOnEveryPage() {
    assertThat(screen.fetchHtml("/terms")).contains("South offers to restore the line");
    assertThat(new ConsoleClient(new FakeLine()).fetchHtml("/terms"))
        .doesNotContain("South offers to restore the line");
  }

  /** A form's action URL has no page, so refreshing it would give a 404. */
  @Test
  void refusedFormRefreshesFromItsOriginalPage() {
    line.addMessage(SampleMessages.incomingStop());
    line.forcedRefusal = Reply.refused("stale", "Again.");
    assertThat(
            screen.bodyHtml(
                screen.postForm("/act/status", "page=/status&state=SUSPENDED&do=confirm")))
        .contains("data-page=\"/status\"")
        .doesNotContain("http-equiv");
    String message = "/messages/" + Samples.statementId(94);
    assertThat(screen.bodyHtml(screen.postForm("/act" + message + "/accept", "post=ops")))
        .contains("data-page=\"" + message + "\"", "content=\"20;url=" + message + "\"");
    assertThat(screen.fetchHtml("/status")).doesNotContain("data-page=\"/");
  }

  @Test
  void entriesDuringASuspensionAreListed() {
    assertThat(screen.fetchHtml("/status"))
        .contains(
            "Suspended by South from entry 38 to entry 46: the whole line", "3 more in the record.")
        .contains("href=\"/record?from=38\"");
  }

  @Test
  void counterOffersAreShownAndCanBeSubmitted() {
    String page = screen.fetchHtml("/status");
    assertThat(page)
        .contains("Offer by South", "Counter-offer by South", "we read it")
        .contains(
            "the offer by South", "name=\"counters\" value=\"" + Samples.statementId(97) + "\"");
    screen.postForm(
        "/act/offers",
        "form=counter-x&counters=cc&words=w&lapses=60&scope-zone=z-alps&scope-category=");
    assertThat(line.receivedRequests.getLast())
        .isEqualTo(
            "Offer[condition=null, words=w, lapsesInSeconds=3600, counters=cc,"
                + " scope=Scope[zone=z-alps, category=null]]");
    String refused =
        screen.bodyText(
            screen.postForm(
                "/act/offers",
                "page=/status&form=counter-" + Samples.statementId(97) + "&words=half&lapses=x"));
    assertThat(ConsoleClient.countOccurrences(refused, "half</textarea>")).isEqualTo(1);
  }

  @Test
  void conditionRuleCanSpecifyHoursAndHeights() {
    screen.postForm(
        "/act/status",
        "state=SUSPENDED&words=w&do=confirm&category2=transit&times2=22:00-06:00&floor2=FL280&ceiling2=FL400"
            + "&scope-category=patrol");
    assertThat(line.receivedRequests.getLast())
        .isEqualTo(
            "State[state=SUSPENDED, effective=null, condition=Condition[words=,"
                + " rules=[Rule[category=transit, zone=null, times=22:00-06:00, floor=FL280,"
                + " ceiling=FL400]]], words=w, scope=Scope[zone=null, category=patrol],"
                + " after=null]");
  }

  @Test
  void termsAreProposedFromAFile() {
    assertThat(screen.fetchHtml("/terms"))
        .contains("action=\"/act/terms\"", "enctype=\"multipart/form-data\"");
    assertThat(screen.fetchHtml("/terms?at=14:02Z")).doesNotContain("/act/terms");
    assertThat(screen.uploadFile("/act/terms", new byte[5]).status()).isEqualTo(303);
    assertThat(line.receivedRequests).containsExactly("Propose 5");
    assertThat(screen.bodyHtml(screen.postForm("/act/terms", "form=propose")))
        .contains("Choose a file.");
  }

  @Test
  void termsPageShowsChangesAndRefusedProposals() {
    String page = screen.fetchHtml("/terms");
    assertThat(page)
        .contains("Terms 8, proposed by South", "2 clauses change.")
        .contains("<del>3,000</del>", "<ins>2,500</ins>", ">none</dd>")
        .contains("Tue 1 Dec ", "Sign by")
        .contains("Terms 9 ", "the height margin", "Too thin.");
    assertThat(page).doesNotContain("Withdraw terms");
    screen.postForm("/act/terms/abc/refuse", "scope=the margin&reason=too thin");
    assertThat(line.receivedRequests.getLast())
        .isEqualTo("Decide[hash=abc, verb=REFUSE, reason=too thin, scope=the margin]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      nullValues = "-",
      textBlock =
          """
          a b c|a b c|a b c|a b c
          a b c|a x c|a <del>b</del> c|a <ins>x</ins> c
          a b|a b c d|a b|a b <ins>c d</ins>
          a b c|c|<del>a b</del> c|c
          a <b>|a|a <del>&lt;b&gt;</del>|a
          """)
  void diffMarksOnlyChangedWords(
      String before, String after, String expectedBefore, String expectedAfter) {
    WordDiff diff = WordDiff.of(before, after);
    assertThat(renderMarkup(diff.before())).isEqualTo(expectedBefore);
    assertThat(renderMarkup(diff.after())).isEqualTo(expectedAfter);
  }

  @Test
  void diffHandlesExtendedListsNewClausesAndVeryLongTexts() {
    assertThat(renderMarkup(WordDiff.of("transit, relief", "transit, relief, survey").after()))
        .isEqualTo("transit, relief, <ins>survey</ins>");
    assertThat(renderMarkup(WordDiff.of("", "all new").after())).isEqualTo("<ins>all new</ins>");
    String longest = "word ".repeat(5_000);
    assertThat(renderMarkup(WordDiff.of(longest, longest + "end").after())).startsWith("<ins>word");
  }

  private static String renderMarkup(Html html) {
    StringBuilder out = new StringBuilder();
    html.appendTo(out);
    return out.toString().strip();
  }

  @Test
  void noticeIsReleasedToSelectedThirdParties() {
    assertThat(screen.fetchHtml("/notices/new"))
        .contains("value=\"redcross\"")
        .doesNotContainPattern("type=\"checkbox\"[^>]* checked");
    screen.postForm("/act/notices", "category=patrol&release=centre&release=redcross");
    assertThat(line.receivedRequests.getLast())
        .endsWith(
            "release=[centre, redcross], version=null, enteredLater=false, route=null, members=null,"
                + " broad=null, privateVolumes=null,"
                + " continuation=null, meets=null]");
    assertThat(screen.fetchHtml("/notices/N-0412")).contains("May be passed on to</dt> <dd>nobody");
  }

  @Test
  void untrustedTextIsEscaped() {
    String untrusted = "</textarea></script><img src=x onerror=alert(1)>\u202e\u0000";
    line.channelWords.addAll(SampleChannel.zoneSuspensionAndRestoration(untrusted));
    line.contradictions.add(SampleChannel.contradiction(untrusted));
    line.endedTerms.add(SampleChannel.vetoedTerms(untrusted));
    line.addOffer(SampleChannel.counterOffer(untrusted));
    line.channelWords.add(
        SampleChannel.partyStatus(
            7, "north", new Views.Scope(untrusted, untrusted), "SUSPENDED", true, untrusted));
    for (String address : List.of("/status", "/terms", "/status?at=14:02Z")) {
      assertThat(screen.fetchHtml(address))
          .as(address)
          .doesNotContain("<img", "</textarea></script>", "\u202e", "\u0000");
    }
  }

  @Test
  void termsPageWarnsOfSmallerMinimaAtAllHeights() {
    assertThat(screen.fetchHtml("/terms")).contains("Alpine zone", "apply at all heights");
  }

  @Test
  void termsPageShowsWhoMustUpgradeUntilNewRulesCanBeProposed() {
    assertThat(screen.fetchHtml("/terms"))
        .contains("Rules of the line")
        .doesNotContain("/act/rules");
    line.rules = SampleChannel.rulesVersions(1, "First install it at: south.");
    assertThat(screen.fetchHtml("/terms"))
        .contains("First install it at: south.", "up to rules 1", "Notices lie &lt;wrongly&gt;.")
        .doesNotContain("/act/rules");
    line.rules = SampleChannel.rulesVersions(2, "One party proposes them.");
    assertThat(screen.fetchHtml("/terms"))
        .contains("action=\"/act/rules/propose\"", "Sign and propose rules 2");
    screen.assertSelfContained("/terms");
  }
}
