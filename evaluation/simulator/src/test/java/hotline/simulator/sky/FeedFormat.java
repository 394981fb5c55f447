package hotline.simulator.sky;

import hotline.simulator.sky.Plot.Integrity;
import hotline.simulator.sky.Plot.Sensor;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;

/** Encodes plots in the formats of the feeds. It shares no code with the decoders. */
enum FeedFormat {
  SBS("sbs"),
  AIRCRAFT_JSON("aircraft-json"),
  BEAST("beast"),
  CAT021("cat021"),
  CAT062("cat062");

  private static final DateTimeFormatter SBS_TIME =
      DateTimeFormatter.ofPattern("yyyy/MM/dd,HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final double MPS_PER_KNOT = 1_852 / 3_600.0;
  private static final int CPR_RANGE = 1 << 17;

  /** The value of the setting {@code kind}. */
  final String kind;

  FeedFormat(String kind) {
    this.kind = kind;
  }

  /**
   * Returns one chunk, file or datagram.
   *
   * @param isOdd selects the half of a compact position, which only Beast uses
   */
  byte[] encode(List<Plot> plots, Instant stamp, boolean isOdd) {
    Bytes out = new Bytes();
    switch (this) {
      case SBS -> {
        String time = SBS_TIME.format(stamp);
        plots.forEach(each -> out.text(sbsLine(each, time)));
      }
      case AIRCRAFT_JSON ->
          out.text(
              plots.stream()
                  .map(each -> jsonEntry(each, stamp))
                  .collect(
                      Collectors.joining(
                          ",",
                          "{\"now\":" + stamp.toEpochMilli() / 1e3 + ",\"aircraft\":[",
                          "]}")));
      case BEAST -> plots.forEach(each -> writeSquitters(each, isOdd, out));
      case CAT021 -> plots.forEach(each -> out.block(21, cat021Record(each, stamp)));
      case CAT062 -> plots.forEach(each -> out.block(62, cat062Record(each, stamp)));
    }
    return out.toByteArray();
  }

  private static String hex(Plot plot) {
    return (plot.sensor() == Sensor.TIS_B ? "~" : "")
        + HexFormat.of().toHexDigits(plot.number(), 6);
  }

  private static String degrees(double value) {
    return BigDecimal.valueOf(Math.round(value * 1e5), 5).toPlainString();
  }

  private static long roundedFeet(Plot plot) {
    return 25 * Math.round(plot.fix().feet() / 25);
  }

  private static String sbsLine(Plot plot, String time) {
    Fix fix = plot.fix();
    return String.join(
        ",",
        plot.sensor() == Sensor.MULTILATERATION ? "MLAT,3,1,1" : "MSG,3,1,1",
        hex(plot),
        "1",
        time,
        time,
        Objects.requireNonNullElse(plot.callsign(), ""),
        Double.isNaN(fix.feet()) && !plot.onGround() ? "" : String.valueOf(roundedFeet(plot)),
        plot.hasVelocity() ? Math.round(fix.knots()) + "," + Math.round(fix.track()) % 360 : ",",
        plot.hasPosition() ? degrees(fix.lat()) + "," + degrees(fix.lng()) : ",",
        plot.hasVelocity() ? String.valueOf(Math.round(fix.climbFpm())) : "",
        plot.squawk() == 0 ? "" : Integer.toOctalString(plot.squawk()),
        plot.onGround() ? "0,0,0,-1\r\n" : "0,0,0,0\r\n");
  }

  private static String jsonEntry(Plot plot, Instant stamp) {
    Fix fix = plot.fix();
    Plot.Stale last = Objects.requireNonNullElse(plot.stale(), new Plot.Stale(fix, 0, 0));
    boolean showsPosition = plot.hasPosition() || plot.stale() != null;
    StringBuilder json =
        new StringBuilder("{\"hex\":\"" + hex(plot) + "\",\"seen\":" + last.messageAgeS());
    boolean hasHeight = !Double.isNaN(fix.feet());
    if (hasHeight || plot.onGround()) {
      json.append(",\"alt_baro\":").append(hasHeight ? roundedFeet(plot) : "\"ground\"");
    }
    json.append(
        switch (plot.sensor()) {
          case TIS_B -> ",\"type\":\"tisb_trackfile\",\"tisb\":[\"lat\",\"lon\"]";
          case MULTILATERATION ->
              ",\"type\":\"mlat\",\"mlat\":[\"lat\",\"lon\"],\"nic\":0,\"rc\":0";
          default -> showsPosition ? ",\"type\":\"adsb_icao\"" : ",\"type\":\"mode_s\"";
        });
    if (plot.callsign() != null) {
      json.append(",\"flight\":\"").append(plot.callsign()).append('"');
    }
    if (plot.squawk() != 0) {
      json.append(",\"squawk\":\"").append(Integer.toOctalString(plot.squawk())).append('"');
    }
    if (showsPosition) {
      json.append(",\"lat\":").append(degrees(last.fix().lat()));
      json.append(",\"lon\":")
          .append(degrees(last.fix().lng()))
          .append(",\"seen_pos\":")
          .append(last.positionAgeS());
    }
    if (plot.hasVelocity()) {
      json.append(",\"gs\":").append(Math.round(fix.knots()));
      json.append(",\"track\":").append(Math.round(fix.track() * 10) % 3_600 / 10.0);
      json.append(hasHeight ? ",\"baro_rate\":" + Math.round(fix.climbFpm()) : "");
    }
    if (plot.sensor() == Sensor.ADS_B) {
      json.append(
          jsonStatus(plot, showsPosition, stamp.getEpochSecond() - (long) last.positionAgeS()));
    }
    return json.append(plot.onGround() && hasHeight ? ",\"ground\":true}" : "}").toString();
  }

  /** Writes the extended squitters for the position, the velocity and the call sign. */
  private static void writeSquitters(Plot plot, boolean isOdd, Bytes out) {
    Fix fix = plot.fix();
    long steps = (roundedFeet(plot) + 1_000) / 25;
    long height = (steps >> 4 << 5 | 16 | (steps & 15)) << 36;
    long typeCode = plot.integrity() == Integrity.GOOD ? 11 : 18;
    writeFrame(
        plot,
        plot.hasPosition() ? typeCode << 51 | height | compactPosition(fix, isOdd) : height,
        out);
    if (plot.hasVelocity() && isOdd) {
      long velocity =
          signAndMagnitude(fix.eastKnots(), 10) << 32
              | signAndMagnitude(fix.northKnots(), 10) << 21
              | 1 << 20
              | signAndMagnitude(fix.climbFpm() / 64, 9) << 10;
      writeFrame(plot, 19L << 51 | 1L << 48 | velocity, out);
    } else if (plot.callsign() != null) {
      writeFrame(plot, 4L << 51 | sixBitText(plot.callsign()), out);
    }
    if (isOdd && plot.integrity() != Integrity.UNREPORTED) {
      // The operational status of version 2, with the NACp.
      writeFrame(
          plot,
          31L << 51
              | 2 << 13
              | (plot.hasPosition() && plot.integrity() == Integrity.GOOD ? 9 << 8 : 0),
          out);
    }
    if (plot.hasAdvisory()) {
      writeFrame(plot, 28L << 51 | 2L << 48 | 0b1100001L << 41, out);
    }
  }

  private static long signAndMagnitude(double value, int bits) {
    return (value < 0 ? 1L << bits : 0) | (Math.round(Math.abs(value)) + 1);
  }

  private static long compactPosition(Fix fix, boolean isOdd) {
    int odd = isOdd ? 1 : 0;
    double latZones = fix.lat() / (360.0 / (60 - odd));
    long y = Math.round(CPR_RANGE * (latZones - Math.floor(latZones)));
    double lat = 360.0 / (60 - odd) * (Math.floor(latZones) + (double) y / CPR_RANGE);
    double cos = StrictMath.cos(Math.toRadians(lat));
    double count =
        Math.floor(
            2 * Math.PI / StrictMath.acos(1 - (1 - StrictMath.cos(Math.PI / 30)) / (cos * cos)));
    double lngZones = fix.lng() / (360 / Math.max(1, count - odd));
    long x = Math.round(CPR_RANGE * (lngZones - Math.floor(lngZones)));
    return (long) odd << 34 | (y % CPR_RANGE) << 17 | x % CPR_RANGE;
  }

  private static void writeFrame(Plot plot, long message, Bytes out) {
    // Capability 4 means "on the ground", and 5 means "airborne".
    Bytes frame = new Bytes().put(plot.onGround() ? 0x8C : 0x8D, 1).put(plot.number(), 3);
    int parity = 0;
    for (byte each : frame.put(message, 7).toByteArray()) {
      parity ^= (each & 0xff) << 16;
      for (int bit = 0; bit < 8; bit++) {
        parity = (parity & 0x800000) == 0 ? parity << 1 : (parity << 1) ^ 0x1FFF409;
      }
    }
    out.put(0x1A33, 2).put(1, 6).put(0x80, 1);
    for (byte each : frame.put(parity, 3).toByteArray()) {
      out.put(each == 0x1A ? 0x1A1A : each, each == 0x1A ? 2 : 1);
    }
  }

  private static long sixBitText(String text) {
    long bits = 0;
    for (int i = 0; i < 8; i++) {
      bits = bits << 6 | ((i < text.length() ? text.charAt(i) : ' ') & 63);
    }
    return bits;
  }

  private static long timeOfDay(Instant stamp) {
    return Math.floorMod(stamp.toEpochMilli(), 86_400_000L) * 128 / 1_000;
  }

  private static Bytes cat021Record(Plot plot, Instant stamp) {
    Fix fix = plot.fix();
    boolean hasIntegrity = plot.hasPosition() && plot.integrity() != Integrity.UNREPORTED;
    Bytes record = new Bytes();
    record.put(0xC1 | (plot.hasPosition() ? 0x02 : 0), 1).put(0x19, 1);
    record.put(0x03 | (hasIntegrity ? 0x20 : 0) | (plot.squawk() == 0 ? 0 : 0x08), 1);
    record.put(0x01 | (plot.hasVelocity() ? 0x28 : 0), 1).put(0x80, 1);
    record.put(0x0102, 2).put(plot.onGround() ? 0x0140 : 0x0100, 2); // I021/010 and 040
    if (plot.hasPosition()) {
      record.angle(fix.lat(), 30, 4).angle(fix.lng(), 30, 4); // I021/131
    }
    record.put(plot.number(), 3).put(timeOfDay(stamp), 3); // I021/080 and 073
    if (hasIntegrity) {
      record.put(plot.integrity() == Integrity.GOOD ? 8 << 1 : 0, 1); // I021/090
    }
    if (plot.squawk() != 0) {
      record.put(plot.squawk(), 2); // I021/070
    }
    record.put(roundedFeet(plot) / 25, 2); // I021/145
    if (plot.hasVelocity()) {
      record.put(Math.round(fix.climbFpm() / 6.25) & 0x7fff, 2); // I021/155
      record.put(Math.round(fix.knots() / 3_600 * 16_384), 2).angle(fix.track(), 15, 2); // 160
    }
    return record.put(sixBitText(Objects.requireNonNullElse(plot.callsign(), "")), 6); // I021/170
  }

  private static Bytes cat062Record(Plot plot, Instant stamp) {
    Fix fix = plot.fix();
    boolean hasAddress = plot.sensor() == Sensor.MODE_S_RADAR;
    Bytes record = new Bytes().put(0x9B, 1);
    record.put(0x0D | (plot.squawk() == 0 ? 0 : 0x40) | (hasAddress ? 0x10 : 0), 1);
    boolean hasHeight = !Double.isNaN(fix.feet());
    record.put(hasHeight ? 0x24 : 0x04, 1);
    record.put(0x0101, 2).put(timeOfDay(stamp), 3); // I062/010 and 070
    record.angle(fix.lat(), 25, 4).angle(fix.lng(), 25, 4); // I062/105
    record.put(Math.round(fix.eastKnots() * MPS_PER_KNOT * 4), 2); // I062/185
    record.put(Math.round(fix.northKnots() * MPS_PER_KNOT * 4), 2);
    if (plot.squawk() != 0) {
      record.put(plot.squawk(), 2); // I062/060
    }
    if (hasAddress) {
      record.put(0x80, 1).put(plot.number(), 3); // I062/380
    }
    record.put(plot.number() & 0xfff, 2).put(0, 1); // I062/040 and 080
    if (hasHeight) {
      record.put(roundedFeet(plot) / 25, 2); // I062/136
    }
    return record.put(Math.round(fix.climbFpm() / 6.25), 2); // I062/220
  }

  /** A buffer for big-endian fields. */
  private static final class Bytes extends ByteArrayOutputStream {
    Bytes put(long value, int length) {
      for (int i = length - 1; i >= 0; i--) {
        write((int) (value >> (8 * i)));
      }
      return this;
    }

    /** Writes an angle in units of 180° divided by two to the given power. */
    Bytes angle(double degrees, int power, int length) {
      return put(Math.round(degrees / 180 * (1L << power)), length);
    }

    void text(String text) {
      writeBytes(text.getBytes(StandardCharsets.US_ASCII));
    }

    void block(int category, Bytes record) {
      put(category, 1).put(record.size() + 3, 2).writeBytes(record.toByteArray());
    }
  }

  /** Returns the fields that readsb takes from the status messages of ADS-B. */
  private static String jsonStatus(Plot plot, boolean showsPosition, long positionTimeS) {
    boolean isGood = plot.integrity() == Integrity.GOOD;
    String text = !showsPosition ? "" : isGood ? ",\"nic\":8,\"rc\":186" : ",\"nic\":0,\"rc\":0";
    if (plot.integrity() == Integrity.UNREPORTED) {
      return text + ",\"version\":0,\"nac_p\":0";
    }
    text +=
        ",\"version\":2,\"emergency\":\"none\",\"nac_p\":" + (isGood && plot.hasPosition() ? 9 : 0);
    text += plot.hasPosition() ? "" : ",\"gpsOkBefore\":" + positionTimeS;
    return plot.hasAdvisory()
        ? text
            + ",\"acas_ra\":{\"unix_timestamp\":"
            + positionTimeS
            + ",\"ARA\":\"1100001\",\"RAT\":\"0\",\"MTE\":\"0\"}"
        : text;
  }
}
