package hotline.node.tls;

import java.net.InetAddress;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/**
 * The TLS of a listening port. The HTTP server receives configured engines, and never the context,
 * so it cannot apply its own defaults for the protocol version or for client certificates. This
 * class is thread-safe.
 */
public final class TlsPort {
  private final SSLContext context;
  private final ConnectionLimiter connections;

  /** Admits the connections of parties, or is null if clients present no certificate. */
  private final @Nullable Admission admission;

  /** Decides on a client that has proved that it holds the key of its certificate. */
  interface Admission {
    void admit(X509Certificate certificate, ConnectionLimiter.Connection connection)
        throws UntrustedException;
  }

  TlsPort(SSLContext context, ConnectionLimiter connections, @Nullable Admission admission) {
    this.context = context;
    this.connections = connections;
    this.admission = admission;
  }

  /** Returns the port's limiter, which must be closed with the port. */
  public ConnectionLimiter connections() {
    return connections;
  }

  /** Returns the engine for a connection that was accepted at the given address of this machine. */
  public SSLEngine newEngine(InetAddress localAddress) {
    // A server's engine makes no use of its host, so it can carry the address to the key manager.
    SSLEngine engine = context.createSSLEngine(localAddress.getHostAddress(), -1);
    engine.setUseClientMode(false);
    engine.setEnabledProtocols(new String[] {NodeTls.TLS_PROTOCOL});
    engine.setNeedClientAuth(admission != null);
    return engine;
  }

  /** Returns the address that was passed to {@link #newEngine}. */
  static String localAddressOf(SSLEngine engine) {
    return engine.getPeerHost();
  }

  /**
   * Assigns a connection to its party once its handshake is complete. This cannot be done when the
   * certificate is verified, because certificates are public, and the client proves only afterwards
   * that it holds the key.
   *
   * @throws SSLException if the connection is refused
   */
  public void onHandshakeCompleted(SSLEngine engine, ConnectionLimiter.Connection connection)
      throws SSLException {
    if (admission == null) {
      return;
    }
    try {
      admission.admit((X509Certificate) engine.getSession().getPeerCertificates()[0], connection);
    } catch (UntrustedException e) {
      throw new SSLHandshakeException(e.getMessage(), e);
    }
  }
}
