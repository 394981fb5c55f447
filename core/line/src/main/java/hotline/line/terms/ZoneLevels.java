package hotline.line.terms;

import static hotline.record.cbor.Key.key;

import hotline.airspace.Datum;
import hotline.airspace.typed.Typed;
import hotline.airspace.typed.TypedHeight;
import hotline.line.base.Require;
import hotline.record.cbor.Codec;
import hotline.record.cbor.RecordCodec;
import hotline.text.BadInput;
import java.util.Locale;
import java.util.Optional;

/**
 * The pressure altitudes, both included, between which the minima of a zone apply. At least one is
 * present, so that minima for all heights have a single encoding.
 */
public record ZoneLevels(Optional<Long> floorFt, Optional<Long> ceilingFt) {
  private static final String ERROR_KEY = "clause.error.zone-levels";

  private static final Codec<Optional<Long>> LIMIT_CODEC =
      Codec.integer(Datum.STANDARD_PRESSURE.least(), Datum.STANDARD_PRESSURE.most()).nullable();

  static final Codec<ZoneLevels> CODEC =
      RecordCodec.of(
              key(0, "floorFt", LIMIT_CODEC, ZoneLevels::floorFt),
              key(1, "ceilingFt", LIMIT_CODEC, ZoneLevels::ceilingFt),
              ZoneLevels::new)
          .inArray();

  public ZoneLevels {
    Require.that(
        (floorFt.isPresent() || ceilingFt.isPresent())
            && floorFt.orElse(Long.MIN_VALUE) < ceilingFt.orElse(Long.MAX_VALUE),
        ERROR_KEY);
  }

  /** Parses text such as {@code SFC to FL050}. Returns empty for {@code SFC to UNL}. */
  static Optional<ZoneLevels> parse(String text) {
    String[] ends = text.toUpperCase(Locale.ROOT).split("\\s+TO\\s+", -1);
    Require.that(ends.length == 2, ERROR_KEY);
    Optional<Long> floorFt = parseLimit(ends[0], "SFC|GND");
    Optional<Long> ceilingFt = parseLimit(ends[1], "UNL");
    return floorFt.isEmpty() && ceilingFt.isEmpty()
        ? Optional.empty()
        : Optional.of(new ZoneLevels(floorFt, ceilingFt));
  }

  private static Optional<Long> parseLimit(String text, String unlimitedRegex) {
    if (text.matches(unlimitedRegex)) {
      return Optional.empty();
    }
    if (TypedHeight.read(text) instanceof Typed.Value<TypedHeight.Height>(TypedHeight.Height height)
        && height.datum() == Datum.STANDARD_PRESSURE) {
      return Optional.of(height.value());
    }
    throw new BadInput(ERROR_KEY);
  }

  String floorText() {
    return floorFt.map(ZoneLevels::format).orElse("SFC");
  }

  String ceilingText() {
    return ceilingFt.map(ZoneLevels::format).orElse("UNL");
  }

  private static String format(long feet) {
    return feet >= 0 && feet % 100 == 0
        ? String.format(Locale.ROOT, "FL%03d", feet / 100)
        : TypedHeight.write(Datum.STANDARD_PRESSURE, feet);
  }
}
