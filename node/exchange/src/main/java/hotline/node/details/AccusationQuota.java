package hotline.node.details;

import hotline.line.base.NoticeRef;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Limits how many times a node accuses another party of disclosing false volumes. The count is
 * reset only when the node restarts. A limit is acceptable because one false answer is sufficient
 * proof. Each party has its own quota, so that one party cannot exhaust the quota for accusing
 * another.
 *
 * <p>This class is not thread-safe.
 */
final class AccusationQuota {
  static final int ACCUSED_NOTICES_PER_PARTY_MAX = 16;

  private final Map<String, Set<NoticeRef>> accusedNoticesByParty = new HashMap<>();

  /**
   * Counts an accusation about a notice against the quota of the accused party. Returns false if
   * the notice has already been counted or the quota is exhausted.
   */
  boolean tryCountAccusation(String party, NoticeRef notice) {
    Set<NoticeRef> accused = accusedNoticesByParty.computeIfAbsent(party, _ -> new HashSet<>());
    return accused.size() < ACCUSED_NOTICES_PER_PARTY_MAX && accused.add(notice);
  }
}
