package hotline.voice.stream;

import hotline.api.view.CallViews.EndReason;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * One entry in a party's signed stream, such as an audio packet or a receipt. An item of an unknown
 * type is stored and otherwise ignored, so that later releases can add types.
 *
 * @param timeMs the time since the stream began, according to the sender's clock
 */
@SuppressWarnings("ArrayRecordComponent") // Items are never compared or hashed.
public record StreamItem(int type, int track, long timeMs, byte[] body) {
  public static final int HEADER_BYTES = 8;
  public static final int BODY_BYTES_MAX = 160;

  /** The type of an item that holds one Opus packet of a track. */
  public static final int AUDIO = 1;

  /**
   * The type of an item that confirms reception of the other party's audio by quoting the latest
   * seal of that party's stream.
   */
  public static final int RECEIPT = 2;

  /**
   * The type of an item that records that a person has joined a track or, if the body is empty, has
   * left it.
   */
  public static final int PRESENCE = 3;

  /**
   * The type of an item that reports how many packets of one of the other party's tracks a browser
   * has played and skipped.
   */
  public static final int PLAYED = 4;

  /** The type of a stream's last item, which gives the reason why the call ended. */
  public static final int END = 5;

  /** The type of an item that states whether the party's node is recording the call. */
  public static final int RECORDING = 6;

  public static StreamItem receipt(long timeMs, StreamSeal seal) {
    return new StreamItem(RECEIPT, 0, timeMs, seal.encode());
  }

  /** Returns the item for a person who joins. A name that does not fit is shortened. */
  public static StreamItem joined(int track, long timeMs, String post, String role, String name) {
    String text = post + "\n" + role + "\n" + name;
    while (text.getBytes(StandardCharsets.UTF_8).length > BODY_BYTES_MAX) {
      text = text.substring(0, text.offsetByCodePoints(text.length(), -1));
    }
    return new StreamItem(PRESENCE, track, timeMs, text.getBytes(StandardCharsets.UTF_8));
  }

  public static StreamItem left(int track, long timeMs) {
    return new StreamItem(PRESENCE, track, timeMs, new byte[0]);
  }

  public static StreamItem played(int track, long timeMs, long played, long skipped) {
    byte[] body =
        ByteBuffer.allocate(2 * Integer.BYTES)
            .putInt(Math.clamp(played, 0, Integer.MAX_VALUE))
            .putInt(Math.clamp(skipped, 0, Integer.MAX_VALUE))
            .array();
    return new StreamItem(PLAYED, track, timeMs, body);
  }

  public static StreamItem end(long timeMs, EndReason reason) {
    return new StreamItem(END, 0, timeMs, reason.word().getBytes(StandardCharsets.US_ASCII));
  }

  public static StreamItem recording(long timeMs, boolean on) {
    return new StreamItem(RECORDING, 0, timeMs, new byte[] {(byte) (on ? 1 : 0)});
  }

  /** Returns the length of the encoded item, in bytes. */
  public int size() {
    return HEADER_BYTES + body.length;
  }

  public byte[] encode() {
    return ByteBuffer.allocate(size())
        .putShort((short) body.length)
        .put((byte) type)
        .put((byte) track)
        .putInt((int) timeMs)
        .put(body)
        .array();
  }

  /** Reads the item at the buffer's position. */
  public static StreamItem read(ByteBuffer buffer) throws InvalidStreamException {
    if (buffer.remaining() < HEADER_BYTES) {
      throw new InvalidStreamException("the header of a stream item is truncated");
    }
    int length = Short.toUnsignedInt(buffer.getShort());
    int type = Byte.toUnsignedInt(buffer.get());
    int track = Byte.toUnsignedInt(buffer.get());
    long timeMs = Integer.toUnsignedLong(buffer.getInt());
    if (length > BODY_BYTES_MAX || length > buffer.remaining()) {
      throw new InvalidStreamException("a stream item is too long or truncated");
    }
    byte[] body = new byte[length];
    buffer.get(body);
    return new StreamItem(type, track, timeMs, body);
  }
}
