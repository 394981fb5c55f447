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
  EntityId own(OrderedStatement ordered, EntityId said) {
    Optional<String> holder = holder(said);
    if (!ordered.rules().has(Correction.OWN_NOTICE_IDS)
        || holder.filter(ordered.party()::equals).isPresent()) {
      return said;
    }
    EntityId reserved = said.reservedTo(ordered.party());
    return holder.isPresent() || holder(reserved).isPresent() ? reserved : said;
  }

  /** Returns the other party to which this id is reserved, if any. */
  static Optional<String> reserved(OrderedStatement ordered, EntityId said, Terms terms) {
    return ordered.rules().has(Correction.OWN_NOTICE_IDS)
        ? terms.partyNames().stream()
            .filter(said::isReservedTo)
            .filter(party -> !party.equals(ordered.party()))
            .findFirst()
        : Optional.empty();
  }

  /**
   * Returns the live notice that a statement refers to, or null if there is none. If the id is
   * ambiguous, a dispute refers to another party's notice and any other statement to the signing
   * party's own.
   */
  @Nullable Notice meant(OrderedStatement ordered, NoticeBody body, Terms terms) {
    EntityId said = body.entity();
    if (!(body instanceof NoticeBody.Dispute)) {
      EntityId own = own(ordered, said);
      return live.get(holder(own).isPresent() ? own : said);
    }
    Notice named = live.get(said);
    if (!ordered.rules().has(Correction.OWN_NOTICE_IDS)
        || (named != null && !named.party().equals(ordered.party()))) {
      return named;
    }
    return terms.partyNames().stream()
        .filter(party -> !party.equals(ordered.party()))
        .map(party -> live.get(said.reservedTo(party)))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(named);
  }

  void over(EndedNotice notice) {
    SequencedMap<EntityId, EndedNotice> own =
        ended.computeIfAbsent(notice.party(), _ -> new LinkedHashMap<>());
    own.put(notice.entity(), notice);
    int most = agreement.rules().has(Correction.NOTICE_BYTES) ? ENDED_MAX : ENDED_MAX_RULES_ONE;
    while (own.size() > most) {
      own.pollFirstEntry();
    }
  }

  Optional<EndedNotice> ended(EntityId entity) {
    return ended.values().stream().map(own -> own.get(entity)).filter(Objects::nonNull).findFirst();
  }

  List<EndedNotice> endedOf(String party, int limit) {
    SequencedMap<EntityId, EndedNotice> own = ended.get(party);
    return own == null
        ? List.of()
        : own.sequencedValues().reversed().stream().limit(limit).toList();
  }

  Optional<String> owner(NoticeRef notice) {
    Notice now = live.get(notice.entity());
    if (now != null) {
      return notice.version() <= now.version() ? Optional.of(now.party()) : Optional.empty();
    }
    return ended(notice.entity())
        .filter(over -> notice.version() <= over.version())
        .map(EndedNotice::party);
  }
}
