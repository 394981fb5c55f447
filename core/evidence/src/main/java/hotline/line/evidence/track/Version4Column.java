package hotline.line.evidence.track;

import java.util.Locale;
import java.util.regex.Pattern;

/** The columns that {@link Version4Table} knows, with the headings by which it finds them. */
enum Version4Column {
  TIME(
      "(utc|gps)?(time|datetime|timestamp|unixtime|epoch|время|датаивремя|zaman|saat|الوقت)"
          + "(utc|gmt|z|s|ms)?|utc|t"),
  DATE("(utc)?(date|дата|tarih|التاريخ)(utc)?"),
  LATITUDE("(gps)?(lat|latitude|широта|enlem|خطالعرض)(deg|degrees|dd|wgs84)?"),
  LONGITUDE("(gps)?(lng|lon|long|longitude|долгота|boylam|خطالطول)(deg|degrees|dd|wgs84)?"),
  NORTH_SOUTH("ns(indicator)?|northsouth|(lat|latitude)(ns|dir|direction|hem|hemi|hemisphere|ref)"),
  EAST_WEST(
      "ew(indicator)?|eastwest|(lng|lon|long|longitude)(ew|dir|direction|hem|hemi|hemisphere|ref)"),
  /** The latitude and the longitude in one cell. */
  POSITION("position|latlon|latlng"),
  /** Other heights are not read, because their reference is unknown or different. */
  PRESSURE_FEET(
      "(pressure|baro|barometric)(alt|altitude)?(ft|feet)|(height|alt|altitude)(ft|feet)std"),
  FLIGHT_LEVEL("fl|flightlevel"),
  AIRCRAFT("aircraft|icao|icao24|hex|address"),
  CALL_SIGN("callsign|flight|позывной");

  private static final int HEADING_LENGTH_MAX = 40;
  private static final Pattern PUNCTUATION = Pattern.compile("[^\\p{L}\\p{N}]");

  private final Pattern headings;

  Version4Column(String headings) {
    this.headings = Pattern.compile(headings);
  }

  /** Returns whether a heading names this column, whatever its case, spaces and punctuation. */
  boolean hasHeading(String heading) {
    return heading.length() <= HEADING_LENGTH_MAX
        && headings
            .matcher(PUNCTUATION.matcher(heading.toLowerCase(Locale.ROOT)).replaceAll(""))
            .matches();
  }
}
