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
 * A condition on a channel status. Only the rules decide which notices it covers; the words are for
 * people.
 *
 * @param rules 1 to {@value #RULES_MAX}; a notice is covered if one of them covers it
 */
public record Condition(String words, List<Rule> rules) {
  /** The most rules of one condition. */
  public static final int RULES_MAX = 32;

  /** The most characters of the words. */
  public static final int WORDS_MAX = 1000;

  /** {@code {1: words, 2: rules}}. */
  public static final Codec<Condition> CODEC =
      RecordCodec.of(
              key(1, "words", text(WORDS_MAX), Condition::words),
              key(2, "rules", Rule.CODEC.list(1, RULES_MAX), Condition::rules),
              Condition::new)
          .inMap()
          .documentedAs("");

  /** Refuses a condition without rules: it would cover nothing and say so nowhere. */
  public Condition {
    rules = List.copyOf(rules);
    if (rules.isEmpty() || rules.size() > RULES_MAX) {
      throw new IllegalArgumentException("a condition has 1 to " + RULES_MAX + " rules");
    }
  }

  /**
   * A sort of activity that the condition allows.
   *
   * @param category of activity; empty: any
   * @param zone of the terms; empty: anywhere
   * @param times of every UTC day; empty: at any time
   * @param band of heights; empty: at any height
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

    /** At any time and any height. */
    public Rule(Optional<String> category, Optional<String> zone) {
      this(category, zone, Optional.empty(), Optional.empty());
    }
  }
}
