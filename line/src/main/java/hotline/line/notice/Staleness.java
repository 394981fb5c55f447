package hotline.line.notice;

import hotline.line.agreement.TermsInForce;
import hotline.line.base.Correction;
import hotline.line.base.EntityId;
import hotline.line.notice.NoticeEffect.NextCounts;
import hotline.line.rule.OrderedStatement;
import hotline.line.rule.Refusals;
import hotline.line.rule.Ruling;
import hotline.line.status.Statuses;
import hotline.line.status.Statuses.Decision;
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
 * Whether something that the signer of a notice had to know was recorded at or after its basis: the
 * terms, another party's status or decision on an offer, another party's notice that meets it.
 *
 * <p><b>Two tries are enough.</b> A notice that was refused as stale counts at the next try that
 * has seen this refusal, whatever others say meanwhile. So nobody can keep a party from planning by
 * speaking fast. Every node still finds the notice's conflicts when it counts. A limit on
 * amendments would not help: a slow flood is enough, and an honest party in a storm needs them.
 */
final class Staleness {
  /** Refused notices of one party whose next try counts; the latest. */
  static final int NEXT_MAX = 10_000;

  private static final SequencedMap<EntityId, Long> NONE =
      Collections.unmodifiableSequencedMap(new LinkedHashMap<>());

  /** By party: its refused notices, and the entry of the first refusal. */
  private final Map<String, SequencedMap<EntityId, Long>> next = new TreeMap<>();

  /**
   * Refuses a stale notice.
   *
   * @param notice as it would be if it counted
   * @param met another party's notice that it meets and that is new since a size of the record
   */
  Optional<Ruling.Refused> check(
      OrderedStatement ordered,
      Notice notice,
      TermsInForce terms,
      Statuses statuses,
      LongFunction<Optional<Notice>> met) {
    Basis basis = ordered.basis();
    if (basis == null) {
      return Optional.of(Refusals.BASIS_MISSING.refuse());
    }
    if (!ordered.rules().has(Correction.STALE)) {
      return newer(ordered.party(), basis, notice, terms, statuses, met)
          .map(Refusals.STALE::refuse);
    }
    Long refused = next.getOrDefault(ordered.party(), NONE).get(notice.entity());
    return refused != null && refused < basis.size()
        ? Optional.empty()
        : newer(ordered.party(), basis, notice, terms, statuses, met)
            .map(what -> refuse(what, ordered, notice.entity()));
  }

  private static Ruling.Refused refuse(Sentence what, OrderedStatement ordered, EntityId entity) {
    return new Ruling.Refused(
        Refusals.STALE,
        Refusals.STALE.sentence(what),
        List.of(new NextCounts(ordered.party(), entity, ordered.index())));
  }

  private static Optional<Sentence> newer(
      String party,
      Basis basis,
      Notice notice,
      TermsInForce terms,
      Statuses statuses,
      LongFunction<Optional<Notice>> met) {
    if (terms.index() >= basis.size() && !terms.by().equals(party)) {
      return Optional.of(Sentence.of("refused.stale-terms", terms.index()));
    }
    Optional<Decision> decided =
        statuses.decidedSince(basis.size(), party, notice.activity(), terms.terms());
    if (decided.isPresent()) {
      return Optional.of(
          Sentence.of("refused.stale-status", decided.get().party(), decided.get().index()));
    }
    return met.apply(basis.size())
        .map(other ->
            Sentence.of(
                "refused.stale-notice",
                other.entity(),
                other.party(),
                other.version(),
                other.index()));
  }

  void refused(NextCounts effect) {
    SequencedMap<EntityId, Long> own =
        next.computeIfAbsent(effect.party(), _ -> new LinkedHashMap<>());
    own.putIfAbsent(effect.entity(), effect.index());
    if (own.size() > NEXT_MAX) {
      own.pollFirstEntry();
    }
  }

  /** A notice of a party counts, is activated or is over. */
  void done(String party, EntityId entity) {
    SequencedMap<EntityId, Long> own = next.get(party);
    if (own != null) {
      own.remove(entity);
    }
  }
}
