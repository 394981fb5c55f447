package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import hotline.api.alarm.TodoSection;
import hotline.api.query.LineApi;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.request.TodoRequest;
import hotline.api.view.Certainty;
import hotline.api.view.FlightViews.Conflict;
import hotline.testkit.Await;
import hotline.testkit.InBrowser;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads North's list on a day of 24 sorties for each party, shortly before its first take-off. */
@InBrowser
class ListOfADayBrowserTest {
  @Test
  void flightThatIsAboutToLeaveKeepsItsCardAndTheRestOfTheDayIsCounted(@TempDir Path folder)
      throws Exception {
    try (TwoPartyLine line = RealisticDay.createLine(folder);
        Playwright playwright = OfficerBrowser.createPlaywright()) {
      LineApi north = line.startNode(line.northData).api();
      var _ = line.startNode(line.southData);
      line.agreeOnFirstTerms();
      Instant first = Instant.now().plusSeconds(600).truncatedTo(ChronoUnit.MINUTES);
      RealisticDay.declare(line, folder, first);
      Await.atMost(Duration.ofMinutes(2))
          .pollingEvery(Duration.ofMillis(200))
          .until(() -> isCompared(north), () -> "North has compared all flights");

      List<TodoItem> conflicts =
          north.todo().readList(TodoApi.Patience.LONG).items().stream()
              .filter(TodoItem::isConflict)
              .toList();
      assertThat(conflicts)
          .filteredOn(
              each -> first.plusSeconds(3_600).isBefore(Objects.requireNonNull(each.time())))
          .hasSizeGreaterThan(20)
          .allMatch(each -> !each.sounds() && each.section(first) == TodoSection.LATER);
      assertThat(conflicts)
          .filteredOn(each -> each.title().toString().contains("REAP51"))
          .hasSizeGreaterThan(5)
          .allMatch(each -> first.equals(each.time()))
          .filteredOn(TodoItem::sounds)
          .hasSize(1);
      List<String> keys = conflicts.stream().filter(TodoItem::sounds).map(TodoItem::key).toList();
      assertThat(north.submit(new TodoRequest.AcknowledgeItems(keys, "ops", "")).done()).isTrue();

      try (OfficerBrowser desk =
          OfficerBrowser.open(OfficerBrowser.launchChromium(playwright), line.northData)) {
        desk.page().setViewportSize(1_366, 768);
        desk.navigateTo("/messages")
            .awaitText("#todo-act-now .item:has-text('REAP51')", "to take-off")
            .awaitText("#todo-later .counted", "Plan moves for all")
            .screenshot("list-of-a-day");
        PlaywrightAssertions.assertThat(desk.locateAll("#todo-act-now h3:has-text('REAP51')"))
            .isInViewport();
        assertThat(desk.locateAll("#thread").innerText())
            .contains("await your answer")
            .doesNotContain("No messages yet");
        assertThat(desk.takeErrors()).isEmpty();
      }
    }
  }

  private static boolean isCompared(LineApi api) {
    List<Conflict> conflicts = api.conflicts().conflicts(false);
    return api.notices().notices(false).size() == 48
        && api.progress().runningTasks().isEmpty()
        && conflicts.size() > 30
        && conflicts.stream()
            .allMatch(each -> each.certainty() == Certainty.EXACT && each.messageId() != null);
  }
}
