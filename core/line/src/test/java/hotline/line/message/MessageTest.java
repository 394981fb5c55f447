package hotline.line.message;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.Outcome;
import hotline.line.base.NoticeRef;
import hotline.line.base.RulesVersion;
import hotline.line.body.Address;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.Word;
import hotline.line.fixture.AirspaceSamples;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.record.statement.Lane;
import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;
import hotline.testkit.GateTest;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests messages and the four kinds of reply to them, which report that a message was delivered,
 * displayed, acknowledged or answered.
 */
class MessageTest {
  private final TestLine line = TestLine.createWithParties(false, "east", "north", "south");

  @Test
  void eachDeliveryStepRecordsItsTimeAndPost() {
    StatementId stop = sendMessage("south", MessageBody.Message.withoutContent(Kind.STOP));
    assertThat(findDelivery(stop, "north").delivered()).isNull();
    assertThat(submitReply("north", Lane.URGENT, new MessageBody.Delivered(stop))).isEqualTo("ok");
    long deliveredUs = line.nowUs;
    assertThat(submitReply("north", Lane.URGENT, new MessageBody.Displayed(stop, "duty")))
        .isEqualTo("ok");
    assertThat(submitReply("north", Lane.URGENT, new MessageBody.Accepted(stop, "watch", "Anna")))
        .isEqualTo("ok");
    assertThat(submitReply("north", Lane.URGENT, answerBody(stop, Word.WILCO))).isEqualTo("ok");
    Delivery north = findDelivery(stop, "north");
    assertThat(north.delivered()).isEqualTo(new Delivery.Step(deliveredUs, null, null, Mode.LIVE));
    assertThat(north.displayed())
        .isEqualTo(new Delivery.Step(deliveredUs + TestLine.SECOND_US, "duty", null, Mode.LIVE));
    assertThat(north.accepted())
        .isEqualTo(
            new Delivery.Step(deliveredUs + 2 * TestLine.SECOND_US, "watch", "Anna", Mode.LIVE));
    assertThat(north.finalAnswer().orElseThrow().word()).isEqualTo(Word.WILCO);
    assertThat(findDelivery(stop, "east").delivered())
        .as("a party that has not replied has no receipt")
        .isNull();
  }

  @Test
  void repeatedReplyIsRefusedAndChangesNothing() {
    StatementId stop = sendMessage("south", MessageBody.Message.withoutContent(Kind.STOP));
    for (MessageBody.Reply reply :
        List.of(
            new MessageBody.Delivered(stop),
            new MessageBody.Displayed(stop, "duty"),
            new MessageBody.Accepted(stop, "duty", "Anna"),
            answerBody(stop, Word.ROGER))) {
      assertThat(submitReply("north", Lane.URGENT, reply)).isEqualTo("ok");
      Delivery before = findDelivery(stop, "north");
      assertThat(submitReply("north", Lane.URGENT, reply)).isEqualTo("already-said");
      assertThat(findDelivery(stop, "north")).isEqualTo(before);
    }
  }

  @Test
  void standbyAnswerAllowsFurtherAnswersButFinalAnswerDoesNot() {
    StatementId query = sendMessage("south", MessageBody.Message.withoutContent(Kind.QUERY));
    for (int i = 1; i < Delivery.ANSWERS_PER_PARTY_MAX; i++) {
      assertThat(submitReply("north", Lane.ROUTINE, answerBody(query, Word.STANDBY)))
          .isEqualTo("ok");
    }
    assertThat(submitReply("north", Lane.ROUTINE, answerBody(query, Word.STANDBY)))
        .as("the last allowed answer is reserved for a final answer")
        .isEqualTo("already-said");
    assertThat(submitReply("north", Lane.ROUTINE, answerBody(query, Word.AFFIRM))).isEqualTo("ok");
    assertThat(submitReply("north", Lane.ROUTINE, answerBody(query, Word.NEGATIVE)))
        .isEqualTo("already-said");
    assertThat(submitReply("east", Lane.ROUTINE, answerBody(query, Word.NEGATIVE))).isEqualTo("ok");
  }

  @Test
  void onlyAddresseesMayReply() {
    StatementId toDuty =
        sendMessage(
            "south", messageAddressedTo(Kind.QUERY, new Address("north", Optional.of("duty"))));
    assertThat(submitReply("south", Lane.ROUTINE, new MessageBody.Delivered(toDuty)))
        .isEqualTo("not-addressed");
    assertThat(submitReply("east", Lane.ROUTINE, answerBody(toDuty, Word.ROGER)))
        .isEqualTo("not-addressed");
    assertThat(submitReply("north", Lane.ROUTINE, new MessageBody.Displayed(toDuty, "watch")))
        .isEqualTo("not-addressed");
    assertThat(
            submitReply("north", Lane.ROUTINE, new MessageBody.Accepted(toDuty, "attic", "Anna")))
        .isEqualTo("not-addressed");
    assertThat(submitReply("north", Lane.ROUTINE, new MessageBody.Accepted(toDuty, "duty", "Anna")))
        .isEqualTo("ok");
  }

  @Test
  void replyMustUseTheLaneOfItsMessage() {
    StatementId stop = sendMessage("south", MessageBody.Message.withoutContent(Kind.STOP));
    StatementId text = sendMessage("south", MessageBody.Message.withoutContent(Kind.TEXT));
    assertThat(submitReply("north", Lane.ROUTINE, new MessageBody.Delivered(stop)))
        .isEqualTo("wrong-lane");
    assertThat(submitReply("north", Lane.URGENT, new MessageBody.Delivered(text)))
        .isEqualTo("wrong-lane");
  }

  @Test
  void routineMessageToUnknownAddresseeIsRefused() {
    TestSigner south = line.nodeSigner("south");
    assertThat(line.submit(south, messageAddressedTo(Kind.TEXT, addressOfParty("moon"))).code())
        .isEqualTo("addressee-unknown");
    assertThat(
            line.submit(
                    south,
                    messageAddressedTo(Kind.TEXT, new Address("north", Optional.of("attic"))))
                .code())
        .isEqualTo("addressee-unknown");
    assertThat(line.submit(south, messageAddressedTo(Kind.TEXT, addressOfParty("south"))).code())
        .isEqualTo("addressee-unknown");
  }

  @Test
  void urgentMessageGoesToEveryoneWhenNoAddresseeIsKnown() {
    StatementId misaddressed =
        sendMessage(
            "south",
            messageAddressedTo(Kind.STOP, addressOfParty("moon"), addressOfParty("south")));
    assertThat(findMessage(misaddressed).isAddressedTo("north", "duty")).isTrue();
    assertThat(findMessage(misaddressed).isAddressedTo("east", "watch")).isTrue();
    assertThat(findMessage(misaddressed).isAddressedTo("south")).isFalse();
    StatementId partlyAddressed =
        sendMessage(
            "south",
            messageAddressedTo(Kind.STOP, addressOfParty("moon"), addressOfParty("north")));
    assertThat(findMessage(partlyAddressed).isAddressedTo("north")).isTrue();
    assertThat(findMessage(partlyAddressed).isAddressedTo("east")).isFalse();
  }

  @Test
  void replyMayBeRecordedBeforeItsUrgentMessage() {
    TestSigner south = line.nodeSigner("south");
    TestSigner.Draft stop = line.draft(south, MessageBody.Message.withoutContent(Kind.STOP));
    stop.sequence = 50;
    StatementId id = stop.sign().id();
    assertThat(submitReply("north", Lane.URGENT, new MessageBody.Accepted(id, "duty", "Anna")))
        .isEqualTo("ok");
    assertThat(submitReply("north", Lane.URGENT, answerBody(id, Word.WILCO))).isEqualTo("ok");
    assertThat(submitReply("south", Lane.URGENT, answerBody(id, Word.WILCO))).isEqualTo("ok");
    Outcome arrived = line.submit(south, stop);
    assertThat(arrived.code()).isEqualTo("ok");
    assertThat(findDelivery(id, "north").accepted()).isNotNull();
    assertThat(findDelivery(id, "north").finalAnswer()).isPresent();
    assertThat(findDelivery(id, "south").finalAnswer()).as("not addressed").isEmpty();
    assertThat(submitReply("north", Lane.URGENT, answerBody(id, Word.UNABLE)))
        .isEqualTo("already-said");
  }

  /**
   * Checks a routine reply to a message that is not in the line's state. Rules version 1 refuses
   * the reply. Version 2 accepts it without effect, because the message may have been evicted from
   * memory.
   */
  @ParameterizedTest
  @EnumSource
  void routineReplyToUnknownMessageIsAcceptedUnderRulesTwo(RulesVersion rules) {
    TestLine versionedLine = TestLine.createWithRules(rules);
    StatementId unknown = StatementId.of(new byte[32]);
    Outcome outcome = versionedLine.submit("north", new MessageBody.Delivered(unknown));
    assertThat(outcome.code())
        .isEqualTo(rules.isAtLeast(RulesVersion.TWO) ? "ok" : "message-unknown");
    assertThat(outcome.effects()).hasSize(1);
    assertThat(versionedLine.submit("north", new MessageBody.Displayed(unknown, "attic")).code())
        .isEqualTo("message-unknown");
  }

  @Test
  void lineCheckCountsWhenAnsweredButNotWhenOnlyDelivered() {
    StatementId check = sendMessage("south", MessageBody.Message.withoutContent(Kind.LINE_CHECK));
    submitReply("north", Lane.URGENT, new MessageBody.Delivered(check));
    assertThat(line.state.messages().latestAnsweredLineCheck("north")).isEmpty();
    TestSigner north = line.nodeSigner("north");
    Outcome answered =
        line.submit(north, line.draft(north, answerBody(check, Word.ROGER)).inLane(Lane.URGENT));
    assertThat(answered.effects())
        .contains(new MessageEffect.LineProven("north", check, line.nowUs));
    assertThat(line.state.messages().latestAnsweredLineCheck("north").orElseThrow().timeUs())
        .isEqualTo(line.nowUs);
    assertThat(line.state.messages().latestAnsweredLineCheck("south")).isEmpty();
  }

  /**
   * Checks that exercise replies to a live message can be filtered out. Version 1 of the rules
   * accepts such replies, but stores the mode with each of them.
   */
  @Test
  void exerciseRepliesAreSeparatedFromLiveReplies() {
    TestLine rulesOneLine = TestLine.createWithRules(RulesVersion.ONE);
    StatementId check =
        new StatementId(
            rulesOneLine
                .submitAccepted("south", MessageBody.Message.withoutContent(Kind.LINE_CHECK))
                .id());
    TestSigner north = rulesOneLine.nodeSigner("north");
    for (MessageBody.Reply reply :
        List.of(
            new MessageBody.Accepted(check, "duty", "Trainee"), answerBody(check, Word.ROGER))) {
      assertThat(
              rulesOneLine
                  .submit(
                      north,
                      rulesOneLine.draft(north, reply).withMode(Mode.EXERCISE).inLane(Lane.URGENT))
                  .code())
          .isEqualTo("ok");
    }
    Delivery delivery =
        rulesOneLine.state.messages().message(check).orElseThrow().deliveryTo("north");
    assertThat(delivery.accepted()).isNotNull();
    assertThat(delivery.filterByMode(Mode.LIVE))
        .isEqualTo(new Delivery("north", null, null, null, List.of()));
    assertThat(delivery.filterByMode(Mode.EXERCISE)).isEqualTo(delivery);
    assertThat(rulesOneLine.state.messages().latestAnsweredLineCheck("north")).isEmpty();
  }

  @Test
  void conflictMessageMustNameNoticesOfTwoDifferentParties() {
    line.submitAccepted(
        "south", AirspaceSamples.noticeDeclaration(1, 1, AirspaceSamples.extent(46, 8, 10, 0)));
    line.submitAccepted(
        "south", AirspaceSamples.noticeDeclaration(2, 1, AirspaceSamples.extent(46, 8, 10, 0)));
    line.submitAccepted(
        "north", AirspaceSamples.noticeDeclaration(3, 1, AirspaceSamples.extent(46, 8, 10, 0)));
    assertThat(submitConflictMessage(1, 3)).isEqualTo("ok");
    assertThat(submitConflictMessage(1, 2)).isEqualTo("conflict-needs-two");
    assertThat(submitConflictMessage(1)).isEqualTo("conflict-needs-two");
    assertThat(submitConflictMessage(1, 9)).isEqualTo("conflict-needs-two");
    assertThat(submitConflictMessage(1, 2, 3)).isEqualTo("conflict-needs-two");
  }

  @Test
  void answerMustNameNoticeOfItsOwnParty() {
    line.submitAccepted(
        "south", AirspaceSamples.noticeDeclaration(1, 1, AirspaceSamples.extent(46, 8, 10, 0)));
    line.submitAccepted(
        "north", AirspaceSamples.noticeDeclaration(3, 1, AirspaceSamples.extent(46, 8, 10, 0)));
    submitConflictMessage(1, 3);
    StatementId id = line.state.messages().latestMessages(1).getFirst().id();
    assertThat(submitReply("north", Lane.ROUTINE, wilcoAnswer(id, 1))).isEqualTo("notice-unknown");
    assertThat(submitReply("north", Lane.ROUTINE, wilcoAnswer(id, 3))).isEqualTo("ok");
  }

  @GateTest
  @Test
  void floodEvictsOnlyTheSendersOwnMessages() {
    StatementId southStop = sendMessage("south", MessageBody.Message.withoutContent(Kind.STOP));
    StatementId first = sendMessage("north", MessageBody.Message.withoutContent(Kind.STOP));
    for (int i = 0; i < 10_000; i++) {
      sendMessage("north", MessageBody.Message.withoutContent(Kind.STOP));
    }
    assertThat(line.state.messages().message(first)).isEmpty();
    assertThat(line.state.messages().message(southStop)).isPresent();
    assertThat(line.state.messages().retainedMessages().size()).isBetween(3_000, 10_001);
    assertThat(line.state.messages().evictedStops().allRetainedStops()).hasSize(32);
  }

  @GateTest
  @Test
  void stopIsRetainedDuringMessageFloodUntilItsSenderLiftsIt() {
    StatementId activeStop = sendMessage("north", MessageBody.Message.withoutContent(Kind.STOP));
    StatementId lifted = sendMessage("north", MessageBody.Message.withoutContent(Kind.STOP));
    sendMessage("north", warningWithText(LiftText.format(Kind.STOP, Instant.EPOCH, lifted)));
    sendMessage("south", warningWithText(LiftText.format(Kind.STOP, Instant.EPOCH, activeStop)));
    for (String party : List.of("north", "south")) {
      StatementId first = sendMessage(party, warningWithText("First."));
      while (line.state.messages().message(first).isPresent()) {
        sendMessage(party, warningWithText("x".repeat(1_000)));
      }
    }
    assertThat(submitReply("south", Lane.URGENT, answerBody(activeStop, Word.WILCO)))
        .isEqualTo("ok");
    assertThat(line.state.messages().evictedStops().allRetainedStops())
        .singleElement()
        .returns(activeStop, LineMessage::id)
        .matches(stop -> stop.deliveryTo("south").finalAnswer().isPresent());
  }

  @Test
  void messageThatLiftsStopIsRecognised() {
    StatementId stop = sendMessage("north", MessageBody.Message.withoutContent(Kind.STOP));
    StatementId lifting =
        sendMessage("north", warningWithText(LiftText.format(Kind.STOP, Instant.EPOCH, stop)));
    StatementId plain = sendMessage("north", warningWithText("LIFTED: nothing"));

    assertThat(line.state.messages().message(lifting).map(LineMessage::meaning))
        .contains(new MessageMeaning.Lifting(stop));
    assertThat(line.state.messages().message(plain).map(LineMessage::meaning))
        .contains(new MessageMeaning.Plain(Kind.WARNING));
  }

  /**
   * Checks that a STOP counts as lifted even if the message that lifts it is recorded first. If
   * {@code isLiftingEvictedFirst} is true, that message is evicted from the state before the STOP
   * is recorded.
   */
  @GateTest
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void stopStaysLiftedIfLiftMessageIsRecordedBeforeIt(boolean isLiftingEvictedFirst) {
    MessageRules rules = new MessageRules(line.state.agreement());
    LineMessage stop = recordedMessage(1, "north", MessageBody.Message.withoutContent(Kind.STOP));
    LineMessage other = recordedMessage(2, "south", MessageBody.Message.withoutContent(Kind.STOP));
    List<LineMessage> liftings =
        List.of(
            recordedMessage(
                3, "north", warningWithText(LiftText.format(Kind.STOP, Instant.EPOCH, stop.id()))),
            recordedMessage(
                4,
                "north",
                warningWithText(LiftText.format(Kind.STOP, Instant.EPOCH, other.id()))));
    MessageBody.Message filler = warningWithText("x".repeat(1_000));
    AtomicInteger nextEntryIndex = new AtomicInteger(5);
    Consumer<LineMessage> add = each -> rules.applyEffect(new MessageEffect.MessageArrived(each));
    Consumer<LineMessage> evict =
        message -> {
          while (rules.message(message.id()).isPresent()) {
            add.accept(recordedMessage(nextEntryIndex.getAndIncrement(), message.party(), filler));
          }
        };

    liftings.forEach(add);
    if (isLiftingEvictedFirst) {
      liftings.forEach(evict);
    }
    for (int i = 0; i < 3; i++) {
      add.accept(recordedMessage(nextEntryIndex.getAndIncrement(), "north", filler));
    }
    add.accept(stop);
    add.accept(other);
    liftings.forEach(evict);
    assertThat(rules.message(stop.id())).isPresent();
    assertThat(rules.evictedStops().liftTimesUsByStop()).containsOnlyKeys(stop.id());

    evict.accept(stop);
    evict.accept(other);
    assertThat(rules.evictedStops().allRetainedStops()).containsExactly(other);
    assertThat(rules.evictedStops().liftTimesUsByStop()).isEmpty();
  }

  private static LineMessage recordedMessage(
      int entryIndex, String party, MessageBody.Message body) {
    StatementId id =
        StatementId.of(ByteBuffer.allocate(StatementId.BYTES).putInt(entryIndex).array());
    List<Address> to = List.of(new Address("east", Optional.of("duty")));
    return new LineMessage(
        id, party, body, Lane.URGENT, Mode.LIVE, entryIndex, entryIndex, to, List.of());
  }

  private static MessageBody.Message warningWithText(String text) {
    return new MessageBody.Message(
        Kind.WARNING,
        List.of(),
        Optional.empty(),
        Optional.of(text),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        List.of());
  }

  private String submitConflictMessage(long... noticeNumbers) {
    List<NoticeRef> notices =
        Arrays.stream(noticeNumbers)
            .mapToObj(each -> new NoticeRef(AirspaceSamples.entityId(each), 1))
            .toList();
    return line.submit(
            "south",
            new MessageBody.Message(
                Kind.CONFLICT,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                notices))
        .code();
  }

  private static MessageBody.Answer wilcoAnswer(StatementId messageId, long noticeNumber) {
    return new MessageBody.Answer(
        messageId,
        Word.WILCO,
        Optional.empty(),
        Optional.of(new NoticeRef(AirspaceSamples.entityId(noticeNumber), 1)));
  }

  private StatementId sendMessage(String party, MessageBody.Message message) {
    return new StatementId(line.submitAccepted(party, message).id());
  }

  private static Address addressOfParty(String party) {
    return new Address(party, Optional.empty());
  }

  private static MessageBody.Message messageAddressedTo(Kind kind, Address... addressees) {
    return new MessageBody.Message(
        kind,
        List.of(addressees),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        List.of());
  }

  private static MessageBody.Answer answerBody(StatementId messageId, Word word) {
    return new MessageBody.Answer(messageId, word, Optional.empty(), Optional.empty());
  }

  private String submitReply(String party, Lane lane, Body reply) {
    TestSigner signer = line.nodeSigner(party);
    TestSigner.Draft draft = line.draft(signer, reply).inLane(lane);
    return line.submit(signer, draft).code();
  }

  private LineMessage findMessage(StatementId messageId) {
    return line.state.messages().message(messageId).orElseThrow();
  }

  private Delivery findDelivery(StatementId messageId, String party) {
    return findMessage(messageId).deliveryTo(party);
  }
}
