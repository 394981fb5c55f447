package hotline.api.input;

import hotline.airspace.Position;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.Landmark;
import hotline.airspace.typed.PlaceDirectory;
import hotline.airspace.typed.Typed;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedPosition;
import hotline.text.Sentence;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Searches for places, and describes positions by the named points and towns near them. */
public final class PlaceReader {
  /** Within this distance, a named point is preferred, because the parties agreed on its name. */
  private static final long NAMED_POINT_RANGE_MM = 15 * TypedDistance.NAUTICAL_MILE_MM;

  /** A position this close to a place counts as being at it. */
  private static final long AT_PLACE_MM = 3 * TypedDistance.NAUTICAL_MILE_MM;

  private static final long SERVED_TOWN_MM = 15 * TypedDistance.NAUTICAL_MILE_MM;

  private static final Pattern AIRPORT_KIND =
      Pattern.compile(" (?:International |Regional |Military )?(?:Air ?[Bb]ase|Airport|Airfield)$");

  private final InputReader input;

  PlaceReader(InputReader input) {
    this.input = input;
  }

  /**
   * A result of a search.
   *
   * @param text what to type into a form to denote this place
   */
  public record Found(String title, String text, long latNanodegrees, long lngNanodegrees) {}

  /**
   * The name of a place in a word or two.
   *
   * @param isNearby whether the position is only near the place
   * @param country the country of the town or airport at exactly this position, or else empty
   */
  public record ShortName(String text, boolean isNearby, String country) {}

  /**
   * One meaning of an ambiguous name.
   *
   * @param typed the name, in upper case
   * @param text what to type instead
   */
  public record Candidate(String typed, String text, Sentence description) {}

  /**
   * Returns the candidates that an error message about an ambiguous or distant name lists, if any.
   */
  public static List<Candidate> candidatesIn(Sentence error) {
    if (!List.of("input.place-ambiguous", "input.place-distant").contains(error.key())) {
      return nestedSentences(error).flatMap(each -> candidatesIn(each).stream()).toList();
    }
    String typed = error.values().getFirst().toString();
    return nestedSentences(error)
        .flatMap(PlaceReader::nestedSentences)
        .map(Sentence::values)
        .map(values ->
            new Candidate(
                typed, values.getFirst().toString(), Sentence.join(" · ", values.subList(1, 3))))
        .toList();
  }

  /** Returns the message without its list of candidates, for a page that shows them as buttons. */
  public static Sentence withoutCandidates(Sentence error) {
    if (error.key().equals("input.place-ambiguous")) {
      return Sentence.of("input.place-choose", error.values().get(0), error.values().get(1));
    }
    if (error.key().equals("input.place-distant")) {
      return Sentence.of("input.place-confirm", error.values().getFirst());
    }
    return nestedSentences(error)
        .reduce(error, (whole, part) -> whole.replace(part, withoutCandidates(part)));
  }

  private static Stream<Sentence> nestedSentences(Sentence sentence) {
    return sentence.values().stream().filter(Sentence.class::isInstance).map(Sentence.class::cast);
  }

  /** Returns the position that the text denotes, followed by places with similar names. */
  public List<Found> search(String text, int limit) {
    Map<Position, Found> found = new LinkedHashMap<>();
    Typed.of(() -> input.position(text))
        .asOptional()
        .ifPresent(at -> found.put(at, found(titleOf(at), text, at)));
    for (Map.Entry<String, Position> point : input.points().reversed()) {
      if (point.getKey().toUpperCase(Locale.ROOT).contains(text.toUpperCase(Locale.ROOT))) {
        found.putIfAbsent(
            point.getValue(), found(point.getKey(), point.getKey(), point.getValue()));
      }
    }
    Position near = input.searchCentre().orElse(null);
    input
        .gazetteer()
        .ifPresent(gazetteer -> {
          for (Landmark place : gazetteer.search(text, near, limit)) {
            found.putIfAbsent(
                place.position(),
                found(place.title(), gazetteer.unambiguousText(place), place.position()));
          }
        });
    return found.values().stream().limit(limit).toList();
  }

  private static Found found(String title, String text, Position at) {
    return new Found(title, text, at.latNanodegrees(), at.lngNanodegrees());
  }

  private String titleOf(Position at) {
    return nearestNamedPoint(at)
        .filter(point -> point.getValue().equals(at))
        .map(Map.Entry::getKey)
        .or(() -> landmarkAt(at))
        .orElseGet(() -> TypedPosition.readable(at));
  }

  /** Returns the coordinates, preceded by the title of the town or airport that lies there. */
  String titleAndCoordinates(Position at) {
    return landmarkAt(at).map(title -> title + ", ").orElse("") + TypedPosition.readable(at);
  }

  private Optional<String> landmarkAt(Position at) {
    return input.gazetteer().flatMap(gazetteer -> gazetteer.at(at)).map(Landmark::title);
  }

  /**
   * Describes a position as in {@code 314° true 12 NM from Bern}, or by its coordinates if no named
   * point or town is near.
   */
  public Sentence describePosition(long latNanodegrees, long lngNanodegrees) {
    Position at = new Position(latNanodegrees, lngNanodegrees);
    return nearestNamedPlace(at)
        .map(place -> describeFrom(place.getKey(), place.getValue(), at))
        .orElseGet(() -> Sentence.verbatim(TypedPosition.readable(at)));
  }

  /**
   * Returns the named point or town by which {@link #describePosition} describes a position, or the
   * position itself if none is near.
   */
  public Found nearestLandmark(long latNanodegrees, long lngNanodegrees) {
    Position at = new Position(latNanodegrees, lngNanodegrees);
    Map.Entry<String, Position> place =
        nearestNamedPlace(at).orElseGet(() -> Map.entry(TypedPosition.readable(at), at));
    return found(place.getKey(), TypedPosition.readable(place.getValue()), place.getValue());
  }

  /**
   * Returns the name of the point, town or airport at a position, or else of the named point or
   * town near it. The result is empty if none is near.
   */
  public Optional<ShortName> shortName(long latNanodegrees, long lngNanodegrees) {
    Position at = new Position(latNanodegrees, lngNanodegrees);
    return nearestNamedPoint(at)
        .filter(point -> point.getValue().equals(at))
        .map(Map.Entry::getKey)
        .or(() ->
            input.gazetteer().flatMap(all -> all.at(at).map(place -> shortNameOf(place, all))))
        .map(name ->
            new ShortName(
                name,
                false,
                input.gazetteer().flatMap(all -> all.at(at)).map(Landmark::country).orElse("")))
        .or(() ->
            nearestNamedPlace(at, PlaceDirectory::nearestTown)
                .map(place ->
                    new ShortName(
                        place.getKey(), place.getValue().distanceMm(at) > AT_PLACE_MM, "")));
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

  /** Returns a wording of areas that uses the named points and towns. */
  public AreaWording areaWording() {
    return new AreaWording(this::nearestNamedPlace);
  }

  private Optional<Map.Entry<String, Position>> nearestNamedPlace(Position at) {
    return nearestNamedPlace(at, PlaceDirectory::townNear);
  }

  private Optional<Map.Entry<String, Position>> nearestNamedPlace(
      Position at, BiFunction<PlaceDirectory, Position, Optional<Landmark>> findTown) {
    return nearestNamedPoint(at)
        .filter(point -> point.getValue().distanceMm(at) <= NAMED_POINT_RANGE_MM)
        .or(() ->
            input
                .gazetteer()
                .flatMap(gazetteer -> findTown.apply(gazetteer, at))
                .map(town -> Map.entry(town.name(), town.position())));
  }

  /** Each point is listed by its short name and then by its title, so this finds the title. */
  private Optional<Map.Entry<String, Position>> nearestNamedPoint(Position at) {
    return input.points().reversed().stream()
        .min(Comparator.comparingLong(point -> point.getValue().distanceMm(at)));
  }

  private static Sentence describeFrom(String name, Position from, Position at) {
    long miles = Math.round((double) from.distanceMm(at) / TypedDistance.NAUTICAL_MILE_MM);
    if (miles == 0) {
      return Sentence.of("place.over", name);
    }
    long degrees = Math.round(from.initialBearingMillidegrees(at) / 1000.0);
    return AreaWording.describeBearing(name, degrees, miles);
  }
}
