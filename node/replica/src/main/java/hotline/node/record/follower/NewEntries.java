package hotline.node.record.follower;

import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerLog;
import hotline.record.note.Checkpoint;
import hotline.record.statement.Statement;
import hotline.record.tiles.EntryBundle;
import hotline.record.tiles.LogStore;
import hotline.record.tiles.TilePath;
import hotline.record.tiles.VerifiedLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Obtains the entries that a checkpoint adds to a follower's copy, in as few round trips as
 * possible. Whatever their source, the entries are used only if they extend the copy to the
 * checkpoint's root.
 */
final class NewEntries {
  /**
   * The most entries that are downloaded before any of them can be verified. A follower that is
   * further behind reads the hash tiles first, and verifies each bundle as it arrives.
   */
  private static final int UNVERIFIED_ENTRIES_MAX = TilePath.FULL;

  private NewEntries() {}

  /**
   * Opens the log of a checkpoint that is larger than the copy.
   *
   * <p>The new entries are often exactly this node's oldest unrecorded statements, in which case no
   * call is needed. Otherwise only the entries are downloaded, because the hash tiles follow from
   * them. If those do not match either, the host's hash tiles locate the damage.
   *
   * @param ownStatements this node's statements that the copy lacks, oldest first
   */
  static VerifiedLog open(
      LogStore copy, Checkpoint checkpoint, List<Statement> ownStatements, PeerLog host)
      throws IOException {
    long count = checkpoint.size() - copy.size();
    Optional<VerifiedLog> log = Optional.empty();
    if (count > 0 && count <= ownStatements.size()) {
      List<byte[]> own = ownStatements.stream().limit(count).map(Statement::bytes).toList();
      log = VerifiedLog.extending(copy, own, checkpoint);
    }
    if (log.isEmpty() && count > 0 && count <= UNVERIFIED_ENTRIES_MAX) {
      log = VerifiedLog.extending(copy, download(copy, checkpoint.size(), host), checkpoint);
    }
    return log.isPresent() ? log.get() : VerifiedLog.open(host, checkpoint);
  }

  /** Returns the unverified entries that follow the copy, or fewer if a bundle is unusable. */
  private static List<byte[]> download(LogStore copy, long size, PeerLog host) throws IOException {
    List<byte[]> added = new ArrayList<>();
    for (long from = copy.size(); from < size; from = copy.size() + added.size()) {
      int knownCount = (int) (from % TilePath.FULL);
      long first = from - knownCount;
      int width = (int) Math.min(TilePath.FULL, size - first);
      String path = new TilePath(TilePath.ENTRIES, first / TilePath.FULL, width).toString();
      byte[] known = EntryBundle.encode(copy.entries(first, knownCount));
      host.transport().offerTilePrefix(host.party(), PeerEndpoints.Log.RECORD, path, known);
      Optional<List<byte[]>> bundle =
          host.read(path, EntryBundle.BYTES_MAX).flatMap(each -> EntryBundle.decode(each, width));
      if (bundle.isEmpty()) {
        break;
      }
      added.addAll(bundle.get().subList(knownCount, width));
    }
    return added;
  }
}
