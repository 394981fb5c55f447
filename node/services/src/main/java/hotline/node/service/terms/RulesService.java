package hotline.node.service.terms;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.query.LineQueries;
import hotline.api.view.TermsViews;
import hotline.line.agreement.Agreement;
import hotline.line.agreement.Proposal;
import hotline.line.base.Correction;
import hotline.line.base.RulesVersion;
import hotline.line.terms.Clauses;
import hotline.line.terms.PositionSharing;
import hotline.line.terms.Terms;
import hotline.node.service.common.ViewContext;
import hotline.text.Sentence;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reports which version of the rules is in force and which parties support a newer one, and
 * proposes the upgrade.
 */
public final class RulesService implements LineQueries.RulesQueries {
  private static final RulesVersion NEWEST_RULES = RulesVersion.NEWEST;

  private final ViewContext context;

  public RulesService(ViewContext context) {
    this.context = context;
  }

  /**
   * Returns whether this node has yet to announce that it supports newer rules than those in force.
   */
  boolean needsToAnnounceNewerRules() {
    return context.isParty()
        && context.read(state -> {
          Agreement agreement = state.agreement();
          // Before the first terms, the root key announces. Rules version 1 limits its uses.
          return (agreement.termsInForce().isPresent() || agreement.rules().has(Correction.STARTS))
              && agreement.mode().equals(Optional.of(context.config().mode()))
              && newestRulesVersionSupportedBy(agreement, context.party()) < NEWEST_RULES.number();
        });
  }

  private static int newestRulesVersionSupportedBy(Agreement agreement, String party) {
    return Math.max(
        agreement.rules().number(),
        agreement.supportedRulesVersions().getOrDefault(party, RulesVersion.ONE.number()));
  }

  @Override
  public TermsViews.Rules rules() {
    return context.read(state -> toView(state.agreement()));
  }

  private TermsViews.Rules toView(Agreement agreement) {
    RulesVersion current = agreement.rules();
    List<TermsViews.PartyRules> parties =
        agreement.parties().stream().map(each -> toPartyRulesView(agreement, each)).toList();
    List<String> partiesWithoutNewestRules =
        agreement.parties().stream()
            .filter(each -> newestRulesVersionSupportedBy(agreement, each) < NEWEST_RULES.number())
            .toList();
    Optional<Proposal> proposal =
        agreement.proposals().stream()
            .filter(each ->
                each.terms().rulesVersion().filter(rules -> !current.isAtLeast(rules)).isPresent())
            .findFirst();
    boolean ready = isUpgradePossible(agreement) && proposal.isEmpty();
    return new TermsViews.Rules(
        current.number(),
        NEWEST_RULES.number(),
        parties,
        ready,
        proposal.map(each -> each.hash().hex()).orElse(null),
        describeNextUpgradeStep(agreement, partiesWithoutNewestRules, proposal.isPresent()),
        Arrays.stream(Correction.values())
            .filter(each -> !current.has(each))
            .map(Correction::defectDescription)
            .toList());
  }

  /**
   * Returns whether every party supports newer rules than those in force. These need not be the
   * newest rules, because a party may run an older release.
   */
  private boolean isUpgradePossible(Agreement agreement) {
    return agreement.termsInForce().isPresent()
        && newestCommonRules(agreement) != agreement.rules()
        && (!context.isParty()
            || newestRulesVersionSupportedBy(agreement, context.party()) >= NEWEST_RULES.number());
  }

  private static RulesVersion newestCommonRules(Agreement agreement) {
    return agreement.newestRulesSupportedBy(agreement.parties());
  }

  /**
   * Returns the view of the newest rules version that a party supports. For this party, it is the
   * newest version in this software, even if that has not been announced on the line yet.
   */
  private TermsViews.PartyRules toPartyRulesView(Agreement agreement, String party) {
    boolean own = party.equals(context.party());
    return new TermsViews.PartyRules(
        party, own, own ? NEWEST_RULES.number() : newestRulesVersionSupportedBy(agreement, party));
  }

  /**
   * Describes the next step in upgrading the line to the newest rules, and which party has to take
   * it.
   */
  private Sentence describeNextUpgradeStep(
      Agreement agreement, List<String> partiesWithoutNewestRules, boolean isUpgradeProposed) {
    if (agreement.rules().isAtLeast(NEWEST_RULES)) {
      return Sentence.of("rules-step.newest");
    }
    if (agreement.termsInForce().isEmpty()) {
      return Sentence.of("rules-step.first-terms", NEWEST_RULES);
    }
    if (isUpgradeProposed) {
      return Sentence.of("rules-step.proposed");
    }
    if (isUpgradePossible(agreement)) {
      return Sentence.of("rules-step.propose", newestCommonRules(agreement));
    }
    if (partiesWithoutNewestRules.equals(List.of(context.party()))) {
      return Sentence.of("rules-step.wait", NEWEST_RULES);
    }
    List<String> others =
        partiesWithoutNewestRules.stream().filter(each -> !each.equals(context.party())).toList();
    return Sentence.of("rules-step.install", NEWEST_RULES, others);
  }

  /**
   * Proposes new terms that differ from those in force only by selecting the newest version of the
   * rules that every party supports.
   */
  Reply proposeNewestRules(Function<Terms, Reply> proposer) {
    TermsViews.Rules current = rules();
    Optional<Terms> inForce = context.terms();
    RulesVersion common = context.read(state -> newestCommonRules(state.agreement()));
    return current.ready() && inForce.isPresent()
        ? proposer.apply(
            inForce.get().draftSuccessor().set(Clauses.RULES, Optional.of(common)).build())
        : Reply.refused(RefusalCodes.RULES_NOT_READY, current.next());
  }

  /** Returns why the terms cannot provide for shared positions yet, or empty if they can. */
  public static Optional<Sentence> findObstacleToSharing(ViewContext context) {
    RulesVersion needed = PositionSharing.FIRST_RULES;
    return context.read(state -> {
      if (state.agreement().rules().isAtLeast(needed)) {
        return Optional.empty();
      }
      Map<String, Integer> announced = state.agreement().supportedRulesVersions();
      List<String> behind =
          state.agreement().parties().stream()
              .filter(party -> announced.getOrDefault(party, 1) < needed.number())
              .toList();
      return Optional.of(
          behind.isEmpty()
              ? Sentence.of("positions.needs-rules", needed)
              : Sentence.of("positions.needs-release", needed, behind));
    });
  }
}
