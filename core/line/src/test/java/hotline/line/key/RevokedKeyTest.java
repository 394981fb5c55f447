package hotline.line.key;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.Outcome;
import hotline.line.base.RulesVersion;
import hotline.line.body.KeyBody;
import hotline.line.body.TermsBody;
import hotline.line.fixture.TestKeys;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.line.party.PartyTerms;
import hotline.line.terms.Clauses;
import hotline.line.terms.PartyClauses;
import hotline.line.terms.Terms;
import hotline.record.cbor.CborBytes;
import hotline.record.signature.PublicKey;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/**
 * Tests that a party can always revoke its own keys, and that new terms cannot reinstate a revoked
 * key.
 */
class RevokedKeyTest {
  private static final PublicKey STOLEN_KEY = TestLine.publicKey("north/stolen");

  @GateTest
  @Test
  void ownKeysCanBeRevokedEvenWhenRevocationLimitIsReached() {
    TestLine line = TestLine.createWithRules(RulesVersion.TWO);
    line.submitAccepted(
        line.rootSigner("north"), new KeyBody.Enrol("one", TestLine.publicKey("north/next")));
    line.submitAccepted(
        line.rootSigner("north"), new KeyBody.EnrolOfficer("Anna", TestLine.publicKey("anna")));
    for (int i = 0; i < KeyRules.KEY_STATEMENTS_PER_PARTY_MAX; i++) {
      assertThat(submitRevocation(line, TestLine.publicKey("unknown" + i)).code()).isEqualTo("ok");
    }
    assertThat(submitRevocation(line, STOLEN_KEY).code()).isEqualTo("keys-full");
    for (String own : List.of("north/one", "north/next", "anna", "north/cosigner")) {
      assertThat(submitRevocation(line, TestLine.publicKey(own)).code()).as(own).isEqualTo("ok");
    }
  }

  @GateTest
  @Test
  void termsCanReinstateRevokedKeyAsRootKeyUnderRulesOne() {
    TestLine line = TestLine.createWithRules(RulesVersion.ONE);
    submitRevocation(line, STOLEN_KEY);
    line.agreeOnTerms(nextTermsWithNorthChanged(line, RevokedKeyTest::withStolenRootKey));
    assertThat(submitNodeKeyRevocationSignedWith(line, STOLEN_KEY)).isEqualTo("ok");
  }

  @Test
  void termsThatNameRevokedKeyAreRefused() {
    TestLine line = TestLine.createWithRules(RulesVersion.TWO);
    Outcome revocation = submitRevocation(line, STOLEN_KEY);
    for (UnaryOperator<PartyTerms> partyTermsEdit :
        List.<UnaryOperator<PartyTerms>>of(
            RevokedKeyTest::withStolenRootKey, RevokedKeyTest::withStolenCosignerKey)) {
      Outcome refused = submitProposal(line, nextTermsWithNorthChanged(line, partyTermsEdit));
      assertThat(refused.code()).isEqualTo("terms-key-revoked");
      assertThat(refused.sentence())
          .contains(STOLEN_KEY.id().toString())
          .contains("entry " + revocation.index());
    }
  }

  @Test
  void signingTermsIsRefusedIfTheirKeyWasRevokedAfterProposal() {
    TestLine line = TestLine.createWithRules(RulesVersion.TWO);
    Terms next = nextTermsWithNorthChanged(line, RevokedKeyTest::withStolenRootKey);
    assertThat(submitProposal(line, next).code()).isEqualTo("ok");
    submitRevocation(line, STOLEN_KEY);
    assertThat(line.submit(line.rootSigner("south"), new TermsBody.Sign(next.hash())).code())
        .isEqualTo("terms-key-revoked");
  }

  @Test
  void keyNamedInAgreedTermsCannotBeRevoked() {
    TestLine line = TestLine.createWithRules(RulesVersion.TWO);
    Terms next =
        nextTermsWithNorthChanged(line, RevokedKeyTest::withStolenRootKey)
            .toDraft()
            .set(Clauses.EFFECTIVE_US, Optional.of(line.nowUs + 3_600_000_000L))
            .build();
    line.agreeOnTerms(next);
    assertThat(submitRevocation(line, STOLEN_KEY).code()).isEqualTo("key-by-terms");
  }

  private static Outcome submitRevocation(TestLine line, PublicKey key) {
    return line.submit(line.rootSigner("north"), new KeyBody.Revoke(key, "stolen"));
  }

  private static String submitNodeKeyRevocationSignedWith(
      TestLine line, PublicKey signingPublicKey) {
    TestSigner.Draft draft =
        line.draft(
            line.rootSigner("north"), new KeyBody.Revoke(TestLine.publicKey("north/one"), ""));
    draft.signingKey = new TestKeys.ZeroSignatureSigner(signingPublicKey);
    return line.submit(line.rootSigner("north"), draft).code();
  }

  private static Outcome submitProposal(TestLine line, Terms terms) {
    return line.submit(
        line.rootSigner("north"), new TermsBody.Propose(new CborBytes(terms.encode())));
  }

  private static Terms nextTermsWithNorthChanged(
      TestLine line, UnaryOperator<PartyTerms> partyTermsEdit) {
    return line.terms()
        .draftSuccessor()
        .set(
            PartyClauses.PARTIES,
            line.terms().parties().stream()
                .map(each -> each.party().equals("north") ? partyTermsEdit.apply(each) : each)
                .toList())
        .build();
  }

  private static PartyTerms withStolenRootKey(PartyTerms partyTerms) {
    return new PartyTerms(
        partyTerms.party(),
        STOLEN_KEY,
        partyTerms.nodes(),
        partyTerms.logKey(),
        partyTerms.outcomeKey(),
        partyTerms.cosignerKey(),
        partyTerms.posts());
  }

  private static PartyTerms withStolenCosignerKey(PartyTerms partyTerms) {
    return new PartyTerms(
        partyTerms.party(),
        partyTerms.rootKey(),
        partyTerms.nodes(),
        partyTerms.logKey(),
        partyTerms.outcomeKey(),
        STOLEN_KEY,
        partyTerms.posts());
  }
}
