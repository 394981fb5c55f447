package hotline.console.incident;

import hotline.api.view.FlightViews;
import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.EvidenceViews.RecordedAircraft;
import hotline.api.view.casefile.EvidenceViews.RecordedTraffic;
import hotline.console.map.TrackMap;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.present.FlightText;
import hotline.console.present.LevelText;
import hotline.text.BadInput;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The recorded aircraft from which an officer chooses the tracks to attach to an incident.
 *
 * @param error why the tracks cannot be listed; null if they can
 */
public record TrackChoice(RecordedTraffic traffic, List<Row> rows, @Nullable Html error) {
  /** The first rows are the likeliest, and a pass has two aircraft. */
  public static final int PRESELECTED_ROWS = 2;

  /**
   * An aircraft.
   *
   * @param flight this party's flight with the aircraft's call sign; null if there is none
   */
  public record Row(String id, SealedTrack track, FlightViews.@Nullable Notice flight) {}

  /** Lists the aircraft at the time and place that the page's address or its form names. */
  public static TrackChoice of(PageContext page, CaseViews.Incident incident) {
    var none = new RecordedTraffic(incident.from(), incident.to(), List.of(), 0);
    try {
      RecordedTraffic traffic =
          page.api()
              .casework()
              .recordedTraffic(
                  incident.reference(),
                  page.submittedValue("from"),
                  page.submittedValue("position"))
              .orElse(none);
      List<FlightViews.Notice> flights = ownFlightsDuring(page, traffic.from(), traffic.to());
      List<Row> rows = new ArrayList<>();
      for (RecordedAircraft each : traffic.aircraft()) {
        page.api()
            .casework()
            .readTrack(each.csv().getBytes(StandardCharsets.UTF_8), true)
            .flatMap(reading -> SealedTrack.of(each.id(), reading))
            .ifPresent(track ->
                rows.add(
                    new Row(
                        each.id(),
                        track,
                        flights.stream()
                            .filter(flight -> track.callSign().equalsIgnoreCase(flight.label()))
                            .findFirst()
                            .orElse(null))));
      }
      return new TrackChoice(traffic, rows, null);
    } catch (BadInput e) {
      return new TrackChoice(none, List.of(), page.localise(e.sentence()));
    } catch (UncheckedIOException e) {
      return new TrackChoice(none, List.of(), page.text("own-tracks.disk"));
    }
  }

  private static List<FlightViews.Notice> ownFlightsDuring(
      PageContext page, Instant from, Instant to) {
    return page.view().notices().notices(true).stream()
        .filter(each -> each.own() && !each.start().isAfter(to) && !each.end().isBefore(from))
        .toList();
  }

  /**
   * Says what tracks of a period reveal. Every broad flight of the period is named, because its
   * aircraft may have been recorded without its call sign.
   */
  public static Html describeDisclosure(PageContext page, Instant from, Instant to) {
    String broad =
        ownFlightsDuring(page, from, to).stream()
            .filter(each -> each.broad() != null)
            .map(FlightText::nameOf)
            .collect(Collectors.joining(", "));
    Html general = page.text("own-tracks.reveal");
    return broad.isEmpty()
        ? general
        : Html.concat(
            page.text("own-tracks.broad", Format.isolateWrappableValue(broad)),
            Html.text(" "),
            general);
  }

  public TrackMap map(PageContext page) {
    return new TrackMap(
        rows.stream()
            .map(each ->
                IncidentPicture.toLine(
                    page, each.id(), page.line().party(), List.of(), each.track()))
            .toList(),
        List.of(),
        rows.stream()
            .flatMap(each ->
                Stream.of(each.track().points().getFirst(), each.track().points().getLast()))
            .flatMap(each -> each.latLng().stream())
            .toList(),
        List.of());
  }

  /** Formats the lowest and the highest level of a track, or returns a dash if it has no height. */
  public static String levelsOf(SealedTrack track) {
    DoubleSummaryStatistics feet =
        track.points().stream()
            .flatMap(each -> Stream.ofNullable(each.feet()))
            .mapToDouble(each -> each)
            .summaryStatistics();
    return feet.getCount() == 0
        ? "–"
        : Stream.of(feet.getMin(), feet.getMax())
            .map(each -> String.valueOf(LevelText.nearestLevel(each)))
            .distinct()
            .collect(Collectors.joining("–"));
  }
}
