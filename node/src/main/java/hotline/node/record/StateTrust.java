package hotline.node.record;

import hotline.node.cache.CacheFolder;
import hotline.record.merkle.Hash;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How far a node may rely on its state. The roots of the logs prove the entries, and not a snapshot
 * of their state. Thread-safe.
 */
public final class StateTrust {
  private static final Logger LOG = LoggerFactory.getLogger(StateTrust.class);

  /** The state that a start has loaded. */
  record Loaded(long size, Hash digest) {}

  private final CacheFolder cache;
  private volatile @Nullable Loaded unchecked;
  private volatile boolean peerAgrees;
  private volatile boolean lost;
  private volatile Runnable onLost = () -> {};

  StateTrust(CacheFolder cache) {
    this.cache = cache;
  }

  synchronized void loaded(Loaded snapshot) {
    peerAgrees = false;
    unchecked = snapshot;
  }

  /** The snapshot under the state, until this node has computed the same from the entries. */
  Optional<Loaded> unchecked() {
    return Optional.ofNullable(unchecked);
  }

  void checked() {
    unchecked = null;
  }

  /** Records a peer's confirmation, unless another snapshot has been loaded since it was asked. */
  synchronized void peerAgrees(Loaded snapshot) {
    if (snapshot.equals(unchecked)) {
      peerAgrees = true;
    }
  }

  /** Whether a host may order entries and sign outcomes. */
  boolean isConfirmed() {
    return (unchecked == null || peerAgrees) && !lost;
  }

  /** No node accuses the host on a state that it has not computed itself. */
  void requireChecked() throws IOException {
    if (unchecked != null || lost) {
      throw new IOException("this node computes another result, and checks its own state first");
    }
  }

  /** The state does not fit the record. If an unchecked snapshot may be the cause, drops it. */
  void doubt(String why) {
    if (unchecked != null) {
      try {
        cache.discard();
      } catch (IOException failed) {
        LOG.atError().setCause(failed).log("delete cache/ in the data folder: the node cannot");
      }
      lose(why);
    }
  }

  /** No entry is applied until the record is opened again. */
  void lose(String why) {
    if (!lost) {
      lost = true;
      LOG.atError()
          .addKeyValue("why", why)
          .log("cache/ is unusable; the record must be read again");
      onLost.run();
    }
  }

  /** Whether the record has to be closed and opened again. */
  public boolean isLost() {
    return lost;
  }

  /** Sets the one listener, which must not wait. */
  public void onLost(Runnable listener) {
    onLost = listener;
    if (lost) {
      listener.run();
    }
  }
}
