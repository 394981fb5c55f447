package hotline.line.terms;

import hotline.airspace.AgreedMinima;
import hotline.airspace.Cells;
import hotline.airspace.LevelTable;
import hotline.airspace.Position;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The clause that requires 2,000 ft above FL290, which aircraft without RVSM approval need. It is
 * encoded as a worldwide zone of a fixed form (spec/format.md), so the rules treat it like any
 * other zone. It is not a place: users neither see nor edit it as a zone, and a sheet only asks
 * whether all the parties' aircraft are approved.
 *
 * <p>A zone replaces the general minima, but this one never lowers them. Each draft writes it anew
 * from the general minima, and {@link #minimaOf} raises one that other software has left behind.
 */
public final class NonRvsmZone {
  /** The name of the sheet's field. With the value {@link #APPROVED}, there is no such zone. */
  public static final String FIELD = "rvsm-approved";

  public static final String APPROVED = "yes";
  public static final String NOT_APPROVED = "no";

  /** The title, by which {@link AgreedMinima.Applied} names the zone. */
  public static final String TITLE = "Above FL290 without RVSM";

  private static final String NAME = "without-rvsm";

  /** From FL291, so that FL290 itself, and a block of one foot there, stay clear of FL280. */
  private static final ZoneLevels LEVELS = new ZoneLevels(Optional.of(29_100L), Optional.empty());

  /** Every zone must have an outline, although none can enclose the globe. This one is not read. */
  private static final List<Position> OUTLINE =
      List.of(
          Position.ofDegrees(-89, 0), Position.ofDegrees(-89, -120), Position.ofDegrees(-89, 120));

  private NonRvsmZone() {}

  /** Returns whether a zone is this one. */
  public static boolean is(Zone zone) {
    ZoneMinima minima = zone.minima();
    return zone.zone().equals(NAME)
        && zone.title().equals(TITLE)
        && zone.cells().equals(Cells.WORLD)
        && minima != null
        && minima.verticalFt() >= LevelTable.WIDE_SPACING_FEET
        && LEVELS.equals(minima.levels());
  }

  /** Returns whether the terms have this zone. */
  public static boolean isIn(Terms terms) {
    return terms.zones().stream().anyMatch(NonRvsmZone::is);
  }

  /** Returns the given terms with this zone. */
  public static Terms addTo(Terms terms) {
    return terms.toDraft().set(Zone.CLAUSE, before(terms.regions(), terms.separation())).build();
  }

  /** Returns this zone for the given general minima, followed by the other zones. */
  static List<Zone> before(List<Zone> regions, SeparationTerms general) {
    var minima =
        new ZoneMinima(
            general.horizontalMm(),
            Math.max(general.verticalFt(), LevelTable.WIDE_SPACING_FEET),
            LEVELS);
    return Stream.concat(
            Stream.of(new Zone(NAME, TITLE, Cells.WORLD, OUTLINE, minima)), regions.stream())
        .toList();
  }

  /** Returns the minima that this zone states, raised to the general ones. */
  static ZoneMinima minimaOf(ZoneMinima stated, SeparationTerms general) {
    return new ZoneMinima(
        Math.max(stated.horizontalMm(), general.horizontalMm()),
        Math.max(stated.verticalFt(), general.verticalFt()),
        LEVELS);
  }

  /**
   * Returns the name of a zone that a user has entered as a place.
   *
   * @throws BadInput if it names this zone, which the rules would take for the whole line
   */
  public static String requirePlace(String name, Optional<Terms> terms) {
    if (terms.flatMap(each -> each.zone(name)).filter(NonRvsmZone::is).isPresent()) {
      throw new BadInput("clause.error.not-a-place", name);
    }
    return name;
  }

  static Clause.Paragraph toParagraph(ZoneMinima stated, Terms terms) {
    ZoneMinima minima = minimaOf(stated, terms.separation());
    return new Clause.Paragraph(
        0,
        Clause.heading(NAME),
        Sentence.of(
            "clause.text.without-rvsm",
            Unit.DISTANCE.format(minima.horizontalMm()),
            Unit.FEET.format(minima.verticalFt())));
  }

  static SheetClause toField(Clause<?> clause, Terms terms) {
    return new SheetClause(
        FIELD,
        clause.paragraphNumber(0),
        Clause.label(FIELD),
        Sentence.of("clause.form.rvsm-approved"),
        false,
        List.of(isIn(terms) ? NOT_APPROVED : APPROVED));
  }

  /** Returns whether the drafted terms are to have this zone. */
  static boolean isWanted(SheetValues values, Terms previous) {
    return values.singleValue(
        FIELD,
        isIn(previous),
        text ->
            switch (text) {
              case APPROVED -> false;
              case NOT_APPROVED -> true;
              default -> throw new BadInput("clause.error.form", APPROVED + ", " + NOT_APPROVED);
            });
  }
}
