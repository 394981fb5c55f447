package hotline.node.conformance;

import hotline.line.LineState;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeState;
import hotline.node.details.PrivateStore;
import hotline.node.record.LocalRecord;
import hotline.safetynet.flight.DeclaredPaths;
import hotline.traffic.watch.Declarations;
import hotline.traffic.watch.DeclaredWay;
import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the flight paths that other parties have disclosed to this party, and selects the paths
 * that apply at a given time. A separate thread reads them from disk, so the thread that processes
 * traffic never waits for the disk.
 */
final class DisclosedPathCache {
  private static final Logger LOG = LoggerFactory.getLogger(DisclosedPathCache.class);

  /**
   * The maximum number of notices whose paths are cached. The notices that were disclosed most
   * recently are retained.
   */
  static final int CACHED_NOTICES_MAX = 5_000;

  private final LocalRecord record;
  private final PrivateStore store;
  private volatile Map<NoticeRef, List<DeclaredWay>> pathsByNotice = Map.of();
  private volatile long loadedDisclosureCount = -1;

  DisclosedPathCache(LocalRecord record, PrivateStore store) {
    this.record = record;
    this.store = store;
  }

  /**
   * Returns the disclosed flight paths that cover the given time and belong to notices that have
   * not ended.
   */
  List<DeclaredWay> pathsAt(long nowUs) {
    Map<NoticeRef, List<DeclaredWay>> currentPathsByNotice = new LinkedHashMap<>();
    for (Map.Entry<NoticeRef, List<DeclaredWay>> each : pathsByNotice.entrySet()) {
      List<DeclaredWay> paths = each.getValue().stream().filter(path -> path.isAt(nowUs)).toList();
      if (!paths.isEmpty()) {
        currentPathsByNotice.put(each.getKey(), paths);
      }
    }
    if (currentPathsByNotice.isEmpty()) {
      return List.of();
    }
    Set<NoticeRef> live =
        record.read(state -> retainLiveNotices(state, currentPathsByNotice.keySet()));
    return currentPathsByNotice.entrySet().stream()
        .filter(each -> live.contains(each.getKey()))
        .flatMap(each -> each.getValue().stream())
        .limit(Declarations.OTHERS_MAX)
        .toList();
  }

  private static Set<NoticeRef> retainLiveNotices(LineState state, Set<NoticeRef> candidates) {
    return candidates.stream()
        .filter(ref ->
            state
                .notices()
                .findLive(ref.entity())
                .filter(notice ->
                    notice.versionRef().equals(ref) && notice.state() != NoticeState.ENDED)
                .isPresent())
        .collect(Collectors.toSet());
  }

  /** Returns whether volumes have been disclosed since the cache was last loaded. */
  boolean isStale() {
    return store.disclosureCount() != loadedDisclosureCount;
  }

  /**
   * Reloads the disclosed volumes if they have changed. Must be called by one thread at a time, and
   * not by the traffic thread.
   */
  void reload() {
    long version = store.disclosureCount();
    if (version == loadedDisclosureCount) {
      return;
    }
    try {
      Map<NoticeRef, List<DeclaredWay>> loaded = new LinkedHashMap<>();
      for (NoticeRef each : store.recentlyDisclosedNotices(CACHED_NOTICES_MAX)) {
        List<DeclaredWay> paths =
            DeclaredPaths.fromVolumes(store.disclosedVolumes(each).values(), false);
        if (!paths.isEmpty()) {
          loaded.put(each, paths);
        }
      }
      pathsByNotice = Collections.unmodifiableMap(loaded);
      loadedDisclosureCount = version;
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot read the volumes disclosed by other parties");
    }
  }
}
