package hotline.record.cbor;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The values of an untrusted map by key, or of an untrusted array by index.
 *
 * <p>Every key must be read. A key that was not read is rejected as unknown, and so is a missing
 * key. The formats of a line encode an absent value as null; see {@link #nullable}.
 */
public final class Fields {
  private final String path;
  private final long[] keys;
  private final List<CborValue> values;
  private final boolean[] wasRead;

  Fields(String path, CborMap map) {
    this.path = path.isEmpty() ? "" : path + ".";
    this.keys = map.keys();
    this.values = map.values();
    this.wasRead = new boolean[keys.length];
  }

  Fields(String path, CborArray array) {
    this.path = path.isEmpty() ? "" : path + ".";
    this.values = array.items();
    this.keys = new long[values.size()];
    this.wasRead = new boolean[keys.length];
    for (int i = 0; i < keys.length; i++) {
      keys[i] = i;
    }
  }

  /** Decodes a map as described at {@link Field#decode}. */
  public static <T> Decoded<T> decode(CborMap map, Function<Fields, T> decoder) {
    return Field.decode(map, field -> field.map(decoder));
  }

  /** Returns the defect for which {@link #decode} refuses the map; empty if it accepts it. */
  public static Optional<Defect> findDefect(CborMap map, Function<Fields, ?> decoder) {
    try {
      Object _ = new Field("", map).read(field -> field.map(decoder));
      return Optional.empty();
    } catch (ReadFault fault) {
      return Optional.of(fault.defect());
    }
  }

  /** Returns the value of a key, and rejects the input if the key is missing. */
  public Field at(long key) {
    for (int i = 0; i < keys.length; i++) {
      if (keys[i] == key) {
        wasRead[i] = true;
        return new Field(path + key, values.get(i));
      }
    }
    throw new ReadFault("key " + path + key + " is missing");
  }

  /** Returns whether a key is present. */
  public boolean has(long key) {
    for (long each : keys) {
      if (each == key) {
        return true;
      }
    }
    return false;
  }

  /** Reads the value of a key with {@link Field#integer}. */
  public long integer(long key, long min, long max) {
    return at(key).integer(min, max);
  }

  /** Reads the value of a key with {@link Field#small}. */
  public int small(long key, int min, int max) {
    return at(key).small(min, max);
  }

  /** Reads the value of a key with {@link Field#bool}. */
  public boolean bool(long key) {
    return at(key).bool();
  }

  /** Reads the value of a key with {@link Field#bytes(int)}. */
  public byte[] bytes(long key, int length) {
    return at(key).bytes(length);
  }

  /** Reads the value of a key with {@link Field#bytes(int, int)}. */
  public byte[] bytes(long key, int lengthMin, int lengthMax) {
    return at(key).bytes(lengthMin, lengthMax);
  }

  /** Reads the value of a key with {@link Field#text}. */
  public String text(long key, int charactersMax) {
    return at(key).text(charactersMax);
  }

  /** Reads the value of a key with {@link Field#name}. */
  public String name(long key) {
    return at(key).name();
  }

  /** Reads the value of a key with {@link Field#nullable}. */
  public <T> Optional<T> nullable(long key, Function<Field, T> decoder) {
    return at(key).nullable(decoder);
  }

  /** Reads the value of a key with {@link Field#list}. */
  public <T> List<T> list(long key, int sizeMin, int sizeMax, Function<Field, T> itemDecoder) {
    return at(key).list(sizeMin, sizeMax, itemDecoder);
  }

  /** Reads the value of a key with {@link Field#map}. */
  public <T> T map(long key, Function<Fields, T> decoder) {
    return at(key).map(decoder);
  }

  /** Reads the value of a key with {@link Field#tuple}. */
  public <T> T tuple(long key, int size, Function<Fields, T> decoder) {
    return at(key).tuple(size, decoder);
  }

  /** Applies {@code decoder}, then refuses every key that was not read. */
  <T> T readAll(Function<Fields, T> decoder) {
    T result;
    try {
      result = decoder.apply(this);
    } catch (IllegalArgumentException e) {
      String where = path.isEmpty() ? "" : "key " + path.substring(0, path.length() - 1) + ": ";
      throw new ReadFault(where, String.valueOf(e.getMessage()));
    }
    for (int i = 0; i < keys.length; i++) {
      if (!wasRead[i]) {
        throw new ReadFault("key " + path + keys[i] + " is unknown");
      }
    }
    return result;
  }
}
