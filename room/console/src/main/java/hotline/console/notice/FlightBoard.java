package hotline.console.notice;

import hotline.api.page.Pages;
import hotline.api.view.FlightViews;
import hotline.api.view.KeepOutViews.AffectedFlight;
import hotline.console.page.PageContext;
import hotline.console.page.WordQuery;
import hotline.console.present.FlightText;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The rows of the day board, filtered and sorted as the request's parameters specify. The flight
 * that {@code select} names is always listed, even after it has ended, and determines the page.
 *
 * @param own this party's flights
 * @param others the other parties' flights
 * @param conflictCount the number of conflicts with any flight or keep-out, whatever the filter
 */
public record FlightBoard(PageContext page, Group own, Group others, long conflictCount) {
  public static final String PATH = "/flights";
  public static final int ROWS_MAX = 30;

  private static final Duration ACTIVATION_LEAD_MAX = Duration.ofHours(1);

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

  /**
   * A flight, and what is in its way.
   *
   * @param conflicts its conflicts that have not ended
   * @param meetings its meetings with this party's flights
   * @param keepOutEntries the times at which it enters a keep-out
   */
  public record Row(
      FlightText flight,
      Instant start,
      List<FlightViews.Conflict> conflicts,
      List<FlightMeetings.Met> meetings,
      List<Instant> keepOutEntries,
      boolean isSelected) {
    public FlightViews.Notice notice() {
      return flight.notice();
    }

    /**
     * Returns whether the row has the button that activates the flight, which cannot be undone. For
     * a broad flight, a press at the take-off would reveal that time.
     */
    public boolean offersFlying(Instant now) {
      return notice().broad() == null && start.isBefore(now.plus(ACTIVATION_LEAD_MAX));
    }
  }

  /**
   * The flights of one part of the board, which has its own pages.
   *
   * @param parameter the request's parameter that gives the first row
   * @param first the index of the first row of the present page
   */
  public record Group(String parameter, List<Row> all, int first) {
    private static Group of(PageContext page, String parameter, List<Row> all) {
      String from = page.submittedValue(parameter);
      int wanted =
          IntStream.range(0, all.size())
              .filter(i -> all.get(i).isSelected())
              .findFirst()
              .orElse(from.matches("[0-9]{1,7}") ? Integer.parseInt(from) : 0);
      return new Group(
          parameter, all, Math.max(0, Math.min(wanted, all.size() - 1)) / ROWS_MAX * ROWS_MAX);
    }

    /** Returns the index after the last row of the present page. */
    public int end() {
      return Math.min(all.size(), first + ROWS_MAX);
    }

    public List<Row> rows() {
      return all.subList(first, end());
    }

    public Optional<Row> selected() {
      return rows().stream().filter(Row::isSelected).findFirst();
    }
  }

  public static FlightBoard of(PageContext page) {
    String selected = page.submittedValue("select").replaceFirst("^flight:", "");
    Map<String, List<FlightViews.Conflict>> conflicts = FlightFinder.conflictsByFlight(page);
    Map<String, List<FlightMeetings.Met>> meetings = FlightMeetings.unintendedByFlight(page);
    Map<String, List<Instant>> keepOutEntries = keepOutEntriesByFlight(page);
    FlightFinder finder = new FlightFinder(page, WordQuery.of(page.submittedValue("q")));
    Scope scope = scopeOf(page);
    List<FlightViews.Notice> notices =
        (page.submittedValue("over").equals("yes")
                ? page.view().notices().notices(true).stream()
                : page.upcomingNotices())
            .filter(it -> scope != Scope.OURS || it.own())
            .filter(it ->
                scope != Scope.CONFLICTS
                    || conflicts.containsKey(it.entity())
                    || meetings.containsKey(it.entity())
                    || keepOutEntries.containsKey(it.entity()))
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
                  meetings.getOrDefault(notice.entity(), List.of()),
                  keepOutEntries.getOrDefault(notice.entity(), List.of()),
                  notice.entity().equals(selected));
            })
            .sorted(comparatorFor(orderOf(page)).thenComparing(Row::start))
            .toList();
    return new FlightBoard(
        page,
        Group.of(page, "from", all.stream().filter(row -> row.notice().own()).toList()),
        Group.of(page, "others", all.stream().filter(row -> !row.notice().own()).toList()),
        page.activeConflicts().count()
            + meetings.values().stream().mapToLong(List::size).sum() / 2
            + keepOutEntries.values().stream().mapToLong(List::size).sum());
  }

  private static Map<String, List<Instant>> keepOutEntriesByFlight(PageContext page) {
    return page.keepOuts().stream()
        .flatMap(each -> Stream.ofNullable(each.affected()))
        .flatMap(each -> each.flights().stream())
        .collect(
            Collectors.groupingBy(
                AffectedFlight::entity,
                Collectors.mapping(AffectedFlight::enters, Collectors.toList())));
  }

  public int total() {
    return own.all().size() + others.all().size();
  }

  /** Returns whether the other parties' flights are unfolded, because the request concerns them. */
  public boolean showsOthers() {
    return own.all().isEmpty()
        || others.selected().isPresent()
        || !page.submittedValue("q").isBlank()
        || !page.submittedValue(others.parameter()).isEmpty();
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

  /** Returns the address of the board with the same filter, on which a group begins at a row. */
  public String urlFrom(Group group, int row) {
    return urlWith(group.parameter() + "=" + row);
  }

  /**
   * Returns the address of the board with the same filter, on which a flight is selected.
   *
   * @param more further parameters, each of which begins with {@code &}
   */
  public String urlSelecting(String entity, String more) {
    return urlWith("select=flight:" + entity + more) + "#flight-" + entity;
  }

  private String urlWith(String parameters) {
    return url(page::submittedValue) + parameters + (page.isReplay() ? "&at=" + page.now() : "");
  }

  /**
   * Returns the page on which a form was shown. The board keeps its filter, and selects a flight.
   */
  static String originOf(Pages.Request form, String entity) {
    String origin = PageContext.originPageOf(form);
    return origin.equals(PATH) && entity.matches("[0-9a-f]+")
        ? url(form::formField) + "select=flight:" + entity
        : origin;
  }

  /** Returns the address from which a page that shows a refused form is kept up to date. */
  public static String addressOf(Pages.Request redisplayed) {
    String selected = redisplayed.formField("select").replaceFirst("^flight:", "");
    return redisplayed.path().equals(PATH) && !selected.isEmpty()
        ? originOf(redisplayed, selected)
        : redisplayed.path();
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
