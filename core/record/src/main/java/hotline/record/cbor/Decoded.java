package hotline.record.cbor;

import java.util.Optional;
import java.util.function.Function;

/** The result of decoding untrusted input: either a value or an error. */
public sealed interface Decoded<T> {
  /** The result for well-formed input. */
  record Value<T>(T value) implements Decoded<T> {}

  /**
   * The result for malformed input.
   *
   * @param sentence the location and cause of the error, written for the sender's engineer
   */
  record Fault<T>(String sentence) implements Decoded<T> {}

  /** Applies {@code nextDecoder} to the value, or propagates the error. */
  default <R> Decoded<R> then(Function<? super T, Decoded<R>> nextDecoder) {
    return switch (this) {
      case Value<T>(T value) -> nextDecoder.apply(value);
      case Fault<T>(String sentence) -> new Fault<>(sentence);
    };
  }

  /** Returns the value, or empty if decoding failed. */
  default Optional<T> toOptional() {
    return this instanceof Value<T>(T value) ? Optional.of(value) : Optional.empty();
  }

  /** Returns the error message, or empty if decoding succeeded. */
  default Optional<String> fault() {
    return this instanceof Fault<T>(String sentence) ? Optional.of(sentence) : Optional.empty();
  }

  /**
   * Returns the value. Use this only for input that this program wrote itself.
   *
   * @throws IllegalStateException with the error message, if decoding failed
   */
  default T orElseThrow() {
    return switch (this) {
      case Value<T>(T value) -> value;
      case Fault<T>(String sentence) -> throw new IllegalStateException(sentence);
    };
  }
}
