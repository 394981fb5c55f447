package hotline.record.cbor;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An immutable CBOR map with integer keys, which are held in the order of their encodings. */
public final class CborMap implements CborValue {
  private final long[] keys;
  private final List<CborValue> values;
  private final int depth;

  private CborMap(long[] keys, List<CborValue> values) {
    this.keys = keys;
    this.values = values;
    this.depth = NestingDepth.ofContainer(values);
  }

  /** Returns an empty map. */
  public static CborMap empty() {
    return builder().build();
  }

  /** Returns a builder for a map. */
  public static Builder builder() {
    return new Builder();
  }

  /** Creates a map from keys that are already in canonical order, and their values. */
  static CborMap ofSortedEntries(long[] keys, List<CborValue> values) {
    return new CborMap(keys, List.copyOf(values));
  }

  /** Returns the value of a key, or empty if the key is absent. */
  public Optional<CborValue> get(long key) {
    int index = indexOf(key);
    return index < 0 ? Optional.empty() : Optional.of(values.get(index));
  }

  /** Returns the number of entries. */
  public int size() {
    return keys.length;
  }

  /** Returns a copy of the keys, in canonical order. */
  public long[] keys() {
    return keys.clone();
  }

  /** Returns the values as an unmodifiable list, in the order of their keys. */
  public List<CborValue> values() {
    return values;
  }

  /** Returns the index of a key, or −1. A linear search suffices, because the maps are small. */
  int indexOf(long key) {
    for (int i = 0; i < keys.length; i++) {
      if (keys[i] == key) {
        return i;
      }
    }
    return -1;
  }

  @Override
  public int depth() {
    return depth;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof CborMap that
        && Arrays.equals(keys, that.keys)
        && values.equals(that.values);
  }

  @Override
  public int hashCode() {
    return 31 * Arrays.hashCode(keys) + values.hashCode();
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("{");
    for (int i = 0; i < keys.length; i++) {
      text.append(i == 0 ? "" : ", ").append(keys[i]).append(": ").append(values.get(i));
    }
    return text.append('}').toString();
  }

  /** Compares keys by their encodings: 0, 1, 2 … and then −1, −2, −3 … (RFC 8949 §4.2.1). */
  static int compareKeys(long left, long right) {
    if ((left < 0) != (right < 0)) {
      return left < 0 ? 1 : -1;
    }
    return left < 0 ? Long.compare(right, left) : Long.compare(left, right);
  }

  /** Builds a map from entries that may be added in any order. */
  public static final class Builder {
    private final List<Long> keys = new ArrayList<>();
    private final List<CborValue> values = new ArrayList<>();

    private Builder() {}

    /** Adds an entry with an integer value. */
    public Builder put(long key, long value) {
      return put(key, CborValue.of(value));
    }

    /** Adds an entry with a byte string value, copying the array. */
    public Builder put(long key, byte[] value) {
      return put(key, CborValue.of(value));
    }

    /** Adds an entry with a text value. */
    public Builder put(long key, String value) {
      return put(key, CborValue.of(value));
    }

    /**
     * Adds an entry.
     *
     * @throws IllegalArgumentException if the key is already present
     */
    public Builder put(long key, CborValue value) {
      int index = keys.size();
      while (index > 0 && compareKeys(keys.get(index - 1), key) > 0) {
        index--;
      }
      if (index > 0 && keys.get(index - 1) == key) {
        throw new IllegalArgumentException("key " + key + " is already present");
      }
      keys.add(index, key);
      values.add(index, value);
      return this;
    }

    /** Adds an entry with the encoded value if it is present, and with CBOR null otherwise. */
    public <T> Builder putOrNull(
        long key, Optional<T> value, Function<? super T, ? extends CborValue> encoder) {
      return put(key, value.<CborValue>map(encoder).orElse(CborNull.NULL));
    }

    /** Returns a map of the entries added so far. */
    public CborMap build() {
      return ofSortedEntries(keys.stream().mapToLong(Long::longValue).toArray(), values);
    }
  }
}
