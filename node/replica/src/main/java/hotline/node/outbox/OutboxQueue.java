package hotline.node.outbox;

import hotline.node.store.FramedFile;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The statements of an outbox in sending order, with constant-time lookup by ID. This class is not
 * thread-safe.
 */
final class OutboxQueue {
  /**
   * A statement that is waiting to be recorded.
   *
   * @param ticket the ticket of its write, or null if it was read from the file
   * @param original the statement that it replaces, which is reinstated if this one is lost
   */
  record WaitingStatement(
      Statement statement,
      FramedFile.@Nullable WriteTicket ticket,
      @Nullable WaitingStatement original) {}

  private final SequencedMap<Long, WaitingStatement> statementsByPosition = new LinkedHashMap<>();
  private final Map<StatementId, Long> positionsById = new HashMap<>();
  private long nextPosition;

  void add(WaitingStatement waiting) {
    statementsByPosition.putLast(
        positionsById.computeIfAbsent(waiting.statement().id(), _ -> nextPosition++), waiting);
  }

  Optional<WaitingStatement> get(StatementId id) {
    return Optional.ofNullable(positionsById.get(id)).map(statementsByPosition::get);
  }

  /**
   * Replaces a statement without changing its position in the queue. Does nothing if the queue
   * holds no statement with the given ID.
   */
  void replace(StatementId id, WaitingStatement replacement) {
    Long position = positionsById.remove(id);
    if (position != null) {
      positionsById.put(replacement.statement().id(), position);
      statementsByPosition.put(position, replacement);
    }
  }

  /** Removes a statement, and returns whether it was in the queue. */
  boolean remove(StatementId id) {
    Long position = positionsById.remove(id);
    return position != null && statementsByPosition.remove(position) != null;
  }

  int size() {
    return statementsByPosition.size();
  }

  Stream<WaitingStatement> stream() {
    return statementsByPosition.values().stream();
  }
}
