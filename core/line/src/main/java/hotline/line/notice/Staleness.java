package hotline.line.notice;

import hotline.line.agreement.TermsInForce;
import hotline.line.base.Correction;
import hotline.line.base.EntityId;
import hotline.line.notice.NoticeEffect.NextCounts;
import hotline.line.rule.OrderedStatement;
import hotline.line.rule.Refusals;
import hotline.line.rule.Ruling;
import hotline.line.status.Statuses;
import hotline.line.status.Statuses.StatusChange;
import hotline.record.statement.Basis;
import hotline.text.Sentence;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;

/**
 * Detects stale notices. A notice is stale if something that its signer needed to know was recorded
 * at or after its basis: new terms, another party's status or decision on an offer, or another
 * party's overlapping notice.
 *
 * <p><b>Two attempts are enough.</b> After a refusal as stale, the next attempt whose basis
 * includes that refusal is exempt from the check, whatever others have submitted meanwhile. No
 * party can therefore stop another from planning by submitting statements rapidly. Every node still
 * detects the notice's conflicts once it is accepted. A limit on amendments would not help: a slow
 * flood would be enough, and an honest party needs many amendments in a storm.
 */
final class Staleness {
  /**
   * The maximum number of notices per party whose refusal as stale is remembered, so that the
   * party's second attempt can be accepted.
   */
  static final int REMEMBERED_REFUSALS_PER_PARTY_MAX = 10_000;

  private static final SequencedMap<EntityId, Long> NO_REFUSALS =
      Collections.unmodifiableSequencedMap(new LinkedHashMap<>());

  /**
   * For each party, the notices that were refused because they were signed without knowledge of a
   * relevant entry. Each is mapped to the index of its first refusal.
   */
  private final Map<String, SequencedMap<EntityId, Long>> staleRefusalsByParty = new TreeMap<>();

  /**
   * Returns a refusal if a change that affects the notice was recorded after the part of the record
   * that its signer had read.
   *
   * @param notice the notice as it would be if accepted
   * @param findOverlapAfterBasis given a record size, finds another party's overlapping notice that
   *     is new since then
   */
  Optional<Ruling.Refused> check(
      OrderedStatement ordered,
      Notice notice,
      TermsInForce terms,
      Statuses statuses,
      LongFunction<Optional<Notice>> findOverlapAfterBasis) {
    Basis basis = ordered.basis();
    if (basis == null) {
      return Optional.of(Refusals.BASIS_MISSING.refuse());
    }
    if (!ordered.rules().has(Correction.STALE)) {
      return findChangeSinceBasis(
              ordered.party(), basis, notice, terms, statuses, findOverlapAfterBasis)
          .map(Refusals.STALE::refuse);
    }
    Long refusalIndex =
        staleRefusalsByParty.getOrDefault(ordered.party(), NO_REFUSALS).get(notice.entity());
    return refusalIndex != null && refusalIndex < basis.size()
        ? Optional.empty()
        : findChangeSinceBasis(
                ordered.party(), basis, notice, terms, statuses, findOverlapAfterBasis)
            .map(change -> refuseAsStale(change, ordered, notice.entity()));
  }

  private static Ruling.Refused refuseAsStale(
      Sentence change, OrderedStatement ordered, EntityId entity) {
    return new Ruling.Refused(
        Refusals.STALE,
        Refusals.STALE.formatMessage(change),
        List.of(new NextCounts(ordered.party(), entity, ordered.index())));
  }

  private static Optional<Sentence> findChangeSinceBasis(
      String party,
      Basis basis,
      Notice notice,
      TermsInForce terms,
      Statuses statuses,
      LongFunction<Optional<Notice>> findOverlapAfterBasis) {
    if (terms.index() >= basis.size() && !terms.by().equals(party)) {
      return Optional.of(Sentence.of("refused.stale-terms", terms.index()));
    }
    Optional<StatusChange> statusChange =
        statuses.findStatusChangeSince(basis.size(), party, notice.activity(), terms.terms());
    if (statusChange.isPresent()) {
      return Optional.of(
          Sentence.of(
              "refused.stale-status", statusChange.get().party(), statusChange.get().index()));
    }
    return findOverlapAfterBasis
        .apply(basis.size())
        .map(other ->
            Sentence.of(
                "refused.stale-notice",
                other.entity(),
                other.party(),
                other.version(),
                other.index()));
  }

  void rememberRefusal(NextCounts effect) {
    SequencedMap<EntityId, Long> partyRefusals =
        staleRefusalsByParty.computeIfAbsent(effect.party(), _ -> new LinkedHashMap<>());
    partyRefusals.putIfAbsent(effect.entity(), effect.index());
    if (partyRefusals.size() > REMEMBERED_REFUSALS_PER_PARTY_MAX) {
      partyRefusals.pollFirstEntry();
    }
  }

  /**
   * Forgets that a notice was refused as stale. Called when the notice has been accepted, activated
   * or ended.
   */
  void forgetRefusal(String party, EntityId entity) {
    SequencedMap<EntityId, Long> partyRefusals = staleRefusalsByParty.get(party);
    if (partyRefusals != null) {
      partyRefusals.remove(entity);
    }
  }
}
