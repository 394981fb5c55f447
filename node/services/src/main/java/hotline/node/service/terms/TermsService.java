package hotline.node.service.terms;

import hotline.airspace.Position;
import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.query.LineQueries;
import hotline.api.request.TermsRequest;
import hotline.api.view.FlightViews;
import hotline.api.view.LineSort;
import hotline.api.view.TermsState;
import hotline.api.view.TermsViews;
import hotline.line.agreement.EndedProposal;
import hotline.line.agreement.Proposal;
import hotline.line.agreement.ProposalEnd;
import hotline.line.agreement.TermsInForce;
import hotline.line.base.RulesVersion;
import hotline.line.body.Kind;
import hotline.line.body.TermsBody;
import hotline.line.rule.Refusals;
import hotline.line.terms.ClauseText;
import hotline.line.terms.Membership;
import hotline.line.terms.PositionSharing;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsText;
import hotline.line.terms.ZoneLevels;
import hotline.line.terms.ZoneMinima;
import hotline.node.base.Micros;
import hotline.node.message.PlaceText;
import hotline.node.record.LocalRecord;
import hotline.node.record.follower.Follower;
import hotline.node.service.common.InputParser;
import hotline.node.service.common.SigningContext;
import hotline.node.service.common.StatementService;
import hotline.record.cbor.CborBytes;
import hotline.record.cbor.Decoded;
import hotline.record.merkle.Hash;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the views of terms, and executes the requests to propose, sign, refuse or withdraw them.
 */
public final class TermsService implements LineQueries.TermsQueries {
  private final SigningContext context;
  private final LocalRecord record;
  private final Optional<Follower> follower;

  public TermsService(SigningContext context, LocalRecord record, Optional<Follower> follower) {
    this.context = context;
    this.record = record;
    this.follower = follower;
  }

  @Override
  public List<TermsViews.Terms> currentTerms() {
    long nowUs = Micros.fromInstant(context.view().instant());
    return context.read(state -> {
      List<TermsViews.Terms> all = new ArrayList<>();
      Optional<TermsInForce> inForce = state.agreement().termsInForce();
      inForce.ifPresent(now ->
          all.add(
              toView(
                  now.hash(),
                  now.terms(),
                  TermsState.IN_FORCE,
                  now.terms().partyNames(),
                  null,
                  null)));
      List<String> parties = state.agreement().parties();
      for (Proposal each : state.agreement().proposals()) {
        all.add(toView(each, parties, proposalState(each, nowUs), null));
      }
      return all;
    });
  }

  private static TermsState proposalState(Proposal proposal, long nowUs) {
    if (proposal.isAgreed()) {
      return TermsState.AGREED;
    }
    return proposal.isLapsedAt(nowUs) ? TermsState.LAPSED : TermsState.PROPOSED;
  }

  @Override
  public List<TermsViews.Terms> endedTerms() {
    List<String> parties = context.parties();
    return context.read(state -> state.agreement().endedProposals()).reversed().stream()
        .map(each -> {
          ProposalEnd end = each.end();
          // A node withdraws its party's proposals when they expire, so show such a withdrawal as a
          // lapse.
          boolean lapsed =
              end.ending() == ProposalEnd.Ending.WITHDRAWN
                  && each.proposal().isLapsedAt(end.timeUs());
          return toView(
              each.proposal(),
              parties,
              TermsState.valueOf((lapsed ? ProposalEnd.Ending.LAPSED : end.ending()).name()),
              new TermsViews.Terms.End(
                  end.by(), end.scope(), end.reason(), Micros.toInstant(end.timeUs())));
        })
        .toList();
  }

  @Override
  public Optional<TermsViews.TermsDiff> termsDiff(String termsHashHex) {
    Optional<Terms> wanted = findTerms(termsHashHex);
    Optional<TermsInForce> inForce = context.read(state -> state.agreement().termsInForce());
    return wanted.map(terms ->
        new TermsViews.TermsDiff(
            terms.hash().hex(),
            inForce.map(now -> now.hash().hex()).orElse(null),
            clauseChanges(inForce.map(TermsInForce::terms), terms)));
  }

  /**
   * Returns the clauses that differ between two versions of the terms. If {@code previousTerms} is
   * empty, every clause is reported as new.
   */
  static List<TermsViews.ClauseChange> clauseChanges(Optional<Terms> previousTerms, Terms terms) {
    return previousTerms.isPresent()
        ? Membership.diff(previousTerms.get(), terms).stream()
            .map(each ->
                new TermsViews.ClauseChange(
                    each.number(), each.what(), each.before(), each.after()))
            .toList()
        : TermsText.paragraphs(terms).stream()
            .map(each -> new TermsViews.ClauseChange(each.number(), each.what(), null, each.text()))
            .toList();
  }

  @Override
  public Optional<byte[]> termsBytes(String termsHashHex) {
    return findTerms(termsHashHex).map(Terms::encode);
  }

  private Optional<Terms> findTerms(String termsHashHex) {
    return parseHash(termsHashHex)
        .flatMap(each ->
            context.read(state ->
                state
                    .agreement()
                    .proposal(each)
                    .or(() ->
                        state.agreement().endedProposals().reversed().stream()
                            .map(EndedProposal::proposal)
                            .filter(ended -> ended.hash().equals(each))
                            .findFirst())
                    .map(Proposal::terms)
                    .or(() ->
                        state
                            .agreement()
                            .termsInForce()
                            .filter(now -> now.hash().equals(each))
                            .map(TermsInForce::terms))
                    .or(() -> state.agreement().formerTerms(each))));
  }

  private static TermsViews.Terms toView(
      Proposal proposal,
      List<String> parties,
      TermsState state,
      TermsViews.Terms.@Nullable End end) {
    return toView(
        proposal.hash(), proposal.terms(), state, proposal.requiredSigners(parties), proposal, end);
  }

  private static TermsViews.Terms toView(
      Hash hash,
      Terms terms,
      TermsState state,
      List<String> signers,
      @Nullable Proposal proposal,
      TermsViews.Terms.@Nullable End end) {
    Long lapsesAtUs = proposal == null ? null : proposal.lapsesUs();
    return new TermsViews.Terms(
        hash.hex(),
        terms.number(),
        state,
        List.copyOf(proposal == null ? signers : proposal.signedBy()),
        TermsText.paragraphs(terms).stream().map(ClauseText::toSentence).toList(),
        terms.regions().stream()
            .map(zone ->
                new TermsViews.Terms.Zone(
                    zone.zone(),
                    zone.title(),
                    toLatLngNanodegrees(zone.outline()),
                    toView(zone.minima())))
            .toList(),
        terms.referencePoints().stream()
            .map(point ->
                new FlightViews.Place(
                    point.position().latNanodegrees(),
                    point.position().lngNanodegrees(),
                    point.title(),
                    point.name(),
                    null,
                    null))
            .toList(),
        terms.categories(),
        terms.kindsAllowedWhileSuspended().stream().map(Kind::displayName).toList(),
        terms.separation().horizontalMm(),
        terms.separation().verticalFt(),
        proposal == null ? null : proposal.party(),
        terms.effectiveUs().map(Micros::toInstant).orElse(null),
        lapsesAtUs == null ? null : Micros.toInstant(lapsesAtUs),
        end,
        terms.seats().stream()
            .map(each -> new TermsViews.Terms.Seats(each.party(), each.seats()))
            .toList(),
        terms.agreedLines().stream()
            .map(line ->
                new TermsViews.Terms.Line(
                    line.name(),
                    line.title(),
                    LineSort.valueOf(line.sort().name()),
                    toLatLngNanodegrees(line.points()),
                    line.widthMm(),
                    line.band().map(PlaceText::describeBand).orElse(null),
                    line.left().orElse(null),
                    line.right().orElse(null)))
            .toList(),
        signers,
        AllocationViews.of(terms));
  }

  private static TermsViews.Terms.@Nullable ZoneMinima toView(@Nullable ZoneMinima minima) {
    if (minima == null) {
      return null;
    }
    Optional<ZoneLevels> levels = Optional.ofNullable(minima.levels());
    return new TermsViews.Terms.ZoneMinima(
        minima.horizontalMm(),
        minima.verticalFt(),
        levels.flatMap(ZoneLevels::floorFt).orElse(null),
        levels.flatMap(ZoneLevels::ceilingFt).orElse(null));
  }

  public static List<Long> toLatLngNanodegrees(List<Position> vertices) {
    return vertices.stream()
        .flatMap(each -> Stream.of(each.latNanodegrees(), each.lngNanodegrees()))
        .toList();
  }

  public Reply submit(TermsRequest request) {
    return switch (request) {
      case TermsRequest.Propose(byte[] encodedTerms, String lapseTimeText) ->
          proposeTerms(encodedTerms, lapseTimeText);
      case TermsRequest.Sheet sheet ->
          new TermsSheetService(context)
              .proposeTermsFromSheet(sheet, terms -> proposeTerms(terms.encode(), sheet.lapses()));
      case TermsRequest.ProposeRules _ ->
          new RulesService(context).proposeNewestRules(terms -> proposeTerms(terms.encode(), null));
      case TermsRequest.Decide decision -> decideOnProposal(decision);
    };
  }

  private Reply proposeTerms(byte[] encodedTerms, @Nullable String lapseTimeText) {
    Optional<Long> lapsesAtUs;
    try {
      lapsesAtUs = InputParser.nonBlankText(lapseTimeText).map(context.inputReader()::futureUs);
    } catch (BadInput e) {
      return Reply.refused(RefusalCodes.NOT_UNDERSTOOD, e.sentence());
    }
    return switch (Terms.decode(encodedTerms)) {
      case Decoded.Fault<Terms>(String sentence) ->
          StatementService.refused(Refusals.TERMS_INVALID, sentence);
      case Decoded.Value<Terms>(Terms terms) -> proposeTerms(terms, lapsesAtUs);
    };
  }

  /** Refuses terms that a party with only the urgent profile could not take part in. */
  private Optional<Reply> refusalByProfile(Terms terms) {
    return context
        .config()
        .urgentProfile()
        .filter(profile ->
            !Set.copyOf(terms.partyNames()).equals(Set.of(context.party(), profile.party()))
                || terms.effectiveUs().isPresent()
                || !terms.get(PositionSharing.CLAUSE).isEmpty())
        .map(profile ->
            Reply.refused(
                RefusalCodes.URGENT_PROFILE,
                Sentence.of("profile.refused-terms", profile.displayName())));
  }

  private Reply proposeTerms(Terms terms, Optional<Long> lapsesAtUs) {
    Optional<Reply> refusal = refusalByProfile(terms);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    RulesVersion rules =
        terms
            .rulesVersion()
            .filter(selected -> selected.isAtLeast(RulesVersion.FOUR))
            .orElseGet(() -> context.read(state -> state.agreement().rules()));
    if (!terms.areLevelsAllowedBy(rules)) {
      return StatementService.refused(
          Refusals.TERMS_INVALID, Sentence.of("refused.levels-need-rules", RulesVersion.FOUR));
    }
    if (!terms.get(PositionSharing.CLAUSE).isEmpty()
        && !rules.isAtLeast(PositionSharing.FIRST_RULES)) {
      Optional<Sentence> obstacle = RulesService.findObstacleToSharing(context);
      if (obstacle.isPresent()) {
        return Reply.refused(Refusals.TERMS_INVALID.code(), obstacle.get());
      }
    }
    TermsBody body = new TermsBody.Propose(new CborBytes(terms.encode()), lapsesAtUs);
    return needsRootKey(terms) ? submitAsRoot(body) : context.statements().submit(body);
  }

  /** Signs, refuses or withdraws proposed terms, or puts them in force. */
  private Reply decideOnProposal(TermsRequest.Decide request) {
    Optional<Hash> hash = parseHash(request.hash());
    String reason = Objects.requireNonNullElse(request.reason(), "");
    String scope = Objects.requireNonNullElse(request.scope(), "");
    if (hash.isEmpty()) {
      return StatementService.refused(Refusals.TERMS_UNKNOWN);
    }
    if (reason.length() > TermsBody.REASON_LENGTH_MAX
        || scope.length() > TermsBody.SCOPE_LENGTH_MAX) {
      return Reply.refused(RefusalCodes.TOO_LONG, Sentence.of("reply.reason-too-long"));
    }
    return switch (request.verb()) {
      case SIGN -> signProposal(hash.get());
      case REFUSE ->
          submitWithKeyRequiredByProposal(
              hash.get(), new TermsBody.Refuse(hash.get(), reason, scope));
      case WITHDRAW ->
          submitWithKeyRequiredByProposal(hash.get(), new TermsBody.Withdraw(hash.get(), reason));
      case BEGIN -> putTermsInForce(hash.get());
    };
  }

  /** Puts agreed terms in force. For the first terms, this requires the root key. */
  Reply putTermsInForce(Hash hash) {
    TermsBody body = new TermsBody.Begin(hash);
    return context.terms().isEmpty() ? submitAsRoot(body) : context.statements().submit(body);
  }

  private Reply signProposal(Hash hash) {
    Optional<Reply> refusal = findTerms(hash.hex()).flatMap(this::refusalByProfile);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    return !context.isParty()
        ? JoinService.signAsJoiningParty(context, follower, hash)
        : submitWithKeyRequiredByProposal(hash, new TermsBody.Sign(hash));
  }

  /**
   * Submits a statement about a proposal, signed with the kind of key that the proposal requires.
   */
  private Reply submitWithKeyRequiredByProposal(Hash hash, TermsBody body) {
    Optional<Proposal> proposal =
        context.read(state ->
            state.agreement().proposals().stream()
                .filter(each -> each.hash().equals(hash))
                .findFirst());
    if (proposal.isEmpty()) {
      return StatementService.refused(Refusals.TERMS_UNKNOWN);
    }
    return needsRootKey(proposal.get().terms())
        ? submitAsRoot(body)
        : context.statements().submit(body);
  }

  private Reply submitAsRoot(TermsBody body) {
    return record.size() == 0
        ? Reply.refused(Refusals.NOT_FOUNDED.code(), Sentence.of("reply.not-founded"))
        : context.statements().submitAsRoot(body);
  }

  /**
   * Returns whether the given terms must be signed with the root key. This is the case for the
   * first terms, and for terms that change any keys.
   */
  private boolean needsRootKey(Terms terms) {
    return context.terms().map(now -> !now.hasSameKeysAs(terms)).orElse(true);
  }

  private static Optional<Hash> parseHash(String termsHashHex) {
    try {
      return termsHashHex.length() == 2 * Hash.LENGTH
          ? Optional.of(Hash.of(HexFormat.of().parseHex(termsHashHex)))
          : Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
