package hotline.line.snapshot;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads the values that a {@link StateWriter} wrote. */
final class StateReader {
  private final ByteBuffer input;
  private final List<TypeFormat> formats = new ArrayList<>();
  private final List<@Nullable Object> sharedObjects = new ArrayList<>();

  StateReader(byte[] bytes) {
    input = ByteBuffer.wrap(bytes);
  }

  @Nullable Object readValue() {
    int tag = (int) readVarint();
    return switch (tag) {
      case StateWriter.NULL_TAG -> null;
      case StateWriter.BACK_REFERENCE_TAG ->
          Objects.requireNonNull(sharedObjects.get((int) readVarint()));
      case StateWriter.NEW_FORMAT_TAG -> {
        formats.add(TypeFormats.forClassName(readText()));
        yield readValue(formats.getLast());
      }
      default -> readValue(formats.get(tag - StateWriter.FIRST_FORMAT_TAG));
    };
  }

  private Object readValue(TypeFormat format) {
    if (format.sharing() == TypeFormat.Sharing.NONE) {
      return format.reader().apply(this);
    }
    int number = sharedObjects.size();
    sharedObjects.add(null);
    Object value = format.reader().apply(this);
    sharedObjects.set(number, value);
    return value;
  }

  /**
   * Registers a newly created object before its fields are read, so that those fields can refer
   * back to it.
   */
  <T> T registerSharedObject(T emptyObject) {
    sharedObjects.set(sharedObjects.size() - 1, emptyObject);
    return emptyObject;
  }

  <C extends Collection<Object>> C readValuesInto(C target) {
    for (int remaining = readElementCount(); remaining > 0; remaining--) {
      target.add(readValue());
    }
    return target;
  }

  long readVarint() {
    long number = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = input.get();
      number |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return number;
      }
    }
  }

  /**
   * Reads the element count of an array or collection. Throws if it exceeds the number of remaining
   * bytes, because each element takes at least one byte.
   */
  int readElementCount() {
    return (int) Objects.checkIndex(readVarint(), input.remaining() + 1L);
  }

  byte[] readBytes() {
    byte[] bytes = new byte[readElementCount()];
    input.get(bytes);
    return bytes;
  }

  String readText() {
    return new String(readBytes(), StandardCharsets.UTF_8);
  }
}
