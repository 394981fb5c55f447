package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Playwright;
import hotline.testkit.InBrowser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows a shift with six flights and no feed at North, and an incident at each party. */
@InBrowser
class ShiftBrowserTest {
  @TempDir Path folder;

  @Test
  void pagesShowTheWholeSituation() throws Exception {
    try (TwoPartyLine line = new TwoPartyLine(folder);
        HeadOnTrafficFeed feed = new HeadOnTrafficFeed();
        Playwright playwright = OfficerBrowser.createPlaywright()) {
      Files.writeString(
          line.southData.resolve("hotline.toml"),
          feed.feedConfiguration() + "[alerts]\nsound = \"all\"\n",
          StandardOpenOption.APPEND);
      line.startBothNodes().agreeOnFirstTerms();
      Browser browser = OfficerBrowser.launchChromium(playwright);
      try (OfficerBrowser north = OfficerBrowser.open(browser, line.northData)) {
        declareSixFlights(north);
        lookAtTheMap(north);
        TwoPartyLine.runForJson(line.southData, "stop");
        answerStop(north);
        declareFlightAndEndItElsewhere(north);
        endFlightAndOpenIncident(north);
        assertThat(north.takeErrors()).isEmpty();
      }
      try (OfficerBrowser south = OfficerBrowser.open(browser, line.southData)) {
        openIncidentOfAlert(south);
        assertThat(south.takeErrors()).isEmpty();
      }
    }
  }

  private static void declareSixFlights(OfficerBrowser north) {
    declare(north, "NOR1", "Zurich, CH to Bern, CH", "FL120", "+9");
    north.awaitText("#told", "confirmed by the others");
    declare(north, "NOR2", "Basel, CH to Chur, CH", "FL240", "+5");
    declare(north, "NOR3", "Zurich, CH to Sitten, CH", "FL180", "+8");
    declare(north, "NOR4", "5 NM around Luzern, CH", "GND-FL080", "+4 for 30 min");
    declare(north, "NOR5", "Lausanne, CH to Lugano, CH", "FL300", "+10");
    declare(north, "NOR6", "Bern, CH to Geneva, CH", "FL210", "+12");
    north
        .navigateTo("/notices/new")
        .fillField("where", "5 NM around Luzern")
        .fillField("levels", "GND-FL250");
    north.awaitText("[data-note=levels]", "GND to FL250.").screenshot("shift-read-back");
  }

  private static void lookAtTheMap(OfficerBrowser north) {
    north.navigateTo("/").locateAll("#chart[data-drawn='6']").waitFor();
    north
        .page()
        .evaluate(
            "() => { chart.forDrawing.markMoved(); chart.forDrawing.map.getView().setCenter([-4e6,"
                + " 5e6]); }");
    north.awaitText("#map-outside", "6").click(north.locateAll("#map-outside"));
    north.page().waitForFunction("() => chart.airPicture.shapes().length === 6");
    assertThat(north.locateAll("#map-omitted").isHidden()).isTrue();
    north.screenshot("shift-six-flights");
  }

  private static void answerStop(OfficerBrowser north) {
    north.awaitText(".alarm-banner .left", "to acknowledge").screenshot("shift-stop");
    north.pressButton("STOP from South", "WILCO").awaitText("#todo .left", "since sent");
    north.navigateTo("/messages/new").screenshot("shift-new-message");
    var send = north.locateAll("main button.go").boundingBox();
    assertThat(send.y + send.height).isLessThanOrEqualTo(900);
  }

  private static void declareFlightAndEndItElsewhere(OfficerBrowser north) {
    declare(north, "NOR7", "5 NM around Chur, CH", "FL350-FL360", "+40 for 30 min");
    north.awaitText("#told", "NOR7");
    TwoPartyLine.submit(north.dataDirectory(), "notice end", referenceOf(north, "NOR7"));
    north.page().waitForFunction("() => document.getElementById('told').hidden");
  }

  private static String referenceOf(OfficerBrowser north, String label) {
    return TwoPartyLine.runForJson(north.dataDirectory(), "notice list")
        .valueStream()
        .filter(each -> each.path("label").asString("").equals(label))
        .findFirst()
        .orElseThrow()
        .get("reference")
        .asString();
  }

  private static void endFlightAndOpenIncident(OfficerBrowser north) {
    String flight = referenceOf(north, "NOR1");
    TwoPartyLine.submit(north.dataDirectory(), "notice activate", flight);
    TwoPartyLine.submit(north.dataDirectory(), "notice end", flight);
    north.navigateTo("/").pressButton("STOP from South", "Details").pressButton("Open an incident");
    north
        .unfold("Events in the timeline")
        .awaitText("#it", "Timeline")
        .click(north.locateAll("#other-events summary"));
    assertThat(north.textOf("#other-events"))
        .containsSubsequence(
            "NOR1 declared",
            "NOR1 activated",
            "NOR1 ended",
            "Planned start of NOR1",
            "had been ended");
    north.screenshot("shift-incident");
  }

  private static void openIncidentOfAlert(OfficerBrowser south) {
    south
        .navigateTo("/")
        .awaitText("#todo", HeadOnTrafficFeed.LOW_AIRCRAFT_ADDRESS)
        .screenshot("shift-alerts");
    south.navigateTo("/alerts/1").pressButton("Open an incident");
    south
        .unfold("Events in the timeline")
        .awaitText("[data-basis=observed]", "Closest point of the tracks");
    south.page().locator("track-map .chart[data-tracks='2']").waitFor();
    south.screenshot("shift-incident-tracks");
  }

  private static void declare(
      OfficerBrowser desk, String label, String where, String levels, String when) {
    desk.navigateTo("/notices/new")
        .fillField("label", label)
        .fillField("where", where)
        .fillField("levels", levels)
        .fillField("when", when);
    if (where.contains(" to ")) {
      desk.fillField("speed", "250 kt");
    }
    desk.pressButton("Declare").page().waitForURL(Pattern.compile("said="));
  }
}
