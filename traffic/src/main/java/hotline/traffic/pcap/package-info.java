/**
 * Captured network traffic: the bytes of a capture file enter; UDP payloads with their times leave.
 *
 * <p>Classic pcap, in all four byte orders and resolutions, and pcapng; Ethernet (with VLAN tags),
 * Linux's “any” interface, raw IP or loopback, IPv4 and IPv6. A packet that is no whole UDP
 * datagram is counted and skipped. No reassembly of fragments.
 */
@NullMarked
package hotline.traffic.pcap;

import org.jspecify.annotations.NullMarked;
