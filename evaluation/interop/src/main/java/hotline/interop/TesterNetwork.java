package hotline.interop;

import hotline.line.disclosure.PartyFile;
import hotline.line.disclosure.TlsAuthority;
import hotline.node.base.Warnings;
import hotline.node.config.NodeConfig;
import hotline.node.config.TlsConfig;
import hotline.node.config.TrafficConfig;
import hotline.node.keys.LineFolder;
import hotline.node.peer.HttpPeerTransport;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerRole;
import hotline.node.tls.NodeTls;
import hotline.node.tls.TlsIdentity;
import hotline.node.web.PeerServer;
import hotline.node.web.routes.PeerCallLimiter;
import hotline.record.statement.Mode;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * The connections of the test's host, and those of two impostors. One has a certificate with the
 * host's name from another authority, and the other has one from the host's authority with another
 * name. They take turns at the host's port until {@link #startHost}.
 */
final class TesterNetwork implements Closeable {
  private static final InstantSource CLOCK = InstantSource.system();
  private static final int IMPOSTOR_READ_TIMEOUT_MS = 10_000;
  private static final int BIND_ATTEMPTS_MAX = 20;
  private static final Duration BIND_PAUSE = Duration.ofMillis(100);

  /** A TLS identity that the peer must refuse, and what is wrong with its certificate. */
  private record Impostor(NodeTls tls, String defect) {}

  final TlsAuthority authority;

  private final InetSocketAddress address;
  private final PartyFile peer;
  private final Warnings warnings = new Warnings(CLOCK, () -> {});
  private final NodeTls tls;
  private final List<Impostor> impostors;
  private final HttpPeerTransport transport;
  private final ServerSocket impostorPort = new ServerSocket();
  private final AtomicInteger impostorCallCount = new AtomicInteger();
  private volatile @Nullable String trustedDefect;
  private final Thread impostorThread;
  private @Nullable PeerServer server;

  /** Creates all TLS identities in {@code folder}, and opens the impostors' port. */
  TesterNetwork(Path folder, String host, byte[] peerFile, InetSocketAddress address)
      throws IOException {
    this.address = address;
    this.peer = PartyFile.parseAndVerify(peerFile).orElseThrow();
    this.tls = openTls(folder.resolve("host"), host, peerFile, warnings);
    Warnings ignored = new Warnings(CLOCK, () -> {});
    Path misnamed = Files.createDirectories(folder.resolve("misnamed"));
    TlsIdentity.copyAuthority(folder.resolve("host"), misnamed);
    this.impostors =
        List.of(
            new Impostor(
                openTls(folder.resolve("impostor"), host, peerFile, ignored),
                "is from another authority"),
            new Impostor(
                openTls(misnamed, host + "-other", peerFile, ignored), "names another party"));
    this.authority =
        TlsIdentity.loadOrCreateAuthority(
            folder.resolve("host"), host, CLOCK, TemporaryLine.RANDOM);
    try {
      impostorPort.bind(address);
    } catch (IOException e) {
      impostorPort.close();
      throw new IOException(
          "Cannot listen on port %d: %s. Give another --port."
              .formatted(address.getPort(), e.getMessage()),
          e);
    }
    this.transport = newTransport(tls);
    this.impostorThread =
        Thread.ofPlatform().daemon().name("impostor").start(this::serveAsImpostors);
  }

  private static NodeTls openTls(Path folder, String host, byte[] peerFile, Warnings warnings)
      throws IOException {
    Files.createDirectories(folder);
    PartyFile _ = new LineFolder(folder).importPartyFile(peerFile);
    NodeConfig config =
        new NodeConfig(
            folder,
            host,
            TemporaryLine.NODE,
            "127.0.0.1",
            0,
            host,
            Map.of(),
            List.of("ops"),
            host,
            Mode.TEST,
            TlsConfig.NO_TLS,
            List.of(),
            TrafficConfig.WITHOUT_FEEDS);
    return NodeTls.open(config, CLOCK, TemporaryLine.RANDOM, warnings);
  }

  private HttpPeerTransport newTransport(NodeTls identity) {
    List<URI> urls = peer.urls().stream().map(URI::create).toList();
    return new HttpPeerTransport(Map.of(peer.party(), urls), identity, CLOCK);
  }

  private void serveAsImpostors() {
    while (!impostorPort.isClosed()) {
      try (Socket plain = impostorPort.accept()) {
        plain.setSoTimeout(IMPOSTOR_READ_TIMEOUT_MS);
        Impostor impostor = impostors.get(impostorCallCount.get() % impostors.size());
        // The client context presents the impostor's certificate in either role.
        SSLSocketFactory sockets = impostor.tls().context(peer.party()).getSocketFactory();
        try (SSLSocket socket = (SSLSocket) sockets.createSocket(plain, null, true)) {
          if (socket.getInputStream().read() >= 0 && trustedDefect == null) {
            trustedDefect = impostor.defect();
          }
        } finally {
          impostorCallCount.incrementAndGet();
        }
      } catch (IOException _) {
        // The peer has broken off the handshake, as it should, or the port has been closed.
      }
    }
  }

  boolean wasEachImpostorCalled() {
    return impostorCallCount.get() >= impostors.size();
  }

  /** Returns the defect of the first impostor to which the peer has sent a request. */
  Optional<String> findTrustedImpostor() {
    return Optional.ofNullable(trustedDefect);
  }

  /** Replaces the impostors with the real host. */
  void startHost(PeerEndpoints endpoints) throws IOException {
    impostorPort.close();
    try {
      // The port is free only when the thread has left accept().
      boolean _ = impostorThread.join(Duration.ofMillis(2L * IMPOSTOR_READ_TIMEOUT_MS));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    for (int attempt = 1; server == null; attempt++) {
      try {
        server =
            PeerServer.start(address, tls, endpoints, _ -> PeerRole.MEMBER, new PeerCallLimiter());
      } catch (IOException e) {
        // A child process that is just starting can briefly hold a copy of the closed socket.
        if (attempt == BIND_ATTEMPTS_MAX) {
          throw e;
        }
        LockSupport.parkNanos(BIND_PAUSE.toNanos());
      }
    }
  }

  /** Makes the call {@code urgent} as the host. */
  PeerReply post(byte[] body) throws IOException {
    return transport.post(peer.party(), PeerEndpoints.Call.URGENT, body);
  }

  /** Returns the defect of the first impostor whose heartbeat the peer serves. */
  Optional<String> findServedImpostor() {
    return impostors.stream()
        .filter(each -> isServed(each.tls()))
        .map(Impostor::defect)
        .findFirst();
  }

  private boolean isServed(NodeTls impostorTls) {
    try (HttpPeerTransport impostor = newTransport(impostorTls)) {
      int status = impostor.post(peer.party(), PeerEndpoints.Call.URGENT, new byte[0]).status();
      return status != 401 && status != 403;
    } catch (IOException _) {
      return false;
    }
  }

  /** Returns what a node would tell its officer about TLS, with a space before each sentence. */
  String describeTlsProblems() {
    return warnings.activeWarnings().stream()
        .map(warning -> " " + warning.sentence())
        .collect(Collectors.joining());
  }

  @Override
  public void close() throws IOException {
    impostorPort.close();
    if (server != null) {
      server.close();
    }
    transport.close();
  }
}
