package hotline.node.service;

import hotline.api.RecordUnavailableException;
import hotline.api.Reply;
import hotline.api.access.TrialLimits;
import hotline.api.access.UrgentProfileLimits;
import hotline.api.input.FieldReader;
import hotline.api.query.AlertApi;
import hotline.api.query.BoundaryApi;
import hotline.api.query.CallApi;
import hotline.api.query.CaseworkApi;
import hotline.api.query.ConformanceApi;
import hotline.api.query.ConnectorApi;
import hotline.api.query.EncounterApi;
import hotline.api.query.FlightAttentionApi;
import hotline.api.query.GuidanceApi;
import hotline.api.query.HealthApi;
import hotline.api.query.ImportApi;
import hotline.api.query.KeepOutApi;
import hotline.api.query.KeyApi;
import hotline.api.query.LayerApi;
import hotline.api.query.LineApi;
import hotline.api.query.LineQueries;
import hotline.api.query.NodeQueries;
import hotline.api.query.OfflineTransferApi;
import hotline.api.query.OutlookApi;
import hotline.api.query.Past;
import hotline.api.query.PermissionApi;
import hotline.api.query.PhraseReviewApi;
import hotline.api.query.PlanApi;
import hotline.api.query.PointApi;
import hotline.api.query.PositionApi;
import hotline.api.query.PrivateStateApi;
import hotline.api.query.ProgressApi;
import hotline.api.query.ProximityApi;
import hotline.api.query.ReportApi;
import hotline.api.query.TakeOffApi;
import hotline.api.query.TermsSheetApi;
import hotline.api.query.TodoApi;
import hotline.api.query.TrafficApi;
import hotline.api.query.UnrecordedStatementApi;
import hotline.api.request.CallRequest;
import hotline.api.request.ConnectorRequest;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.LayerRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.api.request.TodoRequest;
import hotline.api.view.Views;
import hotline.connectors.Connectors;
import hotline.connectors.layer.MapLayers;
import hotline.node.config.NodeConfig;
import hotline.node.service.call.CallService;
import hotline.node.service.common.ServiceContext;
import hotline.node.service.keepout.KeepOutService;
import hotline.node.service.message.MessageViews;
import hotline.record.signature.PublicKey;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The node's implementation of {@link LineApi}. One instance serves for the life of the node, while
 * the services behind it are replaced whenever the record is closed or opened.
 *
 * <p>This class is thread-safe.
 */
public final class NodeApi implements LineApi {
  private final Supplier<@Nullable RequestService> requestServiceSupplier;
  private final Supplier<UrgentOnlyService> urgentOnlyServiceSupplier;
  private final Supplier<WatchServices> watch;
  private final MapLayers layers;
  private final CallService calls;
  private final KeepOutService keepOuts;
  private final Connectors connectors;
  private final Supplier<TodoApi> todo;

  /** The view that never uses the record; null in that view itself. */
  private final @Nullable NodeApi memoryView;

  /**
   * Creates an API that delegates each call to whichever services are current.
   *
   * @param requestServiceSupplier returns the services of the open record, or null while the record
   *     is closed
   * @param urgentOnlyServiceSupplier returns the services that are used while the record is closed
   */
  public NodeApi(
      Supplier<@Nullable RequestService> requestServiceSupplier,
      Supplier<UrgentOnlyService> urgentOnlyServiceSupplier,
      Supplier<WatchServices> watch,
      MapLayers layers,
      CallService calls,
      KeepOutService keepOuts,
      Connectors connectors,
      Supplier<TodoApi> todo) {
    this.requestServiceSupplier = requestServiceSupplier;
    this.urgentOnlyServiceSupplier = urgentOnlyServiceSupplier;
    this.watch = watch;
    this.layers = layers;
    this.calls = calls;
    this.keepOuts = keepOuts;
    this.connectors = connectors;
    this.todo = todo;
    memoryView = new NodeApi(this);
  }

  private NodeApi(NodeApi whole) {
    requestServiceSupplier = () -> null;
    urgentOnlyServiceSupplier = whole.urgentOnlyServiceSupplier;
    watch = whole.watch;
    layers = whole.layers;
    calls = whole.calls;
    keepOuts = whole.keepOuts;
    connectors = whole.connectors;
    todo = whole.todo;
    memoryView = null;
  }

  @Override
  public LineApi fromMemory() {
    return memoryView == null ? this : memoryView;
  }

  @Override
  public boolean isEnrolledOfficerKey(String officer, String keyHex) {
    ServiceContext context = urgentOnlyServiceSupplier.get().context();
    return PublicKey.decode(HexFormat.of().parseHex(keyHex))
        .filter(key -> !context.keyring().isRevoked(context.party(), key))
        .flatMap(key ->
            context
                .record()
                .recordedKeys()
                .officerKey(context.party(), key.id())
                .filter(each -> each.key().equals(key)))
        .filter(each -> each.officer().equals(officer))
        .isPresent();
  }

  /** Returns the services of the open record, and throws an exception without it. */
  public RequestService requireRequestService() {
    RequestService current = requestServiceSupplier.get();
    if (current == null) {
      throw new RecordUnavailableException(urgentOnlyServiceSupplier.get().unavailableReason());
    }
    return current;
  }

  /** Returns the services of live traffic, which work once the record has been open. */
  private WatchServices requireWatch() {
    if (!watch.get().isStarted()) {
      throw new RecordUnavailableException(urgentOnlyServiceSupplier.get().unavailableReason());
    }
    return watch.get();
  }

  private LineSummaryService lineSummaryService() {
    RequestService current = requestServiceSupplier.get();
    return current == null ? urgentOnlyServiceSupplier.get().lineSummary : current.lineSummary;
  }

  @Override
  public Reply updateReply(Reply earlier) {
    RequestService current = requestServiceSupplier.get();
    return current == null ? earlier : current.pendingReplies.update(earlier);
  }

  @Override
  public Reply submit(Request request) {
    Optional<Reply> refusal = refusalOnThisLine(request);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    if (request instanceof CallRequest call) {
      return calls.submit(call);
    }
    if (request instanceof KeepOutRequest keepOut) {
      return keepOuts.submit(keepOut);
    }
    if (request instanceof ConnectorRequest.Test(String name)) {
      return connectors.sendTestMessage(name);
    }
    if (request instanceof TodoRequest.AcknowledgeItems items) {
      return todo().acknowledge(items);
    }
    if (request instanceof LayerRequest layer) {
      return layers.submit(layer);
    }
    return watch
        .get()
        .trySubmit(request)
        .orElseGet(() ->
            execute(
                current -> current.submit(request),
                () -> urgentOnlyServiceSupplier.get().submit(request)));
  }

  @Override
  public List<Reply> submitAll(List<Request> requests) {
    return requests.stream()
            .anyMatch(each -> isExecutedHere(each) || refusalOnThisLine(each).isPresent())
        ? LineApi.super.submitAll(requests)
        : execute(current -> current.submitAll(requests), () -> LineApi.super.submitAll(requests));
  }

  @Override
  public Reply declareOnce(String key, NoticeRequest.Declare request) {
    return execute(
        current -> current.declareOnce(key, request),
        () -> urgentOnlyServiceSupplier.get().submit(request));
  }

  @Override
  public List<Reply> declareAllOnce(String key, List<NoticeRequest.Declare> requests) {
    return execute(
        current -> current.declareAllOnce(key, requests),
        () -> requests.stream().map(urgentOnlyServiceSupplier.get()::submit).toList());
  }

  /** Executes a request with the record, whose closing then waits for it, or else without. */
  private <T> T execute(Function<RequestService, T> withRecord, Supplier<T> withoutRecord) {
    RequestService current = requestServiceSupplier.get();
    if (current == null || !current.runningRequests.tryEnter()) {
      return withoutRecord.get();
    }
    try {
      return withRecord.apply(current);
    } finally {
      current.runningRequests.exit();
    }
  }

  /** Returns the refusal of a request of which no other party would learn. */
  private Optional<Reply> refusalOnThisLine(Request request) {
    NodeConfig config = urgentOnlyServiceSupplier.get().context().config();
    if (config.isTrial() && TrialLimits.excludes(request.getClass())) {
      return Optional.of(TrialLimits.refusal());
    }
    return config
        .urgentProfile()
        .filter(_ -> UrgentProfileLimits.excludes(request))
        .map(UrgentProfileLimits::refusal);
  }

  /** Returns whether a request goes to a service that outlives the record's services. */
  private static boolean isExecutedHere(Request request) {
    return request instanceof CallRequest
        || request instanceof KeepOutRequest
        || request instanceof ConnectorRequest
        || request instanceof LayerRequest
        || request instanceof TodoRequest;
  }

  @Override
  public Optional<Sentence> urgentOnly() {
    return requestServiceSupplier.get() == null
        ? Optional.of(urgentOnlyServiceSupplier.get().unavailableReason())
        : Optional.empty();
  }

  @Override
  public Past viewAsOf(Instant at) {
    return requireRequestService().pastViews.viewAt(at);
  }

  @Override
  public long awaitChange(long lastSeenCount, long timeoutMs) throws InterruptedException {
    // The node has one change counter, whether the record is open or not.
    return urgentOnlyServiceSupplier.get().changeCounter().awaitChange(lastSeenCount, timeoutMs);
  }

  @Override
  public Views.Line line() {
    return lineSummaryService().line();
  }

  @Override
  public FieldReader fieldReader() {
    return lineSummaryService().fieldReader();
  }

  @Override
  public LineQueries.NoticeQueries notices() {
    return requireRequestService().services.notices;
  }

  @Override
  public LineQueries.ConflictQueries conflicts() {
    return requireRequestService().services.conflicts;
  }

  @Override
  public NodeQueries.AlarmQueries messages() {
    RequestService current = requestServiceSupplier.get();
    MessageViews views =
        current == null
            ? urgentOnlyServiceSupplier.get().messageViews
            : current.services.messageViews;
    return memoryView == null ? views.urgent() : views;
  }

  @Override
  public LineQueries.OfferQueries restorationOffers() {
    return requireRequestService().services.statuses;
  }

  @Override
  public LineQueries.TermsQueries terms() {
    return requireRequestService().services.terms;
  }

  @Override
  public LineQueries.RulesQueries rulesVersion() {
    return requireRequestService().services.rules;
  }

  @Override
  public LineQueries.PartyStatusQueries partyStatus() {
    return requireRequestService().services.statusHistory;
  }

  @Override
  public LineQueries.ExcludedNoticeQueries noticeExclusions() {
    RequestService current = requestServiceSupplier.get();
    return current == null
        ? urgentOnlyServiceSupplier.get().excludedNoticeViews
        : current.services.excludedNoticeViews;
  }

  @Override
  public LineQueries.WatchQueries watches() {
    RequestService current = requestServiceSupplier.get();
    return current == null ? urgentOnlyServiceSupplier.get() : current.services.watches;
  }

  @Override
  public LineQueries.BreachQueries breachClaims() {
    return requireRequestService().services.breachService;
  }

  @Override
  public LineQueries.StatisticsQueries lineStatistics() {
    return requireRequestService().services.statisticsViews;
  }

  @Override
  public LineQueries.IncidentQueries incidents() {
    return requireRequestService().services.incidents;
  }

  @Override
  public LineQueries.CaseQueries workingGroup() {
    return requireRequestService().services.cases;
  }

  @Override
  public LineQueries.ThirdPartyQueries thirdPartiesAndObservers() {
    return requireRequestService().services.thirdParties;
  }

  @Override
  public NodeQueries.NoticePreviewQueries noticePreviews() {
    return requireRequestService().guidance;
  }

  @Override
  public PermissionApi permissions() {
    return requireRequestService().services.permissions;
  }

  @Override
  public OutlookApi outlooks() {
    return requireRequestService().outlooks;
  }

  @Override
  public GuidanceApi guidance() {
    return requireRequestService().guidance;
  }

  @Override
  public NodeQueries.FlightCheckQueries flightChecks() {
    return requireRequestService().flightChecks;
  }

  @Override
  public NodeQueries.EntryQueries record() {
    return requireRequestService().services.recordService;
  }

  @Override
  public NodeQueries.DisclosureQueries disclosures() {
    return requireRequestService().services.disclosures;
  }

  @Override
  public NodeQueries.SealedFileQueries sealedFiles() {
    return requireRequestService().services.incidentService;
  }

  @Override
  public NodeQueries.BundleExporter bundles() {
    return requireRequestService().services.bundles;
  }

  @Override
  public CallApi calls() {
    return calls;
  }

  @Override
  public KeepOutApi keepOuts() {
    return memoryView == null ? keepOuts.withBlindPreviews() : keepOuts;
  }

  @Override
  public CaseworkApi casework() {
    return requireRequestService().casework;
  }

  @Override
  public FlightAttentionApi flightAttention() {
    return requireRequestService().flightAttention;
  }

  @Override
  public PrivateStateApi privateStates() {
    return requireRequestService().privateStates;
  }

  @Override
  public TakeOffApi departures() {
    return requireRequestService().takeOffList;
  }

  @Override
  public ProgressApi progress() {
    return requireRequestService().runningTasks;
  }

  @Override
  public PlanApi planner() {
    return requireRequestService().planner;
  }

  @Override
  public TermsSheetApi termsSheets() {
    return requireRequestService().termsSheets;
  }

  @Override
  public ImportApi imports() {
    return requireRequestService().imports;
  }

  @Override
  public ReportApi reports() {
    return requireRequestService().reports;
  }

  @Override
  public PointApi points() {
    return requireRequestService().points;
  }

  @Override
  public KeyApi partyKeys() {
    return requireRequestService().keys;
  }

  @Override
  public PhraseReviewApi phraseReviews() {
    return requireRequestService().phraseReviews;
  }

  @Override
  public TrafficApi traffic() {
    return requireWatch().traffic;
  }

  @Override
  public ConformanceApi ownAircraft() {
    return requireWatch().conformance;
  }

  @Override
  public AlertApi alerts() {
    return requireWatch().alerts;
  }

  @Override
  public PositionApi positions() {
    return requireWatch().positions;
  }

  @Override
  public ProximityApi proximity() {
    return requireWatch().proximity;
  }

  @Override
  public BoundaryApi boundaries() {
    return requireWatch().boundaries;
  }

  @Override
  public EncounterApi encounters() {
    return requireRequestService().encounters;
  }

  @Override
  public UnrecordedStatementApi unrecordedStatements() {
    return requireRequestService().unrecordedStatements;
  }

  @Override
  public LayerApi layers() {
    var _ = requireRequestService();
    return layers;
  }

  @Override
  public ConnectorApi connectors() {
    return connectors;
  }

  @Override
  public OfflineTransferApi offlineTransfer() {
    return requireRequestService().offlineTransfer;
  }

  @Override
  public HealthApi health() {
    RequestService current = requestServiceSupplier.get();
    return current == null ? urgentOnlyServiceSupplier.get().health : current.health;
  }

  @Override
  public TodoApi todo() {
    return todo.get();
  }
}
