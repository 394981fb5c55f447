package hotline.line.base;

import hotline.record.cbor.CborValue;
import hotline.record.cbor.Codec;
import hotline.record.cbor.Field;
import java.util.Optional;

/**
 * A version of a line's rules. A statement is always evaluated under the version that was in force
 * at its position in the record, also when the record is read again later. A rule is therefore
 * corrected in a new version and never changed in an old one
 * (docs/internals/design.md#rules-have-versions).
 */
public enum RulesVersion {
  /** The original rules, which apply if neither the genesis nor the terms name a version. */
  ONE(1),
  /** Adds corrections that prevent one party's valid statements from harming another party. */
  TWO(2),
  /**
   * Refuses a statement that was recorded too late to be safe, and lets a flight leave a conflict
   * during a suspension.
   */
  THREE(3),
  /** Lets the minima of a zone have a floor and a ceiling. */
  FOUR(4);

  /**
   * The newest rules version that this program supports, which the node announces, and under which
   * every new line begins.
   */
  public static final RulesVersion NEWEST = FOUR;

  public static final Codec<RulesVersion> CODEC =
      new Codec<>(RulesVersion::read, rules -> CborValue.of(rules.number));

  private final int number;

  RulesVersion(int number) {
    this.number = number;
  }

  /** Returns the version number, as encoded and as shown to users. */
  public int number() {
    return number;
  }

  /** Returns the version with the given number, or empty if this program does not support it. */
  public static Optional<RulesVersion> of(long versionNumber) {
    return versionNumber < 1 || versionNumber > values().length
        ? Optional.empty()
        : Optional.of(values()[(int) versionNumber - 1]);
  }

  private static RulesVersion read(Field field) {
    return of(field.integer(1, Long.MAX_VALUE))
        .orElseThrow(() ->
            new IllegalArgumentException(
                "this program does not know these rules: install a newer version of Hotline"));
  }

  /** Returns whether this version is the given one or newer. */
  public boolean isAtLeast(RulesVersion version) {
    return compareTo(version) >= 0;
  }

  /** Returns whether this version includes the given correction. */
  public boolean has(Correction correction) {
    return isAtLeast(correction.firstRulesVersion());
  }

  @Override
  public String toString() {
    return Integer.toString(number());
  }
}
