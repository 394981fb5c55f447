package hotline.line.key;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.Outcome;
import hotline.line.RecordCheck;
import hotline.line.Verdict;
import hotline.line.base.RulesVersion;
import hotline.line.body.Body;
import hotline.line.body.KeyBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.WatchBody;
import hotline.line.fixture.TestKeys;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.line.party.PartyTerms;
import hotline.line.terms.PartyClauses;
import hotline.line.terms.Terms;
import hotline.record.statement.Lane;
import hotline.record.statement.Mode;
import hotline.testkit.GateTest;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests key enrolment and revocation, which need no other party's consent and take effect from
 * their entry in the record.
 */
class KeyTest {
  private final TestLine line = TestLine.createWithParties(true, "north", "south");

  @Test
  void revocationInvalidatesLaterStatementsButNotEarlierOnes() {
    Outcome before = line.submitAccepted("north", new WatchBody.Take("duty", "Anna"));
    Outcome revoked = submitRevocation("north", "north/one");
    assertThat(revoked.verdict()).isEqualTo(Verdict.ACCEPTED);

    Outcome after = line.submit("north", new WatchBody.Take("duty", "Mallory"));
    assertThat(after.verdict()).isEqualTo(Verdict.VOID);
    assertThat(after.code()).isEqualTo("key-revoked");
    assertThat(after.sentence()).contains("entry " + revoked.index());
    assertThat(line.submit("north", MessageBody.Message.withoutContent(Kind.STOP)).code())
        .as("the revocation also applies to the urgent lane")
        .isEqualTo("key-revoked");

    RecordCheck check = new RecordCheck(line.lineId(), line::merkleRootAt);
    line.entries
        .subList(0, (int) after.index())
        .forEach(entry -> assertThat(check.checkNext(entry)).isEmpty());
    assertThat(check.checkNext(line.entries.get((int) after.index())).orElseThrow())
        .returns(after.index(), RecordCheck.Fault::index)
        .returns("key-revoked", RecordCheck.Fault::code);
    assertThat(line.state.watches().watchAt("north", "duty").orElseThrow().index())
        .isEqualTo(before.index());
  }

  @Test
  void enrolledKeyIsValidBeforeAndAfterOldKeyIsRevoked() {
    assertThat(submitSignedWithKey("north/next", "north", takeWatchBody()).code())
        .isEqualTo("unknown-key");
    submitEnrolment("north", "north/next");
    assertThat(submitSignedWithKey("north/next", "north", takeWatchBody()).code()).isEqualTo("ok");
    assertThat(submitSignedWithKey("north/one", "north", takeWatchBody()).code())
        .as("the old key remains valid until it is revoked")
        .isEqualTo("ok");
    submitRevocation("north", "north/one");
    assertThat(submitSignedWithKey("north/one", "north", takeWatchBody()).code())
        .isEqualTo("key-revoked");
    assertThat(submitSignedWithKey("north/next", "north", takeWatchBody()).code()).isEqualTo("ok");
    assertThat(submitSignedWithKey("north/next", "south", takeWatchBody()).code())
        .as("a key is valid only for the party that enrolled it")
        .isEqualTo("unknown-key");
  }

  @Test
  void onlyPartysOwnRootKeyCanEnrolAndRevokeItsKeys() {
    Body enrol = new KeyBody.Enrol("one", TestLine.publicKey("mallory"));
    Body revoke = new KeyBody.Revoke(TestLine.publicKey("south/one"), "");
    assertThat(line.submit("south", enrol).code()).isEqualTo("keys-by-root");
    assertThat(line.submit("south", revoke).code()).isEqualTo("keys-by-root");
    TestSigner.Draft forged = line.draft(line.rootSigner("south"), revoke);
    forged.signingKey = TestKeys.signingKey("north/root");
    assertThat(line.submit(line.rootSigner("south"), forged).code()).isEqualTo("unknown-key");

    assertThat(line.submit(line.rootSigner("north"), revoke).code())
        .as("a revocation by North does not affect South's use of the key")
        .isEqualTo("ok");
    assertThat(line.submit("south", takeWatchBody()).code()).isEqualTo("ok");
    line.submit(
        line.rootSigner("north"), new KeyBody.Enrol("one", TestLine.publicKey("south/next")));
    assertThat(submitEnrolment("south", "south/next").code())
        .as("another party cannot block a key by enrolling it first")
        .isEqualTo("ok");
  }

  @Test
  void invalidKeyOperationsByRootKeyAreRefused() {
    assertThat(submitRevocation("north", "north/root").code()).isEqualTo("key-by-terms");
    assertThat(submitRevocation("north", "north/log").code()).isEqualTo("key-by-terms");
    assertThat(submitRevocation("north", "north/outcomes").code()).isEqualTo("key-by-terms");
    assertThat(submitRevocation("north", "north/cosigner").code()).isEqualTo("ok");
    assertThat(submitEnrolment("north", "north/one").code()).isEqualTo("key-known");
    assertThat(submitEnrolment("north", "north/log").code()).isEqualTo("key-known");
    TestSigner root = line.rootSigner("north");
    assertThat(line.submit(root, new KeyBody.Enrol("two", TestLine.publicKey("north/two"))).code())
        .isEqualTo("node-unknown");
    Body enrol = new KeyBody.Enrol("one", TestLine.publicKey("north/next"));
    assertThat(line.submit(root, line.draft(root, enrol).withMode(Mode.EXERCISE)).code())
        .isEqualTo("wrong-mode");
    assertThat(line.submit(root, line.draft(root, enrol).inLane(Lane.ROUTINE)).code())
        .isEqualTo("wrong-lane");
    assertThat(line.submit(root, takeWatchBody()).code()).isEqualTo("root-only-terms");
  }

  /**
   * Checks that a key stays revoked if its revocation is recorded before its enrolment. Both travel
   * in the urgent lane, where statements can arrive in any order.
   */
  @Test
  void revocationAppliesEvenIfRecordedBeforeEnrolment() {
    submitRevocation("north", "north/next");
    assertThat(submitEnrolment("north", "north/next").code()).isEqualTo("key-spent");
    assertThat(submitRevocation("north", "north/next").code()).isEqualTo("key-spent");
    assertThat(submitSignedWithKey("north/next", "north", takeWatchBody()).code())
        .isEqualTo("key-revoked");
  }

  @Test
  void newTermsDoNotRestoreRevokedKey() {
    submitRevocation("north", "north/one");
    line.agreeOnTerms(line.terms().draftSuccessor().build());
    assertThat(line.submit("north", takeWatchBody()).code()).isEqualTo("key-revoked");
    submitEnrolment("north", "north/next");
    line.agreeOnTerms(line.terms().draftSuccessor().build());
    assertThat(submitSignedWithKey("north/next", "north", takeWatchBody()).code())
        .as("new terms do not remove an enrolled key")
        .isEqualTo("ok");
    line.agreeOnTerms(termsWithNorthNode(line.terms(), "two"));
    assertThat(submitSignedWithKey("north/next", "north", takeWatchBody()).code())
        .as("unless the new terms remove the node that holds the key")
        .isEqualTo("unknown-key");
  }

  @GateTest
  @Test
  void keyLimitIsPerPartyUnderRulesOne() {
    TestLine rulesOneLine = TestLine.createWithRules(RulesVersion.ONE);
    TestSigner root = rulesOneLine.rootSigner("north");
    for (int i = 0; i < KeyRules.KEY_STATEMENTS_PER_PARTY_MAX; i++) {
      rulesOneLine.submitAccepted(
          root, new KeyBody.Revoke(TestLine.publicKey("north/key" + i), ""));
      rulesOneLine.submitAccepted(
          root, new KeyBody.Enrol("one", TestLine.publicKey("north/more" + i)));
    }
    assertThat(
            rulesOneLine
                .submit(root, new KeyBody.Revoke(TestLine.publicKey("north/one"), ""))
                .code())
        .isEqualTo("keys-full");
    assertThat(
            rulesOneLine
                .submit(root, new KeyBody.Enrol("one", TestLine.publicKey("north/next")))
                .code())
        .isEqualTo("keys-full");
    rulesOneLine.submitAccepted(
        rulesOneLine.rootSigner("south"), new KeyBody.Revoke(TestLine.publicKey("south/one"), ""));
  }

  @Test
  void revocationBeforeFirstTermsIsRefused() {
    TestLine lineWithoutTerms = TestLine.createUnfounded(false, "north", "south");
    lineWithoutTerms.recordGenesis();
    assertThat(
            lineWithoutTerms
                .submit(
                    lineWithoutTerms.rootSigner("north"),
                    new KeyBody.Revoke(TestLine.publicKey("north/one"), ""))
                .code())
        .isEqualTo("no-terms");
  }

  private static Terms termsWithNorthNode(Terms terms, String node) {
    List<PartyTerms> parties =
        terms.parties().stream()
            .map(each ->
                each.party().equals("north")
                    ? new PartyTerms(
                        each.party(),
                        each.rootKey(),
                        List.of(new PartyTerms.NodeKey(node, TestLine.publicKey("north/" + node))),
                        each.logKey(),
                        each.outcomeKey(),
                        each.cosignerKey(),
                        each.posts())
                    : each)
            .toList();
    return terms.draftSuccessor().set(PartyClauses.PARTIES, parties).build();
  }

  private static Body takeWatchBody() {
    return new WatchBody.Take("duty", "Anna");
  }

  private Outcome submitEnrolment(String party, String keyName) {
    return line.submit(
        line.rootSigner(party), new KeyBody.Enrol("one", TestLine.publicKey(keyName)));
  }

  private Outcome submitRevocation(String party, String keyName) {
    return line.submit(
        line.rootSigner(party), new KeyBody.Revoke(TestLine.publicKey(keyName), "stolen"));
  }

  private Outcome submitSignedWithKey(String keyName, String party, Body body) {
    TestSigner.Draft draft = line.draft(line.nodeSigner(party), body);
    draft.signingKey = TestKeys.signingKey(keyName);
    return line.submit(line.nodeSigner(party), draft);
  }
}
