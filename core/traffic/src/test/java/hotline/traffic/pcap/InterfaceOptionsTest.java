package hotline.traffic.pcap;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.traffic.Samples;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the options of a pcapng interface that determine the time of a packet. */
class InterfaceOptionsTest {
  private static final byte[] SAMPLE_CAPTURE = Samples.readBytes("feeds/tsoffset.pcapng");
  private static final byte[] ETHERNET_FRAME = Arrays.copyOfRange(SAMPLE_CAPTURE, 92, 164);

  private static ByteBuffer newPcapngSection(ByteOrder order) {
    ByteBuffer file = ByteBuffer.allocate(1_000).order(order);
    return file.putInt(0x0a0d0d0a).putInt(28).putInt(0x1a2b3c4d).putInt(1).putLong(-1).putInt(28);
  }

  /** Writes an interface with a time zone and a frame check sequence, which must have no effect. */
  private static void addInterface(ByteBuffer file, int resolution, int offsetLength, long offset) {
    file.putInt(1).putInt(60).putShort((short) 1).putShort((short) 0).putInt(0);
    file.putShort((short) 10).putShort((short) 4).putInt(3_600);
    file.putShort((short) 13).putShort((short) 1).put((byte) 4).put(new byte[3]);
    file.putShort((short) 14).putShort((short) offsetLength).putLong(offset);
    file.putShort((short) 9).putShort((short) 1).put((byte) resolution).put(new byte[3]);
    file.putInt(0).putInt(60);
  }

  private static void addPacket(ByteBuffer file, int number, long stamp) {
    int length = ETHERNET_FRAME.length + 4;
    file.putInt(6).putInt(32 + length).putInt(number);
    file.putInt((int) (stamp >>> 32)).putInt((int) stamp).putInt(length).putInt(length);
    file.put(ETHERNET_FRAME).putInt(-1).putInt(32 + length);
  }

  private static Capture readCapture(ByteBuffer file) {
    byte[] bytes = new byte[file.position()];
    file.get(0, bytes);
    return Capture.read(bytes);
  }

  @ParameterizedTest
  @CsvSource({
    // The columns are the resolution, the offset, the unsigned time stamp, and the expected time in
    // microseconds.
    "6, 1700000000, 86400500000, 1700086400500000",
    "3, -3600, 1700090000500, 1700086400500000",
    "12, 1690000000, 10086400500000000000, 1700086400500000",
    "20, 1700086400, 10000000000000000000, 1700086400100000",
    "160, 0, 9448928053347483648, 2200000000500000",
    "191, 1700086399, 13835058055282163712, 1700086400500000"
  })
  void packetTimeUsesResolutionAndOffsetOfItsInterface(
      int resolution, long offset, String stamp, long expectedUs) {
    for (ByteOrder order : List.of(ByteOrder.BIG_ENDIAN, ByteOrder.LITTLE_ENDIAN)) {
      ByteBuffer file = newPcapngSection(order);
      addInterface(file, 9, 8, 77);
      addInterface(file, resolution, 8, offset);
      addPacket(file, 1, Long.parseUnsignedLong(stamp));
      Capture capture = readCapture(file);
      assertThat(capture.datagrams()).hasSize(1);
      assertThat(capture.datagrams().getFirst().timeUs()).isEqualTo(expectedUs);
      assertThat(capture.datagrams().getFirst().payload()).hasSize(30);
    }
  }

  @Test
  void rejectsPacketsWhoseTimeCannotBeDetermined() {
    ByteBuffer file = newPcapngSection(ByteOrder.LITTLE_ENDIAN);
    file.putInt(1).putInt(12).putInt(12);
    addInterface(file, 6, 5, 1);
    addInterface(file, 6, 8, Long.MIN_VALUE);
    addInterface(file, 6, 8, Long.MAX_VALUE);
    addInterface(file, 6, 8, 5);
    for (int number = 0; number < 5; number++) {
      addPacket(file, number, 0);
    }
    Capture capture = readCapture(file);
    assertThat(capture.datagrams()).extracting(Capture.Datagram::timeUs).containsOnly(5_000_000L);
    assertThat(capture.rejects())
        .isEqualTo(Map.of(Capture.Reject.UNKNOWN_LINK, 2L, Capture.Reject.NO_DATAGRAM, 2L));
  }
}
