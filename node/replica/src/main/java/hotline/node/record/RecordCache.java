package hotline.node.record;

import hotline.line.base.RulesVersion;
import hotline.line.snapshot.StateLayout;
import hotline.node.cache.CacheFolder;
import hotline.node.record.snapshot.SnapshotCheck;
import hotline.record.merkle.Merkle;
import hotline.record.signature.Signer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/**
 * Opens the cache of a record under the cache version of this program.
 *
 * <p>Programs with the same cache version use each other's files, so most upgrades do not have to
 * replay the record before the node can work. The version consists of the newest rules version that
 * the program supports, a fingerprint of the state's layout, and {@link #CACHE_REVISION}.
 *
 * <p>An equal version means that a snapshot can be decoded. It does not prove that this program
 * would have computed the same state, so {@link SnapshotCheck} verifies the snapshot after every
 * start, and {@link StateTrust} restricts the node until then.
 */
public final class RecordCache {
  /**
   * The revision number of the cache format. Increase it when the same entries produce different
   * cache files although the layout and the rules version are unchanged: for example, when a field
   * changes its meaning, a statistic is corrected, or the encoding of snapshots or of the ID index
   * changes.
   */
  private static final int CACHE_REVISION = 2;

  private static final String CACHE_VERSION =
      formatCacheVersion(RulesVersion.NEWEST.number(), describeSnapshotLayout(), CACHE_REVISION);

  private RecordCache() {}

  /**
   * Opens the cache in a data folder.
   *
   * @param signingKey the Ed25519 key with which this party signs its cache files
   * @param snapshotIntervalEntries the number of entries between snapshots; {@link
   *     CacheFolder#SNAPSHOT_INTERVAL_ENTRIES} except in tests
   */
  public static CacheFolder open(Path dataFolder, Signer signingKey, int snapshotIntervalEntries) {
    return new CacheFolder(dataFolder, signingKey, snapshotIntervalEntries, CACHE_VERSION);
  }

  /** Returns the cache version of this program. */
  static String currentCacheVersion() {
    return CACHE_VERSION;
  }

  /** Returns the cache version of a program with the given rules version, layout and revision. */
  static String formatCacheVersion(int rulesVersion, List<String> layoutLines, int revision) {
    byte[] text = String.join("\n", layoutLines).getBytes(StandardCharsets.UTF_8);
    return "rules "
        + rulesVersion
        + ", layout "
        + Merkle.plain(text).hex()
        + ", revision "
        + revision;
  }

  /** Returns a description of the classes and fields that are stored in a snapshot. */
  static List<String> describeSnapshotLayout() {
    return StateLayout.describe(ComputedState.class);
  }
}
