package hotline.line.notice;

import hotline.line.agreement.Agreement;
import hotline.line.base.Correction;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeBody;
import hotline.line.rule.OrderedStatement;
import hotline.line.terms.Terms;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the notice ids in statements, and tracks ended notices.
 *
 * <p>An id belongs to the first party that declares a notice with it, unless it is reserved to
 * another party. If a second party uses the same id, its notice is stored under a new id that is
 * derived from the original id and the party's name. That party can still use the original id in
 * its statements.
 */
final class NoticeIds {
  /** The number of recently ended notices that are retained per party. */
  static final int ENDED_NOTICES_PER_PARTY_MAX = 50_000;

  /** The number of ended notices retained per party under rules version 1. */
  static final int ENDED_NOTICES_MAX_RULES_V1 = 250_000;

  private final Agreement agreement;
  private final Map<EntityId, Notice> liveNotices;

  /** The ended notices of each party, in the order in which they ended. */
  private final Map<String, SequencedMap<EntityId, EndedNotice>> endedNoticesByParty =
      new TreeMap<>();

  /**
   * Creates a resolver of notice ids. The caller maintains the given map of live notices, and this
   * class only reads it.
   */
  NoticeIds(Agreement agreement, Map<EntityId, Notice> liveNotices) {
    this.agreement = agreement;
    this.liveNotices = liveNotices;
  }

  /** Returns the party whose live or ended notice has this id. */
  Optional<String> partyUsingId(EntityId entity) {
    return Optional.ofNullable(liveNotices.get(entity))
        .map(Notice::party)
        .or(() -> findEnded(entity).map(EndedNotice::party));
  }

  /**
   * Returns the id under which the signing party's notice is or will be stored. It differs from the
   * id in the statement if another party used that id first.
   */
  EntityId resolveStoredNoticeId(OrderedStatement ordered, EntityId statedId) {
    Optional<String> holder = partyUsingId(statedId);
    if (!ordered.rules().has(Correction.OWN_NOTICE_IDS)
        || holder.filter(ordered.party()::equals).isPresent()) {
      return statedId;
    }
    EntityId reserved = statedId.deriveIdReservedTo(ordered.party());
    return holder.isPresent() || partyUsingId(reserved).isPresent() ? reserved : statedId;
  }

  /**
   * Returns the party to which the given notice id is reserved, unless that party is the signer. No
   * other party may declare a notice with a reserved id.
   */
  static Optional<String> findReservingParty(
      OrderedStatement ordered, EntityId statedId, Terms terms) {
    return ordered.rules().has(Correction.OWN_NOTICE_IDS)
        ? terms.partyNames().stream()
            .filter(statedId::isReservedTo)
            .filter(party -> !party.equals(ordered.party()))
            .findFirst()
        : Optional.empty();
  }

  /**
   * Returns the live notice that a statement refers to, or null if there is none. If several
   * parties have used the same id, a dispute is taken to refer to another party's notice, and any
   * other statement to the signing party's own.
   */
  @Nullable Notice findReferencedNotice(OrderedStatement ordered, NoticeBody body, Terms terms) {
    EntityId statedId = body.entity();
    if (!(body instanceof NoticeBody.Dispute)) {
      EntityId ownId = resolveStoredNoticeId(ordered, statedId);
      return liveNotices.get(partyUsingId(ownId).isPresent() ? ownId : statedId);
    }
    Notice noticeWithStatedId = liveNotices.get(statedId);
    if (!ordered.rules().has(Correction.OWN_NOTICE_IDS)
        || (noticeWithStatedId != null && !noticeWithStatedId.party().equals(ordered.party()))) {
      return noticeWithStatedId;
    }
    return terms.partyNames().stream()
        .filter(party -> !party.equals(ordered.party()))
        .map(party -> liveNotices.get(statedId.deriveIdReservedTo(party)))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(noticeWithStatedId);
  }

  void addEndedNotice(EndedNotice notice) {
    SequencedMap<EntityId, EndedNotice> partyNotices =
        endedNoticesByParty.computeIfAbsent(notice.party(), _ -> new LinkedHashMap<>());
    partyNotices.put(notice.entity(), notice);
    int max =
        agreement.rules().has(Correction.NOTICE_BYTES)
            ? ENDED_NOTICES_PER_PARTY_MAX
            : ENDED_NOTICES_MAX_RULES_V1;
    while (partyNotices.size() > max) {
      partyNotices.pollFirstEntry();
    }
  }

  Optional<EndedNotice> findEnded(EntityId entity) {
    return endedNoticesByParty.values().stream()
        .map(partyNotices -> partyNotices.get(entity))
        .filter(Objects::nonNull)
        .findFirst();
  }

  List<EndedNotice> recentlyEndedBy(String party, int limit) {
    SequencedMap<EntityId, EndedNotice> partyNotices = endedNoticesByParty.get(party);
    return partyNotices == null
        ? List.of()
        : partyNotices.sequencedValues().reversed().stream().limit(limit).toList();
  }

  Optional<String> findOwningParty(NoticeRef notice) {
    Notice current = liveNotices.get(notice.entity());
    if (current != null) {
      return notice.version() <= current.version()
          ? Optional.of(current.party())
          : Optional.empty();
    }
    return findEnded(notice.entity())
        .filter(endedNotice -> notice.version() <= endedNotice.version())
        .map(EndedNotice::party);
  }
}
