package hotline.node.tls;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.security.SecureRandom;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * A TLS context for accepted connections that enforces TLS 1.3 and, optionally, client
 * certificates. It is needed because the HTTP server applies neither setting in its stream mode,
 * and its channel mode performs a reverse DNS lookup for every client.
 */
final class ServerContext extends SSLContext {
  /** The only TLS protocol version that a node uses. */
  static final String TLS_PROTOCOL = "TLSv1.3";

  /**
   * Wraps {@code delegate}. If {@code needsClientAuth} is true, clients must present a certificate.
   */
  ServerContext(SSLContext delegate, boolean needsClientAuth) {
    super(
        new RestrictedContextSpi(delegate, needsClientAuth),
        delegate.getProvider(),
        delegate.getProtocol());
  }

  private static final class RestrictedContextSpi extends SSLContextSpi {
    private final SSLContext delegate;
    private final boolean needsClientAuth;

    RestrictedContextSpi(SSLContext delegate, boolean needsClientAuth) {
      this.delegate = delegate;
      this.needsClientAuth = needsClientAuth;
    }

    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {
      throw new IllegalStateException("the context is already initialised");
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
      return new AcceptedSocketFactory(delegate.getSocketFactory(), needsClientAuth);
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
      return delegate.getServerSocketFactory();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
      return delegate.createSSLEngine();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
      return delegate.createSSLEngine(host, port);
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
      return delegate.getServerSessionContext();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
      return delegate.getClientSessionContext();
    }

    @Override
    protected SSLParameters engineGetDefaultSSLParameters() {
      return delegate.getDefaultSSLParameters();
    }

    @Override
    protected SSLParameters engineGetSupportedSSLParameters() {
      return delegate.getSupportedSSLParameters();
    }
  }

  /** Layers TLS over accepted sockets. It does not create client sockets. */
  private static final class AcceptedSocketFactory extends SSLSocketFactory {
    private final SSLSocketFactory delegate;
    private final boolean needsClientAuth;

    AcceptedSocketFactory(SSLSocketFactory delegate, boolean needsClientAuth) {
      this.delegate = delegate;
      this.needsClientAuth = needsClientAuth;
    }

    @Override
    public Socket createSocket(Socket accepted, InputStream consumed, boolean autoClose)
        throws IOException {
      if (!(delegate.createSocket(accepted, consumed, true) instanceof SSLSocket secured)) {
        throw new IOException("this Java runtime cannot layer TLS over an existing socket");
      }
      secured.setUseClientMode(false);
      secured.setEnabledProtocols(new String[] {TLS_PROTOCOL});
      secured.setNeedClientAuth(needsClientAuth);
      return secured;
    }

    @Override
    public String[] getDefaultCipherSuites() {
      return delegate.getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
      return delegate.getSupportedCipherSuites();
    }

    @Override
    public Socket createSocket(Socket socket, String host, int port, boolean autoClose)
        throws IOException {
      throw clientSocketsUnsupported();
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
      throw clientSocketsUnsupported();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress from, int fromPort)
        throws IOException {
      throw clientSocketsUnsupported();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
      throw clientSocketsUnsupported();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress from, int fromPort)
        throws IOException {
      throw clientSocketsUnsupported();
    }

    private static IOException clientSocketsUnsupported() {
      return new IOException("a server's TLS context cannot create client sockets");
    }
  }
}
