package hotline.atlas;

import hotline.airspace.Position;
import hotline.airspace.typed.Landmark;
import hotline.airspace.typed.PlaceDirectory;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The shipped gazetteer: towns of at least 5,000 inhabitants, and airports that have an ICAO or
 * IATA code. The data is loaded on first use. This class is thread-safe.
 */
public final class WorldGazetteer implements PlaceDirectory {
  public static final PlaceDirectory INSTANCE = new WorldGazetteer();

  private static final double NM_PER_DEGREE = 60;
  private static final double TOWN_RANGE_NM = 100;

  /** A position this close to the reference point of an airport has the airport's elevation. */
  private static final double ON_AIRPORT_NM = 0.3;

  /**
   * The zoom level of a typical map view. Towns that are labelled at this level are preferred as
   * landmarks for describing a position.
   */
  private static final int TYPICAL_ZOOM = 8;

  /** About 2,500 cities are labelled up to this zoom level. */
  private static final int LARGE_CITY_ZOOM_MAX = 7;

  /** The codes under which the data still lists some airports of South Sudan, by current code. */
  private static final Map<String, String> FORMER_CODES =
      Map.of("HJJJ", "HSSJ", "HJMK", "HSSM", "HJWW", "HSWW");

  private WorldGazetteer() {}

  /** Returns whether a large city lies at exactly this position. */
  public static boolean isLargeCity(Position position) {
    return rowsAt(position).anyMatch(row -> PlaceTable.WORLD.labelZoom(row) <= LARGE_CITY_ZOOM_MAX);
  }

  @Override
  public boolean hasLargeCityAt(Position position) {
    return isLargeCity(position);
  }

  /**
   * {@inheritDoc}
   *
   * <p>The data includes former names, such as Milan for Syracuse. A place is therefore not found
   * by one of its other names if that is the main name of a more prominent place, unless its
   * country excludes that place.
   */
  @Override
  public List<Landmark> find(String name) {
    PlaceTable table = PlaceTable.WORLD;
    List<Integer> rows = ranked(rowsMatching(name).distinct(), null).toList();
    String bareName = NameIndex.fold(name.split(",", -1)[0]);
    Predicate<Integer> isMainName = row -> NameIndex.fold(table.names(row).name()).equals(bareName);
    int mainZoom =
        rows.stream().filter(isMainName).mapToInt(table::labelZoom).min().orElse(Integer.MAX_VALUE);
    return rows.stream()
        .filter(row ->
            isMainName.test(row)
                || table.names(row).isAirport()
                || table.labelZoom(row) <= mainZoom)
        .map(table::landmark)
        .toList();
  }

  /**
   * Returns the rows of the places whose name matches the text exactly. If there are none, returns
   * those whose name is spelled similarly, as defined by {@link NameIndex#rowsSpelledLike}.
   */
  private static IntStream rowsMatching(String text) {
    int[] exact = rowsMatching(text, 2, false).toArray();
    return exact.length > 0 ? IntStream.of(exact) : rowsMatching(text, 2, true);
  }

  /**
   * Returns the rows that match a name with optional qualifiers, as in "Paris, TX, US". The text
   * after a comma is tried both as part of the name and as a region or country.
   */
  private static IntStream rowsMatching(String text, int qualifiersMax, boolean isLoose) {
    String name = FORMER_CODES.getOrDefault(text.strip().toUpperCase(Locale.ROOT), text);
    IntStream whole =
        isLoose ? NameIndex.WORLD.rowsSpelledLike(name) : NameIndex.WORLD.rowsNamed(name);
    int comma = text.lastIndexOf(',');
    if (comma < 0 || qualifiersMax == 0) {
      return whole;
    }
    String qualifier = NameIndex.fold(text.substring(comma + 1));
    return IntStream.concat(
        whole,
        rowsMatching(text.substring(0, comma), qualifiersMax - 1, isLoose)
            .filter(row -> liesIn(PlaceTable.WORLD.names(row), qualifier)));
  }

  private static boolean liesIn(PlaceTable.Names place, String qualifier) {
    return qualifier.equals(place.country())
        || qualifier.equals(place.region())
        || Countries.isNamed(place.country(), qualifier);
  }

  @Override
  public List<Landmark> search(String text, @Nullable Position near, int limit) {
    return Stream.concat(
            ranked(rowsMatching(text), near), ranked(NameIndex.WORLD.rowsContaining(text), near))
        .distinct()
        .limit(limit)
        .map(row -> PlaceTable.WORLD.landmark(row))
        .toList();
  }

  /**
   * Sorts places by the zoom level at which they are first labelled, most prominent first. If a
   * position is given, each doubling of the distance from it adds about two zoom levels.
   */
  private static Stream<Integer> ranked(IntStream rows, @Nullable Position near) {
    return rows.boxed()
        .sorted(
            Comparator.comparingDouble(row ->
                PlaceTable.WORLD.labelZoom(row)
                    + (near == null
                        ? 0
                        : 2 * Math.log1p(distanceNm(row, near) / TOWN_RANGE_NM) / Math.log(2))));
  }

  @Override
  public Optional<Landmark> at(Position position) {
    return rowsAt(position).mapToObj(row -> PlaceTable.WORLD.landmark(row)).findFirst();
  }

  private static IntStream rowsAt(Position position) {
    PlaceTable table = PlaceTable.WORLD;
    double lat = position.latNanodegrees() / 1e9;
    return table
        .rowsBetween(lat - 1e-6, lat + 1e-6)
        .filter(row -> table.position(row).equals(position));
  }

  @Override
  public Optional<Landmark> townNear(Position position) {
    PlaceTable table = PlaceTable.WORLD;
    return townsInRange(position, TYPICAL_ZOOM + 1)
        .min(
            Comparator.comparingDouble(row ->
                (distanceNm(row, position) + 3) * (table.labelZoom(row) > TYPICAL_ZOOM ? 3 : 1)))
        .map(table::landmark);
  }

  @Override
  public Optional<Landmark> nearestTown(Position position) {
    return townsInRange(position, Integer.MAX_VALUE)
        .min(Comparator.comparingDouble(row -> distanceNm(row, position)))
        .map(PlaceTable.WORLD::landmark);
  }

  private static Stream<Integer> townsInRange(Position position, int labelZoomMax) {
    PlaceTable table = PlaceTable.WORLD;
    double lat = position.latNanodegrees() / 1e9;
    double lng = position.lngNanodegrees() / 1e9;
    double latRange = TOWN_RANGE_NM / NM_PER_DEGREE;
    double lngRange = latRange / Math.cos(Math.toRadians(Math.min(90, Math.abs(lat) + latRange)));
    return table
        .rowsBetween(lat - latRange, lat + latRange)
        .filter(row -> table.labelZoom(row) <= labelZoomMax)
        .filter(row -> 180 - Math.abs(Math.abs(table.lngDegrees(row) - lng) - 180) <= lngRange)
        .filter(row -> distanceNm(row, position) <= TOWN_RANGE_NM && !table.names(row).isAirport())
        .boxed();
  }

  @Override
  public OptionalInt airportElevationFtAt(Position position) {
    // The table rounds down to hundreds of feet.
    return airportElevationFtNear(position, ON_AIRPORT_NM).stream().map(ft -> ft + 50).findFirst();
  }

  /** Reads the places into memory, so that no later search for airports waits for the disk. */
  public static void load() {
    var _ = PlaceTable.WORLD;
  }

  /** Returns the lowest elevation of the airports within a distance, or empty if there is none. */
  public static OptionalInt airportElevationFtNear(Position position, double rangeNm) {
    PlaceTable table = PlaceTable.WORLD;
    double lat = position.latNanodegrees() / 1e9;
    return table
        .rowsBetween(lat - rangeNm / NM_PER_DEGREE, lat + rangeNm / NM_PER_DEGREE)
        .filter(row -> distanceNm(row, position) <= rangeNm && table.names(row).isAirport())
        .map(table::elevationFt)
        .min();
  }

  /** Returns the distance on a sphere, which is accurate enough for ranking. */
  private static double distanceNm(int row, Position position) {
    double lat = Math.toRadians(position.latNanodegrees() / 1e9);
    double rowLat = Math.toRadians(PlaceTable.WORLD.latDegrees(row));
    double lngDifference =
        Math.toRadians(PlaceTable.WORLD.lngDegrees(row) - position.lngNanodegrees() / 1e9);
    double cosine =
        Math.sin(lat) * Math.sin(rowLat)
            + Math.cos(lat) * Math.cos(rowLat) * Math.cos(lngDifference);
    return Math.toDegrees(Math.acos(Math.clamp(cosine, -1, 1))) * NM_PER_DEGREE;
  }
}
