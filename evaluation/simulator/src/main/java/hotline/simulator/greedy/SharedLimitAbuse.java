package hotline.simulator.greedy;

import hotline.line.Outcome;
import hotline.line.body.FileBody;
import hotline.line.body.IncidentBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.NoticeBody;
import hotline.line.body.TermsBody;
import hotline.line.terms.Terms;
import hotline.record.cbor.CborBytes;
import hotline.record.statement.StatementId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Abuse strategies in which one party exhausts a limit that all parties share. */
final class SharedLimitAbuse {
  /**
   * The number of times that an abuse strategy repeats a statement. It is above the limits on the
   * disputes of a notice, on the translations of a message, and on how often an incident can be
   * closed.
   */
  private static final int REPETITIONS_TO_EXCEED_SHARED_LIMITS = 40;

  /**
   * The number of messages in a flood. It exceeds the 10,000 messages that the line's state retains
   * for one party.
   */
  private static final int FLOOD_MESSAGE_COUNT = 11_000;

  /**
   * The number of delivery receipts that arrive after their messages have been evicted. It exceeds
   * the 1,000 replies that the line's state can hold for unknown messages.
   */
  private static final int LATE_REPLY_COUNT = 1_100;

  private SharedLimitAbuse() {}

  /**
   * Makes the abusive party dispute an honest party's notice many times, and checks that another
   * honest party can still dispute it.
   */
  static void exhaustDisputeLimit(AbuseTestLine line) {
    NoticeBody.Declare notice = line.newSmallNotice();
    line.submitAndExpectAccepted(line.victimNode(), notice, "declare a notice");
    NoticeBody.Dispute dispute =
        new NoticeBody.Dispute(notice.entity(), 1, NoticeBody.Ground.TIME, "again");
    for (int i = 0; i < REPETITIONS_TO_EXCEED_SHARED_LIMITS; i++) {
      line.submitAsAbusiveParty(dispute);
    }
    String otherHonestParty = line.honestParties().getLast();
    if (!otherHonestParty.equals(line.victimParty())) {
      line.submitAndExpectAccepted(
          line.stateMachine().node(otherHonestParty), dispute, "dispute a notice");
    }
  }

  /**
   * Makes the abusive party translate its own message many times, and checks that this does not
   * evict an honest party's translation.
   */
  static void exhaustTranslationLimit(AbuseTestLine line) {
    StatementId stop =
        new StatementId(
            line.submitAsAbusiveParty(MessageBody.Message.withoutContent(Kind.STOP)).id());
    String party = line.victimParty();
    SimulatedSigner node = line.stateMachine().node(party);
    line.submitAndExpectAccepted(
        node, translationMessage(stop, "as we read it"), "translate a message");
    for (int i = 0; i < REPETITIONS_TO_EXCEED_SHARED_LIMITS; i++) {
      line.submitAsAbusiveParty(translationMessage(stop, "nothing of importance " + i));
    }
    if (line.stateMachine().state().messages().translationsOf(stop).stream()
        .noneMatch(each -> each.party().equals(party))) {
      line.reportViolation(
          "a translation by "
              + party
              + " is forgotten after another party has submitted many translations");
    }
  }

  private static MessageBody.Message translationMessage(StatementId originalId, String text) {
    return new MessageBody.Message(
        Kind.TEXT,
        List.of(),
        Optional.empty(),
        Optional.of(text),
        Optional.of("en"),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.of(new MessageBody.Again.Translation(originalId)));
  }

  /**
   * Floods the line with messages, so that the oldest are evicted from the line's state before an
   * honest party's delivery receipts for them arrive.
   */
  static void evictMessagesBeforeReplies(AbuseTestLine line) {
    List<StatementId> lineCheckIds = new ArrayList<>();
    for (int i = 0; i < FLOOD_MESSAGE_COUNT; i++) {
      Outcome check =
          line.submitAsAbusiveParty(MessageBody.Message.withoutContent(Kind.LINE_CHECK));
      if (i < LATE_REPLY_COUNT) {
        lineCheckIds.add(new StatementId(check.id()));
      }
    }
    for (StatementId each : lineCheckIds) {
      line.stateMachine().submit(line.victimNode(), new MessageBody.Delivered(each));
    }
  }

  /**
   * Makes the abusive party add an account to an incident whenever an honest party closes it.
   * Checks that the honest party can still close the incident afterwards.
   */
  static void preventIncidentClosure(AbuseTestLine line) {
    SimulatedSigner node = line.victimNode();
    long nowUs = line.nowUs();
    StatementId incident =
        line.submitAndExpectAccepted(
            node, FloodAbuse.openIncidentBody(nowUs, "they came close"), "open an incident");
    for (int i = 0; i < REPETITIONS_TO_EXCEED_SHARED_LIMITS; i++) {
      line.stateMachine().submit(node, new FileBody.Close(incident, "", Optional.empty()));
      line.submitAsAbusiveParty(new IncidentBody.Account(incident, "one more word"));
    }

    line.submitAndExpectAccepted(
        node, new FileBody.Close(incident, "", Optional.empty()), "close an incident");
  }

  /**
   * Makes the abusive party propose the same terms that an honest party has already signed, and
   * checks that this does not erase the honest party's signature.
   */
  static void eraseTermsSignatures(AbuseTestLine line) {
    Terms nextTerms = line.terms().draftSuccessor().build();
    CborBytes bytes = new CborBytes(nextTerms.encode());
    long endUs = line.nowUs() + StateMachineLine.DAY_US;
    String party = line.victimParty();
    TermsBody propose = new TermsBody.Propose(bytes, Optional.of(endUs));
    line.submitAndExpectAccepted(line.stateMachine().rootSigner(party), propose, "propose terms");
    TermsBody repeatedProposal =
        new TermsBody.Propose(bytes, Optional.of(endUs + StateMachineLine.DAY_US));
    line.stateMachine()
        .submit(
            line.abusiveNode(),
            repeatedProposal,
            line.stateMachine().currentHeaderFields(repeatedProposal).withTimeUs(endUs + 1));
    boolean retained =
        line.stateMachine()
            .state()
            .agreement()
            .proposal(nextTerms.hash())
            .map(each -> each.signedBy().contains(party))
            .orElse(line.terms().number() == nextTerms.number());
    if (!retained) {
      line.reportViolation("the signature of " + party + " on proposed terms has been erased");
    }
  }
}
