package hotline.node.wiring;

import hotline.alarms.TodoService;
import hotline.api.alarm.WarningKind;
import hotline.api.query.LineApi;
import hotline.api.query.TodoApi;
import hotline.line.base.RulesVersion;
import hotline.line.base.UnsupportedRulesException;
import hotline.line.disclosure.PartyFile;
import hotline.line.party.Genesis;
import hotline.node.base.ChangeCounter;
import hotline.node.base.CloseStack;
import hotline.node.base.EntryCounts;
import hotline.node.base.Heartbeats;
import hotline.node.base.Loop;
import hotline.node.base.Warnings;
import hotline.node.clock.SettledClock;
import hotline.node.config.NodeConfig;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.ledger.MessageLedger;
import hotline.node.message.OpenUrgentMessages;
import hotline.node.outbox.WaitingWatches;
import hotline.node.own.PrivateStore;
import hotline.node.peer.AbortableTransport;
import hotline.node.peer.HttpPeerTransport;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerMonitor;
import hotline.node.peer.PeerRole;
import hotline.node.peer.PeerTransport;
import hotline.node.peer.SwitchedEndpoints;
import hotline.node.points.PointStore;
import hotline.node.record.LocalRecord;
import hotline.node.record.UnavailableRecord;
import hotline.node.record.keys.Keyring;
import hotline.node.service.NodeApi;
import hotline.node.service.UrgentOnlyService;
import hotline.node.service.WatchServices;
import hotline.node.service.call.CallService;
import hotline.node.service.common.ServiceContext;
import hotline.node.service.keepout.KeepOutService;
import hotline.node.service.message.LedgerWriter;
import hotline.node.service.message.PeerClocks;
import hotline.node.store.DataLock;
import hotline.node.store.DatabaseDamage;
import hotline.node.store.DiskReserve;
import hotline.node.succession.CarryOverService;
import hotline.node.succession.SignedState;
import hotline.node.tls.NodeTls;
import hotline.node.urgent.UrgentLane;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Assembles a node's components. The urgent lane starts first and does not need the record. If the
 * record cannot be opened, the node raises a warning, handles only urgent messages, and retries.
 */
final class NodeWiring implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeWiring.class);

  /** The minimum delay between two attempts to open the record. */
  private static final Duration RECORD_OPEN_RETRY_DELAY_MIN = Duration.ofSeconds(10);

  /** Whether the record, and with it every service that needs the record, can be used. */
  private sealed interface RecordState {}

  /** The open record. Closing {@code peerCalls} aborts its calls to the other parties. */
  private record Open(RecordWiring record, ServiceWiring services, Closeable peerCalls)
      implements RecordState {}

  private record Unavailable(Sentence reason) implements RecordState {}

  private static final Unavailable NOT_OPENED = new Unavailable(Sentence.of("warning.urgent-only"));
  private static final Unavailable REOPENING = new Unavailable(Sentence.of("reply.reopening"));

  private final EntryCounts entryCounts;
  private final WatchWiring watch;
  private final CloseStack resources = new CloseStack();

  // This part of the stack holds the resources that are registered after the constructor.
  private final CloseStack backgroundTasks = new CloseStack();

  private final @Nullable NodeTls tls;
  private final UrgentWiring urgentWiring;
  private final Loop recordOpenLoop;
  private final LedgerWriter ledgerWriter;
  private final PeerMonitor peerMonitor;
  private final CallService calls;
  private final NodeApi api;
  private final TodoService todo;
  private final ConnectorWiring connectorWiring;
  private final PeerEndpoints urgentOnlyPeerEndpoints;
  private final SwitchedEndpoints peerEndpoints;

  /** The components that work without the record. {@link #reconfigure} replaces them. */
  private volatile BaseWiring baseWiring;

  private volatile UrgentWiring.RecordAccess accessWithoutRecord;
  private volatile UrgentOnlyService urgentOnlyService;

  private volatile RecordState recordState = NOT_OPENED;

  /** The delay before the next attempt to open the record. */
  private Duration recordOpenRetryDelay = Duration.ZERO;

  /**
   * Opens the components that do not need the record. The record itself is opened later, by {@link
   * #start}.
   *
   * @param baseUrl returns the URL of the page port, and waits until that port is open
   * @throws IOException if the folder has no line or no keys, or another node is using it
   */
  static NodeWiring openWithoutRecord(
      NodeConfig config, Environment environment, EntryCounts entryCounts, Supplier<String> baseUrl)
      throws IOException {
    Files.createDirectories(config.data());
    DataLock lock = DataLock.acquireAndUpgrade(config.data());
    try {
      return new NodeWiring(config, environment, entryCounts, baseUrl, lock);
    } catch (IOException | RuntimeException failure) {
      lock.close();
      throw failure;
    }
  }

  private NodeWiring(
      NodeConfig config,
      Environment baseEnvironment,
      EntryCounts entryCounts,
      Supplier<String> baseUrl,
      DataLock lock)
      throws IOException {
    this.entryCounts = entryCounts;
    ChangeCounter changes = new ChangeCounter();
    Warnings warnings =
        new Warnings(
            baseEnvironment.clock(),
            changes::increment,
            new Heartbeats(baseEnvironment.threads()::nanoTime));
    Environment environment = baseEnvironment.withWarnings(warnings);
    resources.register(lock);
    try {
      Path data = config.data();
      connectorWiring = new ConnectorWiring(config, this::baseWiring, this::api, baseUrl);
      LineFolder folder = new LineFolder(data);
      Genesis genesis =
          folder
              .readGenesis()
              .orElseThrow(() ->
                  new IOException(
                      data + " has no line yet. Exchange party files, then found or join a line."));
      PartyKeys keys = PartyKeys.openOrGenerate(data.resolve("keys"), environment.random());
      Map<String, PartyFile> parties = SettingsReloader.loadPartyFiles(config, keys);
      tls = config.usesTls() ? TlsWiring.open(config, environment, warnings, resources) : null;
      PeerTransport transport =
          resources.register(
              tls == null
                  ? environment.transportFactory().apply(config.peers())
                  : new HttpPeerTransport(config.peers(), tls, environment.clock()));
      LocalRecord placeholder =
          UnavailableRecord.of(genesis.lineId(), environment.clock(), keys.outcome());
      Keyring keyring =
          new Keyring(genesis, config.hostParty(), parties, placeholder)
              .withoutRecord(SettingsReloader.loadSavedKeys(config));
      config.requireProfileFits(keyring.parties());
      var settledClock =
          resources.register(new SettledClock(data, environment.clock(), environment.threads()));
      PeerClocks peerClocks = new PeerClocks(environment.clock(), warnings);
      accessWithoutRecord =
          new UrgentWiring.RecordAccess(
              placeholder, keyring, RecordWiring.UNAVAILABLE_SUBMITTER, false, () -> {});
      MessageLedger ledger = resources.register(UrgentWiring.createLedger(data, environment));
      this.urgentWiring =
          new UrgentWiring(
              peerClocks,
              settledClock,
              changes,
              warnings,
              environment.threads(),
              ledger,
              accessWithoutRecord);
      UrgentLane urgent =
          resources.register(
              urgentWiring.openLane(config, genesis.lineId(), keys.node(), environment, transport));
      peerClocks.setFurtherBehindListener(urgent::onPeerClockFurtherBehind);
      baseWiring =
          new BaseWiring(
              config,
              environment,
              settledClock,
              changes,
              warnings,
              peerClocks,
              genesis,
              keys,
              keyring,
              transport,
              urgent,
              ledger,
              placeholder,
              new WaitingWatches(),
              new OpenUrgentMessages(
                  config.party(),
                  config.mode(),
                  environment.clock(),
                  urgentWiring::keyring,
                  placeholder::facts,
                  urgent,
                  ledger,
                  environment.limits()),
              new KeepOutService(
                  this::currentKeepOutServices, peerClocks, data, environment.threads()),
              new ReloadableTerrain(config.terrain()),
              new PointStore(data, warnings));
      recordOpenLoop =
          environment
              .threads()
              .newLongRunningLoop(
                  "open the record", WarningKind.URGENT_ONLY.code(), this::reopenRecordIfNeeded);

      urgentOnlyService = createUrgentOnlyService();
      ledgerWriter = new LedgerWriter(this::currentServiceContext, settledClock);
      calls =
          new CallService(
              this::currentServiceContext, this::api, settledClock, transport, keys.node());
      urgentWiring.setStatementListener(calls::onUrgentStatement);
      urgentWiring.setFullNodeTest(party -> baseWiring.config().runsFullNode(party));
      api =
          new NodeApi(
              () -> servedState() instanceof Open open ? open.services().requestService() : null,
              () -> urgentOnlyService,
              this::watchServices,
              connectorWiring.layers(),
              calls,
              baseWiring.keepOuts(),
              connectorWiring.connectors(),
              this::todo);
      todo = TodoWiring.open(baseWiring, api, resources);
      watch =
          new WatchWiring(
              baseWiring,
              connectorWiring,
              todo,
              this::currentKeepOutServices,
              api::requireRequestService);
      urgentOnlyPeerEndpoints = UrgentOnlyEndpoints.create(baseWiring, watch);
      peerEndpoints = new SwitchedEndpoints(urgentOnlyPeerEndpoints, calls::receiveBatch);
      peerMonitor =
          resources.register(
              PeerMonitor.start(
                  config,
                  this.urgentWiring::isParty,
                  party -> baseWiring.config().runsFullNode(party),
                  transport,
                  warnings,
                  environment.clock(),
                  environment.threads()));
      urgentWiring.setPromptReceiptListener(peerMonitor::onPromptReceipt);
    } catch (IOException | RuntimeException failure) {
      resources.close();
      throw failure;
    }
    registerRunningComponents();
  }

  /** Registers the components that must stop before the files close. The last one stops first. */
  private void registerRunningComponents() {
    resources.register(() -> closeIfRecordOpen(Open::record));
    resources.register(baseWiring.urgent());
    resources.register(watch);
    resources.register(() -> closeIfRecordOpen(Open::services));
    resources.register(calls.switchboard()::stopSenders);
    // Closing the transport aborts the calls in progress, so that the loops that made them can end.
    resources.register(baseWiring.transport());
    resources.register(ledgerWriter);
    resources.register(recordOpenLoop);
    resources.register(backgroundTasks);
    resources.register(baseWiring.changes()::close);
    resources.register(calls.switchboard()::endAllCalls);
    resources.register(connectorWiring.connectors());
  }

  private void closeIfRecordOpen(Function<Open, Closeable> part) throws IOException {
    if (recordState instanceof Open open) {
      part.apply(open).close();
    }
  }

  /**
   * Returns the state in which the API is served. A stalled record counts as unavailable, so that
   * routine queries are refused instead of waiting for it.
   */
  private RecordState servedState() {
    return recordState instanceof Open open && open.record().context().record().isStalled()
        ? new Unavailable(Sentence.of("warning.record-stalled"))
        : recordState;
  }

  private Sentence recordUnavailableReason() {
    return servedState() instanceof Unavailable(Sentence reason) ? reason : NOT_OPENED.reason();
  }

  private UrgentOnlyService createUrgentOnlyService() throws IOException {
    // A placeholder has no file and no thread, and a STOP may be using it, so it is never closed.
    RecordWiring placeholder = RecordWiring.createPlaceholder(baseWiring);
    return new UrgentOnlyService(
        placeholder.context(),
        baseWiring.urgentMessages(),
        baseWiring.peerClocks(),
        this::recordUnavailableReason);
  }

  /**
   * Returns the service context of the open record or, if the record is unavailable, the context of
   * the urgent-only service.
   */
  private ServiceContext currentServiceContext() {
    return servedState() instanceof Open open
        ? open.record().context()
        : urgentOnlyService.context();
  }

  private KeepOutService.Services currentKeepOutServices() {
    return servedState() instanceof Open open
        ? open.services().requestService().keepOutServices()
        : urgentOnlyService.keepOutServices();
  }

  void startDiskReserve() {
    backgroundTasks.register(
        DiskReserve.start(
            baseWiring.config().data(), baseWiring.warnings(), baseWiring.environment().threads()));
  }

  /**
   * Starts the urgent lane and then opens the record. If the record cannot be opened, the node
   * handles only urgent messages.
   */
  void start(Runnable startConnectors) {
    baseWiring.urgent().start();
    ledgerWriter.loadOpenMessages();
    // Opening the record can take minutes, during which a STOP must already be paged.
    startConnectors.run();
    recordOpenRetryDelay = tryOpenRecordAndGetNextDelay();
    calls.switchboard().start();
    ledgerWriter.start();
    baseWiring.settledClock().start();
    recordOpenLoop.start();
    // Without ports, the folder is only being read, and nothing may be sent on its behalf.
    if (baseWiring.environment().opensPorts()) {
      Path data = baseWiring.config().data();
      var threads = baseWiring.environment().threads();
      backgroundTasks.register(DatabaseDamage.watch(data, baseWiring.warnings(), threads));
      CarryOverService.startIfNeeded(data, api, baseWiring.warnings(), threads)
          .map(backgroundTasks::register)
          .ifPresent(service -> service.attachTo(baseWiring.keepOuts()));
    }
  }

  /** Applies new settings of live traffic, the connectors or single sign-on to the open record. */
  synchronized void reconfigureInPlace(NodeConfig config) throws IOException {
    baseWiring = baseWiring.withConfigAndKeyring(config, baseWiring.keyring());
    urgentOnlyService = createUrgentOnlyService();
    watch.context().setConfig(config);
    if (recordState instanceof Open open) {
      open.services().applyTrafficSettings();
    } else {
      watch.applySettings();
    }
    baseWiring.changes().increment();
  }

  /**
   * Reopens the record with new settings. The ports, the urgent lane and the alerts continue. As at
   * a start, the closed record sounds only if it stays closed or cannot be opened.
   */
  synchronized void reconfigure(NodeConfig config, Map<String, PartyFile> parties)
      throws IOException {
    Keyring keyring =
        baseWiring
            .keyring()
            .withPartyFiles(parties)
            .withoutRecord(SettingsReloader.loadSavedKeys(config));
    baseWiring = baseWiring.withConfigAndKeyring(config, keyring);
    accessWithoutRecord =
        new UrgentWiring.RecordAccess(
            accessWithoutRecord.record(),
            keyring,
            RecordWiring.UNAVAILABLE_SUBMITTER,
            false,
            () -> {});
    urgentOnlyService = createUrgentOnlyService();
    watch.context().setConfig(config);
    watch.applySettings();
    closeRecord();
    SettingsReloader.clearSettingsWarnings(baseWiring.warnings());
    recordOpenRetryDelay = tryOpenRecordAndGetNextDelay();
  }

  private synchronized Duration reopenRecordIfNeeded() {
    if (recordState instanceof Open
        && DatabaseDamage.isMarked(baseWiring.config().data().resolve(PrivateStore.FILE_NAME))) {
      // The database is recovered when it is opened again.
      closeRecord();
    }
    if (recordState instanceof Open open && open.record().context().record().trust().isUnusable()) {
      baseWiring.warnings().raise(WarningKind.URGENT_ONLY, NOT_OPENED.reason());
      closeRecord();
    }
    Duration pendingDelay = recordOpenRetryDelay;
    recordOpenRetryDelay = Duration.ZERO;
    return recordState instanceof Open
        ? RECORD_OPEN_RETRY_DELAY_MIN
        : pendingDelay.isZero() ? tryOpenRecordAndGetNextDelay() : pendingDelay;
  }

  /**
   * Closes the record and its services, after which the node handles only urgent messages. Also
   * clears the retry delay, so that the next attempt to open the record is made immediately.
   */
  private void closeRecord() {
    recordOpenRetryDelay = Duration.ZERO;
    Open open = recordState instanceof Open current ? current : null;
    try (RecordWiring _ = open == null ? null : open.record();
        ServiceWiring _ = open == null ? null : open.services();
        Closeable _ = open == null ? null : open.peerCalls()) {
      recordState = REOPENING;
      baseWiring.changes().increment();
      if (open != null) {
        // A running request may still need the other parties, so their calls are answered until it
        // ends.
        open.services().requestService().awaitRunningRequests();
      }
      peerEndpoints.switchTo(urgentOnlyPeerEndpoints);
      urgentWiring.setRecordAccess(accessWithoutRecord);
    } catch (IOException failure) {
      LOG.atError().setCause(failure).log("the record did not close cleanly");
    }
  }

  /** Attempts to open the record, and returns the delay before the next check or attempt. */
  private Duration tryOpenRecordAndGetNextDelay() {
    long startNs = baseWiring.environment().threads().nanoTime();
    try {
      openRecordAndServices();
      baseWiring.warnings().clear(WarningKind.URGENT_ONLY);
      baseWiring.urgent().retryDeliveriesNow();
      baseWiring.changes().increment();
      return RECORD_OPEN_RETRY_DELAY_MIN;
    } catch (IOException | RuntimeException | LinkageError failure) {
      Sentence sentence = RecordOpenFailures.describe(failure);
      boolean expected =
          failure instanceof IOException || failure instanceof UnsupportedRulesException;
      if (!expected && !sentence.equals(recordUnavailableReason())) {
        LOG.atError().setCause(failure).log("the record cannot be used");
      }
      recordState = new Unavailable(sentence);
      baseWiring.warnings().raise(WarningKind.URGENT_ONLY, sentence);
      long elapsedNs = baseWiring.environment().threads().nanoTime() - startNs;
      return RecordOpenFailures.retryDelay(elapsedNs, RECORD_OPEN_RETRY_DELAY_MIN);
    }
  }

  private void openRecordAndServices() throws IOException {
    CloseStack stack = new CloseStack();
    var peerCalls = new AbortableTransport(baseWiring.transport());
    BaseWiring base = baseWiring.withCallsThrough(peerCalls);
    try {
      // The call to rules() throws if the line uses a version of the rules that this program does
      // not support.
      RulesVersion _ = baseWiring.genesis().rules();
      RecordWiring recordWiring = stack.register(RecordWiring.open(base));
      ServiceWiring serviceWiring =
          stack.register(new ServiceWiring(base, recordWiring, entryCounts, watch));
      recordWiring.context().record().trust().setUnusableListener(recordOpenLoop::wake);
      urgentWiring.setRecordAccess(serviceWiring.recordAccess());
      serviceWiring.start();
      peerEndpoints.switchTo(serviceWiring.peerEndpoints());
      recordState = new Open(recordWiring, serviceWiring, peerCalls);
    } catch (IOException | RuntimeException | LinkageError failure) {
      urgentWiring.setRecordAccess(accessWithoutRecord);
      peerCalls.close();
      try {
        stack.close();
      } catch (IOException closeFailure) {
        failure.addSuppressed(closeFailure);
      }
      throw failure;
    }
  }

  BaseWiring baseWiring() {
    return baseWiring;
  }

  ConnectorWiring connectorWiring() {
    return connectorWiring;
  }

  List<String> currentParties() {
    return currentServiceContext().parties();
  }

  PeerRole roleOf(String name) {
    return urgentWiring.roleOf(name);
  }

  PeerMonitor peerMonitor() {
    return peerMonitor;
  }

  Optional<SignedState> signedState() {
    return recordState instanceof Open open
        ? Optional.of(open.record().signedState())
        : Optional.empty();
  }

  LineApi api() {
    return api;
  }

  private WatchServices watchServices() {
    return watch.services();
  }

  private TodoApi todo() {
    return todo;
  }

  PeerEndpoints peerEndpoints() {
    return peerEndpoints;
  }

  /** Returns the node's TLS contexts, or null if it does not use TLS. */
  @Nullable NodeTls tls() {
    return tls;
  }

  @Override
  public void close() throws IOException {
    resources.close();
  }
}
