package hotline.node.points;

import hotline.airspace.Position;
import hotline.airspace.typed.Typed;
import hotline.api.query.PointApi;
import hotline.text.BadInput;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * One version of the party's list. A name can have several positions, because the names of beacons
 * are not unique. Case, accents and hyphens make no difference in a name. Instances are immutable,
 * and are equal only to themselves.
 */
public final class PointList {
  public static final PointList EMPTY = new PointList(new TreeMap<>());

  /** Stands for a list that cannot be read, and that may therefore contain any name. */
  static final PointList UNKNOWN = new PointList(new TreeMap<>());

  private static final int STRETCHES_MAX = 5_000;

  private static final Pattern ACCENT = Pattern.compile("\\p{M}");

  private final SortedMap<String, List<ListedPlace>> placesByName;

  private PointList(SortedMap<String, List<ListedPlace>> placesByName) {
    this.placesByName = placesByName;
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
    return placesByName.isEmpty() ? List.of() : placesByName.getOrDefault(fold(name), List.of());
  }

  /**
   * Returns the positions of the points that have a name.
   *
   * @throws BadInput if the list is unknown and could have the name, which must then not be taken
   *     for a town or any other place
   */
  public List<Position> positionsOf(String name) {
    if (equals(UNKNOWN) && ListedPlace.canNamePoint(name.replaceAll("[\\s\\h]+", " ").strip())) {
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

  /** Returns a stretch in the direction of flight, whichever direction the list has. */
  public Optional<ListedPlace> findStretch(String from, String airway, String to) {
    String name = String.join(" ", from, airway, to);
    return findStretch(name)
        .or(() ->
            findStretch(String.join(" ", to, airway, from))
                .map(it ->
                    new ListedPlace(
                        name, true, it.positions().reversed(), it.source(), it.changed())));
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
