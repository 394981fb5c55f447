package hotline.node.service.guidance;

import hotline.airspace.typed.BandReader;
import hotline.api.input.SortieText;
import hotline.api.request.NoticeRequest;
import hotline.flight.FlownRoute;
import hotline.flight.Sortie;
import hotline.text.BadInput;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recognises instrument altitudes in the text of a flight. Its volumes do not show them, because an
 * altitude is converted to a band.
 */
public final class EnteredAltitudes {
  private EnteredAltitudes() {}

  /**
   * Returns whether a route, or a leg or stay of a sortie, was entered at one altitude in whole
   * thousands of feet above sea level.
   */
  public static boolean hasWholeThousand(
      NoticeRequest.@Nullable Declare entered, FlownRoute flown) {
    try {
      return levelsOf(entered, flown.sortie())
          .map(SortieText::limitsOf)
          .anyMatch(limits ->
              limits.getFirst().equals(limits.getLast()) && isWholeThousand(limits.getFirst()));
    } catch (BadInput enteredUnderOlderSyntax) {
      return false;
    }
  }

  private static Stream<String> levelsOf(
      NoticeRequest.@Nullable Declare entered, @Nullable Sortie sortie) {
    if (sortie != null) {
      return SortieText.parse(List.of(sortie.text())).rows().stream()
          .flatMap(row -> row.find(SortieText.Item.LEVEL).stream());
    }
    NoticeRequest.Route route = entered == null ? null : entered.route();
    String level = route == null ? null : route.level();
    return level == null || level.isBlank() ? Stream.empty() : Stream.of(level);
  }

  private static boolean isWholeThousand(String level) {
    return !BandReader.isExact(level) && BandReader.raise(level, 0).endsWith("000 ft AMSL");
  }
}
