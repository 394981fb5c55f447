package hotline.node.record.host;

import hotline.api.alarm.WarningKind;
import hotline.node.base.Loop;
import hotline.node.peer.PeerEndpoints;
import hotline.node.record.StateTrust;
import hotline.node.record.snapshot.SnapshotCheck;
import hotline.record.merkle.Hash;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Confirms the state of a host that has started from a snapshot. The state is confirmed when
 * another party's node reports the same digest, or when the host's own {@link SnapshotCheck}
 * completes. A different digest proves nothing, because that node may run another build or lie.
 * Each party is queried by its own loop, so a slow party delays neither the others nor the check.
 */
final class StateConfirmation implements Closeable {
  private static final Duration DIGEST_QUERY_INTERVAL = Duration.ofMillis(250);
  private static final Duration IDLE_POLL_INTERVAL = Duration.ofDays(1);

  private final Host.HostDependencies dependencies;
  private final StateTrust stateTrust;
  private final Supplier<List<String>> otherParties;
  private final Runnable onConfirmed;
  private final SnapshotCheck snapshotCheck;
  private final Loop loop;

  /** The query loop of each party. Guarded by this, as is {@link #closed}. */
  private final Map<String, Loop> queryLoopsByParty = new TreeMap<>();

  private boolean closed;

  /**
   * Whether the parties have been asked for their digests at least once. This field and {@link
   * #confirmationReported} are accessed only by {@link #loop}.
   */
  private boolean digestsRequested;

  private boolean confirmationReported;

  StateConfirmation(
      Host.HostDependencies dependencies,
      Supplier<List<String>> otherParties,
      Runnable onConfirmed) {
    this.dependencies = dependencies;
    this.stateTrust = dependencies.record().trust();
    this.otherParties = otherParties;
    this.onConfirmed = onConfirmed;
    snapshotCheck =
        new SnapshotCheck(dependencies.record(), dependencies.warnings(), dependencies.threads());
    loop = dependencies.threads().newLoop("compare the state", this::pollConfirmation);
  }

  void start() {
    if (!stateTrust.isVerifiedOrConfirmedByPeer()) {
      loop.start();
    }
    snapshotCheck.start();
  }

  /**
   * Blocks until the state that was loaded from a snapshot is confirmed. A machine in the host's
   * group must wait for this, because it may become the leader as soon as it joins.
   */
  void awaitConfirmation() throws IOException {
    requestDigestsFromAllParties();
    while (!stateTrust.isVerifiedOrConfirmedByPeer()) {
      if (stateTrust.isUnusable()) {
        throw new IOException("Unusable files in cache/ were deleted. Start this machine again.");
      }
      boolean _ = snapshotCheck.checkNextBatch();
    }
  }

  private Duration pollConfirmation() {
    if (confirmationReported) {
      return IDLE_POLL_INTERVAL;
    }
    if (!stateTrust.isVerifiedOrConfirmedByPeer()) {
      requestDigestsFromAllParties();
      // No warning is raised if a party answers the first query promptly.
      if (digestsRequested) {
        dependencies
            .warnings()
            .raise(WarningKind.STATE_UNCONFIRMED, Sentence.of("warning.state-unconfirmed"));
      }
      digestsRequested = true;
      return DIGEST_QUERY_INTERVAL;
    }
    dependencies.warnings().clear(WarningKind.STATE_UNCONFIRMED);
    onConfirmed.run();
    confirmationReported = true;
    return IDLE_POLL_INTERVAL;
  }

  /**
   * Starts or wakes the loops that ask each party for its digest of the state. This method does not
   * wait for the answers.
   */
  private synchronized void requestDigestsFromAllParties() {
    if (closed || stateTrust.isVerifiedOrConfirmedByPeer()) {
      return;
    }
    for (String party : otherParties.get()) {
      Loop queryLoop = queryLoopsByParty.get(party);
      if (queryLoop == null) {
        queryLoop =
            dependencies
                .threads()
                .newLoop("compare the state with " + party, () -> requestDigestFromParty(party));
        queryLoopsByParty.put(party, queryLoop);
        queryLoop.start();
      } else {
        queryLoop.wake();
      }
    }
  }

  private Duration requestDigestFromParty(String party) {
    Optional<StateTrust.LoadedSnapshot> loadedSnapshot = stateTrust.unverifiedSnapshot();
    if (loadedSnapshot.isEmpty()
        || stateTrust.isVerifiedOrConfirmedByPeer()
        || stateTrust.isUnusable()) {
      return IDLE_POLL_INTERVAL;
    }
    if (reportsSameDigest(party, loadedSnapshot.get())) {
      stateTrust.markConfirmedByPeer(loadedSnapshot.get());
      loop.wake();
    }
    return DIGEST_QUERY_INTERVAL;
  }

  private boolean reportsSameDigest(String party, StateTrust.LoadedSnapshot loadedSnapshot) {
    try {
      PeerEndpoints.PeerReply reply =
          dependencies
              .transport()
              .readFile(
                  party, PeerEndpoints.Log.OUTCOMES, "state/" + loadedSnapshot.size(), Hash.LENGTH);
      return reply.status() == 200 && Arrays.equals(reply.body(), loadedSnapshot.digest().bytes());
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public void close() {
    List<Loop> started;
    synchronized (this) {
      closed = true;
      started = List.copyOf(queryLoopsByParty.values());
    }
    loop.close();
    started.forEach(Loop::close);
    snapshotCheck.close();
    dependencies.warnings().clear(WarningKind.STATE_UNCONFIRMED);
  }
}
