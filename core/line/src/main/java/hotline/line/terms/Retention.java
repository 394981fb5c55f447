package hotline.line.terms;

import static hotline.line.terms.Unit.DAY_US;
import static hotline.line.terms.Unit.DURATION;

import hotline.line.base.Require;

/**
 * The minimum periods for which nodes retain data. The rules never refuse a statement because of
 * them.
 *
 * @param recordUs the period for each entry of the record
 * @param privateUs the period for data outside the record: exact volumes, the party's own tracks
 *     and evidence files
 */
public record Retention(long recordUs, long privateUs) {
  private static final long RETENTION_MAX_US = 100 * 366 * DAY_US;

  private static final NumericClauseBuilder<Retention> NUMERIC_FIELDS =
      new NumericClauseBuilder<>(numbers -> new Retention(numbers[0], numbers[1]))
          .beginParagraph("retention")
          .addNumber("keep-record", Retention::recordUs, DURATION, DAY_US, RETENTION_MAX_US)
          .addNumber("keep-private", Retention::privateUs, DURATION, DAY_US, RETENTION_MAX_US);

  public static final Clause<Retention> CLAUSE =
      NUMERIC_FIELDS.buildClause(25, "retention", new Retention(3_653 * DAY_US, 366 * DAY_US));

  public Retention {
    NUMERIC_FIELDS.checkBounds(recordUs, privateUs);
    Require.that(privateUs <= recordUs, "clause.error.retention");
  }
}
