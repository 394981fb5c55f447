package hotline.console.present;

import hotline.alarms.TitleNames;
import hotline.api.input.DeclaredPath;
import hotline.api.input.PlaceNames;
import hotline.api.query.IfRecordOpen;
import hotline.api.view.EnteredFlight;
import hotline.api.view.EnteredSortie;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PlanViews;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.page.Template;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Presents a flight. One of this party's flights is shown as it was entered, without buffers. If it
 * was declared as coordinates or as a path, it is described from its volumes instead. Of another
 * party's flight, only the coarse extent is certain, and the wording says so.
 */
public final class FlightText {
  private final PageContext page;
  private final FlightViews.Notice notice;
  private final @Nullable EnteredFlight entered;

  private FlightText(PageContext page, FlightViews.Notice notice, @Nullable EnteredFlight entered) {
    this.page = page;
    this.notice = notice;
    this.entered = entered;
  }

  public static FlightText of(PageContext page, FlightViews.Notice notice) {
    Optional<EnteredFlight> entered =
        notice.own()
            ? IfRecordOpen.queryOrEmpty(
                () -> page.view().notices().enteredFlight(notice.entity(), notice.version()))
            : Optional.empty();
    return new FlightText(page, notice, entered.orElse(null));
  }

  /** Presents a flight from its volumes alone, which saves a query where there are hundreds. */
  public static FlightText ofVolumes(PageContext page, FlightViews.Notice notice) {
    return new FlightText(page, notice, null);
  }

  /**
   * Returns the call sign of a flight, or its reference if it has none. Another party's flight is
   * named with its party.
   */
  public static String nameOf(FlightViews.Notice notice) {
    return notice.own()
        ? nameOf(notice.label(), notice.reference())
        : TitleNames.flightOf(notice.party(), notice.reference());
  }

  /** Returns the name of a flight like {@link #nameOf(FlightViews.Notice)}, from another view. */
  public static String nameOf(@Nullable String label, String reference) {
    return label == null || label.isBlank() ? reference : label;
  }

  /** Renders the name of a flight as a link to its page. */
  public static Html link(PageContext page, FlightViews.Notice notice) {
    return new Template(
        "inline/flight", Map.of("url", page.noticeUrl(notice.entity()), "name", nameOf(notice)));
  }

  /** Renders a link to the flight with this id or reference, or {@code unknown} as text. */
  public static Html link(PageContext page, String idOrReference, String unknown) {
    return page.findNotice(idOrReference)
        .map(notice -> link(page, notice))
        .orElseGet(() -> Format.isolateValue(unknown));
  }

  /** Returns the address of the watch page on which a flight is selected. */
  public static String mapUrl(String entity) {
    return "/?select=flight:" + entity;
  }

  /**
   * Renders the levels that a planned move gives a flight. The move's own band includes the
   * buffers, so it is used only if the flight has no path or has been amended in another way. Its
   * text gives the levels as they were entered, where those differ from the declared heights.
   */
  public static Html levelsAfter(PageContext page, PlanViews.PlannedMove move) {
    return findUnchanged(page, move)
        .flatMap(
            notice -> pathLevels(notice.flownVolumes(), move.applied() ? 0 : move.verticalFeet()))
        .map(Format::isolateValue)
        .orElseGet(() ->
            findUnchanged(page, move).filter(notice -> of(page, notice).entered != null).isPresent()
                ? Format.isolateValue(move.band().text())
                : LevelText.of(move.band()));
  }

  /** Renders the period that a planned move gives a flight, like {@link #levelsAfter}. */
  public static Html timesAfter(PageContext page, PlanViews.PlannedMove move) {
    long seconds = move.applied() ? 0 : move.seconds();
    long addedSeconds = move.applied() || move.stay() == null ? 0 : move.stay().addedSeconds();
    return findUnchanged(page, move)
        .map(notice -> of(page, notice))
        .map(flight ->
            Format.periodHtml(
                flight.start().plusSeconds(seconds),
                flight.end().plusSeconds(seconds + addedSeconds),
                page.now()))
        .orElseGet(() -> Format.periodHtml(move.start(), move.end(), page.now()));
  }

  /** Returns the flight of a move, unless something other than that move has amended it. */
  private static Optional<FlightViews.Notice> findUnchanged(
      PageContext page, PlanViews.PlannedMove move) {
    return page.findNotice(move.entity())
        .filter(notice -> notice.version() == move.version() + (move.applied() ? 1 : 0));
  }

  /** Returns the levels of the paths after a climb, or empty unless all are at flight levels. */
  private static Optional<String> pathLevels(List<FlightViews.Volume> volumes, long climbFeet) {
    if (volumes.isEmpty()
        || !volumes.stream().allMatch(it -> it.path() != null && it.band().atStandardPressure())) {
      return Optional.empty();
    }
    DoubleSummaryStatistics feet =
        volumes.stream()
            .flatMap(each -> DeclaredPath.of(each).stream())
            .mapToDouble(point -> point.feet() + climbFeet)
            .summaryStatistics();
    return Optional.of(LevelText.nearestLevels(feet.getMin(), feet.getMax()));
  }

  public FlightViews.Notice notice() {
    return notice;
  }

  public Optional<EnteredFlight> entered() {
    return Optional.ofNullable(entered);
  }

  /** Returns the legs, if the flight is one of this party's sorties. */
  public Optional<EnteredSortie> sortie() {
    return entered().map(EnteredFlight::sortie);
  }

  public String name() {
    return nameOf(notice);
  }

  /** Returns whether the flight has a call sign, so that its name is not its reference. */
  public boolean hasCallSign() {
    return !name().equals(notice.reference());
  }

  public Html link() {
    return link(page, notice);
  }

  /** Renders the route or the area. */
  public Html where() {
    return entered != null && entered.isNamed() && entered.sortie() == null
        ? Format.userText(whereText().toString())
        : page.localise(whereText());
  }

  /** Returns the words that {@link #where} renders. */
  public Sentence whereText() {
    if (entered != null && entered.sortie() != null) {
      return SortieLegs.describePlaces(entered.sortie(), namesOn(page)::name);
    }
    if (entered != null && entered.isNamed()) {
      return Sentence.verbatim(entered.where().replace("\n", entered.isRoute() ? " " : "; "));
    }
    if (entered != null && entered.isRoute()) {
      return FlightPlace.ofRoute(namesOn(page)::describePosition, entered.routeLatLng());
    }
    return knowsAllVolumes()
        ? FlightPlace.ofVolumes(namesOn(page)::describePosition, ownVolumes())
        : FlightPlace.ofCells(page, notice.cellTokens());
  }

  /** Renders the levels. The band of another party's flight is marked as an outer limit. */
  public Html levels() {
    Html levels = Format.isolateValue(levelsText());
    return knowsAllVolumes() ? levels : page.text("flight.levels.within", levels);
  }

  /** Returns the levels in the shortest form, for a label. */
  public String levelsText() {
    if (entered != null) {
      return LevelText.range(entered.levels().getFirst(), entered.levels().getLast());
    }
    return knowsAllVolumes() ? levelsOf(ownVolumes()) : LevelText.flyable(notice.band());
  }

  /**
   * Renders the place and the levels of the parts that another party has disclosed, or returns
   * empty if there are none.
   */
  public Optional<Html> disclosedPart() {
    return notice.own() || notice.volumes().isEmpty()
        ? Optional.empty()
        : Optional.of(
            page.text(
                "flight.disclosed",
                FlightPlace.ofVolumes(page::describePosition, notice.volumes()),
                Format.isolateValue(levelsOf(notice.volumes()))));
  }

  /** Returns the levels of the paths if there are only paths, and otherwise the enclosing band. */
  private String levelsOf(List<FlightViews.Volume> volumes) {
    FlightViews.Band first = volumes.getFirst().band();
    if (volumes.stream().anyMatch(each -> each.band().datum() != first.datum())) {
      return String.join(
          ", ", volumes.stream().map(each -> LevelText.flyable(each.band())).distinct().toList());
    }
    if (!first.atStandardPressure()) {
      return volumes.stream().allMatch(each -> each.band().equals(first))
          ? LevelText.flyable(first)
          : LevelText.flyable(notice.band());
    }
    long floor = volumes.stream().mapToLong(each -> each.band().floor()).min().orElseThrow();
    long ceiling = volumes.stream().mapToLong(each -> each.band().highest()).max().orElseThrow();
    return pathLevels(volumes, 0)
        .orElseGet(
            () -> LevelText.flyable(new FlightViews.Band(first.datum(), floor, ceiling, "")));
  }

  /** Returns the departure, or the start of the activity in an area. */
  public Instant start() {
    if (entered != null) {
      return entered.start();
    }
    return knowsAllVolumes() ? startOf(ownVolumes()) : notice.start();
  }

  /** Returns the arrival, or the end of the activity in an area. */
  public Instant end() {
    if (entered != null) {
      return entered.end();
    }
    return endOf(ownVolumes()).orElse(notice.end());
  }

  private static Optional<Instant> endOf(List<FlightViews.Volume> volumes) {
    return timesOf(volumes).max(Comparator.naturalOrder());
  }

  private static Instant startOf(List<FlightViews.Volume> volumes) {
    return timesOf(volumes).min(Comparator.naturalOrder()).orElseThrow();
  }

  /** Returns the planned times of the volumes that have a centre line, and the limits of others. */
  private static Stream<Instant> timesOf(List<FlightViews.Volume> volumes) {
    List<List<DeclaredPath.Point>> lines = DeclaredPath.centreLinesOf(volumes);
    return IntStream.range(0, volumes.size())
        .boxed()
        .flatMap(i ->
            lines.get(i).isEmpty()
                ? Stream.of(volumes.get(i).start(), volumes.get(i).end())
                : lines.get(i).stream().map(DeclaredPath.Point::at));
  }

  /** Renders the period, as in {@code 14:20–14:50Z}. */
  public Html times() {
    return Format.periodHtml(start(), end(), page.now());
  }

  /** Returns the ground speed of a route, as it was entered or as its times imply. */
  public Optional<String> speed() {
    return entered()
        .filter(flight -> flight.isRoute() && flight.sortie() == null)
        .map(route -> route.speed() != null ? route.speed() : route.knots() + " kt");
  }

  /** Returns what the pilot of a plain route must keep to. A sortie has that below its legs. */
  public Optional<Sentence> tolerances() {
    return entered()
        .filter(it -> it.sortie() == null)
        .map(EnteredFlight::tolerances)
        .filter(it -> !it.isEmpty());
  }

  /** Renders the reported state, such as "declared" or "flying". */
  public Html state() {
    return page.word("notice.state", notice.state());
  }

  public boolean hasEnded() {
    return notice.state() == NoticeStatus.ENDED;
  }

  /** Renders the place, the levels and the times on one line. */
  public Html summary() {
    Html separator = Html.text(" · ");
    return Html.concat(where(), separator, levels(), separator, times());
  }

  /** Renders the place and the period of a flight that has not been declared. */
  public static Html summaryOf(PageContext page, List<FlightViews.Volume> volumes) {
    return Html.concat(
        page.localise(FlightPlace.ofVolumes(namesOn(page)::describePosition, volumes)),
        Html.text(" · "),
        Format.periodHtml(startOf(volumes), endOf(volumes).orElseThrow(), page.now()));
  }

  private static PlaceNames namesOn(PageContext page) {
    return page.api().fieldReader().placeNames();
  }

  private boolean knowsAllVolumes() {
    return !ownVolumes().isEmpty();
  }

  private List<FlightViews.Volume> ownVolumes() {
    return notice.own() ? notice.flownVolumes() : List.of();
  }
}
