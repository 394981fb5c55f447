package hotline.cli.founding;

import hotline.cli.founding.PageAccess.Route;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.site.SiteConfig;
import hotline.node.tls.BrowserAuthority;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Asks how officers will reach the pages, and validates each answer immediately. */
final class PageQuestions {
  private static final String NO_CERTIFICATE = "none";

  private final Dialog dialog;
  private final Path data;
  private final NodeConfigFile settings;

  /** The present settings, which provide the default answers. */
  private final NodeConfig config;

  PageQuestions(Dialog dialog, Path data, NodeConfigFile settings) {
    this.dialog = dialog;
    this.data = data;
    this.settings = settings;
    this.config = settings.toNodeConfig(data);
  }

  /**
   * Returns the settings with the access that the user has chosen.
   *
   * @param isRepeated whether the settings contain the answers of an earlier run
   */
  NodeConfigFile ask(boolean isRepeated) throws IOException {
    dialog.output().printLine("Officers can reach the pages in three ways:");
    dialog.output().printLine("  network  from other computers, with HTTPS");
    dialog.output().printLine("  proxy    through a reverse proxy on this machine");
    dialog.output().printLine("  local    on this machine only");
    Route usual =
        isRepeated || NodeConfig.isLoopback(firstAddress()) ? Route.of(config) : Route.NETWORK;
    Route route = dialog.ask("How will officers reach the pages?", usual.word(), Route::parse);
    return switch (route) {
      case LOCAL -> PageAccess.LOCAL.applyTo(settings);
      case PROXY ->
          dialog.ask(
              "URL of the proxy, such as https://hotline.example:",
              config.publicUrl().filter(_ -> usual == Route.PROXY).map(URI::toString).orElse(""),
              url -> new PageAccess(route, url, null).applyAndValidate(settings, data));
      case NETWORK -> askForDirectAccess();
    };
  }

  private String firstAddress() {
    return config.tls().addresses().stream().findFirst().orElse("");
  }

  private NodeConfigFile askForDirectAccess() throws IOException {
    String url =
        dialog.ask(
            "Name or IP address at which officers reach this machine:",
            config.publicUrl().map(URI::getHost).orElse(firstAddress()),
            this::parseHost);
    Optional<SiteConfig.CertificateFiles> earlier =
        Optional.ofNullable(config.site().certificate())
            .filter(_ -> BrowserAuthority.of(config).isEmpty());
    dialog
        .output()
        .printLine(
            "Your organisation's certificate is recommended. Without one, each browser must import"
                + " an authority that is valid for this name only.");
    // An unusable pair of files repeats the first question, because either file may be at fault.
    return dialog.ask(
        "PEM file with the certificate:",
        earlier.map(files -> files.chain().toString()).orElse(NO_CERTIFICATE),
        chain -> {
          SiteConfig.CertificateFiles files =
              chain.equals(NO_CERTIFICATE)
                  ? null
                  : new SiteConfig.CertificateFiles(
                      readableFile(chain),
                      dialog.ask(
                          "PEM file with its private key:",
                          earlier.map(each -> each.key().toString()).orElse(""),
                          Path::of));
          return new PageAccess(Route.NETWORK, url, files).applyAndValidate(settings, data);
        });
  }

  /** Returns the URL of the pages at the given host. */
  private String parseHost(String host) {
    String url = PageAccess.directUrl(host, config.port());
    try {
      var _ = new PageAccess(Route.NETWORK, url, null).applyAndValidate(settings, data);
      return url;
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "Give only a name or an address, such as hotline.example.", e);
    }
  }

  private static Path readableFile(String name) {
    Path file = Path.of(name);
    if (!Files.isReadable(file)) {
      throw new IllegalArgumentException(
          "Cannot read " + name + ". Give a file that the node's user can read, or none.");
    }
    return file;
  }
}
