package hotline.node.record.follower;

import hotline.api.alarm.CheckName;
import hotline.api.alarm.WarningKind;
import hotline.node.base.Loop;
import hotline.node.peer.PeerEndpoints.Log;
import hotline.node.peer.PeerLog;
import hotline.node.record.LocalRecord;
import hotline.record.note.Parsed;
import hotline.record.note.SignedCheckpoint;
import hotline.record.note.VerifierKey;
import hotline.record.tiles.LogStore;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares checkpoints directly with the other followers, to detect a host that shows each a
 * different history, or that keeps this node on an old checkpoint. In the latter case, this node
 * fetches the missing entries from the follower that has them. Each comparison is recorded as
 * evidence for the health check of the record.
 *
 * <p>Each follower is polled by its own loop, so a slow one delays no other.
 */
final class CheckpointExchange implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(CheckpointExchange.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
  private static final long NOT_BEHIND = -1;

  private final Follower.FollowerDependencies dependencies;
  private final Supplier<List<String>> otherFollowers;
  private final Mirror mirror;
  private final CatchUpProgress progress;
  private final BooleanSupplier hostIsSupplying;
  private final Supplier<CheckpointFetcher> fetchers;

  /** The polling loop of each party. Guarded by this. */
  private final Map<String, Loop> pollLoopsByParty = new TreeMap<>();

  CheckpointExchange(
      Follower.FollowerDependencies dependencies,
      Supplier<List<String>> otherFollowers,
      Mirror mirror,
      CatchUpProgress progress,
      BooleanSupplier hostIsSupplying,
      Supplier<CheckpointFetcher> fetchers) {
    this.dependencies = dependencies;
    this.otherFollowers = otherFollowers;
    this.mirror = mirror;
    this.progress = progress;
    this.hostIsSupplying = hostIsSupplying;
    this.fetchers = fetchers;
  }

  /** Starts to poll the followers that have joined since the last call. */
  synchronized void startPollingNewFollowers() {
    for (String party : otherFollowers.get()) {
      if (!pollLoopsByParty.containsKey(party)) {
        Loop loop =
            dependencies
                .threads()
                .newLongRunningLoop(
                    "compare with " + party,
                    WarningKind.CATCHING_UP.code(),
                    new FollowerComparison(party)::compareIfDue);
        pollLoopsByParty.put(party, loop);
        loop.start();
      }
    }
  }

  /**
   * Compares this node's checkpoints with those of one other follower. Each instance is used by one
   * thread.
   */
  private final class FollowerComparison {
    private final String party;
    private final PollSchedule schedule =
        new PollSchedule(dependencies.threads(), PollSchedule.CHECKPOINT_POLL_INTERVAL_MAX);

    /** The text of the last checkpoint that was compared, for each log. */
    private final Map<Log, String> lastComparedCheckpoints = new EnumMap<>(Log.class);

    private final CheckpointFetcher fetcher = fetchers.get();

    /** The size of this node's record in the previous round, if the other follower had more. */
    private long sizeWhenLastBehind = NOT_BEHIND;

    FollowerComparison(String party) {
      this.party = party;
    }

    Duration compareIfDue() {
      if (mirror.stopReason().isPresent() || !otherFollowers.get().contains(party)) {
        return POLL_INTERVAL;
      }
      Optional<String> version = dependencies.transport().linkStatus(party).recordVersion();
      try {
        if (!schedule.isDue(version)) {
          recordEvidence();
        } else {
          schedule.markDue();
          if (compareAndCatchUp()) {
            schedule.recordPoll(version);
          }
        }
      } catch (IOException e) {
        LOG.atDebug()
            .addKeyValue("peer", party)
            .setCause(e)
            .log("cannot compare checkpoints with a peer");
      }
      return POLL_INTERVAL;
    }

    /** Returns whether this node has everything that the other follower has. */
    private boolean compareAndCatchUp() throws IOException {
      LocalRecord record = dependencies.record();
      VerifierKey recordKey = dependencies.keys().recordLogKey();
      VerifierKey outcomesKey = dependencies.keys().outcomesLogKey();
      Optional<SignedCheckpoint> entries = fetchAndCompare(Log.RECORD, recordKey, record.entries());
      Optional<SignedCheckpoint> outcomes =
          fetchAndCompare(Log.OUTCOMES, outcomesKey, record.outcomes());
      if (entries.isEmpty()) {
        return false;
      }
      // Catching up is needed only if nothing has arrived from the host since the previous round.
      boolean stalled = record.size() == sizeWhenLastBehind && !hostIsSupplying.getAsBoolean();
      if (stalled && mirror.prefetch(entries.get(), sourceOf(Log.RECORD))) {
        fetcher.cosignIfLonger(sourceOf(Log.RECORD), entries.get(), recordKey);
        if (outcomes.isPresent() && outcomes.get().checkpoint().size() <= record.size()) {
          fetcher.cosignIfLonger(sourceOf(Log.OUTCOMES), outcomes.get(), outcomesKey);
        }
      }
      // A short lag is normal on a busy line. A longer one raises the warning of CatchUpProgress.
      recordEvidence();
      boolean behind = isLonger(entries, record.entries()) || isLonger(outcomes, record.outcomes());
      sizeWhenLastBehind = behind ? record.size() : NOT_BEHIND;
      return !behind;
    }

    private static boolean isLonger(Optional<SignedCheckpoint> checkpoint, LogStore localLog) {
      return checkpoint
          .filter(each -> each.checkpoint().size() > localLog.publishedSize())
          .isPresent();
    }

    private void recordEvidence() {
      dependencies.warnings().heartbeats().recordSuccess(CheckName.RECORD, party);
    }

    private PeerLog sourceOf(Log log) {
      return new PeerLog(dependencies.transport(), party, log);
    }

    /**
     * Returns the other follower's checkpoint of one log, if the host has signed it.
     *
     * @throws IOException if the follower cannot be reached, or if the two histories differ
     */
    private Optional<SignedCheckpoint> fetchAndCompare(Log log, VerifierKey key, LogStore localLog)
        throws IOException {
      Optional<SignedCheckpoint> theirs = sourceOf(log).checkpoint(key).flatMap(Parsed::asOptional);
      if (theirs.isPresent()) {
        // The host's signature shows that the entries exist, even if the follower withholds them.
        progress.onCheckpoint(theirs.get().checkpoint().size());
        String text = theirs.get().note().text();
        // A longer checkpoint is compared again, because the local copy may diverge from it later.
        if (!text.equals(lastComparedCheckpoints.get(log))) {
          boolean longer = isLonger(theirs, localLog);
          mirror.stopIfForked(theirs.get(), localLog, sourceOf(log));
          if (!longer) {
            lastComparedCheckpoints.put(log, text);
          }
        }
      }
      return theirs;
    }
  }

  @Override
  public synchronized void close() {
    pollLoopsByParty.values().forEach(Loop::close);
  }
}
