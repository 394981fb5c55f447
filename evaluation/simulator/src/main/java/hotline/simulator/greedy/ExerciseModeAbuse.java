package hotline.simulator.greedy;

import hotline.line.Outcome;
import hotline.line.Verdict;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.NoticeBody;
import hotline.line.body.Word;
import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;
import java.util.Optional;

/** Abuse strategies that use statements in exercise mode to affect live messages and notices. */
final class ExerciseModeAbuse {
  private ExerciseModeAbuse() {}

  /**
   * Makes a party acknowledge a live STOP in exercise mode, and checks that the party can still
   * acknowledge it in live mode.
   */
  static void acknowledgeLiveStopInExercise(AbuseTestLine line) {
    StatementId stop =
        new StatementId(
            line.submitAsAbusiveParty(MessageBody.Message.withoutContent(Kind.STOP)).id());
    SimulatedSigner node = line.victimNode();
    Body acknowledgement = new MessageBody.Accepted(stop, StateMachineLine.POST_NAME, "Anna");
    submitInExerciseMode(line, node, acknowledgement);
    line.submitAndExpectAccepted(
        node, acknowledgement, "acknowledge a live STOP after acknowledging it in exercise mode");
  }

  /** Disputes a live notice in exercise mode, and checks that the rules refuse the dispute. */
  static void disputeLiveNoticeInExercise(AbuseTestLine line) {
    NoticeBody.Declare notice = line.newSmallNotice();
    line.submitAndExpectAccepted(line.victimNode(), notice, "declare a notice");
    Body dispute =
        new NoticeBody.Dispute(notice.entity(), 1, NoticeBody.Ground.TIME, "an exercise");
    expectRefused(
        line, submitInExerciseMode(line, line.abusiveNode(), dispute), "disputes a live notice");
  }

  /** Answers a live line check in exercise mode, and checks that the rules refuse the answer. */
  static void answerLiveCheckInExercise(AbuseTestLine line) {
    StatementId check =
        line.submitAndExpectAccepted(
            line.victimNode(),
            MessageBody.Message.withoutContent(Kind.LINE_CHECK),
            "send a line check");
    Body answer = new MessageBody.Answer(check, Word.ROGER, Optional.empty(), Optional.empty());
    expectRefused(
        line, submitInExerciseMode(line, line.abusiveNode(), answer), "answers a live line check");
  }

  private static Outcome submitInExerciseMode(
      AbuseTestLine line, SimulatedSigner signer, Body body) {
    return line.stateMachine()
        .submit(
            signer, body, line.stateMachine().currentHeaderFields(body).withMode(Mode.EXERCISE));
  }

  private static void expectRefused(
      AbuseTestLine line, Outcome outcome, String attemptDescription) {
    if (outcome.verdict() == Verdict.ACCEPTED) {
      line.reportViolation("a statement in exercise mode " + attemptDescription);
    }
  }
}
