package hotline.positions;

import hotline.airspace.Position;
import hotline.line.base.EntityId;
import hotline.line.disclosure.PositionBatch;
import hotline.line.disclosure.PositionBatch.Report;
import hotline.line.disclosure.Telemetry;
import hotline.traffic.report.AircraftLimits;
import hotline.traffic.report.Place;
import hotline.traffic.track.Doubt;
import hotline.traffic.track.Track;
import hotline.traffic.track.TrackAssessment;
import hotline.traffic.track.Tracks;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The tracks that one other party has reported. They are never merged with any other track.
 *
 * <p>The two nodes' clocks differ, so a position is dated by its arrival, less its age at signing
 * and less the delay of the link. The delay is estimated by comparing each document's transit time
 * with the shortest of the last minute.
 *
 * <p>The memory is bounded whatever the party sends. This class is thread-safe.
 */
public final class ReportedTracks {
  static final int TRACKS_MAX = 2 * PositionBatch.REPORTS_MAX;

  /** How long a track remains after its last report. This also limits a document's transit time. */
  private static final long RETAINED_US = 60_000_000;

  /** A shortest transit time up to this value is a delay. Any other is a difference of clocks. */
  private static final long LINK_DELAY_MAX_US = 3_000_000;

  /** The number of batches that are accepted in one interval, which allows for uneven delays. */
  private static final int BATCHES_PER_INTERVAL_MAX = 3;

  private static final int TRANSITS_MAX = 256;
  private static final long SAME_POSITION_US = 1_000_000;
  private static final String ID_INFIX = "/flight:";

  /**
   * A position has jumped if it is further from the last than these errors and any motion explain.
   */
  private static final double JUMP_MIN_M = 3 * 1852;

  private static final double JUMP_MIN_FT = 1_000;
  private static final double CLIMB_MAX_FPS = 300;
  private static final int DESCENT_MIN_FPM = 200;

  /**
   * The maximum age of a position that shows that the sender still sees the aircraft. After losing
   * an aircraft, a sender repeats its last position for some time.
   */
  private static final long FRESH_US = 5_000_000;

  /** What became of a batch or of a single position. */
  public enum Result {
    ACCEPTED,
    /** It is not newer than one already received, or its time is far from this node's. */
    STALE,
    TOO_FREQUENT
  }

  /**
   * The times of one document, in µs since 1970 UTC.
   *
   * @param signedUs when it was signed, by the sender's clock
   * @param arrivedUs when it arrived, by this node's clock
   * @param trafficUs when it arrived, by the clock of this node's tracks
   */
  public record Arrival(long signedUs, long arrivedUs, long trafficUs) {
    long clockOffsetUs() {
      return arrivedUs - trafficUs;
    }

    long transitUs() {
      return arrivedUs - signedUs;
    }
  }

  /** The latest batch that was accepted. */
  public record LastBatch(Arrival arrival, PositionBatch.Status status) {}

  private record Received(
      Report report, long placeUs, long arrivedUs, long doubtedUntilUs, long descendedUs) {
    boolean wasFresh() {
      return arrivedUs - placeUs <= FRESH_US;
    }

    /** Returns the time of the aircraft's latest descent, taking the next report into account. */
    long descentAfter(Report next, long nextUs) {
      return next.climbFpm().orElse(0) <= -DESCENT_MIN_FPM || climbFt(next) < 0
          ? nextUs
          : descendedUs;
    }

    private int climbFt(Report next) {
      return report.pressureFt().flatMap(from -> next.pressureFt().map(to -> to - from)).orElse(0);
    }

    /** Returns until when a track is doubtful once the given report follows this one. */
    long doubtAfter(Report next, long nextUs) {
      double seconds = (nextUs - placeUs) / 1e6;
      boolean hasJumped =
          Math.abs(climbFt(next)) > JUMP_MIN_FT + CLIMB_MAX_FPS * seconds
              || report.position().distanceMm(next.position()) / 1e3
                  > JUMP_MIN_M + AircraftLimits.FASTEST_MPS * seconds;
      return hasJumped ? nextUs + RETAINED_US : doubtedUntilUs;
    }
  }

  private final String party;
  private final Map<EntityId, Received> receivedByFlight = new LinkedHashMap<>();
  private final Set<EntityId> withdrawn = new HashSet<>();
  private final Deque<Arrival> recentArrivals = new ArrayDeque<>();
  private @Nullable LastBatch lastBatch;
  private Set<EntityId> flightsInLastBatch = Set.of();
  private long intervalStartUs;
  private int batchesInInterval;

  public ReportedTracks(String party) {
    this.party = party;
  }

  /** Returns the id of a reported track. No track of a feed can have such an id. */
  public static String trackId(String party, EntityId flight) {
    return party + ID_INFIX + flight.hex();
  }

  /** Returns the flight of a reported track. */
  public static EntityId flightOf(String trackId) {
    return new EntityId(HexFormat.of().parseHex(trackId.substring(trackId.indexOf(':') + 1)));
  }

  /** Returns whether an id is that of a reported track. */
  public static boolean isReported(String trackId) {
    return trackId.contains(ID_INFIX);
  }

  /**
   * Adds the positions of a batch whose signature has been verified.
   *
   * @param isSendersFlight tests whether a flight is a live flight of this party; the positions of
   *     all others are skipped
   */
  public synchronized Result add(
      PositionBatch batch, Arrival arrival, long intervalUs, Predicate<EntityId> isSendersFlight) {

    if (Math.abs(arrival.transitUs()) > RETAINED_US
        || (lastBatch != null && arrival.signedUs() <= lastBatch.arrival().signedUs())) {
      return Result.STALE;
    }
    if (Math.abs(arrival.arrivedUs() - intervalStartUs) >= intervalUs) {
      intervalStartUs = arrival.arrivedUs();
      batchesInInterval = 0;
    }
    if (batchesInInterval >= BATCHES_PER_INTERVAL_MAX) {
      return Result.TOO_FREQUENT;
    }
    batchesInInterval++;
    lastBatch = new LastBatch(arrival, batch.status());
    if (batch.status() == PositionBatch.Status.COMPLETE) {
      // All flights of the previous batch are marked as withdrawn. Adding a flight's position from
      // this batch removes its mark.
      withdrawn.addAll(flightsInLastBatch);
    }
    flightsInLastBatch =
        batch.reports().stream().map(Report::flight).collect(Collectors.toUnmodifiableSet());
    long signedUs = signingTimeOnTrafficClock(arrival);
    batch.reports().stream()
        .filter(each -> isSendersFlight.test(each.flight()))
        .forEach(each -> put(each, signedUs, arrival));
    withdrawn.retainAll(receivedByFlight.keySet());
    return Result.ACCEPTED;
  }

  /** Adds the verified position of one of the party's deviating flights. */
  public synchronized Result add(Telemetry telemetry, Arrival arrival) {

    long ageMs = Math.max(0, (arrival.signedUs() - telemetry.atUs()) / 1_000);
    if (Math.abs(arrival.transitUs()) > RETAINED_US || ageMs > PositionBatch.AGE_MAX_MS) {
      return Result.STALE;
    }
    Report report =
        new Report(
            telemetry.notice().entity(),
            (int) ageMs,
            PositionSelector.rounded(
                telemetry.position().latNanodegrees(), PositionBatch.COORDINATE_UNIT_NANODEGREES),
            PositionSelector.rounded(
                telemetry.position().lngNanodegrees(), PositionBatch.COORDINATE_UNIT_NANODEGREES),
            telemetry.pressureFt(),
            Optional.empty(),
            telemetry.trackMillidegrees().map(each -> PositionSelector.rounded(each, 100) % 3_600),
            telemetry.speedMilliknots().map(each -> PositionSelector.rounded(each, 1_000)),
            Optional.empty());
    long signedUs = signingTimeOnTrafficClock(arrival);
    Received known = receivedByFlight.get(report.flight());
    // A batch also has the vertical rate, so telemetry does not replace its recent position.
    boolean isInBatches =
        known != null
            && known.report().climbFpm().isPresent()
            && arrival.trafficUs() - known.placeUs() < Tracks.HELD_US;
    if (!isInBatches) {
      put(report, signedUs, arrival);
    }
    return Result.ACCEPTED;
  }

  private long signingTimeOnTrafficClock(Arrival arrival) {
    // Transit times from before a step of this node's clock cannot be compared with later ones.
    recentArrivals.removeIf(each ->
        arrival.trafficUs() - each.trafficUs() > RETAINED_US
            || Math.abs(arrival.clockOffsetUs() - each.clockOffsetUs()) >= SAME_POSITION_US);
    if (recentArrivals.size() >= TRANSITS_MAX) {
      recentArrivals.removeFirst();
    }
    recentArrivals.addLast(arrival);
    long shortestUs = recentArrivals.stream().mapToLong(Arrival::transitUs).min().orElseThrow();
    long clockDifferenceUs = shortestUs >= 0 && shortestUs <= LINK_DELAY_MAX_US ? 0 : shortestUs;
    return arrival.trafficUs() - (arrival.transitUs() - clockDifferenceUs);
  }

  private void put(Report report, long signedUs, Arrival arrival) {
    long placeUs = signedUs - report.ageMs() * 1_000L;
    Received known = receivedByFlight.remove(report.flight());
    withdrawn.remove(report.flight());
    // A slow feed's position is sent repeatedly, and must not look like an aircraft that stands.
    boolean isNew =
        known == null
            || placeUs
                > known.placeUs()
                    + (report.position().equals(known.report().position()) ? SAME_POSITION_US : 0);
    receivedByFlight.put(
        report.flight(),
        known == null || isNew
            ? new Received(
                report,
                placeUs,
                arrival.trafficUs(),
                known == null ? 0 : known.doubtAfter(report, placeUs),
                known == null ? 0 : known.descentAfter(report, placeUs))
            : new Received(
                known.report(),
                known.placeUs(),
                arrival.trafficUs(),
                known.doubtedUntilUs(),
                known.descendedUs()));
    if (receivedByFlight.size() > TRACKS_MAX) {
      receivedByFlight.remove(receivedByFlight.keySet().iterator().next());
    }
  }

  /** Returns the track of each flight that has been reported within the last minute. */
  public synchronized Map<EntityId, Track> tracksAt(long trafficUs) {

    receivedByFlight.values().removeIf(each -> trafficUs - each.arrivedUs() > RETAINED_US);
    Map<EntityId, Track> tracks = new TreeMap<>();
    receivedByFlight.forEach((flight, each) -> tracks.put(flight, toTrack(each, trafficUs)));
    return tracks;
  }

  private Track toTrack(Received received, long nowUs) {
    Report report = received.report();
    Position position = report.position();
    return new Track(
        trackId(party, report.flight()),
        null,
        null,
        party,
        nowUs - received.placeUs() > Tracks.HELD_US ? Track.State.COASTING : Track.State.LIVE,
        received.arrivedUs(),
        new Place(position.latNanodegrees(), position.lngNanodegrees()),
        Math.min(received.placeUs(), nowUs),
        report.pressureFt().orElse(null),
        report.geometricFt().orElse(null),
        null,
        report.speedKnots().map(each -> each * 1_000).orElse(null),
        report.trackDecidegrees().map(each -> each * 100).orElse(null),
        report.climbFpm().orElse(null),
        false,
        0,
        0,
        TrackAssessment.of(nowUs < received.doubtedUntilUs() ? Doubt.JUMP : null));
  }

  /**
   * Returns whether a track has left the batches as a landed aircraft does. It was descending in
   * its last minute, the sender still saw it, and the batch that omitted it was complete.
   */
  public synchronized boolean hasLeftAfterDescent(String trackId) {
    EntityId flight = flightOf(trackId);
    Received last = receivedByFlight.get(flight);
    return last != null
        && withdrawn.contains(flight)
        && last.wasFresh()
        && last.placeUs() - last.descendedUs() <= RETAINED_US;
  }

  /**
   * Returns the flights that a complete batch has omitted in the last minute, because the sender no
   * longer saw them. The sender may later report that its feed had failed.
   */
  public synchronized Set<EntityId> flightsThatFadedOut() {
    return withdrawn.stream()
        .filter(each ->
            Optional.ofNullable(receivedByFlight.get(each))
                .filter(last -> !last.wasFresh())
                .isPresent())
        .collect(Collectors.toSet());
  }

  public synchronized Optional<LastBatch> lastBatch() {
    return Optional.ofNullable(lastBatch);
  }

  public synchronized Set<EntityId> flightsInLastBatch() {
    return flightsInLastBatch;
  }

  /** Forgets everything that the party has reported. */
  public synchronized void clear() {
    receivedByFlight.clear();
    withdrawn.clear();
    recentArrivals.clear();
    lastBatch = null;
    flightsInLastBatch = Set.of();
  }
}
