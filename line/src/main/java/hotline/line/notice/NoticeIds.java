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
 * <p>An id belongs to the first party that declares it, unless it is reserved to another party. A
 * second party's notice with the same id gets a new id, derived from the id and the party. That
 * party can still use its original id.
 */
final class NoticeIds {
  /** The number of recently ended notices that are retained per party. */
  static final int ENDED_MAX = 50_000;

  /** The number of ended notices retained per party under rules version 1. */
  static final int ENDED_MAX_RULES_ONE = 250_000;

  private final Agreement agreement;
  private final Map<EntityId, Notice> live;

  /** The ended notices of each party, in the order in which they ended. */
  private final Map<String, SequencedMap<EntityId, EndedNotice>> ended = new TreeMap<>();

  /** Creates an instance over the map of live notices, which the caller maintains. */
  NoticeIds(Agreement agreement, Map<EntityId, Notice> live) {
    this.agreement = agreement;
    this.live = live;
  }

  /** Returns the party whose live or ended notice has this id. */
  Optional<String> holder(EntityId entity) {
    return Optional.ofNullable(live.get(entity))
        .map(Notice::party)
        .or(() -> ended(entity).map(EndedNotice::party));
  }

  /**
   * Returns the id under which the signing party's notice is or will be stored, given the id in its
   * statement.
   */
  EntityId resolveOwnId(OrderedStatement ordered, EntityId statedId) {
    Optional<String> holder = holder(statedId);
    if (!ordered.rules().has(Correction.OWN_NOTICE_IDS)
        || holder.filter(ordered.party()::equals).isPresent()) {
      return statedId;
    }
    EntityId reserved = statedId.reservedTo(ordered.party());
    return holder.isPresent() || holder(reserved).isPresent() ? reserved : statedId;
  }

  /** Returns the other party to which this id is reserved, if any. */
  static Optional<String> reserved(OrderedStatement ordered, EntityId statedId, Terms terms) {
    return ordered.rules().has(Correction.OWN_NOTICE_IDS)
        ? terms.partyNames().stream()
            .filter(statedId::isReservedTo)
            .filter(party -> !party.equals(ordered.party()))
            .findFirst()
        : Optional.empty();
  }

  /**
   * Returns the live notice that a statement refers to, or null if there is none. If the id is
   * ambiguous, a dispute refers to another party's notice and any other statement to the signing
   * party's own.
   */
  @Nullable Notice resolve(OrderedStatement ordered, NoticeBody body, Terms terms) {
    EntityId statedId = body.entity();
    if (!(body instanceof NoticeBody.Dispute)) {
      EntityId resolveOwnId = resolveOwnId(ordered, statedId);
      return live.get(holder(resolveOwnId).isPresent() ? resolveOwnId : statedId);
    }
    Notice named = live.get(statedId);
    if (!ordered.rules().has(Correction.OWN_NOTICE_IDS)
        || (named != null && !named.party().equals(ordered.party()))) {
      return named;
    }
    return terms.partyNames().stream()
        .filter(party -> !party.equals(ordered.party()))
        .map(party -> live.get(statedId.reservedTo(party)))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(named);
  }

  void addEnded(EndedNotice notice) {
    SequencedMap<EntityId, EndedNotice> resolveOwnId =
        ended.computeIfAbsent(notice.party(), _ -> new LinkedHashMap<>());
    resolveOwnId.put(notice.entity(), notice);
    int max = agreement.rules().has(Correction.NOTICE_BYTES) ? ENDED_MAX : ENDED_MAX_RULES_ONE;
    while (resolveOwnId.size() > max) {
      resolveOwnId.pollFirstEntry();
    }
  }

  Optional<EndedNotice> ended(EntityId entity) {
    return ended.values().stream()
        .map(resolveOwnId -> resolveOwnId.get(entity))
        .filter(Objects::nonNull)
        .findFirst();
  }

  List<EndedNotice> endedOf(String party, int limit) {
    SequencedMap<EntityId, EndedNotice> resolveOwnId = ended.get(party);
    return resolveOwnId == null
        ? List.of()
        : resolveOwnId.sequencedValues().reversed().stream().limit(limit).toList();
  }

  Optional<String> owner(NoticeRef notice) {
    Notice current = live.get(notice.entity());
    if (current != null) {
      return notice.version() <= current.version()
          ? Optional.of(current.party())
          : Optional.empty();
    }
    return ended(notice.entity())
        .filter(endedNotice -> notice.version() <= endedNotice.version())
        .map(EndedNotice::party);
  }
}
