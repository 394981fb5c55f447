package hotline.line.body;

import static hotline.record.cbor.Codec.NAME;
import static hotline.record.cbor.Key.key;

import hotline.record.cbor.Codec;
import hotline.record.cbor.RecordCodec;
import hotline.text.Sentence;
import java.util.Optional;

/**
 * The part of the line to which a status or an offer applies.
 *
 * @param zone the name of a zone in the terms, or empty for everywhere
 * @param category the flight category, or empty for any
 */
public record Scope(Optional<String> zone, Optional<String> category) {
  /** The scope that covers all zones and all categories of flight. */
  public static final Scope WHOLE_LINE = new Scope(Optional.empty(), Optional.empty());

  /** Encodes a scope as {@code [zone | null, category | null]}. */
  public static final Codec<Scope> CODEC =
      RecordCodec.of(
              key(0, "zone", NAME.nullable(), Scope::zone),
              key(1, "category", NAME.nullable(), Scope::category),
              Scope::new)
          .inArray()
          .documentedAs("");

  /** Returns whether this scope is the whole line. */
  public boolean isWholeLine() {
    return zone.isEmpty() && category.isEmpty();
  }

  /**
   * Returns whether this scope includes the given one. Zones are compared by name only, so one zone
   * never includes another, even if the other lies geographically inside it.
   */
  public boolean includes(Scope other) {
    return (zone.isEmpty() || zone.equals(other.zone))
        && (category.isEmpty() || category.equals(other.category));
  }

  /**
   * Returns a description of the scope for officers, such as {@code the whole line}, {@code zone
   * east} or {@code transit in zone east}.
   */
  public Sentence describe() {
    if (category.isEmpty()) {
      return zone.map(name -> Sentence.of("coverage.zone", name))
          .orElse(Sentence.of("coverage.whole-line"));
    }
    return zone.map(name -> Sentence.of("coverage.in-zone", category.get(), name))
        .orElse(Sentence.of("coverage.everywhere", category.get()));
  }
}
