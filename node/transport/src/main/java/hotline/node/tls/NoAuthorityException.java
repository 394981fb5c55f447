package hotline.node.tls;

import javax.net.ssl.SSLException;

/**
 * Thrown when a party cannot be called over TLS, because its party file is missing or contains no
 * certificate authority.
 */
final class NoAuthorityException extends SSLException {
  private static final long serialVersionUID = 1;

  NoAuthorityException(String party) {
    super(
        "No TLS authority of "
            + party
            + " is known here: import its latest party file (hotline party add).");
  }
}
