package hotline.simulator.greedy;

import hotline.line.Outcome;
import hotline.line.Verdict;
import hotline.line.base.RulesVersion;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.NoticeBody;
import hotline.line.body.TermsBody;
import hotline.line.terms.Terms;
import hotline.record.cbor.CborBytes;
import hotline.record.statement.StatementId;
import hotline.simulator.world.Seed;
import java.util.ArrayList;
import java.util.List;

/**
 * A simulated line on which one party abuses the rules and the others are honest. The line collects
 * the invariant violations that the abuse causes.
 */
final class AbuseTestLine {
  private final StateMachineLine line;
  private final Seed.RandomStream random;
  private final List<String> honestParties;
  private final String abusiveParty;
  private final List<String> violations = new ArrayList<>();
  private Runnable noticeInterferenceAction = () -> {};

  /** Creates a line on which one randomly chosen party, possibly the host, abuses the rules. */
  AbuseTestLine(
      RulesVersion rules,
      List<String> parties,
      Seed.RandomStream random,
      StateMachineLine.StatementListener statementListener) {
    this.line = new StateMachineLine(rules, parties, statementListener);
    this.random = random;
    this.abusiveParty = parties.get(random.nextIntBelow(parties.size()));
    this.honestParties = parties.stream().filter(each -> !each.equals(abusiveParty)).toList();
  }

  StateMachineLine stateMachine() {
    return line;
  }

  Seed.RandomStream random() {
    return random;
  }

  /** Returns the node of the party that abuses the rules. */
  SimulatedSigner abusiveNode() {
    return line.node(abusiveParty);
  }

  /** Returns the honest party that is the main target of the abuse. */
  String victimParty() {
    return honestParties.getFirst();
  }

  List<String> honestParties() {
    return honestParties;
  }

  /** Returns the node of the honest party that is the main target of the abuse. */
  SimulatedSigner victimNode() {
    return line.node(victimParty());
  }

  long nowUs() {
    return line.nowUs();
  }

  Terms terms() {
    return line.terms();
  }

  /** Returns a new, ordinary notice that begins in an hour. */
  NoticeBody.Declare newSmallNotice() {
    return TestNotices.newNotice(random, TestNotices.smallExtents(nowUs()));
  }

  /**
   * Sets an action with which the abusive party interferes with other parties' notices. It runs
   * after such a notice is signed, and before the host records it.
   */
  void setNoticeInterferenceAction(Runnable action) {
    noticeInterferenceAction = action;
  }

  Runnable noticeInterferenceAction() {
    return noticeInterferenceAction;
  }

  /**
   * Starts new statement chains for the abusive party at the current time. This discards any false
   * timestamps that an earlier strategy used.
   */
  void beginNewChainsForAbusiveParty() {
    abusiveNode().beginNewChains();
    submitAsAbusiveParty(StateMachineLine.newChainBeginBody());
  }

  /**
   * Advances the simulated time, and makes each honest party send a line check, as real nodes do
   * every half hour.
   */
  void advanceTimeAndSendLineChecks(long durationUs) {
    line.advanceTimeUs(durationUs);
    for (String each : honestParties) {

      submitAndExpectAccepted(
          line.node(each),
          MessageBody.Message.withoutContent(Kind.LINE_CHECK),
          "send a line check");
    }
  }

  /** Submits a statement of the abusive party, and returns its outcome without checking it. */
  Outcome submitAsAbusiveParty(Body body) {
    return line.submit(abusiveNode(), body);
  }

  /**
   * Makes the first party propose the given terms, and all others sign them, using their root keys.
   * It does not check whether the rules accept these statements.
   */
  void proposeAndSignTermsByAllParties(Terms terms) {
    for (String each : line.parties()) {
      TermsBody body =
          each.equals(line.parties().getFirst())
              ? new TermsBody.Propose(new CborBytes(terms.encode()))
              : new TermsBody.Sign(terms.hash());
      line.submit(line.rootSigner(each), body);
    }
  }

  /** Submits an honest party's statement, and reports a violation unless it is accepted. */
  StatementId submitAndExpectAccepted(SimulatedSigner signer, Body body, String attemptedAction) {
    Outcome outcome = line.submit(signer, body);
    expectAccepted(signer.party(), outcome, attemptedAction);
    return new StatementId(outcome.id());
  }

  /**
   * Reports a violation unless an honest party's statement was accepted. {@code attemptedAction}
   * describes the attempted action in the violation message, for example "declare a notice".
   */
  void expectAccepted(String party, Outcome outcome, String attemptedAction) {
    if (outcome.verdict() != Verdict.ACCEPTED) {
      reportViolation(
          "%s cannot %s: %s: %s"
              .formatted(party, attemptedAction, outcome.code(), outcome.sentence()));
    }
  }

  void reportViolation(String message) {
    violations.add(message);
  }

  /** Returns the invariant violations that have been reported, oldest first. */
  List<String> violations() {
    return List.copyOf(violations);
  }
}
