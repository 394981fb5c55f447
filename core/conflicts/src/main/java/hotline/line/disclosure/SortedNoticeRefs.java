package hotline.line.disclosure;

import hotline.line.base.NoticeRef;
import java.util.List;

/** Checks that a list of notice references is sorted and has no duplicates. */
final class SortedNoticeRefs {
  private SortedNoticeRefs() {}

  static void requireAscending(List<NoticeRef> notices) {
    for (int i = 1; i < notices.size(); i++) {
      if (notices.get(i - 1).compareTo(notices.get(i)) >= 0) {
        throw new IllegalArgumentException(
            "notices must be in ascending order, without duplicates");
      }
    }
  }
}
