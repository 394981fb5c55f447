package hotline.spreadsheet.points;

import static hotline.airspace.table.TableSample.cell;

import hotline.airspace.Position;
import hotline.airspace.table.PointRow;
import hotline.airspace.table.PositionColumns;
import hotline.airspace.table.TableSample;
import hotline.text.BadInput;
import hotline.text.Sentence;
import hotline.text.Words;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The columns of a list of points. Instances are immutable. */
final class ListLayout {
  private static final int COLUMNS_MAX = 500;
  private static final String KIND = "(point|waypoint|wpt?|fix|nav|site|place|location) ?";

  /** The headings of the name, best first. Beside an identifier, a name is only a description. */
  private static final List<Pattern> NAME_HEADINGS =
      Stream.of(
              "(" + KIND + ")?(ident(ifier)?|designator)|code|код|kod",
              "("
                  + KIND
                  + ")?name|title|(название|наименование|имя)( точки)?|(nokta )?adi?|isim|اسم("
                  + " نقطه)?",
              "point|waypoint|wpt|fix|site|place|label|точка|nokta|نقطه")
          .map(Pattern::compile)
          .toList();

  /** A number would be a poor name for a row whose real name is missing. */
  private static final Pattern ID_HEADING = Pattern.compile("(" + KIND + ")?id");

  private static final Pattern LOCATION_HEADING = Pattern.compile("location");
  private static final Pattern VIA_HEADING = Pattern.compile("via");
  private static final Pattern LETTERED = Pattern.compile("[\\d.]+[NSEW]");
  private static final Pattern DECIMAL_DEGREES = Pattern.compile("[-+]?\\d\\d?[.,]\\d+");

  private static final Pattern DEGREES = Pattern.compile("[-+]?\\d{1,3}(?:[.,](\\d+))?");

  /** Matches a cell that resembles a coordinate, and not a word or a year. */
  private static final Pattern COORDINATE =
      Pattern.compile("(?!\\d+$)(?:[-+]|[NSEW] ?)?\\d\\d?[\\d.,°'\" :]{2,20}[NSEW]?");

  /** Stands for a table whose headings differ from those of the first. No row of it is read. */
  static final ListLayout OTHER_TABLE =
      new ListLayout(0, List.of(), -1, null, Sentence.EMPTY, false);

  private final int width;
  private final List<Integer> names;
  private final int via;
  private final @Nullable PositionColumns positions;

  /** Whether a row may have optional cells that most rows lack. */
  private final boolean isRagged;

  /** Says which column gives the names, if its heading does not; otherwise empty. */
  final Sentence note;

  private ListLayout(
      int width,
      List<Integer> names,
      int via,
      @Nullable PositionColumns positions,
      Sentence note,
      boolean isRagged) {
    this.isRagged = isRagged;
    this.note = note;
    this.width = width;
    this.names = names;
    this.via = via;
    this.positions = positions;
  }

  /**
   * Returns the layout, or empty if a row does not have the headings of a list.
   *
   * @param below the rows that follow it
   */
  static Optional<ListLayout> of(List<String> headings, List<List<String>> below) {
    if (headings.size() < 2
        || headings.size() > COLUMNS_MAX
        || headings.stream().filter(COORDINATE.asMatchPredicate()).count() > 1
        || !(PositionColumns.areNamedIn(headings)
            || headings.stream().anyMatch("via"::equalsIgnoreCase))) {
      return Optional.empty();
    }
    TableSample table = TableSample.of(headings, below);
    List<Integer> usual =
        NAME_HEADINGS.stream().flatMap(it -> columnOf(table, it).stream()).toList();
    PositionColumns positions =
        PositionColumns.find(table, column -> !usual.contains(column)).orElse(null);
    List<Integer> names =
        !usual.isEmpty()
            ? usual
            : Stream.of(ID_HEADING, LOCATION_HEADING)
                .flatMap(it -> columnOf(table, it).stream())
                .filter(column -> positions == null || !positions.readsWhole(column))
                .limit(1)
                .toList();
    int via = columnOf(table, VIA_HEADING).orElse(-1);
    if (positions == null && via < 0) {
      return Optional.empty();
    }
    if (!names.isEmpty()) {
      return Optional.of(
          new ListLayout(table.width(), names, via, positions, Sentence.EMPTY, false));
    }
    // Under any other heading, the names must precede the position. Remarks usually follow it.
    return IntStream.range(0, table.width())
        .takeWhile(column ->
            positions != null
                && !positions.readsWhole(column)
                && !positions.degreeColumns().contains(column))
        .filter(column -> !table.heading(column).isEmpty() && holdsNames(column, below))
        .mapToObj(column ->
            new ListLayout(
                table.width(),
                List.of(column),
                via,
                positions,
                Sentence.of("points.names-from", table.heading(column)),
                false))
        .findFirst()
        .filter(layout -> below.stream().anyMatch(layout::isPoint));
  }

  /** Returns this layout for a file without headings, whose rows may differ in length. */
  ListLayout ragged() {
    return new ListLayout(width, names, via, positions, note, true);
  }

  /** Returns whether a column has a different word in most rows. */
  private static boolean holdsNames(int column, List<List<String>> rows) {
    long count =
        rows.stream()
            .map(row -> cell(row, column))
            .filter(it -> it.chars().anyMatch(Character::isLetter))
            .distinct()
            .count();
    return 2 * count > rows.size();
  }

  private static Optional<Integer> columnOf(TableSample table, Pattern heading) {
    return IntStream.range(0, table.width())
        .filter(it -> heading.matcher(String.join(" ", Words.split(table.heading(it)))).matches())
        .boxed()
        .findFirst();
  }

  /** Returns the names that a row gives, best first. */
  List<String> namesIn(List<String> cells) {
    return names.stream()
        .map(column -> cell(cells, column))
        .filter(it -> it.chars().anyMatch(Character::isLetterOrDigit))
        .toList();
  }

  /**
   * Returns whether a row has a name and a code, and writes its position as SeeYou does. That
   * format identifies a point by its name, and its code is an abbreviation.
   */
  boolean hasNameAndCode(List<String> cells) {
    return namesIn(cells).size() > 1
        && degreeColumns().stream()
            .anyMatch(it -> HeaderlessFormat.SEEYOU_LATITUDE.matcher(cell(cells, it)).matches());
  }

  private List<Integer> degreeColumns() {
    return positions == null ? List.of() : positions.degreeColumns();
  }

  /**
   * Returns whether a row that is no point consists of the headings of a further table. A point
   * whose name resembles a heading, such as the fix POSIN, does not.
   *
   * @param headings the headings of the first table
   */
  boolean endsAt(List<String> cells, List<String> headings) {
    if (PositionColumns.axesIn(cells).size() == 2) {
      return true;
    }
    List<String> besideNames =
        IntStream.range(0, cells.size())
            .filter(column -> !names.contains(column))
            .mapToObj(cells::get)
            .toList();
    List<String> filled = cells.stream().filter(it -> !it.isEmpty()).toList();
    return filled.size() > 1
        && filled.stream().noneMatch(COORDINATE.asMatchPredicate())
        && (PositionColumns.areNamedIn(besideNames)
            || filled.stream().anyMatch(it -> headings.stream().anyMatch(it::equalsIgnoreCase)));
  }

  boolean isPoint(List<String> cells) {
    return read(0, "", cells).position() != null;
  }

  PointRow read(int line, String name, List<String> cells) {
    if (names.isEmpty()) {
      return PointRow.unusable(line, name, Sentence.of("points.other-table"));
    }
    try {
      Optional<Position> position = positions == null ? Optional.empty() : positions.read(cells);
      String bends = cell(cells, via);
      if (position.isPresent() == !bends.isEmpty()) {
        throw new BadInput(
            bends.isEmpty() ? "track-file.no-position" : "points.position-and-bends");
      }
      if (mayBeShifted(cells)) {
        return PointRow.unusable(line, name, Sentence.of("points.extra-cells"));
      }
      return new PointRow(line, name, position.orElse(null), bends, null);
    } catch (BadInput e) {
      return PointRow.unusable(line, name, e.sentence());
    }
  }

  /**
   * Returns whether a further or a missing separator may have moved the coordinates. Those with the
   * letters of their hemispheres cannot be mistaken, and SeeYou often has further cells.
   */
  private boolean mayBeShifted(List<String> cells) {
    List<Integer> degrees = degreeColumns();
    int first = degrees.stream().min(Integer::compare).orElse(0);
    boolean lacksCell =
        cells.size() < width && DECIMAL_DEGREES.matcher(cell(cells, first - 1)).matches();
    boolean hasFurtherCell =
        cells.stream().skip(width).anyMatch(cell -> !cell.isEmpty())
            && (!isRagged || hasLaterPosition(cells, first));
    return (lacksCell || hasFurtherCell)
        && (degrees.isEmpty()
            || !degrees.stream().allMatch(it -> LETTERED.matcher(cell(cells, it)).matches()));
  }

  /** Returns whether two later cells are degrees, at least as precise as those at a column. */
  private static boolean hasLaterPosition(List<String> cells, int column) {
    int decimals = decimalsOfPair(cells, column);
    return IntStream.range(column + 1, cells.size())
        .anyMatch(later -> decimalsOfPair(cells, later) >= decimals);
  }

  /**
   * Returns the number of decimals that two adjacent cells both have, or -1 unless both are
   * degrees.
   */
  private static int decimalsOfPair(List<String> cells, int column) {
    return Stream.of(cell(cells, column), cell(cells, column + 1))
        .map(DEGREES::matcher)
        .mapToInt(it -> it.matches() ? it.end(1) - it.start(1) : -1)
        .min()
        .orElseThrow();
  }
}
