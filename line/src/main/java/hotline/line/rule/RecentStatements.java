package hotline.line.rule;

import hotline.line.base.Correction;
import hotline.line.base.RulesSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * Limits the memory that each party's statements use in the state by evicting the oldest, which
 * remain in the record. Rules version 1 limits only their number. This class is not thread-safe.
 *
 * @param <K> the key of a statement
 */
public final class RecentStatements<K> {
  private final RulesSource source;
  private final int countMax;
  private final long bytesMax;
  private final Map<String, Room<K>> rooms = new HashMap<>();

  private static final class Room<K> {
    /** The statements with their sizes in bytes, oldest first. */
    private final SequencedMap<K, Long> statements = new LinkedHashMap<>();

    private long bytes;
  }

  /**
   * Creates an empty instance with the given limits.
   *
   * @param countMax the maximum number of statements per party
   * @param bytesMax the maximum memory per party, as estimated by {@link HeapBytes}
   */
  public RecentStatements(RulesSource source, int countMax, long bytesMax) {
    this.source = source;
    this.countMax = countMax;
    this.bytesMax = bytesMax;
  }

  /** Adds a statement and returns the dropped ones, oldest first. */
  public List<K> add(String party, K statement, long bytes) {
    Room<K> room = rooms.computeIfAbsent(party, _ -> new Room<>());
    room.statements.put(statement, bytes);
    room.bytes += bytes;
    long byteLimit = source.rules().has(Correction.MEMORY) ? bytesMax : Long.MAX_VALUE;
    List<K> evicted = new ArrayList<>();
    while (room.statements.size() > countMax || room.bytes > byteLimit) {
      Map.Entry<K, Long> oldest = room.statements.pollFirstEntry();
      room.bytes -= oldest.getValue();
      evicted.add(oldest.getKey());
    }
    return evicted;
  }

  /** Stops tracking a statement that has left the state for another reason. */
  public void remove(String party, K statement) {
    Room<K> room = rooms.get(party);
    if (room == null) {
      return;
    }
    Long bytes = room.statements.remove(statement);
    if (bytes != null) {
      room.bytes -= bytes;
    }
  }

  /** Returns the number of a party's statements that are retained. */
  public int size(String party) {
    Room<K> room = rooms.get(party);
    return room == null ? 0 : room.statements.size();
  }
}
