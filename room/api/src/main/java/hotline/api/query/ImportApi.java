package hotline.api.query;

import hotline.api.request.NoticeRequest;
import hotline.api.view.BroadViews.FlightCounts;
import hotline.api.view.ImportViews.ItemDetails;
import hotline.api.view.SpreadsheetViews;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads airspace files (GeoJSON, ED-318, KML, KMZ, NOTAM and OpenAir), spreadsheets, ICAO flight
 * plans and GPX files for review, without declaring any notice. Both methods throw {@link BadInput}
 * for unreadable input.
 */
public interface ImportApi {
  int IMPORT_BYTES_MAX = 64 << 20;
  int ITEMS_PER_PAGE = 50;

  /**
   * The names of the notice fields that can be imported from a file. Each field has an import
   * setting of the same name, which selects the property in the file that supplies its value.
   */
  List<String> NOTICE_FIELD_NAMES =
      List.of("category", "label", "floor", "ceiling", "start", "end", "radius");

  /** The value of an import setting that tells the importer not to read the field from the file. */
  String NO_PROPERTY = "-";

  /**
   * The suffix of the import settings that give default values. For example, {@code floor-default}
   * gives the floor of items that have none in the file.
   */
  String DEFAULT_SETTING_SUFFIX = "-default";

  /**
   * The names of the import settings that tell the importer how to interpret heights and radii.
   * They give the unit and reference of numbers that have none, and the highest ground elevation,
   * which is needed for ceilings above ground level.
   */
  List<String> UNIT_SETTING_NAMES =
      List.of("height-unit", "height-reference", "radius-unit", "ground");

  /**
   * The name of the import setting that determines how far ahead the periods of a schedule or of a
   * long validity are listed. Its value is a duration, such as {@code 3 d}.
   */
  String HORIZON_SETTING_NAME = "horizon";

  /** The name of the import setting that declares new flights as {@code exact} or {@code broad}. */
  String DISCLOSURE_SETTING_NAME = "disclosure";

  /** The name of the import setting that gives the encoding of a text file of any format. */
  String ENCODING_SETTING_NAME = "encoding";

  List<String> ALL_SETTING_NAMES =
      Stream.concat(
              NOTICE_FIELD_NAMES.stream()
                  .flatMap(field -> Stream.of(field, field + DEFAULT_SETTING_SUFFIX)),
              Stream.concat(
                  UNIT_SETTING_NAMES.stream(),
                  Stream.of(HORIZON_SETTING_NAME, DISCLOSURE_SETTING_NAME)))
          .toList();

  /**
   * Parses an airspace file and holds it in memory, so that its items can be reviewed before they
   * are declared.
   */
  @Query(
      value = "/import",
      summary =
          "Read an airspace file, a day plan or a flight plan for review, without declaring"
              + " anything",
      bytesMax = IMPORT_BYTES_MAX,
      badInput = "file-malformed")
  ImportedFile importFile(byte[] bytes);

  /**
   * Returns one page of an imported file as draft notices. The page ends with the item of the file
   * whose periods bring it to {@value #ITEMS_PER_PAGE} drafts.
   */
  @Query(
      value = "/import/review",
      summary = "The items of an imported file as draft notices; nothing is declared",
      badInput = "file-malformed")
  ImportReview reviewImport(ImportQuery query);

  /**
   * Returns a review for the console. The rows of a day plan or a flight plan are sorted: those
   * that need an answer, those with errors, and then the others by take-off. The query's {@code
   * from} and the review's {@code next} count in that order. For a spreadsheet, the result includes
   * the cells of unread columns, which may contain personal data, so this method has no HTTP route.
   */
  default DisplayedImport displayImport(ImportQuery query) {
    ImportReview review = reviewImport(query);
    return new DisplayedImport(
        review, review.items().stream().map(_ -> ItemDetails.NONE).toList(), List.of());
  }

  /**
   * A page of a review.
   *
   * @param details one element for each item of the review
   * @param tables for a spreadsheet, the tables that contain the page's rows
   */
  record DisplayedImport(
      ImportReview review,
      List<ItemDetails> details,
      List<SpreadsheetViews.DisplayedTable> tables) {}

  /** Returns an empty workbook with the headings of a day plan. */
  @Query(
      value = "/spreadsheet/template",
      summary = "An empty day plan, as a workbook",
      media = SpreadsheetViews.WORKBOOK_MEDIA_TYPE)
  byte[] spreadsheetTemplate();

  /** Returns this party's flights on a date, or on {@code all} dates, as a workbook. */
  @Query(
      value = "/spreadsheet/days/{day}",
      summary = "This party's flights, moves and conflicts of a day, as a workbook",
      media = SpreadsheetViews.WORKBOOK_MEDIA_TYPE)
  byte[] exportDay(String day);

  /** The id under which the node holds an imported file in memory. */
  record ImportedFile(String file) {}

  /**
   * Selects which items of an imported file to review, and how to convert them to notices.
   *
   * @param file the id of the imported file
   * @param mapping the import settings to change, each as {@code SETTING=VALUE}; an empty value
   *     resets a setting. The node reuses these settings for later files with the same property
   *     names, and the choice of broad for any later file.
   * @param find a text that an item must contain in one of its properties; {@code #7} selects item
   *     7
   * @param from the number of the first item to return, counted from 1
   * @param setAside true for only the items that are set aside, false for only the others, or null
   *     for all
   */
  record ImportQuery(
      String file,
      @Nullable List<String> mapping,
      @Nullable String find,
      @Nullable Integer from,
      @Nullable Boolean setAside) {
    /**
     * Returns whether some import settings make new flights broad, or null if they leave that to
     * the party's setting.
     *
     * @throws BadInput if the choice is neither
     */
    public static @Nullable Boolean isBroad(Map<String, String> settings) {
      return switch (settings.getOrDefault(DISCLOSURE_SETTING_NAME, "")) {
        case "" -> null;
        case "broad" -> true;
        case "exact" -> false;
        default -> throw new BadInput("broad.unknown-choice");
      };
    }

    public ImportQuery(
        String file,
        @Nullable List<String> mapping,
        @Nullable String find,
        @Nullable Integer from) {
      this(file, mapping, find, from, null);
    }
  }

  /**
   * One page of the items in an imported file, together with the import settings that were applied.
   *
   * @param ansi whether the text was decoded as Windows-1252
   * @param setAside how many of the file's items reserve no airspace
   * @param next the number of the first item of the next page; null on the last page
   */
  record ImportReview(
      String file,
      String format,
      boolean ansi,
      int count,
      int setAside,
      List<String> properties,
      List<String> categories,
      List<ImportSetting> mapping,
      List<ImportItem> items,
      @Nullable Integer next,
      SpreadsheetViews.@Nullable SpreadsheetSummary spreadsheet) {}

  /**
   * An import setting, which controls how a property in the file is mapped to a field of a notice.
   *
   * @param usual the properties from which the field is read by default, if {@code value} is empty
   */
  record ImportSetting(String name, String value, List<String> usual) {}

  /**
   * One item of an imported file, converted to a request. If the item has no errors ({@code
   * faults}), either {@code declare} or {@code end} is set.
   *
   * @param number the position of the item in the file. An item with several periods appears once
   *     for each, under the same number.
   * @param setAside whether the item reserves no airspace; its first warning gives the reason
   * @param key a fingerprint of the request, which changes whenever the request changes
   * @param declare the request that declares the item as a notice
   * @param end the request that ends one of this party's notices, if the item is a NOTAM that
   *     cancels it
   * @param outlines the outlines to draw, as alternating latitudes and longitudes in nanodegrees
   * @param warnings reasons to check the item before declaring it
   * @param notes the ways in which the notice differs from the item in the file
   */
  record ImportItem(
      int number,
      int line,
      String key,
      String label,
      boolean setAside,
      NoticeRequest.@Nullable Declare declare,
      NoticeRequest.@Nullable ChangeState end,
      @Nullable Instant from,
      @Nullable Instant until,
      Sentence heights,
      List<List<Long>> outlines,
      List<Sentence> faults,
      List<Sentence> warnings,
      List<Sentence> notes,
      SpreadsheetViews.@Nullable SpreadsheetRow row) {
    /** Counts the flights of some items. The request of an item is broad only if it says so. */
    public static FlightCounts countFlights(List<ImportItem> items) {
      List<NoticeRequest.Declare> flights =
          items.stream().flatMap(item -> Stream.ofNullable(item.declare())).toList();
      int broad = (int) flights.stream().filter(each -> Boolean.TRUE.equals(each.broad())).count();
      return new FlightCounts(flights.size() - broad, broad);
    }
  }
}
