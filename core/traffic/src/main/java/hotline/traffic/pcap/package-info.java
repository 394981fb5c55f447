/**
 * Extracts UDP payloads and their times from network capture files.
 *
 * <p>It reads classic pcap, in both byte orders and both time resolutions, and pcapng. It supports
 * Ethernet (with VLAN tags), Linux's "any" interface, raw IP and loopback, over IPv4 and IPv6. A
 * packet that is not a complete UDP datagram is counted and skipped; fragments are not reassembled.
 */
@NullMarked
package hotline.traffic.pcap;

import org.jspecify.annotations.NullMarked;
