package hotline.node.service.notice;

import hotline.airspace.TimeInterval;
import hotline.api.query.CaseworkApi.FlightEvent;
import hotline.api.view.NoticeStatus;
import hotline.flight.FlightDelay;
import hotline.flight.Timing;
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
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads from the record when a flight of any party was first reported as flying. The state of the
 * line holds only the latest report. This class is thread-safe.
 */
final class Activations {
  private static final int CACHED_FLIGHTS_MAX = 10_000;

  /** How far before a flight's start the record is searched for its activation. */
  private static final Duration SEARCHED_BEFORE_START = Duration.ofHours(2);

  /** How long after the start of its first volume a flight usually takes off. */
  static final long DEPARTURE_MARGIN_US = 60_000_000;

  /**
   * The reports about a flight.
   *
   * @param declaredUs when its first version was signed, or 0 if that was long before its start
   * @param first the first report that it is flying, or null
   */
  record Reports(long declaredUs, @Nullable FlightEvent first) {}

  private final FlightHistory history;
  private final Map<EntityId, Reports> reportsByFlight =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(CACHED_FLIGHTS_MAX));
  private final Map<NoticeRef, Boolean> isDelayedByVersion =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(CACHED_FLIGHTS_MAX));
  private final Map<NoticeRef, Long> widenedUsByVersion =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(CACHED_FLIGHTS_MAX));

  Activations(FlightHistory history) {
    this.history = history;
  }

  Reports reportsOf(Notice flight) throws IOException {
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

  /**
   * Returns the timing that the record shows for another party's flight, if its activation was its
   * take-off. The record gives its planned take-off only to within its rounding and a margin.
   */
  Timing timingOf(Notice flight, Terms terms) throws IOException {
    if (flight.state() == NoticeState.ACCEPTED) {
      return Timing.DECLARED;
    }
    Reports reports = reportsOf(flight);
    FlightEvent report = reports.first;
    long doubtUs = terms.granularity().timeUs() + DEPARTURE_MARGIN_US;
    // A flight that is declared in the air has no take-off in the record.
    if (report == null || reports.declaredUs >= flight.startUs() + doubtUs) {
      return Timing.DECLARED;
    }
    long latestUs = Micros.fromInstant(report.signed()) - flight.startUs();
    if (latestUs > doubtUs) {
      latestUs = Math.max(0, latestUs - widenedSinceUs(report, flight, terms));
    }
    long earliestUs = latestUs - doubtUs;
    long bufferUs = terms.separation().bufferTimeUs();
    boolean isOffItsTime =
        Math.abs(latestUs) <= FlightDelay.DELAY_MAX_US
            && (earliestUs > bufferUs || (latestUs < -bufferUs && !isDelayedSince(report, flight)));
    return isOffItsTime ? Timing.ofReport(earliestUs, latestUs) : Timing.DECLARED;
  }

  /**
   * Returns how much earlier a flight begins because of the amendments since a report that were not
   * shifts. A change in flight can widen the margin of time, which does not make the aircraft late.
   */
  private long widenedSinceUs(FlightEvent report, Notice flight, Terms terms) throws IOException {
    if (flight.version() <= report.version()) {
      return 0;
    }
    Long known = widenedUsByVersion.get(flight.versionRef());
    if (known == null) {
      long sumUs = 0;
      TimeInterval later = new Extents(flight.extents()).times();
      for (TimeInterval earlier :
          history.versionsBefore(flight.versionRef(), flight.index()).stream()
              .limit(flight.version() - report.version())
              .map(each -> new Extents(each.extents()).times())
              .toList()) {
        long startUs = earlier.startUs() - later.startUs();
        long endUs = earlier.endUs() - later.endUs();
        if (startUs > 0 && Math.abs(startUs - endUs) > terms.granularity().timeUs()) {
          sumUs += startUs;
        }
        later = earlier;
      }
      known = sumUs;
      widenedUsByVersion.put(flight.versionRef(), known);
    }
    return known;
  }

  /**
   * Returns whether a flight has been amended to a later start since a report, as one in the air
   * is.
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
