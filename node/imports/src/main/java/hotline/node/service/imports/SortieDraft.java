package hotline.node.service.imports;

import hotline.api.view.ImportViews.PlaceQuestion;
import hotline.spreadsheet.ListedSortie;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One item of a flight plan or GPX file while it is being converted. It has either faults, or a
 * subject and, if it declares a flight, a text and a take-off.
 */
final class SortieDraft {
  final List<Sentence> faults = new ArrayList<>();
  final List<Sentence> warnings = new ArrayList<>();
  final List<Sentence> notes = new ArrayList<>();
  final List<PlaceQuestion> questions = new ArrayList<>();
  Set<String> concerns = Set.of();
  String label = "";
  String text = "";
  Instant takeOff = Instant.EPOCH;
  ListedSortie.@Nullable Subject subject;
  @Nullable List<String> members;

  /** Adds a fault, unless the item has it already. */
  void refuse(String key, Object... values) {
    refuse(Sentence.of(key, values));
  }

  void refuse(Sentence fault) {
    if (!faults.contains(fault)) {
      faults.add(fault);
    }
  }
}
