package hotline.line.key;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.Outcome;
import hotline.line.RecordCheck;
import hotline.line.base.RulesVersion;
import hotline.line.body.Body;
import hotline.line.body.KeyBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.WatchBody;
import hotline.line.fixture.Seeds;
import hotline.line.fixture.TestKeys;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.line.rule.OrderedStatement;
import hotline.record.statement.Lane;
import hotline.record.statement.Mode;
import hotline.record.statement.Officer;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests the signatures of officers that are embedded in a node's statements. An officer's key is
 * valid only from its enrolment until its revocation, and each signature may be used only once.
 */
@GateTest
class OfficerTest {
  private static final Body TAKE_WATCH_BODY = new WatchBody.Take("duty", "Anna");
  private static final Body STOP_BODY = MessageBody.Message.withoutContent(Kind.STOP);

  private final TestLine line = TestLine.createWithParties(true, "north", "south");

  @Test
  void statementSignedByEnrolledOfficerIsAcceptedAndAttributed() {
    enrolOfficer("north", "Anna", "anna");
    Outcome outcome = submitAsOfficer("north", TAKE_WATCH_BODY, "anna", 1);
    assertThat(outcome.code()).isEqualTo("ok");
    assertThat(describeSigningOfficer(outcome)).isEqualTo("Anna");
    assertThat(describeSigningOfficer(line.submit("north", TAKE_WATCH_BODY)))
        .as("a statement that only the node signed")
        .isEqualTo("nobody");
    assertThat(describeSigningOfficer(submitAsOfficer("north", STOP_BODY, "anna", 2)))
        .isEqualTo("Anna");
  }

  @Test
  void officerKeyNotEnrolledByPartyIsRefused() {
    assertThat(submitAsOfficer("north", TAKE_WATCH_BODY, "anna", 1).code())
        .isEqualTo("officer-unknown");
    enrolOfficer("south", "Anna", "anna");
    assertThat(submitAsOfficer("north", TAKE_WATCH_BODY, "anna", 2).code())
        .as("an officer of another party")
        .isEqualTo("officer-unknown");
    assertThat(submitAsOfficer("south", TAKE_WATCH_BODY, "anna", 3).code()).isEqualTo("ok");
    assertThat(line.submit("north", TAKE_WATCH_BODY).code())
        .as("the chain continues after a refusal")
        .isEqualTo("ok");
  }

  @Test
  void revokingOfficerKeyAffectsLaterStatementsButNotEarlierOnes() {
    enrolOfficer("north", "Anna", "anna");
    Outcome before = submitAsOfficer("north", TAKE_WATCH_BODY, "anna", 1);
    Outcome revoked =
        line.submit(
            line.rootSigner("north"),
            new KeyBody.Revoke(TestLine.publicKey("anna"), "lost telephone"));
    assertThat(revoked.code()).isEqualTo("ok");
    Outcome after = submitAsOfficer("north", TAKE_WATCH_BODY, "anna", 2);
    assertThat(after.code()).isEqualTo("officer-revoked");
    assertThat(after.sentence()).contains("entry " + revoked.index()).contains("Anna");
    assertThat(describeSigningOfficer(before)).isEqualTo("Anna");
    assertThat(describeSigningOfficer(after)).isEqualTo("officer-revoked");
    assertThat(line.submit(line.rootSigner("north"), officerEnrolmentBody("Anna", "anna")).code())
        .isEqualTo("key-spent");

    RecordCheck check = new RecordCheck(line.lineId(), line::merkleRootAt);
    line.entries.forEach(entry -> assertThat(check.checkNext(entry)).isEmpty());
  }

  @Test
  void officerSignatureMustMatchContentAndBeRecent() {
    enrolOfficer("north", "Anna", "anna");
    TestSigner.Draft other =
        line.draft(line.nodeSigner("north"), TAKE_WATCH_BODY)
            .signAsOfficer(TestKeys.signingKey("anna"), 1);
    other.content = new WatchBody.Take("duty", "Mallory").content();
    assertThat(line.submit(line.nodeSigner("north"), other).code()).isEqualTo("officer-signature");

    for (long agoUs : new long[] {-1, 600_000_001}) {
      TestSigner.Draft draft = line.draft(line.nodeSigner("north"), TAKE_WATCH_BODY);
      draft.signAsOfficer(TestKeys.signingKey("anna"), 2 + agoUs, draft.timeUs - agoUs);
      assertThat(line.submit(line.nodeSigner("north"), draft).code()).isEqualTo("officer-stale");
    }
    TestSigner.Draft draft = line.draft(line.nodeSigner("north"), TAKE_WATCH_BODY);
    draft.signAsOfficer(TestKeys.signingKey("anna"), 9, draft.timeUs - 600_000_000);
    assertThat(line.submit(line.nodeSigner("north"), draft).code()).isEqualTo("ok");
  }

  @Test
  void officerSignatureCannotBeReusedEvenAfterRefusal() {
    enrolOfficer("north", "Anna", "anna");
    Officer signature =
        officerSignatureAt(line.draft(line.nodeSigner("north"), TAKE_WATCH_BODY).timeUs);
    assertThat(submitWithOfficerSignature(signature).code()).isEqualTo("ok");
    assertThat(submitWithOfficerSignature(signature).code()).isEqualTo("officer-replayed");

    // The rules refuse the next statement, because the post that it names does not exist.
    Body unknownPost = new WatchBody.Take("nowhere", "Anna");
    TestSigner.Draft draft =
        line.draft(line.nodeSigner("north"), unknownPost)
            .signAsOfficer(TestKeys.signingKey("anna"), 7);
    assertThat(line.submit(line.nodeSigner("north"), draft).code()).isEqualTo("post-unknown");
    TestSigner.Draft again = line.draft(line.nodeSigner("north"), unknownPost);
    again.officerSignature = draft.officerSignature;
    assertThat(line.submit(line.nodeSigner("north"), again).code()).isEqualTo("officer-replayed");
  }

  @Test
  void officerSignatureCannotBeReplayedAfterItsNonceIsEvicted() {
    enrolOfficer("north", "Anna", "anna");
    long firstUs = line.nowUs + 1;
    Officer first = officerSignatureAt(firstUs);
    assertThat(submitWithOfficerSignature(first).code()).isEqualTo("ok");
    for (int i = 0; i < 257; i++) {
      TestSigner.Draft draft = line.draft(line.nodeSigner("north"), TAKE_WATCH_BODY);
      assertThat(
              line.submit(
                      line.nodeSigner("north"),
                      draft.signAsOfficer(TestKeys.signingKey("anna"), 100 + i, firstUs + i + 1))
                  .code())
          .isEqualTo("ok");
    }
    assertThat(submitWithOfficerSignature(first).code()).isEqualTo("officer-replayed");
  }

  @Test
  void stopIsAcceptedDespiteInvalidOfficerKey() {
    Outcome unknown = submitAsOfficer("north", STOP_BODY, "anna", 1);
    enrolOfficer("north", "Anna", "anna");
    Outcome revoked =
        line.submit(line.rootSigner("north"), new KeyBody.Revoke(TestLine.publicKey("anna"), ""));
    assertThat(revoked.code()).isEqualTo("ok");
    Outcome late = submitAsOfficer("north", STOP_BODY, "anna", 2);
    assertThat(unknown.code()).isEqualTo("ok");
    assertThat(describeSigningOfficer(unknown)).isEqualTo("officer-unknown");
    assertThat(late.code()).isEqualTo("ok");
    assertThat(describeSigningOfficer(late)).isEqualTo("officer-revoked");
    assertThat(line.state.messages().retainedMessages()).hasSize(2);
  }

  @Test
  void officerEnrolmentRequiresRootKeyAndUnusedKey() {
    assertThat(line.submit("north", officerEnrolmentBody("Anna", "anna")).code())
        .isEqualTo("keys-by-root");
    assertThat(
            line.submit(line.rootSigner("north"), officerEnrolmentBody("Anna", "north/one")).code())
        .isEqualTo("key-known");
    enrolOfficer("north", "Anna", "anna");
    assertThat(
            line.submit(
                    line.rootSigner("north"), new KeyBody.Enrol("one", TestLine.publicKey("anna")))
                .code())
        .isEqualTo("key-known");
    TestSigner.Draft asNode = line.draft(line.nodeSigner("north"), TAKE_WATCH_BODY);
    asNode.signingKey = TestKeys.signingKey("anna");
    assertThat(line.submit(line.nodeSigner("north"), asNode).code())
        .as("an officer's key cannot be used as a node key")
        .isEqualTo("unknown-key");
  }

  /**
   * Submits random enrolments, revocations and officer-signed statements, and compares their
   * outcomes with an independent model of the enrolled keys, revoked keys and used nonces.
   */
  @Test
  void officerKeyValidityMatchesModelForRandomHistories() {
    Seeds.scaledToSuite(8)
        .forEach(seed -> {
          Chance chance = Chance.of(seed);
          TestLine randomLine = TestLine.createWithParties(true, "north", "south");
          Map<String, Set<String>> keySetsByLabel = new HashMap<>();
          for (int i = 0; i < 60; i++) {
            String party = chance.pick(List.of("north", "south"));
            String name = chance.pick(List.of("a", "b", "c"));
            Set<String> enrolledKeys = keySetsByLabel.computeIfAbsent(party, _ -> new HashSet<>());
            Set<String> revokedKeys =
                keySetsByLabel.computeIfAbsent("gone " + party, _ -> new HashSet<>());
            Set<String> usedNonces =
                keySetsByLabel.computeIfAbsent("used " + party, _ -> new HashSet<>());
            String failureContext = "seed %d, step %d".formatted(seed, i);
            switch ((int) chance.between(0, 3)) {
              case 0 -> {
                String code =
                    randomLine
                        .submit(randomLine.rootSigner(party), officerEnrolmentBody(name, name))
                        .code();
                assertThat(code)
                    .as(failureContext)
                    .isEqualTo(
                        revokedKeys.contains(name)
                            ? "key-spent"
                            : enrolledKeys.add(name) ? "ok" : "key-known");
              }
              case 1 -> {
                Body revoke = new KeyBody.Revoke(TestLine.publicKey(name), "");
                assertThat(randomLine.submit(randomLine.rootSigner(party), revoke).code())
                    .as(failureContext)
                    .isEqualTo(revokedKeys.add(name) ? "ok" : "key-spent");
              }
              default -> {
                long nonce = chance.between(0, 5);
                TestSigner.Draft draft =
                    randomLine.draft(randomLine.nodeSigner(party), TAKE_WATCH_BODY);
                draft.signAsOfficer(TestKeys.signingKey(name), nonce);
                String expected =
                    !enrolledKeys.contains(name)
                        ? "officer-unknown"
                        : revokedKeys.contains(name)
                            ? "officer-revoked"
                            : usedNonces.add(name + nonce) ? "ok" : "officer-replayed";
                assertThat(randomLine.submit(randomLine.nodeSigner(party), draft).code())
                    .as(failureContext)
                    .isEqualTo(expected);
              }
            }
          }
          RecordCheck check = new RecordCheck(randomLine.lineId(), randomLine::merkleRootAt);
          for (int i = 0; i < randomLine.entries.size(); i++) {
            assertThat(
                    check.checkNext(randomLine.entries.get(i), randomLine.outcomes.get(i).bytes()))
                .isEmpty();
          }
        });
  }

  private Officer officerSignatureAt(long timeUs) {
    Officer.Act act =
        new Officer.Act(TAKE_WATCH_BODY.kind().code(), Mode.LIVE, TAKE_WATCH_BODY.content());
    return Officer.sign(TestKeys.signingKey("anna"), line.lineId(), new byte[16], timeUs, act);
  }

  private Outcome submitWithOfficerSignature(Officer officerSignature) {
    TestSigner.Draft draft = line.draft(line.nodeSigner("north"), TAKE_WATCH_BODY);
    draft.officerSignature = officerSignature;
    return line.submit(line.nodeSigner("north"), draft);
  }

  private static KeyBody.EnrolOfficer officerEnrolmentBody(String officerName, String keyName) {
    return new KeyBody.EnrolOfficer(officerName, TestLine.publicKey(keyName));
  }

  private void enrolOfficer(String party, String officerName, String keyName) {
    Outcome outcome =
        line.submit(line.rootSigner(party), officerEnrolmentBody(officerName, keyName));
    assertThat(outcome.code()).isEqualTo("ok");
  }

  private Outcome submitAsOfficer(String party, Body body, String officerKeyName, long nonce) {
    TestSigner signer = line.nodeSigner(party);
    return line.submit(
        signer, line.draft(signer, body).signAsOfficer(TestKeys.signingKey(officerKeyName), nonce));
  }

  /**
   * Returns the name of the officer who signed the entry with the given outcome, as judged by the
   * current state. Returns "nobody" if no officer signed it, and the refusal code if the officer's
   * signature is invalid.
   */
  private String describeSigningOfficer(Outcome outcome) {
    Statement statement = (Statement) Statements.parse(line.entries.get((int) outcome.index()));
    assertThat(statement.header().chain().lane()).isIn(Lane.URGENT, Lane.ROUTINE);
    return switch (line.state
        .keys()
        .checkOfficerSignature(
            new OrderedStatement(outcome.index(), statement, RulesVersion.ONE))) {
      case OfficerCheck.None _ -> "nobody";
      case OfficerCheck.Signed signed -> Objects.requireNonNull(signed.officerKey().officer());
      case OfficerCheck.Invalid bad -> bad.refusal().refusal().code();
    };
  }
}
