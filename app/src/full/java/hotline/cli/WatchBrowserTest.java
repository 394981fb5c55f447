package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.TwoPartyLine.awaitJson;
import static hotline.cli.TwoPartyLine.hasElementWithField;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Playwright;
import hotline.testkit.InBrowser;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the watch with two real nodes and browsers: a handover, a post that no longer sounds
 * alarms, and a missed line check.
 */
@InBrowser
class WatchBrowserTest {
  private static final String TAKE_WATCH_FORM_SELECTOR = "form[action='/act/watch/duty/take'] ";
  private static final String HANDOVER_FORM_SELECTOR = "form[action='/act/watch/duty/handover'] ";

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

  @Test
  void handoverListsOpenItemsAndASilentPostRaisesAWarning() throws Exception {
    south.navigateTo("/").pressKey("F8").page().waitForURL("**/messages/**");
    north.navigateTo("/").awaitText(".alarm-banner", "STOP");
    north.navigateTo("/watch").awaitText("main", "STOP from South");
    north.page().locator(HANDOVER_FORM_SELECTOR + "input[name=toOfficer]").fill("Petrova");
    north.click(north.locateAll(HANDOVER_FORM_SELECTOR + "button"));
    try (OfficerBrowser next = OfficerBrowser.open(browser, line.northData)) {
      for (OfficerBrowser each : new OfficerBrowser[] {north, next}) {
        each.navigateTo("/").awaitText("#todo-list", "to Petrova, who has not taken it yet");
        each.page().locator("#sound[data-held]").waitFor();
      }
      south.navigateTo("/watch").awaitText("main", "Ivanova");
      next.navigateTo("/watch").awaitText("#handed-duty", "STOP from South");
      next.page().locator(TAKE_WATCH_FORM_SELECTOR + "input[name=officer]").fill("Petrova");
      next.page().locator(TAKE_WATCH_FORM_SELECTOR + "input[name=read]").check();
      next.click(
          next.locateAll(TAKE_WATCH_FORM_SELECTOR + "button:has-text('Take the watch here')"));
      for (Path each : new Path[] {line.northData, line.southData}) {
        awaitJson(each, "watch show", all -> hasElementWithField(all, "officer", "Petrova"));
      }
      for (OfficerBrowser each : new OfficerBrowser[] {north, next}) {
        each.navigateTo("/").awaitText(".alarm-banner", "STOP");
        assertThat(each.locateAll("#sound[data-held]").count()).isZero();
        assertThat(each.textOf("#todo-list")).doesNotContain("is handing over");
      }
      south.navigateTo("/watch").awaitText("main", "Petrova");
      assertThat(next.takeErrors()).isEmpty();
    }
    closeLastSoundingPageAndAssertWarning();
  }

  private void closeLastSoundingPageAndAssertWarning() throws Exception {
    String silentPostTitle = "Alarms are not sounding at a post";
    north.page().waitForResponse("**/sounding", () -> north.click(north.locateAll("#sound")));
    // A page that nobody has interacted with cannot play sound, so it does not count as listening.
    try (OfficerBrowser untouched = OfficerBrowser.open(browser, line.northData)) {
      untouched.page().waitForCondition(() -> untouched.todoItem(silentPostTitle).count() == 0);
      north.page().close();
      untouched.awaitText("#todo-list .item[data-state=unaccepted]", silentPostTitle);
      assertThat(untouched.todoItem(silentPostTitle).innerText())
          .contains("post duty", "Call Petrova");
      assertThat(south.navigateTo("/").textOf("#todo")).doesNotContain("Call Petrova");
      untouched.click(untouched.locateAll("#sound")).awaitSound(true);
      untouched.page().waitForCondition(() -> untouched.todoItem(silentPostTitle).count() == 0);
      assertThat(untouched.takeErrors()).isEmpty();
    }
  }

  @Test
  void missedLineCheckSoundsUntilOneIsAnswered() {
    north.navigateTo("/").awaitText("#todo", "never been tested");
    line.changeTerms("--set line-check-every=2s");
    north
        .navigateTo("/")
        .awaitText("#todo-list .item[data-state=unaccepted]", "No line check with south");
    north.page().locator("#sound").click();
    north.page().locator(".frame[data-sound=sounding]").waitFor();
    north.navigateTo("/messages/new?kind=LINE-CHECK").pressButton("Send");
    north.page().waitForURL("**/messages/*said=*");
    String check = north.page().url().replaceFirst(".*/messages/", "").replaceFirst("[?].*", "");
    awaitJson(line.southData, "message list", all -> hasElementWithField(all, "id", check));
    south.navigateTo("/messages/" + check).page().locator("input[value=ROGER]").check();
    south.pressButton("Send answer").awaitText("main", "ROGER");
    north.awaitText("main", "ROGER");
    // The next check is missed two seconds later, but the page still shows that one was answered.
    north.navigateTo("/settings").awaitText("#line-facts", "The line was tested");
    assertThat(north.textOf("#todo")).doesNotContain("never been tested");
  }
}
