package hotline.record.cbor;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An immutable CBOR array. */
public final class CborArray implements CborValue {
  private final List<CborValue> items;
  private final int depth;

  /**
   * Creates an array of the given values.
   *
   * @throws IllegalArgumentException if it would be deeper than {@link CborValue#DEPTH_MAX}
   */
  public CborArray(List<? extends CborValue> items) {
    this.items = List.copyOf(items);
    this.depth = NestingDepth.ofContainer(this.items);
  }

  /** Returns an array of the given values. */
  public static CborArray of(CborValue... items) {
    return new CborArray(Arrays.asList(items));
  }

  /** Returns an array of the converted elements, in iteration order. */
  public static <T> CborArray of(
      Collection<T> elements, Function<? super T, ? extends CborValue> encoder) {
    List<CborValue> items = new ArrayList<>(elements.size());
    for (T element : elements) {
      items.add(encoder.apply(element));
    }
    return new CborArray(items);
  }

  /** Returns a builder, which is convenient for items of different types. */
  public static Builder builder() {
    return new Builder();
  }

  /** Returns the items as an unmodifiable list. */
  public List<CborValue> items() {
    return items;
  }

  /** Returns the number of items. */
  public int size() {
    return items.size();
  }

  @Override
  public int depth() {
    return depth;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof CborArray that && items.equals(that.items);
  }

  @Override
  public int hashCode() {
    return items.hashCode();
  }

  @Override
  public String toString() {
    return items.toString();
  }

  /** Builds an array from items in the order in which they are added. */
  public static final class Builder {
    private final List<CborValue> items = new ArrayList<>();

    private Builder() {}

    /** Adds an integer. */
    public Builder add(long value) {
      return add(CborValue.of(value));
    }

    /** Adds a byte string, copying the array. */
    public Builder add(byte[] value) {
      return add(CborValue.of(value));
    }

    /** Adds a text string. */
    public Builder add(String value) {
      return add(CborValue.of(value));
    }

    /** Adds a value. */
    public Builder add(CborValue value) {
      items.add(value);
      return this;
    }

    /** Adds the encoded value if it is present, and CBOR null otherwise. */
    public <T> Builder addOrNull(
        Optional<T> value, Function<? super T, ? extends CborValue> encoder) {
      return add(value.<CborValue>map(encoder).orElse(CborNull.NULL));
    }

    /** Returns an array of the items added so far. */
    public CborArray build() {
      return new CborArray(items);
    }
  }
}
