package hotline.node.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.node.order.GroupMember;
import hotline.node.order.GroupSequencer;
import hotline.node.order.OrderedMachine;
import hotline.node.site.ListenAddress;
import hotline.testkit.FreePort;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Set;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the Raft port of a host accepts only that host's machines and administrators. */
class RaftPortAuthenticationTest {
  private static final InstantSource CLOCK = InstantSource.system();
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final int READ_TIMEOUT_MS = 20_000;

  /** The type of the frame with which both sides begin an HTTP/2 connection. */
  private static final byte SETTINGS_FRAME_TYPE = 4;

  private static final Class<?>[] REFUSAL_EXCEPTIONS = {SSLException.class, SocketException.class};

  @TempDir Path folder;
  private Path northDataFolder = Path.of("");
  private Path southDataFolder = Path.of("");
  private @Nullable GroupSequencer sequencer;
  private int raftPort;

  @BeforeEach
  void startSequencer() throws IOException {
    northDataFolder = Files.createDirectory(folder.resolve("north"));
    southDataFolder = Files.createDirectory(folder.resolve("south"));
    raftPort = FreePort.next();
    Path order = northDataFolder.resolve("order");
    GroupSequencer listening =
        GroupSequencer.of(
            order,
            new RejectingStateMachine(),
            new GroupMember(
                GroupMember.loadOrCreateId(order, "a", RANDOM),
                new ListenAddress("127.0.0.1", raftPort),
                true,
                MachineTls.forMachine(northDataFolder, "north", "a", CLOCK, RANDOM)),
            1_000);
    listening.start();
    sequencer = listening;
  }

  @AfterEach
  void stopSequencer() throws IOException {
    if (sequencer != null) {
      sequencer.close();
    }
  }

  @Test
  void machinesAndAdministratorOfHostAreAccepted() throws Exception {
    assertThat(
            connectAndReadFirstFrameType(
                MachineTls.forMachine(northDataFolder, "north", "b", CLOCK, RANDOM).keys()))
        .isEqualTo(SETTINGS_FRAME_TYPE);
    assertThat(
            connectAndReadFirstFrameType(
                MachineTls.forAdministration(northDataFolder, "north", CLOCK, RANDOM).keys()))
        .isEqualTo(SETTINGS_FRAME_TYPE);
  }

  @Test
  void otherPartyIsRefusedEvenWithAMachineCertificate() {
    assertRefused(() -> new IdentityKeyManager(nodeIdentity(southDataFolder, "south")));
    assertRefused(() -> MachineTls.forMachine(southDataFolder, "south", "a", CLOCK, RANDOM).keys());
    // This certificate names the host, North, but is issued by South's certificate authority.
    assertRefused(() -> MachineTls.forMachine(southDataFolder, "north", "a", CLOCK, RANDOM).keys());
  }

  @GateTest
  @Test
  void nodeCertificateOfHostIsRefused() {
    assertRefused(() -> new IdentityKeyManager(nodeIdentity(northDataFolder, "north")));
  }

  @GateTest
  @Test
  void clientWithoutCertificateIsRefused() {
    assertRefused(() -> null);
  }

  /**
   * Ratis serves the host's machines, clients and administrators on a single port, so no part of
   * that port may accept a connection without TLS.
   */
  @GateTest
  @Test
  void clearTextClientIsRefused() throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), raftPort)) {
      assertThatThrownBy(() -> sendPrefaceAndReadFrameType(socket))
          .isInstanceOfAny(REFUSAL_EXCEPTIONS);
    }
  }

  private static TlsIdentity nodeIdentity(Path data, String party) throws IOException {
    return TlsIdentity.open(data, new NodeName(party, "a"), Set.of(), CLOCK, RANDOM);
  }

  private interface KeyManagerSupplier {
    @Nullable KeyManager keys() throws IOException;
  }

  private void assertRefused(KeyManagerSupplier keySupplier) {
    assertThatThrownBy(() -> connectAndReadFirstFrameType(keySupplier.keys()))
        .isInstanceOfAny(REFUSAL_EXCEPTIONS);
  }

  /**
   * Connects to the Raft port with the given client keys, trusting any server certificate, and
   * returns the type of the first HTTP/2 frame that the server sends.
   */
  private byte connectAndReadFirstFrameType(@Nullable KeyManager keys) throws Exception {
    SSLContext context = SSLContext.getInstance("TLSv1.3");
    context.init(
        keys == null ? null : new KeyManager[] {keys},
        new TrustManager[] {new TrustAllManager()},
        RANDOM);
    try (SSLSocket socket =
        (SSLSocket)
            context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), raftPort)) {
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setApplicationProtocols(new String[] {"h2"});
      socket.setSSLParameters(parameters);
      return sendPrefaceAndReadFrameType(socket);
    }
  }

  /** Sends the HTTP/2 preface and returns the type of the first frame of the response. */
  private static byte sendPrefaceAndReadFrameType(Socket socket) throws IOException {
    socket.setSoTimeout(READ_TIMEOUT_MS);
    // A frame header has three bytes of length, followed by the type.
    socket
        .getOutputStream()
        .write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
    socket.getOutputStream().write(new byte[] {0, 0, 0, SETTINGS_FRAME_TYPE, 0, 0, 0, 0, 0});
    byte[] frame = socket.getInputStream().readNBytes(9);
    if (frame.length < 9) {
      throw new SSLException("the server closed the connection");
    }
    return frame[3];
  }

  private static final class TrustAllManager extends X509ExtendedTrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) {}

    @Override
    public void checkClientTrusted(
        X509Certificate[] chain, String authType, @Nullable Socket socket) {}

    @Override
    public void checkClientTrusted(
        X509Certificate[] chain, String authType, javax.net.ssl.SSLEngine engine) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) {}

    @Override
    public void checkServerTrusted(
        X509Certificate[] chain, String authType, @Nullable Socket socket) {}

    @Override
    public void checkServerTrusted(
        X509Certificate[] chain, String authType, javax.net.ssl.SSLEngine engine) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }

  /** A state machine that must never receive an entry. */
  private static final class RejectingStateMachine implements OrderedMachine {
    @Override
    public byte[] apply(Position position, byte[] entry, @Nullable Object known) {
      throw new IllegalStateException("no entry may be submitted");
    }

    @Override
    public Position lastAppliedPosition() {
      return Position.NONE;
    }

    @Override
    public RestorePoint lastDurablePoint() {
      return new RestorePoint(Position.NONE, new byte[0]);
    }

    @Override
    public void restore(RestorePoint mark) {}

    @Override
    public void onOrderingFailed(Throwable cause) {}
  }
}
