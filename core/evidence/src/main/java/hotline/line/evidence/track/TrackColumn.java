package hotline.line.evidence.track;

import java.util.Locale;
import java.util.regex.Pattern;

/** The columns of a track's table other than its position, with their headings. */
enum TrackColumn {
  TIME(
      "(utc|gps)?(time|datetime|timestamp|unixtime|epoch|время|датаивремя|zaman|saat|الوقت)"
          + "(utc|gmt|z|s|ms)?|utc|t"),
  DATE("(utc)?(date|дата|tarih|التاريخ)(utc)?"),
  /** Other heights are not read, because their reference is unknown or different. */
  PRESSURE_FEET(
      "(pressure|baro|barometric)(alt|altitude)?(ft|feet)|(height|alt|altitude)(ft|feet)std"),
  FLIGHT_LEVEL("fl|flightlevel"),
  AIRCRAFT("aircraft|icao|icao24|hex|address"),
  CALL_SIGN("callsign|flight|позывной");

  private static final int HEADING_LENGTH_MAX = 40;
  private static final Pattern PUNCTUATION = Pattern.compile("[^\\p{L}\\p{N}]");

  private final Pattern headings;

  TrackColumn(String headings) {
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
