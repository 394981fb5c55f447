package hotline.spreadsheet;

import hotline.api.input.SortieSetting;
import hotline.api.query.ImportApi;
import hotline.api.view.SpreadsheetViews;
import hotline.spreadsheet.layout.ColumnMap;
import hotline.spreadsheet.layout.Heading;
import hotline.spreadsheet.layout.SheetTable;
import hotline.spreadsheet.layout.TableFinder;
import hotline.spreadsheet.table.DelimitedText;
import hotline.spreadsheet.table.Grid;
import hotline.spreadsheet.table.WorkbookReader;
import hotline.text.BadInput;
import hotline.text.TextDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An imported XLSX or CSV file, reduced to its tables. This class is immutable. */
public final class Spreadsheet {
  private static final int SNIFFED_BYTES = 16_384;
  private static final int SETTINGS_MAX = 1_000;
  private static final int ACCEPTED_REMARKS_MAX = 1_000;
  private static final int SETTING_LENGTH_MAX = 80;
  private static final int IGNORE_SETTING_LENGTH_MAX = 4_000;

  /** Identifies an OpenAir file, whose comments can look like a row of headings. */
  private static final Pattern OPENAIR_CLASS_PATTERN = Pattern.compile("(?m)^AC [A-Z]+ *$");

  /** One way to read the start of a text file, and the number of headings that it yields. */
  private record Reading(char separator, int headingCount) {}

  /** The tables of all sheets, in order. */
  final List<SheetTable> tables;

  final String format;

  private Spreadsheet(List<SheetTable> tables, String format) {
    this.tables = tables;
    this.format = format;
  }

  /**
   * Reads an XLSX workbook, or delimited text whose headings are recognised. Returns empty for any
   * other file. A text must be in UTF-8, or have a byte order mark.
   *
   * @throws BadInput if the file is a spreadsheet, but cannot be read
   */
  public static Optional<Spreadsheet> read(byte[] bytes, long heapBytesMax) {
    return WorkbookReader.read(bytes, heapBytesMax)
        .map(Spreadsheet::ofWorkbook)
        .or(() -> readText(bytes, heapBytesMax, TableFinder::findUsual));
  }

  /**
   * Reads delimited text whose headings are not recognised. This is the last resort for a file that
   * no other parser has accepted.
   */
  public static Optional<Spreadsheet> readUnusual(byte[] bytes, long heapBytesMax) {
    return readText(bytes, heapBytesMax, TableFinder::findUnusual);
  }

  private static Spreadsheet ofWorkbook(List<Grid> sheets) {
    List<SheetTable> tables =
        sheets.stream().flatMap(s -> TableFinder.findUsual(s).stream()).toList();
    if (tables.isEmpty()) {
      tables = sheets.stream().flatMap(s -> TableFinder.findUnusual(s).stream()).toList();
    }
    if (tables.isEmpty()) {
      throw new BadInput("spreadsheet.no-headings");
    }
    // A sheet without places, such as a roster, is not a rival of the plan.
    Set<String> plans =
        tables.stream()
            .filter(Spreadsheet::hasPlaces)
            .map(table -> table.grid().name())
            .collect(Collectors.toSet());
    return new Spreadsheet(
        tables.stream().filter(t -> plans.isEmpty() || plans.contains(t.grid().name())).toList(),
        "XLSX");
  }

  private static boolean hasPlaces(SheetTable table) {
    return table.fullHeadings().values().stream()
        .map(text -> Heading.of(text).field())
        .anyMatch(field -> field.matches("(from|to|via|where|point|corner|latitude|radius).*"));
  }

  private static Optional<Spreadsheet> readText(
      byte[] bytes, long heapBytesMax, Function<Grid, List<SheetTable>> finder) {
    String start =
        TextDecoder.decodeReplacing(
            Arrays.copyOf(bytes, Math.min(bytes.length, SNIFFED_BYTES)), StandardCharsets.UTF_8);
    if (start.stripLeading().matches("(?s)([{<]|\\[\\s*\\{).*")
        || OPENAIR_CLASS_PATTERN.matcher(start).find()) {
      return Optional.empty();
    }
    Optional<Reading> best =
        Stream.of('\t', ';', ',', '|')
            .flatMap(separator ->
                finder.apply(DelimitedText.readStart(start, separator)).stream()
                    .map(table -> new Reading(separator, table.headings().size())))
            .max(Comparator.comparingInt(Reading::headingCount));
    if (best.isEmpty()) {
      return Optional.empty();
    }
    if (bytes.length > heapBytesMax / 8) {
      throw new BadInput("spreadsheet.too-large", Grid.ROWS_MAX);
    }
    Grid grid =
        DelimitedText.readAll(
            TextDecoder.decode(bytes, "CSV"), best.get().separator(), heapBytesMax);
    return Optional.of(new Spreadsheet(finder.apply(grid), "CSV"))
        .filter(file -> !file.tables.isEmpty());
  }

  public long estimatedHeapBytes() {
    Set<String> counted = new HashSet<>();
    return tables.stream()
        .map(SheetTable::grid)
        .filter(grid -> counted.add(grid.name()))
        .mapToLong(Grid::estimatedHeapBytes)
        .sum();
  }

  /** Returns the headings of all tables. The node uses them to look up the saved settings. */
  public List<String> headings() {
    return tables.stream().flatMap(each -> each.headings().values().stream()).distinct().toList();
  }

  /** Throws {@link BadInput} if a setting is unknown, or names a column that does not exist. */
  public void validateSettings(Map<String, String> settings) {
    List<String> headings = headings();
    settings.forEach((name, value) -> {
      boolean isList = name.equals(SpreadsheetViews.IGNORE_SETTING);
      if (name.equals(SpreadsheetViews.REMARKS_SETTING)) {
        return; // Only digests remain after acceptRemarks.
      }
      boolean isPlace = SortieSetting.POINT.isNamed(name) && settings.size() <= SETTINGS_MAX;
      if (!(isPlace || SpreadsheetViews.SETTING_NAMES.contains(name))
          || value.length() > (isList ? IGNORE_SETTING_LENGTH_MAX : SETTING_LENGTH_MAX)) {
        throw new BadInput("import.unknown-setting", name, SpreadsheetViews.SETTING_NAMES);
      }
      if (isList) {
        SpreadsheetViews.splitHeadings(value).stream()
            .filter(heading -> !heading.matches("\\([A-Z]{1,3}\\)"))
            .forEach(heading -> requireHeading(heading, headings));
      } else if (SpreadsheetViews.COLUMN_SETTING_NAMES.contains(name)
          && !value.equals(ImportApi.NO_PROPERTY)) {
        requireHeading(value, headings);
      } else if (name.equals("zone")) {
        var _ = TimeZones.parse(value);
      } else if (name.equals(SpreadsheetViews.ENDS_SETTING)) {
        requireChoice(name, value, SpreadsheetViews.ENDS_CHOICES);
      } else if (name.equals(SpreadsheetViews.LEGS_SETTING)) {
        requireChoice(name, value, SpreadsheetViews.LEGS_CHOICES);
      }
    });
  }

  private static void requireChoice(String name, String value, List<String> choices) {
    if (choices.stream().noneMatch(value::equalsIgnoreCase)) {
      throw new BadInput("spreadsheet.unknown-choice", name, choices);
    }
  }

  /**
   * Returns the settings with the newly accepted remarks added to the earlier ones. The value
   * {@code accept} stands for all remarks of this file, and an empty value forgets all.
   */
  public Map<String, String> acceptRemarks(
      Map<String, String> settings, Map<String, String> before) {
    String name = SpreadsheetViews.REMARKS_SETTING;
    String given = settings.get(name);
    if (given == null || given.equals(before.get(name))) {
      return settings;
    }
    List<String> added =
        given.strip().equalsIgnoreCase("accept")
            ? tables.stream()
                .flatMap(table -> remarksOf(table, settings))
                .map(SpreadsheetViews::digestOf)
                .toList()
            : SpreadsheetViews.splitHeadings(given);
    if (!added.stream().allMatch(each -> each.matches("[0-9a-f]{12}"))) {
      throw new BadInput("spreadsheet.unknown-choice", name, List.of("accept"));
    }
    Map<String, String> result = new HashMap<>(settings);
    result.put(
        name,
        Stream.concat(
                added.stream(),
                SpreadsheetViews.splitHeadings(before.getOrDefault(name, "")).stream())
            .distinct()
            .limit(ACCEPTED_REMARKS_MAX)
            .collect(Collectors.joining("|")));
    return result;
  }

  /** Returns the remarks of a table, and the titles and footnotes that can be remarks on a row. */
  private static Stream<String> remarksOf(SheetTable table, Map<String, String> settings) {
    ColumnMap columns = new ColumnMap(table, settings);
    List<String> remarks = new ArrayList<>(table.titles().stream().map(Titles::textOf).toList());
    for (Grid.Row row : table.body()) {
      remarks.addAll(row.comments().values());
      row.cells().entrySet().stream()
          .filter(each -> columns.isRemark(each.getKey(), each.getValue()))
          .forEach(each -> remarks.add(each.getValue().text()));
      if (TableFinder.mayBeTitle(row)) {
        remarks.add(Titles.textOf(row));
      }
    }
    return remarks.stream();
  }

  private static void requireHeading(String heading, List<String> headings) {
    if (!headings.contains(heading)) {
      throw new BadInput("import.unknown-property", heading, headings);
    }
  }
}
