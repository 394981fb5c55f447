package hotline.record.tiles;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A thread-safe cache of recently used values, bounded in bytes. */
final class WeightedCache<V> {
  private record SizedValue<V>(V value, long bytes) {}

  private final long capacityBytes;
  private final Map<TilePath, SizedValue<V>> entries = new LinkedHashMap<>(16, 0.75f, true);
  private long usedBytes;

  WeightedCache(long capacityBytes) {
    this.capacityBytes = capacityBytes;
  }

  synchronized @Nullable V get(TilePath path) {
    SizedValue<V> found = entries.get(path);
    return found == null ? null : found.value();
  }

  synchronized void put(TilePath path, V value, long weight) {
    SizedValue<V> replaced = entries.put(path, new SizedValue<>(value, weight));
    usedBytes += weight - (replaced == null ? 0 : replaced.bytes());
    Iterator<SizedValue<V>> eldest = entries.values().iterator();
    while (usedBytes > capacityBytes && eldest.hasNext()) {
      usedBytes -= eldest.next().bytes();
      eldest.remove();
    }
  }
}
