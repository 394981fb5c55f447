package hotline.alarms;

import hotline.api.alarm.PagingTopic;
import hotline.api.query.LineApi;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.view.Views;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The to-do list of one node. Each read evaluates all rules at once on an executor, and waits only
 * a limited time for them, so a slow or failing rule neither delays nor hides another kind of
 * alarm.
 *
 * <p>This class is thread-safe.
 */
public final class TodoService implements TodoApi {
  private static final Duration BRIEF_WAIT = Duration.ofMillis(100);
  private static final Duration LONG_WAIT = Duration.ofSeconds(5);

  private final LineApi api;
  private final InstantSource clock;
  private final AcknowledgedItems acknowledgedItems;
  private final List<RuleRunner> runners;
  private final FaultConsolidator faults;

  /** Whether this node was an observer when the line was last read. Nothing sounds there. */
  private volatile boolean observer;

  /**
   * Creates the list.
   *
   * @param executor runs the rules; it needs one thread for each rule to isolate them
   */
  public TodoService(
      LineApi api,
      AcknowledgedItems acknowledgedItems,
      Executor executor,
      InstantSource clock,
      LongSupplier nanoTime) {
    this.api = api;
    this.clock = clock;
    this.acknowledgedItems = acknowledgedItems;
    faults = new FaultConsolidator(nanoTime);
    runners =
        Stream.of(Rule.values()).map(rule -> new RuleRunner(rule, executor, nanoTime)).toList();
  }

  @Override
  public Listing readList(Patience patience) {
    Instant now = clock.instant();
    evaluateRules(new RuleContext(api, now, this::readLine), patience);
    Map<String, TodoItem> itemsByKey = new LinkedHashMap<>();
    Set<PagingTopic> incompleteTopics = EnumSet.noneOf(PagingTopic.class);
    for (RuleRunner runner : runners) {
      RuleRunner.Result result = runner.latestResult(now);
      // A suspension that is being recorded can come from two rules, under the same key.
      result.items().forEach(item -> itemsByKey.put(item.key(), item));
      if (!result.complete()) {
        incompleteTopics.addAll(runner.rule().topics());
      }
    }
    List<TodoItem> open = faults.apply(HealthItems.consolidate(List.copyOf(itemsByKey.values())));
    List<TodoItem> items =
        acknowledgedItems.applyTo(open).stream()
            .map(item -> observer ? item.withState(TodoItem.State.QUIET) : item)
            .sorted(TodoItem.URGENCY_ORDER)
            .toList();
    return new Listing(ConflictItems.withMostPressingAsCards(items, now), incompleteTopics);
  }

  private Views.Line readLine() {
    Views.Line line = api.line();
    observer = LineItems.isObserver(line);
    faults.onLineRead(line);
    return line;
  }

  private void evaluateRules(RuleContext context, Patience patience) {
    long waitNs = (patience == Patience.BRIEF ? BRIEF_WAIT : LONG_WAIT).toNanos();
    // A STOP is worth waiting for, however impatient the reader is.
    var messages = runners.getFirst().request(context, LONG_WAIT.toNanos());
    List<CompletableFuture<Boolean>> others =
        runners.stream()
            .skip(1)
            .flatMap(runner -> runner.request(context, waitNs).stream())
            .toList();
    await(others, waitNs);
    await(messages.stream().toList(), LONG_WAIT.toNanos());
  }

  private static void await(List<CompletableFuture<Boolean>> evaluations, long timeoutNs) {
    try {
      CompletableFuture.allOf(evaluations.toArray(CompletableFuture<?>[]::new))
          .get(timeoutNs, TimeUnit.NANOSECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (TimeoutException | ExecutionException _) {
      // The rules that have not finished are represented by their previous results.
    }
  }

  @Override
  public List<ListedItem> todoItems() {
    List<TodoItem> items = readList(Patience.LONG).items();
    Instant now = clock.instant();
    return items.stream()
        .map(item ->
            new ListedItem(
                item.id(),
                item.kind(),
                item.topic(),
                item.severity(),
                item.sounds(),
                item.section(now),
                item.title(),
                item.facts().party(),
                item.subject() instanceof Views.Trouble warning ? warning.code() : null,
                item.raised(),
                item.time()))
        .toList();
  }

  @Override
  public void acknowledgeItems(List<TodoItem> items, Acknowledgement acknowledgement) {
    acknowledgedItems.add(items, acknowledgement);
  }

  @Override
  public Optional<Acknowledgement> findAcknowledgement(String occurrenceId) {
    return acknowledgedItems.find(occurrenceId);
  }
}
