package hotline.alarms;

import static hotline.alarms.ScriptedApi.NOW;
import static hotline.alarms.ScriptedApi.sample;
import static hotline.alarms.ScriptedApi.with;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.RecordUnavailableException;
import hotline.api.Reply;
import hotline.api.alarm.Severity;
import hotline.api.alarm.TodoSection;
import hotline.api.alarm.WarningId;
import hotline.api.alarm.WarningKind;
import hotline.api.query.FlightAttentionApi;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.request.MessageRequest;
import hotline.api.request.TodoRequest;
import hotline.api.view.Certainty;
import hotline.api.view.FlightViews;
import hotline.api.view.Views;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.DangerOccurrence;
import hotline.api.view.traffic.PositionViews;
import hotline.api.view.traffic.ProximityViews;
import hotline.api.view.traffic.TrafficViews;
import hotline.testkit.GateTest;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests how long an acknowledgement counts, with the real rules over scripted queries. */
class OccurrenceTest {
  private enum Step {
    RAISE,
    ACKNOWLEDGE,
    CLEAR,
    RESTART,
    FAIL,
    CLOSE_RECORD
  }

  private final ScriptedApi node = new ScriptedApi();
  private List<AcknowledgedItems.Entry> stored = List.of();
  private long nowNs;
  private TodoService todo = start();

  private TodoService start() {
    return new TodoService(
        node.api(),
        new AcknowledgedItems(stored, entries -> stored = entries),
        Runnable::run,
        () -> NOW,
        () -> nowNs,
        wait -> wait);
  }

  private List<TodoItem> read() {
    return todo.readList(TodoApi.Patience.LONG).items();
  }

  private List<TodoItem> readAfter(int seconds) {
    var _ = read();
    nowNs += seconds * 1_000_000_000L;
    return read();
  }

  private List<TodoItem> sounding() {
    return read().stream().filter(TodoItem::sounds).toList();
  }

  private Reply acknowledge(String name) {
    return todo.acknowledge(new TodoRequest.AcknowledgeItems(List.of(name), "ops", "Ann"));
  }

  private void show(ItemScenarios.Scenario scenario) {
    node.answers.clear();
    node.answers.putAll(scenario.raised());
  }

  @ParameterizedTest
  @EnumSource(names = {"SEPARATION_LOSS", "PROXIMITY", "SUSPENSION", "STOP"})
  void alarmOfAnyKindIsCountedOnceForEachOccurrence(ItemKind kind) {
    int before = todo.recentAlarms().count();
    show(ItemScenarios.of(kind));
    var _ = read();
    assertThat(todo.recentAlarms().count()).isEqualTo(before + 1);
    node.answers.clear();
    assertThat(todo.recentAlarms().count()).isEqualTo(before + 1);
  }

  /** The model is two booleans: whether the cause exists, and whether it has been acknowledged. */
  @GateTest
  @ParameterizedTest
  @EnumSource(ItemKind.class)
  void itemNeedsAttentionUntilItsOccurrenceIsAcknowledged(ItemKind kind) {
    ItemScenarios.Scenario scenario = ItemScenarios.of(kind);
    if (scenario.equals(ItemScenarios.ALWAYS_QUIET)) {
      assertThat(TodoItem.of(kind, "a:", null, Sentence.verbatim("a")).canBeAcknowledged())
          .as("a kind that can be acknowledged needs a scenario")
          .isFalse();
      return;
    }
    ItemKind listed = kind == ItemKind.CONFLICT_BATCH ? ItemKind.CONFLICT : kind;
    List<Step> steps =
        new ArrayList<>(
            Stream.of(
                    "RAISE ACKNOWLEDGE CLEAR RAISE ACKNOWLEDGE RESTART FAIL CLOSE_RECORD CLEAR RESTART RAISE"
                        .split(" ", -1))
                .map(Step::valueOf)
                .toList());
    new Random(kind.name().hashCode())
        .ints(10, 0, Step.values().length)
        .forEach(i -> steps.add(Step.values()[i]));
    boolean raised = false;
    boolean acknowledged = false;
    List<TodoItem> open = List.of();
    TodoItem.@Nullable State firstState = null;
    for (int i = 0; i < steps.size(); i++) {
      switch (steps.get(i)) {
        case RAISE -> {
          if (!raised) {
            show(scenario);
          }
          raised = true;
        }
        case ACKNOWLEDGE -> {
          for (TodoItem item : open) {
            acknowledgeAtSource(i % 2 == 0 ? item.key() : item.id(), scenario);
          }
          acknowledged = raised;
        }
        case CLEAR -> {
          node.answers.clear();
          raised = false;
          acknowledged = false;
        }
        case RESTART -> {
          todo = start();
          // A restarted node waits for the record anew, so a stall is a new occurrence too.
          acknowledged &=
              !kind.endsWithProcess()
                  && !TodoItem.of(kind, "a:", null, Sentence.EMPTY).isDanger()
                  && kind != ItemKind.RECORD_STALLED;
        }
        case FAIL -> readWhile(new IllegalStateException("a deliberate bug"));
        case CLOSE_RECORD -> {
          if (!kind.endsWithProcess()) {
            readWhile(new RecordUnavailableException(Sentence.verbatim("Closed.")));
          }
        }
      }
      // Jamming that returns within 20 minutes is one occurrence.
      boolean endsJamming = kind == ItemKind.UNRELIABLE_TRAFFIC && steps.get(i) == Step.CLEAR;
      open =
          readAfter(endsJamming ? 21 * 60 : 120).stream()
              .filter(TodoItem::canBeAcknowledged)
              .toList();
      assertThat(open)
          .as("after %s", steps.subList(0, i + 1))
          .extracting(TodoItem::kind)
          .isEqualTo(raised && !acknowledged ? List.of(listed) : List.of());
      for (TodoItem item : open) {
        firstState = firstState == null ? item.state() : firstState;
        assertThat(item.state())
            .as("a return sounds like the first occurrence")
            .isEqualTo(firstState);
      }
    }
  }

  private void acknowledgeAtSource(String name, ItemScenarios.Scenario scenario) {
    node.requests.clear();
    assertThat(acknowledge(name).done()).isTrue();
    if (!scenario.afterRequest().isEmpty()) {
      assertThat(node.requests).as("the requests to the item's source").hasSize(1);
      node.answers.putAll(scenario.afterRequest());
    }
  }

  private void readWhile(RuntimeException failure) {
    node.failure = failure;
    var _ = readAfter(120);
    node.failure = null;
  }

  @Test
  void flightSoundsOnceForItsConflictsAndAgainForOneThatTheOfficerHasNotSeen() {
    show(ItemScenarios.listing("conflicts", conflict("A", 1), conflict("A", 2), conflict("A", 3)));
    assertThat(todo.todoItems()).filteredOn(each -> each.kind() == ItemKind.CONFLICT).hasSize(3);
    assertThat(read())
        .filteredOn(each -> each.isConflict() && each.section(NOW) == TodoSection.ACT_NOW)
        .isEqualTo(sounding())
        .hasSize(1);
    String seen = sounding().getFirst().key();

    show(
        ItemScenarios.listing(
            "conflicts",
            conflict("A", 1),
            conflict("A", 2),
            conflict("A", 3),
            conflict("A", 4),
            conflict("B", 5),
            conflict("B", 6)));
    assertThat(sounding()).hasSize(2);
    var _ = acknowledge(seen);
    assertThat(sounding().stream().flatMap(each -> each.parts().stream()))
        .extracting(each -> each.subjectAs(FlightViews.Conflict.class).reference())
        .containsExactlyInAnyOrder("C-4", "C-5", "C-6");

    sounding().forEach(each -> assertThat(acknowledge(each.id()).done()).isTrue());
    assertThat(sounding()).isEmpty();
  }

  @Test
  void offerForALateAircraftPrecedesAConflictThatSounds() {
    show(ItemScenarios.of(ItemKind.LATE_FLIGHT));
    node.answers.put("conflicts", List.of(conflict("A", 1)));
    assertThat(sounding())
        .extracting(TodoItem::kind)
        .containsExactly(ItemKind.LATE_FLIGHT, ItemKind.CONFLICT);
  }

  private static FlightViews.Conflict conflict(String flight, int number) {
    var own = with(ItemScenarios.conflict(), "ownEntity", flight);
    return with(with(own, "otherEntity", "0" + number), "reference", "C-" + number);
  }

  @Test
  void conflictThatThePartyWithdrawsAndRestoresSoundsEveryTimeHoweverQuickly() {
    for (int round = 0; round < 5; round++) {
      show(ItemScenarios.of(ItemKind.CONFLICT));
      assertThat(sounding()).hasSize(1);
      var _ = acknowledge(sounding().getFirst().key());
      assertThat(sounding()).isEmpty();
      node.answers.clear();
      var _ = read();
    }
  }

  @Test
  void undisclosedConflictThatIsPutOffForLongSoundsBeforeItsNewStart() {
    showPossibleConflict(-600);
    var _ = readAfter(20);
    var _ = acknowledge(sounding().getFirst().key());
    showPossibleConflict(1_200);
    assertThat(readAfter(20)).noneMatch(TodoItem::sounds);

    // The clock of this test stands still, so the start comes nearer instead.
    showPossibleConflict(800);
    assertThat(sounding()).hasSize(1);
  }

  private void showPossibleConflict(int startS) {
    var period = new FlightViews.ConflictPeriod(NOW.plusSeconds(startS), NOW.plusSeconds(7_200));
    var possible =
        with(
            ItemScenarios.conflict(),
            "certainty",
            Certainty.POSSIBLE,
            "overlapStart",
            period.start(),
            "overlapEnd",
            period.end(),
            "meetings",
            List.of(period));
    show(ItemScenarios.listing("conflicts", possible));
  }

  @Test
  void overdueFlightSoundsAgainWhenAnotherFlightComesNear() {
    show(ItemScenarios.of(ItemKind.OUT_OF_TIME_FLIGHT));
    var _ = acknowledge(sounding().getFirst().key());
    show(
        ItemScenarios.listing(
            "outOfTimeFlights", sample(FlightAttentionApi.OutOfTimeFlight.class)));
    assertThat(sounding()).isEmpty();
    show(ItemScenarios.of(ItemKind.OUT_OF_TIME_FLIGHT));
    assertThat(sounding()).hasSize(1);
  }

  @Test
  void hoveringValueSoundsTwiceAndThenOnlyAfterItHasSettled() {
    WarningId feed = WarningKind.FEED_FAULT.about("mast");
    List<Integer> sounded = new ArrayList<>();
    for (int round = 0; round < 8; round++) {
      var warning = new Views.Trouble(NOW.plusSeconds(round), feed, "Silent.", true);
      node.answers.put("line", ScriptedApi.line("troubles", List.of(warning)));
      for (TodoItem item : sounding()) {
        sounded.add(round);
        var _ = acknowledge(item.key());
      }
      node.answers.clear();
      var _ = readAfter(round == 6 ? 61 : 10);
    }
    assertThat(sounded).containsExactly(0, 1, 7);
  }

  /** Raises and acknowledges a warning twice, and then raises it a third time. */
  private void raiseThreeTimes(WarningId id) {
    for (int round = 0; round < 3; round++) {
      node.answers.clear();
      var _ = readAfter(5);
      var warning = new Views.Trouble(NOW.plusSeconds(round), id, "Again.", true);
      node.answers.put("line", ScriptedApi.line("troubles", List.of(warning)));
      if (round < 2) {
        var _ = acknowledge(sounding().getFirst().key());
      }
    }
  }

  @Test
  void outageThatFollowsAHoveringLinkSoundsWhenItLasts() {
    raiseThreeTimes(WarningKind.NOT_REACHABLE.about("south"));
    assertThat(readAfter(29)).noneMatch(TodoItem::sounds);
    assertThat(readAfter(1)).anyMatch(TodoItem::sounds);
    var _ = acknowledge(sounding().getFirst().key());
    assertThat(readAfter(600)).noneMatch(TodoItem::sounds);
    todo = start();
    assertThat(sounding()).isEmpty();
  }

  @Test
  void silencedReturnSoundsAfterARestart() {
    raiseThreeTimes(WarningKind.NOT_REACHABLE.about("south"));
    assertThat(sounding()).isEmpty();
    todo = start();
    assertThat(sounding()).hasSize(1);
  }

  @Test
  void repeatedActOfAPartyNeverCountsAsHovering() {
    raiseThreeTimes(WarningKind.SUSPENSION_UNDONE.about("south"));
    assertThat(sounding()).hasSize(1);
  }

  @Test
  void acknowledgedUnreadableStopRanksBelowAnAlert() {
    node.answers.put("alerts", List.of(sample(TrafficViews.Alert.class)));
    node.answers.put("line", ItemScenarios.warning(WarningKind.UNREADABLE_STOP.about("south")));
    assertThat(read().getFirst().kind()).isEqualTo(ItemKind.NODE_WARNING);
    var _ = acknowledge(read().getFirst().key());
    assertThat(read().getFirst().subject()).isInstanceOf(TrafficViews.Alert.class);
    assertThat(read().get(1).kind()).isEqualTo(ItemKind.NODE_WARNING);
  }

  @Test
  void acknowledgedConflictStaysSilentWhileARestartedNodeComparesFlightsAgain() {
    show(ItemScenarios.of(ItemKind.CONFLICT));
    var _ = acknowledge(sounding().getFirst().key());
    var possible =
        with(
            ItemScenarios.conflict(),
            "certainty",
            Certainty.POSSIBLE,
            "overlapStart",
            Instant.EPOCH);
    show(ItemScenarios.answering("isRestoringConflicts", true, "conflicts", List.of(possible)));
    todo = start();
    assertThat(readAfter(120)).anyMatch(TodoItem::isConflict).noneMatch(TodoItem::sounds);
    show(ItemScenarios.of(ItemKind.CONFLICT));
    assertThat(sounding()).isEmpty();
  }

  /** The id is the one that release 0.4.0 computes for the key "offer:a". */
  @Test
  void acknowledgementOfRelease040StillCounts() {
    var by = new TodoApi.Acknowledgement("Ann", NOW);
    stored =
        List.of(
            new AcknowledgedItems.Entry(
                "other-ab7b9647-8cde-315c-976e-a36a0f1209fb", Severity.MAJOR, true, by));
    show(ItemScenarios.of(ItemKind.OFFER));
    todo = start();
    assertThat(readAfter(120))
        .filteredOn(item -> item.kind() == ItemKind.OFFER)
        .extracting(TodoItem::state)
        .containsExactly(TodoItem.State.ACCEPTED);
  }

  @Test
  void failedFeedSoundsOnceAndItsLostContactsStayListed() {
    var lost =
        sample(
            TrafficViews.Alert.class, "state", AlertState.PAST, "contactLost", ItemScenarios.LOSS);
    node.answers.put(
        "alerts",
        List.of(
            with(
                lost,
                "number",
                1L,
                "occurrence",
                new DangerOccurrence("contact-lost:1", null, null, null, null, null)),
            with(lost, "number", 2L)));
    node.answers.put("line", ItemScenarios.warning(WarningKind.FEED_FAULT.about("mast")));
    assertThat(sounding()).extracting(TodoItem::key).containsExactly("contact-lost:1");

    var _ = acknowledge("contact-lost:1");
    node.answers.put("alerts", List.of(with(lost, "number", 2L)));
    assertThat(sounding()).isEmpty();
    assertThat(read())
        .filteredOn(TodoItem::canBeAcknowledged)
        .extracting(TodoItem::kind)
        .containsExactly(ItemKind.CONTACT_LOST, ItemKind.NODE_WARNING);

    var later = with(ItemScenarios.LOSS, "source", "radar");
    node.answers.put(
        "alerts",
        List.of(
            with(
                lost,
                "number",
                3L,
                "occurrence",
                new DangerOccurrence("contact-lost:3", null, null, null, null, null),
                "contactLost",
                later)));
    assertThat(sounding()).extracting(TodoItem::key).containsExactly("contact-lost:3");
  }

  @Test
  void contactLostInsideACoarseExtentIsListedSilently() {
    ItemScenarios.Scenario exact = ItemScenarios.of(ItemKind.PROXIMITY_CONTACT_LOST);
    show(exact);
    ProximityViews.Warning warning = sounding().getFirst().subjectAs(ProximityViews.Warning.class);
    var coarse = List.of(sample(ProximityViews.Intruder.class));
    show(ItemScenarios.listing("proximityWarnings", with(warning, "aircraft", coarse)));
    assertThat(read()).anyMatch(TodoItem::canBeAcknowledged).noneMatch(TodoItem::sounds);
  }

  @Test
  void acknowledgingRunsNoRuleAndRefusesAnUnknownItem() {
    show(ItemScenarios.of(ItemKind.CONFLICT));
    String key = sounding().getFirst().key();
    node.failure = new IllegalStateException("a rule was evaluated");
    assertThat(acknowledge(key).done()).isTrue();
    assertThat(acknowledge("message-ab").done()).isTrue();
    assertThat(node.requests).containsExactly(new MessageRequest.Accept("ab", "ops", "Ann"));
    assertThat(acknowledge("conflict:none").code()).isEqualTo("todo-item-unknown");
  }

  @Test
  void alertsAreOrderedByOwnershipAndClosestApproachAboveConflicts() {
    var ours = sample(TrafficViews.Aircraft.class, "own", true);

    var alert = sample(TrafficViews.Alert.class);
    Instant now = NOW;
    show(
        ItemScenarios.reported(
            sample(PositionViews.ReportedAlert.class, "aircraft", ours, "closestApproach", now)));
    node.answers.put(
        "conflicts", List.of(with(ItemScenarios.conflict(), "overlapStart", now.minusSeconds(60))));
    node.answers.put(
        "alerts",
        List.of(
            with(alert, "number", 4L, "first", ours, "state", AlertState.CURRENT),
            with(alert, "number", 3L, "state", AlertState.CURRENT, "closestApproach", now),
            with(alert, "number", 2L, "first", ours, "closestApproach", now.plusSeconds(90)),
            with(alert, "number", 1L, "first", ours, "closestApproach", now.plusSeconds(40))));
    Stream.of("traffic:1", "traffic:4").forEach(this::acknowledge);
    assertThat(read().subList(0, 6))
        .extracting(item -> item.isConflict() ? "conflict" : item.key())
        .containsExactly(
            "traffic:1", "traffic:2", "reported-a:a", "traffic:4", "traffic:3", "conflict");
  }
}
