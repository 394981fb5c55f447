package hotline.record.cbor;

import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * One component of a record of type {@code T}, and the map key or keys under which it is encoded.
 *
 * @param form its notation in the format's documentation, such as {@code 4 reason ≤ 500}
 * @param optional whether the key may be omitted
 */
public record Key<T, V>(
    Function<Fields, V> reader,
    BiConsumer<T, CborMap.Builder> writer,
    String form,
    boolean optional) {
  /** Creates a component that is always encoded. */
  public Key(Function<Fields, V> reader, BiConsumer<T, CborMap.Builder> writer, String form) {
    this(reader, writer, form, false);
  }

  /** Returns a required component with the given key. */
  public static <T, V> Key<T, V> key(int key, String name, Codec<V> codec, Function<T, V> getter) {
    return new Key<>(
        fields -> fields.at(key).read(codec::read),
        (record, map) -> map.put(key, codec.write(getter.apply(record))),
        key + " " + name + codec.form());
  }

  /**
   * Returns an optional component, whose key is omitted if there is no value. Use this for a key
   * that is added to a released format, so that existing contents encode to the same bytes.
   */
  public static <T, V> Key<T, Optional<V>> addedKey(
      int key, String name, Codec<V> codec, Function<T, Optional<V>> getter) {
    return new Key<>(
        fields ->
            fields.has(key) ? Optional.of(fields.at(key).read(codec::read)) : Optional.empty(),
        (record, map) -> getter.apply(record).ifPresent(value -> map.put(key, codec.write(value))),
        key + " " + name + "°" + codec.form(),
        true);
  }

  V read(Fields fields) {
    return reader.apply(fields);
  }
}
