package hotline.line.planning;

import hotline.line.terms.SeparationTerms;
import java.util.List;

/**
 * Finds all conflicts between this party's notices and other parties' notices, as far as their
 * volumes are known. The result is the same as that of comparing every pair of volumes.
 */
public final class NoticeConflicts {
  private NoticeConflicts() {}

  /**
   * Returns one conflict for each conflicting pair of notices, {@linkplain Conflict#SOONEST_FIRST
   * soonest first}.
   */
  public static List<Conflict> search(
      List<NoticeVolumes> own, List<NoticeVolumes> others, SeparationTerms separation) {
    KnownVolumes known = KnownVolumes.of(others, separation);
    return own.stream()
        .flatMap(notice -> known.conflictsOf(notice).stream())
        .sorted(Conflict.SOONEST_FIRST)
        .toList();
  }
}
