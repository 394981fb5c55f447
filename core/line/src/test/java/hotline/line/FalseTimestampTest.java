package hotline.line;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.base.RulesVersion;
import hotline.line.body.Body;
import hotline.line.body.ChannelState;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.StatusBody;
import hotline.line.body.TermsBody;
import hotline.line.fixture.AirspaceSamples;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.line.status.Offer;
import hotline.line.terms.Clauses;
import hotline.line.terms.Terms;
import hotline.record.cbor.CborBytes;
import hotline.record.statement.Header;
import hotline.record.statement.StatementId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests, under each version of the rules, how the other parties are affected when one party puts a
 * false time, anywhere from 1970 to 9999, in its statements.
 */
class FalseTimestampTest {
  private static final long HOUR_US = 3600 * TestLine.SECOND_US;
  private static final long DAY_US = 24 * HOUR_US;
  private static final Body SAMPLE_NOTICE =
      AirspaceSamples.noticeDeclaration(1, 1, AirspaceSamples.extent(46, 8, 10, 0));

  private final TestLine lineWithRulesVersion1 = TestLine.createWithRules(RulesVersion.ONE);
  private final TestLine lineWithRulesVersion2 = TestLine.createWithRules(RulesVersion.TWO);

  @Test
  void backdatedNoticeCannotBypassSuspensionUnderRulesTwo() {
    assertThat(submitBackdatedNoticeWhileSuspended(lineWithRulesVersion1)).isEqualTo("ok");
    assertThat(submitBackdatedNoticeWhileSuspended(lineWithRulesVersion2)).isEqualTo("suspended");
  }

  private static String submitBackdatedNoticeWhileSuspended(TestLine line) {
    line.submitAccepted("south", statusBody(ChannelState.SUSPENDED, 0));
    line.nowUs += HOUR_US;
    return submitAtTime(line, "north", SAMPLE_NOTICE, 0);
  }

  @Test
  void scheduledSuspensionBeginsWhenEitherPartysClockReachesIt() {
    long fromUs = lineWithRulesVersion2.nowUs + HOUR_US;
    lineWithRulesVersion2.submitAccepted("south", statusBody(ChannelState.SUSPENDED, fromUs));
    assertThat(submitAtTime(lineWithRulesVersion2, "north", SAMPLE_NOTICE, fromUs))
        .isEqualTo("suspended");
    assertThat(submitAtTime(lineWithRulesVersion2, "north", SAMPLE_NOTICE, fromUs - 1))
        .isEqualTo("ok");
    lineWithRulesVersion2.nowUs = fromUs;
    lineWithRulesVersion2.submitAccepted(
        "south", MessageBody.Message.withoutContent(Kind.LINE_CHECK));
    assertThat(
            submitAtTime(
                lineWithRulesVersion2,
                "north",
                AirspaceSamples.noticeDeclaration(2, 1, AirspaceSamples.extent(46, 8, 11, 0)),
                0))
        .isEqualTo("suspended");
  }

  @Test
  void scheduledRestorationBeginsOnlyWhenDeclaringPartysClockReachesIt() {
    for (TestLine line : List.of(lineWithRulesVersion1, lineWithRulesVersion2)) {
      line.submitAccepted("south", statusBody(ChannelState.SUSPENDED, 0));
      line.submitAccepted("south", statusBody(ChannelState.IN_FORCE, line.nowUs + DAY_US));
    }
    long laterUs = lineWithRulesVersion1.nowUs + DAY_US;
    assertThat(submitAtTime(lineWithRulesVersion1, "north", SAMPLE_NOTICE, laterUs))
        .isEqualTo("ok");
    assertThat(submitAtTime(lineWithRulesVersion2, "north", SAMPLE_NOTICE, laterUs))
        .isEqualTo("suspended");
    lineWithRulesVersion2.nowUs = laterUs;
    lineWithRulesVersion2.submitAccepted(
        "south", MessageBody.Message.withoutContent(Kind.LINE_CHECK));
    assertThat(submitAtTime(lineWithRulesVersion2, "north", SAMPLE_NOTICE, laterUs))
        .isEqualTo("ok");
  }

  @Test
  void partyRecoversAfterItsClockWasAYearAhead() {
    long nowUs = lineWithRulesVersion2.nowUs;
    long yearAheadUs = nowUs + 365 * DAY_US;
    assertThat(
            submitAtTime(
                lineWithRulesVersion2,
                "south",
                statusBody(ChannelState.SUSPENDED, yearAheadUs),
                yearAheadUs))
        .isEqualTo("ok");
    assertThat(submitAtTime(lineWithRulesVersion2, "north", SAMPLE_NOTICE, nowUs))
        .isEqualTo("suspended");
    assertThat(
            submitAtTime(
                lineWithRulesVersion2, "south", statusBody(ChannelState.IN_FORCE, nowUs), nowUs))
        .isEqualTo("ok");
    assertThat(lineWithRulesVersion2.state.statuses().contradictoryStatusesOf("south")).isEmpty();
    assertThat(submitAtTime(lineWithRulesVersion2, "north", SAMPLE_NOTICE, nowUs)).isEqualTo("ok");
    lineWithRulesVersion2.submitAccepted(
        "south", statusBody(ChannelState.SUSPENDED, lineWithRulesVersion2.nowUs + DAY_US));
    assertThat(
            submitAtTime(
                lineWithRulesVersion2,
                "south",
                AirspaceSamples.noticeDeclaration(2, 1, AirspaceSamples.extent(46, 8, 11, 0)),
                lineWithRulesVersion2.nowUs))
        .as("a suspension that it schedules afterwards does not begin early")
        .isEqualTo("ok");
  }

  @Test
  void offerExpiresWhenOfferingPartysClockPassesDeadline() {
    assertThat(submitBackdatedAcceptance(lineWithRulesVersion1)).isEqualTo("ok");
    assertThat(submitBackdatedAcceptance(lineWithRulesVersion2)).isEqualTo("offer-lapsed");
  }

  private static String submitBackdatedAcceptance(TestLine line) {
    line.submitAccepted("south", statusBody(ChannelState.SUSPENDED, 0));
    StatementId offer = submitRestorationOffer(line, line.nowUs + HOUR_US);
    long offeredUs = line.nowUs;
    line.nowUs += 30 * DAY_US;
    line.submitAccepted("south", MessageBody.Message.withoutContent(Kind.LINE_CHECK));
    return submitAtTime(line, "north", new StatusBody.Accept(offer), offeredUs + 1);
  }

  @Test
  void backdatedAcceptanceOfExpiredOfferIsRefusedAfterEarlierRefusal() {
    for (TestLine line : List.of(lineWithRulesVersion1, lineWithRulesVersion2)) {
      StatementId offer = submitRestorationOffer(line, line.nowUs + HOUR_US);
      long offeredUs = line.nowUs;
      line.nowUs += DAY_US;
      StatusBody.Accept accept = new StatusBody.Accept(offer);
      assertThat(line.submit("north", accept).code()).isEqualTo("offer-lapsed");
      assertThat(submitAtTime(line, "north", accept, offeredUs + 1))
          .isEqualTo(line == lineWithRulesVersion1 ? "ok" : "offer-lapsed");
    }
  }

  @Test
  void lapsedOfferCanStillBeRefusedUnderRulesTwo() {
    for (TestLine line : List.of(lineWithRulesVersion1, lineWithRulesVersion2)) {
      StatementId offer = submitRestorationOffer(line, line.nowUs + HOUR_US);
      line.nowUs += DAY_US;
      String code = line.submit("north", new StatusBody.Refuse(offer, "no")).code();
      assertThat(code).isEqualTo(line == lineWithRulesVersion1 ? "offer-lapsed" : "ok");
    }
  }

  @Test
  void acceptanceDatedYear9999RestoresLineAtOnceUnderRulesTwo() {
    for (TestLine line : List.of(lineWithRulesVersion1, lineWithRulesVersion2)) {
      line.submitAccepted("south", statusBody(ChannelState.SUSPENDED, 0));
      StatementId offer = submitRestorationOffer(line, Header.TIME_US_MAX);
      assertThat(submitAtTime(line, "north", new StatusBody.Accept(offer), Header.TIME_US_MAX - 1))
          .isEqualTo("ok");
      assertThat(line.state.statuses().offer(offer).orElseThrow().end())
          .satisfies(end -> assertThat(end.ending()).isEqualTo(Offer.Ending.ACCEPTED));
      assertThat(line.state.statuses().isSuspended("south", line.nowUs))
          .isEqualTo(line == lineWithRulesVersion1);
      line.submitAccepted(
          "south", statusBody(ChannelState.SUSPENDED, line.nowUs + TestLine.SECOND_US));
      assertThat(line.state.statuses().contradictoryStatusesOf("south"))
          .hasSize(line == lineWithRulesVersion1 ? 1 : 0);
    }
  }

  @Test
  void onePartyAloneCannotStartScheduledTermsEarlyUnderRulesTwo() {
    for (TestLine line : List.of(lineWithRulesVersion1, lineWithRulesVersion2)) {
      Terms next =
          line.terms()
              .draftSuccessor()
              .set(Clauses.EFFECTIVE_US, Optional.of(line.nowUs + 30 * DAY_US))
              .build();
      line.agreeOnTerms(next);
      TermsBody.Begin begin = new TermsBody.Begin(next.hash());
      assertThat(submitAtTime(line, "north", begin, line.nowUs + 30 * DAY_US)).isEqualTo("ok");
      assertThat(submitAtTime(line, "north", begin, line.nowUs + 31 * DAY_US))
          .isEqualTo(line == lineWithRulesVersion1 ? "terms-not-agreed" : "ok");
      assertThat(line.terms().equals(next)).isEqualTo(line == lineWithRulesVersion1);
    }
    Terms next = lineWithRulesVersion2.state.agreement().proposals().getFirst().terms();
    lineWithRulesVersion2.nowUs += 30 * DAY_US;
    lineWithRulesVersion2.submitAccepted("south", new TermsBody.Begin(next.hash()));
    assertThat(lineWithRulesVersion2.terms()).isEqualTo(next);
  }

  @Test
  void threeOfFourPartiesMustConfirmStartOfTerms() {
    TestLine fourPartyLine =
        TestLine.createWithRules(RulesVersion.TWO, "east", "north", "south", "west");
    Terms next =
        fourPartyLine
            .terms()
            .draftSuccessor()
            .set(Clauses.EFFECTIVE_US, Optional.of(fourPartyLine.nowUs))
            .build();
    fourPartyLine.agreeOnTerms(next);
    for (String party : List.of("north", "south", "west")) {
      assertThat(fourPartyLine.terms()).isNotEqualTo(next);
      fourPartyLine.submitAccepted(party, new TermsBody.Begin(next.hash()));
    }
    assertThat(fourPartyLine.terms()).isEqualTo(next);
  }

  @Test
  void proposedTermsExpireWhenProposersClockPassesDeadline() {
    for (TestLine line : List.of(lineWithRulesVersion1, lineWithRulesVersion2)) {
      long lapsesUs = line.nowUs + DAY_US;
      Terms next = line.terms().draftSuccessor().build();
      line.submitAccepted("south", proposalBody(next, lapsesUs));
      line.nowUs += 365 * DAY_US;
      line.submitAccepted("south", MessageBody.Message.withoutContent(Kind.LINE_CHECK));
      assertThat(submitAtTime(line, "north", new TermsBody.Sign(next.hash()), lapsesUs))
          .isEqualTo(line == lineWithRulesVersion1 ? "ok" : "terms-lapsed");
    }
  }

  @Test
  void signaturesAreRetainedIfAnotherPartyProposesSameTermsUnderRulesTwo() {
    for (RulesVersion rules : RulesVersion.values()) {
      TestLine line = TestLine.createWithRules(rules, "east", "north", "south");
      long weekLaterUs = line.nowUs + 7 * DAY_US;
      Terms next = line.terms().draftSuccessor().build();
      line.submitAccepted("north", proposalBody(next, weekLaterUs));
      line.submitAccepted("south", new TermsBody.Sign(next.hash()));
      boolean isRulesTwoOrLater = rules.isAtLeast(RulesVersion.TWO);
      assertThat(submitAtTime(line, "east", proposalBody(next, weekLaterUs + 10), weekLaterUs + 1))
          .isEqualTo(isRulesTwoOrLater ? "terms-lapsed" : "ok");
      assertThat(line.state.agreement().proposal(next.hash()).orElseThrow().signedBy())
          .isEqualTo(isRulesTwoOrLater ? List.of("north", "south") : List.of("east"));
      assertThat(
              submitAtTime(
                  line, "north", proposalBody(next, weekLaterUs + DAY_US), weekLaterUs + 1))
          .as("the original proposer may propose the terms again")
          .isEqualTo("ok");
    }
  }

  /**
   * Submits a statement with the given body and time, and returns the code of its outcome. The
   * statement is made in a new chain, because time must not go backwards within a chain.
   */
  private static String submitAtTime(TestLine line, String party, Body body, long timeUs) {
    TestSigner signer = line.nodeSigner(party);
    signer.startNewIncarnation(line.entries.size() + 1000L);
    line.submit(signer, line.draft(signer, TestLine.beginChainBody()).withTime(timeUs));
    String code = line.submit(signer, line.draft(signer, body).withTime(timeUs)).code();
    signer.startNewIncarnation(line.entries.size() + 1000L);
    line.submit(signer, line.draft(signer, TestLine.beginChainBody()));
    return code;
  }

  private static StatementId submitRestorationOffer(TestLine line, long lapsesUs) {
    return new StatementId(
        line.submitAccepted("south", new StatusBody.Offer(Optional.empty(), "let us", lapsesUs))
            .id());
  }

  private static TermsBody.Propose proposalBody(Terms terms, long lapsesUs) {
    return new TermsBody.Propose(new CborBytes(terms.encode()), Optional.of(lapsesUs));
  }

  private static StatusBody.State statusBody(ChannelState state, long effectiveUs) {
    return new StatusBody.State(state, effectiveUs, Optional.empty(), "words");
  }
}
