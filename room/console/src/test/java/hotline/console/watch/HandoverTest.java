package hotline.console.watch;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.auth.Visitor;
import hotline.api.page.Pages;
import hotline.api.view.MessagingViews;
import hotline.api.view.Views;
import hotline.api.view.traffic.EncounterViews.EncounterFinding;
import hotline.api.view.traffic.EncounterViews.EncounterKind;
import hotline.api.view.traffic.EncounterViews.LoggedEncounter;
import hotline.console.Console;
import hotline.console.FakeLine;
import hotline.console.SampleMessages;
import hotline.console.Samples;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests that a handover includes the open items, and that no sound test runs during it. */
class HandoverTest {
  private final FakeLine line = new FakeLine();
  private final Console console = new Console(line);

  private Pages.Response sendRequest(String method, String path, Map<String, List<String>> form) {
    return console.renderPage(
        new Pages.Request(
            method, path, Map.of(), form, new byte[0], "token", Map.of(), Visitor.ANYBODY));
  }

  private String fetchPage(String path) {
    return new String(sendRequest("GET", path, Map.of()).body(), StandardCharsets.UTF_8);
  }

  private Pages.Response takeWatch(Map<String, List<String>> form) {
    return sendRequest("POST", "/act/watch/ops/take", form);
  }

  @Test
  void handoverIncludesTheOpenItems() {
    line.addMessage(SampleMessages.incomingStop());
    MessagingViews.Message query =
        Samples.message(95, "QUERY", "north", Samples.NOW.minusSeconds(30), 2, "Yours?");
    line.addMessage(SampleMessages.withReplyDeadline(query, Samples.NOW.plusSeconds(60)));
    line.warnings.add(new Views.Trouble(Samples.NOW, "line-check-south", "Not proven.", true));
    assertThat(fetchPage("/watch").replaceFirst("(?s).*<main", ""))
        .contains(
            "STOP from South",
            "Question not yet delivered to South",
            "Conflict",
            "The line test is overdue")
        .containsPattern("(?s)<a href=\"/messages/" + query.id() + "\">((?!</li>).)*Yours\\?")
        .contains("Not proven.")
        .containsPattern("name=\"openItems\" value=\"[0-9a-f]{64}\"");
  }

  @Test
  void worstEventIsTheClosestLossOfSeparationWhateverItsPlaceInTheLog() {
    LoggedEncounter nearCollision = encounter(null, 20_000L, 1, EncounterFinding.INFRINGED);
    List<LoggedEncounter> log =
        new ArrayList<>(
            List.of(
                encounter(null, 8_000_000L, 2, EncounterFinding.INFRINGED),
                encounter(null, 15_000_000L, 1, EncounterFinding.COLLISION_COURSE),
                encounter("Keep-out 4536", null, 1, EncounterFinding.INFRINGED),
                encounter(null, 5_000_000L, 0, EncounterFinding.INFRINGED),
                nearCollision));

    for (int i = 0; i < log.size(); i++) {
      Collections.rotate(log, 1);
      assertThat(Briefing.worstOf(log)).containsSame(nearCollision);
    }
  }

  private static LoggedEncounter encounter(
      @Nullable String area, @Nullable Long closestMm, int alarms, EncounterFinding finding) {
    return new LoggedEncounter(
        area == null ? EncounterKind.ALERT : EncounterKind.AREA,
        null,
        1,
        Samples.NOW,
        List.of(),
        area,
        null,
        closestMm,
        0,
        List.of(finding),
        alarms,
        null,
        List.of(),
        null,
        false);
  }

  @Test
  void incomingOfficerMustConfirmReadingTheOpenItems() {
    String stop = SampleMessages.incomingStop().id();
    var handed = Map.of("toOfficer", List.of("B. Lindqvist"), "openItems", List.of(stop));
    assertThat(fetchPage("/watch")).doesNotContain("name=\"read\"");
    assertThat(sendRequest("POST", "/act/watch/ops/handover", handed).status()).isEqualTo(303);
    assertThat(fetchPage("/watch"))
        .contains("name=\"read\"", "handed over with the watch", "not taken yet");
    Pages.Response no = takeWatch(Map.of("officer", List.of("B. Lindqvist")));
    assertThat(no.status()).isEqualTo(422);
    assertThat(new String(no.body(), StandardCharsets.UTF_8)).contains("open-items-not-read");
    assertThat(line.receivedRequests).noneMatch(call -> call.startsWith("Take["));
    var read = Map.of("officer", List.of("B. Lindqvist"), "read", List.of("yes"));
    assertThat(takeWatch(read).status()).isEqualTo(303);
    assertThat(fetchPage("/watch")).doesNotContain("name=\"read\"");
  }

  @Test
  void pendingHandoverShowsOneCountAndTheNote() {
    String count = "(\\d+) other open items? (?:is|are) handed over";
    List<String> before =
        Pattern.compile(count)
            .matcher(fetchPage("/watch"))
            .results()
            .map(MatchResult::group)
            .toList();
    sendRequest(
        "POST",
        "/act/watch/ops/handover",
        Map.of("toOfficer", List.of("B. Lindqvist"), "note", List.of("Radar 2 is down.")));
    line.warnings.add(new Views.Trouble(Samples.NOW, "handover-ops", "Not taken yet."));

    String page = fetchPage("/watch");

    assertThat(Pattern.compile(count).matcher(page).results().map(MatchResult::group))
        .hasSize(1)
        .isEqualTo(before);
    assertThat(page).containsPattern("<blockquote>.*Radar 2 is down");
  }

  @Test
  void soundTestIsDisabledDuringAHandover() {
    assertThat(fetchPage("/")).doesNotContain("data-held");
    sendRequest("POST", "/act/watch/ops/handover", Map.of("toOfficer", List.of("B. Lindqvist")));
    assertThat(fetchPage("/")).contains("data-held", "No sound test during a handover");
    takeWatch(Map.of("officer", List.of("B. Lindqvist"), "read", List.of("yes")));
    assertThat(fetchPage("/")).doesNotContain("data-held");
  }
}
