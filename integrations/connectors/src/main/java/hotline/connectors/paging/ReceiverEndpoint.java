package hotline.connectors.paging;

import hotline.connectors.paging.DeliveryFailure.Reason;
import hotline.connectors.spi.SettingsTable;
import hotline.text.Sentence;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * The network address of a paging receiver, with methods that open a TCP or TLS connection to it.
 *
 * @param host a host name or IP address, without brackets
 * @param authorities the only certificate authorities to trust; empty for those of the system
 * @param proxy the proxy through which to connect; null to connect directly
 */
record ReceiverEndpoint(
    String host, int port, List<Certificate> authorities, @Nullable OutboundProxy proxy) {
  static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  /**
   * The time limit for a whole delivery attempt over HTTP, including the reading of the response.
   */
  static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(10);

  /**
   * Creates an endpoint that trusts the certificate authorities in the setting {@code ca-file}, if
   * any.
   */
  static ReceiverEndpoint of(String host, int port, SettingsTable table) {
    return new ReceiverEndpoint(
        host.replaceAll("^\\[|]$", ""),
        port,
        table.fileContents("ca-file").map(ReceiverEndpoint::parseCertificates).orElse(List.of()),
        OutboundProxy.parse(table).orElse(null));
  }

  /** Refuses a proxy for a receiver without TLS, because the proxy could read its pages. */
  void requireNoProxy() {
    if (proxy != null) {
      throw SettingsTable.invalid(
          "proxy", "only a destination with TLS can be reached through a proxy");
    }
  }

  private static List<Certificate> parseCertificates(byte[] pem) {
    List<Certificate> all;
    try {
      all =
          List.copyOf(
              CertificateFactory.getInstance("X.509")
                  .generateCertificates(new ByteArrayInputStream(pem)));
    } catch (CertificateException _) {
      all = List.of();
    }
    if (all.isEmpty()) {
      throw SettingsTable.invalid("ca-file", "name a file of certificates in PEM format");
    }
    return all;
  }

  String hostAndPort() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }

  /** Returns whether the host is this machine, without relying on a name server. */
  boolean isLoopback() {
    try {
      return host.equals("localhost") || InetAddress.ofLiteral(host).isLoopbackAddress();
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  SSLContext createSslContext() {
    try {
      if (authorities.isEmpty()) {
        return SSLContext.getDefault();
      }
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      for (Certificate each : authorities) {
        store.setCertificateEntry("authority-" + store.size(), each);
      }
      var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("the TLS context cannot be created", e);
    }
  }

  /**
   * Connects a socket to the receiver. The caller must limit the time with a {@link
   * SocketDeadline}.
   *
   * @return the socket itself or, if {@code tls} is true, a verified TLS connection over it
   */
  Socket connect(Socket socket, boolean tls) throws DeliveryFailure {
    try {
      if (proxy != null) {
        proxy.openTunnel(socket, this);
      } else {
        // Attach the configured host name to the IP address. Otherwise, a later request for the
        // address's host name could return the result of a reverse DNS lookup.
        InetAddress address =
            InetAddress.getByAddress(host, InetAddress.getByName(host).getAddress());
        socket.connect(new InetSocketAddress(address, port), (int) CONNECT_TIMEOUT.toMillis());
      }
      if (!tls) {
        return socket;
      }
      SSLSocket secure =
          (SSLSocket) createSslContext().getSocketFactory().createSocket(socket, host, port, true);
      SSLParameters parameters = secure.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      secure.setSSLParameters(parameters);
      secure.startHandshake();
      return secure;
    } catch (IOException e) {
      closeQuietly(socket);
      throw e instanceof SSLException ? tlsFailure() : unreachableFailure();
    }
  }

  static void closeQuietly(Socket socket) {
    try {
      socket.close();
    } catch (IOException _) {
      // A failure to close the socket does not change the result of the attempt.
    }
  }

  DeliveryFailure unreachableFailure() {
    return new DeliveryFailure(
        Reason.UNREACHABLE, Sentence.of("paging.problem.unreachable", hostAndPort()));
  }

  DeliveryFailure tlsFailure() {
    return new DeliveryFailure(
        Reason.UNREACHABLE, Sentence.of("paging.problem.tls", hostAndPort()));
  }

  DeliveryFailure noResponseFailure() {
    return new DeliveryFailure(
        Reason.NOT_ACCEPTED, Sentence.of("paging.problem.no-answer", hostAndPort()));
  }
}
