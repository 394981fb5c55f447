package hotline.node.service.notice;

import hotline.line.base.NoticeRef;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.base.BoundedMap;
import hotline.node.service.common.FlightHistory;
import hotline.node.service.common.FlightHistory.SignedVersion;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;

/**
 * Decides whether a flight was declared later than the terms require. A move of a flight that was
 * declared in time is not late, because a party should never hesitate to leave a conflict. This
 * class is thread-safe.
 */
final class ShortNotice {
  private static final int CACHED_VERSIONS_MAX = 2_000;

  private record Key(NoticeRef version, long signedUs, long leadUs) {}

  private final FlightHistory history;
  private final Map<Key, Boolean> isMoveByVersion =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(CACHED_VERSIONS_MAX));

  ShortNotice(FlightHistory history) {
    this.history = history;
  }

  boolean isLate(Notice flight, Terms terms) {
    long leadUs = terms.times().noticeLeadUs();
    if (flight.startUs() - flight.saidUs() >= leadUs) {
      return false;
    }
    if (flight.version() == 1) {
      return true;
    }
    Key key = new Key(flight.versionRef(), flight.saidUs(), leadUs);
    Boolean isMove = isMoveByVersion.get(key);
    if (isMove == null) {
      try {
        isMove =
            history.versionsBefore(flight.versionRef(), flight.index()).stream()
                .anyMatch(earlier -> isMoveOfTimelyVersion(flight, earlier, terms));
      } catch (IOException _) {
        return true;
      }
      isMoveByVersion.put(key, isMove);
    }
    return !isMove;
  }

  /**
   * Returns whether the flight starts at about the announced time or later, and either keeps its
   * place or answers a conflict.
   */
  private static boolean isMoveOfTimelyVersion(Notice flight, SignedVersion earlier, Terms terms) {
    long startUs =
        earlier.extents().stream().mapToLong(each -> each.times().startUs()).min().orElseThrow();
    return startUs - earlier.signedUs() >= terms.times().noticeLeadUs()
        && flight.startUs()
            >= startUs - terms.planning().timeLimitUs() - terms.granularity().timeUs()
        && (flight.answers() != null
            || flight.extents().stream()
                .allMatch(now ->
                    earlier.extents().stream().anyMatch(then -> then.cells().meets(now.cells()))));
  }
}
