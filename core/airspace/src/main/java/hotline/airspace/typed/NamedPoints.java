package hotline.airspace.typed;

import hotline.airspace.Position;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.AbstractList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A list of named points, together with a gazetteer for the names that the list lacks. The
 * gazetteer travels in the list because the components of {@link InputReader} have been released.
 * Instances are immutable.
 */
final class NamedPoints extends AbstractList<Map.Entry<String, Position>> {
  private static final int CANDIDATES_MAX = 8;

  private final List<Map.Entry<String, Position>> points;
  private final PlaceDirectory gazetteer;
  private final Predicate<Position> isLocal;
  private final Supplier<List<Position>> inUse;

  NamedPoints(
      List<Map.Entry<String, Position>> points,
      PlaceDirectory gazetteer,
      Predicate<Position> isLocal,
      Supplier<List<Position>> inUse) {
    this.inUse = inUse;
    this.isLocal = isLocal;
    this.points = List.copyOf(points);
    this.gazetteer = gazetteer;
  }

  @Override
  public Map.Entry<String, Position> get(int index) {
    return points.get(index);
  }

  @Override
  public int size() {
    return points.size();
  }

  PlaceDirectory gazetteer() {
    return gazetteer;
  }

  /**
   * Looks up a town or an airport.
   *
   * @throws BadInput if several places have the name, or if the only one is not local and the name
   *     has no qualifier; the message lists the candidates nearest to {@link #centres}
   */
  Optional<Position> findInGazetteer(String name) {
    List<Landmark> found = name.isBlank() ? List.of() : gazetteer.find(name);
    List<Position> positions = found.stream().map(Landmark::position).distinct().toList();
    boolean isUnique = positions.size() == 1;
    if (positions.isEmpty()
        || (isUnique && (name.contains(",") || isLocal.test(positions.getFirst())))) {
      return positions.stream().findFirst();
    }
    List<Position> centres = centres();
    List<Sentence> candidates =
        found.stream()
            .sorted(Comparator.comparingLong(place -> distanceToNearestMm(place, centres)))
            .limit(CANDIDATES_MAX)
            .map(place ->
                Sentence.of(
                    "input.place-candidate",
                    gazetteer.unambiguousText(place),
                    place.title(),
                    TypedPosition.readable(place.position())))
            .toList();
    Sentence list = Sentence.join("; ", candidates);
    throw isUnique
        ? new BadInput("input.place-distant", name, list)
        : new BadInput("input.place-ambiguous", name, found.size(), list);
  }

  /** Returns the positions in use or, if there are none, the first named point. */
  List<Position> centres() {
    List<Position> used = inUse.get();
    return used.isEmpty() && !isEmpty() ? List.of(getFirst().getValue()) : used;
  }

  private static long distanceToNearestMm(Landmark place, List<Position> centres) {
    return centres.stream().mapToLong(place.position()::distanceMm).min().orElse(0);
  }
}
