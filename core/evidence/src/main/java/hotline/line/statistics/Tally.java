package hotline.line.statistics;

/** The mutable counters from which {@link PartyCounts} are created. */
final class Tally {
  long noticeCount;
  long lateNoticeCount;
  long crossingCount;
  long lateCrossingCount;
  long flightCount;
  long claimedBreachCount;
  long answeredBreachCount;
  long acceptedBreachCount;
  long disputedBreachCount;
  long withdrawnBreachCount;

  PartyCounts toCounts() {
    return new PartyCounts(
        noticeCount,
        lateNoticeCount,
        crossingCount,
        lateCrossingCount,
        flightCount,
        claimedBreachCount,
        answeredBreachCount,
        acceptedBreachCount,
        disputedBreachCount,
        withdrawnBreachCount);
  }
}
