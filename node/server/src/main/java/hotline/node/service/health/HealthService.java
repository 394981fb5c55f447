package hotline.node.service.health;

import hotline.api.alarm.CheckName;
import hotline.api.alarm.WarningId;
import hotline.api.alarm.WarningKind;
import hotline.api.query.ConnectorApi;
import hotline.api.query.HealthApi;
import hotline.api.query.HealthApi.HealthCheck;
import hotline.api.view.CheckState;
import hotline.api.view.PartyState;
import hotline.api.view.SequencerState;
import hotline.api.view.Views;
import hotline.api.view.traffic.TrafficViews;
import hotline.node.base.Heartbeats;
import hotline.node.config.NodeConfig;
import hotline.node.service.common.ServiceContext;
import hotline.node.service.message.WatchService;
import hotline.node.service.record.RecordService;
import hotline.node.service.status.StatusService;
import hotline.node.watch.feed.FeedStatus;
import hotline.node.watch.feed.Feeds;
import hotline.text.Sentence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs every health check ({@link CheckName}) on the caller's thread. This class has no cached
 * results and no background task, because either could itself become stale.
 *
 * <p>If a warning about a checked component is active, the check fails and its result names that
 * warning, so that a page shows the fault only once. An exception fails only the check that threw
 * it.
 *
 * <p>This class is thread-safe.
 */
public final class HealthService implements HealthApi {
  private static final Logger LOG = LoggerFactory.getLogger(HealthService.class);

  // For each health check, how long a successful observation counts as recent.
  // docs/reference/monitoring.md lists these values.
  private static final Duration PEER_OBSERVATION_MAX_AGE = Duration.ofSeconds(15);
  private static final Duration CLOCK_OBSERVATION_MAX_AGE = Duration.ofMinutes(1);
  private static final Duration RECORD_OBSERVATION_MAX_AGE = Duration.ofSeconds(90);
  private static final Duration SOUND_OBSERVATION_MAX_AGE = Duration.ofSeconds(15);
  private static final Duration TRAFFIC_OBSERVATION_MAX_AGE = Duration.ofSeconds(10);

  private final ServiceContext context;
  private final Heartbeats heartbeats;
  private final RecordService recordService;
  private final StatusService statuses;
  private final WatchService watches;
  private final long startedNs;
  private final Set<CheckName> checksWithLoggedFailure = ConcurrentHashMap.newKeySet();

  /** The traffic feeds, or null while the record is unavailable. */
  private final @Nullable Feeds feeds;

  private HealthService(ServiceContext context, @Nullable Feeds feeds) {
    this.context = context;
    this.feeds = feeds;
    heartbeats = context.warnings().heartbeats();
    recordService = new RecordService(context);
    statuses = new StatusService(context);
    watches = new WatchService(context, context.record());
    startedNs = context.threads().nanoTime();
  }

  /** Creates the health service for a node whose record is open. */
  public static HealthService withRecord(ServiceContext context, Feeds feeds) {
    return new HealthService(context, feeds);
  }

  /**
   * Creates the health service for a node whose record is unavailable, so that only urgent messages
   * work.
   */
  public static HealthService withoutRecord(ServiceContext context) {
    return new HealthService(context, null);
  }

  @Override
  public List<HealthCheck> checks() {
    List<HealthCheck> all = new ArrayList<>();
    for (CheckName name : CheckName.values()) {
      try {
        List<HealthCheck> results = runCheck(name);
        all.addAll(results.isEmpty() ? List.of(CheckResultBuilder.notApplicable(name)) : results);
      } catch (RuntimeException | LinkageError failure) {
        if (checksWithLoggedFailure.add(name)) {
          LOG.atError().setCause(failure).log("the health check {} cannot be evaluated", name);
        }
        all.add(
            CheckResultBuilder.neverObserved(name, "").buildFailed(Sentence.of("health.error")));
      }
    }
    return all;
  }

  /**
   * Runs one kind of health check. Returns a result for each thing checked, such as each peer or
   * each feed, or an empty list if the check does not apply to this node.
   */
  private List<HealthCheck> runCheck(CheckName name) {
    boolean hasFeeds =
        feeds == null ? !context.config().traffic().feeds().isEmpty() : !feeds.isEmpty();
    // Posts come from the terms, which a trial does not have.
    boolean hasPosts = context.isParty() && !context.config().isTrial();
    return switch (name) {
      case PEER -> otherParties().stream().map(this::checkPeerContact).toList();
      case CLOCK -> otherParties().stream().map(this::checkPeerClock).toList();
      case RECORD -> List.of(feeds == null ? resultWhileRecordUnavailable(name) : checkRecord());
      case STATUS ->
          feeds == null ? List.of(resultWhileRecordUnavailable(name)) : checkPartyStatuses();
      case WATCH ->
          hasPosts
              ? List.of(feeds == null ? resultWhileRecordUnavailable(name) : checkOfficerOnWatch())
              : List.of();
      case SOUND ->
          hasPosts
              ? List.of(feeds == null ? resultWhileRecordUnavailable(name) : checkAlarmSound())
              : List.of();
      case FEED ->
          !hasFeeds
              ? List.of()
              : feeds == null ? List.of(resultWhileRecordUnavailable(name)) : checkFeeds(feeds);
      case TRAFFIC ->
          hasFeeds
              ? List.of(feeds == null ? resultWhileRecordUnavailable(name) : checkTraffic())
              : List.of();
      case PORT -> checkPorts();
      case TASK -> checkBackgroundTasks();
      case CONNECTOR -> heartbeats.connectorStatuses().stream().map(this::checkConnector).toList();
    };
  }

  /**
   * Returns the other parties whose nodes this node contacts. The list is empty on an observer's
   * node, which does not contact them.
   */
  private List<String> otherParties() {
    return context.isParty()
        ? context.parties().stream().filter(party -> !party.equals(context.party())).toList()
        : List.of();
  }

  private HealthCheck checkPeerContact(String party) {
    return resultFromWarningsAndObservationAge(
        builderFromLastHeartbeat(CheckName.PEER, party),
        PEER_OBSERVATION_MAX_AGE,
        Sentence.of("health.problem.peer"));
  }

  /**
   * Checks the clock of another party's node. A clock reading can be attributed to a party only if
   * it arrives with that party's TLS certificate. Connections without TLS use the loopback
   * interface, so the nodes share one clock and the check does not apply.
   */
  private HealthCheck checkPeerClock(String party) {
    CheckResultBuilder result = builderFromLastHeartbeat(CheckName.CLOCK, party);
    if (!usesTls(party) && result.evidenceAge().isEmpty()) {
      return failureFromActiveWarning(result)
          .orElseGet(() -> result.buildWithState(CheckState.NOT_APPLICABLE, null, null));
    }
    return resultFromWarningsAndObservationAge(
        result, CLOCK_OBSERVATION_MAX_AGE, Sentence.of("health.problem.clock"));
  }

  private boolean usesTls(String party) {
    NodeConfig config = context.config();
    return config.tls().peers() != null
        || config.peers().getOrDefault(party, List.of()).stream()
            .anyMatch(address -> "https".equals(address.getScheme()));
  }

  private HealthCheck checkRecord() {
    SequencerState sequencer = recordService.sequencerState();
    CheckResultBuilder result =
        sequencer == SequencerState.RUNNING
            ? CheckResultBuilder.observedNow(CheckName.RECORD, "")
            : builderFromLastHeartbeat(CheckName.RECORD, "");
    Sentence problem = Sentence.of("health.problem.record");
    HealthCheck check =
        resultFromWarningsAndObservationAge(result, RECORD_OBSERVATION_MAX_AGE, problem);
    boolean ordering = sequencer == SequencerState.RUNNING || sequencer == SequencerState.REACHED;
    if (!ordering && check.warning() == null) {
      return result.buildFailed(problem);
    }
    String host = context.keyring().host();
    return context.party().equals(host)
        ? check
        : RecordFreshness.withEvidenceOfFollowers(
            check,
            otherParties().stream().filter(party -> !party.equals(host)).toList(),
            this::isUnreachable,
            heartbeats,
            RECORD_OBSERVATION_MAX_AGE,
            uptime());
  }

  private boolean isUnreachable(String party) {
    HealthCheck contact = checkPeerContact(party);
    return !contact.passed() && contact.state() != CheckState.PENDING;
  }

  /**
   * Checks that no party has suspended the line or a part of it. Statuses are read from the record,
   * so the result for a party without a suspension is that of the record's health check.
   */
  private List<HealthCheck> checkPartyStatuses() {
    HealthCheck recordCheck = checkRecord();
    Optional<Duration> age =
        Optional.ofNullable(recordCheck.evidenceAgeMs()).map(Duration::ofMillis);
    List<HealthCheck> all = new ArrayList<>();
    for (Views.PartyStatus party : statuses.partyStatuses(_ -> Optional.empty())) {
      CheckResultBuilder result = new CheckResultBuilder(CheckName.STATUS, party.party(), age);
      if (party.state() == PartyState.SUSPENDED
          || party.parts().stream().anyMatch(part -> part.state() == PartyState.SUSPENDED)) {
        all.add(result.buildFailed(Sentence.of("health.problem.status")));
      } else {
        all.add(
            result.buildWithState(
                recordCheck.state(),
                recordCheck.warning(),
                recordCheck.passed() ? null : recordCheck.problem()));
      }
    }
    return all;
  }

  private HealthCheck checkOfficerOnWatch() {
    return watches.ownPartyWatches().stream().anyMatch(post -> post.officer() != null)
        ? CheckResultBuilder.observedNow(CheckName.WATCH, "").buildHealthy()
        : CheckResultBuilder.neverObserved(CheckName.WATCH, "")
            .buildFailed(Sentence.of("health.problem.watch"));
  }

  private HealthCheck checkAlarmSound() {
    return resultFromWarningsAndObservationAge(
        builderFromLastHeartbeat(CheckName.SOUND, ""),
        SOUND_OBSERVATION_MAX_AGE,
        Sentence.of("post.none"));
  }

  private List<HealthCheck> checkFeeds(Feeds trafficFeeds) {
    return trafficFeeds.feedStatusViews().stream()
        .map(feed -> checkFeed(feed, trafficFeeds))
        .toList();
  }

  private HealthCheck checkFeed(TrafficViews.Feed view, Feeds trafficFeeds) {
    long lostUs = trafficFeeds.limitsOf(view.name()).lostUs();
    CheckResultBuilder result =
        new CheckResultBuilder(
            CheckName.FEED, view.name(), trafficFeeds.usableReportAge(view.name()));
    Optional<HealthCheck> failureFromWarning = failureFromActiveWarning(result);
    if (failureFromWarning.isPresent() || view.trouble() != null) {
      return failureFromWarning.orElseGet(
          () -> result.buildWithState(CheckState.FAILED, null, view.trouble()));
    }
    return switch (view.state()) {
      case ENDED -> result.buildFailed(Sentence.of("health.problem.feed-ended", view.name()));
      case STOPPED -> result.buildFailed(Sentence.of("health.problem.feed-stopped", view.name()));
      case CONNECTING, WAITING, RUNNING ->
          result.resultByObservationAge(
              Duration.ofNanos(lostUs * 1_000), uptime(), FeedStatus.silenceWarning(lostUs));
    };
  }

  private HealthCheck checkTraffic() {
    CheckResultBuilder result = builderFromLastHeartbeat(CheckName.TRAFFIC, "");
    return failureFromActiveWarning(result, WarningKind.TASK_FAILING.about("traffic")::equals)
        .orElseGet(() ->
            resultFromWarningsAndObservationAge(
                result, TRAFFIC_OBSERVATION_MAX_AGE, Sentence.of("health.problem.traffic")));
  }

  private HealthCheck checkConnector(ConnectorApi.ConnectorStatus connector) {
    Optional<Duration> age = Optional.ofNullable(connector.contactAgeMs()).map(Duration::ofMillis);
    CheckResultBuilder result = new CheckResultBuilder(CheckName.CONNECTOR, connector.name(), age);
    return switch (connector.state()) {
      case WORKING -> result.buildHealthy();
      case STARTING ->
          result.buildWithState(CheckState.PENDING, null, Sentence.of("health.pending"));
      case FAILING ->
          failureFromActiveWarning(result)
              .orElseGet(() ->
                  result.buildFailed(Sentence.of("health.problem.connector", connector.problem())));
    };
  }

  private List<HealthCheck> checkPorts() {
    return heartbeats.listeningTestsByPortSetting().entrySet().stream()
        .map(port ->
            port.getValue().getAsBoolean()
                ? CheckResultBuilder.observedNow(CheckName.PORT, port.getKey()).buildHealthy()
                : CheckResultBuilder.neverObserved(CheckName.PORT, port.getKey())
                    .buildFailed(Sentence.of("health.problem.port")))
        .toList();
  }

  /**
   * Checks the node's background loops. If several loops share a name, only the worst of their
   * results is reported.
   */
  private List<HealthCheck> checkBackgroundTasks() {
    Map<String, Heartbeats.LoopStatus> worstStatusByLoopName = new TreeMap<>();
    heartbeats.loopStatuses().stream()
        .sorted(
            Comparator.comparing(Heartbeats.LoopStatus::failing)
                .thenComparing(Heartbeats.LoopStatus::overdue)
                .thenComparing(Heartbeats.LoopStatus::sinceProgress))
        .forEach(loop -> worstStatusByLoopName.put(loop.name(), loop));
    return worstStatusByLoopName.values().stream().map(this::checkBackgroundTask).toList();
  }

  private HealthCheck checkBackgroundTask(Heartbeats.LoopStatus loop) {
    CheckResultBuilder result =
        new CheckResultBuilder(CheckName.TASK, loop.name(), Optional.of(loop.sinceProgress()));
    Sentence problem = Sentence.of("health.problem.task");
    if (loop.failing()) {
      return failureFromActiveWarning(result, id -> id.code().equals(loop.warningCode()))
          .orElseGet(() -> result.buildFailed(problem));
    }
    if (!loop.overdue()) {
      return result.buildHealthy();
    }
    return failureFromActiveWarning(result, id -> id.code().equals(loop.longRoundWarning()))
        .orElseGet(() -> result.buildWithState(CheckState.STALE, null, problem));
  }

  /** Returns the result of a check that needs the record, while the record is unavailable. */
  private HealthCheck resultWhileRecordUnavailable(CheckName name) {
    CheckResultBuilder result = CheckResultBuilder.neverObserved(name, "");
    return failureFromActiveWarning(result, WarningKind.URGENT_ONLY::equals)
        .orElseGet(
            () -> result.buildWithState(CheckState.PENDING, null, Sentence.of("health.pending")));
  }

  private CheckResultBuilder builderFromLastHeartbeat(CheckName name, String subject) {
    return new CheckResultBuilder(name, subject, heartbeats.timeSinceLastSuccess(name, subject));
  }

  private HealthCheck resultFromWarningsAndObservationAge(
      CheckResultBuilder result, Duration maxAge, Sentence problem) {
    return failureFromActiveWarning(result)
        .orElseGet(() -> result.resultByObservationAge(maxAge, uptime(), problem));
  }

  /** Returns a failure if a warning is active whose kind fails this check for this subject. */
  private Optional<HealthCheck> failureFromActiveWarning(CheckResultBuilder result) {
    return failureFromActiveWarning(
        result,
        id ->
            id.kind().failedCheck().equals(Optional.of(result.name()))
                && (result.subject().isEmpty() || result.subject().equals(id.subject())));
  }

  private Optional<HealthCheck> failureFromActiveWarning(
      CheckResultBuilder result, Predicate<WarningId> isRelevant) {
    return context.warnings().activeWarnings().stream()
        .filter(warning -> isRelevant.test(warning.id()))
        .findFirst()
        .map(warning ->
            result.buildWithState(CheckState.FAILED, warning.code(), warning.sentence()));
  }

  private Duration uptime() {
    return Duration.ofNanos(context.threads().nanoTime() - startedNs);
  }
}
