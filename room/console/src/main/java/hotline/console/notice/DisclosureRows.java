package hotline.console.notice;

import hotline.api.RefusedException;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import java.util.List;
import java.util.function.Supplier;

/**
 * The rows of a pane about disclosures. If the log cannot be read, the pane says so, and the rest
 * of the page still works.
 *
 * @param none the text to show if there are no rows
 */
public record DisclosureRows<T>(List<T> rows, Html none) {
  /** Runs a query. {@code noneKey} names the text for an empty result of a complete log. */
  public static <T> DisclosureRows<T> read(
      PageContext page, String noneKey, Supplier<List<T>> query) {
    try {
      boolean hasGap = page.api().disclosures().disclosureGap().incompleteUntil() != null;
      return new DisclosureRows<>(
          query.get(), page.text(hasGap ? "disclosures.gap.none" : noneKey));
    } catch (RefusedException e) {
      return new DisclosureRows<>(List.of(), page.localise(e.reply().sentence()));
    }
  }
}
