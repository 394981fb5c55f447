package hotline.flight;

import hotline.airspace.Footprint;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * A cell of the Global Area Reference System (GARS), which spans 30 minutes of arc each way. Its
 * edges are the geodesics between its corners, so the squares tile the ellipsoid, and lie within 31
 * m of the parallels.
 *
 * @param row the number of squares to the south of it
 * @param column the number of squares to the west of it, from the antimeridian
 */
record Square(int row, int column) implements Comparable<Square> {
  private static final long SIDE_NANODEGREES = 500_000_000;
  private static final int ROWS = 360;
  private static final int COLUMNS = 720;
  private static final String ROW_LETTERS = "ABCDEFGHJKLMNPQRSTUVWXYZ";

  /** The number of rows around each pole that are not used, because they are too narrow. */
  private static final int POLAR_ROWS = 4;

  /**
   * How far a footprint must reach into a square, about 11 cm. An area that is drawn along the grid
   * touches the squares around it, but does not need them.
   */
  private static final long INSET_NANODEGREES = 1_000;

  /** The greatest number of squares along a side of a rectangle, which keeps its outline valid. */
  private static final int RECTANGLE_SIDE_MAX = 40;

  private static final Comparator<Square> ORDER =
      Comparator.comparingInt(Square::row).thenComparingInt(Square::column);

  Square {
    column = Math.floorMod(column, COLUMNS);
  }

  /** Returns the square that has a position in its interior, or on its south or west edge. */
  static Square at(Position position) {
    return new Square(
        (int) ((position.latNanodegrees() + Position.LAT_MAX_NANODEGREES) / SIDE_NANODEGREES),
        (int) ((position.lngNanodegrees() + Position.LNG_MAX_NANODEGREES) / SIDE_NANODEGREES));
  }

  /** Returns whether a flight may use this square. */
  boolean isUsable() {
    return row >= POLAR_ROWS && row < ROWS - POLAR_ROWS;
  }

  /** Returns a usable square and the eight around it. */
  List<Square> neighbourhood() {
    List<Square> squares = new ArrayList<>();
    for (int north = -1; north <= 1; north++) {
      for (int east = -1; east <= 1; east++) {
        squares.add(new Square(row + north, column + east));
      }
    }
    return squares;
  }

  /** Returns the outline of this square, inset by {@link #INSET_NANODEGREES}. */
  Outline interior() {
    long south = latOf(row) + INSET_NANODEGREES;
    long north = latOf(row + 1) - INSET_NANODEGREES;
    long west = lngOf(column) + INSET_NANODEGREES;
    long east = lngOf(column + 1) - INSET_NANODEGREES;
    return new Outline(
        List.of(
            new Position(south, west),
            new Position(south, east),
            new Position(north, east),
            new Position(north, west)));
  }

  /** Returns the GARS designator, such as {@code 374MJ}. */
  String designator() {
    int letters = ROW_LETTERS.length();
    return String.format(
        Locale.ROOT,
        "%03d%c%c",
        column + 1,
        ROW_LETTERS.charAt(row / letters),
        ROW_LETTERS.charAt(row % letters));
  }

  /**
   * Merges squares into rectangles, from the south-west. The result depends only on the set, so
   * neither the shapes nor their order reveal the direction of a flight.
   */
  static List<Outline> toRectangles(Set<Square> squares) {
    NavigableSet<Square> remaining = new TreeSet<>(squares);
    List<Outline> rectangles = new ArrayList<>();
    while (!remaining.isEmpty()) {
      Square first = remaining.getFirst();
      int width = 1;
      while (width < RECTANGLE_SIDE_MAX
          && first.column + width < COLUMNS
          && remaining.contains(new Square(first.row, first.column + width))) {
        width++;
      }
      int height = 0;
      while (height < RECTANGLE_SIDE_MAX && remaining.containsAll(first.run(height, width))) {
        first.run(height++, width).forEach(remaining::remove);
      }
      rectangles.add(first.rectangle(width, height));
    }
    return rectangles;
  }

  private List<Square> run(int north, int width) {
    return IntStream.range(0, width).mapToObj(i -> new Square(row + north, column + i)).toList();
  }

  /** Returns a rectangle from this square, with a vertex at every square along its parallels. */
  private Outline rectangle(int width, int height) {
    List<Position> vertices = new ArrayList<>();
    for (int east = 0; east <= width; east++) {
      vertices.add(new Position(latOf(row), lngOf(column + east)));
    }
    for (int east = width; east >= 0; east--) {
      vertices.add(new Position(latOf(row + height), lngOf(column + east)));
    }
    return new Outline(vertices);
  }

  /** Returns the squares of a result of {@link #toRectangles}, or none for any other footprint. */
  static List<Square> ofRectangle(Footprint footprint) {
    if (!(footprint instanceof Outline outline)) {
      return List.of();
    }
    Square first = at(outline.vertices().getFirst());
    int width = outline.vertices().size() / 2 - 1;
    int height = at(outline.vertices().getLast()).row - first.row;
    boolean isRectangle =
        first.isUsable()
            && width >= 1
            && width <= Math.min(RECTANGLE_SIDE_MAX, COLUMNS - first.column)
            && height >= 1
            && height <= RECTANGLE_SIDE_MAX
            && first.rectangle(width, height).equals(outline);
    return isRectangle
        ? IntStream.range(0, height).boxed().flatMap(i -> first.run(i, width).stream()).toList()
        : List.of();
  }

  private static long latOf(int row) {
    return row * SIDE_NANODEGREES - Position.LAT_MAX_NANODEGREES;
  }

  private static long lngOf(int column) {
    return column * SIDE_NANODEGREES - Position.LNG_MAX_NANODEGREES;
  }

  @Override
  public int compareTo(Square other) {
    return ORDER.compare(this, other);
  }
}
