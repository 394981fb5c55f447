package hotline.spreadsheet.points;

import static hotline.airspace.table.TableSample.cell;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The lists that programs write without headings. A file is taken for one only if its values rule
 * out the others, because nothing else says which number is the latitude.
 */
enum HeaderlessFormat {
  SEEYOU("SeeYou", "name code country lat lon", "elev style"),
  LITTLE_NAVMAP("Little Navmap", "type name ident lat lon", "elevation_ft"),
  /** ForeFlight's {@code user_waypoints.csv} and Garmin's {@code user.wpt}. */
  USER_WAYPOINTS("ForeFlight, Garmin", "name description lat lon"),
  /** GPSBabel's CSV differs only in the order of the two numbers. */
  GARMIN_POI("Garmin POI", "lon lat name");

  static final Pattern SEEYOU_LATITUDE = Pattern.compile("\\d{4}\\.\\d+[NS]");

  private static final Pattern DEGREES = Pattern.compile("[-+]?\\d{1,3}([.,]\\d+)?");
  private static final Pattern DECIMAL = Pattern.compile("[-+]?\\d{1,3}[.,]\\d+");
  private static final Pattern NAVMAP_TYPE =
      Pattern.compile(
          "Addon|Airport|Airstrip|Bookmark|Building|Cabin|Closed|DME|Flag|Helipad|History|Landform|Lighthouse|Location|Logbook|Marker|Mountain|NDB|Obstacle|Oil"
              + " Platform|Other|POI|Park|Pin|Radio"
              + " Range|Seaport|Settlement|TACAN|Unknown|VOR|VORDME|VORTAC|VRP|Water|Waypoint");

  /** Little Navmap exports at least this many columns, and reads files with fewer. */
  private static final int NAVMAP_COLUMNS = 12;

  final String program;
  private final String columns;
  private final String optionalColumns;

  HeaderlessFormat(String program, String columns) {
    this(program, columns, "");
  }

  HeaderlessFormat(String program, String columns, String optionalColumns) {
    this.optionalColumns = optionalColumns;
    this.program = program;
    this.columns = columns;
  }

  /** Returns the format of a file from its first rows, without titles and comments. */
  static Optional<HeaderlessFormat> of(List<List<String>> rows) {
    return rows.isEmpty()
        ? Optional.empty()
        : Stream.of(values()).filter(it -> it.fits(rows)).findFirst();
  }

  private boolean fits(List<List<String>> rows) {
    int lat = headings().indexOf("lat");
    int lon = headings().indexOf("lon");
    Predicate<List<String>> hasDegrees =
        row ->
            DEGREES.matcher(cell(row, lat)).matches() && DEGREES.matcher(cell(row, lon)).matches();
    // A row of unknown headings could put the longitude first.
    boolean isDecimal =
        rows.stream()
                .takeWhile(hasDegrees.negate())
                .allMatch(row -> cell(row, lat).chars().noneMatch(Character::isLetter))
            && most(rows, row -> hasDegrees.test(row) && DECIMAL.matcher(cell(row, lat)).matches())
            && rows.stream().noneMatch(row -> canOnlyBeLongitude(cell(row, lat)));
    return switch (this) {
      case SEEYOU -> most(rows, row -> SEEYOU_LATITUDE.matcher(cell(row, lat)).matches());
      case LITTLE_NAVMAP ->
          isDecimal
              && rows.stream()
                  .anyMatch(row ->
                      row.size() >= NAVMAP_COLUMNS || NAVMAP_TYPE.matcher(row.getFirst()).matches())
              && !most(rows, row -> DECIMAL.matcher(cell(row, 2)).matches());
      case USER_WAYPOINTS ->
          isDecimal
              && !most(
                  rows,
                  row ->
                      DECIMAL.matcher(row.getFirst()).matches()
                          || DEGREES.matcher(cell(row, 1)).matches());
      case GARMIN_POI ->
          isDecimal && rows.stream().anyMatch(row -> canOnlyBeLongitude(cell(row, lon)));
    };
  }

  private static boolean canOnlyBeLongitude(String cell) {
    double degrees =
        DEGREES.matcher(cell).matches() ? Math.abs(Double.parseDouble(cell.replace(',', '.'))) : 0;
    return degrees > 90 && degrees <= 180;
  }

  private static boolean most(List<List<String>> rows, Predicate<List<String>> condition) {
    return 2 * rows.stream().filter(condition).count() > rows.size();
  }

  private List<String> headings() {
    return List.of(columns.split(" ", -1));
  }

  SiteColumns siteColumnsFor(List<List<String>> rows) {
    return SiteColumns.of(List.of((columns + " " + optionalColumns).split(" ", -1)), rows);
  }

  /** Returns the headings, with one for each further column that most rows have. */
  List<String> headingsFor(List<List<String>> rows) {
    Map<Integer, Long> countByWidth =
        rows.stream().collect(Collectors.groupingBy(List::size, Collectors.counting()));
    int width = Collections.max(countByWidth.entrySet(), Map.Entry.comparingByValue()).getKey();
    List<String> all = new ArrayList<>(headings());
    while (all.size() < width) {
      all.add("other");
    }
    return all;
  }
}
