package hotline.voice.stream;

import hotline.record.merkle.Hash;
import hotline.record.signature.Algorithm;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Optional;

/**
 * A party's signature over the first {@code length} bytes of its stream. Each seal covers all the
 * bytes that earlier seals covered, so only the latest seal needs to be stored.
 *
 * @param hash the SHA-256 hash of those bytes
 */
@SuppressWarnings("ArrayRecordComponent") // Seals are compared by length and hash.
public record StreamSeal(long length, Hash hash, byte[] signature) {
  public static final int BYTES = Long.BYTES + Hash.LENGTH + Algorithm.SIGNATURE_BYTES;

  public byte[] encode() {
    return ByteBuffer.allocate(BYTES).putLong(length).put(hash.bytes()).put(signature).array();
  }

  /** Decodes a seal without verifying it, or returns empty if the bytes are malformed. */
  public static Optional<StreamSeal> decode(byte[] bytes) {
    if (bytes.length != BYTES) {
      return Optional.empty();
    }
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    long length = buffer.getLong();
    byte[] hash = new byte[Hash.LENGTH];
    byte[] signature = new byte[Algorithm.SIGNATURE_BYTES];
    buffer.get(hash).get(signature);
    return length < 0
        ? Optional.empty()
        : Optional.of(new StreamSeal(length, Hash.of(hash), signature));
  }

  /** Returns the seal in base64url without padding, as in the message that ends a call. */
  public String toText() {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(encode());
  }

  /** Decodes the result of {@link #toText}, or returns empty if the text is malformed. */
  public static Optional<StreamSeal> fromText(String text) {
    try {
      return decode(Base64.getUrlDecoder().decode(text));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
