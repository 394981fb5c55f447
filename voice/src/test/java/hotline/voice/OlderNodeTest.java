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
 * Tests calls to a node of a release without calls, and to a node that only claims to be one. An
 * older node must get no end message, because it would sound as a second WARNING.
 */
class OlderNodeTest {
  private TestLine line;

  @BeforeEach
  void setUp(@TempDir Path folder) {
    line = new TestLine(folder);
  }

  /** Answers the ring as South's officer would answer any other WARNING. */
  private void answerAsAWarning(StatementId id, Word word) {
    var answer = new MessageBody.Answer(id, word, Optional.empty(), Optional.empty());
    assertThat(line.south.submitUrgent(answer).done()).isTrue();
    line.runSeconds(1);
  }

  private List<MessageMeaning.CallEnd> endMessagesOfNorth() {
    return line.north.lane.stream()
        .filter(each -> CallSignals.partyOf(each).equals("north"))
        .flatMap(each -> CallSignals.endOf(each).stream())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"WILCO, ENDED", "ROGER, ENDED", "UNABLE, DECLINED", "STANDBY, UNANSWERED"})
  void callerIsSentToTheTelephoneWhateverTheOfficerAnswers(Word word, CallState outcome) {
    line.south.lacksVoice = true;
    StatementId id = line.ring();
    assertThat(line.north.view(id).fallback()).isEqualTo(Fallback.OLDER_NODE);
    answerAsAWarning(id, word);
    line.runSeconds(61);
    assertThat(line.north.view(id).state()).isEqualTo(outcome);
    assertThat(line.north.view(id).fallback()).isEqualTo(Fallback.OLDER_NODE);
    assertThat(endMessagesOfNorth()).isEmpty();
    assertThat(line.north.recordings).doesNotExist();
  }

  @Test
  void busyNodeIsProbedAgain() {
    line.south.forcedStatus = 429;
    StatementId id = line.ring();
    assertThat(line.north.view(id).fallback()).isNull();
    line.south.lacksVoice = true;
    line.runSeconds(3);
    assertThat(line.north.view(id).fallback()).isEqualTo(Fallback.OLDER_NODE);
  }

  @ParameterizedTest
  @CsvSource({"false, OLDER_NODE", "true, HUNG_UP"})
  void nodeThatAnswersBeforeItIsProbedIsRecognisedByTheFirstBatch(
      boolean callerHangsUp, EndReason reason) {
    line.south.lacksVoice = true;
    line.voiceLinkDown = true;
    StatementId id = line.ring();
    assertThat(line.north.view(id).fallback()).isEqualTo(Fallback.UNREACHABLE);
    answerAsAWarning(id, Word.WILCO);
    if (callerHangsUp) {
      line.hangUp(id);
    }
    line.voiceLinkDown = false;
    line.runSeconds(5);
    assertThat(line.north.view(id).endReason()).isEqualTo(reason);
    assertThat(line.north.view(id).fallback()).isEqualTo(Fallback.OLDER_NODE);
    assertThat(endMessagesOfNorth()).isEmpty();
  }

  @Test
  void status404DuringAConversationDoesNotSuppressTheSeals() {
    StatementId id = line.connect();
    line.south.forcedStatus = 404;
    line.runSeconds(5);
    assertSealsWereSent(id);
  }

  @Test
  void endMessageThatClaimsAnOlderNodeDoesNotSuppressTheSeals() {
    StatementId id = line.connect();
    var end = new MessageMeaning.CallEnd(id, EndReason.OLDER_NODE.word(), Map.of());
    assertThat(line.south.submitUrgent(CallText.end("north", end)).done()).isTrue();
    line.runSeconds(5);
    assertSealsWereSent(id);
  }

  private void assertSealsWereSent(StatementId id) {
    assertThat(line.north.view(id).state()).isEqualTo(CallState.ENDED);
    assertThat(line.north.view(id).fallback()).isNotEqualTo(Fallback.OLDER_NODE);
    assertThat(endMessagesOfNorth())
        .singleElement()
        .satisfies(end -> assertThat(end.sealsByParty()).containsOnlyKeys("north", "south"));
  }
}
