package hotline.node.watch.conformance;

import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.node.own.PrivateStore;
import hotline.node.watch.KnownFlights;
import hotline.node.watch.KnownNotices;
import hotline.safetynet.flight.DeclaredPaths;
import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the volumes and paths that other parties have disclosed to this party. This class is not
 * thread-safe.
 */
final class DisclosedPathCache {
  private static final Logger LOG = LoggerFactory.getLogger(DisclosedPathCache.class);

  /**
   * The maximum number of notices whose paths are cached. The notices that were disclosed most
   * recently are retained.
   */
  static final int CACHED_NOTICES_MAX = 5_000;

  private final PrivateStore store;
  private Map<NoticeRef, KnownFlights.Disclosure> disclosuresByNotice = Map.of();
  private List<NoticeRef> disclosedNotices = List.of();
  private long loadedDisclosureCount = -1;

  DisclosedPathCache(PrivateStore store) {
    this.store = store;
  }

  long loadedDisclosureCount() {
    return loadedDisclosureCount;
  }

  /**
   * Returns the disclosures about the current versions of the live notices. If the store cannot be
   * read, it returns those that were read last.
   */
  Map<NoticeRef, KnownFlights.Disclosure> refresh(KnownNotices live) {
    long count = store.exchanges().disclosureCount();
    boolean hasChanged = count != loadedDisclosureCount;
    try {
      if (hasChanged) {
        disclosedNotices = store.exchanges().recentlyDisclosedNotices(CACHED_NOTICES_MAX);
      }
      Map<NoticeRef, KnownFlights.Disclosure> next = new LinkedHashMap<>();
      for (NoticeRef each : disclosedNotices) {
        if (live.find(each.entity())
            .filter(notice -> notice.versionRef().equals(each))
            .isPresent()) {
          KnownFlights.Disclosure known = disclosuresByNotice.get(each);
          next.put(each, known == null || hasChanged ? load(each, known) : known);
        }
      }
      disclosuresByNotice = Collections.unmodifiableMap(next);
      loadedDisclosureCount = count;
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot read the volumes disclosed by other parties");
    }
    return disclosuresByNotice;
  }

  private KnownFlights.Disclosure load(NoticeRef notice, KnownFlights.@Nullable Disclosure known)
      throws IOException {
    List<ExactVolume> volumes = List.copyOf(store.exchanges().disclosedVolumes(notice).values());
    return known != null && known.volumes().equals(volumes)
        ? known
        : new KnownFlights.Disclosure(volumes, DeclaredPaths.fromVolumes(volumes, false));
  }
}
