package hotline.node.record.follower;

import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerLog;
import hotline.node.peer.PeerTransport;
import hotline.record.merkle.Hash;
import hotline.record.note.Note;
import hotline.record.note.Parsed;
import hotline.record.note.SignedCheckpoint;
import hotline.record.note.VerifierKey;
import hotline.record.tiles.LogDamage;
import hotline.record.tiles.LogStore;
import hotline.record.tiles.TileSource;
import hotline.record.tiles.VerifiedLog;
import hotline.record.witness.AddCheckpointRequest;
import hotline.record.witness.WitnessState;
import hotline.record.witness.WitnessStore;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Fetches the host's checkpoints when the host does not push them, because it does not know this
 * node's address or cannot reach it. Each fetched checkpoint is submitted for cosigning as if the
 * host had pushed it. This class is not thread-safe.
 */
final class CheckpointFetcher {
  private final PeerTransport transport;
  private final WitnessStore witnessStore;
  private final ForkCheck forkCheck;
  private final Consumer<byte[]> cosignRequestHandler;

  /**
   * The size of the host's log at the previous poll. A host that can reach this node pushes a
   * checkpoint of that size before the next poll.
   */
  private long hostLogSizeAtLastPoll;

  /**
   * Compares a checkpoint with this node's copy of the log. If the histories differ, the node stops
   * copying the host's record.
   */
  interface ForkCheck {
    void check(SignedCheckpoint checkpoint, LogStore localLog, TileSource source)
        throws IOException;
  }

  /** Creates a fetcher that passes each add-checkpoint request to {@code cosignRequestHandler}. */
  CheckpointFetcher(
      PeerTransport transport,
      WitnessStore witnessStore,
      ForkCheck forkCheck,
      Consumer<byte[]> cosignRequestHandler) {
    this.transport = transport;
    this.witnessStore = witnessStore;
    this.forkCheck = forkCheck;
    this.cosignRequestHandler = cosignRequestHandler;
  }

  /**
   * Polls one of the host's logs, and fetches its checkpoint if the host has not pushed the entries
   * that it already had at the previous poll.
   *
   * @return the host's checkpoint, if it has a valid signature
   */
  Optional<SignedCheckpoint> pollHostCheckpoint(
      String host, PeerEndpoints.Log log, VerifierKey key, LogStore localLog) throws IOException {
    PeerLog source = new PeerLog(transport, host, log);
    Optional<SignedCheckpoint> found = source.checkpoint(key).flatMap(Parsed::asOptional);
    if (found.isEmpty()) {
      return found;
    }
    SignedCheckpoint checkpoint = found.get();
    long size = checkpoint.checkpoint().size();
    if (size <= localLog.publishedSize()) {
      forkCheck.check(checkpoint, localLog, source);
    }
    long witnessedSize = witnessedSize(key);
    boolean notPushed = witnessedSize < hostLogSizeAtLastPoll && witnessedSize < size;
    hostLogSizeAtLastPoll = size;
    if (notPushed) {
      submitToWitness(source, checkpoint, key, witnessedSize);
    }
    return found;
  }

  /**
   * Submits a checkpoint that another follower has served, unless this node has cosigned as much.
   */
  void cosignIfLonger(PeerLog source, SignedCheckpoint checkpoint, VerifierKey key)
      throws IOException {
    long witnessedSize = witnessedSize(key);
    if (witnessedSize < checkpoint.checkpoint().size()) {
      submitToWitness(source, checkpoint, key, witnessedSize);
    }
  }

  private long witnessedSize(VerifierKey key) throws IOException {
    return witnessStore
        .load(key.name())
        .map(WitnessState::checkpoint)
        .map(each -> each.size())
        .orElse(0L);
  }

  private void submitToWitness(
      PeerLog source, SignedCheckpoint checkpoint, VerifierKey key, long witnessedSize)
      throws IOException {
    try {
      List<Hash> proof =
          witnessedSize == 0
              ? List.of()
              : VerifiedLog.open(source, checkpoint.checkpoint())
                  .consistency(witnessedSize, checkpoint.checkpoint().size());
      Note note =
          new Note(checkpoint.note().text(), List.of(checkpoint.note().lineOf(key).orElseThrow()));
      cosignRequestHandler.accept(new AddCheckpointRequest(witnessedSize, proof, note).bytes());
    } catch (LogDamage e) {
      throw new IOException(source.party() + "'s files do not match the checkpoint", e);
    }
  }
}
