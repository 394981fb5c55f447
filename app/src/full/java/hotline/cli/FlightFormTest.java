package hotline.cli;

import static hotline.cli.TwoPartyLine.awaitJson;
import static hotline.cli.TwoPartyLine.hasElementWithField;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import hotline.testkit.InBrowser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the flight pages in browsers that are connected to two real nodes. */
@InBrowser
class FlightFormTest {
  /**
   * A script that returns the map labels that overlap another label, and all text smaller than 13
   * px.
   */
  private static final String FIND_UNREADABLE_TEXT_SCRIPT =
      """
      () => {
        const labels = [...document.querySelectorAll(".map text")].filter((each) => each.checkVisibility());
        const meet = (a, b) => a.left < b.right && b.left < a.right && a.top + 1 < b.bottom && b.top + 1 < a.bottom;
        const covers = (a) => labels.some((b) => a !== b && meet(a.getBoundingClientRect(), b.getBoundingClientRect()));
        const size = (each) => parseFloat(getComputedStyle(each).fontSize) * (each.getScreenCTM?.().a ?? 1);
        const small = [...document.querySelectorAll("main *")].filter((each) =>
          each.checkVisibility() && !each.childElementCount && each.textContent.trim() && size(each) < 12.99);
        return [...labels.filter(covers), ...small].map((each) => each.textContent);
      }
      """;

  @TempDir static Path folder;
  private static TwoPartyLine line;
  private static Playwright playwright;
  private static Browser browser;

  @BeforeAll
  static void startLineAndBrowser() throws IOException {
    line = new TwoPartyLine(folder).startBothNodes().agreeOnFirstTerms();
    playwright = OfficerBrowser.createPlaywright();
    browser = OfficerBrowser.launchChromium(playwright);
  }

  @AfterAll
  static void stopLineAndBrowser() throws IOException {
    playwright.close();
    line.close();
  }

  /** Declares a flight with four fields and one click, and returns the path of its page. */
  private static String declareFlight(OfficerBrowser desk, String label, String levels) {
    desk.navigateTo("/notices/new")
        .fillField("label", label)
        .fillField("where", "10 nm around zurich")
        .awaitText("[data-note=where]", "Circle of 10.0 NM around Zurich")
        .fillField("levels", levels)
        .fillField("when", "+10 for 1h")
        .awaitText("[data-note=when]", ", in 10 min")
        .awaitText("#seen", " NM of ");
    assertReadable(desk);
    desk.pressButton("Declare").page().waitForURL(Pattern.compile("said="));
    return flightPagePath(desk, label);
  }

  private static String flightPagePath(OfficerBrowser desk, String label) {
    return awaitJson(
            desk.dataDirectory(), "notice list", all -> hasElementWithField(all, "label", label))
        .valueStream()
        .filter(each -> each.get("label").asString("").equals(label))
        .map(each -> "/notices/" + each.get("entity").asString())
        .findFirst()
        .orElseThrow();
  }

  private static void assertReadable(OfficerBrowser desk) {
    assertThat(desk.page().evaluate(FIND_UNREADABLE_TEXT_SCRIPT)).isEqualTo(List.of());
    assertThat(desk.page().evaluate("document.documentElement.scrollWidth <= innerWidth"))
        .isEqualTo(true);
  }

  @Test
  void conflictIsResolvedWithTwoClicksOnAPhone() throws Exception {
    try (OfficerBrowser north = OfficerBrowser.open(browser, line.northData);
        OfficerBrowser south = OfficerBrowser.open(browser, line.southData)) {
      south.page().setViewportSize(390, 844);
      String northFlightPath = declareFlight(north, "EAGLE1", "FL100-110");
      String southFlightPath = declareFlight(south, "HAWK2", "FL100-110");
      awaitJson(
          line.southData,
          "conflict list",
          all -> hasElementWithField(all, "toBeAnsweredHere", "true"));
      for (String path : List.of("/status", northFlightPath, southFlightPath)) {
        assertReadable(south.navigateTo(path));
      }
      south.pressButton("Find a free level").pressButton("Move it");
      awaitJson(line.northData, "conflict list", all -> all.isEmpty());
      awaitJson(line.northData, "message list", all -> all.toString().contains("WILCO"));
      assertThat(south.takeErrors()).isEmpty();
    }
  }

  @Test
  void planCoversAllConflictsAndCanBeAppliedInPart(@TempDir Path tempDir) throws Exception {
    try (TwoPartyLine separateLine =
            new TwoPartyLine(tempDir).startBothNodes().agreeOnFirstTerms();
        OfficerBrowser north = OfficerBrowser.open(browser, separateLine.northData);
        OfficerBrowser south = OfficerBrowser.open(browser, separateLine.southData)) {
      for (String levels : List.of("FL100-110", "FL200-210", "FL300-400")) {
        declareFlight(north, "EAGLE " + levels, levels);
        declareFlight(south, "HAWK " + levels, levels);
      }
      awaitJson(separateLine.southData, "conflict list", all -> all.size() == 3);
      south.navigateTo(flightPagePath(south, "HAWK FL300-400"));
      south.page().locator("main [name=time]").check();
      south.pressButton("Save locks").awaitText("body", "time locked").screenshot("locks");
      south.navigateTo("/flights").screenshot("flights");
      south.pressButton("Plan moves for all conflicts");
      south.awaitText("#plan", "Moving 2 flights resolves 2 of 3 conflicts").screenshot("plan");
      south.page().setViewportSize(390, 844);
      south.screenshot("plan-phone");
      assertReadable(south);
      south.page().locator("main [name=notices]").first().uncheck();
      south.awaitText("#plan", "Selected moves: 1. Conflicts that they resolve: 1 of 3.");
      south.pressButton("Apply the selected moves").awaitText("#plan", "Moved 1 flight.");
      awaitJson(separateLine.northData, "conflict list", all -> all.size() == 2);
      south.pressButton("Search twice as far").awaitText("#plan", "left out of an earlier plan");
      south.pressButton("Also move the flights").awaitText("#plan", "resolves 1 of 2 conflicts");
      south.page().locator("main [name=notices]").first().uncheck();
      south.pressButton("Search twice as far").awaitText("#plan", "left out of an earlier plan");
      assertThat(south.takeErrors()).isEmpty();
    }
  }

  @Test
  void routeIsCheckedAndItsAlternativeDeclared() throws Exception {
    try (OfficerBrowser north = OfficerBrowser.open(browser, line.northData);
        OfficerBrowser south = OfficerBrowser.open(browser, line.southData)) {
      declareFlight(north, "ORBIT4", "FL450-470");
      awaitJson(line.southData, "notice list", all -> all.toString().contains("FL450"));
      south
          .navigateTo("/notices/new")
          .fillField("label", "SWIFT5")
          .fillField("where", "Zurich to 46.9 N 7.9 E to 46.24 N 6.11 E [airborne]")
          .fillField("levels", "FL470-490")
          .fillField("when", "+20")
          .fillField("speed", "420 kt")
          .awaitText("[data-note=speed]", "420 kt")
          .awaitText("#check-said", "1 possible conflict");
      south.screenshot("route-typed");
      south.page().setViewportSize(390, 844);
      south.pressButton("Check for conflicts").awaitText("#advice", "2000 ft up");
      assertReadable(south);
      south.screenshot("route-checked-phone");
      south.pressButton("Declare the alternative").page().waitForURL(Pattern.compile("said="));
      assertThat(south.navigateTo("/notices/new").locateAll("[name=where]").inputValue()).isEmpty();
      south.navigateTo(flightPagePath(south, "SWIFT5")).awaitText("#facts", "FL490");
      assertThat(south.takeErrors()).isEmpty();
    }
  }

  /** Uses a separate line, because the conflict is never resolved. */
  @Test
  void conflictOnAnotherDayFitsAPhoneScreen(@TempDir Path tempDir) throws Exception {
    try (TwoPartyLine other = new TwoPartyLine(tempDir).startBothNodes().agreeOnFirstTerms();
        OfficerBrowser north = OfficerBrowser.open(browser, other.northData);
        OfficerBrowser south = OfficerBrowser.open(browser, other.southData)) {
      south.page().setViewportSize(390, 844);
      for (OfficerBrowser desk : List.of(north, south)) {
        desk.navigateTo("/notices/new")
            .fillField("label", "LATE3")
            .fillField("where", "10 nm around zurich")
            .fillField("levels", "FL100-110")
            .fillField("when", "tomorrow 03:00 for 1h")
            .awaitText("#seen", " NM of ");
        desk.pressButton("Declare").page().waitForURL(Pattern.compile("said="));
      }
      awaitJson(
          other.southData,
          "conflict list",
          all -> hasElementWithField(all, "toBeAnsweredHere", "true"));
      assertReadable(south.navigateTo(flightPagePath(south, "LATE3")));
    }
  }

  @Test
  void staleFormOfASecondOfficerDoesNotUndoTheFirstAmendment() throws Exception {
    try (OfficerBrowser ann = OfficerBrowser.open(browser, line.northData);
        OfficerBrowser bea = OfficerBrowser.openWithoutScripts(browser, line.northData)) {
      String flight = declareFlight(ann, "TWO", "FL215-225");
      bea.navigateTo(flight + "/amend");
      ann.navigateTo(flight + "/amend")
          .fillField("levels", "FL300-310")
          .pressButton("Amend")
          .awaitText("#facts", "FL300–FL310");
      bea.fillField("where", "4 NM around Zurich")
          .pressButton("Amend")
          .awaitText("#told", "it is now version 2")
          .awaitText("[data-note=levels]", "FL300 to FL310")
          .awaitText("[data-note=where]", "4.0 NM");
      bea.pressButton("Amend")
          .awaitText("#facts", "4 NM around Zurich")
          .awaitText("#facts", "FL300");
    }
  }

  @Test
  void boardReportsFlyingAtOnceAndEndedAfterAConfirmation() throws Exception {
    try (OfficerBrowser north = OfficerBrowser.open(browser, line.northData)) {
      north.page().setViewportSize(390, 500);
      String row = declareFlight(north, "BOARD6", "FL520-530").replace("/notices/", "#flight-");
      north.navigateTo("/flights");
      assertReadable(north);

      north.click(north.locateAll(row + " th a"));
      north.locateAll("#selected button[value=ACTIVATED]").click();
      north.awaitText(row + "[aria-current]", "flying");
      PlaywrightAssertions.assertThat(north.locateAll(row)).isInViewport();

      PlaywrightAssertions.assertThat(north.locateAll("#selected button[value=ENDED]")).isHidden();
      north.locateAll("#selected .end-flight summary").click();
      north.pressButton("Yes, end BOARD6").awaitText(row + ".past", "ended");
      north.locateAll("#selected a[href*=repeat]").click();
      north.awaitText("h1", "Repeat flights");
      north.pressButton("Review the copies").awaitText(".import-table", "BOARD6");
      assertThat(north.takeErrors()).isEmpty();
    }
  }

  @Test
  void draftSurvivesAStopAndIsClearedOnceSubmitted() throws Exception {
    try (OfficerBrowser north = OfficerBrowser.open(browser, line.northData)) {
      north
          .navigateTo("/notices/new")
          .fillField("where", "5 NM around Zurich")
          .fillField("levels", "FL400-410");
      north.pressKey("F8");
      awaitJson(line.southData, "message list", all -> hasElementWithField(all, "kind", "STOP"));
      north.navigateTo("/notices/new").awaitText("[data-note=levels]", "FL400 to FL410");
      north.pressButton("Declare").awaitText("[data-note=when].bad", "Type the start and the end");
      north
          .fillField("when", "tomorrow 03:00 to 04:00")
          .pressButton("Declare")
          .page()
          .waitForURL(Pattern.compile("said="));
      assertThat(north.navigateTo("/notices/new").locateAll("[name=where]").inputValue()).isEmpty();
    }
  }

  @Test
  void allEmptyFieldsAreReportedAtOnce() throws Exception {
    try (OfficerBrowser north = OfficerBrowser.open(browser, line.northData)) {
      north
          .navigateTo("/incidents")
          .unfold("Open an incident")
          .locateAll("form[action='/act/incidents']")
          .evaluate("form => form.requestSubmit()");
      assertThat(north.locateAll("output.bad").allTextContents())
          .hasSizeGreaterThan(2)
          .containsOnly("Fill in this field.");
    }
  }
}
