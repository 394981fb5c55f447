package hotline.line.planning;

import hotline.line.terms.SeparationTerms;
import java.util.List;

/** Collects the conflicts that {@link KnownVolumes} finds between two lists of notices. */
final class NoticeConflicts {
  private NoticeConflicts() {}

  /**
   * Returns one conflict for each conflicting pair of notices, {@linkplain Conflict#SOONEST_FIRST
   * soonest first}.
   */
  static List<Conflict> search(
      List<NoticeVolumes> own, List<NoticeVolumes> others, SeparationTerms separation) {
    KnownVolumes known = KnownVolumes.of(others, separation);
    return own.stream()
        .flatMap(notice -> known.conflictsOf(notice).stream())
        .sorted(Conflict.SOONEST_FIRST)
        .toList();
  }
}
