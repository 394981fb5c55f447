package hotline.line.status;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.LineState;
import hotline.line.Outcome;
import hotline.line.agreement.Proposal;
import hotline.line.body.Body;
import hotline.line.body.ChannelState;
import hotline.line.body.Condition;
import hotline.line.body.StatusBody;
import hotline.line.body.TermsBody;
import hotline.line.fixture.HistoryGenerator;
import hotline.line.fixture.Seeds;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.line.message.Delivery;
import hotline.record.statement.StatementId;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests the status (open or suspended) that each party declares for the line, and offers to restore
 * a suspended line.
 */
class StatusTest {
  private static final Condition TRANSIT_ONLY_CONDITION =
      new Condition(
          "only transit in the east",
          List.of(new Condition.Rule(Optional.of("transit"), Optional.of("east"))));

  private final TestLine line = TestLine.createWithParties(false, "east", "north", "south");
  private final Statuses statuses = line.state.statuses();

  @Test
  void eachPartyHasIndependentStatus() {
    submitSuspension("south");
    line.submitAccepted("north", openStatusBody(Optional.of(TRANSIT_ONLY_CONDITION)));
    assertThat(statuses.latestStatus("south").orElseThrow().state())
        .isEqualTo(ChannelState.SUSPENDED);
    assertThat(statuses.latestStatus("north").orElseThrow().condition())
        .isEqualTo(TRANSIT_ONLY_CONDITION);
    assertThat(statuses.latestStatus("east")).isEmpty();
  }

  @Test
  void statusTakesEffectAtStatedTimeButNotBeforeSigning() {
    long laterUs = line.nowUs + 100 * TestLine.SECOND_US;
    line.submitAccepted("south", statusBody(ChannelState.SUSPENDED, laterUs));
    assertThat(statuses.isSuspended("south", laterUs - 1)).isFalse();
    assertThat(statuses.isSuspended("south", laterUs)).isTrue();
    line.submitAccepted("north", statusBody(ChannelState.SUSPENDED, 0));
    long signedUs = line.nowUs;
    assertThat(statuses.isSuspended("north", signedUs - 1)).isFalse();
    assertThat(statuses.isSuspended("north", signedUs)).isTrue();
  }

  @Test
  void laterStatusOverridesPreviouslyScheduledStatus() {
    long laterUs = line.nowUs + 100 * TestLine.SECOND_US;
    line.submitAccepted("south", statusBody(ChannelState.SUSPENDED, laterUs));
    line.submitAccepted("south", statusBody(ChannelState.IN_FORCE, 0));
    assertThat(statuses.isSuspended("south", laterUs + 1)).isFalse();
  }

  @Test
  void offerBindsAllPartiesWhenLastOneAccepts() {
    submitSuspension("south");
    StatementId offerId = submitOffer("south", Optional.of(TRANSIT_ONLY_CONDITION));
    line.submitAccepted("north", new StatusBody.Accept(offerId));
    assertThat(statuses.isSuspended("south", line.nowUs)).isTrue();
    assertThat(statuses.latestStatus("north")).isEmpty();
    Outcome last = line.submitAccepted("east", new StatusBody.Accept(offerId));
    for (String party : List.of("east", "north", "south")) {
      assertThat(statuses.statusAt(party, line.nowUs).orElseThrow())
          .satisfies(status -> {
            assertThat(status.state()).isEqualTo(ChannelState.IN_FORCE);
            assertThat(status.condition()).isEqualTo(TRANSIT_ONLY_CONDITION);
          });
    }
    assertThat(statuses.latestStatus("south").orElseThrow().statement()).isEqualTo(offerId);
    assertThat(last.effects())
        .filteredOn(effect -> effect instanceof StatusEffect.OfferDecided)
        .hasSize(1);
  }

  @Test
  void refusalByOnePartyEndsOffer() {
    submitSuspension("south");
    StatementId offerId = submitOffer("south", Optional.empty());
    line.submitAccepted("north", new StatusBody.Refuse(offerId, "not yet"));
    assertThat(submitAndGetOutcomeCode("east", new StatusBody.Accept(offerId)))
        .isEqualTo("offer-ended");
    assertThat(submitAndGetOutcomeCode("north", new StatusBody.Accept(offerId)))
        .isEqualTo("offer-ended");
    assertThat(endingOf(offerId)).isEqualTo(Offer.Ending.REFUSED);
    assertThat(statuses.isSuspended("south", line.nowUs)).isTrue();
  }

  @Test
  void onlyOtherPartiesCanAnswerOfferAndOnlyOwnerCanWithdrawIt() {
    StatementId offerId = submitOffer("south", Optional.empty());
    assertThat(submitAndGetOutcomeCode("south", new StatusBody.Accept(offerId)))
        .isEqualTo("own-offer");
    assertThat(submitAndGetOutcomeCode("south", new StatusBody.Refuse(offerId, "")))
        .isEqualTo("own-offer");
    assertThat(submitAndGetOutcomeCode("north", new StatusBody.Withdraw(offerId)))
        .isEqualTo("others-offer");
    line.submitAccepted("north", new StatusBody.Accept(offerId));
    assertThat(submitAndGetOutcomeCode("north", new StatusBody.Accept(offerId)))
        .isEqualTo("offer-accepted");
    line.submitAccepted("south", new StatusBody.Withdraw(offerId));
    assertThat(submitAndGetOutcomeCode("east", new StatusBody.Accept(offerId)))
        .isEqualTo("offer-ended");
    assertThat(submitAndGetOutcomeCode("south", new StatusBody.Withdraw(offerId)))
        .isEqualTo("offer-ended");
    assertThat(submitAndGetOutcomeCode("east", new StatusBody.Accept(StatementId.of(new byte[32]))))
        .isEqualTo("offer-unknown");
  }

  @Test
  void offerDeadlineIsComparedWithSigningTimeOfAnswer() {
    StatementId offerId = submitOffer("south", Optional.empty());
    long lapsesUs = statuses.offer(offerId).orElseThrow().lapsesUs();
    TestSigner north = line.nodeSigner("north");
    TestSigner east = line.nodeSigner("east");
    assertThat(
            line.submit(
                    north, line.draft(north, new StatusBody.Accept(offerId)).withTime(lapsesUs + 1))
                .code())
        .isEqualTo("offer-lapsed");
    assertThat(
            line.submit(east, line.draft(east, new StatusBody.Accept(offerId)).withTime(lapsesUs))
                .code())
        .as("the answer was signed in time, although it was recorded late")
        .isEqualTo("ok");
  }

  @Test
  void newStatusCancelsPartysEarlierAcceptance() {
    submitSuspension("south");
    StatementId offerId = submitOffer("south", Optional.empty());
    line.submitAccepted("north", new StatusBody.Accept(offerId));
    submitSuspension("north");
    line.submitAccepted("east", new StatusBody.Accept(offerId));
    assertThat(statuses.isSuspended("north", line.nowUs)).isTrue();
    assertThat(statuses.offer(offerId).orElseThrow().isOpen()).isTrue();
    submitSuspension("south");
    assertThat(endingOf(offerId)).isEqualTo(Offer.Ending.OVERTAKEN);
  }

  @Test
  void conditionMustNameZoneAndCategoryOfTerms() {
    assertThat(
            submitAndGetOutcomeCode(
                "north", openStatusBody(Optional.of(singleRuleCondition("parade", "east")))))
        .isEqualTo("unknown-category");
    assertThat(
            submitAndGetOutcomeCode(
                "north", openStatusBody(Optional.of(singleRuleCondition("transit", "moon")))))
        .isEqualTo("unknown-zone");
  }

  /**
   * Checks that no sequence of statements by North alone changes the terms or any state that
   * belongs to South. The test first ends all offers and proposals that South has signed, because
   * North could otherwise complete them.
   */
  @GateTest
  @Test
  void partyAloneCannotChangeTermsOrStateOfAnotherParty() {
    Seeds.scaledToSuite(20)
        .forEach(seed -> {
          Chance chance = Chance.of(seed);
          TestLine twoPartyLine = TestLine.createWithTwoParties();
          HistoryGenerator history =
              HistoryGenerator.createForLine(twoPartyLine, chance).appendRandomEntries(60);
          endPendingAgreementsOfSouth(twoPartyLine);
          String southStateBefore = describeSouthState(twoPartyLine.state);
          for (int i = 0; i < 60; i++) {
            history.appendRandomEntry("north");
            assertThat(describeSouthState(twoPartyLine.state))
                .as("seed %d", seed)
                .isEqualTo(southStateBefore);
          }
        });
  }

  /**
   * Ends every pending agreement that South has signed or could sign. A new status from South ends
   * its offers, and each proposal of terms is withdrawn or refused.
   */
  private static void endPendingAgreementsOfSouth(TestLine line) {
    line.nowUs += 1000 * TestLine.SECOND_US;
    line.submitAccepted("south", statusBody(ChannelState.SUSPENDED, 0));
    for (Proposal each : line.state.agreement().proposals()) {
      if (each.isAgreed()) {
        line.submitAccepted(each.party(), new TermsBody.Withdraw(each.hash(), "no"));
      } else {
        line.submitAccepted("south", new TermsBody.Refuse(each.hash(), "no"));
      }
    }
  }

  /**
   * Returns a text that describes the terms in force and South's statuses, notices, watches and
   * replies, so that a test can detect any change to them.
   */
  private static String describeSouthState(LineState state) {
    return state.agreement().termsInForce().map(now -> now.hash().hex()).orElse("none")
        + state.statuses().statusesDeclaredBy("south")
        + state.notices().liveNotices().stream()
            .filter(notice -> notice.party().equals("south"))
            .map(notice -> notice.versionRef() + " " + notice.state())
            .toList()
        + state.watches().allWatches().stream()
            .filter(watch -> watch.party().equals("south"))
            .toList()
        + state.messages().retainedMessages().stream()
            .map(message -> message.deliveryTo("south"))
            .filter(
                delivery -> !delivery.equals(new Delivery("south", null, null, null, List.of())))
            .toList();
  }

  private void submitSuspension(String party) {
    line.submitAccepted(party, statusBody(ChannelState.SUSPENDED, 0));
  }

  private StatementId submitOffer(String party, Optional<Condition> condition) {
    Outcome outcome =
        line.submitAccepted(
            party,
            new StatusBody.Offer(condition, "let us", line.nowUs + 1000 * TestLine.SECOND_US));
    return new StatementId(outcome.id());
  }

  private Offer.Ending endingOf(StatementId offerId) {
    Offer.End end = statuses.offer(offerId).orElseThrow().end();
    return end == null ? Offer.Ending.LAPSED : end.ending();
  }

  private static StatusBody.State statusBody(ChannelState state, long effectiveUs) {
    return new StatusBody.State(state, effectiveUs, Optional.empty(), "words");
  }

  private static StatusBody.State openStatusBody(Optional<Condition> condition) {
    return new StatusBody.State(ChannelState.IN_FORCE, 0, condition, "words");
  }

  private static Condition singleRuleCondition(String category, String zone) {
    return new Condition(
        "words", List.of(new Condition.Rule(Optional.of(category), Optional.of(zone))));
  }

  private String submitAndGetOutcomeCode(String party, Body body) {
    return line.submit(party, body).code();
  }
}
