package hotline.cli.founding;

import hotline.cli.setup.ServiceCommands;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.site.ListenAddress;
import hotline.node.site.SiteConfig;
import hotline.node.tls.BrowserAuthority;
import hotline.node.tls.PageCertificate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * How officers reach a node's pages.
 *
 * @param url the URL that officers type; if null, that of the node's first address is used
 * @param certificate the organisation's certificate; if null, the node issues its own
 */
record PageAccess(
    Route route, @Nullable String url, SiteConfig.@Nullable CertificateFiles certificate) {
  static final PageAccess LOCAL = new PageAccess(Route.LOCAL, null, null);

  private static final List<String> SETTING_KEYS =
      List.of("tls", "public-url", "trusted-proxies", "certificate", "certificate-key");

  /** The path from a browser to the node. */
  enum Route {
    /** Browsers on the local network connect directly, with HTTPS. */
    NETWORK,
    /** Browsers connect to a reverse proxy on the node's machine. */
    PROXY,
    /** Only a browser on the node's machine can connect. */
    LOCAL;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    static Route parse(String word) {
      return Arrays.stream(values())
          .filter(route -> route.word().equalsIgnoreCase(word))
          .findFirst()
          .orElseThrow(() -> new IllegalArgumentException("Choose network, proxy or local."));
    }

    static Route of(NodeConfig config) {
      if (config.tls().pages()) {
        return NETWORK;
      }
      return config.publicUrl().isPresent() ? PROXY : LOCAL;
    }
  }

  /** Returns the URL at which a host serves the pages directly. */
  static String directUrl(String host, int port) {
    return "https://" + SetupQuestions.formatUrlHost(host) + ":" + port;
  }

  /** Returns the settings without those that concern access from other machines. */
  static NodeConfigFile removeFrom(NodeConfigFile settings) {
    var values = settings.values().deepCopy();
    values.remove(SETTING_KEYS);
    return new NodeConfigFile(values);
  }

  /** Returns the settings with this access in place of any earlier one. The port is retained. */
  NodeConfigFile applyTo(NodeConfigFile settings) {
    int port = ListenAddress.parse("listen", settings.values().path("listen").asString("")).port();
    NodeConfigFile local = removeFrom(settings).withSetting("listen", "127.0.0.1:" + port);
    return switch (route) {
      case LOCAL -> local;
      case PROXY ->
          local.withSetting("public-url", url).withSetting("trusted-proxies", List.of("127.0.0.1"));
      case NETWORK -> {
        String address = settings.values().path("addresses").path(0).asString("");
        if (port == 0 || address.isEmpty()) {
          throw new IllegalArgumentException(
              "Access from the network needs --address NAME, and a port other than 0 in --listen.");
        }
        String own = BrowserAuthority.SERVER_FILE;
        yield local
            .withSetting("listen", "0.0.0.0:" + port)
            .withSetting("tls", true)
            .withSetting("public-url", url == null ? directUrl(address, port) : url)
            .withSetting("certificate", certificate == null ? own : absolute(certificate.chain()))
            .withSetting(
                "certificate-key", certificate == null ? own : absolute(certificate.key()));
      }
    };
  }

  private static String absolute(Path file) {
    return file.toAbsolutePath().normalize().toString();
  }

  /**
   * Works like {@link #applyTo}, and checks that a node could serve the pages with the result.
   *
   * @throws IllegalArgumentException if it could not; the message is suitable for the user
   */
  NodeConfigFile applyAndValidate(NodeConfigFile settings, Path data) {
    NodeConfigFile result = applyTo(settings);
    NodeConfig config = result.toNodeConfig(data);
    String scheme = config.publicUrl().map(each -> each.getScheme()).orElse("");
    if (route != Route.LOCAL && !scheme.equals("https")) {
      throw new IllegalArgumentException("Give a URL such as https://hotline.example.");
    }
    SiteConfig.CertificateFiles files = config.site().certificate();
    if (certificate != null && files != null) {
      ServiceCommands.requireVisibleToService(data, files.chain());
      ServiceCommands.requireVisibleToService(data, files.key());
      try {
        PageCertificate.requireUsableFor(files, config.publicUrl().orElseThrow().getHost());
      } catch (IOException e) {
        throw new IllegalArgumentException(e.getMessage(), e);
      }
    }
    return result;
  }
}
