package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.Cli.singleArgument;
import static hotline.cli.TwoPartyLine.awaitJson;
import static hotline.cli.TwoPartyLine.runForJson;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.options.WaitForSelectorState;
import hotline.alarms.TitleNames;
import hotline.api.view.ConflictName;
import hotline.testkit.InBrowser;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Simulates a night shift at two real nodes, with North on a desktop and South on a tablet. Each
 * step asserts the complete to-do list. The numbers of clicks are documented in
 * docs/internals/testing.md.
 */
@InBrowser
class NightShiftTest {
  private static final String NOTHING_TO_DO_TITLE = "Nothing to do.";
  private static final String NO_FEED_TITLE = "No traffic feed";
  private static final String UNREACHABLE_TITLE =
      "South is not reachable. STOP and flights do not get through: telephone South";
  private static final String STOP_IN_EFFECT_TITLE = "STOP from North is still in effect";
  private static final String SUSPENDED_TITLE = "South has suspended the line";

  @TempDir Path temp;
  private TwoPartyLine line;
  private Playwright playwright;
  private OfficerBrowser north;
  private OfficerBrowser south;

  @BeforeEach
  void setUp() throws Exception {
    line = new TwoPartyLine(temp);
    runSuccessfully(
        "party export --data",
        line.southData,
        "--telephone",
        singleArgument("+41 22 555 0142"),
        "--out",
        line.scratchFile("number"));
    runSuccessfully("party add --data", line.northData, line.scratchFile("number"));
    line.startBothNodes().agreeOnFirstTerms();
    runSuccessfully("status restore --data", line.northData);
    runSuccessfully("status restore --data", line.southData);
    playwright = OfficerBrowser.createPlaywright();
    Browser browser = OfficerBrowser.launchChromium(playwright);
    north = OfficerBrowser.open(browser, line.northData);
    south = OfficerBrowser.open(browser, line.southData);
    south.page().setViewportSize(1_024, 768);
  }

  @AfterEach
  void tearDown() throws Exception {
    playwright.close();
    line.close();
  }

  @Test
  void todoListIsCorrectThroughoutAShift() throws Exception {
    takeTheWatch(north, "Ann", "South");
    takeTheWatch(south, "Boris", "North");
    performLineCheck(north, south);
    performLineCheck(south, north);
    assertNothingToDo();
    north.screenshot("calm-light");
    north
        .click(north.locateAll(".calm summary"))
        .awaitText(".calm p:visible", "South is connected.");
    north
        .click(north.locateAll(".calm a"))
        .awaitText("main", "Clock (South)")
        .screenshot("checks-light");
    north.click(north.locateAll("nav a[href='/']"));
    resolveConflict();

    assertThat(south.takeErrors()).isEmpty();
    sendStopWhileSouthIsDown();
    answerAndLiftTheStop();
    exchangeQuestionAndText();
    suspendAndRestore();
    handOverWatch();
    assertThat(north.takeErrors()).isEmpty();
  }

  private void assertNothingToDo() {
    north.awaitTitles(NOTHING_TO_DO_TITLE);
    south.awaitTitles(NOTHING_TO_DO_TITLE);
  }

  private static void takeTheWatch(OfficerBrowser desk, String officer, String other) {
    String untested = "The line to " + other + " has never been tested";
    desk.locateAll("#sound").click();
    desk.awaitTitles("Nobody has the watch", untested, NO_FEED_TITLE);
    desk.pressButton("Nobody has", "Take the watch")
        .fillField("officer", officer)
        .pressButton("Take the watch here");
    desk.awaitTitles(untested, NO_FEED_TITLE)
        .pressButton(NO_FEED_TITLE, "Acknowledge")
        .awaitTitles(untested);
    desk.click(desk.locateAll("nav a[href='/']"));
  }

  private static void performLineCheck(OfficerBrowser sender, OfficerBrowser recipient) {
    sender.pressButton("never been tested", "Test the line");
    recipient.awaitSound(true).pressButton("Line check from", "ROGER").awaitSound(false);
  }

  private static void declareFlight(OfficerBrowser desk, String callSign) {
    Runnable task =
        () ->
            desk.click(desk.locateAll(".bar a:text-is('New flight')"))
                .fillField("label", callSign)
                .fillField("where", "5 NM around Zurich")
                .fillField("levels", "FL100-110")
                .fillField("when", "+10 for 5 min")
                .pressButton("Declare");
    assertThat(desk.countActions(task)).isEqualTo(6);
    desk.awaitText("main", callSign);
  }

  private void resolveConflict() {
    declareFlight(north, "EAGLE1");
    south
        .locateAll("#table:has-text('patrol')")
        .waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.ATTACHED));
    assertNothingToDo();
    declareFlight(south, "HAWK2");
    var conflict = awaitJson(line.southData, "conflict list", all -> !all.isEmpty()).get(0);
    String name =
        ConflictName.of(
            conflict.get("ownReference").asString(), conflict.get("otherReference").asString());
    String southTitle =
        "Conflict %s: HAWK2 and %s"
            .formatted(
                name, TitleNames.flightOf("north", conflict.get("otherReference").asString()));
    String northTitle =
        "Conflict %s: EAGLE1 and %s"
            .formatted(name, TitleNames.flightOf("south", conflict.get("ownReference").asString()));
    south
        .awaitTitles(southTitle)
        .awaitSound(true)
        .awaitText("#todo", "HAWK2")
        .awaitText("#todo", "Zurich");
    north
        .awaitTitles(northTitle)
        .awaitText("#todo", "EAGLE1")
        .awaitText("#todo .left", " min")
        .awaitSound(true);

    var _ = awaitJson(line.southData, "conflict list", all -> all.get(0).hasNonNull("messageId"));
    runSuccessfully("conflict answer --data", line.southData, name, "wilco");
    north
        .awaitText("#todo", "South answered WILCO")
        .pressButton(northTitle, "Acknowledge")
        .awaitSound(false)
        .awaitTitles(northTitle);
    south.awaitTitles(southTitle).screenshot("conflict-tablet");

    assertThat(
            south.countActions(() ->
                south
                    .pressButton(southTitle, "Find a move")
                    .click(south.locateAll("button:has-text('Move it')"))))
        .isEqualTo(2);
    south.pressButton("Tell HAWK2", "Pilot told");
    assertNothingToDo();
  }

  private void exchangeQuestionAndText() {
    runSuccessfully(
        "message send --data", line.southData, "query", singleArgument("Is 4213 yours?"));
    north.awaitTitles("Question from South").awaitText("#todo .left", "to answer").awaitSound(true);
    north.pressButton("Is 4213 yours?", "NEGATIVE");
    south
        .awaitTitles("Your Question · Answered: NEGATIVE")
        .pressButton("Is 4213 yours?", "Acknowledge");
    runSuccessfully("message send --data", line.southData, "text", singleArgument("Thank you."));
    north.awaitTitles("Text from South").pressButton("Thank you.", "Acknowledge");
    assertNothingToDo();
  }

  private void sendStopWhileSouthIsDown() throws Exception {
    line.stopNode(line.southData);
    south
        .awaitTitles("This screen is out of date")
        .pressKey("F8")
        .awaitTitles("STOP WAS NOT SENT. Call now.");
    south.screenshot("not-sent-tablet");
    south.pressButton("WAS NOT SENT", "I have called");
    north.awaitTitles(UNREACHABLE_TITLE).awaitSound(true).awaitText("#top", "NOT REACHABLE");
    assertThat(north.todoItem(UNREACHABLE_TITLE).locator("a").getAttribute("href"))
        .isEqualTo("tel:+41225550142");
    north.pressKey("F2").awaitSound(false).awaitTitles(UNREACHABLE_TITLE);

    north.page().evaluate("document.querySelector(`nav a[href='/flights']`).click()");
    String headline = "STOP NOT DELIVERED. Call South now.";
    north
        .pressKey("F8")
        .awaitTitles(headline, UNREACHABLE_TITLE)
        .awaitText("#sh", headline)
        .screenshot("not-delivered-light");
    var _ = line.startNode(line.southData);
    // The item about the missing feed was acknowledged before the restart, and stays away.
    south.awaitTitles("STOP from North").awaitSound(true).screenshot("stop-tablet");
    // On a slow machine, the time limit for acknowledging may have passed by now.
    north
        .locateAll("#sh")
        .getByText(Pattern.compile("Displayed, not yet acknowledged|NOT ACKNOWLEDGED"))
        .waitFor();
  }

  private void answerAndLiftTheStop() {
    Runnable answer =
        () -> {
          south.pressButton("STOP from North", "Acknowledge").awaitSound(false);
          north
              .awaitTitles("Your STOP · Acknowledged by Boris (duty)")
              .awaitText("#sh", "Acknowledged by Boris");
          south.pressButton("STOP from North", "WILCO");
        };
    assertThat(south.countActions(answer)).isEqualTo(2);
    south.awaitTitles(STOP_IN_EFFECT_TITLE).awaitText("#todo dt", "Since");
    north
        .awaitTitles("Your STOP · Answered: WILCO")
        .awaitText("#sh", "Answered: WILCO")
        .awaitText("#todo dt", "Since");

    north.pressButton("WILCO", "Lift STOP").pressButton("WILCO", "Yes, lift it");
    south.awaitTitles("North has lifted its STOP").awaitSound(true);
    north.awaitText("#sh", "STOP lifted by North");
    south.pressButton("has lifted", "Acknowledge");
    assertNothingToDo();
  }

  private void suspendAndRestore() {
    for (Path data : List.of(line.northData, line.southData)) {
      runForJson(data, "notice list")
          .valueStream()
          .filter(each -> each.get("own").asBoolean())
          .forEach(own -> runSuccessfully("notice end --data", data, own.get("entity").asString()));
    }
    south
        .click(south.locateAll("nav a[href='/status']"))
        .unfold("Suspend")
        .fillField("words", "After tonight.")
        .pressButton("Suspend now");
    south.awaitTitles(SUSPENDED_TITLE).awaitSound(false);
    north
        .awaitTitles(SUSPENDED_TITLE)
        .awaitSound(true)
        .pressButton("After tonight.", "Acknowledge")
        .awaitSound(false);

    north.pressKey("F9").awaitText("#sh", "Displayed, not yet acknowledged");
    south.awaitTitles("DISTRESS from North", SUSPENDED_TITLE);
    runSuccessfully(
        "message lift --data",
        line.northData,
        runForJson(line.northData, "message open")
            .valueStream()
            .filter(each -> each.get("kind").asString().equals("DISTRESS"))
            .findAny()
            .orElseThrow()
            .get("id")
            .asString());
    south
        .awaitTitles("North has lifted its DISTRESS", SUSPENDED_TITLE)
        .pressButton("has lifted", "Acknowledge");

    Locator offer = south.locateAll("main form[action='/act/offers']");
    south.unfold("Offer to restore").unfold("allow only these flights");
    offer.locator("[name=words]").fill("Transit only.");
    offer.locator("[name=category1]").selectOption("transit");
    south
        .pressButton("Send the offer")
        .awaitTitles(SUSPENDED_TITLE, "The offer from South needs an answer");
    north
        .awaitTitles("South offers to restore the line", SUSPENDED_TITLE)
        .awaitSound(true)
        .awaitText("#todo .whole", "transit")
        .screenshot("offer-light");
    north.pressButton("Transit only.", "Accept the offer");
    north.awaitTitles("South has restored the line").awaitSound(true);
    assertThat(north.todoItem("has restored").innerText())
        .contains("Transit only.", "Allowed: transit");
    north.pressButton("has restored", "Acknowledge");
    south.awaitTitles("North has accepted the offer to restore the line");
    south.pressButton("has accepted", "Mark as seen");
    assertNothingToDo();
  }

  private void handOverWatch() {
    String stop = "STOP from South";
    south.click(south.locateAll(".urgent .stop"));
    north
        .awaitTitles(stop)
        .click(north.locateAll("#top a[href='/watch']"))
        .awaitText("#briefing-duty", stop);
    north
        .fillField("toOfficer", "Carla")
        .pressButton("Hand over")
        .awaitTitles(stop, "A handover is not finished");
    north
        .awaitText("main fieldset", stop)
        .click(north.locateAll("[name=read]"))
        .fillField("officer", "Carla")
        .pressButton("Take the watch here");
    north.awaitTitles(stop).awaitText("#top", "Carla").pressKey("F2");
    south.awaitTitles("Your STOP · Acknowledged by Carla (duty)");
  }
}
