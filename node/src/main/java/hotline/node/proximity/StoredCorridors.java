package hotline.node.proximity;

import hotline.line.base.NoticeRef;
import hotline.node.base.BoundedMap;
import hotline.node.details.ConflictTracker;
import hotline.node.details.ConflictTracker.ConflictAssessment;
import hotline.node.details.PrivateStore;
import hotline.node.service.common.ViewContext;
import hotline.safetynet.area.CorridorSource;
import hotline.safetynet.area.DeclaredCorridor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the paths of flights from the private store, and caches them. It is not thread-safe. */
final class StoredCorridors implements CorridorSource {
  private static final int CACHED_MAX = 10_000;

  private final ViewContext context;
  private final PrivateStore store;
  private final ConflictTracker conflictTracker;
  private final Map<NoticeRef, DeclaredCorridor> cache =
      BoundedMap.evictingLeastRecentlyUsed(CACHED_MAX);
  private long cachedDisclosureCount;

  StoredCorridors(ViewContext context, PrivateStore store, ConflictTracker conflictTracker) {
    this.context = context;
    this.store = store;
    this.conflictTracker = conflictTracker;
  }

  @Override
  public DeclaredCorridor corridorOf(NoticeRef flight, boolean isOwn) {
    if (store.disclosureCount() != cachedDisclosureCount) {
      cachedDisclosureCount = store.disclosureCount();
      cache.clear();
    }
    return cache.computeIfAbsent(flight, _ -> load(flight, isOwn));
  }

  private DeclaredCorridor load(NoticeRef flight, boolean isOwn) {
    try {
      return new DeclaredCorridor(
          isOwn
              ? store.ownVolumes(flight).orElse(List.of())
              : store.disclosedVolumes(flight).values(),
          context.terms().map(terms -> terms.separation().bufferTimeUs()).orElse(0L));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the volumes of a flight", e);
    }
  }

  @Override
  public Map<NoticeRef, Boolean> flightsInMarginConflicts() {
    Map<NoticeRef, Boolean> isOwnByFlight = new HashMap<>();
    for (ConflictTracker.PairState pair : conflictTracker.allPairStates()) {
      if (!pair.hasEnded()
          && pair.assessment() instanceof ConflictAssessment.Exact(var conflict)
          && conflict.marginsOnly()) {
        isOwnByFlight.put(pair.own(), true);
        isOwnByFlight.put(pair.other(), false);
      }
    }
    return isOwnByFlight;
  }
}
