package hotline.api.input;

import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.TypedNumber;
import hotline.text.BadInput;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Parses times and integers that a user has typed, with the same rules as the node. Clients use it
 * for values that they must parse before they call the node.
 */
public final class TypedInput {
  private TypedInput() {}

  /**
   * Parses a past instant. A time without a date means its most recent occurrence.
   *
   * @throws BadInput if the text is not a time
   */
  public static Instant parsePast(String text, Instant now) {
    try {
      // Try ISO 8601 first, because {@code Instant.parse} preserves nanoseconds and accepts any
      // year.
      return Instant.parse(text);
    } catch (DateTimeParseException notIso) {
      long us = InputReader.at(ChronoUnit.MICROS.between(Instant.EPOCH, now)).lastUs(text);
      return Instant.EPOCH.plus(us, ChronoUnit.MICROS);
    }
  }

  /** Parses a past instant like {@link #parsePast}, but returns empty if the text is not a time. */
  public static Optional<Instant> tryParsePast(String text, Instant now) {
    return tryParse(() -> parsePast(text, now));
  }

  /** Parses a signed integer of up to nine digits, and returns empty for any other text. */
  public static Optional<Long> tryParseInteger(String text) {
    return tryParse(() -> TypedNumber.whole(text));
  }

  private static <T> Optional<T> tryParse(Supplier<T> reader) {
    try {
      return Optional.of(reader.get());
    } catch (BadInput e) {
      return Optional.empty();
    }
  }
}
