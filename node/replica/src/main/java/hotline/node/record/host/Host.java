package hotline.node.record.host;

import hotline.api.alarm.WarningKind;
import hotline.line.base.UnsupportedRulesException;
import hotline.node.base.Causes;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.facts.Confirmations;
import hotline.node.order.Sequencer;
import hotline.node.peer.ExternalWitness;
import hotline.node.peer.PeerDirectory;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerTransport;
import hotline.node.record.EvidenceStore;
import hotline.node.record.LocalRecord;
import hotline.node.record.TilePruner;
import hotline.node.record.keys.Keyring;
import hotline.record.note.Note;
import hotline.record.note.NoteSignature;
import hotline.record.note.NoteSigner;
import hotline.record.statement.Statement;
import hotline.record.tiles.TileSource;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The host's side of the record. It runs the sequencer, publishes checkpoints and collects the
 * other parties' cosignatures.
 *
 * <p>After a start it compares its record with the other parties' copies before it orders anything.
 * If they show that it has lost entries, it stops, because continuing would create a second
 * history.
 */
public final class Host
    implements Closeable, CosignatureRequester.ResultListener, StatementCallHandler.HostOperations {

  private final LocalRecord record;
  private final Keyring keys;
  private final Warnings warnings;
  private final Runnable onChange;
  private final PeerCheckedSequencer sequencer;
  private final PeerCopyComparer peerCopyComparer;
  private final EvidenceStore evidence;
  private final SequenceReuseDetector sequenceReuseDetector;
  private final CheckpointPublisher publisher;
  private final TilePruner tilePruner;
  private final List<CosignatureRequester> cosignatureRequesters = new ArrayList<>();

  private final HostCosignatures collectedCosignatures;
  private final FinalCheckpoints finalCheckpoints;
  private final GroupRole groupRole;
  private final StateConfirmation stateConfirmation;

  private volatile Runnable onReady = () -> {};
  private volatile boolean recordLost;

  /** The dependencies of a host. */
  public record HostDependencies(
      Path data,
      LocalRecord record,
      Keyring keys,
      NoteSigner log,
      NoteSigner outcomes,
      PeerTransport transport,
      Warnings warnings,
      InstantSource clock,
      Threads threads,
      Sequencer.Factory sequencers,
      Confirmations confirmations,
      Runnable changed) {}

  /**
   * Creates a host without starting it.
   *
   * @param config provides the addresses of the cosigners: the other parties, the witnesses that
   *     the terms may name, and third-party witnesses. A party without an address is never
   *     contacted.
   */
  public Host(HostDependencies dependencies, PeerDirectory config) {
    this.record = dependencies.record();
    this.keys = dependencies.keys();
    this.warnings = dependencies.warnings();
    this.onChange = dependencies.changed();
    this.collectedCosignatures =
        new HostCosignatures(record, keys, dependencies.confirmations(), dependencies.clock());
    this.finalCheckpoints = new FinalCheckpoints(dependencies);
    RecordMachine machine =
        new RecordMachine(
            dependencies.data(), record, this::onSequencerFailed, this::onSequencerRecovered);
    machine.setQueryHandler(collectedCosignatures::answerQuery);
    this.evidence = new EvidenceStore(dependencies.data().resolve("evidence"), record.line());
    this.sequenceReuseDetector = new SequenceReuseDetector(record, evidence, warnings);
    this.peerCopyComparer = new PeerCopyComparer(record, keys, dependencies.transport());
    this.sequencer =
        new PeerCheckedSequencer(
            dependencies.sequencers().create(dependencies.data().resolve("order"), machine),
            () -> config.partiesWithAddress(keys.parties()),
            keys::requiredCosignerCount,
            dependencies.clock(),
            record.trust());
    this.groupRole =
        new GroupRole(dependencies, sequencer, this::onElected, this, config.urgentParty() == null);
    this.publisher =
        new CheckpointPublisher(
            record,
            machine,
            dependencies.log(),
            dependencies.outcomes(),
            dependencies.warnings(),
            dependencies.threads(),
            (_, _) -> onCheckpointsPublished());
    this.stateConfirmation =
        new StateConfirmation(
            dependencies, () -> config.partiesWithAddress(keys.parties()), this::onStateConfirmed);
    if (groupRole.isInGroup()) {
      machine.setPostRestoreStep(stateConfirmation::awaitConfirmation);
    }
    this.tilePruner = new TilePruner(record, dependencies.threads());
    for (String party : config.possibleCosigners(keys.parties())) {
      addCosigner(
          dependencies,
          party,
          CosignatureRequester.CosignerConnection.toNode(party, keys, dependencies.transport()));
    }
    for (ExternalWitness witness : config.witnesses()) {
      addCosigner(
          dependencies,
          witness.key().name(),
          CosignatureRequester.CosignerConnection.toThirdPartyWitness(witness));
    }
    record.addRecordedListener(_ -> publisher.wake());
  }

  private void addCosigner(
      HostDependencies dependencies,
      String cosigner,
      CosignatureRequester.CosignerConnection connection) {
    cosignatureRequesters.add(
        new CosignatureRequester(
            cosigner, record, connection, this, warnings, dependencies.threads()));
  }

  /**
   * Starts the sequencer and restores the record to its previous size.
   *
   * @throws IOException if the files on disk are inconsistent; the message explains how to recover
   */
  public void start() throws IOException {
    try {
      sequencer.start();
    } catch (IOException | RuntimeException e) {
      throw new IOException("The sequencer cannot start: " + rootCauseMessage(e), e);
    }
    if (groupRole.isInGroup()) {
      // In a group, the length of the sequencer's log is known only after a leader has been
      // elected, so onElected performs the remaining checks.
      publisher.start();
      groupRole.start();
      return;
    }
    SequencerLogRebuild.resubmitMissingEntries(record, sequencer);
    requirePublishedEntriesReplayed();
    keys.verifyPublishedCheckpoints();
    finalCheckpoints.onLeading();
    publisher.start();
    sequencer.startPeerCheck(record.entries().publishedSize() > 0);
  }

  private void requirePublishedEntriesReplayed() throws IOException {
    long publishedSize = record.entries().publishedSize();
    if (record.size() < publishedSize) {
      record.trust().reportMismatch("published entries were not replayed");
      sequencer.stop();
      throw new IOException(
          "The sequencer's log in order/ ends at entry "
              + record.size()
              + ", but "
              + publishedSize
              + " entries are published in record/, which do not continue it. Move order/ away if"
              + " record/ and outcomes/ are the copy of another party; if not, restore all three"
              + " from one and the same backup.");
    }
  }

  /** Called when this machine becomes the group's leader and has applied all earlier entries. */
  private void onElected() throws IOException {
    finalCheckpoints.onLeading();
    try {
      requirePublishedEntriesReplayed();
      keys.verifyPublishedCheckpoints();
    } catch (IOException e) {
      recordLost = true;
      sequencer.stop();
      warnings.raise(WarningKind.RECORD_LOST, Sentence.of("warning.record-unfit", e.getMessage()));
      return;
    }
    if (!sequencer.isPeerCheckComplete()) {
      sequencer.startPeerCheck(record.entries().publishedSize() > 0);
    }
    wakeCosignatureRequesters();
    onReady.run();
    onChange.run();
  }

  /**
   * Starts contacting the other parties, first to compare their copies and then to request
   * cosignatures. Entries are ordered only after they have answered.
   *
   * @param onReady is run when the host can accept its first entry
   */
  public void startPeerSync(Runnable onReady) {
    this.onReady = onReady;
    cosignatureRequesters.forEach(CosignatureRequester::start);
    tilePruner.start();
    stateConfirmation.start();
  }

  private void onStateConfirmed() {
    publisher.wake();
    onReady.run();
    onChange.run();
  }

  private static String rootCauseMessage(Throwable thrown) {
    Throwable cause = thrown;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    return String.valueOf(cause.getMessage());
  }

  /** Returns the sequencer to which statements are submitted. */
  public Sequencer sequencer() {
    return sequencer;
  }

  @Override
  public boolean isRunning() {
    return sequencer.isRunning();
  }

  @Override
  public boolean isPublishing() {
    return !publisher.isFailing();
  }

  @Override
  public void onSequenceReused(Statement statement) {
    sequenceReuseDetector.onSequenceReuseRefused(statement);
  }

  private void onSequencerFailed(Throwable cause) {
    String reason = rootCauseMessage(cause);
    warnings.raise(
        WarningKind.SEQUENCER_FAILED,
        Causes.find(cause, UnsupportedRulesException.class).isPresent()
            ? Sentence.of("warning.sequencer-rules", reason)
            : Sentence.of("warning.sequencer-failed", reason));
  }

  private void onSequencerRecovered() {
    warnings.clear(WarningKind.SEQUENCER_FAILED);
    onChange.run();
  }

  /**
   * Returns whether the host is waiting for the other parties, either to compare their copies of
   * the record with its own or to confirm the state that it loaded from a snapshot.
   */
  public boolean isAwaitingPeers() {
    return !recordLost
        && (sequencer.isAwaitingPeers() || !record.trust().isVerifiedOrConfirmedByPeer());
  }

  /**
   * Restarts the sequencer after {@link #stopSequencer} or a failure. The sequencer then accepts
   * statements at once, even if some parties' copies of the record have not been compared with the
   * host's.
   */
  public void startSequencer() throws IOException {
    if (recordLost) {
      throw new IOException(
          "This node's record was lost or is an old backup, so ordering entries now would begin a"
              + " second history. Stop the node, restore a newer backup or another party's copy,"
              + " and start it again.");
    }
    sequencer.stop();
    sequencer.start();
    sequencer.skipPeerCheck();
    warnings.clear(WarningKind.AWAITING_PEERS);
    onSequencerRecovered();
  }

  /** Stops accepting statements. The rest of the node continues to run. */
  public void stopSequencer() throws IOException {
    sequencer.stop();
    onChange.run();
  }

  private void onCheckpointsPublished() {
    cosignatureRequesters.forEach(CosignatureRequester::wake);
    onChange.run();
  }

  @Override
  public void onCosigned(String party, PeerEndpoints.Log log, Note note, NoteSignature line) {
    collectedCosignatures.addCosignature(party, log, note, line);
    Optional<Note> outcomes = latestConfirmedCheckpoint(PeerEndpoints.Log.OUTCOMES);
    Optional<Note> entries = latestConfirmedCheckpoint(PeerEndpoints.Log.RECORD);
    if (entries.isPresent() && outcomes.isPresent()) {
      finalCheckpoints.onConfirmed(entries.get(), outcomes.get());
    }
    onChange.run();
  }

  /** Returns the files of a log that a former party or observer may read. */
  public TileSource sourceForRemoved(String name, PeerEndpoints.Log log) {
    return finalCheckpoints.sourceFor(name, log);
  }

  /** Returns the largest size of the record that a witness has cosigned since this node started. */
  public Optional<Long> sizeCosignedByWitness(String witness) {
    return collectedCosignatures.sizeCosignedByWitness(witness);
  }

  /** Returns the latest checkpoint of a log that has enough cosignatures to confirm its entries. */
  public Optional<Note> latestConfirmedCheckpoint(PeerEndpoints.Log log) {
    return collectedCosignatures.latestConfirmedCheckpoint(log);
  }

  @Override
  public boolean compareRecordWithParty(String party) throws IOException {
    evidence.retryFailedWrites();
    if (!groupRole.mayContactPeers()) {
      return false;
    }
    if (!keys.isParty(party) || !sequencer.unverifiedParties().contains(party)) {
      return !recordLost;
    }
    boolean wasAwaitingPeers = sequencer.isAwaitingPeers();
    try {
      if (verifyNoEntriesLost(party)) {
        sequencer.onPartyCopyVerified(party);
      } else {
        sequencer.onPartyCopyUnverified(party);
      }
    } catch (IOException e) {
      sequencer.onPartyCopyUnverified(party);
      throw e;
    } finally {
      updateAwaitingPeersWarning();
      if (wasAwaitingPeers && !sequencer.isAwaitingPeers()) {
        onReady.run();
        onChange.run();
      }
    }
    return !recordLost && !sequencer.unverifiedParties().contains(party);
  }

  /**
   * Compares a party's copy of the record with the host's, and returns true if it shows that the
   * host has lost no entries. If the host has lost entries, the sequencer is stopped.
   */
  private boolean verifyNoEntriesLost(String party) throws IOException {
    Optional<PeerCopyComparer.ComparisonResult> finding = peerCopyComparer.compareWithParty(party);
    if (finding.isPresent()
        && finding.get() instanceof PeerCopyComparer.ComparisonResult.EntriesLost loss) {
      groupRole.throwIfWithinGracePeriod(party, loss);
      onRecordLost(party, loss);
    } else {
      groupRole.onCaughtUpWithParty(party);
    }
    return finding.isPresent()
        && finding.get() instanceof PeerCopyComparer.ComparisonResult.NothingLost;
  }

  private void updateAwaitingPeersWarning() {
    if (recordLost || !sequencer.isAwaitingPeers()) {
      warnings.clear(WarningKind.AWAITING_PEERS);
      return;
    }
    warnings.raise(
        WarningKind.AWAITING_PEERS,
        Sentence.of("warning.sequencer-waits", sequencer.unverifiedParties()));
  }

  private void onRecordLost(String party, PeerCopyComparer.ComparisonResult.EntriesLost loss) {
    // Stop the sequencer before raising the warning, because the warning states that it has
    // stopped.
    recordLost = true;
    try {
      sequencer.stop();
    } catch (IOException _) {
      // The sequencer must not be used again, whether or not it stopped cleanly.
    }
    warnings.clear(WarningKind.AWAITING_PEERS);
    warnings.raise(
        WarningKind.RECORD_LOST,
        Sentence.of(
            loss.diverged() ? "warning.record-differs" : "warning.record-short",
            party,
            Sentence.of(
                loss.log() == PeerEndpoints.Log.RECORD ? "warning.entries" : "warning.outcomes",
                loss.size()),
            loss.own()));
    onChange.run();
  }

  @Override
  public void onCosignerAhead(String party, long theirSize, long ourSize) throws IOException {
    if (onCosignerRefusedToFollow(party) || theirSize <= record.outcomes().publishedSize()) {
      return;
    }
    warnings.raise(
        WarningKind.NOT_COSIGNING.about(party),
        Sentence.of("warning.cosigner-ahead", party, theirSize, ourSize));
  }

  @Override
  public boolean onCosignerRefusedToFollow(String party) throws IOException {
    return keys.isParty(party) && !verifyNoEntriesLost(party) && recordLost;
  }

  /** Retries the requests to all cosigners immediately. */
  public void wakeCosignatureRequesters() {
    cosignatureRequesters.forEach(CosignatureRequester::wake);
  }

  @Override
  public void close() throws IOException {
    stateConfirmation.close();
    groupRole.close();
    sequencer.close();
    // Clear the warning here, because a new Host instance that is created later in this process
    // would not clear it.
    warnings.clear(WarningKind.SEQUENCER_FAILED);
    publisher.close();
    tilePruner.close();
    cosignatureRequesters.forEach(CosignatureRequester::close);
    warnings.clear(WarningKind.AWAITING_PEERS);
  }
}
