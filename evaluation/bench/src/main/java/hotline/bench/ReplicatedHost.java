package hotline.bench;

import hotline.api.view.Views;
import hotline.line.disclosure.PartyFile;
import hotline.node.base.Warnings;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.order.GroupAdmin;
import hotline.node.peer.HttpPeerTransport;
import hotline.node.setup.MachineFolder;
import hotline.node.site.ListenAddress;
import hotline.node.tls.MachineTls;
import hotline.node.tls.NodeTls;
import hotline.node.tls.TlsIdentity;
import hotline.node.wiring.Node;
import hotline.record.statement.LineId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Runs a replicated host for the failover benchmark. North's three host machines run in separate
 * processes, and South's node follows them in this process.
 */
final class ReplicatedHost implements AutoCloseable {
  /** The name of the host machine that also runs the node which North's officers use. */
  static final String NODE_MACHINE = "a";

  private static final List<String> MACHINE_NAMES = List.of(NODE_MACHINE, "b", "c");
  private static final String NORTH = "north";
  private static final String SOUTH = "south";
  private static final InstantSource CLOCK = InstantSource.system();
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

  private final Path folder;
  private final Map<String, Integer> peerPorts = new TreeMap<>();
  private final Map<String, Integer> machinePorts = new TreeMap<>();
  private final Map<String, Process> processes = new TreeMap<>();
  private final Node south;

  ReplicatedHost(Path folder) throws IOException {
    this.folder = folder;
    for (String each : MACHINE_NAMES) {
      peerPorts.put(each, freePort());
      machinePorts.put(each, freePort());
    }
    peerPorts.put(SOUTH, freePort());
    NodeConfig nodeMachineConfig = nodeMachineConfigFile().toNodeConfig(dataFolder(NODE_MACHINE));
    NodeConfig follower = followerConfig();
    var _ = new LineFolder(nodeMachineConfig.data()).importPartyFile(exportPartyFile(follower));
    var _ = new LineFolder(follower.data()).importPartyFile(exportPartyFile(nodeMachineConfig));
    byte[] genesis =
        new LineFolder(nodeMachineConfig.data())
            .createLine("Bench", createPartyFile(nodeMachineConfig), RANDOM)
            .encoded()
            .encode();
    var _ = new LineFolder(follower.data()).joinLine(genesis, createPartyFile(follower));
    nodeMachineConfigFile().writeIfAbsent(nodeMachineConfig.data());
    for (String each : MACHINE_NAMES.subList(1, MACHINE_NAMES.size())) {
      MachineFolder.create(
          nodeMachineConfig,
          exportPartyFile(nodeMachineConfig),
          dataFolder(each),
          each,
          loopbackAddress(peerPorts, each),
          loopbackAddress(machinePorts, each));
    }
    this.south = Node.start(follower);
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private Path dataFolder(String name) {
    return folder.resolve(name);
  }

  private static String loopbackAddress(Map<String, Integer> ports, String name) {
    return "127.0.0.1:" + Objects.requireNonNull(ports.get(name));
  }

  private NodeConfigFile nodeMachineConfigFile() {
    return NodeConfigFile.parse(
        "party = 'north'\nnode = 'a'\npeer-listen = '"
            + loopbackAddress(peerPorts, NODE_MACHINE)
            + "'\nmachine-listen = '"
            + loopbackAddress(machinePorts, NODE_MACHINE)
            + "'\n[peers]\nsouth = 'https://"
            + loopbackAddress(peerPorts, SOUTH)
            + "'\n");
  }

  private NodeConfig followerConfig() {
    return NodeConfigFile.parse(
            "party = 'south'\nhost = 'north'\npeer-listen = '"
                + loopbackAddress(peerPorts, SOUTH)
                + "'\nfollow = '"
                + String.join(" ", machinePeerUris().stream().map(URI::toString).toList())
                + "'\n")
        .toNodeConfig(dataFolder(SOUTH));
  }

  private List<URI> machinePeerUris() {
    return MACHINE_NAMES.stream()
        .map(each -> URI.create("https://" + loopbackAddress(peerPorts, each)))
        .toList();
  }

  private static PartyKeys openKeys(NodeConfig config) throws IOException {
    Files.createDirectories(config.data());
    return PartyKeys.openOrGenerate(config.data().resolve("keys"), RANDOM);
  }

  private static PartyFile createPartyFile(NodeConfig config) throws IOException {
    PartyKeys keys = openKeys(config);
    return LineFolder.buildOwnPartyFile(
        config,
        keys,
        List.of(),
        Optional.of(
            TlsIdentity.loadOrCreateAuthority(config.data(), config.party(), CLOCK, RANDOM)));
  }

  private static byte[] exportPartyFile(NodeConfig config) throws IOException {
    return LineFolder.exportPartyFile(createPartyFile(config), openKeys(config), CLOCK, RANDOM);
  }

  PartyKeys northKeys() throws IOException {
    return openKeys(nodeMachineConfigFile().toNodeConfig(dataFolder(NODE_MACHINE)));
  }

  LineId lineId() throws IOException {
    return new LineFolder(dataFolder(NODE_MACHINE)).readGenesis().orElseThrow().lineId();
  }

  /** Returns a transport to all of North's machines, configured as for South's node. */
  HttpPeerTransport openTransport() throws IOException {
    return new HttpPeerTransport(
        Map.of(NORTH, machinePeerUris()),
        NodeTls.open(followerConfig(), CLOCK, RANDOM, new Warnings(CLOCK, () -> {})),
        CLOCK);
  }

  void startAllMachines() throws IOException {
    for (String each : MACHINE_NAMES) {
      startMachine(each);
    }
    await(() -> south.api().line().record().size() > 0);
    for (String each : MACHINE_NAMES.subList(1, MACHINE_NAMES.size())) {
      var _ =
          adminClient(NODE_MACHINE).addMachine(new ListenAddress("127.0.0.1", machinePort(each)));
    }
  }

  private int machinePort(String name) {
    return Objects.requireNonNull(machinePorts.get(name));
  }

  /** Starts or restarts a machine, and waits until it is ready. */
  void startMachine(String name) throws IOException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-Xmx512m",
                "-cp",
                System.getProperty("java.class.path", ""),
                FailOver.Machine.class.getName(),
                dataFolder(name).toString())
            .redirectError(folder.resolve(name + ".log").toFile())
            .start();
    processes.put(name, process);
    String firstLine = process.inputReader(StandardCharsets.US_ASCII).readLine();
    if (!"READY".equals(firstLine)) {
      throw new IOException("machine " + name + " did not start; see " + folder);
    }
  }

  void killMachine(String name) {
    Objects.requireNonNull(processes.remove(name)).destroyForcibly().onExit().join();
  }

  private GroupAdmin adminClient(String name) throws IOException {
    return new GroupAdmin(
        new ListenAddress("127.0.0.1", machinePort(name)),
        MachineTls.forAdministration(dataFolder(NODE_MACHINE), NORTH, CLOCK, RANDOM));
  }

  /**
   * Waits until the host's machines have elected a leader and all three have nearly caught up with
   * it. Returns the leader's name.
   */
  String awaitLeader() throws IOException {
    for (long endNs = System.nanoTime() + TIMEOUT_NS; System.nanoTime() < endNs; ) {
      List<GroupAdmin.Machine> machines = adminClient(NODE_MACHINE).listMachines();
      GroupAdmin.@Nullable Machine leader = null;
      long minCommitted = Long.MAX_VALUE;
      long maxCommitted = 0;
      for (GroupAdmin.Machine each : machines) {
        leader = each.leads() ? each : leader;
        minCommitted = Math.min(minCommitted, each.committed());
        maxCommitted = Math.max(maxCommitted, each.committed());
      }
      if (leader != null && maxCommitted - minCommitted < 1_000) {
        return leader.id().substring(0, 1);
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
    }
    throw new IOException("no leader was elected in time; see the logs in " + folder);
  }

  private interface WaitCondition {
    boolean isMet();
  }

  private static void await(WaitCondition condition) throws IOException {
    long endNs = System.nanoTime() + TIMEOUT_NS;
    while (!condition.isMet()) {
      if (System.nanoTime() > endNs) {
        throw new IOException("timed out waiting for the follower to receive entries");
      }
      LockSupport.parkNanos(1_000_000);
    }
  }

  /** Returns how many of the given statements the follower does not receive before the timeout. */
  int countMissingStatements(Collection<String> ids) {
    Set<String> missing = new HashSet<>(ids);
    long seen = 0;
    for (long endNs = System.nanoTime() + TIMEOUT_NS;
        !missing.isEmpty() && System.nanoTime() < endNs; ) {
      List<Views.Entry> page = south.api().record().entries(seen, 1_000);
      page.forEach(entry -> missing.remove(entry.id()));
      seen += page.size();
      if (page.isEmpty()) {
        LockSupport.parkNanos(1_000_000);
      }
    }
    return missing.size();
  }

  @Override
  public void close() throws IOException {
    processes.values().forEach(each -> each.destroyForcibly().onExit().join());
    south.close();
  }
}
