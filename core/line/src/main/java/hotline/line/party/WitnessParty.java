package hotline.line.party;

import static hotline.record.cbor.Codec.NAME;
import static hotline.record.cbor.Key.key;

import hotline.line.base.Codecs;
import hotline.line.base.Require;
import hotline.record.cbor.Codec;
import hotline.record.cbor.RecordCodec;
import hotline.record.signature.Algorithm;
import hotline.record.signature.PublicKey;

/**
 * A witness: an outside organisation that stores and cosigns checkpoints without seeing any
 * entries. Its cosignatures do not count towards the number that is needed to confirm an entry.
 *
 * @param cosignerKey the Ed25519 key with which the witness cosigns
 */
public record WitnessParty(String name, String title, PublicKey cosignerKey) {
  public static final Codec<WitnessParty> CODEC =
      RecordCodec.of(
              key(0, "name", NAME, WitnessParty::name),
              key(1, "title", Codecs.TITLE, WitnessParty::title),
              key(2, "cosignerKey", Codecs.PUBLIC_KEY, WitnessParty::cosignerKey),
              WitnessParty::new)
          .inArray();

  public WitnessParty {
    Require.nonBlankTitle(title);
    Require.that(cosignerKey.algorithm() == Algorithm.ED25519, "clause.error.ed25519", name);
  }
}
