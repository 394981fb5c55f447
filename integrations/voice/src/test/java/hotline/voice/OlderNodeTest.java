package hotline.voice;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.CallViews.CallState;
import hotline.api.view.CallViews.EndReason;
import hotline.api.view.CallViews.Fallback;
import hotline.line.body.MessageBody;
import hotline.line.body.Word;
import hotline.line.message.CallText;
import hotline.line.message.MessageMeaning;
import hotline.record.statement.StatementId;
import hotline.testkit.GateTest;
import hotline.voice.recording.CallSignals;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests calls to an older node that does not support calls, and to a node that only pretends to be
 * older. An older node must not be sent the message that ends a call, because it would treat that
 * message as an ordinary WARNING and raise a second alarm.
 */
class OlderNodeTest {
  private TestLine line;

  @BeforeEach
  void setUp(@TempDir Path folder) {
    line = new TestLine(folder);
  }

  /**
   * Sends South's answer to a ring message. An older node displays that message as an ordinary
   * WARNING, so its officer replies with a standard answer such as WILCO.
   */
  private void sendAnswerFromSouth(StatementId id, Word answerWord) {
    var answer = new MessageBody.Answer(id, answerWord, Optional.empty(), Optional.empty());
    assertThat(line.south.submitUrgent(answer).done()).isTrue();
    line.runSeconds(1);
  }

  private List<MessageMeaning.CallEnd> endMessagesOfNorth() {
    return line.north.urgentStatements.stream()
        .filter(each -> CallSignals.partyOf(each).equals("north"))
        .flatMap(each -> CallSignals.parseEndMessage(each).stream())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"WILCO, ENDED", "ROGER, ENDED", "UNABLE, DECLINED", "STANDBY, UNANSWERED"})
  void callerIsAdvisedToUseTheTelephoneForAnyAnswerFromAnOlderNode(
      Word answerWord, CallState expectedState) {
    line.south.lacksCallSupport = true;
    StatementId id = line.ring();
    assertThat(line.north.findCall(id).fallback()).isEqualTo(Fallback.OLDER_NODE);
    sendAnswerFromSouth(id, answerWord);
    line.runSeconds(61);
    assertThat(line.north.findCall(id).state()).isEqualTo(expectedState);
    assertThat(line.north.findCall(id).fallback()).isEqualTo(Fallback.OLDER_NODE);
    assertThat(endMessagesOfNorth()).isEmpty();
    assertThat(line.north.recordingsFolder).doesNotExist();
  }

  @GateTest
  @Test
  void busyNodeIsProbedAgain() {
    line.south.forcedStatus = 429;
    StatementId id = line.ring();
    assertThat(line.north.findCall(id).fallback()).isNull();
    line.south.lacksCallSupport = true;
    line.runSeconds(3);
    assertThat(line.north.findCall(id).fallback()).isEqualTo(Fallback.OLDER_NODE);
  }

  @ParameterizedTest
  @CsvSource({"false, OLDER_NODE", "true, HUNG_UP"})
  void olderNodeThatAnswersBeforeTheProbeIsDetectedByTheFirstAudioBatch(
      boolean callerHangsUp, EndReason reason) {
    line.south.lacksCallSupport = true;
    line.voiceLinkDown = true;
    StatementId id = line.ring();
    assertThat(line.north.findCall(id).fallback()).isEqualTo(Fallback.UNREACHABLE);
    sendAnswerFromSouth(id, Word.WILCO);
    if (callerHangsUp) {
      line.hangUp(id);
    }
    line.voiceLinkDown = false;
    line.runSeconds(5);
    assertThat(line.north.findCall(id).endReason()).isEqualTo(reason);
    assertThat(line.north.findCall(id).fallback()).isEqualTo(Fallback.OLDER_NODE);
    assertThat(endMessagesOfNorth()).isEmpty();
  }

  @GateTest
  @Test
  void endMessageWithSealsIsSentEvenAfterStatus404DuringAConversation() {
    StatementId id = line.connect();
    line.south.forcedStatus = 404;
    line.runSeconds(5);
    assertSealsWereSent(id);
  }

  @Test
  void endMessageWithSealsIsSentEvenIfTheOtherNodeClaimsToBeOlder() {
    StatementId id = line.connect();
    var end = new MessageMeaning.CallEnd(id, EndReason.OLDER_NODE.word(), Map.of());
    assertThat(line.south.submitUrgent(CallText.end("north", end)).done()).isTrue();
    line.runSeconds(5);
    assertSealsWereSent(id);
  }

  private void assertSealsWereSent(StatementId id) {
    assertThat(line.north.findCall(id).state()).isEqualTo(CallState.ENDED);
    assertThat(line.north.findCall(id).fallback()).isNotEqualTo(Fallback.OLDER_NODE);
    assertThat(endMessagesOfNorth())
        .singleElement()
        .satisfies(end -> assertThat(end.sealsByParty()).containsOnlyKeys("north", "south"));
  }
}
