package hotline.cli;

import hotline.cli.client.CommandEnvironment;
import hotline.console.Console;
import hotline.node.base.StepThreads;
import hotline.node.cache.CacheFolder;
import hotline.node.config.NodeConfig;
import hotline.node.order.BlockingSequencer;
import hotline.node.order.DirectSequencer;
import hotline.node.order.RatisSequencer;
import hotline.node.order.Sequencer;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerTransport;
import hotline.node.store.NodeDatabase;
import hotline.node.web.LineServer;
import hotline.node.web.http.ServerConfig;
import hotline.node.wiring.Environment;
import hotline.node.wiring.Node;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of one line in simulated time. They use real folders, but open no ports: commands reach
 * their routes through an {@link InProcessHttpClient}. Time passes only in {@link #waitUntil} and
 * during requests, so a test must not call the nodes from several threads.
 */
final class SimulatedNodes implements LineNodes {
  /** A time in the past, so that no command, which prints by the system's date, finds it today. */
  static final Instant START = Instant.parse("2027-01-05T09:17:23.456Z");

  private static final Duration REQUEST_DELAY = Duration.ofMillis(5);
  private static final Duration WAIT_TIMEOUT = Duration.ofMinutes(2);

  /** The instance that has started a node most recently, as long as one of its nodes runs. */
  private static volatile @Nullable SimulatedNodes active;

  private final StepThreads threads;
  private final Sequencer.Factory sequencerFactory;
  private final List<RunningNode> nodes = new ArrayList<>();

  private record RunningNode(NodeConfig config, Node node, LineServer server) {}

  /** Creates a line whose time begins at {@link #START}, and whose host does not use Ratis. */
  SimulatedNodes() {
    this(START, DirectSequencer::onCallingThread);
  }

  private SimulatedNodes(Instant start, Sequencer.Factory sequencerFactory) {
    threads = new StepThreads(start);
    this.sequencerFactory = sequencerFactory;
  }

  /** Creates a line whose host uses Ratis. No time passes while it orders a statement. */
  static SimulatedNodes withRatis(Instant start) {
    return new SimulatedNodes(
        start, (folder, machine) -> new BlockingSequencer(RatisSequencer.of(folder, machine)));
  }

  /** Returns the simulated nodes that the running test uses, if there are any. */
  static Optional<SimulatedNodes> active() {
    return Optional.ofNullable(active);
  }

  @Override
  public CommandEnvironment commandEnvironment() {
    return new CommandEnvironment(threads, _ -> new InProcessHttpClient(this::connectTo));
  }

  /** Lets the time of a request pass, so that a command that polls sees progress. */
  private Optional<LineServer> connectTo(URI address) {
    threads.advance(REQUEST_DELAY);
    return nodes.stream()
        .map(RunningNode::server)
        .filter(server -> server.port() == address.getPort())
        .findFirst();
  }

  @Override
  public InstantSource clock() {
    return threads;
  }

  @Override
  public Node start(NodeConfig config, InstantSource clock) throws IOException {
    if (config.tls().peers() != null || !config.connectors().tables().isEmpty()) {
      throw new AssertionError("a node with TLS or connectors needs a test marked @RealTime");
    }
    Node node =
        Node.start(
            config,
            Console::new,
            new Environment(
                clock,
                new SecureRandom(),
                _ -> new InProcessTransport(),
                false,
                threads,
                sequencerFactory,
                NodeDatabase.Opener.FILE_OPENER,
                CacheFolder.SNAPSHOT_INTERVAL_ENTRIES));
    Path data = config.data();
    var settings =
        new ServerConfig(
            config.host(), config.port(), data.resolve("api.token"), config.party(), config.node());
    LineServer server =
        LineServer.withoutPort(settings, node.api(), node.peers(), new Console(node.api()));
    Files.writeString(data.resolve("api.url"), server.baseUrl());
    nodes.add(new RunningNode(config, node, server));
    activate(this);
    return node;
  }

  private static void activate(@Nullable SimulatedNodes nodes) {
    active = nodes;
  }

  @Override
  public void stop(Node node) throws IOException {
    RunningNode stopped =
        nodes.stream().filter(each -> each.node() == node).findFirst().orElseThrow();
    nodes.remove(stopped);
    stopped.server().close();
    if (nodes.isEmpty()) {
      activate(null);
    }
    Files.deleteIfExists(stopped.config().data().resolve("api.url"));
    node.close();
  }

  @Override
  public void waitUntil(BooleanSupplier condition, Supplier<String> description) {
    if (!threads.advanceUntil(condition, WAIT_TIMEOUT)) {
      throw new AssertionError("timed out waiting for: " + description.get());
    }
  }

  @Override
  public void pollUntil(
      Duration interval, BooleanSupplier condition, Supplier<String> description) {
    Instant deadline = threads.instant().plus(WAIT_TIMEOUT);
    while (!condition.getAsBoolean()) {
      if (threads.instant().isAfter(deadline)) {
        throw new AssertionError("timed out waiting for: " + description.get());
      }
      threads.advance(interval);
    }
  }

  /** A transport that calls the endpoints of the other nodes directly. */
  private final class InProcessTransport implements PeerTransport {
    @Override
    public PeerEndpoints.PeerReply post(String party, PeerEndpoints.Call call, byte[] body)
        throws IOException {
      return endpointsOf(party).post(call, body);
    }

    @Override
    public PeerEndpoints.PeerReply readFile(
        String party, PeerEndpoints.Log log, String path, int bytesMax) throws IOException {
      return endpointsOf(party).serveFile(log, path);
    }

    private PeerEndpoints endpointsOf(String party) throws IOException {
      return nodes.stream()
          .filter(each -> each.config().party().equals(party))
          .findFirst()
          .orElseThrow(() -> new IOException(party + " is not running"))
          .node()
          .peers();
    }

    @Override
    public void close() {}
  }
}
