package hotline.node.service.plan;

import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.InputReader;
import hotline.api.input.FieldReader;
import hotline.api.input.SortieText;
import hotline.api.view.EnteredFlight;
import hotline.api.view.FlightViews;
import hotline.flight.FlightAirspace;
import hotline.flight.Sortie;
import hotline.node.service.sortie.SortieReader;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Describes the levels that a move gives a flight, in the references in which they were entered.
 */
public final class MovedLevels {
  private MovedLevels() {}

  /** Lists the levels of a sortie in the order of flight, each only once. */
  public static String of(SortieText sortie) {
    return sortie.rows().stream()
        .flatMap(row -> row.find(SortieText.Item.LEVEL).stream())
        .map(level -> of(SortieText.limitsOf(level), 0))
        .distinct()
        .collect(Collectors.joining(", "));
  }

  /** Describes one level, or a floor and a ceiling, after a change of level. */
  public static String of(List<String> entered, long feet) {
    return entered.stream()
        .map(level -> feet == 0 ? level.strip() : FieldReader.raiseLevel(level, feet))
        .distinct()
        .collect(Collectors.joining("–"));
  }

  /**
   * Gives the band of a moved flight the text of its entered levels. The text stays as it is if
   * those are unknown, or if they needed no conversion.
   *
   * @param entered the flight before the move
   */
  static FlightViews.Band asEntered(
      FlightViews.Band band,
      FlightAirspace moved,
      @Nullable EnteredFlight entered,
      long feet,
      InputReader input) {
    Sortie sortie = moved.flown().sortie();
    String text = band.text();
    if (sortie != null) {
      text = of(SortieReader.textOf(sortie, input));
    } else if (entered != null && !entered.levels().stream().allMatch(BandReader::isExact)) {
      text = of(entered.levels(), feet);
    }
    return new FlightViews.Band(band.datum(), band.floor(), band.ceiling(), text);
  }
}
