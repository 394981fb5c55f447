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
  void firstOfficerToAnswerHasTheCall() {
    StatementId id = line.ring();
    assertThat(line.south.view(id).state()).isEqualTo(CallState.RINGING);
    assertThat(line.south.board.ring("north", "Bo").code()).isEqualTo("call-open");
    assertThat(line.north.board.answer(id, "duty", "Ann").code()).isEqualTo("call-unknown");

    assertThat(line.south.board.answer(id, "liaison", "Bo").done()).isTrue();
    assertThat(line.south.board.answer(id, "duty", "Cy").code()).isEqualTo("call-taken");
    assertThat(line.south.board.decline(id).code()).isEqualTo("call-taken");
    line.runSeconds(1);
    assertThat(line.north.view(id).state()).isEqualTo(CallState.CONNECTED);
    assertThat(line.north.view(id).answeredBy()).isEqualTo("Bo (liaison)");
  }

  @Test
  void declinedCallSendsTheCallerToTheTelephone() {
    StatementId id = line.ring();
    assertThat(line.south.board.decline(id).done()).isTrue();
    line.runSeconds(1);
    VoiceCall call = line.north.view(id);
    assertThat(call.state()).isEqualTo(CallState.DECLINED);
    assertThat(call.fallback()).isEqualTo(Fallback.NO_ANSWER);
    assertThat(call.telephone()).isEqualTo("+41 44 000 00 00");
    assertThat(line.south.board.answer(id, "duty", "Bo").code()).isEqualTo("call-over");
  }

  @Test
  void unansweredCallStopsRingingAfterAMinuteAndLeavesTheListLater() {
    StatementId id = line.ring();
    line.runSeconds(58);
    assertThat(line.south.view(id).state()).isEqualTo(CallState.RINGING);
    line.runSeconds(3);
    for (TestLine.Site site : new TestLine.Site[] {line.north, line.south}) {
      assertThat(site.board.currentCalls())
          .extracting(VoiceCall::state)
          .containsExactly(CallState.UNANSWERED);
      assertThat(site.recordings).doesNotExist();
    }
    line.runSeconds(15 * 60);
    assertThat(line.south.board.currentCalls()).isEmpty();
  }

  @Test
  void answerThatCrossesTheCallersHangUpConnectsNobody() {
    StatementId id = line.ring();
    line.urgentLinkDown = true;
    assertThat(line.north.board.hangUp(id).done()).isTrue();
    assertThat(line.south.board.answer(id, "duty", "Bo").done()).isTrue();
    line.runSeconds(1);
    line.urgentLinkDown = false;
    line.runSeconds(1);
    assertThat(line.north.view(id).state()).isEqualTo(CallState.ENDED);
    assertThat(line.south.view(id).state()).isEqualTo(CallState.ENDED);
  }

  @Test
  void answeringOneOfTwoSimultaneousCallsEndsTheOther() {
    StatementId fromSouth = TestLine.idOf(line.south.board.ring("north", "Bo"));
    StatementId fromNorth = line.ring();
    assertThat(line.north.board.currentCalls()).hasSize(2);
    assertThat(line.south.board.answer(fromNorth, "duty", "Bo").done()).isTrue();
    line.runSeconds(1);
    assertThat(line.north.view(fromSouth).state()).isEqualTo(CallState.UNANSWERED);
    assertThat(line.north.board.currentCalls())
        .extracting(VoiceCall::state)
        .containsExactly(CallState.CONNECTED);
  }

  @Test
  void bothNodesLimitUnansweredRings() {
    for (int i = 0; i < 6; i++) {
      assertThat(line.north.board.hangUp(line.ring()).done()).isTrue();
    }
    assertThat(line.north.board.ring("south", "Ann").code()).isEqualTo("call-rate");

    // A modified node ignores its own limit.
    for (int i = 0; i < 200; i++) {
      assertThat(line.north.submitUrgent(CallText.ring("south")).done()).isTrue();
    }
    line.runSeconds(1);
    assertThat(line.south.board.currentCalls())
        .extracting(VoiceCall::state)
        .containsExactly(CallState.UNANSWERED);
    assertThat(line.south.board.archive().latest(1_000)).hasSize(50);

    line.runSeconds(601);
    assertThat(line.south.view(line.ring()).state()).isEqualTo(CallState.RINGING);
  }

  @Test
  void exerciseCallDoesNotRingAtALiveNode() {
    line.north.mode = Mode.EXERCISE;
    StatementId id = line.ring();
    assertThat(line.south.board.currentCalls()).isEmpty();
    assertThat(line.south.board.answer(id, "duty", "Bo").code()).isEqualTo("call-over");
  }

  @Test
  void ringThatIsOvertakenByItsEndIsMissedAndDoesNotDisplaceTheNextRing() {
    line.urgentLinkDown = true;
    StatementId abandoned = line.ring();
    line.hangUp(abandoned);
    StatementId repeated = line.ring();
    line.deliversNewestFirst = true;
    line.urgentLinkDown = false;
    line.runSeconds(1);
    assertThat(line.south.view(abandoned).state()).isEqualTo(CallState.UNANSWERED);
    assertThat(line.south.board.currentCalls())
        .extracting(VoiceCall::id, VoiceCall::state)
        .containsExactly(tuple(repeated.toString(), CallState.RINGING));
  }
}
