package hotline.line.terms;

import static hotline.line.terms.Unit.DAY_US;
import static hotline.line.terms.Unit.DURATION;
import static hotline.line.terms.Unit.FEET;
import static hotline.line.terms.Unit.INTEGER;
import static hotline.line.terms.Unit.METRES;
import static hotline.line.terms.Unit.MINUTE_US;

import hotline.airspace.Cells;
import hotline.airspace.Datum;
import hotline.line.base.ExtentCodec;
import hotline.line.body.Kind;

/**
 * The steps to which the extents of a notice are rounded outward.
 *
 * @param cellLevelMax the finest S2 level, at most 13
 * @param cellsMax the maximum number of cells in one extent
 * @param timeUs the step for times
 * @param heightMm the step for W84 heights
 * @param heightFt the step for standard-pressure heights
 */
public record Granularity(
    int cellLevelMax, int cellsMax, long timeUs, long heightMm, long heightFt) {

  private static final NumericClauseBuilder<Granularity> NUMERIC_FIELDS =
      new NumericClauseBuilder<>(numbers ->
          new Granularity((int) numbers[0], (int) numbers[1], numbers[2], numbers[3], numbers[4]))
          .beginParagraph("granularity", Kind.NOTICE)
          .addNumber("record-cell-level", Granularity::cellLevelMax, INTEGER, 0, Cells.LEVEL_MAX)
          .addNumber(
              "record-cells",
              Granularity::cellsMax,
              INTEGER,
              Cells.COVERING_LEAST,
              ExtentCodec.CELLS_PER_EXTENT_MAX)
          .addNumber("record-times", Granularity::timeUs, DURATION, 1, DAY_US)
          .addNumber("record-heights-w84", Granularity::heightMm, METRES, 1, 10_000_000)
          .addNumber("record-heights-std", Granularity::heightFt, FEET, 1, 50_000);

  public static final Clause<Granularity> CLAUSE =
      NUMERIC_FIELDS.buildClause(
          9, "granularity", new Granularity(10, 32, MINUTE_US, 300_000, 1_000));

  public Granularity {
    NUMERIC_FIELDS.checkBounds(cellLevelMax, cellsMax, timeUs, heightMm, heightFt);
  }

  /** Returns the height step for a datum, in that datum's unit. */
  public long heightStepInDatumUnits(Datum datum) {
    return datum.isInFeet() ? heightFt : heightMm;
  }
}
