package hotline.traffic.pcap;

import hotline.traffic.pcap.Capture.Datagram;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/** Extracts the UDP datagram from a captured packet. Every length is checked before it is used. */
final class PacketParser {
  private static final int LINK_TYPE_ETHERNET = 1;
  private static final int LINK_TYPE_LINUX_ANY = 113;
  private static final int LINK_TYPE_LINUX_ANY_V2 = 276;
  private static final int LINK_TYPE_LOOPBACK = 0;
  private static final int LINK_TYPE_BSD_LOOPBACK = 108;

  /** The supported link types. The numeric ones are raw IP: 12, 101, 228 (IPv4) and 229 (IPv6). */
  private static final Set<Integer> SUPPORTED_LINK_TYPES =
      Set.of(
          LINK_TYPE_ETHERNET,
          LINK_TYPE_LINUX_ANY,
          LINK_TYPE_LINUX_ANY_V2,
          LINK_TYPE_LOOPBACK,
          LINK_TYPE_BSD_LOOPBACK,
          12,
          101,
          228,
          229);

  private static final int IP_PROTOCOL_UDP = 17;
  private static final int UDP_HEADER_BYTES = 8;
  private static final int IPV6_HEADER_BYTES = 40;
  private static final int ETHERTYPE_VLAN = 0x8100;
  private static final int ETHERTYPE_SERVICE_VLAN = 0x88a8;

  private final byte[] bytes;
  private final int endOffset;

  private PacketParser(byte[] bytes, int endOffset) {
    this.bytes = bytes;
    this.endOffset = endOffset;
  }

  /** Returns whether the link type is supported (https://www.tcpdump.org/linktypes.html). */
  static boolean supportsLinkType(int link) {
    return SUPPORTED_LINK_TYPES.contains(link);
  }

  /** Returns the UDP datagram in the given range of bytes, if there is one. */
  static Optional<Datagram> extractUdpDatagram(
      byte[] file, int from, int endOffset, int link, long timeUs) {
    PacketParser packet = new PacketParser(file, endOffset);
    int ip =
        switch (link) {
          case LINK_TYPE_ETHERNET -> packet.ipOffset(from + 12, from + 14);
          case LINK_TYPE_LINUX_ANY -> packet.ipOffset(from + 14, from + 16);
          case LINK_TYPE_LINUX_ANY_V2 -> packet.ipOffset(from, from + 20);
          case LINK_TYPE_LOOPBACK, LINK_TYPE_BSD_LOOPBACK -> from + 4;
          default -> from;
        };
    int udp = ip < 0 || ip >= endOffset ? -1 : packet.udpOffset(ip);
    if (udp < 0 || udp + UDP_HEADER_BYTES > endOffset) {
      return Optional.empty();
    }
    int length = packet.readUint16(udp + 4);
    if (length < UDP_HEADER_BYTES || udp + length > endOffset) {
      return Optional.empty();
    }
    byte[] payload = Arrays.copyOfRange(file, udp + UDP_HEADER_BYTES, udp + length);
    return Optional.of(new Datagram(timeUs, packet.readUint16(udp + 2), payload));
  }

  /** Returns the offset of the IP header after any VLAN tags, or −1 if the packet is not IP. */
  private int ipOffset(int typeAt, int next) {
    int type = typeAt;
    int offset = next;
    while (offset + 4 <= endOffset
        && (readUint16(type) == ETHERTYPE_VLAN || readUint16(type) == ETHERTYPE_SERVICE_VLAN)) {
      type = offset + 2;
      offset += 4;
    }
    return offset < endOffset && (readUint16(type) == 0x0800 || readUint16(type) == 0x86dd)
        ? offset
        : -1;
  }

  private int udpOffset(int from) {
    int version = (bytes[from] & 0xff) >> 4;
    if (version == 6 && from + IPV6_HEADER_BYTES <= endOffset) {
      return bytes[from + 6] == IP_PROTOCOL_UDP ? from + IPV6_HEADER_BYTES : -1;
    }
    int header = 4 * (bytes[from] & 15);
    if (version != 4
        || header < 20
        || from + header > endOffset
        || bytes[from + 9] != IP_PROTOCOL_UDP) {
      return -1;
    }
    boolean fragment = (readUint16(from + 6) & 0x3fff) != 0;
    return fragment ? -1 : from + header;
  }

  private int readUint16(int offset) {
    return (bytes[offset] & 0xff) << 8 | (bytes[offset + 1] & 0xff);
  }
}
