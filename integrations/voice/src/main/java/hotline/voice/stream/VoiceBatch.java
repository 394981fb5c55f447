package hotline.voice.stream;

import hotline.record.signature.Algorithm;
import hotline.record.statement.StatementId;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The body of {@code POST /peer/v1/voice}: consecutive items of a party's stream, with a signature.
 *
 * @param offset the position of the first item in the stream, in bytes
 * @param signature the signature of the seal that covers the stream up to the end of these items
 */
@SuppressWarnings("ArrayRecordComponent") // Batches are never compared or hashed.
public record VoiceBatch(
    StatementId call, StreamSigner signer, long offset, byte[] signature, byte[] items) {
  /** The maximum size of the items of one batch, in bytes. */
  public static final int ITEM_BYTES_MAX = 16_384;

  /** The maximum size of an encoded batch, in bytes. */
  public static final int ENCODED_BYTES_MAX = ITEM_BYTES_MAX + 256;

  public byte[] encode() {
    byte[] name = signer.encode();
    return ByteBuffer.allocate(
            StatementId.BYTES + name.length + Integer.BYTES + signature.length + items.length)
        .put(call.bytes())
        .put(name)
        .putInt((int) offset)
        .put(signature)
        .put(items)
        .array();
  }

  /** Decodes untrusted bytes without verifying them, or returns empty if they are malformed. */
  public static Optional<VoiceBatch> decode(byte[] bytes) {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    try {
      byte[] call = new byte[StatementId.BYTES];
      buffer.get(call);
      StreamSigner signer = StreamSigner.read(buffer);
      long offset = Integer.toUnsignedLong(buffer.getInt());
      byte[] signature = new byte[Algorithm.SIGNATURE_BYTES];
      buffer.get(signature);
      byte[] items = new byte[buffer.remaining()];
      buffer.get(items);
      return items.length > ITEM_BYTES_MAX
          ? Optional.empty()
          : Optional.of(new VoiceBatch(StatementId.of(call), signer, offset, signature, items));
    } catch (BufferUnderflowException | InvalidStreamException e) {
      return Optional.empty();
    }
  }
}
