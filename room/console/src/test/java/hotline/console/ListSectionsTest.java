package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.ConflictState;
import hotline.api.view.FlightMoves;
import hotline.api.view.FlightViews;
import hotline.api.view.traffic.AdviceEffect;
import hotline.api.view.traffic.AlertViews;
import hotline.api.view.traffic.TrafficWarning;
import hotline.console.traffic.AlertAdvice;
import hotline.text.Sentence;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the sections of the to-do list, the cards of alerts and warnings, and the side view. */
class ListSectionsTest {
  private static final String SIDE_VIEW =
      "/side-view?select=conflict:" + Samples.entityId(412) + "." + Samples.entityId(287);

  private final FakeLine line = new FakeLine();
  private final ConsoleClient screen = new ConsoleClient(line);

  private String batchKey() {
    return Pattern.compile("data-key=\"(conflicts:[^\"]+)")
        .matcher(screen.fetchAlarmFragment())
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }

  @Test
  void listStaysShortWithThreeHundredConflicts() {
    SampleConflicts.addOnSeparateFlights(line, 0, 300);
    line.addMessage(SampleMessages.incomingStop());

    String list = screen.fetchAlarmFragment();

    assertThat(ConsoleClient.countOccurrences(list, "data-key=\"conflict:")).isEqualTo(7);
    // Of the 300, 31 are imminent. The others are silent, although half of them ask North to move.
    assertThat(list)
        .containsSubsequence(
            "Act now",
            "STOP from South",
            "31 conflicts to acknowledge",
            "data-key=\"conflict:C-100",
            "Next 15 minutes",
            "24 more conflicts",
            "Later",
            "270 conflicts",
            "Plan moves for all");
  }

  @Test
  void acknowledgingAllCoversOnlyTheConflictsThatWereCounted() {
    SampleConflicts.addOnSeparateFlights(line, 0, 10);
    String displayed = batchKey();
    SampleConflicts.addOnSeparateFlights(line, 10, 1);

    var _ = screen.postForm("/act/todo/accept", "item=" + displayed);

    assertThat(screen.fetchAlarmFragment()).contains("1 conflict to acknowledge");
    var _ = screen.postForm("/act/todo/accept", "item=" + batchKey());
    assertThat(screen.fetchAlarmFragment())
        .doesNotContainPattern("\"unaccepted\"\\s+data-key=\"conflict");
  }

  @Test
  void flightWithManyConflictsHasOneCard() {
    SampleConflicts.add(line, 0, 10);
    String list = screen.fetchAlarmFragment();
    assertThat(ConsoleClient.countOccurrences(list, "class=\"shape conflict\"")).isOne();
    assertThat(list).contains("8 more conflicts of this flight").doesNotContain("to acknowledge");
  }

  @Test
  void timerOfAConflictSaysWhatItCountsTo() {
    FlightViews.Conflict conflict = line.conflicts.getFirst();
    assertThat(screen.fetchAlarmFragment()).containsSubsequence("todo-later", ">in 17 min<");

    line.nextTakeOffs.put(conflict.otherEntity(), Samples.NOW.plusSeconds(200));
    assertThat(screen.fetchAlarmFragment())
        .containsSubsequence("todo-act-now", "\"conflict:", ">3 min<", "to their start");

    line.nextTakeOffs.put(conflict.ownEntity(), Samples.NOW.minusSeconds(240));
    assertThat(screen.fetchAlarmFragment()).containsSubsequence(">+4 min<", "take-off late");
  }

  @Test
  void requestToMoveHasItsButtonOnTheCardAndIsCountedUnderMessages() {
    line.nextTakeOffs.put(line.conflicts.getFirst().ownEntity(), Samples.NOW.plusSeconds(200));

    assertThat(screen.fetchAlarmFragment())
        .containsSubsequence("\"conflict:", "value=\"UNABLE\"", "Ask South to move");
    assertThat(screen.fetchHtml("/messages")).contains("that await your answer: 1");
  }

  @Test
  void partyWithoutAStatusIsAnOpenItem() {
    assertThat(screen.fetchAlarmFragment()).doesNotContain("has not set its status");
    line.setPartyStatus("north", "UNKNOWN", null, "");
    line.setPartyStatus("south", "UNKNOWN", null, "");
    assertThat(screen.fetchAlarmFragment())
        .containsSubsequence(
            "Your party has not set its status",
            "Waiting for South",
            "South has not set its status");
  }

  @Test
  void trafficWarningIsShownWholeWithAnswersThatFitItsQuestion() {
    String text = "Two aircraft are close. ".repeat(12) + TrafficWarning.QUESTION;
    line.addMessage(Samples.message(7, "WARNING", "south", Samples.NOW, 4, text));
    assertThat(screen.fetchAlarmFragment())
        .containsSubsequence(
            text,
            "value=\"Ours: we will move it clear\"",
            "WILCO",
            "value=\"Neither is ours\"",
            "ROGER");
  }

  @Test
  void adviceForOurAircraftComesFirstEvenIfItOnlyShortensTheLoss() {
    AlertViews.Advice theirs = advice("3c6444", AdviceEffect.SOLVES);
    AlertViews.Advice ours = advice("4b1805", AdviceEffect.SHORTENS);
    AlertViews.Advice useless = advice("4b1805", AdviceEffect.NONE);
    var detail =
        new AlertViews.Detail(
            line.alerts.getFirst(),
            Samples.NOW,
            null,
            null,
            null,
            null,
            null,
            List.of(theirs, ours, useless),
            null,
            List.of(),
            List.of(),
            Stream.of(theirs, ours)
                .map(each ->
                    new AlertViews.Coordinated(
                        each.aircraft(), each, Samples.NOW, null, null, null, null))
                .toList(),
            null,
            false);
    assertThat(AlertAdvice.coordinated(detail))
        .extracting(AlertViews.Coordinated::advice)
        .containsExactly(ours, theirs);
    assertThat(AlertAdvice.ordered(detail)).containsExactly(ours, theirs, useless);
  }

  private static AlertViews.Advice advice(String aircraft, AdviceEffect effect) {
    return new AlertViews.Advice(
        aircraft, Sentence.verbatim("CLIMB"), effect, List.of(), List.of(), List.of());
  }

  @Test
  void sideViewOffersMovesOnlyAfterASearch() {
    assertThat(screen.fetchHtml(SIDE_VIEW))
        .contains("X758</bdi>, seen from the side", "FL200", "Ask South to move", "/find-shift")
        .doesNotContain("/shift");
    assertThat(line.receivedRequests).isEmpty();

    var _ = screen.postForm("/act/notices/" + Samples.entityId(412) + "/find-shift", "");

    assertThat(screen.fetchHtml(SIDE_VIEW))
        .containsSubsequence(
            "Move it 1000 ft up", "onlyIfClear", "Move it 2000 ft down", "Move it 5 min later");
    assertThat(screen.fetchHtml("/side-view?select=alert:7"))
        .as("the advice is on the alert's card")
        .contains("<svg", "href=\"/alerts/7\"")
        .doesNotContain("descend immediately");
    assertThat(screen.fetchHtml("/side-view?select=conflict:0.0"))
        .contains(" hidden")
        .doesNotContain("<svg");
  }

  @Test
  void searchThatFindsNoMoveReturnsToTheSelectedConflict() {
    line.movesToFind = new FlightMoves(3, Samples.NOW, List.of(), null);
    String action = "/act/notices/" + Samples.entityId(412) + "/find-shift";
    String selection = SIDE_VIEW.substring(SIDE_VIEW.indexOf("select="));

    assertThat(screen.postForm(action, "do=here&" + selection).location())
        .startsWith("/?view=map&" + selection);
    assertThat(screen.fetchHtml(SIDE_VIEW)).contains("No move that", "Ask South to move");
    assertThat(screen.postForm(action, "").status()).as("outside the side view").isEqualTo(422);
  }

  @Test
  void messageOfAResolvedConflictAwaitsNoReply() {
    String messagePage = "/messages/" + Samples.statementId(91);
    assertThat(screen.fetchHtml(messagePage)).contains("Reply by").doesNotContain("no longer open");

    line.conflicts.clear();
    assertThat(screen.fetchHtml(messagePage))
        .as("a conflict that this node does not know")
        .contains("Reply by")
        .doesNotContain("no longer open");

    line.conflicts.add(Samples.conflict(ConflictState.CLEARED));
    assertThat(screen.fetchHtml(messagePage))
        .contains("This conflict is no longer open.")
        .doesNotContain("Reply by");
  }

  @Test
  void watchPageAndMapEachQueryTheConflictsOnce() {
    AtomicInteger queries = new AtomicInteger();
    FakeLine counting =
        new FakeLine() {
          @Override
          public synchronized List<FlightViews.Conflict> conflicts(boolean all) {
            queries.incrementAndGet();
            return super.conflicts(all);
          }
        };
    for (String address : List.of(SIDE_VIEW.replace("/side-view", "/"), "/map.json")) {
      queries.set(0);
      assertThat(new ConsoleClient(counting).getPage(address).status()).isEqualTo(200);
      assertThat(queries).as(address).hasValue(1);
    }
  }

  @Test
  void incompleteSearchIsNotReportedAsNoMove() {
    line.movesToFind =
        new FlightMoves(3, Samples.NOW, List.of(), Sentence.of("plan.rate-limit", "south"));
    var _ = screen.postForm("/act/notices/" + Samples.entityId(412) + "/find-shift", "");
    assertThat(screen.fetchHtml(SIDE_VIEW))
        .contains("The search did not finish")
        .doesNotContain("No move that");
  }
}
