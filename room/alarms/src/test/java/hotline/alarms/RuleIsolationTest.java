package hotline.alarms;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.alarm.PagingTopic;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoApi.Listing;
import hotline.api.query.TodoApi.Patience;
import hotline.api.query.TodoItem;
import hotline.api.view.Views;
import hotline.testkit.Await;
import hotline.testkit.GateTest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a rule of the to-do list that never returns hides no other alarm. */
class RuleIsolationTest {
  private final CompletableFuture<Boolean> unblocked = new CompletableFuture<>();
  private final AtomicInteger blockedQueries = new AtomicInteger();
  private final AtomicLong nanoTime = new AtomicLong();
  private final ExecutorService threads = Executors.newCachedThreadPool();

  private final ScriptedApi node = new ScriptedApi();
  private final TodoService todo =
      new TodoService(
          node.api(),
          new AcknowledgedItems(List.of(), _ -> {}),
          threads,
          () -> ScriptedApi.NOW,
          nanoTime::get,
          wait -> wait);

  @BeforeEach
  void blockTheSummaryOfTheLine() {
    Supplier<Views.Line> blocked =
        () -> {
          blockedQueries.incrementAndGet();
          unblocked.join();
          return ScriptedApi.line();
        };
    node.answers.put("line", blocked);
  }

  @AfterEach
  void stopThreads() {
    unblocked.complete(true);
    threads.close();
  }

  @Test
  void stopSoundsWhileTheSummaryOfTheLineIsBlocked() {
    assertThat(todo.readList(Patience.BRIEF).items()).noneMatch(TodoItem::isIncoming);
    node.answers.putAll(ItemScenarios.of(ItemKind.STOP).raised());

    Listing list = todo.readList(Patience.BRIEF);
    assertThat(list.items().getFirst().kind()).isEqualTo(ItemKind.STOP);
    assertThat(list.items().getFirst().sounds()).isTrue();
    assertThat(list.items()).extracting(TodoItem::kind).contains(ItemKind.RULE_PENDING);
    assertThat(list.incompleteTopics())
        .contains(PagingTopic.FAULT)
        .doesNotContain(PagingTopic.STOP);
  }

  @GateTest
  @Test
  void blockedRuleIsNotStartedAgainAndSoundsUntilItReturns() {
    for (int i = 0; i < 3; i++) {
      assertThat(todo.readList(Patience.BRIEF).items())
          .noneMatch(item -> item.kind() == ItemKind.RULE_FAILED);
    }
    assertThat(blockedQueries).hasValueLessThanOrEqualTo(3);

    nanoTime.addAndGet(Duration.ofSeconds(31).toNanos());
    assertThat(todo.readList(Patience.BRIEF).items())
        .anyMatch(item -> item.kind() == ItemKind.RULE_FAILED && item.sounds());

    unblocked.complete(true);
    Await.atMost(Duration.ofSeconds(60))
        .until(
            () ->
                todo.readList(Patience.LONG).items().stream()
                    .noneMatch(item -> item.kind() == ItemKind.RULE_FAILED),
            "the rules recover");
  }
}
