package hotline.voice.stream;

import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the framing of an Opus packet (RFC 6716, section 3) without decoding its audio. A call
 * carries only packets with one mono frame of 20 ms.
 */
public final class OpusPacket {
  public static final int DURATION_MS = 20;

  /**
   * The Opus configuration numbers whose frames last 20 ms: three SILK, two hybrid and four CELT.
   */
  private static final Set<Integer> CONFIGURATIONS_OF_20_MS =
      Set.of(1, 5, 9, 13, 15, 19, 23, 27, 31);

  private static final int STEREO_FLAG = 0x04;
  private static final int FRAME_COUNT_CODE_MASK = 0x03;
  private static final int CODE_FOR_EXPLICIT_FRAME_COUNT = 3;
  private static final int PADDING_FLAG = 0x40;
  private static final int FRAME_COUNT_MASK = 0x3f;

  private OpusPacket() {}

  /** Returns a packet that decodes to 20 ms of silence. */
  public static byte[] silence() {
    return new byte[] {(byte) 0xf8, (byte) 0xff, (byte) 0xfe};
  }

  public static boolean isAllowed(byte[] packet) {
    return withoutPadding(packet).isPresent();
  }

  /**
   * Returns the equivalent packet that consists only of the header byte and the frame, or empty if
   * the packet is not allowed in a call. Encoders pad packets to achieve a constant bit rate.
   */
  public static Optional<byte[]> withoutPadding(byte[] packet) {
    if (packet.length == 0
        || packet.length > StreamItem.BODY_BYTES_MAX
        || !CONFIGURATIONS_OF_20_MS.contains((packet[0] & 0xff) >> 3)
        || (packet[0] & STEREO_FLAG) != 0) {
      return Optional.empty();
    }
    int code = packet[0] & FRAME_COUNT_CODE_MASK;
    if (code == 0) {
      return Optional.of(packet);
    }
    if (code != CODE_FOR_EXPLICIT_FRAME_COUNT
        || packet.length < 2
        || (packet[1] & FRAME_COUNT_MASK) != 1) {
      return Optional.empty();
    }
    // Only one byte of the padding length is read. A longer length field implies at least 255 bytes
    // of padding, which cannot fit into a packet of the allowed size.
    boolean padded = (packet[1] & PADDING_FLAG) != 0;
    int start = padded ? 3 : 2;
    if (packet.length < start) {
      return Optional.empty();
    }
    int end = packet.length - (padded ? packet[2] & 0xff : 0);
    if (end < start) {
      return Optional.empty();
    }
    byte[] plain = Arrays.copyOfRange(packet, start - 1, end);
    plain[0] = (byte) (packet[0] & ~FRAME_COUNT_CODE_MASK);
    return Optional.of(plain);
  }
}
