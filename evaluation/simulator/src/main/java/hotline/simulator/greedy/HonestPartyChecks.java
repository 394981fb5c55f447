package hotline.simulator.greedy;

import hotline.line.Outcome;
import hotline.line.Verdict;
import hotline.line.body.Body;
import hotline.line.body.KeyBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.body.WatchBody;
import hotline.line.body.Word;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import java.util.Optional;

/**
 * Checks that the honest parties can still perform their essential actions, whatever an abusive
 * party has submitted. These are sending and answering a STOP, restarting, declaring a flight and
 * revoking a key.
 */
final class HonestPartyChecks {
  /** The number of attempts within which an honest party's notice must be accepted. */
  static final int DECLARE_ATTEMPTS_MAX = 2;

  private static final String OFFICER_NAME = "Anna";

  private final AbuseTestLine line;
  private int generatedKeyCount;

  HonestPartyChecks(AbuseTestLine line) {
    this.line = line;
  }

  /** Checks that every honest party can still perform all its essential actions. */
  void checkAllEssentialActions() {
    for (String each : line.honestParties()) {
      checkCanSendStop(each);
      checkCanRestart(each);
      checkCanAnswerStop(each);
      checkCanDeclareNotice(each);
      checkCanRevokeKey(each);
    }
  }

  private void checkCanSendStop(String party) {
    SimulatedSigner node = line.stateMachine().node(party);
    line.submitAndExpectAccepted(
        node, MessageBody.Message.withoutContent(Kind.STOP), "send a STOP");
  }

  /**
   * Checks that the party's statements are still accepted after its node restarts and begins new
   * statement chains.
   */
  private void checkCanRestart(String party) {
    SimulatedSigner node = line.stateMachine().node(party);
    node.beginNewChains();
    line.submitAndExpectAccepted(
        node, StateMachineLine.newChainBeginBody(), "begin a new chain after a restart");
    line.submitAndExpectAccepted(
        node, new WatchBody.Take(StateMachineLine.POST_NAME, OFFICER_NAME), "take the watch");
  }

  /**
   * Checks that the party can acknowledge and answer a STOP, even if the acknowledgement is
   * recorded before the STOP itself. That can happen because urgent statements travel directly
   * between nodes, and are recorded later.
   */
  private void checkCanAnswerStop(String party) {
    SimulatedSigner node = line.stateMachine().node(party);
    MessageBody.Message stop = MessageBody.Message.withoutContent(Kind.STOP);
    Statement statement =
        line.abusiveNode().sign(stop, line.stateMachine().currentHeaderFields(stop));

    line.submitAndExpectAccepted(
        node,
        new MessageBody.Accepted(statement.id(), StateMachineLine.POST_NAME, OFFICER_NAME),
        "acknowledge a STOP");
    line.stateMachine().appendStatement(line.abusiveNode(), statement);

    line.submitAndExpectAccepted(
        node,
        new MessageBody.Answer(statement.id(), Word.WILCO, Optional.empty(), Optional.empty()),
        "answer a STOP");
    boolean accepted =
        line.stateMachine()
            .state()
            .messages()
            .message(statement.id())
            .filter(message -> message.deliveryTo(party).filterByMode(Mode.LIVE).accepted() != null)
            .isPresent();
    if (!accepted) {
      line.reportViolation(party + " cannot acknowledge a STOP: its acknowledgement is lost");
    }
  }

  /**
   * Checks that the party can declare, activate and end a notice while the abusive party
   * interferes.
   */
  private void checkCanDeclareNotice(String party) {
    SimulatedSigner node = line.stateMachine().node(party);
    NoticeBody.Declare notice = line.newSmallNotice();
    if (submitWithRetries(node, notice, "declare a notice")) {
      Body activated = new NoticeBody.ChangeState(notice.entity(), 1, NoticeState.ACTIVATED);
      boolean _ = submitWithRetries(node, activated, "activate its notice");
      line.submitAndExpectAccepted(node, new NoticeBody.End(notice.entity(), 1), "end its notice");
    }
  }

  private boolean submitWithRetries(SimulatedSigner node, Body body, String attemptedAction) {
    Outcome outcome = submitWithInterference(node, body);
    for (int i = 1; i < DECLARE_ATTEMPTS_MAX && outcome.verdict() != Verdict.ACCEPTED; i++) {
      outcome = submitWithInterference(node, body);
    }
    line.expectAccepted(
        node.party(), outcome, attemptedAction + " in " + DECLARE_ATTEMPTS_MAX + " tries");
    return outcome.verdict() == Verdict.ACCEPTED;
  }

  private Outcome submitWithInterference(SimulatedSigner node, Body body) {
    Statement statement = node.sign(body, line.stateMachine().currentHeaderFields(body));
    line.noticeInterferenceAction().run();
    return line.stateMachine().appendStatement(node, statement);
  }

  /** Checks that the party can enrol a new node key and revoke a stolen one. */
  private void checkCanRevokeKey(String party) {
    SimulatedSigner root = line.stateMachine().rootSigner(party);
    SimulatedSigner node = line.stateMachine().node(party);
    PublicKey stolenKey = node.key();
    PublicKey newKey = StateMachineLine.deriveKey(party + "/fresh" + generatedKeyCount++);
    root.beginNewUrgentChain();
    line.submitAndExpectAccepted(
        root, new KeyBody.Enrol(StateMachineLine.NODE_NAME, newKey), "enrol a key");
    root.beginNewUrgentChain();
    line.submitAndExpectAccepted(root, new KeyBody.Revoke(stolenKey, "stolen"), "revoke a key");
    MessageBody.Message stop = MessageBody.Message.withoutContent(Kind.STOP);
    if (line.stateMachine().submit(node, stop).verdict() == Verdict.ACCEPTED) {
      line.reportViolation(
          "the rules accept a statement that a thief signed with a revoked key of " + party);
    }
    node.switchKey(newKey);
  }
}
