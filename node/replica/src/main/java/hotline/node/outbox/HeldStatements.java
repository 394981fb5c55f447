package hotline.node.outbox;

import hotline.node.base.Backoff;
import hotline.record.signature.KeyId;
import hotline.record.statement.Chain;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/**
 * Decides which statements of the outbox must not be sent yet. This class is thread-safe, provided
 * that only the sender's loop calls {@link #hold} and {@link #newSendFilter}.
 *
 * <p>A statement that the host claims to refuse is <i>held</i>: it is retried at growing intervals,
 * and the rest of its chain waits for it.
 *
 * <p>A key's next chain is not revealed until its earlier chain has left the outbox. The host could
 * otherwise record the later chain first, and undo it afterwards with the earlier one. Each key is
 * considered separately, because a root key's statement may be what makes a node key valid.
 */
final class HeldStatements {
  private static final Duration RETRY_DELAY_MIN = Duration.ofMillis(100);
  private static final Duration RETRY_DELAY_MAX = Duration.ofSeconds(5);

  /**
   * The state of a held statement.
   *
   * @param orphaned whether its predecessor is in neither the outbox nor the record, so that this
   *     node cannot finish the chain
   */
  private record Hold(String hostsWords, boolean orphaned, Backoff backoff, long retryAtNs) {}

  private final Map<StatementId, Hold> holdsById = new ConcurrentHashMap<>();
  private final AtomicBoolean isChainWaiting = new AtomicBoolean();

  /** Holds a statement until its next retry, and returns whether it was already held. */
  boolean hold(StatementId id, String hostsWords, boolean orphaned, long nowNs) {
    Hold before = holdsById.get(id);
    Backoff backoff =
        before == null ? new Backoff(RETRY_DELAY_MIN, RETRY_DELAY_MAX) : before.backoff();
    long retryAtNs = nowNs + backoff.recordFailureAndGetDelay().toNanos();
    holdsById.put(id, new Hold(hostsWords, orphaned, backoff, retryAtNs));
    return before != null;
  }

  void release(StatementId id) {
    holdsById.remove(id);
  }

  /** Returns whether a statement is held, and this node can still finish its chain. */
  boolean isHeldInFinishableChain(StatementId id) {
    Hold hold = holdsById.get(id);
    return hold != null && !hold.orphaned();
  }

  /** Forgets the held statements that are no longer in the outbox. */
  void retainWaiting(Outbox outbox) {
    holdsById.keySet().removeIf(id -> outbox.findWaiting(id).isEmpty());
  }

  /** Returns what the host said about a held statement, or empty if none is held. */
  Optional<String> hostsWords() {
    return holdsById.values().stream().map(Hold::hostsWords).min(Comparator.naturalOrder());
  }

  /** Returns the time until the next retry, but at most {@code max}. */
  Duration delayUntilNextRetry(long nowNs, Duration max) {
    return Duration.ofNanos(
        holdsById.values().stream()
            .mapToLong(hold -> hold.retryAtNs() - nowNs)
            .filter(delayNs -> delayNs > 0)
            .reduce(max.toNanos(), Math::min));
  }

  /** Returns whether a filter has kept a chain back since this method was last called. */
  boolean wasChainKeptBack() {
    return isChainWaiting.getAndSet(false);
  }

  /**
   * Returns a test of whether a statement may be sent now. It must be applied once to each
   * statement of the outbox, starting with the oldest.
   */
  Predicate<Statement> newSendFilter(long nowNs) {
    Map<KeyId, Chain> oldestChainByKey = new HashMap<>();
    Set<Chain> pausedChains = new HashSet<>();
    return statement -> {
      Chain chain = statement.header().chain();
      if (!pausedChains.isEmpty() && pausedChains.contains(chain)) {
        return false;
      }
      Hold hold = holdsById.isEmpty() ? null : holdsById.get(statement.id());
      boolean isDue = hold == null || hold.retryAtNs() - nowNs <= 0;
      if (hold != null) {
        pausedChains.add(chain);
      }
      if ((hold == null || !hold.orphaned())
          && !oldestChainByKey.computeIfAbsent(statement.keyId(), _ -> chain).equals(chain)) {
        isChainWaiting.set(true);
        return false;
      }
      return isDue;
    };
  }
}
