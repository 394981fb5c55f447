package hotline.node.tls;

import java.net.Socket;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * A trust manager that identifies a peer only by the party and node names in its certificate. Host
 * names are ignored, because a party's certificate authority vouches for its nodes at any address.
 */
abstract class NamedTrustManager extends X509ExtendedTrustManager {
  private static final X509Certificate[] NO_ACCEPTED_ISSUERS = {};

  /** Verifies a server's certificate chain. */
  abstract void verifyServerChain(X509Certificate[] chain, String authType)
      throws UntrustedException;

  /** Verifies a client's certificate chain. */
  abstract void verifyClientChain(X509Certificate[] chain, String authType)
      throws UntrustedException;

  @Override
  public final void checkServerTrusted(X509Certificate[] chain, String authType)
      throws UntrustedException {
    verifyServerChain(chain, authType);
  }

  @Override
  public final void checkServerTrusted(
      X509Certificate[] chain, String authType, @Nullable Socket socket) throws UntrustedException {
    verifyServerChain(chain, authType);
  }

  @Override
  public final void checkServerTrusted(
      X509Certificate[] chain, String authType, @Nullable SSLEngine engine)
      throws UntrustedException {
    verifyServerChain(chain, authType);
  }

  @Override
  public final void checkClientTrusted(X509Certificate[] chain, String authType)
      throws UntrustedException {
    verifyClientChain(chain, authType);
  }

  @Override
  public final void checkClientTrusted(
      X509Certificate[] chain, String authType, @Nullable Socket socket) throws UntrustedException {
    verifyClientChain(chain, authType);
  }

  @Override
  public final void checkClientTrusted(
      X509Certificate[] chain, String authType, @Nullable SSLEngine engine)
      throws UntrustedException {
    verifyClientChain(chain, authType);
  }

  @Override
  public final X509Certificate[] getAcceptedIssuers() {
    return NO_ACCEPTED_ISSUERS;
  }
}
