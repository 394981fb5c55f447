package hotline.airspace.table;

import hotline.airspace.Position;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedPosition;
import hotline.text.BadInput;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The columns of a table that has one position in each row. The table may give it in several
 * notations, such as degrees and MGRS, which must then agree. Instances are immutable.
 */
public final class PositionColumns {
  private static final long AGREEMENT_MM = TypedDistance.NAUTICAL_MILE_MM;

  private final List<CoordinateColumns> pairs;

  /** The columns that hold a whole position in one cell. */
  private final List<Integer> cells;

  /** Those of them whose headings mention the south or the west, as "Position (°S, °W)" does. */
  private final List<Integer> cellsNeedingSigns;

  private final TableSample table;

  private PositionColumns(TableSample table, List<CoordinateColumns> pairs, List<Integer> cells) {
    this.table = table;
    this.pairs = List.copyOf(pairs);
    this.cells = cells;
    cellsNeedingSigns =
        cells.stream()
            .filter(column ->
                !table.isVersion5()
                    && Stream.of(Axis.values())
                        .anyMatch(axis -> table.signOf(axis, column, -1) != HeadingSign.USUAL))
            .toList();
  }

  /** Returns the axes that a row of headings names. */
  public static Set<Axis> axesIn(List<String> headings) {
    Set<Axis> axes = EnumSet.noneOf(Axis.class);
    for (String text : headings) {
      var heading = new CoordinateHeading(text);
      Stream.of(Axis.values()).filter(heading::names).forEach(axes::add);
    }
    return axes;
  }

  /** Returns whether a row could be the headings of a table with positions. */
  public static boolean areNamedIn(List<String> headings) {
    return axesIn(headings).size() == 2
        || headings.stream().anyMatch(each -> new CoordinateHeading(each).namesPosition());
  }

  /**
   * Finds the columns, or returns empty if the table has no position.
   *
   * @param isFree whether a column is not known to hold something else
   * @throws BadInput if latitudes and longitudes cannot be paired
   */
  public static Optional<PositionColumns> find(TableSample table, IntPredicate isFree) {
    List<CoordinateColumns> pairs = findPairs(table, isFree, true);
    if (pairs.isEmpty()) {
      pairs = findPairs(table, isFree, false);
    }
    List<Integer> named =
        IntStream.range(0, table.width())
            .filter(column -> isFree.test(column) && table.meaning(column).namesPosition())
            .boxed()
            .toList();
    // Beside coordinates, a column such as "Location" may only describe the place.
    List<Integer> filled =
        named.stream()
            .filter(
                column -> table.most(column, it -> TypedPosition.read(it).asOptional().isPresent()))
            .toList();
    List<Integer> cells = pairs.isEmpty() && filled.isEmpty() ? named : filled;
    return pairs.isEmpty() && cells.isEmpty()
        ? Optional.empty()
        : Optional.of(new PositionColumns(table, pairs, cells));
  }

  /**
   * Pairs the latitudes with the longitudes, from left to right.
   *
   * @param isPlain false to accept further words that both headings have, as in "Site latitude"
   */
  private static List<CoordinateColumns> findPairs(
      TableSample table, IntPredicate isFree, boolean isPlain) {
    List<CoordinateColumns> pairs = new ArrayList<>();
    Set<Integer> used = new HashSet<>();
    IntPredicate isUnused = column -> isFree.test(column) && !used.contains(column);
    while (true) {
      int lat = findDegrees(table, Axis.LATITUDE, isUnused, isPlain);
      int lng = findDegrees(table, Axis.LONGITUDE, isUnused, isPlain);
      if (lat < 0 || lng < 0) {
        if (!pairs.isEmpty() && Math.max(lat, lng) >= 0) {
          throw new BadInput("csv.column-twice", lat >= 0 ? "lat" : "lon");
        }
        return pairs;
      }
      if (!table.meaning(lat).unknownWords().equals(table.meaning(lng).unknownWords())) {
        return List.of();
      }
      var pair = new CoordinateColumns(table, lat, lng, isUnused, true);
      pairs.add(pair);
      used.addAll(List.of(lat, lng));
      Stream.of(Axis.values()).forEach(axis -> used.addAll(pair.partsOf(axis).values()));
    }
  }

  private static int findDegrees(
      TableSample table, Axis axis, IntPredicate isFree, boolean isPlain) {
    return IntStream.range(0, table.width())
        .filter(column -> table.meaning(column).namesDegrees(axis))
        .filter(column -> table.meaning(column).isUnderstood() == isPlain && isFree.test(column))
        .filter(column -> !table.holdsWords(column))
        .findFirst()
        .orElse(-1);
  }

  /** Returns the columns that hold the degrees of a latitude or a longitude. */
  public List<Integer> degreeColumns() {
    return pairs.stream().flatMap(pair -> Stream.of(Axis.values()).map(pair::degreesOf)).toList();
  }

  /** Returns whether a column holds whole positions. */
  public boolean readsWhole(int column) {
    return cells.contains(column);
  }

  /**
   * Returns the position of a row, or empty if its cells have none.
   *
   * @throws BadInput if one of its notations cannot be read, or two of them disagree
   */
  public Optional<Position> read(List<String> row) {
    IntFunction<String> cellAt = column -> TableSample.cell(row, column);
    List<String> texts = new ArrayList<>();
    for (CoordinateColumns pair : pairs) {
      if (Stream.of(Axis.values())
          .allMatch(axis -> TableSample.hasValue(cellAt.apply(pair.degreesOf(axis))))) {
        texts.add(pair.textOf(cellAt));
      }
    }
    for (int column : cells) {
      String text = cellAt.apply(column);
      if (TableSample.hasValue(text)) {
        // Without its letters, a grid reference such as 045 067 would pass for degrees.
        if (table.meaning(column).has(CoordinateHeading.Meaning.GRID)
            && text.chars().noneMatch(Character::isLetter)) {
          throw new BadInput("input.grid");
        }
        if (cellsNeedingSigns.contains(column)
            && text.chars().noneMatch(it -> it == '-' || Character.isLetter(it))) {
          throw new BadInput("table.hemisphere");
        }
        // A heading that is merged over two cells is missing above the second.
        if (column + 1 < table.width()
            && table.meaning(column + 1).isEmpty()
            && cellAt.apply(column + 1).matches("[-+]?\\d[\\d., ]*")) {
          throw new BadInput("table.unread-number");
        }
        texts.add(text);
      }
    }
    List<Position> found = texts.stream().map(TypedPosition::position).toList();
    if (found.stream().skip(1).anyMatch(each -> each.distanceMm(found.getFirst()) > AGREEMENT_MM)) {
      throw new BadInput("table.two-positions");
    }
    return found.stream().findFirst();
  }
}
