package hotline.line.terms;

import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The fields that a user has changed while editing the terms, as entered text. Reading a field with
 * an invalid value throws {@link IllegalArgumentException}. This class is not thread-safe.
 */
public final class SheetValues {
  private final Map<String, List<String>> enteredValues;
  private final Set<String> changedFieldNames;
  private final long nowUs;

  /**
   * The values that have already been parsed. They are cached because computing the grid cells of a
   * zone is slow.
   */
  private final Map<String, Object> parsedValueCache;

  /**
   * Creates an instance in which all the entered fields count as changed. {@code nowUs} determines
   * the date when a user enters only a time of day.
   */
  public SheetValues(Map<String, List<String>> enteredValues, long nowUs) {
    this(enteredValues, nowUs, enteredValues.keySet(), new HashMap<>());
  }

  private SheetValues(
      Map<String, List<String>> enteredValues,
      long nowUs,
      Set<String> changedFieldNames,
      Map<String, Object> parsedValueCache) {
    this.enteredValues = enteredValues;
    this.nowUs = nowUs;
    this.changedFieldNames = Set.copyOf(changedFieldNames);
    this.parsedValueCache = parsedValueCache;
  }

  /**
   * Returns a view of the entered values that ignores the user's changes to all but the named
   * fields.
   */
  public SheetValues restrictedToFields(Set<String> names) {
    return new SheetValues(enteredValues, nowUs, names, parsedValueCache);
  }

  /** Returns the single value of a field, or {@code previousValue} if the field is unchanged. */
  public <T> T singleValue(String fieldName, T previousValue, Function<String, T> parser) {
    if (!changedFieldNames.contains(fieldName)) {
      return previousValue;
    }
    List<String> enteredText = enteredValues.getOrDefault(fieldName, List.of());
    if (enteredText.size() != 1) {
      throw new BadInput("clause.error.one");
    }
    return parseCached(fieldName, enteredText.getFirst(), parser);
  }

  /**
   * Returns the values of a list field. An item whose text is unchanged is reused instead of being
   * parsed again.
   */
  public <T> List<T> listValues(
      String fieldName,
      List<T> previousValue,
      Function<T, String> formatter,
      Function<String, T> parser) {
    if (!changedFieldNames.contains(fieldName)) {
      return previousValue;
    }
    Map<String, T> previousItemsByText = new HashMap<>();
    previousValue.forEach(each -> previousItemsByText.put(formatter.apply(each), each));
    List<T> all = new ArrayList<>();
    for (String enteredText : enteredValues.getOrDefault(fieldName, List.of())) {
      T unchanged = previousItemsByText.get(enteredText);
      all.add(unchanged == null ? parseCached(fieldName, enteredText, parser) : unchanged);
    }
    return all;
  }

  /** Returns the text of each value of a field, or nothing if the field is unchanged. */
  List<String> enteredTexts(String fieldName) {
    return changedFieldNames.contains(fieldName)
        ? enteredValues.getOrDefault(fieldName, List.of())
        : List.of();
  }

  /** Returns the values of a list field as plain strings. */
  public List<String> stringValues(String fieldName, List<String> previousValue) {
    return listValues(fieldName, previousValue, word -> word, word -> word);
  }

  // The cast is safe because the cache key contains the field's name, and each field always has the
  // same parser.
  @SuppressWarnings("unchecked")
  private <T> T parseCached(String fieldName, String enteredText, Function<String, T> parser) {
    return (T)
        parsedValueCache.computeIfAbsent(
            fieldName + "\n" + enteredText,
            _ -> {
              try {
                return parser.apply(enteredText);
              } catch (IllegalArgumentException e) {
                throw new BadInput("clause.error.in", enteredText, errorMessage(e));
              }
            });
  }

  long nowUs() {
    return nowUs;
  }

  /** Returns an error's message as a complete sentence, with a capital letter and a full stop. */
  public static Sentence errorMessage(IllegalArgumentException error) {
    if (error instanceof BadInput bad) {
      boolean hasFinalPunctuation = bad.sentence().toString().matches("(?s).*[.…?]");
      return hasFinalPunctuation ? bad.sentence() : Sentence.join("", List.of(bad.sentence(), "."));
    }
    String message = String.valueOf(error.getMessage());
    String capitalised = message.substring(0, 1).toUpperCase(Locale.ROOT) + message.substring(1);
    return Sentence.verbatim(
        capitalised.endsWith(".") || capitalised.endsWith("…") ? capitalised : capitalised + ".");
  }
}
