package hotline.line.commitment;

import hotline.line.base.NoticeRef;
import hotline.record.cbor.CborArray;
import hotline.record.cbor.Names;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.statement.LineId;
import java.nio.charset.StandardCharsets;

/**
 * The line, party and notice to which a commitment belongs. They are hashed into every leaf, so the
 * proof for a disclosed volume cannot be reused for another notice.
 *
 * @param party the name of the party that declared the notice
 */
public record CommitmentSubject(LineId line, String party, NoticeRef notice) {
  private static final byte[] LEAF_DOMAIN_TAG =
      "hotline/1/volume".getBytes(StandardCharsets.US_ASCII);

  public CommitmentSubject {
    if (!Names.isName(party)) {
      throw new IllegalArgumentException("invalid party name: " + party);
    }
  }

  /** Returns the leaf hash of a volume (spec/format.md §7). */
  public Hash leafHash(int volumeIndex, Salt salt, byte[] volume) {
    byte[] content =
        CborArray.builder()
            .add(line.bytes())
            .add(party)
            .add(notice.entity().bytes())
            .add(notice.version())
            .add(volumeIndex)
            .add(salt.bytes())
            .add(volume)
            .build()
            .encode();
    byte[] tagged = new byte[LEAF_DOMAIN_TAG.length + content.length];
    System.arraycopy(LEAF_DOMAIN_TAG, 0, tagged, 0, LEAF_DOMAIN_TAG.length);
    System.arraycopy(content, 0, tagged, LEAF_DOMAIN_TAG.length, content.length);
    return Merkle.leaf(Merkle.plain(tagged).bytes());
  }
}
