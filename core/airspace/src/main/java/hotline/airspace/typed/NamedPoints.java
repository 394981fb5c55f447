package hotline.airspace.typed;

import hotline.airspace.Position;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The named points of the terms, together with a party's own points and a gazetteer. These travel
 * in the list because the components of {@link InputReader} have been released. They are not
 * elements of it, so no position is ever described by a party's private name. Instances are
 * thread-safe.
 */
final class NamedPoints extends AbstractList<Map.Entry<String, Position>> {
  private static final int CANDIDATES_MAX = 8;
  private static final int RESOLVED_TEXTS_MAX = 256;

  /** Two sources that give a name within this distance of each other mean the same place. */
  private static final long SAME_PLACE_MM = TypedDistance.NAUTICAL_MILE_MM;

  /** An own point this close to the centre of a town of its name lies in that town. */
  private static final long SAME_TOWN_MM = 3 * TypedDistance.NAUTICAL_MILE_MM;

  /** The parties may give the name of a town to a point as far from it as its airport. */
  private static final long SAME_AS_AGREED_MM = 10 * TypedDistance.NAUTICAL_MILE_MM;

  /** Namesakes this close to each other can both be meant, wherever the line's area ends. */
  private static final long RIVAL_RANGE_MM = 100 * TypedDistance.NAUTICAL_MILE_MM;

  /** The distance within which an own point remains a possible meaning of its name. */
  private static final long OWN_POINT_RANGE_MM = 1_000 * TypedDistance.NAUTICAL_MILE_MM;

  /** See {@link InputReader#withOwnPoints}. */
  record Party(
      Function<String, List<Position>> points,
      @Nullable Predicate<Position> isInArea,
      Function<Position, Optional<Airfield>> airfields) {}

  /** One meaning of a name, and the text that denotes it alone. */
  private record Candidate(Position position, Supplier<String> text, CharSequence title) {}

  private final List<Map.Entry<String, Position>> points;
  private final PlaceDirectory gazetteer;
  private final Predicate<Position> isLocal;
  private final Supplier<List<Position>> inUse;
  private final @Nullable Party party;

  /** Reading one sortie asks for each of its places several times. */
  private final Map<String, Position> resolvedTexts = Collections.synchronizedMap(new HashMap<>());

  NamedPoints(
      List<Map.Entry<String, Position>> points,
      PlaceDirectory gazetteer,
      Predicate<Position> isLocal,
      Supplier<List<Position>> inUse,
      @Nullable Party party) {
    this.inUse = inUse;
    this.isLocal = isLocal;
    this.points = List.copyOf(points);
    this.gazetteer = gazetteer;
    this.party = party;
  }

  NamedPoints with(Party next) {
    return new NamedPoints(points, gazetteer, isLocal, inUse, next);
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

  /** Returns the position of a text, which is parsed only the first time. */
  Position resolve(String text, Function<String, Position> parser) {
    Position position = resolvedTexts.get(text);
    if (position == null) {
      position = parser.apply(text);
      if (resolvedTexts.size() < RESOLVED_TEXTS_MAX) {
        resolvedTexts.put(text, position);
      }
    }
    return position;
  }

  List<Position> ownPointsNamed(String name) {
    return party == null ? List.of() : party.points().apply(name);
  }

  Optional<Airfield> airfieldAt(Position position) {
    return party == null
        ? Airfield.ofAirportAt(position, gazetteer)
        : party.airfields().apply(position);
  }

  boolean isLocal(Position position) {
    return isLocal.test(position);
  }

  /**
   * Looks up a name in all sources. An own point that lies at one of several towns of its name says
   * which of them the party means. Otherwise no source hides another.
   *
   * @param agreed the position that the terms give it
   * @throws BadInput if the name is ambiguous or distant
   */
  Optional<Position> find(String name, Optional<Position> agreed) {
    List<Position> listed = Stream.concat(agreed.stream(), ownPointsNamed(name).stream()).toList();
    if (listed.isEmpty()) {
      return findInGazetteer(name);
    }
    List<Landmark> namesakes = gazetteer.find(name);
    List<Landmark> rivals =
        namesakes.stream().filter(place -> isRival(place, name, listed)).toList();
    if (agreed.isEmpty() && listed.size() == 1) {
      Position own = listed.getFirst();
      if (namesakes.stream().anyMatch(place -> place.position().distanceMm(own) <= sameMm(place))
          && (rivals.stream().map(Landmark::position).noneMatch(this::isWhereFlown)
              || isWhereFlown(own))) {
        return Optional.of(own);
      }
    }
    return Optional.of(choose(name, agreed, rivals));
  }

  /**
   * Returns whether a town or an airport can be meant instead of the listed points of a name. A
   * distant town counts only by its main name, so the point KILO is not questioned against Kiel,
   * and only if no listed point is known to lie where the party flies.
   */
  private boolean isRival(Landmark place, String name, List<Position> listed) {
    Position at = place.position();
    return distanceToNearestMm(at, listed) <= RIVAL_RANGE_MM
        || (isLocal(at) && (party == null || isWhereFlown(at)))
        || (place.code().isEmpty()
            && TypedBearing.withoutAccents(place.name()).equals(TypedBearing.withoutAccents(name))
            && listed.stream().noneMatch(point -> isInArea(point) || isNearPositionInUse(point)));
  }

  private static long sameMm(Landmark place) {
    return place.code().isEmpty() ? SAME_TOWN_MM : SAME_PLACE_MM;
  }

  private boolean isWhereFlown(Position position) {
    return (party != null && party.isInArea() != null)
        ? isInArea(position)
        : isNearPositionInUse(position);
  }

  private boolean isNearPositionInUse(Position position) {
    return centres().stream().anyMatch(each -> each.distanceMm(position) <= RIVAL_RANGE_MM);
  }

  /**
   * Chooses among the meanings of a name that the terms or the party's list have. One of several is
   * meant only if no other lies in the line's area or near it.
   *
   * @throws BadInput if the name is ambiguous
   */
  Position choose(String name, Optional<Position> agreed, List<Landmark> namesakes) {
    List<Candidate> distinct = new ArrayList<>();
    agreed.ifPresent(at -> distinct.add(candidateAt(at, "input.place-of-terms")));
    for (Position own : ownPointsNamed(name)) {
      addIfApart(distinct, candidateAt(own, "input.place-of-list"), SAME_PLACE_MM);
    }
    for (Landmark place : namesakes) {
      if (agreed.filter(at -> at.distanceMm(place.position()) <= SAME_AS_AGREED_MM).isEmpty()) {
        addIfApart(distinct, candidateFor(place), sameMm(place));
      }
    }
    return distinct.size() == 1
        ? distinct.getFirst().position()
        : findOnlyOneInArea(distinct)
            .filter(at ->
                distinct.stream()
                        .filter(it -> it.position().distanceMm(at) <= RIVAL_RANGE_MM)
                        .count()
                    == 1)
            .filter(at -> !wouldHideOwnPoint(at, ownPointsNamed(name)))
            .orElseThrow(() -> ambiguous(name, distinct));
  }

  private static boolean wouldHideOwnPoint(Position chosen, List<Position> own) {
    long nearestMm = distanceToNearestMm(chosen, own);
    return nearestMm > SAME_PLACE_MM && nearestMm <= OWN_POINT_RANGE_MM;
  }

  private static void addIfApart(List<Candidate> distinct, Candidate next, long sameMm) {
    if (distinct.stream().allMatch(it -> it.position().distanceMm(next.position()) > sameMm)) {
      distinct.add(next);
    }
  }

  private Optional<Position> findInGazetteer(String name) {
    List<Landmark> found = name.isBlank() ? List.of() : gazetteer.find(name);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    List<Candidate> candidates = found.stream().map(this::candidateFor).toList();
    Position first = found.getFirst().position();
    if (found.stream().anyMatch(each -> !each.position().equals(first))) {
      return Optional.of(
          findOnlyOneInArea(candidates).orElseThrow(() -> ambiguous(name, candidates)));
    }
    if (name.contains(",") || isIcaoCodeWithoutArea(name, found) || isLocal.test(first)) {
      return Optional.of(first);
    }
    throw new BadInput("input.place-distant", name, describe(candidates));
  }

  /** No airport is distant from a line without an area. A code of three letters may be a beacon. */
  private boolean isIcaoCodeWithoutArea(String name, List<Landmark> found) {
    return party != null
        && party.isInArea() == null
        && found.stream().anyMatch(each -> TypedRoute.hasIcaoCode(each, name));
  }

  private boolean isInArea(Position position) {
    Predicate<Position> area = party == null ? null : party.isInArea();
    return area != null && area.test(position);
  }

  private Optional<Position> findOnlyOneInArea(List<Candidate> candidates) {
    List<Position> inArea =
        candidates.stream().map(Candidate::position).distinct().filter(this::isInArea).toList();
    return inArea.size() == 1 ? Optional.of(inArea.getFirst()) : Optional.empty();
  }

  private Candidate candidateFor(Landmark place) {
    return new Candidate(place.position(), () -> gazetteer.unambiguousText(place), place.title());
  }

  private static Candidate candidateAt(Position position, String sourceKey) {
    return new Candidate(
        position,
        () -> TypedPosition.write(position).replaceAll("(\\.\\d+?)0+ ", "$1 "),
        Sentence.of(sourceKey));
  }

  private BadInput ambiguous(String name, List<Candidate> candidates) {
    return new BadInput("input.place-ambiguous", name, candidates.size(), describe(candidates));
  }

  /** Lists the places in the line's area first, and otherwise those nearest to {@link #centres}. */
  private Sentence describe(List<Candidate> candidates) {
    List<Position> centres = centres();
    return Sentence.join(
        "; ",
        candidates.stream()
            .sorted(
                Comparator.comparing((Candidate each) -> !isInArea(each.position()))
                    .thenComparingLong(each -> distanceToNearestMm(each.position(), centres)))
            .limit(CANDIDATES_MAX)
            .map(each ->
                Sentence.of(
                    "input.place-candidate",
                    each.text().get(),
                    each.title(),
                    TypedPosition.readable(each.position())))
            .toList());
  }

  /** Returns the positions in use or, if there are none, the first named point. */
  List<Position> centres() {
    List<Position> used = inUse.get();
    return used.isEmpty() && !isEmpty() ? List.of(getFirst().getValue()) : used;
  }

  private static long distanceToNearestMm(Position place, List<Position> centres) {
    return centres.stream().mapToLong(place::distanceMm).min().orElse(0);
  }
}
