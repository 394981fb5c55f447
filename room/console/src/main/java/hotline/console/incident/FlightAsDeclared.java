package hotline.console.incident;

import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.console.map.TrackMap;
import hotline.console.page.PageContext;
import hotline.console.present.FlightText;
import java.time.Instant;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A flight as it was declared at the time of an incident. A later amendment does not change it.
 *
 * @param volumes the exact volumes that this node knows and that cover some of the period
 */
record FlightAsDeclared(FlightViews.Notice flight, List<FlightViews.Volume> volumes) {
  private static final int FLIGHTS_MAX = 8;
  private static final int VOLUMES_PER_FLIGHT_MAX = 40;

  /** Flights that the incident does not name are drawn if they come this near to the event. */
  private static final long NEAR_NANODEGREES = 30_000_000;

  private static final double NEAR_FEET = 2_000;

  /**
   * Returns the flights of an incident, followed by others that were declared at its place.
   *
   * @param event the place of the event, with its height if that is known; null if it has no place
   */
  static List<FlightAsDeclared> listFor(
      PageContext page,
      IncidentTimeline timeline,
      TimeAxis axis,
      Instant at,
      SealedTrack.@Nullable Point event) {
    List<FlightViews.Notice> candidates =
        Stream.concat(
                timeline.flights().stream(),
                timeline.otherFlights().stream()
                    .filter(each -> !each.start().isAfter(at) && !each.end().isBefore(at)))
            .toList();
    // Reconstructing the past is costly, so it is done only if a flight has changed since.
    Map<String, FlightViews.Notice> then =
        at.isBefore(page.now()) && candidates.stream().anyMatch(each -> hasChangedSince(each, at))
            ? page.api().viewAsOf(at).notices().notices(false).stream()
                .collect(Collectors.toMap(FlightViews.Notice::entity, each -> each))
            : Map.of();
    return candidates.stream()
        .map(each ->
            during(axis, hasChangedSince(each, at) ? then.getOrDefault(each.entity(), each) : each))
        .filter(each ->
            timeline.flights().stream()
                    .anyMatch(named -> named.entity().equals(each.flight.entity()))
                || (event != null && each.isNear(event)))
        .limit(FLIGHTS_MAX)
        .toList();
  }

  private static boolean hasChangedSince(FlightViews.Notice flight, Instant at) {
    return flight.state() == NoticeStatus.ENDED
        || (flight.version() > 1 && flight.delivery().sent().isAfter(at));
  }

  /** For a broad flight, {@code volumes()} are its blocks, so its private route is never drawn. */
  private static FlightAsDeclared during(TimeAxis axis, FlightViews.Notice flight) {
    return new FlightAsDeclared(
        flight,
        flight.volumes().stream()
            .filter(each -> !each.start().isAfter(axis.to()) && !each.end().isBefore(axis.from()))
            .limit(VOLUMES_PER_FLIGHT_MAX)
            .toList());
  }

  boolean isNear(SealedTrack.Point event) {
    FlightViews.Band band = flight.band();
    Double feet = event.feet();
    if (feet != null
        && band.atStandardPressure()
        && (feet < band.floor() - NEAR_FEET || feet > band.ceiling() + NEAR_FEET)) {
      return false;
    }
    return TrackMap.outlinesOf(flight, volumes).stream()
        .anyMatch(ring -> spans(ring, 0, event) && spans(ring, 1, event));
  }

  /** Returns whether an outline reaches the event's latitude (0) or longitude (1). */
  private static boolean spans(List<Long> ring, int coordinate, SealedTrack.Point event) {
    LongSummaryStatistics range =
        IntStream.range(0, ring.size() / 2)
            .mapToLong(i -> ring.get(2 * i + coordinate))
            .summaryStatistics();
    long value = event.latLng().get(coordinate);
    return range.getMin() <= value + NEAR_NANODEGREES && range.getMax() >= value - NEAR_NANODEGREES;
  }

  TrackMap.Area toArea(PageContext page) {
    return new TrackMap.Area(
        page.text("picture.declared", FlightText.nameOf(flight)).toPlainText(),
        page.partyStyleCode(flight.party()),
        TrackMap.outlinesOf(
            flight,
            volumes.isEmpty() && flight.own()
                ? flight.volumes().stream().limit(VOLUMES_PER_FLIGHT_MAX).toList()
                : volumes));
  }
}
