package hotline.airspace.typed;

import hotline.text.BadInput;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The result of reading a typed text.
 *
 * @param <T> the type of the value
 */
public sealed interface Typed<T> {
  /** No text of these kinds is longer, in characters. */
  int LENGTH_MAX = 200;

  /** It was understood, in one way only. */
  record Value<T>(T value) implements Typed<T> {}

  /** The text was not understood; the sentence says what to type instead. */
  record Wrong<T>(String sentence) implements Typed<T> {}

  /** The result of a reader that throws {@link BadInput}. */
  static <T> Typed<T> of(Supplier<T> reader) {
    try {
      return new Value<>(reader.get());
    } catch (BadInput wrong) {
      return new Wrong<>(wrong.sentence().toString());
    }
  }

  /** The value, or nothing. */
  default Optional<T> asOptional() {
    return switch (this) {
      case Value<T>(T value) -> Optional.of(value);
      case Wrong<T> _ -> Optional.empty();
    };
  }

  /** Goes on with the value; a refusal stays as it is. */
  default <U> Typed<U> then(Function<T, Typed<U>> next) {
    return switch (this) {
      case Value<T>(T value) -> next.apply(value);
      case Wrong<T>(String sentence) -> new Wrong<>(sentence);
    };
  }

  /** Capital letters, plain blanks and plain marks, so that one pattern reads all habits. */
  static String plain(String text) {
    String cut = text.length() > LENGTH_MAX ? text.substring(0, LENGTH_MAX + 1) : text;
    return Spelling.plain(cut);
  }
}
