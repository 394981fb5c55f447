package hotline.simulator.world;

import hotline.api.query.LineApi;
import hotline.api.query.TodoApi;
import hotline.node.base.CheckLimits;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerTransport;
import hotline.node.watch.feed.FeedDriver;
import hotline.node.wiring.Environment;
import hotline.node.wiring.Node;
import hotline.simulator.disk.DiskListener;
import hotline.simulator.disk.PowerCut;
import hotline.simulator.disk.SimDisk;
import hotline.text.Sentence;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One party's simulated machine, which consists of a disk, a clock, and the real node that runs on
 * them while the machine has power.
 */
public final class Machine implements AutoCloseable {
  /**
   * The number of entries between snapshots. It is small, so that most restarts begin from a
   * snapshot.
   */
  private static final int SNAPSHOT_INTERVAL_ENTRIES = 16;

  private static final Duration SLOW_SYNC_DELAY = Duration.ofMillis(40);

  private final World world;
  private final String party;
  private final SimDisk disk;
  private final SimClock clock;
  private final SecureRandom random;

  /**
   * Holds the in-memory SQLite database open, because it is discarded when its last connection
   * closes.
   */
  private final Connection keepAliveConnection;

  private final String databaseUrl;
  private final List<Connection> nodeDatabaseConnections = new ArrayList<>();
  private @Nullable Node node;
  private @Nullable SimThreads threads;
  private int bootCount;
  private long upSinceNs;
  private long downSinceNs;
  private long lastDiskErrorAtNs;
  private boolean starting;
  private boolean slowSyncs;
  private Optional<MaintenanceTask> pendingMaintenance = Optional.empty();
  private Optional<SimReceiver> receiver = Optional.empty();
  private FeedDriver feedDriver = FeedDriver.OWN_THREAD;
  private NodeConfigFile settings = NodeConfigFile.EMPTY;
  private Map<String, Duration> delaysByLoopName = Map.of();

  /** An operator's action on a machine while its node is not running. */
  @FunctionalInterface
  public interface MaintenanceTask {
    /**
     * Performs the maintenance task. If it throws because of a disk error, it is retried before the
     * node's next start.
     */
    void run() throws IOException;
  }

  Machine(World world, String party) {
    this.world = world;
    this.party = party;
    Seed.RandomStream diskRandom = world.seed().stream(party + " disk");
    this.disk = new SimDisk(party, diskRandom::nextIntBelow, new FaultCountingListener());
    Seed.RandomStream clockRandom = world.seed().stream(party + " clock");
    long driftPpm = clockRandom.nextLongBetween(-200, 200);
    this.clock =
        new SimClock(
            world.eventQueue(), driftPpm, clockRandom.nextLongBetween(-2_000, 2_000) * 1_000_000);
    if (driftPpm != 0) {
      world.faultTally().recordFault(Fault.CLOCK_DRIFT);
    }
    this.random = new SeededSecureRandom(world.seed().stream(party + " random"));
    // The name must be unique in the process. A static counter is not, because each mutant is
    // loaded by its own class loader. The name has no effect on the simulation.
    this.databaseUrl =
        "jdbc:sqlite:file:simulated-" + UUID.randomUUID() + "?mode=memory&cache=shared";
    try {
      this.keepAliveConnection = DriverManager.getConnection(databaseUrl);
    } catch (SQLException e) {
      throw new IllegalStateException("cannot open the in-memory database", e);
    }
  }

  private final class FaultCountingListener implements DiskListener {
    @Override
    public void onFault(FaultKind fault) {
      lastDiskErrorAtNs = world.eventQueue().nowNs();
      world
          .faultTally()
          .recordFault(
              switch (fault) {
                case DROPPED -> Fault.UNFORCED_LOST;
                case TORN -> Fault.WRITE_TORN;
                case NO_ROOM -> Fault.DISK_FULL;
                case FORCE_FAILED -> Fault.SYNC_FAILED;
              });
    }

    @Override
    public void onSyncStart() {
      if (slowSyncs) {
        world.faultTally().recordFault(Fault.DISK_SLOW);
        world.eventQueue().advanceTime(SLOW_SYNC_DELAY);
      }
    }
  }

  public String party() {
    return party;
  }

  public SimDisk disk() {
    return disk;
  }

  public SimClock clock() {
    return clock;
  }

  SecureRandom random() {
    return random;
  }

  /** Sets whether each sync of the machine's disk is delayed. */
  void setSlowSyncs(boolean value) {
    slowSyncs = value;
  }

  /**
   * Returns the node's data folder on the simulated disk. The path can be used only until the next
   * power cut.
   */
  public Path dataFolder() {
    return disk.fileSystem().getPath("/data");
  }

  /**
   * Delays every iteration of the named background loops. A long simulation can thus save the
   * processor time of loops that do not concern it. Loops that call other nodes are not affected.
   */
  public void delayLoops(Map<String, Duration> delaysByName) {
    delaysByLoopName = Map.copyOf(delaysByName);
  }

  Duration loopDelay(String name) {
    return delaysByLoopName.getOrDefault(name, Duration.ZERO);
  }

  /** Sets one of the node's settings, with effect from the next start. */
  public void setConfigValue(String key, Object value) {
    settings = settings.withSetting(key, value);
  }

  /**
   * Installs a simulated ADS-B receiver as the node's only traffic feed, with effect from the
   * node's next start.
   */
  public SimReceiver installReceiver() {
    SimReceiver installed = new SimReceiver(world, this);
    receiver = Optional.of(installed);
    installFeeds(
        Map.of(SimReceiver.FEED_NAME, Map.of("kind", "sbs", "at", "127.0.0.1:9")),
        installed::start);
    return installed;
  }

  /** Sets the node's feeds and the driver of their input, with effect from its next start. */
  public void installFeeds(Map<String, ?> settingsByName, FeedDriver driver) {
    setConfigValue("feeds", settingsByName);
    feedDriver = driver;
  }

  /** Returns the machine's simulated ADS-B receiver, if it has one. */
  public Optional<SimReceiver> receiver() {
    return receiver;
  }

  NodeConfig config() {
    Map<String, List<URI>> peerAddresses = new HashMap<>();
    for (String each : world.parties()) {
      if (!each.equals(party)) {
        peerAddresses.put(each, List.of(URI.create("http://127.0.0.1:9")));
      }
    }
    return settings
        .withSetting("party", party)
        .withSetting("host", world.hostParty())
        .withPeers(peerAddresses)
        .toNodeConfig(dataFolder());
  }

  /**
   * Returns a counter that increases whenever the node starts or stops. If two readings differ, the
   * node was down at some time between them.
   */
  public int bootCount() {
    return bootCount;
  }

  /** Returns the time at which the node started, or {@code Long.MAX_VALUE} if it is down. */
  public long upSinceNs() {
    return isUp() ? upSinceNs : Long.MAX_VALUE;
  }

  /**
   * Returns the time since which the node has run without a disk error, or {@code Long.MAX_VALUE}
   * if it is down or its disk is faulty.
   */
  public long upWithHealthyDiskSinceNs() {
    return disk.isHealthy() ? Math.max(upSinceNs(), lastDiskErrorAtNs) : Long.MAX_VALUE;
  }

  /**
   * Returns the time at which the machine last lost power, or {@code Long.MAX_VALUE} if its node is
   * running.
   */
  public long downSinceNs() {
    return node == null ? downSinceNs : Long.MAX_VALUE;
  }

  /** Returns whether the machine's node is running. */
  public boolean isUp() {
    return node != null && !disk.isPoweredOff();
  }

  /**
   * Returns whether the node has been running without interruption since its boot count had the
   * given value. Callers use this to ignore events that were scheduled before a restart.
   */
  boolean isCurrentBoot(int expectedBootCount) {
    return expectedBootCount == bootCount && !disk.isPoweredOff() && (node != null || starting);
  }

  /** Returns the node's API. The machine must be up. */
  public LineApi api() {
    return node().api();
  }

  /** Returns the node's endpoints for other nodes. The machine must be up. */
  public PeerEndpoints peerEndpoints() {
    return node().peers();
  }

  private Node node() {
    Node runningNode = node;
    if (runningNode == null) {
      throw new IllegalStateException(party + " is down");
    }
    return runningNode;
  }

  /**
   * Reads the to-do list without waiting for its rules, which simulates a page on a busy node. The
   * list contains the rules' previous results. Each rule runs later, as a separate simulated event.
   */
  public TodoApi.Listing readListBeforeRulesHaveRun() {
    return Objects.requireNonNull(threads)
        .runWithDelayedTasks(() -> api().todo().readList(TodoApi.Patience.BRIEF));
  }

  /** Schedules an action to run once before the node next starts. */
  public void runBeforeNextStart(MaintenanceTask task) {
    pendingMaintenance = Optional.of(task);
  }

  /**
   * Starts the machine and its node. The machine may lose power again while starting.
   *
   * @return the reason why the node refused to start, or empty if it did not refuse
   */
  public Optional<String> boot() {
    bootCount++;
    starting = true;
    world.markInvolvedInCurrentEvent(this);
    try {
      if (pendingMaintenance.isPresent()) {
        pendingMaintenance.get().run();
        pendingMaintenance = Optional.empty();
      }
      threads =
          new SimThreads(
              world.eventQueue(), this, bootCount, world.seed().stream(party + " calls"));
      PeerTransport transport = world.network().transportFor(this);
      node =
          Node.start(
              config(),
              _ -> {
                throw new IllegalStateException("a simulated node does not listen");
              },
              new Environment(
                  clock,
                  random,
                  _ -> transport,
                  false,
                  threads,
                  SimSequencer::new,
                  _ -> openDatabaseConnection(),
                  SNAPSHOT_INTERVAL_ENTRIES,
                  feedDriver,
                  CheckLimits.DEFAULT));
      upSinceNs = world.eventQueue().nowNs();
      Optional<Sentence> recordClosedReason = node.api().urgentOnly();
      if (recordClosedReason.isPresent()) {
        // The node could not open its record and would serve only urgent messages. The simulator
        // does not model that mode, so it stops the node and restarts it later.
        node.close();
        markStopped();
      }
      return recordClosedReason.map(Sentence::toString);
    } catch (PowerCut cut) {
      losePower(cut);
      return Optional.empty();
    } catch (IOException e) {
      markStopped();
      return Optional.of(String.valueOf(e.getMessage()));
    } finally {
      starting = false;
    }
  }

  private void markStopped() {
    node = null;
    bootCount++;
    closeNodeDatabaseConnections();
  }

  private Connection openDatabaseConnection() throws SQLException {
    Connection connection = DriverManager.getConnection(databaseUrl);
    nodeDatabaseConnections.add(connection);
    return connection;
  }

  private void closeNodeDatabaseConnections() {
    for (Connection each : nodeDatabaseConnections) {
      try {
        each.close();
      } catch (SQLException ignored) {
        // Closing can fail if the power was cut while an SQL statement was running. The connection
        // is abandoned anyway.
      }
    }
    nodeDatabaseConnections.clear();
  }

  /**
   * Runs a task on this machine. If the task throws {@link PowerCut}, the machine goes down. Any
   * other exception is reported as an invariant violation.
   */
  public void runAndHandleFailures(String taskName, Runnable task) {
    world.markInvolvedInCurrentEvent(this);
    try {
      task.run();
    } catch (PowerCut cut) {
      losePower(cut);
    } catch (RuntimeException | StackOverflowError e) {
      world.reportViolation(taskName + " threw an exception: " + e, e);
    }
  }

  /**
   * Takes the machine down after a power cut. If the given power cut hit a different machine,
   * rethrows it instead.
   */
  void losePower(PowerCut powerCut) {
    if (!party.equals(powerCut.machine())) {
      throw powerCut;
    }
    boolean wasRunning = node != null || starting;
    if (wasRunning && disk.isPoweredOff()) {
      world.faultTally().recordFault(Fault.POWER_CUT_WRITING);
    }
    node = null;
    bootCount++;
    disk.powerOff();
    closeNodeDatabaseConnections();
    if (wasRunning) {
      downSinceNs = world.eventQueue().nowNs();
      world.eventQueue().appendToTrace(party + " falls");
      world.notifyPowerLoss(this);
    }
  }

  /** Makes the running node apply its present settings. */
  public void reload() {
    runAndHandleFailures("the reload", () -> node().reload(this::config));
  }

  /** Cuts the machine's power immediately, while no disk operation is in progress. */
  public void cutPower() {
    losePower(new PowerCut(party));
  }

  @Override
  public void close() {
    node = null;
    bootCount++;
    closeNodeDatabaseConnections();
    try {
      keepAliveConnection.close();
    } catch (SQLException ignored) {
      // The failure can be ignored, because the in-memory database is discarded when the process
      // ends.
    }
  }
}
