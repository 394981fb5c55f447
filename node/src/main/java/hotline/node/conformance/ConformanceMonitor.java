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
import hotline.node.details.MemberNames;
import hotline.node.details.PrivateStore;
import hotline.node.feed.LiveTraffic;
import hotline.node.record.ApplyResult;
import hotline.node.record.LocalRecord;
import hotline.node.service.common.ServiceContext;
import hotline.node.service.common.StatementService;
import hotline.text.Sentence;
import hotline.traffic.track.Track;
import hotline.traffic.watch.Declarations;
import java.io.Closeable;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Matches tracks to this party's notices, checks whether the aircraft conform, and proposes state
 * changes to the officer. If so configured, it reports NONCONFORMING automatically. At most {@link
 * #MAX_CHECKED_NOTICES} notices are checked: first those being flown, then those nearest in time.
 *
 * <p>Checks run on the traffic thread. Their results may be read from any thread.
 */
public final class ConformanceMonitor implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(ConformanceMonitor.class);

  /**
   * The maximum number of notices that are checked against the live traffic in one pass. A pass of
   * this size takes a fraction of a second. A warning is raised if there are more notices.
   */
  static final int MAX_CHECKED_NOTICES = 1_000;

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

  /**
   * The conformance history of each notice that is being checked. Accessed only by the traffic
   * thread.
   */
  private final Map<EntityId, WatchedNotice> watchedNotices = new HashMap<>();

  private final Map<EntityId, WatchedFormation> watchedFormations = new HashMap<>();

  /** The members that were identified by a track's number, and whose track has been lost since. */
  private final Set<String> lostTrackNumbers = ConcurrentHashMap.newKeySet();

  private String lastPublishedStatusSummary = "[]";

  /**
   * The NONCONFORMING reports that are waiting to be sent or have been sent. The lock on this set
   * also guards {@link #nonconformanceReportQueue}.
   */
  private final Set<NonconformanceReport> queuedOrSentReports = new HashSet<>();

  private final Deque<NonconformanceReport> nonconformanceReportQueue = new ArrayDeque<>();

  private volatile List<ConformanceStatus> statuses = List.of();
  private volatile List<FormationStatus> formations = List.of();
  private volatile List<Set<String>> formationTrackIds = List.of();
  private volatile Set<String> ownTrackIds = Set.of();
  private volatile Supplier<List<IdentifiedFlight>> identifiedFlightsSupplier = List::of;
  private volatile boolean disclosedPathsNeedReload;
  private volatile Declarations declaredPaths = Declarations.NONE;

  /**
   * Identifies a report that a notice is NONCONFORMING. The report is sent only once for each
   * version and recorded state of the notice.
   */
  private record NonconformanceReport(EntityId entity, long version, long stateIndex) {}

  /** Creates the monitor without starting it. */
  public ConformanceMonitor(
      ConformanceConfig config, ServiceContext context, DetailExchange detailExchange) {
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
    telemetry = new TelemetrySender(context, context.threads(), detailExchange, this::statuses);
    hasFeeds = !context.config().traffic().feeds().isEmpty();
  }

  /**
   * Subscribes this monitor to the live traffic. It also tells the traffic processing which tracks
   * are this party's own, which flight paths have been declared, and which terms are in force.
   */
  public void attach(LiveTraffic traffic) {
    traffic.setTermsSource(() -> record.read(LineState::terms));
    traffic.setTrackObserver(this::checkConformance);
    traffic.setClockStepListener(() -> {
      watchedNotices.clear();
      watchedFormations.clear();
    });
    traffic.setOwnFormationsSource(() -> formationTrackIds);
    traffic.setOwnTrackPredicate(this::isOwnAircraft);
    traffic.setDeclarationsSource(() -> declaredPaths);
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

  /** Checks the tracks against this party's notices. Runs on the traffic thread. */
  void checkConformance(long nowUs, List<Track> tracks) {
    Collection<OwnNotice> all = ownNoticeCache.refreshAndGetNotices();
    TrackMatcher matcher = new TrackMatcher(all, tracks, Set.copyOf(lostTrackNumbers), nowUs);
    ownTrackIds = matcher.ownTrackIds();
    List<OwnNotice> noticesCopy = List.copyOf(all);
    identifiedFlightsSupplier =
        () -> noticesCopy.stream().map(each -> identify(each, matcher)).toList();
    declaredPaths = new Declarations(matcher.declaredPaths(all), disclosedPaths.pathsAt(nowUs));
    disclosedPathsNeedReload = disclosedPaths.isStale();
    if (disclosedPathsNeedReload) {
      reportLoop.wake();
    }
    List<OwnNotice> checked =
        all.stream()
            .filter(each -> each.isFlyingOrImminent(nowUs))
            .sorted(
                Comparator.comparing((OwnNotice each) -> !each.isFlying())
                    .thenComparingLong(each -> each.timeOutsideSpanUs(nowUs))
                    .thenComparing(each -> each.notice().entity()))
            .toList();
    if (checked.size() > MAX_CHECKED_NOTICES) {
      warnings.raise(WarningKind.CONFORMANCE_CROWDED, Sentence.of("warning.too-many-flown"));
      checked = checked.subList(0, MAX_CHECKED_NOTICES);
    } else {
      warnings.clear(WarningKind.CONFORMANCE_CROWDED);
    }
    long datumMarginFt =
        record.read(
            state -> state.terms().map(terms -> terms.separation().datumMarginFt()).orElse(0L));
    List<ConformanceStatus> results = new ArrayList<>();
    List<FormationStatus> formationResults = new ArrayList<>();
    for (OwnNotice each : checked) {
      EntityId entity = each.notice().entity();
      ConformanceStatus status =
          watchedNotices
              .computeIfAbsent(entity, _ -> new WatchedNotice(config, nowUs))
              .updateConformance(each, matcher.matchFor(entity), datumMarginFt, nowUs);
      if (!each.members().isEmpty()) {
        WatchedFormation.Result result =
            watchedFormations
                .computeIfAbsent(entity, _ -> new WatchedFormation(config))
                .update(each, status, matcher, datumMarginFt, nowUs);
        formationResults.add(result.formation());
        status = result.conformance();
      }
      results.add(status);
    }
    publishFormations(formationResults, matcher);
    Set<EntityId> checkedIds =
        checked.stream().map(each -> each.notice().entity()).collect(Collectors.toSet());
    var _ = watchedNotices.keySet().retainAll(checkedIds);
    statuses = List.copyOf(results);
    queueNonconformanceReports(results);
    publishChanges(results);
  }

  private IdentifiedFlight identify(OwnNotice notice, TrackMatcher matcher) {
    Set<String> tracks = matcher.identifiedTrackIds(notice.flownBy());
    notice
        .members()
        .forEach(
            name -> tracks.addAll(matcher.identifiedTrackIds(MemberNames.toIdentifiers(name))));
    Set<String> wingmen = new HashSet<>();
    if (!notice.members().isEmpty()) {
      formationOf(notice.notice().entity()).ifPresent(each -> wingmen.addAll(each.wingmen()));
    }
    return new IdentifiedFlight(notice.notice(), notice.volumes(), tracks, wingmen);
  }

  private void publishFormations(List<FormationStatus> results, TrackMatcher matcher) {
    Set<EntityId> flights = new HashSet<>();
    Set<String> names = new HashSet<>();
    for (FormationStatus each : results) {
      flights.add(each.notice().entity());
      for (FormationStatus.Member member : each.members()) {
        names.add(member.name());
        Track track = member.track();
        if (track != null
            && track.state() == Track.State.LOST
            && MemberNames.isTrackNumber(member.name())) {
          lostTrackNumbers.add(member.name());
        }
      }
    }
    var _ = lostTrackNumbers.retainAll(names);
    var _ = watchedFormations.keySet().retainAll(flights);
    formationTrackIds = flights.stream().map(matcher::formationOf).toList();
    formations = List.copyOf(results);
  }

  /** Returns the current or imminent flights that have several aircraft. */
  public List<FormationStatus> formations() {
    return formations;
  }

  public Optional<FormationStatus> formationOf(EntityId flight) {
    return formations.stream().filter(each -> each.notice().entity().equals(flight)).findFirst();
  }

  /** Lets a track number identify a member again, because an officer has just confirmed it. */
  public void onMemberIdentified(String trackId) {
    lostTrackNumbers.remove(trackId);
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
  private void publishChanges(List<ConformanceStatus> results) {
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

  /**
   * Returns the conformance of each of this party's current or imminent flights, with active ones
   * first.
   */
  public List<ConformanceStatus> statuses() {
    return statuses;
  }

  /**
   * Returns this party's flights and their matching tracks, as of the last conformance check. The
   * result is computed on the caller's thread.
   */
  public List<IdentifiedFlight> identifiedFlights() {
    return identifiedFlightsSupplier.get();
  }

  /** Returns whether the track belongs to one of this party's aircraft. */
  public boolean isOwnAircraft(Track track) {
    return ownTrackIds.contains(track.id());
  }

  @Override
  public void close() {
    telemetry.close();
    reportLoop.close();
  }
}
