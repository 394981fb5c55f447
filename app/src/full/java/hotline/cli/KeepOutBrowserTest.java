package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.options.WaitForSelectorState;
import hotline.testkit.Await;
import hotline.testkit.GateTest;
import hotline.testkit.InBrowser;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows a keep-out through the pages of two real nodes, on a suspended line. */
@InBrowser
@GateTest
class KeepOutBrowserTest {
  private static final String TITLE = "from South, near Luzern";
  private static final String MAP_VIEW =
      "document.querySelector('#chart').forDrawing.map.getView()";

  @TempDir Path folder;

  @Test
  void keepOutIsSentWithThreeFieldsAndTwoPressesAndStandsUntilItIsLifted() throws Exception {
    try (TwoPartyLine line = new TwoPartyLine(folder).startBothNodes().agreeOnFirstTerms();
        Playwright playwright = OfficerBrowser.createPlaywright()) {
      Browser browser = OfficerBrowser.launchChromium(playwright);
      try (OfficerBrowser north = OfficerBrowser.open(browser, line.northData);
          OfficerBrowser south = OfficerBrowser.open(browser, line.southData)) {
        declareRoute(north);
        south.navigateTo("/status").unfold("Suspend").fillField("words", "Suspended.");
        south.pressButton("Suspend now");
        north.awaitText("#todo", "suspended").pressKey("F2");
        moveMapToTheAtlantic(north);

        assertThat(south.countActions(() -> send(south))).isEqualTo(3 + 2);

        receive(north);
        findWayAround(north);
        change(south, north);
        north.navigateTo("/keepouts").awaitText("#keep-out-list tbody", "until");
        south.click(south.locateAll("#stopbox summary")).pressButton("Yes, lift it");
        north.awaitText("#keep-out-list", "No keep-out is in effect");
        north.navigateTo("/messages").awaitText("main", "lifted at");

        north.navigateTo("/").awaitText("#todo", "has lifted");
        awaitKeepOutsOnMap(north, 0);
        assertThat(north.takeErrors()).isEmpty();
        assertThat(south.takeErrors()).isEmpty();
      }
    }
  }

  private static void awaitKeepOutsOnMap(OfficerBrowser desk, int count) {
    String script =
        """
        () => document.querySelector("#chart[data-drawn]")?.airPicture.shapes()
            .filter((each) => each.style === "keep-out").length
        """;
    Await.atMost(Duration.ofSeconds(40))
        .until(() -> Objects.equals(desk.page().evaluate(script), count), "the map is drawn");
  }

  private static void moveMapToTheAtlantic(OfficerBrowser desk) {
    desk.navigateTo("/").locateAll("#chart[data-drawn]").waitFor();
    desk.page().evaluate("() => document.querySelector('#chart').forDrawing.markMoved()");
    desk.page().evaluate("() => " + MAP_VIEW + ".setCenter([-4e6, 5e6])");
  }

  private static void declareRoute(OfficerBrowser north) {
    north
        .navigateTo("/notices/new")
        .fillField("label", "NOR3")
        .fillField("where", "47.45 N 8.54 E to 46.23 N 7.34 E")
        .fillField("levels", "FL180")
        .fillField("when", "+8")
        .fillField("speed", "250 kt")
        .pressButton("Declare")
        .page()
        .waitForURL(Pattern.compile("said="));
  }

  private static void send(OfficerBrowser south) {
    south
        .click(south.locateAll("a[href='/keep-out']:visible"))
        .fillField("where", "20 NM around N 47 03.0 E 008 18.0")
        .fillField("levels", "GND-FL250")
        .fillField("when", "for 40 min")
        .awaitText("[data-note=when]", "40 min")
        .awaitText("[data-note=where]", "from Zurich")
        .awaitText("#check .facts", "FL250");
    south.locateAll("#chart[data-drafted^='[']").waitFor();
    assertThat(south.textOf("#keep-out")).contains("see this area exactly");
    south.screenshot("keep-out-form");
    south.pressButton("Send the keep-out").awaitText("h1", "Keep-out");
  }

  private static void receive(OfficerBrowser north) {
    north
        .awaitText("#alarm-title", "from South")
        .awaitText(".alarm-banner", "Luzern, radius 20")
        .awaitText(".alarm-banner .affected", "NOR3");
    awaitKeepOutsOnMap(north, 1);
    north.page().waitForFunction("() => " + MAP_VIEW + ".getCenter()[0] > 0");
    north.screenshot("keep-out-received");
    north
        .pressKey("F2")
        .locateAll(".alarm-banner")
        .waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.DETACHED));
    north.pressButton("Keep-out", "WILCO");
    north.awaitText(".pilot-call", "Luzern, radius 20").screenshot("keep-out-call");
    north.pressButton("Tell NOR3 to keep out", "Pilot told");
    north.navigateTo("/paper").awaitText(".sheet td", "NOR3");
    north.navigateTo("/watch").fillField("officer", "Ann").pressButton("Take the watch here");
    north.navigateTo("/watch").awaitText("main .rules", "FL250").screenshot("keep-out-handover");
  }

  private static void findWayAround(OfficerBrowser north) {
    north.pressButton("Keep-out", "Details").awaitText("#affected", "The suspension will refuse");
    north.screenshot("keep-out-page");
    assertThat(north.locateAll("#affected a[href*=amend]").count()).isZero();
    String id = north.page().url().replaceFirst(".*/", "");
    north.navigateTo(
        north.locateAll("#affected .affected a").getAttribute("href")
            + "/amend?by=above&clear="
            + id);
    north.awaitText("#flight", "The suspension will refuse").screenshot("keep-out-amend");
    assertThat(north.locateAll("[name=levels]").first().inputValue()).isEqualTo("FL260");
    assertThat(north.locateAll("#draw-pane").getAttribute("data-obstacles")).startsWith("[[");

    north
        .navigateTo("/notices/new")
        .fillField("where", "Zurich to 46.22 N 7.33 E")
        .fillField("levels", "FL180")
        .fillField("when", "+5")
        .fillField("speed", "250 kt")
        .awaitText("#check-said", "Crosses 1 keep-out")
        .pressButton("Avoid it with a start")
        .awaitText("#check-said", "Not known");
    // The flight now avoids the keep-out, but it is not called clear while the line is suspended.
    assertThat(north.textOf("#check")).contains("The record will refuse this flight");
    assertThat(north.locateAll("#flight [name=when]").inputValue())
        .matches("[-0-9]+ \\d\\d:\\d\\dZ");
  }

  private static void change(OfficerBrowser south, OfficerBrowser north) {
    south.navigateTo("/").pressButton("Our keep-out", "Details");
    south.click(south.locateAll("main a:has-text('Change or extend')"));
    assertThat(south.locateAll("[name=levels]").inputValue()).isEqualTo("GND to FL250");
    south.fillField("levels", "GND-FL100").pressButton("Send the change");
    south.awaitText("#reduced", "heights outside");
    // An edit after the question is not covered by the second press.
    south.fillField("when", "+10 for 2 h").pressButton("Yes, protect less");
    south.awaitText("#reduced", "the time before").screenshot("keep-out-second-press");
    south.pressButton("Yes, protect less");
    north.navigateTo("/").awaitText(".alarm-banner", "FL100");
    north.awaitText(".alarm-banner", "None of ours planned").awaitText("#alarm-title", "Changed");
    assertThat(north.locateAll(".alarm-banner del").allInnerTexts()).contains("GND–FL250", "now");
    north.screenshot("keep-out-changed");
    north.pressButton("Keep-out", "WILCO").awaitText("#todo .todo-rows", TITLE);
    assertThat(north.locateAll("#todo [data-key^=keep-out]").count()).isOne();
    north.awaitText("#todo .todo-rows .left", "in ").screenshot("keep-out-quiet");
    south
        .navigateTo("/keep-out")
        .fillField(
            "where",
            "4700N00800E - 4720N00800E THEN CLOCKWISE ALONG AN ARC OF 20NM RADIUS"
                + " CENTRED ON 4700N00800E TO 4700N00731E - 4700N00800E")
        .fillField("levels", "below 5000 ft AMSL")
        .awaitText("#check .facts", "GND–5200 ft AMSL")
        .awaitText("#check-said", "% larger")
        .screenshot("keep-out-enclosed");
    assertThat(south.locateAll("#check").getAttribute("data-obstacles")).startsWith("[[");
    south.page().setViewportSize(390, 844);
    south
        .navigateTo("/keep-out")
        .fillField("where", "8 NM along 47 N 8 E to 47.2 N 8.6 E to 47 N 9 E");
    south.awaitText("#check .facts", "NM of the line").screenshot("keep-out-phone");
    south
        .fillField("levels", "FL200-100")
        .fillField("when", "until soon")
        .pressButton("Send the keep-out");
    assertThat(south.locateAll("#keep-out output.bad").all())
        .extracting(each -> each.getAttribute("data-note"))
        .containsExactly("levels", "when");
    assertThat(south.takeErrors()).allMatch(error -> error.contains("422"));
    south.page().setViewportSize(1_440, 900);
    south.navigateTo("/").pressButton("Our keep-out", "Details");
  }
}
