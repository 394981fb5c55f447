package hotline.line.disclosure;

import static hotline.record.cbor.Key.key;
import static hotline.record.statement.Header.TIME_US_MAX;

import hotline.line.base.Codecs;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.Decoded;
import hotline.record.cbor.RecordCodec;
import hotline.record.merkle.Hash;

/**
 * The host's signed promise that a statement has a given index in the record. It is issued after
 * the entry is committed. A checkpoint with a different leaf at that index proves that the host has
 * signed two versions of the record. No rule depends on promises.
 *
 * @param epoch the epoch of the terms under which the host orders statements
 * @param index the zero-based index of the entry
 * @param leaf the leaf hash of the statement's bytes
 * @param hostTimeUs the time on the host's clock, in microseconds since 1970 UTC; used only as
 *     evidence
 */
public record InclusionPromise(long epoch, long index, Hash leaf, long hostTimeUs) {

  public static final RecordCodec<InclusionPromise> CODEC =
      RecordCodec.of(
          key(1, "epoch", Codecs.NON_NEGATIVE_INTEGER, InclusionPromise::epoch),
          key(2, "index", Codecs.NON_NEGATIVE_INTEGER, InclusionPromise::index),
          key(3, "leaf", Codecs.HASH, InclusionPromise::leaf),
          key(4, "hostTimeUs", Codecs.TIME_US, InclusionPromise::hostTimeUs),
          InclusionPromise::new);

  /** Rejects a negative epoch or index, and a time outside the years 1970 to 9999. */
  public InclusionPromise {
    if (epoch < 0 || index < 0 || hostTimeUs < 0 || hostTimeUs > TIME_US_MAX) {
      throw new IllegalArgumentException(
          "the epoch and index of a promise must not be negative, and its time must be in the years"
              + " 1970 to 9999");
    }
  }

  /** Encodes this promise as the payload of a document. */
  public CborMap toPayload() {
    return CODEC.encode(this);
  }

  /** Decodes an untrusted payload. */
  public static Decoded<InclusionPromise> decode(CborMap payload) {
    return CODEC.decode(payload);
  }
}
