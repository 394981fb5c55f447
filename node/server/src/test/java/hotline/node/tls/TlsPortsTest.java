package hotline.node.tls;

import static hotline.node.tls.TlsNodePair.NORTH;
import static hotline.node.tls.TlsNodePair.SOUTH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests which TLS connections the two ports of a node admit, and which they keep when full. */
@Timeout(120)
@GateTest
@RealTime
class TlsPortsTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final String TLS_1_3 = "TLSv1.3";
  private static final String OK = "HTTP/1.1 200";

  private final List<Socket> sockets = new ArrayList<>();

  @TempDir private Path folder;
  private TlsNodePair line;
  private SSLContext south;
  private int webPort;
  private int peerPort;

  @BeforeEach
  void startNorth() throws Exception {
    line = new TlsNodePair(folder);
    line.start(NORTH);
    line.awaitFirstCheckpoint();
    south =
        TestTlsContexts.withCertificate(
            TestTlsContexts.loadAuthority(line.dataFolder(SOUTH)), SOUTH, -1, 10);
    webPort = Objects.requireNonNull(line.nodes.get(NORTH)).httpPort();
    peerPort = line.peerPort(NORTH);
  }

  @AfterEach
  void stopNorth() throws IOException {
    for (Socket each : sockets) {
      each.close();
    }
    line.close();
  }

  @Test
  void bothPortsRefuseTls12() throws Exception {
    for (int port : List.of(webPort, peerPort)) {
      assertThat(statusOn(connect(south, port, TLS_1_3))).isEqualTo(OK);
      assertThatThrownBy(connect(south, port, "TLSv1.2")::startHandshake)
          .hasMessageContaining("protocol_version");
    }
  }

  @Test
  void onlyThePeerPortAsksForACertificateAndItAnswersNobodyWithoutOne() throws Exception {
    SSLSocket browser = connect(south, webPort, TLS_1_3);
    assertThat(statusOn(browser)).isEqualTo(OK);
    assertThat(browser.getSession().getLocalCertificates()).isNull();

    SSLSocket stranger = connect(TestTlsContexts.withoutCertificate(), peerPort, TLS_1_3);
    assertThat(statusOn(stranger)).isEmpty();
  }

  @Test
  void silentConnectionsDoNotEvictAPartysConnection() throws Exception {
    SSLSocket party = connect(south, peerPort, TLS_1_3);
    assertThat(statusOn(party)).isEqualTo(OK);
    for (int i = 0; i < 600; i++) {
      sockets.add(new Socket(LOOPBACK, peerPort));
    }
    // The port accepts in order, so all silent connections have arrived once this is answered.
    assertThat(statusOn(connect(south, peerPort, TLS_1_3))).isEqualTo(OK);
    assertThat(statusOn(party)).isEqualTo(OK);
  }

  @Test
  void partyHasAtMost48Connections() throws Exception {
    for (int i = 0; i < 48; i++) {
      assertThat(statusOn(connect(south, peerPort, TLS_1_3))).as("connection %d", i).isEqualTo(OK);
    }
    assertThat(statusOn(connect(south, peerPort, TLS_1_3))).isEmpty();
    assertThat(line.hasWarning(NORTH, "tls-south-calls", "too many connections")).isTrue();
  }

  @Test
  void copyOfAPartysCertificateDoesNotCountAsThatParty() throws Exception {
    SSLSocket party = connect(south, peerPort, TLS_1_3);
    assertThat(statusOn(party)).isEqualTo(OK);
    SSLContext expired =
        TestTlsContexts.withCertificate(
            TestTlsContexts.loadAuthority(line.dataFolder(SOUTH)), SOUTH, -100, -1);
    assertThat(statusOn(connect(expired, peerPort, TLS_1_3))).isEmpty();

    var copy = (X509Certificate) party.getSession().getLocalCertificates()[0];
    assertThat(statusOn(connect(TestTlsContexts.withCopiedCertificate(copy), peerPort, TLS_1_3)))
        .isEmpty();
    assertThat(line.hasWarning(NORTH, "tls-south-calls", "has expired"))
        .as("only a connection that is admitted as South's clears the warning")
        .isTrue();
  }

  @Test
  void namesOutsideTheCertificateReachTheRoutes() throws Exception {
    for (int port : List.of(webPort, peerPort)) {
      SSLSocket socket = connect(south, port, TLS_1_3);
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setServerNames(List.of(new SNIHostName("forwarded.example")));
      socket.setSSLParameters(parameters);
      assertThat(statusOn(socket)).isEqualTo(OK);
    }
  }

  private SSLSocket connect(SSLContext context, int port, String protocol) throws IOException {
    SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(LOOPBACK, port);
    sockets.add(socket);
    socket.setEnabledProtocols(new String[] {protocol});
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(60_000);
    return socket;
  }

  /** Makes a request, and returns the start of its status line, or nothing if there is no reply. */
  private String statusOn(SSLSocket socket) {
    String path = socket.getPort() == peerPort ? "/peer/v1/record/checkpoint" : "/healthz";
    String request = "GET " + path + " HTTP/1.1\r\nHost: other.example\r\n\r\n";
    try {
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      byte[] reply = new byte[8_192];
      int length = socket.getInputStream().read(reply);
      return length < 0 ? "" : new String(reply, 0, OK.length(), StandardCharsets.US_ASCII);
    } catch (IOException e) {
      return "";
    }
  }
}
