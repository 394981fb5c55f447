package hotline.line.casefile.breach;

import hotline.line.agreement.Agreement;
import hotline.line.base.Correction;
import hotline.line.body.BreachBody;
import hotline.line.casefile.Attribution;
import hotline.line.casefile.CaseFileRegistry;
import hotline.line.casefile.TextBudget;
import hotline.line.casefile.breach.BreachEffect.BreachAnswered;
import hotline.line.casefile.breach.BreachEffect.BreachClaimed;
import hotline.line.casefile.breach.BreachEffect.BreachFiled;
import hotline.line.casefile.breach.BreachEffect.BreachFollowedUp;
import hotline.line.notice.Notices;
import hotline.line.rule.CaseRefusals;
import hotline.line.rule.OrderedStatement;
import hotline.line.rule.RecentStatements;
import hotline.line.rule.Refusals;
import hotline.line.rule.Ruling;
import hotline.line.terms.Terms;
import hotline.line.terms.Zone;
import hotline.record.statement.StatementId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The rules for breach claims and their answers and follow-ups, and the resulting state.
 *
 * <p>To bound memory, only each party's newest claims and the claims attached to an incident are
 * retained. A claim can have up to {@value Breach#REPLIES_PER_PARTY_MAX} answers, and the same
 * number of follow-ups from each party. Version 1 of the rules refuses more than {@value
 * #CLAIMS_PER_PARTY_MAX} claims from a party.
 */
public final class BreachRules implements Breaches {
  /**
   * The maximum number of breach claims per party. Rules version 1 refuses further claims; later
   * versions evict the oldest.
   */
  static final int CLAIMS_PER_PARTY_MAX = 50_000;

  /**
   * The maximum memory, in bytes, for one party's breach claims that are not attached to an
   * incident.
   */
  private static final long CLAIM_BYTES_PER_PARTY_MAX = 5 << 20;

  private final SequencedMap<StatementId, Breach> breaches = new LinkedHashMap<>();

  /**
   * The number of breach claims that each party has ever made. Rules version 1 limits this number.
   */
  private final Map<String, Integer> claimCountByParty = new TreeMap<>();

  private final TextBudget budget;

  /** The most recent breach claims that are not attached to an incident. Older ones are evicted. */
  private final RecentStatements<StatementId> unattachedClaims;

  /**
   * Creates the rules for breach claims. Answers and follow-ups count against the same memory
   * budget as statements in incidents and cases.
   */
  public BreachRules(Agreement agreement, CaseFileRegistry caseFiles) {
    this.budget = caseFiles.budget();
    this.unattachedClaims =
        new RecentStatements<>(agreement, CLAIMS_PER_PARTY_MAX, CLAIM_BYTES_PER_PARTY_MAX);
  }

  /** Accepts or refuses a statement, without changing any state. */
  public Ruling decide(OrderedStatement ordered, BreachBody body, Terms terms, Notices notices) {
    return switch (body) {
      case BreachBody.Claim claim -> decideClaim(ordered, claim, terms, notices);
      case BreachBody.Answer answer -> decideAnswer(ordered, answer);
      case BreachBody.FollowUp followUp -> decideFollowUp(ordered, followUp);
    };
  }

  private Ruling decideClaim(
      OrderedStatement ordered, BreachBody.Claim claim, Terms terms, Notices notices) {
    if (claim.party().equals(ordered.party()) || terms.party(claim.party()).isEmpty()) {
      return CaseRefusals.PARTY_UNKNOWN.refuse(claim.party());
    }
    Optional<String> zone = claim.zone();
    if (zone.isPresent() && terms.zone(zone.get()).isEmpty()) {
      return Refusals.UNKNOWN_ZONE.refuse(
          zone.get(), terms.regions().stream().map(Zone::zone).collect(Collectors.joining(", ")));
    }
    if (claim.against() instanceof BreachBody.Against.Declared(var notice)) {
      Optional<String> owner = notices.findOwningParty(notice);
      if (owner.isEmpty()) {
        return Refusals.NOTICE_UNKNOWN.refuse(notice.entity());
      }
      if (!owner.get().equals(claim.party())) {
        return CaseRefusals.BREACH_NOT_THEIRS.refuse(owner.get());
      }
      Optional<Ruling.Refused> modeRefusal =
          notices.findDeclaredMode(notice.entity()).flatMap(ordered::checkModeIfRulesRequire);
      if (modeRefusal.isPresent()) {
        return modeRefusal.get();
      }
    }
    return ordered.rules().has(Correction.MEMORY)
            || claimCountByParty.getOrDefault(ordered.party(), 0) < CLAIMS_PER_PARTY_MAX
        ? Ruling.grant(
            new BreachClaimed(
                new Breach(Attribution.of(ordered), claim, List.of(), List.of(), null)))
        : CaseRefusals.LEDGER_FULL.refuse(CLAIMS_PER_PARTY_MAX);
  }

  private Ruling decideAnswer(OrderedStatement ordered, BreachBody.Answer answer) {
    Breach breach = breaches.get(answer.breach());
    if (breach == null) {
      return CaseRefusals.BREACH_UNKNOWN.refuse();
    }
    if (!breach.claim().party().equals(ordered.party())) {
      return CaseRefusals.BREACH_OF_ANOTHER.refuse(breach.claim().party());
    }
    Optional<Ruling.Refused> modeRefusal = ordered.checkMode(breach.said().mode());
    if (modeRefusal.isPresent()) {
      return modeRefusal.get();
    }
    if (breach.isWithdrawn()) {
      return CaseRefusals.BREACH_WITHDRAWN.refuse();
    }
    if (breach.answers().size() >= Breach.REPLIES_PER_PARTY_MAX) {
      return CaseRefusals.SAID_ENOUGH.refuse(Breach.REPLIES_PER_PARTY_MAX);
    }
    return Ruling.refusalOrElse(
        breach.answers().isEmpty()
            ? budget.checkBudgetForReply(ordered)
            : budget.checkBudget(ordered),
        () ->
            Ruling.grant(
                new BreachAnswered(
                    breach.id(), new Breach.Answered(Attribution.of(ordered), answer))));
  }

  private Ruling decideFollowUp(OrderedStatement ordered, BreachBody.FollowUp followUp) {
    Breach breach = breaches.get(followUp.breach());
    if (breach == null) {
      return CaseRefusals.BREACH_UNKNOWN.refuse();
    }
    Optional<Ruling.Refused> modeRefusal = ordered.checkMode(breach.said().mode());
    if (modeRefusal.isPresent()) {
      return modeRefusal.get();
    }
    if (followUp.step() != BreachBody.Step.COMMENT) {
      if (!breach.said().party().equals(ordered.party())) {
        return CaseRefusals.BREACH_BY_ANOTHER.refuse(breach.said().party());
      }
      if (breach.isWithdrawn()) {
        return CaseRefusals.BREACH_WITHDRAWN.refuse();
      }
    }
    boolean isWithdrawal = followUp.step() == BreachBody.Step.WITHDRAWN;
    if (breach.countFollowUpsBy(ordered.party())
        >= Breach.REPLIES_PER_PARTY_MAX - (isWithdrawal ? 0 : 1)) {
      return CaseRefusals.SAID_ENOUGH.refuse(Breach.REPLIES_PER_PARTY_MAX - 1);
    }
    return Ruling.refusalOrElse(
        isWithdrawal ? budget.checkBudgetForReply(ordered) : budget.checkBudget(ordered),
        () ->
            Ruling.grant(
                new BreachFollowedUp(
                    breach.id(), new Breach.FollowedUp(Attribution.of(ordered), followUp))));
  }

  /** Updates the breach claims according to the given effect. */
  public void applyEffect(BreachEffect effect) {
    switch (effect) {
      case BreachClaimed(Breach breach) -> {
        breaches.put(breach.id(), breach);
        claimCountByParty.merge(breach.said().party(), 1, Integer::sum);
        unattachedClaims
            .addAndEvictOldest(breach.said().party(), breach.id(), breach.said().bytes())
            .forEach(this::evictClaim);
      }
      case BreachAnswered(StatementId id, Breach.Answered answer) -> {
        budget.chargeStatement(answer.said());
        breaches.computeIfPresent(id, (_, breach) -> breach.withAnswer(answer));
      }
      case BreachFollowedUp(StatementId id, Breach.FollowedUp followUp) -> {
        budget.chargeStatement(followUp.said());
        breaches.computeIfPresent(id, (_, breach) -> breach.withFollowUp(followUp));
      }
      case BreachFiled(StatementId id, StatementId incident) -> {
        Breach breach = breaches.get(id);
        if (breach != null) {
          breaches.put(id, breach.attachedTo(incident));
          unattachedClaims.remove(breach.said().party(), id);
          budget.charge(breach.said().party(), breach.said().bytes());
        }
      }
    }
  }

  private void evictClaim(StatementId id) {
    Breach breach = breaches.remove(id);
    if (breach != null) {
      breach.answers().forEach(each -> budget.refundStatement(each.said()));
      breach.followUps().forEach(each -> budget.refundStatement(each.said()));
    }
  }

  @Override
  public Optional<Breach> breach(StatementId id) {
    return Optional.ofNullable(breaches.get(id));
  }

  @Override
  public List<Breach> allClaims() {
    return List.copyOf(breaches.values());
  }

  @Override
  public List<Breach> latestClaims(int limit) {
    return breaches.sequencedValues().reversed().stream().limit(limit).toList();
  }
}
