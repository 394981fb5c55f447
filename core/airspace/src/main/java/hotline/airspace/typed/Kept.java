package hotline.airspace.typed;

import java.util.Optional;
import java.util.function.Function;

/**
 * A parsed value together with the text that the user entered, so that the two can be compared
 * later.
 *
 * @param typed the original text, which has 1 to {@value Typed#LENGTH_MAX} UTF-16 units and no
 *     invisible or bidirectional control characters
 */
public record Kept<T>(T value, String typed) {
  /** Rejects text that fails {@link #check}. */
  public Kept {
    Optional<String> fault = check(typed);
    if (fault.isPresent()) {
      throw new IllegalArgumentException(fault.get());
    }
  }

  /**
   * Validates the text, parses it with {@code reader}, and returns the value together with the
   * text.
   */
  public static <T> Typed<Kept<T>> read(String typed, Function<String, Typed<T>> reader) {
    return check(typed)
        .<Typed<Kept<T>>>map(Typed.Wrong::new)
        .orElseGet(() -> reader.apply(typed).then(v -> new Typed.Value<>(new Kept<>(v, typed))));
  }

  /** Returns the reason why the text cannot be stored, or empty if it can. */
  public static Optional<String> check(String typed) {
    if (typed.isBlank() || typed.length() > Typed.LENGTH_MAX) {
      return Optional.of(
          "Type 1 to %d characters, not %d.".formatted(Typed.LENGTH_MAX, typed.strip().length()));
    }
    return typed
        .codePoints()
        .filter(Kept::isInvisible)
        .mapToObj(c -> "Type only characters that can be seen; U+%04X is not one.".formatted(c))
        .findFirst();
  }

  /** Returns whether the character is unprintable. This includes all bidirectional controls. */
  private static boolean isInvisible(int c) {
    return switch (Character.getType(c)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.SURROGATE,
          Character.PRIVATE_USE,
          Character.UNASSIGNED,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR ->
          true;
      default -> false;
    };
  }
}
