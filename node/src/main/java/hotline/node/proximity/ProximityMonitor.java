package hotline.node.proximity;

import hotline.api.alarm.WarningKind;
import hotline.line.notice.Notice;
import hotline.node.base.ChangeCounter;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.conformance.ConformanceMonitor;
import hotline.node.conformance.IdentifiedFlight;
import hotline.node.details.ConflictTracker;
import hotline.node.details.PrivateStore;
import hotline.node.feed.LiveTraffic;
import hotline.node.feed.TermsMinima;
import hotline.node.service.common.ViewContext;
import hotline.node.store.NodeDatabase;
import hotline.text.Sentence;
import hotline.traffic.area.AreaWarning;
import hotline.traffic.area.AreaWatch;
import hotline.traffic.track.Track;
import hotline.traffic.watch.AircraftState;
import hotline.traffic.watch.Scene;
import hotline.traffic.watch.Situation;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs the area proximity warning on a thread of its own, so that it never delays an alert for a
 * loss of separation. It checks the newest traffic after each update, and skips updates if it falls
 * behind. If it is more than ten seconds behind, or reaches a limit, the officer is warned.
 *
 * <p>Acknowledgements are held in memory: after a restart, every warning that still applies sounds
 * again. This class is thread-safe.
 */
public final class ProximityMonitor implements Closeable {
  private static final Duration CHECK_DELAY_MAX = Duration.ofSeconds(10);
  private static final Duration IDLE_ROUND_INTERVAL = Duration.ofMinutes(1);

  /**
   * An area proximity warning, together with the latest version of the area and notice that it
   * concerns.
   *
   * @param quiet whether the area's own aircraft has been seen to stay separated from every
   *     intruder since the warning was raised
   */
  public record RaisedWarning(AreaWarning warning, DeclaredArea declared, boolean quiet) {}

  /** An officer's acknowledgement of one revision of a warning. */
  public record Acknowledgement(int revision, Instant at, String officer) {}

  private final ViewContext context;
  private final Threads threads;
  private final ChangeCounter changeCounter;
  private final Warnings nodeWarnings;
  private final LiveTraffic traffic;
  private final ConformanceMonitor conformance;
  private final Loop checkLoop;
  private final Map<Long, Acknowledgement> acknowledgementsByWarningNumber =
      new ConcurrentHashMap<>();

  /**
   * The categories and flights for which the area proximity warning is switched off. This field and
   * {@link #areaCollector} are null on a node without traffic feeds, where the loop never starts.
   */
  private final @Nullable ProximityExclusionStore exclusionStore;

  private final @Nullable DeclaredAreas areaCollector;

  // The next four fields are accessed only by the thread of the checking loop.
  private final CorridorWatch corridorWatch;
  private final AreaWatch areaWatch = new AreaWatch();
  private long lastCheckedSceneUs;
  private String lastPublishedWarningSummary = "";

  private volatile List<RaisedWarning> raisedWarnings = List.of();
  private volatile long lastCheckNs;

  /**
   * Creates the monitor and opens its {@link ProximityExclusionStore}. No checks run until {@link
   * #start} is called.
   */
  public ProximityMonitor(
      ViewContext context,
      Threads threads,
      ChangeCounter changeCounter,
      Warnings nodeWarnings,
      PrivateStore store,
      ConflictTracker conflictTracker,
      LiveTraffic traffic,
      ConformanceMonitor conformance,
      NodeDatabase.Opener databaseOpener)
      throws IOException {
    this.context = context;
    this.threads = threads;
    this.changeCounter = changeCounter;
    this.nodeWarnings = nodeWarnings;
    this.traffic = traffic;
    this.conformance = conformance;
    exclusionStore =
        context.config().traffic().feeds().isEmpty()
            ? null
            : ProximityExclusionStore.open(
                context.config().data().resolve("proximity.db"), databaseOpener);
    areaCollector =
        exclusionStore == null
            ? null
            : new DeclaredAreas(context, store, conflictTracker, exclusionStore);
    corridorWatch = new CorridorWatch(context, store, conflictTracker);
    // The loop does not use a virtual thread, because a long computation there would block a core
    // that all virtual threads share.
    checkLoop = threads.newDiskWriterLoop("proximity", Duration.ZERO, this::checkLatestScene);
  }

  /** Starts checking traffic against the declared areas, if the node has a traffic feed. */
  public void start() {
    if (areaCollector != null) {
      lastCheckNs = threads.nanoTime();
      traffic.setUpdateListener(this::onTrafficUpdate);
      checkLoop.start();
    }
  }

  /**
   * Wakes the checking loop after a traffic update, and raises a warning if the last check finished
   * too long ago. This method runs on the traffic thread, so it can report a check that hangs.
   */
  private void onTrafficUpdate() {
    checkLoop.wake();
    if (threads.nanoTime() - lastCheckNs > CHECK_DELAY_MAX.toNanos()) {
      nodeWarnings.raise(WarningKind.PROXIMITY_LATE, Sentence.of("proximity.late"));
    } else {
      nodeWarnings.clear(WarningKind.PROXIMITY_LATE);
    }
  }

  private Duration checkLatestScene() {
    Scene scene = traffic.scene();
    if (areaCollector != null && scene.nowUs() != lastCheckedSceneUs) {
      if (scene.nowUs() < lastCheckedSceneUs) {
        // The clock was set back. Drop the warnings, whose times now lie in the future.
        long expiredUs = lastCheckedSceneUs + LiveTraffic.ALERT_EXPIRY_US;
        areaWatch.update(
            new AreaWatch.Observation(expiredUs, List.of(), Set.of(), Set.of()), List.of(), 0);
      }
      checkScene(scene, areaCollector);
      lastCheckedSceneUs = scene.nowUs();
      lastCheckNs = threads.nanoTime();
    }
    return IDLE_ROUND_INTERVAL;
  }

  private void checkScene(Scene scene, DeclaredAreas areaSource) {
    Set<String> own = new HashSet<>();
    Set<String> silent = new HashSet<>();
    List<Track> tracks = traffic.latestSnapshot().tracks();
    for (Track track : tracks) {
      if (traffic.isOwnAircraft(track)) {
        own.add(track.id());
      }
      if (track.isTooOldToPredict(scene.nowUs())) {
        silent.add(track.id());
      }
    }
    List<AircraftState> aircraft = scene.states();
    List<IdentifiedFlight> flights = conformance.identifiedFlights();
    List<DeclaredArea> declaredAreas =
        areaSource.areasAt(
            scene.nowUs(),
            flights,
            aircraft.stream().filter(each -> own.contains(each.id())).toList());
    areaWatch.setOutages(traffic.outages());
    areaWatch.update(
        new AreaWatch.Observation(scene.nowUs(), aircraft, own, silent, tracks),
        declaredAreas.stream().map(DeclaredArea::area).toList(),
        TermsMinima.datumMarginFt(context.terms()));
    if (areaWatch.isComplete() && areaSource.hasIncludedAllForeignNotices()) {
      nodeWarnings.clear(WarningKind.PROXIMITY_INCOMPLETE);
    } else {
      nodeWarnings.raise(WarningKind.PROXIMITY_INCOMPLETE, Sentence.of("proximity.incomplete"));
    }
    if (corridorWatch.update(scene, flights, own, silent)) {
      changeCounter.increment();
    }
    publishWarnings(declaredAreas);
  }

  private void publishWarnings(List<DeclaredArea> declaredAreas) {
    Map<String, DeclaredArea> byId = new HashMap<>();
    raisedWarnings.forEach(each -> byId.put(each.warning().area(), each.declared()));
    declaredAreas.forEach(each -> byId.put(each.area().id(), each));
    List<AreaWarning> warnings = areaWatch.warnings();
    Map<Long, Boolean> wasQuiet = new HashMap<>();
    raisedWarnings.forEach(each -> wasQuiet.put(each.warning().number(), each.quiet()));
    raisedWarnings =
        warnings.stream()
            .map(each -> {
              DeclaredArea area = Objects.requireNonNull(byId.get(each.area()));
              Notice notice = area.notice();
              boolean quiet =
                  wasQuiet.getOrDefault(each.number(), true)
                      && (each.state() == Situation.State.PAST
                          || (notice != null
                              && corridorWatch.isSeparatedFromIntruders(notice, each)));
              return new RaisedWarning(each, area, quiet);
            })
            .toList();
    var _ =
        acknowledgementsByWarningNumber
            .keySet()
            .retainAll(warnings.stream().map(AreaWarning::number).collect(Collectors.toSet()));
    String newSummary =
        raisedWarnings.stream()
            .map(each ->
                each.warning().number()
                    + "."
                    + each.warning().revision()
                    + each.warning().state()
                    + each.warning().lostContact()
                    + each.quiet())
            .collect(Collectors.joining(","));
    if (!newSummary.equals(lastPublishedWarningSummary)) {
      lastPublishedWarningSummary = newSummary;
      changeCounter.increment();
    }
  }

  /**
   * Returns the current area proximity warnings, newest first. Warnings for excluded categories and
   * flights are omitted, even if the exclusion was added after the last check.
   */
  public List<RaisedWarning> warnings() {
    ProximityExclusionStore store = exclusionStore;
    return raisedWarnings.stream()
        .filter(each -> {
          Notice notice = each.declared().notice();
          return store == null
              || notice == null
              || !store.isExcluded(notice, each.declared().area().own());
        })
        .toList();
  }

  /** Returns the acknowledgement of a warning, unless the warning has become worse since. */
  public Optional<Acknowledgement> acknowledgement(AreaWarning warning) {
    return Optional.ofNullable(acknowledgementsByWarningNumber.get(warning.number()))
        .filter(each -> each.revision() >= warning.revision());
  }

  /** Records an officer's acknowledgement of the given revision of an area proximity warning. */
  public void acknowledge(AreaWarning warning, String officer) {
    acknowledgementsByWarningNumber.merge(
        warning.number(),
        new Acknowledgement(warning.revision(), context.clock().instant(), officer),
        (before, next) -> before.revision() < next.revision() ? next : before);
    changeCounter.increment();
  }

  /**
   * Returns the store of the categories and flights for which the area proximity warning is
   * switched off, or empty if the node has no traffic feed.
   */
  public Optional<ProximityExclusionStore> exclusionStore() {
    return Optional.ofNullable(exclusionStore);
  }

  @Override
  public void close() throws IOException {
    checkLoop.close();
    if (exclusionStore != null) {
      exclusionStore.close();
    }
  }
}
