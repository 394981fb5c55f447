package hotline.spreadsheet;

import hotline.airspace.Circle;
import hotline.airspace.Position;
import hotline.airspace.typed.Typed;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedRoute;
import hotline.spreadsheet.layout.CellShapes;
import hotline.spreadsheet.layout.ColumnMap;
import hotline.spreadsheet.table.Grid;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the route or the area of one row. */
final class RowPlaces {
  /**
   * The points of a route, or the centre or corners of an area.
   *
   * @param field the field to which an error in the whole shape belongs
   */
  record Place(List<String> points, boolean isRoute, String field) {}

  private static final Pattern CORNER_SEPARATOR_PATTERN = Pattern.compile("[;\\n]");
  private static final Pattern LEG_SEPARATOR_PATTERN =
      Pattern.compile("(?i)[;\\n→]| (?:[-–—>]|to|dct|->) ");

  /**
   * Separators that also occur within a position. They are tried in turn, and count only if every
   * part is a position.
   */
  private static final List<Pattern> WEAK_SEPARATOR_PATTERNS =
      List.of(
          Pattern.compile("->|[>–—]"),
          Pattern.compile("(?<=\\d ?[EW]) ?[-, ] ?(?=\\d)"),
          Pattern.compile("(?<=\\b[A-Z]{4,5})[-, /]+(?=[A-Z]{4,5}\\b)"));

  /** A name and the coordinates beside it agree if they are at most this far apart. */
  private static final long NAME_TOLERANCE_MM = 10 * TypedDistance.NAUTICAL_MILE_MM;

  private static final Position ZERO = new Position(0, 0);

  private final RowCells cells;

  RowPlaces(RowCells cells) {
    this.cells = cells;
  }

  /** Reads the place. The result is meaningless if an error has been recorded. */
  Place read() {
    List<String> vias = filled(cells.columns.points("via"));
    List<String> numbered = filled(cells.columns.points("point"));
    List<String> corners = filled(cells.columns.points("corner"));
    boolean hasLegs = !vias.isEmpty() || has("from") || has("to");
    long shapes =
        Stream.of(hasLegs || !numbered.isEmpty(), !corners.isEmpty(), has("where"))
            .filter(each -> each)
            .count();
    if (shapes > 1 || (!vias.isEmpty() && !numbered.isEmpty())) {
      cells.faults.add(cells.at("from", Sentence.of("spreadsheet.area-and-route")));
    }
    if (hasLegs) {
      List<String> middle = vias.isEmpty() ? numbered : vias;
      List<String> route = new ArrayList<>(middle);
      if (middle.isEmpty() || hasColumn("from")) {
        route.addFirst("from");
      }
      if (middle.isEmpty() || hasColumn("to")) {
        route.addLast("to");
      }
      return new Place(readRoute(route), true, fieldOf(route.getFirst()));
    }
    if (numbered.size() > 1) {
      String field = fieldOf(numbered.getFirst());
      boolean isRoute =
          cells
              .attempt(field, () -> cells.answers.require("points", List.of("route", "area")))
              .filter("route"::equals)
              .isPresent();
      return new Place(readRoute(numbered), isRoute, field);
    }
    List<String> area =
        !corners.isEmpty() ? corners : !numbered.isEmpty() ? numbered : List.of("where");
    List<String> points =
        area.stream().flatMap(each -> readPoint(each, CORNER_SEPARATOR_PATTERN).stream()).toList();
    String field = fieldOf(area.getFirst());
    if (TypedRoute.isJoinedByDashes(points, cells.input)) {
      // Under a heading for an area, dashes can also join its corners.
      cells.faults.add(cells.at(field, Sentence.of("input.route-dash")));
    }
    return new Place(points, TypedRoute.looksLikeRoute(points, cells.input), field);
  }

  private List<String> filled(List<String> points) {
    return points.stream().filter(this::has).toList();
  }

  private boolean has(String point) {
    return cells.has(point) || hasCoordinates(point);
  }

  private boolean hasCoordinates(String point) {
    return cells.has(latitudeOf(point)) || cells.has(ColumnMap.coordinateOf(point, "longitude"));
  }

  private boolean hasColumn(String point) {
    return cells.columns.has(point) || cells.columns.has(latitudeOf(point));
  }

  private static String latitudeOf(String point) {
    return ColumnMap.coordinateOf(point, "latitude");
  }

  private String fieldOf(String point) {
    return cells.has(point) || !cells.columns.has(latitudeOf(point)) ? point : latitudeOf(point);
  }

  private List<String> readRoute(List<String> route) {
    List<String> points = new ArrayList<>();
    for (String each : route) {
      for (String point : readPoint(each, LEG_SEPARATOR_PATTERN)) {
        boolean isValid =
            cells.attempt(fieldOf(each), () -> cells.input.position(point)).isPresent();
        if (isValid && (points.isEmpty() || !points.getLast().equalsIgnoreCase(point))) {
          points.add(point);
        }
      }
    }
    return points;
  }

  /** Returns the positions that the cells of a point give, or none if an error was recorded. */
  private List<String> readPoint(String point, Pattern separator) {
    if (!hasCoordinates(point) && fieldOf(point).equals(point)) {
      return cells.attempt(point, () -> split(point, separator)).orElse(List.of()).stream()
          .flatMap(each -> cells.attempt(point, () -> cells.table.airports.qualify(each)).stream())
          .toList();
    }
    String latitude = latitudeOf(point);
    String longitude = ColumnMap.coordinateOf(point, "longitude");
    if (cells.has(point) && !(cells.has(latitude) && cells.has(longitude))) {
      cells.faults.add(cells.at(point, Sentence.of("spreadsheet.two-places")));
      return List.of();
    }
    boolean isComplete =
        Stream.of(latitude, longitude)
            .allMatch(field -> cells.attempt(field, () -> cells.required(field)).isPresent());
    Optional<String> joined =
        isComplete
            ? cells.attempt(latitude, () -> cells.columns.coordinatesOf(point).textOf(this::textAt))
            : Optional.empty();
    if (joined.isEmpty()) {
      return List.of();
    }
    String position = joined.get();
    if (cells.has(point)) {
      var _ = cells.attempt(point, () -> requireNameFits(cells.text(point), position));
    }
    return List.of(position);
  }

  /** Checks that the text beside a pair of coordinates only names them. */
  private String requireNameFits(String name, String coordinates) {
    Optional<Position> named = find(name);
    boolean fits =
        named.isPresent()
            ? named.get().distanceMm(cells.input.position(coordinates)) <= NAME_TOLERANCE_MM
            : name.codePoints().filter(Character::isLetter).count() > 1
                && !CellShapes.mayDescribeFlight(name)
                && !LEG_SEPARATOR_PATTERN.matcher(name).find();
    if (!fits) {
      throw new BadInput("spreadsheet.two-places");
    }
    return name;
  }

  private String textAt(int column) {
    String field = cells.columns.field(column);
    Grid.Cell cell = cells.row.cells().get(column);
    return !field.isEmpty() ? cells.text(field) : cell == null ? "" : cell.text();
  }

  private Optional<Position> find(String text) {
    return Typed.of(() -> cells.input.position(text)).asOptional();
  }

  private boolean isPlace(String text) {
    return find(text).isPresent() || cells.table.airports.findDistant(text).isPresent();
  }

  /** Warns about a point at 0 N 0 E, which is what empty cells become in a formula or an export. */
  void warnIfAtZero(Place place) {
    boolean isAtZero =
        place.points().stream()
            .flatMap(each ->
                Typed.of(() -> cells.input.circle(each).map(Circle::centre))
                    .asOptional()
                    .flatMap(centre -> centre.or(() -> find(each)))
                    .stream())
            .anyMatch(each -> each.distanceMm(ZERO) < TypedDistance.NAUTICAL_MILE_MM);
    if (isAtZero) {
      cells.warn(place.field(), Sentence.of("spreadsheet.zero-position"));
    }
  }

  private List<String> split(String point, Pattern separator) {
    String text = cells.required(point);
    if (find(text).isPresent()) {
      return List.of(cells.placeNames.resolve(text.replace(';', ' ')));
    }
    List<String> places =
        splitIntoPlaces(point, text, separator).stream().map(cells.placeNames::resolve).toList();
    if (TypedRoute.isInFlightPlanStyle(List.of(text))) {
      TypedRoute.requireKnownIdentifiers(places, cells.input);
    }
    return places;
  }

  private List<String> splitIntoPlaces(String point, String text, Pattern separator) {
    List<String> parts = partsOf(text, separator);
    if (parts.size() > 1 || !separator.equals(LEG_SEPARATOR_PATTERN)) {
      return parts;
    }
    return WEAK_SEPARATOR_PATTERNS.stream()
        .map(weak -> partsOf(text, weak))
        .filter(points -> points.stream().allMatch(this::isPlace))
        .findFirst()
        // Under "From" or "To", a name such as Paris-Orly means one place even if it is unknown.
        .orElseGet(() -> point.equals("via") ? TypedRoute.splitAtDashes(text, cells.input) : parts);
  }

  private static List<String> partsOf(String text, Pattern separator) {
    return separator.splitAsStream(text).map(String::strip).filter(p -> !p.isEmpty()).toList();
  }
}
