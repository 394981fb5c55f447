package hotline.line.body;

import static hotline.line.base.GeometryCodecs.BAND;
import static hotline.record.cbor.Codec.NAME;
import static hotline.record.cbor.Codec.text;
import static hotline.record.cbor.Key.key;

import hotline.airspace.HeightBand;
import hotline.record.cbor.Codec;
import hotline.record.cbor.RecordCodec;
import java.util.List;
import java.util.Optional;

/**
 * A limit that a party attaches to its status, stating which flights it allows. Only {@code rules}
 * determines whether a flight is allowed; {@code words} is an explanation for people.
 *
 * @param rules 1 to {@value #RULES_MAX} rules; a flight is allowed if it matches any of them
 */
public record Condition(String words, List<Rule> rules) {
  /** The maximum number of rules in a condition. */
  public static final int RULES_MAX = 32;

  /** The maximum length of a condition's explanatory text, in characters. */
  public static final int TEXT_LENGTH_MAX = 1000;

  /** Encodes a condition as {@code {1: words, 2: rules}}. */
  public static final Codec<Condition> CODEC =
      RecordCodec.of(
              key(1, "words", text(TEXT_LENGTH_MAX), Condition::words),
              key(2, "rules", Rule.CODEC.list(1, RULES_MAX), Condition::rules),
              Condition::new)
          .inMap()
          .documentedAs("");

  /**
   * Checks that there are 1 to {@value #RULES_MAX} rules. A condition without rules would allow no
   * flight at all.
   */
  public Condition {
    rules = List.copyOf(rules);
    if (rules.isEmpty() || rules.size() > RULES_MAX) {
      throw new IllegalArgumentException("a condition must have 1 to " + RULES_MAX + " rules");
    }
  }

  /**
   * Describes one group of flights that a condition allows, by category, zone, hours and heights.
   *
   * @param category the flight category, or empty for any
   * @param zone the name of a zone in the terms, or empty for anywhere
   * @param times the daily hours in UTC, or empty for any time
   * @param band the height band, or empty for any height
   */
  public record Rule(
      Optional<String> category,
      Optional<String> zone,
      Optional<DailyHours> times,
      Optional<HeightBand> band) {
    private static final Codec<Rule> CODEC =
        RecordCodec.of(
                key(0, "category", NAME.nullable(), Rule::category),
                key(1, "zone", NAME.nullable(), Rule::zone),
                key(2, "times", DailyHours.CODEC.nullable(), Rule::times),
                key(3, "band", BAND.nullable(), Rule::band),
                Rule::new)
            .inArray();

    /** Creates a rule that applies at any time and any height. */
    public Rule(Optional<String> category, Optional<String> zone) {
      this(category, zone, Optional.empty(), Optional.empty());
    }
  }
}
