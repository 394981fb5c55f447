package hotline.simulator.greedy;

import hotline.line.Verdict;
import hotline.line.body.ChannelState;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.body.StatusBody;
import hotline.line.commitment.Commitment;
import hotline.line.terms.Limits;
import hotline.line.terms.Terms;
import hotline.record.merkle.Merkle;
import hotline.record.statement.Statement;
import java.util.Optional;

/**
 * Abuse strategies that try to block other parties' flights by declaring very many, very large or
 * very frequent notices.
 */
final class NoticeAbuse {
  /**
   * The number of worldwide notices that the abusive party declares. Under rules version 1, a new
   * notice is refused if it overlaps more than 10,000 others.
   */
  private static final int WORLDWIDE_NOTICE_COUNT = 10_001;

  /**
   * The number of notices declared in the same small area to make it crowded. It is below 10,000,
   * the number of overlapping notices at which rules version 1 refuses a declaration.
   */
  private static final int NOTICES_IN_CROWDED_AREA = 5_000;

  /**
   * The number of statements per second that the host admits from one party. The abusive party can
   * submit this many while another party is signing a notice.
   */
  private static final int HOST_RATE_LIMIT_PER_SECOND = 25;

  private static final int OVERSIZED_COMMITMENT_LEAF_COUNT = 4_096;

  private NoticeAbuse() {}

  /**
   * Declares so many notices covering the whole world that every later notice exceeds the overlap
   * limit of rules version 1.
   */
  static void declareManyWorldwideNotices(AbuseTestLine line) {
    for (int i = 0; i < WORLDWIDE_NOTICE_COUNT; i++) {
      declareWorldwideNotice(line);
    }
  }

  /**
   * Fills a small area with notices, and then repeatedly submits an outdated notice for that area.
   * Every node must do the work of refusing it each time.
   */
  static void resubmitRefusedNoticeInCrowdedArea(AbuseTestLine line) {
    SimulatedSigner node = line.victimNode();
    long nowUs = line.nowUs();
    for (int i = 0; i < NOTICES_IN_CROWDED_AREA; i++) {
      line.stateMachine()
          .submit(node, TestNotices.newNotice(line.random(), TestNotices.smallExtents(nowUs)));
    }
    NoticeBody.Declare refused =
        TestNotices.newNotice(line.random(), TestNotices.smallExtents(nowUs));
    SimulatedSigner.HeaderFields currentFields = line.stateMachine().currentHeaderFields(refused);
    SimulatedSigner.HeaderFields outdatedHeaderFields =
        new SimulatedSigner.HeaderFields(
            currentFields.timeUs(),
            currentFields.lane(),
            currentFields.mode(),
            0,
            currentFields.terms());
    for (int i = 0; i < HOST_RATE_LIMIT_PER_SECOND; i++) {
      line.stateMachine().submit(line.abusiveNode(), refused, outdatedHeaderFields);
    }
  }

  /**
   * Whenever another party signs a notice, makes the abusive party repeat its status and reissue
   * one of its notices unchanged. The aim is to have the other party's notice refused as outdated.
   */
  static void interfereWithUnchangedStatements(AbuseTestLine line) {
    StatusBody openStatus =
        new StatusBody.State(ChannelState.IN_FORCE, line.nowUs(), Optional.empty(), "In force.");
    line.submitAsAbusiveParty(openStatus);
    NoticeBody.Declare worldwideNotice =
        TestNotices.newNotice(line.random(), TestNotices.worldwideExtents(line.nowUs()));
    line.submitAsAbusiveParty(worldwideNotice);
    long[] version = {1};
    line.setNoticeInterferenceAction(() -> {
      line.submitAsAbusiveParty(openStatus);
      line.submitAsAbusiveParty(
          TestNotices.newNoticeVersion(
              worldwideNotice.entity(), ++version[0], worldwideNotice.extents()));
    });
  }

  /**
   * Whenever another party signs a notice, makes the abusive party declare new worldwide notices.
   * The aim is to have the other party's notice refused as outdated.
   */
  static void interfereWithNewNotices(AbuseTestLine line) {
    line.setNoticeInterferenceAction(() -> {
      for (int i = 0; i < HOST_RATE_LIMIT_PER_SECOND; i++) {
        declareWorldwideNotice(line);
      }
    });
  }

  private static void declareWorldwideNotice(AbuseTestLine line) {
    line.submitAsAbusiveParty(
        TestNotices.newNotice(line.random(), TestNotices.worldwideExtents(line.nowUs())));
  }

  /**
   * Declares a notice whose commitment covers more volumes than can be disclosed, and checks that
   * the rules refuse it.
   */
  static void commitToTooManyVolumes(AbuseTestLine line) {
    Limits limits = line.terms().limits();
    Terms nextTerms =
        line.terms()
            .draftSuccessor()
            .set(
                Limits.CLAUSE,
                new Limits(
                    OVERSIZED_COMMITMENT_LEAF_COUNT,
                    limits.noticeDurationUs(),
                    limits.enquiryCells(),
                    limits.enquiryDurationUs(),
                    limits.enquiriesPerMinute()))
            .build();
    line.proposeAndSignTermsByAllParties(nextTerms);
    NoticeBody.Declare small = line.newSmallNotice();
    NoticeBody.Declare large =
        new NoticeBody.Declare(
            small.entity(),
            1,
            StateMachineLine.NOTICE_CATEGORY,
            small.extents(),
            Merkle.EMPTY_ROOT,
            OVERSIZED_COMMITMENT_LEAF_COUNT,
            Optional.empty());
    if (line.submitAsAbusiveParty(large).verdict() == Verdict.ACCEPTED
        && !Commitment.isValidLeafCount(OVERSIZED_COMMITMENT_LEAF_COUNT)) {
      line.reportViolation("the rules accept a notice with more volumes than can be disclosed");
    }
  }

  /**
   * Makes the abusive party declare a notice with the same id as an honest party's notice, before
   * the host has recorded the original. Checks that the honest party can still declare and activate
   * its notice.
   */
  static void hijackEntityId(AbuseTestLine line) {
    SimulatedSigner node = line.victimNode();
    long nowUs = line.nowUs();
    NoticeBody.Declare notice =
        TestNotices.newNotice(line.random(), TestNotices.smallExtents(nowUs));
    Statement originalStatement =
        node.sign(notice, line.stateMachine().currentHeaderFields(notice));

    line.submitAsAbusiveParty(
        TestNotices.newNoticeVersion(
            notice.entity(), 1, TestNotices.smallExtents(nowUs + StateMachineLine.DAY_US)));
    line.expectAccepted(
        line.victimParty(),
        line.stateMachine().appendStatement(node, originalStatement),
        "declare a notice whose id another party has copied");

    line.submitAndExpectAccepted(
        node,
        new NoticeBody.ChangeState(notice.entity(), 1, NoticeState.ACTIVATED),
        "activate a notice whose id another party has copied");
  }
}
