package hotline.api.view;

import hotline.api.query.ImportApi;
import hotline.text.Sentence;
import hotline.text.Words;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The parts of an import's review that only a spreadsheet has. */
public final class SpreadsheetViews {
  /** The number of rows in one page of a review. A form has room for 256 fields. */
  public static final int ROWS_PER_PAGE = 200;

  public static final String WORKBOOK_MEDIA_TYPE =
      "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

  private static final String DAYS_SETTING = "days";

  /** The settings whose value is the heading of a column. */
  public static final List<String> COLUMN_SETTING_NAMES =
      List.of(
          "ref",
          "label",
          "category",
          "date",
          "start",
          "end",
          "end-date",
          "time-zone",
          "from",
          "via",
          "to",
          "where",
          "latitude",
          "longitude",
          "radius",
          "floor",
          "ceiling",
          "level",
          "action",
          "duration",
          "from-latitude",
          "from-longitude",
          "to-latitude",
          "to-longitude",
          DAYS_SETTING);

  /** The setting that lists the columns that do not describe the flight, separated by bars. */
  public static final String IGNORE_SETTING = "ignore";

  /** The setting that says whether the routes of a layout begin and end on the ground. */
  public static final String ENDS_SETTING = "ends";

  public static final List<String> ENDS_CHOICES = List.of("ground", "airborne");

  /** The setting that says whether the legs of one call sign are joined into a rotation. */
  public static final String LEGS_SETTING = "legs";

  public static final List<String> LEGS_CHOICES = List.of("joined", "separate");

  /** The setting that lists the {@linkplain #digestOf digests} of the accepted remarks. */
  public static final String REMARKS_SETTING = "remarks";

  /** The key of the warning about a remark that an officer has yet to accept. */
  public static final String UNKNOWN_REMARK_KEY = "spreadsheet.unknown-remark";

  /** The settings that say which source applies where the statements in a sheet differ. */
  public static final List<String> SOURCE_SETTING_NAMES =
      List.of(
          "date-source",
          "zone-source",
          "height-unit-source",
          "height-reference-source",
          "radius-unit-source");

  /** The settings that complete a timetable. They apply to one file only. */
  public static final List<String> TIMETABLE_SETTING_NAMES =
      List.of("missing-values", "airports", "local-times");

  /** The key of a note that quotes a remark of the sheet. Only the console receives such notes. */
  public static final String REMARK_KEY = "spreadsheet.remark";

  /** All settings, in the order in which the API lists them. New ones are added at the end. */
  public static final List<String> SETTING_NAMES =
      Stream.of(
              List.of(
                  "sheet",
                  "zone",
                  "date-order",
                  "decimal-mark",
                  "category-default",
                  "height-unit",
                  "height-reference",
                  "radius-unit"),
              COLUMN_SETTING_NAMES.stream().filter(name -> !name.equals(DAYS_SETTING)).toList(),
              List.of(IGNORE_SETTING, "date-default", "points"),
              SOURCE_SETTING_NAMES,
              TIMETABLE_SETTING_NAMES,
              List.of(ImportApi.DISCLOSURE_SETTING_NAME),
              List.of(DAYS_SETTING, ENDS_SETTING, LEGS_SETTING, REMARKS_SETTING))
          .flatMap(List::stream)
          .toList();

  private SpreadsheetViews() {}

  /** Returns the headings in a value of {@link #IGNORE_SETTING}. */
  public static List<String> splitHeadings(String value) {
    return Stream.of(value.split("\\|", -1)).map(String::strip).filter(h -> !h.isEmpty()).toList();
  }

  /** Returns what is saved of an accepted remark, whose text may contain personal data. */
  public static String digestOf(String remark) {
    byte[] text = Words.fold(remark.replaceAll("\\p{Cc}", " ")).getBytes(StandardCharsets.UTF_8);
    return UUID.nameUUIDFromBytes(text).toString().substring(24);
  }

  /** How a row differs from the party's flights. {@code MISSING} is a flight without a row. */
  public enum RowChange {
    NEW,
    CHANGED,
    UNCHANGED,
    CANCELLED,
    MISSING,
    INVALID
  }

  /**
   * Describes a whole sheet.
   *
   * @param preselected the keys of the preselected items on all pages
   * @param flights the flights that those items declare
   */
  public record SpreadsheetSummary(
      List<ImportQuestion> questions,
      List<Sentence> notes,
      List<RowCount> counts,
      List<String> preselected,
      List<UnreadColumn> unread,
      BroadViews.FlightCounts flights) {}

  /**
   * A column that supplies no field of a flight.
   *
   * @param heading the heading or, if the column has none, its letters in brackets
   * @param column the letters of the column
   * @param unrelated whether the heading plainly describes something else, such as the crew
   * @param dismissed whether an officer has said that the column does not describe the flight
   */
  public record UnreadColumn(String heading, String column, boolean unrelated, boolean dismissed) {}

  /** A table of a sheet, as the review page shows it. */
  public record DisplayedTable(
      List<String> titles, List<DisplayedColumn> columns, List<DisplayedRow> rows) {}

  /** A column of a displayed table, and what it was read as. */
  public record DisplayedColumn(String letters, String heading, Sentence meaning, boolean read) {}

  /** A row of a displayed table, with one cell for each column. */
  public record DisplayedRow(int number, List<DisplayedCell> cells) {}

  /** A cell of a displayed table. It is doubtful if an error or a warning refers to it. */
  public record DisplayedCell(String text, boolean doubtful, boolean struck) {}

  /**
   * An ambiguity that one setting resolves. Without choices, the answer is free text.
   *
   * @param previews how some words of the file read under each choice; empty if there are none
   */
  public record ImportQuestion(
      String setting, Sentence question, List<String> choices, List<String> previews) {
    public ImportQuestion(String setting, Sentence question, List<String> choices) {
      this(setting, question, choices, List.of());
    }
  }

  /** The number of items with one kind of change. */
  public record RowCount(RowChange change, int count) {}

  /**
   * Describes one row.
   *
   * @param flight the reference of the notice with which the row is paired; null if none
   * @param conflicts the open conflicts of that notice, or the expected ones of the draft
   */
  public record SpreadsheetRow(
      String cell,
      String ref,
      RowChange change,
      boolean preselected,
      @Nullable String flight,
      String place,
      List<FlightViews.Conflict> conflicts) {}
}
