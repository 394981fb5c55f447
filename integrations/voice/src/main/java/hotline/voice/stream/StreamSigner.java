package hotline.voice.stream;

import hotline.record.signature.KeyId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Names the node that signs a party's stream, and the key that it uses. */
public record StreamSigner(String party, String node, KeyId key) {
  private static final Pattern NAME_PATTERN = Pattern.compile("[a-z0-9-]{1,32}");

  /**
   * Encodes the party's name and the node's name, each preceded by a length byte, followed by the
   * id of the key.
   */
  public byte[] encode() {
    return ByteBuffer.allocate(2 + party.length() + node.length() + KeyId.BYTES)
        .put((byte) party.length())
        .put(party.getBytes(StandardCharsets.US_ASCII))
        .put((byte) node.length())
        .put(node.getBytes(StandardCharsets.US_ASCII))
        .putLong(key.bits())
        .array();
  }

  /**
   * Reads a signer at the buffer's position.
   *
   * @throws java.nio.BufferUnderflowException if the buffer ends too early
   */
  public static StreamSigner read(ByteBuffer buffer) throws InvalidStreamException {
    return new StreamSigner(readName(buffer), readName(buffer), new KeyId(buffer.getLong()));
  }

  private static String readName(ByteBuffer buffer) throws InvalidStreamException {
    byte[] bytes = new byte[Byte.toUnsignedInt(buffer.get())];
    buffer.get(bytes);
    String name = new String(bytes, StandardCharsets.US_ASCII);
    if (!NAME_PATTERN.matcher(name).matches()) {
      throw new InvalidStreamException("the name of a party or node is malformed");
    }
    return name;
  }
}
