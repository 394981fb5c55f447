package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import hotline.api.query.LineApi;
import hotline.api.query.OutlookApi.FlightOutlook;
import hotline.api.query.OutlookApi.Prospect;
import hotline.api.view.FlightMoves.SuggestedMove;
import hotline.api.view.FlightViews.Notice;
import hotline.console.present.FlightText;
import hotline.testkit.InBrowser;
import hotline.text.Language;
import hotline.text.Languages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Resolves conflicts of the realistic day in the panel of the board, and takes a late sortie. Each
 * language continues with the day as the previous one has left it.
 */
@InBrowser
class DayBoardBrowserTest {
  private static final int PANEL_HEIGHT_MAX_PX = 355;
  private static final int OUTLINE_HEIGHT_MIN_PX = 6;

  @TempDir static Path folder;
  private static TwoPartyLine line;
  private static LineApi north;

  @BeforeAll
  static void declareTheDay() throws Exception {
    line = RealisticDay.createLine(folder);
    north = line.startNode(line.northData).api();
    LineApi south = line.startNode(line.southData).api();
    line.agreeOnFirstTerms();
    RealisticDay.declare(line, folder, inMinutes(120));
    assertThat(RealisticDay.awaitSettled(north, south)).hasSizeGreaterThan(30);
  }

  @AfterAll
  static void stopLine() throws IOException {
    line.close();
  }

  private static Instant inMinutes(int minutes) {
    return Instant.now().truncatedTo(ChronoUnit.MINUTES).plus(minutes, ChronoUnit.MINUTES);
  }

  private static FlightOutlook outlookOf(Notice flight) {
    return north.outlooks().outlook(flight.entity(), new SuggestedMove(0, 0)).orElseThrow();
  }

  private static Notice flightWith(Predicate<FlightOutlook> condition) {
    return north.notices().notices(false).stream()
        .filter(each -> each.own() && condition.test(outlookOf(each)))
        .findFirst()
        .orElseThrow();
  }

  private static Locator row(OfficerBrowser desk, String callSign) {
    return desk.locateAll(".board tr:has(th :text-is('" + callSign + "'))");
  }

  private static void select(OfficerBrowser desk, Notice flight) {
    desk.navigateTo("/flights?select=flight:" + flight.entity());
  }

  @ParameterizedTest
  @CsvSource({"en, 30", "ar, 31", "ru, 32", "tr, 33"})
  void conflictsAreResolvedAndALateSortieLeaves(String code, int latitude) throws Exception {
    Language language = Languages.BUILT_IN.get(code);
    try (Playwright playwright = OfficerBrowser.createPlaywright()) {
      Browser browser = OfficerBrowser.launchChromium(playwright);
      try (OfficerBrowser desk = OfficerBrowser.open(browser, line.northData)) {
        desk.page().setViewportSize(1_366, 768);
        desk.navigateTo("/phrases")
            .click(desk.locateAll("main [name=language][value=" + code + "]"));
        desk.locateAll("html[lang=" + code + "][dir=" + language.direction() + "]").waitFor();

        assertPanelShowsEachConflict(desk, flightWith(it -> it.present().conflicts() > 8));
        desk.screenshot("board-crowded-" + code);
        Notice onMap = flightWith(it -> it.present().conflicts() == 2);
        assertPanelShowsEachConflict(desk, onMap);
        assertThat(desk.locateAll("tr[aria-current] text.number").allTextContents())
            .as("the numbers in the row, which joins those that collide")
            .isIn(List.of("1", "2"), List.of("1–2"));
        desk.screenshot("board-day-" + code);
        chooseWithTheKeyboard(desk, onMap);
        applyAProposalThatLeavesConflicts(desk, code);
        takeALateSortie(desk, language, latitude);
        assertThat(desk.takeErrors()).isEmpty();
      }
      chooseOnAPhoneWithoutScripts(browser, code);
    }
  }

  private static void assertPanelShowsEachConflict(OfficerBrowser desk, Notice flight) {
    select(desk, flight);
    int count = outlookOf(flight).present().conflicts();
    Locator panel = desk.locateAll("#selected");
    assertThat(panel.boundingBox().height).isLessThanOrEqualTo(PANEL_HEIGHT_MAX_PX);
    assertThat(panel.evaluate("it => it.scrollHeight > it.clientHeight + 1")).isEqualTo(false);
    assertThat(panel.locator("path.declared").count()).isOne();
    assertThat(panel.locator("path.met").all())
        .hasSize(count)
        .allMatch(each -> each.boundingBox().height >= OUTLINE_HEIGHT_MIN_PX);
    assertThat(panel.locator(".findings .conflict-number:not(.unknown)").allTextContents())
        .hasSize(count)
        .isEqualTo(panel.locator(".flight-profile .conflict-number").allTextContents());
    assertThat(panel.locator("map-figure").count()).isEqualTo(count > 2 ? 0 : 1);
    assertThat(panel.locator("#time-0").getAttribute("data-count")).isEqualTo("" + count);
    assertThat(panel.locator(".proposals [aria-current], #apply").count()).isZero();
  }

  private static void chooseWithTheKeyboard(OfficerBrowser desk, Notice flight) {
    desk.locateAll("#level-0").focus();
    desk.page().keyboard().press("Tab");
    PlaywrightAssertions.assertThat(desk.locateAll("#time-0")).isFocused();
    for (int seconds : List.of(300, 600, 900)) {
      desk.page().keyboard().press("ArrowRight");
      PlaywrightAssertions.assertThat(desk.locateAll("#time-" + seconds + "[aria-current]"))
          .isFocused();
    }
    desk.page().keyboard().press("Shift+Tab");
    desk.page().keyboard().press("ArrowRight");
    desk.locateAll(".chosen-move[data-move$=':900']:not([data-move^='0:'])").waitFor();
    PlaywrightAssertions.assertThat(desk.locateAll(".levels a[aria-current]")).isFocused();
    assertThat(outlookOf(flight).version())
        .as("a choice changes nothing")
        .isEqualTo(flight.version());
  }

  private static void applyAProposalThatLeavesConflicts(OfficerBrowser desk, String code) {
    Notice flight =
        flightWith(it -> it.proposals().stream().anyMatch(each -> each.conflicts() > 0));
    List<Prospect> proposals = outlookOf(flight).proposals();
    assertThat(proposals).extracting(Prospect::conflicts).isSorted().hasSizeLessThan(4);
    int remaining = proposals.getLast().conflicts();
    select(desk, flight);

    desk.click(desk.locateAll(".proposals a").last()).locateAll("#apply").waitFor();
    PlaywrightAssertions.assertThat(desk.locateAll(".proposals a[aria-current]")).isFocused();
    assertThat(desk.locateAll("#selected path.met").count()).isEqualTo(remaining);
    desk.screenshot("board-proposal-" + code);
    desk.page().setViewportSize(1_053, 730);
    PlaywrightAssertions.assertThat(desk.locateAll("#apply button")).isInViewport();
    PlaywrightAssertions.assertThat(desk.locateAll("#take-offs")).isInViewport();
    desk.screenshot("board-narrow-" + code);
    desk.page().setViewportSize(1_366, 768);
    desk.click(desk.locateAll("#apply button"))
        .awaitText("#told:not(.p2)", FlightText.nameOf(flight));

    RealisticDay.await(() ->
        outlookOf(flight).version() > flight.version() && outlookOf(flight).present().isComplete());
    assertThat(outlookOf(flight).present().conflicts()).isEqualTo(remaining);
    PlaywrightAssertions.assertThat(desk.locateAll("#selected path.met")).hasCount(remaining);
  }

  /** The sortie should have left six minutes ago, so the panel gives no finding about its plan. */
  private static void takeALateSortie(OfficerBrowser desk, Language language, int latitude)
      throws IOException {
    String name = "LATE" + latitude;
    String start = inMinutes(-6).toString();
    Path sheet = folder.resolve(name + ".csv");
    Files.writeString(
        sheet,
        """
        call sign,category,date,start,route
        %s,patrol,%s,%sZ,"%4$dN 7E [take off 1000 ft, 300 kt, rate 3000 ft/min] \
        to %4$dN 9E [FL190, stay 20 min, 5 NM] to %4$dN 7E [land 1000 ft]"
        """
            .formatted(name, start.substring(0, 10), start.substring(11, 16), latitude));
    Cli.runSuccessfully("notice import --declare --data", line.northData, sheet);
    desk.navigateTo("/flights").click(row(desk, name).locator("th a"));
    desk.awaitText("#departure", language.text("board.overdue"));
    desk.click(row(desk, name).locator("[data-key=ready]"));
    desk.awaitText("#departure", language.text("take-off.result.clear"));
    PlaywrightAssertions.assertThat(desk.locateAll(".take-off-answer[data-flight=" + name + "]"))
        .isInViewport();
    assertThat(desk.locateAll("#outlook").count()).isZero();
    desk.screenshot("board-late-" + language.code());
    desk.click(desk.locateAll("#departure button[value=NOW]"));
    desk.awaitText(".board tr:has-text('" + name + "')", language.text("board.flying"));

    // The take-off time is rounded, and a change is refused until it has passed.
    RealisticDay.await(() ->
        north.notices().notices(false).stream()
            .filter(each -> name.equals(each.label()))
            .allMatch(each -> outlookOf(each).takeOff().isBefore(Instant.now())));
    desk.click(row(desk, name).locator("th a")).click(desk.locateAll("#change summary"));
    desk.locateAll("#change [name=level]").first().fill("FL250");
    desk.screenshot("board-change-" + language.code());
    desk.click(desk.locateAll("#change [name=laterLegs]"));
    PlaywrightAssertions.assertThat(desk.locateAll("#departure button[value=NOW]")).isInViewport();
    desk.awaitText(".flight-profile", "FL250");
    desk.screenshot("board-airborne-" + language.code());
  }

  private static void chooseOnAPhoneWithoutScripts(Browser browser, String code) throws Exception {
    Notice flight = flightWith(it -> !it.proposals().isEmpty());
    try (OfficerBrowser phone = OfficerBrowser.openWithoutScripts(browser, line.northData)) {
      phone.page().setViewportSize(390, 800);
      phone
          .navigateTo("/phrases")
          .click(phone.locateAll("main [name=language][value=" + code + "]"));
      select(phone, flight);
      phone.click(phone.locateAll("#time-600"));
      PlaywrightAssertions.assertThat(phone.locateAll("#time-600[aria-current]")).isFocused();
      phone.click(phone.locateAll(".proposals a")).locateAll("#apply").waitFor();
      phone.screenshot("board-phone-" + code);
      PlaywrightAssertions.assertThat(phone.locateAll("#apply button")).isInViewport();
      phone
          .click(phone.locateAll("#apply button"))
          .awaitText("#told:not(.p2)", FlightText.nameOf(flight));
    }
  }
}
