package hotline.line.terms;

import static hotline.line.terms.Unit.DAY_US;
import static hotline.line.terms.Unit.DURATION;
import static hotline.line.terms.Unit.MINUTE_US;
import static hotline.line.terms.Unit.SECOND_US;

import hotline.line.body.Kind;

/**
 * The deadlines and intervals in the terms. They are used for alarms and as evidence, but the rules
 * never refuse a statement because of them.
 *
 * @param replyByUs the time allowed for answering a message, from its signing
 * @param acceptByUs the time allowed for an officer to acknowledge an urgent message, from its
 *     arrival
 * @param lineCheckEveryUs the longest time between two line checks
 * @param noticeLeadUs how long before its start a flight must be declared; a later notice is shown
 *     as late
 * @param telemetryEveryUs the interval at which a party reports the position of its nonconforming
 *     or contingent aircraft, or 0 for never
 */
public record Times(
    long replyByUs,
    long acceptByUs,
    long lineCheckEveryUs,
    long noticeLeadUs,
    long telemetryEveryUs) {
  private static final long WEEK_US = 7 * DAY_US;

  private static final NumericClauseBuilder<Times> NUMERIC_FIELDS =
      new NumericClauseBuilder<>(
              numbers -> new Times(numbers[0], numbers[1], numbers[2], numbers[3], numbers[4]))
          .beginParagraph("reply-by", Kind.CONFLICT)
          .addNumber("reply-by", Times::replyByUs, DURATION, SECOND_US, WEEK_US)
          .beginParagraph("accept-by")
          .addNumber("accept-by", Times::acceptByUs, DURATION, SECOND_US, WEEK_US)
          .beginParagraph("line-check")
          .addNumber("line-check-every", Times::lineCheckEveryUs, DURATION, SECOND_US, WEEK_US)
          .beginParagraph("notice-lead", Kind.NOTICE)
          .addNumber("notice-lead", Times::noticeLeadUs, DURATION, 0, WEEK_US)
          .beginParagraph("telemetry", Kind.NOTICE_STATE)
          .addOptionalNumber(
              "telemetry-every", Times::telemetryEveryUs, DURATION, SECOND_US, WEEK_US);

  public static final Clause<Times> CLAUSE =
      NUMERIC_FIELDS.buildClause(
          15, "times", new Times(MINUTE_US, 30 * SECOND_US, 30 * MINUTE_US, 10 * MINUTE_US));

  public Times {
    NUMERIC_FIELDS.checkBounds(
        replyByUs, acceptByUs, lineCheckEveryUs, noticeLeadUs, telemetryEveryUs);
  }

  /**
   * Creates deadlines and intervals without a telemetry interval, so that the positions of
   * deviating aircraft are not reported.
   */
  public Times(long replyByUs, long acceptByUs, long lineCheckEveryUs, long noticeLeadUs) {
    this(replyByUs, acceptByUs, lineCheckEveryUs, noticeLeadUs, 0);
  }
}
