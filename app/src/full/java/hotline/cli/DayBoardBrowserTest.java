package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.testkit.InBrowser;
import hotline.text.Language;
import hotline.text.Languages;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plans a day from a sheet, resolves its conflicts on the board, and takes a late sortie. */
@InBrowser
class DayBoardBrowserTest {
  private static final int SORTIES = 12;

  private final Instant now = Instant.now().truncatedTo(ChronoUnit.MINUTES);

  private Instant in(int minutes) {
    return now.plus(minutes, ChronoUnit.MINUTES);
  }

  /** Sortie 0 should have left six minutes ago. Each sortie flies along a latitude of its own. */
  private String sheet() {
    StringBuilder sheet = new StringBuilder("call sign\tcategory\tdate\tstart\troute\n");
    for (int i = 0; i < SORTIES; i++) {
      String start = in(i == 0 ? -6 : 60 + 15 * i).toString();
      int lat = 30 + i;
      sheet.append("HAWK" + i + "\tpatrol\t" + start.substring(0, 10) + "\t");
      sheet.append(start.substring(11, 16) + "Z\t");
      sheet.append(lat + "N 7E [take off 1000 ft, 300 kt, rate 3000 ft/min] to ");
      sheet.append(lat + "N 9E [FL190, stay 20 min, 5 NM] to " + lat + "N 7E [land 1000 ft]\n");
    }
    return sheet.toString();
  }

  private void declareOnTheOrbitOf(LineApi south, int sortie) {
    var area =
        new NoticeRequest.Volume(
            List.of("3 NM around " + (30 + sortie) + "N 9E"),
            null,
            "FL180",
            "FL190",
            in(85 + 15 * sortie).toString(),
            "for 10 min",
            null);
    var reply =
        south.submit(NoticeRequest.Declare.builder("patrol").volumes(List.of(area)).build());
    assertThat(reply.done()).as(reply.toString()).isTrue();
  }

  private static Locator row(OfficerBrowser desk, int sortie) {
    return desk.locateAll(".board tr:has(th :text-is('HAWK" + sortie + "'))");
  }

  private static void apply(OfficerBrowser desk, int sortie) {
    assertThat(desk.locateAll("#selected .trace.proposed polygon").count()).isPositive();
    assertThat(row(desk, sortie).locator(".mark").count()).isPositive();
    desk.click(desk.locateAll("#apply button")).awaitText("#told:not(.p2)", "HAWK" + sortie);
    desk.locateAll(".board tr[aria-current]:not(:has(.mark))").waitFor();
  }

  @ParameterizedTest
  @ValueSource(strings = {"en", "ar", "ru", "tr"})
  void dayIsPlannedResolvedAndFlown(String code, @TempDir Path folder) throws Exception {
    Language language = Languages.BUILT_IN.get(code);
    try (TwoPartyLine line = new TwoPartyLine(folder);
        Playwright playwright = OfficerBrowser.createPlaywright()) {
      line.startNode(line.northData);
      LineApi south = line.startNode(line.southData).api();
      line.agreeOnFirstTerms();
      List.of(2, 5, 8).forEach(sortie -> declareOnTheOrbitOf(south, sortie));
      Browser browser = OfficerBrowser.launchChromium(playwright);
      try (OfficerBrowser desk = OfficerBrowser.open(browser, line.northData)) {
        desk.page().setViewportSize(1_366, 768);
        desk.navigateTo("/phrases")
            .click(desk.locateAll("main [name=language][value=" + code + "]"));
        desk.locateAll("html[lang=" + code + "][dir=" + language.direction() + "]").waitFor();
        desk.navigateTo("/notices/import").click(desk.locateAll("main summary"));
        desk.fillField("pasted", sheet()).pressButton(language.text("import.read-text"));
        desk.screenshot("board-sheet-" + code);
        assertThat(desk.locateAll("input[name=keys]:checked").count()).isEqualTo(SORTIES);
        desk.pressButton(language.text("import.declare"));
        TwoPartyLine.awaitJson(
            line.northData,
            "conflict list",
            all ->
                all.valueStream()
                        .filter(it -> it.get("certainty").asString().equals("EXACT"))
                        .count()
                    == 3);

        desk.navigateTo("/flights").screenshot("board-day-" + code);
        for (int i = 0; i < SORTIES; i++) {
          PlaywrightAssertions.assertThat(row(desk, i)).isInViewport();
        }
        checkTheLateSortieAmongConflicts(desk, language);
        resolveByTimeLevelAndProposal(desk, language);
        TwoPartyLine.awaitJson(line.northData, "conflict list", all -> all.isEmpty());

        desk.click(row(desk, 0).locator("[data-key=ready]"));
        desk.awaitText(".take-off-answer", language.text("take-off.result.clear"));
        desk.screenshot("board-ready-" + code);
        desk.click(desk.locateAll("#departure button[value=NOW]"));
        desk.awaitText(
            ".board tr:has-text('HAWK0') .state", language.text("notice.state.activated"));
        assertThat(desk.takeErrors()).isEmpty();
      }
      chooseOnAPhoneWithoutScripts(browser, line, code);
    }
  }

  /** The late sortie cannot fly as declared, so the board must give no finding about that. */
  private static void checkTheLateSortieAmongConflicts(OfficerBrowser desk, Language language) {
    desk.click(row(desk, 0).locator("th a"))
        .awaitText("#departure", language.text("board.overdue"));
    desk.click(row(desk, 0).locator("[data-key=ready]"));
    desk.awaitText("#departure", language.text("board.take-off-now"));
    PlaywrightAssertions.assertThat(desk.locateAll(".take-off-answer")).isInViewport();
    assertThat(desk.locateAll("#finding").count()).isZero();
    desk.screenshot("board-late-" + language.code());
  }

  private static void resolveByTimeLevelAndProposal(OfficerBrowser desk, Language language) {
    desk.click(row(desk, 2).locator("th a"));
    desk.awaitText("#finding", language.text("board.finding.conflict"));
    desk.click(desk.locateAll(".take-offs a[href*='seconds=1500#']"));
    desk.screenshot("board-time-" + language.code());
    apply(desk, 2);

    desk.click(row(desk, 5).locator("th a"));
    desk.click(desk.locateAll(".side-plot a[href*='feet=2000&']"));
    desk.awaitText("#finding", "FL210").screenshot("board-level-" + language.code());
    apply(desk, 5);

    desk.click(row(desk, 8).locator("th a")).pressButton(language.text("board.search"));
    desk.click(desk.locateAll(".proposals a")).screenshot("board-proposal-" + language.code());
    desk.click(desk.locateAll("#selected form[method=get] button")).page().waitForURL("**#finding");
    PlaywrightAssertions.assertThat(row(desk, 8)).isInViewport();
    apply(desk, 8);
  }

  private static void chooseOnAPhoneWithoutScripts(Browser browser, TwoPartyLine line, String code)
      throws Exception {
    try (OfficerBrowser phone = OfficerBrowser.openWithoutScripts(browser, line.northData)) {
      phone.page().setViewportSize(390, 800);
      phone.navigateTo("/flights").screenshot("board-phone-" + code);
      phone.click(row(phone, 11).locator("th a"));
      for (String seconds : List.of("600", "-600")) {
        phone.locateAll("#selected select[name=seconds]").selectOption(seconds);
        assertThat(phone.locateAll("#apply").isVisible())
            .as("before the choice is shown")
            .isFalse();
        phone.click(phone.locateAll("#selected form[method=get] button"));
        phone.locateAll("#apply").waitFor();
      }
      phone.screenshot("board-phone-chosen-" + code);
      PlaywrightAssertions.assertThat(phone.locateAll("#apply button")).isInViewport();
      phone.page().keyboard().press("Tab");
      PlaywrightAssertions.assertThat(phone.locateAll("#apply button")).isFocused();
      phone.click(phone.locateAll("#apply button")).awaitText("#told:not(.p2)", "HAWK11");
    }
  }
}
