package hotline.line.terms;

import static hotline.line.terms.Unit.DAY_US;
import static hotline.line.terms.Unit.DURATION;

import hotline.line.base.Require;

/**
 * The minimum retention periods. Nodes observe them, but the rules refuse nothing because of them.
 *
 * @param recordUs the period for each entry of the record
 * @param privateUs the period for data outside the record: exact volumes, the party's own tracks
 *     and sealed files
 */
public record Retention(long recordUs, long privateUs) {
  private static final long MAX_US = 100 * 366 * DAY_US;

  private static final Figures<Retention> FIGURES =
      new Figures<>(at -> new Retention(at[0], at[1]))
          .part("retention")
          .figure("keep-record", Retention::recordUs, DURATION, DAY_US, MAX_US)
          .figure("keep-private", Retention::privateUs, DURATION, DAY_US, MAX_US);

  public static final Clause<Retention> CLAUSE =
      FIGURES.clause(25, "retention", new Retention(3_653 * DAY_US, 366 * DAY_US));

  public Retention {
    FIGURES.check(recordUs, privateUs);
    Require.that(privateUs <= recordUs, "clause.error.retention");
  }
}
