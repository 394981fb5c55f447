package hotline.connectors.paging;

import hotline.connectors.spi.Secret;
import hotline.connectors.spi.SettingsTable;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The settings that are common to all HTTP receivers: webhook, ntfy and Alertmanager.
 *
 * @param url the URL, which is a secret because many services put a key into its path
 * @param authorization the value of the {@code Authorization} header, or null
 */
record HttpReceiver(Secret url, ReceiverEndpoint endpoint, @Nullable Secret authorization) {
  /** Parses the HTTP settings. {@code example} is a sample URL for use in error messages. */
  static HttpReceiver parse(SettingsTable table, String example) {
    String remedy = "give a URL like \"" + example + "\"";
    Secret url = table.secret("url").orElseThrow(() -> SettingsTable.invalid("url", remedy));
    URI uri;
    try {
      uri = new URI(url.value());
    } catch (URISyntaxException _) {
      throw SettingsTable.invalid("url", remedy);
    }
    boolean tls = "https".equals(uri.getScheme());
    int port = uri.getPort() >= 0 ? uri.getPort() : tls ? 443 : 80;
    if (!(tls || "http".equals(uri.getScheme()))
        || uri.getHost() == null
        || uri.getFragment() != null
        || port < 1
        || port > 65_535) {
      throw SettingsTable.invalid("url", remedy);
    }
    if (uri.getUserInfo() != null) {
      throw SettingsTable.invalid("url", "move the credentials to username and password");
    }
    ReceiverEndpoint endpoint = ReceiverEndpoint.of(uri.getHost(), port, table);
    if (!tls && !endpoint.isLoopback()) {
      throw SettingsTable.invalid(
          "url", "without TLS only this machine may be called; give an https:// address");
    }
    if (!tls) {
      endpoint.requireNoProxy();
    }
    return new HttpReceiver(url, endpoint, parseAuthorization(table));
  }

  private static @Nullable Secret parseAuthorization(SettingsTable table) {
    Optional<Secret> token = table.secret("token");
    Optional<Login> login = Login.parse(table);
    if (token.isPresent() && login.isPresent()) {
      throw SettingsTable.invalid("token", "set either a token, or a username and a password");
    }
    if (token.isPresent() && !token.get().value().matches("[!-~]{1,4096}")) {
      throw SettingsTable.invalid("token", "give one line of ASCII characters without spaces");
    }
    return token
        .map(each -> "Bearer " + each.value())
        .or(() -> login.map(Login::basicAuthorization))
        .map(Secret::new)
        .orElse(null);
  }

  URI uri() {
    return URI.create(url.value());
  }

  /** A user name with its password. */
  record Login(String username, Secret password) {
    static Optional<Login> parse(SettingsTable table) {
      return parse(table, "");
    }

    /** Parses the settings {@code username} and {@code password}, with a prefix before each. */
    static Optional<Login> parse(SettingsTable table, String prefix) {
      Optional<String> username = table.string(prefix + "username");
      Optional<Secret> password = table.secret(prefix + "password");
      if (username.isPresent() != password.isPresent()) {
        throw SettingsTable.invalid(
            prefix + (username.isPresent() ? "password" : "username"),
            "set both username and password, or neither");
      }
      return username.map(each -> new Login(each, password.orElseThrow()));
    }

    String basicAuthorization() {
      byte[] both = (username + ":" + password.value()).getBytes(StandardCharsets.UTF_8);
      return "Basic " + Base64.getEncoder().encodeToString(both);
    }
  }
}
