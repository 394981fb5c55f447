package hotline.bench;

import hotline.line.body.ChainBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.party.Genesis;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.outbox.ChainSigner;
import hotline.node.outbox.Outbox;
import hotline.node.outbox.OutboxSender;
import hotline.node.peer.HttpPeerTransport;
import hotline.node.peer.Submitter;
import hotline.node.record.UnavailableRecord;
import hotline.node.record.follower.RemoteSubmitter;
import hotline.node.record.keys.Keyring;
import hotline.node.store.FramedFile;
import hotline.node.tls.NodeTls;
import hotline.record.signature.Signer;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Submits statements to the host as a real node does, using the node's own classes. It signs a
 * statement, syncs its outbox, sends the statement, and then verifies and stores the host's
 * promise. It does not copy the record. This class is thread-safe.
 */
final class NodeWriter implements Writers.Writer, Submitter {
  /** A message whose statement has about {@link Writers#ENTRY_BYTES} bytes. */
  static final MessageBody.Message SAMPLE_MESSAGE =
      new MessageBody.Message(
          Kind.TEXT,
          List.of(),
          Optional.empty(),
          Optional.of("x".repeat(95)),
          Optional.of("en"),
          Optional.empty(),
          Optional.empty(),
          List.of());

  private final Map<StatementId, CompletableFuture<Boolean>> pendingResults =
      new ConcurrentHashMap<>();
  private final FramedFile promiseFile;
  private final Submitter hostSubmitter;
  private final ChainSigner signer;
  private final OutboxSender sender;

  /**
   * Creates a writer that signs with North's keys from the folder {@code data}, and submits to the
   * host on the given loopback port. With TLS, it connects as South's node.
   */
  NodeWriter(int port, Path data, boolean useTls) throws IOException {
    String north = LoopbackLine.NORTH;
    Path tempFolder = Files.createTempDirectory(data.resolveSibling(""), "writers");
    LineFolder south = new LineFolder(data.resolveSibling(LoopbackLine.SOUTH));
    Genesis genesis = south.readGenesis().orElseThrow();
    LineId line = genesis.lineId();
    InstantSource clock = InstantSource.system();
    SecureRandom random = new SecureRandom();
    Signer key = PartyKeys.openOrGenerate(data.resolve("keys"), random).node();
    Outbox outbox = Outbox.open(tempFolder.resolve("outbox"));
    promiseFile = FramedFile.open(tempFolder.resolve("promises")).file();
    hostSubmitter =
        new RemoteSubmitter(
            line,
            new Keyring(
                genesis, north, south.readPartyFiles(), UnavailableRecord.of(line, clock, key)),
            transportToHost(port, data, useTls),
            (_, promise) -> persistPromise(promise.bytes()));
    signer =
        new ChainSigner(
            line,
            north,
            "a",
            Mode.LIVE,
            key,
            outbox,
            clock,
            random,
            () -> new ChainBody.Begin(List.of(), Optional.empty()));
    sender =
        new OutboxSender(
            outbox,
            this,
            _ -> false,
            Threads.system(),
            (refused, _) -> resultOf(refused.id()).complete(false));
    sender.start();
  }

  private static HttpPeerTransport transportToHost(int port, Path data, boolean useTls)
      throws IOException {
    URI address = URI.create((useTls ? "https" : "http") + "://127.0.0.1:" + port);
    Map<String, List<URI>> peers = Map.of(LoopbackLine.NORTH, List.of(address));
    if (!useTls) {
      return new HttpPeerTransport(peers);
    }
    InstantSource clock = InstantSource.system();
    NodeConfig south =
        NodeConfigFile.forParty(LoopbackLine.SOUTH)
            .toNodeConfig(data.resolveSibling(LoopbackLine.SOUTH));
    return new HttpPeerTransport(
        peers,
        NodeTls.open(south, clock, new SecureRandom(), new Warnings(clock, () -> {})),
        clock);
  }

  private void persistPromise(byte[] promise) {
    try {
      promiseFile.append(promise);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void write() throws IOException {
    StatementId id = signer.submit(SAMPLE_MESSAGE, ChainSigner.SigningBasis.NONE).id();
    sender.wake();
    if (!resultOf(id).completeOnTimeout(false, 30, TimeUnit.SECONDS).join()) {
      throw new IOException("A statement was not recorded. " + sender.lastError());
    }
    pendingResults.remove(id);
  }

  private CompletableFuture<Boolean> resultOf(StatementId id) {
    return pendingResults.computeIfAbsent(id, _ -> new CompletableFuture<>());
  }

  @Override
  public SubmissionResult submit(byte[] bytes) throws IOException {
    SubmissionResult submission = hostSubmitter.submit(bytes);
    if (submission instanceof SubmissionResult.Ordered
        && Statements.parse(bytes) instanceof Statement statement) {
      markRecorded(statement);
    }
    return submission;
  }

  @Override
  public int submitBatch(List<Statement> batch) {
    return markRecorded(batch, hostSubmitter.submitBatch(batch));
  }

  @Override
  public int submitPipelinedBatch(List<Statement> batch) {
    return markRecorded(batch, hostSubmitter.submitPipelinedBatch(batch));
  }

  @Override
  public int bytesInFlightMax() {
    return hostSubmitter.bytesInFlightMax();
  }

  private int markRecorded(List<Statement> batch, int count) {
    batch.subList(0, count).forEach(this::markRecorded);
    return count;
  }

  private void markRecorded(Statement statement) {
    sender.onRecorded(statement.id());
    resultOf(statement.id()).complete(true);
  }
}
