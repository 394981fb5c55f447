package hotline.node.watch.feed;

import java.util.List;
import java.util.regex.Pattern;

/** Names the known formats that are not read as recordings, and says what to do with each. */
final class UnreadFormats {
  private static final String SAVE_A_FEED = "Save Beast, BaseStation or aircraft.json instead.";

  private record Format(Pattern signature, String description) {
    Format(String signature, String description) {
      this(Pattern.compile(signature, Pattern.DOTALL), description);
    }
  }

  private static final List<Format> CONTAINERS =
      List.of(
          new Format(
              "^(?:\\x28\\xb5\\x2f\\xfd|\\x50\\x2a\\x4d\\x18)",
              "compressed with zstd. Unpack it with `zstd -d`."),
          new Format("^\\x04\\x22\\x4d\\x18", "compressed with LZ4. Unpack it with `lz4 -d`."),
          new Format("^7z\\xbc\\xaf", "a 7z archive. Unpack it with `7z x`."),
          new Format("^Rar!\\x1a", "a RAR archive. Unpack it with `unrar x`."),
          new Format(
              "^.{257}ustar",
              "a tar archive. Unpack it with `tar -xf`, and name the file or folder in it."),
          new Format(
              "^PK\\x03\\x04",
              "a zip file in a pipe or in another archive. Save the zip file, and name it."),
          new Format("^PAR1\\x15", "a Parquet table. Export it as CSV."),
          new Format("^Obj\\x01", "an Avro table. Export it as CSV."),
          new Format(
              "^(?:ARROW1|\\x89HDF|\\x80[\\x04\\x05]\\x95)",
              "a Feather, HDF5 or pickle file. Export its table as CSV."),
          new Format("^SQLite format 3", "an SQLite database. Export its positions as CSV."),
          new Format(
              "^\\xd0\\xcf\\x11\\xe0", "an Excel workbook or an office document. Save it as CSV."),
          new Format("^%PDF-", "a PDF document. " + SAVE_A_FEED));

  private static final List<Format> TEXTS =
      List.of(
          new Format(
              "\"aircraft\"\\s*:\\s*\\[\\s*\\[",
              "a chunk of tar1090's history, which has no vertical rates or squawks. Replay readsb's folder `traces`, or copies of aircraft.json."),
          new Format(
              "\"acList\"\\s*:|\"postime\"\\s*:",
              "an aircraft list of Virtual Radar Server, or of version 1 of ADSBExchange's API. "
                  + SAVE_A_FEED),
          new Format(
              "\"states\"\\s*:\\s*\\[",
              "an answer of OpenSky's live API. Use OpenSky's table of state vectors, as CSV."),
          new Format(
              "Timestamp,UTC,Callsign,Position",
              "Flightradar24's table of a single flight. " + SAVE_A_FEED),
          new Format(
              "<kml\\b|<gpx\\b|\"FeatureCollection\"",
              "a map file (KML, GPX or GeoJSON). " + SAVE_A_FEED),
          new Format(
              "(?i)^.{0,500}<html\\b",
              "a web page. Save the receiver's data/aircraft.json instead."));

  private static final List<Format> MARKUP =
      List.of(
          new Format(
              "^[^!-~]{0,20}+(?:[\\[\\s]{0,20}+\\{\\s*[\"}]|\\[\\s*[\\[\\]])",
              "JSON, but not in a format of readsb or ADSBExchange. " + SAVE_A_FEED),
          new Format(
              "^[^!-~]{0,20}+<(?:[?!]|[A-Za-z][\\w:.-]{0,80}+[\\s/>])",
              "XML, which is not read as a recording. " + SAVE_A_FEED));

  private static final List<Format> REMAINDER =
      List.of(
          new Format(
              "\\b(?:MSG|MLAT)[\",;\\t ]{1,4}[1-8](?:\\.0)?[\",;\\t]",
              "BaseStation that another program, such as a spreadsheet, has rewritten. Name the file as it was recorded."),
          new Format(
              "^(?!\\xff\\xfe|\\xfe\\xff).{0,500}[\\x01-\\x08]",
              "a binary file, but not Beast, ASTERIX or a packet capture. " + SAVE_A_FEED),
          new Format(
              "(?m)^(?:\\$[A-Z]{5},|B\\d{13}[NS]|\\w{3,12}>(?:APRS|OG\\w{1,8}),)",
              "a log of a GPS receiver, FLARM or OGN (NMEA, IGC or APRS). " + SAVE_A_FEED),
          new Format(
              "\\b8[dD]\\p{XDigit}{26}\\b",
              "a list of Mode S frames in hexadecimal. " + SAVE_A_FEED));

  private UnreadFormats() {}

  /** Refuses an archive or a binary table, given its first bytes as ISO 8859-1. */
  static void refuseContainer(String name, String head) {
    refuse(CONTAINERS, name, head);
  }

  /** Refuses the known text formats, some of which resemble one that is read. */
  static void refuseText(String name, String head) {
    refuse(TEXTS, name, head);
  }

  /** Refuses JSON and XML, which may contain the names of a table's columns. */
  static void refuseMarkup(String name, String head) {
    refuse(MARKUP, name, head);
  }

  /** Refuses a file of no known format, unless it could be a table with a wrong header row. */
  static void refuseUnlessTable(String name, String head) {
    refuseMarkup(name, head);
    refuse(REMAINDER, name, head);
  }

  private static void refuse(List<Format> formats, String name, String head) {
    for (Format each : formats) {
      if (each.signature().matcher(head).find()) {
        throw RecordedFeed.refusal(name + " is " + each.description());
      }
    }
  }
}
