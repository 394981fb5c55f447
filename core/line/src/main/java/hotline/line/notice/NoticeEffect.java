package hotline.line.notice;

import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeState;
import hotline.line.rule.Effect;
import java.util.List;

/** A change in the notices. */
public sealed interface NoticeEffect extends Effect {
  /** A notice, or a new version of one, has been declared. */
  @Tag("notice")
  record Declared(Notice notice) implements NoticeEffect {}

  /**
   * The effect of refusing a notice's declaration or activation as stale, because its signer had
   * not yet read a relevant entry. It exempts the party's next attempt from the staleness check,
   * provided that the party has read this refusal by then.
   */
  @Tag("notice-next-counts")
  record NextCounts(String party, EntityId entity, long index) implements NoticeEffect {}

  /**
   * Lists the other parties' live notices whose extents overlap a notice. Only rules version 1 has
   * this effect.
   *
   * @param others the overlapping notices, sorted by id
   */
  @Tag("meets")
  record NoticeMeets(NoticeRef notice, List<NoticeRef> others) implements NoticeEffect {
    public NoticeMeets {
      others = List.copyOf(others);
    }
  }

  /**
   * The version of a notice that the same entry declares changes its levels or times during a
   * suspension. This effect exists from rules version 3.
   */
  @Tag("notice-suspended-move")
  record MovedWhileSuspended(EntityId entity, long version) implements NoticeEffect {}

  /** A notice has changed its state. */
  @Tag("notice-state")
  record Moved(EntityId entity, NoticeState state, long index) implements NoticeEffect {}

  /** A notice has ended. */
  @Tag("notice-end")
  record Ended(EntityId entity, long index, long timeUs) implements NoticeEffect {}

  /** Another party objects to a notice. */
  @Tag("dispute")
  record Disputed(EntityId entity, Dispute dispute) implements NoticeEffect {}
}
