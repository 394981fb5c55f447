package hotline.line.terms;

import static hotline.record.cbor.Codec.NAME;
import static hotline.record.cbor.Key.addedKey;
import static hotline.record.cbor.Key.key;

import hotline.airspace.Cells;
import hotline.airspace.Position;
import hotline.airspace.typed.TypedDistance;
import hotline.line.base.Codecs;
import hotline.line.base.QuantityFormat;
import hotline.line.base.Require;
import hotline.line.body.Kind;
import hotline.record.cbor.Codec;
import hotline.record.cbor.RecordCodec;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A named region that the terms define.
 *
 * @param title the display name
 * @param cells the grid cells that define the zone for the rules
 * @param outline the zone's polygon, used only for drawing
 * @param minima the separation minima within the zone, or null if the general minima apply
 */
public record Zone(
    String zone, String title, Cells cells, List<Position> outline, @Nullable ZoneMinima minima) {
  static final String SHEET_SYNTAX =
      "NAME = TITLE = CORNER; CORNER; CORNER… = 3 NM = 1000 ft = SFC to FL100";

  /**
   * The maximum number of grid cells that are used to cover the polygon that a user enters for a
   * zone.
   */
  private static final int OUTLINE_COVER_CELLS_MAX = 64;

  private static final Codec<Zone> CODEC =
      RecordCodec.of(
              key(0, "zone", NAME, Zone::zone),
              key(1, "title", Codecs.TITLE, Zone::title),
              key(2, "cells", Area.CELLS_CODEC, Zone::cells),
              key(3, "outline", Area.OUTLINE_CODEC, Zone::outline),
              addedKey(4, "minima", ZoneMinima.CODEC, zone -> Optional.ofNullable(zone.minima())),
              (zone, title, cells, outline, minima) ->
                  new Zone(zone, title, cells, outline, minima.orElse(null)))
          .inArray();

  public static final Clause<List<Zone>> CLAUSE =
      Clause.ofItems(11, "zones", CODEC, 64, ZoneFields.BINDING, Zone::zone, Zone::describe)
          .withParagraphs(
              (zones, terms) -> zones.stream().map(each -> each.toParagraph(terms)).toList())
          .withAffectedKinds(
              Kind.STATUS, Kind.OFFER, Kind.OFFER_ACCEPT, Kind.NOTICE, Kind.NOTICE_STATE);

  /** Creates a zone in which the general minima apply. */
  public Zone(String zone, String title, Cells cells, List<Position> outline) {
    this(zone, title, cells, outline, null);
  }

  public Zone {
    outline = List.copyOf(outline);
    Require.nonBlankTitle(title);
    Area.validateShape(cells, outline);
  }

  private Clause.Paragraph toParagraph(Terms terms) {
    return minima != null && NonRvsmZone.is(this)
        ? NonRvsmZone.toParagraph(minima, terms)
        : new Clause.Paragraph(0, Clause.heading("zones", zone), describe());
  }

  private Sentence describe() {
    String corners = QuantityFormat.formatPositions(outline);
    return minima == null
        ? Sentence.of("clause.text.zones", title, corners, Area.describeCells(cells))
        : Sentence.of(
            "clause.text.zones-minima",
            title,
            corners,
            minima.describe(),
            Area.describeCells(cells));
  }

  String toSheetText() {
    return String.join(" = ", zone, title, QuantityFormat.formatPositions(outline))
        + (minima == null ? "" : " = " + minima.toSheetText());
  }

  /** Returns the cells of an outline. Those of a zone in the previous terms are reused. */
  static Cells cellsOf(List<Position> outline, Terms previousTerms) {
    return previousTerms.zones().stream()
        .filter(zone -> zone.outline().equals(outline))
        .findFirst()
        .map(Zone::cells)
        .orElseGet(() -> Area.coverWithCells(outline, OUTLINE_COVER_CELLS_MAX));
  }

  /**
   * Refuses an entered zone that has smaller minima than the general ones, and omits their levels.
   * Minima for helicopters would otherwise apply to the jets above them.
   */
  void requireLevelsIfSmaller(String text, SeparationTerms general) {
    if (minima != null
        && SheetText.splitAtEqualsSigns(text, 3, SHEET_SYNTAX).length == 5
        && (minima.horizontalMm() < general.horizontalMm()
            || minima.verticalFt() < general.verticalFt())) {
      throw new BadInput("clause.error.in", text, Sentence.of("clause.error.zone-no-levels"));
    }
  }

  /** Parses a zone from the text that a user entered. */
  static Zone parse(String text, Terms previousTerms) {
    String[] parts = SheetText.splitAtEqualsSigns(text, 3, SHEET_SYNTAX);
    Require.that(
        parts.length == 3 || parts.length == 5 || parts.length == 6,
        "clause.error.form",
        SHEET_SYNTAX);
    ZoneMinima minima =
        parts.length == 3
            ? null
            : new ZoneMinima(
                TypedDistance.mm(parts[3]),
                TypedDistance.feet(parts[4]),
                parts.length == 6 ? ZoneLevels.parse(parts[5]).orElse(null) : null);
    List<Position> outline = SheetText.parsePositions(parts[2]);
    Cells cells = cellsOf(outline, previousTerms);
    return new Zone(
        SheetText.parseName(parts[0]), SheetText.parseTitle(parts[1]), cells, outline, minima);
  }
}
