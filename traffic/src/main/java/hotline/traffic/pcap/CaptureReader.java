package hotline.traffic.pcap;

import hotline.traffic.pcap.Capture.Datagram;
import hotline.traffic.pcap.Capture.Reject;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads a capture packet by packet: classic pcap
 * (https://www.tcpdump.org/manpages/pcap-savefile.5.html) or pcapng
 * (https://ietf-opsawg-wg.github.io/draft-ietf-opsawg-pcap/draft-ietf-opsawg-pcapng.html). Total;
 * not thread-safe.
 */
public final class CaptureReader {
  /** This many bytes tell whether a file is a capture. */
  public static final int FILE_HEADER = 24;

  private static final int MICROSECONDS = 0xa1b2c3d4;
  private static final int NANOSECONDS = 0xa1b23c4d;
  private static final int RECORD_HEADER = 16;
  private static final int LENGTH_MAX = 16 << 20;

  // Types of pcapng blocks.
  private static final int SECTION = 0x0a0d0d0a;
  private static final int INTERFACE = 1;
  private static final int OLD_PACKET = 2;
  private static final int SIMPLE_PACKET = 3;
  private static final int PACKET = 6;

  private static final int BYTE_ORDER = 0x1a2b3c4d;
  private static final int BLOCK_MIN = 12;
  private static final int INTERFACE_HEADER = 16;
  private static final int PACKET_HEADER = 28;
  private static final int RESOLUTION_OPTION = 9;
  private static final int INTERFACES_MAX = 1_000;

  private final IntFunction<byte[]> source;
  private final Consumer<Reject> rejects;
  private final List<Interface> interfaces = new ArrayList<>();
  private final boolean blocks;

  /** The record or block that is being read, from its first byte. */
  private ByteBuffer in;

  private boolean ended;

  /** The time of the last packet that had a time. */
  private long timeUs;

  /** Where packets were captured: its kind of link, and units of its time stamps in a second. */
  private record Interface(int link, long perSecond) {}

  /**
   * Reads the file's header.
   *
   * @param source gives the next so many bytes; fewer only at the end
   * @param rejects is told of everything that is passed over
   */
  public CaptureReader(IntFunction<byte[]> source, Consumer<Reject> rejects) {
    this.source = source;
    this.rejects = rejects;
    in = ByteBuffer.wrap(source.apply(FILE_HEADER));
    blocks = begins(in.array()) && in.getInt(0) == SECTION;
    if (!begins(in.array())) {
      end(Reject.NO_CAPTURE);
    } else if (!blocks) {
      in.order(isClassic(in.getInt(0)) ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
      int link = in.getInt(20) & 0xffff;
      interfaces.add(new Interface(link, in.getInt(0) == NANOSECONDS ? 1_000_000_000 : 1_000_000));
      in.limit(0);
      if (!Packet.knows(link)) {
        end(Reject.UNKNOWN_LINK);
      }
    }
  }

  static boolean begins(byte[] file) {
    int magic = file.length < FILE_HEADER ? 0 : ByteBuffer.wrap(file).getInt();
    return magic == SECTION || isClassic(magic) || isClassic(Integer.reverseBytes(magic));
  }

  private static boolean isClassic(int magic) {
    return magic == MICROSECONDS || magic == NANOSECONDS;
  }

  /** The next datagram; null at the end. */
  public @Nullable Datagram next() {
    Datagram found = null;
    while (found == null && !ended) {
      found = blocks ? block() : record();
      in.limit(0);
    }
    return found;
  }

  private void end(Reject reason) {
    rejects.accept(reason);
    ended = true;
  }

  /** Reads on until the record has this length; false at the end of the file. */
  private boolean fill(long length) {
    if (length < in.limit() || length > LENGTH_MAX) {
      end(Reject.BROKEN_OFF);
      return false;
    }
    byte[] more = source.apply((int) length - in.limit());
    in = ByteBuffer.allocate(in.limit() + more.length).order(in.order()).put(in).put(more).flip();
    ended = in.limit() < length;
    if (ended && in.limit() > 0) {
      rejects.accept(Reject.BROKEN_OFF);
    }
    return !ended;
  }

  private long unsigned(int at) {
    return Integer.toUnsignedLong(in.getInt(at));
  }

  private @Nullable Datagram record() {
    if (!fill(RECORD_HEADER) || !fill(RECORD_HEADER + unsigned(8))) {
      return null;
    }
    long stamp = unsigned(0) * interfaces.getFirst().perSecond() + unsigned(4);
    return packet(0, stamp, RECORD_HEADER, unsigned(8));
  }

  private @Nullable Datagram block() {
    if (in.limit() == 0 && !fill(BLOCK_MIN)) {
      return null;
    }
    if (in.getInt(0) == SECTION) {
      boolean big = in.order(ByteOrder.BIG_ENDIAN).getInt(8) == BYTE_ORDER;
      in.order(big ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
      interfaces.clear();
    }
    if (!fill(unsigned(4))) {
      return null;
    }
    int type = in.getInt(0);
    in.limit(in.limit() - Integer.BYTES); // a block ends with its length again
    if (type == INTERFACE) {
      addInterface();
    } else if (type == SIMPLE_PACKET) {
      return packet(0, -1, BLOCK_MIN, in.limit() - BLOCK_MIN);
    } else if (type == PACKET || type == OLD_PACKET) {
      if (in.limit() >= PACKET_HEADER) {
        int number = type == PACKET ? in.getInt(8) : in.getShort(8);
        return packet(number, unsigned(12) << 32 | unsigned(16), PACKET_HEADER, unsigned(20));
      }
      rejects.accept(Reject.NO_DATAGRAM);
    }
    return null;
  }

  private void addInterface() {
    long perSecond = 1_000_000;
    int option = INTERFACE_HEADER;
    while (option + 4 < in.limit() && in.getShort(option) != 0) {
      if (in.getShort(option) == RESOLUTION_OPTION) {
        int power = in.get(option + 4) & 0x7f;
        boolean binary = in.get(option + 4) < 0;
        perSecond =
            binary ? 1L << Math.min(power, 62) : Math.round(Math.pow(10, Math.min(power, 18)));
      }
      option += 4 + Math.ceilDiv(in.getShort(option + 2) & 0xffff, 4) * 4;
    }
    if (in.limit() >= INTERFACE_HEADER && interfaces.size() < INTERFACES_MAX) {
      interfaces.add(new Interface(in.getShort(8) & 0xffff, perSecond));
    }
  }

  /** A packet of the interface with this number; a negative stamp is no time. */
  private @Nullable Datagram packet(int number, long stamp, int from, long length) {
    if (number < 0 || number >= interfaces.size() || length < 0 || length > in.limit() - from) {
      rejects.accept(Reject.NO_DATAGRAM);
      return null;
    }
    Interface each = interfaces.get(number);
    if (!Packet.knows(each.link)) {
      rejects.accept(Reject.UNKNOWN_LINK);
      return null;
    }
    if (stamp >= 0) {
      // No later than the classic format can say.
      long seconds = Math.min(stamp / each.perSecond, 0xffff_ffffL);
      timeUs = seconds * 1_000_000 + (long) (stamp % each.perSecond * 1e6 / each.perSecond);
    }
    Datagram found =
        Packet.udp(in.array(), from, from + (int) length, each.link, timeUs).orElse(null);
    if (found == null) {
      rejects.accept(Reject.NO_DATAGRAM);
    }
    return found;
  }
}
