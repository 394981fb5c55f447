package hotline.line.rule;

import hotline.record.cbor.CborArray;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import java.util.List;

/**
 * A single change to a line's state. Effects are immutable, and two effects are equal if their
 * encodings are equal.
 */
public interface Effect extends Digested {

  /**
   * Returns whether this effect is included in the digest of the entry's outcome. An effect that is
   * excluded must be derivable from the entry alone.
   */
  default boolean isInDigest() {
    return true;
  }

  /**
   * Returns the SHA-256 hash of the encoded effects, in order, omitting those that are not part of
   * the digest.
   */
  static Hash digest(List<Effect> effects) {
    List<Effect> digested = effects.stream().filter(Effect::isInDigest).toList();

    return Merkle.plain(CborArray.of(digested, Effect::encoded).encode());
  }
}
