package hotline.node.service.plan;

import hotline.api.Reply;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.service.common.StatementService;
import hotline.record.statement.StatementId;
import java.io.Closeable;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the accepted take-offs whose amendments wait for the record, and completes each when its
 * outcome is known. After a restart or a timeout, a recorded one is listed as not activated. This
 * class is thread-safe.
 */
final class PendingTakeOffs implements Closeable {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
  private static final Duration IDLE_DELAY = Duration.ofHours(1);

  /** After this time, the aircraft is no longer where the amendment puts it. */
  private static final Duration WAIT_MAX = Duration.ofMinutes(1);

  /** Completes a take-off with the outcome of its amendment, which is empty after the timeout. */
  private record Pending(long sinceNs, Consumer<Optional<Reply>> completion) {}

  private final Threads threads;
  private final StatementService statements;
  private final Map<StatementId, Pending> pendingByAmendment = new LinkedHashMap<>();
  private @Nullable Loop loop;
  private boolean isClosed;

  PendingTakeOffs(Threads threads, StatementService statements) {
    this.threads = threads;
    this.statements = statements;
  }

  synchronized void add(StatementId amendment, Consumer<Optional<Reply>> completion) {
    pendingByAmendment.put(amendment, new Pending(threads.nanoTime(), completion));
    if (loop != null) {
      loop.wake();
    } else if (!isClosed) {
      loop = threads.newLoop("take-offs", this::completeDue);
      loop.start();
    }
  }

  private Duration completeDue() {
    Map<StatementId, Pending> all;
    synchronized (this) {
      all = new LinkedHashMap<>(pendingByAmendment);
    }
    all.forEach((id, pending) -> {
      Optional<Reply> outcome = statements.findResult(id);
      if (outcome.isPresent() || threads.nanoTime() - pending.sinceNs > WAIT_MAX.toNanos()) {
        synchronized (this) {
          pendingByAmendment.remove(id);
        }
        pending.completion.accept(outcome);
      }
    });
    return all.isEmpty() ? IDLE_DELAY : POLL_INTERVAL;
  }

  @Override
  public void close() {
    Loop running;
    synchronized (this) {
      isClosed = true;
      running = loop;
    }
    if (running != null) {
      running.close();
    }
  }
}
