package hotline.airspace.typed;

import hotline.airspace.Position;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * A directory of towns and airports; see {@link InputReader#withGazetteer}. Implementations are
 * thread-safe.
 */
public interface PlaceDirectory {
  /**
   * Returns every place that has this name or code, the most prominent first. The name may be
   * followed by a region and a country, each after a comma.
   */
  List<Landmark> find(String name);

  /**
   * Returns the places that {@link #find} returns, followed by those in whose name a word begins
   * with the text. Within each group, prominent places and places close to {@code near} come first.
   */
  List<Landmark> search(String text, @Nullable Position near, int limit);

  /** Returns the place at exactly this position. */
  Optional<Landmark> at(Position position);

  /** Returns a well-known town by which to describe the position, or empty if none is near. */
  Optional<Landmark> townNear(Position position);

  /** Returns the nearest town, however small it is, or empty if none is near. */
  default Optional<Landmark> nearestTown(Position position) {
    return townNear(position);
  }

  /** Returns whether a city that is known far beyond its region lies at exactly this position. */
  default boolean hasLargeCityAt(Position position) {
    return false;
  }

  /** Returns the elevation of the airport at a position, or empty if there is none. */
  default OptionalInt airportElevationFtAt(Position position) {
    return OptionalInt.empty();
  }

  /** Returns a name with a country that denotes this place alone; coordinates if none does. */
  default String unambiguousText(Landmark place) {
    String inCountry = place.name() + ", " + place.country();
    String inRegion = place.name() + ", " + place.region() + ", " + place.country();
    List<String> names =
        place.code().isEmpty()
            ? List.of(place.region().isEmpty() ? inCountry : inRegion)
            : List.of(place.code() + ", " + place.country());
    return (place.code().isEmpty() && find(inCountry).size() == 1 ? List.of(inCountry) : names)
        .stream()
            .filter(name -> find(name).equals(List.of(place)))
            .findFirst()
            .orElseGet(
                () -> TypedPosition.write(place.position()).replaceAll("(\\.\\d+?)0+ ", "$1 "));
  }
}
