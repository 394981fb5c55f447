package hotline.node.wiring;

import hotline.api.page.Pages;
import hotline.api.query.LineApi;
import hotline.node.base.CloseStack;
import hotline.node.base.EntryCounts;
import hotline.node.base.Heartbeats;
import hotline.node.config.NodeConfig;
import hotline.node.keys.LineFolder;
import hotline.node.peer.HttpPeerTransport;
import hotline.node.peer.PeerEndpoints;
import hotline.node.reverse.ReverseChannels;
import hotline.node.site.ListenAddress;
import hotline.node.sso.SingleSignOn;
import hotline.node.store.DiskReserve;
import hotline.node.succession.SignedState;
import hotline.node.tls.NodeTls;
import hotline.node.web.LineServer;
import hotline.node.web.PeerServer;
import hotline.node.web.http.ServerConfig;
import hotline.node.web.routes.PeerCallLimiter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One party's running node. The {@code start} methods open its data folder and its ports, and
 * {@link #close} stops it.
 */
public final class Node implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Node.class);

  /** The file in the data folder from which the command line reads the node's URL. */
  private static final String API_URL_FILE_NAME = "api.url";

  private static final String API_TOKEN_FILE_NAME = "api.token";

  private final NodeWiring wiring;
  private final SettingsReloader settingsReloader;
  private final SingleSignOn singleSignOn;
  private final Path dataFolder;
  private final @Nullable LineServer server;
  private final @Nullable PeerServer peerServer;

  private Node(
      NodeWiring wiring,
      OptionalParts parts,
      SingleSignOn singleSignOn,
      Path dataFolder,
      @Nullable LineServer server,
      @Nullable PeerServer peerServer) {
    this.wiring = wiring;
    this.settingsReloader = new SettingsReloader(wiring, parts);
    this.singleSignOn = singleSignOn;
    this.dataFolder = dataFolder;
    this.server = server;
    this.peerServer = peerServer;
  }

  /**
   * Starts a node whose data folder already has a line ({@link LineFolder}).
   *
   * @param pagesFactory creates the pages from the node's API
   * @throws IOException if the node cannot start; the message explains what to do
   */
  public static Node start(NodeConfig config, Function<LineApi, Pages> pagesFactory)
      throws IOException {
    return start(config, pagesFactory, Environment.production());
  }

  /**
   * Starts a node for unattended operation. The node sets aside spare disk space in a {@link
   * DiskReserve}.
   */
  public static Node startWithDiskReserve(NodeConfig config, Function<LineApi, Pages> pagesFactory)
      throws IOException {
    return start(config, pagesFactory, Environment.production(), true);
  }

  /** Starts a node that serves its API but no web pages. */
  public static Node start(NodeConfig config) throws IOException {
    return start(config, _ -> new NoPages());
  }

  /**
   * Opens a stopped node's data folder in order to read it through {@link #api}. The node has no
   * ports, and calls no other node unless the settings use TLS.
   */
  public static Node openOffline(NodeConfig config) throws IOException {
    Environment offline =
        new Environment(
            InstantSource.system(),
            new SecureRandom(),
            _ -> new HttpPeerTransport(Map.of()),
            false);
    return start(config, _ -> new NoPages(), offline);
  }

  /** Starts a node in the given environment. */
  public static Node start(
      NodeConfig config, Function<LineApi, Pages> pagesFactory, Environment environment)
      throws IOException {
    return start(config, pagesFactory, environment, false);
  }

  private static Node start(
      NodeConfig config,
      Function<LineApi, Pages> pagesFactory,
      Environment environment,
      boolean useDiskReserve)
      throws IOException {
    Logs.installJavaLoggingBridge();
    config.requireTlsUnlessLoopback();
    EntryCounts entryCounts = new EntryCounts();
    // The operating system may choose the port, so the URL is known only once the port is open.
    CompletableFuture<String> baseUrl = new CompletableFuture<>();
    NodeWiring wiring =
        NodeWiring.openWithoutRecord(config, environment, entryCounts, baseUrl::join);
    SingleSignOn singleSignOn =
        new SingleSignOn(config.data(), wiring.baseWiring().warnings(), environment.clock());
    var parts = new OptionalParts(wiring, singleSignOn);
    LineServer server = null;
    PeerServer peers = null;
    try {
      parts.startSingleSignOn(config);
      if (useDiskReserve) {
        wiring.startDiskReserve();
      }
      if (environment.opensPorts()) {
        Pages pages = pagesFactory.apply(wiring.api());
        server =
            LineServer.start(
                buildServerConfig(config, wiring.tls()),
                wiring.api(),
                wiring.peerEndpoints(),
                pages,
                new NodeMetrics(config, wiring, entryCounts)::scrape,
                singleSignOn,
                wiring.connectorWiring().layers());
        baseUrl.complete(server.baseUrl());
        peers = startPeerServer(config, wiring);
        Heartbeats heartbeats = wiring.baseWiring().warnings().heartbeats();
        heartbeats.registerPortCheck("listen", server::isPortHealthy);
        if (peers != null) {
          heartbeats.registerPortCheck("peer-listen", peers::isPortHealthy);
        }
        writeAddressFile(config.data().resolve(API_URL_FILE_NAME), server.baseUrl());
      } else {
        baseUrl.complete("");
      }
      wiring.start(() -> parts.startConnectors(config));
      parts.startTerrain(config);
      if (server != null) {
        LOG.atInfo()
            .addKeyValue("party", config.party())
            .addKeyValue("node", config.node())
            .addKeyValue("address", server.baseUrl())
            .log("the node has started");
      }
      return new Node(wiring, parts, singleSignOn, config.data(), server, peers);
    } catch (IOException | RuntimeException e) {
      if (server != null) {
        server.close();
      }
      if (peers != null) {
        peers.close();
      }
      singleSignOn.close();
      wiring.close();
      throw e;
    }
  }

  /**
   * Writes the node's URL to a file. A failed write does not stop the node, because commands can
   * still use {@code --node}.
   */
  private static void writeAddressFile(Path file, String address) {
    try {
      Files.writeString(file, address + "\n");
    } catch (IOException e) {
      LOG.atError().setCause(e).log("{} cannot be written: use --node {}", file, address);
      deleteAddressFile(file);
    }
  }

  private static void deleteAddressFile(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("{} cannot be deleted, and may name an old address", file);
    }
  }

  private static ServerConfig buildServerConfig(NodeConfig config, @Nullable NodeTls tls)
      throws IOException {
    ServerConfig settings =
        new ServerConfig(
            config.host(),
            config.port(),
            config.data().resolve(API_TOKEN_FILE_NAME),
            config.party(),
            config.node());
    ServerConfig.TlsSettings tlsSettings =
        tls != null && config.tls().pages()
            ? new ServerConfig.TlsSettings(tls.newWebPort(), NodeTls.reachableHostNames(config))
            : null;
    return settings
        .withTlsAndPeerAccess(tlsSettings, servesPlainPeers(config))
        .withSite(config.site());
  }

  /**
   * Returns whether a node would serve the peer API, and thus the record, on the port of its pages
   * and without authentication. That of a trial or of a former line has no peer to serve.
   */
  public static boolean servesPlainPeers(NodeConfig config) throws IOException {
    return config.tls().peers() == null
        && !config.isTrial()
        && !new LineFolder(config.data()).readPartyFiles().isEmpty();
  }

  private static @Nullable PeerServer startPeerServer(NodeConfig config, NodeWiring wiring)
      throws IOException {
    ListenAddress peerAddress = config.tls().peers();
    NodeTls tls = wiring.tls();
    if (peerAddress == null || tls == null) {
      return null;
    }
    BaseWiring base = wiring.baseWiring();
    return PeerServer.start(
        new InetSocketAddress(InetAddress.getByName(peerAddress.host()), peerAddress.port()),
        tls,
        wiring.peerEndpoints(),
        wiring::roleOf,
        new PeerCallLimiter(),
        base.transport() instanceof HttpPeerTransport http
            ? new ReverseChannels(config.node(), http, tls, base.environment().clock())
            : null);
  }

  /** Reads a node's settings. */
  public interface SettingsSource {
    NodeConfig read() throws IOException;
  }

  /**
   * Reloads the settings, party files and certificates. If any of them is unusable, or a changed
   * setting requires a restart, nothing changes and a warning gives the reason.
   */
  public void reload(SettingsSource settings) {
    reload(settings, _ -> {});
  }

  /** Works like {@link #reload(SettingsSource)}, and reports the settings if they were applied. */
  public synchronized void reload(SettingsSource settings, Consumer<NodeConfig> whenApplied) {
    settingsReloader.reload(settings, whenApplied);
  }

  /** Returns the API for the node's own party. */
  public LineApi api() {
    return wiring.api();
  }

  /** Returns what has been signed but is not in effect, or empty if the record is unavailable. */
  public Optional<SignedState> signedState() {
    return wiring.signedState();
  }

  /** Returns the endpoints that the other parties' nodes call. */
  public PeerEndpoints peers() {
    return wiring.peerEndpoints();
  }

  /**
   * Returns the port of the pages and the API.
   *
   * @throws IllegalStateException if the node does not listen
   */
  public int httpPort() {
    return requireServer().port();
  }

  /** Returns the node's URL as seen from this machine, such as {@code http://host:port}. */
  public String address() {
    return requireServer().baseUrl();
  }

  /** Returns a new single-use link that opens the node's web interface. */
  public String pageLink() {
    return requireServer().issuePageLink();
  }

  private LineServer requireServer() {
    if (server == null) {
      throw new IllegalStateException("this node does not listen");
    }
    return server;
  }

  @Override
  public synchronized void close() throws IOException {
    try (CloseStack resources = new CloseStack()) {
      resources.register(wiring);
      resources.register(singleSignOn::close);
      if (peerServer != null) {
        resources.register(peerServer::close);
      }
      if (server != null) {
        resources.register(server::close);
        resources.register(() -> deleteAddressFile(dataFolder.resolve(API_URL_FILE_NAME)));
      }
    }
    if (server != null) {
      LOG.info("the node has stopped");
    }
  }
}
