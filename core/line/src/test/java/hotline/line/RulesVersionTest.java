package hotline.line;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import hotline.line.base.RulesVersion;
import hotline.line.base.UnsupportedRulesException;
import hotline.line.body.ChainBody;
import hotline.line.body.TermsBody;
import hotline.line.fixture.TestKeys;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.line.party.Genesis;
import hotline.line.terms.Clauses;
import hotline.line.terms.PositionSharing;
import hotline.line.terms.Terms;
import hotline.line.terms.Zone;
import hotline.line.terms.ZoneLevels;
import hotline.line.terms.ZoneMinima;
import hotline.record.cbor.CborBytes;
import hotline.record.statement.Statement;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests upgrades of the rules version. A new version takes effect at the entry where all parties
 * have signed terms that name it, and does not affect earlier entries.
 */
class RulesVersionTest {
  private static final TermsBody RULES_TWO_SUPPORT_DECLARATION = new TermsBody.KnowRules(2);

  private final TestLine line = TestLine.createWithRules(RulesVersion.ONE);

  private Terms termsWithRulesTwo() {
    return line.terms().draftSuccessor().set(Clauses.RULES, Optional.of(RulesVersion.TWO)).build();
  }

  private static TermsBody proposalBody(Terms terms) {
    return new TermsBody.Propose(new CborBytes(terms.encode()));
  }

  private void upgradeToRulesTwo() {
    line.submit("north", RULES_TWO_SUPPORT_DECLARATION);
    line.submit("south", RULES_TWO_SUPPORT_DECLARATION);
    Terms next = termsWithRulesTwo();
    line.submitAccepted("north", proposalBody(next));
    line.submitAccepted("south", new TermsBody.Sign(next.hash()));
  }

  @Test
  void newStatementKindsAndNewerRulesInTermsAreRefusedUnderRulesOne() {
    Outcome known = line.submit("north", RULES_TWO_SUPPORT_DECLARATION);
    Outcome terms = line.submit("north", proposalBody(termsWithRulesTwo()));

    assertThat(known.code()).isEqualTo("unknown-kind");
    assertThat(known.effectsDigest()).isEqualTo(digestOfFirstEffect(known));
    assertThat(terms.code()).isEqualTo("terms-invalid");
    assertThat(terms.effectsDigest()).isEqualTo(digestOfFirstEffect(terms));
  }

  private static hotline.record.merkle.Hash digestOfFirstEffect(Outcome outcome) {
    return hotline.line.rule.Effect.digest(outcome.effects().subList(0, 1));
  }

  @Test
  void rulesUpgradeRequiresEveryPartyToDeclareSupport() {
    line.submit("north", RULES_TWO_SUPPORT_DECLARATION);
    assertThat(line.submit("north", proposalBody(termsWithRulesTwo())).code())
        .as("South has not declared support for rules 2")
        .isEqualTo("terms-invalid");

    line.submit("south", RULES_TWO_SUPPORT_DECLARATION);
    Terms next = termsWithRulesTwo();
    line.submitAccepted("north", proposalBody(next));
    assertThat(line.state.agreement().rules()).isEqualTo(RulesVersion.ONE);
    line.submitAccepted("south", new TermsBody.Sign(next.hash()));

    assertThat(line.state.agreement().rules()).isEqualTo(RulesVersion.TWO);
    assertThat(line.submit("north", RULES_TWO_SUPPORT_DECLARATION).code()).isEqualTo("ok");
  }

  @Test
  void rulesThreeComeIntoForceOnlyWhenEveryPartyHasAnnouncedThem() {
    upgradeToRulesTwo();
    Terms next =
        line.terms().draftSuccessor().set(Clauses.RULES, Optional.of(RulesVersion.THREE)).build();
    List<String> parties = List.of("north", "south");
    line.submitAccepted("north", new TermsBody.KnowRules(3));
    assertThat(line.submit("north", proposalBody(next)).code()).isEqualTo("terms-invalid");
    assertThat(line.state.agreement().newestRulesSupportedBy(parties)).isEqualTo(RulesVersion.TWO);

    line.submitAccepted("south", new TermsBody.KnowRules(9));
    assertThat(line.state.agreement().newestRulesSupportedBy(parties))
        .isEqualTo(RulesVersion.THREE);
    line.agreeOnTerms(next);
    assertThat(line.state.agreement().rules()).isEqualTo(RulesVersion.THREE);
  }

  @Test
  void sharedPositionsAreRefusedUntilRulesThreeAreInForce() {
    upgradeToRulesTwo();
    var sharing =
        List.of(
            new PositionSharing(
                "south", "north", line.terms().categories(), 4_000_000, Optional.empty(), false));
    Outcome refused =
        line.submit(
            "north",
            proposalBody(
                line.terms().draftSuccessor().set(PositionSharing.CLAUSE, sharing).build()));
    assertThat(refused.code()).isEqualTo("terms-invalid");
    assertThat(refused.effectsDigest()).isEqualTo(digestOfFirstEffect(refused));

    line.submitAccepted("north", new TermsBody.KnowRules(3));
    line.submitAccepted("south", new TermsBody.KnowRules(3));
    line.agreeOnTerms(
        line.terms().draftSuccessor().set(Clauses.RULES, Optional.of(RulesVersion.THREE)).build());
    line.agreeOnTerms(line.terms().draftSuccessor().set(PositionSharing.CLAUSE, sharing).build());
    assertThat(line.terms().get(PositionSharing.CLAUSE)).isEqualTo(sharing);
  }

  @Test
  void zoneLevelsAreRefusedUnlessRulesFourAreInForceOrSelected() {
    upgradeToRulesTwo();
    Zone east = line.terms().zones().getFirst();
    var minima =
        new ZoneMinima(926_000, 250, new ZoneLevels(Optional.empty(), Optional.of(5_000L)));
    var zones = List.of(new Zone(east.zone(), east.title(), east.cells(), east.outline(), minima));
    line.submitAccepted("north", new TermsBody.KnowRules(4));
    line.submitAccepted("south", new TermsBody.KnowRules(3));
    line.agreeOnTerms(
        line.terms().draftSuccessor().set(Clauses.RULES, Optional.of(RulesVersion.THREE)).build());
    Terms underThree = line.terms().draftSuccessor().set(Zone.CLAUSE, zones).build();
    Terms underFour =
        underThree.toDraft().set(Clauses.RULES, Optional.of(RulesVersion.FOUR)).build();

    assertThat(line.submit("north", proposalBody(underFour)).code()).isEqualTo("terms-invalid");
    line.submitAccepted("south", new TermsBody.KnowRules(4));
    Outcome refused = line.submit("north", proposalBody(underThree));
    assertThat(refused.code()).isEqualTo("terms-invalid");
    assertThat(refused.effectsDigest()).isEqualTo(digestOfFirstEffect(refused));

    line.agreeOnTerms(underFour);
    line.agreeOnTerms(line.terms().draftSuccessor().set(Clauses.RULES, Optional.empty()).build());
    assertThat(line.terms().zones()).isEqualTo(zones);
  }

  @Test
  void rulesVersionIsNeverDowngraded() {
    upgradeToRulesTwo();
    // Terms that name no rules version leave the current version unchanged.
    line.agreeOnTerms(line.terms().draftSuccessor().set(Clauses.RULES, Optional.empty()).build());

    assertThat(line.state.agreement().rules()).isEqualTo(RulesVersion.TWO);
  }

  @Test
  void announcedSupportForUnknownRulesVersionIsStored() {
    line.submit("north", new TermsBody.KnowRules(7));
    line.submit("north", RULES_TWO_SUPPORT_DECLARATION);

    assertThat(line.state.agreement().supportedRulesVersions())
        .containsExactly(java.util.Map.entry("north", 7));
  }

  @Test
  void replayOfRecordPrefixUsesRulesVersionInForceAtThatPoint() {
    upgradeToRulesTwo();

    assertThat(replayWithoutLastEntries(1).agreement().rules()).isEqualTo(RulesVersion.ONE);
    assertThat(replayWithoutLastEntries(0).agreement().rules()).isEqualTo(RulesVersion.TWO);
    assertThat(replayWithoutLastEntries(2).agreement().supportedRulesVersions()).hasSize(2);
  }

  private LineState replayWithoutLastEntries(int omittedCount) {
    LineState state = LineState.of(line.lineId());
    for (int i = 0; i < line.entries.size() - omittedCount; i++) {
      Outcome _ = state.apply(line.entry(i));
    }
    return state;
  }

  @Test
  void lineCanBeFoundedWithNewerRules() {
    assertThat(TestLine.createWithRules(RulesVersion.TWO).state.agreement().rules())
        .isEqualTo(RulesVersion.TWO);
  }

  @Test
  void rulesVersionIsEncodedInGenesisAndAffectsLineId() {
    Genesis two = new Genesis(RulesVersion.TWO, "Line", line.genesis.founders(), new byte[16]);
    Genesis one = new Genesis(RulesVersion.ONE, "Line", line.genesis.founders(), new byte[16]);

    assertThat(Genesis.decode(two.encoded().encode()).orElseThrow()).isEqualTo(two);
    assertThat(two.lineId()).isNotEqualTo(one.lineId());
    assertThat(one.encoded().encode()[1]).isEqualTo((byte) 1);
    assertThat(two.encoded().encode()[1]).isEqualTo((byte) 2);
  }

  /**
   * Returns a proposal of terms that specify rules version 5, which this release does not support.
   * It is made by overwriting the last byte of the encoded terms, which holds the rules version.
   */
  private TermsBody proposalOfUnknownRules() {
    byte[] terms = termsWithRulesTwo().encode();
    terms[terms.length - 1] = 5;
    return new TermsBody.Propose(new CborBytes(terms));
  }

  @Test
  void unknownRulesAreRefusedUnlessAllPartiesSupportThem() {
    line.submit("north", new TermsBody.KnowRules(5));

    assertThat(line.submit("north", proposalOfUnknownRules()).code()).isEqualTo("terms-invalid");
  }

  @Test
  void applyThrowsWhenAllPartiesAgreeOnRulesUnknownToThisProgram() {
    line.submit("north", new TermsBody.KnowRules(5));
    line.submit("south", new TermsBody.KnowRules(5));
    long size = line.state.appliedEntryCount();

    assertThatExceptionOfType(UnsupportedRulesException.class)
        .isThrownBy(() -> line.submit("north", proposalOfUnknownRules()))
        .withMessageContaining("under rules 5, and this program knows rules 1 to 4. Install");
    assertThat(line.state.appliedEntryCount()).as("the entry is not applied").isEqualTo(size);
  }

  @Test
  void recordCheckReportsFirstEntryWithUnknownRules() {
    byte[] genesis = line.genesis.encoded().encode();
    genesis[1] = 5;
    Genesis newer = Genesis.decode(genesis).orElseThrow();
    TestSigner root =
        new TestSigner(newer.lineId(), "north", "root", TestKeys.signingKey("north/root"), 1);
    Statement first =
        root.draft(new ChainBody.Begin(List.of(), Optional.of(newer)), TestLine.START_US).sign();
    RecordCheck check = new RecordCheck(newer.lineId(), _ -> Optional.empty());

    RecordCheck.Fault fault = check.checkNext(first.bytes()).orElseThrow();

    assertThat(fault.index()).isZero();
    assertThat(fault.code()).isEqualTo("rules-unknown");
    assertThat(fault.sentence()).contains("Install a newer version of Hotline");
  }
}
