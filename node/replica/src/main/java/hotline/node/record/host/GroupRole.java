package hotline.node.record.host;

import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.facts.Confirmations;
import hotline.node.order.Sequencer;
import hotline.node.peer.PeerEndpoints;
import hotline.node.record.LocalRecord;
import hotline.node.record.keys.Keyring;
import hotline.record.note.Cosignature;
import hotline.record.note.Note;
import hotline.record.note.SignedCheckpoint;
import hotline.record.note.VerifierKey;
import hotline.record.tiles.LogStore;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks this machine's role in the host's group. The leader collects cosignatures from the other
 * parties, and the other machines copy them from the leader. On a standalone host it does nothing.
 * This class is thread-safe.
 */
final class GroupRole implements Sequencer.GroupListener, Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(GroupRole.class);
  private static final Duration IDLE_POLL_INTERVAL = Duration.ofSeconds(2);
  private static final Duration RETRY_DELAY = Duration.ofMillis(100);

  /**
   * How long a party may hold a newer checkpoint than the leader's before the leader is presumed to
   * have lost entries. Another machine of the host may have published that checkpoint first.
   */
  private static final Duration PEER_AHEAD_GRACE_PERIOD = Duration.ofSeconds(5);

  private final LocalRecord record;
  private final Keyring keys;
  private final Confirmations confirmations;
  private final boolean expectsConfirmations;
  private final Threads threads;
  private final PeerCheckedSequencer sequencer;
  private final LeaderStartAction leaderStartAction;
  private final CosignatureRequester.ResultListener cosignatureListener;
  private final boolean inGroup;

  /**
   * The loop that starts the leader's work or copies cosignatures from the leader. It is null on a
   * standalone host.
   */
  private final @Nullable Loop loop;

  /**
   * For each party whose copy of the record is ahead of this machine's, the monotonic time at which
   * that was first seen.
   */
  private final Map<String, Long> aheadSinceNsByParty = new ConcurrentHashMap<>();

  private volatile boolean isGroupLeader;

  /**
   * The size of the record when this machine became the leader. The machine contacts other parties
   * only after it has published a checkpoint of at least this size.
   */
  private volatile long recordSizeAtElection;

  /** Whether this machine has become leader and {@link LeaderStartAction#begin} has yet to run. */
  private volatile boolean leaderStartPending;

  /** An action that runs when this machine becomes the leader of the host's group. */
  interface LeaderStartAction {
    void begin() throws IOException;
  }

  GroupRole(
      Host.HostDependencies dependencies,
      PeerCheckedSequencer sequencer,
      LeaderStartAction leaderStartAction,
      CosignatureRequester.ResultListener cosignatureListener,
      boolean expectsConfirmations) {
    this.expectsConfirmations = expectsConfirmations;
    this.record = dependencies.record();
    this.keys = dependencies.keys();
    this.confirmations = dependencies.confirmations();
    this.threads = dependencies.threads();
    this.sequencer = sequencer;
    this.leaderStartAction = leaderStartAction;
    this.cosignatureListener = cosignatureListener;
    this.inGroup = sequencer.setGroupListener(this);
    this.loop =
        inGroup ? threads.newLoop("role in the group", this::startLeadingOrCopyCosignatures) : null;
  }

  /**
   * Returns whether this machine is configured as part of a group of host machines, even if it is
   * the only member so far.
   */
  boolean isInGroup() {
    return inGroup;
  }

  void start() {
    if (loop != null) {
      loop.start();
    }
  }

  private void wake() {
    if (loop != null) {
      loop.wake();
    }
  }

  @Override
  public boolean canOrderEntries() {
    return sequencer.isPeerCheckComplete();
  }

  @Override
  public void onLeadershipChanged(boolean isLeader) {
    if (isLeader != isGroupLeader) {
      LOG.atInfo()
          .addKeyValue("leads", isLeader)
          .log("this machine's role in the host's group has changed");
    }
    if (isLeader) {
      recordSizeAtElection = record.size();
    }
    isGroupLeader = isLeader;
    leaderStartPending = isLeader;
    aheadSinceNsByParty.clear();
    wake();
  }

  @Override
  public void onFirstEntryFromCurrentLeader() {
    sequencer.skipPeerCheck();
  }

  /** Returns whether this machine is the one that requests cosignatures from the other parties. */
  boolean mayContactPeers() {
    return !inGroup || (isGroupLeader && record.outcomes().publishedSize() >= recordSizeAtElection);
  }

  /** Records that the party's copy is not ahead of this machine's. */
  void onCaughtUpWithParty(String party) {
    aheadSinceNsByParty.remove(party);
  }

  /**
   * Postpones the conclusion that this machine has lost entries when a party's copy is ahead,
   * because another machine of the host may have published them first. The method returns normally
   * only if the loss is real: the host is standalone, the histories differ, or the copy is still
   * ahead after a grace period.
   *
   * @throws IOException if the comparison should be repeated later
   */
  void throwIfWithinGracePeriod(String party, PeerCopyComparer.ComparisonResult.EntriesLost loss)
      throws IOException {
    if (!inGroup || loss.diverged()) {
      return;
    }
    long nowNs = threads.nanoTime();
    long sinceNs = aheadSinceNsByParty.computeIfAbsent(party, _ -> nowNs);
    long published = Math.min(record.entries().publishedSize(), record.outcomes().publishedSize());
    if (published >= loss.size()) {
      aheadSinceNsByParty.remove(party);
      throw new IOException("the missing entries have now been published; compare again");
    }
    if (nowNs - sinceNs < PEER_AHEAD_GRACE_PERIOD.toNanos()) {
      throw new IOException("another machine is ahead; compare again later");
    }
  }

  private Duration startLeadingOrCopyCosignatures() {
    try {
      if (isGroupLeader) {
        if (leaderStartPending) {
          leaderStartPending = false;
          leaderStartAction.begin();
        }
        return IDLE_POLL_INTERVAL;
      }
      if (!expectsConfirmations
          || confirmations.confirmedEntryCount() >= record.outcomes().publishedSize()) {
        return IDLE_POLL_INTERVAL;
      }
      for (PeerEndpoints.Log log : PeerEndpoints.Log.values()) {
        copyCosignatures(log);
      }
    } catch (IOException e) {
      LOG.atDebug().setCause(e).log("cannot fetch cosignatures from the leader; will retry");
    }
    return RETRY_DELAY;
  }

  /** Copies the leader's cosignatures for one log. */
  private void copyCosignatures(PeerEndpoints.Log log) throws IOException {
    boolean isRecordLog = log == PeerEndpoints.Log.RECORD;
    Optional<SignedCheckpoint> leaderCheckpoint =
        GroupTiles.fetchFile(sequencer::queryLeader, HostCosignatures.confirmedCheckpointQuery(log))
            .flatMap(bytes ->
                SignedCheckpoint.open(
                        bytes, isRecordLog ? keys.recordLogKey() : keys.outcomesLogKey())
                    .asOptional());
    LogStore localLog = isRecordLog ? record.entries() : record.outcomes();
    if (leaderCheckpoint.isEmpty()
        || leaderCheckpoint.get().checkpoint().size() > localLog.publishedSize()
        || !localLog
            .rootAt(leaderCheckpoint.get().checkpoint().size())
            .equals(leaderCheckpoint.get().checkpoint().root())) {
      return;
    }
    SignedCheckpoint signed = leaderCheckpoint.get();
    Note hostSignedNote = new Note(signed.note().text(), signed.note().signatures().subList(0, 1));
    for (Map.Entry<String, VerifierKey> each : keys.cosignerKeys().entrySet()) {
      List<Cosignature> cosignatures =
          signed.cosignatures(List.of(each.getValue())).asOptional().orElse(List.of());
      for (Cosignature cosignature : cosignatures) {
        cosignatureListener.onCosigned(each.getKey(), log, hostSignedNote, cosignature.line());
      }
    }
  }

  @Override
  public void close() {
    if (loop != null) {
      loop.close();
    }
  }
}
