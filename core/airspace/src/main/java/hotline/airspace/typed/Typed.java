package hotline.airspace.typed;

import hotline.text.BadInput;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The result of parsing text that a user entered: either a value or an error message.
 *
 * @param <T> the type of the parsed value
 */
public sealed interface Typed<T> {
  /** The maximum number of characters that a user may enter for one value. */
  int LENGTH_MAX = 200;

  /** A successful result, which holds the parsed value. */
  record Value<T>(T value) implements Typed<T> {}

  /** A failed result, which holds an error message that tells the user what to enter instead. */
  record Wrong<T>(String sentence) implements Typed<T> {}

  /**
   * Runs a parser and returns its result. If the parser throws {@link BadInput}, the error message
   * is returned as a {@link Wrong}.
   */
  static <T> Typed<T> of(Supplier<T> reader) {
    try {
      return new Value<>(reader.get());
    } catch (BadInput e) {
      return new Wrong<>(e.sentence().toString());
    }
  }

  /** Returns the value, or empty if the text was rejected. */
  default Optional<T> asOptional() {
    return switch (this) {
      case Value<T>(T value) -> Optional.of(value);
      case Wrong<T> _ -> Optional.empty();
    };
  }

  /** Applies {@code next} to the value, or propagates the error. */
  default <U> Typed<U> then(Function<T, Typed<U>> next) {
    return switch (this) {
      case Value<T>(T value) -> next.apply(value);
      case Wrong<T>(String sentence) -> new Wrong<>(sentence);
    };
  }

  /** Normalises case, spaces, digits and punctuation, so that one pattern matches all variants. */
  static String plain(String text) {
    String truncated = text.length() > LENGTH_MAX ? text.substring(0, LENGTH_MAX + 1) : text;
    return TextNormaliser.normalise(truncated);
  }
}
