package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.Cli.singleArgument;
import static hotline.cli.TwoPartyLine.runForJson;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.WaitUntilState;
import hotline.testkit.GateTest;
import hotline.testkit.InBrowser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests two officers' browsers end to end, each connected to the real node of one party. */
@InBrowser
class TwoBrowsersTest {
  private static final String UNHELPFUL_ADVICE_TEXT = "does not help";
  private static final String NO_HISTORY_TEXT = "No tracks or alerts are kept";

  @TempDir Path temp;
  private TwoPartyLine line;
  private Playwright playwright;
  private Browser browser;
  private OfficerBrowser north;
  private OfficerBrowser south;

  @BeforeEach
  void setUp() throws Exception {
    line = new TwoPartyLine(temp).startBothNodes().agreeOnFirstTerms();
    runSuccessfully("watch take duty Ivanova --data", line.northData);
    runSuccessfully("watch take duty Okafor --data", line.southData);
    playwright = OfficerBrowser.createPlaywright();
    browser = OfficerBrowser.launchChromium(playwright);
    north = OfficerBrowser.open(browser, line.northData);
    south = OfficerBrowser.open(browser, line.southData);
  }

  @AfterEach
  void tearDown() throws Exception {
    try {
      assertThat(north.takeErrors()).isEmpty();
      assertThat(south.takeErrors()).isEmpty();
    } finally {
      browser.close();
      playwright.close();
      line.close();
    }
  }

  private int stopCount() {
    return runForJson(line.northData, "message list").size();
  }

  /** Presses the key at a different moment of the page navigation each time. */
  @Test
  @GateTest
  void stopDuringNavigationIsSentExactlyOnce() {
    int sent = 0;
    for (int afterMs : new int[] {0, 20, 40, 60, 90, 120, 200, 300}) {
      north
          .page()
          .evaluate("sessionStorage.clear(); document.querySelector(`nav a[href='/']`).click()");
      north.page().waitForTimeout(afterMs);
      north.page().keyboard().press("F8");
      int expectedCount = ++sent;
      north.page().waitForCondition(() -> stopCount() >= expectedCount);
      String newest = runForJson(line.northData, "message list").get(0).get("id").asString();
      north.page().waitForURL(address -> address.contains(newest));
      north.awaitText("html:not([data-loading]) #stopbox", "Your STOP has been in effect");
      assertThat(stopCount()).as("after %d ms", afterMs).isEqualTo(expectedCount);
    }
  }

  @Test
  @GateTest
  void stopKeyWorksBeforeThePageScriptsHaveLoaded() {
    List<Route> heldRequests = new ArrayList<>();
    north.page().route("**/urgent.js", heldRequests::add, new Page.RouteOptions().setTimes(1));
    north.page().reload(new Page.ReloadOptions().setWaitUntil(WaitUntilState.COMMIT));
    north
        .page()
        .waitForCondition(() ->
            !heldRequests.isEmpty() && north.page().evaluate("'earlyKeys' in window").equals(true));
    north.pressKey("F8");
    heldRequests.getFirst().resume();
    north.awaitText("#sh", "Displayed, not yet acknowledged");
    assertThat(stopCount()).isEqualTo(1);

    // Simulate a browser that dropped the keydown event during a reload.
    north.page().evaluate("sessionStorage.clear()");
    north
        .page()
        .addInitScript(
            "if (location.pathname === '/todo') addEventListener('DOMContentLoaded', () =>"
                + " dispatchEvent(new KeyboardEvent('keyup', { key: 'F9' })))");
    north.page().evaluate("location.assign('/todo')");
    south.awaitText(".alarm-banner", "DISTRESS from North");
  }

  @Test
  @GateTest
  void sendingStopPreservesPageWhileOfficerIsTyping() {
    north.navigateTo("/messages/new").fillField("text", "half a sentence").pressKey("F8");
    north.awaitText("#todo-list h3", "Displayed, not yet acknowledged");
    assertThat(north.locateAll("main [name=text]").inputValue()).isEqualTo("half a sentence");
  }

  @Test
  void predictedLossShowsCountdownAndAdviceAndCanBeReplayed() throws Exception {
    line.changeTerms(
        "--zone",
        singleArgument(
            "east=East=47.7 N 9.0 E;47.7 N 10.6 E;46.1 N 10.6 E;46.1 N 9.0 E=5nm=3000ft"));
    south.locateAll("#chart[data-drawn]").waitFor();
    Instant beforeFeed = Instant.now();
    try (HeadOnTrafficFeed receiver = new HeadOnTrafficFeed()) {
      line.stopNode(line.southData);
      Files.writeString(
          line.southData.resolve("hotline.toml"),
          receiver.feedConfiguration() + "[alerts]\nsound = \"all\"\n",
          StandardOpenOption.APPEND);
      var _ = line.startNode(line.southData);
      // This page was loaded before the feed was configured.
      south.locateAll("#chart[data-tracked='6']").waitFor();
      String loss = HeadOnTrafficFeed.LOW_AIRCRAFT_ADDRESS;
      south.awaitText("#todo .item[data-state=unaccepted]", loss).awaitText("#todo .left", "until");
      assertThat(south.todoItem(loss).innerText())
          .containsAnyOf("will be too close", "Collision course");
      south
          .awaitText("#todo .phrase", "o'clock")
          .awaitText("#todo", "Zurich")
          .pressButton(loss, "Acknowledge");
      south.awaitText("#todo .item[data-state=accepted]", loss).pressButton(loss, "Warn North");
      north.awaitText("#todo-list", "WARNING from South");
      south.awaitText("#todo dt", "Warned").screenshot("loss-light");

      // The minimum is 1,000 ft near Zurich, 3,000 ft in the zone, and 2,000 ft above FL410.
      assertThat(adviceRow(HeadOnTrafficFeed.LOW_AIRCRAFT_ADDRESS, "FL190"))
          .containsAnyOf("avoids", "shortens");
      assertThat(adviceRow(HeadOnTrafficFeed.EAST_AIRCRAFT_ADDRESS, "FL190"))
          .contains(UNHELPFUL_ADVICE_TEXT);
      assertThat(adviceRow(HeadOnTrafficFeed.HIGH_AIRCRAFT_ADDRESS, "MAINTAIN"))
          .contains(UNHELPFUL_ADVICE_TEXT);
    }
    south.awaitText("#todo-list", "No traffic feed");
    replayYesterday();
    replayTheAlert(beforeFeed);
    south.takeErrors(); // Discard the error that the browser logged when the event stream broke.
  }

  /**
   * Returns the advice row for one manoeuvre on an aircraft's alert page, and asserts that helpful
   * advice is listed first.
   */
  private String adviceRow(String aircraft, String manoeuvre) {
    south.pressButton(aircraft, "Details").awaitText("#al-now", aircraft);
    List<String> rows = south.locateAll("#al-advice tbody tr").allInnerTexts();
    assertThat(rows.stream().map(row -> row.contains(UNHELPFUL_ADVICE_TEXT)).toList()).isSorted();
    return rows.stream()
        .filter(row -> row.contains(manoeuvre))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no " + manoeuvre + " in " + rows));
  }

  private void replayYesterday() {
    String yesterday = yesterdayAt1402();
    south.navigateTo("/replay").fillField("at", "yesterday 14:02").pressButton("Show");
    south.awaitText("#replay", NO_HISTORY_TEXT).awaitText("#replay", "had 0 entries");
    assertThat(south.locateAll("#replay [name=at]").inputValue())
        .isIn(yesterday, yesterdayAt1402()); // They differ if midnight has passed.
    south.click(south.locateAll("#replay a[rel=next]"));
    assertThat(south.textOf("#replay")).contains(NO_HISTORY_TEXT).doesNotContain("had 0 entries");
  }

  private static String yesterdayAt1402() {
    return LocalDate.now(ZoneOffset.UTC).minusDays(1) + "T14:02:00Z";
  }

  private void replayTheAlert(Instant beforeFeed) {
    south.navigateTo("/traffic?at=" + beforeFeed).awaitText("main", NO_HISTORY_TEXT);
    south.page().waitForCondition(this::stepAndCheckForAlert);
    south
        .awaitText("#ta tr", "Loss predicted")
        .awaitText("#tt", HeadOnTrafficFeed.LOW_AIRCRAFT_ADDRESS);
    south.click(south.locateAll("#replay a:text-is('Map')"));
    south.locateAll(".past #chart[data-tracked]:not([data-tracked='0'])").waitFor();
  }

  /**
   * Steps to the next event of the replay. The node persists an alert shortly after showing it, so
   * there may be no next event yet.
   */
  private boolean stepAndCheckForAlert() {
    Locator next = south.locateAll("#replay a[rel=next]");
    if (next.count() == 0) {
      south.page().reload();
    } else {
      south.click(next);
    }
    return south
            .locateAll("#ta tr:has-text('" + HeadOnTrafficFeed.LOW_AIRCRAFT_ADDRESS + "')")
            .count()
        > 0;
  }

  @Test
  void pagesWorkWithoutScriptsAndEscapeUntrustedText() throws Exception {
    String malicious = "<img src=x onerror=\"document.title='pwned'\">\u202etext \ud83d";
    try (OfficerBrowser plain = OfficerBrowser.openWithoutScripts(browser, line.southData)) {
      plain.navigateTo("/").page().locator(".urgent .stop").click();
      north.navigateTo("/").awaitText(".alarm-banner", "STOP");
      north.pressButton("STOP from", "Acknowledge");
      plain
          .navigateTo("/messages/new?kind=WARNING")
          .fillField("text", malicious)
          .pressButton("Send");
      north.navigateTo("/").awaitText("#todo-list .item[data-state=unaccepted]", "WARNING");
      assertThat(north.locateAll("img").count()).isZero();
      assertThat(north.page().title()).doesNotContain("pwned");
      assertThat(north.page().content()).contains("\u27e6U+202E\u27e7");
      north.pressButton("WARNING from", "Acknowledge");
      south.awaitText("#todo", "Acknowledged by");
      plain.navigateTo("/messages");
      assertThat(plain.textOf("#thread")).contains("Acknowledged by Ivanova");
    }
  }

  @Test
  void arabicPageIsRightToLeftAndTranslatesAStop() {
    south.navigateTo("/settings").click(south.locateAll("main button[value=ar]"));
    south.locateAll("html[lang=ar][dir=rtl]").waitFor();
    north.pressKey("F8");
    south.awaitText(".alarm-banner", "STOP").awaitText(".alarm-banner", "أوقفوا");
  }
}
