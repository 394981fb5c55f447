package hotline.line.terms;

import hotline.airspace.Cells;
import hotline.airspace.Position;
import hotline.line.base.QuantityFormat;
import hotline.line.base.Require;
import hotline.line.terms.LevelAllocation.Share;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The fields in which the clause of the zones is edited. {@code zones} has the places, and {@code
 * levels} has one row for each party and region of the {@link LevelAllocation}. A row refers to the
 * area or to a zone, and follows it when it is changed. A third field adds or removes the {@link
 * NonRvsmZone}.
 */
public final class ZoneFields {
  /** The name of the field with the allocation. */
  public static final String LEVELS = "levels";

  private static final String LEVELS_SYNTAX = "PARTY = FL300-310 FL360-370 = ZONE";

  static final SheetBinding<List<Zone>> BINDING =
      new SheetBinding<>(ZoneFields::write, ZoneFields::read);

  /** The party and the region of a row. */
  private record Holder(String party, Cells cells, List<Position> outline) {}

  private ZoneFields() {}

  private static List<SheetClause> write(Clause<List<Zone>> clause, Terms terms) {
    return List.of(
        new SheetClause(
            clause.name(),
            clause.paragraphNumber(0),
            Clause.label(clause.name()),
            Sentence.of("clause.form.zones", Zone.SHEET_SYNTAX),
            true,
            placesOf(terms).stream().map(Zone::toSheetText).toList()),
        new SheetClause(
            LEVELS,
            clause.paragraphNumber(0),
            Clause.label(LEVELS),
            Sentence.of("clause.form.levels", LEVELS_SYNTAX),
            true,
            rowsOf(terms)),
        NonRvsmZone.toField(clause, terms));
  }

  private static List<Zone> placesOf(Terms terms) {
    return terms.regions().stream().filter(zone -> !LevelAllocation.isAllocation(zone)).toList();
  }

  private static List<String> rowsOf(Terms terms) {
    return LevelAllocation.of(terms).statedShares().stream()
        .map(share -> formatRow(share.party(), share.bands(), regionOf(share, terms)))
        .toList();
  }

  /** Formats a row of {@code levels}. An empty region stands for the area of the terms. */
  public static String formatRow(String party, List<LevelBand> bands, String region) {
    return party + " = " + LevelBand.format(bands) + (region.isEmpty() ? "" : " = " + region);
  }

  /** Returns the region of a row, which is empty if it names none. */
  public static String regionOf(String row) {
    String[] parts = row.split("=", 3);
    return parts.length < 3 ? "" : parts[2].strip();
  }

  private static String regionOf(Share share, Terms terms) {
    return coversArea(share, terms)
        ? ""
        : placeOf(share, terms)
            .map(Zone::zone)
            .orElseGet(() -> QuantityFormat.formatPositions(share.outline()));
  }

  /** Returns whether a share applies in exactly the area of the terms. */
  public static boolean coversArea(Share share, Terms terms) {
    return terms.area().equals(Optional.of(new Area(share.cells(), share.outline())));
  }

  /** Returns the ordinary zone in which exactly a share applies, if there is one. */
  public static Optional<Zone> placeOf(Share share, Terms terms) {
    return placesOf(terms).stream()
        .filter(zone -> zone.cells().equals(share.cells()))
        .filter(zone -> zone.outline().equals(share.outline()))
        .findFirst();
  }

  private static List<Zone> read(Clause<List<Zone>> clause, Terms previous, SheetValues values) {
    SeparationTerms general = SeparationTerms.CLAUSE.enteredValue(values, previous);
    List<Zone> regions =
        readRegions(readPlaces(clause, previous, values, general), previous, values);
    return NonRvsmZone.isWanted(values, previous) ? NonRvsmZone.before(regions, general) : regions;
  }

  private static List<Zone> readPlaces(
      Clause<?> clause, Terms previous, SheetValues values, SeparationTerms general) {
    List<Zone> agreed = placesOf(previous);
    List<Zone> places =
        values.listValues(
            clause.name(), agreed, Zone::toSheetText, text -> Zone.parse(text, previous));
    List<String> texts = values.enteredTexts(clause.name());
    for (int i = 0; i < texts.size(); i++) {
      if (!agreed.contains(places.get(i))) {
        places.get(i).requireLevelsIfSmaller(texts.get(i), general);
      }
    }
    return places;
  }

  private static List<Zone> readRegions(List<Zone> places, Terms previous, SheetValues values) {
    List<String> rows = values.stringValues(LEVELS, rowsOf(previous));
    Optional<Area> area =
        rows.isEmpty() ? Optional.empty() : Area.parseEnteredArea(Area.CLAUSE, previous, values);
    Map<Holder, List<LevelBand>> wanted = new LinkedHashMap<>();
    for (String row : rows) {
      try {
        String[] parts = SheetText.splitAtEqualsSigns(row, 2, LEVELS_SYNTAX);
        Require.that(parts.length <= 3, "clause.error.form", LEVELS_SYNTAX);
        Area region = findRegion(regionOf(row), area, places, previous);
        wanted.merge(
            new Holder(SheetText.parseName(parts[0]), region.cells(), region.outline()),
            LevelBand.parseAll(parts[1]),
            (one, other) -> LevelBand.merged(Stream.concat(one.stream(), other.stream()).toList()));
      } catch (IllegalArgumentException e) {
        throw new BadInput("clause.error.in", row, SheetValues.errorMessage(e));
      }
    }
    return withAllocation(places, wanted, previous);
  }

  private static Area findRegion(
      String text, Optional<Area> area, List<Zone> places, Terms previous) {
    if (text.isEmpty()) {
      return area.orElseThrow(() -> new BadInput("levels.error.no-area"));
    }
    if (text.contains(";")) {
      List<Position> outline = SheetText.parsePositions(text);
      return new Area(Zone.cellsOf(outline, previous), outline);
    }
    return places.stream()
        .filter(zone -> zone.zone().equals(text) || zone.title().equals(text))
        .min(Comparator.comparing(zone -> !zone.zone().equals(text)))
        .map(zone -> new Area(zone.cells(), zone.outline()))
        .orElseThrow(() -> new BadInput("levels.error.zone", text));
  }

  /**
   * Appends the zones of the allocation to the places. A share that is unchanged retains its zones,
   * because a status or a condition may name them.
   */
  private static List<Zone> withAllocation(
      List<Zone> places, Map<Holder, List<LevelBand>> wanted, Terms previous) {
    List<Zone> zones = new ArrayList<>(places);
    for (Share share : LevelAllocation.of(previous).statedShares()) {
      if (wanted.remove(new Holder(share.party(), share.cells(), share.outline()), share.bands())) {
        zones.addAll(share.zones());
      }
    }
    if (wanted.isEmpty()
        && places.equals(placesOf(previous))
        && zones.size() == previous.regions().size()) {
      return previous.regions();
    }
    for (var each : wanted.entrySet()) {
      Holder holder = each.getKey();
      zones =
          LevelAllocation.add(
              zones, holder.party(), each.getValue(), holder.cells(), holder.outline());
    }
    return zones;
  }
}
