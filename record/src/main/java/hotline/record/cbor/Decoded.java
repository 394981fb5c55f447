package hotline.record.cbor;

import java.util.Optional;
import java.util.function.Function;

/** The result of reading hostile input: a value, or the reason why there is none. */
public sealed interface Decoded<T> {
  /** The input was well formed. */
  record Value<T>(T value) implements Decoded<T> {}

  /**
   * The input was malformed.
   *
   * @param sentence the place and the fault, for the sender's engineer
   */
  record Fault<T>(String sentence) implements Decoded<T> {}

  /** Applies {@code next} to the value; a failure is passed on. */
  default <R> Decoded<R> then(Function<? super T, Decoded<R>> next) {
    return switch (this) {
      case Value<T>(T value) -> next.apply(value);
      case Fault<T>(String sentence) -> new Fault<>(sentence);
    };
  }

  /** The value, if there is one. */
  default Optional<T> toOptional() {
    return this instanceof Value<T>(T value) ? Optional.of(value) : Optional.empty();
  }

  /** The sentence, if there is no value. */
  default Optional<String> fault() {
    return this instanceof Fault<T>(String sentence) ? Optional.of(sentence) : Optional.empty();
  }

  /**
   * The value; only for input that this program wrote itself.
   *
   * @throws IllegalStateException with the sentence, if there is none
   */
  default T orElseThrow() {
    return switch (this) {
      case Value<T>(T value) -> value;
      case Fault<T>(String sentence) -> throw new IllegalStateException(sentence);
    };
  }
}
