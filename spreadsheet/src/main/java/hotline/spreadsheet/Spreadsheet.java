package hotline.spreadsheet;

import hotline.api.query.ImportApi;
import hotline.api.view.SpreadsheetViews;
import hotline.spreadsheet.table.DelimitedText;
import hotline.spreadsheet.table.Grid;
import hotline.spreadsheet.table.WorkbookReader;
import hotline.text.BadInput;
import hotline.text.TextDecoder;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An imported XLSX or CSV file, reduced to the sheets that have a heading row. This class is
 * immutable.
 */
public final class Spreadsheet {
  private static final int SNIFFED_BYTES = 16_384;

  /** Identifies an OpenAir file, whose comments can look like a row of headings. */
  private static final Pattern OPENAIR_CLASS_PATTERN = Pattern.compile("(?m)^AC [A-Z]+ *$");

  final List<Columns> sheets;
  final String format;
  final boolean decodedAsWindows1252;

  private Spreadsheet(List<Columns> sheets, String format, boolean decodedAsWindows1252) {
    this.sheets = sheets;
    this.format = format;
    this.decodedAsWindows1252 = decodedAsWindows1252;
  }

  /**
   * Reads an XLSX workbook, or delimited text whose headings are recognised. Returns empty for any
   * other file.
   *
   * @throws BadInput if the file is a spreadsheet, but cannot be read
   */
  public static Optional<Spreadsheet> read(byte[] bytes, long heapBytesMax) {
    return WorkbookReader.read(bytes, heapBytesMax)
        .map(Spreadsheet::ofWorkbook)
        .or(() -> readText(bytes, heapBytesMax, Columns::findUsual));
  }

  /**
   * Reads delimited text whose headings are not recognised. This is the last resort for a file that
   * no other parser has accepted.
   */
  public static Optional<Spreadsheet> readUnusual(byte[] bytes, long heapBytesMax) {
    return readText(bytes, heapBytesMax, Columns::findUnusual);
  }

  private static Spreadsheet ofWorkbook(List<Grid> tables) {
    List<Columns> sheets = tables.stream().flatMap(t -> Columns.findUsual(t).stream()).toList();
    if (sheets.isEmpty()) {
      sheets = tables.stream().flatMap(t -> Columns.findUnusual(t).stream()).toList();
    }
    if (sheets.isEmpty()) {
      throw new BadInput("spreadsheet.no-headings");
    }
    return new Spreadsheet(sheets, "XLSX", false);
  }

  private static Optional<Spreadsheet> readText(
      byte[] bytes, long heapBytesMax, Function<Grid, Optional<Columns>> finder) {
    String start;
    try {
      start =
          TextDecoder.lenient("")
              .decodeNext(
                  Arrays.copyOf(bytes, SNIFFED_BYTES), 0, Math.min(bytes.length, SNIFFED_BYTES));
    } catch (BadInput e) {
      return Optional.empty();
    }
    if (start.stripLeading().matches("(?s)([{<]|\\[\\s*\\{).*")
        || OPENAIR_CLASS_PATTERN.matcher(start).find()) {
      return Optional.empty();
    }
    return Stream.of('\t', ';', ',', '|')
        .flatMap(separator ->
            finder.apply(DelimitedText.readStart(start, separator)).stream()
                .map(columns -> Map.entry(separator, columns.byHeading.size())))
        .max(Comparator.comparingInt(Map.Entry::getValue))
        .flatMap(best -> {
          if (bytes.length > heapBytesMax / 8) {
            throw new BadInput("spreadsheet.too-large", Grid.ROWS_MAX);
          }
          TextDecoder decoder = TextDecoder.lenient("CSV");
          Grid table = DelimitedText.readAll(decoder.decodeAll(bytes), best.getKey(), heapBytesMax);
          return finder
              .apply(table)
              .map(found -> new Spreadsheet(List.of(found), "CSV", decoder.hasGuessedEncoding()));
        });
  }

  public long estimatedHeapBytes() {
    return sheets.stream().mapToLong(each -> each.table.estimatedHeapBytes()).sum();
  }

  /** Returns the headings of all sheets. The node uses them to look up a saved column mapping. */
  public List<String> headings() {
    return sheets.stream().flatMap(each -> each.byHeading.keySet().stream()).distinct().toList();
  }

  /** Throws {@link BadInput} if a setting is unknown, or names a column that does not exist. */
  public void validateSettings(Map<String, String> settings) {
    settings.forEach((name, value) -> {
      if (!SpreadsheetViews.SETTING_NAMES.contains(name) || value.length() > 80) {
        throw new BadInput("import.unknown-setting", name, SpreadsheetViews.SETTING_NAMES);
      }
      if (SpreadsheetViews.COLUMN_SETTING_NAMES.contains(name)
          && !value.equals(ImportApi.NO_PROPERTY)
          && !headings().contains(value)) {
        throw new BadInput("import.unknown-property", value, headings());
      }
      if (name.equals("zone")) {
        var _ = RowTimes.parseZone(value);
      }
    });
  }
}
