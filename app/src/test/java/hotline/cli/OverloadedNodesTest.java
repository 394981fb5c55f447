package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.OverloadClients.RequestKind;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.site.ListenAddress;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import hotline.testkit.Suite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that STOPs are sent and received while both nodes have little memory and all their ports
 * are overloaded. North serves its pages over TLS, and South in plain text.
 */
@Timeout(900)
@LongTest
@RealTime
class OverloadedNodesTest {
  private static final boolean IS_LONG_SUITE = Suite.isLong();

  /** A number of connections that exceeds the limit of a port. */
  private static final int IDLE_CONNECTION_COUNT = IS_LONG_SUITE ? 600 : 300;

  /**
   * The number of clients for each kind of request that makes the node perform a handshake or
   * render a page.
   */
  private static final int CLIENTS_PER_REQUEST_KIND = IS_LONG_SUITE ? 200 : 30;

  private static final int OVERLOAD_ROUNDS = IS_LONG_SUITE ? 2 : 1;
  private static final int BYTES_PER_MIB = 1 << 20;

  /**
   * A process setup that limits the heap to 256 MiB. It overrides the default limit, because the
   * JVM uses the last of repeated options.
   */
  private static final NodeSubprocess.ProcessSetup SMALL_HEAP_SETUP =
      (process, _) ->
          process
              .command()
              .addAll(
                  process.command().indexOf("-cp"),
                  List.of("-Xmx256m", "-XX:+ExitOnOutOfMemoryError"));

  @TempDir private Path temp;
  private TwoPartyLine line;
  private final List<NodeSubprocess> nodes = new ArrayList<>();
  private final List<OverloadClients> clientGroups = new ArrayList<>();

  /** The ports of a node: its web port, whether that uses TLS, and its peer port. */
  private record NodePorts(int webPort, boolean usesTls, int peerPort) {}

  @BeforeEach
  void startNodes() throws IOException {
    line = TwoPartyLine.createWithTls(temp, "127.0.0.1");
    Path password = Files.writeString(temp.resolve("password"), OverloadClients.PASSWORD + "\n");
    for (Path data : List.of(line.northData, line.southData)) {
      runSuccessfully("officer add --data", data, "vera --role viewer --password-file", password);
      NodeSubprocess node =
          new NodeSubprocess(
              data.getFileName().toString(), data, readPorts(data).webPort(), SMALL_HEAP_SETUP);
      nodes.add(node);
      node.start();
    }
  }

  @AfterEach
  void stopNodes() throws IOException {
    closeClientGroups();
    nodes.forEach(NodeSubprocess::close);
  }

  private static NodePorts readPorts(Path data) throws IOException {
    NodeConfig config = NodeConfigFile.readFrom(data).toNodeConfig(data);
    ListenAddress peers = Objects.requireNonNull(config.tls().peers());
    return new NodePorts(config.port(), config.tls().pages(), peers.port());
  }

  private OverloadClients addClientGroup(int port, boolean secured) {
    OverloadClients clients = new OverloadClients(port, secured);
    clientGroups.add(clients);
    return clients;
  }

  private void closeClientGroups() throws IOException {
    for (OverloadClients each : clientGroups) {
      each.close();
    }
    clientGroups.clear();
  }

  @Test
  void stopIsSentAndReceivedUnderOverload() throws Exception {
    List<Path> both = List.of(line.northData, line.southData);
    for (int round = 0; round < OVERLOAD_ROUNDS; round++) {
      for (Path data : both) {
        NodePorts ports = readPorts(data);
        addClientGroup(ports.peerPort(), false)
            .addClients(IDLE_CONNECTION_COUNT, RequestKind.NOTHING, "", 0);
        addClientGroup(ports.webPort(), false)
            .addClients(IDLE_CONNECTION_COUNT, RequestKind.NOTHING, "", 0);
        addClientGroup(ports.webPort(), ports.usesTls())
            .addClients(CLIENTS_PER_REQUEST_KIND, RequestKind.HALF_A_HEAD, "", 0)
            .addClients(CLIENTS_PER_REQUEST_KIND, RequestKind.MANY_HEADERS, "", 0)
            .addClients(CLIENTS_PER_REQUEST_KIND, RequestKind.A_LARGE_SIGN_IN, "", 0)
            .addClients(4, RequestKind.AN_ENDLESS_LINE, "", 16 * BYTES_PER_MIB);
      }
      assertStopsAreDelivered("unauthenticated clients");
      for (Path data : both) {
        NodePorts ports = readPorts(data);
        String token = "Authorization: Bearer " + Files.readString(data.resolve("api.token"));
        OverloadClients authenticated = addClientGroup(ports.webPort(), ports.usesTls());
        String viewer = authenticated.signIn("vera");
        authenticated
            .addClients(CLIENTS_PER_REQUEST_KIND, RequestKind.A_LOOK_AT_CHANGES, viewer, 0)
            .addClients(CLIENTS_PER_REQUEST_KIND, RequestKind.A_LOOK_AT_A_PAGE, viewer, 0)
            .addClients(CLIENTS_PER_REQUEST_KIND, RequestKind.A_SIGN_IN, "", 0)
            .addClients(
                CLIENTS_PER_REQUEST_KIND, RequestKind.A_FILE, token.strip(), 2 * BYTES_PER_MIB);
      }
      assertStopsAreDelivered("authenticated clients");
    }
  }

  /** Waits for an alarm. A query can time out on a busy machine, and is then retried. */
  private static void awaitAlarm(Path data, String id) {
    Cli.CommandResult result;
    do {
      result = Cli.run("message alarms --json --data", data);
    } while (result.code() != 0
        || !TwoPartyLine.hasElementWithField(result.outputAsJson(), "id", id));
  }

  /** Sends one STOP in each direction, and waits until each raises an alarm at the other side. */
  private void assertStopsAreDelivered(String load) throws IOException {
    long startNs = System.nanoTime();
    String north = TwoPartyLine.submit(line.northData, "stop");
    String south = TwoPartyLine.submit(line.southData, "stop");
    long submittedNs = System.nanoTime();
    awaitAlarm(line.southData, north);
    awaitAlarm(line.northData, south);
    if (IS_LONG_SUITE) {
      System.out.printf(
          "with %s: two STOPs submitted in %d ms, received in %d ms%n",
          load, (submittedNs - startNs) / 1_000_000, (System.nanoTime() - submittedNs) / 1_000_000);
    }
    assertThat(clientGroups).isNotEmpty();
    closeClientGroups();
  }
}
