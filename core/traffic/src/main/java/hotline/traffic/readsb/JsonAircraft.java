package hotline.traffic.readsb;

import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Collects and validates the fields of one aircraft in {@code aircraft.json}. */
final class JsonAircraft {
  private static final Pattern ADDRESS_PATTERN = Pattern.compile("~?[0-9a-fA-F]{1,6}");
  private static final Pattern CALLSIGN_PATTERN = Pattern.compile("[ -~]{0,16}");
  private static final Pattern SQUAWK_PATTERN = Pattern.compile("[0-7]{4}");

  /** The maximum age of a message or position: one day. */
  private static final double AGE_MAX_S = 86_400;

  private static final double POSITION_LAG_MAX_S = 5;

  private String hexAddress = "";
  private String callsign = "";
  private @Nullable String squawk;
  private boolean onGround;
  private double pressureFt = Double.NaN;
  private double geometricFt = Double.NaN;
  private double selectedAltitudeFt = Double.NaN;
  private double groundSpeedKnots = Double.NaN;
  private double trackDegrees = Double.NaN;
  private double barometricRateFpm = Double.NaN;
  private double geometricRateFpm = Double.NaN;
  private double latDegrees = Double.NaN;
  private double lngDegrees = Double.NaN;
  private double messageAgeS = Double.NaN;
  private double positionAgeS = Double.NaN;
  private final JsonQuality quality = new JsonQuality();
  private boolean hasInvalidField;

  private JsonAircraft() {}

  /** Reads the rest of an aircraft's JSON object. */
  static JsonAircraft read(JsonParser json) {
    JsonAircraft entry = new JsonAircraft();
    while (json.nextToken() == JsonToken.PROPERTY_NAME) {
      String name = json.currentName();
      JsonToken value = json.nextToken();
      entry.readField(name, value, json);
      json.skipChildren();
    }
    return entry;
  }

  /** Returns whether all fields are valid, and none of the required ones is missing. */
  boolean isValid() {
    return !hasInvalidField
        && Double.isNaN(latDegrees) == Double.isNaN(lngDegrees)
        && ADDRESS_PATTERN.matcher(hexAddress).matches()
        && !Double.isNaN(messageAgeS);
  }

  /** Returns the address as it is written, or an empty string if there is none. */
  String address() {
    return hexAddress;
  }

  /**
   * Stores one field. The alternative names are those of the original dump1090, before
   * FlightAware's fork.
   */
  private void readField(String name, JsonToken value, JsonParser json) {
    if (value == JsonToken.VALUE_NULL) {
      return;
    }
    switch (name) {
      case "hex" -> hexAddress = value == JsonToken.VALUE_STRING ? json.getString() : "";
      case "flight" ->
          callsign =
              Objects.requireNonNullElse(readMatchingText(value, json, CALLSIGN_PATTERN), "");
      case "squawk" -> squawk = readMatchingText(value, json, SQUAWK_PATTERN);
      case "alt_baro", "altitude" -> {
        if (value == JsonToken.VALUE_STRING && "ground".equals(json.getString())) {
          onGround = true;
        } else {
          pressureFt = readNumber(value, json);
        }
      }
      case "ground" -> onGround |= value == JsonToken.VALUE_TRUE;
      case "alt_geom" -> geometricFt = readNumber(value, json);
      case "nav_altitude_mcp" -> selectedAltitudeFt = readNumber(value, json);
      case "gs", "speed" -> groundSpeedKnots = readNumber(value, json);
      case "track" -> trackDegrees = readNumber(value, json, 360);
      case "baro_rate", "vert_rate" -> barometricRateFpm = readNumber(value, json);
      case "geom_rate" -> geometricRateFpm = readNumber(value, json);
      case "lat" -> latDegrees = readNumber(value, json, 90);
      case "lon" -> lngDegrees = readNumber(value, json, 180);
      case "seen" -> messageAgeS = readNumber(value, json, AGE_MAX_S);
      case "seen_pos" -> positionAgeS = readNumber(value, json, AGE_MAX_S);
      default -> quality.readField(name, value, json);
    }
  }

  private @Nullable String readMatchingText(JsonToken value, JsonParser json, Pattern pattern) {
    String text = value == JsonToken.VALUE_STRING ? json.getString() : "";
    if (value == JsonToken.VALUE_STRING && pattern.matcher(text).matches()) {
      return text;
    }
    hasInvalidField = true;
    return null;
  }

  /**
   * Reads a number whose magnitude is at most {@code max}. Any other value marks the aircraft as
   * invalid.
   */
  private double readNumber(JsonToken value, JsonParser json, double max) {
    boolean isNumber = value == JsonToken.VALUE_NUMBER_INT || value == JsonToken.VALUE_NUMBER_FLOAT;
    double number = isNumber ? json.getDoubleValue() : Double.NaN;
    if (Math.abs(number) <= max) {
      return number;
    }
    hasInvalidField = true;
    return Double.NaN;
  }

  /**
   * Reads any number. An impossible height or rate is dropped later, so that it does not hide the
   * aircraft.
   */
  private double readNumber(JsonToken value, JsonParser json) {
    return Math.clamp(readNumber(value, json, Double.MAX_VALUE), -1e6, 1e6);
  }

  /**
   * Returns the reports of this entry. A receiver repeats the last position of an aircraft that
   * still sends its height, so the later values then follow in a report of their own.
   *
   * @param writtenS the file's own timestamp, or NaN
   */
  List<TargetReport> toTargetReports(long receivedUs, double writtenS) {
    boolean hasPosition = !Double.isNaN(latDegrees);
    double agoS = hasPosition && !Double.isNaN(positionAgeS) ? positionAgeS : messageAgeS;
    TargetReport first = toTargetReport(receivedUs, writtenS, agoS, hasPosition);
    return agoS - messageAgeS > POSITION_LAG_MAX_S
        ? List.of(first, toTargetReport(receivedUs, writtenS, messageAgeS, false))
        : List.of(first);
  }

  private TargetReport toTargetReport(
      long receivedUs, double writtenS, double agoS, boolean hasPosition) {
    TargetReport.Builder report =
        new TargetReport.Builder(receivedUs - Math.round(Math.max(0, agoS) * 1e6))
            .aircraft(hexAddress)
            .callsign(callsign);
    if (squawk != null) {
      report.squawk(Integer.parseInt(squawk, 8));
    }
    if (hasPosition) {
      report.place(new Place(Math.round(latDegrees * 1e9), Math.round(lngDegrees * 1e9)));
      report.onGround(onGround);
    } else if (onGround) {
      report.onGround(true);
    }
    if (!Double.isNaN(groundSpeedKnots)) {
      report.speedKnots(Math.abs(groundSpeedKnots));
    }
    if (!Double.isNaN(trackDegrees)) {
      report.trackDegrees(trackDegrees);
    }
    if (!Double.isNaN(selectedAltitudeFt)) {
      report.clearedFt((int) Math.round(selectedAltitudeFt));
    }
    return report
        .quality(quality.toQuality(!onGround).withFlags(false, quality.toStatus(writtenS - agoS)))
        .pressureFt(roundOrNull(pressureFt))
        .geometricFt(roundOrNull(geometricFt))
        .climbFpm(
            roundOrNull(Double.isNaN(barometricRateFpm) ? geometricRateFpm : barometricRateFpm))
        .build();
  }

  private static @Nullable Integer roundOrNull(double value) {
    return Double.isNaN(value) ? null : (int) Math.round(value);
  }
}
