package hotline.airspace.typed;

import hotline.airspace.Position;
import hotline.text.BadInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses and formats Military Grid Reference System (MGRS) positions on W84, between 80° S and 84°
 * N, such as {@code 32T MT 49791 60945}. The lettering follows NGA.STND.0037; the polar grids are
 * not supported. A grid reference denotes a square and is parsed as its centre, so it is accurate
 * to 0.71 m with ten digits and to 71 m with six. Fewer than six digits are rejected. The library
 * mil.nga:mgrs is not used, because its parser is more lenient.
 */
public final class TypedGrid {
  private static final Pattern MGRS_PATTERN =
      Pattern.compile(
          "(\\d{1,2})\\s*([C-HJ-NP-X])\\s*([A-HJ-NP-Z])([A-HJ-NP-V])\\s*([\\d ]{6,12})");
  private static final Pattern LOOSE_MGRS_PATTERN =
      Pattern.compile("\\d{1,2}\\s*[A-Z]\\s*[A-Z]{2}[\\d ]*");
  private static final Pattern UTM_PATTERN =
      Pattern.compile(
          "(?:UTM )?(0?[1-9]|[1-5]\\d|60) ?([C-HJ-NP-X]) 0?([1-8]\\d{5}(?:\\.\\d+)?)(?: ?M? ?E)?,?"
              + " (\\d{7}(?:\\.\\d+)?)(?: ?M? ?N)?");
  private static final String LATITUDE_BAND_LETTERS = "CDEFGHJKLMNPQRSTUVWX";
  private static final String ROW_LETTERS = "ABCDEFGHJKLMNPQRSTUV";
  private static final String[] COLUMN_LETTERS = {"STUVWXYZ", "ABCDEFGH", "JKLMNPQR"};
  private static final int GRID_SQUARE_SIZE_M = 100_000;
  private static final int ROW_LETTER_CYCLE_M = 2_000_000;
  private static final int FALSE_NORTHING_M = 10_000_000;
  private static final int DIGITS_PER_AXIS_MIN = 3;
  private static final int DIGITS_PER_AXIS_MAX = 5;
  private static final int EVEN_ZONE_ROW_OFFSET = 5;
  private static final double NANODEGREES_PER_DEGREE = 1e9;
  private static final double METRES_PER_DEGREE = 110_000;

  private TypedGrid() {}

  /**
   * Returns whether the text resembles an MGRS or UTM grid reference, even an invalid one. This
   * allows an error message to explain the format that the user intended.
   */
  static boolean looksLikeGridReference(String plain) {
    return LOOSE_MGRS_PATTERN.matcher(plain).matches() || UTM_PATTERN.matcher(plain).matches();
  }

  /** Parses an MGRS or UTM position. */
  public static Typed<Position> read(String text) {
    return Typed.of(() -> parsePosition(TextNormaliser.normaliseValue(text)));
  }

  static Position parsePosition(String plain) {
    Matcher utm = UTM_PATTERN.matcher(plain);
    if (utm.matches()) {
      return parseUtm(utm);
    }
    Matcher form = MGRS_PATTERN.matcher(plain);
    if (!form.matches()) {
      throw new BadInput("input.grid");
    }
    Optional<int[]> offsets = parseOffsetsAndPrecision(form.group(5).strip());
    if (offsets.isEmpty()) {
      throw new BadInput("input.grid");
    }
    int zone = Integer.parseInt(form.group(1));
    char band = form.group(2).charAt(0);
    if (zone < 1 || zone > 60 || UtmZones.zoneWidthDegrees(zone, band) == 0) {
      throw new BadInput("input.grid-square", zone + "" + band);
    }
    int column = COLUMN_LETTERS[zone % 3].indexOf(form.group(3).charAt(0));
    if (column < 0) {
      throw new BadInput("input.grid-square", zone + "" + band);
    }
    int row =
        ROW_LETTERS.indexOf(form.group(4).charAt(0)) - (zone % 2 == 0 ? EVEN_ZONE_ROW_OFFSET : 0);
    long east = (column + 1L) * GRID_SQUARE_SIZE_M + offsets.get()[0];
    long north =
        Math.floorMod(row, ROW_LETTERS.length()) * (long) GRID_SQUARE_SIZE_M + offsets.get()[1];
    return squareCentre(zone, band, east, north, offsets.get()[2]);
  }

  /**
   * Parses a UTM position such as {@code 32T 449791 5260945}. The letter is a latitude band, but N
   * and S may also denote hemispheres.
   */
  private static Position parseUtm(Matcher utm) {
    char letter = utm.group(2).charAt(0);
    List<Position> readings = new ArrayList<>();
    for (int falseNorth : new int[] {0, FALSE_NORTHING_M}) {
      double[] coordinates =
          TransverseMercator.toLatLng(
              Double.parseDouble(utm.group(3)), Double.parseDouble(utm.group(4)) - falseNorth);
      double inBand = coordinates[0] - UtmZones.bandSouthLatDegrees(letter);
      if (letter == (falseNorth == 0 ? 'N' : 'S')
          || (inBand >= 0 && inBand <= UtmZones.bandHeightDegrees(letter))) {
        readings.add(
            Position.ofDegrees(
                coordinates[0],
                UtmZones.centralMeridianDegrees(Integer.parseInt(utm.group(1))) + coordinates[1]));
      }
    }
    if (readings.size() > 1) {
      throw TypedPosition.ambiguousPositionError(utm.group(), readings);
    }
    return readings.stream()
        .findFirst()
        .orElseThrow(() -> new BadInput("input.grid-square", utm.group(1) + letter));
  }

  /**
   * Parses the digits of an MGRS reference into the easting and northing within the 100 km square,
   * and the precision, all in metres. Returns empty unless the digits form two halves of three to
   * five digits each.
   */
  private static Optional<int[]> parseOffsetsAndPrecision(String typed) {
    String[] parts = typed.split(" +", -1);
    String joined = String.join("", parts);
    int half = joined.length() / 2;
    boolean halved = parts.length == 1 || (parts.length == 2 && parts[0].length() == half);
    if (joined.length() % 2 != 0
        || half < DIGITS_PER_AXIS_MIN
        || half > DIGITS_PER_AXIS_MAX
        || !halved) {
      return Optional.empty();
    }
    int size = 1;
    for (int i = half; i < DIGITS_PER_AXIS_MAX; i++) {
      size *= 10;
    }
    return Optional.of(
        new int[] {
          Integer.parseInt(joined.substring(0, half)) * size,
          Integer.parseInt(joined.substring(half)) * size,
          size
        });
  }

  /**
   * Returns the centre of an MGRS grid square. The row letters repeat every 2,000 km, so the
   * latitude band is used to determine which of the possible squares is meant.
   */
  private static Position squareCentre(int zone, char band, long east, long north, int size) {
    boolean south = band < 'N';
    double low = UtmZones.bandSouthLatDegrees(band);
    double latMargin = size / METRES_PER_DEGREE;
    for (long from = north; from < FALSE_NORTHING_M; from += ROW_LETTER_CYCLE_M) {
      double middle = from + size / 2.0 - (south ? FALSE_NORTHING_M : 0);
      double[] coordinates = TransverseMercator.toLatLng(east + size / 2.0, middle);
      double lat = coordinates[0];
      // A square may overlap the band even though its centre lies outside it.
      if (lat >= low - latMargin && lat < low + UtmZones.bandHeightDegrees(band) + latMargin) {
        double lng = UtmZones.centralMeridianDegrees(zone) + coordinates[1];
        double lngMargin = latMargin / StrictMath.cos(StrictMath.toRadians(lat));
        double west = UtmZones.zoneWestLngDegrees(zone, band);
        if (lng < west - lngMargin
            || lng > west + UtmZones.zoneWidthDegrees(zone, band) + lngMargin) {
          throw new BadInput("input.grid-square", zone + "" + band);
        }
        return new Position(
            Math.round(lat * NANODEGREES_PER_DEGREE),
            wrapLongitude(Math.round(lng * NANODEGREES_PER_DEGREE)));
      }
    }
    throw new BadInput("input.grid-square", zone + "" + band);
  }

  private static long wrapLongitude(long lng) {
    long half = 180_000_000_000L;
    return lng > half ? lng - 2 * half : lng < -half ? lng + 2 * half : lng;
  }

  /**
   * Formats a position as a grid reference to one metre, or returns empty beyond 80° S and 84° N.
   */
  public static Optional<String> write(Position position) {
    double lat = position.latNanodegrees() / NANODEGREES_PER_DEGREE;
    double lng = position.lngNanodegrees() / NANODEGREES_PER_DEGREE;
    if (lat < -80 || lat > 84) {
      return Optional.empty();
    }
    char band =
        LATITUDE_BAND_LETTERS.charAt(
            Math.min(LATITUDE_BAND_LETTERS.length() - 1, (int) Math.floor((lat + 80) / 8)));
    int zone = UtmZones.zoneNumberAt(lng, band);
    double turn = lng - UtmZones.centralMeridianDegrees(zone);
    double[] coordinates =
        TransverseMercator.toEastingNorthing(
            lat, turn > 180 ? turn - 360 : turn < -180 ? turn + 360 : turn);
    long east = (long) Math.floor(coordinates[0]);
    long north = (long) Math.floor(coordinates[1] + (lat < 0 ? FALSE_NORTHING_M : 0));
    int row =
        (int) (north / GRID_SQUARE_SIZE_M + (zone % 2 == 0 ? EVEN_ZONE_ROW_OFFSET : 0))
            % ROW_LETTERS.length();
    return Optional.of(
        "%02d%c %c%c %05d %05d"
            .formatted(
                zone,
                band,
                COLUMN_LETTERS[zone % 3].charAt((int) (east / GRID_SQUARE_SIZE_M) - 1),
                ROW_LETTERS.charAt(row),
                east % GRID_SQUARE_SIZE_M,
                north % GRID_SQUARE_SIZE_M));
  }

  /**
   * The bounds of the grid's zones and bands in degrees, including the exceptions for Norway and
   * Svalbard.
   */
  private static final class UtmZones {
    private static final int NORWAY_BAND = 'V';
    private static final int SVALBARD_BAND = 'X';

    private UtmZones() {}

    static double centralMeridianDegrees(int zone) {
      return 6.0 * zone - 183;
    }

    static double bandSouthLatDegrees(char band) {
      return 8.0 * LATITUDE_BAND_LETTERS.indexOf(band) - 80;
    }

    static double bandHeightDegrees(char band) {
      return band == SVALBARD_BAND ? 12 : 8;
    }

    static double zoneWestLngDegrees(int zone, char band) {
      double plain = 6.0 * zone - 186;
      if (band == NORWAY_BAND && zone == 32) {
        return 3;
      }
      return band == SVALBARD_BAND && zone >= 33 && zone <= 37 ? plain - 3 : plain;
    }

    /** Returns the width of the zone in the given band, or 0 if it does not exist there. */
    static double zoneWidthDegrees(int zone, char band) {
      if (band == NORWAY_BAND && (zone == 31 || zone == 32)) {
        return zone == 31 ? 3 : 9;
      }
      if (band == SVALBARD_BAND && zone >= 31 && zone <= 37) {
        return zone % 2 == 0 ? 0 : zone == 31 || zone == 37 ? 9 : 12;
      }
      return 6;
    }

    static int zoneNumberAt(double lng, char band) {
      int plain = Math.min(60, (int) Math.floor((lng + 180) / 6) + 1);
      for (int zone = Math.max(1, plain - 1); zone <= Math.min(60, plain + 1); zone++) {
        double west = zoneWestLngDegrees(zone, band);
        if (lng >= west && lng < west + zoneWidthDegrees(zone, band)) {
          return zone;
        }
      }
      return plain;
    }
  }
}
