package hotline.console.todo;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.alarms.AcknowledgedItems;
import hotline.alarms.TodoService;
import hotline.api.alarm.Consequence;
import hotline.api.alarm.LostFunction;
import hotline.api.alarm.PagingTopic;
import hotline.api.alarm.WarningId;
import hotline.api.alarm.WarningKind;
import hotline.api.page.Pages;
import hotline.api.query.ItemConsequences;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.view.Views;
import hotline.console.Console;
import hotline.console.FakeLine;
import hotline.console.Samples;
import hotline.text.Sentence;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that the sound, the title and the top bar follow from a fault's consequence. */
class FaultItemsTest {
  private final FakeLine line = new FakeLine();
  private long nowNs;
  private final TodoService todo =
      new TodoService(
          line,
          new AcknowledgedItems(List.of(), _ -> {}),
          Runnable::run,
          () -> Samples.NOW,
          () -> nowNs,
          wait -> wait);

  private void raise(WarningId id) {
    line.warnings.add(
        new Views.Trouble(Samples.NOW, id, Sentence.of("warning.double-used", "south", "x"), true));
  }

  private void clear(WarningId id) {
    line.warnings.removeIf(each -> each.id().equals(id));
  }

  private List<TodoItem> faults() {
    return todo.readList(TodoApi.Patience.LONG).items().stream()
        .filter(item -> item.topic() == PagingTopic.FAULT)
        .toList();
  }

  private List<String> soundingTitles() {
    return faults().stream().filter(TodoItem::sounds).map(item -> item.title().toString()).toList();
  }

  private String topBar() {
    var request = new Pages.Request("GET", "/todo", Map.of(), Map.of(), "token", Map.of());
    String page = new String(new Console(line).renderPage(request).body(), StandardCharsets.UTF_8);
    return page.substring(page.indexOf("id=\"top\""), page.indexOf("class=\"clock\""));
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "URGENT_ONLY")
  void faultThatDisablesAFunctionSoundsAndSaysWhatToDo(WarningKind kind) {
    raise(kind.subjectType() == WarningKind.Subject.NONE ? kind : kind.about("south"));
    if (kind.consequence().loss() != LostFunction.NOTHING) {
      assertThat(soundingTitles()).singleElement().asString().contains(". ", ": ");
    } else if (!kind.sounds(true)) {
      assertThat(faults()).isNotEmpty().noneMatch(TodoItem::sounds);
    }
  }

  @Test
  void cheatingHostSoundsAndStaysInTheTopBarAfterItIsAcknowledged() {
    assertThat(topBar()).doesNotContain("NOT CHECKED");
    line.warnings.add(new Views.Trouble(Samples.NOW, WarningKind.TWO_HISTORIES, "Two."));
    assertThat(soundingTitles())
        .containsExactly(
            "Flights are not being checked: telephone South."
                + " The host has signed two contradictory records");

    line.todo()
        .acknowledgeItems(
            line.todo().readList(TodoApi.Patience.LONG).items().stream()
                .filter(item -> item.kind() == ItemKind.NODE_WARNING)
                .toList(),
            new TodoApi.Acknowledgement(null, Samples.NOW));
    assertThat(topBar()).contains("FLIGHTS NOT CHECKED");
  }

  @Test
  void fillingDiskIsSilent() {
    line.warnings.add(new Views.Trouble(Samples.NOW, WarningKind.DISK_LOW, "Low."));
    assertThat(faults()).map(item -> item.title().toString()).contains("The disk is almost full");
    assertThat(soundingTitles()).isEmpty();
    assertThat(topBar()).doesNotContain("losses");
  }

  @Test
  void symptomsOfAFullDiskSoundOnceInAnyOrderButAnotherCauseSounds() {
    raise(WarningKind.SEQUENCER_FAILED);
    todo.acknowledgeItems(faults(), new TodoApi.Acknowledgement(null, Samples.NOW));
    for (WarningKind symptom :
        List.of(WarningKind.URGENT_NOT_STORED, WarningKind.DISK_FULL, WarningKind.NOT_ORDERED)) {
      raise(symptom);
      assertThat(soundingTitles()).isEmpty();
    }
    clear(WarningKind.DISK_FULL);
    assertThat(soundingTitles()).isEmpty();

    raise(WarningKind.TRAFFIC_CROWDED);
    assertThat(soundingTitles()).singleElement().asString().contains("Traffic alerts may be");
  }

  @Test
  void fullDiskThatClosesTheRecordSoundsOnceAndShowsEveryLoss() {
    raise(WarningKind.DISK_FULL);
    todo.acknowledgeItems(faults(), new TodoApi.Acknowledgement(null, Samples.NOW));
    line.recordClosedReason = "The disk is full.";
    raise(WarningKind.URGENT_ONLY);
    raise(WarningKind.TASK_FAILING.about("details"));
    assertThat(soundingTitles()).isEmpty();
    assertThat(faults())
        .map(ItemConsequences::lossOf)
        .contains(LostFunction.CONFLICT_CHECK_AND_TRAFFIC_ALERTS);

    line.warnings.add(
        new Views.Trouble(
            Samples.NOW.plusSeconds(61), WarningKind.TASK_FAILING.about("sender"), "Later."));
    assertThat(soundingTitles()).as("a later failure may have another cause").hasSize(1);
  }

  @Test
  void overdueLineCheckIsSilentOnlyWhileItsPartyIsUnreachable() {
    raise(WarningKind.NOT_REACHABLE.about("south"));
    raise(WarningKind.LINE_CHECK_OVERDUE.about("south"));
    assertThat(soundingTitles()).hasSize(1);
    raise(WarningKind.LINE_CHECK_OVERDUE.about("east"));
    assertThat(soundingTitles()).hasSize(2);
  }

  @Test
  void stalledRecordSoundsIfItOutlastsItsExplanation() {
    raise(WarningKind.OWN_KEY_UNKNOWN);
    raise(WarningKind.NOT_ORDERED);
    raise(WarningKind.CATCHING_UP);
    assertThat(soundingTitles()).singleElement().asString().startsWith("The key of our node");

    clear(WarningKind.OWN_KEY_UNKNOWN);
    nowNs += Duration.ofSeconds(19).toNanos();
    assertThat(soundingTitles()).isEmpty();
    nowNs += Duration.ofSeconds(1).toNanos();
    assertThat(soundingTitles()).singleElement().asString().contains("not being checked");
  }

  @Test
  void unreachablePartyThatIsNotTheHostDoesNotSilenceAStalledRecord() {
    raise(WarningKind.NOT_REACHABLE.about("east"));
    raise(WarningKind.NOT_ORDERED);
    assertThat(soundingTitles()).hasSize(2);
  }

  @Test
  void startSoundsOnlyIfTheRecordStaysClosed() {
    line.recordClosedReason = "The record is being read.";
    assertThat(soundingTitles()).isEmpty();
    nowNs += Consequence.DELAY_MAX.toNanos();
    assertThat(soundingTitles()).singleElement().asString().startsWith("Only urgent messages work");
  }

  @Test
  void unreadableStopIsOnTopAndNamesItsSender() {
    raise(WarningKind.UNREADABLE_STOP.about("south"));
    assertThat(todo.readList(TodoApi.Patience.LONG).items().getFirst().title())
        .hasToString("South sent a STOP that cannot be read: call South");
  }
}
