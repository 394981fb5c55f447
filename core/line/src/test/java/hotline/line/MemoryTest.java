package hotline.line;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.body.Address;
import hotline.line.body.Body;
import hotline.line.body.BreachBody;
import hotline.line.body.FileBody;
import hotline.line.body.IncidentBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.NoticeBody;
import hotline.line.body.ThirdPartyBody;
import hotline.line.body.Word;
import hotline.line.body.WorkingGroupBody;
import hotline.line.fixture.AirspaceSamples;
import hotline.line.fixture.DisputeSamples;
import hotline.line.fixture.TestKeys;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.record.merkle.Merkle;
import hotline.record.statement.Basis;
import hotline.record.statement.Lane;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.testkit.LongTest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Tests that the memory used by the line's state stays bounded when one party floods the line with
 * statements of the largest allowed size.
 */
@Isolated("measures the heap")
class MemoryTest {
  private static final long BYTES_PER_MIB = 1 << 20;
  private static final String LONG_TEXT = "ю".repeat(1_000);

  private final TestLine line = TestLine.createWithTwoParties();
  private Basis basis = line.currentBasis();

  /**
   * Applies a statement directly to the line's state. This bypasses {@link TestLine}, whose copy of
   * each entry would distort the heap measurement.
   */
  private Outcome submit(String party, Body body, Lane lane) {
    TestSigner signer = line.nodeSigner(party);
    Statement statement = line.draft(signer, body).withBasis(basis).inLane(lane).sign();
    Outcome outcome =
        line.state.apply(
            new Entry(
                line.state.appliedEntryCount(),
                statement.bytes(),
                true,
                true,
                false,
                TestKeys.markVerified(statement, TestLine.publicKey(party + "/one"))));
    signer.advanceChainPast(statement);
    return outcome;
  }

  private static long usedHeapBytes() {
    for (int i = 0; i < 3; i++) {
      System.gc();
    }
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }

  /** Submits the given number of statements from South and returns the last outcome code. */
  private String submitFlood(int count, Lane lane, IntFunction<Body> bodyForIndex) {
    String lastCode = "";
    for (int i = 0; i < count; i++) {
      lastCode = submit("south", bodyForIndex.apply(i), lane).code();
    }
    return lastCode;
  }

  @LongTest
  @Test
  void floodOfLargestStatementsUsesBoundedMemory() {
    StatementId caseId =
        DisputeSamples.statementId(line.submitAccepted("south", DisputeSamples.openCaseBody()));
    StatementId incident =
        DisputeSamples.statementId(line.submitAccepted("south", DisputeSamples.openIncidentBody()));
    line.submitAccepted(
        "north", AirspaceSamples.noticeDeclaration(1, 1, AirspaceSamples.extent(46, 8, 10, 0)));
    List<StatementId> lineCheckIds = new ArrayList<>();
    for (int i = 0; i < 2_000; i++) {
      lineCheckIds.add(
          DisputeSamples.statementId(
              line.submitAccepted("north", MessageBody.Message.withoutContent(Kind.LINE_CHECK))));
    }
    basis = line.currentBasis();
    long before = usedHeapBytes();
    assertThat(submitFlood(400, Lane.ROUTINE, i -> largeMinutes(caseId, i))).isEqualTo("ok");
    assertThat(
            submitFlood(
                400, Lane.ROUTINE, _ -> new IncidentBody.Account(incident, LONG_TEXT.repeat(4))))
        .isEqualTo("room-full");
    assertThat(submitFlood(3_000, Lane.ROUTINE, _ -> largeTextMessage())).isEqualTo("ok");
    for (Word word : List.of(Word.STANDBY, Word.ROGER)) {
      assertThat(
              submitFlood(
                  lineCheckIds.size(), Lane.URGENT, i -> largeAnswer(lineCheckIds.get(i), word)))
          .isEqualTo("ok");
    }
    assertThat(submitFlood(2_000, Lane.URGENT, i -> largeAnswer(unknownStatementId(i), Word.ROGER)))
        .isEqualTo("ok");
    assertThat(submitFlood(2_000, Lane.ROUTINE, _ -> largeDispute())).isEqualTo("ok");
    assertThat(submitFlood(3_000, Lane.ROUTINE, _ -> largeBreachClaim())).isEqualTo("ok");
    assertThat(submitFlood(lineCheckIds.size(), Lane.ROUTINE, i -> relayBody(lineCheckIds.get(i))))
        .isEqualTo("ok");
    assertThat(usedHeapBytes() - before).isLessThan(25 * BYTES_PER_MIB);

    assertThat(
            submit("south", new FileBody.Close(incident, "", Optional.empty()), Lane.ROUTINE)
                .code())
        .as("closing a file is allowed even when the text budget is full")
        .isEqualTo("ok");
    assertThat(submit("north", new IncidentBody.Account(incident, LONG_TEXT), Lane.ROUTINE).code())
        .as("each party has its own text budget")
        .isEqualTo("ok");
    assertThat(
            line.state
                .messages()
                .message(lineCheckIds.getFirst())
                .orElseThrow()
                .deliveryTo("south")
                .finalAnswer())
        .as("the final answer is retained after the flood")
        .isPresent();
  }

  private static Body largeMinutes(StatementId caseId, int uniqueSuffix) {
    return new WorkingGroupBody.Minutes(
        caseId, LONG_TEXT.repeat(7) + uniqueSuffix, Optional.empty(), "chair");
  }

  private static Body largeTextMessage() {
    Address duty = new Address("north", Optional.of("duty"));
    return new MessageBody.Message(
        Kind.TEXT,
        Collections.nCopies(MessageBody.Message.ADDRESSEES_MAX, duty),
        Optional.empty(),
        Optional.of(LONG_TEXT),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        List.of());
  }

  private static Body largeAnswer(StatementId message, Word word) {
    return new MessageBody.Answer(message, word, Optional.of(LONG_TEXT), Optional.empty());
  }

  private static Body largeDispute() {
    return new NoticeBody.Dispute(
        AirspaceSamples.entityId(1),
        1,
        NoticeBody.Ground.TIME,
        LONG_TEXT.substring(LONG_TEXT.length() / 2));
  }

  private static Body largeBreachClaim() {
    return new BreachBody.Claim(
        "north",
        new BreachBody.Against.Track("two, low"),
        DisputeSamples.EVENT_TIME,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        LONG_TEXT);
  }

  private static Body relayBody(StatementId message) {
    return new ThirdPartyBody.Relay(
        new ThirdPartyBody.What.Message(message),
        new ThirdPartyBody.To.ThirdParty("civil"),
        ThirdPartyBody.Step.HANDED_ON,
        Optional.of("as agreed"));
  }

  private static StatementId unknownStatementId(int uniqueNumber) {
    return new StatementId(
        Merkle.plain(ByteBuffer.allocate(Integer.BYTES).putInt(uniqueNumber).array()));
  }
}
