package hotline.node.service.change;

import hotline.airspace.Datum;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.TypedHeight;
import hotline.api.input.SortieText;
import hotline.api.input.SortieText.Item;
import hotline.flight.Heights;
import hotline.text.BadInput;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads and writes the levels of a change in flight. */
final class TypedLevel {
  // A level outside these limits is a typing error, and must not be read out to a pilot.
  private static final long LEVEL_MIN_FEET = 1_000;
  private static final long LEVEL_MAX_FEET = 75_000;

  private TypedLevel() {}

  /** Returns the flight level that is nearest to a pressure altitude. */
  static String of(long feet) {
    return TypedHeight.flightLevel(Math.max(0, Math.round((double) feet / 100)));
  }

  /** Returns the level or the block in the notation of a sortie, or refuses it. */
  static String require(@Nullable String entered, BandReader bands) {
    Map<Item, String> options = new EnumMap<>(Item.class);
    String typed = Objects.requireNonNullElse(entered, "");
    Map<Item, String> items =
        typed.matches("(?s).*[\\[\\]\\n].*") ? Map.of() : SortieText.parseItems(typed, options);
    String level = items.get(Item.LEVEL);
    if (level == null || items.size() > 1 || !options.isEmpty()) {
      throw new BadInput("change.level");
    }
    // An error that is found here is not attributed to a point of the route.
    List<Heights> limits =
        SortieText.limitsOf(level).stream()
            .map(each -> bands.input().height(each))
            .map(each -> new Heights(each.datum(), each.value(), each.value()))
            .toList();
    Heights upper = limits.getLast();
    if (upper.datum() == limits.getFirst().datum() && upper.ceiling() < limits.getFirst().floor()) {
      throw new BadInput("change.level.order");
    }
    if (upper.ceilingFeet() > LEVEL_MAX_FEET
        || (upper.datum() == Datum.STANDARD_PRESSURE && upper.ceilingFeet() < LEVEL_MIN_FEET)) {
      throw new BadInput("change.level.range");
    }
    return level;
  }
}
