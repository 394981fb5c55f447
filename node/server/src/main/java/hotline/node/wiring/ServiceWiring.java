package hotline.node.wiring;

import hotline.api.alarm.WarningKind;
import hotline.line.agreement.TermsEffect;
import hotline.line.commitment.DisclosureSecret;
import hotline.line.key.KeyEffect;
import hotline.line.rule.Effect;
import hotline.node.base.CloseStack;
import hotline.node.base.EntryCounts;
import hotline.node.config.NodeConfig;
import hotline.node.details.DetailExchange;
import hotline.node.details.RecordedCommitments;
import hotline.node.direct.DirectExchange;
import hotline.node.own.PrivateRecovery;
import hotline.node.own.PrivateStore;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerHandlers;
import hotline.node.record.ApplyResult;
import hotline.node.record.host.StatementCallHandler;
import hotline.node.record.host.StatementIntake;
import hotline.node.record.keys.KeySaver;
import hotline.node.record.serve.PublicFiles;
import hotline.node.record.snapshot.StateDigests;
import hotline.node.service.RequestService;
import hotline.node.service.common.ServiceContext;
import hotline.node.service.incident.EvidenceTransfers;
import hotline.node.service.notice.UndeclaredFlights;
import hotline.node.service.positions.PositionService;
import hotline.node.service.record.OfflineTransferService;
import hotline.node.service.status.SuspensionMonitor;
import hotline.node.service.status.UnrecordedStatementService;
import hotline.node.service.terms.JoinService;
import hotline.node.service.terms.RulesService;
import hotline.node.service.terms.TermsScheduler;
import hotline.node.service.terms.TermsService;
import hotline.node.service.traffic.TrafficRecorder;
import hotline.node.service.upkeep.NoticeFollowUp;
import hotline.node.service.upkeep.OverdueNoticeMonitor;
import hotline.node.service.upkeep.PrivateStoreUpkeep;
import hotline.node.watch.conformance.DeviationReporter;
import hotline.node.watch.conformance.FlightPublisher;
import hotline.record.statement.Lane;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Function;

/** Assembles the services that need the record, and closes them in reverse order. */
final class ServiceWiring implements Closeable {
  private final BaseWiring baseWiring;
  private final CloseStack resources = new CloseStack();
  private final RecordWiring recordWiring;
  private final ServiceContext context;
  private final KeySaver keySaver;
  private final PrivateStoreUpkeep storeUpkeep;
  private final DetailExchange detailExchange;
  private final DirectExchange directExchange;
  private final NoticeFollowUp noticeFollowUp;
  private final TermsScheduler termsScheduler;
  private final SuspensionMonitor suspensionMonitor;
  private final OverdueNoticeMonitor overdueNoticeMonitor;
  private final WatchWiring watch;
  private final FlightPublisher flightPublisher;
  private final DeviationReporter deviationReporter;
  private final PositionService positionService;
  private final TrafficRecorder trafficRecorder;
  private final EvidenceTransfers evidenceTransfers;
  private final RequestService requestService;
  private final PeerEndpoints peerEndpoints;

  /** Creates the services without starting them. */
  ServiceWiring(
      BaseWiring baseWiring, RecordWiring recordWiring, EntryCounts entryCounts, WatchWiring watch)
      throws IOException {
    this.watch = watch;
    positionService = watch.positions();
    this.baseWiring = baseWiring;
    this.recordWiring = recordWiring;
    context = recordWiring.context();
    NodeConfig config = baseWiring.config();
    Environment environment = baseWiring.environment();
    Path data = config.data();
    try {
      keySaver =
          resources.register(
              new KeySaver(
                  SettingsReloader.savedKeysFile(config),
                  context.keyring(),
                  baseWiring.warnings(),
                  environment.threads()));
      if (hasOwnFlights(context)) {
        PrivateRecovery.expectDatabase(data.resolve(PrivateStore.FILE_NAME));
      }
      PrivateStore store =
          resources.register(
              PrivateStore.open(
                  data.resolve(PrivateStore.FILE_NAME),
                  environment.databaseOpener(),
                  new RecordedCommitments(
                      baseWiring.genesis().lineId(),
                      context.record(),
                      new DisclosureSecret(baseWiring.keys().disclosureSecret())),
                  environment.clock()));
      storeUpkeep =
          resources.register(
              new PrivateStoreUpkeep(
                  context,
                  baseWiring.settledClock(),
                  context.threads(),
                  store,
                  watch.context()::setRetentionStart));
      detailExchange =
          new DetailExchange(
              data,
              new DetailExchange.DetailsSetup(
                  baseWiring.genesis().lineId(),
                  config.party(),
                  config.node(),
                  config::runsFullNode,
                  baseWiring.keys(),
                  context.keyring(),
                  context.record(),
                  baseWiring.transport(),
                  environment.clock(),
                  environment.random(),
                  environment.threads(),
                  baseWiring.changes()::increment),
              store.exchanges());
      directExchange = resources.register(createDirectExchange());
      noticeFollowUp =
          resources.register(
              new NoticeFollowUp(
                  context,
                  baseWiring.settledClock(),
                  context.threads(),
                  context.changes(),
                  context.warnings(),
                  detailExchange,
                  store,
                  entryCounts,
                  this::writePublicVerificationFiles));
      termsScheduler =
          resources.register(
              new TermsScheduler(
                  context,
                  context.threads(),
                  new TermsService(context, context.record(), context.follower())));
      suspensionMonitor = resources.register(new SuspensionMonitor(context));
      UndeclaredFlights undeclaredFlights =
          new UndeclaredFlights(context, context.warnings(), context.changes(), store);
      overdueNoticeMonitor =
          resources.register(
              new OverdueNoticeMonitor(
                  context,
                  context.record(),
                  context.threads(),
                  context.sender(),
                  undeclaredFlights));

      flightPublisher =
          resources.register(
              new FlightPublisher(
                  context,
                  store,
                  noticeFollowUp.conflictTracker(),
                  () -> RulesService.findObstacleToSharing(context),
                  watch.proximity()::flightsOffTheirPaths,
                  watch.context()));
      deviationReporter =
          resources.register(
              new DeviationReporter(context, detailExchange, watch.context(), watch.traffic()));
      resources.register(positionService::detach);
      trafficRecorder =
          resources.register(
              new TrafficRecorder(
                  context,
                  watch.context()::retentionStart,
                  context.threads(),
                  context.warnings(),
                  environment.databaseOpener()));
      evidenceTransfers =
          resources.register(
              new EvidenceTransfers(context, detailExchange, baseWiring.transport()));
      peerEndpoints = createPeerHandlers();
      var offlineTransferService = new OfflineTransferService(context, peerEndpoints);
      requestService =
          resources.register(
              new RequestService(
                  context,
                  baseWiring.urgentMessages(),
                  baseWiring.peerClocks(),
                  detailExchange,
                  store,
                  noticeFollowUp,
                  undeclaredFlights,
                  watch.services(),
                  flightPublisher,
                  trafficRecorder,
                  evidenceTransfers,
                  offlineTransferService,
                  new UnrecordedStatementService(directExchange),
                  baseWiring.settledClock(),
                  environment.random()));
      context.record().addRecordedListener(this::onEntryRecorded);
    } catch (IOException | RuntimeException | LinkageError e) {
      close();
      throw e;
    }
  }

  private DirectExchange createDirectExchange() {
    DirectExchange exchange =
        new DirectExchange(
            new DirectExchange.DirectDependencies(
                baseWiring.genesis().lineId(),
                baseWiring.config().mode(),
                baseWiring.config(),
                recordWiring.directStore(),
                context.record(),
                context.keyring(),
                context.confirmations(),
                context.outbox(),
                baseWiring.urgent()::unrecordedOwnStatements,
                body -> context.statements().submitAsync(body).isPresent(),
                recordWiring.submitter(),
                baseWiring.transport(),
                context.clock(),
                baseWiring.settledClock(),
                context.threads(),
                baseWiring.warnings(),
                baseWiring.changes()::increment));
    context.statements().onSigned(exchange::onSigned);
    return exchange;
  }

  private PeerEndpoints createPeerHandlers() throws IOException {
    Map<Call, Function<byte[], PeerReply>> calls = new EnumMap<>(Call.class);
    calls.put(Call.URGENT, baseWiring.urgent()::receive);
    calls.put(Call.DIRECT, directExchange::receive);
    calls.put(Call.DETAILS, detailExchange::handleDetailRequest);
    calls.put(Call.TELEMETRY, detailExchange::receiveTelemetry);
    calls.put(Call.EVIDENCE, evidenceTransfers::receive);
    calls.put(Call.POSITIONS, positionService::receiveBatch);
    if (recordWiring.submitter() instanceof StatementIntake intake) {
      StatementCallHandler statements =
          new StatementCallHandler(intake, context.host().orElseThrow());
      calls.put(Call.STATEMENTS, JoinService.joinHandlerForHost(statements, context));
      calls.put(Call.BATCH, statements::handleBatch);
      calls.put(Call.NEXT_BATCH, statements::handlePipelinedBatch);
    }
    context
        .follower()
        .ifPresent(following -> calls.put(Call.ADD_CHECKPOINT, following::addCheckpoint));
    Path data = baseWiring.config().data();
    var handlers =
        new PeerHandlers(
            calls,
            baseWiring.config().isHost()
                ? PeerHandlers.publishedLogSources(data)
                : StateDigests.logSourcesWithDigests(data, context.record()),
            baseWiring.peerClocks()::recordPeerTime,
            positionService::onCallOverLimit);
    return context
        .host()
        .map(host -> handlers.servingRemoved(host::sourceForRemoved))
        .orElse(handlers);
  }

  private void onEntryRecorded(ApplyResult.Recorded recorded) {
    flightPublisher.onRecorded(recorded);
    baseWiring.peerClocks().onRecorded(recorded);
    context.statements().onRecorded(recorded);
    if (recorded.statement().header().chain().lane() == Lane.URGENT) {
      baseWiring.urgent().onRecorded(recorded.statement());
    } else {
      baseWiring.urgent().noteMode(recorded.statement());
    }
    if (recorded.outcome().effects().stream().anyMatch(ServiceWiring::isKeyChangingEffect)) {
      keySaver.wake();
      updateMissingPeerAddressWarnings();
      baseWiring.urgent().onPartiesChanged();
      positionService.onTermsChanged();
    }
    directExchange.onRecorded(recorded.statement());
    detailExchange.onRecorded(recorded.statement());
    noticeFollowUp.onRecorded(recorded);
    termsScheduler.onRecorded(recorded);
    suspensionMonitor.onRecorded(recorded);
    overdueNoticeMonitor.onRecorded(recorded);

    context.statements().wakeThreadAwaitingResult(recorded.statement().id());
    baseWiring.changes().increment();
  }

  private static boolean isKeyChangingEffect(Effect effect) {
    return effect instanceof TermsEffect.InForce
        || effect instanceof KeyEffect.Enrolled
        || effect instanceof KeyEffect.Revoked;
  }

  /** Starts all background work. Calls from peers can be answered even before this. */
  void start() throws IOException {
    recordWiring.signFirstEntryIfHostRecordIsEmpty();
    updateMissingPeerAddressWarnings();
    RestartCatchUp.deliverMissedNotifications(context);
    keySaver.start();
    // Start the direct exchange before the outbox sender, because the sender removes statements
    // from the outbox.
    directExchange.start();
    context.sender().start();
    noticeFollowUp.start();
    termsScheduler.start();
    suspensionMonitor.start();
    overdueNoticeMonitor.start();
    evidenceTransfers.start();
    flightPublisher.publishLine();
    if (watch.needsFlights()) {
      flightPublisher.start();
    }
    watch.context().onRecordOpened(context.surface());
    resources.register(watch.context()::onRecordClosed);
    applyTrafficSettings();
    positionService.attach(
        new PositionService.RecordParts(
            context, detailExchange, baseWiring.transport(), flightPublisher));
    if (context.follower().isPresent()) {
      context.follower().get().start();
    }
    context.host().ifPresent(hosting -> hosting.startPeerSync(context.sender()::wake));
    writePublicVerificationFiles();
    storeUpkeep.start();
    requestService.startFlightUpkeep();
  }

  /** Starts what the current feeds require, at the start and whenever their settings change. */
  void applyTrafficSettings() throws IOException {
    if (watch.needsFlights()) {
      flightPublisher.start();
    }
    watch.applySettings();
    if (watch.hasFeeds()) {
      deviationReporter.start();
    }
    requestService.startForFeeds();
  }

  private void updateMissingPeerAddressWarnings() {
    context.record().read(state -> state.agreement().currentAndFormerParties()).stream()
        .filter(context.keyring()::hasLeft)
        .forEach(party -> baseWiring.warnings().clear(WarningKind.NO_ADDRESS.about(party)));
    baseWiring.config().warnOfMissingAddresses(context.keyring().parties(), baseWiring.warnings());
  }

  /** Writes the files with which a third party verifies the record; see spec/format.md §9. */
  private void writePublicVerificationFiles() {
    try {
      PublicFiles.writeVerificationFiles(baseWiring.config().data(), context.keyring());
    } catch (IOException e) {
      baseWiring
          .warnings()
          .raise(
              WarningKind.KEYS_NOT_WRITTEN, Sentence.of("warning.keys-unwritten", e.getMessage()));
    }
  }

  /**
   * Returns the record, keyring and submitter that the urgent lane uses while the record is open.
   */
  UrgentWiring.RecordAccess recordAccess() {
    return new UrgentWiring.RecordAccess(
        context.record(), context.keyring(), recordWiring.submitter(), true, keySaver::wake);
  }

  RequestService requestService() {
    return requestService;
  }

  PeerEndpoints peerEndpoints() {
    return peerEndpoints;
  }

  @Override
  public void close() throws IOException {
    resources.close();
  }

  private static boolean hasOwnFlights(ServiceContext context) {
    return context.read(state ->
        !state.notices().recentlyEndedBy(context.party(), 1).isEmpty()
            || state.notices().liveNotices().stream()
                .anyMatch(each -> each.party().equals(context.party())));
  }
}
