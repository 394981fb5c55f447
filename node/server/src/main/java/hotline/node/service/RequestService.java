package hotline.node.service;

import hotline.api.Reply;
import hotline.api.request.AlertRequest;
import hotline.api.request.ArrangementRequest;
import hotline.api.request.BoundaryRequest;
import hotline.api.request.BreachRequest;
import hotline.api.request.CallRequest;
import hotline.api.request.CaseRequest;
import hotline.api.request.ConnectorRequest;
import hotline.api.request.FileRequest;
import hotline.api.request.IncidentRequest;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.KeyRequest;
import hotline.api.request.LayerRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Operation;
import hotline.api.request.PlanRequest;
import hotline.api.request.PointRequest;
import hotline.api.request.PositionRequest;
import hotline.api.request.ProximityRequest;
import hotline.api.request.RecordRequest;
import hotline.api.request.Request;
import hotline.api.request.ReviewRequest;
import hotline.api.request.StatusRequest;
import hotline.api.request.StripRequest;
import hotline.api.request.TermsRequest;
import hotline.api.request.ThirdPartyRequest;
import hotline.api.request.TodoRequest;
import hotline.api.request.TrafficRequest;
import hotline.api.request.WaitingItemRequest;
import hotline.api.request.WatchRequest;
import hotline.api.view.NoticeStatus;
import hotline.node.base.Loop;
import hotline.node.base.RunningTasks;
import hotline.node.clock.SettledClock;
import hotline.node.details.DetailExchange;
import hotline.node.message.OpenUrgentMessages;
import hotline.node.own.PrivateStore;
import hotline.node.record.snapshot.PastStates;
import hotline.node.service.boundary.BoundaryService;
import hotline.node.service.boundary.OwnershipQuestions;
import hotline.node.service.change.ScrambleService;
import hotline.node.service.check.FlightCheckService;
import hotline.node.service.common.RecordGaps;
import hotline.node.service.common.ServiceContext;
import hotline.node.service.common.SigningKeyCheck;
import hotline.node.service.conflict.ArrangementService;
import hotline.node.service.declare.AsFlownAmendments;
import hotline.node.service.declare.BulkDeclaration;
import hotline.node.service.declare.KeyedDeclarations;
import hotline.node.service.declare.PlanningService;
import hotline.node.service.flown.FlownFlights;
import hotline.node.service.flown.LocalShifts;
import hotline.node.service.flown.NearbyDangers;
import hotline.node.service.flown.OwnMeetings;
import hotline.node.service.flown.TrafficCollector;
import hotline.node.service.follow.FlightAttentionService;
import hotline.node.service.follow.FlightFollower;
import hotline.node.service.follow.LateFlights;
import hotline.node.service.follow.TakeOffList;
import hotline.node.service.follow.TakeOffReports;
import hotline.node.service.guidance.GuidanceService;
import hotline.node.service.health.HealthService;
import hotline.node.service.imports.AreaRenewals;
import hotline.node.service.imports.ImportMeetings;
import hotline.node.service.imports.ImportService;
import hotline.node.service.imports.SpreadsheetFlights;
import hotline.node.service.incident.CaseworkService;
import hotline.node.service.incident.EvidenceTransfers;
import hotline.node.service.incident.ReferenceResolver;
import hotline.node.service.keepout.KeepOutEffects;
import hotline.node.service.keepout.KeepOutService;
import hotline.node.service.keys.KeyService;
import hotline.node.service.message.KeepOutMessages;
import hotline.node.service.message.MessageService;
import hotline.node.service.message.PeerClocks;
import hotline.node.service.message.PhraseReviews;
import hotline.node.service.message.PostMonitor;
import hotline.node.service.notice.UndeclaredFlights;
import hotline.node.service.plan.ChangeService;
import hotline.node.service.plan.ClearanceService;
import hotline.node.service.plan.OutlookService;
import hotline.node.service.plan.PlanService;
import hotline.node.service.plan.TakeOffService;
import hotline.node.service.points.PointService;
import hotline.node.service.record.OfflineTransferService;
import hotline.node.service.report.ReportService;
import hotline.node.service.status.UnrecordedStatementService;
import hotline.node.service.terms.TermsSheetService;
import hotline.node.service.traffic.ConformanceService;
import hotline.node.service.traffic.FlightCoverageService;
import hotline.node.service.traffic.TrafficRecorder;
import hotline.node.service.upkeep.NoticeFollowUp;
import hotline.node.service.upkeep.PastFlights;
import hotline.node.service.upkeep.PrivateStateService;
import hotline.node.watch.conformance.FlightPublisher;
import hotline.node.watch.encounter.EncounterService;
import hotline.node.watch.feed.LiveTraffic;
import java.io.Closeable;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Creates the services that are available while the record is open, and dispatches each request to
 * the service that handles it. {@link NodeApi} exposes the queries of these services.
 */
public final class RequestService implements Closeable {
  /** How long the closing of the record waits for the requests that are using it. */
  private static final Duration RUNNING_REQUESTS_WAIT_MAX = Duration.ofSeconds(3);

  private final ServiceContext context;
  private final MessageService messages;
  private final TrafficRecorder trafficRecorder;
  private final WatchServices watch;
  private final FlightPublisher publisher;
  private final Loop alertLoop;
  private final AtomicBoolean isAlertLoopStarted = new AtomicBoolean();
  private final PostMonitor postMonitor;
  private final KeepOutEffects keepOutEffects;
  private final UndeclaredFlights undeclaredFlights;

  final RunningRequests runningRequests = new RunningRequests();
  final RecordServices services;
  final PastViews pastViews;
  final PendingReplies pendingReplies;
  final LineSummaryService lineSummary;
  final PlanningService planning;
  private final KeyedDeclarations keyedDeclarations;
  private final AsFlownAmendments asFlown;
  private final LocalShifts localShifts;
  private final OwnMeetings ownMeetings;
  private final ArrangementService arrangements;
  final PrivateStateService privateStates;
  final PlanService planner;
  final OutlookService outlooks;
  final RunningTasks runningTasks;
  final FlightCheckService flightChecks;
  final TakeOffList takeOffList;
  private final TakeOffService takeOffs;
  private final ClearanceService clearances;
  private final ScrambleService scrambles;
  private final FlightFollower follower;
  private final TakeOffReports takeOffReports;
  final GuidanceService guidance;
  final TermsSheetService termsSheets;
  final HealthService health;
  final FlightAttentionService flightAttention;
  final ImportService imports;
  final PointService points;
  private final AreaRenewals areaRenewals;
  private final PastFlights pastFlights;
  final KeyService keys;
  final PhraseReviews phraseReviews;
  final CaseworkService casework;
  final ConformanceService.Storage identifierStorage;
  final BoundaryService.RecordParts boundaryParts;
  final EncounterService encounters;
  final ReportService reports;
  final OfflineTransferService offlineTransfer;
  final UnrecordedStatementService unrecordedStatements;

  public RequestService(
      ServiceContext context,
      OpenUrgentMessages urgentMessages,
      PeerClocks peerClocks,
      DetailExchange detailExchange,
      PrivateStore store,
      NoticeFollowUp noticeFollowUp,
      UndeclaredFlights undeclaredFlights,
      WatchServices watch,
      FlightPublisher publisher,
      TrafficRecorder trafficRecorder,
      EvidenceTransfers evidenceTransfers,
      OfflineTransferService offlineTransfer,
      UnrecordedStatementService unrecordedStatements,
      SettledClock settledClock,
      SecureRandom random) {
    this.context = context;
    var pastStates = new PastStates(context.record());
    services =
        new RecordServices(
            context,
            urgentMessages,
            detailExchange,
            store,
            noticeFollowUp.conflictTracker(),
            pastStates,
            watch.live::picture,
            watch.live.net().dangers());
    pendingReplies = new PendingReplies(context, services.recordService);
    pastViews =
        new PastViews(
            context, services, detailExchange, store, noticeFollowUp, pastStates, trafficRecorder);
    runningTasks = noticeFollowUp.runningTasks();
    this.trafficRecorder = trafficRecorder;
    this.watch = watch;
    this.publisher = publisher;
    publisher.setArrangements(
        () -> services.conflicts.bindingArrangements(runningTasks.isRestoringConflicts()));
    LiveTraffic traffic = watch.live;
    identifierStorage =
        new ConformanceService.Storage(store.aircraftIdentifiers(), services.notices, publisher);
    messages =
        new MessageService(
            context,
            context.threads(),
            context.changes(),
            context.urgent(),
            services.messageViews,
            services.watches,
            services.notices::findLatestNoticeRef);
    alertLoop =
        context
            .threads()
            .newDiskWriterLoop(
                "alerts",
                Duration.ZERO,
                () -> watch.alerts.attendToWarnings(services.messageViews));
    var flown = new FlownFlights(context, store, services.notices, traffic::picture);
    var collector =
        new TrafficCollector(
            context,
            store,
            detailExchange,
            services.notices,
            flown,
            services.conflicts.arrangedFlights(),
            () ->
                RecordGaps.blindSpotsOf(
                    services.recordService.sequencerState(),
                    context.warnings().activeWarnings(),
                    context));
    var dangers = new NearbyDangers(context, urgentMessages, collector);
    planning =
        new PlanningService(
            context,
            detailExchange,
            store,
            services.notices,
            services.conflicts,
            collector,
            messages,
            runningTasks,
            random);

    localShifts = new LocalShifts(context, store, flown);
    ownMeetings = new OwnMeetings(context, store, services.notices, flown);
    arrangements = new ArrangementService(context, store, services.conflicts, messages);
    privateStates = new PrivateStateService(context, store, services.notices);
    asFlown = new AsFlownAmendments(context, store, services.notices, planning);
    keyedDeclarations =
        new KeyedDeclarations(
            store.declarationKeys(), context.statements(), planning, services.notices);
    planner =
        new PlanService(
            context,
            context.threads(),
            context.changes(),
            detailExchange,
            store,
            context.urgent()::roundTripTime,
            noticeFollowUp.conflictTracker(),
            new PlanService.Collaborators(
                services.notices,
                planning,
                services.messageViews,
                messages,
                runningTasks,
                collector,
                dangers),
            random);
    keys = new KeyService(context, context.urgent(), context.statements().signingKeyCheck());
    phraseReviews = new PhraseReviews(context.config().data(), context.clock());
    postMonitor =
        new PostMonitor(
            context.config().data(),
            services.watches::ownPartyWatches,
            context.record()::isStalled,
            context.warnings(),
            context.clock(),
            context.threads());
    lineSummary =
        new LineSummaryService(
            context,
            context.warnings(),
            context.urgent(),
            peerClocks,
            services.statuses,
            services.recordService,
            services.messageViews,
            services.excludedNoticeViews,
            keys,
            services.watches);
    guidance = new GuidanceService(context, context.changes(), store, services.notices, planning);
    takeOffList = new TakeOffList(context, context.changes(), store, services.notices);
    outlooks = new OutlookService(planner, services.notices, planning, takeOffList);
    flightChecks = new FlightCheckService(context, planning, planner.advisor(), guidance);

    takeOffs =
        new TakeOffService(
            planner.advisor(), services.notices, planning, services.permissions, takeOffList);
    var changes =
        new ChangeService(
            planner.advisor(),
            takeOffs,
            services.notices,
            planning,
            takeOffList,
            services.conflicts.accepted());
    clearances = new ClearanceService(services.notices, planning, takeOffList, takeOffs, changes);
    scrambles =
        new ScrambleService(
            context, store, services.notices, planning, flown.delays(), traffic::picture);
    follower =
        new FlightFollower(
            context,
            store,
            services.notices,
            flown,
            asFlown,
            collector.arranged(),
            undeclaredFlights,
            traffic::picture);
    takeOffReports = new TakeOffReports(context, services.notices, flown, follower, takeOffList);
    termsSheets = new TermsSheetService(context);
    this.undeclaredFlights = undeclaredFlights;
    pastFlights =
        new PastFlights(
            context, settledClock, store, services.notices, services.recordService::sequencerState);
    flightAttention =
        new FlightAttentionService(
            context,
            store,
            undeclaredFlights,
            new FlightCoverageService(context, store, traffic, watch.positions)::compute,
            new LateFlights(context, store, services.notices, collector, dangers, follower),
            ownMeetings,
            follower,
            pastFlights);
    keepOutEffects = new KeepOutEffects(context, store, traffic, flightAttention::flightCoverage);
    health = HealthService.withRecord(context, traffic.feeds());
    imports =
        new ImportService(
            context,
            () -> services.notices.notices(false),
            new SpreadsheetFlights(
                context,
                store,
                services.notices,
                planning,
                guidance::previewWithKeepOuts,
                services.conflicts),
            new ImportMeetings(context, planning, collector),
            store.enteredFlights());
    points = new PointService(context, context.pointStore(), imports);
    areaRenewals = new AreaRenewals(context, settledClock, store, planning, services.notices);
    casework =
        new CaseworkService(
            context,
            services.flightHistory,
            traffic.net(),
            context.changes(),
            services.messageViews,
            watch.alerts,
            watch.traffic,
            trafficRecorder,
            new ReferenceResolver(context, services.notices),
            evidenceTransfers);
    boundaryParts =
        new BoundaryService.RecordParts(
            context,
            services.notices,
            new OwnershipQuestions(
                context,
                traffic.net(),
                trafficRecorder,
                services.messageViews,
                flightAttention::flightCoverage),
            casework.eventIncidents());
    encounters =
        new EncounterService(
            context.clock(), watch.dangers::encounters, trafficRecorder::oldestSnapshotTime);
    reports =
        new ReportService(
            context,
            pastViews::reportSourcesAt,
            store,
            noticeFollowUp.conflictJournal(),
            encounters,
            imports);
    this.offlineTransfer = offlineTransfer;
    this.unrecordedStatements = unrecordedStatements;
  }

  public KeepOutService.Services keepOutServices() {
    return new KeepOutService.Services(
        context, messages, new KeepOutMessages(services.messageViews), keepOutEffects);
  }

  /**
   * Starts recording the traffic and sending automatic warnings, if the node has a feed. It is
   * called again whenever the feeds change.
   */
  public void startForFeeds() {
    follower.start(!watch.live.feeds().isEmpty());
    trafficRecorder.start(watch.traffic, watch.alerts);
    if (!watch.live.feeds().isEmpty() && !isAlertLoopStarted.getAndSet(true)) {
      alertLoop.start();
      localShifts.start();
    }
  }

  /** Starts renewing the imported areas, and ending the flights that were never flown. */
  public void startFlightUpkeep() {
    areaRenewals.start();
    pastFlights.start();
  }

  /** Admits no further request, and waits a limited time for those that are running. */
  public void awaitRunningRequests() {
    runningRequests.closeAndAwait(context.threads().allowedBlockingTime(RUNNING_REQUESTS_WAIT_MAX));
  }

  /**
   * Returns whether a node that does not belong to a party, such as an observer, may submit the
   * request. Signing the terms is allowed because that is how a new party joins; {@code
   * TermsService} refuses the signature of any other non-party.
   */
  private static boolean isAllowedForNonParties(Request request) {
    return request.getClass().getAnnotation(Operation.class).guests()
        || (request instanceof TermsRequest.Decide decide
            && decide.verb() == TermsRequest.Verb.SIGN);
  }

  List<Reply> submitAll(List<Request> requests) {
    return context.isParty()
        ? new BulkDeclaration(context.statements(), planning, services.notices)
            .executeRequests(requests, this::submit)
        : requests.stream().map(this::submit).toList();
  }

  Reply declareOnce(String key, NoticeRequest.Declare request) {
    return context.isParty() ? keyedDeclarations.declare(key, request) : submit(request);
  }

  List<Reply> declareAllOnce(String key, List<NoticeRequest.Declare> requests) {
    return context.isParty()
        ? keyedDeclarations.declareAll(key, requests)
        : submitAll(List.copyOf(requests));
  }

  Reply submit(Request request) {
    if (!context.isParty() && !isAllowedForNonParties(request)) {
      return SigningKeyCheck.notAPartyRefusal(context.keyring(), context.party());
    }
    if (request instanceof ProximityRequest.Switch
        || request instanceof BoundaryRequest.SwitchWatch) {
      // The flight that is named may have been declared a moment ago.
      publisher.refresh();
    }
    return switch (request) {
      case AlertRequest alert -> watch.alerts.submit(alert, watch.conformance);
      case ArrangementRequest arrangement -> arrangements.submit(arrangement);
      case BoundaryRequest boundary -> watch.boundaries.submit(boundary);
      case BreachRequest breach -> services.breachService.submit(breach);
      case CallRequest _ -> throw new IllegalArgumentException("NodeApi executes calls");
      case CaseRequest group -> services.cases.submit(group);
      case ConnectorRequest _, KeepOutRequest _, LayerRequest _, TodoRequest _ ->
          throw new IllegalArgumentException("NodeApi executes this request");
      case FileRequest file -> services.fileService.submit(file);
      case IncidentRequest.OpenFrom source -> casework.openFrom(source);
      case IncidentRequest.AttachTracks tracks -> casework.attachTracks(tracks);
      case IncidentRequest.HandOver files -> casework.handOver(files);
      case IncidentRequest.CancelTransfer transfer -> casework.cancelTransfer(transfer);
      case IncidentRequest.DeleteReceived file -> casework.deleteReceived(file);
      case IncidentRequest incident -> services.incidentService.submit(incident);
      case ThirdPartyRequest third -> services.thirdParties.submit(third);
      case KeyRequest key -> keys.submit(key);
      case MessageRequest message -> messages.submit(message);
      case NoticeRequest.Declare declare -> planning.declare(declare);
      case NoticeRequest.DeclareImported rows -> imports.declare(rows);
      case NoticeRequest.Reschedule choice -> outlooks.reschedule(choice);
      case NoticeRequest.Shift shift -> planner.shift(shift);
      case NoticeRequest.MakeExact exact -> asFlown.makeExact(exact);
      case NoticeRequest.Retime late -> asFlown.retime(late);
      case NoticeRequest.Ready ready -> clearances.check(ready);
      case NoticeRequest.ChangeInFlight change -> clearances.check(change);
      case NoticeRequest.Scramble scramble -> scrambles.declare(scramble);
      case NoticeRequest.AcceptTakeOff option -> clearances.accept(option);
      case NoticeRequest.CorrectTakeOff time -> takeOffReports.correct(time);
      case NoticeRequest.MarkMeeting meeting -> ownMeetings.mark(meeting);
      case NoticeRequest.RestorePrivateState state -> privateStates.restore(state);
      case NoticeRequest.ChangeState change ->
          change.state() == NoticeStatus.ENDED
              ? areaRenewals.changeState(change)
              : takeOffReports.changeState(change);
      case NoticeRequest.EndPast flights -> pastFlights.end(flights);
      case NoticeRequest.ConfirmInstructions told -> guidance.confirm(told);
      case NoticeRequest.Dispute dispute -> services.notices.dispute(dispute);
      case NoticeRequest.AcknowledgeUndeclared(String id) -> undeclaredFlights.acknowledge(id);
      case PlanRequest plan -> planner.submit(plan);
      case PointRequest change -> points.submit(change);
      case PositionRequest change -> watch.positions.submit(change);
      case ProximityRequest area -> watch.proximity.execute(area);
      case ReviewRequest.Sign review -> phraseReviews.submit(review);
      case StatusRequest status -> services.statuses.submit(status);
      case StripRequest release -> watch.strips.submit(release);
      case TermsRequest proposal -> services.terms.submit(proposal);
      case TrafficRequest track -> watch.traffic.submit(track, watch.conformance);
      case WaitingItemRequest.MarkSeen(String id) -> casework.markSeen(id);
      case WatchRequest watch -> services.watches.submit(watch, postMonitor);
      case RecordRequest.CloseWarning(String code) -> lineSummary.closeWarning(code);
      case RecordRequest.Sequencer(boolean running) ->
          services.recordService.setSequencerRunning(running);
    };
  }

  @Override
  public void close() {
    alertLoop.close();
    localShifts.close();
    follower.close();
    planner.close();
    takeOffs.close();
    postMonitor.close();
    areaRenewals.close();
    pastFlights.close();
  }
}
