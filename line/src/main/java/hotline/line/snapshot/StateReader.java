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
  private final ByteBuffer in;
  private final List<TypeFormat> formats = new ArrayList<>();
  private final List<@Nullable Object> shared = new ArrayList<>();

  StateReader(byte[] bytes) {
    in = ByteBuffer.wrap(bytes);
  }

  @Nullable Object value() {
    int tag = (int) number();
    return switch (tag) {
      case StateWriter.NULL -> null;
      case StateWriter.REPEATED -> Objects.requireNonNull(shared.get((int) number()));
      case StateWriter.NEW_FORMAT -> {
        formats.add(TypeFormats.named(text()));
        yield value(formats.getLast());
      }
      default -> value(formats.get(tag - StateWriter.FIRST_FORMAT));
    };
  }

  private Object value(TypeFormat format) {
    if (format.sharing() == TypeFormat.Sharing.NONE) {
      return format.reader().apply(this);
    }
    int number = shared.size();
    shared.add(null);
    Object value = format.reader().apply(this);
    shared.set(number, value);
    return value;
  }

  /** Registers a shared object before its content is read, which may refer back to it. */
  <T> T register(T empty) {
    shared.set(shared.size() - 1, empty);
    return empty;
  }

  <C extends Collection<Object>> C values(C target) {
    for (int remaining = count(); remaining > 0; remaining--) {
      target.add(value());
    }
    return target;
  }

  long number() {
    long number = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = in.get();
      number |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return number;
      }
    }
  }

  /**
   * Reads a number of items, and checks it against the remaining input. Each item takes at least
   * one byte.
   */
  int count() {
    return (int) Objects.checkIndex(number(), in.remaining() + 1L);
  }

  byte[] bytes() {
    byte[] bytes = new byte[count()];
    in.get(bytes);
    return bytes;
  }

  String text() {
    return new String(bytes(), StandardCharsets.UTF_8);
  }
}
