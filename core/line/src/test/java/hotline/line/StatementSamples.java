package hotline.line;

import hotline.line.agreement.AgreementTest;
import hotline.line.agreement.PartiesTest;
import hotline.line.agreement.Proposal;
import hotline.line.base.NoticeRef;
import hotline.line.base.RulesVersion;
import hotline.line.body.Body;
import hotline.line.body.ChainBody;
import hotline.line.body.ChannelState;
import hotline.line.body.KeyBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.body.StatusBody;
import hotline.line.body.TermsBody;
import hotline.line.body.WatchBody;
import hotline.line.body.Word;
import hotline.line.fixture.AirspaceSamples;
import hotline.line.fixture.DisputeSamples;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.line.rule.OrderedStatement;
import hotline.line.rule.Refusal;
import hotline.line.rule.Ruling;
import hotline.line.terms.Clauses;
import hotline.line.terms.Terms;
import hotline.record.cbor.CborBytes;
import hotline.record.merkle.Hash;
import hotline.record.statement.Lane;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Supplies a sample statement of every kind, and prepares a test line on which North can submit all
 * of them, unless a suspension prevents it.
 */
public final class StatementSamples {
  /** The kinds of statement that exist under rules version 1. Terms can list only these kinds. */
  public static final List<Kind> RULES_1_KINDS =
      Arrays.stream(Kind.values())
          .filter(each -> each.firstRulesVersion() == RulesVersion.ONE)
          .toList();

  private StatementSamples() {}

  /** A named sample statement body and the lane in which it is sent. */
  public record SampleStatement(String name, Body body, Lane lane) {}

  /**
   * Returns the outcome code that the rules would give to North's statement, without recording it.
   */
  public static String predictOutcomeCode(TestLine line, SampleStatement sample) {
    TestSigner north =
        sample.body() instanceof KeyBody ? line.rootSigner("north") : line.nodeSigner("north");
    TestSigner.Draft draft = line.draft(north, sample.body()).inLane(sample.lane());
    if (sample.lane() == Lane.ROUTINE) {
      draft.withBasis(line.currentBasis()).withTermsHash(line.terms().hash());
    }
    OrderedStatement ordered =
        new OrderedStatement(
            line.state.appliedEntryCount(), draft.sign(), line.state.agreement().rules());
    return switch (line.state.rules().decide(ordered, true, true)) {
      case Ruling.Granted _ -> Outcome.OK;
      case Ruling.Refused(Refusal refusal, Sentence _, var _) -> refusal.code();
    };
  }

  /**
   * Creates a line on which both parties have a transit notice in the east zone. The line also has
   * the messages, incidents, cases and proposals that the sample statements refer to.
   *
   * @param allowedWhileSuspended the kinds that the terms allow during a suspension
   */
  public static TestLine createLineWithSamplePrerequisites(List<Kind> allowedWhileSuspended) {
    TestLine line = TestLine.createUnfounded(false, "north", "south");
    line.recordGenesis();
    line.agreeOnTerms(
        line.firstTerms()
            .toDraft()
            .set(Clauses.KINDS_ALLOWED_WHILE_SUSPENDED, allowedWhileSuspended)
            .build());
    line.nodeSigners
        .values()
        .forEach(signer -> line.submitAccepted(signer, TestLine.beginChainBody()));
    line.submitAccepted(
        "north", AirspaceSamples.noticeDeclaration(1, 1, AirspaceSamples.extent(46, 8, 10, 0)));
    line.submitAccepted(
        "south", AirspaceSamples.noticeDeclaration(2, 1, AirspaceSamples.extent(46, 8, 10, 0)));
    line.submitAccepted("south", MessageBody.Message.withoutContent(Kind.QUERY));
    line.submitAccepted("south", MessageBody.Message.withoutContent(Kind.STOP));
    line.submitAccepted("north", new WatchBody.Take("duty", "Anna"));
    DisputeSamples.recordStatementsThatSamplesReferTo(line);
    Terms later =
        line.terms().draftSuccessor().set(Clauses.EFFECTIVE_US, Optional.of(line.nowUs)).build();
    line.submitAccepted("south", proposalBody(later));
    line.submitAccepted("north", new TermsBody.Sign(later.hash()));
    line.submitAccepted(
        "south", proposalBody(AgreementTest.termsWithReplyDeadline(line.terms(), 31)));
    line.submitAccepted(
        line.rootSigner("north"),
        proposalBody(PartiesTest.termsWithParties(line, "east", "north", "south")));
    return line;
  }

  /**
   * Records the offers that the sample statements refer to. Call this method after all other
   * preparation, because a new status ends the open offers.
   */
  public static void addOffers(TestLine line) {
    line.submitAccepted(
        "north",
        new StatusBody.Offer(Optional.empty(), "soon over", line.nowUs + 2 * TestLine.SECOND_US));
    line.submitAccepted(
        "south",
        new StatusBody.Offer(Optional.empty(), "open", line.nowUs + 3600 * TestLine.SECOND_US));
    line.nowUs += 2 * TestLine.SECOND_US;
  }

  private static TermsBody.Propose proposalBody(Terms terms) {
    return new TermsBody.Propose(new CborBytes(terms.encode()));
  }

  /** Returns at least one sample of every kind of statement. */
  public static List<SampleStatement> sampleStatements(TestLine line) {
    StatementId query = line.state.messages().retainedMessages().getFirst().id();
    StatementId stop = line.state.messages().retainedMessages().getLast().id();
    List<NoticeRef> bothNotices =
        List.of(
            new NoticeRef(AirspaceSamples.entityId(1), 1),
            new NoticeRef(AirspaceSamples.entityId(2), 1));
    StatementId ownOffer = line.state.statuses().offers().reversed().get(1).id();
    StatementId offer = line.state.statuses().offers().getLast().id();
    List<Proposal> proposals = line.state.agreement().proposals();
    Hash agreedTermsHash = proposals.get(0).hash();
    Hash proposedTermsHash = proposals.get(1).hash();
    Hash ownProposalHash = proposals.get(2).hash();
    List<SampleStatement> samples = new ArrayList<>();
    addSample(samples, TestLine.beginChainBody());
    addSample(samples, new ChainBody.Withdraw(StatementId.of(new byte[32])));
    addSample(samples, new StatusBody.State(ChannelState.SUSPENDED, 0, Optional.empty(), "words"));
    addSample(samples, new StatusBody.State(ChannelState.IN_FORCE, 0, Optional.empty(), "words"));
    addSample(samples, new StatusBody.Offer(Optional.empty(), "words", TestLine.START_US * 2));
    addSample(samples, new StatusBody.Refuse(offer, "no"));
    addSample(samples, new StatusBody.Accept(offer));
    addSample(samples, new StatusBody.Withdraw(ownOffer));
    addSample(samples, proposalBody(AgreementTest.termsWithReplyDeadline(line.terms(), 33)));
    addSample(samples, new TermsBody.Sign(proposedTermsHash));
    addSample(samples, new TermsBody.Begin(agreedTermsHash));
    addSample(samples, new TermsBody.Withdraw(ownProposalHash, "changed our mind"));
    addSample(samples, new TermsBody.Refuse(proposedTermsHash, "no"));
    addSample(samples, new KeyBody.Enrol("one", TestLine.publicKey("north/next")));
    addSample(samples, new KeyBody.Revoke(TestLine.publicKey("north/one"), "stolen"));
    addSample(samples, new KeyBody.EnrolOfficer("Anna", TestLine.publicKey("north/anna")));
    addSample(
        samples, AirspaceSamples.noticeDeclaration(1, 2, AirspaceSamples.extent(46, 8, 12, 0)));
    for (NoticeState state :
        List.of(NoticeState.ACTIVATED, NoticeState.NONCONFORMING, NoticeState.CONTINGENT)) {
      samples.add(
          new SampleStatement(
              "NOTICE-STATE " + state,
              new NoticeBody.ChangeState(AirspaceSamples.entityId(1), 1, state),
              Lane.ROUTINE));
    }
    addSample(samples, new NoticeBody.End(AirspaceSamples.entityId(1), 1));
    addSample(
        samples,
        new NoticeBody.Dispute(AirspaceSamples.entityId(2), 1, NoticeBody.Ground.TIME, ""));
    for (Kind kind : Kind.values()) {
      if (kind == Kind.CONFLICT) {
        addSample(samples, messageAboutNotices(kind, bothNotices));
      } else if (kind.isMessage()) {
        addSample(samples, MessageBody.Message.withoutContent(kind));
      }
    }
    for (Kind kind : List.of(Kind.QUERY, Kind.TEXT)) {
      samples.add(
          new SampleStatement(
              kind.displayName() + " about notices",
              messageAboutNotices(kind, bothNotices),
              Lane.ROUTINE));
    }
    for (Lane lane : Lane.values()) {
      StatementId message = lane == Lane.URGENT ? stop : query;
      samples.add(new SampleStatement("DELIVERED", new MessageBody.Delivered(message), lane));
      samples.add(
          new SampleStatement("DISPLAYED", new MessageBody.Displayed(message, "duty"), lane));
      samples.add(
          new SampleStatement("ACCEPTED", new MessageBody.Accepted(message, "duty", "Anna"), lane));
      samples.add(
          new SampleStatement(
              "ANSWER",
              new MessageBody.Answer(message, Word.ROGER, Optional.empty(), Optional.empty()),
              lane));
    }
    addSample(samples, new WatchBody.Take("duty", "Boris"));
    addSample(samples, new WatchBody.Handover("duty", "Boris", List.of()));
    DisputeSamples.bodyOfEachKind(line).forEach(body -> addSample(samples, body));
    addSample(samples, new TermsBody.KnowRules(2));
    addSample(
        samples,
        PartiesTest.joinBody(PartiesTest.newcomerRootSigner(line, "east"), ownProposalHash));
    return samples;
  }

  private static MessageBody.Message messageAboutNotices(Kind kind, List<NoticeRef> notices) {
    return new MessageBody.Message(
        kind,
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        notices);
  }

  private static void addSample(List<SampleStatement> samples, Body body) {
    samples.add(
        new SampleStatement(
            body.kind().displayName(),
            body,
            body.kind().allowedLanes() == Kind.Lanes.URGENT ? Lane.URGENT : Lane.ROUTINE));
  }
}
