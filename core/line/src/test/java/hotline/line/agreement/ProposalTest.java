package hotline.line.agreement;

import static hotline.line.agreement.AgreementTest.proposalBody;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.Outcome;
import hotline.line.base.RulesVersion;
import hotline.line.body.Body;
import hotline.line.body.StatusBody;
import hotline.line.body.TermsBody;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.line.party.Observer;
import hotline.line.terms.Clauses;
import hotline.line.terms.PartyClauses;
import hotline.line.terms.Terms;
import hotline.record.cbor.CborBytes;
import hotline.record.merkle.Hash;
import hotline.record.statement.StatementId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests the life cycle of proposed terms, which can be agreed with a later start time, put into
 * force, vetoed or withdrawn, or can expire. {@link FalseTimestampTest} covers their timing under
 * version 1 of the rules.
 */
class ProposalTest {
  private static final long HOUR_US = 3600 * TestLine.SECOND_US;

  private final TestLine line =
      TestLine.createWithRules(RulesVersion.TWO, "east", "north", "south");

  @Test
  void agreedTermsTakeEffectWhenMajorityConfirmsTheirEffectiveTime() {
    Terms deferredTerms =
        line.terms()
            .draftSuccessor()
            .set(Clauses.EFFECTIVE_US, Optional.of(line.nowUs + HOUR_US))
            .build();
    agreeOnTerms(deferredTerms);
    assertThat(line.terms()).isEqualTo(line.firstTerms());
    assertThat(proposalFor(deferredTerms)).satisfies(each -> assertThat(each.isAgreed()).isTrue());
    assertThat(submitAndGetOutcomeCode("east", new TermsBody.Begin(deferredTerms.hash())))
        .isEqualTo("terms-too-early");
    assertThat(submitAndGetOutcomeCode("east", new TermsBody.Refuse(deferredTerms.hash(), "no")))
        .isEqualTo("terms-agreed");
    assertThat(submitAndGetOutcomeCode("east", new TermsBody.Sign(deferredTerms.hash())))
        .isEqualTo("terms-signed");
    TestSigner east = line.nodeSigner("east");
    long effectiveUs = deferredTerms.effectiveUs().orElseThrow();
    assertThat(
            line.submit(
                    east,
                    line.draft(east, new TermsBody.Begin(deferredTerms.hash()))
                        .withTime(effectiveUs - 1))
                .code())
        .isEqualTo("terms-too-early");
    TestSigner south = line.nodeSigner("south");
    TermsBody.Begin begin = new TermsBody.Begin(deferredTerms.hash());
    assertThat(line.submit(south, line.draft(south, begin).withTime(effectiveUs)).code())
        .isEqualTo("ok");
    assertThat(line.terms())
        .as("only one of three parties has confirmed the start time")
        .isEqualTo(line.firstTerms());
    Outcome begun = line.submit(east, line.draft(east, begin).withTime(effectiveUs));
    assertThat(begun.code()).isEqualTo("ok");
    TermsInForce now = line.state.agreement().termsInForce().orElseThrow();
    assertThat(now)
        .isEqualTo(
            new TermsInForce(
                deferredTerms.hash(), deferredTerms, begun.index(), "east", effectiveUs));
    assertThat(line.state.agreement().proposals()).isEmpty();
    line.nowUs = effectiveUs;
    assertThat(submitAndGetOutcomeCode("north", new TermsBody.Begin(deferredTerms.hash())))
        .isEqualTo("terms-not-agreed");
  }

  @Test
  void termsCannotBeginBeforeAllPartiesSign() {
    Terms deferredTerms =
        line.terms().draftSuccessor().set(Clauses.EFFECTIVE_US, Optional.of(line.nowUs)).build();
    line.submitAccepted("north", proposalBody(deferredTerms));
    assertThat(submitAndGetOutcomeCode("north", new TermsBody.Begin(deferredTerms.hash())))
        .isEqualTo("terms-not-agreed");
    line.submitAccepted("south", new TermsBody.Sign(deferredTerms.hash()));
    assertThat(submitAndGetOutcomeCode("south", new TermsBody.Begin(deferredTerms.hash())))
        .isEqualTo("terms-not-agreed");
    line.submitAccepted("east", new TermsBody.Sign(deferredTerms.hash()));
    assertThat(line.terms())
        .as("the terms need confirmation even if their start time has passed")
        .isEqualTo(line.firstTerms());
    line.submitAccepted("north", new TermsBody.Begin(deferredTerms.hash()));
    line.submitAccepted("south", new TermsBody.Begin(deferredTerms.hash()));
    assertThat(line.terms()).isEqualTo(deferredTerms);
  }

  @Test
  void laterAgreementReplacesTermsNotYetInForce() {
    Terms earlierTerms =
        line.terms()
            .draftSuccessor()
            .set(Clauses.EFFECTIVE_US, Optional.of(line.nowUs + HOUR_US))
            .build();
    Terms laterTerms =
        line.terms()
            .draftSuccessor()
            .set(Clauses.EFFECTIVE_US, Optional.of(line.nowUs + 2 * HOUR_US))
            .build();
    agreeOnTerms(earlierTerms);
    line.submitAccepted("north", proposalBody(termsWithReplyDeadline(50)));
    assertThat(line.state.agreement().proposal(earlierTerms.hash()))
        .as("a new proposal by the same party does not replace agreed terms")
        .isPresent();
    agreeOnTerms(laterTerms);
    assertThat(line.state.agreement().proposal(earlierTerms.hash())).isEmpty();
    assertThat(lastEndedProposal().end().ending()).isEqualTo(ProposalEnd.Ending.REPLACED);
    agreeOnTerms(termsWithReplyDeadline(45));
    assertThat(line.state.agreement().proposals()).isEmpty();
    assertThat(lastEndedProposal().proposal().terms()).isEqualTo(laterTerms);
    assertThat(lastEndedProposal().end().ending()).isEqualTo(ProposalEnd.Ending.OVERTAKEN);
  }

  @Test
  void onlyProposerCanWithdrawEvenAfterAllHaveSigned() {
    Terms deferredTerms =
        line.terms()
            .draftSuccessor()
            .set(Clauses.EFFECTIVE_US, Optional.of(line.nowUs + HOUR_US))
            .build();
    agreeOnTerms(deferredTerms);
    TermsBody.Withdraw withdraw = new TermsBody.Withdraw(deferredTerms.hash(), "too soon");
    assertThat(submitAndGetOutcomeCode("south", withdraw)).isEqualTo("others-terms");
    line.submitAccepted("north", withdraw);
    assertThat(submitAndGetOutcomeCode("north", withdraw)).isEqualTo("terms-unknown");
    assertThat(submitAndGetOutcomeCode("south", new TermsBody.Begin(deferredTerms.hash())))
        .isEqualTo("terms-not-agreed");
    assertThat(lastEndedProposal().end().ending()).isEqualTo(ProposalEnd.Ending.WITHDRAWN);
    assertThat(lastEndedProposal().end().reason()).isEqualTo("too soon");
  }

  @Test
  void vetoIsRetainedWithScopeAndReason() {
    Terms nextTerms = termsWithReplyDeadline(30);
    line.submitAccepted("north", proposalBody(nextTerms));
    Outcome veto =
        line.submitAccepted(
            "east", new TermsBody.Refuse(nextTerms.hash(), "we cannot answer so fast", "reply"));
    EndedProposal vetoed = lastEndedProposal();
    assertThat(vetoed.proposal().terms()).isEqualTo(nextTerms);
    assertThat(vetoed.proposal().signedBy()).containsExactly("north");
    assertThat(vetoed.end())
        .isEqualTo(
            new ProposalEnd(
                ProposalEnd.Ending.REFUSED,
                "east",
                "reply",
                "we cannot answer so fast",
                new StatementId(veto.id()),
                line.nowUs,
                veto.index()));
    for (int i = 0; i < 40; i++) {
      Terms another = termsWithReplyDeadline(31 + i);
      line.submitAccepted("north", proposalBody(another));
      line.submitAccepted("south", new TermsBody.Refuse(another.hash(), "no"));
    }
    assertThat(line.state.agreement().endedProposals())
        .as("a flood of vetoes from another party does not evict this one")
        .contains(vetoed)
        .hasSize(17);
  }

  @Test
  void signingLapsedProposalIsRefused() {
    Terms nextTerms = termsWithReplyDeadline(30);
    long lapsesUs = line.nowUs + 10 * TestLine.SECOND_US;
    CborBytes bytes = new CborBytes(nextTerms.encode());
    line.submitAccepted("north", new TermsBody.Propose(bytes, Optional.of(lapsesUs)));
    TestSigner south = line.nodeSigner("south");
    TestSigner east = line.nodeSigner("east");
    TermsBody.Sign sign = new TermsBody.Sign(nextTerms.hash());
    assertThat(line.submit(south, line.draft(south, sign).withTime(lapsesUs)).code())
        .isEqualTo("ok");
    assertThat(line.submit(east, line.draft(east, sign).withTime(lapsesUs + 1)).code())
        .isEqualTo("terms-lapsed");
    line.nowUs = lapsesUs;
    assertThat(submitAndGetOutcomeCode("east", new TermsBody.Propose(bytes, Optional.of(lapsesUs))))
        .isEqualTo("terms-lapsed");
    assertThat(submitAndGetOutcomeCode("east", proposalBody(nextTerms))).isEqualTo("terms-lapsed");
    line.submitAccepted("north", proposalBody(nextTerms));
    assertThat(lastEndedProposal().end().ending()).isEqualTo(ProposalEnd.Ending.LAPSED);
    assertThat(proposalFor(nextTerms).signedBy())
        .as("all parties must sign again")
        .containsExactly("north");
  }

  @Test
  void firstTermsCanHaveFutureEffectiveTime() {
    TestLine unfoundedLine = TestLine.createUnfounded(false, "north", "south");
    unfoundedLine.recordGenesis();
    Terms first =
        unfoundedLine
            .firstTerms()
            .toDraft()
            .set(Clauses.EFFECTIVE_US, Optional.of(unfoundedLine.nowUs + HOUR_US))
            .build();
    unfoundedLine.agreeOnTerms(first);
    assertThat(unfoundedLine.state.terms()).isEmpty();
    unfoundedLine.nowUs += HOUR_US;
    unfoundedLine.submitAccepted(
        unfoundedLine.rootSigner("south"), new TermsBody.Begin(first.hash()));
    unfoundedLine.submit(unfoundedLine.rootSigner("north"), new TermsBody.Begin(first.hash()));
    assertThat(unfoundedLine.terms()).isEqualTo(first);
  }

  @Test
  void addingObserverKeyRequiresRootKey() {
    Terms withObserver =
        line.terms()
            .draftSuccessor()
            .set(
                PartyClauses.OBSERVERS,
                List.of(new Observer("un", "Observers", TestLine.publicKey("un"))))
            .build();
    assertThat(submitAndGetOutcomeCode("north", proposalBody(withObserver)))
        .isEqualTo("needs-root");
    line.submitAccepted(line.rootSigner("north"), proposalBody(withObserver));
  }

  @Test
  void refusalMessageDistinguishesProposedTermsFromUnknownTerms() {
    Terms deferredTerms =
        line.terms()
            .draftSuccessor()
            .set(Clauses.EFFECTIVE_US, Optional.of(line.nowUs + HOUR_US))
            .build();
    agreeOnTerms(deferredTerms);
    TestSigner south = line.nodeSigner("south");
    assertThat(
            line.submit(south, line.draft(south, offerBody()).withTermsHash(deferredTerms.hash()))
                .sentence())
        .contains("terms that are proposed and not in force");
    assertThat(
            line.submit(south, line.draft(south, offerBody()).withTermsHash(Hash.of(new byte[32])))
                .sentence())
        .contains("not known here");
    assertThat(submitAndGetOutcomeCode("south", offerBody())).isEqualTo("ok");
  }

  private Proposal proposalFor(Terms terms) {
    return line.state.agreement().proposal(terms.hash()).orElseThrow();
  }

  private EndedProposal lastEndedProposal() {
    return line.state.agreement().endedProposals().getLast();
  }

  private void agreeOnTerms(Terms nextTerms) {
    line.submitAccepted("north", proposalBody(nextTerms));
    line.submitAccepted("south", new TermsBody.Sign(nextTerms.hash()));
    line.submitAccepted("east", new TermsBody.Sign(nextTerms.hash()));
  }

  private Terms termsWithReplyDeadline(long replySeconds) {
    return AgreementTest.termsWithReplyDeadline(line.terms(), replySeconds);
  }

  private StatusBody.Offer offerBody() {
    return new StatusBody.Offer(Optional.empty(), "words", line.nowUs + HOUR_US);
  }

  private String submitAndGetOutcomeCode(String party, Body body) {
    return line.submit(party, body).code();
  }
}
