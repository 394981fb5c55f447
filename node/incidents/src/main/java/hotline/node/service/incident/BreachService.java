package hotline.node.service.incident;

import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.typed.InputReader;
import hotline.api.Reply;
import hotline.api.query.LineQueries;
import hotline.api.request.BreachRequest;
import hotline.api.view.casefile.BreachClaimViews;
import hotline.api.view.casefile.BreachState;
import hotline.api.view.casefile.BreachStep;
import hotline.api.view.casefile.BreachWord;
import hotline.line.base.NoticeRef;
import hotline.line.body.BreachBody;
import hotline.line.body.BreachBody.Against;
import hotline.line.casefile.breach.Breach;
import hotline.line.rule.CaseRefusals;
import hotline.line.rule.Refusals;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.base.RuleRefusals;
import hotline.node.message.PlaceText;
import hotline.node.service.common.AttributionViews;
import hotline.node.service.common.InputParser;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.SigningContext;
import hotline.record.statement.StatementId;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Lists the claims that a party has breached the terms, and submits new claims, answers to them and
 * follow-ups.
 */
public final class BreachService implements LineQueries.BreachQueries {
  /** The maximum number of breaches listed, newest first. Older ones remain in the record. */
  private static final int LISTED_BREACHES_MAX = 10_000;

  private final SigningContext context;
  private final AttributionViews attributionViews;
  private final Function<String, Optional<NoticeRef>> noticeLookup;

  /** Creates the service. {@code noticeLookup} looks up a notice by ID or reference. */
  public BreachService(SigningContext context, Function<String, Optional<NoticeRef>> noticeLookup) {
    this.context = context;
    this.attributionViews = new AttributionViews(context);
    this.noticeLookup = noticeLookup;
  }

  @Override
  public List<BreachClaimViews.Breach> breaches() {
    Optional<Terms> terms = context.terms();
    return context.read(state -> state.breaches().latestClaims(LISTED_BREACHES_MAX)).stream()
        .map(each -> toBreachView(each, terms))
        .toList();
  }

  private BreachClaimViews.Breach toBreachView(Breach breach, Optional<Terms> terms) {
    BreachBody.Claim claim = breach.claim();
    Position position = claim.position().orElse(null);
    HeightBand band = claim.band().orElse(null);
    return new BreachClaimViews.Breach(
        attributionViews.toView(breach.said()),
        claim.party(),
        describeClaimSubject(claim.against()),
        claim.against() instanceof Against.Declared(NoticeRef notice)
            ? NoticeText.shortReference(notice.entity())
            : null,
        Micros.toInstant(claim.time().fromUs()),
        Micros.toInstant(claim.time().toUs()),
        position == null ? null : PlaceText.describePosition(position, terms),
        band == null ? null : PlaceText.describeBand(band),
        claim.zone().orElse(null),
        claim.words(),
        claimState(breach),
        breach.answers().stream().map(this::toAnswerView).toList(),
        breach.followUps().stream().map(this::toFollowUpView).toList(),
        isPromisedAnswerOverdue(breach),
        attributionViews.isOwnParty(claim.party())
            && !breach.isWithdrawn()
            && breach.answers().size() < Breach.REPLIES_PER_PARTY_MAX);
  }

  private boolean isPromisedAnswerOverdue(Breach breach) {
    return !breach.isWithdrawn()
        && !breach.answers().isEmpty()
        && breach
            .answers()
            .getLast()
            .answer()
            .byUs()
            .filter(us -> us < Micros.fromInstant(context.view().instant()))
            .isPresent();
  }

  /**
   * Describes the subject of a breach claim: a clause of the terms, a notice or an aircraft track.
   */
  static Sentence describeClaimSubject(Against subject) {
    return switch (subject) {
      case Against.Clause(int key) ->
          Sentence.of("exhibit-text.clause", key, Terms.clause(key).title());
      case Against.Declared(NoticeRef notice) ->
          Sentence.of(
              "exhibit-text.notice", NoticeText.shortReference(notice.entity()), notice.version());
      case Against.Track(String words) -> Sentence.of("exhibit-text.track", words);
    };
  }

  /**
   * Returns whether a breach claim is open, narrowed or withdrawn, according to the follow-ups of
   * the party that made it.
   */
  static BreachState claimState(Breach breach) {
    if (breach.isWithdrawn()) {
      return BreachState.WITHDRAWN;
    }
    return breach.followUps().stream()
            .anyMatch(each -> each.followUp().step() == BreachBody.Step.NARROWED)
        ? BreachState.NARROWED
        : BreachState.OPEN;
  }

  private BreachClaimViews.BreachAnswer toAnswerView(Breach.Answered answered) {
    return new BreachClaimViews.BreachAnswer(
        attributionViews.toView(answered.said()),
        BreachWord.valueOf(answered.answer().reply().name()),
        answered.answer().byUs().map(Micros::toInstant).orElse(null),
        answered.answer().text().orElse(null));
  }

  private BreachClaimViews.FollowUp toFollowUpView(Breach.FollowedUp followUp) {
    return new BreachClaimViews.FollowUp(
        attributionViews.toView(followUp.said()),
        BreachStep.valueOf(followUp.followUp().step().name()),
        followUp.followUp().words());
  }

  public Reply submit(BreachRequest request) {
    return InputParser.parseAndSubmit(context, input -> buildStatementBody(request, input));
  }

  private BreachBody buildStatementBody(BreachRequest request, InputReader input) {
    return switch (request) {
      case BreachRequest.Claim claim ->
          new BreachBody.Claim(
              claim.party().strip(),
              parseClaimSubject(claim),
              InputParser.parseEventTime(
                  input.spanStartUs(claim.from(), claim.to(), input.nearestUs(claim.from())),
                  claim.to(),
                  input),
              InputParser.nonBlankText(claim.position()).map(input::position),
              InputParser.parseHeightBandNear(
                  claim.floor(), claim.ceiling(), claim.position(), context.bandReader()),
              InputParser.parseZone(claim.zone(), context.terms()),
              claim.words().strip());
      case BreachRequest.Answer answer -> buildAnswerBody(answer, input);
      case BreachRequest.FollowUp(String breach, BreachStep step, String words) ->
          new BreachBody.FollowUp(
              InputParser.parseStatementId(breach, CaseRefusals.BREACH_UNKNOWN),
              BreachBody.Step.valueOf(step.name()),
              words.strip());
    };
  }

  private Against parseClaimSubject(BreachRequest.Claim request) {
    Integer clause = request.clause();
    Optional<String> notice = InputParser.nonBlankText(request.notice());
    Optional<String> track = InputParser.nonBlankText(request.track());
    InputParser.requireExactlyOne(
        Sentence.of("reply.breach-subject"),
        List.of(clause != null, notice.isPresent(), track.isPresent()));
    if (clause != null) {
      return requireValidClause(clause);
    }
    return notice.isEmpty()
        ? new Against.Track(track.orElseThrow())
        : new Against.Declared(
            noticeLookup
                .apply(notice.get())
                .orElseThrow(
                    () -> RuleRefusals.toException(Refusals.NOTICE_UNKNOWN, notice.get())));
  }

  private static Against requireValidClause(int clauseNumber) {
    if (clauseNumber < Against.CLAUSE_KEY_MIN || clauseNumber > Against.CLAUSE_KEY_MAX) {
      throw new BadInput("reply.clause-number", Against.CLAUSE_KEY_MIN, Against.CLAUSE_KEY_MAX);
    }
    return new Against.Clause(clauseNumber);
  }

  private static BreachBody.Answer buildAnswerBody(
      BreachRequest.Answer request, InputReader input) {
    StatementId breach =
        InputParser.parseStatementId(request.breach(), CaseRefusals.BREACH_UNKNOWN);
    BreachBody.Reply word = BreachBody.Reply.valueOf(request.word().name());
    Optional<Long> until = InputParser.nonBlankText(request.until()).map(input::futureUs);
    if (until.isPresent() != (word == BreachBody.Reply.NEEDS_TIME)) {
      throw new BadInput(
          until.isPresent()
              ? Sentence.of("reply.time-not-needed")
              : Sentence.of("reply.time-needed"));
    }
    return new BreachBody.Answer(breach, word, until, InputParser.nonBlankText(request.text()));
  }
}
