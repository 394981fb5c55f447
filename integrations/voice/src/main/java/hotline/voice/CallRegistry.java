package hotline.voice;

import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.voice.recording.CallSignals;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Holds the latest calls with each party in memory, and any statements that arrive before the ring
 * message of their call. Queued urgent messages are delivered newest first, so after an outage a
 * call's end message can arrive before its ring message.
 *
 * <p>This class is thread-safe.
 */
final class CallRegistry {
  /**
   * The number of calls retained for each party. Separate limits prevent one party's calls from
   * evicting those of another.
   */
  private static final int CALLS_PER_PARTY_MAX = 50;

  private static final int DEFERRED_STATEMENTS_PER_PARTY_MAX = 100;

  private record DeferredStatement(StatementId call, Statement statement) {}

  private final Map<StatementId, TrackedCall> callsById = new LinkedHashMap<>();
  private final Map<String, Deque<DeferredStatement>> deferredStatementsByParty = new HashMap<>();

  /**
   * Registers a call unless one with the same id is already registered, and returns the registered
   * call.
   */
  TrackedCall addIfAbsent(TrackedCall call) {
    List<TrackedCall> earlier = callsWith(call.otherParty);
    Optional<TrackedCall> evicted =
        earlier.size() < CALLS_PER_PARTY_MAX
            ? Optional.empty()
            : earlier.stream().filter(TrackedCall::isEvictable).findFirst();
    synchronized (this) {
      evicted.ifPresent(each -> callsById.remove(each.id));
      return callsById.computeIfAbsent(call.id, _ -> call);
    }
  }

  synchronized Optional<TrackedCall> find(StatementId id) {
    return Optional.ofNullable(callsById.get(id));
  }

  /**
   * Returns the call to which a statement refers. If the call is not known yet, returns empty and
   * saves the statement, so that {@link #deferredStatements} can return it later. Only the newest
   * statements of each party are saved.
   */
  synchronized Optional<TrackedCall> findOrDefer(StatementId id, Statement statement) {
    Optional<TrackedCall> call = find(id);
    if (call.isEmpty()) {
      Deque<DeferredStatement> deferred =
          deferredStatementsByParty.computeIfAbsent(
              CallSignals.partyOf(statement), _ -> new ArrayDeque<>());
      deferred.addLast(new DeferredStatement(id, statement));
      if (deferred.size() > DEFERRED_STATEMENTS_PER_PARTY_MAX) {
        deferred.removeFirst();
      }
    }
    return call;
  }

  /** Returns the statements about a call that arrived before the call was registered. */
  synchronized List<Statement> deferredStatements(StatementId id) {
    return deferredStatementsByParty.values().stream()
        .flatMap(Deque::stream)
        .filter(each -> each.call().equals(id))
        .map(DeferredStatement::statement)
        .toList();
  }

  /** Returns the calls in the order in which they rang at this node. */
  synchronized List<TrackedCall> calls() {
    return List.copyOf(callsById.values());
  }

  List<TrackedCall> callsWith(String party) {
    return calls().stream().filter(each -> each.otherParty.equals(party)).toList();
  }
}
