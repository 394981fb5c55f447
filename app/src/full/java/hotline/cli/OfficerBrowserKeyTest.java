package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.TwoPartyLine.awaitJson;
import static hotline.cli.TwoPartyLine.hasElementWithField;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.options.FilePayload;
import hotline.api.auth.Role;
import hotline.node.account.Account;
import hotline.node.account.Accounts;
import hotline.node.account.PasswordHash;
import hotline.testkit.InBrowser;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests an officer's own key, which is created in a real browser, enrolled with the root key, used
 * and revoked.
 */
@InBrowser
class OfficerBrowserKeyTest {
  private static final String PASSWORD = "correct horse battery";

  private static final String SIGNED_BY_BOTH_TEXT = "Signed by Ivanova and the node.";

  /**
   * The maximum number of attempts to obtain an officer's signature. The node waits only briefly
   * for the browser, so on a busy machine some attempts are signed by the node alone.
   */
  private static final int SIGNING_ATTEMPTS_MAX = 60;

  @TempDir Path temp;
  private TwoPartyLine line;
  private Playwright playwright;
  private Browser browser;

  @BeforeEach
  void startLineAndBrowser() throws Exception {
    line = new TwoPartyLine(temp).startBothNodes().agreeOnFirstTerms();
    PasswordHash hash = PasswordHash.of(PASSWORD, new SecureRandom());
    Accounts.inDataFolder(line.northData)
        .add(new Account("ivanova", "Ivanova", Role.SUPERVISOR, hash, null));
    playwright = OfficerBrowser.createPlaywright();
    browser = OfficerBrowser.launchChromium(playwright);
  }

  @AfterEach
  void stopLineAndBrowser() throws Exception {
    browser.close();
    playwright.close();
    line.close();
  }

  private static OfficerBrowser signIn(OfficerBrowser desk) {
    desk.navigateTo("/sign-in").fillField("name", "ivanova").fillField("password", PASSWORD);
    desk.page().locator("input[name=password]").press("Enter");
    desk.awaitText("#who", "Ivanova");
    return desk;
  }

  /**
   * Repeats an action until the browser signs in time. Leaves the page of the successful attempt
   * open.
   */
  private static void repeatUntilSigned(
      OfficerBrowser north, Runnable action, String selector, String expectedText) {
    for (int tries = 0; tries < SIGNING_ATTEMPTS_MAX; tries++) {
      action.run();
      north
          .locateAll(selector)
          .filter(
              new Locator.FilterOptions()
                  .setHasText(Pattern.compile("Signed by|party’s signature")))
          .first()
          .waitFor();
      if (north.textOf(selector).contains(expectedText)) {
        return;
      }
      assertThat(north.textOf(selector)).contains("party’s signature");
    }
    throw new AssertionError("the browser never signed in time");
  }

  private static void sendStop(OfficerBrowser north) {
    north.navigateTo("/").locateAll(".status-line:has(#signs[data-state=own])").waitFor();
    // Bypass the guard against accidental double presses.
    north.page().evaluate("sessionStorage.clear()");
    north.pressKey("F8").page().waitForURL("**/messages/**");
  }

  private static void sendText(OfficerBrowser north) {
    north
        .navigateTo("/messages/new?kind=TEXT")
        .locateAll(".status-line:has(#signs[data-state=own])")
        .waitFor();
    north.fillField("text", "We turn north.").pressButton("Send");
    north.page().waitForURL("**/messages/*said=*");
  }

  private static void declareStatus(OfficerBrowser north) {
    north.navigateTo("/status").locateAll(".status-line:has(#signs[data-state=own])").waitFor();
    fillStatus(north, "We are here.").pressButton("Set our status");
  }

  private static OfficerBrowser fillStatus(OfficerBrowser north, String words) {
    north.unfold("Condition, zone or time").locateAll("#other-status [value=IN_FORCE]").check();
    return north.fillField("words", words);
  }

  /** Declares two imported items with one click, which asks the browser to sign each. */
  private static void importFlights(OfficerBrowser north) {
    String file =
        """
        {"properties": {"category": "patrol", "radius": "5 NM", "floor": "FL100", "ceiling": "FL120",
          "start": "+60", "end": "+10"}, "geometry": {"type": "Point", "coordinates": [8.5, 47.5]}}
        """
            .repeat(2);
    north
        .navigateTo("/notices/import")
        .locateAll(".status-line:has(#signs[data-state=own])")
        .waitFor();
    north
        .page()
        .locator("input[name=file]")
        .setInputFiles(new FilePayload("n.geojson", "application/geo+json", file.getBytes(UTF_8)));
    north.pressButton("Read the file").awaitText("#told", "The file was read");
    north.locateAll(".status-line:has(#signs[data-state=own])").waitFor();
    north.pressButton("Declare 2 flights").awaitText("#told", "Items sent: 2 of 2");
  }

  private static String currentMessageId(OfficerBrowser desk) {
    String address = desk.page().url();
    return address.replaceFirst(".*/messages/", "").replaceFirst("[?].*", "");
  }

  @Test
  void officerKeyIsCreatedEnrolledUsedAndRevoked() throws Exception {
    try (OfficerBrowser north = signIn(OfficerBrowser.open(browser, line.northData));
        OfficerBrowser south = OfficerBrowser.open(browser, line.southData)) {
      north.awaitText(".status-line", "You have no key on this computer");
      north.navigateTo("/watch").pressButton("Make a key on this computer");
      north.awaitText(".status-line", "is waiting to be enrolled");
      JsonNode request = awaitJson(line.northData, "key requests", all -> !all.isEmpty()).get(0);
      assertThat(request.get("officer").asString()).isEqualTo("Ivanova");
      Path root = line.northData.resolve("keys/root.key");
      String key = request.get("key").asString();
      runSuccessfully("key enrol --officer Ivanova --data", line.northData, "--root", root, key);
      String id = request.get("id").asString();
      for (Path each : new Path[] {line.northData, line.southData}) {
        awaitJson(each, "key list", all -> hasRecordedKey(all, id, true));
      }
      assertThat(TwoPartyLine.runForJson(line.northData, "key requests")).isEmpty();

      repeatUntilSigned(north, () -> sendStop(north), "main", SIGNED_BY_BOTH_TEXT);
      String stop = currentMessageId(north);
      awaitJson(line.southData, "message list", all -> hasElementWithField(all, "id", stop));
      south.navigateTo("/messages/" + stop).awaitText("main", SIGNED_BY_BOTH_TEXT);
      repeatUntilSigned(north, () -> sendText(north), "main", SIGNED_BY_BOTH_TEXT);
      String text = currentMessageId(north);
      awaitJson(line.southData, "message list", all -> hasElementWithField(all, "id", text));
      south.navigateTo("/messages/" + text).awaitText("main", SIGNED_BY_BOTH_TEXT);
      south.awaitText("main", "We turn north.");
      repeatUntilSigned(north, () -> declareStatus(north), "#told", "Signed by you and the node.");
      importFlights(north);

      runSuccessfully("key revoke --data", line.northData, "--root", root, key, "--reason stolen");
      for (Path each : new Path[] {line.northData, line.southData}) {
        awaitJson(each, "key list", all -> hasRecordedKey(all, id, false));
      }
      north.navigateTo("/").awaitText("#signs", "was revoked");
      north.pressKey("F8").page().waitForURL("**/messages/**");
      assertThat(north.textOf("main")).contains("party’s signature");
      south
          .navigateTo("/")
          .awaitText("body", "has revoked the key " + id + " of its officer Ivanova");
      south.navigateTo("/messages/" + text).awaitText("main", SIGNED_BY_BOTH_TEXT);
      assertThat(north.takeErrors()).isEmpty();
      assertThat(south.takeErrors()).isEmpty();
    }
  }

  private static boolean hasRecordedKey(JsonNode keys, String id, boolean isValid) {
    return keys.valueStream()
        .anyMatch(each ->
            each.get("id").asString().equals(id)
                && each.get("recorded").asBoolean()
                && each.get("counts").asBoolean() == isValid);
  }

  @Test
  void sessionSurvivesANodeRestart() throws Exception {
    try (OfficerBrowser north = signIn(OfficerBrowser.open(browser, line.northData))) {
      fillStatus(north.navigateTo("/status"), "We are still here.");
      line.stopNode(line.northData);
      north.page().locator(".frame[data-stale]").waitFor();
      var _ = line.startNode(line.northData);
      north.page().locator(".frame:not([data-stale])").waitFor();
      north.pressButton("Set our status").awaitText("main", "We are still here.");
      north.pressKey("F8").page().waitForURL("**/messages/**");
      north.awaitText("#who", "Ivanova");
    }
  }

  @Test
  void pageReportsNodeOnlySignatureWhenJavaScriptIsOff() throws Exception {
    try (OfficerBrowser plain =
        signIn(OfficerBrowser.openWithoutScripts(browser, line.northData))) {
      assertThat(plain.navigateTo("/watch").page().content())
          .contains("JavaScript is off, so only the node signs.");
      plain.navigateTo("/").page().locator(".urgent .stop").click();
      plain.awaitText("main", "party’s signature");
    }
  }
}
