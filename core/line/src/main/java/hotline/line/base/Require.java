package hotline.line.base;

import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Validation helpers for the values in terms. Each method throws {@link BadInput} if its check
 * fails.
 */
public final class Require {
  private Require() {}

  /** Throws {@link BadInput} with the given message key unless the condition is true. */
  public static void that(boolean condition, String messageKey, Object... messageArguments) {
    if (!condition) {
      throw new BadInput(messageKey, messageArguments);
    }
  }

  /** Requires the list to have {@code min} to {@code max} items, both inclusive. */
  public static void sizeBetween(List<?> items, int min, int max, Sentence label) {
    that(
        items.size() >= min && items.size() <= max,
        "clause.error.count",
        label,
        min,
        max,
        items.size());
  }

  /** Requires the list to be sorted and free of duplicates, so that it has only one encoding. */
  public static <T extends Comparable<T>> void sortedAndDistinct(List<T> items) {
    that(items.equals(items.stream().sorted().distinct().toList()), "clause.error.sorted", items);
  }

  public static void distinctNames(List<String> names) {
    Set<String> seen = new HashSet<>();
    names.forEach(name -> that(seen.add(name), "clause.error.twice", name));
  }

  public static void nonBlankTitle(String text) {
    that(!text.isBlank(), "clause.error.title");
  }
}
