package hotline.node.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.Views;
import hotline.line.disclosure.PartyFile;
import hotline.node.base.Warnings;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.config.TlsConfig;
import hotline.node.config.TrafficConfig;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.order.GroupAdmin;
import hotline.node.peer.HttpPeerTransport;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.Log;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.setup.MachineFolder;
import hotline.node.site.ListenAddress;
import hotline.node.tls.MachineTls;
import hotline.node.tls.NodeTls;
import hotline.node.tls.TlsIdentity;
import hotline.node.watch.feed.SnapshottingMachines;
import hotline.node.wiring.HostMachine;
import hotline.node.wiring.Node;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.testkit.Await;
import hotline.testkit.Chance;
import hotline.testkit.FreePort;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A two-party line for tests, whose nodes communicate over mutual TLS. North is the host and
 * consists of several machines, which run in child processes or in the test's process. South is a
 * follower in the test's process.
 */
public final class HostGroup implements AutoCloseable {
  public static final String NORTH = "north";
  static final String SOUTH = "south";

  /** The name of the desk machine, which runs the full node for North's officers. */
  public static final String OFFICERS_MACHINE = "a";

  private static final InstantSource CLOCK = InstantSource.system();
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final Duration WAIT_TIMEOUT = Duration.ofMinutes(3);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private final Path folder;

  /** The port of the peer API of each of North's machines and of South's node, keyed by name. */
  private final Map<String, Integer> peerPortsByName = new TreeMap<>();

  private final GroupNetwork network;
  private final HostProcesses processes;

  private final Node south;

  /**
   * Creates a group whose machines communicate through the links of {@link GroupNetwork}, and must
   * therefore run as child processes.
   */
  public static HostGroup withSimulatedLinks(Path folder, List<String> machines)
      throws IOException {
    return new HostGroup(folder, machines, true);
  }

  /**
   * Creates a host group of the named machines, without starting them. The names must include
   * {@link #OFFICERS_MACHINE}.
   */
  public HostGroup(Path folder, List<String> machines) throws IOException {
    this(folder, machines, false);
  }

  private HostGroup(Path folder, List<String> machines, boolean usesSimulatedLinks)
      throws IOException {
    this.folder = folder;
    this.processes = new HostProcesses(folder);
    this.network =
        new GroupNetwork(folder, machines, usesSimulatedLinks, Chance.of(Long.getLong("seed", 1)));
    for (String each : machines) {
      peerPortsByName.put(each, FreePort.next());
    }
    peerPortsByName.put(SOUTH, FreePort.next());
    LineFolder north = new LineFolder(dataFolder(OFFICERS_MACHINE));
    LineFolder southFolder = new LineFolder(dataFolder(SOUTH));
    var _ = north.importPartyFile(exportPartyFile(southConfig()));
    var _ = southFolder.importPartyFile(exportPartyFile(officersMachineConfig()));
    var _ =
        southFolder.joinLine(
            north
                .createLine("Group", partyFile(officersMachineConfig()), RANDOM)
                .encoded()
                .encode(),
            partyFile(southConfig()));
    officersMachineSettings(hostAndPort(network.advertisedAddress(OFFICERS_MACHINE)))
        .writeIfAbsent(dataFolder(OFFICERS_MACHINE));
    for (String each : machines) {
      if (!each.equals(OFFICERS_MACHINE)) {
        MachineFolder.create(
            officersMachineConfig(),
            exportPartyFile(officersMachineConfig()),
            dataFolder(each),
            each,
            "127.0.0.1:" + peerPortsByName.get(each),
            hostAndPort(network.advertisedAddress(each)));
      }
    }
    this.south = Node.start(southConfig());
    if (usesSimulatedLinks) {
      // A host always begins as a single machine, so run the desk machine alone to agree on the
      // first terms.
      try (Node singleNode =
          Node.start(officersMachineSettings(null).toNodeConfig(dataFolder(OFFICERS_MACHINE)))) {
        TermsAgreement.agreeOnFirstTerms(
            singleNode, partyFile(officersMachineConfig()), south, partyFile(southConfig()));
      }
    }
  }

  /** Returns the data folder of a machine or of South. */
  public Path dataFolder(String name) {
    return folder.resolve(name);
  }

  /** Sends a STOP from South and returns its id. */
  public String sendStopFromSouth() {
    Reply reply = south.api().submit(MessageRequest.Send.toAll(MessageKind.STOP, null, null));
    assertThat(reply.done()).as(reply.toString()).isTrue();
    return Objects.requireNonNull(reply.id());
  }

  /** Returns whether South's copy of the record contains the statement. */
  public boolean isRecorded(String statementId) {
    return KillableHost.recordedStatementIds(south).contains(statementId);
  }

  public Node south() {
    return south;
  }

  private URI peerUri(String name) {
    return URI.create("https://127.0.0.1:" + Objects.requireNonNull(peerPortsByName.get(name)));
  }

  private static String hostAndPort(ListenAddress address) {
    return address.host() + ":" + address.port();
  }

  /**
   * Starts, in the test's process, a host machine that only orders statements and does not serve
   * officers.
   */
  public HostMachine startMachineInProcess(String name, long snapshotIntervalEntries)
      throws IOException {
    return SnapshottingMachines.startAdditionalHostMachine(
        NodeConfigFile.readFrom(dataFolder(name)).toNodeConfig(dataFolder(name)),
        snapshotIntervalEntries);
  }

  /** Returns the controller of the host machines that run as child processes. */
  public HostProcesses processes() {
    return processes;
  }

  public GroupNetwork network() {
    return network;
  }

  private NodeConfigFile officersMachineSettings(@Nullable String machineListenAddress) {
    return NodeConfigFile.forParty(NORTH)
        .withSetting("node", OFFICERS_MACHINE)
        .withSetting("host", NORTH)
        .withSetting("peers", Map.of(SOUTH, peerUri(SOUTH).toString()))
        .withSetting("peer-listen", "127.0.0.1:" + peerPortsByName.get(OFFICERS_MACHINE))
        .withSetting("machine-listen", machineListenAddress);
  }

  /** Returns the configuration of the desk machine. */
  public NodeConfig officersMachineConfig() {
    return officersMachineSettings(hostAndPort(network.advertisedAddress(OFFICERS_MACHINE)))
        .toNodeConfig(dataFolder(OFFICERS_MACHINE));
  }

  NodeConfig southConfig() {
    return new NodeConfig(
        dataFolder(SOUTH),
        SOUTH,
        "a",
        "127.0.0.1",
        0,
        NORTH,
        Map.of(NORTH, northAddresses()),
        List.of("duty"),
        "duty officer",
        Mode.LIVE,
        new TlsConfig(
            false,
            new ListenAddress("127.0.0.1", Objects.requireNonNull(peerPortsByName.get(SOUTH))),
            List.of()),
        List.of(),
        TrafficConfig.WITHOUT_FEEDS);
  }

  private List<URI> northAddresses() {
    return peerPortsByName.keySet().stream()
        .filter(each -> !each.equals(SOUTH))
        .map(this::peerUri)
        .toList();
  }

  private static PartyKeys openKeys(NodeConfig config) throws IOException {
    Files.createDirectories(config.data());
    return PartyKeys.openOrGenerate(config.data().resolve("keys"), RANDOM);
  }

  private static PartyFile partyFile(NodeConfig config) throws IOException {
    PartyKeys keys = openKeys(config);
    return LineFolder.buildOwnPartyFile(
        config,
        keys,
        List.of(),
        Optional.of(
            TlsIdentity.loadOrCreateAuthority(config.data(), config.party(), CLOCK, RANDOM)));
  }

  private static byte[] exportPartyFile(NodeConfig config) throws IOException {
    return LineFolder.exportPartyFile(partyFile(config), openKeys(config), CLOCK, RANDOM);
  }

  public PartyKeys northKeys() throws IOException {
    return openKeys(officersMachineConfig());
  }

  public LineId lineId() throws IOException {
    return new LineFolder(dataFolder(OFFICERS_MACHINE)).readGenesis().orElseThrow().lineId();
  }

  /** Returns a transport to all of North's machines that uses South's TLS identity. */
  public HttpPeerTransport newTransport() throws IOException {
    return newTransport(northAddresses());
  }

  /**
   * Returns South's warnings, except those about messages that nobody at North has acknowledged.
   */
  public List<Views.Trouble> southWarnings() {
    return south().api().line().troubles().stream()
        .filter(each -> !each.code().startsWith("unheard-"))
        .toList();
  }

  /** Returns a transport to a single machine of North. */
  HttpPeerTransport newTransport(String name) throws IOException {
    return newTransport(List.of(peerUri(name)));
  }

  private HttpPeerTransport newTransport(List<URI> addresses) throws IOException {
    return new HttpPeerTransport(
        Map.of(NORTH, addresses),
        NodeTls.open(southConfig(), CLOCK, RANDOM, new Warnings(CLOCK, () -> {})),
        CLOCK);
  }

  /** Adds a running machine to the group, by a request to the machine {@code contactedMachine}. */
  public void addMachine(String contactedMachine, String machine)
      throws IOException, InterruptedException {
    assertThat(
            processes.executeCommand(
                contactedMachine, "add " + hostAndPort(network.advertisedAddress(machine))))
        .startsWith(machine + "-");
  }

  /**
   * Removes {@code machine} from the host group, by a request to the machine {@code
   * contactedMachine}.
   */
  public void removeMachine(String contactedMachine, String machine)
      throws IOException, InterruptedException {
    var _ =
        processes.executeCommand(contactedMachine, "remove " + memberId(contactedMachine, machine));
  }

  /**
   * Replaces the machine {@code lostMachine} with {@code machine} in the host group, by a request
   * to the machine {@code contactedMachine}.
   */
  public void replaceMachine(String contactedMachine, String lostMachine, String machine)
      throws IOException, InterruptedException {
    var _ =
        processes.executeCommand(
            contactedMachine,
            "replace "
                + memberId(contactedMachine, lostMachine)
                + " "
                + hostAndPort(network.advertisedAddress(machine)));
  }

  private String memberId(String contactedMachine, String machine) throws IOException {
    return listMembers(contactedMachine).stream()
        .filter(each -> machineName(each).equals(machine))
        .findFirst()
        .orElseThrow()
        .id();
  }

  /**
   * Returns the name that the test uses for a member of the host group. The desk machine has the
   * member id "self", because it first ran as a host of one machine.
   */
  private static String machineName(GroupAdmin.Machine machine) {
    return machine.id().equals("self") ? OFFICERS_MACHINE : machine.id().substring(0, 1);
  }

  /**
   * Returns an administration client that connects to the given machine. The client can add and
   * remove machines only if the group does not use simulated network links.
   */
  public GroupAdmin adminClient(String contactedMachine) throws IOException {
    return new GroupAdmin(
        network.realAddress(contactedMachine),
        MachineTls.forAdministration(dataFolder(OFFICERS_MACHINE), NORTH, CLOCK, RANDOM));
  }

  /** Returns the members of the group according to the given machine. */
  public List<GroupAdmin.Machine> listMembers(String contactedMachine) throws IOException {
    return adminClient(contactedMachine).listMachines();
  }

  /** Waits until a running machine is the leader, and returns its name. */
  public String awaitLeader() throws IOException {
    List<String> leaders = new ArrayList<>();
    Await.atMost(WAIT_TIMEOUT)
        .pollingEvery(POLL_INTERVAL)
        .until(
            () -> {
              for (GroupAdmin.Machine each : listMembers(processes.anyRunningMachine())) {
                String name = machineName(each);
                if (each.leads() && processes.isRunning(name)) {
                  leaders.add(name);
                }
              }
              return !leaders.isEmpty();
            },
            "a leader");
    return leaders.getFirst();
  }

  /** Submits a statement to one machine and returns the HTTP status, or -1 if it is unreachable. */
  public int submitAndGetHttpStatus(String machine, Statement statement) {
    try (HttpPeerTransport client = newTransport(machine)) {
      return client.post(NORTH, Call.STATEMENTS, statement.bytes()).status();
    } catch (IOException e) {
      return -1;
    }
  }

  /** Returns the number of entries that a machine has published, or -1 if it is unreachable. */
  public long publishedEntryCount(String machine) {
    try (HttpPeerTransport client = newTransport(List.of(peerUri(machine)))) {
      PeerReply answer = client.readFile(NORTH, Log.OUTCOMES, "checkpoint", 100_000);
      return answer.status() == 200
          ? Long.parseLong(
              new String(answer.body(), StandardCharsets.UTF_8)
                  .lines()
                  .skip(1)
                  .findFirst()
                  .orElse(""))
          : 0;
    } catch (IOException e) {
      return -1;
    }
  }

  /** Waits until the condition is true, and fails on timeout. */
  public void waitUntil(BooleanSupplier condition, String description) {
    Waiting.until(condition, description, WAIT_TIMEOUT, Map.of(SOUTH, south));
  }

  @Override
  public void close() throws IOException {
    processes.close();
    network.close();
    south.close();
  }
}
