package hotline.console.search;

import hotline.api.input.PlaceReader;
import hotline.api.view.FlightViews;
import hotline.api.view.MessagingViews;
import hotline.api.view.casefile.CaseViews;
import hotline.api.view.traffic.TrackState;
import hotline.api.view.traffic.TrafficViews;
import hotline.console.message.MessageList;
import hotline.console.message.MessageText;
import hotline.console.notice.FlightFinder;
import hotline.console.notice.NoticePage;
import hotline.console.page.PageContext;
import hotline.console.page.WordQuery;
import hotline.console.present.PlaceName;
import hotline.console.traffic.TrafficText;
import java.math.BigDecimal;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The results of the search page. An item matches if it contains every word of the query, without
 * regard to case and accents. The search reads only what the other pages show to the same visitor.
 */
public record SearchResults(
    String query,
    List<TrafficViews.Track> aircraft,
    List<FlightViews.Conflict> conflicts,
    List<FlightViews.Notice> flights,
    List<MessagingViews.Message> messages,
    List<CaseViews.IncidentLine> incidents,
    List<PlaceReader.Found> places) {
  public static final int RESULTS_MAX = 20;
  private static final int MESSAGES_SEARCHED = 1_000;

  /** Searches for the request's parameter {@code q}. */
  public static SearchResults of(PageContext page) {
    String query = WordQuery.shorten(page.request().queryParameter("q"));
    if (query.isEmpty()) {
      return new SearchResults(
          "", List.of(), List.of(), List.of(), List.of(), List.of(), List.of());
    }
    WordQuery words = WordQuery.of(query);
    return new SearchResults(
        query,
        TrafficText.tracksById(page).values().stream()
            .filter(it ->
                it.state() != TrackState.LOST && words.matches(it.callsign(), it.id(), it.squawk()))
            .limit(RESULTS_MAX)
            .toList(),
        page.view().conflicts().conflicts(true).stream()
            .filter(it -> it.isNamed(query))
            .limit(RESULTS_MAX)
            .toList(),
        page.view().notices().notices(true).stream()
            .sorted(
                Comparator.comparing((FlightViews.Notice it) -> NoticePage.isOver(page, it))
                    .thenComparing(it -> Duration.between(page.now(), it.start()).abs()))
            .filter(new FlightFinder(page, words)::matches)
            .limit(RESULTS_MAX)
            .toList(),
        page.view().messages().messages(MESSAGES_SEARCHED).stream()
            .sorted(Comparator.comparing(MessageList::isReport))
            .filter(it -> matches(page, words, it))
            .limit(RESULTS_MAX)
            .toList(),
        page.view().incidents().allIncidents().stream()
            .filter(it -> words.matches(it.reference(), it.title(), it.by().party()))
            .limit(RESULTS_MAX)
            .toList(),
        page.api().fieldReader().placeReader().search(query, RESULTS_MAX));
  }

  /** Matches a message by the words that its result shows, and by those of its answers. */
  private static boolean matches(
      PageContext page, WordQuery words, MessagingViews.Message message) {
    MessageText text = new MessageText(page, message);
    FlightViews.Place place = message.place();
    return words.matches(
        text.isCallSignal() ? "CALL" : message.kind().name(),
        text.kindName().toPlainText(),
        message.from(),
        text.isLifting() ? text.liftedMessage().kind().name() : text.freeText(),
        place == null || MessageList.isReport(message)
            ? null
            : PlaceName.of(page, place).toPlainText(),
        message.answers().stream()
            .map(answer -> Objects.toString(answer.text(), ""))
            .collect(Collectors.joining(" ")));
  }

  public boolean isEmpty() {
    return aircraft.isEmpty()
        && conflicts.isEmpty()
        && flights.isEmpty()
        && messages.isEmpty()
        && incidents.isEmpty()
        && places.isEmpty();
  }

  /** Returns the address of the watch page, centred on the place. */
  public static String mapUrl(PlaceReader.Found place) {
    return "/?lat=" + degrees(place.latNanodegrees()) + "&lng=" + degrees(place.lngNanodegrees());
  }

  /** Returns the address of the flight form, filled in with a circle around the place. */
  public static String newFlightUrl(PlaceReader.Found place) {
    return "/notices/new?where="
        + URLEncoder.encode("5 NM around " + place.text(), StandardCharsets.UTF_8);
  }

  private static String degrees(long nanodegrees) {
    return BigDecimal.valueOf(nanodegrees, 9).stripTrailingZeros().toPlainString();
  }
}
