package hotline.traffic.pcap;

import hotline.traffic.report.Reason;
import hotline.traffic.report.Rejects;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The UDP datagrams of a capture file that is in memory. {@link CaptureReader} reads a file of any
 * size.
 *
 * @param datagrams in the order of the file
 * @param rejects the skipped packets, by reason
 */
public record Capture(List<Datagram> datagrams, Map<Reject, Long> rejects) {
  /** Why a packet, or the rest of the file, was passed over. */
  public enum Reject implements Reason {
    /** Not a capture file: nothing was read. */
    NO_CAPTURE,
    /** A link that is not Ethernet, Linux's “any”, raw IP or loopback: its packets are not read. */
    UNKNOWN_LINK,
    /** A packet's length is beyond the file or absurd: the rest was not read. */
    BROKEN_OFF,
    /** Not UDP over IP, a fragment, cut short, or dated outside the years 1970 to 2106. */
    NO_DATAGRAM
  }

  /**
   * The payload of one datagram.
   *
   * @param timeUs when it was captured, µs since 1970 UTC
   * @param port where it was sent to
   * @param payload its bytes; not copied, not to be changed
   */
  @SuppressWarnings("ArrayRecordComponent") // handed to a decoder, never compared
  public record Datagram(long timeUs, int port, byte[] payload) {}

  /** Keeps unmodifiable copies. */
  public Capture {
    datagrams = List.copyOf(datagrams);
    rejects = Map.copyOf(rejects);
  }

  /** Whether the file begins as a capture file does. */
  public static boolean isCapture(byte[] file) {
    return CaptureReader.begins(file);
  }

  /** Reads a capture. Total: whatever the bytes, datagrams come back and the rest is counted. */
  public static Capture read(byte[] file) {
    ByteBuffer in = ByteBuffer.wrap(file);
    Rejects<Reject> rejects = new Rejects<>(Reject.class);
    CaptureReader reader =
        new CaptureReader(
            count -> {
              byte[] next = new byte[Math.min(count, in.remaining())];
              in.get(next);
              return next;
            },
            rejects::add);
    List<Datagram> datagrams = new ArrayList<>();
    for (Datagram each = reader.next(); each != null; each = reader.next()) {
      datagrams.add(each);
    }
    return new Capture(datagrams, rejects.counts());
  }
}
