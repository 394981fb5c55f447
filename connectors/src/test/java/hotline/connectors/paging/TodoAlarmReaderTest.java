package hotline.connectors.paging;

import static hotline.connectors.paging.SampleAlarms.START_TIME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.page.AlarmList;
import hotline.api.view.LineMode;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** Tests how alarms are read from the to-do list, in simulated time and without threads. */
class TodoAlarmReaderTest {
  private static final String TODO_ITEM_KEY = "conflict:C-0412-OPEN-2027-03-04T10:07:13Z";

  private final List<AlarmList.Item> todoItems =
      new ArrayList<>(
          List.of(
              new AlarmList.Item(TODO_ITEM_KEY, AlarmList.Topic.CONFLICT, null, () -> "SWR12AB")));
  private final Map<String, AlarmList.Acknowledgement> acknowledgements = new HashMap<>();
  private final Queue<Runnable> backgroundTasks = new ArrayDeque<>();
  private Duration elapsed = Duration.ZERO;
  private boolean signedLogIsAvailable = true;
  private boolean todoListThrows;

  private final AlarmList fakeTodoList =
      new AlarmList() {
        @Override
        public List<Item> soundingItems(String languageCode) {
          if (todoListThrows) {
            throw new IllegalArgumentException("a fault in the pages");
          }
          return List.copyOf(todoItems);
        }

        @Override
        public Optional<Acknowledgement> findAcknowledgement(String key) {
          return Optional.ofNullable(acknowledgements.get(key));
        }
      };

  private final TodoAlarmReader reader =
      new TodoAlarmReader(
          new TodoAlarmReader.NodeAccess(
              fakeTodoList,
              () -> signedLogIsAvailable,
              () -> START_TIME.plus(elapsed),
              () -> elapsed.toNanos()),
          backgroundTasks::add,
          LineMode.LIVE,
          "en",
          false);

  /**
   * Advances the clock until the next read of the to-do list is due, runs that read, and returns
   * its alarms.
   */
  private List<PagedAlarm> runNextRead() {
    elapsed = elapsed.plusSeconds(10);
    var _ = reader.soundingAlarms();
    backgroundTasks.remove().run();
    return reader.soundingAlarms();
  }

  @Test
  void alarmOmitsItemDetailsAndIsUnchangedByLaterReads() {
    List<PagedAlarm> first = runNextRead();
    assertThat(first).singleElement().asString().doesNotContain("C-0412", "10:07", "SWR12AB");
    assertThat(runNextRead()).isEqualTo(first);
  }

  @Test
  void acknowledgementSilencesAlarmAtOnceAndIsFoundAfterItemIsRemoved() {
    PagedAlarm alarm = runNextRead().getFirst();
    assertThat(reader.findOutcome(alarm)).isEmpty();
    acknowledgements.put(TODO_ITEM_KEY, new AlarmList.Acknowledgement("Ann", START_TIME));
    assertThat(reader.soundingAlarms()).isEmpty();
    todoItems.clear();
    assertThat(runNextRead()).isEmpty();
    assertThat(reader.findOutcome(alarm.toGroupSummary(7)))
        .contains(AlarmOutcome.acknowledged("Ann", START_TIME));
  }

  @Test
  void readIsCompleteOnlyIfTheSignedLogWasAvailableThroughout() {
    assertThat(reader.wasLastReadComplete()).isFalse();
    signedLogIsAvailable = false;
    assertThat(runNextRead()).hasSize(1);
    signedLogIsAvailable = true;
    assertThat(reader.wasLastReadComplete()).isFalse();
    assertThat(runNextRead()).hasSize(1);
    assertThat(reader.wasLastReadComplete()).isTrue();
  }

  @Test
  void stalledReadDoesNotBlockIsNotRestartedAndTimesOut() {
    List<PagedAlarm> first = runNextRead();
    elapsed = elapsed.plusSeconds(10);
    assertThat(reader.soundingAlarms()).isEqualTo(first);
    elapsed = elapsed.plus(TodoAlarmReader.READ_TIMEOUT).plusSeconds(1);
    assertThatThrownBy(reader::soundingAlarms).isInstanceOf(IllegalStateException.class);
    assertThat(backgroundTasks).hasSize(1);
    backgroundTasks.remove().run();
    assertThat(reader.soundingAlarms()).isEqualTo(first);
  }

  @Test
  void readFailureIsReportedUntilALaterReadSucceeds() {
    todoListThrows = true;
    assertThatThrownBy(this::runNextRead).hasRootCauseMessage("a fault in the pages");
    todoListThrows = false;
    assertThatThrownBy(this::runNextRead).hasRootCauseMessage("a fault in the pages");
    backgroundTasks.remove().run();
    assertThat(reader.soundingAlarms()).hasSize(1);
  }
}
