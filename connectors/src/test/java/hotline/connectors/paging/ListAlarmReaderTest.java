package hotline.connectors.paging;

import static hotline.connectors.paging.SampleAlarms.START;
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

/** Tests the reading of the officer's list, in simulated time and without threads. */
class ListAlarmReaderTest {
  private static final String KEY = "conflict:C-0412-OPEN-2027-03-04T10:07:13Z";

  private final List<AlarmList.Item> items =
      new ArrayList<>(
          List.of(new AlarmList.Item(KEY, AlarmList.Topic.CONFLICT, null, () -> "SWR12AB")));
  private final Map<String, AlarmList.Acknowledgement> acknowledgements = new HashMap<>();
  private final Queue<Runnable> backgroundTasks = new ArrayDeque<>();
  private Duration elapsed = Duration.ZERO;
  private boolean recordIsOpen = true;
  private boolean listFails;

  private final AlarmList list =
      new AlarmList() {
        @Override
        public List<Item> soundingItems(String languageCode) {
          if (listFails) {
            throw new IllegalArgumentException("a fault in the pages");
          }
          return List.copyOf(items);
        }

        @Override
        public Optional<Acknowledgement> findAcknowledgement(String key) {
          return Optional.ofNullable(acknowledgements.get(key));
        }
      };

  private final ListAlarmReader reader =
      new ListAlarmReader(
          new ListAlarmReader.Source(
              list, () -> recordIsOpen, () -> START.plus(elapsed), () -> elapsed.toNanos()),
          backgroundTasks::add,
          LineMode.LIVE,
          "en",
          false);

  /** Lets the next reading become due, runs it, and returns its alarms. */
  private List<PagedAlarm> readAgain() {
    elapsed = elapsed.plusSeconds(10);
    var _ = reader.soundingAlarms();
    backgroundTasks.remove().run();
    return reader.soundingAlarms();
  }

  @Test
  void alarmRevealsNothingOfItsItemAndIsUnchangedByLaterReadings() {
    List<PagedAlarm> first = readAgain();
    assertThat(first).singleElement().asString().doesNotContain("C-0412", "10:07", "SWR12AB");
    assertThat(readAgain()).isEqualTo(first);
  }

  @Test
  void acknowledgementAppliesAtOnceAndIsFoundAfterTheItemHasGone() {
    PagedAlarm alarm = readAgain().getFirst();
    assertThat(reader.findOutcome(alarm)).isEmpty();
    acknowledgements.put(KEY, new AlarmList.Acknowledgement("Ann", START));
    assertThat(reader.soundingAlarms()).isEmpty();
    items.clear();
    assertThat(readAgain()).isEmpty();
    assertThat(reader.findOutcome(alarm.asFloodOf(7)))
        .contains(AlarmOutcome.acknowledged("Ann", START));
  }

  @Test
  void listIsCompleteOnlyAfterAReadingWithTheRecordOpen() {
    assertThat(reader.isComplete()).isFalse();
    recordIsOpen = false;
    assertThat(readAgain()).hasSize(1);
    recordIsOpen = true;
    assertThat(reader.isComplete()).isFalse();
    assertThat(readAgain()).hasSize(1);
    assertThat(reader.isComplete()).isTrue();
  }

  @Test
  void stalledReadingIsNotAwaitedOrRepeatedAndBecomesAFailure() {
    List<PagedAlarm> first = readAgain();
    elapsed = elapsed.plusSeconds(10);
    assertThat(reader.soundingAlarms()).isEqualTo(first);
    elapsed = elapsed.plus(ListAlarmReader.READ_TIMEOUT).plusSeconds(1);
    assertThatThrownBy(reader::soundingAlarms).isInstanceOf(IllegalStateException.class);
    assertThat(backgroundTasks).hasSize(1);
    backgroundTasks.remove().run();
    assertThat(reader.soundingAlarms()).isEqualTo(first);
  }

  @Test
  void failedReadingIsReportedUntilOneSucceeds() {
    listFails = true;
    assertThatThrownBy(this::readAgain).hasRootCauseMessage("a fault in the pages");
    listFails = false;
    assertThatThrownBy(this::readAgain).hasRootCauseMessage("a fault in the pages");
    backgroundTasks.remove().run();
    assertThat(reader.soundingAlarms()).hasSize(1);
  }
}
