package hotline.node.wiring;

import hotline.node.base.CheckLimits;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.cache.CacheFolder;
import hotline.node.order.RatisSequencer;
import hotline.node.order.Sequencer;
import hotline.node.peer.HttpPeerTransport;
import hotline.node.peer.PeerTransport;
import hotline.node.store.NodeDatabase;
import hotline.node.watch.feed.FeedDriver;
import java.net.URI;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The external dependencies of a node, which tests and the simulator replace. The disk is not
 * listed here, because a node uses the file system that contains its data folder.
 *
 * @param clock the node's wall clock, which may be wrong and may jump
 * @param transportFactory creates the transport to the other parties' nodes from their addresses
 * @param opensPorts whether the node opens any ports
 * @param threads creates the node's background loops
 * @param sequencerFactory creates the sequencer if the node is the host
 * @param databaseOpener opens the node's private databases
 * @param snapshotInterval the number of entries between two snapshots of the state
 * @param feedDriver supplies the input of the node's traffic feeds
 * @param limits the limits of the checks, which tests lower
 */
public record Environment(
    InstantSource clock,
    SecureRandom random,
    Function<Map<String, List<URI>>, PeerTransport> transportFactory,
    boolean opensPorts,
    Threads threads,
    Sequencer.Factory sequencerFactory,
    NodeDatabase.Opener databaseOpener,
    int snapshotInterval,
    FeedDriver feedDriver,
    CheckLimits limits) {
  /** Creates an environment whose traffic feeds read their configured sources. */
  public Environment(
      InstantSource clock,
      SecureRandom random,
      Function<Map<String, List<URI>>, PeerTransport> transportFactory,
      boolean opensPorts,
      Threads threads,
      Sequencer.Factory sequencerFactory,
      NodeDatabase.Opener databaseOpener,
      int snapshotInterval) {
    this(
        clock,
        random,
        transportFactory,
        opensPorts,
        threads,
        sequencerFactory,
        databaseOpener,
        snapshotInterval,
        FeedDriver.OWN_THREAD,
        CheckLimits.DEFAULT);
  }

  /** Creates an environment with real threads, sequencer and database. */
  public Environment(
      InstantSource clock,
      SecureRandom random,
      Function<Map<String, List<URI>>, PeerTransport> transportFactory,
      boolean opensPorts) {
    this(
        clock,
        random,
        transportFactory,
        opensPorts,
        Threads.system(),
        RatisSequencer::of,
        NodeDatabase.Opener.FILE_OPENER,
        CacheFolder.SNAPSHOT_INTERVAL_ENTRIES);
  }

  /** Returns a copy with a different sequencer factory. */
  public Environment withSequencerFactory(Sequencer.Factory factory) {
    return new Environment(
        clock,
        random,
        transportFactory,
        opensPorts,
        threads,
        factory,
        databaseOpener,
        snapshotInterval,
        feedDriver,
        limits);
  }

  /**
   * Returns a copy of this environment in which background loops are monitored. A loop that fails
   * raises a warning.
   */
  public Environment withWarnings(Warnings warnings) {
    return new Environment(
        clock,
        random,
        transportFactory,
        opensPorts,
        warnings.heartbeats().withLoopMonitoring(threads.withLoopFailureWarnings(warnings)),
        sequencerFactory,
        databaseOpener,
        snapshotInterval,
        feedDriver,
        limits);
  }

  /** Returns the production environment. */
  public static Environment production() {
    return new Environment(
        InstantSource.system(), new SecureRandom(), HttpPeerTransport::new, true);
  }
}
