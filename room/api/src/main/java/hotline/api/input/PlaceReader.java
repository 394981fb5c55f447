package hotline.api.input;

import hotline.airspace.Position;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.Landmark;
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
import java.util.stream.Stream;

/**
 * Searches for places, and describes positions by the named points and towns near them. No
 * description uses an own point, so all parties read the same words.
 */
public final class PlaceReader {
  /** Within this distance, a named point is preferred, because the parties agreed on its name. */
  private static final long NAMED_POINT_RANGE_MM = 15 * TypedDistance.NAUTICAL_MILE_MM;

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
        .map(place -> describeFrom(place, at))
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

  /** Returns a wording of areas that uses the named points and towns. */
  public AreaWording areaWording() {
    return new AreaWording(this::nearestNamedPlace);
  }

  Optional<Map.Entry<String, Position>> nearestNamedPlace(Position at) {
    return nearestNamedPoint(at)
        .filter(point -> point.getValue().distanceMm(at) <= NAMED_POINT_RANGE_MM)
        .or(() ->
            input
                .gazetteer()
                .flatMap(gazetteer -> gazetteer.townNear(at))
                .map(town -> Map.entry(town.name(), town.position())));
  }

  /** Each point is listed by its short name and then by its title, so this finds the title. */
  Optional<Map.Entry<String, Position>> nearestNamedPoint(Position at) {
    return input.points().reversed().stream()
        .min(Comparator.comparingLong(point -> point.getValue().distanceMm(at)));
  }

  static Sentence describeFrom(Map.Entry<String, Position> place, Position at) {
    String name = place.getKey();
    Position from = place.getValue();
    long miles = Math.round((double) from.distanceMm(at) / TypedDistance.NAUTICAL_MILE_MM);
    if (miles == 0) {
      return Sentence.of("place.over", name);
    }
    long degrees = Math.round(from.initialBearingMillidegrees(at) / 1000.0);
    return AreaWording.describeBearing(name, degrees, miles);
  }
}
