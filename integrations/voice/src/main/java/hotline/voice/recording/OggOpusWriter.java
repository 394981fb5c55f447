package hotline.voice.recording;

import hotline.voice.stream.InvalidStreamException;
import hotline.voice.stream.OpusPacket;
import hotline.voice.stream.StreamItem;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the tracks of a call as one Ogg Opus file (RFC 7845), without decoding them. Each track
 * becomes one channel. Gaps are filled with silence, so the channels are aligned in time.
 */
@SuppressWarnings("ByteBufferBackingArray") // Every buffer comes from ByteBuffer.allocate.
public final class OggOpusWriter {
  private static final int SAMPLE_RATE_HZ = 48_000;
  private static final int SAMPLES_PER_PACKET = SAMPLE_RATE_HZ * OpusPacket.DURATION_MS / 1_000;

  /** The number of samples that a player discards at the start: the usual delay of an encoder. */
  private static final int PRE_SKIP_SAMPLES = 312;

  /**
   * The maximum number of channels for which the file declares a surround layout. With more
   * channels, that layout would assign one person's voice to the subwoofer.
   */
  private static final int SURROUND_CHANNELS_MAX = 5;

  private static final int PACKETS_PER_PAGE = 25;
  private static final int SEGMENT_BYTES_MAX = 255;
  private static final int FIRST_PAGE_FLAG = 2;
  private static final int LAST_PAGE_FLAG = 4;
  private static final int PAGE_HEADER_BYTES = 27;
  private static final int CHECKSUM_OFFSET = 22;
  private static final int CHECKSUM_POLYNOMIAL = 0x04c11db7;
  private static final int[] CHECKSUM_TABLE = buildChecksumTable();

  private final ByteArrayOutputStream file = new ByteArrayOutputStream();
  private int pageNumber;

  private OggOpusWriter() {}

  /**
   * Returns the packets of one track, one for every 20 ms since the stream began, with gaps filled
   * by silence.
   */
  public static List<byte[]> readTrack(byte[] stream, int track) throws InvalidStreamException {
    List<byte[]> packets = new ArrayList<>();
    byte[] silence = OpusPacket.silence();
    ByteBuffer buffer = ByteBuffer.wrap(stream);
    while (buffer.hasRemaining()) {
      StreamItem item = StreamItem.read(buffer);
      if (item.type() == StreamItem.AUDIO && item.track() == track) {
        while (packets.size() < item.timeMs() / OpusPacket.DURATION_MS) {
          packets.add(silence);
        }
        packets.add(OpusPacket.withoutPadding(item.body()).orElse(silence));
      }
    }
    return packets;
  }

  /**
   * Encodes the given channels as an Ogg Opus file.
   *
   * @param channels one to eight results of {@link #readTrack}, of which at least one is not empty
   * @param comments the file's metadata, each of the form {@code NAME=value}
   */
  public static byte[] write(List<List<byte[]>> channels, List<String> comments) {
    OggOpusWriter writer = new OggOpusWriter();
    writer.writePage(FIRST_PAGE_FLAG, 0, List.of(identificationHeader(channels.size())));
    writer.writePage(0, 0, List.of(commentHeader(comments)));
    int count = channels.stream().mapToInt(List::size).max().orElse(0);
    for (int first = 0; first < count; first += PACKETS_PER_PAGE) {
      int end = Math.min(count, first + PACKETS_PER_PAGE);
      List<byte[]> packets = new ArrayList<>();
      for (int i = first; i < end; i++) {
        packets.add(combineChannels(channels, i));
      }
      writer.writePage(end == count ? LAST_PAGE_FLAG : 0, (long) end * SAMPLES_PER_PACKET, packets);
    }
    return writer.file.toByteArray();
  }

  private static byte[] identificationHeader(int channelCount) {
    int mappingFamily = channelCount == 1 ? 0 : channelCount <= SURROUND_CHANNELS_MAX ? 1 : 255;
    ByteBuffer header =
        allocateLittleEndian(mappingFamily == 0 ? 19 : 21 + channelCount)
            .put("OpusHead".getBytes(StandardCharsets.US_ASCII))
            .put((byte) 1)
            .put((byte) channelCount)
            .putShort((short) PRE_SKIP_SAMPLES)
            .putInt(SAMPLE_RATE_HZ)
            .putShort((short) 0)
            .put((byte) mappingFamily);
    if (mappingFamily != 0) {
      // Each channel is encoded as a separate mono stream, so the count of coupled (stereo) streams
      // is zero.
      header.put((byte) channelCount).put((byte) 0);
      for (int channel = 0; channel < channelCount; channel++) {
        header.put((byte) channel);
      }
    }
    return header.array();
  }

  private static byte[] commentHeader(List<String> comments) {
    ByteArrayOutputStream header = new ByteArrayOutputStream();
    header.writeBytes("OpusTags".getBytes(StandardCharsets.US_ASCII));
    header.writeBytes(encodeLengthPrefixed("Hotline"));
    header.writeBytes(allocateLittleEndian(Integer.BYTES).putInt(comments.size()).array());
    comments.forEach(each -> header.writeBytes(encodeLengthPrefixed(each)));
    return header.toByteArray();
  }

  private static byte[] encodeLengthPrefixed(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return allocateLittleEndian(Integer.BYTES + bytes.length)
        .putInt(bytes.length)
        .put(bytes)
        .array();
  }

  /**
   * Joins the channels' packets for one instant. All but the last use the self-delimiting framing
   * of RFC 6716, appendix B, in which the length of the frame follows the header byte.
   */
  private static byte[] combineChannels(List<List<byte[]>> channels, int index) {
    ByteArrayOutputStream combined = new ByteArrayOutputStream();
    for (int i = 0; i < channels.size(); i++) {
      List<byte[]> channel = channels.get(i);
      byte[] packet = index < channel.size() ? channel.get(index) : OpusPacket.silence();
      combined.write(packet[0]);
      if (i < channels.size() - 1) {
        combined.write(packet.length - 1);
      }
      combined.write(packet, 1, packet.length - 1);
    }
    return combined.toByteArray();
  }

  private void writePage(int flags, long samplesAtEnd, List<byte[]> packets) {
    ByteArrayOutputStream segmentLengths = new ByteArrayOutputStream();
    ByteArrayOutputStream data = new ByteArrayOutputStream();
    for (byte[] packet : packets) {
      for (int remaining = packet.length; remaining >= 0; remaining -= SEGMENT_BYTES_MAX) {
        segmentLengths.write(Math.min(remaining, SEGMENT_BYTES_MAX));
      }
      data.writeBytes(packet);
    }
    ByteBuffer page =
        allocateLittleEndian(PAGE_HEADER_BYTES + segmentLengths.size() + data.size())
            .put("OggS".getBytes(StandardCharsets.US_ASCII))
            .put((byte) 0)
            .put((byte) flags)
            .putLong(samplesAtEnd)
            .putInt(1)
            .putInt(pageNumber++)
            .putInt(0)
            .put((byte) segmentLengths.size())
            .put(segmentLengths.toByteArray())
            .put(data.toByteArray());
    int checksum = 0;
    for (byte each : page.array()) {
      checksum = (checksum << 8) ^ CHECKSUM_TABLE[((checksum >>> 24) ^ each) & 0xff];
    }
    file.writeBytes(page.putInt(CHECKSUM_OFFSET, checksum).array());
  }

  /**
   * Builds the lookup table for Ogg's CRC-32. The JDK's {@code CRC32} cannot be used, because it
   * processes bits in the opposite order.
   */
  private static int[] buildChecksumTable() {
    int[] table = new int[256];
    for (int i = 0; i < table.length; i++) {
      int remainder = i << 24;
      for (int bit = 0; bit < Byte.SIZE; bit++) {
        remainder = remainder < 0 ? (remainder << 1) ^ CHECKSUM_POLYNOMIAL : remainder << 1;
      }
      table[i] = remainder;
    }
    return table;
  }

  private static ByteBuffer allocateLittleEndian(int bytes) {
    return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }
}
