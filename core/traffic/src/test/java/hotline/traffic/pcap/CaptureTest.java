package hotline.traffic.pcap;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.Chance;
import hotline.traffic.Samples;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests intact and damaged capture files in all formats and byte orders. */
class CaptureTest {
  private static final byte[] VALID_CAPTURE = Samples.readBytes("swiss_10min_cat062.pcap");

  @Test
  void bothByteOrdersYieldSameDatagrams() {
    Capture little = Capture.read(VALID_CAPTURE);
    assertThat(little.datagrams().getFirst().timeUs()).isEqualTo(1_533_133_800_000_000L);
    assertThat(little.datagrams().getFirst().port()).isEqualTo(8_600);
    Capture big = Capture.read(convertToBigEndian());
    assertThat(big.rejects()).isEmpty();
    assertThat(big.datagrams()).hasSameSizeAs(little.datagrams());
    assertThat(big.datagrams().getLast().timeUs()).isEqualTo(little.datagrams().getLast().timeUs());
    assertThat(big.datagrams().getLast().payload())
        .isEqualTo(little.datagrams().getLast().payload());
  }

  /**
   * Converts the same packets to pcapng, with Ethernet and with the link types of "tcpdump -i any".
   */
  @Test
  void pcapngAndOtherLinkTypesYieldSameDatagrams() {
    List<Capture.Datagram> plain = Capture.read(VALID_CAPTURE).datagrams();
    for (ByteOrder order : List.of(ByteOrder.LITTLE_ENDIAN, ByteOrder.BIG_ENDIAN)) {
      for (int link : new int[] {1, 113, 276}) {
        Capture capture = Capture.read(convertToPcapng(order, link));
        assertThat(capture.rejects()).isEmpty();
        assertThat(capture.datagrams()).hasSameSizeAs(plain);
        for (int i = 0; i < plain.size(); i++) {
          assertThat(capture.datagrams().get(i).timeUs()).isEqualTo(plain.get(i).timeUs());
          assertThat(capture.datagrams().get(i).payload()).isEqualTo(plain.get(i).payload());
        }
      }
    }
    byte[] good = convertToPcapng(ByteOrder.BIG_ENDIAN, 1);
    Chance.seeds()
        .forEach(seed -> {
          Chance chance = Chance.of(seed);
          byte[] bytes = Arrays.copyOf(good, (int) chance.between(12, good.length));
          for (long i = chance.between(0, 40); i > 0; i--) {
            bytes[(int) chance.between(4, Math.min(bytes.length - 1, 400))] =
                (byte) chance.between(0, 255);
          }
          assertThat(Capture.read(bytes).datagrams().size()).isLessThanOrEqualTo(91);
        });
  }

  /**
   * Returns the sample as pcapng with nanosecond times, with its Ethernet headers converted to the
   * given link type.
   */
  private static byte[] convertToPcapng(ByteOrder order, int link) {
    ByteBuffer from = ByteBuffer.wrap(VALID_CAPTURE).order(ByteOrder.LITTLE_ENDIAN);
    ByteBuffer into = ByteBuffer.allocate(2 * VALID_CAPTURE.length).order(order);
    into.putInt(0x0a0d0d0a).putInt(28).putInt(0x1a2b3c4d).putInt(1).putLong(-1).putInt(28);
    into.putInt(1).putInt(32).putShort((short) link).putShort((short) 0).putInt(0);
    into.putShort((short) 9).putShort((short) 1).put((byte) 9).put(new byte[7]).putInt(32);
    int head = link == 1 ? 14 : link == 113 ? 16 : 20;
    for (int at = 24; at < VALID_CAPTURE.length; at += 16 + from.getInt(at + 8)) {
      int size = from.getInt(at + 8) - 14 + head;
      int padded = Math.ceilDiv(size, 4) * 4;
      long nanos = from.getInt(at) * 1_000_000_000L + from.getInt(at + 4) * 1_000L;
      into.putInt(6).putInt(32 + padded).putInt(0);
      into.putInt((int) (nanos >> 32)).putInt((int) nanos).putInt(size).putInt(size);
      int packet = into.position();
      into.put(packet + (link == 1 ? 12 : link == 113 ? 14 : 0), new byte[] {8, 0});
      into.put(packet + head, VALID_CAPTURE, at + 30, size - head).position(packet + padded);
      into.putInt(32 + padded);
    }
    return Arrays.copyOf(into.array(), into.position());
  }

  private static byte[] convertToBigEndian() {
    byte[] bigEndian = VALID_CAPTURE.clone();
    ByteBuffer from = ByteBuffer.wrap(VALID_CAPTURE).order(ByteOrder.LITTLE_ENDIAN);
    ByteBuffer into = ByteBuffer.wrap(bigEndian).order(ByteOrder.BIG_ENDIAN);
    into.putInt(0, from.getInt(0)).putInt(20, from.getInt(20));
    for (int at = 24; at < VALID_CAPTURE.length; at += 16 + from.getInt(at + 8)) {
      for (int word = 0; word < 16; word += 4) {
        into.putInt(at + word, from.getInt(at + word));
      }
    }
    return bigEndian;
  }

  @Test
  void truncatedAndUnsupportedInputIsCounted() {
    Capture cut = Capture.read(Arrays.copyOf(VALID_CAPTURE, VALID_CAPTURE.length - 1));
    assertThat(cut.datagrams()).hasSize(90);
    assertThat(cut.rejects()).isEqualTo(Map.of(Capture.Reject.BROKEN_OFF, 1L));
    assertThat(Capture.read(new byte[100]).rejects())
        .isEqualTo(Map.of(Capture.Reject.NO_CAPTURE, 1L));
    assertThat(Capture.isCapture(VALID_CAPTURE)).isTrue();
    assertThat(Capture.isCapture(new byte[3])).isFalse();
    byte[] link = VALID_CAPTURE.clone();
    link[20] = 99;
    assertThat(Capture.read(link).rejects()).isEqualTo(Map.of(Capture.Reject.UNKNOWN_LINK, 1L));
    byte[] tcp = VALID_CAPTURE.clone();
    tcp[24 + 16 + 14 + 9] = 6;
    assertThat(Capture.read(tcp).rejects()).isEqualTo(Map.of(Capture.Reject.NO_DATAGRAM, 1L));
  }

  @Test
  void readerNeverThrowsOnCorruptedInput() {
    Chance.seeds()
        .forEach(seed -> {
          Chance chance = Chance.of(seed);
          byte[] bytes =
              Arrays.copyOf(VALID_CAPTURE, (int) chance.between(0, VALID_CAPTURE.length));
          for (long i = chance.between(0, 300); i > 0 && bytes.length > 24; i--) {
            bytes[(int) chance.between(20, bytes.length - 1)] = (byte) chance.between(0, 255);
          }
          assertThat(Capture.read(bytes).datagrams().size()).isLessThanOrEqualTo(bytes.length / 24);
        });
  }
}
