package hotline.node.config;

import hotline.flight.Tolerances;
import hotline.text.BadInput;
import java.util.function.Supplier;

/** The section {@code [tolerances]} of the settings. */
record TolerancesSection(
    @Setting(help = "The whole width around the centre line.", defaultValue = "'10 NM'")
        String width,
    @Setting(
            help = "The margin in time at a take-off, and its growth with the time flown.",
            defaultValue = "'2 min + 15 %'")
        String margin,
    @Setting(
            help = "The tolerance above and below a single altitude, below 200 kt.",
            defaultValue = "'1000 ft'")
        String vertical) {
  Tolerances toTolerances() {
    return new Tolerances(
        parse("width", () -> Tolerances.parseWidthMm(width)),
        parse("margin", () -> Tolerances.Margin.parse(margin)),
        parse("vertical", () -> Tolerances.parseVerticalFeet(vertical)));
  }

  private static <T> T parse(String key, Supplier<T> parser) {
    try {
      return parser.get();
    } catch (BadInput error) {
      throw new IllegalArgumentException("tolerances: " + key + ": " + error.getMessage(), error);
    }
  }
}
