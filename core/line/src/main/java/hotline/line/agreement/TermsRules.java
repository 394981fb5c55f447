package hotline.line.agreement;

import hotline.line.agreement.ProposalEnd.Ending;
import hotline.line.agreement.TermsEffect.Agreed;
import hotline.line.agreement.TermsEffect.BeginSaid;
import hotline.line.agreement.TermsEffect.Ended;
import hotline.line.agreement.TermsEffect.InForce;
import hotline.line.agreement.TermsEffect.Proposed;
import hotline.line.agreement.TermsEffect.RulesKnown;
import hotline.line.agreement.TermsEffect.Signed;
import hotline.line.base.Correction;
import hotline.line.base.RulesVersion;
import hotline.line.base.UtcText;
import hotline.line.body.TermsBody;
import hotline.line.party.Genesis;
import hotline.line.party.PartyTerms;
import hotline.line.rule.Effect;
import hotline.line.rule.OrderedStatement;
import hotline.line.rule.Refusals;
import hotline.line.rule.Ruling;
import hotline.line.rule.SignedTimes;
import hotline.line.terms.Membership;
import hotline.line.terms.Terms;
import hotline.record.cbor.Decoded;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Mode;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The rules for proposing and signing terms, and the resulting state.
 *
 * <p>Terms come into force at the entry in which the last party signs the same bytes; proposing
 * counts as signing. Terms with an effective time are only agreed at that point. Because the rules
 * never read a clock, they come into force when more than half of the parties, and at least two,
 * have sent a TERMS-BEGIN signed at or after that time. Under rules version 1, one TERMS-BEGIN is
 * enough.
 *
 * <p>Until all have signed, any party's refusal ends a proposal and discards its signatures. After
 * that, only the proposer can withdraw it, until it is in force. The first terms, and all terms
 * that change a key, must be signed with root keys. Terms that add or remove a party must be signed
 * by all old and new parties.
 *
 * <p>This class is not thread-safe.
 */
public final class TermsRules implements Agreement {
  /**
   * The maximum number of former versions of the terms that are retained for comparison with the
   * current terms.
   */
  static final int FORMER_TERMS_MAX = 64;

  private @Nullable Genesis genesis;
  private @Nullable Mode mode;
  private @Nullable TermsInForce termsInForce;

  /**
   * The pending proposals, by hash. Each party has at most one that is open for signing. In
   * addition, at most one fully signed proposal may be waiting for its effective time.
   */
  private final Map<Hash, Proposal> proposals = new LinkedHashMap<>();

  private final Map<Hash, Terms> formerTermsByHash = new LinkedHashMap<>();

  private final EndedProposals endedProposals = new EndedProposals();

  private final SortedSet<String> currentAndFormerParties = new TreeSet<>();
  private final Map<String, Long> removalIndexByName = new TreeMap<>();
  private final Set<String> witnessNames = new TreeSet<>();
  private final RulesVersionTracker rulesVersions = new RulesVersionTracker();
  private final SignedTimes signedTimes;

  public TermsRules(SignedTimes signedTimes) {
    this.signedTimes = signedTimes;
  }

  /** Decides whether to accept a statement, without changing any state. */
  public Ruling decide(OrderedStatement ordered, TermsBody body) {
    return switch (body) {
      case TermsBody.KnowRules known ->
          Ruling.grant(new RulesKnown(ordered.party(), known.version()));
      case TermsBody.Propose propose -> decideProposal(ordered, propose);
      case TermsBody.Sign sign -> {
        Proposal proposal = proposals.get(sign.terms());
        yield proposal == null
            ? Refusals.TERMS_UNKNOWN.refuse()
            : decideSignature(ordered, proposal);
      }
      case TermsBody.Join join ->
          Newcomer.parse(join)
              .map(newcomer -> decideNewcomerJoin(ordered, newcomer))
              .orElseGet(
                  () -> Refusals.TERMS_JOIN.refuse(Sentence.of("refused.join-no-signature")));
      case TermsBody.Refuse refuse -> decideVeto(ordered, refuse);
      case TermsBody.Begin begin -> decideTermsBegin(ordered, begin.terms());
      case TermsBody.Withdraw withdraw -> decideWithdrawal(ordered, withdraw);
    };
  }

  private Ruling decideProposal(OrderedStatement ordered, TermsBody.Propose body) {
    byte[] bytes = body.terms().bytes();
    return switch (Terms.decode(bytes, rules())) {
      case Decoded.Fault<Terms>(String sentence) -> {
        rulesVersions.requireSupportedRulesVersion(bytes, parties());
        yield Refusals.TERMS_INVALID.refuse(sentence);
      }
      case Decoded.Value<Terms>(Terms terms)
          when !rulesVersions.canComeIntoForce(terms.rulesVersion().orElse(rules()), parties()) ->
          Refusals.TERMS_INVALID.refuse(
              Sentence.of("refused.rules-too-new", terms.rulesVersion().orElseThrow(), rules()));
      case Decoded.Value<Terms>(Terms terms) ->
          decideProposal(ordered, terms, Merkle.plain(bytes), body.lapsesUs());
    };
  }

  private Ruling decideProposal(
      OrderedStatement ordered, Terms terms, Hash hash, Optional<Long> lapsesUs) {
    Proposal existing = proposals.get(hash);
    boolean renewsLapsed =
        existing != null
            && !existing.isAgreed()
            && existing.isLapsedAt(ordered.signedAtUs())
            && (existing.party().equals(ordered.party())
                || !ordered.rules().has(Correction.SIGNATURES_STAY));
    if (existing != null && !renewsLapsed) {
      return decideSignature(ordered, existing);
    }
    Optional<Ruling.Refused> refusal = ProposedTermsValidator.validate(terms, this);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    if (requiresRootKey(terms) && !ordered.isByRootKey()) {
      return Refusals.NEEDS_ROOT.refuse();
    }
    if (lapsesUs.filter(us -> us < ordered.signedAtUs()).isPresent()) {
      return Refusals.TERMS_LAPSED.refuse(UtcText.toInstant(lapsesUs.get()));
    }
    List<Effect> effects = new ArrayList<>();
    for (Proposal pending : proposals.values()) {
      if (pending.hash().equals(hash)) {
        effects.add(new Ended(hash, ProposalEnd.of(Ending.LAPSED, ordered)));
      } else if (pending.party().equals(ordered.party()) && !pending.isAgreed()) {
        effects.add(new Ended(pending.hash(), ProposalEnd.of(Ending.REPLACED, ordered)));
      }
    }
    effects.add(new Proposed(hash, terms, ordered.party(), ordered.index(), lapsesUs));
    return new Ruling.Granted(effects);
  }

  private Ruling decideSignature(OrderedStatement ordered, Proposal proposal) {
    if (requiresRootKey(proposal.terms()) && !ordered.isByRootKey()) {
      return Refusals.NEEDS_ROOT.refuse();
    }
    if (proposal.signedBy().contains(ordered.party())) {
      return Refusals.TERMS_SIGNED.refuse();
    }
    if (proposal.isLapsedAt(latestSignedTimeUs(ordered, proposal))) {
      return Refusals.TERMS_LAPSED.refuse(
          UtcText.toInstant(Objects.requireNonNull(proposal.lapsesUs())));
    }
    return addSignature(ordered, proposal, ordered.party());
  }

  /**
   * Returns the time to compare with a proposal's deadline for signatures. It is the latest
   * timestamp on any statement that the signer or the proposer has made since the proposal. Under
   * rules version 1, it is the timestamp of the given statement.
   */
  private long latestSignedTimeUs(OrderedStatement ordered, Proposal proposal) {
    return ordered.rules().has(Correction.LAPSE_BY_EITHER_CLOCK)
        ? signedTimes.maxSignedUsSince(proposal.index(), ordered, proposal.party())
        : ordered.signedAtUs();
  }

  private Ruling decideNewcomerJoin(OrderedStatement ordered, Newcomer newcomer) {
    return Ruling.refusalOrElse(
        newcomer.validate(
            this,
            proposal(newcomer.terms())
                .map(proposal -> latestSignedTimeUs(ordered, proposal))
                .orElse(ordered.signedAtUs())),
        () -> addSignature(ordered, proposal(newcomer.terms()).orElseThrow(), newcomer.party()));
  }

  private Ruling addSignature(OrderedStatement ordered, Proposal proposal, String party) {
    List<Effect> effects = new ArrayList<>();
    effects.add(new Signed(proposal.hash(), party));
    if (proposal.signedBy().size() + 1 == proposal.requiredSigners(parties()).size()) {
      effects.addAll(
          proposal.terms().effectiveUs().isPresent()
              ? effectsOfFinalSignature(ordered, proposal)
              : effectsOfComingIntoForce(ordered, proposal));
    }
    return new Ruling.Granted(effects);
  }

  /**
   * Returns the effects of the last signature on terms that have an effective time. Any other fully
   * signed proposal that was waiting for its effective time is replaced.
   */
  private List<Effect> effectsOfFinalSignature(OrderedStatement ordered, Proposal proposal) {
    List<Effect> effects = new ArrayList<>();
    for (Proposal other : proposals.values()) {
      if (other.isAgreed()) {
        effects.add(new Ended(other.hash(), ProposalEnd.of(Ending.REPLACED, ordered)));
      }
    }
    effects.add(new Agreed(proposal.hash(), ordered.party(), ordered.index()));
    return effects;
  }

  private List<Effect> effectsOfComingIntoForce(OrderedStatement ordered, Proposal proposal) {
    List<Effect> effects = new ArrayList<>();
    for (Proposal other : proposals.values()) {
      if (!other.hash().equals(proposal.hash())) {
        effects.add(new Ended(other.hash(), ProposalEnd.of(Ending.OVERTAKEN, ordered)));
      }
    }
    effects.add(
        new InForce(
            proposal.hash(),
            proposal.terms(),
            ordered.index(),
            ordered.party(),
            ordered.signedAtUs()));
    return effects;
  }

  private Ruling decideVeto(OrderedStatement ordered, TermsBody.Refuse body) {
    Proposal proposal = proposals.get(body.terms());
    if (proposal == null) {
      return Refusals.TERMS_UNKNOWN.refuse();
    }
    return proposal.isAgreed()
        ? Refusals.TERMS_AGREED.refuse()
        : Ruling.grant(
            new Ended(
                proposal.hash(),
                ProposalEnd.of(Ending.REFUSED, ordered, body.scope(), body.reason())));
  }

  private Ruling decideTermsBegin(OrderedStatement ordered, Hash hash) {
    Proposal proposal = proposals.get(hash);
    if (proposal == null || !proposal.isAgreed()) {
      return Refusals.TERMS_NOT_AGREED.refuse();
    }
    long effectiveUs = proposal.terms().effectiveUs().orElseThrow();
    if (ordered.signedAtUs() < effectiveUs) {
      return Refusals.TERMS_TOO_EARLY.refuse(UtcText.toInstant(effectiveUs));
    }
    if (!ordered.rules().has(Correction.TERMS_BY_MOST_CLOCKS)) {
      return new Ruling.Granted(effectsOfComingIntoForce(ordered, proposal));
    }
    if (proposal.begunBy().contains(ordered.party())) {
      return Ruling.grant();
    }
    return proposal.begunBy().size() + 1 >= Math.max(2, parties().size() / 2 + 1)
        ? new Ruling.Granted(effectsOfComingIntoForce(ordered, proposal))
        : Ruling.grant(new BeginSaid(hash, ordered.party()));
  }

  private Ruling decideWithdrawal(OrderedStatement ordered, TermsBody.Withdraw body) {
    Proposal proposal = proposals.get(body.terms());
    if (proposal == null) {
      return Refusals.TERMS_UNKNOWN.refuse();
    }
    return proposal.party().equals(ordered.party())
        ? Ruling.grant(
            new Ended(
                proposal.hash(), ProposalEnd.of(Ending.WITHDRAWN, ordered, "", body.reason())))
        : Refusals.OTHERS_TERMS.refuse(proposal.party());
  }

  private boolean requiresRootKey(Terms terms) {
    return termsInForce == null || !terms.hasSameKeysAs(termsInForce.terms());
  }

  /**
   * Returns the effect that stores a party's announcement of the rules version that it supports
   * (RULES-KNOWN), if rules version 1 has refused that statement as an unknown kind. Returns empty
   * in all other cases.
   */
  public Optional<RulesKnown> versionAnnouncementOfRefusedStatement(OrderedStatement ordered) {
    return rulesVersions.versionAnnouncementOfRefusedStatement(ordered);
  }

  /** Initialises the parties, the mode and the rules version from the line's first entry. */
  public void applyEffect(ChainEffect.Founded effect) {
    genesis = effect.genesis();
    currentAndFormerParties.addAll(genesis.parties());
    rulesVersions.setVersionInForce(effect.genesis().rules());
    mode = effect.mode();
  }

  /** Updates the terms and proposals according to the given effect. */
  public void applyEffect(TermsEffect effect) {
    switch (effect) {
      case Proposed(Hash hash, Terms terms, String party, long index, Optional<Long> lapsesUs) ->
          proposals.put(
              hash,
              new Proposal(
                  hash,
                  terms,
                  party,
                  index,
                  List.of(party),
                  lapsesUs.orElse(null),
                  null,
                  List.of()));
      case RulesKnown known -> rulesVersions.applyEffect(known);
      case Signed(Hash hash, String party) ->
          proposals.computeIfPresent(hash, (_, before) -> before.withSignature(party));
      case BeginSaid(Hash hash, String party) ->
          proposals.computeIfPresent(
              hash, (_, before) -> before.withEffectiveTimeConfirmedBy(party));
      case Agreed(Hash hash, String _, long index) ->
          proposals.computeIfPresent(hash, (_, before) -> before.withAgreedIndex(index));
      case Ended(Hash hash, ProposalEnd end) -> {
        Proposal removed = proposals.remove(hash);
        if (removed != null) {
          endedProposals.add(new EndedProposal(removed, end));
        }
      }
      case InForce(Hash hash, Terms terms, long index, String by, long sinceUs) -> {
        if (termsInForce != null) {
          formerTermsByHash.put(termsInForce.hash(), termsInForce.terms());
          if (formerTermsByHash.size() > FORMER_TERMS_MAX) {
            formerTermsByHash.remove(formerTermsByHash.keySet().iterator().next());
          }
        }
        trackRoles(terms, index);
        termsInForce = new TermsInForce(hash, terms, index, by, sinceUs);
        currentAndFormerParties.addAll(terms.partyNames());
        rulesVersions.setVersionInForce(terms.rulesVersion().orElse(rules()));
        proposals.remove(hash);
      }
    }
  }

  /** Updates the latest role of each organisation for terms that come into force. */
  private void trackRoles(Terms next, long index) {
    if (termsInForce != null) {
      Membership.readersOf(termsInForce.terms())
          .forEach(name -> removalIndexByName.put(name, index));
    }
    next.witnesses().forEach(each -> witnessNames.add(each.name()));
    Membership.readersOf(next).forEach(witnessNames::remove);
    Membership.readersOf(next).forEach(removalIndexByName::remove);
    witnessNames.forEach(removalIndexByName::remove);
  }

  @Override
  public Map<String, Long> removalIndexes() {
    return Map.copyOf(removalIndexByName);
  }

  @Override
  public boolean isOrWasWitness(String name) {
    return witnessNames.contains(name);
  }

  @Override
  public Optional<Genesis> genesis() {
    return Optional.ofNullable(genesis);
  }

  @Override
  public RulesVersion rules() {
    return rulesVersions.versionInForce();
  }

  @Override
  public Map<String, Integer> supportedRulesVersions() {
    return rulesVersions.supportedVersions();
  }

  @Override
  public Optional<Mode> mode() {
    return Optional.ofNullable(mode);
  }

  @Override
  public Optional<TermsInForce> termsInForce() {
    return Optional.ofNullable(termsInForce);
  }

  @Override
  public Optional<Terms> formerTerms(Hash hash) {
    return Optional.ofNullable(formerTermsByHash.get(hash));
  }

  @Override
  public List<Proposal> proposals() {
    return List.copyOf(proposals.values());
  }

  @Override
  public Optional<Proposal> proposal(Hash hash) {
    return Optional.ofNullable(proposals.get(hash));
  }

  @Override
  public List<EndedProposal> endedProposals() {
    return endedProposals.listInEndingOrder();
  }

  @Override
  public Optional<PublicKey> key(String party, String node) {
    if (termsInForce != null) {
      return termsInForce.terms().party(party).flatMap(each -> each.key(node));
    }
    return genesis != null && node.equals(PartyTerms.ROOT_NODE)
        ? genesis.rootKey(party)
        : Optional.empty();
  }

  @Override
  public boolean hasLeft(String party) {
    return currentAndFormerParties.contains(party) && !parties().contains(party);
  }

  @Override
  public List<String> currentAndFormerParties() {
    return List.copyOf(currentAndFormerParties);
  }

  @Override
  public List<Terms> formerTerms() {
    return List.copyOf(formerTermsByHash.values());
  }

  @Override
  public List<String> parties() {
    if (termsInForce != null) {
      return termsInForce.terms().partyNames();
    }
    return genesis == null ? List.of() : genesis.parties();
  }
}
