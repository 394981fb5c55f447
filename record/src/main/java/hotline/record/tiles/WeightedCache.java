package hotline.record.tiles;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A thread-safe cache of recently used values, bounded in bytes. */
final class WeightedCache<V> {
  private record Weighed<V>(V value, long bytes) {}

  private final long bytesMax;
  private final Map<TilePath, Weighed<V>> entries = new LinkedHashMap<>(16, 0.75f, true);
  private long bytes;

  WeightedCache(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  synchronized @Nullable V get(TilePath path) {
    Weighed<V> found = entries.get(path);
    return found == null ? null : found.value();
  }

  synchronized void put(TilePath path, V value, long weight) {
    Weighed<V> replaced = entries.put(path, new Weighed<>(value, weight));
    bytes += weight - (replaced == null ? 0 : replaced.bytes());
    Iterator<Weighed<V>> eldest = entries.values().iterator();
    while (bytes > bytesMax && eldest.hasNext()) {
      bytes -= eldest.next().bytes();
      eldest.remove();
    }
  }
}
