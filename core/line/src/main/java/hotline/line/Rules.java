package hotline.line;

import hotline.line.agreement.ChainEffect;
import hotline.line.agreement.Proposal;
import hotline.line.agreement.TermsEffect;
import hotline.line.agreement.TermsInForce;
import hotline.line.agreement.TermsRules;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.base.RulesVersion;
import hotline.line.body.Activity;
import hotline.line.body.Body;
import hotline.line.body.BreachBody;
import hotline.line.body.ChainBody;
import hotline.line.body.FileBody;
import hotline.line.body.IncidentBody;
import hotline.line.body.KeyBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.NoticeBody;
import hotline.line.body.StatusBody;
import hotline.line.body.TermsBody;
import hotline.line.body.ThirdPartyBody;
import hotline.line.body.WatchBody;
import hotline.line.body.WorkingGroupBody;
import hotline.line.casefile.CaseFileRegistry;
import hotline.line.casefile.FileEffect;
import hotline.line.casefile.MotionAndTaskRules;
import hotline.line.casefile.breach.BreachEffect;
import hotline.line.casefile.breach.BreachRules;
import hotline.line.casefile.incident.IncidentEffect;
import hotline.line.casefile.incident.IncidentRules;
import hotline.line.casefile.workinggroup.CaseEffect;
import hotline.line.casefile.workinggroup.CaseRules;
import hotline.line.key.KeyEffect;
import hotline.line.key.KeyRules;
import hotline.line.message.MessageEffect;
import hotline.line.message.MessageRules;
import hotline.line.move.SuspendedMoves;
import hotline.line.notice.Notice;
import hotline.line.notice.NoticeEffect;
import hotline.line.notice.NoticeRules;
import hotline.line.overtaking.OvertakingRules;
import hotline.line.party.Genesis;
import hotline.line.rule.CaseRefusals;
import hotline.line.rule.Effect;
import hotline.line.rule.OrderedStatement;
import hotline.line.rule.Refusals;
import hotline.line.rule.Ruling;
import hotline.line.rule.SignedTimes;
import hotline.line.status.StatusEffect;
import hotline.line.status.StatusRules;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsText;
import hotline.line.thirdparty.ThirdPartyEffect;
import hotline.line.thirdparty.ThirdPartyRules;
import hotline.line.watch.WatchEffect;
import hotline.line.watch.WatchRules;
import hotline.record.cbor.Decoded;
import hotline.record.merkle.Hash;
import hotline.record.statement.Basis;
import hotline.record.statement.Claim;
import hotline.record.statement.Header;
import hotline.record.statement.Lane;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Passes each statement and effect to the rules of the feature that it concerns, such as terms,
 * notices or messages. {@link #decide} only reads the state and {@link #applyEffect} only writes
 * it, so a statement changes nothing beyond its effects.
 */
final class Rules {
  /** The maximum number of changed clauses that a refusal message lists. */
  private static final int CHANGED_CLAUSES_SHOWN_MAX = 5;

  final SignedTimes signedTimes = new SignedTimes();
  final TermsRules terms = new TermsRules(signedTimes);
  final KeyRules keys = new KeyRules(terms);
  final StatusRules statuses = new StatusRules(terms, signedTimes);
  final NoticeRules notices = new NoticeRules(terms);
  final MessageRules messages = new MessageRules(terms);
  final WatchRules watches = new WatchRules(terms);
  final OvertakingRules overtaking = new OvertakingRules(terms, statuses);
  final SuspendedMoves suspendedMoves = new SuspendedMoves(terms, statuses, notices);
  final CaseFileRegistry caseFiles = new CaseFileRegistry();
  final BreachRules breaches = new BreachRules(terms, caseFiles);
  final MotionAndTaskRules motionAndTaskRules = new MotionAndTaskRules(caseFiles);
  final IncidentRules incidents = new IncidentRules(caseFiles, motionAndTaskRules, breaches);
  final CaseRules cases = new CaseRules(caseFiles, motionAndTaskRules);
  final ThirdPartyRules thirdParties = new ThirdPartyRules(terms);

  /** Decides whether to accept a statement, without changing any state. */
  Ruling decide(OrderedStatement ordered, boolean hasValidBasis, boolean areReferencesRecorded) {
    Header header = ordered.statement().header();
    Optional<Kind> kind =
        Kind.ofCode(header.kind())
            .filter(each -> ordered.rules().isAtLeast(each.firstRulesVersion()));
    if (kind.isEmpty()) {
      return Refusals.UNKNOWN_KIND.refuse(header.kind());
    }
    Basis basis = ordered.basis();
    if (basis != null && (!hasValidBasis || basis.size() > ordered.index())) {
      return Refusals.BASIS_UNKNOWN.refuse(basis.size());
    }
    Optional<Ruling.Refused> laneRefusal = checkLane(kind.get(), ordered.lane());
    if (laneRefusal.isPresent()) {
      return laneRefusal.get();
    }
    return switch (Body.decode(kind.get(), ordered.statement().content())) {
      case Decoded.Fault<Body>(String sentence) ->
          Refusals.BAD_CONTENT.refuse(kind.get().displayName(), sentence);
      case Decoded.Value<Body>(Body _) when !areReferencesRecorded ->
          CaseRefusals.REFERS_UNKNOWN.refuse();
      case Decoded.Value<Body>(Body body) -> decide(ordered, body);
    };
  }

  private static Optional<Ruling.Refused> checkLane(Kind kind, Lane lane) {
    return switch (kind.allowedLanes()) {
      case URGENT ->
          lane == Lane.URGENT
              ? Optional.empty()
              : Optional.of(
                  Refusals.WRONG_LANE.refuse(
                      kind.displayName(), Sentence.of("refused.lane-urgent")));
      case ROUTINE ->
          lane == Lane.ROUTINE
              ? Optional.empty()
              : Optional.of(
                  Refusals.WRONG_LANE.refuse(
                      kind.displayName(), Sentence.of("refused.lane-routine")));
      case AS_THE_MESSAGE -> Optional.empty();
    };
  }

  private Ruling decide(OrderedStatement ordered, Body body) {
    if (body instanceof ChainBody chain) {
      return decideChainStatement(ordered, chain);
    }
    if (body instanceof TermsBody termsBody) {
      return Ruling.refusalOrElse(
          checkMode(ordered),
          () -> addEffectsOfNewTerms(ordered, terms.decide(ordered, termsBody)));
    }
    Optional<TermsInForce> inForce = terms.termsInForce();
    if (inForce.isEmpty()) {
      return Refusals.NO_TERMS.refuse();
    }
    if (body instanceof KeyBody key) {
      return Ruling.refusalOrElse(checkMode(ordered), () -> keys.decide(ordered, key));
    }
    if (ordered.isByRootKey()) {
      return Refusals.ROOT_ONLY_TERMS.refuse();
    }
    Optional<Ruling.Refused> refusal =
        ordered.lane() == Lane.URGENT
            ? Optional.empty()
            : checkTermsAndSuspension(ordered, body, inForce.get());
    if (refusal.isPresent()) {
      return refusal.get().refusal() == Refusals.SUSPENDED
              && body instanceof NoticeBody.Declare declare
          ? decideWhileSuspended(ordered, declare, inForce.get(), refusal.get())
          : refusal.get();
    }
    Ruling ruling = decideUnderTerms(ordered, body, inForce.get());
    return ruling instanceof Ruling.Granted(List<Effect> effects)
        ? Ruling.refusalOrElse(overtaking.check(ordered, body, effects), () -> ruling)
        : ruling;
  }

  private Ruling decideWhileSuspended(
      OrderedStatement ordered,
      NoticeBody.Declare body,
      TermsInForce inForce,
      Ruling.Refused suspended) {
    return notices
        .findReferencedNotice(ordered, body, inForce.terms())
        .map(current ->
            suspendedMoves.decide(
                ordered,
                body,
                current,
                inForce.terms(),
                suspended,
                () -> notices.decide(ordered, body, inForce, statuses)))
        .orElse(suspended);
  }

  private Ruling decideUnderTerms(OrderedStatement ordered, Body body, TermsInForce inForce) {
    Terms currentTerms = inForce.terms();
    return switch (body) {
      case ChainBody _, TermsBody _, KeyBody _ ->
          throw new IllegalStateException("chain, terms and key statements are decided earlier");
      case StatusBody status ->
          Ruling.refusalOrElse(
              checkMode(ordered), () -> statuses.decide(ordered, status, currentTerms));
      case NoticeBody notice -> notices.decide(ordered, notice, inForce, statuses);
      case MessageBody message -> messages.decide(ordered, message, currentTerms, notices);
      case WatchBody watch -> watches.decide(ordered, watch, currentTerms);
      case BreachBody breach -> breaches.decide(ordered, breach, currentTerms, notices);
      case IncidentBody incident -> incidents.decide(ordered, incident, currentTerms);
      case FileBody.Retract retract when incidents.containsFactualClaim(retract.item()) ->
          incidents.decideClaimRetraction(ordered, retract);
      case FileBody caseFileBody -> motionAndTaskRules.decide(ordered, caseFileBody, currentTerms);
      case WorkingGroupBody group -> cases.decide(ordered, group, currentTerms, messages);
      case ThirdPartyBody thirdPartyBody ->
          decideThirdPartyStatement(ordered, thirdPartyBody, currentTerms);
    };
  }

  private Ruling decideThirdPartyStatement(
      OrderedStatement ordered, ThirdPartyBody body, Terms currentTerms) {
    Optional<Ruling.Refused> modeRefusal =
        body instanceof ThirdPartyBody.Reach ? checkMode(ordered) : Optional.empty();
    return Ruling.refusalOrElse(
        modeRefusal, () -> thirdParties.decide(ordered, body, currentTerms, messages, notices));
  }

  /**
   * Returns a refusal if a routine statement refers to terms that are not in force, or is blocked
   * by a suspension.
   */
  private Optional<Ruling.Refused> checkTermsAndSuspension(
      OrderedStatement ordered, Body body, TermsInForce inForce) {
    Hash referencedTermsHash = ordered.statement().header().terms();
    if (body.requiresCurrentTerms() && !inForce.hash().equals(referencedTermsHash)) {
      return Optional.of(
          Refusals.STALE_TERMS.refuse(
              describeTermsChangesSince(body.kind(), referencedTermsHash, inForce.terms())));
    }
    // A suspension applies only to statements in the mode (live, exercise or test) in which the
    // line was founded. For example, suspending a live line does not block an exercise.
    boolean isOtherMode = terms.mode().flatMap(ordered::checkModeIfRulesRequire).isPresent();
    return isOtherMode
            || body.isExemptFromSuspension()
            || inForce.terms().isAllowedWhileSuspended(body.kind())
        ? Optional.empty()
        : statuses.checkNotSuspended(
            ordered, affectedActivities(ordered, body, inForce.terms()), inForce.terms());
  }

  /**
   * Returns the category and extents of each flight that a statement concerns, or an empty list if
   * any of those flights is unknown.
   */
  private List<Activity> affectedActivities(
      OrderedStatement ordered, Body body, Terms currentTerms) {
    if (body instanceof NoticeBody.Declare declare) {
      return List.of(declare.activity());
    }
    if (body instanceof NoticeBody notice) {
      return notices
          .findReferencedNotice(ordered, notice, currentTerms)
          .map(Notice::activity)
          .stream()
          .toList();
    }
    // A message takes its location from the notices that it refers to. The remaining kinds of
    // statement have no location, so only a suspension of the whole line applies to them.
    return body instanceof MessageBody.Message message
        ? activitiesOfLiveNotices(message.notices().stream().map(NoticeRef::entity).toList())
        : List.of();
  }

  private List<Activity> activitiesOfLiveNotices(List<EntityId> entities) {
    List<Activity> live =
        entities.stream()
            .flatMap(entity -> notices.findLive(entity).map(Notice::activity).stream())
            .toList();
    return live.size() == entities.size() ? live : List.of();
  }

  /**
   * Describes how the current terms differ from the terms that a statement refers to. Only changes
   * that affect the given kind of statement are listed.
   */
  private Sentence describeTermsChangesSince(
      Kind kind, @Nullable Hash referencedTermsHash, Terms currentTerms) {
    if (referencedTermsHash == null) {
      return Sentence.of("refused.terms-none");
    }
    if (terms.proposal(referencedTermsHash).isPresent()) {
      return Sentence.of("refused.terms-proposed");
    }
    Optional<Terms> referencedTerms = terms.formerTerms(referencedTermsHash);
    if (referencedTerms.isEmpty()) {
      return Sentence.of("refused.terms-unknown");
    }
    List<Sentence> changes =
        TermsText.diffAffecting(kind, referencedTerms.get(), currentTerms).stream()
            .map(TermsText.Change::toSentence)
            .toList();
    if (changes.isEmpty()) {
      return Sentence.of("refused.terms-same", kind.displayName());
    }
    Sentence listedChanges =
        Sentence.join(
            "; ", changes.subList(0, Math.min(CHANGED_CLAUSES_SHOWN_MAX, changes.size())));
    int unlistedChangeCount = changes.size() - CHANGED_CLAUSES_SHOWN_MAX;
    return Sentence.of(
        unlistedChangeCount > 0 ? "refused.terms-changed-more" : "refused.terms-changed",
        kind.displayName(),
        listedChanges,
        unlistedChangeCount);
  }

  private Ruling decideChainStatement(OrderedStatement ordered, ChainBody body) {
    return switch (body) {
      case ChainBody.Begin begin when begin.genesis().isPresent() ->
          terms.genesis().isEmpty()
              ? decideGenesis(begin.genesis().get(), ordered)
              : Refusals.GENESIS_AGAIN.refuse();
      // BEGIN and WITHDRAW only advance their chain, which happens for every recorded statement, so
      // they need no effect of their own.
      case ChainBody.Begin _, ChainBody.Withdraw _ -> Ruling.grant();
    };
  }

  private static Ruling decideGenesis(Genesis genesis, OrderedStatement ordered) {
    // This call throws UnsupportedRulesException, before any state changes, if this program does
    // not support the rules version of the genesis.
    RulesVersion _ = genesis.rules();
    return Ruling.grant(new ChainEffect.Founded(genesis, ordered.mode()));
  }

  /**
   * Refuses a statement whose mode differs from the line's, so that exercises and live operations
   * never affect each other.
   */
  private Optional<Ruling.Refused> checkMode(OrderedStatement ordered) {
    return terms.mode().flatMap(ordered::checkMode);
  }

  private Optional<Terms> findProposedOrSignedTerms(Effect effect) {
    return switch (effect) {
      case TermsEffect.Proposed proposed -> Optional.of(proposed.terms());
      case TermsEffect.Signed signed -> terms.proposal(signed.hash()).map(Proposal::terms);
      default -> Optional.empty();
    };
  }

  /**
   * Adds to a ruling the side effects of new terms coming into force: open offers end, and the
   * watches and reports for removed posts and third parties are discarded. Returns a refusal
   * instead if the ruling would accept a proposal or signature of terms that list a revoked key.
   */
  private Ruling addEffectsOfNewTerms(OrderedStatement ordered, Ruling ruling) {
    if (!(ruling instanceof Ruling.Granted(List<Effect> effects))) {
      return ruling;
    }
    List<Effect> allEffects = new ArrayList<>(effects);
    for (Effect effect : effects) {
      Optional<Ruling.Refused> revokedKeyRefusal =
          findProposedOrSignedTerms(effect).flatMap(keys::checkNoRevokedKeys);
      if (revokedKeyRefusal.isPresent()) {
        return revokedKeyRefusal.get();
      }
      if (effect instanceof TermsEffect.InForce inForce) {
        allEffects.addAll(statuses.effectsOfNewTerms(ordered));
        allEffects.addAll(watches.effectsOfNewTerms(inForce.terms()));
        allEffects.addAll(thirdParties.effectsOfNewTerms(inForce.terms()));
      }
    }
    return new Ruling.Granted(allEffects);
  }

  /**
   * Records the time at which a statement was signed, if the statement has the line's own mode
   * (live, exercise or test). Statements of other modes are ignored, because an exercise may use
   * its own clock.
   */
  private void recordSignedTime(Header header, long index) {
    if (terms.mode().filter(mode -> mode != header.mode()).isEmpty()) {
      signedTimes.add(header.chain().party(), index, header.timeUs());
    }
  }

  /** Applies an effect to the feature that owns it. {@link LineState} updates the chains itself. */
  void applyEffect(Effect effect) {
    overtaking.beforeEffect(effect);
    suspendedMoves.beforeEffect(effect);
    switch (effect) {
      case ChainEffect.Advanced(Claim claim, long index) -> recordSignedTime(claim.header(), index);
      case ChainEffect.Founded founded -> terms.applyEffect(founded);
      case TermsEffect change -> terms.applyEffect(change);
      case KeyEffect change -> keys.applyEffect(change);
      case StatusEffect change -> statuses.applyEffect(change);
      case NoticeEffect change -> notices.applyEffect(change);
      case MessageEffect change -> messages.applyEffect(change);
      case WatchEffect change -> watches.applyEffect(change);
      case BreachEffect change -> breaches.applyEffect(change);
      case IncidentEffect change -> incidents.applyEffect(change);
      case FileEffect change -> motionAndTaskRules.applyEffect(change);
      case CaseEffect change -> cases.applyEffect(change);
      case ThirdPartyEffect change -> thirdParties.applyEffect(change);
      default -> throw new IllegalStateException("no rules handle the effect " + effect.getClass());
    }
  }
}
