package hotline.node;

import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.cache.CacheFolder;
import hotline.node.feed.FeedDriver;
import hotline.node.order.RatisSequencer;
import hotline.node.order.Sequencer;
import hotline.node.peer.HttpPeerTransport;
import hotline.node.peer.PeerTransport;
import hotline.node.store.NodeDatabase;
import java.net.URI;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The world around a node, which tests and the simulator replace. Its disk is whatever file system
 * the path of its data folder belongs to.
 *
 * @param clock this node's time; may be wrong, and may jump
 * @param transport makes the way to the other parties' nodes, from their addresses
 * @param listens whether the node opens a port
 * @param threads its threads
 * @param sequencers makes the sequencer, if it hosts
 * @param database opens its private database
 * @param snapshotInterval entries between two snapshots of the state
 * @param feeds supplies the input of its traffic feeds
 */
public record Environment(
    InstantSource clock,
    SecureRandom random,
    Function<Map<String, List<URI>>, PeerTransport> transport,
    boolean listens,
    Threads threads,
    Sequencer.Maker sequencers,
    NodeDatabase.Opener database,
    int snapshotInterval,
    FeedDriver feeds) {
  /** Creates an environment whose traffic feeds read their configured sources. */
  public Environment(
      InstantSource clock,
      SecureRandom random,
      Function<Map<String, List<URI>>, PeerTransport> transport,
      boolean listens,
      Threads threads,
      Sequencer.Maker sequencers,
      NodeDatabase.Opener database,
      int snapshotInterval) {
    this(
        clock,
        random,
        transport,
        listens,
        threads,
        sequencers,
        database,
        snapshotInterval,
        FeedDriver.THREAD);
  }

  /** The real threads, sequencer and database; the rest of the caller's making. */
  public Environment(
      InstantSource clock,
      SecureRandom random,
      Function<Map<String, List<URI>>, PeerTransport> transport,
      boolean listens) {
    this(
        clock,
        random,
        transport,
        listens,
        Threads.real(),
        RatisSequencer::of,
        NodeDatabase.Opener.FILES,
        CacheFolder.INTERVAL);
  }

  /** The same with another sequencer. */
  public Environment with(Sequencer.Maker others) {
    return new Environment(
        clock, random, transport, listens, threads, others, database, snapshotInterval, feeds);
  }

  /** Returns an environment whose loops are monitored, and raise a warning if they fail. */
  public Environment telling(Warnings warnings) {
    return new Environment(
        clock,
        random,
        transport,
        listens,
        warnings.heartbeats().monitor(threads.telling(warnings)),
        sequencers,
        database,
        snapshotInterval,
        feeds);
  }

  /** The real one. */
  public static Environment real() {
    return new Environment(
        InstantSource.system(), new SecureRandom(), HttpPeerTransport::new, true);
  }
}
