package hotline.console.incident;

import hotline.api.query.CaseworkApi.FlightEvent;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.console.incident.IncidentTimeline.Basis;
import hotline.console.incident.IncidentTimeline.Row;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.present.FlightText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The rows of flights on a timeline: what their parties declared, and what their plans said. */
final class FlightRows {
  private FlightRows() {}

  /** Returns the rows of the flights, with all statements that arrived in the period. */
  static List<Row> of(
      PageContext page, List<FlightViews.Notice> flights, Instant from, Instant to) {
    Map<String, List<FlightEvent>> events =
        page
            .api()
            .casework()
            .flightEvents(
                flights.stream().map(FlightViews.Notice::entity).collect(Collectors.toSet()),
                from,
                to)
            .stream()
            .filter(event -> !page.isReplay() || !event.signed().isAfter(page.now()))
            .collect(Collectors.groupingBy(FlightEvent::entity));
    return flights.stream()
        .flatMap(flight ->
            rowsOf(page, flight, events.getOrDefault(flight.entity(), List.of())).stream())
        .toList();
  }

  private static List<Row> rowsOf(
      PageContext page, FlightViews.Notice notice, List<FlightEvent> events) {
    FlightText flight = FlightText.of(page, notice);
    String url = page.noticeUrl(notice.entity());
    List<Row> rows = new ArrayList<>();
    for (FlightEvent event : events) {
      Html name = describe(page, flight.name(), event);
      rows.add(
          new Row(Basis.DECLARED, event.signed(), event.signed(), notice.party(), url, name, ""));
    }
    // Another party's times are rounded outward, so they are only limits.
    Html plan =
        page.text(
            notice.own() ? "timeline.plan" : "timeline.plan.earliest",
            flight.name(),
            flight.levels());
    boolean hadEnded =
        events.stream()
            .anyMatch(event ->
                event.state() == NoticeStatus.ENDED && event.signed().isBefore(flight.start()));
    String remark =
        hadEnded
            ? page.text("timeline.plan.ended").toPlainText()
            : notice.version() > 1
                ? page.text("timeline.plan.version", notice.version()).toPlainText()
                : "";
    rows.add(
        new Row(
            Basis.PLANNED,
            flight.start(),
            notice.delivery().sent(),
            notice.party(),
            url,
            plan,
            remark));
    return rows;
  }

  private static Html describe(PageContext page, String name, FlightEvent event) {
    return switch (event.state()) {
      case ACCEPTED ->
          event.version() == 1
              ? page.text("timeline.flight.declared", name)
              : page.text("timeline.flight.amended", name, event.version());
      case ACTIVATED -> page.text("timeline.flight.activated", name);
      case ENDED -> page.text("timeline.flight.ended", name);
      case NONCONFORMING, CONTINGENT ->
          page.text("timeline.flight.reported", name, page.word("notice.state", event.state()));
    };
  }
}
