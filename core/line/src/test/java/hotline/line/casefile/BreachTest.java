package hotline.line.casefile;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.base.NoticeRef;
import hotline.line.base.RulesVersion;
import hotline.line.body.Body;
import hotline.line.body.BreachBody;
import hotline.line.body.BreachBody.Against;
import hotline.line.body.BreachBody.Reply;
import hotline.line.body.BreachBody.Step;
import hotline.line.body.ChannelState;
import hotline.line.body.EventTime;
import hotline.line.body.StatusBody;
import hotline.line.casefile.breach.Breach;
import hotline.line.fixture.AirspaceSamples;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;
import hotline.testkit.LongTest;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests claims that a party has breached the terms: which party may make a claim, answer it and
 * follow it up.
 */
class BreachTest {
  private static final EventTime EVENT_TIME =
      new EventTime(TestLine.START_US, TestLine.START_US + TestLine.SECOND_US);

  private TestLine line = TestLine.createWithParties(false, "east", "north", "south");

  @Test
  void allAnswersToBreachClaimAreRetainedAndLatestApplies() {
    StatementId id = submitBreachClaim("north", "south");
    assertThat(findBreach(id).latestAnswer()).as("an unanswered claim has no answer").isEmpty();
    assertThat(submitAnswer("south", id, Reply.NEEDS_TIME)).isEqualTo("ok");
    assertThat(submitAnswer("south", id, Reply.DISPUTES)).isEqualTo("ok");
    Breach breach = findBreach(id);
    assertThat(breach.answers())
        .extracting(each -> each.answer().reply())
        .containsExactly(Reply.NEEDS_TIME, Reply.DISPUTES);
    assertThat(breach.latestAnswer().orElseThrow().answer().reply()).isEqualTo(Reply.DISPUTES);
    assertThat(breach.claim().time()).as("the time of the event").isEqualTo(EVENT_TIME);
    assertThat(breach.said().saidUs())
        .as("the time at which the claim was signed")
        .isGreaterThan(EVENT_TIME.toUs());
    assertThat(line.state.breaches().latestClaims(5)).containsExactly(breach);
  }

  @Test
  void onlyAccusedPartyCanAnswerClaimAndOnlyClaimantCanNarrowOrWithdrawIt() {
    StatementId id = submitBreachClaim("north", "south");
    for (String other : List.of("north", "east")) {
      assertThat(submitAnswer(other, id, Reply.ACCEPTS)).isEqualTo("breach-of-another");
    }
    for (String other : List.of("south", "east")) {
      assertThat(submitFollowUp(other, id, Step.NARROWED)).isEqualTo("breach-by-another");
      assertThat(submitFollowUp(other, id, Step.WITHDRAWN)).isEqualTo("breach-by-another");
      assertThat(submitFollowUp(other, id, Step.COMMENT)).isEqualTo("ok");
    }
    assertThat(submitFollowUp("north", id, Step.NARROWED)).isEqualTo("ok");
    assertThat(submitFollowUp("north", id, Step.WITHDRAWN)).isEqualTo("ok");
    assertThat(findBreach(id).isWithdrawn()).isTrue();
    assertThat(submitFollowUp("north", id, Step.WITHDRAWN)).isEqualTo("breach-withdrawn");
    assertThat(submitAnswer("south", id, Reply.DISPUTES)).isEqualTo("breach-withdrawn");
    assertThat(submitFollowUp("south", id, Step.COMMENT)).isEqualTo("ok");
  }

  @Test
  void claimMustNameAnotherPartyAndKnownZoneAndNotice() {
    assertThat(submitAndGetOutcomeCode("north", breachClaimAgainst("north", new Against.Clause(7))))
        .isEqualTo("party-unknown");
    assertThat(submitAndGetOutcomeCode("north", breachClaimAgainst("west", new Against.Clause(7))))
        .isEqualTo("party-unknown");
    assertThat(
            submitAndGetOutcomeCode(
                "north",
                new BreachBody.Claim(
                    "south",
                    new Against.Clause(7),
                    EVENT_TIME,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of("atlantis"),
                    "there")))
        .isEqualTo("unknown-zone");
    line.submitAccepted(
        "south", AirspaceSamples.noticeDeclaration(1, 1, AirspaceSamples.extent(46, 8, 10, 0)));
    NoticeRef southNotice = new NoticeRef(AirspaceSamples.entityId(1), 1);
    assertThat(
            submitAndGetOutcomeCode(
                "north", breachClaimAgainst("south", new Against.Declared(southNotice))))
        .isEqualTo("ok");
    assertThat(
            submitAndGetOutcomeCode(
                "north", breachClaimAgainst("east", new Against.Declared(southNotice))))
        .isEqualTo("breach-not-theirs");
    NoticeRef unknownNotice = new NoticeRef(AirspaceSamples.entityId(1), 2);
    assertThat(
            submitAndGetOutcomeCode(
                "north", breachClaimAgainst("south", new Against.Declared(unknownNotice))))
        .isEqualTo("notice-unknown");
    assertThat(submitAnswer("south", StatementId.of(new byte[32]), Reply.ACCEPTS))
        .isEqualTo("breach-unknown");
    assertThat(submitFollowUp("south", StatementId.of(new byte[32]), Step.COMMENT))
        .isEqualTo("breach-unknown");
  }

  @Test
  void exerciseStatementCannotReferToLiveBreach() {
    StatementId id = submitBreachClaim("north", "south");
    TestSigner south = line.nodeSigner("south");
    BreachBody.Answer answer =
        new BreachBody.Answer(id, Reply.ACCEPTS, Optional.empty(), Optional.empty());
    assertThat(line.submit(south, line.draft(south, answer).withMode(Mode.EXERCISE)).code())
        .isEqualTo("wrong-mode");
    BreachBody.FollowUp more = new BreachBody.FollowUp(id, Step.COMMENT, "more");
    assertThat(line.submit(south, line.draft(south, more).withMode(Mode.EXERCISE)).code())
        .isEqualTo("wrong-mode");
  }

  @Test
  void breachCanBeClaimedAndAnsweredWhileLineIsSuspended() {
    line.submitAccepted(
        "south", new StatusBody.State(ChannelState.SUSPENDED, 0, Optional.empty(), "enough"));
    StatementId id = submitBreachClaim("south", "north");
    assertThat(submitAnswer("north", id, Reply.NO_COMMENT)).isEqualTo("ok");
  }

  @Test
  void repliesToBreachClaimAreLimitedPerPartyButWithdrawalIsAlwaysPossible() {
    StatementId id = submitBreachClaim("north", "south");
    for (int i = 0; i < Breach.REPLIES_PER_PARTY_MAX; i++) {
      assertThat(submitAnswer("south", id, Reply.NO_COMMENT)).isEqualTo("ok");
    }
    assertThat(submitAnswer("south", id, Reply.NO_COMMENT)).isEqualTo("said-enough");
    for (int i = 1; i < Breach.REPLIES_PER_PARTY_MAX; i++) {
      assertThat(submitFollowUp("north", id, Step.COMMENT)).isEqualTo("ok");
    }
    assertThat(submitFollowUp("north", id, Step.COMMENT)).isEqualTo("said-enough");
    assertThat(submitFollowUp("east", id, Step.COMMENT))
        .as("each party has its own limit")
        .isEqualTo("ok");
    assertThat(submitFollowUp("north", id, Step.WITHDRAWN)).isEqualTo("ok");
  }

  @LongTest
  @Test
  void breachClaimLimitOfOnePartyDoesNotBlockOthersUnderRulesOne() {
    line = TestLine.createWithRules(RulesVersion.ONE, "east", "north", "south");
    for (int i = 0; i < 50_000; i++) {
      submitBreachClaim("north", "south");
    }
    assertThat(submitAndGetOutcomeCode("north", breachClaimAgainst("south", new Against.Clause(7))))
        .isEqualTo("ledger-full");
    assertThat(submitAndGetOutcomeCode("south", breachClaimAgainst("north", new Against.Clause(7))))
        .isEqualTo("ok");
  }

  private StatementId submitBreachClaim(String claimant, String accused) {
    return new StatementId(
        line.submitAccepted(claimant, breachClaimAgainst(accused, new Against.Track("fast"))).id());
  }

  private static BreachBody.Claim breachClaimAgainst(String accused, Against subject) {
    return new BreachBody.Claim(
        accused,
        subject,
        EVENT_TIME,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        "too close");
  }

  private String submitAnswer(String party, StatementId breachId, Reply reply) {
    Optional<Long> byUs =
        reply == Reply.NEEDS_TIME ? Optional.of(line.nowUs + 60_000_000) : Optional.empty();
    return submitAndGetOutcomeCode(
        party, new BreachBody.Answer(breachId, reply, byUs, Optional.empty()));
  }

  private String submitFollowUp(String party, StatementId breachId, Step step) {
    return submitAndGetOutcomeCode(party, new BreachBody.FollowUp(breachId, step, "to this"));
  }

  private String submitAndGetOutcomeCode(String party, Body body) {
    return line.submit(party, body).code();
  }

  private Breach findBreach(StatementId breachId) {
    return line.state.breaches().breach(breachId).orElseThrow();
  }
}
