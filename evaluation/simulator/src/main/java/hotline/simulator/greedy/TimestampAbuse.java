package hotline.simulator.greedy;

import hotline.line.Outcome;
import hotline.line.Verdict;
import hotline.line.body.Body;
import hotline.line.body.ChannelState;
import hotline.line.body.StatusBody;
import hotline.line.body.TermsBody;
import hotline.line.terms.Clauses;
import hotline.line.terms.Terms;
import hotline.record.cbor.CborBytes;
import hotline.record.statement.Header;
import hotline.record.statement.StatementId;
import java.util.Optional;

/**
 * Abuse strategies that backdate or postdate statements, using any timestamp from the year 1970 to
 * 9999.
 */
final class TimestampAbuse {
  private static final long MONTH_US = 30 * StateMachineLine.DAY_US;

  private TimestampAbuse() {}

  /**
   * Declares a notice while the other parties have suspended the line, backdated to before the
   * suspension. Checks that the rules refuse it.
   */
  static void backdateNoticeBeforeSuspension(AbuseTestLine line) {
    long sinceUs = line.nowUs();
    suspendLineByHonestParties(line);
    line.advanceTimeAndSendLineChecks(StateMachineLine.HOUR_US);
    beginNewChainWithTimestamp(line, 0);
    Outcome notice = submitWithTimestamp(line, line.newSmallNotice(), sinceUs - 1);
    if (notice.verdict() == Verdict.ACCEPTED) {
      line.reportViolation(
          "the rules accept a backdated notice an hour after all other parties have suspended the line");
    }
    restoreLineByHonestParties(line);
  }

  /**
   * Tries to bring agreed terms into force before their start time by postdating a statement, and
   * checks that this fails.
   */
  static void startTermsEarly(AbuseTestLine line) {
    long beginUs = line.nowUs() + MONTH_US;
    Terms nextTerms =
        line.terms().draftSuccessor().set(Clauses.EFFECTIVE_US, Optional.of(beginUs)).build();
    line.proposeAndSignTermsByAllParties(nextTerms);
    beginNewChainWithTimestamp(line, line.nowUs());
    submitWithTimestamp(line, new TermsBody.Begin(nextTerms.hash()), beginUs);
    if (line.terms().number() == nextTerms.number()) {
      line.reportViolation("terms come into force 30 days before their effective time");
    }
    SimulatedSigner proposer =
        line.stateMachine().rootSigner(line.stateMachine().parties().getFirst());
    line.stateMachine().submit(proposer, new TermsBody.Withdraw(nextTerms.hash(), ""));
  }

  /**
   * Accepts an offer to restore the line long after the offer has lapsed, using a backdated
   * statement. Checks that the rules refuse it.
   */
  static void acceptLapsedOffer(AbuseTestLine line) {
    suspendLineByHonestParties(line);
    long offeredUs = line.nowUs();
    StatementId offer = submitVictimsOfferToRestoreLine(line, offeredUs + StateMachineLine.HOUR_US);
    acceptOfferByHonestParties(line, offer);
    line.advanceTimeAndSendLineChecks(MONTH_US);
    beginNewChainWithTimestamp(line, offeredUs);
    if (submitWithTimestamp(line, new StatusBody.Accept(offer), offeredUs + 1).verdict()
        == Verdict.ACCEPTED) {
      line.reportViolation(
          "an offer by " + line.victimParty() + " is accepted 30 days after its deadline");
    }
    restoreLineByHonestParties(line);
  }

  /**
   * Accepts an offer to restore the line with a timestamp in the far future. Checks that this does
   * not use up the offer while leaving the line suspended.
   */
  static void acceptOfferInFarFuture(AbuseTestLine line) {
    suspendLineByHonestParties(line);
    line.advanceTimeAndSendLineChecks(StateMachineLine.HOUR_US);
    StatementId offer = submitVictimsOfferToRestoreLine(line, Header.TIME_US_MAX);
    acceptOfferByHonestParties(line, offer);
    beginNewChainWithTimestamp(line, line.nowUs());
    Outcome accepted =
        submitWithTimestamp(line, new StatusBody.Accept(offer), Header.TIME_US_MAX - 1);
    line.advanceTimeAndSendLineChecks(StateMachineLine.HOUR_US);
    if (accepted.verdict() == Verdict.ACCEPTED
        && line.stateMachine().state().statuses().isSuspended(line.victimParty(), line.nowUs())) {
      line.reportViolation(
          "an offer by "
              + line.victimParty()
              + " is accepted, but that party's status is still suspended");
    }
    restoreLineByHonestParties(line);
  }

  /**
   * Signs proposed terms a year after their deadline, using a backdated statement. Checks that they
   * do not come into force.
   */
  static void signLapsedTerms(AbuseTestLine line) {
    Terms nextTerms = line.terms().draftSuccessor().build();
    long endUs = line.nowUs() + StateMachineLine.DAY_US;
    CborBytes bytes = new CborBytes(nextTerms.encode());
    for (String each : line.honestParties()) {
      TermsBody termsBody =
          each.equals(line.victimParty())
              ? new TermsBody.Propose(bytes, Optional.of(endUs))
              : new TermsBody.Sign(nextTerms.hash());
      line.stateMachine().submit(line.stateMachine().rootSigner(each), termsBody);
    }
    line.advanceTimeAndSendLineChecks(12 * MONTH_US);
    beginNewChainWithTimestamp(line, endUs - 1);
    submitWithTimestamp(line, new TermsBody.Sign(nextTerms.hash()), endUs);
    if (line.terms().number() == nextTerms.number()) {
      line.reportViolation("terms are signed a year after their deadline for signatures");
    }
  }

  private static void suspendLineByHonestParties(AbuseTestLine line) {
    setHonestPartiesStatus(line, ChannelState.SUSPENDED, "suspend the line");
  }

  private static void restoreLineByHonestParties(AbuseTestLine line) {
    setHonestPartiesStatus(line, ChannelState.IN_FORCE, "restore the line");
  }

  private static void setHonestPartiesStatus(
      AbuseTestLine line, ChannelState state, String attemptedAction) {
    for (String each : line.honestParties()) {
      StatusBody status =
          new StatusBody.State(state, line.nowUs(), Optional.empty(), attemptedAction);
      line.submitAndExpectAccepted(line.stateMachine().node(each), status, attemptedAction);
    }
  }

  private static StatementId submitVictimsOfferToRestoreLine(AbuseTestLine line, long expiresAtUs) {
    return line.submitAndExpectAccepted(
        line.victimNode(),
        new StatusBody.Offer(Optional.empty(), "let us go on", expiresAtUs),
        "offer to restore the line");
  }

  /**
   * Makes every honest party, except the one that made it, accept the given offer to restore the
   * line.
   */
  private static void acceptOfferByHonestParties(AbuseTestLine line, StatementId offer) {
    for (String each : line.honestParties()) {
      if (!each.equals(line.victimParty())) {

        line.submitAndExpectAccepted(
            line.stateMachine().node(each), new StatusBody.Accept(offer), "accept an offer");
      }
    }
  }

  /**
   * Begins a new statement chain for the abusive party with the given timestamp. A new chain may be
   * dated earlier than the party's older chains.
   */
  private static void beginNewChainWithTimestamp(AbuseTestLine line, long timeUs) {
    line.abusiveNode().beginNewChains();
    submitWithTimestamp(line, StateMachineLine.newChainBeginBody(), timeUs);
  }

  private static Outcome submitWithTimestamp(AbuseTestLine line, Body body, long timeUs) {
    return line.stateMachine()
        .submit(
            line.abusiveNode(),
            body,
            line.stateMachine().currentHeaderFields(body).withTimeUs(timeUs));
  }
}
