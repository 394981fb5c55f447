package hotline.node.api;

import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Files of airspace: GeoJSON, ED-318, KML, KMZ, NOTAM and OpenAir. Nothing here declares anything.
 * Both methods throw {@link BadInput} for unreadable input.
 */
public interface ImportApi {
  int IMPORT_BYTES_MAX = 64 << 20;
  int PAGE_ITEMS = 50;

  /** The fields of a notice. As a setting, each names the property of the file that gives it. */
  List<String> FIELDS = List.of("category", "label", "floor", "ceiling", "start", "end", "radius");

  /** In place of a property's name: the field is not taken from the file. */
  String NO_PROPERTY = "-";

  /** After a field's name: the setting with its value for items that have none. */
  String DEFAULT = "-default";

  /** The units of bare numbers, and the highest ground under ceilings that are counted from it. */
  List<String> UNITS = List.of("height-unit", "height-reference", "radius-unit", "ground");

  List<String> SETTINGS =
      Stream.concat(
              FIELDS.stream().flatMap(field -> Stream.of(field, field + DEFAULT)), UNITS.stream())
          .toList();

  /** Reads a file and keeps it in memory for review. */
  @Query(
      value = "/import",
      shows = "Read a GeoJSON, KML, KMZ, NOTAM or OpenAir file; nothing is declared",
      bytesMax = IMPORT_BYTES_MAX,
      badInput = "file-malformed")
  ImportedFile importFile(byte[] bytes);

  /** Up to {@value #PAGE_ITEMS} items of a file as notices. */
  @Query(
      value = "/import/review",
      shows = "The items of a file that was read, as notices; nothing is declared",
      badInput = "file-malformed")
  ImportReview reviewImport(ImportQuery query);

  /** The id of a file that was read. */
  record ImportedFile(String file) {}

  /**
   * Which items to review.
   *
   * @param mapping changes as {@code SETTING=VALUE}; an empty value resets. They are remembered for
   *     files with the same property names
   * @param find only items with this text in a property; {@code #7} finds item 7
   * @param from the number of the first item, counted from 1
   */
  record ImportQuery(
      String file, @Nullable List<String> mapping, @Nullable String find, @Nullable Integer from) {}

  /**
   * One page of a file's items.
   *
   * @param ansi whether letters were read as Windows-1252
   * @param next where the next page begins; null after the last
   */
  record ImportReview(
      String file,
      String format,
      boolean ansi,
      int count,
      List<String> properties,
      List<String> categories,
      List<ImportSetting> mapping,
      List<ImportItem> items,
      @Nullable Integer next) {}

  /**
   * One setting of a mapping.
   *
   * @param usual the properties that give a field while its value is empty
   */
  record ImportSetting(String name, String value, List<String> usual) {}

  /**
   * One item. Without faults it has one of the two requests.
   *
   * @param key changes whenever the request does
   * @param end of a NOTAM that cancels an own notice
   * @param outlines to draw: latitude, longitude, latitude… in 10⁻⁹ degree
   * @param warnings reasons for a second look
   * @param notes how the notice differs from the file
   */
  record ImportItem(
      int number,
      int line,
      String key,
      String label,
      NoticeRequest.@Nullable Declare declare,
      NoticeRequest.@Nullable ChangeState end,
      @Nullable Instant from,
      @Nullable Instant until,
      Sentence heights,
      List<List<Long>> outlines,
      List<Sentence> faults,
      List<Sentence> warnings,
      List<Sentence> notes) {}
}
