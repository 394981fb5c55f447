package hotline.formats;

import hotline.text.BadInput;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Recognises formats that cannot be imported, so that the error can name the format and say what to
 * do instead.
 */
public final class UnsupportedFormats {
  /**
   * The signature of a format.
   *
   * @param key the key of the error message
   * @param program the program that writes the format, if the message serves several
   */
  private record Signature(Pattern pattern, String key, List<String> program) {
    Signature(String regex, String key, String... program) {
      this(Pattern.compile(regex), key, List.of(program));
    }
  }

  private static final String MISSION = "import.unsupported.mission";
  private static final String ROUTE = "import.unsupported.route";

  /** DJI writes KML, but keeps the heights and the order of the waypoints in its own elements. */
  private static final List<Signature> KML_SIGNATURES =
      List.of(new Signature("<wpml:\\w|<mis:\\w", MISSION, "DJI"));

  private static final List<Signature> XML_SIGNATURES =
      List.of(
          new Signature(
              "<(\\w+:)?(AIXMBasicMessage|AIXM-Snapshot|OFMX-Snapshot)\\b|<aixm:",
              "import.unsupported.aixm"),
          new Signature("<gpx[\\s>]", "import.unsupported.gpx"),
          new Signature("<flight-plan[\\s>]", ROUTE, "Garmin"),
          new Signature("<DivelementsFlightPlanner[\\s>]", ROUTE, "SkyDemon"),
          new Signature("<LittleNavmap[\\s>]", ROUTE, "Little Navmap"),
          new Signature("<FlightPlan\\.FlightPlan>", ROUTE, "Microsoft Flight Simulator"));

  private static final List<Signature> JSON_SIGNATURES =
      List.of(new Signature("\"fileType\"\\s*+:\\s*+\"Plan\"", MISSION, "QGroundControl"));

  private static final List<Signature> TEXT_SIGNATURES =
      List.of(
          new Signature("\\AQGC WPL \\d", MISSION, "Mission Planner"),
          new Signature("\\Alatitude,longitude,.{0,80}curvesize", MISSION, "Litchi"),
          new Signature(CyrillicNotams.FLIGHT_PLAN_PATTERN, "filed.cyrillic", List.of()),
          new Signature("\\AFPN/RI:", ROUTE, "Garmin"),
          new Signature("(?i)\\A[IA]\\s++\\d++ version", ROUTE, "X-Plane"),
          new Signature("(?m)^\\h*+- ?TITLE [A-Z]{3,8}\\b", "import.unsupported.adexp"),
          new Signature("(?m)^H[FO]DTE(?:DATE:)? ?\\d{6}", "import.unsupported.igc"),
          new Signature("(?m)^(?:MSGID/ACO\\b|ACMID/)", "import.unsupported.aco"),
          new Signature(
              "\\A1AIRLINE STANDARD SCHEDULE|(?m:^(?:SSM|ASM)\\h*+\\R(?:UTC|LT)\\h*+$)"
                  + "|(?m:^3[ A-Z][ A-Z\\d]{3}[ \\d]{8}[A-Z](?:\\d\\d[A-Z]{3}\\d\\d){2})",
              "import.unsupported.ssim"));

  private UnsupportedFormats() {}

  /**
   * Throws {@link BadInput} if a file is a text in a known format that cannot be imported. Some of
   * these would otherwise pass for a table.
   */
  public static void rejectKnownText(byte[] bytes) {
    if (AirspaceFile.isZip(bytes)) {
      return;
    }
    String textStart;
    try {
      textStart = new ItemLimitedReader(bytes).peekFirstChunk();
    } catch (IOException | BadInput _) {
      return; // The parsers report a file that is not a text.
    }
    rejectByText(textStart.stripLeading());
  }

  /** Throws {@link BadInput} if the first bytes identify a shapefile, an Excel file or a PDF. */
  public static void rejectByMagicNumber(byte[] bytes) {
    switch (HexFormat.of().formatHex(Arrays.copyOf(bytes, 4))) {
      case "0000270a" -> throw new BadInput("import.unsupported.shapefile");
      case "d0cf11e0" -> throw new BadInput("import.unsupported.xls");
      case "25504446" -> throw new BadInput("import.unsupported.pdf");
      default -> {}
    }
  }

  /** Throws {@link BadInput} if the name of an archive's entry identifies a DJI mission. */
  static void rejectByEntryName(String lowerCaseName) {
    if (lowerCaseName.endsWith(".wpml")) {
      throw new BadInput(MISSION, "DJI");
    }
  }

  /** Throws {@link BadInput} if the start of a text has the signature of a known format. */
  static void rejectByText(String textStart) {
    for (Signature each : signaturesFor(textStart)) {
      if (each.pattern().matcher(textStart).find()) {
        throw new BadInput(each.key(), each.program().toArray());
      }
    }
  }

  private static List<Signature> signaturesFor(String textStart) {
    if (textStart.startsWith("<")) {
      return textStart.contains("<kml") ? KML_SIGNATURES : XML_SIGNATURES;
    }
    if (textStart.startsWith("{")) {
      return JSON_SIGNATURES;
    }
    // A NOTAM may quote another format, such as an example of a flight plan.
    return AirspaceFile.NOTAM_DETECTION_PATTERN.matcher(textStart).find()
        ? List.of()
        : TEXT_SIGNATURES;
  }
}
