package hotline.record.cbor;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decodes, encodes and documents one type of value.
 *
 * @param reader decodes a value, and rejects an invalid one; see {@link Field}
 * @param writer produces the canonical encoding, which {@code reader} accepts
 * @param form the notation that follows a name in the format's documentation, such as {@code ? ≤
 *     1000} for a text that may be null
 */
public record Codec<T>(
    Function<Field, T> reader, Function<? super T, ? extends CborValue> writer, String form) {
  /** The codec of a boolean. */
  public static final Codec<Boolean> BOOL = new Codec<>(Field::bool, CborValue::of, "");

  /** The codec of a name, as defined by {@link Field#name}. */
  public static final Codec<String> NAME = new Codec<>(Field::name, CborValue::of, "");

  /** Creates a codec that has no notation in the format's documentation. */
  public Codec(Function<Field, T> reader, Function<? super T, ? extends CborValue> writer) {
    this(reader, writer, "");
  }

  /** Returns a codec for an integer within inclusive bounds. */
  public static Codec<Long> integer(long min, long max) {
    return new Codec<>(field -> field.integer(min, max), CborValue::of);
  }

  /** Returns a codec for a 32-bit integer within inclusive bounds. */
  public static Codec<Integer> small(int min, int max) {
    return new Codec<>(field -> field.small(min, max), CborValue::of);
  }

  /** Returns a codec for a byte string of a fixed length. */
  public static Codec<byte[]> bytes(int length) {
    return new Codec<>(field -> field.bytes(length), CborValue::of);
  }

  /** Returns a codec for a byte string whose length is within inclusive bounds. */
  public static Codec<byte[]> bytes(int lengthMin, int lengthMax) {
    return new Codec<>(field -> field.bytes(lengthMin, lengthMax), CborValue::of, " ≤" + lengthMax);
  }

  /** Returns a codec for a text, with the restrictions of {@link Field#text}. */
  public static Codec<String> text(int charactersMax) {
    return new Codec<>(field -> field.text(charactersMax), CborValue::of, " ≤" + charactersMax);
  }

  /**
   * Returns a codec for a tagged union of records. Each is encoded as an array that begins with its
   * tag, followed by the record's keys from 1.
   */
  public static <T> Codec<T> oneOf(List<Choice<? extends T>> choices) {
    return new Codec<>(
        field -> Choice.read(field, choices),
        value -> Choice.write(value, choices),
        choices.stream().map(Choice::formatNotation).collect(Collectors.joining(" or ", " ", "")));
  }

  /** Decodes an untrusted value. */
  public T read(Field field) {
    return reader.apply(field);
  }

  /** Returns the canonical encoding of a value. */
  public CborValue write(T value) {
    return writer.apply(value);
  }

  /**
   * Returns a codec for another type with the same encoding. The conversion {@code to} may reject a
   * value as described at {@link Field#decode}.
   */
  public <U> Codec<U> as(Function<T, U> to, Function<U, T> from) {
    return new Codec<>(field -> to.apply(read(field)), from.andThen(writer), form);
  }

  /**
   * Returns a codec that also rejects values that fail a test. The error contains {@code expected},
   * which describes a valid value.
   */
  public Codec<T> where(Predicate<T> test, String expected) {
    return new Codec<>(
        field -> {
          T value = read(field);
          field.require(test.test(value), expected);
          return value;
        },
        writer,
        form);
  }

  /** Returns a codec that encodes an empty optional as CBOR null. */
  public Codec<Optional<T>> nullable() {
    return new Codec<>(
        field -> field.nullable(reader),
        value -> value.<CborValue>map(writer).orElse(CborNull.NULL),
        "?" + form);
  }

  /** Returns a codec for an array of these values, whose size is within inclusive bounds. */
  public Codec<List<T>> list(int sizeMin, int sizeMax) {
    return new Codec<>(
        field -> field.list(sizeMin, sizeMax, reader),
        values -> CborArray.of(values, writer),
        " " + sizeMin + ".." + sizeMax + "×" + form.strip());
  }

  /** Returns a copy of this codec with another notation in the format's documentation. */
  public Codec<T> documentedAs(String notation) {
    return new Codec<>(reader, writer, notation);
  }
}
