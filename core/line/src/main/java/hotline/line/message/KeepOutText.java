package hotline.line.message;

import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.typed.TypedHeight;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.record.statement.StatementId;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Formats and parses the text of the STOP that carries a keep-out (spec/format.md).
 *
 * <p>A text is a keep-out only if formatting what was parsed reproduces it exactly. Any other text
 * leaves the message a plain STOP, so that words which an officer has added are never hidden, and a
 * mistake never narrows a STOP to an area.
 */
public final class KeepOutText {
  /** The words with which every keep-out begins. */
  public static final String PREFIX = "KEEP OUT: keep all aircraft out of ";

  private static final long SECOND_US = 1_000_000;
  private static final long METRE_MM = 1_000;
  private static final long HUNDREDTH_NM_MM = 18_520;

  private static final Pattern TEXT_PATTERN =
      Pattern.compile(
          Pattern.quote(PREFIX)
              + "(?:the polygon|(?<radius>[\\d.]{1,12}) (?<unit>NM|m) (?:around|each side of))"
              + " (?<points>[-\\d.NSEW ]{1,400}), (?<floor>[-\\w ]{1,20}) to"
              + " (?<ceiling>[-\\w ]{1,20}), from (?<start>\\S{20}) until (?<end>lifted|\\S{20})\\."
              + "(?: Replaces \\[(?<replaces>[0-9a-f]{64})]\\.)?");

  private static final int CACHED_TEXTS_MAX = 4_096;

  /**
   * The latest results of parsing. Every query for the open messages parses each keep-out, and
   * validating the areas of a flood each time would delay a plain STOP.
   */
  private static final Map<String, Optional<MessageMeaning.KeepOut>> CACHED_RESULTS =
      Collections.synchronizedMap(
          new LinkedHashMap<>(16, 0.75f, true) {
            @Override
            protected boolean removeEldestEntry(
                Map.Entry<String, Optional<MessageMeaning.KeepOut>> eldest) {
              return size() > CACHED_TEXTS_MAX;
            }
          });

  private KeepOutText() {}

  /**
   * Returns the text. Positions are written exactly. Where the text cannot express the radius, a
   * height or a time, it is rounded outward to a whole metre or second.
   */
  public static String format(KeepOutArea area, Optional<StatementId> replaces) {
    TimeInterval times = area.times();
    return "%s%s, %s to %s, from %s until %s.%s"
        .formatted(
            PREFIX,
            formatArea(area),
            formatFloor(area.heights()),
            formatCeiling(area.heights()),
            Instant.ofEpochSecond(times.startUs() / SECOND_US),
            times.endUs() > TimeInterval.MAX_US - SECOND_US
                ? "lifted"
                : Instant.ofEpochSecond(Math.ceilDiv(times.endUs(), SECOND_US)),
            replaces.map(id -> " Replaces [" + id + "].").orElse(""));
  }

  /** Returns the area on the ground as the text states it. */
  public static String formatArea(KeepOutArea area) {
    String shape =
        area.isPolygon()
            ? "the polygon "
            : formatRadius(area.radiusMm()) + (area.isCircle() ? " around " : " each side of ");
    return shape
        + area.points().stream().map(KeepOutText::formatPoint).collect(Collectors.joining(" - "));
  }

  /** Returns a position as the text states it, which is exact. */
  public static String formatPoint(Position point) {
    return formatDecimal(Math.abs(point.latNanodegrees()), 9)
        + (point.latNanodegrees() < 0 ? "S " : "N ")
        + formatDecimal(Math.abs(point.lngNanodegrees()), 9)
        + (point.lngNanodegrees() < 0 ? "W" : "E");
  }

  private static String formatDecimal(long unscaled, int scale) {
    return BigDecimal.valueOf(unscaled, scale).stripTrailingZeros().toPlainString();
  }

  /** Returns a radius as the text states it. */
  public static String formatRadius(long mm) {
    long roundedMm = mm % HUNDREDTH_NM_MM == 0 ? mm : Math.ceilDiv(mm, METRE_MM) * METRE_MM;
    return roundedMm % HUNDREDTH_NM_MM == 0
        ? formatDecimal(roundedMm / HUNDREDTH_NM_MM, 2) + " NM"
        : roundedMm / METRE_MM + " m";
  }

  /** Returns the lower limit as the text states it, such as {@code GND} or {@code FL100}. */
  public static String formatFloor(HeightBand band) {
    Datum datum = band.datum();
    long floor = datum.isInFeet() ? band.floor() : Math.floorDiv(band.floor(), METRE_MM) * METRE_MM;
    return floor == datum.least() ? "GND" : formatHeight(datum, floor);
  }

  /** Returns the upper limit as the text states it, such as {@code FL250} or {@code UNL}. */
  public static String formatCeiling(HeightBand band) {
    Datum datum = band.datum();
    long ceiling =
        datum.isInFeet() ? band.ceiling() : Math.ceilDiv(band.ceiling(), METRE_MM) * METRE_MM;
    return ceiling == datum.most() ? "UNL" : formatHeight(datum, ceiling);
  }

  private static String formatHeight(Datum datum, long height) {
    if (!datum.isInFeet()) {
      return height / METRE_MM + " m W84";
    }
    return height >= 0 && height % 100 == 0
        ? TypedHeight.flightLevel(height / 100)
        : height + " ft STD";
  }

  /** Returns the keep-out that a message carries. It must be a STOP with nothing but the text. */
  static Optional<MessageMeaning.KeepOut> parse(MessageBody.Message message) {
    return message.kind() == Kind.STOP
            && message.position().isEmpty()
            && message.band().isEmpty()
            && message.notices().isEmpty()
            && message.passedUs().isEmpty()
            && message.again().isEmpty()
        ? message.text().flatMap(KeepOutText::parse)
        : Optional.empty();
  }

  /** Parses a text, which may end with the notes of a change of host; see {@link StopNotes}. */
  public static Optional<MessageMeaning.KeepOut> parse(String textWithNotes) {
    return textWithNotes.startsWith(PREFIX)
        ? CACHED_RESULTS.computeIfAbsent(textWithNotes, KeepOutText::parseUncached)
        : Optional.empty();
  }

  private static Optional<MessageMeaning.KeepOut> parseUncached(String textWithNotes) {
    String text = StopNotes.withoutRepetitionNotes(textWithNotes);
    Matcher parts = TEXT_PATTERN.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    try {
      KeepOutArea area =
          new KeepOutArea(
              parsePoints(parts.group("points")),
              parts.group("radius") == null ? 0 : parseRadiusMm(parts),
              parseBand(parts.group("floor"), parts.group("ceiling")),
              new TimeInterval(parseTimeUs(parts.group("start")), parseTimeUs(parts.group("end"))));
      Optional<StatementId> replaces =
          Optional.ofNullable(parts.group("replaces"))
              .map(hex -> StatementId.of(HexFormat.of().parseHex(hex)));
      return format(area, replaces).equals(text)
          ? Optional.of(new MessageMeaning.KeepOut(area, replaces))
          : Optional.empty();
    } catch (IllegalArgumentException | ArithmeticException | DateTimeException _) {
      return Optional.empty();
    }
  }

  private static List<Position> parsePoints(String text) {
    return Arrays.stream(text.split(" - ", -1)).map(KeepOutText::parsePoint).toList();
  }

  private static Position parsePoint(String text) {
    if (!text.matches("[\\d.]{1,13}[NS] [\\d.]{1,13}[EW]")) {
      throw new IllegalArgumentException("invalid position");
    }
    String[] angles = text.split(" ", -1);
    return new Position(parseNanodegrees(angles[0]), parseNanodegrees(angles[1]));
  }

  private static long parseNanodegrees(String angle) {
    long size =
        new BigDecimal(angle.substring(0, angle.length() - 1)).movePointRight(9).longValueExact();
    return angle.endsWith("S") || angle.endsWith("W") ? -size : size;
  }

  private static long parseRadiusMm(Matcher parts) {
    long unitMm = parts.group("unit").equals("NM") ? 100 * HUNDREDTH_NM_MM : METRE_MM;
    return new BigDecimal(parts.group("radius"))
        .multiply(BigDecimal.valueOf(unitMm))
        .longValueExact();
  }

  private static HeightBand parseBand(String floor, String ceiling) {
    Datum datum =
        floor.endsWith("W84") || ceiling.endsWith("W84") ? Datum.W84 : Datum.STANDARD_PRESSURE;
    return new HeightBand(
        datum,
        floor.equals("GND") ? datum.least() : parseHeight(floor, datum),
        ceiling.equals("UNL") ? datum.most() : parseHeight(ceiling, datum));
  }

  private static long parseHeight(String text, Datum datum) {
    return text.startsWith("FL")
        ? Math.multiplyExact(Long.parseLong(text.substring(2)), 100)
        : Math.multiplyExact(
            Long.parseLong(text.split(" ", -1)[0]), datum.isInFeet() ? 1 : METRE_MM);
  }

  private static long parseTimeUs(String text) {
    return text.equals("lifted")
        ? TimeInterval.MAX_US
        : ChronoUnit.SECONDS.between(Instant.EPOCH, Instant.parse(text)) * SECOND_US;
  }
}
