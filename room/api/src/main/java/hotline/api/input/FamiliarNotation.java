package hotline.api.input;

import hotline.airspace.Datum;
import hotline.airspace.Position;
import hotline.airspace.typed.TypedPosition;
import hotline.text.Sentence;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Rewrites the exact values of the record and the API as officers type them: {@code 25000 ft STD}
 * as {@code FL250}, and {@code 35.083333333N} as {@code 35°05.0'N}. A value is rewritten only if
 * nothing is rounded, so the result can fill a form.
 */
public final class FamiliarNotation {
  private static final Pattern LEVELS = Pattern.compile("(?<![-\\d.])(\\d{1,6}) ft STD");
  private static final Pattern POSITION =
      Pattern.compile("(?<![\\d.])[\\d.]{1,12} ?[NS] [\\d.]{1,13} ?[EW]\\b");
  private static final Pattern LONG_FRACTION = Pattern.compile("\\.\\d{7}");

  private FamiliarNotation() {}

  /** Rewrites a text that the node has generated. */
  public static String of(String exact) {
    String withLevels = LEVELS.matcher(exact).replaceAll(match -> formatLevel(match.group(1)));
    return POSITION.matcher(withLevels).replaceAll(match -> formatPosition(match.group()));
  }

  /** Rewrites the values of a sentence. */
  public static Sentence of(Sentence exact) {
    List<Object> values = exact.values();
    // This band states its unit only once.
    if (exact.key().equals("clause.heights") && values.getLast().toString().endsWith(" ft STD")) {
      return Sentence.of(
          "clause.heights", of(values.getFirst() + " ft STD"), ofValue(values.getLast()));
    }
    return exact.mapValues(FamiliarNotation::ofValue);
  }

  private static Object ofValue(Object value) {
    return switch (value) {
      case String text -> of(text);
      case Sentence sentence -> of(sentence);
      case List<?> values -> values.stream().map(FamiliarNotation::ofValue).toList();
      default -> value;
    };
  }

  private static String formatLevel(String feet) {
    return FieldReader.formatLevel(Datum.STANDARD_PRESSURE, Long.parseLong(feet));
  }

  private static String formatPosition(String exact) {
    Optional<Position> position =
        LONG_FRACTION.matcher(exact).find()
            ? TypedPosition.read(exact).asOptional()
            : Optional.empty();
    return position.stream()
        .flatMap(each ->
            Stream.of(
                TypedPosition.readable(each),
                formatSeconds(each.latNanodegrees(), "%02d", "NS")
                    + " "
                    + formatSeconds(each.lngNanodegrees(), "%03d", "EW")))
        .filter(text -> TypedPosition.read(text).asOptional().equals(position))
        .findFirst()
        .orElseGet(() -> exact.replaceAll("(\\.\\d+?)0+(?!\\d)", "$1"));
  }

  private static String formatSeconds(long nanodegrees, String degreesFormat, String hemispheres) {
    long seconds = Math.round(Math.abs(nanodegrees) * 3_600 / 1e9);
    return String.format(
        Locale.ROOT,
        degreesFormat + "°%02d'%02d\"%c",
        seconds / 3_600,
        seconds / 60 % 60,
        seconds % 60,
        hemispheres.charAt(nanodegrees < 0 ? 1 : 0));
  }
}
