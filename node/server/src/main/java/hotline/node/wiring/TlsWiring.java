package hotline.node.wiring;

import hotline.node.base.CloseStack;
import hotline.node.base.Warnings;
import hotline.node.config.NodeConfig;
import hotline.node.tls.NodeTls;
import java.io.IOException;

/** Opens a node's TLS contexts, and starts the renewal of the certificate of its pages. */
final class TlsWiring {
  private TlsWiring() {}

  /** Opens the contexts, and registers the renewal's thread with {@code resources}. */
  static NodeTls open(
      NodeConfig config, Environment environment, Warnings warnings, CloseStack resources)
      throws IOException {
    NodeTls tls = NodeTls.open(config, environment.clock(), environment.random(), warnings);
    tls.pageCertificate()
        .ifPresent(certificate ->
            resources
                .register(
                    environment.threads().newLoop("certificate", certificate::checkForRenewal))
                .start());
    return tls;
  }
}
