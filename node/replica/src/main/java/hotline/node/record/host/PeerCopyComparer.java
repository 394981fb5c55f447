package hotline.node.record.host;

import hotline.node.peer.PeerEndpoints.Log;
import hotline.node.peer.PeerLog;
import hotline.node.peer.PeerTransport;
import hotline.node.record.LocalRecord;
import hotline.node.record.keys.Keyring;
import hotline.record.note.Parsed;
import hotline.record.note.SignedCheckpoint;
import hotline.record.note.VerifierKey;
import hotline.record.tiles.LogStore;
import java.io.IOException;
import java.util.Optional;

/**
 * Compares the other parties' copies with the host's record, to detect that the host has lost
 * entries. Only checkpoints that the host itself has signed are considered, because otherwise any
 * party could stop it with a false claim.
 */
final class PeerCopyComparer {
  private final LocalRecord record;
  private final Keyring keys;
  private final PeerTransport transport;

  /** The result of comparing a party's copy of the record with the host's. */
  sealed interface ComparisonResult {
    /** The host has everything that the party's copy contains. */
    record NothingLost() implements ComparisonResult {}

    /**
     * The party has a checkpoint that this host signed but no longer has.
     *
     * @param size the number of entries of {@code log} that the host signed
     * @param own the number that the host has now
     * @param diverged whether the host has different entries at those indexes
     */
    record EntriesLost(Log log, long size, long own, boolean diverged)
        implements ComparisonResult {}
  }

  PeerCopyComparer(LocalRecord record, Keyring keys, PeerTransport transport) {
    this.record = record;
    this.keys = keys;
    this.transport = transport;
  }

  /**
   * Compares both logs of one party's copy.
   *
   * @return the result, or empty if the party's checkpoint is not signed by this host and so proves
   *     nothing
   * @throws IOException if the party cannot be reached, or this node's own copy cannot be read
   */
  Optional<ComparisonResult> compareWithParty(String party) throws IOException {
    Optional<ComparisonResult> entries =
        compareLogWithParty(party, Log.RECORD, record.entries(), keys.recordLogKey());
    return entries.isPresent() && entries.get() instanceof ComparisonResult.NothingLost
        ? compareLogWithParty(party, Log.OUTCOMES, record.outcomes(), keys.outcomesLogKey())
        : entries;
  }

  private Optional<ComparisonResult> compareLogWithParty(
      String party, Log log, LogStore hostLog, VerifierKey key) throws IOException {
    Optional<Parsed<SignedCheckpoint>> partyCheckpoint =
        new PeerLog(transport, party, log).checkpoint(key);
    if (partyCheckpoint.isEmpty()) {
      return Optional.of(new ComparisonResult.NothingLost());
    }
    if (!(partyCheckpoint.get()
        instanceof Parsed.Good<SignedCheckpoint>(SignedCheckpoint signed))) {
      return Optional.empty();
    }
    long size = signed.checkpoint().size();
    long published = hostLog.publishedSize();
    if (size > published) {
      return Optional.of(new ComparisonResult.EntriesLost(log, size, published, false));
    }
    boolean same = hostLog.rootAt(size).equals(signed.checkpoint().root());
    return Optional.of(
        same
            ? new ComparisonResult.NothingLost()
            : new ComparisonResult.EntriesLost(log, size, published, true));
  }
}
