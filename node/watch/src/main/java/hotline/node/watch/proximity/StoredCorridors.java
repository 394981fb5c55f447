package hotline.node.watch.proximity;

import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.node.base.BoundedMap;
import hotline.node.watch.KnownFlights;
import hotline.node.watch.WatchContext;
import hotline.safetynet.area.CorridorSource;
import hotline.safetynet.area.DeclaredCorridor;
import java.util.List;
import java.util.Map;

/** Builds the corridors of the known flights, and caches them. It is not thread-safe. */
final class StoredCorridors implements CorridorSource {
  private static final int CACHED_MAX = 10_000;

  private final WatchContext context;
  private final Map<NoticeRef, DeclaredCorridor> cache =
      BoundedMap.evictingLeastRecentlyUsed(CACHED_MAX);
  private long cachedDisclosureCount;

  StoredCorridors(WatchContext context) {
    this.context = context;
  }

  @Override
  public DeclaredCorridor corridorOf(NoticeRef flight, boolean isOwn) {
    KnownFlights known = context.flights();
    if (known.disclosureCount() != cachedDisclosureCount) {
      cachedDisclosureCount = known.disclosureCount();
      cache.clear();
    }
    List<ExactVolume> volumes = known.declaredVolumesOf(flight);
    long bufferUs = context.terms().map(terms -> terms.separation().bufferTimeUs()).orElse(0L);
    // The volumes of a notice can become known a moment after the notice itself.
    return volumes.isEmpty()
        ? new DeclaredCorridor(volumes, bufferUs)
        : cache.computeIfAbsent(flight, _ -> new DeclaredCorridor(volumes, bufferUs));
  }

  @Override
  public Map<NoticeRef, Boolean> flightsInMarginConflicts() {
    return context.flights().inMarginConflict();
  }
}
