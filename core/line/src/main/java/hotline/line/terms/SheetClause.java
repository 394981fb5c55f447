package hotline.line.terms;

import hotline.text.Sentence;
import java.util.List;

/**
 * One editable field of the terms, with its label and its current values as text.
 *
 * @param name the stable field name, such as {@code reply-by}
 * @param number the clause number, such as {@code 15.1}
 * @param what the label shown to users
 * @param form a hint on the input format, or empty if the values make it obvious
 * @param many true for a list with one value per line, false for at most one value
 * @param values the current values
 */
public record SheetClause(
    String name, String number, Sentence what, Sentence form, boolean many, List<String> values) {
  public SheetClause {
    values = List.copyOf(values);
  }
}
