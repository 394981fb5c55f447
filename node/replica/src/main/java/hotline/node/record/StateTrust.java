package hotline.node.record;

import hotline.node.cache.CacheFolder;
import hotline.record.merkle.Hash;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether a node may rely on the line state that it has computed. The Merkle roots of the
 * logs authenticate the entries but not a snapshot, so a state that was loaded from a snapshot must
 * be verified separately. This class is thread-safe.
 */
public final class StateTrust {
  private static final Logger LOG = LoggerFactory.getLogger(StateTrust.class);

  /** The size and digest of the snapshot that was loaded at startup. */
  public record LoadedSnapshot(long size, Hash digest) {}

  private final CacheFolder cache;
  private volatile @Nullable LoadedSnapshot unverifiedSnapshot;
  private volatile boolean confirmedByPeer;
  private volatile boolean stateUnusable;
  private volatile Runnable unusableListener = () -> {};

  StateTrust(CacheFolder cache) {
    this.cache = cache;
  }

  synchronized void onSnapshotLoaded(LoadedSnapshot snapshot) {
    confirmedByPeer = false;
    unverifiedSnapshot = snapshot;
  }

  /**
   * Returns the snapshot from which the state was loaded, or empty if there is none or this node
   * has since verified it against the entries.
   */
  public Optional<LoadedSnapshot> unverifiedSnapshot() {
    return Optional.ofNullable(unverifiedSnapshot);
  }

  public void markVerified() {
    unverifiedSnapshot = null;
  }

  /**
   * Records that another node has computed the same state as the given snapshot. The call has no
   * effect if a different snapshot has been loaded in the meantime.
   */
  public synchronized void markConfirmedByPeer(LoadedSnapshot snapshot) {
    if (snapshot.equals(unverifiedSnapshot)) {
      confirmedByPeer = true;
    }
  }

  /**
   * Returns whether the state is reliable enough for a host to order entries and sign outcomes.
   * This requires that the state is usable, and that any snapshot from which it was loaded has been
   * verified by this node or confirmed by another.
   */
  public boolean isVerifiedOrConfirmedByPeer() {
    return (unverifiedSnapshot == null || confirmedByPeer) && !stateUnusable;
  }

  /**
   * Throws an exception if the state is unusable or is based on an unverified snapshot. A node may
   * accuse the host of a wrong outcome only if it has computed the state from the entries itself.
   */
  public void requireVerified() throws IOException {
    if (unverifiedSnapshot != null || stateUnusable) {
      throw new IOException(
          "this node computed a different result, and must verify its own state first");
    }
  }

  /**
   * Reports that the state does not match the record. If an unverified snapshot may be the cause,
   * discards the cache.
   */
  public void reportMismatch(String reason) {
    if (unverifiedSnapshot != null) {
      try {
        cache.discard();
      } catch (IOException e) {
        LOG.atError()
            .setCause(e)
            .log("cannot delete cache/ in the data folder; delete it manually");
      }
      markUnusable(reason);
    }
  }

  /** Marks the state as unusable. No entry is applied until the record is reopened. */
  void markUnusable(String reason) {
    if (!stateUnusable) {
      stateUnusable = true;
      LOG.atError()
          .addKeyValue("why", reason)
          .log("cache/ is unusable; the record must be read again");
      unusableListener.run();
    }
  }

  /** Returns whether the record must be closed and reopened. */
  public boolean isUnusable() {
    return stateUnusable;
  }

  /**
   * Sets the single listener that is called when the state becomes unusable. The listener must not
   * block.
   */
  public void setUnusableListener(Runnable listener) {
    unusableListener = listener;
    if (stateUnusable) {
      listener.run();
    }
  }
}
