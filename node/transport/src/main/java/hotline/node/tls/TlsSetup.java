package hotline.node.tls;

import hotline.node.keys.NodeIdentity;
import hotline.node.site.SiteConfig;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The settings that determine a node's certificates. */
public interface TlsSetup extends NodeIdentity {
  /** Returns the data folder, which holds the keys and certificates. */
  Path data();

  /** Returns whether the node uses TLS for any port or peer. */
  boolean usesTls();

  /** Returns the addresses on which the node listens for browsers and for other nodes. */
  List<String> listeningHosts();

  /** Returns the further names and addresses that the node's certificate must contain. */
  List<String> furtherHosts();

  /** Returns the origin at which users reach the pages, if the settings give one. */
  Optional<URI> publicUrl();

  SiteConfig site();
}
