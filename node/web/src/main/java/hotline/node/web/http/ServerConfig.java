package hotline.node.web.http;

import hotline.node.site.SiteConfig;
import hotline.node.tls.TlsPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The address and identity of the web server.
 *
 * @param host the host name or IP address to listen on; without TLS it must be a loopback address
 * @param port the port, or 0 to choose a free one
 * @param tokenFile the file of the API token
 * @param party the party that owns the node
 * @param node the node's name within its party
 * @param bodyTimeout the time within which a request's body must arrive
 * @param tlsSettings the TLS settings of the pages and the API, or {@code null} for plain HTTP
 * @param servesPeerApi whether other parties' nodes also use this port
 * @param site the public URL and the trusted proxies
 */
public record ServerConfig(
    String host,
    int port,
    Path tokenFile,
    String party,
    String node,
    Duration bodyTimeout,
    @Nullable TlsSettings tlsSettings,
    boolean servesPeerApi,
    SiteConfig site) {
  private static final Pattern NAME_PATTERN = Pattern.compile("[a-z][a-z0-9-]{0,30}");

  private static final Duration DEFAULT_BODY_TIMEOUT = Duration.ofSeconds(20);

  /**
   * The TLS settings of the pages and the API.
   *
   * @param hosts the host names and IP addresses in the certificate, which browsers may request
   */
  public record TlsSettings(TlsPort tlsPort, Set<String> hosts) {}

  /** Rejects an invalid port, party name or node name. */
  public ServerConfig {
    if (port < 0 || port > 65_535) {
      throw new IllegalArgumentException("no such port: " + port);
    }
    if (!NAME_PATTERN.matcher(party).matches() || !NAME_PATTERN.matcher(node).matches()) {
      throw new IllegalArgumentException("invalid party or node name: " + party + ", " + node);
    }
  }

  /** Creates a configuration for a port without TLS that also serves other parties' nodes. */
  public ServerConfig(
      String host, int port, Path tokenFile, String party, String node, Duration bodyTimeout) {
    this(host, port, tokenFile, party, node, bodyTimeout, null, true, SiteConfig.DIRECT);
  }

  /** Returns the data folder, which contains the token and the users' accounts. */
  public Path dataFolder() {
    return tokenFile.toAbsolutePath().resolveSibling("");
  }

  /** Creates a configuration without TLS and with the default timeout for request bodies. */
  public ServerConfig(String host, int port, Path tokenFile, String party, String node) {
    this(host, port, tokenFile, party, node, DEFAULT_BODY_TIMEOUT);
  }

  /**
   * Returns a copy with the given TLS settings, which serves other parties' nodes if {@code
   * servesPeers} is true.
   */
  public ServerConfig withTlsAndPeerAccess(@Nullable TlsSettings tls, boolean servesPeers) {
    return new ServerConfig(
        host, port, tokenFile, party, node, bodyTimeout, tls, servesPeers, site);
  }

  /** Returns a copy with the given public URL and trusted proxies. */
  public ServerConfig withSite(SiteConfig newSite) {
    return new ServerConfig(
        host, port, tokenFile, party, node, bodyTimeout, tlsSettings, servesPeerApi, newSite);
  }

  /**
   * Returns the address to bind. Without TLS, it refuses any address that other machines can reach.
   */
  public InetSocketAddress bindAddress() throws IOException {
    try {
      InetAddress address = InetAddress.getByName(host);
      if (tlsSettings == null && !address.isLoopbackAddress()) {
        throw new IOException(
            "refusing to listen on "
                + host
                + ": without TLS only this machine may connect; use 127.0.0.1");
      }
      return new InetSocketAddress(address, port);
    } catch (UnknownHostException e) {
      throw new IOException("cannot listen on " + host + ": no such host", e);
    }
  }
}
