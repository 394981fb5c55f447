package hotline.node.service.life;

import hotline.airspace.Extent;
import hotline.airspace.TimeInterval;
import hotline.api.query.CaseworkApi.FlightEvent;
import hotline.api.view.NoticeStatus;
import hotline.flight.FlightDelay;
import hotline.flight.Timing;
import hotline.flight.Tolerances;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeState;
import hotline.line.disclosure.Extents;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.base.BoundedMap;
import hotline.node.base.Micros;
import hotline.node.service.common.FlightHistory;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads from the record when a flight of any party was first reported as flying. The state of the
 * line holds only the latest report. This class is thread-safe.
 */
public final class Activations {
  private static final int CACHED_FLIGHTS_MAX = 10_000;

  /** How far before a flight's start the record is searched for its activation. */
  private static final Duration SEARCHED_BEFORE_START = Duration.ofHours(2);

  /** How long after the start of its first volume a precise flight usually takes off. */
  private static final long DEPARTURE_MARGIN_US = 60_000_000;

  private static final long DEFAULT_MARGIN_US = Tolerances.DEFAULT.margin().takeOffUs();

  /**
   * A flight that is reported as flying within this time of its declaration is taken to have been
   * declared with its real times.
   */
  private static final long DECLARED_IN_AIR_US = 60_000_000;

  /**
   * The reports about a flight.
   *
   * @param declaredUs when its first version was signed, or 0 if that was long before its start
   * @param first the first report that it is flying, or null
   */
  public record Reports(long declaredUs, @Nullable FlightEvent first) {
    /** Returns whether the flight was declared when a route with this start had already begun. */
    public boolean isDeclaredAfter(long startUs) {
      return declaredUs >= startUs + DEPARTURE_MARGIN_US;
    }
  }

  private final FlightHistory history;
  private final Map<EntityId, Reports> reportsByFlight =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(CACHED_FLIGHTS_MAX));
  private final Map<NoticeRef, Boolean> isDelayedByVersion =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(CACHED_FLIGHTS_MAX));

  Activations(FlightHistory history) {
    this.history = history;
  }

  public Reports reportsOf(Notice flight) throws IOException {
    Reports known = reportsByFlight.get(flight.entity());
    if (known != null) {
      return known;
    }
    Instant start = Micros.toInstant(flight.startUs());
    List<FlightEvent> events =
        history.find(
            Set.of(flight.entity().hex()),
            start.minus(SEARCHED_BEFORE_START),
            start.plus(SEARCHED_BEFORE_START));
    var found =
        new Reports(
            events.stream()
                .filter(each -> each.version() == 1 && each.state() == NoticeStatus.ACCEPTED)
                .mapToLong(each -> Micros.fromInstant(each.signed()))
                .findFirst()
                .orElse(0),
            events.stream()
                .filter(
                    it -> it.state() != NoticeStatus.ACCEPTED && it.state() != NoticeStatus.ENDED)
                .findFirst()
                .orElse(null));
    if (found.first != null) {
      reportsByFlight.put(flight.entity(), found);
    }
    return found;
  }

  /** Returns whether a first report at some time would only confirm the flight's declaration. */
  public static boolean isDeclaredInAir(Notice flight, long reportedUs) {
    return flight.version() == 1 && reportedUs - flight.saidUs() <= DECLARED_IN_AIR_US;
  }

  /**
   * Returns the timing that the record shows for a flight. An owner amends a late flight to its
   * real time, so one that is activated late and not amended may have left at any time since its
   * start. The record gives the planned take-off only to within its rounding and a margin.
   */
  public Timing timingOf(Notice flight, Terms terms) throws IOException {
    FlightEvent report = flight.state() == NoticeState.ACCEPTED ? null : reportsOf(flight).first;
    if (report == null) {
      return Timing.DECLARED;
    }
    long reportedUs = Micros.fromInstant(report.signed());
    long latestUs = reportedUs - flight.startUs();
    long marginUs = hasDefaultMargin(flight, terms) ? DEFAULT_MARGIN_US : 0;
    long doubtUs = terms.granularity().timeUs() + Math.max(DEPARTURE_MARGIN_US, marginUs);
    long bufferUs = terms.separation().bufferTimeUs();
    if (latestUs > doubtUs + Math.max(bufferUs, marginUs)) {
      return flight.version() > report.version() || isDeclaredInAir(flight, reportedUs)
          ? Timing.DECLARED
          : new Timing(0, latestUs);
    }
    return latestUs < -bufferUs
            && latestUs >= -FlightDelay.DELAY_MAX_US
            && !isDelayedSince(report, flight)
        ? Timing.ofReport(latestUs - doubtUs, latestUs)
        : Timing.DECLARED;
  }

  /**
   * Returns whether the record shows that a flight has at least the default margin of time.
   * Consecutive extents overlap by twice the margin, except at a stop, and rounding adds less than
   * two of its steps. A flight with a single extent shows no margin.
   */
  private static boolean hasDefaultMargin(Notice flight, Terms terms) {
    List<TimeInterval> times =
        flight.extents().stream()
            .map(Extent::times)
            .sorted(Comparator.comparingLong(TimeInterval::startUs))
            .toList();
    long leastUs =
        Math.max(
            2 * DEFAULT_MARGIN_US,
            2 * (terms.separation().bufferTimeUs() + terms.granularity().timeUs()));
    return IntStream.range(1, times.size())
            .mapToLong(i -> times.get(i - 1).endUs() - times.get(i).startUs())
            .filter(overlapUs -> overlapUs > 0)
            .min()
            .orElse(0)
        >= leastUs;
  }

  /**
   * Returns whether a flight has been amended to a later start since a report. Its owner does that
   * when it learns the real time, so the early report no longer says anything about the flight.
   */
  private boolean isDelayedSince(FlightEvent report, Notice flight) throws IOException {
    Boolean known = isDelayedByVersion.get(flight.versionRef());
    if (known == null) {
      known =
          flight.version() > report.version()
              && history.versionsBefore(flight.versionRef(), flight.index()).stream()
                  .limit(flight.version() - report.version())
                  .anyMatch(
                      each -> new Extents(each.extents()).times().startUs() < flight.startUs());
      isDelayedByVersion.put(flight.versionRef(), known);
    }
    return known;
  }
}
