package hotline.node.details;

import hotline.line.commitment.Commitment;
import hotline.line.commitment.CommitmentSubject;
import hotline.line.commitment.DeclaredVolumes;
import hotline.line.commitment.DisclosureSecret;
import hotline.line.commitment.ExactVolume;
import hotline.node.base.BoundedMap;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Keeps the commitments of recently requested notices, because a busy party asks about each notice
 * dozens of times. This class is thread-safe.
 */
final class CommitmentCache {
  private static final int NOTICES_MAX = 256;

  /** Larger notices are not cached, which limits the cache to a few tens of megabytes. */
  private static final int VOLUMES_PER_NOTICE_MAX = 64;

  private record Entry(List<ExactVolume> volumes, Commitment commitment) {}

  private final Map<CommitmentSubject, Entry> entries =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(NOTICES_MAX));

  /** Returns the result of {@link Commitment#of}. All calls must pass the same secret. */
  Commitment commitmentTo(
      CommitmentSubject subject, DeclaredVolumes volumes, DisclosureSecret secret) {
    Entry cached = entries.get(subject);
    if (cached != null && cached.volumes().equals(volumes)) {
      return cached.commitment();
    }
    Commitment commitment = Commitment.of(subject, volumes, secret);
    if (volumes.size() <= VOLUMES_PER_NOTICE_MAX) {
      entries.put(subject, new Entry(volumes, commitment));
    }
    return commitment;
  }
}
