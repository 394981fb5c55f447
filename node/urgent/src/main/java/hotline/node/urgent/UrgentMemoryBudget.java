package hotline.node.urgent;

import hotline.line.rule.HeapBytes;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;

/**
 * Limits the memory used by urgent statements, so that a flood cannot exhaust it. The oldest are
 * evicted first, preferring those that need no more attention; the record retains all of them.
 * Access is guarded by the owning {@link UrgentStore}.
 */
final class UrgentMemoryBudget {
  /** The memory budget, in bytes, for one party's alarms, and again for its keep-outs. */
  private static final long ALARM_PARTITION_BYTES_MAX = 3 << 20;

  /** The memory budget, in bytes, for one party's statements of any one other priority. */
  private static final long OTHER_PARTITION_BYTES_MAX = 1 << 20;

  /**
   * The number of copies of each statement's bytes that the memory estimate assumes. A statement is
   * held in its received, signed and parsed forms.
   */
  private static final int IN_MEMORY_COPIES_PER_STATEMENT = 4;

  /**
   * A group of urgent statements that has its own memory budget. Statements are grouped by party,
   * by priority, and by whether this node sent them.
   *
   * @param party the party that can fill the budget: the sender, or the party to whose message this
   *     node replies
   */
  record Partition(String party, SendPriority urgency, boolean own) {}

  private final Map<Partition, SequencedMap<StatementId, Long>> statementSizesByPartition =
      new HashMap<>();
  private final Map<Partition, Long> usedBytesByPartition = new HashMap<>();

  /**
   * Adds a statement, and evicts older ones if its partition exceeds the memory budget. This
   * party's statements, other than receipts, are not evicted while they are waiting to be recorded.
   *
   * @param shouldRetain tests whether an older statement should be retained while others can be
   *     evicted
   * @return the IDs of the evicted statements
   */
  List<StatementId> addAndEvictExcess(
      Partition partition, Statement statement, Predicate<StatementId> shouldRetain) {
    SequencedMap<StatementId, Long> statements =
        statementSizesByPartition.computeIfAbsent(partition, _ -> new LinkedHashMap<>());
    long bytes = estimateHeapBytes(statement);
    if (statements.put(statement.id(), bytes) != null) {
      return List.of();
    }
    long usedBytes = usedBytesByPartition.merge(partition, bytes, Long::sum);
    List<StatementId> evicted = new ArrayList<>();
    while (usedBytes
        > (partition.urgency().raisesAlarm()
            ? ALARM_PARTITION_BYTES_MAX
            : OTHER_PARTITION_BYTES_MAX)) {
      Optional<StatementId> evictable =
          statements.sequencedKeySet().stream()
              .filter(each -> !each.equals(statement.id()) && !shouldRetain.test(each))
              .findFirst();
      if (evictable.isEmpty() && partition.own() && partition.urgency() != SendPriority.RECEIPT) {
        break;
      }
      StatementId oldest = evictable.orElse(statements.firstEntry().getKey());
      usedBytes -= Objects.requireNonNull(statements.remove(oldest));
      evicted.add(oldest);
    }
    usedBytesByPartition.put(partition, usedBytes);
    return evicted;
  }

  private static long estimateHeapBytes(Statement statement) {
    return (long) IN_MEMORY_COPIES_PER_STATEMENT * statement.bytes().length
        + HeapBytes.ofStatement(statement.content());
  }
}
