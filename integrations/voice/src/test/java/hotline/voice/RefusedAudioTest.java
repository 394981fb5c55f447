package hotline.voice;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.CallViews.CallState;
import hotline.api.view.CallViews.Fallback;
import hotline.line.message.MessageMeaning;
import hotline.record.statement.StatementId;
import hotline.testkit.GateTest;
import hotline.voice.recording.CallSignals;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests calls to a node that refuses their audio. */
class RefusedAudioTest {
  private TestLine line;

  @BeforeEach
  void setUp(@TempDir Path folder) {
    line = new TestLine(folder);
  }

  private List<MessageMeaning.CallEnd> endMessagesOfNorth() {
    return line.north.urgentStatements.stream()
        .filter(each -> CallSignals.partyOf(each).equals("north"))
        .flatMap(each -> CallSignals.parseEndMessage(each).stream())
        .toList();
  }

  @GateTest
  @Test
  void busyNodeIsProbedAgainAndAFailedProbeIsShown() {
    line.south.forcedStatus = 429;
    StatementId id = line.ring();
    assertThat(line.north.findCall(id).fallback()).isNull();
    line.south.forcedStatus = 404;
    line.runSeconds(3);
    assertThat(line.north.findCall(id).fallback()).isEqualTo(Fallback.UNREACHABLE);
  }

  @GateTest
  @Test
  void endMessageWithSealsIsSentEvenAfterStatus404DuringAConversation() {
    StatementId id = line.connect();
    line.south.forcedStatus = 404;
    line.runSeconds(5);
    assertSealsWereSent(id);
  }

  private void assertSealsWereSent(StatementId id) {
    assertThat(line.north.findCall(id).state()).isEqualTo(CallState.ENDED);
    assertThat(line.north.findCall(id).fallback()).isEqualTo(Fallback.FAILED);
    assertThat(endMessagesOfNorth())
        .singleElement()
        .satisfies(end -> assertThat(end.sealsByParty()).containsOnlyKeys("north", "south"));
  }
}
