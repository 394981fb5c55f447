package hotline.node.record;

import hotline.line.body.Kind;
import hotline.record.statement.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Lists the indexes of the record's entries about terms and about cases, so that they can be found
 * without reading the whole record. This class is not thread-safe.
 */
final class EntryKinds {
  private final List<Long> keyEntryIndexList = new ArrayList<>();
  private final List<Long> caseEntryIndexList = new ArrayList<>();

  void indexEntry(Statement statement, long index) {
    Optional<Kind> kind = Kind.ofCode(statement.header().kind());
    if (index == 0 || kind.filter(Kind::isAboutTermsOrKeys).isPresent()) {
      keyEntryIndexList.add(index);
    }
    if (kind.filter(Kind::isAboutBreachesIncidentsCasesOrThirdParties).isPresent()) {
      caseEntryIndexList.add(index);
    }
  }

  /** Returns the indexes of the first entry and of all entries about terms. */
  List<Long> keyEntryIndexes() {
    return List.copyOf(keyEntryIndexList);
  }

  /** Returns the indexes of all entries about breaches, incidents, cases and third parties. */
  List<Long> caseEntryIndexes() {
    return List.copyOf(caseEntryIndexList);
  }
}
