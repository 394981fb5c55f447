package hotline.console.page;

import hotline.api.page.AlarmList.Acknowledgement;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.UUID;

/**
 * The keys of the to-do items that an officer of this party has acknowledged. They are held only in
 * memory, so every unresolved problem sounds again after a restart.
 *
 * <p>This class is thread-safe.
 */
public final class AcknowledgedItems {
  private static final int KEYS_MAX = 10_000;
  private static final int BATCHES_MAX = 64;

  private final SequencedMap<String, Acknowledgement> acknowledgementsByKey = new LinkedHashMap<>();
  private final StableNumbers conflictNumbers = new StableNumbers();
  private final SequencedMap<String, List<String>> batches = new LinkedHashMap<>();

  /** Returns the numbers of the open conflicts, which all screens of this party share as well. */
  public StableNumbers conflictNumbers() {
    return conflictNumbers;
  }

  public synchronized void add(String key, Acknowledgement acknowledgement) {
    acknowledgementsByKey.putLast(key, acknowledgement);
    if (acknowledgementsByKey.size() > KEYS_MAX) {
      acknowledgementsByKey.pollFirstEntry();
    }
  }

  /** Remembers keys that are displayed as one item, and returns an id for {@link #addBatch}. */
  public synchronized String registerBatch(List<String> itemKeys) {
    byte[] joined = String.join(" ", itemKeys).getBytes(StandardCharsets.UTF_8);
    String id = UUID.nameUUIDFromBytes(joined).toString();
    batches.putLast(id, itemKeys);
    if (batches.size() > BATCHES_MAX) {
      batches.pollFirstEntry();
    }
    return id;
  }

  /** Acknowledges the keys of a batch. If the batch has been forgotten, its items keep sounding. */
  public synchronized void addBatch(String id, Acknowledgement acknowledgement) {
    batches.getOrDefault(id, List.of()).forEach(key -> add(key, acknowledgement));
  }

  /** Removes the keys with this prefix, except those that are {@code current}. */
  public synchronized void removeResolved(String prefix, Collection<String> current) {
    acknowledgementsByKey
        .keySet()
        .removeIf(key -> key.startsWith(prefix) && !current.contains(key));
  }

  public synchronized boolean contains(String key) {
    return acknowledgementsByKey.containsKey(key);
  }

  /** Returns who acknowledged an item and when, or empty if nobody has. */
  public synchronized Optional<Acknowledgement> find(String key) {
    return Optional.ofNullable(acknowledgementsByKey.get(key));
  }
}
