package hotline.line;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.body.ChainBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.WatchBody;
import hotline.line.fixture.TestKeys;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.record.signature.PublicKey;
import hotline.record.statement.LineId;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Tests which statements are admitted to the record, using real signatures. */
class AdmissionTest {
  private final TestLine line = TestLine.createWithParties(true, "north", "south");
  private final TestSigner north = line.nodeSigner("north");

  @Test
  void validStatementIsAdmittedOnceAndThenReportedAsDuplicate() {
    Statement takeWatch = draftWatchTakeStatement().sign();
    assertThat(Admission.check(line.state, takeWatch, false, Optional.empty()))
        .isEqualTo(new Admission.Admit());
    long index = line.appendEntry(takeWatch).index();
    assertThat(Admission.check(line.state, takeWatch, false, Optional.empty()))
        .isEqualTo(new Admission.Duplicate(OptionalLong.of(index)));
    assertThat(line.appendEntry(takeWatch).verdict()).isEqualTo(Verdict.VOID);
  }

  @Test
  void wrongLineKeyOrSignatureIsRefusedWithSpecificCode() {
    TestSigner.Draft wrongLine = draftWatchTakeStatement();
    wrongLine.lineId = LineId.of(new byte[LineId.BYTES]);
    assertThat(admissionResultCode(wrongLine.sign())).isEqualTo("wrong-line");

    TestSigner.Draft unknownKey = draftWatchTakeStatement();
    unknownKey.signingKey = TestKeys.signingKey("stranger");
    assertThat(admissionResultCode(unknownKey.sign())).isEqualTo("unknown-key");

    TestSigner.Draft southsKey = draftWatchTakeStatement();
    southsKey.signingKey = TestKeys.signingKey("south/one");
    assertThat(admissionResultCode(southsKey.sign())).isEqualTo("unknown-key");

    TestSigner.Draft unsigned = draftWatchTakeStatement();
    unsigned.signingKey = new TestKeys.ZeroSignatureSigner(TestLine.publicKey("north/one"));
    assertThat(admissionResultCode(unsigned.sign())).isEqualTo("bad-signature");
  }

  @Test
  void earlierSignatureCheckIsReusedOnlyForSameStatementAndValidKey() {
    TestSigner.Draft draft = draftWatchTakeStatement();
    draft.signingKey = new TestKeys.ZeroSignatureSigner(TestLine.publicKey("north/one"));
    Statement unsigned = draft.sign();
    PublicKey correctKey = TestLine.publicKey("north/one");
    assertThat(checkAdmission(unsigned, new VerifiedSignature(unsigned.id(), correctKey)))
        .isEqualTo(new Admission.Admit());
    assertThat(
            checkAdmission(
                unsigned, new VerifiedSignature(unsigned.id(), TestLine.publicKey("south/one"))))
        .isInstanceOf(Admission.Refuse.class);
    assertThat(
            checkAdmission(
                unsigned, new VerifiedSignature(StatementId.of(new byte[32]), correctKey)))
        .isInstanceOf(Admission.Refuse.class);
  }

  @Test
  void statementThatBreaksChainIsRefusedWithoutConsumingSequenceNumber() {
    TestSigner.Draft gap = draftWatchTakeStatement();
    gap.sequence += 5;
    assertThat(admissionResultCode(gap.sign())).isEqualTo("gap");
    TestSigner.Draft backwards = draftWatchTakeStatement().withTime(TestLine.START_US - 1);
    assertThat(admissionResultCode(backwards.sign())).isEqualTo("time-went-back");
    assertThat(line.appendEntry(gap.sign()).verdict()).isEqualTo(Verdict.VOID);
    assertThat(line.submit(north, new WatchBody.Take("duty", "Anna")).code()).isEqualTo("ok");
  }

  @Test
  void withdrawalReplacesStatementThatIsNotYetRecorded() {
    TestSigner.Draft original = draftWatchTakeStatement();
    Statement unsent = original.sign();
    Outcome withdrawn = line.submit(north, new ChainBody.Withdraw(unsent.id()));
    assertThat(withdrawn.code()).isEqualTo("ok");
    assertThat(admissionResultCode(unsent)).isEqualTo("withdrawn");
    assertThat(line.submit(north, new WatchBody.Take("duty", "Boris")).code())
        .as("the next statement links to the original")
        .isEqualTo("ok");
    assertThat(line.state.watches().watchAt("north", "duty").orElseThrow().officer())
        .isEqualTo("Boris");
  }

  @Test
  void urgentStatementsAreAcceptedOutOfOrder() {
    TestSigner.Draft late = line.draft(north, MessageBody.Message.withoutContent(Kind.STOP));
    TestSigner.Draft early = line.draft(north, MessageBody.Message.withoutContent(Kind.STOP));
    late.sequence = 7;
    early.sequence = 3;
    assertThat(line.submit(north, late).code()).isEqualTo("ok");
    assertThat(line.submit(north, early).code()).isEqualTo("ok");
    assertThat(line.appendEntry(early.sign()).code()).isEqualTo("duplicate");
  }

  @Test
  void statementRefusedByRuleConsumesItsSequenceNumber() {
    assertThat(line.submit(north, new WatchBody.Take("attic", "Anna")).code())
        .isEqualTo("post-unknown");
    assertThat(line.submit(north, new WatchBody.Take("duty", "Anna")).code()).isEqualTo("ok");
  }

  @Test
  void statementOfUnknownKindIsRefusedAndNotTreatedAsVoid() {
    for (TestSigner.Draft draft :
        List.of(
            draftWatchTakeStatement(),
            line.draft(north, MessageBody.Message.withoutContent(Kind.STOP)))) {
      draft.kindCode = 69;
      Outcome outcome = line.submit(north, draft);
      assertThat(outcome.verdict()).isEqualTo(Verdict.REFUSED);
      assertThat(outcome.code()).isEqualTo("unknown-kind");
    }
  }

  private TestSigner.Draft draftWatchTakeStatement() {
    return line.draft(north, new WatchBody.Take("duty", "Anna"));
  }

  private String admissionResultCode(Statement statement) {
    return switch (Admission.check(line.state, statement, false, Optional.empty())) {
      case Admission.Admit() -> "admitted";
      case Admission.Duplicate _ -> "duplicate";
      case Admission.Refuse(String code, Sentence sentence) -> {
        assertThat(sentence).isNotBlank();
        yield code;
      }
    };
  }

  private Admission checkAdmission(Statement statement, VerifiedSignature verifiedSignature) {
    return Admission.check(line.state, statement, false, Optional.of(verifiedSignature));
  }
}
