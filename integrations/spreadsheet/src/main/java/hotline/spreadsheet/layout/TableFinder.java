package hotline.spreadsheet.layout;

import hotline.spreadsheet.table.Grid;
import hotline.text.BadInput;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Divides a sheet into tables, each with its titles and its headings of up to three rows. */
public final class TableFinder {
  private static final int TITLE_ROWS_MAX = 50;
  private static final int HEADING_ROWS_MAX = 3;
  private static final int TABLES_MAX = 100;
  private static final int COLUMNS_MAX = 1_000;
  private static final int KNOWN_HEADINGS_MIN = 3;
  private static final int UNKNOWN_HEADINGS_MIN = 5;
  private static final int TITLE_CELLS_MAX = 3;

  /** A row with this many recognised headings may also have numbers, such as a time scale. */
  private static final int KNOWN_HEADINGS_BESIDE_VALUES_MIN = 5;

  /** A title such as "Date | Monday | Status | final | Ref | A" has only these fields. */
  private static final Set<String> FIELDS_OF_TITLES =
      Set.of("ref", "label", "date", "action", "category");

  private static final Pattern WORDS_PATTERN =
      Pattern.compile("\\D{1,60}|\\D{0,50}(?:UTC|GMT) ?[-+] ?[\\d:]{1,5}\\D{0,10}");
  private static final Pattern VALUE_PATTERN = Pattern.compile("[-+]?\\d.*", Pattern.DOTALL);

  /** The headings that begin at one row of the sheet, and the number of rows that they occupy. */
  private record Block(int firstIndex, int rowCount, SortedMap<Integer, String> texts) {
    int endIndex() {
      return firstIndex + rowCount;
    }
  }

  private TableFinder() {}

  /**
   * Returns the tables that have at least three recognised headings. The first must begin within
   * the first 50 rows. A repetition of the same headings continues its table.
   */
  public static List<SheetTable> findUsual(Grid grid) {
    List<Grid.Row> rows = grid.rows();
    List<Block> blocks = new ArrayList<>();
    int index = 0;
    while (index < rows.size() && (index < TITLE_ROWS_MAX || !blocks.isEmpty())) {
      Optional<Block> block = blockAt(rows, index);
      block.ifPresent(blocks::add);
      index = block.isPresent() ? block.get().endIndex() : index + 1;
    }
    if (blocks.stream().anyMatch(TableFinder::describesAirspace)) {
      blocks.removeIf(block -> !describesAirspace(block));
      blocks.addAll(findUnknownBlocks(rows, blocks));
      blocks.sort(Comparator.comparingInt(Block::firstIndex));
    }
    return divide(grid, blocks);
  }

  /**
   * Guesses the table of a sheet whose headings are not recognised. Its headings are the first row
   * with at least five cells, provided that they are all short and contain no digits.
   */
  public static List<SheetTable> findUnusual(Grid grid) {
    return grid.rows().stream()
        .limit(TITLE_ROWS_MAX)
        .filter(row -> row.cells().size() >= UNKNOWN_HEADINGS_MIN)
        .findFirst()
        .filter(TableFinder::hasOnlyWords)
        .map(row ->
            divide(grid, List.of(new Block(grid.rows().indexOf(row), 1, join(List.of(row))))))
        .orElse(List.of());
  }

  /** Finds further tables, whose headings are not recognised, so that their rows are not lost. */
  private static List<Block> findUnknownBlocks(List<Grid.Row> rows, List<Block> known) {
    BitSet taken = new BitSet();
    known.forEach(block -> taken.set(block.firstIndex(), block.endIndex()));
    return IntStream.range(0, rows.size() - 1)
        .filter(i -> !taken.get(i) && rows.get(i).cells().size() >= UNKNOWN_HEADINGS_MIN)
        .filter(i -> hasOnlyWords(rows.get(i)) && CellShapes.resemblesFlight(rows.get(i + 1)))
        .mapToObj(i -> new Block(i, 1, join(List.of(rows.get(i)))))
        .toList();
  }

  private static boolean hasOnlyWords(Grid.Row row) {
    return row.cells().values().stream().allMatch(c -> WORDS_PATTERN.matcher(c.text()).matches());
  }

  /** Returns whether a row within a table may change its headings, as a row of units does. */
  public static boolean mayChangeHeadings(Grid.Row row) {
    return hasOnlyWords(row)
        && (row.cells().size() >= UNKNOWN_HEADINGS_MIN
            || row.cells().values().stream().anyMatch(c -> Heading.of(c.text()).isUnderstood()));
  }

  /** Returns whether a row is small enough to be a title. */
  public static boolean mayBeTitle(Grid.Row row) {
    return row.cells().size() <= TITLE_CELLS_MAX;
  }

  /** Returns whether the row at an index belongs to the next table, and not to the row above. */
  private static boolean isTitleOfNextTable(List<Grid.Row> rows, int index) {
    Grid.Row row = rows.get(index);
    Grid.Row above = rows.get(index - 1);
    boolean isSetApart = above.number() + 1 < row.number() || mayBeTitle(above);
    return mayBeTitle(row)
        && (row.cells().size() == 1
            ? isSetApart || row.cells().firstKey() <= above.cells().firstKey()
            : isSetApart && row.cells().values().stream().noneMatch(TableFinder::isValue));
  }

  private static boolean describesAirspace(Block block) {
    return !FIELDS_OF_TITLES.containsAll(fieldsOf(block.texts()));
  }

  private static Optional<Block> blockAt(List<Grid.Row> rows, int index) {
    Grid.Row top = rows.get(index);
    long valueCount = top.cells().values().stream().filter(TableFinder::isValue).count();
    boolean hasValues = valueCount > 0;
    if (top.cells().size() - valueCount < (hasValues ? KNOWN_HEADINGS_BESIDE_VALUES_MIN : 2)) {
      return Optional.empty();
    }
    int end = index + 1;
    while (!hasValues
        && end < Math.min(rows.size(), index + HEADING_ROWS_MAX)
        && rows.get(end).number() == rows.get(end - 1).number() + 1
        && isLowerHeadingRow(rows.get(end))) {
      end++;
    }
    SortedMap<Integer, String> texts = join(rows.subList(index, end));
    int knownCount = fieldsOf(texts).size();
    // A title of several cells spoils the headings below it, whereas a group heading does not.
    boolean isTitle = knownCount < fieldsOf(join(rows.subList(index + 1, end))).size();
    return isTitle
            || knownCount < (hasValues ? KNOWN_HEADINGS_BESIDE_VALUES_MIN : KNOWN_HEADINGS_MIN)
        ? Optional.empty()
        : Optional.of(new Block(index, end - index, texts));
  }

  private static boolean isValue(Grid.Cell cell) {
    return VALUE_PATTERN.matcher(cell.text()).matches();
  }

  private static boolean isLowerHeadingRow(Grid.Row row) {
    List<Grid.Cell> own =
        row.cells().values().stream().filter(cell -> !cell.is(Grid.Trait.MERGED)).toList();
    if (own.stream().anyMatch(TableFinder::isValue)) {
      return false;
    }
    List<Heading> headings = own.stream().map(cell -> Heading.of(cell.text())).toList();
    long understood = headings.stream().filter(Heading::isUnderstood).count();
    return row.cells().size() == 1
        ? understood == 1 && headings.getFirst().hasOnly() && row.cells().firstKey() > 0
        : 2 * understood >= own.size();
  }

  private static Set<String> fieldsOf(Map<Integer, String> texts) {
    return texts.values().stream()
        .map(text -> Heading.of(text).field())
        .filter(field -> !field.isEmpty())
        .collect(Collectors.toSet());
  }

  /** Joins the rows of the headings, from the bottom upwards. */
  private static SortedMap<Integer, String> join(List<Grid.Row> rows) {
    SortedMap<Integer, String> texts = new TreeMap<>();
    for (Grid.Row row : rows.reversed()) {
      SortedMap<Integer, String> below = new TreeMap<>(texts);
      Set<String> groupedFields = new HashSet<>();
      row.cells()
          .forEach((column, cell) -> {
            if (cell.is(Grid.Trait.MERGED) && row.number() != rows.getFirst().number()) {
              return;
            }
            int end = Math.min(column + cell.width(), COLUMNS_MAX + 1);
            for (int each = column; each < end; each++) {
              String joined = (cell.text() + " " + below.getOrDefault(each, "")).strip();
              texts.put(each, joined);
              groupedFields.add(Heading.of(joined).field());
            }
            // A CSV file has no merged cells, so a group heading stands above its first column.
            boolean mayBeGroup = cell.width() == 1 && below.containsKey(column);
            for (int each = end;
                mayBeGroup && below.containsKey(each) && !row.cells().containsKey(each);
                each++) {
              if (Heading.of(below.getOrDefault(each, "")).hasOnly(Term.MINUTES, Term.SECONDS)) {
                continue;
              }
              String joined = cell.text() + " " + below.get(each);
              String field = Heading.of(joined).field();
              if (field.isEmpty() || !(groupedFields.add(field) || field.endsWith("itude"))) {
                break;
              }
              texts.put(each, joined);
            }
          });
    }
    return texts;
  }

  private static List<SheetTable> divide(Grid grid, List<Block> blocks) {
    List<Grid.Row> rows = grid.rows();
    List<SheetTable> tables = new ArrayList<>();
    int titleIndex = 0;
    for (int i = 0; i < blocks.size(); i++) {
      Block block = blocks.get(i);
      Block next = i + 1 < blocks.size() ? blocks.get(i + 1) : null;
      int end = next == null ? rows.size() : next.firstIndex();
      while (next != null && end > block.endIndex() && isTitleOfNextTable(rows, end - 1)) {
        end--;
      }
      List<Grid.Row> titles = rows.subList(titleIndex, block.firstIndex());
      if (tables.isEmpty() || !tables.getLast().fullHeadings().equals(block.texts())) {
        tables.add(
            new SheetTable(
                grid, titles, uniqueNames(block.texts()), block.texts(), new ArrayList<>()));
      } else {
        tables.getLast().body().addAll(titles);
      }
      tables.getLast().body().addAll(rows.subList(block.endIndex(), end));
      titleIndex = end;
      if (tables.size() > TABLES_MAX || block.texts().size() > COLUMNS_MAX) {
        throw new BadInput("spreadsheet.too-large", Grid.ROWS_MAX);
      }
    }
    return tables;
  }

  private static SortedMap<Integer, String> uniqueNames(SortedMap<Integer, String> texts) {
    SortedMap<Integer, String> names = new TreeMap<>();
    Set<String> used = new HashSet<>();
    texts.forEach((column, text) -> {
      String name = text.replaceAll("\\s+", " ").replace('|', '/');
      name = name.substring(0, Math.min(name.length(), Heading.LENGTH_MAX)).strip();
      names.put(column, used.add(name) ? name : name + " (" + Grid.columnLetters(column) + ")");
    });
    return names;
  }
}
