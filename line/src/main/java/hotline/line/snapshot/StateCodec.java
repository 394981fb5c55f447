package hotline.line.snapshot;

import java.nio.BufferOverflowException;
import java.util.Objects;
import java.util.Optional;

/**
 * Encodes an object with all that its fields reach, so a new field needs no code here. Equal
 * histories give equal bytes on every machine, also if the state was decoded on the way.
 *
 * <p>A state may hold our own records, enums and classes, whole numbers, strings, arrays, optionals
 * and the usual collections. It may hold no lambda, no comparator and no floating-point number. A
 * {@code transient} field is left out. An array has one owner. No result may depend on the order of
 * a hash map.
 *
 * <p>The serializers of libraries give equal states different bytes, which nodes could not compare.
 */
public final class StateCodec {
  private StateCodec() {}

  /**
   * The bytes of a state.
   *
   * @throws IllegalArgumentException naming the field that cannot be encoded
   */
  public static byte[] encode(Object state) {
    return StateWriter.encode(state, Integer.MAX_VALUE);
  }

  /** The same; empty if the state needs more than {@code bytesMax}. */
  public static Optional<byte[]> encode(Object state, int bytesMax) {
    try {
      return Optional.of(StateWriter.encode(state, bytesMax));
    } catch (BufferOverflowException tooLarge) {
      return Optional.empty();
    }
  }

  /** A new state from bytes that {@link #encode} of this build has made. */
  public static <T> T decode(byte[] bytes, Class<T> type) {
    return type.cast(Objects.requireNonNull(new StateReader(bytes).value()));
  }
}
