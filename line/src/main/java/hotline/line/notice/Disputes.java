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
  /** The maximum number of disputes retained per party, across all notices. */
  static final int KEPT_MAX = 5_000;

  /** The maximum memory for the retained disputes of one party, in bytes. */
  private static final long KEPT_BYTES = 1 << 20;

  private final Agreement agreement;
  private final Map<EntityId, Notice> live;
  private final RecentStatements<On> newest;

  private record On(EntityId notice, StatementId dispute) {}

  Disputes(Agreement agreement, Map<EntityId, Notice> live) {
    this.agreement = agreement;
    this.live = live;
    this.newest = new RecentStatements<>(agreement, KEPT_MAX, KEPT_BYTES);
  }

  void add(EntityId entity, Dispute dispute) {
    live.computeIfPresent(entity, (_, notice) -> notice.with(dispute));
    if (agreement.rules().has(Correction.MEMORY)) {
      long bytes = HeapBytes.STATEMENT + HeapBytes.ofText(dispute.reason());
      newest
          .add(dispute.party(), new On(entity, dispute.statement()), bytes)
          .forEach(old ->
              live.computeIfPresent(old.notice(), (_, notice) -> notice.without(old.dispute())));
    }
  }
}
