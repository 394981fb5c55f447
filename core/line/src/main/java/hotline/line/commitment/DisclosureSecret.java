package hotline.line.commitment;

import hotline.record.cbor.CborArray;
import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The secret from which a party derives the salts of its commitments, using HMAC-SHA256 (RFC 2104).
 * With a backup of this secret and of the volumes, the party can disclose a volume years later.
 * {@link #toString} does not reveal the secret.
 */
public final class DisclosureSecret {
  public static final int LENGTH_BYTES = 32;

  private static final String SALT_PURPOSE_LABEL = "hotline/1/salt";
  private static final String PADDING_PURPOSE_LABEL = "hotline/1/padding";

  private final SecretKeySpec key;

  /**
   * Creates a secret from exactly 32 bytes, which the caller must generate randomly and persist.
   */
  public DisclosureSecret(byte[] bytes) {
    if (bytes.length != LENGTH_BYTES) {
      throw new IllegalArgumentException(
          "a disclosure secret must have 32 bytes, not " + bytes.length);
    }
    key = new SecretKeySpec(bytes, "HmacSHA256");
  }

  /**
   * Returns the salt for the volume at index {@code leafIndex}. The salt prevents others from
   * guessing the volume from its hash.
   */
  public Salt deriveSalt(CommitmentSubject subject, int leafIndex) {
    return new Salt(deriveBytes(SALT_PURPOSE_LABEL, subject, leafIndex));
  }

  /**
   * Returns the content of a leaf that pads a commitment's Merkle tree. Other parties cannot
   * distinguish its hash from the hash of a real volume.
   */
  public byte[] derivePadding(CommitmentSubject subject, int leafIndex) {
    return deriveBytes(PADDING_PURPOSE_LABEL, subject, leafIndex);
  }

  private byte[] deriveBytes(String purpose, CommitmentSubject subject, int leafIndex) {
    byte[] input =
        CborArray.builder()
            .add(purpose)
            .add(subject.line().bytes())
            .add(subject.notice().entity().bytes())
            .add(subject.notice().version())
            .add(leafIndex)
            .build()
            .encode();
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(key);
      return mac.doFinal(input);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK cannot compute HMAC-SHA256", e);
    }
  }

  @Override
  public String toString() {
    return "DisclosureSecret[hidden]";
  }
}
