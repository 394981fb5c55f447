package hotline.traffic.readsb;

import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Collects and validates the fields of one aircraft in {@code aircraft.json}. */
final class JsonAircraft {
  private static final Pattern ADDRESS = Pattern.compile("~?[0-9a-fA-F]{6}");
  private static final Pattern FLIGHT = Pattern.compile("[ -~]{0,16}");
  private static final Pattern SQUAWK = Pattern.compile("[0-7]{4}");

  /** The maximum age of a message or position: one day. */
  private static final double SECONDS_MAX = 86_400;

  private @Nullable String hex;
  private String flight = "";
  private @Nullable String squawk;
  private boolean ground;
  private double pressureFt = Double.NaN;
  private double geometricFt = Double.NaN;
  private double selectedFt = Double.NaN;
  private double knots = Double.NaN;
  private double track = Double.NaN;
  private double pressureFpm = Double.NaN;
  private double geometricFpm = Double.NaN;
  private double lat = Double.NaN;
  private double lng = Double.NaN;
  private double seenS = Double.NaN;
  private double seenPlaceS = Double.NaN;
  private boolean invalid;

  private JsonAircraft() {}

  /**
   * Reads the rest of an aircraft's JSON object. Returns null if a field is invalid or a required
   * one is missing.
   */
  static @Nullable JsonAircraft read(JsonParser json) {
    JsonAircraft entry = new JsonAircraft();
    while (json.nextToken() == JsonToken.PROPERTY_NAME) {
      String name = json.currentName();
      JsonToken value = json.nextToken();
      entry.readField(name, value, json);
      json.skipChildren();
    }
    boolean incompletePosition = Double.isNaN(entry.lat) != Double.isNaN(entry.lng);
    return entry.invalid || incompletePosition || entry.hex == null || Double.isNaN(entry.seenS)
        ? null
        : entry;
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
      case "hex" -> hex = text(value, json, ADDRESS);
      case "flight" -> flight = Objects.requireNonNullElse(text(value, json, FLIGHT), "");
      case "squawk" -> squawk = text(value, json, SQUAWK);
      case "alt_baro", "altitude" -> {
        if (value == JsonToken.VALUE_STRING && "ground".equals(json.getString())) {
          ground = true;
        } else {
          pressureFt = number(value, json);
        }
      }
      case "ground" -> ground |= value == JsonToken.VALUE_TRUE;
      case "alt_geom" -> geometricFt = number(value, json);
      case "nav_altitude_mcp" -> selectedFt = number(value, json);
      case "gs", "speed" -> knots = number(value, json);
      case "track" -> track = number(value, json, 360);
      case "baro_rate", "vert_rate" -> pressureFpm = number(value, json);
      case "geom_rate" -> geometricFpm = number(value, json);
      case "lat" -> lat = number(value, json, 90);
      case "lon" -> lng = number(value, json, 180);
      case "seen" -> seenS = number(value, json, SECONDS_MAX);
      case "seen_pos" -> seenPlaceS = number(value, json, SECONDS_MAX);
      default -> {}
    }
  }

  private @Nullable String text(JsonToken value, JsonParser json, Pattern pattern) {
    String text = value == JsonToken.VALUE_STRING ? json.getString() : "";
    if (value == JsonToken.VALUE_STRING && pattern.matcher(text).matches()) {
      return text;
    }
    invalid = true;
    return null;
  }

  /**
   * Reads a number whose magnitude is at most {@code max}. Any other value marks the aircraft as
   * invalid.
   */
  private double number(JsonToken value, JsonParser json, double max) {
    boolean isNumber = value == JsonToken.VALUE_NUMBER_INT || value == JsonToken.VALUE_NUMBER_FLOAT;
    double number = isNumber ? json.getDoubleValue() : Double.NaN;
    if (Math.abs(number) <= max) {
      return number;
    }
    invalid = true;
    return Double.NaN;
  }

  /**
   * Reads any number. An impossible height or rate is dropped later, so that it does not hide the
   * aircraft.
   */
  private double number(JsonToken value, JsonParser json) {
    return Math.clamp(number(value, json, Double.MAX_VALUE), -1e6, 1e6);
  }

  TargetReport report(long receivedUs) {
    boolean hasPosition = !Double.isNaN(lat);
    double agoS = hasPosition && !Double.isNaN(seenPlaceS) ? seenPlaceS : seenS;
    TargetReport.Builder report =
        new TargetReport.Builder(receivedUs - Math.round(Math.max(0, agoS) * 1e6))
            .aircraft(Objects.requireNonNull(hex))
            .callsign(flight);
    if (squawk != null) {
      report.squawk(Integer.parseInt(squawk, 8));
    }
    if (hasPosition) {
      report.place(new Place(Math.round(lat * 1e9), Math.round(lng * 1e9)));
      report.onGround(ground);
    } else if (ground) {
      report.onGround(true);
    }
    if (!Double.isNaN(knots)) {
      report.speedKnots(Math.abs(knots));
    }
    if (!Double.isNaN(track)) {
      report.trackDegrees(track);
    }
    if (!Double.isNaN(selectedFt)) {
      report.clearedFt((int) Math.round(selectedFt));
    }
    return report
        .pressureFt(roundOrNull(pressureFt))
        .geometricFt(roundOrNull(geometricFt))
        .climbFpm(roundOrNull(Double.isNaN(pressureFpm) ? geometricFpm : pressureFpm))
        .build();
  }

  private static @Nullable Integer roundOrNull(double value) {
    return Double.isNaN(value) ? null : (int) Math.round(value);
  }
}
