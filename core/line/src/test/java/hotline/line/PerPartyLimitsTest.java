package hotline.line;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.base.RulesVersion;
import hotline.line.body.Body;
import hotline.line.body.ChannelState;
import hotline.line.body.FileBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.NoticeBody;
import hotline.line.body.Scope;
import hotline.line.body.StatusBody;
import hotline.line.body.WorkingGroupBody;
import hotline.line.casefile.ClosingStatus;
import hotline.line.casefile.TextBudget;
import hotline.line.fixture.AirspaceSamples;
import hotline.line.fixture.DisputeSamples;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.line.message.LineMessage;
import hotline.line.message.Messages;
import hotline.line.notice.Dispute;
import hotline.line.notice.Notice;
import hotline.line.terms.ConsentSubject;
import hotline.line.terms.RequiredSigners;
import hotline.record.merkle.Merkle;
import hotline.record.statement.Lane;
import hotline.record.statement.StatementId;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that, under version 2 of the rules, each party has its own quota of disputes, statuses,
 * translations and other items, so that one party cannot use up the quota of another.
 */
class PerPartyLimitsTest {
  private static TestLine threePartyLine(RulesVersion rules) {
    return TestLine.createWithRules(rules, "east", "north", "south");
  }

  @ParameterizedTest
  @EnumSource
  void disputeLimitIsPerPartyUnderRulesTwo(RulesVersion rules) {
    TestLine line = threePartyLine(rules);
    line.submitAccepted(
        "north", AirspaceSamples.noticeDeclaration(1, 1, AirspaceSamples.extent(46, 8, 10, 0)));
    for (int i = 0; i < Notice.DISPUTES_PER_PARTY_MAX; i++) {
      line.submitAccepted("east", disputeBody("east " + i));
    }
    boolean hasRulesTwo = rules.isAtLeast(RulesVersion.TWO);
    String code = hasRulesTwo ? "ok" : "too-many-disputes";
    assertThat(line.submit("south", disputeBody("south")).code()).isEqualTo(code);
    assertThat(line.submit("east", disputeBody("the latest")).code()).isEqualTo(code);
    List<Dispute> disputes =
        line.state.notices().findLive(AirspaceSamples.entityId(1)).orElseThrow().disputes();
    assertThat(disputes)
        .hasSize(hasRulesTwo ? Notice.DISPUTES_PER_PARTY_MAX + 1 : Notice.DISPUTES_PER_PARTY_MAX)
        .extracting(Dispute::reason)
        .containsAll(hasRulesTwo ? List.of("south", "the latest", "east 1") : List.of("east 0"));
  }

  /**
   * Checks that an offer can be accepted although East has scheduled the maximum number of
   * statuses. The offer covers only one zone, so it does not replace East's statuses for the whole
   * line, and East stays at its limit.
   */
  @ParameterizedTest
  @EnumSource
  void statusLimitOfOnePartyDoesNotBlockOfferUnderRulesTwo(RulesVersion rules) {
    TestLine line = threePartyLine(rules);
    line.agreeOnTerms(
        line.terms()
            .draftSuccessor()
            .set(
                RequiredSigners.CLAUSE,
                List.of(new RequiredSigners(ConsentSubject.OFFER, List.of("south"))))
            .build());
    long laterUs = line.nowUs;
    do {
      laterUs += 60 * TestLine.SECOND_US;
    } while (line.submit("east", futureSuspensionBody(laterUs)).code().equals("ok"));
    Scope zone = new Scope(Optional.of("east"), Optional.empty());
    StatementId offer =
        new StatementId(
            line.submitAccepted(
                    "north",
                    new StatusBody.Offer(
                        Optional.empty(), "Open.", laterUs, Optional.empty(), zone))
                .id());
    line.submitAccepted("east", new StatusBody.Accept(offer));
    assertThat(line.submit("south", new StatusBody.Accept(offer)).code())
        .isEqualTo(rules.isAtLeast(RulesVersion.TWO) ? "ok" : "statuses-full");
  }

  private static StatusBody futureSuspensionBody(long fromUs) {
    return new StatusBody.State(ChannelState.SUSPENDED, fromUs, Optional.empty(), "From then on.");
  }

  private static NoticeBody.Dispute disputeBody(String reason) {
    return new NoticeBody.Dispute(AirspaceSamples.entityId(1), 1, NoticeBody.Ground.TIME, reason);
  }

  @ParameterizedTest
  @EnumSource
  void translationLimitIsPerParty(RulesVersion rules) {
    TestLine line = threePartyLine(rules);
    StatementId stop = submitStop(line);
    line.submitAccepted("north", translationMessage(stop, "north"));
    for (int i = 0; i < 2 * Messages.TRANSLATIONS_PER_PARTY_MAX; i++) {
      line.submitAccepted("south", translationMessage(stop, "south " + i));
    }
    assertThat(line.state.messages().translationsOf(stop))
        .hasSize(1 + Messages.TRANSLATIONS_PER_PARTY_MAX)
        .extracting(LineMessage::party)
        .contains("north");
  }

  static MessageBody.Message translationMessage(StatementId originalMessageId, String text) {
    return new MessageBody.Message(
        Kind.TEXT,
        List.of(),
        Optional.empty(),
        Optional.of(text),
        Optional.of("en"),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.of(new MessageBody.Again.Translation(originalMessageId)));
  }

  private static StatementId submitStop(TestLine line) {
    return new StatementId(
        line.submitAccepted("south", MessageBody.Message.withoutContent(Kind.STOP)).id());
  }

  /**
   * Checks that a flood of DELIVERED receipts for unknown messages does not displace an
   * acknowledgement that is recorded before its message. A node sends such receipts automatically,
   * even for messages that never reach the record.
   */
  @GateTest
  @ParameterizedTest
  @EnumSource
  void floodOfDeliveryReceiptsDoesNotEvictEarlyAcknowledgementUnderRulesTwo(RulesVersion rules) {
    TestLine line = threePartyLine(rules);
    assertThat(recordAcknowledgementBeforeStopAndCheckRetained(line)).isTrue();
    TestSigner south = line.nodeSigner("south");
    var stop = line.draft(south, MessageBody.Message.withoutContent(Kind.STOP)).sign();
    assertThat(submitUrgentFromNorth(line, new MessageBody.Accepted(stop.id(), "duty", "Anna")))
        .isEqualTo("ok");
    for (int i = 0; i < 1_000; i++) {
      submitUrgentFromNorth(line, new MessageBody.Delivered(unknownStatementId(i)));
    }
    assertThat(submitUrgentFromNorth(line, new MessageBody.Delivered(unknownStatementId(1_000))))
        .isEqualTo(rules.isAtLeast(RulesVersion.TWO) ? "ok" : "message-unknown");
    assertThat(line.appendEntry(stop).code()).isEqualTo("ok");
    south.advanceChainPast(stop);
    assertThat(
            line.state.messages().message(stop.id()).orElseThrow().deliveryTo("north").accepted())
        .isNotNull();
    submitUrgentFromNorth(line, new MessageBody.Delivered(unknownStatementId(1_001)));
    assertThat(recordAcknowledgementBeforeStopAndCheckRetained(line))
        .isEqualTo(rules.isAtLeast(RulesVersion.TWO));
  }

  /**
   * Checks that a flood of receipts for evicted line checks does not prevent a later
   * acknowledgement from being retained. The acknowledgement is recorded before its STOP, so it
   * counts towards the same limit as those receipts: the limit on replies to unknown messages.
   */
  @GateTest
  @Test
  void acknowledgementBeforeItsMessageIsRetainedAfterFloodOfLineChecks() {
    TestLine line = TestLine.createWithRules(RulesVersion.TWO);
    List<StatementId> checks = new ArrayList<>();
    for (int i = 0; i < 11_100; i++) {
      Outcome check =
          line.submitAccepted("south", MessageBody.Message.withoutContent(Kind.LINE_CHECK));
      checks.add(new StatementId(check.id()));
    }
    for (StatementId each : checks.subList(0, 1_100)) {
      assertThat(submitUrgentFromNorth(line, new MessageBody.Delivered(each))).isEqualTo("ok");
    }
    assertThat(recordAcknowledgementBeforeStopAndCheckRetained(line)).isTrue();
  }

  private static StatementId unknownStatementId(int uniqueNumber) {
    return new StatementId(
        Merkle.plain(ByteBuffer.allocate(Integer.BYTES).putInt(uniqueNumber).array()));
  }

  private static String submitUrgentFromNorth(TestLine line, Body body) {
    TestSigner north = line.nodeSigner("north");
    return line.submit(north, line.draft(north, body).inLane(Lane.URGENT)).code();
  }

  /**
   * Records North's acknowledgement of a STOP before the STOP itself, and returns whether the
   * acknowledgement is attached to the STOP afterwards.
   */
  private static boolean recordAcknowledgementBeforeStopAndCheckRetained(TestLine line) {
    TestSigner south = line.nodeSigner("south");
    var stop = line.draft(south, MessageBody.Message.withoutContent(Kind.STOP)).sign();
    submitUrgentFromNorth(line, new MessageBody.Accepted(stop.id(), "duty", "Anna"));
    line.appendEntry(stop);
    south.advanceChainPast(stop);
    return line.state.messages().message(stop.id()).orElseThrow().deliveryTo("north").accepted()
        != null;
  }

  @ParameterizedTest
  @EnumSource
  void incidentCanBeClosedAfterManyReopeningsUnderRulesTwo(RulesVersion rules) {
    TestLine line = TestLine.createWithRules(rules);
    StatementId fileId =
        DisputeSamples.statementId(line.submitAccepted("north", DisputeSamples.openIncidentBody()));
    for (int i = 0; i < 16; i++) {
      line.submitAccepted("north", closeBody(fileId));
      line.submitAccepted(
          "north", new FileBody.Reopen(fileId, "the tape was found", Optional.empty()));
    }
    boolean hasRulesTwo = rules.isAtLeast(RulesVersion.TWO);
    assertThat(line.submit("north", closeBody(fileId)).code())
        .isEqualTo(hasRulesTwo ? "ok" : "said-enough");
    assertThat(line.submit("south", closeBody(fileId)).code()).isEqualTo("ok");
    ClosingStatus closings = line.state.motionsAndTasks().closingStatus(fileId);
    assertThat(closings.closed()).isEqualTo(hasRulesTwo);
    assertThat(closings.said()).as("the most recent closing statements are retained").hasSize(33);
  }

  private static FileBody.Close closeBody(StatementId fileId) {
    return new FileBody.Close(fileId, "", Optional.empty());
  }

  /**
   * Checks that the 8 MiB limit on the text in incidents and working group cases applies to each
   * party separately.
   */
  @LongTest
  @ParameterizedTest
  @EnumSource
  void memoryLimitForIncidentsAndCasesIsPerPartyUnderRulesTwo(RulesVersion rules) {
    TestLine line = TestLine.createWithRules(rules);
    List<StatementId> files =
        List.of(
            DisputeSamples.statementId(line.submitAccepted("north", DisputeSamples.openCaseBody())),
            DisputeSamples.statementId(
                line.submitAccepted("north", DisputeSamples.openCaseBody())));
    String longest = "ю".repeat(WorkingGroupBody.Minutes.MINUTES_LENGTH_MAX);
    String last = "";
    for (int i = 0; i < 600; i++) {
      last =
          line.submit(
                  "north",
                  new WorkingGroupBody.Minutes(
                      files.get(i % 2), longest, Optional.empty(), "chair"))
              .code();
    }
    assertThat(last).isEqualTo(rules.isAtLeast(RulesVersion.TWO) ? "room-full" : "ok");
    assertThat(line.state.motionsAndTasks().textBudgetBytesUsed("north"))
        .isGreaterThan(TextBudget.BYTES_PER_PARTY_MAX - 2L * longest.length() - 1_000);
    assertThat(line.submit("south", DisputeSamples.proposalBody(files.getFirst())).code())
        .isEqualTo("ok");
  }
}
