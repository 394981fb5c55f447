package hotline.line.snapshot;

import java.nio.BufferOverflowException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Serialises the values of a state into a snapshot. Each value is written as a tag that identifies
 * its type, followed by its content as defined by its {@link TypeFormat}.
 */
final class StateWriter {
  static final int NULL_TAG = 0;

  /**
   * The tag that marks a reference to an object written earlier in the snapshot. It is followed by
   * that object's number.
   */
  static final int BACK_REFERENCE_TAG = 1;

  /**
   * The tag that precedes the first value of each type. It is followed by the name of the type,
   * which is then assigned the next free tag, starting at {@link #FIRST_FORMAT_TAG}.
   */
  static final int NEW_FORMAT_TAG = 2;

  static final int FIRST_FORMAT_TAG = 3;

  private static final int VARINT_BYTES_MAX = 10;

  private final IdentityHashMap<TypeFormat, Integer> tagsByFormat = new IdentityHashMap<>();
  private final IdentityHashMap<Object, Integer> objectNumbersByIdentity = new IdentityHashMap<>();
  private final Map<Object, Integer> objectNumbersByEquality = new HashMap<>();
  private final int bytesMax;
  private byte[] buffer = new byte[256];
  private int bytesWritten;

  private StateWriter(int bytesMax) {
    this.bytesMax = bytesMax;
  }

  /**
   * Encodes a value.
   *
   * @throws BufferOverflowException if it needs more than {@code bytesMax} bytes
   */
  static byte[] encode(Object value, int bytesMax) {
    StateWriter writer = new StateWriter(bytesMax);
    writer.writeValue(value);
    return Arrays.copyOf(writer.buffer, writer.bytesWritten);
  }

  void writeValue(@Nullable Object object) {
    if (object == null) {
      writeVarint(NULL_TAG);
      return;
    }
    TypeFormat format = TypeFormats.of(object.getClass());
    int next = objectNumbersByIdentity.size() + objectNumbersByEquality.size();
    Integer earlier =
        switch (format.sharing()) {
          case NONE -> null;
          case IDENTITY -> objectNumbersByIdentity.putIfAbsent(object, next);
          case EQUALITY -> objectNumbersByEquality.putIfAbsent(object, next);
        };
    if (earlier != null) {
      writeVarint(BACK_REFERENCE_TAG);
      writeVarint(earlier);
      return;
    }
    Integer tag = tagsByFormat.get(format);
    if (tag == null) {
      tagsByFormat.put(format, FIRST_FORMAT_TAG + tagsByFormat.size());
      writeVarint(NEW_FORMAT_TAG);
      writeText(format.type().getName());
    } else {
      writeVarint(tag);
    }
    format.writer().accept(this, object);
  }

  void writeValues(Collection<?> items) {
    writeVarint(items.size());
    items.forEach(this::writeValue);
  }

  /** Writes a number as unsigned LEB128. */
  void writeVarint(long unsigned) {
    ensureCapacity(VARINT_BYTES_MAX);
    long rest = unsigned;
    for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
      buffer[bytesWritten++] = (byte) (rest | 0x80);
    }
    buffer[bytesWritten++] = (byte) rest;
  }

  void writeBytes(byte[] data) {
    writeVarint(data.length);
    ensureCapacity(data.length);
    System.arraycopy(data, 0, buffer, bytesWritten, data.length);
    bytesWritten += data.length;
  }

  void writeText(String string) {
    writeBytes(string.getBytes(StandardCharsets.UTF_8));
  }

  private void ensureCapacity(int count) {
    if (count > bytesMax - bytesWritten) {
      throw new BufferOverflowException();
    }
    if (count > buffer.length - bytesWritten) {
      buffer =
          Arrays.copyOf(
              buffer, bytesWritten + Math.clamp(bytesWritten / 2, count, bytesMax - bytesWritten));
    }
  }
}
