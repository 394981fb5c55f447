package hotline.line.disclosure;

import static hotline.record.cbor.Key.key;

import hotline.line.base.Codecs;
import hotline.record.cbor.RecordCodec;
import hotline.record.merkle.Hash;

/** A party's confirmation that it has stored the whole file with this SHA-256 hash. */
public record EvidenceReceipt(Hash digest) {
  public static final RecordCodec<EvidenceReceipt> CODEC =
      RecordCodec.of(key(1, "SHA-256", Codecs.HASH, EvidenceReceipt::digest), EvidenceReceipt::new);
}
