package hotline.spreadsheet;

import hotline.api.input.SortieSetting;
import hotline.api.query.ImportApi;
import hotline.api.view.SpreadsheetViews;
import hotline.spreadsheet.layout.Heading;
import hotline.spreadsheet.layout.SheetTable;
import hotline.spreadsheet.layout.TableFinder;
import hotline.spreadsheet.table.CodePages;
import hotline.spreadsheet.table.DelimitedText;
import hotline.spreadsheet.table.Grid;
import hotline.spreadsheet.table.WorkbookReader;
import hotline.text.BadInput;
import hotline.text.TextDecoder;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An imported XLSX or CSV file, reduced to its tables. This class is immutable. */
public final class Spreadsheet {
  private static final int SNIFFED_BYTES = 16_384;
  private static final int SETTINGS_MAX = 1_000;
  private static final int SETTING_LENGTH_MAX = 80;
  private static final int IGNORE_SETTING_LENGTH_MAX = 4_000;

  /** Identifies an OpenAir file, whose comments can look like a row of headings. */
  private static final Pattern OPENAIR_CLASS_PATTERN = Pattern.compile("(?m)^AC [A-Z]+ *$");

  /** One way to read the start of a text file, and how well its headings are recognised. */
  private record Reading(String codePage, char separator, long knownCount, int headingCount) {}

  /** The tables of all sheets, in order. */
  final List<SheetTable> tables;

  final String format;

  /** The code page in which the text was read; empty for Unicode. */
  final String codePage;

  /** The code pages that fit the text equally well, and give different results. */
  final List<String> possibleCodePages;

  /** Reads the file again in another code page; null for Unicode. */
  private final @Nullable Function<String, List<SheetTable>> decoder;

  private Spreadsheet(
      List<SheetTable> tables,
      String format,
      List<String> possibleCodePages,
      @Nullable Function<String, List<SheetTable>> decoder) {
    this.tables = tables;
    this.format = format;
    this.codePage = possibleCodePages.isEmpty() ? "" : possibleCodePages.getFirst();
    this.possibleCodePages = possibleCodePages;
    this.decoder = decoder;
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
        "XLSX",
        List.of(),
        null);
  }

  private static boolean hasPlaces(SheetTable table) {
    return table.fullHeadings().values().stream()
        .map(text -> Heading.of(text).field())
        .anyMatch(field -> field.matches("(from|to|via|where|point|corner|latitude|radius).*"));
  }

  private static Optional<Spreadsheet> readText(
      byte[] bytes, long heapBytesMax, Function<Grid, List<SheetTable>> finder) {
    byte[] head = Arrays.copyOf(bytes, Math.min(bytes.length, SNIFFED_BYTES));
    TextDecoder sniffer = TextDecoder.lenient("");
    String start;
    try {
      start = sniffer.decodeNext(head, 0, head.length);
    } catch (BadInput e) {
      return Optional.empty();
    }
    if (start.stripLeading().matches("(?s)([{<]|\\[\\s*\\{).*")
        || OPENAIR_CLASS_PATTERN.matcher(start).find()) {
      return Optional.empty();
    }
    List<Reading> readings =
        CodePages.NAMES.stream()
            .flatMap(name ->
                bestReading(
                    name,
                    sniffer.hasGuessedEncoding() ? CodePages.decode(head, name) : start,
                    finder)
                    .stream())
            .toList();
    Optional<Reading> best = readings.stream().max(Comparator.comparingLong(Reading::knownCount));
    if (best.isEmpty()) {
      return Optional.empty();
    }
    if (bytes.length > heapBytesMax / 8) {
      throw new BadInput("spreadsheet.too-large", Grid.ROWS_MAX);
    }
    Function<String, List<SheetTable>> parser =
        text -> finder.apply(DelimitedText.readAll(text, best.get().separator(), heapBytesMax));
    TextDecoder unicode = TextDecoder.lenient("CSV");
    String text = unicode.decodeAll(bytes);
    if (!unicode.hasGuessedEncoding()) {
      return Optional.of(new Spreadsheet(parser.apply(text), "CSV", List.of(), null))
          .filter(file -> !file.tables.isEmpty());
    }
    List<String> codePages =
        leastGarbled(
            bytes,
            readings.stream()
                .filter(each -> each.knownCount() == best.get().knownCount())
                .map(Reading::codePage)
                .toList());
    Function<String, List<SheetTable>> decoder = name -> parser.apply(decode(bytes, name));
    return Optional.of(
            new Spreadsheet(decoder.apply(codePages.getFirst()), "CSV", codePages, decoder))
        .filter(file -> !file.tables.isEmpty());
  }

  /** Decodes a file. Windows-1252 also accepts files in which only some lines are in UTF-8. */
  private static String decode(byte[] bytes, String codePage) {
    return codePage.equals(CodePages.NAMES.getFirst())
        ? TextDecoder.lenient("CSV").decodeAll(bytes)
        : CodePages.decode(bytes, codePage);
  }

  private static Optional<Reading> bestReading(
      String codePage, String start, Function<Grid, List<SheetTable>> finder) {
    return Stream.of('\t', ';', ',', '|')
        .flatMap(separator ->
            finder.apply(DelimitedText.readStart(start, separator)).stream()
                .map(table ->
                    new Reading(codePage, separator, countKnown(table), table.headings().size())))
        .max(Comparator.comparingInt(Reading::headingCount));
  }

  private static long countKnown(SheetTable table) {
    return table.fullHeadings().values().stream()
        .map(Heading::of)
        .filter(heading -> !heading.field().isEmpty() || heading.isOtherSubject())
        .count();
  }

  /** Returns the code pages that give the most plausible texts, without those that repeat one. */
  private static List<String> leastGarbled(byte[] bytes, List<String> codePages) {
    List<Long> counts =
        codePages.stream().map(name -> CodePages.countGarbled(decode(bytes, name))).toList();
    long least = counts.stream().min(Comparator.naturalOrder()).orElseThrow();
    Set<String> texts = new HashSet<>();
    return codePages.stream()
        .filter(name -> counts.get(codePages.indexOf(name)) == least)
        .filter(name -> texts.add(decode(bytes, name)))
        .toList();
  }

  /** Returns this file as it reads in the code page that the settings name, if they name one. */
  Spreadsheet decodedWith(Map<String, String> settings) {
    String name = settings.getOrDefault("encoding", "").toLowerCase(Locale.ROOT);
    if (decoder == null || !CodePages.NAMES.contains(name)) {
      return this;
    }
    List<SheetTable> decoded = name.equals(codePage) ? tables : decoder.apply(name);
    if (decoded.isEmpty()) {
      throw new BadInput("spreadsheet.no-headings");
    }
    return new Spreadsheet(decoded, format, List.of(name), decoder);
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
    List<String> headings = decodedWith(settings).headings();
    settings.forEach((name, value) -> {
      boolean isList = name.equals(SpreadsheetViews.IGNORE_SETTING);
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
      } else if (name.equals("encoding")
          && !CodePages.NAMES.contains(value.toLowerCase(Locale.ROOT))) {
        throw new BadInput("spreadsheet.unknown-encoding", CodePages.NAMES);
      }
    });
  }

  private static void requireHeading(String heading, List<String> headings) {
    if (!headings.contains(heading)) {
      throw new BadInput("import.unknown-property", heading, headings);
    }
  }
}
