package hotline.airspace.typed;

import static hotline.airspace.typed.TypedDuration.HOUR_US;
import static hotline.airspace.typed.TypedDuration.MINUTE_US;
import static hotline.airspace.typed.TypedDuration.SECOND_US;

import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.text.BadInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A route that a user has entered, such as {@code Zurich to Geneva}. It has two or more points,
 * between which the aircraft flies along geodesics at a constant ground speed. The parsing methods
 * throw {@link BadInput} with a message for the user. Instances are immutable.
 */
public final class TypedRoute {
  private static final int POINTS_MAX = 100;

  /**
   * The minimum length of a leg. Consecutive points that are closer than this are treated as the
   * same point entered twice.
   */
  private static final long LEG_MIN_MM = 100_000;

  private static final long LENGTH_MAX_MM = 40_000_000_000L;

  /** The distance within which one point of a route can decide the meaning of the next. */
  private static final long NEIGHBOUR_RANGE_MM = 300 * TypedDistance.NAUTICAL_MILE_MM;

  private static final long CLOSE_RANGE_MM = 50 * TypedDistance.NAUTICAL_MILE_MM;

  private static final int QUOTED_NAME_LENGTH_MAX = 40;

  /**
   * Matches the words and arrows that separate the points of a route. For dashes, see {@link
   * #splitAtDashes}.
   */
  private static final Pattern POINT_SEPARATOR_PATTERN =
      Pattern.compile("(?iu)(?<=^| )(?:to|dct|до|إلى)(?= |$)|→|->");

  private static final Pattern VIA_PATTERN = Pattern.compile("(?iu) (?:via|через|عبر) ");

  private static final Pattern DIRECT_PATTERN =
      Pattern.compile("(?i)(?<![^\\s\\h\\]])dct(?![^\\s\\h])");

  /** The form of the identifier of a fix or a beacon, which a town or an IATA code can share. */
  private static final Pattern IDENTIFIER_PATTERN = Pattern.compile("[A-Z]{2,5}");

  private final List<Position> points;

  private TypedRoute(List<Position> points) {
    this.points = List.copyOf(points);
  }

  /** Returns whether the lines of a location field describe a route rather than an area. */
  public static boolean looksLikeRoute(List<String> lines, InputReader input) {
    // The title of a named point may itself contain the word "to".
    return lines.stream()
            .filter(TypedRoute::hasSeparator)
            .anyMatch(line -> !isPosition(line, input) && !isCircle(line, input))
        || isJoinedByDashes(lines, input);
  }

  private static boolean hasSeparator(String text) {
    return POINT_SEPARATOR_PATTERN.matcher(collapseWhitespace(text)).find();
  }

  /** Returns whether there is one line, which {@link #splitAtDashes} divides or refuses. */
  public static boolean isJoinedByDashes(List<String> lines, InputReader input) {
    return lines.size() == 1
        && Typed.of(() -> splitAtDashes(lines.getFirst(), input).size() > 1)
            .asOptional()
            .orElse(true);
  }

  /**
   * Splits points that are joined only by dashes, as in {@code JUBA-BOR-PIBOR}. Any other text is
   * returned as the only element, including a place such as {@code Baden-Baden}.
   *
   * @throws BadInput if the text can be divided in several ways, or if a dash could be a minus sign
   *     or join the corners of an area
   */
  public static List<String> splitAtDashes(String text, InputReader input) {
    String plain = collapseWhitespace(text);
    return hasSeparator(plain)
            || VIA_PATTERN.matcher(plain).find()
            || InputReader.hasFormOfCircle(plain)
        ? List.of(text)
        : new DashedPoints(input).split(plain);
  }

  private static boolean isCircle(String text, InputReader input) {
    return Typed.of(() -> input.circle(text)).asOptional().filter(Optional::isPresent).isPresent();
  }

  private static boolean isPosition(String text, InputReader input) {
    InputReader withoutGazetteer =
        new InputReader(input.nowUs(), List.copyOf(input.points()), input.datumMarginFeet());
    if (canParse(text, withoutGazetteer)) {
      return true;
    }
    // A route between named points takes precedence over a town that is spelled like it.
    boolean isNamedRoute =
        Typed.of(() -> splitIntoPointNames(text))
            .asOptional()
            .filter(names -> names.stream().allMatch(name -> canParse(name, withoutGazetteer)))
            .isPresent();
    return !isNamedRoute && canParse(text, input);
  }

  private static boolean canParse(String text, InputReader input) {
    return Typed.of(() -> input.position(text)).asOptional().isPresent();
  }

  /**
   * Parses the points of a route.
   *
   * @param texts the points in the order of flight; each element is one position, or several
   *     positions joined by {@code to}; a single element may instead join all of them by dashes
   */
  public static TypedRoute read(List<String> texts, InputReader input) {
    List<String> names = pointNames(texts, input);
    if (isInFlightPlanStyle(texts)) {
      names = resolveIdentifiers(names, input);
    }
    List<Position> points = new ArrayList<>();
    for (String name : names) {
      int index = points.size();
      Position point =
          findByNeighbours(names, index, input).orElseGet(() -> parsePoint(name, index + 1, input));
      if (!points.isEmpty()) {
        requireValidLegLength(points.getLast().distanceMm(point), points.size());
      }
      points.add(point);
    }
    TypedRoute route = new TypedRoute(points);
    if (route.lengthMm() > LENGTH_MAX_MM) {
      throw new BadInput("input.impossible.route-length");
    }
    return route;
  }

  /** Returns the text of each point of a route that {@link #read} takes, in the order of flight. */
  public static List<String> pointNames(List<String> texts, InputReader input) {
    List<String> names = new ArrayList<>();
    for (String text : texts.size() == 1 ? splitAtDashes(texts.getFirst(), input) : texts) {
      boolean isOnePoint =
          Typed.of(() -> splitIntoPointNames(text)).equals(new Typed.Value<>(List.of(text)))
              || isPosition(text, input);
      names.addAll(isOnePoint ? List.of(text) : splitIntoPointNames(text));
      if (names.size() > POINTS_MAX) {
        break;
      }
    }
    if (names.size() < 2 || names.size() > POINTS_MAX || names.contains("")) {
      throw new BadInput("input.impossible.route-points", POINTS_MAX);
    }
    return names;
  }

  /** Returns whether a route uses {@code DCT}, so that it may name fixes and beacons. */
  public static boolean isInFlightPlanStyle(List<String> texts) {
    return texts.stream().anyMatch(each -> DIRECT_PATTERN.matcher(each).find());
  }

  /**
   * Throws {@link BadInput} if a name has the form of a fix or a beacon, and {@link
   * #findIdentifier} does not know it.
   */
  public static void requireKnownIdentifiers(List<String> names, InputReader input) {
    var _ = resolveIdentifiers(names, input);
  }

  /**
   * Replaces each name that has the form of a fix or a beacon with the result of {@link
   * #findIdentifier}, or throws {@link BadInput} if there is none.
   */
  public static List<String> resolveIdentifiers(List<String> names, InputReader input) {
    return names.stream()
        .map(String::strip)
        .map(name ->
            IDENTIFIER_PATTERN.matcher(name).matches()
                ? findIdentifier(name, input)
                    .orElseThrow(() -> new BadInput("input.route-fix", name))
                : name)
        .toList();
  }

  /**
   * Looks up a name of a flight plan among the named points, the party's own points and the
   * four-letter ICAO codes of airports. It never finds a town or an IATA code.
   *
   * @return a text that {@link InputReader#position} reads as that place, wherever it lies
   * @throws BadInput if several places have the name
   */
  public static Optional<String> findIdentifier(String name, InputReader input) {
    List<Landmark> airports =
        input.gazetteer().filter(_ -> name.length() == 4).stream()
            .flatMap(gazetteer -> gazetteer.find(name).stream())
            .filter(place -> hasIcaoCode(place, name))
            .limit(1)
            .toList();
    return findPoint(name, airports, input)
        .or(() -> airports.stream().findFirst().map(it -> textOf(it, input)));
  }

  /** Works like {@link #findIdentifier}, for the name of a site that is not a listed airport. */
  public static Optional<String> findSite(String name, InputReader input) {
    return findPoint(name, List.of(), input);
  }

  private static Optional<String> findPoint(
      String name, List<Landmark> airports, InputReader input) {
    Optional<Position> agreed = TypedBearing.findNamedPoint(name, List.copyOf(input.points()));
    if (!(input.points() instanceof NamedPoints named)) {
      return agreed.map(_ -> name);
    }
    boolean isOwn = !named.ownPointsNamed(name).isEmpty();
    if (!isOwn && agreed.isEmpty()) {
      return Optional.empty();
    }
    Position position = named.choose(name, agreed, airports);
    // Outside a flight plan, the name of a point of the terms can also mean a town.
    boolean isPlain =
        !isOwn && Typed.of(() -> input.position(name)).equals(new Typed.Value<>(position));
    return Optional.of(isPlain ? name : TypedPosition.write(position));
  }

  private static String textOf(Landmark airport, InputReader input) {
    return input.gazetteer().orElseThrow().unambiguousText(airport);
  }

  static boolean hasIcaoCode(Landmark place, String code) {
    // The gazetteer finds the airports of South Sudan by their present codes, but lists the former.
    return code.length() == 4
        && (place.code().equals(code) || (code.startsWith("HJ") && place.code().startsWith("HS")));
  }

  /** Splits {@code from A to B to C}, and {@code A to C via B}, into A, B and C. */
  private static List<String> splitIntoPointNames(String text) {
    String[] parts =
        VIA_PATTERN.split(collapseWhitespace(text).replaceFirst("(?iu)^(?:from|от|من) ", ""), 2);
    List<String> names =
        new ArrayList<>(List.of(POINT_SEPARATOR_PATTERN.split(parts[0], POINTS_MAX + 1)));
    if (parts.length == 2) {
      // In "A via B to C", the points are already in flight order.
      List<String> via = List.of(POINT_SEPARATOR_PATTERN.split(parts[1], POINTS_MAX + 1));
      if (names.size() > 2 || (names.size() == 2) != (via.size() == 1)) {
        throw new BadInput("input.impossible.route-points", POINTS_MAX);
      }
      names.addAll(1, via);
    }
    return names.stream().map(String::strip).toList();
  }

  private static String collapseWhitespace(String text) {
    return text.replaceAll("[\\s\\h]+", " ").strip();
  }

  /**
   * Resolves a name that several places share, if the most prominent of them is the only one near
   * the adjacent points of the route. It must also be local, a large city or close to such a point,
   * because the name may belong to a village that is not listed.
   */
  private static Optional<Position> findByNeighbours(
      List<String> names, int index, InputReader input) {
    String name = names.get(index);
    if (name.length() > Typed.LENGTH_MAX || name.chars().anyMatch(Character::isDigit)) {
      return Optional.empty();
    }
    List<Position> namesakes =
        input.gazetteer().stream()
            .flatMap(each -> each.find(name).stream())
            .map(Landmark::position)
            .toList();
    if (namesakes.size() < 2 || isNamedPoint(name, input)) {
      return Optional.empty();
    }
    List<Position> neighbours =
        names.subList(Math.max(0, index - 1), Math.min(names.size(), index + 2)).stream()
            .filter(each -> !each.equals(name))
            .flatMap(each -> Typed.of(() -> input.position(each)).asOptional().stream())
            .toList();
    List<Position> near =
        namesakes.stream()
            .filter(place ->
                neighbours.stream().anyMatch(each -> each.distanceMm(place) <= NEIGHBOUR_RANGE_MM))
            .toList();
    return Optional.of(namesakes.getFirst())
        .filter(first -> near.equals(List.of(first)))
        .filter(first ->
            (input.points() instanceof NamedPoints named && named.isLocal(first))
                || input.gazetteer().orElseThrow().hasLargeCityAt(first)
                || neighbours.stream().anyMatch(each -> each.distanceMm(first) <= CLOSE_RANGE_MM));
  }

  private static boolean isNamedPoint(String name, InputReader input) {
    return Typed.of(() -> findSite(name, input).isPresent()).asOptional().orElse(true);
  }

  private static Position parsePoint(String name, int number, InputReader input) {
    try {
      return input.position(name);
    } catch (BadInput unreadable) {
      String quoted = name.length() > QUOTED_NAME_LENGTH_MAX ? "…" : name;
      throw new BadInput("input.route-point", number, quoted, unreadable.sentence());
    }
  }

  private static void requireValidLegLength(long lengthMm, int number) {
    if (lengthMm < LEG_MIN_MM) {
      throw new BadInput("input.impossible.route-same-point", number, number + 1);
    }
    if (lengthMm > FlightPath.LEG_MAX_MM) {
      throw new BadInput("input.impossible.route-length");
    }
  }

  /**
   * Parses the level of a route that is flown at one height. An altitude above sea level does not
   * correspond to an exact flight level, so it is returned as a band that includes a safety margin.
   *
   * @return the band, or empty if the level is exact; use {@link InputReader#height} in that case
   */
  public static Optional<HeightBand> parseUncertainLevel(String level, InputReader input) {
    VerticalLimit limit = VerticalLimit.read(level);
    if (limit.datum().isPresent()) {
      return Optional.empty();
    }
    if (limit.reference() != VerticalLimit.Reference.SEA) {
      throw new BadInput("input.impossible.route-level");
    }
    Datum datum = Datum.STANDARD_PRESSURE;
    long feet = input.height(level).value();
    long margin = input.widenedFeet(level);
    return Optional.of(
        new HeightBand(
            datum, Math.max(datum.least(), feet - margin), Math.min(datum.most(), feet + margin)));
  }

  /** Returns the points in the order of flight. */
  public List<Position> points() {
    return points;
  }

  /** Returns the total length of the legs. */
  public long lengthMm() {
    long sum = 0;
    for (int i = 1; i < points.size(); i++) {
      sum += points.get(i - 1).distanceMm(points.get(i));
    }
    return sum;
  }

  /**
   * Parses the departure and arrival times of the route. If both an arrival time and a speed are
   * given, the arrival time is used. They must then agree to within a minute or 2 % of the flight
   * time, whichever is more.
   *
   * @param intervalParser parses a start and an end, as {@link InputReader#interval} does
   */
  public TimeInterval parseTimes(
      String departure,
      @Nullable String arrival,
      @Nullable String speed,
      BiFunction<String, String, TimeInterval> intervalParser) {
    if (arrival == null) {
      if (speed == null) {
        throw new BadInput("input.impossible.route-timing");
      }
      return intervalParser.apply(departure, "for " + flightTimeUs(speed) / SECOND_US + " s");
    }
    TimeInterval times = intervalParser.apply(departure, arrival);
    long knots = Math.round(groundSpeedKnots(times));
    if (speed != null) {
      long expectedUs = flightTimeUs(speed);
      long differenceUs = Math.abs(times.endUs() - times.startUs() - expectedUs);
      if (differenceUs > Math.max(MINUTE_US, expectedUs / 50)) {
        throw new BadInput("input.impossible.route-contradiction", knots, speed.strip());
      }
    }
    if (!TypedSpeed.isPlausible((double) knots)) {
      throw new BadInput("input.impossible.route-pace", TypedDistance.apart(lengthMm()), knots);
    }
    return times;
  }

  /**
   * Returns the time needed to fly the route at the given speed, in microseconds. It is rounded to
   * whole seconds, and is at least one second.
   */
  private long flightTimeUs(String speed) {
    return Math.max(1, Math.round(3_600 * lengthNm() / TypedSpeed.parseKnots(speed))) * SECOND_US;
  }

  /** Returns the ground speed of an aircraft that flies the route in this interval. */
  public double groundSpeedKnots(TimeInterval times) {
    return lengthNm() * HOUR_US / (times.endUs() - times.startUs());
  }

  private double lengthNm() {
    return (double) lengthMm() / TypedDistance.NAUTICAL_MILE_MM;
  }

  /**
   * Returns the path of a flight that follows this route at a constant level and speed during the
   * given interval.
   */
  public FlightPath toFlightPath(TimeInterval times, TypedHeight.Height level) {
    double usPerMm = (double) (times.endUs() - times.startUs()) / lengthMm();
    List<PathPoint> path = new ArrayList<>();
    long flownMm = 0;
    for (Position point : points) {
      flownMm += path.isEmpty() ? 0 : path.getLast().position().distanceMm(point);
      path.add(
          new PathPoint(times.startUs() + Math.round(flownMm * usPerMm), point, level.value()));
    }
    return new FlightPath(path, level.datum());
  }
}
