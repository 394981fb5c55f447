package hotline.node.watch.proximity;

import hotline.api.alarm.WarningKind;
import hotline.line.base.EntityId;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.store.NodeDatabase;
import hotline.node.watch.WatchContext;
import hotline.node.watch.feed.LiveTraffic;
import hotline.safetynet.area.AreaCheck;
import hotline.safetynet.area.DeclaredArea;
import hotline.safetynet.danger.AreaTitle;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerKind;
import hotline.safetynet.flight.IdentifiedFlight;
import hotline.safetynet.picture.TermsMinima;
import hotline.safetynet.picture.TrafficPicture;
import hotline.text.Sentence;
import hotline.traffic.watch.AircraftState;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Runs the area proximity warning on a thread of its own, so that it never delays an alert for a
 * loss of separation. It checks the newest traffic after each update, and skips updates if it falls
 * behind. If it is more than ten seconds behind, or reaches a limit, the officer is warned.
 *
 * <p>This class is thread-safe.
 */
public final class ProximityMonitor implements Closeable {
  private static final Duration CHECK_DELAY_MAX = Duration.ofSeconds(10);
  private static final Duration IDLE_ROUND_INTERVAL = Duration.ofMinutes(1);

  private final WatchContext context;
  private final Threads threads;
  private final Warnings nodeWarnings;
  private final LiveTraffic traffic;
  private final NodeDatabase.Opener databaseOpener;
  private final Loop checkLoop;

  /**
   * The categories and flights for which the area proximity warning is switched off. This field and
   * {@link #areaCollector} are null on a node that has never had a feed, where the loop never
   * starts.
   */
  private volatile @Nullable ProximityExclusionStore exclusionStore;

  private volatile @Nullable DeclaredAreas areaCollector;

  // The next three fields are accessed only by the thread of the checking loop.
  private final StoredCorridors corridors;
  private final DeclaredStrangers strangers;
  private long lastCheckedSceneUs;

  private volatile long lastCheckNs;
  private volatile Set<EntityId> flightsOffTheirPaths = Set.of();

  /** Creates the monitor. No checks run until {@link #start} is called. */
  public ProximityMonitor(
      WatchContext context, LiveTraffic traffic, NodeDatabase.Opener databaseOpener) {
    this.context = context;
    threads = context.threads();
    nodeWarnings = context.warnings();
    this.traffic = traffic;
    this.databaseOpener = databaseOpener;
    corridors = new StoredCorridors(context);
    strangers = new DeclaredStrangers(context);
    // The loop does not use a virtual thread, because a long computation there would block a core
    // that all virtual threads share.
    checkLoop = threads.newDiskWriterLoop("proximity", Duration.ZERO, this::checkLatestScene);
  }

  /** Opens the {@link ProximityExclusionStore} and starts the checks, unless they are running. */
  public synchronized void start() throws IOException {
    if (exclusionStore == null) {
      var opened =
          ProximityExclusionStore.open(
              context.config().data().resolve("proximity.db"), databaseOpener);
      exclusionStore = opened;
      areaCollector = new DeclaredAreas(context, opened);
      lastCheckNs = threads.nanoTime();
      checkLoop.start();
    }
  }

  /**
   * Returns a description of the other parties' flights whose airspace contains each track, by the
   * track's ID.
   */
  public Map<String, Sentence> surroundingFlights() {
    return strangers.descriptions();
  }

  /** Returns the flights in a conflict of buffers whose aircraft have left their paths. */
  public Set<EntityId> flightsOffTheirPaths() {
    return flightsOffTheirPaths;
  }

  /**
   * Wakes the checking loop after a traffic update, and raises a warning if the last check finished
   * too long ago. This method runs on the traffic thread, so it can report a check that hangs.
   */
  public void onTrafficUpdate() {
    checkLoop.wake();
    boolean isLate = threads.nanoTime() - lastCheckNs > CHECK_DELAY_MAX.toNanos();
    nodeWarnings.set(WarningKind.PROXIMITY_LATE, isLate, Sentence.of("proximity.late"));
  }

  private Duration checkLatestScene() {
    TrafficPicture picture = traffic.picture();
    if (areaCollector != null && picture.nowUs() != lastCheckedSceneUs) {
      check(picture, areaCollector);
      lastCheckedSceneUs = picture.nowUs();
      lastCheckNs = threads.nanoTime();
    }
    return IDLE_ROUND_INTERVAL;
  }

  private void check(TrafficPicture picture, DeclaredAreas source) {
    List<IdentifiedFlight> flights = picture.flights().identified().get();
    List<AircraftState> own =
        picture.flights().trackIds().isEmpty()
            ? List.of()
            : picture.scene().possibleStates().stream()
                .filter(each -> picture.isOwn(each.id()))
                .toList();
    List<EntityId> endangered =
        warnings().stream()
            .filter(each -> !each.hasEnded())
            .map(Danger::title)
            .filter(each -> each.category() != null && !each.party().equals(context.party()))
            .map(AreaTitle::flight)
            .toList();
    List<DeclaredArea> areas = source.areasAt(picture.utcUs(), flights, own, endangered);
    long marginFt = TermsMinima.datumMarginFt(context.terms());
    boolean soundsAll = context.config().traffic().toWatchSettings().soundsAll();
    AreaCheck.Result result =
        traffic
            .net()
            .areaCheck()
            .update(picture, flights, areas, source.lineWatch(), corridors, marginFt, soundsAll);
    nodeWarnings.set(
        WarningKind.PROXIMITY_INCOMPLETE,
        !result.isComplete() || !source.hasIncludedAllForeignNotices(),
        Sentence.of("proximity.incomplete"));
    flightsOffTheirPaths = Set.copyOf(result.offTheirPaths());
    strangers.markNext(picture, traffic.net().foreignAircraft(), marginFt);
  }

  /**
   * Returns the current area proximity warnings, newest first. Warnings for excluded categories and
   * flights are omitted, even if the exclusion was added after the last check.
   */
  public List<Danger> warnings() {
    return traffic.net().dangers().of(DangerKind.AREA, "").list().stream()
        .filter(each -> !isExcluded(each.title()))
        .toList();
  }

  private boolean isExcluded(AreaTitle area) {
    return exclusionStore != null
        && exclusionStore.isExcluded(area, area.party().equals(context.party()));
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
