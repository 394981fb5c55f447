package hotline.line;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.base.NoticeRef;
import hotline.line.base.RulesVersion;
import hotline.line.body.Body;
import hotline.line.body.BreachBody;
import hotline.line.body.ChannelState;
import hotline.line.body.EventTime;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.NoticeBody;
import hotline.line.body.StatusBody;
import hotline.line.body.WatchBody;
import hotline.line.body.Word;
import hotline.line.fixture.AirspaceSamples;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.record.statement.Lane;
import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests that statements in exercise mode and in live mode do not affect each other under version 2
 * of the rules, and shows where they do under version 1.
 */
class ModesTest {
  private static final NoticeRef SAMPLE_NOTICE_REF = new NoticeRef(AirspaceSamples.entityId(1), 1);

  private final TestLine lineWithRulesVersion1 = TestLine.createWithRules(RulesVersion.ONE);
  private final TestLine lineWithRulesVersion2 = TestLine.createWithRules(RulesVersion.TWO);

  @Test
  void replyMustHaveSameModeAsItsMessage() {
    for (TestLine line : List.of(lineWithRulesVersion1, lineWithRulesVersion2)) {
      StatementId stop =
          submitExpectingAcceptance(
              line, "south", MessageBody.Message.withoutContent(Kind.STOP), Mode.LIVE);
      MessageBody.Accepted accepted = new MessageBody.Accepted(stop, "duty", "Anna");
      assertThat(submitAndGetOutcomeCode(line, "north", accepted, Mode.EXERCISE))
          .isEqualTo(expectedOutcomeCodeForWrongMode(line));
      assertThat(submitAndGetOutcomeCode(line, "north", accepted, Mode.LIVE))
          .isEqualTo(line == lineWithRulesVersion1 ? "already-said" : "ok");
      assertThat(
              submitAndGetOutcomeCode(line, "north", answerBody(stop, Word.WILCO), Mode.EXERCISE))
          .isEqualTo(expectedOutcomeCodeForWrongMode(line));
      assertThat(submitAndGetOutcomeCode(line, "north", answerBody(stop, Word.UNABLE), Mode.LIVE))
          .isEqualTo(line == lineWithRulesVersion1 ? "already-said" : "ok");
    }
  }

  @Test
  void replyRecordedBeforeItsMessageIsAttachedOnlyIfModesMatch() {
    for (TestLine line : List.of(lineWithRulesVersion1, lineWithRulesVersion2)) {
      TestSigner south = line.nodeSigner("south");
      var stop = line.draft(south, MessageBody.Message.withoutContent(Kind.STOP)).sign();
      MessageBody.Accepted drill = new MessageBody.Accepted(stop.id(), "duty", "Trainee");
      assertThat(submitAndGetOutcomeCode(line, "north", drill, Mode.EXERCISE)).isEqualTo("ok");
      line.appendEntry(stop);
      var accepted =
          line.state.messages().message(stop.id()).orElseThrow().deliveryTo("north").accepted();
      assertThat(accepted == null).isEqualTo(line == lineWithRulesVersion2);
    }
  }

  @Test
  void lineCheckIsAnsweredOnlyInItsOwnMode() {
    StatementId check =
        submitExpectingAcceptance(
            lineWithRulesVersion2,
            "south",
            MessageBody.Message.withoutContent(Kind.LINE_CHECK),
            Mode.LIVE);
    assertThat(
            submitAndGetOutcomeCode(
                lineWithRulesVersion2, "north", answerBody(check, Word.ROGER), Mode.EXERCISE))
        .isEqualTo("wrong-mode");
    assertThat(lineWithRulesVersion2.state.messages().latestAnsweredLineCheck("north")).isEmpty();
    assertThat(
            submitAndGetOutcomeCode(
                lineWithRulesVersion2, "north", answerBody(check, Word.ROGER), Mode.LIVE))
        .isEqualTo("ok");
    assertThat(lineWithRulesVersion2.state.messages().latestAnsweredLineCheck("north")).isPresent();
  }

  @Test
  void liveAndExerciseModesHaveSeparateWatches() {
    for (TestLine line : List.of(lineWithRulesVersion1, lineWithRulesVersion2)) {
      line.submitAccepted("north", new WatchBody.Take("duty", "Anna"));
      assertThat(
              submitAndGetOutcomeCode(
                  line, "north", new WatchBody.Take("duty", "Trainee"), Mode.EXERCISE))
          .isEqualTo("ok");
      assertThat(line.state.watches().watchAt("north", "duty").orElseThrow().officer())
          .isEqualTo(line == lineWithRulesVersion1 ? "Trainee" : "Anna");
      assertThat(
              submitAndGetOutcomeCode(
                  line, "north", new WatchBody.Handover("duty", "Boris", List.of()), Mode.TEST))
          .isEqualTo(line == lineWithRulesVersion1 ? "ok" : "no-watch");
    }
  }

  @Test
  void statementAboutNoticeMustHaveSameModeAsNotice() {
    for (TestLine line : List.of(lineWithRulesVersion1, lineWithRulesVersion2)) {
      line.submitAccepted(
          "south", AirspaceSamples.noticeDeclaration(1, 1, AirspaceSamples.extent(46, 8, 10, 0)));
      Body dispute =
          new NoticeBody.Dispute(
              SAMPLE_NOTICE_REF.entity(), 1, NoticeBody.Ground.TIME, "an exercise");
      assertThat(submitAndGetOutcomeCode(line, "north", dispute, Mode.EXERCISE))
          .isEqualTo(expectedOutcomeCodeForWrongMode(line));
      assertThat(submitAndGetOutcomeCode(line, "north", dispute, Mode.LIVE)).isEqualTo("ok");
      assertThat(
              submitAndGetOutcomeCode(line, "north", messageAboutNotice(Kind.QUERY), Mode.EXERCISE))
          .isEqualTo(expectedOutcomeCodeForWrongMode(line));
      assertThat(
              submitAndGetOutcomeCode(
                  line, "north", messageAboutNotice(Kind.WARNING), Mode.EXERCISE))
          .as("an urgent message is never refused because of the notice's mode")
          .isEqualTo("ok");
      line.submitAccepted("south", new NoticeBody.End(SAMPLE_NOTICE_REF.entity(), 1));
      assertThat(submitAndGetOutcomeCode(line, "north", breachClaim(), Mode.EXERCISE))
          .isEqualTo(expectedOutcomeCodeForWrongMode(line));
      assertThat(submitAndGetOutcomeCode(line, "north", breachClaim(), Mode.LIVE)).isEqualTo("ok");
    }
  }

  @Test
  void liveSuspensionDoesNotBlockExercise() {
    for (TestLine line : List.of(lineWithRulesVersion1, lineWithRulesVersion2)) {
      line.submitAccepted(
          "south", new StatusBody.State(ChannelState.SUSPENDED, 0, Optional.empty(), "words"));
      Body notice = AirspaceSamples.noticeDeclaration(1, 1, AirspaceSamples.extent(46, 8, 10, 0));
      assertThat(submitAndGetOutcomeCode(line, "north", notice, Mode.LIVE)).isEqualTo("suspended");
      assertThat(submitAndGetOutcomeCode(line, "north", notice, Mode.EXERCISE))
          .isEqualTo(line == lineWithRulesVersion1 ? "suspended" : "ok");
    }
  }

  @Test
  void translationAttachesOnlyToMessageOfSameMode() {
    StatementId text =
        submitExpectingAcceptance(
            lineWithRulesVersion2,
            "south",
            MessageBody.Message.withoutContent(Kind.TEXT),
            Mode.LIVE);
    MessageBody.Message bare = MessageBody.Message.withoutContent(Kind.TEXT);
    MessageBody.Message translation =
        new MessageBody.Message(
            Kind.TEXT,
            bare.to(),
            bare.replyByUs(),
            Optional.of("words"),
            Optional.of("fr"),
            bare.position(),
            bare.band(),
            bare.notices(),
            bare.passedUs(),
            Optional.of(new MessageBody.Again.Translation(text)));
    assertThat(submitAndGetOutcomeCode(lineWithRulesVersion2, "north", translation, Mode.EXERCISE))
        .isEqualTo("ok");
    assertThat(lineWithRulesVersion2.state.messages().translationsOf(text)).isEmpty();
    assertThat(submitAndGetOutcomeCode(lineWithRulesVersion2, "north", translation, Mode.LIVE))
        .isEqualTo("ok");
    assertThat(lineWithRulesVersion2.state.messages().translationsOf(text)).hasSize(1);
  }

  private String expectedOutcomeCodeForWrongMode(TestLine line) {
    return line == lineWithRulesVersion1 ? "ok" : "wrong-mode";
  }

  private static MessageBody.Message messageAboutNotice(Kind kind) {
    return new MessageBody.Message(
        kind,
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        List.of(SAMPLE_NOTICE_REF));
  }

  private static BreachBody.Claim breachClaim() {
    return new BreachBody.Claim(
        "south",
        new BreachBody.Against.Declared(SAMPLE_NOTICE_REF),
        new EventTime(TestLine.START_US, TestLine.START_US),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        "words");
  }

  private static MessageBody.Answer answerBody(StatementId message, Word word) {
    return new MessageBody.Answer(message, word, Optional.empty(), Optional.empty());
  }

  private static StatementId submitExpectingAcceptance(
      TestLine line, String party, Body body, Mode mode) {
    Outcome outcome = submit(line, party, body, mode);
    assertThat(outcome.code()).isEqualTo("ok");
    return new StatementId(outcome.id());
  }

  private static String submitAndGetOutcomeCode(TestLine line, String party, Body body, Mode mode) {
    return submit(line, party, body, mode).code();
  }

  private static Outcome submit(TestLine line, String party, Body body, Mode mode) {
    TestSigner signer = line.nodeSigner(party);
    TestSigner.Draft draft = line.draft(signer, body).withMode(mode);
    boolean urgent = body instanceof MessageBody.Reply;
    return line.submit(signer, urgent ? draft.inLane(Lane.URGENT) : draft);
  }
}
