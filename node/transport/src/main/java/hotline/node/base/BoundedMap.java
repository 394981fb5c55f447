package hotline.node.base;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A map that evicts its eldest entry when it exceeds a maximum size. This class is not thread-safe.
 */
public final class BoundedMap<K, V> extends LinkedHashMap<K, V> {
  private static final long serialVersionUID = 1;

  private final int maxSize;

  private BoundedMap(int maxSize, boolean accessOrder) {
    super(16, 0.75f, accessOrder);
    this.maxSize = maxSize;
  }

  /** Creates a map that retains the {@code maxSize} most recently added entries. */
  public static <K, V> Map<K, V> evictingOldest(int maxSize) {
    return new BoundedMap<>(maxSize, false);
  }

  /** Creates a map that retains the {@code maxSize} most recently read or written entries. */
  public static <K, V> Map<K, V> evictingLeastRecentlyUsed(int maxSize) {
    return new BoundedMap<>(maxSize, true);
  }

  @Override
  protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
    return size() > maxSize;
  }
}
