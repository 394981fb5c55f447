package hotline.line.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.Outcome;
import hotline.line.body.Body;
import hotline.line.body.ChannelState;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.StatusBody;
import hotline.line.body.TermsBody;
import hotline.line.body.WatchBody;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.line.party.PartyTerms;
import hotline.line.status.Offer;
import hotline.line.terms.Clauses;
import hotline.line.terms.PartyClauses;
import hotline.line.terms.Terms;
import hotline.line.terms.Times;
import hotline.record.cbor.CborBytes;
import hotline.record.merkle.Hash;
import hotline.record.statement.Mode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests proposing, signing and refusing terms. */
public class AgreementTest {
  private final TestLine line = TestLine.createWithParties(false, "east", "north", "south");

  @Test
  void termsAreInForceWhenTheLastPartySigns() {
    Terms nextTerms = termsWithReplyDeadline(30);
    line.submitAccepted("north", proposalBody(nextTerms));
    line.submitAccepted("south", new TermsBody.Sign(nextTerms.hash()));
    assertThat(line.terms()).isEqualTo(line.firstTerms());
    Outcome last = line.submitAccepted("east", new TermsBody.Sign(nextTerms.hash()));
    assertThat(line.terms()).isEqualTo(nextTerms);
    assertThat(line.state.agreement().termsInForce().orElseThrow().index()).isEqualTo(last.index());
    assertThat(line.state.agreement().formerTerms(line.firstTerms().hash()))
        .contains(line.firstTerms());
  }

  @Test
  void proposingAlreadyProposedTermsCountsAsSigning() {
    Terms nextTerms = termsWithReplyDeadline(30);
    line.submitAccepted("north", proposalBody(nextTerms));
    line.submitAccepted("south", proposalBody(nextTerms));
    line.submitAccepted("east", proposalBody(nextTerms));
    assertThat(line.terms()).isEqualTo(nextTerms);
  }

  @Test
  void refusalDiscardsProposalAndItsSignatures() {
    Terms nextTerms = termsWithReplyDeadline(30);
    line.submitAccepted("north", proposalBody(nextTerms));
    line.submitAccepted("south", new TermsBody.Sign(nextTerms.hash()));
    line.submitAccepted("east", new TermsBody.Refuse(nextTerms.hash(), "no"));
    assertThat(submitAndGetOutcomeCode("east", new TermsBody.Sign(nextTerms.hash())))
        .isEqualTo("terms-unknown");
    line.submitAccepted("east", proposalBody(nextTerms));
    line.submitAccepted("north", new TermsBody.Sign(nextTerms.hash()));
    assertThat(line.terms()).as("South's old signature does not count").isNotEqualTo(nextTerms);
  }

  @Test
  void secondProposalByPartyReplacesItsFirst() {
    Terms first = termsWithReplyDeadline(30);
    Terms second = termsWithReplyDeadline(40);
    line.submitAccepted("north", proposalBody(first));
    line.submitAccepted("north", proposalBody(second));
    assertThat(submitAndGetOutcomeCode("south", new TermsBody.Sign(first.hash())))
        .isEqualTo("terms-unknown");
    assertThat(line.state.agreement().proposals()).hasSize(1);
  }

  @Test
  void partyCannotSignSameTermsTwice() {
    Terms nextTerms = termsWithReplyDeadline(30);
    line.submitAccepted("north", proposalBody(nextTerms));
    assertThat(submitAndGetOutcomeCode("north", new TermsBody.Sign(nextTerms.hash())))
        .isEqualTo("terms-signed");
    assertThat(submitAndGetOutcomeCode("north", proposalBody(nextTerms))).isEqualTo("terms-signed");
  }

  @Test
  void proposalMustBeValidSuccessorOfCurrentTerms() {
    Terms current = line.terms();
    Terms skippedNumber =
        modifiedTerms(
            current, 3, Optional.of(current.hash()), current.parties(), current.host(), 30);
    assertThat(submitAndGetOutcomeCode("north", proposalBody(skippedNumber)))
        .isEqualTo("terms-not-next");
    Hash other = Hash.of(new byte[32]);
    Terms wrongPredecessor =
        modifiedTerms(current, 2, Optional.of(other), current.parties(), current.host(), 30);
    assertThat(submitAndGetOutcomeCode("north", proposalBody(wrongPredecessor)))
        .isEqualTo("terms-not-next");
    assertThat(
            submitAndGetOutcomeCode("north", new TermsBody.Propose(new CborBytes(new byte[] {1}))))
        .isEqualTo("terms-invalid");
  }

  @Test
  void proposalOfTermsWithDifferentHostIsRefused() {
    Terms current = line.terms();
    Terms moved =
        modifiedTerms(current, 2, Optional.of(current.hash()), current.parties(), "south", 30);
    assertThat(line.submit(line.rootSigner("north"), proposalBody(moved)).code())
        .isEqualTo("terms-host");
  }

  @Test
  void termsThatChangeAKeyRequireRootSignatures() {
    Terms current = line.terms();
    List<PartyTerms> parties =
        current.parties().stream()
            .map(each -> each.party().equals("south") ? withNodesReplacedBy(each, "two") : each)
            .toList();
    Terms nextTerms =
        modifiedTerms(current, 2, Optional.of(current.hash()), parties, current.host(), 30);
    assertThat(submitAndGetOutcomeCode("north", proposalBody(nextTerms))).isEqualTo("needs-root");
    line.submitAccepted(line.rootSigner("north"), proposalBody(nextTerms));
    assertThat(submitAndGetOutcomeCode("south", new TermsBody.Sign(nextTerms.hash())))
        .isEqualTo("needs-root");
    line.submitAccepted(line.rootSigner("south"), new TermsBody.Sign(nextTerms.hash()));
    line.submitAccepted(line.rootSigner("east"), new TermsBody.Sign(nextTerms.hash()));
    assertThat(line.terms()).isEqualTo(nextTerms);
    assertThat(line.state.agreement().key("south", "two"))
        .contains(TestLine.publicKey("south/two"));
    assertThat(line.state.agreement().key("south", "one")).isEmpty();
    assertThat(submitAndGetOutcomeCode("south", new WatchBody.Take("duty", "Anna")))
        .isEqualTo("unknown-key");
  }

  @Test
  void newTermsEndOpenOffersAndWatchesAtRemovedPosts() {
    line.submitAccepted("north", new WatchBody.Take("watch", "Anna"));
    line.submitAccepted(
        "north",
        new StatusBody.Offer(Optional.empty(), "words", line.nowUs + 1000 * TestLine.SECOND_US));
    Terms current = line.terms();
    List<PartyTerms> parties =
        current.parties().stream()
            .map(each ->
                new PartyTerms(
                    each.party(),
                    each.rootKey(),
                    each.nodes(),
                    each.logKey(),
                    each.outcomeKey(),
                    each.cosignerKey(),
                    List.of("duty")))
            .toList();
    Terms nextTerms =
        modifiedTerms(current, 2, Optional.of(current.hash()), parties, current.host(), 30);
    line.submitAccepted("north", proposalBody(nextTerms));
    line.submitAccepted("south", new TermsBody.Sign(nextTerms.hash()));
    line.submitAccepted("east", new TermsBody.Sign(nextTerms.hash()));
    assertThat(line.state.watches().watchAt("north", "watch")).isEmpty();
    assertThat(line.state.statuses().offers().getFirst().end())
        .satisfies(end -> assertThat(end.ending()).isEqualTo(Offer.Ending.OVERTAKEN));
  }

  @Test
  void refusalForOutdatedTermsListsOnlyChangedClausesThatAffectStatement() {
    Hash before = line.terms().hash();
    Terms current = line.terms();
    agreeOnTerms(
        current
            .draftSuccessor()
            .set(Clauses.CATEGORIES, List.of("transit", "rescue"))
            .set(Times.CLAUSE, termsWithReplyDeadline(45).times())
            .build());
    TestSigner south = line.nodeSigner("south");
    Outcome stale = line.submit(south, line.draft(south, offerBody()).withTermsHash(before));
    assertThat(stale.code()).isEqualTo("stale-terms");
    assertThat(stale.sentence())
        .contains(
            "changes that affect OFFER: 10 Categories: transit, rescue (was: transit, survey).")
        .doesNotContain("Reply within");
    assertThat(line.submit(south, line.draft(south, offerBody()).withTermsHash(null)).code())
        .isEqualTo("stale-terms");
    assertThat(line.submit(south, offerBody()).code()).isEqualTo("ok");
  }

  @Test
  void messageWatchAndSuspensionAreAcceptedWithoutTermsHash() {
    TestSigner north = line.nodeSigner("north");
    line.submitAccepted(north, new WatchBody.Take("duty", "Anna"));
    for (Body body :
        List.of(
            MessageBody.Message.withoutContent(Kind.TEXT),
            new WatchBody.Take("duty", "Boris"),
            new StatusBody.State(ChannelState.SUSPENDED, 0, Optional.empty(), "stop"))) {
      assertThat(line.submit(north, line.draft(north, body).withTermsHash(null)).code())
          .isEqualTo("ok");
    }
  }

  @Test
  void exerciseAndTestStatementsCannotChangeTermsOrStatus() {
    TestSigner north = line.nodeSigner("north");
    Terms nextTerms = termsWithReplyDeadline(30);
    assertThat(
            line.submit(north, line.draft(north, proposalBody(nextTerms)).withMode(Mode.EXERCISE))
                .code())
        .isEqualTo("wrong-mode");
    assertThat(line.submit(north, line.draft(north, offerBody()).withMode(Mode.TEST)).code())
        .isEqualTo("wrong-mode");
  }

  private void agreeOnTerms(Terms nextTerms) {
    line.submitAccepted("north", proposalBody(nextTerms));
    line.submitAccepted("south", new TermsBody.Sign(nextTerms.hash()));
    line.submitAccepted("east", new TermsBody.Sign(nextTerms.hash()));
  }

  private StatusBody.Offer offerBody() {
    return new StatusBody.Offer(
        Optional.empty(), "words", line.nowUs + 100_000 * TestLine.SECOND_US);
  }

  private String submitAndGetOutcomeCode(String party, Body body) {
    return line.submit(party, body).code();
  }

  public static TermsBody.Propose proposalBody(Terms terms) {
    return new TermsBody.Propose(new CborBytes(terms.encode()));
  }

  private static PartyTerms withNodesReplacedBy(PartyTerms party, String node) {
    return new PartyTerms(
        party.party(),
        party.rootKey(),
        List.of(new PartyTerms.NodeKey(node, TestLine.publicKey(party.party() + "/" + node))),
        party.logKey(),
        party.outcomeKey(),
        party.cosignerKey(),
        party.posts());
  }

  private Terms termsWithReplyDeadline(long replySeconds) {
    return termsWithReplyDeadline(line.terms(), replySeconds);
  }

  /**
   * Returns the second version of the terms. It succeeds the given terms, and sets the given
   * deadline for replies.
   */
  public static Terms termsWithReplyDeadline(Terms current, long replySeconds) {
    return modifiedTerms(
        current, 2, Optional.of(current.hash()), current.parties(), current.host(), replySeconds);
  }

  private static Terms modifiedTerms(
      Terms currentTerms,
      long termsNumber,
      Optional<Hash> previousTermsHash,
      List<PartyTerms> parties,
      String host,
      long replySeconds) {
    return currentTerms
        .toDraft()
        .setSerialNumber(termsNumber)
        .setPreviousTermsHash(previousTermsHash)
        .set(PartyClauses.PARTIES, parties)
        .set(Clauses.HOST, host)
        .set(
            Times.CLAUSE,
            new Times(
                replySeconds * TestLine.SECOND_US,
                currentTerms.times().acceptByUs(),
                currentTerms.times().lineCheckEveryUs(),
                currentTerms.times().noticeLeadUs()))
        .build();
  }
}
