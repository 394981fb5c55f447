package hotline.node.watch.feed;

import hotline.text.Sentence;
import hotline.traffic.report.AircraftLimits;
import hotline.traffic.report.Reason;
import hotline.traffic.report.TargetReport;
import hotline.traffic.track.Tracks;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A bounded queue of one feed's reports, with statistics. The feed's thread fills it, the traffic
 * thread drains it, and views read its counters.
 *
 * <p>This class is thread-safe, and never waits for space or for reports.
 */
public final class FeedQueue {
  /**
   * The maximum number of queued aircraft reports. When the queue is full, the oldest report is
   * dropped.
   */
  public static final int QUEUED_REPORTS_MAX = 131_072;

  /**
   * How far a report's timestamp may lag behind its arrival before the arrival time is used
   * instead.
   */
  static final long MAX_TIMESTAMP_LAG_US = 10_000_000;

  private static final long MAX_TIMESTAMP_LEAD_US = 1_000_000;
  private static final int RATE_WINDOW_S = 10;

  /**
   * The reasons for which a feed discards input, other than the reasons that the format decoders
   * define.
   */
  enum DiscardReason implements Reason {
    /** The aircraft report has neither a transponder address nor a track number. */
    NO_IDENTITY,
    /** The frame reports the status of the receiver itself, and not an aircraft. */
    RECEIVER_STATUS,
    /**
     * The decoder skipped bytes in the input stream. This reason is counted in bytes rather than in
     * records.
     */
    SKIPPED_BYTES;

    @Override
    public boolean isFault() {
      return this != RECEIVER_STATUS;
    }
  }

  /**
   * The number of skipped input bytes that count as one rejected record when the feed's rejection
   * rate is computed.
   */
  private static final int SKIPPED_BYTES_PER_REJECTED_RECORD = 23;

  /**
   * Supplies the monotonic time in microseconds. The queue stores monotonic times, so it is not
   * affected when the node's clock is set forward or back.
   */
  private final LongSupplier monotonicUs;

  private final LongSupplier trafficClockOffsetUs;

  /** When a piece of a recording arrives, on the recording's clock and on the monotonic one. */
  private record Arrival(long recordedUs, long monotonicUs) {}

  /** The arrival of the piece that is being decoded; null if input is dated by the clock. */
  private volatile @Nullable Arrival playedArrival;

  /**
   * The aircraft reports that are waiting to be processed. This field and all following fields are
   * guarded by this object's lock.
   */
  private ArrayDeque<TargetReport> queuedReports = new ArrayDeque<>();

  /** The same reports for the backstop, which drains them by itself; null if there is none. */
  private @Nullable ArrayDeque<TargetReport> backstopReports;

  private final Map<String, Long> rejectCountsByReason = new TreeMap<>();
  private final long[] reportCountsPerSecond = new long[RATE_WINDOW_S];
  private final RejectionRate rejectionRate = new RejectionRate();
  private final DroppedAircraft droppedAircraft;
  private final FeedDelay delay = new FeedDelay();
  private long currentWindowSecond;
  private long reportCount;
  private long droppedReportCount;
  private long implausibleTimestampCount;
  private long lastReportUs = -1;
  private long lastPositionUs = -1;
  private long lastHeightUs = -1;

  /**
   * Creates an empty queue.
   *
   * @param nowUs supplies the time by which aircraft reports are dated, in µs since 1970 UTC
   */
  public FeedQueue(LongSupplier nowUs) {
    this(nowUs, () -> 0, Tracks.LOST_US);
  }

  /**
   * Creates a queue that uses the monotonic time and the offset of a {@link TrafficClock}.
   *
   * @param lostUs the silence after which an aircraft of this feed is lost
   */
  FeedQueue(LongSupplier monotonicUs, LongSupplier trafficClockOffsetUs, long lostUs) {
    droppedAircraft = new DroppedAircraft(lostUs);
    this.monotonicUs = monotonicUs;
    this.trafficClockOffsetUs = trafficClockOffsetUs;
  }

  /**
   * The statistics since the queue was created.
   *
   * @param lastReportUs the time of the newest report, or −1 if there has been none
   * @param reportsPerSecond the reports per second, averaged over ten seconds
   * @param dropped the number of reports dropped because the queue was full
   * @param implausibleTimestamps the number of reports whose implausible timestamp was replaced by
   *     the arrival time
   */
  record Statistics(
      long reports,
      long lastReportUs,
      long reportsPerSecond,
      Map<String, Long> rejects,
      long dropped,
      long implausibleTimestamps) {}

  /**
   * Returns the current time on the {@link TrafficClock}, in µs since 1970 UTC. Reports are dated
   * by this clock when they enter the queue, and by the monotonic time when they leave it.
   */
  long nowUs() {
    return arrivalUs() + sourceOffsetUs();
  }

  /**
   * Dates the following input by a recording's own clock. The decoders then see the times of the
   * recording, however fast or unevenly it is played.
   */
  void setPlayedArrival(long recordedUs, long dueMonotonicUs) {
    playedArrival = new Arrival(recordedUs, dueMonotonicUs);
  }

  private long arrivalUs() {
    Arrival played = playedArrival;
    return played == null ? monotonicUs() : played.monotonicUs();
  }

  private long sourceOffsetUs() {
    Arrival played = playedArrival;
    return played == null
        ? trafficClockOffsetUs.getAsLong()
        : played.recordedUs() - played.monotonicUs();
  }

  long monotonicUs() {
    return monotonicUs.getAsLong();
  }

  /**
   * Adds a report of a live feed. An implausible timestamp is replaced by the arrival time, so a
   * wrong clock at the source does no harm. The report may be late instead, so it retains the age
   * of its timestamp as its possible delay.
   */
  public void add(TargetReport report) {
    addWithoutDelay(withPossibleDelay(report, nowUs() - report.timeUs()));
  }

  /** Notes in a report that its source's timestamp has the given age, if that may be a delay. */
  static TargetReport withPossibleDelay(TargetReport report, long ageUs) {
    return ageUs > MAX_TIMESTAMP_LAG_US && ageUs <= FeedDelay.DELAY_MAX_US
        ? report.withQuality(report.quality().withDelayUs(ageUs))
        : report;
  }

  /** Works like {@link #add}, for a recording, which is never late. */
  void addWithoutDelay(TargetReport report) {
    long nowMonotonicUs = arrivalUs();
    long timeUs = report.timeUs() - sourceOffsetUs();
    boolean isTimestampImplausible =
        timeUs < nowMonotonicUs - MAX_TIMESTAMP_LAG_US
            || timeUs > nowMonotonicUs + MAX_TIMESTAMP_LEAD_US;
    add(
        withTime(report, isTimestampImplausible ? nowMonotonicUs : timeUs),
        nowMonotonicUs,
        isTimestampImplausible);
  }

  /**
   * Adds an aircraft report whose time was computed from its arrival time and the age that the
   * source gave for it. That time does not depend on the source's clock, so it is not checked for
   * plausibility.
   */
  void addWithTrustedTime(TargetReport report) {
    long nowMonotonicUs = arrivalUs();
    add(
        withTime(report, Math.clamp(report.timeUs() - sourceOffsetUs(), 0, nowMonotonicUs)),
        nowMonotonicUs,
        false);
  }

  private static TargetReport withTime(TargetReport report, long timeUs) {
    return report.timeUs() == timeUs ? report : report.at(timeUs);
  }

  private synchronized void add(
      TargetReport report, long nowMonotonicUs, boolean isTimestampImplausible) {
    if (report.aircraft() == null && report.trackNumber() == null) {
      countRejected(DiscardReason.NO_IDENTITY);
      noteDropped(DiscardReason.NO_IDENTITY, "");
      return;
    }
    if (queuedReports.size() == QUEUED_REPORTS_MAX) {
      queuedReports.removeFirst();
      droppedReportCount++;
    }
    queuedReports.addLast(report);
    if (backstopReports != null) {
      if (backstopReports.size() == QUEUED_REPORTS_MAX) {
        backstopReports.removeFirst();
      }
      backstopReports.addLast(report);
    }
    if (report.endsTrack()) {
      return; // The decoder has already counted this report.
    }
    AircraftLimits.excess(report)
        .ifPresentOrElse(this::countRejected, () -> rejectionRate.countRecords(1, nowMonotonicUs));
    droppedAircraft.noteAccepted(report);
    reportCount++;
    delay.observe(report.quality().delayUs());
    implausibleTimestampCount += isTimestampImplausible ? 1 : 0;
    lastReportUs = Math.max(lastReportUs, Math.min(report.timeUs(), nowMonotonicUs));
    lastPositionUs = report.place() == null ? lastPositionUs : lastReportUs;
    lastHeightUs =
        isPlausibleHeight(report.pressureFt()) || isPlausibleHeight(report.geometricFt())
            ? lastReportUs
            : lastHeightUs;
    advanceRateWindow(nowMonotonicUs);
    reportCountsPerSecond[(int) Math.floorMod(currentWindowSecond, (long) RATE_WINDOW_S)]++;
  }

  /**
   * Moves the window over which the report rate is measured up to the present, and resets the
   * counters of the seconds that have left it.
   */
  private void advanceRateWindow(long nowMonotonicUs) {
    long currentSecond = Math.floorDiv(nowMonotonicUs, 1_000_000L);
    for (long each = Math.max(currentWindowSecond + 1, currentSecond - RATE_WINDOW_S + 1);
        each <= currentSecond;
        each++) {
      reportCountsPerSecond[(int) Math.floorMod(each, (long) RATE_WINDOW_S)] = 0;
    }
    currentWindowSecond = Math.max(currentWindowSecond, currentSecond);
  }

  /** Counts one input record of the feed as discarded for the given reason. */
  void countRejected(Reason reason) {
    countRejected(reason, 1);
  }

  /**
   * Counts one input record as discarded, and notes where it is in the recording file so that a
   * warning can point to it.
   */
  synchronized void countRejected(Reason reason, Sentence location) {
    countRejected(reason);
    rejectionRate.noteRejectedLocation(location);
  }

  /** Counts the records that a decoder discarded. */
  void countRejected(Map<? extends Reason, Long> counts) {
    counts.forEach(this::countRejected);
  }

  synchronized void countRejected(Reason reason, long count) {
    if (count == 0) {
      return;
    }
    rejectCountsByReason.merge(reason.name(), count, Long::sum);
    long records =
        reason == DiscardReason.SKIPPED_BYTES
            ? Math.ceilDiv(count, SKIPPED_BYTES_PER_REJECTED_RECORD)
            : count;
    rejectionRate.countRecords(records, monotonicUs());
    if (reason.isFault()) {
      rejectionRate.countRejectedRecords(reason.name(), records);
    }
  }

  /**
   * Notes to which aircraft a discarded record belonged. The record must also be counted.
   *
   * @param aircraft as the record names it; empty if it cannot be read
   */
  synchronized void noteDropped(Reason reason, String aircraft) {
    if (reason.isFault()) {
      droppedAircraft.noteRejected(reason, aircraft, monotonicUs());
    }
  }

  synchronized List<DroppedAircraft.Drop> droppedAircraft() {
    return droppedAircraft.list(monotonicUs());
  }

  private static boolean isPlausibleHeight(@Nullable Integer feet) {
    return feet != null && AircraftLimits.isHeight(feet);
  }

  /**
   * Returns the latest time up to which the feed has delivered both positions and heights, or −1 if
   * it has not delivered both. Traffic alerts need both.
   */
  synchronized long lastPositionAndHeightUs() {
    return Math.min(lastPositionUs, lastHeightUs);
  }

  /**
   * Returns a warning if the feed has recently rejected too much of its input, and null otherwise.
   */
  synchronized @Nullable Sentence rejectionWarning() {
    return rejectionRate.warningIfRateTooHigh();
  }

  /** Returns how old the reports are on arrival, or 0 if they are timely. */
  synchronized long delayUs() {
    return delay.delayUs();
  }

  /** Removes and returns all queued reports, oldest first. */
  List<TargetReport> drain() {
    ArrayDeque<TargetReport> drained;
    synchronized (this) {
      drained = queuedReports;
      queuedReports = new ArrayDeque<>();
    }
    return List.copyOf(drained);
  }

  /**
   * Removes and returns the backstop's copies of the reports. The first call starts the copying.
   */
  synchronized Collection<TargetReport> drainForBackstop() {
    Collection<TargetReport> drained = backstopReports == null ? List.of() : backstopReports;
    backstopReports = new ArrayDeque<>(drained.size());
    return drained;
  }

  synchronized Statistics statistics() {
    advanceRateWindow(Math.max(monotonicUs(), 0));
    long sum = 0;
    for (long each : reportCountsPerSecond) {
      sum += each;
    }
    return new Statistics(
        reportCount,
        lastReportUs,
        (sum + RATE_WINDOW_S / 2) / RATE_WINDOW_S,
        Map.copyOf(rejectCountsByReason),
        droppedReportCount,
        implausibleTimestampCount);
  }
}
