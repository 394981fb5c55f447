package hotline.api.input;

import hotline.airspace.Datum;
import hotline.airspace.Footprint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.Typed;
import hotline.airspace.typed.TypedHeight;
import hotline.airspace.typed.TypedRoute;
import hotline.airspace.typed.TypedSpeed;
import hotline.api.input.SortieText.Item;
import hotline.api.input.SortieText.Row;
import hotline.api.request.NoticeRequest;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Parses the fields of a route. The node uses it to declare the route, and the form uses it to show
 * how each field was interpreted, so the two always agree. Its methods throw {@link BadInput} for
 * text that the node would refuse.
 */
public final class RouteReader {
  private static final Pattern BRACKETS = Pattern.compile("\\[[^\\[\\]]*]");

  private final InputReader input;
  private final BandReader bands;

  public RouteReader(BandReader bands) {
    this.bands = bands;
    this.input = bands.input();
  }

  /** The times of a route, and the ground speed that they imply. */
  public record Schedule(Instant departure, Instant arrival, long knots) {}

  /**
   * Returns whether a route is written as a sortie. One whose brackets give only what concerns the
   * whole flight, or an end in the air, takes its level and its speed from their own fields.
   */
  public static boolean hasLegs(List<String> points) {
    return SortieText.isSortie(points)
        && Typed.of(() -> SortieText.parse(points).rows())
            .asOptional()
            .map(RouteReader::describesLegs)
            .orElse(true);
  }

  private static boolean describesLegs(List<Row> rows) {
    return IntStream.range(0, rows.size())
        .anyMatch(i -> {
          boolean isEnd = (i == 0) != (i == rows.size() - 1);
          return !(isEnd ? rows.get(i).without(Item.AIRBORNE) : rows.get(i)).items().isEmpty();
        });
  }

  /** Returns a route without its brackets, for which {@link #hasLegs} must be false. */
  public static NoticeRequest.Route withoutBrackets(NoticeRequest.Route route) {
    return new NoticeRequest.Route(
        route.points().stream()
            .map(each -> BRACKETS.matcher(each).replaceAll(" ").strip())
            .toList(),
        route.level(),
        route.floor(),
        route.ceiling(),
        route.start(),
        route.end(),
        route.speed());
  }

  /** Names the airfields at which a route takes off and lands without saying so, if any. */
  public static Sentence describeImpliedEnds(@Nullable String takeOff, @Nullable String landing) {
    if (takeOff == null) {
      return landing == null ? Sentence.EMPTY : Sentence.of("sortie.ends.landing", landing);
    }
    return landing == null
        ? Sentence.of("sortie.ends.take-off", takeOff)
        : Sentence.of("sortie.ends.both", takeOff, landing);
  }

  /** Returns whether the text in the form's "Where" field describes a route rather than an area. */
  public boolean isRoute(List<String> lines) {
    return TypedRoute.looksLikeRoute(lines, input);
  }

  /** Returns a description of the route and the points of its centre line. */
  public FieldReader.Area parseCentreLine(NoticeRequest.Route request) {
    TypedRoute route = TypedRoute.read(request.points(), input);
    return new FieldReader.Area(
        describeRoute(route), FieldReader.flattenToLatLng(route.points()), null);
  }

  /** Returns a description of the route that lists its points and gives its total length. */
  public Sentence describeRoute(TypedRoute route) {
    Sentence points = Sentence.verbatim(pointName(route.points().getFirst()));
    for (Position next : route.points().subList(1, route.points().size())) {
      points = Sentence.of("field.route-leg", points, pointName(next));
    }
    return Sentence.of("field.route", points, Distances.formatSeparation(route.lengthMm()));
  }

  private String pointName(Position at) {
    // Each named point is listed twice, by its short name and then by its full title. Search in
    // reverse so that the full title is chosen.
    return input.points().reversed().stream()
        .filter(point -> point.getValue().equals(at))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElseGet(() -> new PlaceReader(input).titleAndCoordinates(at));
  }

  /** Returns whether the route is flown at one flight level or W84 height. */
  public static boolean hasExactLevel(NoticeRequest.Route request) {
    return singleLevel(request).filter(BandReader::isExact).isPresent();
  }

  /** Returns the band of heights over one part of a route that has no exact level. */
  private BandReader.Reading readBand(NoticeRequest.Route request, Footprint part) {
    return singleLevel(request)
        .flatMap(level -> bands.readLevel(level, part))
        .orElseGet(() ->
            bands.read(
                Objects.requireNonNull(request.floor()),
                Objects.requireNonNull(request.ceiling()),
                part));
  }

  private static Optional<String> singleLevel(NoticeRequest.Route request) {
    String level = blankToNull(request.level());
    String floor = blankToNull(request.floor());
    String ceiling = blankToNull(request.ceiling());
    if ((floor == null) != (ceiling == null) || (level == null) == (floor == null)) {
      throw new BadInput("input.impossible.route-level");
    }
    return Optional.ofNullable(floor != null && floor.equalsIgnoreCase(ceiling) ? floor : level);
  }

  /**
   * Describes the route's level or height band, for confirmation by the user. Heights that depend
   * on the place are described as they are at the point of departure.
   */
  public Sentence describeLevels(NoticeRequest.Route request) {
    if (hasExactLevel(request)) {
      TypedHeight.Height level = input.height(singleLevel(request).orElseThrow());
      return Sentence.verbatim(FieldReader.formatLevel(level.datum(), level.value()));
    }
    // Invalid points are reported on their own field. The heights are then only validated.
    Optional<TypedRoute> route =
        Typed.of(() -> TypedRoute.read(request.points(), input)).asOptional();
    if (route.isEmpty()) {
      Stream.of(request.level(), request.floor(), request.ceiling())
          .map(RouteReader::blankToNull)
          .filter(Objects::nonNull)
          .forEach(input::height);
      return Sentence.EMPTY;
    }
    BandReader.Reading reading =
        readBand(request, BandReader.around(route.get().points().getFirst()));
    Optional<String> level = singleLevel(request);
    Sentence description =
        FieldReader.describeReading(
            level.orElseGet(() -> Objects.requireNonNull(request.floor())),
            level.orElseGet(() -> Objects.requireNonNull(request.ceiling())),
            reading);
    return reading.band().datum() == Datum.W84 && !reading.readBack().isEmpty()
        ? Sentence.of("height.at-departure").followedBy(description)
        : description;
  }

  /** Parses a speed and describes it in knots. */
  public Sentence describeSpeed(String text) {
    return Sentence.of("field.speed", Math.round(TypedSpeed.parseKnots(text)));
  }

  /**
   * Returns the interval from the route's departure to its arrival; see {@link
   * TypedRoute#parseTimes}.
   */
  public TimeInterval parseTimes(
      TypedRoute route, NoticeRequest.Route request, boolean enteredLater) {
    return route.parseTimes(
        request.start(),
        blankToNull(request.end()),
        blankToNull(request.speed()),
        enteredLater ? input::pastInterval : input::interval);
  }

  /** Returns the route's departure and arrival times, and the ground speed that they imply. */
  public Schedule parseSchedule(NoticeRequest.Route request, boolean enteredLater) {
    TypedRoute route = TypedRoute.read(request.points(), input);
    TimeInterval times = parseTimes(route, request, enteredLater);
    return new Schedule(
        FieldReader.toInstant(times.startUs()),
        FieldReader.toInstant(times.endUs()),
        Math.round(route.groundSpeedKnots(times)));
  }

  private static @Nullable String blankToNull(@Nullable String text) {
    return text == null || text.isBlank() ? null : text.strip();
  }
}
