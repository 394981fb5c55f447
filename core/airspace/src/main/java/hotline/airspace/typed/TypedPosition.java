package hotline.airspace.typed;

import hotline.airspace.Position;
import hotline.text.BadInput;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Parses and formats positions. It accepts decimal degrees, degrees and minutes, or degrees,
 * minutes and seconds, with the hemisphere before or after the number. It also accepts the compact
 * aviation form and the military grid ({@link TypedGrid}).
 *
 * <pre>
 *   47.5 N 8.3333 E      N 47 30.0 E 008 20.0      47°30'00"N 008°20'00"E      4730N00820E
 *   32T MT 49791 60945
 * </pre>
 *
 * <p>Without hemispheres, the latitude comes first, as in ISO 6709. Only the last component may
 * have a fraction. Values are rounded to the nearest 10⁻⁹ degree.
 */
public final class TypedPosition {
  private static final String FRACTION_REGEX = "(?:\\.\\d{1,20})?";
  private static final Pattern ANGLE_PATTERN =
      Pattern.compile(
          ("(\\d{1,3}#)(?: ?°|(?: ?° ?|[-: ])(\\d{1,2}#)"
                  + "(?: ?'|(?: ?' ?|[-: ])(\\d{1,2}#)(?: ?\"| ?'')?)?)?")
              .replace("#", FRACTION_REGEX));
  private static final String COMPACT_MINUTES_SECONDS_REGEX =
      "(\\d{2}#)(\\d{2}#)?".replace("#", FRACTION_REGEX);
  private static final Pattern COMPACT_LAT_PATTERN =
      Pattern.compile("(\\d{2})" + COMPACT_MINUTES_SECONDS_REGEX);
  private static final Pattern COMPACT_LNG_PATTERN =
      Pattern.compile("(\\d{3})" + COMPACT_MINUTES_SECONDS_REGEX);

  /**
   * The form of {@link #write}, in which systems send thousands of positions. It is tried first.
   */
  private static final Pattern DECIMAL_DEGREES_PATTERN =
      Pattern.compile("(\\d{2}\\.\\d{9}) ([NS]) (\\d{3}\\.\\d{9}) ([EW])");

  private static final String NUMERIC_PART_REGEX = "\\d[^A-Z]*?";

  /**
   * The separator between latitude and longitude. A hyphen before a number could be a minus sign,
   * so it counts as a separator only if the number has the fixed-width form that aeronautical
   * publications use.
   */
  private static final String LAT_LNG_SEPARATOR_REGEX =
      "(?:[ ,;/]*| - |(?<=[NS])-(?=\\d{5}|0\\d\\d)|-(?=[EW]))";

  private static final List<Pattern> HEMISPHERE_PATTERNS =
      List.of(
          compileHemispherePattern("(?<lat>#)[ ,]?(?<ns>[NS])", "(?<lng>#)[ ,]?(?<ew>[EW])"),
          compileHemispherePattern("(?<ns>[NS]) ?(?<lat>#)", "(?<ew>[EW]) ?(?<lng>#)"),
          compileHemispherePattern("(?<lng>#) ?(?<ew>[EW])", "(?<lat>#) ?(?<ns>[NS])"),
          compileHemispherePattern("(?<ew>[EW]) ?(?<lng>#)", "(?<ns>[NS]) ?(?<lat>#)"));

  /**
   * The coordinate notations that define which number is the latitude: explicit labels, geo URIs
   * (RFC 5870), map links, Well-Known Text and ISO 6709.
   */
  private static final List<Pattern> LABELLED_COORDINATE_PATTERNS =
      Stream.of(
              "LAT(?:ITUDE)?[ :=]*(?<lat>.+?)[ ,;&]+(?:LONGITUDE|LONG?|LNG)[ :=]*(?<lng>.+)",
              "(?:LONGITUDE|LONG?|LNG)[ :=]*(?<lng>.+?)[ ,;&]+LAT(?:ITUDE)?[ :=]*(?<lat>.+)",
              "GEO:(?<lat>#),(?<lng>#)(?:,#)?(?:;CRS=WGS84)?(?:;U=#)?(?:\\?Z=#)?",
              "HTTPS?://\\S+[?&](?:Q|LL|QUERY)=(?<lat>#)(?:,|%2C)(?<lng>#)(?:&\\S*)?",
              "(?:SRID=4326;)?POINT ?Z? ?\\( ?(?<lng>#) (?<lat>#)(?: #)? ?\\)",
              "(?<lat>[-+][\\d.]+)(?<lng>[-+][\\d.]+)(?:(?:[-+][\\d.]+)?/)?")
          .map(form -> Pattern.compile(form.replace("#", "[-+]?[\\d.]+")))
          .toList();

  /**
   * Alternative spellings of the hemispheres and of the degree sign, with their standard
   * replacements. They include the spellings in Russian aeronautical publications and in the output
   * of the GDAL tools.
   */
  private static final Map<Pattern, String> SPELLING_REPLACEMENTS =
      Map.of(
          Pattern.compile("NORTH|С(?:\\.? ?Ш\\.?)?"), "N",
          Pattern.compile("SOUTH|Ю(?:\\.? ?Ш\\.?)?"), "S",
          Pattern.compile("EAST|В(?:\\.? ?Д\\.?)?"), "E",
          Pattern.compile("WEST|З(?:\\.? ?Д\\.?)?"), "W",
          Pattern.compile("DEG|(?<=\\d)D(?= ?\\d\\d?')"), "°");

  /**
   * Turkish hemisphere letters (kuzey, güney, doğu, batı). They are recognised only in pairs,
   * because a single D may mean degrees.
   */
  private static final Pattern TURKISH_HEMISPHERES_PATTERN =
      Pattern.compile("\\d[^A-Z]*[KG][ ,;/]*\\d[^A-Z]*[DB]");

  private static final Pattern SEPARATOR_PATTERN = Pattern.compile(" ?[,;/] ?| ");
  private static final Pattern SIGNED_ANGLE_PATTERN =
      Pattern.compile("([-+]?)(\\d+(?:[.,]\\d+)?(?: ?°(?:[\\d., ]+'(?:[\\d., ]+(?:\"|''))?)?)?)");
  private static final BigDecimal SIXTY = BigDecimal.valueOf(60);

  private TypedPosition() {}

  private static Pattern compileHemispherePattern(String first, String second) {
    return Pattern.compile(
        (first + LAT_LNG_SEPARATOR_REGEX + second + "[ ,;.-]*").replace("#", NUMERIC_PART_REGEX));
  }

  /** Parses coordinates like {@link #position}, but returns an error instead of throwing it. */
  public static Typed<Position> read(String text) {
    return Typed.of(() -> position(text));
  }

  /** Reads coordinates, or throws {@link BadInput}. */
  public static Position position(String text) {
    Matcher decimal = DECIMAL_DEGREES_PATTERN.matcher(text);
    if (decimal.matches()) {
      return parseLatLng(
          decimal.group(1),
          decimal.group(2).equals("S"),
          decimal.group(3),
          decimal.group(4).equals("W"));
    }
    String typed = stripBrackets(TextNormaliser.normaliseValue(text));
    String plain = normaliseNotation(typed);
    for (Pattern pattern : HEMISPHERE_PATTERNS) {
      Matcher form = pattern.matcher(plain);
      if (form.matches()) {
        return parseLatLng(
            form.group("lat"),
            form.group("ns").equals("S"),
            form.group("lng"),
            form.group("ew").equals("W"));
      }
    }
    return TypedGrid.looksLikeGridReference(typed)
        ? TypedGrid.parsePosition(typed)
        : parseSignedAngles(plain);
  }

  private static String stripBrackets(String text) {
    return text.startsWith("(") && text.endsWith(")")
        ? text.substring(1, text.length() - 1).strip()
        : text;
  }

  private static String normaliseNotation(String text) {
    if (TURKISH_HEMISPHERES_PATTERN.matcher(text).matches()) {
      return text.replace('K', 'N').replace('G', 'S').replace('D', 'E').replace('B', 'W');
    }
    String plain = text;
    // The letters DEG can be part of an MGRS reference, where they must not be replaced by a degree
    // sign.
    if (!TypedGrid.looksLikeGridReference(plain)) {
      for (Map.Entry<Pattern, String> word : SPELLING_REPLACEMENTS.entrySet()) {
        plain = word.getKey().matcher(plain).replaceAll(word.getValue());
      }
    }
    for (Pattern pattern : LABELLED_COORDINATE_PATTERNS) {
      Matcher form = pattern.matcher(plain);
      if (form.matches()) {
        return form.group("lat") + ";" + form.group("lng");
      }
    }
    return plain;
  }

  /**
   * Parses a latitude and a longitude that are given as signed numbers. A comma may separate the
   * two numbers or be a decimal mark, so every possible split is tried.
   */
  private static Position parseSignedAngles(String plain) {
    List<Position> readings = new ArrayList<>();
    Matcher separator = SEPARATOR_PATTERN.matcher(plain);
    // "46,5" on its own is a single decimal number, not a position.
    while (!plain.matches("[-+]?\\d+,\\d+°?") && separator.find()) {
      Matcher lat = SIGNED_ANGLE_PATTERN.matcher(plain.substring(0, separator.start()));
      Matcher lng = SIGNED_ANGLE_PATTERN.matcher(plain.substring(separator.end()));
      if (lat.matches() && lng.matches()) {
        String both = lat.group() + lng.group();
        boolean mixedMarks = both.contains(".") && both.contains(",");
        boolean metres = !both.matches("[-+].*[-+].*") && lat.group(2).matches("\\d{4}.*");
        if (!mixedMarks && !metres) {
          readings.add(
              parseLatLng(
                  lat.group(2), lat.group(1).equals("-"), lng.group(2), lng.group(1).equals("-")));
        }
      }
    }
    if (readings.size() > 1) {
      throw ambiguousPositionError(plain, readings);
    }
    // A text with a single degree sign, such as 47° 30.5, is one angle with minutes and not a
    // position.
    if (readings.isEmpty() || plain.chars().filter(c -> c == '°').count() == 1) {
      throw new BadInput("input.position");
    }
    return readings.getFirst();
  }

  static BadInput ambiguousPositionError(String text, List<Position> readings) {
    return new BadInput(
        "input.position-ambiguous", text, readable(readings.get(0)), readable(readings.get(1)));
  }

  private static Position parseLatLng(String latText, boolean south, String lngText, boolean west) {
    Matcher lat = ANGLE_PATTERN.matcher(latText.replace(',', '.'));
    Matcher lng = ANGLE_PATTERN.matcher(lngText.replace(',', '.'));
    if (!(lat.matches() && lng.matches())
        && !(lat.usePattern(COMPACT_LAT_PATTERN).matches()
            && lng.usePattern(COMPACT_LNG_PATTERN).matches())) {
      throw new BadInput("input.position");
    }
    // If the latitude has seconds, 12030E is ambiguous: it could be 120°30', or 1°20'30" without
    // leading zeros.
    if (lat.group(3) != null && lngText.matches("1[0-5][0-9][0-5]\\d")) {
      throw ambiguousPositionError(
          latText + " " + lngText,
          List.of(
              parseLatLng(latText, south, lngText + "00", west),
              parseLatLng(latText, south, "00" + lngText, west)));
    }
    return new Position(
        (south ? -1 : 1) * toNanodegrees(lat, Position.LAT_MAX_NANODEGREES),
        (west ? -1 : 1) * toNanodegrees(lng, Position.LNG_MAX_NANODEGREES));
  }

  private static long toNanodegrees(Matcher angle, long max) {
    String degrees = angle.group(1);
    String minutes = angle.group(2);
    String seconds = angle.group(3);
    boolean fractionInside =
        minutes != null && (degrees.contains(".") || (seconds != null && minutes.contains(".")));
    long total =
        parseNumberOrZero(degrees)
            .multiply(SIXTY)
            .add(parseNumberOrZero(minutes))
            .multiply(SIXTY)
            .add(parseNumberOrZero(seconds))
            .movePointRight(9)
            .divide(SIXTY.multiply(SIXTY), 0, RoundingMode.HALF_EVEN)
            .longValueExact();
    if (fractionInside || isSixtyOrMore(minutes) || isSixtyOrMore(seconds) || total > max) {
      throw new BadInput("input.position-range");
    }
    return total;
  }

  private static boolean isSixtyOrMore(@Nullable String part) {
    return part != null && parseNumberOrZero(part).compareTo(SIXTY) >= 0;
  }

  private static BigDecimal parseNumberOrZero(@Nullable String digits) {
    return digits == null ? BigDecimal.ZERO : new BigDecimal(digits);
  }

  /**
   * Formats a position so that it parses back to exactly the same value: {@code 47.500000000 N
   * 008.333333333 E}.
   */
  public static String write(Position position) {
    long lat = position.latNanodegrees();
    long lng = position.lngNanodegrees();
    return exactDegrees(lat, 2)
        + (lat < 0 ? " S " : " N ")
        + exactDegrees(lng, 3)
        + (lng < 0 ? " W" : " E");
  }

  /** Avoids {@code String.format}, because a list of flights has tens of thousands of positions. */
  private static String exactDegrees(long nanodegrees, int wholeDigits) {
    String digits = Long.toString(Math.abs(nanodegrees));
    String padded = "0".repeat(wholeDigits + 9 - digits.length()) + digits;
    return padded.substring(0, wholeDigits) + "." + padded.substring(wholeDigits);
  }

  /**
   * Formats a position for display, rounded to a tenth of a minute (185 m): {@code 47°30.0'N
   * 008°20.0'E}.
   */
  public static String readable(Position position) {
    return formatDegreesMinutes(position.latNanodegrees(), "%02d", "N", "S")
        + " "
        + formatDegreesMinutes(position.lngNanodegrees(), "%03d", "E", "W");
  }

  private static String formatDegreesMinutes(
      long nanodegrees,
      String degreesFormat,
      String positiveHemisphere,
      String negativeHemisphere) {
    // A tenth of a minute is 1/600 of a degree.
    long tenths = Math.round(Math.abs(nanodegrees) * 600 / 1e9);
    return String.format(
        Locale.ROOT,
        degreesFormat + "°%02d.%d'%s",
        tenths / 600,
        tenths % 600 / 10,
        tenths % 10,
        nanodegrees < 0 ? negativeHemisphere : positiveHemisphere);
  }
}
