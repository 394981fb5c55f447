package hotline.node.scenario;

import com.google.common.geometry.S2CellId;
import com.google.common.geometry.S2LatLng;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

/**
 * A secret value that leak tests search for. It has a name and a list of byte strings, one for each
 * encoding in which the value could appear.
 */
public record Canary(String name, List<EncodedForm> forms) {
  /**
   * The minimum length of an encoded form of a canary, in bytes. Shorter byte strings would match
   * by chance.
   */
  static final int MIN_ENCODED_LENGTH_BYTES = 6;

  private static final List<Charset> TEXT_CHARSETS =
      List.of(
          StandardCharsets.UTF_8,
          StandardCharsets.ISO_8859_1,
          StandardCharsets.UTF_16BE,
          StandardCharsets.UTF_16LE);

  /**
   * One encoding of a canary's value. Instances are never compared with {@code equals}, so the
   * array component is safe.
   */
  @SuppressWarnings("ArrayRecordComponent")
  public record EncodedForm(String encoding, byte[] bytes) {
    /**
     * Returns whether this form is only the minutes or seconds of an angle, without its degrees.
     */
    boolean isPartOfAnAngle() {
      return encoding.startsWith("minutes, ") || encoding.startsWith("seconds, ");
    }
  }

  /** Returns one canary for the latitude and one for the longitude. */
  public static List<Canary> forCoordinates(String name, Position position) {
    return List.of(
        forAngle(name + " latitude", position.latNanodegrees()),
        forAngle(name + " longitude", position.lngNanodegrees()));
  }

  private static Canary forAngle(String name, long nanodegrees) {
    FormCollector forms = new FormCollector();
    forms.add("integer, high byte first", sixLeastSignificantBytes(nanodegrees));
    forms.add("CBOR negative integer", sixLeastSignificantBytes(~nanodegrees));
    forms.add("integer, low byte first", reversed(sixLeastSignificantBytes(nanodegrees)));
    forms.add("varint", encodeVarint(nanodegrees));
    forms.add("zigzag varint", encodeVarint((nanodegrees << 1) ^ (nanodegrees >> 63)));
    byte[] cbor = encodeCborInteger(nanodegrees);
    forms.addHexAndBase64("CBOR", cbor);
    forms.addHexAndBase64("integer", Arrays.copyOfRange(cbor, 1, 9));
    forms.addDoubles("degrees", nanodegrees / 1e9);
    forms.addDoubles("radians", Math.toRadians(nanodegrees / 1e9));
    BigDecimal degrees = BigDecimal.valueOf(Math.abs(nanodegrees), 9);
    forms.addDecimals("degrees", degrees, 4);
    forms.addDecimals("microdegrees", degrees.movePointRight(6), 0);
    forms.addDecimals("nanodegrees", degrees.movePointRight(9), 0);
    BigDecimal minutes = degrees.remainder(BigDecimal.ONE).multiply(BigDecimal.valueOf(60));
    forms.addDecimals("minutes", minutes, 4);
    BigDecimal seconds = minutes.remainder(BigDecimal.ONE).multiply(BigDecimal.valueOf(60));
    forms.addDecimals("seconds", seconds, 4);
    for (String mark : List.of("'", "' ", " ")) {
      forms.addPrefixedDecimal("minutes and seconds", minutes.intValue() + mark, seconds, 2);
    }
    for (String mark : List.of("°", "° ", " ")) {
      forms.addPrefixedDecimal("degrees and minutes", degrees.intValue() + mark, minutes, 2);
    }
    return new Canary(name, forms.collectedForms);
  }

  /**
   * Returns a canary for a position as a whole. It covers the position's S2 cell id, and the
   * encodings in which a single coordinate is too short to search for.
   */
  public static Canary forCoordinatePair(String name, Position position) {
    FormCollector forms = new FormCollector();
    for (ByteOrder order : List.of(ByteOrder.BIG_ENDIAN, ByteOrder.LITTLE_ENDIAN)) {
      for (boolean latFirst : List.of(true, false)) {
        long first = latFirst ? position.latNanodegrees() : position.lngNanodegrees();
        long second = latFirst ? position.lngNanodegrees() : position.latNanodegrees();
        String variant = order + (latFirst ? ", latitude first" : ", longitude first");
        forms.add(
            "floats, " + variant,
            allocateBuffer(8, order)
                .putFloat((float) (first / 1e9))
                .putFloat((float) (second / 1e9)));
        for (int digits : List.of(6, 7)) {
          double unit = Math.pow(10, 9 - digits);
          forms.add(
              digits + "-digit integers, " + variant,
              allocateBuffer(8, order)
                  .putInt((int) Math.round(first / unit))
                  .putInt((int) Math.round(second / unit)));
        }
      }
    }
    S2CellId cell =
        S2CellId.fromLatLng(
            S2LatLng.fromDegrees(position.latNanodegrees() / 1e9, position.lngNanodegrees() / 1e9));
    byte[] id = allocateBuffer(8, ByteOrder.BIG_ENDIAN).putLong(cell.id()).array();
    forms.add("cell, high byte first", Arrays.copyOf(id, MIN_ENCODED_LENGTH_BYTES));
    forms.add("cell, low byte first", reversed(Arrays.copyOf(id, MIN_ENCODED_LENGTH_BYTES)));
    // A token prefix of this length identifies cells of level 20 and finer, about ten metres
    // across.
    forms.addText("cell token", HexFormat.of().formatHex(id).substring(0, 11));
    return new Canary(name, forms.collectedForms);
  }

  /**
   * Returns a canary for a height band, in the unit of its datum. Each binary encoding contains
   * both the floor and the ceiling, because one height alone is too short to search for.
   */
  public static Canary forHeightBand(String name, HeightBand heightBand) {
    FormCollector forms = new FormCollector();
    forms.add(
        "CBOR",
        concat(encodeCborInteger(heightBand.floor()), encodeCborInteger(heightBand.ceiling())));
    for (ByteOrder order : List.of(ByteOrder.BIG_ENDIAN, ByteOrder.LITTLE_ENDIAN)) {
      forms.add(
          "integers, " + order,
          allocateBuffer(16, order).putLong(heightBand.floor()).putLong(heightBand.ceiling()));
      forms.add(
          "integers of 4 bytes, " + order,
          allocateBuffer(8, order)
              .putInt((int) heightBand.floor())
              .putInt((int) heightBand.ceiling()));
      forms.add(
          "doubles, " + order,
          allocateBuffer(16, order)
              .putDouble((double) heightBand.floor())
              .putDouble((double) heightBand.ceiling()));
    }
    for (long height : List.of(heightBand.floor(), heightBand.ceiling())) {
      if (height >= 1_000_000) {
        forms.addDecimals("millimetres", BigDecimal.valueOf(height), 0);
        forms.addDecimals("metres", BigDecimal.valueOf(height, 3), 2);
      }
    }
    return new Canary(name, forms.collectedForms);
  }

  /** Returns a canary for an instant, which must not be a whole minute. */
  public static Canary forInstant(String name, Instant instant) {
    FormCollector forms = new FormCollector();
    long us = instant.getEpochSecond() * 1_000_000 + instant.getNano() / 1_000;
    forms.add("integer, high byte first", sixLeastSignificantBytes(us));
    forms.add("integer, low byte first", reversed(sixLeastSignificantBytes(us)));
    forms.addHexAndBase64("CBOR", encodeCborInteger(us));
    forms.add(
        "instant in a heap dump",
        allocateBuffer(12, ByteOrder.BIG_ENDIAN)
            .putLong(instant.getEpochSecond())
            .putInt(instant.getNano()));
    forms.add(
        "instant in memory",
        allocateBuffer(12, ByteOrder.LITTLE_ENDIAN)
            .putInt(instant.getNano())
            .putLong(instant.getEpochSecond()));
    forms.addText("ISO 8601", instant.toString().substring(0, 19));
    forms.addText("ISO 8601 with a space", instant.toString().substring(0, 19).replace('T', ' '));
    forms.addText("microseconds", String.valueOf(us).substring(0, 13));
    return new Canary(name, forms.collectedForms);
  }

  /**
   * Returns a canary for a text. It matches the text as given, in upper case, in lower case, with
   * JSON escapes and without spaces.
   */
  public static Canary forText(String name, String value) {
    FormCollector forms = new FormCollector();
    forms.addText("as typed", value);
    forms.addText("in capitals", value.toUpperCase(Locale.ROOT));
    forms.addText("in small letters", value.toLowerCase(Locale.ROOT));
    forms.addText("in JSON", value.replace("\"", "\\\""));
    forms.addText("without spaces", value.replace(" ", ""));
    return new Canary(name, forms.collectedForms);
  }

  /** Returns a canary for a random secret, such as a key or a salt. */
  public static Canary forSecret(String name, byte[] value) {
    FormCollector forms = new FormCollector();
    forms.add("bytes", value);
    forms.add("bytes backwards", reversed(value));
    forms.addHexAndBase64("bytes", value);
    return new Canary(name, forms.collectedForms);
  }

  private static ByteBuffer allocateBuffer(int length, ByteOrder order) {
    return ByteBuffer.allocate(length).order(order);
  }

  private static byte[] concat(byte[] first, byte[] second) {
    return ByteBuffer.allocate(first.length + second.length).put(first).put(second).array();
  }

  /**
   * Returns the six least significant bytes of the value. They occur together in every big-endian
   * encoding of six or more bytes.
   */
  private static byte[] sixLeastSignificantBytes(long value) {
    byte[] all = allocateBuffer(8, ByteOrder.BIG_ENDIAN).putLong(value).array();
    return Arrays.copyOfRange(all, 8 - MIN_ENCODED_LENGTH_BYTES, 8);
  }

  private static byte[] reversed(byte[] bytes) {
    byte[] reversed = bytes.clone();
    for (int i = 0; i < bytes.length; i++) {
      reversed[i] = bytes[bytes.length - 1 - i];
    }
    return reversed;
  }

  private static byte[] encodeVarint(long value) {
    ByteBuffer out = ByteBuffer.allocate(10);
    long rest = value;
    while ((rest & ~0x7fL) != 0) {
      out.put((byte) ((rest & 0x7f) | 0x80));
      rest >>>= 7;
    }
    out.put((byte) rest);
    return Arrays.copyOf(out.array(), out.position());
  }

  /**
   * Encodes an integer as CBOR (RFC 8949) by hand, so that the test does not depend on the node's
   * encoder.
   */
  private static byte[] encodeCborInteger(long value) {
    long argument = value < 0 ? ~value : value;
    int major = value < 0 ? 0x20 : 0;
    if (argument < 24) {
      return new byte[] {(byte) (major | argument)};
    }
    int length = 1;
    while (length < 8 && argument >>> (8 * length) != 0) {
      length *= 2;
    }
    ByteBuffer out = ByteBuffer.allocate(1 + length);
    out.put((byte) (major | (24 + Integer.numberOfTrailingZeros(length))));
    for (int instant = length - 1; instant >= 0; instant--) {
      out.put((byte) (argument >>> (8 * instant)));
    }
    return out.array();
  }

  /**
   * Collects the encoded forms of a canary. It omits duplicates, and forms that are so short that
   * they could match by chance.
   */
  private static final class FormCollector {
    private final List<EncodedForm> collectedForms = new ArrayList<>();

    void add(String encoding, ByteBuffer buffer) {
      byte[] bytes = new byte[buffer.position()];
      buffer.flip().get(bytes);
      add(encoding, bytes);
    }

    void add(String encoding, byte[] bytes) {
      if (bytes.length >= MIN_ENCODED_LENGTH_BYTES
          && collectedForms.stream().noneMatch(form -> Arrays.equals(form.bytes(), bytes))) {
        collectedForms.add(new EncodedForm(encoding, bytes));
      }
    }

    void addDoubles(String unit, double value) {
      add(unit + ", high byte first", allocateBuffer(8, ByteOrder.BIG_ENDIAN).putDouble(value));
      add(unit + ", low byte first", allocateBuffer(8, ByteOrder.LITTLE_ENDIAN).putDouble(value));
    }

    /** Adds the hexadecimal and Base64 encodings of the bytes. */
    void addHexAndBase64(String label, byte[] bytes) {
      addText(label + " in hex", HexFormat.of().formatHex(bytes));
      addText(label + " in capital hex", HexFormat.of().withUpperCase().formatHex(bytes));
      addBase64(label, bytes);
    }

    /**
     * Adds the Base64 encodings that the bytes have when they are embedded in longer data. There is
     * one for each of the three possible alignments, without the first and last digits that depend
     * on neighbouring bytes.
     */
    private void addBase64(String label, byte[] bytes) {
      for (int before = 0; before < 3; before++) {
        byte[] shifted = new byte[before + bytes.length];
        System.arraycopy(bytes, 0, shifted, before, bytes.length);
        int from = Math.ceilDiv(8 * before, 6);
        int to = 8 * shifted.length / 6;
        String digits = Base64.getEncoder().encodeToString(shifted).substring(from, to);
        String variant = label + " in base64, after " + before;
        add(variant, digits.getBytes(StandardCharsets.US_ASCII));
        add(variant + ", UTF-16", digits.getBytes(StandardCharsets.UTF_16LE));
        String urlSafe = digits.replace('+', '-').replace('/', '_');
        add(variant + ", of URLs", urlSafe.getBytes(StandardCharsets.US_ASCII));
      }
    }

    void addText(String label, String value) {
      for (Charset charset : TEXT_CHARSETS) {
        add(label + " in " + charset, value.getBytes(charset));
      }
      byte[] utf8 = value.getBytes(StandardCharsets.UTF_8);
      String hex = HexFormat.of().formatHex(utf8);
      add(label + " in hex", hex.getBytes(StandardCharsets.US_ASCII));
      addBase64(label, utf8);
    }

    /**
     * Adds the text of {@code prefix} followed by the decimal value, once rounded down and once
     * rounded up.
     */
    void addPrefixedDecimal(String label, String prefix, BigDecimal value, int scale) {
      for (RoundingMode mode : List.of(RoundingMode.DOWN, RoundingMode.UP)) {
        addText(
            label + " behind “" + prefix + "”, " + mode,
            prefix + value.setScale(scale, mode).toPlainString());
      }
    }

    /**
     * Adds the decimal texts of the value with {@code minScale} or more decimal places, each
     * rounded both down and up.
     */
    void addDecimals(String unit, BigDecimal value, int minScale) {
      for (int scale = minScale; scale < Math.max(minScale + 1, value.scale()); scale++) {
        for (RoundingMode mode : List.of(RoundingMode.DOWN, RoundingMode.UP)) {
          String text = value.setScale(scale, mode).toPlainString();
          if (text.length() > MIN_ENCODED_LENGTH_BYTES) {
            addText(unit + ", " + scale + " decimals, " + mode, text);
            addText(unit + ", " + scale + " decimals, comma, " + mode, text.replace('.', ','));
          }
        }
      }
    }
  }
}
