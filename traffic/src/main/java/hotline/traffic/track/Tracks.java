package hotline.traffic.track;

import hotline.traffic.report.TargetReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Fuses the reports of all feeds into one track per aircraft.
 *
 * <ul>
 *   <li>Reports with the same transponder address belong to one aircraft, regardless of their feed.
 *       A track number stands for the address last reported with it, until the number is released
 *       or has been silent until its track is lost. If two numbers of one feed share an address but
 *       are too far apart to be one aircraft, they are tracked separately.
 *   <li>The position follows one feed, and switches only to a feed that is {@link
 *       TrackEstimator#FEED_TAKEOVER_DELAY_US} newer, so that small disagreements between receivers
 *       do not make the aircraft jump.
 *   <li>An unreachable position or height is discarded until three consecutive reports confirm the
 *       jump. An impossible height is always discarded, as is an exactly repeated position of a
 *       moving aircraft.
 *   <li>At most {@link #LIMIT} tracks are retained. When the table is full, the tracks that have
 *       been silent longest are evicted and counted. Live tracks are never evicted; the new track
 *       is refused instead.
 * </ul>
 *
 * <p>This class is not thread-safe.
 */
public final class Tracks {
  /** The maximum number of tracks. It exceeds the traffic over a continent. */
  public static final int LIMIT = 120_000;

  /** How long heights, speed, track and vertical rate remain valid after they were reported. */
  public static final long HELD_US = 15_000_000;

  /** How long an aircraft must be silent to count as lost, unless its feed has other limits. */
  public static final long LOST_US = 60_000_000;

  /**
   * One eviction removes at most the table's capacity divided by this number. Tracks are evicted in
   * bulk because finding the silent ones is expensive.
   */
  private static final int EVICTION_DIVISOR = 10;

  private static final long EVICTION_RETRY_US = 1_000_000;

  /**
   * Placeholder addresses that trackers send, which no aircraft has (ICAO Annex 10 vol. III,
   * chapter 9).
   */
  private static final Set<String> PLACEHOLDER_ADDRESSES = Set.of("000000", "ffffff");

  private final int maxTracks;
  private final Function<String, SilenceLimits> limitsOfFeed;
  private final Map<String, TrackEstimator> estimatorsById = new LinkedHashMap<>();
  private final LinkedHashMap<TrackNumberKey, TrackNumberAssignment> assignments =
      new LinkedHashMap<>();

  /** The latest use of a track number. */
  private static final class TrackNumberAssignment {
    /** The transponder's address; null if there was none. */
    private final @Nullable String address;

    /** The ID of the track to which the number's reports were assigned. */
    private final String id;

    private long timeUs;

    private TrackNumberAssignment(@Nullable String address, String id) {
      this.address = address;
      this.id = id;
    }

    private boolean matches(@Nullable String other, String track) {
      return id.equals(track) && Objects.equals(address, other);
    }
  }

  /** A track number, qualified by the feed and the tracker that assigned it. */
  record TrackNumberKey(String feed, int tracker, int number) {}

  /** The first tracker seen on each feed. The IDs of its tracks omit the tracker's code. */
  private final Map<String, Integer> firstTrackerByFeed = new HashMap<>();

  private long lastFailedEvictionUs = Long.MIN_VALUE / 2;
  private long evictedTrackCount;
  private long refusedReportCount;
  private long unidentifiedReportCount;

  /** Creates an empty table for up to {@link #LIMIT} tracks. */
  public Tracks() {
    this(LIMIT);
  }

  /** Creates an empty table for up to {@code maxTracks} tracks. */
  Tracks(int maxTracks) {
    this(maxTracks, Map.of());
  }

  /**
   * Creates an empty table in which each track has the limits of the feed that supplies its
   * position. A feed that is not in the map has {@link SilenceLimits#DEFAULT}.
   */
  public Tracks(Map<String, SilenceLimits> limitsByFeed) {
    this(LIMIT, Map.copyOf(limitsByFeed));
  }

  private Tracks(int maxTracks, Map<String, SilenceLimits> limitsByFeed) {
    this.maxTracks = maxTracks;
    limitsOfFeed = feed -> limitsByFeed.getOrDefault(feed, SilenceLimits.DEFAULT);
  }

  /** Applies a report from the given feed. */
  public void hear(String feed, TargetReport report) {
    if (report.endsTrack() && report.trackNumber() != null) {
      releaseTrackNumber(new TrackNumberKey(feed, report.tracker(), report.trackNumber()));
      return;
    }
    String id = resolveTrackId(feed, report);
    if (id == null) {
      unidentifiedReportCount++;
      return;
    }
    TrackEstimator known = estimatorsById.get(id);
    if (known == null) {
      if (estimatorsById.size() >= maxTracks && !tryEvictSilentTracks(report.timeUs())) {
        refusedReportCount++;
        return;
      }
      known = new TrackEstimator(id);
      estimatorsById.put(id, known);
    }
    known.update(feed, limitsOfFeed.apply(feed), report);
  }

  /**
   * Releases a track number. An aircraft with an address is unaffected, because another source may
   * still see it.
   */
  private void releaseTrackNumber(TrackNumberKey number) {
    assignments.remove(number);
    TrackEstimator unnamed = estimatorsById.get(idWithoutAddress(number));
    if (unnamed != null) {
      unnamed.markEnded();
    }
  }

  /** Returns the ID of a track without an address: {@code feed/77} or {@code feed/SAC-SIC-77}. */
  private String idWithoutAddress(TrackNumberKey trackNumber) {
    int tracker = trackNumber.tracker();
    boolean first = firstTrackerByFeed.computeIfAbsent(trackNumber.feed(), _ -> tracker) == tracker;
    return trackNumber.feed()
        + "/"
        + (first ? "" : (tracker >> 8) + "-" + (tracker & 0xff) + "-")
        + trackNumber.number();
  }

  private @Nullable String resolveTrackId(String feed, TargetReport report) {
    Integer number = report.trackNumber();
    if (number == null) {
      return report.aircraft();
    }
    TrackNumberKey trackNumber = new TrackNumberKey(feed, report.tracker(), number);
    TrackNumberAssignment before = assignments.get(trackNumber);
    if (before == null || report.timeUs() - before.timeUs > limitsOfFeed.apply(feed).lostUs()) {
      // Trackers reuse their numbers, so remove the aircraft that had this one before.
      estimatorsById.remove(idWithoutAddress(trackNumber));
      before = null;
    }
    String address = report.aircraft();
    if (address == null || PLACEHOLDER_ADDRESSES.contains(address)) {
      address = before == null ? null : before.address;
    }
    TrackEstimator known = address == null ? null : estimatorsById.get(address);
    String id =
        address == null || (known != null && known.isDifferentAircraft(trackNumber, report))
            ? idWithoutAddress(trackNumber)
            : address;
    if (before == null || !before.matches(address, id)) {
      if (before != null && !before.id.equals(id) && !before.id.equals(before.address)) {
        // The aircraft had a separate track until now. Remove it, or it would appear as a second
        // aircraft.
        estimatorsById.remove(before.id);
      }
      before = new TrackNumberAssignment(address, id);
      assignments.put(trackNumber, before);
      if (assignments.size() > maxTracks) {
        assignments.pollFirstEntry();
      }
    }
    before.timeUs = report.timeUs();
    return id;
  }

  /**
   * Tries to make room. After a failure it waits a second before trying again, which limits the
   * cost of a flood of fake aircraft.
   */
  private boolean tryEvictSilentTracks(long nowUs) {
    if (Math.abs(nowUs - lastFailedEvictionUs) < EVICTION_RETRY_US) {
      return false;
    }
    boolean made = evictSilentTracks(nowUs);
    lastFailedEvictionUs = made ? Long.MIN_VALUE / 2 : nowUs;
    return made;
  }

  /**
   * Evicts the tracks that have been silent longest, up to a tenth of the limit. Returns false if
   * all tracks are live.
   */
  private boolean evictSilentTracks(long nowUs) {
    List<Map.Entry<String, TrackEstimator>> silent =
        estimatorsById.entrySet().stream()
            .filter(each -> each.getValue().state(nowUs) != Track.State.LIVE)
            .sorted(Comparator.comparingLong(each -> each.getValue().lastSeenTimeUs()))
            .limit(Math.max(1, maxTracks / EVICTION_DIVISOR))
            .toList();
    silent.forEach(each -> estimatorsById.remove(each.getKey()));
    evictedTrackCount += silent.size();
    return !silent.isEmpty();
  }

  /** Returns all tracks as of the given time, in the order in which they were first reported. */
  public List<Track> at(long nowUs) {
    List<Track> all = new ArrayList<>(estimatorsById.size());
    estimatorsById.values().forEach(each -> all.add(each.toTrack(nowUs)));
    return all;
  }

  /** Returns what the old timestamps of a feed mean, as far as other feeds have shown it. */
  public FeedTiming timingOf(String feed, long nowUs) {
    return FeedTiming.UNKNOWN;
  }

  /** Returns the number of silent tracks that were evicted. */
  public long forgotten() {
    return evictedTrackCount;
  }

  /** Returns the number of reports of new aircraft that were refused because the table was full. */
  public long refused() {
    return refusedReportCount;
  }

  /** Returns the number of reports that did not identify an aircraft. */
  public long nameless() {
    return unidentifiedReportCount;
  }
}
