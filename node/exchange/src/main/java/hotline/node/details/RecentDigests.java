package hotline.node.details;

import hotline.record.merkle.Hash;
import java.util.LinkedHashSet;

/**
 * Remembers the digests of recent requests in order to detect replays. This class is thread-safe.
 */
final class RecentDigests {
  private static final int DIGESTS_MAX = 100_000;

  private final LinkedHashSet<Hash> digests = new LinkedHashSet<>();

  /** Adds a digest, and returns false if it was already present. */
  synchronized boolean add(Hash digest) {
    if (!digests.add(digest)) {
      return false;
    }
    if (digests.size() > DIGESTS_MAX) {
      digests.removeFirst();
    }
    return true;
  }
}
