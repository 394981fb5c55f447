package hotline.node.feed;

import hotline.text.Sentence;
import hotline.traffic.report.AircraftLimits;
import hotline.traffic.report.Reason;
import hotline.traffic.report.TargetReport;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A bounded queue of one feed's reports, with counts. Its own thread fills it, the watch empties
 * it, views read it; thread-safe, and nobody waits for anybody.
 */
public final class FeedQueue {
  /** More reports that nobody has taken: the oldest are dropped. */
  public static final int CAPACITY = 131_072;

  /** A report's own time is taken when it is that near to when it came; else when it came. */
  private static final long LATE_US = 10_000_000;

  private static final long EARLY_US = 1_000_000;
  private static final int RATE_S = 10;

  /** Why something is not used, beside the reasons of the decoders. */
  enum Unused implements Reason {
    /** A report with neither address nor track number. */
    NO_IDENTITY,
    /** A frame about the receiver itself. */
    RECEIVER_STATUS,
    /** Counted in bytes, not records. */
    SKIPPED_BYTES;

    @Override
    public boolean isFault() {
      return this != RECEIVER_STATUS;
    }
  }

  /** This many skipped bytes weigh as one record. */
  private static final int FRAME_BYTES = 23;

  /** The queue holds steady times, so a step of the clock does not affect it. */
  private final LongSupplier steadyUs;

  private final LongSupplier offsetUs;

  /** All below are guarded by this. */
  private ArrayDeque<TargetReport> waiting = new ArrayDeque<>();

  private final Map<String, Long> rejects = new TreeMap<>();
  private final long[] perSecond = new long[RATE_S];
  private final RefusedShare share = new RefusedShare();
  private long second;
  private long reports;
  private long dropped;
  private long offClock;
  private long lastUs = -1;
  private long placeUs = -1;
  private long heightUs = -1;

  /** {@code nowUs}: the time of the traffic, µs since 1970 UTC. */
  public FeedQueue(LongSupplier nowUs) {
    this(nowUs, () -> 0);
  }

  /** Creates a queue for the two times of a {@link TrafficClock}. */
  FeedQueue(LongSupplier steadyUs, LongSupplier offsetUs) {
    this.steadyUs = steadyUs;
    this.offsetUs = offsetUs;
  }

  /**
   * The counts since the start.
   *
   * @param lastUs of when the newest report is, −1 if none came
   * @param perSecond reports a second over the last ten
   * @param dropped reports that nobody took in time
   * @param offClock reports whose own time was none that could be: they count as of when they came
   */
  record Counts(
      long reports,
      long lastUs,
      long perSecond,
      Map<String, Long> rejects,
      long dropped,
      long offClock) {}

  /** Returns the traffic time, in which reports enter and leave the queue. */
  long nowUs() {
    return steadyUs() + offsetUs.getAsLong();
  }

  long steadyUs() {
    return steadyUs.getAsLong();
  }

  /** Takes a report: a wrong clock at the other end makes nothing old or new. */
  public void take(TargetReport report) {
    long now = steadyUs();
    long timeUs = report.timeUs() - offsetUs.getAsLong();
    boolean off = timeUs < now - LATE_US || timeUs > now + EARLY_US;
    take(at(report, off ? now : timeUs), now, off);
  }

  /** Takes a report whose age was counted from when it came: it is as old as it says. */
  void takeAged(TargetReport report) {
    long now = steadyUs();
    take(at(report, Math.clamp(report.timeUs() - offsetUs.getAsLong(), 0, now)), now, false);
  }

  private static TargetReport at(TargetReport report, long timeUs) {
    return report.timeUs() == timeUs ? report : report.at(timeUs);
  }

  private synchronized void take(TargetReport report, long now, boolean off) {
    if (report.aircraft() == null && report.trackNumber() == null) {
      reject(Unused.NO_IDENTITY);
      return;
    }
    if (waiting.size() == CAPACITY) {
      waiting.removeFirst();
      dropped++;
    }
    waiting.addLast(report);
    if (report.endsTrack()) {
      return; // its decoder has counted it
    }
    AircraftLimits.excess(report).ifPresentOrElse(this::reject, () -> share.count(1, now));
    reports++;
    offClock += off ? 1 : 0;
    lastUs = Math.max(lastUs, Math.min(report.timeUs(), now));
    placeUs = report.place() == null ? placeUs : lastUs;
    heightUs = isHeight(report.pressureFt()) || isHeight(report.geometricFt()) ? lastUs : heightUs;
    roll(now);
    perSecond[(int) Math.floorMod(second, (long) RATE_S)]++;
  }

  /** Forgets the seconds that are over. */
  private void roll(long now) {
    long at = Math.floorDiv(now, 1_000_000L);
    for (long each = Math.max(second + 1, at - RATE_S + 1); each <= at; each++) {
      perSecond[(int) Math.floorMod(each, (long) RATE_S)] = 0;
    }
    second = Math.max(second, at);
  }

  /** Counts a record that is not used. */
  void reject(Reason reason) {
    reject(reason, 1);
  }

  /** The same with its place in a file. */
  synchronized void reject(Reason reason, Sentence where) {
    reject(reason);
    share.example(where);
  }

  /** Counts a decoder's unused records. */
  void reject(Map<? extends Reason, Long> counts) {
    counts.forEach(this::reject);
  }

  synchronized void reject(Reason reason, long count) {
    if (count == 0) {
      return;
    }
    rejects.merge(reason.name(), count, Long::sum);
    long records = reason == Unused.SKIPPED_BYTES ? Math.ceilDiv(count, FRAME_BYTES) : count;
    share.count(records, steadyUs());
    if (reason.isFault()) {
      share.refuse(reason.name(), records);
    }
  }

  private static boolean isHeight(@Nullable Integer feet) {
    return feet != null && AircraftLimits.isHeight(feet);
  }

  /** Until when places and heights have both come; −1 if never. Alerts need both. */
  synchronized long comparableUs() {
    return Math.min(placeUs, heightUs);
  }

  /** Says so if too many of the recent records were refused. */
  synchronized @Nullable Sentence trouble() {
    return share.trouble();
  }

  /** The reports since the last call, oldest first. */
  List<TargetReport> drain() {
    ArrayDeque<TargetReport> taken;
    synchronized (this) {
      taken = waiting;
      waiting = new ArrayDeque<>();
    }
    long offset = offsetUs.getAsLong();
    return taken.stream().map(report -> at(report, report.timeUs() + offset)).toList();
  }

  synchronized Counts counts() {
    roll(Math.max(steadyUs(), 0));
    long sum = 0;
    for (long each : perSecond) {
      sum += each;
    }
    return new Counts(
        reports, lastUs, (sum + RATE_S / 2) / RATE_S, Map.copyOf(rejects), dropped, offClock);
  }
}
