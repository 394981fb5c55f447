package hotline.record.note;

import java.util.Optional;
import java.util.function.Function;

/**
 * The result of parsing untrusted input: either a value or a refusal.
 *
 * @param <T> the type of the value
 */
public sealed interface Parsed<T> {
  /** The result for valid input. */
  record Good<T>(T value) implements Parsed<T> {}

  /**
   * The result for invalid input.
   *
   * @param code a stable code for programs, beginning with {@code note.}, {@code checkpoint.},
   *     {@code proof.} or a similar prefix
   * @param sentence a description of the error for people
   */
  record Refused<T>(String code, String sentence) implements Parsed<T> {
    /** Returns this refusal as a result of another type. */
    public <U> Parsed<U> as() {
      return new Refused<>(code, sentence);
    }
  }

  /** Returns a successful result. */
  static <T> Parsed<T> good(T value) {
    return new Good<>(value);
  }

  /** Returns a refusal with the given code and description. */
  static <T> Parsed<T> refused(String code, String sentence) {
    return new Refused<>(code, sentence);
  }

  /** Returns the value, or empty if the input was refused. */
  default Optional<T> asOptional() {
    return switch (this) {
      case Good<T> good -> Optional.of(good.value());
      case Refused<T> _ -> Optional.empty();
    };
  }

  /** Applies {@code next} to the value, or propagates the refusal. */
  default <U> Parsed<U> then(Function<T, Parsed<U>> next) {
    return switch (this) {
      case Good<T> good -> next.apply(good.value());
      case Refused<T> refused -> refused.as();
    };
  }

  /**
   * Returns the value. Use this only for trusted input, such as settings or constants.
   *
   * @throws IllegalArgumentException if the input was refused
   */
  default T orThrow() {
    return switch (this) {
      case Good<T> good -> good.value();
      case Refused<T> refused ->
          throw new IllegalArgumentException(refused.code() + ": " + refused.sentence());
    };
  }
}
