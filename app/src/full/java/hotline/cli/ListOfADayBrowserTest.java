package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.Cli.singleArgument;
import static java.nio.charset.StandardCharsets.UTF_8;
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
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads North's list on a day of 24 sorties for each party, shortly before its first take-off. */
@InBrowser
class ListOfADayBrowserTest {
  private static final Instant FIRST_TAKE_OFF = Instant.parse("2027-03-04T06:00:00Z");
  private static final Pattern START = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d),(\\d\\d:\\d\\d)Z");

  @Test
  void flightThatIsAboutToLeaveKeepsItsCardAndTheRestOfTheDayIsCounted(@TempDir Path folder)
      throws Exception {
    try (TwoPartyLine line = new TwoPartyLine(folder);
        Playwright playwright = OfficerBrowser.createPlaywright()) {
      LineApi north = line.startNode(line.northData).api();
      var _ = line.startNode(line.southData);
      line.agreeOnFirstTerms();
      line.changeTerms(
          "--zone",
          singleArgument("area=Area=45.8 N 5.9 E;47.8 N 5.9 E;47.8 N 10.5 E;45.8 N 10.5 E"));
      Instant first = Instant.now().plusSeconds(600).truncatedTo(ChronoUnit.MINUTES);
      importDay(line.southData, "south", first, folder);
      importDay(line.northData, "north", first, folder);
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

  private static void importDay(Path data, String party, Instant first, Path folder)
      throws IOException {
    Duration shift = Duration.between(FIRST_TAKE_OFF, first);
    Path sheet = folder.resolve(party + ".csv");
    try (InputStream in =
        ListOfADayBrowserTest.class.getResourceAsStream("arranged/day-" + party + ".csv")) {
      Files.writeString(
          sheet,
          START
              .matcher(new String(Objects.requireNonNull(in).readAllBytes(), UTF_8))
              .replaceAll(each -> {
                Instant start = Instant.parse(each.group(1) + "T" + each.group(2) + ":00Z");
                return start.plus(shift).toString().replace('T', ',').replace(":00Z", "Z");
              }));
    }
    runSuccessfully("notice import --map airports=accept --declare --data", data, sheet);
  }
}
