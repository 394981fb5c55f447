package hotline.line.terms;

import static hotline.line.terms.Unit.DAY_US;
import static hotline.line.terms.Unit.DURATION;
import static hotline.line.terms.Unit.HOUR_US;
import static hotline.line.terms.Unit.INTEGER;
import static hotline.line.terms.Unit.SECOND_US;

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
   * Parses and formats the maximum number of volumes per notice. The parser rejects a value larger
   * than {@link Commitment#VOLUMES_MAX}, although rules version 1 accepts such a value in signed
   * terms.
   */
  private static final Unit VOLUME_COUNT_UNIT =
      new Unit("", Long::toString, Limits::parseVolumeLimit);

  private static final NumericClauseBuilder<Limits> NUMERIC_FIELDS =
      new NumericClauseBuilder<>(numbers ->
          new Limits((int) numbers[0], numbers[1], (int) numbers[2], numbers[3], (int) numbers[4]))
          .beginParagraph("notice-size", Kind.NOTICE)
          .addNumber(
              "notice-volumes",
              Limits::volumesPerNotice,
              VOLUME_COUNT_UNIT,
              1,
              NoticeBody.Declare.LEAVES_MAX)
          .addNumber("notice-duration", Limits::noticeDurationUs, DURATION, SECOND_US, 30 * DAY_US)
          .beginParagraph("enquiry-size")
          .addNumber("enquiry-cells", Limits::enquiryCells, INTEGER, 1, Cells.COUNT_MAX)
          .addNumber(
              "enquiry-duration", Limits::enquiryDurationUs, DURATION, SECOND_US, 30 * DAY_US)
          .addNumber("enquiry-per-minute", Limits::enquiriesPerMinute, INTEGER, 1, 60_000);

  public static final Clause<Limits> CLAUSE =
      NUMERIC_FIELDS.buildClause(14, "limits", new Limits(256, DAY_US, 256, 12 * HOUR_US, 600));

  public Limits {
    NUMERIC_FIELDS.checkBounds(
        volumesPerNotice, noticeDurationUs, enquiryCells, enquiryDurationUs, enquiriesPerMinute);
  }

  private static long parseVolumeLimit(String text) {
    int volumes = SheetText.parseInteger(text);
    INTEGER.requireInRange("notice-volumes", volumes, 1, Commitment.VOLUMES_MAX);
    return volumes;
  }
}
