package hotline.console.notice;

import hotline.api.page.Pages;
import hotline.api.view.FlightViews;
import hotline.api.view.LineMode;
import hotline.console.notice.FlightObstacles.Obstacle;
import hotline.console.page.PageContext;
import hotline.console.page.Texts;
import hotline.console.page.WordQuery;
import hotline.console.present.FlightText;
import hotline.text.Sentence;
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
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rows of the day board, filtered and sorted as the request's parameters specify. The flight
 * that {@code select} names is always listed, even after it has ended, and determines the page
 * unless the request names one. Only the flights of the present pages are described, because that
 * is the costly part of a row.
 *
 * @param own this party's flights
 * @param others the other parties' flights
 */
public record FlightBoard(PageContext page, Group own, Group others) {
  public static final String PATH = "/flights";

  private static final int ROWS_MAX = 30;

  /** The rows that a screen of 768 px shows above the panel of a selected flight. */
  private static final int ROWS_BESIDE_SELECTION = 9;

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
   * @param obstacles everything that it meets, in the order of the conflicts' numbers
   */
  public record Row(
      FlightText flight,
      Instant start,
      List<FlightViews.Conflict> conflicts,
      List<FlightMeetings.Met> meetings,
      List<Obstacle> obstacles,
      boolean isSelected) {
    public static Row of(
        PageContext page, FlightViews.Notice notice, FlightObstacles all, boolean isSelected) {
      FlightText flight = FlightText.of(page, notice);
      String entity = notice.entity();
      return new Row(
          flight,
          flight.start(),
          all.conflictsOf(entity),
          all.meetingsOf(entity),
          all.of(entity),
          isSelected);
    }

    public FlightViews.Notice notice() {
      return flight.notice();
    }

    /** Returns the ids of the obstacles. The number of a conflict is its index here plus one. */
    public List<String> conflictIds() {
      return obstacles.stream().map(Obstacle::id).toList();
    }

    /** Returns this row with only some of its conflicts with other parties. */
    public Row withConflicts(Predicate<FlightViews.Conflict> isWanted) {
      List<FlightViews.Conflict> wanted = conflicts.stream().filter(isWanted).toList();
      List<String> ids = wanted.stream().map(FlightViews.Conflict::otherEntity).toList();
      List<Obstacle> left = obstacles.stream().filter(each -> ids.contains(each.id())).toList();
      return new Row(flight, start, wanted, List.of(), left, isSelected);
    }

    /** Returns whether the flight has been reported as flying, or is known to have taken off. */
    public boolean hasLeft() {
      return notice().phase().hasLeft();
    }

    /** Returns what is unusual about the flight in a few words, or the empty string. */
    public String remark(PageContext page) {
      FlightViews.Notice notice = notice();
      List<Sentence> remarks = new ArrayList<>();
      if (notice.mode() != LineMode.LIVE) {
        remarks.add(Sentence.displayNameOf("frame.mode", notice.mode()));
      }
      if (NoticePage.isOffPlan(notice)) {
        remarks.add(Sentence.displayNameOf("notice.state", notice.state()));
      }
      if (notice.broad() != null) {
        remarks.add(Sentence.of("broad.choice.broad"));
      }
      if (obstacles.stream().anyMatch(each -> each.kind() == FlightObstacles.Kind.KEEP_OUT)) {
        remarks.add(Sentence.of("keep-out.name"));
      }
      String key = NoticePage.isOver(page, notice) ? null : NoticePage.remarkKey(page, notice);
      if (key != null) {
        remarks.add(Sentence.of(key));
      }
      return remarks.stream().map(Texts.language()::format).collect(Collectors.joining(" · "));
    }

    /**
     * Returns whether to offer the button that activates the flight, which cannot be undone. For a
     * broad flight, a press at the take-off would reveal that time.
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
   * @param size the number of rows of a full page
   * @param rows the rows of the present page
   */
  public record Group(
      String parameter, List<FlightViews.Notice> all, int first, int size, List<Row> rows) {
    private static Group of(
        PageContext page,
        String parameter,
        List<FlightViews.Notice> all,
        FlightObstacles obstacles) {
      String selected = selectionOf(page);
      int index = all.stream().map(FlightViews.Notice::entity).toList().indexOf(selected);
      int size = index >= 0 && all.get(index).own() ? ROWS_BESIDE_SELECTION : ROWS_MAX;
      String from = page.submittedValue(parameter);
      int wanted =
          from.matches("[0-9]{1,7}") ? Integer.parseInt(from) : Math.max(0, index) / size * size;
      // The last page is also full.
      int first = Math.max(0, Math.min(wanted, all.size() - size));
      Stream<Row> rows =
          all.stream()
              .skip(first)
              .limit(size)
              .map(notice -> Row.of(page, notice, obstacles, notice.entity().equals(selected)));
      // The blocks of a broad flight begin before its take-off.
      boolean isByTime = orderOf(page) == Order.SOONEST;
      return new Group(
          parameter,
          all,
          first,
          size,
          (isByTime ? rows.sorted(Comparator.comparing(Row::start)) : rows).toList());
    }

    /** Returns the index after the last row of the present page. */
    public int end() {
      return first + rows.size();
    }

    private boolean shows(String entity) {
      return rows.stream().anyMatch(row -> row.notice().entity().equals(entity));
    }
  }

  public static FlightBoard of(PageContext page) {
    String selected = selectionOf(page);
    FlightObstacles obstacles = new FlightObstacles(page);
    FlightFinder finder = new FlightFinder(page, WordQuery.of(page.submittedValue("q")));
    boolean hasQuery = !page.submittedValue("q").isBlank();
    Scope scope = scopeOf(page);
    List<FlightViews.Notice> notices =
        (page.submittedValue("over").equals("yes")
                ? page.view().notices().notices(true).stream()
                : page.upcomingNotices())
            .filter(it -> scope != Scope.OURS || it.own())
            .filter(it -> scope != Scope.CONFLICTS || obstacles.hasAny(it.entity()))
            .filter(it -> !hasQuery || finder.matches(it))
            .collect(Collectors.toCollection(ArrayList::new));
    if (!selected.isEmpty() && notices.stream().noneMatch(it -> it.entity().equals(selected))) {
      page.findNotice(selected).filter(it -> it.entity().equals(selected)).ifPresent(notices::add);
    }
    notices.sort(comparatorFor(orderOf(page)).thenComparing(FlightViews.Notice::start));
    Map<Boolean, List<FlightViews.Notice>> byOwner =
        notices.stream().collect(Collectors.partitioningBy(FlightViews.Notice::own));
    return new FlightBoard(
        page,
        Group.of(page, "from", byOwner.getOrDefault(true, List.of()), obstacles),
        Group.of(page, "others", byOwner.getOrDefault(false, List.of()), obstacles));
  }

  private static String selectionOf(PageContext page) {
    return page.submittedValue("select").replaceFirst("^flight:", "");
  }

  /** Returns this party's selected flight, which need not be on the present page. */
  public Optional<Row> selected() {
    String entity = selectionOf(page);
    return own.rows().stream()
        .filter(Row::isSelected)
        .findFirst()
        .or(() ->
            own.all().stream()
                .filter(notice -> notice.entity().equals(entity))
                .findFirst()
                .map(notice -> Row.of(page, notice, new FlightObstacles(page), true)));
  }

  /** Returns whether the form of the filter is shown, because it is in use or was asked for. */
  public boolean showsFilter() {
    return !page.submittedValue("filter").isEmpty()
        || FILTER_FIELDS.stream().anyMatch(name -> !page.submittedValue(name).isEmpty());
  }

  public int total() {
    return own.all().size() + others.all().size();
  }

  /** Returns whether the other parties' flights are unfolded, because the request concerns them. */
  public boolean showsOthers() {
    return own.all().isEmpty()
        || others.shows(selectionOf(page))
        || !page.submittedValue("q").isBlank()
        || !page.submittedValue(others.parameter()).isEmpty();
  }

  private static Comparator<FlightViews.Notice> comparatorFor(Order order) {
    return switch (order) {
      case SOONEST -> Comparator.comparing(FlightViews.Notice::start);
      case REFERENCE -> Comparator.comparing(notice -> FlightText.nameOf(notice));
      case PARTY -> Comparator.comparing(FlightViews.Notice::party);
      case CATEGORY -> Comparator.comparing(FlightViews.Notice::category);
      // Heights are never converted between datums, so each datum is sorted by itself.
      case LEVEL ->
          Comparator.comparing(
              FlightViews.Notice::band,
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

  public String urlOfPreviousPage(Group group) {
    return urlOfPage(group, Math.max(0, group.first() - group.size()), group.first() - 1);
  }

  public String urlOfNextPage(Group group) {
    return urlOfPage(group, group.end(), group.end());
  }

  /** Returns the address of a page that keeps the selection, and names the row for the focus. */
  private String urlOfPage(Group group, int first, int focused) {
    String selection = hasSelection() ? "&select=flight:" + selectionOf(page) : "";
    return urlWith(group.parameter() + "=" + first + selection)
        + "#flight-"
        + group.all().get(focused).entity();
  }

  private boolean hasSelection() {
    return own.size() == ROWS_BESIDE_SELECTION;
  }

  public String urlOfFilter() {
    return urlWith("filter=yes");
  }

  /** Returns the address of the board without its selection, on the page of that flight. */
  public String urlClosing() {
    String entity = selectionOf(page);
    int index = own.all().stream().map(FlightViews.Notice::entity).toList().indexOf(entity);
    return urlFrom(own, index / ROWS_MAX * ROWS_MAX) + "#flight-" + entity;
  }

  /**
   * Returns the address of the board with the same filter, on which a flight is selected. If one is
   * selected already, the rows stay where they are.
   *
   * @param more further parameters, each of which begins with {@code &}
   */
  public String urlSelecting(String entity, String more) {
    String from = hasSelection() && own.shows(entity) ? "from=" + own.first() + "&" : "";
    return urlWith(from + "select=flight:" + entity + more) + "#flight-" + entity;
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
