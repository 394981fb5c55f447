package hotline.node.wiring;

import hotline.line.LineState;
import hotline.line.overtaking.UndoneSuspension;
import hotline.line.party.PartyTerms;
import hotline.node.base.CloseStack;
import hotline.node.config.NodeConfig;
import hotline.node.direct.DirectStore;
import hotline.node.facts.Confirmations;
import hotline.node.outbox.ChainSigner;
import hotline.node.outbox.Outbox;
import hotline.node.outbox.OutboxSender;
import hotline.node.outbox.VerifiedRecord;
import hotline.node.peer.Submitter;
import hotline.node.record.LocalRecord;
import hotline.node.record.RecordCache;
import hotline.node.record.follower.Follower;
import hotline.node.record.follower.RemoteSubmitter;
import hotline.node.record.host.Host;
import hotline.node.record.host.StatementIntake;
import hotline.node.record.keys.Keyring;
import hotline.node.service.common.RecordView;
import hotline.node.service.common.ServiceContext;
import hotline.node.service.common.SigningKeyCheck;
import hotline.node.service.common.StatementService;
import hotline.node.stick.OfflineTransferStore;
import hotline.node.store.DiskFullException;
import hotline.node.succession.SignedState;
import hotline.record.note.NoteSigner;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Assembles the record, the outbox and the signers, or empty placeholders while the record is
 * unusable.
 */
final class RecordWiring implements Closeable {
  /** The free disk space, in bytes, that the node requires before it opens the record. */
  private static final int STARTUP_FREE_DISK_BYTES_MIN = 1 << 18;

  /** A submitter that always fails, for use while the record is unavailable. */
  static final Submitter UNAVAILABLE_SUBMITTER =
      _ -> {
        throw new IOException("this node cannot use its record");
      };

  private final BaseWiring base;
  private final CloseStack resources = new CloseStack();
  private final Confirmations confirmations = new Confirmations();
  private final LocalRecord record;
  private final Keyring keyring;
  private Optional<Host> host = Optional.empty();
  private Optional<Follower> follower = Optional.empty();
  private final Submitter submitter;
  private final Outbox outbox;
  private final DirectStore directStore;
  private final ChainSigner rootSigner;
  private final ServiceContext context;

  /** Opens the record and the outbox in the data folder. */
  static RecordWiring open(BaseWiring base) throws IOException {
    requireFreeSpace(base.config().data());
    RecordWiring wiring = new RecordWiring(base, RecordWiring::openRecordComponents);
    base.urgentMessages().onRecordOpened(wiring.confirmations, wiring.context.stick());
    return wiring;
  }

  /**
   * Creates an instance for use while the record is unavailable. Its record and outbox are
   * placeholders that store nothing.
   */
  static RecordWiring createPlaceholder(BaseWiring base) throws IOException {
    return new RecordWiring(base, RecordWiring::createPlaceholderComponents);
  }

  /**
   * The components that are real while the record is open, and are placeholders while it is
   * unavailable.
   */
  private record RecordComponents(
      LocalRecord record,
      Keyring keyring,
      Submitter submitter,
      Outbox outbox,
      OfflineTransferStore stick,
      DirectStore direct) {}

  private interface RecordComponentsFactory {
    RecordComponents create(RecordWiring wiring) throws IOException;
  }

  private RecordWiring(BaseWiring base, RecordComponentsFactory factory) throws IOException {
    this.base = base;
    try {
      RecordComponents parts = factory.create(this);
      record = parts.record();
      keyring = parts.keyring();
      submitter = parts.submitter();
      outbox = parts.outbox();
      directStore = parts.direct();
      rootSigner = newChainSigner(PartyTerms.ROOT_NODE);
      OutboxSender sender =
          resources.register(
              new OutboxSender(
                  outbox,
                  submitter,
                  new RecordedRefusals(
                      record,
                      List.of(
                          base.keys().node().publicKey().id(),
                          base.keys().root().publicKey().id())),
                  base.environment().threads(),
                  this::onStatementRefused));
      context = createServiceContext(sender, parts.stick());
    } catch (IOException | RuntimeException | LinkageError e) {
      close();
      throw e;
    }
  }

  private RecordComponents openRecordComponents() throws IOException {
    Environment environment = base.environment();
    Path dataFolder = base.config().data();
    var cache = RecordCache.open(dataFolder, base.keys().outcome(), environment.snapshotInterval());
    LocalRecord localRecord =
        resources.register(
            LocalRecord.open(dataFolder, base.genesis().lineId(), environment.clock(), cache));
    localRecord.pushFactsTo(base.placeholder());
    Keyring recordKeyring = base.keyring().withRecord(localRecord);
    return new RecordComponents(
        localRecord,
        recordKeyring,
        openHostOrFollower(dataFolder, localRecord, recordKeyring),
        resources.register(Outbox.open(dataFolder.resolve("outbox"), base.waitingWatches())),
        resources.register(OfflineTransferStore.open(dataFolder.resolve("stick"))),
        resources.register(DirectStore.open(dataFolder.resolve("direct"))));
  }

  private RecordComponents createPlaceholderComponents() throws IOException {
    Path dataFolder = base.config().data();

    return new RecordComponents(
        base.placeholder(),
        base.keyring(),
        UNAVAILABLE_SUBMITTER,
        resources.register(Outbox.unavailable(dataFolder.resolve("outbox"), base.waitingWatches())),
        resources.register(OfflineTransferStore.unavailable(dataFolder.resolve("stick"))),
        resources.register(DirectStore.withoutFile(dataFolder.resolve("direct"))));
  }

  /**
   * Throws an exception if the disk has too little free space. A sequencer that started on a full
   * disk would leave its files empty.
   */
  private static void requireFreeSpace(Path dataFolder) throws IOException {
    Path probe = dataFolder.resolve("room");
    try {
      Path _ = Files.write(probe, new byte[STARTUP_FREE_DISK_BYTES_MIN]);
    } catch (IOException e) {
      throw new DiskFullException(
          dataFolder
              + " cannot be written ("
              + e.getMessage()
              + "). Free space or replace the disk.",
          e);
    } finally {
      boolean _ = Files.deleteIfExists(probe);
    }
  }

  private ServiceContext createServiceContext(OutboxSender sender, OfflineTransferStore stick) {
    Environment environment = base.environment();
    NodeConfig config = base.config();
    StatementService statements =
        new StatementService(
            new StatementService.SigningSetup(
                outbox,
                sender,
                newChainSigner(config.node()),
                rootSigner,
                base.urgent(),
                record,
                confirmations,
                base.changes(),
                base.warnings(),
                environment.threads(),
                new SigningKeyCheck(config.party(), config.node(), base.keys(), keyring),
                config.urgentProfile()));
    return new ServiceContext(
        config,
        base.genesis(),
        environment.clock(),
        environment.threads(),
        record,
        keyring,
        statements,
        base.urgent(),
        base.ledger(),
        outbox,
        sender,
        confirmations,
        base.warnings(),
        base.changes(),
        host,
        follower,
        stick,
        base.terrain(),
        base.keepOuts(),
        RecordView.live(record, confirmations, directStore, environment.clock()),
        base.points(),
        environment.limits());
  }

  /**
   * Creates the {@link Host} if this node is the host, or else the {@link Follower}. Returns the
   * submitter through which statements reach the sequencer.
   */
  private Submitter openHostOrFollower(Path dataFolder, LocalRecord record, Keyring keyring)
      throws IOException {
    NodeConfig config = base.config();
    Environment environment = base.environment();
    var genesis = base.genesis();
    var keys = base.keys();
    if (config.isHost()) {
      Host newHost =
          resources.register(
              new Host(
                  new Host.HostDependencies(
                      dataFolder,
                      record,
                      keyring,
                      NoteSigner.log(genesis.recordLogOrigin(), keys.log()),
                      NoteSigner.log(genesis.outcomeLogOrigin(), keys.outcome()),
                      base.transport(),
                      base.warnings(),
                      environment.clock(),
                      environment.threads(),
                      HostMachine.withGroupSequencerIfConfigured(config, environment)
                          .sequencerFactory(),
                      confirmations,
                      base.changes()::increment),
                  config));
      host = Optional.of(newHost);
      newHost.start();
      return new StatementIntake(
          record,
          keyring,
          newHost.sequencer(),
          config.party(),
          config.node(),
          keys.log(),
          environment.clock(),
          environment.threads());
    }
    Follower newFollower =
        resources.register(
            Follower.open(
                new Follower.FollowerDependencies(
                    dataFolder,
                    () -> config.partiesWithAddress(keyring.parties()),
                    record,
                    keyring,
                    NoteSigner.cosigner(genesis.cosignerName(config.party()), keys.cosigner()),
                    () -> keyring.isParty(config.party()),
                    base.transport(),
                    base.warnings(),
                    environment.clock(),
                    environment.threads(),
                    confirmations,
                    this::waitingStatements,
                    base.changes()::increment)));
    follower = Optional.of(newFollower);
    return new RemoteSubmitter(genesis.lineId(), keyring, base.transport(), newFollower::onPromise);
  }

  /** Reads the outbox, which is opened after the follower is created but before it is started. */
  private List<Statement> waitingStatements() {
    return outbox.waitingStatements();
  }

  private ChainSigner newChainSigner(String nodeName) {
    NodeConfig config = base.config();
    boolean isRoot = nodeName.equals(PartyTerms.ROOT_NODE);
    return new ChainSigner(
        base.genesis().lineId(),
        config.party(),
        nodeName,
        config.mode(),
        isRoot ? base.keys().root() : base.keys().node(),
        outbox,
        base.environment().clock(),
        base.environment().random(),
        () ->
            ChainStart.createBeginBody(
                record,
                isRoot && config.isHost() && record.size() == 0
                    ? Optional.of(base.genesis())
                    : Optional.empty()));
  }

  private void onStatementRefused(Statement statement, VerifiedRecord.FinalRefusal refusal) {
    context.statements().onRefused(statement, refusal);
  }

  /** Returns the components that all services share. */
  ServiceContext context() {
    return context;
  }

  /** Returns what has been signed on this line, but is not shown by its recorded state. */
  SignedState signedState() {
    Map<StatementId, Statement> own = new LinkedHashMap<>();
    // The store can hold an older statement that an earlier release removed from the outbox.
    directStore.allStatements().stream()
        .filter(each -> each.party().equals(base.config().party()))
        .filter(each -> outbox.findWaiting(each.id()).isEmpty())
        .forEach(each -> own.put(each.id(), each.statement()));
    outbox.waitingStatements().forEach(each -> own.put(each.id(), each));
    return new SignedState(
        own.values().stream().filter(each -> record.indexOf(each.id()).isEmpty()).toList(),
        record.read(LineState::undoneSuspensions).stream()
            .map(UndoneSuspension::suspension)
            .toList());
  }

  DirectStore directStore() {
    return directStore;
  }

  /** Returns the submitter through which statements reach the sequencer. */
  Submitter submitter() {
    return submitter;
  }

  /** Signs the line's first entry, if this node is the host and the record is empty. */
  void signFirstEntryIfHostRecordIsEmpty() throws IOException {
    if (base.config().isHost() && record.size() == 0) {
      rootSigner.ensureBeginIsDurable();
    }
  }

  @Override
  public void close() throws IOException {
    resources.close();
  }
}
