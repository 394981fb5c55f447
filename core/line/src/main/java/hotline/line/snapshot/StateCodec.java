package hotline.line.snapshot;

import java.nio.BufferOverflowException;
import java.util.Objects;
import java.util.Optional;

/**
 * Serialises the line's state for a snapshot. It uses reflection to write an object and everything
 * reachable from its fields, so a new field needs no code here. The same record produces the same
 * bytes on every machine, even if the state was restored from a snapshot along the way.
 *
 * <p>A state may contain this project's records, enums and classes, as well as integers, strings,
 * arrays, optionals and the usual collections. It must not contain lambdas, comparators or
 * floating-point numbers. Transient fields are omitted. An array must not be shared between
 * objects, and no result may depend on the iteration order of a hash map.
 *
 * <p>Serialisation libraries are unsuitable because they can encode equal states differently, and
 * nodes could then not compare their states.
 */
public final class StateCodec {
  private StateCodec() {}

  /**
   * Encodes a state.
   *
   * @throws IllegalArgumentException if a field cannot be encoded; the message names the field
   */
  public static byte[] encode(Object state) {
    return StateWriter.encode(state, Integer.MAX_VALUE);
  }

  /** Encodes a state, or returns empty if it needs more than {@code bytesMax} bytes. */
  public static Optional<byte[]> encode(Object state, int bytesMax) {
    try {
      return Optional.of(StateWriter.encode(state, bytesMax));
    } catch (BufferOverflowException e) {
      return Optional.empty();
    }
  }

  /** Decodes a new state from bytes that were encoded with the same {@link StateLayout}. */
  public static <T> T decode(byte[] bytes, Class<T> type) {
    return type.cast(Objects.requireNonNull(new StateReader(bytes).readValue()));
  }
}
