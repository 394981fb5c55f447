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
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Fuses the reports of all feeds into one track per aircraft.
 *
 * <ul>
 *   <li>The state of an aircraft is kept separately for each source. A track number stands for the
 *       address last reported with it, until the number is released or has been silent until its
 *       track is lost.
 *   <li>Sources that report one address at one place form one track. So do sources without a common
 *       address whose tracks have matched since one of them appeared. One address at two places
 *       forms two tracks.
 *   <li>The position and the velocity follow one source, preferably a timely and trusted one, so
 *       that small disagreements between receivers do not make the aircraft jump. The {@link
 *       TrackAssessment} of a track has the states of sources that differ, and any {@link Doubt}.
 *   <li>An unreachable position or height is discarded until further reports confirm the jump. An
 *       impossible height is always discarded, as is an exactly repeated position of a moving
 *       aircraft.
 *   <li>A lost track remains until {@link #expire} removes it.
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

  /** How long a lost track is retained. It outlasts every doubt about the aircraft. */
  static final long LOST_RETENTION_US = 600_000_000;

  private static final long EXPIRY_INTERVAL_US = 10_000_000;

  /**
   * One eviction removes at most the table's capacity divided by this number. Tracks are evicted in
   * bulk because finding the silent ones is expensive.
   */
  private static final int EVICTION_DIVISOR = 10;

  /** Limits the memory: the mean number of sources and places for each track of a full table. */
  private static final int SOURCE_TRACKS_PER_TRACK = 2;

  private static final long EVICTION_RETRY_US = 1_000_000;

  /**
   * Placeholder addresses that trackers send, which no aircraft has (ICAO Annex 10 vol. III,
   * chapter 9).
   */
  private static final Set<String> PLACEHOLDER_ADDRESSES = Set.of("000000", "ffffff");

  private final int maxTracks;
  private Map<String, SilenceLimits> limitsByFeed;

  /** The restored evidence of the sources that have not reported yet, by address. */
  private final Map<String, List<DoubtEvidence>> restored = new HashMap<>();

  private final Map<String, Target> targetsByKey = new LinkedHashMap<>();
  private final FeedTimings timings = new FeedTimings();
  private final LinkedHashMap<TrackNumberKey, TrackNumberAssignment> assignments =
      new LinkedHashMap<>();

  /** The latest use of a track number. */
  private static final class TrackNumberAssignment {
    /** The ID that the number's track has as long as no address is reported with it. */
    private final String numberedId;

    private @Nullable String address;
    private long timeUs;

    private TrackNumberAssignment(String numberedId) {
      this.numberedId = numberedId;
    }

    private String key() {
      return Objects.requireNonNullElse(address, numberedId);
    }
  }

  /** A track number, qualified by the feed and the tracker that assigned it. */
  private record TrackNumberKey(String feed, int tracker, int number) {}

  /** The first tracker seen on each feed. The IDs of its tracks omit the tracker's code. */
  private final Map<String, Integer> firstTrackerByFeed = new HashMap<>();

  // Tracks without a common address are compared only if these fields show that it is necessary.
  private @Nullable SourceTrack firstTrack;
  private boolean hasSeveralSources;
  private boolean hasTargetWithoutIcaoAddress;

  private int sourceTrackCount;
  private long lastFailedEvictionUs = Long.MIN_VALUE / 2;
  private long lastExpiryUs = Long.MIN_VALUE / 2;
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
    this.limitsByFeed = limitsByFeed;
  }

  private SilenceLimits limitsOf(String feed) {
    return limitsByFeed.getOrDefault(feed, SilenceLimits.DEFAULT);
  }

  /** Replaces the limits of the feeds, for the existing tracks too. */
  public void setLimits(Map<String, SilenceLimits> next) {
    limitsByFeed = Map.copyOf(next);
    targetsByKey
        .values()
        .forEach(target -> target.ownTracks().forEach(each -> each.limits = limitsOf(each.feed)));
  }

  /** Removes the aircraft that only the given feed has reported. */
  public void forget(String feed) {
    targetsByKey.values().stream()
        .filter(target -> target.ownTracks().stream().allMatch(each -> each.feed.equals(feed)))
        .toList()
        .forEach(target -> remove(target.key));
  }

  /**
   * Removes the aircraft that have been lost, and have sent nothing, for ten minutes, and their
   * track numbers. Restored evidence is removed once it is too old to be restored. This method may
   * be called in every update, because it searches only every ten seconds.
   *
   * @param retainedIds the tracks that the caller still needs, however old they are
   */
  public void expire(long nowUs, Set<String> retainedIds) {
    if (Math.abs(nowUs - lastExpiryUs) >= EXPIRY_INTERVAL_US) {
      lastExpiryUs = nowUs;
      targetsByKey.values().stream()
          .filter(each -> each.root().hasExpired(nowUs, retainedIds))
          .toList()
          .forEach(each -> remove(each.key));
      assignments
          .entrySet()
          .removeIf(each ->
              hasLapsed(each.getKey(), each.getValue(), nowUs)
                  && !targetsByKey.containsKey(each.getValue().key()));
      restored
          .values()
          .forEach(
              all -> all.removeIf(each -> nowUs - each.seenUs() >= Contacts.LOST_RETENTION_US));
      restored.values().removeIf(List::isEmpty);
    }
  }

  /**
   * Returns the evidence against the given addresses, and the restored evidence that is still
   * unused.
   *
   * @param clockOffsetUs what must be added to the times of the reports to obtain UTC
   */
  public List<DoubtEvidence> evidenceAgainst(Set<String> addresses, long clockOffsetUs) {
    return Stream.concat(
            addresses.stream()
                .flatMap(each -> Stream.ofNullable(targetsByKey.get(each)))
                .flatMap(each -> each.ownTracks().stream())
                .filter(each -> each.doubts.ownDoubt() != null)
                .map(each -> each.doubts.toEvidence(each, clockOffsetUs)),
            restored.values().stream().flatMap(List::stream))
        .toList();
  }

  /** Holds earlier evidence against a source as soon as that source reports the aircraft. */
  public void restore(DoubtEvidence evidence) {
    restored.computeIfAbsent(evidence.address(), _ -> new ArrayList<>()).add(evidence);
  }

  private void applyRestoredEvidence(SourceTrack track, long timeUs) {
    List<DoubtEvidence> all = restored.getOrDefault(track.key, List.of());
    for (DoubtEvidence each : List.copyOf(all)) {
      if (each.feed().equals(track.feed) && each.sensor() == track.sensor) {
        track.doubts.restore(each, timeUs);
        all.remove(each);
      }
    }
  }

  /** Applies a report from the given feed. */
  public void hear(String feed, TargetReport report) {
    Integer number = report.trackNumber();
    TrackNumberKey trackNumber =
        number == null ? null : new TrackNumberKey(feed, report.tracker(), number);
    if (trackNumber != null && report.endsTrack()) {
      releaseTrackNumber(trackNumber);
      return;
    }
    TrackNumberAssignment assignment = trackNumber == null ? null : assign(trackNumber, report);
    String key = assignment == null ? report.aircraft() : assignment.key();
    if (key == null) {
      unidentifiedReportCount++;
      return;
    }
    boolean mayGrow =
        sourceTrackCount < SOURCE_TRACKS_PER_TRACK * maxTracks
            || tryEvictSilentTracks(report.timeUs());
    Target target = targetsByKey.get(key);
    if (target == null) {
      if (targetsByKey.size() >= maxTracks && !tryEvictSilentTracks(report.timeUs())) {
        refusedReportCount++;
        return;
      }
      target = new Target(key);
      targetsByKey.put(key, target);
      hasTargetWithoutIcaoAddress |= !target.hasIcaoAddress();
    }
    String numberedId = assignment == null ? null : assignment.numberedId;
    sourceTrackCount -= target.size();
    if (!target.hear(feed, limitsOf(feed), report, numberedId, mayGrow)) {
      refusedReportCount++;
    }
    sourceTrackCount += target.size();
    if (numberedId != null && !numberedId.equals(key) && remove(numberedId)) {
      // The aircraft had a track without an address, which would now be a second aircraft.
      target.formerKey = numberedId;
      target.formerKeyUs = report.timeUs();
    }
    noteSource(target.ownTracks().getLast());
    applyRestoredEvidence(target.ownTracks().getLast(), report.timeUs());
    if (report.place() != null && target.hasOneSource()) {
      // Fusing now, while the state is in the processor's cache, is much cheaper than later.
      new Fusion(report.timeUs(), timings).fuseOneSource(target);
    }
  }

  private void noteSource(SourceTrack track) {
    if (firstTrack == null) {
      firstTrack = track;
    }
    hasSeveralSources = hasSeveralSources || !firstTrack.hasSameSource(track);
  }

  private boolean remove(String key) {
    Target removed = targetsByKey.remove(key);
    if (removed != null) {
      removed.discard();
      sourceTrackCount -= removed.size();
    }
    return removed != null;
  }

  /**
   * Releases a track number. An aircraft with an address is unaffected, because another source may
   * still see it.
   */
  private void releaseTrackNumber(TrackNumberKey number) {
    releaseId(assignments.remove(number));
    Target unnamed = targetsByKey.get(idWithoutAddress(number));
    if (unnamed != null) {
      unnamed.markEnded();
    }
  }

  private void releaseId(@Nullable TrackNumberAssignment ended) {
    if (ended != null && ended.address != null) {
      Target target = targetsByKey.get(ended.address);
      if (target != null) {
        target.root().releaseId(ended.numberedId);
      }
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

  private boolean hasLapsed(TrackNumberKey number, TrackNumberAssignment assignment, long nowUs) {
    return nowUs - assignment.timeUs > limitsOf(number.feed()).lostUs();
  }

  /** Returns the assignment of a track number, after updating it from a report. */
  private TrackNumberAssignment assign(TrackNumberKey trackNumber, TargetReport report) {
    TrackNumberAssignment assignment = assignments.get(trackNumber);
    if (assignment == null || hasLapsed(trackNumber, assignment, report.timeUs())) {
      // Trackers reuse their numbers, so remove the aircraft that had this one before.
      assignment = new TrackNumberAssignment(idWithoutAddress(trackNumber));
      remove(assignment.numberedId);
      releaseId(assignments.put(trackNumber, assignment));
      if (assignments.size() > maxTracks) {
        releaseId(assignments.pollFirstEntry().getValue());
      }
    }
    if (report.aircraft() != null && !PLACEHOLDER_ADDRESSES.contains(report.aircraft())) {
      if (!report.aircraft().equals(assignment.address)) {
        releaseId(assignment);
      }
      assignment.address = report.aircraft();
    }
    assignment.timeUs = report.timeUs();
    return assignment;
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
    List<Target> silent =
        targetsByKey.values().stream()
            .filter(each -> !each.isLive(nowUs))
            .sorted(Comparator.comparingLong(Target::lastSeenUs))
            .limit(Math.max(1, maxTracks / EVICTION_DIVISOR))
            .toList();
    silent.forEach(each -> remove(each.key));
    evictedTrackCount += silent.size();
    return !silent.isEmpty();
  }

  /**
   * Returns all tracks as of the given time, in the order in which they were first reported. This
   * method also compares the sources, so it should be called every few seconds at least.
   */
  public List<Track> at(long nowUs) {
    Fusion fusion = new Fusion(nowUs, timings);
    Map<Target, List<Track>> tracksOfHosts = new HashMap<>();
    if (hasTargetWithoutIcaoAddress) {
      TargetMerger.merge(targetsByKey.values(), nowUs, timings, hasSeveralSources);
      // A host comes first, because it may release a guest that then needs a track of its own.
      for (Target each : targetsByKey.values()) {
        if (!each.guests.isEmpty()) {
          fusion.addTracks(each, tracksOfHosts.computeIfAbsent(each, _ -> new ArrayList<>(1)));
        }
      }
    }
    List<Track> all = new ArrayList<>(targetsByKey.size());
    for (Target each : targetsByKey.values()) {
      List<Track> fused = tracksOfHosts.isEmpty() ? null : tracksOfHosts.get(each);
      if (fused != null) {
        all.addAll(fused);
      } else if (each.host == null) {
        fusion.addTracks(each, all);
      }
    }
    trim(all, each -> each.state() == Track.State.LOST);
    refusedReportCount += trim(all, each -> !targetsByKey.containsKey(each.id()));
    CommonPoints.mark(all);
    return all;
  }

  /**
   * Removes tracks of the given kind while the list exceeds the limit, and returns their number.
   */
  private int trim(List<Track> all, Predicate<Track> isDispensable) {
    int excess = all.size() - maxTracks;
    if (excess <= 0) {
      return 0;
    }
    Set<Track> removed =
        all.stream().filter(isDispensable).limit(excess).collect(Collectors.toSet());
    all.removeAll(removed);
    return removed.size();
  }

  /** Returns what the old timestamps of a feed mean, as far as other feeds have shown it. */
  public FeedTiming timingOf(String feed, long nowUs) {
    return timings.timingOf(feed, nowUs);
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
