package hotline.node.record.follower;

import hotline.api.RefusalCodes;
import hotline.api.alarm.CheckName;
import hotline.api.alarm.WarningKind;
import hotline.line.disclosure.Document;
import hotline.line.disclosure.InclusionPromise;
import hotline.node.base.Heartbeats;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.facts.Confirmations;
import hotline.node.peer.Claimed;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerLog;
import hotline.node.peer.PeerProblems;
import hotline.node.peer.PeerTransport;
import hotline.node.record.EvidenceStore;
import hotline.node.record.LocalRecord;
import hotline.node.record.TilePruner;
import hotline.node.record.keys.Keyring;
import hotline.node.record.snapshot.SnapshotCheck;
import hotline.record.disk.FileDisk;
import hotline.record.note.Checkpoint;
import hotline.record.note.Note;
import hotline.record.note.NoteSigner;
import hotline.record.note.SignedCheckpoint;
import hotline.record.note.VerifierKey;
import hotline.record.statement.Statement;
import hotline.record.tiles.LogStore;
import hotline.record.witness.AddCheckpointRequest;
import hotline.record.witness.Witness;
import hotline.record.witness.WitnessFiles;
import hotline.record.witness.WitnessReply;
import hotline.record.witness.WitnessState;
import hotline.record.witness.WitnessStore;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the copy of the record on a node that is not the host. It receives the host's
 * checkpoints through the C2SP witness call, fetches and verifies the entries that each checkpoint
 * covers, and only then cosigns it. It also polls the host for checkpoints that the host does not
 * push.
 */
public final class Follower implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(Follower.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  /**
   * The maximum interval between two checks that the host accepts statements. It is short enough to
   * keep a connection to the host open on an idle line.
   */
  private static final Duration HOST_PROBE_INTERVAL = Duration.ofSeconds(24);

  /**
   * How long a request to cosign waits for an earlier request that is still fetching entries from
   * the host.
   */
  private static final Duration CATCH_UP_LOCK_TIMEOUT = Duration.ofSeconds(10);

  private static final byte[] EMPTY_BODY = {};
  private static final int STATUS_OK = 200;
  private static final int STATUS_CONFLICT = 409;

  private final LocalRecord record;
  private final Keyring keys;
  private final PeerTransport transport;
  private final InstantSource clock;
  private final Confirmations confirmations;
  private final Runnable onChange;
  private final Heartbeats heartbeats;
  private final Mirror mirror;
  private final WitnessFiles witnessFiles;
  private final PromiseStore promises;
  private final EvidenceStore evidence;
  private final Witness entriesWitness;
  private final Witness outcomesWitness;
  private final String recordLogOrigin;
  private final CheckpointFetcher entriesFetcher;
  private final CheckpointFetcher outcomesFetcher;
  private final CheckpointExchange checkpointExchange;
  private final FollowerCosignatures seenCosignatures;
  private final ConfirmedCheckpointFile confirmedCheckpointFile;
  private final Loop pollLoop;
  private final TilePruner tilePruner;
  private final SnapshotCheck snapshotCheck;

  private final Threads threads;
  private final CatchUpProgress catchUpProgress;
  private final PollSchedule hostProbeSchedule;
  private final PollSchedule checkpointFetchSchedule;

  /**
   * The lock that is held while a request to cosign a checkpoint of the record is handled. That
   * lasts until this node has fetched all of the checkpoint's entries.
   */
  private final ReentrantLock catchUpLock = new ReentrantLock();

  /**
   * The loop that updates the catch-up warning and starts polling newly joined followers. It makes
   * no network calls, so it continues to run while {@link #pollHost} waits for a slow host.
   */
  private final Loop supervisionLoop;

  private volatile boolean hostReachable;

  /**
   * Tests whether this node belongs to a party, as opposed to an observer. Only a party's
   * cosignature helps to confirm entries.
   */
  private final BooleanSupplier isParty;

  /**
   * The dependencies of a follower.
   *
   * @param others supplies the current parties that have a configured address
   * @param party supplies whether this node currently belongs to a party
   * @param waitingStatements supplies the statements in the outbox, oldest first
   */
  public record FollowerDependencies(
      Path data,
      Supplier<List<String>> others,
      LocalRecord record,
      Keyring keys,
      NoteSigner cosigner,
      BooleanSupplier party,
      PeerTransport transport,
      Warnings warnings,
      InstantSource clock,
      Threads threads,
      Confirmations confirmations,
      Supplier<List<Statement>> waitingStatements,
      Runnable changed) {}

  private Follower(
      FollowerDependencies dependencies,
      WitnessFiles witnessFiles,
      EvidenceStore evidence,
      PromiseStore promises) {
    this.promises = promises;
    this.isParty = dependencies.party();
    this.evidence = evidence;
    this.record = dependencies.record();
    this.keys = dependencies.keys();
    this.transport = dependencies.transport();
    this.clock = dependencies.clock();
    this.confirmations = dependencies.confirmations();
    this.onChange = dependencies.changed();
    this.heartbeats = dependencies.warnings().heartbeats();
    this.witnessFiles = witnessFiles;
    this.pollLoop =
        dependencies
            .threads()
            .newLongRunningLoop("look at the host", WarningKind.CATCHING_UP.code(), this::pollHost);
    this.snapshotCheck = new SnapshotCheck(record, dependencies.warnings(), dependencies.threads());
    this.tilePruner = new TilePruner(record, dependencies.threads());
    this.threads = dependencies.threads();
    this.supervisionLoop = threads.newLoop("progress of the copy", this::updateProgressAndPolling);
    this.catchUpProgress = new CatchUpProgress(dependencies.warnings(), clock, threads::nanoTime);
    this.hostProbeSchedule = new PollSchedule(threads, HOST_PROBE_INTERVAL);
    this.checkpointFetchSchedule =
        new PollSchedule(threads, PollSchedule.CHECKPOINT_POLL_INTERVAL_MAX);
    this.mirror =
        new Mirror(
            record,
            keys,
            transport,
            dependencies.warnings(),
            threads,
            evidence,
            promises,
            catchUpProgress,
            dependencies.waitingStatements());
    this.recordLogOrigin = keys.recordLogKey().name();
    this.entriesWitness =
        new Witness(dependencies.cosigner(), this::logKeysOf, new VerifyingWitnessStore(true));
    this.outcomesWitness =
        new Witness(dependencies.cosigner(), this::logKeysOf, new VerifyingWitnessStore(false));
    this.entriesFetcher =
        new CheckpointFetcher(transport, witnessFiles, mirror::stopIfForked, this::addCheckpoint);
    this.outcomesFetcher =
        new CheckpointFetcher(transport, witnessFiles, mirror::stopIfForked, this::addCheckpoint);
    this.seenCosignatures = new FollowerCosignatures(keys);
    this.confirmedCheckpointFile = new ConfirmedCheckpointFile(dependencies.data());
    this.checkpointExchange =
        new CheckpointExchange(
            dependencies,
            () ->
                dependencies.others().get().stream()
                    .filter(each -> !each.equals(keys.host()))
                    .toList(),
            mirror,
            catchUpProgress,
            catchUpLock::isLocked,
            () ->
                new CheckpointFetcher(
                    transport, witnessFiles, mirror::stopIfForked, this::addCheckpoint));
  }

  /**
   * Opens a follower. This computes the line state from the local copy of the record, and opens the
   * store of checkpoints that this node has cosigned.
   */
  public static Follower open(FollowerDependencies dependencies) throws IOException {
    dependencies.record().replayTo(dependencies.record().entries().publishedSize(), true);
    dependencies.keys().verifyPublishedCheckpoints();
    EvidenceStore evidence =
        new EvidenceStore(dependencies.data().resolve("evidence"), dependencies.record().line());
    PromiseStore promises =
        PromiseStore.open(
            dependencies.data().resolve("promises"),
            dependencies.record().entries().publishedSize(),
            dependencies.warnings(),
            evidence);
    return new Follower(
        dependencies,
        WitnessFiles.open(FileDisk.create(dependencies.data().resolve("witness"))),
        evidence,
        promises);
  }

  /**
   * Stores the host's promise to record a statement. The caller has verified that the host signed
   * it.
   */
  public void onPromise(InclusionPromise promise, Document signedPromise) {
    promises.add(promise, signedPromise);
  }

  /** Starts the background loops that copy and verify the host's record. */
  public void start() throws IOException {
    evidence.findProofThatStopsFollowing().ifPresent(mirror::stopForStoredEvidence);
    Optional<WitnessState> cosigned = witnessFiles.load(recordLogOrigin);
    cosigned.ifPresent(state ->
        confirmIfOwnCosignatureSuffices(
            Math.min(state.checkpoint().size(), record.entries().publishedSize())));
    pollLoop.start();
    tilePruner.start();
    snapshotCheck.start();
    supervisionLoop.start();
  }

  private List<VerifierKey> logKeysOf(String origin) {
    return VerifierKey.named(origin, keys.recordLogKey(), keys.outcomesLogKey());
  }

  /** Handles the host's request to cosign a checkpoint of the record or of the outcome log. */
  public PeerReply addCheckpoint(byte[] body) {
    try {
      boolean forOutcomesLog = isForOutcomesLog(body);
      WitnessReply reply =
          forOutcomesLog
              ? outcomesWitness.addCheckpoint(body, clock.instant().getEpochSecond())
              : addEntriesCheckpoint(body);
      if (reply.status() != STATUS_OK) {
        stopIfForkProved(body, forOutcomesLog, reply.status());
      }
      return new PeerReply(reply.status(), reply.contentType(), reply.bytes());
    } catch (Mirror.FollowRefusedException e) {
      return PeerProblems.problem(403, RefusalCodes.NOT_FOLLOWED, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      return PeerProblems.problem(503, RefusalCodes.TRY_AGAIN, String.valueOf(e.getMessage()));
    }
  }

  /**
   * Handles a request to cosign a checkpoint of the record. It waits only a limited time for an
   * earlier request to finish, so that the host's repeated requests do not pile up while this node
   * catches up.
   */
  private WitnessReply addEntriesCheckpoint(byte[] body) throws IOException {
    try {
      if (!catchUpLock.tryLock(
          threads.allowedBlockingTime(CATCH_UP_LOCK_TIMEOUT).toNanos(), TimeUnit.NANOSECONDS)) {
        throw new IOException("this node is still fetching earlier entries; try again later");
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", interrupted);
    }
    try {
      return entriesWitness.addCheckpoint(body, clock.instant().getEpochSecond());
    } finally {
      catchUpLock.unlock();
    }
  }

  /**
   * Checks whether a checkpoint that this node refused to cosign proves that the host has signed
   * two histories. If it does, this node stops copying the host's record.
   */
  private void stopIfForkProved(byte[] body, boolean forOutcomesLog, int status)
      throws IOException {
    Optional<SignedCheckpoint> checkpoint =
        AddCheckpointRequest.parse(body)
            .then(request ->
                SignedCheckpoint.open(
                    request.note(), forOutcomesLog ? keys.outcomesLogKey() : keys.recordLogKey()))
            .asOptional();
    LogStore localLog = forOutcomesLog ? record.outcomes() : record.entries();
    // Status 409 may only mean that the host has forgotten how many entries this node has, in which
    // case the host retries.
    boolean conflict = status == STATUS_CONFLICT;
    if (checkpoint.isPresent()
        && (!conflict || checkpoint.get().checkpoint().size() <= localLog.publishedSize())) {
      mirror.stopIfForked(
          checkpoint.get(),
          localLog,
          new PeerLog(
              transport,
              keys.host(),
              forOutcomesLog ? PeerEndpoints.Log.OUTCOMES : PeerEndpoints.Log.RECORD));
    }
  }

  /**
   * Returns whether a cosigning request is for the outcome log. This rough test only selects the
   * {@link Witness} that handles the request; that object parses the body strictly.
   */
  private boolean isForOutcomesLog(byte[] body) {
    String text = new String(body, StandardCharsets.UTF_8);
    return text.contains("\n\n" + keys.outcomesLogKey().name() + "\n");
  }

  /**
   * A witness store that fetches and verifies all entries before it stores a cosigned checkpoint.
   */
  private final class VerifyingWitnessStore implements WitnessStore {
    private final boolean forEntriesLog;

    VerifyingWitnessStore(boolean forEntriesLog) {
      this.forEntriesLog = forEntriesLog;
    }

    @Override
    public Optional<WitnessState> load(String origin) throws IOException {
      return witnessFiles.load(origin);
    }

    @Override
    public boolean replace(String origin, long expectedSize, WitnessState next) throws IOException {
      LogStore store = forEntriesLog ? record.entries() : record.outcomes();
      if (forEntriesLog) {
        mirror.advanceTo(next.checkpoint(), next.note());
      } else {
        mirror.verifyOutcomes(next.checkpoint(), next.note());
      }
      if (!witnessFiles.replace(origin, expectedSize, next)) {
        return false;
      }
      // Only a checkpoint that is stored as cosigned may be published.
      if (next.checkpoint().size() >= store.publishedSize()) {
        store.publish(next.note().bytes());
      }
      if (!forEntriesLog) {
        confirmIfOwnCosignatureSuffices(next.checkpoint().size());
      }
      onChange.run();
      return true;
    }
  }

  /**
   * Marks the first {@code entryCount} entries as confirmed if this node's cosignature is the only
   * one that the terms require, as on a line of two parties.
   */
  private void confirmIfOwnCosignatureSuffices(long entryCount) {
    if (isParty.getAsBoolean()
        && keys.isUnderCurrentTerms(entryCount)
        && keys.requiredCosignerCount() <= 1
        && confirmations.confirmUpTo(entryCount, clock.instant())) {
      onChange.run();
    }
  }

  /** Returns whether the host accepted statements when it was last probed. */
  public boolean isHostReachable() {
    return hostReachable;
  }

  /** Returns whether the local record has every entry of the largest checkpoint that was seen. */
  public boolean hasCaughtUp() {
    return catchUpProgress.isReachedBy(record.size());
  }

  /** Posts a body that is not a party's statement to the host's statements endpoint. */
  public Claimed<PeerReply> postToHost(byte[] body) throws IOException {
    return new Claimed<>(transport.post(keys.host(), PeerEndpoints.Call.STATEMENTS, body));
  }

  /**
   * Checks that the host accepts statements, and reads its checkpoints. While the host's heartbeat
   * replies show that its record has not changed, both steps run only occasionally.
   */
  private Duration pollHost() {
    evidence.retryFailedWrites();
    Optional<String> version = transport.linkStatus(keys.host()).recordVersion();
    boolean wasReachable = hostReachable;
    try {
      if (!hostReachable || hostProbeSchedule.isDue(version)) {
        hostReachable = isHostAcceptingStatements();
        hostProbeSchedule.recordPoll(version);
      }
      if (checkpointFetchSchedule.isDue(version) && !catchUpLock.isLocked()) {
        checkpointFetchSchedule.markDue();
        if (fetchFromHost()) {
          checkpointFetchSchedule.recordPoll(version);
        }
      }
      if (hostReachable
          && !checkpointFetchSchedule.isDue(version)
          && mirror.stopReason().isEmpty()) {
        // The record is up to date, because the host's latest heartbeat reply shows no change since
        // the last complete fetch.
        heartbeats.recordSuccess(CheckName.RECORD, "");
      }
    } catch (IOException e) {
      hostReachable = false;
    }
    if (!hostReachable) {
      confirmedCheckpointFile.saveIfChanged(latestConfirmedCheckpoint(PeerEndpoints.Log.RECORD));
    }
    if (wasReachable != hostReachable) {
      onChange.run();
    }
    return POLL_INTERVAL;
  }

  /**
   * Returns whether the host accepts statements, by submitting an empty body. A running sequencer
   * refuses it as malformed (422 or 400), and a stopped one answers 503 before it reads the body.
   * Every host must answer in this way; see "Calls between nodes" in spec/format.md.
   */
  private boolean isHostAcceptingStatements() throws IOException {
    int status = transport.post(keys.host(), PeerEndpoints.Call.STATEMENTS, EMPTY_BODY).status();
    return status == 422 || status == 400;
  }

  /**
   * Fetches from the host the entries that this node has lost, the entries that the host could not
   * push, and the other parties' cosignatures.
   *
   * @return whether nothing is left to fetch
   */
  private boolean fetchFromHost() {
    if (mirror.stopReason().isPresent()) {
      return true;
    }
    try {
      refetchCosignedEntries(recordLogOrigin, record.entries(), mirror::advanceTo);
      refetchCosignedEntries(
          keys.outcomesLogKey().name(), record.outcomes(), mirror::verifyOutcomes);
      Optional<SignedCheckpoint> entry =
          entriesFetcher.pollHostCheckpoint(
              keys.host(), PeerEndpoints.Log.RECORD, keys.recordLogKey(), record.entries());
      Optional<SignedCheckpoint> outcome =
          outcomesFetcher.pollHostCheckpoint(
              keys.host(), PeerEndpoints.Log.OUTCOMES, keys.outcomesLogKey(), record.outcomes());
      if (entry.isPresent() && outcome.isPresent()) {
        heartbeats.recordSuccess(CheckName.RECORD, "");
      }
      if (entry.isPresent()) {
        catchUpProgress.onCheckpoint(entry.get().checkpoint().size());
        seenCosignatures.mergeCosignatures(
            PeerEndpoints.Log.RECORD, keys.recordLogKey(), record.entries(), entry.get());
      }
      if (outcome.isPresent()) {
        seenCosignatures.mergeCosignatures(
            PeerEndpoints.Log.OUTCOMES, keys.outcomesLogKey(), record.outcomes(), outcome.get());
      }
      if (confirmations.confirmUpTo(seenCosignatures.confirmedSize(), clock.instant())) {
        onChange.run();
      }
      return isCheckpointFullyCopied(entry, record.entries())
          && isCheckpointFullyCopied(outcome, record.outcomes());
    } catch (IOException e) {
      LOG.atDebug().setCause(e).log("cannot fetch from the host; will retry");
      return false;
    }
  }

  private static boolean isCheckpointFullyCopied(
      Optional<SignedCheckpoint> checkpoint, LogStore localLog) {
    return checkpoint.isPresent()
        && checkpoint.get().checkpoint().size() <= localLog.publishedSize();
  }

  private Duration updateProgressAndPolling() {
    if (mirror.stopReason().isPresent()) {
      catchUpProgress.clearWarning();
    } else {
      catchUpProgress.updateWarning(record.size());
      checkpointExchange.startPollingNewFollowers();
    }
    return POLL_INTERVAL;
  }

  private interface CheckpointFollower {
    void advanceTo(Checkpoint checkpoint, Note note) throws IOException;
  }

  /** Fetches entries that this node has cosigned but no longer has, as after restoring a backup. */
  private void refetchCosignedEntries(String origin, LogStore store, CheckpointFollower mirror)
      throws IOException {
    WitnessState cosigned = witnessFiles.load(origin).orElse(null);
    if (cosigned == null || cosigned.checkpoint().size() <= store.publishedSize()) {
      return;
    }
    mirror.advanceTo(cosigned.checkpoint(), cosigned.note());
    if (cosigned.checkpoint().size() > store.publishedSize()) {
      store.publish(cosigned.note().bytes());
    }
    confirmIfOwnCosignatureSuffices(
        Math.min(cosigned.checkpoint().size(), record.entries().publishedSize()));
    onChange.run();
  }

  /**
   * Returns the latest known checkpoint of a log that has enough cosignatures to confirm its
   * entries.
   */
  public Optional<Note> latestConfirmedCheckpoint(PeerEndpoints.Log log) {
    return seenCosignatures.latestConfirmedCheckpoint(log);
  }

  @Override
  public void close() throws IOException {
    mirror.close();
    pollLoop.close();
    confirmedCheckpointFile.saveIfChanged(latestConfirmedCheckpoint(PeerEndpoints.Log.RECORD));
    tilePruner.close();
    snapshotCheck.close();
    supervisionLoop.close();
    checkpointExchange.close();
    catchUpProgress.clearWarning();
    promises.close();
    witnessFiles.close();
  }
}
