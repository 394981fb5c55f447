package hotline.spreadsheet;

import hotline.api.query.PointApi;
import hotline.api.query.PointApi.ListedPoint;
import hotline.spreadsheet.layout.Words;
import hotline.spreadsheet.table.DelimitedText;
import hotline.spreadsheet.table.Grid;
import hotline.text.BadInput;
import hotline.text.Sentence;
import hotline.text.TextDecoder;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;

/** Reads and writes a party's list of points as CSV. */
public final class PointTable {
  /**
   * One row below the headings.
   *
   * @param text the position of a point, or the bends of a stretch
   */
  public record Row(int line, String name, boolean isStretch, String text) {}

  private static final int SNIFFED_CHARACTERS = 16_384;
  private static final int ROWS_MAX = PointApi.POINTS_MAX * 3 / 2;

  /** The headings of the name, best first. Beside an identifier, a name is only a description. */
  private static final List<Pattern> NAME_HEADINGS =
      Stream.of(
              "ident(ifier)?|designator|code|код|kod",
              "(point |waypoint |fix )?name|название|имя|ad|isim|اسم",
              "point|waypoint|wpt|fix|точка|nokta|نقطه",
              "id")
          .map(Pattern::compile)
          .toList();

  private static final String UNIT = "( (deg|degrees|dd|decimal|°))*";
  private static final String LATITUDE_WORD = "(lat|latitude|широта|enlem|خط عرض)";
  private static final String LONGITUDE_WORD = "(lon|lng|long|longitude|долгота|boylam|خط طول)";
  private static final Pattern LATITUDE = Pattern.compile(LATITUDE_WORD + UNIT);
  private static final Pattern LONGITUDE = Pattern.compile(LONGITUDE_WORD + UNIT);
  private static final Pattern POSITION =
      Pattern.compile("position|coordinates|координаты|konum|موقع");
  private static final Pattern EXPONENT = Pattern.compile("-?\\d(\\.\\d{1,20})?[eE][-+]\\d\\d?");
  private static final Pattern VIA = Pattern.compile("via");

  /** A column that holds a part of a coordinate, without which the rest would be misread. */
  private static final Pattern COORDINATE_PART =
      Pattern.compile(
          "((" + LATITUDE_WORD + "|" + LONGITUDE_WORD + ") )?(min|minutes|sec|seconds|m|s|'|\")");

  private final Grid.Row headings;
  private final int name;
  private final int latitude;
  private final int longitude;
  private final int position;
  private final int via;

  private PointTable(Grid.Row headings) {
    this.headings = headings;
    name = NAME_HEADINGS.stream().map(this::columnOf).filter(it -> it >= 0).findFirst().orElse(-1);
    latitude = columnOf(LATITUDE);
    longitude = columnOf(LONGITUDE);
    position = columnOf(POSITION);
    via = columnOf(VIA);
  }

  private List<Integer> columnsOf(Pattern heading) {
    return headings.cells().keySet().stream()
        .filter(it -> heading.matcher(String.join(" ", Words.split(text(headings, it)))).matches())
        .toList();
  }

  private int columnOf(Pattern heading) {
    return columnsOf(heading).stream().findFirst().orElse(-1);
  }

  private boolean isRecognised() {
    return name >= 0 && ((latitude >= 0 && longitude >= 0) || position >= 0 || via >= 0);
  }

  /** Reads a file, or throws {@link BadInput}. Rows above the headings count as titles. */
  public static List<Row> read(byte[] bytes) {
    if (isZip(bytes)) {
      throw new BadInput("points.no-headings");
    }
    String text = TextDecoder.strict("CSV").decodeAll(bytes);
    String start = text.substring(0, Math.min(text.length(), SNIFFED_CHARACTERS));
    for (char separator : "\t;,|".toCharArray()) {
      Optional<PointTable> table =
          DelimitedText.readStart(start, separator).rows().stream()
              .map(PointTable::new)
              .filter(PointTable::isRecognised)
              .findFirst();
      if (table.isPresent()) {
        return table.get().readRows(DelimitedText.readList(text, separator, ROWS_MAX).rows());
      }
    }
    throw new BadInput("points.no-headings");
  }

  private static boolean isZip(byte[] bytes) {
    return bytes.length > 2 && bytes[0] == 'P' && bytes[1] == 'K' && bytes[2] == 3;
  }

  private List<Row> readRows(List<Grid.Row> all) {
    if (columnsOf(LATITUDE).size() > 1
        || columnsOf(LONGITUDE).size() > 1
        || columnOf(COORDINATE_PART) >= 0) {
      throw new BadInput("points.split-coordinates");
    }
    List<Grid.Row> body =
        all.stream()
            .filter(it -> it.number() > headings.number() && !it.cells().equals(headings.cells()))
            .toList();
    int north = columnOfLetters(body, "[NS]?");
    int east = columnOfLetters(body, "[EW]?");
    List<Row> rows = new ArrayList<>();
    for (Grid.Row row : body) {
      String pair = angle(row, latitude, north) + "; " + angle(row, longitude, east);
      List<String> given =
          Stream.of(pair.equals("; ") ? "" : pair, text(row, position), text(row, via))
              .filter(each -> !each.isEmpty())
              .toList();
      // A comma in a name or a number shifts the cells after it.
      if (given.size() != 1 || row.cells().lastKey() > headings.cells().lastKey()) {
        throw new BadInput("points.at-line", row.number(), Sentence.of("points.row"));
      }
      rows.add(new Row(row.number(), text(row, name), !text(row, via).isEmpty(), given.getFirst()));
    }
    return rows;
  }

  /** Returns the column of a hemisphere, which is found by its values, or -1. */
  private int columnOfLetters(List<Grid.Row> body, String letters) {
    Pattern pattern = Pattern.compile(letters, Pattern.CASE_INSENSITIVE);
    List<Integer> columns =
        headings.cells().keySet().stream()
            .filter(it -> it != name && body.stream().anyMatch(row -> !text(row, it).isEmpty()))
            .filter(it -> body.stream().allMatch(row -> pattern.matcher(text(row, it)).matches()))
            .toList();
    if (columns.size() > 1) {
      throw new BadInput("points.split-coordinates");
    }
    return columns.isEmpty() ? -1 : columns.getFirst();
  }

  private static String angle(Grid.Row row, int degrees, int hemisphere) {
    String angle = text(row, degrees).replace(',', '.');
    String plain =
        EXPONENT.matcher(angle).matches() ? new BigDecimal(angle).toPlainString() : angle;
    return (plain + " " + text(row, hemisphere)).strip();
  }

  private static String text(Grid.Row row, int column) {
    Grid.Cell cell = row.cells().get(column);
    return cell == null ? "" : cell.text();
  }

  /** Writes a list in UTF-8, with the byte order mark that spreadsheet programs need. */
  public static byte[] write(List<ListedPoint> points) {
    var csv = new StringBuilder("\uFEFFname,position,via,source,changed\r\n");
    for (ListedPoint each : points) {
      csv.append(
              CSVFormat.RFC4180.format(
                  each.name(),
                  each.stretch() ? "" : each.text(),
                  each.stretch() ? each.text() : "",
                  each.source().name().toLowerCase(Locale.ROOT),
                  each.changed()))
          .append("\r\n");
    }
    return csv.toString().getBytes(StandardCharsets.UTF_8);
  }
}
