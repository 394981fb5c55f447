package hotline.node.service.plan;

import hotline.api.input.SortieText;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Describes the levels that a move gives a flight, in the references in which they were entered.
 */
public final class MovedLevels {
  private MovedLevels() {}

  /** Lists the levels of a sortie in the order of flight, each only once. */
  public static String of(SortieText sortie) {
    return sortie.rows().stream()
        .flatMap(row -> row.find(SortieText.Item.LEVEL).stream())
        .map(level -> rangeOf(SortieText.limitsOf(level)))
        .distinct()
        .collect(Collectors.joining(", "));
  }

  private static String rangeOf(List<String> limits) {
    return limits.stream().distinct().collect(Collectors.joining("–"));
  }
}
