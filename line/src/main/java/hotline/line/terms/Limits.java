package hotline.line.terms;

import static hotline.line.terms.Unit.DAY_US;
import static hotline.line.terms.Unit.DURATION;
import static hotline.line.terms.Unit.HOUR_US;
import static hotline.line.terms.Unit.SECOND_US;
import static hotline.line.terms.Unit.WHOLE;

import hotline.airspace.Cells;
import hotline.line.body.Kind;
import hotline.line.body.NoticeBody;
import hotline.line.commitment.Commitment;

/**
 * The limits on the size of a notice, and on the size and rate of planning enquiries.
 *
 * @param volumesPerNotice the maximum number of exact volumes in a notice
 * @param noticeDurationUs the maximum time from a notice's first start to its last end
 * @param enquiryCells the maximum number of cells in an enquiry
 * @param enquiryDurationUs the maximum time from an enquiry's first start to its last end
 * @param enquiriesPerMinute the maximum number of enquiries that a party answers per minute
 */
public record Limits(
    int volumesPerNotice,
    long noticeDurationUs,
    int enquiryCells,
    long enquiryDurationUs,
    int enquiriesPerMinute) {
  /**
   * The unit of the volume limit. Rules version 1 accepts a limit above what a commitment can hold,
   * but a sheet does not.
   */
  private static final Unit VOLUMES = new Unit("", Long::toString, Limits::volumes);

  private static final Figures<Limits> FIGURES =
      new Figures<>(at -> new Limits((int) at[0], at[1], (int) at[2], at[3], (int) at[4]))
          .part("notice-size", Kind.NOTICE)
          .figure(
              "notice-volumes", Limits::volumesPerNotice, VOLUMES, 1, NoticeBody.Declare.LEAVES_MAX)
          .figure("notice-duration", Limits::noticeDurationUs, DURATION, SECOND_US, 30 * DAY_US)
          .part("enquiry-size")
          .figure("enquiry-cells", Limits::enquiryCells, WHOLE, 1, Cells.COUNT_MAX)
          .figure("enquiry-duration", Limits::enquiryDurationUs, DURATION, SECOND_US, 30 * DAY_US)
          .figure("enquiry-per-minute", Limits::enquiriesPerMinute, WHOLE, 1, 60_000);

  public static final Clause<Limits> CLAUSE =
      FIGURES.clause(14, "limits", new Limits(256, DAY_US, 256, 12 * HOUR_US, 600));

  public Limits {
    FIGURES.check(
        volumesPerNotice, noticeDurationUs, enquiryCells, enquiryDurationUs, enquiriesPerMinute);
  }

  private static long volumes(String text) {
    int volumes = SheetText.whole(text);
    WHOLE.require("notice-volumes", volumes, 1, Commitment.VOLUMES_MAX);
    return volumes;
  }
}
