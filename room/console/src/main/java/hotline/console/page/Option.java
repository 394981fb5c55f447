package hotline.console.page;

import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/** One option of a choice in a form, with its label. */
public record Option(String value, Html label) {
  /** Returns an option for each item. A label may be text or an {@link Html} fragment. */
  public static <T> List<Option> of(
      Collection<T> items, Function<T, ?> value, Function<T, ?> label) {
    return items.stream()
        .map(each -> new Option(value.apply(each).toString(), Html.of(label.apply(each))))
        .toList();
  }

  /** Returns an option for each value. */
  public static <T> List<Option> of(Collection<T> values, Function<T, ?> label) {
    return of(values, value -> value, label);
  }
}
