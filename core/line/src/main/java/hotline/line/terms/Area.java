package hotline.line.terms;

import static hotline.record.cbor.Key.key;

import hotline.airspace.Cells;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.typed.TypedPosition;
import hotline.line.base.GeometryCodecs;
import hotline.line.base.QuantityFormat;
import hotline.line.base.Require;
import hotline.line.body.Kind;
import hotline.record.cbor.Codec;
import hotline.record.cbor.RecordCodec;
import hotline.record.merkle.Merkle;
import hotline.text.Sentence;
import java.util.List;
import java.util.Optional;

/**
 * The geographical area in which the terms apply. Every notice must lie entirely inside it.
 *
 * @param cells the grid cells that define the area for the rules
 * @param outline the area's polygon, used only for drawing
 */
public record Area(Cells cells, List<Position> outline) {
  private static final int CELLS_MAX = 256;
  private static final int OUTLINE_VERTICES_MIN = 3;
  private static final int OUTLINE_VERTICES_MAX = 64;

  /**
   * The S2 level of the grid cells that cover a polygon entered by a user. Cells of this level are
   * about 20 km across.
   */
  private static final int COVERING_GRID_LEVEL = 9;

  static final Codec<Cells> CELLS_CODEC = GeometryCodecs.cellsCodec(CELLS_MAX);
  static final Codec<List<Position>> OUTLINE_CODEC =
      GeometryCodecs.POSITION
          .documentedAs("position")
          .list(OUTLINE_VERTICES_MIN, OUTLINE_VERTICES_MAX);

  private static final Codec<Area> CODEC =
      RecordCodec.of(
              key(0, "cells", CELLS_CODEC, Area::cells),
              key(1, "outline", OUTLINE_CODEC, Area::outline),
              Area::new)
          .inArray();

  /**
   * The clause that defines the geographical area of the terms. If its value is empty, the terms
   * apply everywhere.
   */
  public static final Clause<Optional<Area>> CLAUSE =
      new Clause<>(
              16,
              "area",
              CODEC.nullable(),
              SheetBinding.singleField(
                  Sentence.of("clause.form.area"),
                  true,
                  area -> outlineOf(area).stream().map(QuantityFormat::formatPosition).toList(),
                  Area::parseEnteredArea))
          .withInitialValue(Optional.empty())
          .withText((area, _) -> area.map(Area::describe).orElse(Sentence.of("clause.none.area")))
          .withAffectedKinds(Kind.NOTICE, Kind.NOTICE_STATE);

  public Area {
    outline = List.copyOf(outline);
    validateShape(cells, outline);
  }

  static void validateShape(Cells cells, List<Position> outline) {
    Require.sizeBetween(
        outline, OUTLINE_VERTICES_MIN, OUTLINE_VERTICES_MAX, Clause.label("corners"));
    Unit.INTEGER.requireInRange("cells", cells.count(), 0, CELLS_MAX);
  }

  static Cells coverWithCells(List<Position> outline, int cellsMax) {
    return Cells.covering(new Outline(outline), COVERING_GRID_LEVEL, cellsMax);
  }

  /**
   * Describes a set of grid cells by its size and a short hash. The cells define the area, but are
   * too many to read, so people who review the terms compare the hash instead.
   */
  static Sentence describeCells(Cells cells) {
    String digest = Merkle.plain(CELLS_CODEC.write(cells).encode()).hex().substring(0, 8);
    return Sentence.of("clause.text.cells", cells.count(), digest);
  }

  private Sentence describe() {
    return Sentence.of(
        "clause.text.area", QuantityFormat.formatPositions(outline), describeCells(cells));
  }

  private static List<Position> outlineOf(Optional<Area> area) {
    return area.map(Area::outline).orElse(List.of());
  }

  static Optional<Area> parseEnteredArea(
      Clause<?> clause, Terms previousTerms, SheetValues values) {
    List<Position> previousOutline = outlineOf(previousTerms.area());
    List<Position> outline =
        values.listValues(
            clause.name(),
            previousOutline,
            QuantityFormat::formatPosition,
            TypedPosition::position);
    if (outline.equals(previousOutline)) {
      return previousTerms.area();
    }
    return outline.isEmpty()
        ? Optional.empty()
        : Optional.of(new Area(coverWithCells(outline, CELLS_MAX), outline));
  }
}
