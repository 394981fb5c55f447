package hotline.node.web;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Under which names the page is: a request that was meant for another is refused.
 *
 * @param scheme {@code http} or {@code https}
 * @param hosts as they stand in an address, IPv6 in brackets
 * @param first the one in links, and in the address that the node's own command line reads
 */
record HostNames(String scheme, Set<String> hosts, String first) {
  /** No other machine can take these names, so a page elsewhere gains nothing by them. */
  private static final Set<String> LOOPBACK = Set.of("127.0.0.1", "localhost", "[::1]");

  static HostNames of(ServerConfig settings, InetAddress address) {
    String typed = inAddress(settings.host());
    ServerConfig.Secured secured = settings.secured();
    if (secured == null) {
      // By number: another address of this machine can be another party's node.
      String number = address instanceof Inet6Address ? "[::1]" : address.getHostAddress();
      Set<String> hosts = new LinkedHashSet<>(LOOPBACK);
      hosts.add(number);
      hosts.add(typed);
      return new HostNames("http", hosts, number);
    }
    Set<String> hosts = new LinkedHashSet<>();
    secured.hosts().forEach(host -> hosts.add(inAddress(host)));
    return new HostNames("https", hosts, address.isAnyLocalAddress() ? "127.0.0.1" : typed);
  }

  private static String inAddress(String host) {
    return host.indexOf(':') >= 0 && !host.startsWith("[") ? "[" + host + "]" : host;
  }

  boolean isSecured() {
    return scheme.equals("https");
  }

  /** Whether a {@code Host} header names this site on this port. */
  boolean isHere(String host, int port) {
    String end = ":" + port;
    return host.endsWith(end) && hosts.contains(host.substring(0, host.length() - end.length()));
  }
}
