package hotline.traffic.pcap;

import hotline.traffic.pcap.Capture.Datagram;
import hotline.traffic.pcap.Capture.Reject;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads a capture file packet by packet, in classic pcap
 * (https://www.tcpdump.org/manpages/pcap-savefile.5.html) or pcapng format
 * (https://ietf-opsawg-wg.github.io/draft-ietf-opsawg-pcap/draft-ietf-opsawg-pcapng.html). Invalid
 * input is reported as a reject and never causes an exception. This class is not thread-safe.
 */
public final class CaptureReader {
  /** The number of bytes needed to recognise a capture file. */
  public static final int FILE_HEADER = 24;

  private static final int PCAP_MICROSECOND_MAGIC = 0xa1b2c3d4;
  private static final int PCAP_NANOSECOND_MAGIC = 0xa1b23c4d;
  private static final int RECORD_HEADER_BYTES = 16;
  private static final int RECORD_MAX_BYTES = 16 << 20;

  // Types of pcapng blocks.
  private static final int SECTION_HEADER_BLOCK = 0x0a0d0d0a;
  private static final int INTERFACE_DESCRIPTION_BLOCK = 1;
  private static final int OBSOLETE_PACKET_BLOCK = 2;
  private static final int SIMPLE_PACKET_BLOCK = 3;
  private static final int ENHANCED_PACKET_BLOCK = 6;

  private static final int BYTE_ORDER_MAGIC = 0x1a2b3c4d;
  private static final int BLOCK_MIN_BYTES = 12;
  private static final int INTERFACE_HEADER_BYTES = 16;
  private static final int PACKET_HEADER_BYTES = 28;
  private static final int TIME_RESOLUTION_OPTION = 9;
  private static final int TIME_OFFSET_OPTION = 14;
  private static final int INTERFACES_MAX = 1_000;

  private static final BigInteger MICROS_PER_SECOND = BigInteger.valueOf(1_000_000);

  /** The year 2106, where the range of the classic format ends. */
  private static final BigInteger TIME_LIMIT_US = MICROS_PER_SECOND.shiftLeft(32);

  private final IntFunction<byte[]> byteSource;
  private final Consumer<Reject> rejectListener;
  private final List<CaptureInterface> interfaces = new ArrayList<>();
  private final boolean isPcapng;

  /** The record or block that is being read, from its first byte. */
  private ByteBuffer currentRecord;

  private boolean ended;

  /** The time of the last packet that had a time. */
  private long lastPacketTimeUs;

  /**
   * The interface on which packets were captured.
   *
   * @param ticksPerSecond the units of its time stamps in one second
   * @param offsetS the seconds to add to each time stamp
   */
  private record CaptureInterface(int linkType, BigInteger ticksPerSecond, long offsetS) {
    /**
     * A placeholder for a malformed interface block. It has no known link type, so its packets are
     * rejected.
     */
    static final CaptureInterface MALFORMED = new CaptureInterface(-1, MICROS_PER_SECOND, 0);

    BigInteger toEpochMicros(BigInteger stamp) {
      return stamp
          .multiply(MICROS_PER_SECOND)
          .divide(ticksPerSecond)
          .add(BigInteger.valueOf(offsetS).multiply(MICROS_PER_SECOND));
    }
  }

  /**
   * Creates a reader and reads the file's header.
   *
   * @param byteSource returns the requested number of bytes, or fewer at the end of the file
   * @param rejectListener receives the reason for everything that is skipped
   */
  public CaptureReader(IntFunction<byte[]> byteSource, Consumer<Reject> rejectListener) {
    this.byteSource = byteSource;
    this.rejectListener = rejectListener;
    currentRecord = ByteBuffer.wrap(byteSource.apply(FILE_HEADER));
    isPcapng =
        hasCaptureHeader(currentRecord.array()) && currentRecord.getInt(0) == SECTION_HEADER_BLOCK;
    if (!hasCaptureHeader(currentRecord.array())) {
      stopReading(Reject.NO_CAPTURE);
    } else if (!isPcapng) {
      currentRecord.order(
          isClassicPcapMagic(currentRecord.getInt(0))
              ? ByteOrder.BIG_ENDIAN
              : ByteOrder.LITTLE_ENDIAN);
      int linkType = currentRecord.getInt(20) & 0xffff;
      long ticksPerSecond =
          currentRecord.getInt(0) == PCAP_NANOSECOND_MAGIC ? 1_000_000_000 : 1_000_000;
      interfaces.add(new CaptureInterface(linkType, BigInteger.valueOf(ticksPerSecond), 0));
      currentRecord.limit(0);
      if (!PacketParser.supportsLinkType(linkType)) {
        stopReading(Reject.UNKNOWN_LINK);
      }
    }
  }

  static boolean hasCaptureHeader(byte[] file) {
    int magic = file.length < FILE_HEADER ? 0 : ByteBuffer.wrap(file).getInt();
    return magic == SECTION_HEADER_BLOCK
        || isClassicPcapMagic(magic)
        || isClassicPcapMagic(Integer.reverseBytes(magic));
  }

  private static boolean isClassicPcapMagic(int magic) {
    return magic == PCAP_MICROSECOND_MAGIC || magic == PCAP_NANOSECOND_MAGIC;
  }

  /** Returns the next datagram, or null at the end. */
  public @Nullable Datagram next() {
    Datagram found = null;
    while (found == null && !ended) {
      found = isPcapng ? readPcapngBlock() : readPcapRecord();
      currentRecord.limit(0);
    }
    return found;
  }

  private void stopReading(Reject reason) {
    rejectListener.accept(reason);
    ended = true;
  }

  /**
   * Reads until the current record has the given length. Returns false at the end of the file, or
   * if the length is invalid.
   */
  private boolean fillRecordTo(long length) {
    if (length < currentRecord.limit() || length > RECORD_MAX_BYTES) {
      stopReading(Reject.BROKEN_OFF);
      return false;
    }
    byte[] more = byteSource.apply((int) length - currentRecord.limit());
    currentRecord =
        ByteBuffer.allocate(currentRecord.limit() + more.length)
            .order(currentRecord.order())
            .put(currentRecord)
            .put(more)
            .flip();
    ended = currentRecord.limit() < length;
    if (ended && currentRecord.limit() > 0) {
      rejectListener.accept(Reject.BROKEN_OFF);
    }
    return !ended;
  }

  private long readUint32(int offset) {
    return Integer.toUnsignedLong(currentRecord.getInt(offset));
  }

  private @Nullable Datagram readPcapRecord() {
    if (!fillRecordTo(RECORD_HEADER_BYTES) || !fillRecordTo(RECORD_HEADER_BYTES + readUint32(8))) {
      return null;
    }
    long stamp = readUint32(0) * interfaces.getFirst().ticksPerSecond().longValue() + readUint32(4);
    return readPacket(0, BigInteger.valueOf(stamp), RECORD_HEADER_BYTES, readUint32(8));
  }

  private @Nullable Datagram readPcapngBlock() {
    if (currentRecord.limit() == 0 && !fillRecordTo(BLOCK_MIN_BYTES)) {
      return null;
    }
    if (currentRecord.getInt(0) == SECTION_HEADER_BLOCK) {
      boolean big = currentRecord.order(ByteOrder.BIG_ENDIAN).getInt(8) == BYTE_ORDER_MAGIC;
      currentRecord.order(big ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
      interfaces.clear();
    }
    if (!fillRecordTo(readUint32(4))) {
      return null;
    }
    int type = currentRecord.getInt(0);
    currentRecord.limit(
        currentRecord.limit() - Integer.BYTES); // Drop the copy of the length that ends each block.
    if (type == INTERFACE_DESCRIPTION_BLOCK) {
      addInterface();
    } else if (type == SIMPLE_PACKET_BLOCK) {
      return readPacket(0, null, BLOCK_MIN_BYTES, currentRecord.limit() - BLOCK_MIN_BYTES);
    } else if (type == ENHANCED_PACKET_BLOCK || type == OBSOLETE_PACKET_BLOCK) {
      if (currentRecord.limit() >= PACKET_HEADER_BYTES) {
        int number =
            type == ENHANCED_PACKET_BLOCK ? currentRecord.getInt(8) : currentRecord.getShort(8);
        BigInteger stamp =
            BigInteger.valueOf(readUint32(12))
                .shiftLeft(32)
                .add(BigInteger.valueOf(readUint32(16)));
        return readPacket(number, stamp, PACKET_HEADER_BYTES, readUint32(20));
      }
      rejectListener.accept(Reject.NO_DATAGRAM);
    }
    return null;
  }

  /** Adds an interface even if its block is malformed, because packets refer to it by position. */
  private void addInterface() {
    if (interfaces.size() < INTERFACES_MAX) {
      interfaces.add(
          currentRecord.limit() < INTERFACE_HEADER_BYTES
              ? CaptureInterface.MALFORMED
              : readInterface());
    }
  }

  /**
   * Reads the two options that affect a packet's time. No other option changes how a datagram is
   * read: time stamps are UTC whatever {@code if_tzone} says, and a frame check sequence ({@code
   * if_fcslen}) lies beyond the length in the UDP header.
   */
  private CaptureInterface readInterface() {
    BigInteger ticksPerSecond = MICROS_PER_SECOND;
    long offsetS = 0;
    int option = INTERFACE_HEADER_BYTES;
    while (option + 4 <= currentRecord.limit() && currentRecord.getShort(option) != 0) {
      int code = currentRecord.getShort(option);
      int length = currentRecord.getShort(option + 2) & 0xffff;
      int value = option + 4;
      if (code == TIME_RESOLUTION_OPTION || code == TIME_OFFSET_OPTION) {
        if (length != (code == TIME_OFFSET_OPTION ? Long.BYTES : 1)
            || value + length > currentRecord.limit()) {
          return CaptureInterface.MALFORMED;
        }
        if (code == TIME_OFFSET_OPTION) {
          offsetS = currentRecord.getLong(value);
        } else {
          ticksPerSecond =
              BigInteger.valueOf(currentRecord.get(value) < 0 ? 2 : 10)
                  .pow(currentRecord.get(value) & 0x7f);
        }
      }
      option = value + Math.ceilDiv(length, 4) * 4;
    }
    return new CaptureInterface(currentRecord.getShort(8) & 0xffff, ticksPerSecond, offsetS);
  }

  /** Reads a packet. One without a time stamp gets the time of the packet before it. */
  private @Nullable Datagram readPacket(
      int number, @Nullable BigInteger stamp, int from, long length) {
    if (number < 0
        || number >= interfaces.size()
        || length < 0
        || length > currentRecord.limit() - from) {
      rejectListener.accept(Reject.NO_DATAGRAM);
      return null;
    }
    CaptureInterface each = interfaces.get(number);
    if (!PacketParser.supportsLinkType(each.linkType)) {
      rejectListener.accept(Reject.UNKNOWN_LINK);
      return null;
    }
    if (stamp != null) {
      BigInteger micros = each.toEpochMicros(stamp);
      if (micros.signum() < 0 || micros.compareTo(TIME_LIMIT_US) >= 0) {
        rejectListener.accept(Reject.NO_DATAGRAM);
        return null;
      }
      lastPacketTimeUs = micros.longValueExact();
    }
    Datagram found =
        PacketParser.extractUdpDatagram(
                currentRecord.array(), from, from + (int) length, each.linkType, lastPacketTimeUs)
            .orElse(null);
    if (found == null) {
      rejectListener.accept(Reject.NO_DATAGRAM);
    }
    return found;
  }
}
