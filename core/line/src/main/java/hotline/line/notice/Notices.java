package hotline.line.notice;

import hotline.airspace.Extent;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.base.RulesVersion;
import hotline.record.statement.Mode;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Read-only view of the notices. */
public interface Notices {
  /** Returns the live notice with the given id. */
  Optional<Notice> findLive(EntityId entity);

  /**
   * Returns the ended notice with the given id. Only each party's most recently ended notices are
   * retained.
   */
  Optional<EndedNotice> findEnded(EntityId entity);

  /**
   * Returns a view, not a copy, of the live notices, in the order in which they were first
   * declared.
   */
  Collection<Notice> liveNotices();

  /** Returns how much of its quota of live notices a party has used, rounded down. */
  long quotaUsedPercent(String party, RulesVersion rules);

  /** Returns a party's most recently ended notices, newest first. */
  List<EndedNotice> recentlyEndedBy(String party, int limit);

  /**
   * Returns the party that declared the given version of a live or ended notice, or empty if that
   * version is unknown.
   */
  Optional<String> findOwningParty(NoticeRef notice);

  /**
   * Returns the mode in which a live or ended notice was declared, or empty if the notice is
   * unknown.
   */
  default Optional<Mode> findDeclaredMode(EntityId entity) {
    return findLive(entity).map(Notice::mode).or(() -> findEnded(entity).map(EndedNotice::mode));
  }

  /**
   * Returns the other parties' live notices in the given mode whose extents overlap these, sorted
   * by id.
   *
   * @param datumMarginFeet the margin from the terms, applied where the height datums differ
   */
  List<Notice> findOverlapping(String party, Mode mode, List<Extent> extents, long datumMarginFeet);

  /** Returns the other parties' live notices whose extents overlap those of the given notice. */
  default List<Notice> findOverlapping(Notice notice, long datumMarginFeet) {
    return findOverlapping(notice.party(), notice.mode(), notice.extents(), datumMarginFeet);
  }
}
