package hotline.cli;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.LocatorAssertions.IsInViewportOptions;
import hotline.api.query.LineApi;
import hotline.api.request.PlanRequest;
import hotline.api.view.PlanViews;
import hotline.testkit.InBrowser;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the rows of the board and of a plan's page with the {@link RealisticDay}. */
@InBrowser
class BoardRowsBrowserTest {
  /** Finds the texts of the rows that leave their row, or that cover another text or a mark. */
  private static final String FIND_MISPLACED_TEXT_SCRIPT =
      """
      () => [...document.querySelectorAll(".board tr")].filter((row) => row.checkVisibility()).flatMap((row) => {
        const boxes = [...row.querySelectorAll("use.mark")].map((mark) => ["a mark", mark.getBoundingClientRect()]);
        const walker = document.createTreeWalker(row, NodeFilter.SHOW_TEXT);
        while (walker.nextNode()) {
          const { currentNode: text } = walker;
          if (!text.data.trim() || text.parentElement.closest(".hide, .in-lane")) continue;
          const range = document.createRange();
          range.selectNodeContents(text);
          boxes.push(...[...range.getClientRects()].map((box) => [text.data.trim(), box]));
        }
        const meet = (a, b) => a.left + 1 < b.right && b.left + 1 < a.right && a.top + 4 < b.bottom && b.top + 4 < a.bottom;
        const pane = row.closest(".pane").getBoundingClientRect();
        return boxes
          .filter(([, box]) => box.left < pane.left || box.right > pane.right || boxes.some(([, other]) => other !== box && meet(box, other)))
          .map(([text]) => `${row.cells[0].innerText}: ${text}`);
      })
      """;

  @TempDir static Path folder;
  private static TwoPartyLine line;
  private static Playwright playwright;
  private static Browser browser;
  private static PlanViews.Plan plan;

  @BeforeAll
  static void declareAndPlanTheDay() throws Exception {
    line = RealisticDay.createLine(folder);
    LineApi north = line.startNode(line.northData).api();
    LineApi south = line.startNode(line.southData).api();
    line.agreeOnFirstTerms();
    RealisticDay.declare(line, folder, Instant.now().plus(40, ChronoUnit.MINUTES));
    var _ = RealisticDay.awaitSettled(north, south);
    Assertions.assertThat(north.submit(new PlanRequest.Resolve(false)).done()).isTrue();
    RealisticDay.await(() -> !north.planner().plan().orElseThrow().state().inProgress());
    plan = north.planner().plan().orElseThrow();
    playwright = OfficerBrowser.createPlaywright();
    browser = OfficerBrowser.launchChromium(playwright);
  }

  @AfterAll
  static void stopLineAndBrowser() throws Exception {
    playwright.close();
    line.close();
  }

  private static OfficerBrowser openDesk(String code) throws Exception {
    OfficerBrowser desk = OfficerBrowser.open(browser, line.northData);
    desk.page().setViewportSize(1_366, 768);
    desk.navigateTo("/phrases").click(desk.locateAll("main [name=language][value=" + code + "]"));
    desk.locateAll("html[lang=" + code + "]").waitFor();
    return desk;
  }

  private static Locator row(OfficerBrowser desk, String callSign) {
    return desk.locateAll(".board tr:has(th :text-is('" + callSign + "'))");
  }

  private static Locator name(OfficerBrowser desk, String callSign) {
    return row(desk, callSign).locator("th a");
  }

  private static void assertReadable(OfficerBrowser desk, String picture) {
    desk.screenshot(picture);
    Assertions.assertThat(desk.page().evaluate(FIND_MISPLACED_TEXT_SCRIPT))
        .as(picture)
        .isEqualTo(List.of());
  }

  @ParameterizedTest
  @ValueSource(strings = {"en", "ar", "ru", "tr"})
  void rowsOfOneLineStayBesideASelectionAndShowThePlan(String code) throws Exception {
    try (OfficerBrowser desk = openDesk(code)) {
      assertReadable(desk.navigateTo("/flights"), "rows-day-" + code);
      Assertions.assertThat(desk.locateAll("#table > .board .where > :first-child").allInnerTexts())
          .hasSize(24)
          .noneMatch(route -> route.matches(".*\\d(\\.\\d|'[NS]).*"));

      for (String callSign : List.of("REAP51", "VIPER21", "HAWK14", "RLF37")) {
        desk.navigateTo("/flights").click(name(desk, callSign));
        assertReadable(desk, "rows-" + callSign + "-" + code);
        List<Locator> rows = desk.locateAll(".board tbody tr").all();
        Assertions.assertThat(rows).hasSize(9);
        for (Locator each : rows) {
          Assertions.assertThat(each.boundingBox().height).as(each.innerText()).isLessThan(26);
        }
        Assertions.assertThat(rows.stream().filter(BoardRowsBrowserTest::isWhollyVisible))
            .hasSizeGreaterThanOrEqualTo(8);
        assertThat(row(desk, callSign)).isInViewport(new IsInViewportOptions().setRatio(0.9));
        Assertions.assertThat(row(desk, callSign).locator(".lane").boundingBox().width)
            .isGreaterThanOrEqualTo(600);
      }

      assertReadable(desk.navigateTo("/plan"), "rows-plan-" + code);
      Assertions.assertThat(plan.moves()).isNotEmpty();
      plan.moves().forEach(move -> assertDrawn(desk, move));

      desk.page().setViewportSize(390, 844);
      for (String path : List.of("/flights", "/plan")) {
        desk.navigateTo(path).screenshot("rows-phone-" + path.substring(1) + "-" + code);
        Assertions.assertThat(
                desk.locateAll("main .board")
                    .evaluateAll("all => all.every((it) => it.scrollWidth <= it.clientWidth)"))
            .isEqualTo(true);
      }
      Assertions.assertThat(desk.takeErrors()).isEmpty();
    }
  }

  private static boolean isWhollyVisible(Locator row) {
    String script =
        """
        (row) => {
          const { left, top, bottom } = row.getBoundingClientRect();
          return [top + 2, bottom - 2].every((y) => row.contains(document.elementFromPoint(left + 20, y)));
        }
        """;
    return row.evaluate(script).equals(true);
  }

  /** Checks that the bar of a move is as far from its outline as the move is long. */
  private static void assertDrawn(OfficerBrowser desk, PlanViews.PlannedMove move) {
    Locator lane = desk.locateAll(".moves tr[data-key='" + move.entity() + "'] .lane");
    double shiftPx = lane.locator(".way").boundingBox().x - lane.locator(".before").boundingBox().x;
    Assertions.assertThat(shiftPx / lane.boundingBox().width * 3.5 * 3_600)
        .as(move.label())
        .isCloseTo((double) move.seconds(), Assertions.within(45.0));
  }

  @Test
  void rowsAreOneStopOfTabAndKeepTheFocus() throws Exception {
    try (OfficerBrowser desk = openDesk("en")) {
      desk.navigateTo("/flights");
      assertThat(row(desk, "VIPER21").locator(".where")).containsText("Orbit at Chur");
      assertThat(row(desk, "HAWK11").locator(".where"))
          .containsText(Pattern.compile("Orbit at \\d{3}°/\\d+ Luzern"));
      assertThat(row(desk, "DUST41").locator(".where")).containsText("Schwyz and back");
      assertThat(row(desk, "RLF32").locator(".where")).containsText("LSZB–LSZS");

      desk.locateAll("#table > .board .paging a").focus();
      assertThat(name(desk.pressKey("Tab"), "REAP51")).isFocused();
      assertThat(desk.pressKey("Tab").locateAll("#others > summary")).isFocused();
      desk.pressKey("Shift+Tab").pressKey("ArrowDown").pressKey("ArrowRight");
      assertThat(row(desk, "RLF31").locator("[data-key=ready]")).isFocused();
      assertThat(name(desk.pressKey("ArrowDown"), "DUST41")).isFocused();

      desk.pressKey("Enter").awaitText("#selected h2", "DUST41");
      assertThat(name(desk, "DUST41")).isFocused();
      desk.page()
          .evaluate(
              """
              () => new Promise((done) => {
                document.addEventListener("hotline:changed", () => done(), { once: true });
                hotline.refreshSoon();
              })
              """);
      assertThat(name(desk, "DUST41")).isFocused();
      assertThat(desk.locateAll(".board tbody [tabindex='0']")).hasCount(1);

      assertThat(name(desk.pressKey("End"), "DUST42")).isFocused();
      assertThat(name(desk.pressKey("ArrowDown"), "RLF33")).isFocused();
      assertThat(name(desk.pressKey("ArrowUp"), "DUST42")).isFocused();
      assertThat(desk.locateAll("#selected h2")).hasText("DUST41");
      Assertions.assertThat(desk.takeErrors()).isEmpty();
    }
  }
}
