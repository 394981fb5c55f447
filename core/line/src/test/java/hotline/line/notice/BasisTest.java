package hotline.line.notice;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.Outcome;
import hotline.line.Verdict;
import hotline.line.agreement.AgreementTest;
import hotline.line.body.ChannelState;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.body.StatusBody;
import hotline.line.body.WatchBody;
import hotline.line.fixture.AirspaceSamples;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.record.merkle.Hash;
import hotline.record.statement.Basis;
import hotline.record.statement.StatementId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests when a notice is refused as stale. The basis of a notice is the part of the record that its
 * signer had read. The notice is stale if a later entry affects it, such as another party's
 * overlapping notice, a new status or new terms.
 */
class BasisTest {
  private final TestLine line = TestLine.createWithTwoParties();
  private final TestSigner north = line.nodeSigner("north");

  @Test
  void noticeIsStaleIfAnotherPartyDeclaredOverlappingNoticeMeanwhile() {
    Basis earlierBasis = line.currentBasis();
    line.submitAccepted(
        "south", AirspaceSamples.noticeDeclaration(2, 1, AirspaceSamples.extent(46, 8, 10, 0)));
    Outcome stale = declareNotice(earlierBasis);
    assertThat(stale.code()).isEqualTo("stale");
    assertThat(stale.sentence())
        .contains("notice " + AirspaceSamples.entityId(2) + " of south, version 1, at entry");
    assertThat(declareNotice(line.currentBasis()).code()).isEqualTo("ok");
  }

  @Test
  void noticeIsNotStaleIfOnlyNonOverlappingNoticesWereDeclaredMeanwhile() {
    Basis earlierBasis = line.currentBasis();
    line.submitAccepted(
        "south", AirspaceSamples.noticeDeclaration(2, 1, AirspaceSamples.extent(46, 9, 10, 0)));
    line.submitAccepted(
        "south", AirspaceSamples.noticeDeclaration(3, 1, AirspaceSamples.extent(46, 8, 12, 0)));
    line.submitAccepted(
        "south", AirspaceSamples.noticeDeclaration(4, 1, AirspaceSamples.extent(46, 8, 10, 30)));
    assertThat(declareNotice(earlierBasis).code()).isEqualTo("ok");
  }

  @Test
  void amendmentOfOverlappingNoticeMakesNoticeStaleUnlessThatNoticeHasEnded() {
    line.submitAccepted(
        "south", AirspaceSamples.noticeDeclaration(2, 1, AirspaceSamples.extent(46, 8, 10, 0)));
    Basis earlierBasis = line.currentBasis();
    line.submitAccepted(
        "south", AirspaceSamples.noticeDeclaration(2, 2, AirspaceSamples.extent(46, 8, 10, 1)));
    assertThat(declareNotice(earlierBasis).code()).isEqualTo("stale");
    line.submitAccepted("south", new NoticeBody.End(AirspaceSamples.entityId(2), 2));
    assertThat(declareNotice(earlierBasis).code()).isEqualTo("ok");
  }

  @Test
  void signersOwnStatementsDoNotMakeNoticeStale() {
    Basis earlierBasis = line.currentBasis();
    line.submitAccepted(north, statusBody());
    line.submitAccepted(
        north, AirspaceSamples.noticeDeclaration(9, 1, AirspaceSamples.extent(46, 8, 10, 0)));
    line.submitAccepted(north, new WatchBody.Take("duty", "Anna"));
    assertThat(declareNotice(earlierBasis).code()).isEqualTo("ok");
  }

  @Test
  void newStatusOfAnotherPartyMakesNoticeStale() {
    Basis earlierBasis = line.currentBasis();
    line.submitAccepted("south", statusBody());
    assertThat(declareNotice(earlierBasis).sentence())
        .contains("the status that south set for the line at entry");
    assertThat(declareNotice(line.currentBasis()).code()).isEqualTo("ok");
  }

  @Test
  void offerMakesNoticeStaleOnlyWhenAnotherPartyAcceptsIt() {
    Basis earlierBasis = line.currentBasis();
    Outcome offer =
        line.submitAccepted(
            "south",
            new StatusBody.Offer(
                Optional.empty(), "let us", line.nowUs + 1000 * TestLine.SECOND_US));
    assertThat(declareNotice(earlierBasis).code())
        .as("the offer is not yet decided")
        .isEqualTo("ok");
    line.submitAccepted(north, new StatusBody.Accept(new StatementId(offer.id())));
    assertThat(declareNotice(earlierBasis, 2).code())
        .as("decided by the signer itself")
        .isEqualTo("ok");
    Outcome own =
        line.submitAccepted(
            north,
            new StatusBody.Offer(
                Optional.empty(), "let us", line.nowUs + 1000 * TestLine.SECOND_US));
    line.submitAccepted("south", new StatusBody.Accept(new StatementId(own.id())));
    assertThat(declareNotice(earlierBasis, 3).code()).isEqualTo("stale");
  }

  @Test
  void newTermsMakeNoticeStale() {
    Basis earlierBasis = line.currentBasis();
    line.agreeOnTerms(AgreementTest.termsWithReplyDeadline(line.terms(), 33));
    assertThat(declareNotice(earlierBasis).sentence()).contains("the terms in force since entry");
  }

  @Test
  void activationIsRefusedIfSignerHasNotReadOverlappingNotice() {
    line.submitAccepted(
        north, AirspaceSamples.noticeDeclaration(1, 1, AirspaceSamples.extent(46, 8, 10, 0)));
    Basis earlierBasis = line.currentBasis();
    line.submitAccepted(
        "south", AirspaceSamples.noticeDeclaration(2, 1, AirspaceSamples.extent(46, 8, 10, 0)));
    assertThat(changeNoticeState(NoticeState.ACTIVATED, earlierBasis).code()).isEqualTo("stale");
    assertThat(changeNoticeState(NoticeState.NONCONFORMING, earlierBasis).code()).isEqualTo("ok");
    assertThat(changeNoticeState(NoticeState.ACTIVATED, line.currentBasis()).code())
        .isEqualTo("ok");
    assertThat(changeNoticeState(NoticeState.CONTINGENT, null).code()).isEqualTo("ok");
  }

  @Test
  void statementWithUnknownOrMissingBasisIsRefusedAndNotTreatedAsVoid() {
    Basis foreign = new Basis(3, Hash.of(new byte[32]));
    Basis future = new Basis(line.entries.size() + 5, line.currentBasis().root());
    assertThat(declareNotice(foreign).code()).isEqualTo("basis-unknown");
    assertThat(declareNotice(future).code()).isEqualTo("basis-unknown");
    assertThat(
            line.submit(
                    north, line.draft(north, new WatchBody.Take("duty", "Anna")).withBasis(foreign))
                .code())
        .as("an unknown basis is refused for every kind of statement")
        .isEqualTo("basis-unknown");
    assertThat(line.submit(north, draftNotice(1).withBasis(null)).code())
        .isEqualTo("basis-missing");
    assertThat(line.outcomes).allMatch(outcome -> outcome.verdict() != Verdict.VOID);
  }

  private Outcome declareNotice(Basis basis) {
    return declareNotice(basis, 1);
  }

  private Outcome declareNotice(Basis basis, long version) {
    return line.submit(north, draftNotice(version).withBasis(basis));
  }

  private TestSigner.Draft draftNotice(long version) {
    return line.draft(
        north, AirspaceSamples.noticeDeclaration(1, version, AirspaceSamples.extent(46, 8, 10, 0)));
  }

  private Outcome changeNoticeState(NoticeState state, @Nullable Basis basis) {
    return line.submit(
        north,
        line.draft(north, new NoticeBody.ChangeState(AirspaceSamples.entityId(1), 1, state))
            .withBasis(basis));
  }

  private static StatusBody.State statusBody() {
    return new StatusBody.State(ChannelState.IN_FORCE, 0, Optional.empty(), "words");
  }
}
