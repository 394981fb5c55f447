package hotline.node.service.imports;

import hotline.api.alarm.WarningKind;
import hotline.api.view.Views;
import hotline.node.base.Warnings;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * A warning that names some areas. It sounds again when a further area is named, but not when its
 * text changes otherwise. This class is not thread-safe.
 */
final class RenewalWarning {
  private static final int NAMED_MAX = 20;

  private final Warnings warnings;
  private final WarningKind kind;
  private Set<String> names = Set.of();
  private Instant since = Instant.EPOCH;

  RenewalWarning(Warnings warnings, WarningKind kind) {
    this.warnings = warnings;
    this.kind = kind;
  }

  /** Returns a sentence whose values are the number of some areas, and their first names. */
  static Sentence naming(String key, Collection<String> names) {
    List<String> distinct = names.stream().distinct().toList();
    return distinct.isEmpty()
        ? Sentence.EMPTY
        : Sentence.of(key, distinct.size(), distinct.stream().limit(NAMED_MAX).toList());
  }

  /** Raises the warning, or clears it if it concerns no area. */
  void set(Collection<String> areas, Sentence text, Instant now) {
    if (!names.containsAll(areas)) {
      since = now;
    }
    names = Set.copyOf(areas);
    if (names.isEmpty()) {
      warnings.clear(kind);
    } else {
      warnings.raise(new Views.Trouble(since, kind, text));
    }
  }
}
