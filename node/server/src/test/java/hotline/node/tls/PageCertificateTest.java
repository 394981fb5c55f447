package hotline.node.tls;

import static hotline.node.tls.TlsNodePair.RANDOM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.alarm.WarningKind;
import hotline.node.base.Warnings;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.keys.SecretFiles;
import hotline.node.web.http.HttpListener;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a node presents, renews and checks an organisation's certificate for the pages. */
class PageCertificateTest {
  private final Warnings warnings = new Warnings(InstantSource.system(), () -> {});

  @TempDir private Path data;
  private Certificates.Authority organisation;

  @BeforeEach
  void createAuthority() throws IOException {
    organisation = TestTlsContexts.createAuthority("organisation");
  }

  /** Writes a new key and a certificate that is valid between two days, counted from today. */
  private X509Certificate issue(String name, int fromDay, int untilDay) throws IOException {
    KeyPair keys = Certificates.generateKeyPair(RANDOM);
    X509Certificate certificate =
        Certificates.createNodeCertificate(
            new NodeName("organisation", "web"),
            List.of(name),
            keys.getPublic(),
            organisation,
            Instant.now().plus(Duration.ofDays(fromDay)),
            Instant.now().plus(Duration.ofDays(untilDay)),
            RANDOM);
    // Some authorities deliver the chain in this order, with the server's certificate last.
    Files.writeString(
        data.resolve("chain.pem"),
        TlsFiles.toPem(organisation.certificate()) + TlsFiles.toPem(certificate));
    SecretFiles.replace(data.resolve("key.pem"), TlsFiles.toPem(keys.getPrivate()));
    return certificate;
  }

  private NodeTls open() throws IOException {
    NodeConfig config =
        NodeConfigFile.parse(
                """
                party = 'north'
                tls = true
                peer-listen = '127.0.0.1:8501'
                addresses = ['desk.hotline.example', '127.0.0.2']
                certificate = 'chain.pem'
                certificate-key = 'key.pem'
                """)
            .toNodeConfig(data);
    return NodeTls.open(config, InstantSource.system(), RANDOM, warnings);
  }

  /** Connects as the command line does, and returns the certificates that the port presents. */
  private Certificate[] presentedChain(TlsPort port, String requestedName) throws IOException {
    return presentedChain(port, requestedName, "127.0.0.1", "127.0.0.1");
  }

  private Certificate[] presentedChain(
      TlsPort port, String requestedName, String clientAddress, String serverAddress)
      throws IOException {
    InetAddress loopback = InetAddress.ofLiteral(serverAddress);
    HttpListener listener =
        HttpListener.of(
            new InetSocketAddress(loopback, 0),
            "--listen",
            port,
            port.connections(),
            Duration.ofSeconds(10),
            0,
            _ -> {});
    listener.start();
    try (SSLSocket socket =
        (SSLSocket)
            ClientTls.contextTrustingOwnNode(data)
                .getSocketFactory()
                .createSocket(loopback, listener.port(), InetAddress.ofLiteral(clientAddress), 0)) {
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setServerNames(
          requestedName.isEmpty() ? List.of() : List.of(new SNIHostName(requestedName)));
      socket.setSSLParameters(parameters);
      socket.startHandshake();
      return socket.getSession().getPeerCertificates();
    } finally {
      listener.stop();
      port.connections().close();
    }
  }

  private String warningText() {
    return warnings.activeWarnings().stream()
        .filter(each -> each.id() == WarningKind.PAGE_CERTIFICATE)
        .map(each -> each.sentence().toString())
        .findFirst()
        .orElse("");
  }

  @GateTest
  @Test
  void presentsItUnderItsNamesAndTheNodesCertificateElsewhere() throws IOException {
    X509Certificate issued = issue("*.hotline.example", -1, 89);
    NodeTls tls = open();
    X509Certificate own = TlsFiles.readCertificate(data.resolve("tls/node.pem"));
    assertThat(presentedChain(tls.newWebPort(), "Desk.hotline.example"))
        .containsExactly(issued, organisation.certificate());
    assertThat(presentedChain(tls.newWebPort(), "a.desk.hotline.example")).containsExactly(own);
    assertThat(presentedChain(tls.newWebPort(), "")).containsExactly(own);
  }

  @GateTest
  @Test
  void withoutANameItIsChosenByTheAddressThatWasCalled() throws IOException {
    X509Certificate issued = issue("127.0.0.2", -1, 89);
    NodeTls tls = open();
    X509Certificate own = TlsFiles.readCertificate(data.resolve("tls/node.pem"));
    assertThat(presentedChain(tls.newWebPort(), "", "127.0.0.1", "127.0.0.2")).startsWith(issued);
    assertThat(presentedChain(tls.newWebPort(), "", "127.0.0.2", "127.0.0.1")).containsExactly(own);
  }

  @Test
  void renewalTakesEffectOnAnOpenPort() throws IOException {
    var _ = issue("127.0.0.1", -80, 10);
    NodeTls tls = open();
    TlsPort port = tls.newWebPort();
    PageCertificate certificate = tls.pageCertificate().orElseThrow();
    var _ = certificate.checkForRenewal();
    assertThat(warningText()).contains("renew it now");

    X509Certificate renewed = issue("127.0.0.1", -1, 89);
    var _ = certificate.checkForRenewal();
    assertThat(presentedChain(port, "")).startsWith(renewed);
    assertThat(warningText()).isEmpty();
  }

  @Test
  void unusableRenewalChangesNothingAndIsReported() throws IOException {
    X509Certificate first = issue("127.0.0.1", -1, 89);
    NodeTls tls = open();
    PageCertificate certificate = tls.pageCertificate().orElseThrow();
    String firstKey = Files.readString(data.resolve("key.pem"));
    var _ = issue("127.0.0.1", -1, 89);
    SecretFiles.replace(data.resolve("key.pem"), firstKey);

    var _ = certificate.checkForRenewal();
    assertThat(warningText()).as("the second file may be about to be replaced").isEmpty();
    var _ = certificate.checkForRenewal();
    assertThat(warningText()).contains("certificate-key", "is not the key of");
    assertThatThrownBy(tls::reload).hasMessageContaining("is not the key of");

    var _ = issue("127.0.0.1", -90, -1);
    var _ = certificate.checkForRenewal();
    assertThat(presentedChain(tls.newWebPort(), "")).startsWith(first);
  }

  @GateTest
  @Test
  void expiredCertificateDoesNotPreventTheStartOrLocalCommands() throws IOException {
    X509Certificate expired = issue("127.0.0.1", -90, -1);
    NodeTls tls = open();
    var _ = tls.pageCertificate().orElseThrow().checkForRenewal();
    assertThat(warningText()).contains("renew it now");
    assertThat(presentedChain(tls.newWebPort(), "")).startsWith(expired);
  }

  @Test
  void wrongFilesStopTheStartWithFileKeyAndRemedy() throws IOException {
    String settings = data.resolve("hotline.toml") + ": ";
    assertThatThrownBy(this::open).hasMessageContainingAll(settings + "certificate:", "chain.pem");

    var _ = issue("other.example", -1, 89);
    assertThatThrownBy(this::open).hasMessageContainingAll("other.example", "to addresses");

    var _ = issue("desk.hotline.example", -1, 89);
    Path key = data.resolve("key.pem");
    Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r--r--"));
    assertThatThrownBy(this::open)
        .hasMessageContainingAll(settings + "certificate-key:", "chmod o-r");

    SecretFiles.replace(key, Files.readString(key).substring(0, 60));
    assertThatThrownBy(this::open).hasMessageContaining("not a complete PEM file");

    SecretFiles.replace(key, PemBlock.of("EC PRIVATE KEY", new byte[40]).toText());
    assertThatThrownBy(this::open).hasMessageContaining("no valid RSA or ECDSA key");

    SecretFiles.replace(key, PemBlock.of("ENCRYPTED PRIVATE KEY", new byte[40]).toText());
    assertThatThrownBy(this::open).hasMessageContaining("protected by a passphrase");
  }
}
