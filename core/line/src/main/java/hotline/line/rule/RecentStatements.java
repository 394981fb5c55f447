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
  private final RulesSource rulesSource;
  private final int statementsPerPartyMax;
  private final long bytesPerPartyMax;
  private final Map<String, PartyStatements<K>> statementsByParty = new HashMap<>();

  private static final class PartyStatements<K> {
    /** The statements with their sizes in bytes, oldest first. */
    private final SequencedMap<K, Long> sizesByStatement = new LinkedHashMap<>();

    private long totalBytes;
  }

  /**
   * Creates an empty instance with the given limits.
   *
   * @param statementsPerPartyMax the maximum number of statements per party
   * @param bytesPerPartyMax the maximum memory per party, as estimated by {@link HeapBytes}
   */
  public RecentStatements(
      RulesSource rulesSource, int statementsPerPartyMax, long bytesPerPartyMax) {
    this.rulesSource = rulesSource;
    this.statementsPerPartyMax = statementsPerPartyMax;
    this.bytesPerPartyMax = bytesPerPartyMax;
  }

  /**
   * Adds a statement, and evicts the party's oldest statements if a limit is exceeded. Returns the
   * keys of the evicted statements, oldest first.
   */
  public List<K> addAndEvictOldest(String party, K statement, long bytes) {
    PartyStatements<K> retained =
        statementsByParty.computeIfAbsent(party, _ -> new PartyStatements<>());
    retained.sizesByStatement.put(statement, bytes);
    retained.totalBytes += bytes;
    long byteLimit = rulesSource.rules().has(Correction.MEMORY) ? bytesPerPartyMax : Long.MAX_VALUE;
    List<K> evicted = new ArrayList<>();
    while (retained.sizesByStatement.size() > statementsPerPartyMax
        || retained.totalBytes > byteLimit) {
      Map.Entry<K, Long> oldest = retained.sizesByStatement.pollFirstEntry();
      retained.totalBytes -= oldest.getValue();
      evicted.add(oldest.getKey());
    }
    return evicted;
  }

  /**
   * Stops counting a statement against its party's limits, because the caller has removed it from
   * the state.
   */
  public void remove(String party, K statement) {
    PartyStatements<K> retained = statementsByParty.get(party);
    if (retained == null) {
      return;
    }
    Long bytes = retained.sizesByStatement.remove(statement);
    if (bytes != null) {
      retained.totalBytes -= bytes;
    }
  }

  /** Returns how many of a party's statements are still held in memory. */
  public int countRetainedBy(String party) {
    PartyStatements<K> retained = statementsByParty.get(party);
    return retained == null ? 0 : retained.sizesByStatement.size();
  }
}
