package hotline.voice.stream;

import hotline.record.merkle.Hash;
import hotline.record.signature.PublicKey;
import hotline.record.signature.Signer;
import hotline.record.statement.LineId;
import hotline.record.statement.StatementId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Identifies one party's stream in one call. This identity is part of the data that every seal
 * signs, so signed audio cannot be presented as that of another party, call or line.
 */
public record StreamId(LineId line, StatementId call, String party) {
  private static final byte[] SIGNATURE_CONTEXT =
      "hotline/1/voice".getBytes(StandardCharsets.US_ASCII);

  /** Signs the first {@code length} bytes of this stream, given their hash. */
  public StreamSeal seal(Signer signer, long length, Hash hash) {
    return new StreamSeal(length, hash, signer.sign(signedBytes(length, hash)));
  }

  /** Returns whether the seal was made for this stream with the given key. */
  public boolean isValidSeal(StreamSeal seal, PublicKey key) {
    return key.verifies(signedBytes(seal.length(), seal.hash()), seal.signature());
  }

  private byte[] signedBytes(long length, Hash hash) {
    byte[] name = party.getBytes(StandardCharsets.US_ASCII);
    return ByteBuffer.allocate(
            SIGNATURE_CONTEXT.length + 3 * Hash.LENGTH + 1 + name.length + Long.BYTES)
        .put(SIGNATURE_CONTEXT)
        .put(line.bytes())
        .put(call.bytes())
        .put((byte) name.length)
        .put(name)
        .putLong(length)
        .put(hash.bytes())
        .array();
  }
}
