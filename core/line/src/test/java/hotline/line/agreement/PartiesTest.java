package hotline.line.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.Outcome;
import hotline.line.base.RulesVersion;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.TermsBody;
import hotline.line.body.WatchBody;
import hotline.line.fixture.AirspaceSamples;
import hotline.line.fixture.TestKeys;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.line.party.PartyTerms;
import hotline.line.terms.Clauses;
import hotline.line.terms.PartyClauses;
import hotline.line.terms.RequiredSigners;
import hotline.line.terms.Seats;
import hotline.line.terms.Terms;
import hotline.record.cbor.CborBytes;
import hotline.record.merkle.Hash;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how parties join and leave a running line. */
public class PartiesTest {
  private final TestLine line = TestLine.createWithRules(RulesVersion.TWO);
  private final TestSigner eastRootSigner = newcomerRootSigner(line, "east");
  private final TestSigner eastNodeSigner =
      new TestSigner(line.lineId(), "east", "one", line.signerForKey("east/one"), 92);

  /** Returns a signer with the root key of a party that has not joined yet. */
  public static TestSigner newcomerRootSigner(TestLine line, String party) {
    return new TestSigner(line.lineId(), party, "root", TestKeys.signingKey(party + "/root"), 91);
  }

  /** Returns the next version of the terms, with the given parties. */
  public static Terms termsWithParties(TestLine line, String... parties) {
    List<PartyTerms> all = Stream.of(parties).sorted().map(TestLine::partyTerms).toList();
    return line.terms()
        .draftSuccessor()
        .set(PartyClauses.PARTIES, all)
        .set(Seats.CLAUSE, List.of())
        .set(RequiredSigners.CLAUSE, List.of())
        .build();
  }

  private Terms termsWithParties(String... parties) {
    return termsWithParties(line, parties);
  }

  private static TermsBody.Propose proposalBody(Terms terms) {
    return new TermsBody.Propose(new CborBytes(terms.encode()));
  }

  /**
   * Returns a JOIN statement body that contains a new party's signature on the terms. An existing
   * party submits it on the new party's behalf.
   */
  public static TermsBody.Join joinBody(TestSigner newcomerSigner, Hash termsHash) {
    return new TermsBody.Join(
        new CborBytes(
            newcomerSigner.draft(new TermsBody.Sign(termsHash), TestLine.START_US).sign().bytes()));
  }

  private String submitAndGetOutcomeCode(TestSigner signer, Body body) {
    return line.submit(signer, body).code();
  }

  private Terms addEastToLine() {
    Terms threePartyTerms = termsWithParties("east", "north", "south");
    line.submitAccepted(line.rootSigner("north"), proposalBody(threePartyTerms));
    line.submitAccepted(line.rootSigner("south"), new TermsBody.Sign(threePartyTerms.hash()));
    line.submitAccepted("south", joinBody(eastRootSigner, threePartyTerms.hash()));
    line.submitAccepted(eastRootSigner, TestLine.beginChainBody());
    line.submitAccepted(eastNodeSigner, TestLine.beginChainBody());
    return threePartyTerms;
  }

  private void removeSouthFromLine() {
    Terms reducedTerms = termsWithParties("east", "north");
    line.submitAccepted(line.rootSigner("north"), proposalBody(reducedTerms));
    line.submitAccepted(eastRootSigner, new TermsBody.Sign(reducedTerms.hash()));
    assertThat(line.state.agreement().parties()).as("South has not signed").contains("south");
    line.submitAccepted(line.rootSigner("south"), new TermsBody.Sign(reducedTerms.hash()));
  }

  @Test
  void newcomerJoinsWhenAllThreePartiesSignTerms() {
    Terms threePartyTerms = termsWithParties("east", "north", "south");
    line.submitAccepted(line.rootSigner("north"), proposalBody(threePartyTerms));
    line.submitAccepted(line.rootSigner("south"), new TermsBody.Sign(threePartyTerms.hash()));
    assertThat(line.state.agreement().parties()).containsExactly("north", "south");
    assertThat(submitAndGetOutcomeCode(eastRootSigner, TestLine.beginChainBody()))
        .as("East is not a party yet")
        .isEqualTo("unknown-key");

    line.submitAccepted("south", joinBody(eastRootSigner, threePartyTerms.hash()));

    assertThat(line.terms()).isEqualTo(threePartyTerms);
    assertThat(line.state.agreement().parties()).containsExactly("east", "north", "south");
    line.submitAccepted(eastNodeSigner, TestLine.beginChainBody());
    line.submitAccepted(eastNodeSigner, MessageBody.Message.withoutContent(Kind.STOP));
    assertThat(line.state.messages().retainedMessages().getLast().addressed())
        .extracting(each -> each.party())
        .contains("north", "south");
  }

  @Test
  void partiesCannotChangeUnderRulesOne() {
    TestLine rulesOneLine = TestLine.createWithRules(RulesVersion.ONE);
    Terms threePartyTerms =
        rulesOneLine
            .terms()
            .draftSuccessor()
            .set(
                PartyClauses.PARTIES,
                Stream.of("east", "north", "south").map(TestLine::partyTerms).toList())
            .build();

    assertThat(
            rulesOneLine
                .submit(rulesOneLine.rootSigner("north"), proposalBody(threePartyTerms))
                .code())
        .isEqualTo("terms-parties");
    assertThat(
            rulesOneLine.submit("north", joinBody(eastRootSigner, threePartyTerms.hash())).code())
        .isEqualTo("unknown-kind");
  }

  @Test
  void joiningRequiresNewcomersOwnRootKey() {
    Terms threePartyTerms = termsWithParties("east", "north", "south");
    assertThat(
            submitAndGetOutcomeCode(
                line.nodeSigner("north"), joinBody(eastRootSigner, threePartyTerms.hash())))
        .isEqualTo("terms-unknown");
    line.submitAccepted(line.rootSigner("north"), proposalBody(threePartyTerms));
    TestSigner thief =
        new TestSigner(line.lineId(), "east", "root", TestKeys.signingKey("thief"), 93);
    TestSigner node =
        new TestSigner(line.lineId(), "east", "one", TestKeys.signingKey("east/one"), 94);
    TestSigner member =
        new TestSigner(line.lineId(), "south", "root", TestKeys.signingKey("south/root"), 95);
    TestLine other = TestLine.createWithParties(false, "north", "west");
    TestSigner otherLineSigner =
        new TestSigner(other.lineId(), "east", "root", TestKeys.signingKey("east/root"), 96);
    for (TestSigner invalidSigner : List.of(thief, node, member, otherLineSigner)) {
      assertThat(
              submitAndGetOutcomeCode(
                  line.nodeSigner("north"), joinBody(invalidSigner, threePartyTerms.hash())))
          .isEqualTo("terms-join");
    }
    assertThat(
            submitAndGetOutcomeCode(
                line.nodeSigner("north"), new TermsBody.Join(new CborBytes(new byte[] {1}))))
        .isEqualTo("terms-join");

    line.submitAccepted("north", joinBody(eastRootSigner, threePartyTerms.hash()));
    assertThat(
            submitAndGetOutcomeCode(
                line.nodeSigner("north"), joinBody(eastRootSigner, threePartyTerms.hash())))
        .as("a second JOIN for the same party is refused")
        .isEqualTo("terms-join");
    line.submitAccepted(line.rootSigner("south"), new TermsBody.Sign(threePartyTerms.hash()));
    assertThat(line.terms()).isEqualTo(threePartyTerms);
  }

  @Test
  void partyLeavesWithOwnSignatureAndCannotSubmitAfterwards() {
    addEastToLine();
    line.submitAccepted("south", new WatchBody.Take("duty", "Anna"));
    line.submitAccepted(
        "south", AirspaceSamples.noticeDeclaration(1, 1, AirspaceSamples.extent(46, 8, 10, 0)));
    line.submitAccepted("south", MessageBody.Message.withoutContent(Kind.STOP));
    removeSouthFromLine();

    assertThat(line.state.agreement().parties()).containsExactly("east", "north");
    Outcome after = line.submit("south", MessageBody.Message.withoutContent(Kind.STOP));
    assertThat(after.code()).isEqualTo("party-left");
    assertThat(after.sentence()).startsWith("south has left the line");
    assertThat(line.state.watches().watchAt("south", "duty")).isEmpty();
    assertThat(line.state.notices().findLive(AirspaceSamples.entityId(1)))
        .as("its aircraft may still fly")
        .isPresent();
    assertThat(line.state.messages().retainedMessages())
        .as("its STOP remains in effect")
        .hasSize(1);
  }

  @Test
  void hostCannotLeave() {
    addEastToLine();
    Terms reducedTerms =
        line.terms()
            .draftSuccessor()
            .set(Clauses.HOST, "east")
            .set(
                PartyClauses.PARTIES, Stream.of("east", "south").map(TestLine::partyTerms).toList())
            .set(Seats.CLAUSE, List.of())
            .build();
    assertThat(submitAndGetOutcomeCode(line.rootSigner("north"), proposalBody(reducedTerms)))
        .isEqualTo("terms-host");
  }

  @Test
  void formerPartyCanRejoin() {
    addEastToLine();
    removeSouthFromLine();
    assertThat(line.state.agreement().removalIndexes())
        .isEqualTo(Map.of("south", line.state.agreement().termsInForce().orElseThrow().index()));
    Terms rejoinTerms = termsWithParties("east", "north", "south");
    line.submitAccepted(line.rootSigner("north"), proposalBody(rejoinTerms));
    line.submitAccepted(eastRootSigner, new TermsBody.Sign(rejoinTerms.hash()));
    TestSigner southRootSigner =
        new TestSigner(line.lineId(), "south", "root", TestKeys.signingKey("south/root"), 97);
    line.submitAccepted("north", joinBody(southRootSigner, rejoinTerms.hash()));

    assertThat(line.state.agreement().parties()).containsExactly("east", "north", "south");
    assertThat(line.state.agreement().removalIndexes()).isEmpty();
    line.submitAccepted("south", MessageBody.Message.withoutContent(Kind.WARNING));
  }
}
