package hotline.line.terms;

import hotline.line.body.Kind;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Renders the text that a person reads before signing terms, and compares two versions of the
 * terms.
 */
public final class TermsText {
  private TermsText() {}

  /**
   * A paragraph that differs between two versions of the terms.
   *
   * @param before the old text, or null if the paragraph is new
   * @param after the new text, or null if the paragraph was removed
   */
  public record Change(
      String number, Sentence what, @Nullable Sentence before, @Nullable Sentence after) {
    /** Returns the change as one line, such as {@code 15.1 Reply by: 1 min (was: 2 min)}. */
    public Sentence toSentence() {
      if (after == null) {
        return Sentence.of("clause.removed", number, what, before);
      }
      return before == null
          ? Sentence.of("clause.added", number, what, after)
          : Sentence.of("clause.changed", number, what, after, before);
    }

    @Override
    public String toString() {
      return toSentence().toString();
    }
  }

  /** Returns all paragraphs of the terms, ordered by number. */
  public static List<ClauseText> paragraphs(Terms terms) {
    return Terms.CLAUSES.stream().flatMap(clause -> clause.renderParagraphsOf(terms)).toList();
  }

  /** Returns the paragraphs that differ, ordered by number, with removed paragraphs last. */
  public static List<Change> diff(Terms from, Terms to) {
    Map<Sentence, ClauseText> before = new LinkedHashMap<>();
    paragraphs(from).forEach(clause -> before.put(clause.what(), clause));
    List<Change> changes = new ArrayList<>();
    for (ClauseText current : paragraphs(to)) {
      ClauseText previous = before.remove(current.what());
      if (previous == null || !previous.text().equals(current.text())) {
        changes.add(
            new Change(
                current.number(),
                current.what(),
                previous == null ? null : previous.text(),
                current.text()));
      }
    }
    for (ClauseText removed : before.values()) {
      changes.add(new Change(removed.number(), removed.what(), removed.text(), null));
    }
    return List.copyOf(changes);
  }

  /** Returns the differences in the clauses that affect the given kind of statement. */
  public static List<Change> diffAffecting(Kind kind, Terms from, Terms to) {
    return diff(from, to).stream()
        .filter(change ->
            Terms.CLAUSES.stream().anyMatch(clause -> clause.affectsKind(kind, change.number())))
        .toList();
  }
}
