package hotline.api.input;

import hotline.airspace.Position;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.Landmark;
import hotline.airspace.typed.PlaceDirectory;
import hotline.airspace.typed.Typed;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedPosition;
import hotline.api.view.EnteredFlight;
import hotline.text.Sentence;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Names the places of this party's flights. A place has the name that was typed for it, or else
 * that of an own point, a point of the terms, an airport or a town that lies there. Any other place
 * is given by a bearing and distance, so a name alone never stands for a place that is only near.
 *
 * <p>The results can contain the names of own points, and must not be sent to another party. {@link
 * PlaceReader} gives the descriptions that all parties share.
 */
public final class PlaceNames {
  /** A position this close to a named place counts as being at it. */
  private static final long AT_PLACE_MM = TypedDistance.NAUTICAL_MILE_MM;

  private static final long BEARING_RANGE_MM = 100 * TypedDistance.NAUTICAL_MILE_MM;
  private static final long SERVED_TOWN_MM = 15 * TypedDistance.NAUTICAL_MILE_MM;

  private static final Pattern AIRPORT_KIND =
      Pattern.compile(" (?:International |Regional |Military )?(?:Air ?[Bb]ase|Airport|Airfield)$");

  /** The codes of a region and a country, which an import appends to a name. */
  private static final Pattern QUALIFIERS = Pattern.compile("(?:, [A-Z]{2}){1,2}$");

  /** Finds a party's own points by their positions. */
  @FunctionalInterface
  public interface OwnPoints {
    OwnPoints NONE = (_, _) -> Optional.empty();

    /** Returns the name and the position of the nearest point within a distance, if any. */
    Optional<Map.Entry<String, Position>> nearestPoint(Position at, long rangeMm);
  }

  private final InputReader input;
  private final OwnPoints ownPoints;
  private final PlaceReader shared;

  public PlaceNames(InputReader input, OwnPoints ownPoints) {
    this.input = input;
    this.ownPoints = ownPoints;
    shared = new PlaceReader(input);
  }

  /** Names a point of a route. The result is empty if only coordinates can describe it. */
  public Optional<Sentence> find(EnteredFlight route, int point) {
    String typed =
        Typed.of(() -> SortieText.parse(List.of(route.where())).rows())
            .asOptional()
            .filter(rows -> point < rows.size())
            .map(rows -> rows.get(point).place())
            .orElse("");
    return find(typed, route.routeLatLng().get(2 * point), route.routeLatLng().get(2 * point + 1));
  }

  /** Names all points of a route, by their coordinates if nothing is near. */
  public List<Sentence> namesOf(EnteredFlight route) {
    List<Long> latLng = route.routeLatLng();
    return IntStream.range(0, latLng.size() / 2)
        .mapToObj(i ->
            find(route, i)
                .orElseGet(() -> name(new Position(latLng.get(2 * i), latLng.get(2 * i + 1)))))
        .toList();
  }

  /** Names a position by the text that was typed for it, if that is a name and denotes it. */
  public Optional<Sentence> find(String typed, long latNanodegrees, long lngNanodegrees) {
    var at = new Position(latNanodegrees, lngNanodegrees);
    boolean isItsName =
        TypedPosition.read(typed).asOptional().isEmpty()
            && Typed.of(() -> input.position(typed)).asOptional().filter(at::equals).isPresent();
    return isItsName
        ? Optional.of(Sentence.verbatim(QUALIFIERS.matcher(typed).replaceFirst("")))
        : find(latNanodegrees, lngNanodegrees);
  }

  /** Names a position for which no name was typed. */
  public Optional<Sentence> find(long latNanodegrees, long lngNanodegrees) {
    var at = new Position(latNanodegrees, lngNanodegrees);
    return nameAt(at)
        .map(Sentence::verbatim)
        .or(() -> referenceFor(at).map(from -> PlaceReader.describeFrom(from, at)));
  }

  /** Works like {@link #find(long, long)}, and gives the coordinates if nothing is near. */
  public Sentence name(Position at) {
    return find(at.latNanodegrees(), at.lngNanodegrees())
        .orElseGet(() -> Sentence.verbatim(TypedPosition.readable(at)));
  }

  /** Names the place of a leg, whose text is known to denote it. Only coordinates are replaced. */
  public Sentence name(String place) {
    return TypedPosition.read(place).asOptional().map(this::name).orElse(Sentence.verbatim(place));
  }

  /** Works like {@link #name(String)}, and adds the coordinates that it has replaced. */
  public Sentence nameWithCoordinates(String place) {
    return TypedPosition.read(place)
        .asOptional()
        .flatMap(at ->
            find(at.latNanodegrees(), at.lngNanodegrees())
                .map(name -> Sentence.of("review.place", name, TypedPosition.readable(at))))
        .orElseGet(() -> name(place));
  }

  /** Works like {@link PlaceReader#describePosition}, but prefers an own point that is nearer. */
  public Sentence describePosition(long latNanodegrees, long lngNanodegrees) {
    var at = new Position(latNanodegrees, lngNanodegrees);
    return referenceFor(at)
        .map(from -> PlaceReader.describeFrom(from, at))
        .orElseGet(() -> Sentence.verbatim(TypedPosition.readable(at)));
  }

  /** Returns a wording for this party's pilots, which also uses its own points. */
  public AreaWording areaWording() {
    return new AreaWording(this::referenceFor);
  }

  /** Returns the country of the town or airport at exactly this position, if there is one. */
  public Optional<String> countryAt(long latNanodegrees, long lngNanodegrees) {
    var at = new Position(latNanodegrees, lngNanodegrees);
    return input.gazetteer().flatMap(all -> all.at(at)).map(Landmark::country);
  }

  /**
   * Shortens a bearing and distance for a row of a table, as in {@code 124°/12 Thun}. The name
   * comes last, so that a cell that is cut off never shows it alone. Any other place is unchanged.
   */
  public static Sentence shorten(Sentence place) {
    List<Object> values = place.values();
    return place.key().equals("place.bearing")
        ? Sentence.verbatim(
            values.get(0) + "/" + values.get(1).toString().replace("NM", "") + values.get(2))
        : place;
  }

  private Optional<String> nameAt(Position at) {
    Predicate<Position> isHere = place -> place.distanceMm(at) <= AT_PLACE_MM;
    return ownPoints
        .nearestPoint(at, AT_PLACE_MM)
        .or(() -> shared.nearestNamedPoint(at).filter(point -> isHere.test(point.getValue())))
        .map(Map.Entry::getKey)
        .or(() ->
            input
                .gazetteer()
                .flatMap(all ->
                    all.at(at)
                        .or(() -> all.nearestTown(at).filter(it -> isHere.test(it.position())))
                        .map(place -> shortNameOf(place, all))));
  }

  /** Returns the place from which a bearing is given. An own point wins a tie. */
  private Optional<Map.Entry<String, Position>> referenceFor(Position at) {
    Optional<Map.Entry<String, Position>> known = shared.nearestNamedPlace(at);
    long rangeMm = known.map(place -> place.getValue().distanceMm(at)).orElse(BEARING_RANGE_MM);
    return ownPoints.nearestPoint(at, rangeMm).or(() -> known);
  }

  /**
   * Names an airport by the town with which its name begins, as "Bern" for "Bern Belp Airport". An
   * airport with any other long name is given by its code.
   */
  private static String shortNameOf(Landmark place, PlaceDirectory directory) {
    if (place.code().isEmpty()) {
      return place.name();
    }
    List<String> words =
        List.of(AIRPORT_KIND.matcher(place.name()).replaceFirst("").split("[ /-]+"));
    Predicate<Landmark> isServed =
        town ->
            town.code().isEmpty() && town.position().distanceMm(place.position()) <= SERVED_TOWN_MM;
    return IntStream.rangeClosed(1, words.size())
        .mapToObj(count -> String.join(" ", words.subList(0, count)))
        .filter(name -> words.size() == 1 || directory.find(name).stream().anyMatch(isServed))
        .findFirst()
        .orElse(place.code());
  }
}
