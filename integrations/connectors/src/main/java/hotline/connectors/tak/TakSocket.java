package hotline.connectors.tak;

import hotline.connectors.picture.ExportText;
import hotline.connectors.spi.ConnectorException;
import hotline.text.Sentence;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;

/** Opens a TLS connection to a TAK server, and converts failures into messages for the user. */
final class TakSocket {
  private static final int CONNECT_TIMEOUT_MS = 5_000;

  /**
   * The size of the socket's send buffer. It is small, so that an emergency does not wait behind
   * many shapes on a slow link.
   */
  private static final int SEND_BUFFER_BYTES = 16_384;

  // The types of subject alternative name, from RFC 5280.
  private static final int SAN_TYPE_DNS_NAME = 2;
  private static final int SAN_TYPE_IP_ADDRESS = 7;

  private TakSocket() {}

  /**
   * Connects the given socket, and verifies the server. To close the connection or to abort this
   * method, the caller must close {@code plain}. Closing the returned TLS socket instead could
   * block until a stalled write has finished.
   */
  static SSLSocket connect(Socket plain, TakSettings settings, Instant now)
      throws ConnectorException {
    Instant expiry = settings.credentials().chain().getFirst().getNotAfter().toInstant();
    if (expiry.isBefore(now)) {
      throw new ConnectorException(Sentence.of("tak.problem.expired", expiry.toString()));
    }
    try {
      plain.setTcpNoDelay(true);
      plain.setSendBufferSize(SEND_BUFFER_BYTES);
      plain.connect(new InetSocketAddress(settings.host(), settings.port()), CONNECT_TIMEOUT_MS);
    } catch (IOException _) {
      throw new ConnectorException(Sentence.of("tak.problem.connect", settings.destination()));
    }
    try {
      SSLSocket tls =
          (SSLSocket)
              settings
                  .credentials()
                  .newSslContext()
                  .getSocketFactory()
                  .createSocket(plain, settings.serverName(), settings.port(), true);
      tls.startHandshake();
      verifyServerName((X509Certificate) tls.getSession().getPeerCertificates()[0], settings);
      return tls;
    } catch (IOException | GeneralSecurityException e) {
      boolean untrusted =
          e instanceof SSLHandshakeException && e.getCause() instanceof CertificateException;
      throw new ConnectorException(
          Sentence.of(untrusted ? "tak.problem.untrusted" : "tak.problem.handshake"));
    }
  }

  /**
   * Checks that the server's certificate has the expected name. The JDK's check is not used,
   * because TAK servers are often given names that are not valid host names, and because the error
   * message should list the names that the certificate contains.
   */
  private static void verifyServerName(X509Certificate certificate, TakSettings settings)
      throws ConnectorException, CertificateException {
    List<String> names = new ArrayList<>();
    Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
    if (alternatives != null) {
      alternatives.stream()
          .filter(each ->
              each.get(0).equals(SAN_TYPE_DNS_NAME) || each.get(0).equals(SAN_TYPE_IP_ADDRESS))
          .forEach(each -> names.add(each.get(1).toString()));
    }
    if (names.isEmpty()) {
      X500Name subject = X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
      Stream.of(subject.getRDNs(BCStyle.CN))
          .forEach(each -> names.add(each.getFirst().getValue().toString()));
    }
    String expected = settings.serverName();
    String wildcard = expected.replaceFirst("^[^.]+(?=\\..*\\.\\p{L})", "*");
    if (names.stream()
        .noneMatch(name -> name.equalsIgnoreCase(expected) || name.equalsIgnoreCase(wildcard))) {
      String found = ExportText.sanitise(String.join(", ", names));
      throw new ConnectorException(
          Sentence.of(
              "tak.problem.name", found.substring(0, Math.min(found.length(), 200)), expected));
    }
  }
}
