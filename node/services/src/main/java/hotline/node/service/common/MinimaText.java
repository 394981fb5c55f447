package hotline.node.service.common;

import hotline.airspace.AgreedMinima;
import hotline.airspace.Minima;
import hotline.api.input.Distances;
import hotline.api.view.traffic.SeparationMinima;
import hotline.line.terms.NonRvsmZone;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;

/** Names the minima between two flights, and the rules from which they come. */
public final class MinimaText {
  private MinimaText() {}

  /** Returns the minima with a text such as "5 NM or 2,000 ft, above FL410". */
  public static SeparationMinima toView(AgreedMinima.Applied applied) {
    Minima minima = applied.minima();
    Sentence text =
        Sentence.of(
            "minima.values",
            Distances.formatSeparation(minima.horizontalMm()),
            minima.verticalFeet());
    List<String> places = new ArrayList<>(applied.zones());
    boolean isWithoutRvsm = places.remove(NonRvsmZone.TITLE);
    if (!places.isEmpty()) {
      text = Sentence.of("minima.in-zone", text, List.copyOf(places));
    }
    if (isWithoutRvsm) {
      text = Sentence.of("minima.without-rvsm", text);
    }
    return new SeparationMinima(
        minima.horizontalMm(),
        minima.verticalFeet(),
        applied.aboveFl410() ? Sentence.of("minima.high", text) : text);
  }
}
