package hotline.console.todo;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.alarm.CheckName;
import hotline.api.page.Pages;
import hotline.api.query.FlightAttentionApi.OffPlanFlight;
import hotline.api.query.FlightAttentionApi.UndeclaredFlight;
import hotline.api.query.HealthApi.HealthCheck;
import hotline.api.query.TodoItem;
import hotline.api.query.TodoItem.State;
import hotline.api.view.CheckState;
import hotline.api.view.NoticeStatus;
import hotline.api.view.Views;
import hotline.console.FakeLine;
import hotline.console.Samples;
import hotline.console.page.PageContext;
import hotline.console.page.ScreenState;
import hotline.text.Sentence;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the items for health checks, off-plan flights and undeclared flights. */
class HealthItemsTest {
  private final FakeLine line = new FakeLine();
  private final ScreenState screenState = new ScreenState();

  private PageContext contextForItem(String item) {
    var request =
        new Pages.Request("POST", "/", Map.of(), Map.of("item", List.of(item)), "token", Map.of());
    return PageContext.forPresent(line, request, null, screenState);
  }

  private List<TodoItem> itemsWithKeyContaining(String keyPart) {
    return TodoList.of(contextForItem("")).items().stream()
        .filter(item -> item.key().contains(keyPart))
        .toList();
  }

  private void setHealthCheck(CheckName name, CheckState state, @Nullable String warning) {
    line.healthChecks.removeIf(check -> check.name() == name);
    line.healthChecks.add(
        new HealthCheck(name, "", state, null, warning, Sentence.of("health.error")));
  }

  private String titleOf(TodoItem item) {
    return ItemCard.title(contextForItem(""), item).toPlainText();
  }

  private String bodyOf(TodoItem item) {
    return ItemCard.body(contextForItem(""), item, AdviceMode.INCLUDED).toPlainText();
  }

  /** Only the browser knows whether sound works, so that check has no item. */
  @Test
  void unhealthyCheckCreatesItemEvenWithoutWarning() {
    for (CheckName name : CheckName.values()) {
      for (CheckState state : List.of(CheckState.PENDING, CheckState.STALE, CheckState.FAILED)) {
        setHealthCheck(name, state, null);
        assertThat(itemsWithKeyContaining("health:"))
            .as("%s %s", name, state)
            .hasSize(name == CheckName.SOUND ? 0 : 1);
      }
      setHealthCheck(name, CheckState.HEALTHY, null);
      assertThat(itemsWithKeyContaining("health:")).isEmpty();
    }
  }

  @Test
  void omittedCheckIsTreatedAsFailed() {
    line.healthChecks.removeIf(check -> check.name() == CheckName.PORT);
    assertThat(itemsWithKeyContaining("health:PORT"))
        .extracting(TodoItem::state)
        .containsExactly(State.UNACCEPTED);
  }

  @Test
  void failedCheckWithWarningIsListedOnce() {
    setHealthCheck(CheckName.FEED, CheckState.FAILED, "feed-mast");
    assertThat(itemsWithKeyContaining("health:")).hasSize(1);
    line.warnings.add(new Views.Trouble(Samples.NOW, "feed-mast", "Silent."));
    assertThat(itemsWithKeyContaining("health:")).isEmpty();
    assertThat(itemsWithKeyContaining("feed-mast")).hasSize(1);
  }

  @Test
  void acknowledgedFaultSoundsAgainWhenItRecurs() {
    setHealthCheck(CheckName.PORT, CheckState.FAILED, null);
    var _ =
        AcknowledgeForm.acknowledgeItem(
            contextForItem(itemsWithKeyContaining("health:").getFirst().key()));
    assertThat(itemsWithKeyContaining("health:"))
        .extracting(TodoItem::state)
        .containsExactly(State.ACCEPTED);
    setHealthCheck(CheckName.PORT, CheckState.HEALTHY, null);
    assertThat(itemsWithKeyContaining("health:")).isEmpty();
    setHealthCheck(CheckName.PORT, CheckState.FAILED, null);
    assertThat(itemsWithKeyContaining("health:"))
        .extracting(TodoItem::state)
        .containsExactly(State.UNACCEPTED);
  }

  @Test
  void offPlanFlightOfAnotherPartySoundsAtEachStateChange() {
    String entity = "ab".repeat(16);
    line.offPlanFlights.add(
        new OffPlanFlight(entity, "N-E37R3", "south", false, NoticeStatus.NONCONFORMING, 20));
    TodoItem item = itemsWithKeyContaining(entity).getFirst();
    assertThat(item.state()).isEqualTo(State.UNACCEPTED);
    assertThat(titleOf(item)).contains("Flight E37R3", "South", "has left its plan");
    assertThat(bodyOf(item)).contains("Not checked for conflicts");

    var _ = AcknowledgeForm.acknowledgeItem(contextForItem(item.key()));
    assertThat(itemsWithKeyContaining(entity))
        .extracting(TodoItem::state)
        .containsExactly(State.ACCEPTED);
    line.offPlanFlights.set(
        0, new OffPlanFlight(entity, "N-E37R3", "south", false, NoticeStatus.CONTINGENT, 21));
    assertThat(itemsWithKeyContaining(entity))
        .extracting(TodoItem::state)
        .containsExactly(State.UNACCEPTED);
  }

  @Test
  void undeclaredFlightItemsReplaceGeneralWarning() {
    line.warnings.add(new Views.Trouble(Samples.NOW, "notice-taken-back", "Withdrawn.", true));
    for (String label : List.of("LOST1", "LOST2")) {
      line.undeclaredFlights.add(
          new UndeclaredFlight(
              "id" + label, label, 1, Samples.NOW, true, Sentence.verbatim("Withdrawn."), false));
    }
    assertThat(itemsWithKeyContaining("notice-taken-back")).isEmpty();
    assertThat(itemsWithKeyContaining("undeclared:"))
        .hasSize(2)
        .allMatch(item -> item.state() == State.UNACCEPTED);
    TodoItem second = itemsWithKeyContaining("idLOST2").getFirst();
    assertThat(titleOf(second)).contains("LOST2", "NOT declared");
    assertThat(bodyOf(second)).contains("Withdrawn.");
  }
}
