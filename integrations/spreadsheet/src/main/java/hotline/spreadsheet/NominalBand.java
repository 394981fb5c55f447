package hotline.spreadsheet;

import hotline.airspace.Position;
import hotline.airspace.typed.Airfield;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.Typed;
import hotline.api.input.SortieText;
import hotline.api.input.SortieText.Item;
import hotline.api.view.EnteredFlight;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A level of a sortie in feet above sea level, without its safety margin. It serves only to notice
 * that two statements of a file disagree, so flight levels count as altitudes.
 */
public record NominalBand(double floorFeet, double ceilingFeet) {
  /** Covers rounding, and levels that are given both in metres and in feet. */
  private static final double TOLERANCE_FEET = 200;

  private static final InputReader READER = new InputReader(0, List.of(), 1);

  /** Reads a level or an elevation, or returns empty if its top is not measured from sea level. */
  public static Optional<NominalBand> of(String level) {
    List<String> limits = SortieText.limitsOf(level);
    return feetOf(limits.getLast())
        .map(ceiling -> new NominalBand(feetOf(limits.getFirst()).orElse(0.0), ceiling));
  }

  private static Optional<Double> feetOf(String limit) {
    if (limit.toUpperCase(Locale.ROOT).matches(".*(AGL|GND|SFC).*")) {
      return Optional.empty();
    }
    return Typed.of(() -> READER.height(limit))
        .asOptional()
        .or(() -> Typed.of(() -> READER.height(limit + " AMSL")).asOptional())
        .map(height -> (double) height.value() / (height.datum().isInFeet() ? 1 : 304.8));
  }

  public boolean contains(double feet) {
    return feet >= floorFeet - TOLERANCE_FEET && !isBelow(feet);
  }

  public boolean isBelow(double feet) {
    return ceilingFeet + TOLERANCE_FEET < feet;
  }

  /** Returns a warning for each base whose elevation is above the leg that leaves or reaches it. */
  public static List<Sentence> warnOfLegsBelowTheirBase(EnteredFlight sortie, InputReader input) {
    List<SortieText.Row> rows = SortieText.parse(List.of(sortie.where())).rows();
    List<Sentence> warnings = new ArrayList<>();
    for (int i = 0; i < rows.size(); i++) {
      SortieText.Row row = rows.get(i);
      Optional<String> typed = row.find(Item.TAKE_OFF).or(() -> row.find(Item.LAND));
      if (typed.isEmpty()) {
        continue;
      }
      var base = new Position(sortie.routeLatLng().get(2 * i), sortie.routeLatLng().get(2 * i + 1));
      Optional<Double> elevation =
          typed.get().isEmpty()
              ? input.airfieldAt(base).map(Airfield::elevationFt).map(Integer::doubleValue)
              : feetOf(typed.get());
      // A row has the level of the leg that reaches it.
      rows.subList(i, Math.min(rows.size(), i + 2)).stream()
          .flatMap(each -> each.find(Item.LEVEL).stream())
          .filter(level -> of(level).flatMap(band -> elevation.filter(band::isBelow)).isPresent())
          .limit(1)
          .forEach(level -> warnings.add(Sentence.of("import.base-above", row.place(), level)));
    }
    return warnings.stream().distinct().toList();
  }
}
