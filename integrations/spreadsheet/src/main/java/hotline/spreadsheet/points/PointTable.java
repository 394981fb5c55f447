package hotline.spreadsheet.points;

import hotline.airspace.table.PointRow;
import hotline.airspace.table.TableSample;
import hotline.api.query.PointApi;
import hotline.api.query.PointApi.ListedPoint;
import hotline.spreadsheet.points.ListRecords.Row;
import hotline.text.BadInput;
import hotline.text.Sentence;
import hotline.text.TextDecoder;
import hotline.text.Words;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;

/**
 * A list of points as delimited text.
 *
 * @param rows every row below the headings, including those that cannot be used
 * @param sites what each of those rows says about its ground
 * @param secondNames the second name of each point that has one, by its line
 * @param note how a list without the usual headings was read; otherwise empty
 */
public record PointTable(
    List<PointRow> rows, List<Site> sites, Map<Integer, String> secondNames, Sentence note) {
  private static final int TITLE_ROWS_MAX = 100;
  private static final int LINES_MAX = 10 * PointApi.FILE_ROWS_MAX;
  private static final List<Character> SEPARATORS = List.of('\t', ';', ',', '|');
  private static final Pattern COMMENT = Pattern.compile("(?s)(\\*|#|//).*");

  /** SeeYou's tasks follow this line. They only refer to the points above it. */
  private static final Pattern TASKS = Pattern.compile("(?i)-+ ?Related Tasks ?-+");

  private static final Pattern TOTAL =
      Pattern.compile(
          "((grand |sub ?)?totals?|sum|average|mean|итого|всего|сумма|среднее|(genel )?toplam"
              + "|ortalama|(ال)?(مجموع|اجمالي))(\\P{L}*\\d.*|\\P{L}*)");

  /** A fix or a beacon may be called SUM or TOTAL. */
  private static final Pattern IDENTIFIER = Pattern.compile("[A-Z]{2,5} ?\\d*");

  /** Reads a file in UTF-8 or with a byte order mark, or throws {@link BadInput}. */
  public static PointTable read(byte[] bytes) {
    List<String> lines = TextDecoder.decode(bytes, "CSV").lines().limit(LINES_MAX + 1).toList();
    if (lines.size() > LINES_MAX) {
      throw tooLong();
    }
    Map<Character, List<Row>> starts = new HashMap<>();
    for (char separator : SEPARATORS) {
      List<Row> start = readStart(new ListRecords(lines, separator, 1));
      starts.put(separator, start);
      for (int i = 0; i < Math.min(start.size(), TITLE_ROWS_MAX); i++) {
        List<List<String>> below = start.stream().skip(i + 1L).map(Row::cells).toList();
        Optional<ListLayout> layout = ListLayout.of(start.get(i).cells(), below);
        if (layout.isPresent()) {
          var records = new ListRecords(lines, separator, start.get(i).line());
          var _ = records.next(_ -> false);
          return readRows(
              records,
              layout.get(),
              SiteColumns.of(start.get(i).cells(), below),
              start.get(i).cells(),
              layout.get().note);
        }
      }
    }
    for (char separator : SEPARATORS) {
      List<Row> start =
          starts.getOrDefault(separator, List.of()).stream()
              .takeWhile(row -> !TASKS.matcher(row.cells().getFirst()).matches())
              .filter(row -> row.filledCount() > 1 && !isComment(row))
              .toList();
      List<List<String>> sample = start.stream().map(Row::cells).toList();
      HeaderlessFormat format = HeaderlessFormat.of(sample).orElse(null);
      Optional<ListLayout> layout =
          format == null ? Optional.empty() : ListLayout.of(format.headingsFor(sample), sample);
      if (format != null && layout.isPresent()) {
        return readRows(
            new ListRecords(lines, separator, 1),
            layout.get().ragged(),
            format.siteColumnsFor(sample),
            List.of(),
            Sentence.of("points.read-as", format.program));
      }
    }
    throw new BadInput("points.no-headings");
  }

  private static List<Row> readStart(ListRecords records) {
    return Stream.generate(() -> records.next(_ -> false))
        .takeWhile(Optional::isPresent)
        .limit(TITLE_ROWS_MAX + TableSample.ROWS_MAX)
        .flatMap(Optional::stream)
        .toList();
  }

  private static boolean isComment(Row row) {
    return COMMENT.matcher(row.cells().getFirst()).matches();
  }

  private static PointTable readRows(
      ListRecords records,
      ListLayout first,
      SiteColumns siteColumns,
      List<String> headings,
      Sentence note) {
    List<Site> sites = new ArrayList<>();
    List<PointRow> rows = new ArrayList<>();
    List<List<String>> names = new ArrayList<>();
    Map<Integer, String> secondNames = new HashMap<>();
    ListLayout layout = first;
    for (var next = records.next(layout::isPoint);
        next.isPresent();
        next = records.next(layout::isPoint)) {
      Row record = next.get();
      if (TASKS.matcher(record.cells().getFirst()).matches()) {
        break;
      }
      List<String> given = layout.namesIn(record.cells());
      PointRow row =
          layout.read(record.line(), given.isEmpty() ? "" : given.getFirst(), record.cells());
      if (row.fault() != null && isComment(record)) {
        continue;
      }
      if (row.fault() != null && record.cells().stream().allMatch(PointTable::mayBeHeading)) {
        if (record.cells().equals(headings)) {
          layout = first;
          continue;
        }
        if (!rows.isEmpty() && first.endsAt(record.cells(), headings)) {
          // The rows of a further table must not be read by the columns of this one.
          layout = ListLayout.OTHER_TABLE;
          row = layout.read(record.line(), "", record.cells());
        } else if (rows.isEmpty() && TableSample.continuesHeadings(record.cells())) {
          continue;
        }
      }
      if (rows.size() == PointApi.FILE_ROWS_MAX) {
        throw tooLong();
      }
      rows.add(row);
      names.add(given);
      sites.add(siteColumns.read(record.cells()));
      if (layout.hasNameAndCode(record.cells())) {
        secondNames.put(record.line(), given.get(1));
      }
    }
    return new PointTable(chooseNames(rows, names), sites, secondNames, note);
  }

  private static boolean mayBeHeading(String cell) {
    return cell.isEmpty() || cell.chars().anyMatch(Character::isLetter) || cell.length() == 1;
  }

  /** Leaves out totals, and replaces an identifier that is so frequent that it is only a type. */
  private static List<PointRow> chooseNames(List<PointRow> rows, List<List<String>> names) {
    Map<String, Integer> counts = new HashMap<>();
    rows.forEach(row -> counts.merge(row.name(), 1, Integer::sum));
    List<PointRow> chosen = new ArrayList<>();
    boolean isBelowAllPoints = true;
    for (int i = rows.size() - 1; i >= 0; i--) {
      PointRow row = rows.get(i);
      boolean isType =
          counts.getOrDefault(row.name(), 0)
                  > Math.clamp(rows.size() / 2, 2, PointApi.NAMESAKES_MAX)
              && names.get(i).size() > 1;
      String name = isType ? names.get(i).get(1) : row.name();
      boolean isTotal =
          TOTAL.matcher(Words.fold(name)).matches()
              && (!IDENTIFIER.matcher(name).matches()
                  || (isBelowAllPoints && names.get(i).size() == 1));
      isBelowAllPoints &= isTotal || row.fault() != null;
      chosen.add(
          isTotal
              ? PointRow.unusable(row.line(), name, Sentence.of("points.total"))
              : new PointRow(row.line(), name, row.position(), row.via(), row.fault()));
    }
    return chosen.reversed();
  }

  private static BadInput tooLong() {
    return new BadInput("import.too-many-items", PointApi.FILE_ROWS_MAX);
  }

  /** Writes a list in UTF-8, with the byte order mark that spreadsheet programs need. */
  public static byte[] write(List<ListedPoint> points) {
    var csv =
        new StringBuilder("\uFEFFname,position,via,source,changed,airfield,elevation (ft)\r\n");
    for (ListedPoint each : points) {
      csv.append(
              CSVFormat.RFC4180.format(
                  each.name(),
                  each.stretch() ? "" : each.text(),
                  each.stretch() ? each.text() : "",
                  each.source().name().toLowerCase(Locale.ROOT),
                  each.changed(),
                  each.stretch()
                      ? ""
                      : each.airfield() == null ? "?" : each.airfield() ? "yes" : "no",
                  each.elevationFt() == null ? "" : each.elevationFt()))
          .append("\r\n");
    }
    return csv.toString().getBytes(StandardCharsets.UTF_8);
  }
}
