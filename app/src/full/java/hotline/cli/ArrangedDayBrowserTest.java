package hotline.cli;

import static hotline.cli.RealisticDay.await;
import static hotline.cli.RealisticDay.awaitSettled;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Playwright;
import hotline.api.query.LineApi;
import hotline.api.request.PlanRequest;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.PlanViews;
import hotline.console.conflict.ConflictText;
import hotline.testkit.InBrowser;
import hotline.testkit.LongTest;
import hotline.text.Language;
import hotline.text.Languages;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plans a mixed day of 24 invented sorties for each party, and arranges every conflict that the
 * planners leave. North's officer proposes in English, and South's agrees in Russian. The test
 * prints the forms that were used, and the number of presses.
 */
@InBrowser
@LongTest
class ArrangedDayBrowserTest {
  private static final Language ENGLISH = Language.ENGLISH;
  private static final Language RUSSIAN = Languages.BUILT_IN.get("ru");

  private final Map<String, Integer> countsByForm = new TreeMap<>();

  @Test
  void everyConflictThatThePlannersLeaveIsArranged(@TempDir Path folder) throws Exception {
    try (TwoPartyLine line = RealisticDay.createLine(folder);
        Playwright playwright = OfficerBrowser.createPlaywright()) {
      LineApi north = line.startNode(line.northData).api();
      LineApi south = line.startNode(line.southData).api();
      line.agreeOnFirstTerms();
      RealisticDay.declare(line, folder, Instant.now().plus(2, ChronoUnit.DAYS));
      int found = awaitSettled(north, south).size();
      plan(north);
      var _ = awaitSettled(north, south);
      plan(south);
      List<Conflict> left = awaitSettled(north, south);
      assertThat(left).isNotEmpty();

      Browser browser = OfficerBrowser.launchChromium(playwright);
      try (OfficerBrowser proposer = OfficerBrowser.open(browser, line.northData);
          OfficerBrowser other = OfficerBrowser.open(browser, line.southData)) {
        List.of(proposer, other).forEach(each -> each.page().setViewportSize(1_366, 768));
        other.navigateTo("/phrases").click(other.locateAll("main [name=language][value=ru]"));
        other.navigateTo("/flights");
        int proposing = 0;
        int agreeing = 0;
        for (Conflict conflict : left) {
          proposing +=
              proposer.countActions(
                  () -> propose(proposer, conflict, "form:has([name=separation])"));
          await(() ->
              south.conflicts().conflicts(false).stream()
                  .anyMatch(each -> each.proposal() != null));
          if (south.conflicts().conflicts(false).stream().noneMatch(Conflict::awaitsOurAgreement)) {
            // A part of South's flight that North does not know cannot keep to the figures.
            countsByForm.merge("unfit", 1, Integer::sum);
            proposing +=
                proposer.countActions(() -> propose(proposer, conflict, "form:has([name=words])"));
          }
          agreeing += other.countActions(() -> agree(other, south, conflict));
        }
        System.out.printf(
            "%d conflicts, %d left by the planners: %s; %d presses at North, %d at South%n",
            found, left.size(), countsByForm, proposing, agreeing);

        await(() -> north.conflicts().conflicts(false).stream().allMatch(Conflict::arranged));
        for (LineApi room : List.of(north, south)) {
          assertThat(room.conflicts().conflicts(false))
              .hasSameSizeAs(left)
              .allMatch(Conflict::arranged);
          assertThat(room.todo().todoItems())
              .noneMatch(
                  each -> each.sounding() && each.kind().name().matches("CONFLICT|QUESTION"));
        }
        proposer
            .navigateTo("/flights")
            .awaitText("#todo-arranged", ENGLISH.text("arrangement.not-clear"));
        assertThat(proposer.locateAll(".board .mark.arranged").count()).isPositive();
        proposer.screenshot("arranged-board");
        other.navigateTo(
            "/?view=map&select="
                + ConflictText.selectionKey(south.conflicts().conflicts(false).getFirst()));
        other
            .awaitText(".side-moves", RUSSIAN.text("arrangement.not-clear"))
            .screenshot("arranged-side");
        proposer
            .navigateTo("/todo")
            .awaitText("main", ENGLISH.text("pilot.told"))
            .screenshot("arranged-list");
        proposer
            .navigateTo("/breaches")
            .awaitText("main", ENGLISH.text("statistics.conflicts"))
            .screenshot("arranged-statistics");
        assertThat(proposer.takeErrors()).isEmpty();
        assertThat(other.takeErrors()).isEmpty();
      }
    }
  }

  /** Selecting the conflict is done by its address, and is not counted as a press. */
  private void propose(OfficerBrowser desk, Conflict conflict, String formSelector) {
    desk.navigateTo("/?view=map&select=" + ConflictText.selectionKey(conflict));
    desk.click(desk.locateAll(".side-moves a[href^='/arrange']"));
    // The officer skips figures that the page says would be refused.
    var usable =
        new Locator.FilterOptions().setHasNotText(ENGLISH.text("arrangement.refused.contradicts"));
    Locator form = desk.locateAll("main .pane").filter(usable).locator(formSelector).first();
    String method = form.locator("[name=separation]").inputValue();
    if (countsByForm.merge(method, 1, Integer::sum) == 1) {
      desk.screenshot("arranged-form-" + method);
    }
    if (method.equals("WORDS")) {
      desk.fillField("words", "North keeps to the west, and South to the east.");
    }
    desk.page().evaluate("sessionStorage.removeItem('hotline.pressed')");
    desk.click(form.locator("button"));
    assertThat(desk.locateAll("#told.p2").allTextContents()).as("refusals").isEmpty();
  }

  private void agree(OfficerBrowser desk, LineApi api, Conflict conflict) {
    await(() -> api.conflicts().conflicts(false).stream().anyMatch(Conflict::awaitsOurAgreement));
    desk.navigateTo(
        "/?view=map&select=conflict:" + conflict.otherEntity() + "." + conflict.ownEntity());
    desk.awaitText(".side-moves", RUSSIAN.text("arrangement.answer.agree"));
    desk.screenshot("arranged-proposal");
    desk.page().evaluate("sessionStorage.removeItem('hotline.pressed')");
    desk.click(desk.locateAll(".side-moves form[action$='/agree'] button"));
    await(() -> api.conflicts().conflicts(false).stream().noneMatch(Conflict::awaitsOurAgreement));
  }

  private static void plan(LineApi api) {
    assertThat(api.submit(new PlanRequest.Resolve(false)).done()).isTrue();
    await(() -> !api.planner().plan().orElseThrow().state().inProgress());
    PlanViews.Plan plan = api.planner().plan().orElseThrow();
    if (!plan.moves().isEmpty()) {
      assertThat(api.submit(new PlanRequest.Apply(plan.id(), null)).done()).isTrue();
      await(() -> !api.planner().plan().orElseThrow().state().inProgress());
    }
  }
}
