package hotline.node.points;

import hotline.airspace.Position;
import hotline.airspace.typed.Typed;
import hotline.airspace.typed.TypedDistance;
import hotline.api.query.PointApi;
import hotline.api.query.PointApi.PointSource;
import hotline.node.config.Base;
import hotline.text.BadInput;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One version of the party's list. A name can have several positions, because the names of beacons
 * are not unique. Case, accents and hyphens make no difference in a name. Instances are immutable,
 * and are equal only to themselves.
 */
public final class PointList {
  public static final PointList EMPTY = new PointList(new TreeMap<>());

  /** Stands for a list that cannot be read, and that may therefore contain any name. */
  static final PointList UNKNOWN = new PointList(new TreeMap<>(), List.of(), true);

  private static final int STRETCHES_MAX = 5_000;

  /** The square degrees of a large country. */
  private static final int REGION_SQUARES_MAX = 150;

  /** The shortest length of a degree of latitude, so that a search misses no point. */
  private static final double DEGREE_MIN_MM = 110_574_000;

  private static final Pattern ACCENT = Pattern.compile("\\p{M}");

  /** A point that is corrected by no more than this keeps its elevation. */
  private static final long SAME_GROUND_MM = TypedDistance.NAUTICAL_MILE_MM;

  private final SortedMap<String, List<ListedPlace>> placesByName;
  private final List<Base> bases;
  private final Map<String, List<ListedPlace>> basesByName;
  private final boolean isUnknown;
  private final KnownAirfields airfields;

  /** The latest result of {@link #withBases}. Caches rely on getting the same instance again. */
  private volatile @Nullable PointList extended;

  /** Built on first use, because a party that types names seldom looks up a position. */
  private volatile @Nullable NavigableMap<Long, List<ListedPlace>> pointsByLatitude;

  private volatile @Nullable List<Position> region;

  private PointList(SortedMap<String, List<ListedPlace>> placesByName) {
    this(placesByName, List.of(), false);
  }

  private PointList(
      SortedMap<String, List<ListedPlace>> placesByName, List<Base> bases, boolean isUnknown) {
    this.placesByName = placesByName;
    this.bases = bases;
    this.isUnknown = isUnknown;
    basesByName =
        bases.stream().map(ListedPlace::of).collect(Collectors.groupingBy(it -> fold(it.name())));
    airfields = new KnownAirfields(points().filter(ListedPlace::servesAsAirfield).toList());
  }

  /**
   * Returns this list with the bases of the settings, for looking up places. A base has its name
   * unless an entry of the list has it. {@link #search} omits the bases, so they are never stored.
   */
  public PointList withBases(List<Base> configured) {
    if (configured.equals(bases)) {
      return this;
    }
    PointList list = extended;
    if (list == null || !list.bases.equals(configured)) {
      list = new PointList(placesByName, configured, isUnknown);
      extended = list;
    }
    return list;
  }

  public KnownAirfields airfields() {
    return airfields;
  }

  private static String fold(String name) {
    String plain = Typed.plain(name.replace('-', ' '));
    return ACCENT.matcher(Normalizer.normalize(plain, Normalizer.Form.NFD)).replaceAll("");
  }

  /** Returns the entries whose names contain a text, in the order of their names. */
  public List<ListedPlace> search(String text) {
    String wanted = fold(text);
    return placesByName.entrySet().stream()
        .filter(each -> each.getKey().contains(wanted))
        .flatMap(each -> each.getValue().stream())
        .toList();
  }

  /** Returns the points and stretches that have a name. */
  public List<ListedPlace> named(String name) {
    if (placesByName.isEmpty() && bases.isEmpty()) {
      return List.of();
    }
    String key = fold(name);
    return placesByName.getOrDefault(key, basesByName.getOrDefault(key, List.of()));
  }

  /**
   * Completes a new entry from the point that it replaces, so that correcting a position or loading
   * a list again does not remove a mark. The elevation is kept only if the point has hardly moved.
   */
  public ListedPlace complete(ListedPlace next) {
    List<ListedPlace> before = named(next.name()).stream().filter(it -> !it.isStretch()).toList();
    if (next.isStretch() || before.isEmpty()) {
      return next;
    }
    ToLongFunction<ListedPlace> distanceMm =
        it -> it.positions().getFirst().distanceMm(next.positions().getFirst());
    ListedPlace nearest = Collections.min(before, Comparator.comparingLong(distanceMm));
    return next.withSite(
        next.airfield() == null ? nearest.airfield() : next.airfield(),
        next.elevationFt() == null && distanceMm.applyAsLong(nearest) <= SAME_GROUND_MM
            ? nearest.elevationFt()
            : next.elevationFt());
  }

  /** Returns a list in which the points that meet a condition are airfields, or are not. */
  public PointList withMarks(Predicate<ListedPlace> condition, boolean isAirfield) {
    return EMPTY.with(
        search("").stream()
            .map(it -> condition.test(it) ? it.withSite(isAirfield, it.elevationFt()) : it)
            .toList());
  }

  /**
   * Returns the positions of the points that have a name.
   *
   * @throws BadInput if the list is unknown and could have the name, which must then not be taken
   *     for a town or any other place
   */
  public List<Position> positionsOf(String name) {
    if (isUnknown && ListedPlace.canNamePoint(name.replaceAll("[\\s\\h]+", " ").strip())) {
      throw new BadInput("points.name-unconfirmed", name);
    }
    return named(name).stream()
        .filter(each -> !each.isStretch())
        .map(each -> each.positions().getFirst())
        .toList();
  }

  /** Returns the point that has this name and lies at this position. */
  public Optional<ListedPlace> findPoint(String name, Position position) {
    return named(name).stream()
        .filter(each -> !each.isStretch() && each.positions().contains(position))
        .findFirst();
  }

  /** Returns the name and the position of the nearest point within a distance, if any. */
  public Optional<Map.Entry<String, Position>> nearestPoint(Position at, long rangeMm) {
    long lat = at.latNanodegrees();
    long range = (long) Math.ceil(1e9 * rangeMm / DEGREE_MIN_MM);
    double cosine = Math.cos(Math.toRadians(lat / 1e9));
    ToDoubleFunction<Position> planarDistance =
        point ->
            Math.hypot(
                (double) (point.latNanodegrees() - lat),
                cosine
                    * Math.IEEEremainder(
                        (double) (point.lngNanodegrees() - at.lngNanodegrees()), 360e9));
    return pointsByLatitude().subMap(lat - range, true, lat + range, true).values().stream()
        .flatMap(List::stream)
        .map(each -> Map.entry(each.name(), each.positions().getFirst()))
        .min(Comparator.comparingDouble(each -> planarDistance.applyAsDouble(each.getValue())))
        .filter(each -> each.getValue().distanceMm(at) <= rangeMm);
  }

  /**
   * Returns positions that show where the party flies: one for each square degree with a point. A
   * list that covers a continent shows nothing, so only its entered points then count.
   */
  public List<Position> region() {
    List<Position> positions = region;
    if (positions == null) {
      positions = onePerSquareDegree(points());
      if (positions.size() > REGION_SQUARES_MAX) {
        positions = onePerSquareDegree(points().filter(each -> each.source() != PointSource.FILE));
      }
      region = positions;
    }
    return positions;
  }

  private static List<Position> onePerSquareDegree(Stream<ListedPlace> points) {
    Map<List<Long>, Position> bySquare = new LinkedHashMap<>();
    points
        .map(each -> each.positions().getFirst())
        .forEach(at ->
            bySquare.putIfAbsent(
                List.of(
                    Math.floorDiv(at.latNanodegrees(), 1_000_000_000L),
                    Math.floorDiv(at.lngNanodegrees(), 1_000_000_000L)),
                at));
    return List.copyOf(bySquare.values());
  }

  private NavigableMap<Long, List<ListedPlace>> pointsByLatitude() {
    NavigableMap<Long, List<ListedPlace>> index = pointsByLatitude;
    if (index == null) {
      index =
          points()
              .collect(
                  Collectors.groupingBy(
                      each -> each.positions().getFirst().latNanodegrees(),
                      TreeMap::new,
                      Collectors.toList()));
      pointsByLatitude = index;
    }
    return index;
  }

  private Stream<ListedPlace> points() {
    return Stream.concat(placesByName.values().stream(), basesByName.values().stream())
        .flatMap(List::stream)
        .filter(each -> !each.isStretch());
  }

  /** Returns a stretch in the direction of flight, whichever direction the list has. */
  public Optional<ListedPlace> findStretch(String from, String airway, String to) {
    String name = String.join(" ", from, airway, to);
    return findStretch(name)
        .or(() ->
            findStretch(String.join(" ", to, airway, from))
                .map(it ->
                    new ListedPlace(
                        name,
                        true,
                        it.positions().reversed(),
                        it.source(),
                        it.changed(),
                        null,
                        null)));
  }

  private Optional<ListedPlace> findStretch(String name) {
    return named(name).stream().filter(ListedPlace::isStretch).findFirst();
  }

  /**
   * Returns a list in which some entries replace all others of their names.
   *
   * @throws BadInput if the list would be too long, or a stretch is given with two courses
   */
  public PointList with(List<ListedPlace> entries) {
    Map<String, List<ListedPlace>> added = new TreeMap<>();
    for (ListedPlace entry : entries) {
      List<ListedPlace> namesakes =
          added.computeIfAbsent(fold(entry.name()), _ -> new ArrayList<>());
      if (namesakes.stream().anyMatch(each -> each.positions().equals(entry.positions()))) {
        continue;
      }
      if (namesakes.size() >= namesakesMaxOf(entry)) {
        throw new BadInput("points.repeated", entry.name());
      }
      namesakes.add(entry);
    }
    var next = new TreeMap<>(placesByName);
    added.forEach((name, namesakes) -> next.put(name, List.copyOf(namesakes)));
    List<ListedPlace> all = next.values().stream().flatMap(List::stream).toList();
    long stretchCount = all.stream().filter(ListedPlace::isStretch).count();
    if (stretchCount > STRETCHES_MAX || all.size() - stretchCount > PointApi.POINTS_MAX) {
      throw new BadInput("points.full", PointApi.POINTS_MAX, STRETCHES_MAX);
    }
    return new PointList(next);
  }

  private static int namesakesMaxOf(ListedPlace entry) {
    return entry.isStretch() ? 1 : PointApi.NAMESAKES_MAX;
  }

  /** Returns a test for those of some entries whose name has too many positions among them. */
  public static Predicate<ListedPlace> isTooFrequentIn(List<ListedPlace> entries) {
    Map<String, Set<List<Position>>> positionsByName = new HashMap<>();
    for (ListedPlace each : entries) {
      positionsByName
          .computeIfAbsent(fold(each.name()), _ -> new HashSet<>())
          .add(each.positions());
    }
    return entry ->
        positionsByName.getOrDefault(fold(entry.name()), Set.of()).size() > namesakesMaxOf(entry);
  }

  /** Returns a list without the entries of a name. */
  public PointList without(String name) {
    var next = new TreeMap<>(placesByName);
    next.remove(fold(name));
    return new PointList(next);
  }
}
