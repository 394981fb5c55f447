package hotline.line.notice;

import hotline.line.agreement.Agreement;
import hotline.line.base.Correction;
import hotline.line.base.EntityId;
import hotline.line.rule.HeapBytes;
import hotline.line.rule.RecentStatements;
import hotline.record.statement.StatementId;
import java.util.Map;

/**
 * Attaches disputes to live notices. From rules version 2, retains only the most recent disputes of
 * each party.
 */
final class Disputes {
  /** The maximum number of one party's disputes that are retained, across all notices. */
  static final int DISPUTES_PER_PARTY_MAX = 5_000;

  /** The maximum memory for the retained disputes of one party, in bytes. */
  private static final long DISPUTE_BYTES_PER_PARTY_MAX = 1 << 20;

  private final Agreement agreement;
  private final Map<EntityId, Notice> liveNotices;
  private final RecentStatements<DisputeKey> recentDisputes;

  private record DisputeKey(EntityId notice, StatementId dispute) {}

  Disputes(Agreement agreement, Map<EntityId, Notice> liveNotices) {
    this.agreement = agreement;
    this.liveNotices = liveNotices;
    this.recentDisputes =
        new RecentStatements<>(agreement, DISPUTES_PER_PARTY_MAX, DISPUTE_BYTES_PER_PARTY_MAX);
  }

  void add(EntityId entity, Dispute dispute) {
    liveNotices.computeIfPresent(entity, (_, notice) -> notice.withDispute(dispute));
    if (agreement.rules().has(Correction.MEMORY)) {
      long bytes = HeapBytes.STATEMENT_OVERHEAD_BYTES + HeapBytes.ofText(dispute.reason());
      recentDisputes
          .addAndEvictOldest(dispute.party(), new DisputeKey(entity, dispute.statement()), bytes)
          .forEach(old ->
              liveNotices.computeIfPresent(
                  old.notice(), (_, notice) -> notice.withoutDispute(old.dispute())));
    }
  }
}
