package hotline.console.notice;

import hotline.api.page.Pages;
import hotline.api.view.FlightViews;
import hotline.console.page.PageContext;
import hotline.console.page.WordQuery;
import hotline.console.present.FlightText;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One page of the board of flights, filtered and sorted as the request's parameters specify. The
 * flight that {@code select} names is always listed, even after it has ended, and determines the
 * page.
 *
 * @param first the index of the first row among all flights that match
 * @param total the number of flights that match
 */
public record FlightBoard(PageContext page, List<Row> rows, int first, int total) {
  public static final String PATH = "/flights";
  public static final int ROWS_MAX = 30;

  /** The parameters of the filter, which the forms in the rows send back. */
  public static final List<String> FILTER_FIELDS = List.of("q", "show", "over", "sort");

  /** The flights that the board lists. */
  public enum Scope {
    ALL,
    OURS,
    CONFLICTS
  }

  /** The order of the rows. Rows that are otherwise equal are sorted by their start. */
  public enum Order {
    SOONEST,
    REFERENCE,
    PARTY,
    CATEGORY,
    LEVEL
  }

  /** A flight and its conflicts that have not ended. */
  public record Row(
      FlightText flight, Instant start, List<FlightViews.Conflict> conflicts, boolean isSelected) {
    public FlightViews.Notice notice() {
      return flight.notice();
    }
  }

  public static FlightBoard of(PageContext page) {
    String selected = page.submittedValue("select").replaceFirst("^flight:", "");
    Map<String, List<FlightViews.Conflict>> conflicts = FlightFinder.conflictsByFlight(page);
    FlightFinder finder = new FlightFinder(page, WordQuery.of(page.submittedValue("q")));
    Scope scope = scopeOf(page);
    List<FlightViews.Notice> notices =
        (page.submittedValue("over").equals("yes")
                ? page.view().notices().notices(true).stream()
                : page.upcomingNotices())
            .filter(it -> scope != Scope.OURS || it.own())
            .filter(it -> scope != Scope.CONFLICTS || conflicts.containsKey(it.entity()))
            .filter(finder::matches)
            .collect(Collectors.toCollection(ArrayList::new));
    if (!selected.isEmpty() && notices.stream().noneMatch(it -> it.entity().equals(selected))) {
      page.findNotice(selected).filter(it -> it.entity().equals(selected)).ifPresent(notices::add);
    }
    List<Row> all =
        notices.stream()
            .map(notice -> {
              FlightText flight = FlightText.of(page, notice);
              return new Row(
                  flight,
                  flight.start(),
                  conflicts.getOrDefault(notice.entity(), List.of()),
                  notice.entity().equals(selected));
            })
            .sorted(comparatorFor(orderOf(page)).thenComparing(Row::start))
            .toList();
    String from = page.submittedValue("from");
    int wanted =
        IntStream.range(0, all.size())
            .filter(i -> all.get(i).isSelected())
            .findFirst()
            .orElse(from.matches("[0-9]{1,7}") ? Integer.parseInt(from) : 0);
    int first = Math.max(0, Math.min(wanted, all.size() - 1)) / ROWS_MAX * ROWS_MAX;
    List<Row> rows = all.subList(first, Math.min(all.size(), first + ROWS_MAX));
    return new FlightBoard(page, rows, first, all.size());
  }

  private static Comparator<Row> comparatorFor(Order order) {
    return switch (order) {
      case SOONEST -> Comparator.comparing(Row::start);
      case REFERENCE -> Comparator.comparing(row -> row.flight().name());
      case PARTY -> Comparator.comparing(row -> row.notice().party());
      case CATEGORY -> Comparator.comparing(row -> row.notice().category());
      // Heights are never converted between datums, so each datum is sorted by itself.
      case LEVEL ->
          Comparator.comparing(
              row -> row.notice().band(),
              Comparator.comparing((FlightViews.Band band) -> !band.atStandardPressure())
                  .thenComparingDouble(band -> band.toFeet(band.floor())));
    };
  }

  public static Scope scopeOf(PageContext page) {
    return chosen(Scope.values(), page.submittedValue("show"));
  }

  public static Order orderOf(PageContext page) {
    return chosen(Order.values(), page.submittedValue("sort"));
  }

  private static <T extends Enum<T>> T chosen(T[] choices, String name) {
    return Arrays.stream(choices)
        .filter(each -> each.name().equalsIgnoreCase(name))
        .findFirst()
        .orElse(choices[0]);
  }

  /** Returns the address of the board with the same filter, beginning at another row. */
  public String urlFrom(int row) {
    return url(page::submittedValue) + "from=" + row + (page.isReplay() ? "&at=" + page.now() : "");
  }

  /** Returns the address of the board with the filter that a form has sent back. */
  static String urlAfterAction(Pages.Request form, String entity) {
    return url(form::formField) + "select=flight:" + entity;
  }

  private static String url(UnaryOperator<String> values) {
    StringBuilder url = new StringBuilder(PATH).append('?');
    for (String name : FILTER_FIELDS) {
      String value = WordQuery.shorten(values.apply(name));
      if (!value.isEmpty()) {
        url.append(name).append('=').append(URLEncoder.encode(value, StandardCharsets.UTF_8));
        url.append('&');
      }
    }
    return url.toString();
  }
}
