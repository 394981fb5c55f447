package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.Cli.singleArgument;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.LocatorAssertions.IsInViewportOptions;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import hotline.api.query.LineApi;
import hotline.api.view.FlightViews;
import hotline.testkit.InBrowser;
import hotline.text.Language;
import hotline.text.Languages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reviews a mixed day of 24 invented sorties, with an ambiguous and an unknown place. */
@InBrowser
class ImportReviewBrowserTest {
  private static final int ROWS_ON_FIRST_SCREEN = 12;

  private static String day(String party) throws IOException {
    return RealisticDay.sheet(party)
        .replace("2027-03-04", LocalDate.now(ZoneOffset.UTC).plusDays(2).toString());
  }

  private static Locator row(OfficerBrowser desk, String callSign) {
    return desk.locateAll(".import-table tbody:has(th :text-is('" + callSign + "'))");
  }

  @Test
  void dayIsReviewedInEachLanguageAndThenAnsweredAndDeclared(@TempDir Path folder)
      throws Exception {
    try (TwoPartyLine line = RealisticDay.createLine(folder);
        Playwright playwright = OfficerBrowser.createPlaywright()) {
      LineApi north = line.startNode(line.northData).api();
      line.startNode(line.southData);
      line.agreeOnFirstTerms();
      line.changeTerms(
          "--zone",
          singleArgument("area=Area=45.8 N 5.9 E;47.8 N 5.9 E;47.8 N 10.5 E;45.8 N 10.5 E"));
      Path south = Files.writeString(line.scratchFile("south.csv"), day("south"));
      runSuccessfully("notice import --declare --data", line.southData, south);
      TwoPartyLine.awaitJson(line.northData, "notice list", all -> all.size() == 24);
      Path sheet =
          Files.writeString(
              line.scratchFile("north.csv"),
              day("north").replace("46.88N 8.64E", "Buchs").replace("46.60N 7.70E", "TANGO"));

      Browser browser = OfficerBrowser.launchChromium(playwright);
      try (OfficerBrowser desk = OfficerBrowser.open(browser, line.northData)) {
        for (String code : List.of("ar", "ru", "tr", "en")) {
          Language language = Languages.BUILT_IN.get(code);
          desk.page().setViewportSize(1_366, 768);
          desk.navigateTo("/phrases")
              .click(desk.locateAll("main [name=language][value=" + code + "]"));
          desk.locateAll("html[lang=" + code + "]").waitFor();
          desk.navigateTo("/notices/import").locateAll("input[name=file]").setInputFiles(sheet);
          desk.pressButton(language.text("import.read")).screenshot("import-review-" + code);
          assertFirstScreen(desk, language);
          assertPhoneShowsATappedRow(desk);
        }
        desk.page().setViewportSize(1_366, 768);
        assertKeysSelectAndTick(desk);
        answerBothQuestions(desk);
        assertThat(north.points().listedPoints("", 0, 10).toString())
            .contains("TANGO")
            .doesNotContain("BUCHS");
        assertDeclarationConfirmsTheMeetings(desk, line, north);
        assertThat(desk.takeErrors()).isEmpty();
      }
    }
  }

  private static void assertFirstScreen(OfficerBrowser desk, Language language) {
    desk.awaitText(".as-read .selected", "REAP51");
    Locator rows = desk.locateAll(".import-table tbody");
    assertThat(rows.locator("th").allInnerTexts())
        .hasSize(24)
        .startsWith("REAP51", "TEXACO1", "RLF31", "DUST41", "HAWK11");
    for (Locator each : List.of(rows.nth(ROWS_ON_FIRST_SCREEN - 1), rows.first().locator("th"))) {
      PlaywrightAssertions.assertThat(each).isInViewport(new IsInViewportOptions().setRatio(1));
    }
    assertThat(row(desk, "HAWK11").boundingBox().height).as("one line").isLessThan(30);
    assertThat(row(desk, "REAP51").innerText())
        .contains(language.text("review.needs-answer"), language.text("review.unknown"));
    assertThat(row(desk, "VIPER21").innerText()).contains("Chur", "FL180–200", "≤");
    assertThat(desk.locateAll(".import-shared summary").count()).isEqualTo(2);
    assertThat(desk.textOf(".import-table"))
        .doesNotContain(language.text("review.brief.short-leg"));
    assertThat(desk.locateAll("map-figure").getAttribute("data-figure"))
        .contains("\"name\":\"A\"", "\"name\":\"B\"");
  }

  private static void assertPhoneShowsATappedRow(OfficerBrowser desk) {
    desk.page().setViewportSize(390, 844);
    desk.click(row(desk, "DUST41").locator(".route")).awaitText(".as-read .selected", "Schwyz");
    assertThat(desk.locateAll(".content, .import-list > .scroll").all())
        .allMatch(each -> each.evaluate("it => it.scrollWidth <= it.clientWidth").equals(true));
  }

  private static void assertKeysSelectAndTick(OfficerBrowser desk) {
    desk.click(row(desk, "HAWK11").locator("a")).pressKey("Space");
    desk.awaitText("#import-declare", "Declare 21 flights").pressKey("ArrowDown");
    desk.awaitText(".as-read .selected", "Orbit at Chur (CH)");
    PlaywrightAssertions.assertThat(row(desk, "VIPER21").locator("a")).isFocused();
    assertThat(desk.locateAll("map-figure").getAttribute("data-figure")).contains("VIPER21");
    assertThat(row(desk, "HAWK11").locator("input").isChecked()).isFalse();
  }

  private static void answerBothQuestions(OfficerBrowser desk) {
    desk.click(row(desk, "REAP51").locator("[data-letter=A]"))
        .awaitText("#row-counts", "1 needs an answer");
    desk.fillField("map-point-TANGO", "46.60N 7.70E").pressKey("Enter");
    desk.awaitText("#row-counts", "New: 24").awaitText("#import-declare", "Declare 23 flights");
    assertThat(row(desk, "HAWK11").locator("input").isChecked()).as("stays unticked").isFalse();
    row(desk, "HAWK11").locator("input").check();
  }

  /** The meetings that the review counts are those that the node finds among declared flights. */
  private static void assertDeclarationConfirmsTheMeetings(
      OfficerBrowser desk, TwoPartyLine line, LineApi north) {
    int counted =
        desk.locateAll(".import-table .among").allTextContents().stream()
            .mapToInt(text -> Integer.parseInt(text.replaceAll("\\D", "")))
            .sum();
    desk.pressButton("Declare 24 flights").awaitText("#told", "Items sent: 24 of 24");
    TwoPartyLine.awaitJson(
        line.northData,
        "notice list",
        _ ->
            north.notices().notices(false).stream().filter(FlightViews.Notice::own).count() == 24
                && 2 * north.flightAttention().ownMeetings().size() == counted);
    assertThat(counted).isPositive();
  }
}
