package hotline.console.search;

import hotline.api.input.PlaceReader;
import hotline.api.view.FlightViews;
import hotline.api.view.MessagingViews;
import hotline.api.view.casefile.CaseViews;
import hotline.console.page.PageContext;
import java.math.BigDecimal;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The results of the search page. An item matches if it contains every word of the query, without
 * regard to case and accents. The search reads only what the other pages show to the same visitor.
 */
public record SearchResults(
    String query,
    List<FlightViews.Notice> flights,
    List<MessagingViews.Message> messages,
    List<CaseViews.IncidentLine> incidents,
    List<PlaceReader.Found> places) {
  public static final int QUERY_LENGTH_MAX = 100;
  public static final int RESULTS_MAX = 20;
  private static final int MESSAGES_SEARCHED = 1_000;
  private static final Pattern ACCENTS = Pattern.compile("\\p{M}");

  /** Searches for the request's parameter {@code q}. */
  public static SearchResults of(PageContext page) {
    String typed = page.request().queryParameter("q").strip();
    String query = typed.substring(0, Math.min(typed.length(), QUERY_LENGTH_MAX));
    if (query.isEmpty()) {
      return new SearchResults("", List.of(), List.of(), List.of(), List.of());
    }
    List<String> words = List.of(fold(query).split("\\s+", -1));
    return new SearchResults(
        query,
        page.view().notices().notices(true).stream()
            .filter(it -> matches(words, it.reference(), it.label(), it.party(), it.category()))
            .sorted(
                Comparator.comparing((FlightViews.Notice it) -> it.end().isBefore(page.now()))
                    .thenComparing(it -> Duration.between(page.now(), it.start()).abs()))
            .limit(RESULTS_MAX)
            .toList(),
        page.view().messages().messages(MESSAGES_SEARCHED).stream()
            .filter(it -> matches(words, kindOf(it), it.from(), it.text(), placeOf(it)))
            .limit(RESULTS_MAX)
            .toList(),
        page.view().incidents().allIncidents().stream()
            .filter(it -> matches(words, it.reference(), it.title(), it.by().party()))
            .limit(RESULTS_MAX)
            .toList(),
        page.api().fieldReader().placeReader().search(query, RESULTS_MAX));
  }

  private static String kindOf(MessagingViews.Message message) {
    return message.understood().isCallSignal() ? "CALL" : message.kind().name();
  }

  private static String placeOf(MessagingViews.Message message) {
    FlightViews.Place place = message.place();
    return place == null ? "" : place.text().toString();
  }

  private static boolean matches(List<String> words, @Nullable String... texts) {
    String all =
        fold(Arrays.stream(texts).filter(Objects::nonNull).collect(Collectors.joining(" ")));
    return words.stream().allMatch(all::contains);
  }

  private static String fold(String text) {
    String decomposed = Normalizer.normalize(text.toUpperCase(Locale.ROOT), Normalizer.Form.NFD);
    return ACCENTS.matcher(decomposed).replaceAll("");
  }

  public boolean isEmpty() {
    return flights.isEmpty() && messages.isEmpty() && incidents.isEmpty() && places.isEmpty();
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
