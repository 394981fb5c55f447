package hotline.node.site;

import static hotline.node.base.SettingChecks.require;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The settings for serving the console in an organisation's network: its public URL, reverse
 * proxies and TLS certificate.
 *
 * @param publicUrl the origin at which users reach the pages, or null if they connect directly. It
 *     is written as browsers write it: in lower case, and without a default port or a final slash
 * @param trustedProxies the proxies that may report a client's address
 * @param certificate the organisation's certificate for the pages, or null if there is none
 */
public record SiteConfig(
    @Nullable URI publicUrl,
    TrustedProxies trustedProxies,
    @Nullable CertificateFiles certificate) {
  /** The settings of a node that users reach directly, and that presents its own certificate. */
  public static final SiteConfig DIRECT = new SiteConfig(null, TrustedProxies.NONE, null);

  private static final Set<String> LOOPBACK_HOSTS = Set.of("localhost", "127.0.0.1", "[::1]");

  /** The PEM files of a certificate with its chain, and of its private key. */
  public record CertificateFiles(Path chain, Path key) {}

  /** Returns whether the settings name a reverse proxy. */
  public boolean hasProxies() {
    return !trustedProxies.equals(TrustedProxies.NONE);
  }

  /**
   * Resolves the paths of the certificate and its key against the data folder. Returns null if
   * neither is set.
   */
  public static @Nullable CertificateFiles certificateFiles(
      Path dataFolder, @Nullable String chain, @Nullable String key) {
    require(
        chain == null || key != null,
        "certificate: also set certificate-key to the file of its private key");
    require(
        key == null || chain != null,
        "certificate-key: also set certificate to the file of the certificate and its chain");
    return chain == null || key == null
        ? null
        : new CertificateFiles(dataFolder.resolve(chain), dataFolder.resolve(key));
  }

  /** Parses the setting {@code public-url}. */
  public static URI parsePublicUrl(String text) {
    String malformed =
        "public-url: “" + text + "” is not valid; give a URL such as https://hotline.example";
    URI url;
    try {
      url = new URI(text.toLowerCase(Locale.ROOT));
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException(malformed, e);
    }
    boolean isHttps = "https".equals(url.getScheme());
    require(
        (isHttps || "http".equals(url.getScheme()))
            && url.getHost() != null
            && url.getPort() != 0
            && url.getPort() <= 65_535
            && url.getUserInfo() == null
            && url.getQuery() == null
            && url.getFragment() == null,
        malformed);
    require(
        url.getPath().isEmpty() || url.getPath().equals("/"),
        "public-url: the pages cannot be served below a path; give the node a host name or a port"
            + " of its own");
    require(
        isHttps || LOOPBACK_HOSTS.contains(url.getHost()),
        "public-url: use https://, because passwords and sessions would otherwise be sent"
            + " unencrypted");
    boolean hasDefaultPort = url.getPort() < 0 || url.getPort() == (isHttps ? 443 : 80);
    return URI.create(
        url.getScheme() + "://" + url.getHost() + (hasDefaultPort ? "" : ":" + url.getPort()));
  }
}
