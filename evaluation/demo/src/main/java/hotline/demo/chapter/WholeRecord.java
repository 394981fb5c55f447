package hotline.demo.chapter;

import hotline.api.view.Views;
import hotline.demo.stage.DemoParty;
import java.util.ArrayList;
import java.util.List;

/** Reads all entries of the record from a side's node, page by page. */
final class WholeRecord {
  private static final int ENTRIES_PER_PAGE = 1_000;

  private WholeRecord() {}

  static List<Views.Entry> readAllEntries(DemoParty side) {
    List<Views.Entry> all = new ArrayList<>();
    List<Views.Entry> page = side.client().record().entries(0, ENTRIES_PER_PAGE);
    while (!page.isEmpty()) {
      all.addAll(page);
      page =
          page.size() < ENTRIES_PER_PAGE
              ? List.of()
              : side.client().record().entries(all.size(), ENTRIES_PER_PAGE);
    }
    return all;
  }
}
