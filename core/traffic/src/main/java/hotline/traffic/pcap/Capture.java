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
  /** The reason why a packet, or the rest of the file, was skipped. */
  public enum Reject implements Reason {
    /** Not a capture file: nothing was read. */
    NO_CAPTURE,
    /**
     * The link type is not Ethernet, Linux's "any", raw IP or loopback, so its packets are skipped.
     */
    UNKNOWN_LINK,
    /** A packet's length is invalid or extends beyond the file. The rest of the file is skipped. */
    BROKEN_OFF,
    /**
     * The packet is not UDP over IP, is a fragment, is truncated, or is dated outside the years
     * 1970 to 2106.
     */
    NO_DATAGRAM
  }

  /**
   * The payload of one datagram.
   *
   * @param timeUs when it was captured, in µs since 1970 UTC
   * @param port the destination port
   * @param payload its bytes, which are not copied and must not be modified
   */
  @SuppressWarnings("ArrayRecordComponent") // Datagrams are never compared with equals.
  public record Datagram(long timeUs, int port, byte[] payload) {}

  /** Makes unmodifiable copies. */
  public Capture {
    datagrams = List.copyOf(datagrams);
    rejects = Map.copyOf(rejects);
  }

  /** Returns whether the file starts with a pcap or pcapng header. */
  public static boolean isCapture(byte[] file) {
    return CaptureReader.hasCaptureHeader(file);
  }

  /** Parses a capture file. Invalid input is counted and never causes an exception. */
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
