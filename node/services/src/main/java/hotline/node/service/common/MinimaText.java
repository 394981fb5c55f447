package hotline.node.service.common;

import hotline.airspace.AgreedMinima;
import hotline.airspace.Minima;
import hotline.api.input.Distances;
import hotline.api.view.traffic.SeparationMinima;
import hotline.text.Sentence;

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
    if (!applied.zones().isEmpty()) {
      text = Sentence.of("minima.in-zone", text, applied.zones());
    }
    return new SeparationMinima(
        minima.horizontalMm(),
        minima.verticalFeet(),
        applied.aboveFl410() ? Sentence.of("minima.high", text) : text);
  }
}
