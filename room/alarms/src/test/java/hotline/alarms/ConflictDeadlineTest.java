package hotline.alarms;

import static hotline.alarms.ScriptedApi.NOW;
import static hotline.alarms.ScriptedApi.sample;
import static hotline.alarms.ScriptedApi.with;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.alarm.TodoSection;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.query.TodoItem.Milestone;
import hotline.api.request.TodoRequest;
import hotline.api.view.ArrangementViews.Arrangement;
import hotline.api.view.ArrangementViews.ArrangementState;
import hotline.api.view.Certainty;
import hotline.api.view.ConflictState;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.FlightViews.ConflictPeriod;
import hotline.api.view.FlightViews.Place;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that the time left to decide a conflict sets its place in the list, and its sound. */
class ConflictDeadlineTest {
  private final ScriptedApi node = new ScriptedApi();
  private Instant now = NOW;
  private Duration elapsed = Duration.ZERO;
  private final TodoService todo =
      new TodoService(
          node.api(),
          new AcknowledgedItems(List.of(), _ -> {}),
          Runnable::run,
          () -> now,
          () -> elapsed.toNanos(),
          wait -> wait);

  private static Instant minute(int minutes) {
    return NOW.plusSeconds(60L * minutes);
  }

  /** Returns a conflict of our flight, in which North has been asked to move. */
  private static Conflict conflict(String flight, int startMinute) {
    return sample(
        Conflict.class,
        "reference",
        flight + startMinute,
        "ownEntity",
        flight,
        "otherEntity",
        "theirs" + startMinute,
        "otherParty",
        "south",
        "toMove",
        "north",
        "toBeAnsweredHere",
        true,
        "certainty",
        Certainty.EXACT,
        "state",
        ConflictState.OPEN,
        "overlapStart",
        minute(startMinute),
        "overlapEnd",
        minute(startMinute + 5));
  }

  private static Conflict forSouth(Conflict conflict) {
    return with(conflict, "toMove", "south", "toBeAnsweredHere", false);
  }

  private List<TodoItem> read(Map<String, Instant> takeOffs, Conflict... conflicts) {
    node.answers.put("conflicts", List.of(conflicts));
    node.answers.put("nextTakeOffs", takeOffs);
    return todo.readList(TodoApi.Patience.LONG).items().stream()
        .filter(TodoItem::isConflict)
        .toList();
  }

  /** Returns the section of a single conflict, and acknowledges it if it sounds. */
  private String step(int minutes, Map<String, Instant> takeOffs, Conflict conflict) {
    now = minute(minutes);
    TodoItem item = read(takeOffs, conflict).getFirst();
    if (item.sounds()) {
      var _ = todo.acknowledge(new TodoRequest.AcknowledgeItems(List.of(item.key()), "ops", "Ann"));
    }
    return item.section(now) + (item.sounds() ? " sounds" : "");
  }

  @Test
  void conflictSoundsBeforeTheTakeOffAndBeforeItBeginsButNotBecauseItIsNew() {
    Conflict conflict = conflict("A", 420);
    var leaving = Map.of("A", minute(60));

    assertThat(step(0, Map.of(), conflict)).isEqualTo("LATER");
    assertThat(step(45, leaving, conflict)).isEqualTo("ACT_NOW sounds");
    assertThat(step(57, leaving, conflict)).as("acknowledged").isEqualTo("ACT_NOW");
    assertThat(step(80, leaving, conflict)).as("late on the ground").isEqualTo("ACT_NOW");
    assertThat(step(81, Map.of(), conflict)).as("airborne").isEqualTo("LATER");
    assertThat(step(404, Map.of(), conflict)).isEqualTo("LATER");
    assertThat(step(405, Map.of(), conflict)).isEqualTo("ACT_NOW sounds");
  }

  @Test
  void conflictSoonAfterTheTakeOffSoundsOnce() {
    Conflict conflict = conflict("A", 25);
    var leaving = Map.of("A", minute(15));

    assertThat(step(0, leaving, conflict)).isEqualTo("ACT_NOW sounds");
    assertThat(step(11, leaving, conflict)).isEqualTo("ACT_NOW");
    assertThat(step(16, Map.of(), conflict)).isEqualTo("ACT_NOW");
  }

  @Test
  void otherPartysTakeOffSoundsOnlyInTheRoomThatHasToMove() {
    var leaving = Map.of("theirs300", minute(10));

    assertThat(step(0, leaving, forSouth(conflict("B", 300)))).isEqualTo("ACT_NOW");
    assertThat(step(0, leaving, conflict("A", 300))).isEqualTo("ACT_NOW sounds");
    assertThat(read(leaving, conflict("A", 300)).getFirst().facts())
        .returns(minute(10), TodoItem.Facts::time)
        .returns(Milestone.THEIR_TAKE_OFF, TodoItem.Facts::milestone);
    assertThat(step(0, Map.of("B", minute(10)), forSouth(conflict("B", 300))))
        .as("our own flight cannot leave")
        .isEqualTo("ACT_NOW sounds");
  }

  @Test
  void timerCountsDownToAnImminentEventRatherThanUpFromAPastStart() {
    var bothDue = Map.of("A", minute(5), "theirs300", minute(-6));

    assertThat(read(bothDue, conflict("A", 300)).getFirst().facts())
        .returns(minute(5), TodoItem.Facts::time)
        .returns(Milestone.OUR_TAKE_OFF, TodoItem.Facts::milestone);
    assertThat(read(Map.of("theirs4", minute(-6)), conflict("A", 4)).getFirst().facts())
        .returns(minute(4), TodoItem.Facts::time)
        .returns(null, TodoItem.Facts::milestone);
  }

  private static Conflict meetingAt(Conflict conflict, int... startsAndEnds) {
    List<ConflictPeriod> meetings = new ArrayList<>();
    for (int i = 0; i < startsAndEnds.length; i += 2) {
      meetings.add(new ConflictPeriod(minute(startsAndEnds[i]), minute(startsAndEnds[i + 1])));
    }
    return with(conflict, "overlapEnd", meetings.getLast().end(), "meetings", meetings);
  }

  @Test
  void conflictSoundsBeforeEachMeetingThatFollowsALongPause() {
    Conflict twice = meetingAt(conflict("A", 10), 10, 14, 20, 22, 70, 76);

    assertThat(step(0, Map.of(), twice)).isEqualTo("ACT_NOW sounds");
    assertThat(step(15, Map.of(), twice)).as("a short pause").isEqualTo("ACT_NOW");
    assertThat(step(30, Map.of(), twice)).isEqualTo("LATER");
    assertThat(read(Map.of(), twice).getFirst().time()).isEqualTo(minute(70));
    assertThat(step(56, Map.of(), twice)).isEqualTo("ACT_NOW sounds");
  }

  @Test
  void amendmentThatFillsThePauseBetweenTwoMeetingsSounds() {
    Conflict twice = meetingAt(forSouth(conflict("A", 10)), 10, 14, 20, 22);
    assertThat(step(0, Map.of(), twice)).isEqualTo("ACT_NOW sounds");

    assertThat(step(1, Map.of(), with(twice, "reference", "same"))).isEqualTo("ACT_NOW");
    assertThat(step(2, Map.of(), meetingAt(with(twice, "reference", "worse"), 10, 22)))
        .isEqualTo("ACT_NOW sounds");
  }

  @Test
  void answeredConflictSoundsAgainIfItsAmendedFlightsCannotBeCompared() {
    Conflict answered = with(forSouth(conflict("A", 10)), "answered", true, "messageId", "m");
    Conflict unknown = with(forSouth(conflict("A", 10)), "certainty", Certainty.POSSIBLE);
    assertThat(step(0, Map.of(), answered)).isEqualTo("ACT_NOW sounds");

    assertThat(step(1, Map.of(), unknown)).isEqualTo("ACT_NOW");
    elapsed = Duration.ofSeconds(16);
    assertThat(step(1, Map.of(), unknown)).isEqualTo("ACT_NOW sounds");
    assertThat(step(2, Map.of(), unknown)).isEqualTo("ACT_NOW");
  }

  @Test
  void unansweredConflictSoundsAgainAtAnotherPlaceOrAfterManySmallSteps() {
    Conflict here = with(forSouth(conflict("A", 10)), "place", sample(Place.class));
    Conflict there = with(here, "place", sample(Place.class, "latNanodegrees", 200_000_000L));
    assertThat(step(0, Map.of(), here)).isEqualTo("ACT_NOW sounds");
    assertThat(step(0, Map.of(), there)).isEqualTo("ACT_NOW sounds");

    assertThat(step(0, Map.of(), meetingAt(there, 9, 15))).isEqualTo("ACT_NOW");
    assertThat(step(0, Map.of(), meetingAt(there, 8, 15))).isEqualTo("ACT_NOW");
    assertThat(step(0, Map.of(), meetingAt(there, 7, 15))).as("rationed").isEqualTo("ACT_NOW");
    elapsed = Duration.ofMinutes(1);
    assertThat(step(0, Map.of(), meetingAt(there, 7, 15))).isEqualTo("ACT_NOW sounds");
  }

  @Test
  void ourOwnAnswerIsSilentAndThatOfTheOtherPartySounds() {
    Conflict ours = conflict("A", 10);
    Conflict unable = with(ours, "state", ConflictState.UNABLE);
    assertThat(step(0, Map.of(), ours)).isEqualTo("ACT_NOW sounds");
    assertThat(step(1, Map.of(), unable)).isEqualTo("ACT_NOW");
    assertThat(step(2, Map.of(), with(unable, "unresolvable", true))).isEqualTo("ACT_NOW sounds");

    Conflict offered = with(forSouth(conflict("B", 10)), "state", ConflictState.UNABLE);
    assertThat(step(3, Map.of(), offered)).isEqualTo("ACT_NOW sounds");
    assertThat(step(4, Map.of(), with(offered, "unresolvable", true))).isEqualTo("ACT_NOW");
  }

  @Test
  void answerUnableSoundsOnceHoweverOftenAmendmentsRepeatIt() {
    Conflict open = forSouth(conflict("A", 10));
    Conflict offered = with(open, "state", ConflictState.UNABLE);
    assertThat(step(0, Map.of(), open)).isEqualTo("ACT_NOW sounds");
    assertThat(step(1, Map.of(), offered)).isEqualTo("ACT_NOW sounds");
    assertThat(step(2, Map.of(), open)).isEqualTo("ACT_NOW");
    assertThat(step(3, Map.of(), offered)).isEqualTo("ACT_NOW");
  }

  @Test
  void onlyOurFirstTurnToMoveSounds() {
    Conflict ours = conflict("A", 10);
    assertThat(step(0, Map.of(), forSouth(ours))).isEqualTo("ACT_NOW sounds");
    assertThat(step(1, Map.of(), ours)).isEqualTo("ACT_NOW sounds");
    assertThat(step(2, Map.of(), forSouth(ours))).isEqualTo("ACT_NOW");
    assertThat(step(3, Map.of(), ours)).isEqualTo("ACT_NOW");
  }

  @Test
  void possibleConflictSoundsAfterFifteenSecondsHoweverOftenItIsAmended() {
    Conflict possible = with(conflict("A", 10), "certainty", Certainty.POSSIBLE);
    for (int second = 0; second <= 15; second += 5) {
      elapsed = Duration.ofSeconds(second);
      Conflict amended = with(possible, "overlapStart", minute(10).plusSeconds(second));
      assertThat(step(0, Map.of(), amended)).isEqualTo("ACT_NOW");
    }
    elapsed = Duration.ofSeconds(16);
    assertThat(step(0, Map.of(), possible)).isEqualTo("ACT_NOW sounds");
  }

  @Test
  void amendmentDoesNotInterruptASoundThatNobodyHasAcknowledged() {
    assertThat(read(Map.of(), conflict("A", 10))).singleElement().matches(TodoItem::sounds);
    assertThat(read(Map.of(), with(conflict("A", 10), "certainty", Certainty.POSSIBLE)))
        .singleElement()
        .matches(TodoItem::sounds);
  }

  @Test
  void answerUnableSoundsAtOnceAndNotAgainWhenTheFlightHasLeft() {
    Conflict offered = with(forSouth(conflict("A", 420)), "state", ConflictState.UNABLE);

    assertThat(step(0, Map.of(), offered)).isEqualTo("ACT_NOW sounds");
    assertThat(step(1, Map.of(), offered)).isEqualTo("LATER");
    assertThat(step(45, Map.of("A", minute(60)), offered)).isEqualTo("ACT_NOW sounds");
    assertThat(step(61, Map.of(), offered)).isEqualTo("LATER");
    assertThat(step(405, Map.of(), offered)).isEqualTo("ACT_NOW sounds");
  }

  @Test
  void takeOffIsIgnoredForAnArrangedConflictAndWhileFlightsAreBeingCompared() {
    var leaving = Map.of("A", minute(5));
    var agreed = sample(Arrangement.class, "state", ArrangementState.AGREED);
    Conflict possible = with(conflict("A", 90), "certainty", Certainty.POSSIBLE);

    assertThat(step(0, leaving, with(conflict("A", 90), "arrangement", agreed)))
        .isEqualTo("ARRANGED");
    assertThat(step(0, leaving, possible)).isEqualTo("LATER");
    assertThat(step(0, leaving, with(possible, "messageId", "m"))).isEqualTo("ACT_NOW sounds");
  }

  @Test
  void endedArrangementLeadsTheCardOfAFlightWhoseOlderConflictStillSounds() {
    var leaving = Map.of("A", minute(10));
    var ended = sample(Arrangement.class, "state", ArrangementState.ENDED, "endedBy", "south");
    assertThat(read(leaving, conflict("A", 30))).allMatch(TodoItem::sounds);
    now = minute(1);

    assertThat(read(leaving, conflict("A", 30), with(conflict("A", 90), "arrangement", ended)))
        .filteredOn(each -> each.section(now) == TodoSection.ACT_NOW)
        .extracting(each -> each.subjectAs(Conflict.class).reference())
        .containsExactly("A90");
  }

  @Test
  void cardsGoToTheFlightsWithTheLeastTimeLeft() {
    var leaving = Map.of("A", minute(14), "B", minute(3), "theirs200", minute(1));

    assertThat(
            read(
                leaving,
                conflict("A", 40),
                conflict("B", 400),
                conflict("C", 9),
                forSouth(conflict("D", 200))))
        .filteredOn(each -> each.section(now) == TodoSection.ACT_NOW)
        .extracting(each -> each.subjectAs(Conflict.class).ownEntity())
        .containsExactly("B", "C");
  }
}
