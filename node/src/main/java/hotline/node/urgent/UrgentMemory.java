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
 * Evicts urgent statements from memory, so that a flood cannot fill it. The newest and the open
 * ones stay; the record keeps all. Guarded by its owner.
 */
final class UrgentMemory {
  /** Memory of a room of alarms. */
  private static final long ALARMS_BYTES = 3 << 20;

  /** Memory of any other room. */
  private static final long OTHERS_BYTES = 1 << 20;

  /** A statement is kept in several forms: as it came, as it is signed and as it is read. */
  private static final int FORMS = 4;

  /**
   * Each has room of its own: alarms, other words, and receipts of each party.
   *
   * @param party whose flood fills it: who said it, or whose message this node acknowledges
   */
  record Room(String party, SendOrder urgency, boolean own) {}

  private final Map<Room, SequencedMap<StatementId, Long>> rooms = new HashMap<>();
  private final Map<Room, Long> used = new HashMap<>();

  /**
   * Adds a statement. Statements of this party's people stay until the record has them.
   *
   * @param matters whether an older one is to stay for as long as others can leave
   * @return the statements that leave the memory
   */
  List<StatementId> add(Room room, Statement statement, Predicate<StatementId> matters) {
    SequencedMap<StatementId, Long> all = rooms.computeIfAbsent(room, _ -> new LinkedHashMap<>());
    long bytes = bytes(statement);
    if (all.put(statement.id(), bytes) != null) {
      return List.of();
    }
    long now = used.merge(room, bytes, Long::sum);
    List<StatementId> gone = new ArrayList<>();
    while (now > (room.urgency() == SendOrder.ALARM ? ALARMS_BYTES : OTHERS_BYTES)) {
      Optional<StatementId> idle =
          all.sequencedKeySet().stream()
              .filter(each -> !each.equals(statement.id()) && !matters.test(each))
              .findFirst();
      if (idle.isEmpty() && room.own() && room.urgency() != SendOrder.RECEIPT) {
        break;
      }
      StatementId oldest = idle.orElse(all.firstEntry().getKey());
      now -= Objects.requireNonNull(all.remove(oldest));
      gone.add(oldest);
    }
    used.put(room, now);
    return gone;
  }

  private static long bytes(Statement statement) {
    return (long) FORMS * statement.bytes().length + HeapBytes.ofStatement(statement.content());
  }
}
