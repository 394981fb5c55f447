package hotline.alarms;

import hotline.api.RecordUnavailableException;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates one rule, and holds its latest result. At most one evaluation runs at a time, and all
 * requests that arrive meanwhile share the next one. An exception or an evaluation that does not
 * end becomes a sounding item.
 *
 * <p>This class is thread-safe.
 */
final class RuleRunner {
  private static final System.Logger LOG = System.getLogger(RuleRunner.class.getName());

  /** How long an evaluation may run before the rule is reported as failed. */
  static final Duration EVALUATION_TIMEOUT = Duration.ofSeconds(30);

  /** How long an evaluation may run before the previous result counts as incomplete. */
  private static final long RESULT_AGE_MAX_NS = Duration.ofSeconds(5).toNanos();

  // A slow rule pauses for a multiple of its duration, so that it cannot occupy a whole core.
  private static final int PAUSE_TO_DURATION_RATIO = 4;
  private static final long PAUSE_MAX_NS = Duration.ofSeconds(5).toNanos();

  /** The items of a rule. If it is not {@code complete}, items may be missing. */
  record Result(List<TodoItem> items, boolean complete) {}

  private record Request(RuleContext context, CompletableFuture<Boolean> done) {}

  private final Rule rule;
  private final Executor executor;
  private final LongSupplier nanoTime;

  // This object's lock guards the remaining fields.
  private final Set<Class<?>> loggedFailures = new HashSet<>();
  private @Nullable Result latest;
  private Map<String, Instant> startTimes = Map.of();
  private @Nullable Request next;
  private boolean running;
  private long startedNs;
  private long lastDurationNs;

  RuleRunner(Rule rule, Executor executor, LongSupplier nanoTime) {
    this.rule = rule;
    this.executor = executor;
    this.nanoTime = nanoTime;
  }

  Rule rule() {
    return rule;
  }

  /**
   * Requests an evaluation. Returns a future that completes with it, or empty if the rule is known
   * to take longer than {@code patienceNs}, so that waiting is pointless.
   */
  Optional<CompletableFuture<Boolean>> request(RuleContext context, long patienceNs) {
    Request request;
    boolean slow;
    boolean start;

    synchronized (this) {
      long elapsedNs = nanoTime.getAsLong() - startedNs;
      slow = lastDurationNs > patienceNs || (running && elapsedNs > patienceNs);
      long pauseNs = Math.min(lastDurationNs * PAUSE_TO_DURATION_RATIO, PAUSE_MAX_NS);
      if (slow && !rule.isTimeCritical() && (running || elapsedNs < lastDurationNs + pauseNs)) {
        return Optional.empty();
      }
      request = new Request(context, next == null ? new CompletableFuture<>() : next.done());
      next = request;
      start = !running;
      if (start) {
        running = true;
        startedNs = nanoTime.getAsLong();
      }
    }
    if (start) {
      executor.execute(this::serveRequests);
    }
    return slow ? Optional.empty() : Optional.of(request.done());
  }

  private void serveRequests() {
    Request request = takeNextRequest(null, null);
    while (request != null) {
      Request served = request;
      request = takeNextRequest(evaluate(served.context()), served.context().now());
      served.done().complete(true);
    }
  }

  /** Stores a result, if there is one, and begins the evaluation that has been requested next. */
  private synchronized @Nullable Request takeNextRequest(
      @Nullable Result result, @Nullable Instant evaluatedAt) {

    long nowNs = nanoTime.getAsLong();
    if (result != null && evaluatedAt != null) {
      latest = new Result(withStartTimes(result.items(), evaluatedAt), result.complete());
      lastDurationNs = nowNs - startedNs;
    }
    Request request = next;
    next = null;
    running = request != null;
    if (running) {
      startedNs = nowNs;
    }
    return request;
  }

  private Result evaluate(RuleContext context) {
    try {
      boolean wasReady = rule.isReady(context);
      List<TodoItem> items = rule.evaluate(rule.readsOnlyMemory() ? context.fromMemory() : context);
      return new Result(items, wasReady && rule.isReady(context));
    } catch (RecordUnavailableException _) {
      // The item URGENT_ONLY reports this.
      return new Result(List.of(), false);
    } catch (RuntimeException | Error e) {
      logOnce(e);
      return new Result(List.of(failureItem(rule)), false);
    }
  }

  /** Logs each class of exception once, because the list is evaluated every second. */
  private synchronized void logOnce(Throwable failure) {
    if (loggedFailures.add(failure.getClass())) {
      LOG.log(System.Logger.Level.ERROR, "Cannot compute part of the to-do list: " + rule, failure);
    }
  }

  private static TodoItem failureItem(Object cause) {
    return TodoItem.of(
        ItemKind.RULE_FAILED, "fault:" + cause, null, Sentence.of("todo.rule-failed"));
  }

  /**
   * Gives each item that has no start time of its own the time at which it appeared or began to
   * sound.
   */
  private List<TodoItem> withStartTimes(List<TodoItem> items, Instant now) {
    Map<String, Instant> known = startTimes;
    startTimes = new HashMap<>();
    List<TodoItem> dated = new ArrayList<>();
    for (TodoItem item : items) {
      String name = item.id() + item.sounds();
      dated.add(
          item.facts().raised() != null ? item : item.withRaised(known.getOrDefault(name, now)));
      startTimes.put(name, dated.getLast().raised());
    }
    return List.copyOf(dated);
  }

  /** Returns the latest result, without waiting for an evaluation that is in progress. */
  synchronized Result latestResult(Instant now) {
    long runningNs = running ? nanoTime.getAsLong() - startedNs : 0;
    boolean stuck = runningNs > EVALUATION_TIMEOUT.toNanos();
    Result result = latest;
    if (result == null) {
      Sentence title = Sentence.of("todo.rule-pending");
      result =
          new Result(
              List.of(TodoItem.of(ItemKind.RULE_PENDING, "pending:", null, title).withRaised(now)),
              false);
    }
    if (stuck && result.items().stream().noneMatch(item -> item.kind() == ItemKind.RULE_FAILED)) {
      List<TodoItem> items = new ArrayList<>(result.items());
      // Rules that hang usually wait for the same disk, so they share one item.
      items.add(failureItem("timeout").withRaised(now));
      result = new Result(items, false);
      latest = result;
    }
    return runningNs > RESULT_AGE_MAX_NS ? new Result(result.items(), false) : result;
  }
}
