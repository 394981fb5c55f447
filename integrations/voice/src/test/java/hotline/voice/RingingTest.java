package hotline.voice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import hotline.api.view.CallViews.CallState;
import hotline.api.view.CallViews.Fallback;
import hotline.api.view.CallViews.VoiceCall;
import hotline.line.message.CallText;
import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a call rings, and how it is answered, declined or missed. */
class RingingTest {
  private TestLine line;

  @BeforeEach
  void setUp(@TempDir Path folder) {
    line = new TestLine(folder);
  }

  @Test
  void onlyTheFirstOfficerToAnswerIsConnected() {
    StatementId id = line.ring();
    assertThat(line.south.findCall(id).state()).isEqualTo(CallState.RINGING);
    assertThat(line.south.switchboard.ring("north", "Bo").code()).isEqualTo("call-open");
    assertThat(line.north.switchboard.answer(id, "duty", "Ann").code()).isEqualTo("call-unknown");

    assertThat(line.south.switchboard.answer(id, "liaison", "Bo").done()).isTrue();
    assertThat(line.south.switchboard.answer(id, "duty", "Cy").code()).isEqualTo("call-taken");
    assertThat(line.south.switchboard.decline(id).code()).isEqualTo("call-taken");
    line.runSeconds(1);
    assertThat(line.north.findCall(id).state()).isEqualTo(CallState.CONNECTED);
    assertThat(line.north.findCall(id).answeredBy()).isEqualTo("Bo (liaison)");
  }

  @Test
  void callerIsAdvisedToUseTheTelephoneWhenTheCallIsDeclined() {
    StatementId id = line.ring();
    assertThat(line.south.switchboard.decline(id).done()).isTrue();
    line.runSeconds(1);
    VoiceCall call = line.north.findCall(id);
    assertThat(call.state()).isEqualTo(CallState.DECLINED);
    assertThat(call.fallback()).isEqualTo(Fallback.NO_ANSWER);
    assertThat(call.telephone()).isEqualTo("+41 44 000 00 00");
    assertThat(line.south.switchboard.answer(id, "duty", "Bo").code()).isEqualTo("call-over");
  }

  @Test
  void unansweredCallStopsRingingAfterAMinuteAndIsUnlistedAfter15Minutes() {
    StatementId id = line.ring();
    line.runSeconds(58);
    assertThat(line.south.findCall(id).state()).isEqualTo(CallState.RINGING);
    line.runSeconds(3);
    for (TestLine.TestNode node : new TestLine.TestNode[] {line.north, line.south}) {
      assertThat(node.switchboard.currentCalls())
          .extracting(VoiceCall::state)
          .containsExactly(CallState.UNANSWERED);
      assertThat(node.recordingsFolder).doesNotExist();
    }
    line.runSeconds(15 * 60);
    assertThat(line.south.switchboard.currentCalls()).isEmpty();
  }

  @Test
  void callEndsAtBothNodesIfItIsAnsweredAsTheCallerHangsUp() {
    StatementId id = line.ring();
    line.urgentLinkDown = true;
    assertThat(line.north.switchboard.hangUp(id).done()).isTrue();
    assertThat(line.south.switchboard.answer(id, "duty", "Bo").done()).isTrue();
    line.runSeconds(1);
    line.urgentLinkDown = false;
    line.runSeconds(1);
    assertThat(line.north.findCall(id).state()).isEqualTo(CallState.ENDED);
    assertThat(line.south.findCall(id).state()).isEqualTo(CallState.ENDED);
  }

  @Test
  void answeringOneOfTwoSimultaneousCallsEndsTheOther() {
    StatementId fromSouth = TestLine.idOf(line.south.switchboard.ring("north", "Bo"));
    StatementId fromNorth = line.ring();
    assertThat(line.north.switchboard.currentCalls()).hasSize(2);
    assertThat(line.south.switchboard.answer(fromNorth, "duty", "Bo").done()).isTrue();
    line.runSeconds(1);
    assertThat(line.north.findCall(fromSouth).state()).isEqualTo(CallState.UNANSWERED);
    assertThat(line.north.switchboard.currentCalls())
        .extracting(VoiceCall::state)
        .containsExactly(CallState.CONNECTED);
  }

  @Test
  void callingAndCalledNodesBothRateLimitUnansweredCalls() {
    for (int i = 0; i < 6; i++) {
      assertThat(line.north.switchboard.hangUp(line.ring()).done()).isTrue();
    }
    assertThat(line.north.switchboard.ring("south", "Ann").code()).isEqualTo("call-rate");

    // Send ring messages directly, as a malicious caller could, to bypass the calling node's rate
    // limit. The called node must then enforce the limit.
    for (int i = 0; i < 200; i++) {
      assertThat(line.north.submitUrgent(CallText.ring("south")).done()).isTrue();
    }
    line.runSeconds(1);
    assertThat(line.south.switchboard.currentCalls())
        .extracting(VoiceCall::state)
        .containsExactly(CallState.UNANSWERED);
    assertThat(line.south.switchboard.archive().latest(1_000)).hasSize(50);

    line.runSeconds(601);
    assertThat(line.south.findCall(line.ring()).state()).isEqualTo(CallState.RINGING);
  }

  @Test
  void exerciseCallDoesNotRingAtALiveNode() {
    line.north.mode = Mode.EXERCISE;
    StatementId id = line.ring();
    assertThat(line.south.switchboard.currentCalls()).isEmpty();
    assertThat(line.south.switchboard.answer(id, "duty", "Bo").code()).isEqualTo("call-over");
  }

  @Test
  void callWhoseEndMessageArrivesFirstIsMissedAndTheNextCallStillRings() {
    line.urgentLinkDown = true;
    StatementId abandoned = line.ring();
    line.hangUp(abandoned);
    StatementId repeated = line.ring();
    line.deliversNewestStatementFirst = true;
    line.urgentLinkDown = false;
    line.runSeconds(1);
    assertThat(line.south.findCall(abandoned).state()).isEqualTo(CallState.UNANSWERED);
    assertThat(line.south.switchboard.currentCalls())
        .extracting(VoiceCall::id, VoiceCall::state)
        .containsExactly(tuple(repeated.toString(), CallState.RINGING));
  }
}
