package hotline.node.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.Views;
import hotline.line.body.ChainBody;
import hotline.line.body.Kind;
import hotline.line.body.TermsBody;
import hotline.node.base.HeadlessNodes;
import hotline.node.base.Threads;
import hotline.node.cache.CacheFolder;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.order.RatisSequencer;
import hotline.node.peer.PeerEndpoints;
import hotline.node.store.NodeDatabase;
import hotline.node.wiring.Environment;
import hotline.node.wiring.Node;
import hotline.record.merkle.Merkle;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import hotline.testkit.ChildJvmLauncher;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A host that runs in a child process so that tests can kill it. Four writers submit statements as
 * fast as they are acknowledged, a few STOPs are sent, and each acknowledgement is printed as
 * {@code ACK id}. The process exits when its output is closed, or after a given number of
 * acknowledgements.
 */
public final class KillableHost {
  private static final int WRITER_COUNT = 4;
  private static final int STOP_MESSAGE_COUNT = 3;
  private static final Duration SUBMISSION_TIMEOUT = Duration.ofMinutes(10);

  /**
   * The reason given in each filler statement, which refuses some terms. It has the maximum length,
   * so that the sequencer's log grows quickly.
   */
  private static final String FILLER_REFUSAL_REASON = "no".repeat(250);

  private static final MessageRequest.Send STOP_REQUEST =
      MessageRequest.Send.toAll(MessageKind.STOP, null, null);

  /**
   * The number of acknowledgements that remain to be printed before the process exits. Guarded by
   * the class's monitor.
   */
  private static long acknowledgementsLeft = Long.MAX_VALUE;

  private KillableHost() {}

  /**
   * Returns the launcher for the child processes of all node tests. Its class path omits the Amazon
   * Corretto Crypto Provider, whose self-test delays each start by half a second. The other
   * signature providers are slower but give the same results.
   */
  public static ChildJvmLauncher childLauncher() throws IOException {
    return ChildJvmLauncher.createWithAotCache(
        256,
        part -> !part.contains("AmazonCorrettoCryptoProvider"),
        folder -> List.of(KillableHost.class.getName(), createHostFolder(folder).toString(), "40"));
  }

  /** Creates a line with terms in force, stops it, and returns the host's data folder. */
  public static Path createHostFolder(Path folder) throws IOException {
    try (TwoNodes line = TwoNodes.forRunningTest(folder).start().agreeOnTerms()) {
      return line.dataFolder(TwoNodes.NORTH).toRealPath();
    }
  }

  static NodeConfig hostConfig(Path dataFolder) {
    return NodeConfigFile.parse("party = 'north'").toNodeConfig(dataFolder);
  }

  static Node start(Path dataFolder) throws IOException {
    return start(dataFolder, CacheFolder.SNAPSHOT_INTERVAL_ENTRIES);
  }

  private static Node start(Path dataFolder, int snapshotIntervalEntries) throws IOException {
    return HeadlessNodes.start(
        hostConfig(dataFolder),
        new Environment(
            InstantSource.system(),
            new SecureRandom(),
            _ -> new UnreachableTransport(),
            false,
            Threads.system(),
            RatisSequencer::of,
            NodeDatabase.Opener.FILE_OPENER,
            snapshotIntervalEntries));
  }

  /**
   * Restarts the host on the given data folder, and asserts that every acknowledged statement is
   * either recorded exactly once or still in the outbox. The order needs no separate check, because
   * each statement refers to its predecessor and would be rejected out of order.
   */
  public static void assertAcknowledgedStatementsSurviveRestart(
      Path dataFolder, Collection<String> acknowledgedIds) throws IOException {
    try (Node node = start(dataFolder)) {
      assertThat(node.api().urgentOnly()).as("the record opens").isEmpty();
      // Read the outbox first, so that a statement that leaves it meanwhile is found in the record.
      Set<String> waiting =
          node.api().line().outbox().statements().stream()
              .map(Views.Outbox.Waiting::id)
              .collect(Collectors.toSet());
      List<String> recorded = recordedStatementIds(node);
      Set<String> missing = new LinkedHashSet<>(acknowledgedIds);
      recorded.forEach(missing::remove);
      assertThat(missing.stream().filter(id -> !waiting.contains(id)))
          .as("acknowledged statements that are missing")
          .isEmpty();
      assertThat(missing)
          .as("statements in the outbox are shown as messages")
          .allMatch(id -> node.api().messages().message(id).isPresent());
      assertThat(recorded).doesNotHaveDuplicates();
    }
  }

  /** Returns the ids of all of a node's entries, in order. */
  static List<String> recordedStatementIds(Node node) {
    List<String> ids = new ArrayList<>();
    for (List<Views.Entry> page = node.api().record().entries(0, 1000);
        !page.isEmpty();
        page = node.api().record().entries(ids.size(), 1000)) {
      page.forEach(each -> ids.add(each.id()));
    }
    return ids;
  }

  /**
   * Reads acknowledgements from a host process, kills it after {@code ackCount} of them, and
   * returns all the ids that it printed.
   */
  public static List<String> readAcknowledgementsAndKill(Process process, int ackCount)
      throws IOException {
    List<String> ids = new ArrayList<>();
    try (BufferedReader out = process.inputReader(StandardCharsets.US_ASCII)) {
      String text = out.readLine();
      while (text != null) {
        if (text.matches("ACK [0-9a-f]{64}")) {
          ids.add(text.substring(4));
          if (ids.size() == ackCount) {
            // Continue reading, because acknowledgements that are already in the pipe count too.
            boolean _ = process.toHandle().destroyForcibly();
          }
        }
        text = out.readLine();
      }
    } finally {
      process.destroyForcibly();
      process.onExit().join();
    }
    return ids;
  }

  /**
   * Runs the host. The arguments are the data folder, optionally the number of acknowledgements
   * after which to exit, and optionally the snapshot interval.
   */
  public static void main(String[] arguments) throws IOException {
    Path dataFolder = Path.of(arguments[0]);
    if (arguments.length > 1) {
      acknowledgementsLeft = Long.parseLong(arguments[1]);
    }
    PartyKeys keys = PartyKeys.openOrGenerate(dataFolder.resolve("keys"), new SecureRandom());
    LineId line = new LineFolder(dataFolder).readGenesis().orElseThrow().lineId();
    Node node =
        start(
            dataFolder,
            arguments.length > 2
                ? Integer.parseInt(arguments[2])
                : CacheFolder.SNAPSHOT_INTERVAL_ENTRIES);
    for (int i = 0; i < WRITER_COUNT; i++) {
      Thread.ofPlatform().start(() -> submitForever(node.peers(), keys, line));
    }
    for (int i = 0; i < STOP_MESSAGE_COUNT; i++) {
      Reply reply = node.api().submit(STOP_REQUEST);
      if (reply.done()) {
        printAcknowledgement(Objects.requireNonNull(reply.id()));
      }
    }
  }

  private static void submitForever(PeerEndpoints host, PartyKeys keys, LineId line) {
    Chain chain = newNorthRootKeyChain(new SecureRandom());
    StatementId previous = null;
    for (long sequence = 0; ; sequence++) {
      Statement next = signFillerStatement(keys, line, chain, sequence, previous);
      // Pause between attempts. While the host verifies its state after a start, it accepts no
      // statements and needs the CPU.
      Waiting.until(
          () -> host.post(PeerEndpoints.Call.STATEMENTS, next.bytes()).status() == 200,
          "the host accepts the statement",
          SUBMISSION_TIMEOUT,
          Map.of());
      previous = next.id();
      printAcknowledgement(next.id().toString());
    }
  }

  private static synchronized void printAcknowledgement(String id) {
    System.out.println("ACK " + id);
    // Exit if the test has closed the pipe, so that no orphan process remains.
    if (System.out.checkError() || --acknowledgementsLeft <= 0) {
      System.exit(0);
    }
  }

  /** Returns a new chain for North's root key. */
  public static Chain newNorthRootKeyChain(SecureRandom random) {
    return new Chain(
        "north", "root", new Incarnation(random.nextLong(), random.nextLong()), Lane.ROUTINE);
  }

  /**
   * Signs a statement that only serves to fill the record. For sequence number 0 it is the BEGIN
   * statement of the chain. Otherwise it refuses terms that nobody proposed, so it is recorded but
   * has no effect.
   */
  public static Statement signFillerStatement(
      PartyKeys keys, LineId line, Chain chain, long sequence, @Nullable StatementId previous) {
    boolean isFirst = sequence == 0;
    Header header =
        new Header(
            line,
            chain,
            sequence,
            previous,
            null,
            null,
            Mode.LIVE,
            (isFirst ? Kind.BEGIN : Kind.TERMS_REFUSE).code(),
            1_000_000 + sequence);
    return Statements.sign(
        keys.root(),
        header,
        isFirst
            ? new ChainBody.Begin(List.of(), Optional.empty()).content()
            : new TermsBody.Refuse(Merkle.EMPTY_ROOT, FILLER_REFUSAL_REASON).content());
  }
}
