package hotline.node.web.http;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The host names under which the pages are served. A request for any other name is refused.
 *
 * @param scheme {@code http} or {@code https}
 * @param hosts the names as they appear in a URL, with IPv6 addresses in brackets
 * @param primaryHost the name in the address that the node's command line reads
 * @param publicUrl the origin at which users reach the pages, or null if they connect directly
 */
public record HostNames(
    String scheme, Set<String> hosts, String primaryHost, @Nullable URI publicUrl) {
  /**
   * The names of the loopback interface. No other machine can own them, so they cannot be used for
   * DNS rebinding.
   */
  private static final Set<String> LOOPBACK_NAMES = Set.of("127.0.0.1", "localhost", "[::1]");

  public static HostNames of(ServerConfig settings, InetAddress address) {
    URI publicUrl = settings.site().publicUrl();
    String configured = toUrlHost(settings.host());
    ServerConfig.TlsSettings tlsSettings = settings.tlsSettings();
    if (tlsSettings == null) {
      // Use the IP address, because another address of this machine may serve another party's node.
      String ipAddress = address instanceof Inet6Address ? "[::1]" : address.getHostAddress();
      Set<String> hosts = new LinkedHashSet<>(LOOPBACK_NAMES);
      hosts.add(ipAddress);
      hosts.add(configured);
      return new HostNames("http", hosts, ipAddress, publicUrl);
    }
    Set<String> hosts = new LinkedHashSet<>();
    tlsSettings.hosts().forEach(host -> hosts.add(toUrlHost(host)));
    return new HostNames(
        "https", hosts, address.isAnyLocalAddress() ? "127.0.0.1" : configured, publicUrl);
  }

  private static String toUrlHost(String host) {
    return host.indexOf(':') >= 0 && !host.startsWith("[") ? "[" + host + "]" : host;
  }

  public boolean usesHttps() {
    return scheme.equals("https");
  }

  /** Returns whether browsers use HTTPS, either to this node or to its proxy. */
  public boolean browsersUseHttps() {
    return usesHttps() || (publicUrl != null && publicUrl.getScheme().equals("https"));
  }

  /**
   * Returns whether a {@code Host} header names this site and the given port. The public host name
   * is accepted with any port, because some proxies omit the port.
   */
  public boolean matchesHostHeader(String host, int port) {
    return isDirectHost(host, port)
        || (publicUrl != null
            && host.replaceFirst(":[0-9]+$", "").equalsIgnoreCase(publicUrl.getHost()));
  }

  /**
   * Returns whether an {@code Origin} header names this site. The public origin is accepted with
   * any {@code Host} header, because some proxies replace that header with the node's address.
   */
  public boolean matchesOriginHeader(String origin, String host, int port) {
    return (publicUrl != null && origin.equals(publicUrl.toString()))
        || (isDirectHost(host, port) && origin.equals(scheme + "://" + host));
  }

  private boolean isDirectHost(String host, int port) {
    // Clients omit the default port.
    if (port == (usesHttps() ? 443 : 80) && hosts.contains(host)) {
      return true;
    }
    String suffix = ":" + port;
    return host.endsWith(suffix)
        && hosts.contains(host.substring(0, host.length() - suffix.length()));
  }
}
