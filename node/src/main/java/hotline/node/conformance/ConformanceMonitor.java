package hotline.node.conformance;

import hotline.api.alarm.WarningKind;
import hotline.line.LineState;
import hotline.line.base.EntityId;
import hotline.line.base.Reference;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.node.base.ChangeCounter;
import hotline.node.base.Loop;
import hotline.node.base.Warnings;
import hotline.node.config.ConformanceConfig;
import hotline.node.details.DetailExchange;
import hotline.node.details.PrivateStore;
import hotline.node.feed.LiveTraffic;
import hotline.node.record.ApplyResult;
import hotline.node.record.LocalRecord;
import hotline.node.service.common.ServiceContext;
import hotline.node.service.common.StatementService;
import hotline.safetynet.flight.ConformanceStatus;
import hotline.safetynet.flight.DeclaredPlans;
import hotline.safetynet.flight.FormationStatus;
import hotline.safetynet.flight.MatchedFlights;
import hotline.text.Sentence;
import java.io.Closeable;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supplies the checks with the plans, and acts on their results for this party's flights. If so
 * configured, it reports NONCONFORMING automatically.
 */
public final class ConformanceMonitor implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(ConformanceMonitor.class);

  private static final Duration REPORT_LOOP_IDLE_INTERVAL = Duration.ofMinutes(1);
  private static final int MAX_NOTICES_NAMED_IN_WARNING = 3;

  private final ConformanceConfig config;
  private final LocalRecord record;
  private final OwnNoticeCache ownNoticeCache;
  private final DisclosedPathCache disclosedPaths;
  private final StatementService statements;
  private final Warnings warnings;
  private final ChangeCounter changeCounter;
  private final Loop reportLoop;
  private final TelemetrySender telemetry;
  private final boolean hasFeeds;

  private String lastPublishedStatusSummary = "[]";

  /**
   * The NONCONFORMING reports that are waiting to be sent or have been sent. The lock on this set
   * also guards {@link #nonconformanceReportQueue}.
   */
  private final Set<NonconformanceReport> queuedOrSentReports = new HashSet<>();

  private final Deque<NonconformanceReport> nonconformanceReportQueue = new ArrayDeque<>();
  private volatile boolean disclosedPathsNeedReload;

  /**
   * Identifies a report that a notice is NONCONFORMING. The report is sent only once for each
   * version and recorded state of the notice.
   */
  private record NonconformanceReport(EntityId entity, long version, long stateIndex) {}

  /** Creates the monitor without starting it. */
  public ConformanceMonitor(
      ConformanceConfig config,
      ServiceContext context,
      DetailExchange detailExchange,
      LiveTraffic traffic) {
    PrivateStore store = detailExchange.store();
    this.config = config;
    record = context.record();
    statements = context.statements();
    warnings = context.warnings();
    changeCounter = context.changes();
    ownNoticeCache = new OwnNoticeCache(context.config().party(), record, store);
    disclosedPaths = new DisclosedPathCache(record, store);
    // A separate loop sends statements and reads disclosed volumes, so that the disk never delays
    // traffic processing.
    reportLoop = context.threads().newLoop("conformance", this::sendReportsAndReloadPaths);
    telemetry = new TelemetrySender(context, context.threads(), detailExchange, traffic::picture);
    hasFeeds = !context.config().traffic().feeds().isEmpty();
  }

  /**
   * Starts sending NONCONFORMING reports. If the node has surveillance feeds, it also starts
   * sending the positions of deviating aircraft to the other parties.
   */
  public void start() {
    reportLoop.start();
    if (hasFeeds) {
      telemetry.start();
    }
  }

  /**
   * Marks the notices that a new record entry has changed, so that they are reloaded before the
   * next conformance check.
   */
  public void onRecorded(ApplyResult.Recorded entry) {
    ownNoticeCache.onEffects(entry.outcome().effects());
  }

  /** Returns the plans at a time in µs since 1970 UTC. Runs on the traffic thread. */
  public DeclaredPlans readPlans(long utcUs) {
    disclosedPathsNeedReload = disclosedPaths.isStale();
    if (disclosedPathsNeedReload) {
      reportLoop.wake();
    }
    return new DeclaredPlans(
        List.copyOf(ownNoticeCache.refreshAndGetNotices()),
        disclosedPaths.pathsAt(utcUs),
        record.read(LineState::terms));
  }

  /** Acts on the results of a check. Runs on the traffic thread. */
  public void onChecked(MatchedFlights flights) {
    warnings.set(
        WarningKind.CONFORMANCE_CROWDED,
        !flights.isComplete(),
        Sentence.of("warning.too-many-flown"));
    queueNonconformanceReports(flights.statuses());
    publishChanges(flights.statuses(), flights.formations().values());
  }

  private void queueNonconformanceReports(List<ConformanceStatus> results) {
    if (config.raise() != ConformanceConfig.ReportingMode.SAY) {
      return;
    }
    boolean queued = false;
    synchronized (queuedOrSentReports) {
      Set<NonconformanceReport> due = new HashSet<>();
      for (ConformanceStatus each : results) {
        if (each.proposal() == NoticeState.NONCONFORMING) {
          Notice notice = each.notice();
          NonconformanceReport report =
              new NonconformanceReport(notice.entity(), notice.version(), notice.stateIndex());
          due.add(report);
          if (queuedOrSentReports.add(report)) {
            nonconformanceReportQueue.add(report);
            queued = true;
          }
        }
      }
      // Forget the reports whose notices no longer need one, so that a later deviation of the same
      // notice is reported again.
      var _ = queuedOrSentReports.retainAll(due);
    }
    if (queued) {
      reportLoop.wake();
    }
  }

  private Duration sendReportsAndReloadPaths() {
    for (NonconformanceReport next = pollReportQueue();
        next != null && !reportLoop.isClosed();
        next = pollReportQueue()) {
      if (statements
          .submitAsync(
              new NoticeBody.ChangeState(next.entity(), next.version(), NoticeState.NONCONFORMING))
          .isEmpty()) {
        LOG.atWarn().log("could not report {} as nonconforming", Reference.ofNotice(next.entity()));
        synchronized (queuedOrSentReports) {
          queuedOrSentReports.remove(next);
        }
      }
    }
    // Reload the volumes disclosed by other parties only on request, because only a node that
    // processes traffic needs them.
    if (disclosedPathsNeedReload) {
      disclosedPaths.reload();
    }
    return REPORT_LOOP_IDLE_INTERVAL;
  }

  private @Nullable NonconformanceReport pollReportQueue() {
    synchronized (queuedOrSentReports) {
      return nonconformanceReportQueue.poll();
    }
  }

  /**
   * Raises a warning if any notice should be declared NONCONFORMING or CONTINGENT, and refreshes
   * the console's pages if any conformance result has changed.
   */
  private void publishChanges(
      List<ConformanceStatus> results, Collection<FormationStatus> formations) {
    List<String> deviating =
        results.stream()
            .filter(each ->
                each.proposal() == NoticeState.NONCONFORMING
                    || each.proposal() == NoticeState.CONTINGENT)
            .map(each -> Reference.ofNotice(each.notice().entity()))
            .toList();
    if (deviating.isEmpty()) {
      warnings.clear(WarningKind.CONFORMANCE);
    } else {
      warnings.raise(
          WarningKind.CONFORMANCE,
          Sentence.of(
              deviating.size() > MAX_NOTICES_NAMED_IN_WARNING
                  ? "warning.not-flown-many"
                  : "warning.not-flown",
              deviating.stream().limit(MAX_NOTICES_NAMED_IN_WARNING).toList()));
    }
    String summary =
        results.stream()
                .map(each ->
                    Reference.ofNotice(each.notice().entity())
                        + each.state()
                        + (each.proposal() == null ? "" : each.proposal()))
                .collect(Collectors.joining(","))
            + formations.stream()
                .flatMap(each -> each.members().stream())
                .map(FormationStatus.Member::state)
                .toList();
    if (!summary.equals(lastPublishedStatusSummary)) {
      lastPublishedStatusSummary = summary;
      changeCounter.increment();
    }
  }

  @Override
  public void close() {
    telemetry.close();
    reportLoop.close();
  }
}
