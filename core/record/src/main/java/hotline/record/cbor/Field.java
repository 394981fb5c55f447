package hotline.record.cbor;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * An untrusted value and its path, with accessors that check its type and bounds.
 *
 * <pre>{@code
 * Decoded<CborHead> head =
 *     Field.decode(value, field -> field.tuple(2, at ->
 *         new CborHead(at.name(0), at.integer(1, 0, 1000))));
 * }</pre>
 *
 * <p>The first error aborts the decoding, and {@link #decode} returns it as a {@link
 * Decoded.Fault}. An accessor therefore never returns a value outside its bounds.
 */
public final class Field {
  private final String path;
  private final CborValue value;

  Field(String path, CborValue value) {
    this.path = path;
    this.value = value;
  }

  /**
   * Decodes a value. An {@link IllegalArgumentException} from {@code decoder} also becomes an
   * error, so a rule needs to be checked only in the record's constructor.
   */
  public static <T> Decoded<T> decode(CborValue value, Function<Field, T> decoder) {
    return ReadFault.decodeCatchingFault(() -> new Field("", value).read(decoder));
  }

  public CborValue value() {
    return value;
  }

  /** Reads an integer from {@code min} to {@code max}, both inclusive. */
  public long integer(long min, long max) {
    if (value instanceof CborInt(long number) && number >= min && number <= max) {
      return number;
    }
    throw invalidValueFault("a whole number from " + min + " to " + max);
  }

  /** Reads a 32-bit integer from {@code min} to {@code max}, both inclusive. */
  public int small(int min, int max) {
    return Math.toIntExact(integer(min, max));
  }

  /** Reads a boolean. */
  public boolean bool() {
    return switch (value) {
      case CborBool bool -> bool == CborBool.TRUE;
      case CborInt _, CborBytes _, CborText _, CborArray _, CborMap _, CborNull _ ->
          throw invalidValueFault("true or false");
    };
  }

  /** Reads a byte string of exactly the given length. */
  public byte[] bytes(int length) {
    return bytes(length, length);
  }

  /** Reads a byte string whose length is within inclusive bounds. */
  public byte[] bytes(int lengthMin, int lengthMax) {
    if (value instanceof CborBytes bytes
        && bytes.length() >= lengthMin
        && bytes.length() <= lengthMax) {
      return bytes.bytes();
    }
    throw invalidValueFault(
        lengthMin == lengthMax
            ? lengthMin + " bytes"
            : "a string of " + lengthMin + " to " + lengthMax + " bytes");
  }

  /**
   * Reads a text of at most {@code charactersMax} code points, with no control character other than
   * newline. All other characters, including bidirectional controls, are preserved because the
   * signature covers them; the display must neutralise them.
   */
  public String text(int charactersMax) {
    if (value instanceof CborText(String text)
        && text.codePointCount(0, text.length()) <= charactersMax
        && text.chars().noneMatch(unit -> Character.isISOControl(unit) && unit != '\n')) {
      return text;
    }
    throw invalidValueFault(
        "a text of at most " + charactersMax + " characters, without control characters",
        new Defect.InvalidText(charactersMax));
  }

  /** Returns a {@link #text} that has at least one character other than white space. */
  public String nonBlankText(int charactersMax) {
    String text = text(charactersMax);
    if (text.isBlank()) {
      throw invalidValueFault("a text that is not empty", new Defect.BlankText());
    }
    return text;
  }

  /** Reads the name of a party, node, post, zone or category: {@code [a-z][a-z0-9-]{0,30}}. */
  public String name() {
    if (value instanceof CborText(String text) && Names.isName(text)) {
      return text;
    }
    throw invalidValueFault("a name of 1 to 31 of a–z, 0–9 and -, beginning with a letter");
  }

  /** Returns empty if the value is null, and otherwise the result of {@code decoder}. */
  public <T> Optional<T> nullable(Function<Field, T> decoder) {
    return value == CborNull.NULL ? Optional.empty() : Optional.of(read(decoder));
  }

  /** Reads a map. A key that {@code decoder} does not read is an error. */
  public <T> T map(Function<Fields, T> decoder) {
    if (value instanceof CborMap map) {
      return new Fields(path, map).readAll(decoder);
    }
    throw invalidValueFault("a map");
  }

  /** Reads an array of a fixed size. An item that {@code decoder} does not read is an error. */
  public <T> T tuple(int size, Function<Fields, T> decoder) {
    if (value instanceof CborArray array && array.size() == size) {
      return new Fields(path, array).readAll(decoder);
    }
    throw invalidValueFault("an array of " + size);
  }

  /** Reads an array like {@link #tuple(int, Function)}, except that its last items are optional. */
  public <T> T tuple(int sizeMin, int sizeMax, Function<Fields, T> decoder) {
    if (value instanceof CborArray array && array.size() >= sizeMin && array.size() <= sizeMax) {
      return new Fields(path, array).readAll(decoder);
    }
    throw invalidValueFault("an array of " + sizeMin + " to " + sizeMax);
  }

  /** Reads an array of values of one type, whose size is within inclusive bounds. */
  public <T> List<T> list(int sizeMin, int sizeMax, Function<Field, T> itemDecoder) {
    if (value instanceof CborArray array && array.size() >= sizeMin && array.size() <= sizeMax) {
      List<T> read = new ArrayList<>(array.size());
      for (int i = 0; i < array.size(); i++) {
        read.add(new Field(path + "[" + i + "]", array.items().get(i)).read(itemDecoder));
      }
      return List.copyOf(read);
    }
    throw invalidValueFault("an array of " + sizeMin + " to " + sizeMax);
  }

  /**
   * Rejects the value unless {@code condition} is true; {@code expected} describes a valid value.
   */
  public void require(boolean condition, String expected) {
    if (!condition) {
      throw invalidValueFault(expected);
    }
  }

  /**
   * Applies {@code decoder}, and turns its {@link IllegalArgumentException} into a fault at this
   * path.
   */
  <T> T read(Function<Field, T> decoder) {
    try {
      return decoder.apply(this);
    } catch (IllegalArgumentException e) {
      throw new ReadFault(pathPrefix(), String.valueOf(e.getMessage()));
    }
  }

  ReadFault invalidValueFault(String expected) {
    // This wording is a released format: the report in an incident bundle quotes it.
    return new ReadFault(pathPrefix(), "needed is " + expected);
  }

  private ReadFault invalidValueFault(String expected, Defect defect) {
    return new ReadFault(invalidValueFault(expected).faultMessage(), defect);
  }

  private String pathPrefix() {
    return path.isEmpty() ? "" : "key " + path + ": ";
  }
}
