package hotline.line.status;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.Outcome;
import hotline.line.body.Body;
import hotline.line.body.ChannelState;
import hotline.line.body.Condition;
import hotline.line.body.Scope;
import hotline.line.body.StatusBody;
import hotline.line.fixture.TestLine;
import hotline.line.status.Offer.Ending;
import hotline.line.terms.ConsentSubject;
import hotline.line.terms.RequiredSigners;
import hotline.record.statement.StatementId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests offers to restore a suspended line when several are open at once: counter-offers, the scope
 * of an offer, which parties must accept it, and what ends it.
 */
class OfferTest {
  private static final Scope EAST_ZONE_SCOPE = new Scope(Optional.of("east"), Optional.empty());
  private static final Scope WEST_ZONE_SCOPE = new Scope(Optional.of("west"), Optional.empty());
  private static final Condition TRANSIT_ONLY_CONDITION =
      new Condition(
          "only transit", List.of(new Condition.Rule(Optional.of("transit"), Optional.empty())));

  private final TestLine line = TestLine.createWithParties(false, "east", "north", "south");
  private final Statuses statuses = line.state.statuses();

  @Test
  void counterOfferRefersToOriginalAndBothStayOpen() {
    StatementId first = submitOffer("north", Optional.empty(), Scope.WHOLE_LINE, Optional.empty());
    StatementId counter =
        submitOffer(
            "south", Optional.of(TRANSIT_ONLY_CONDITION), Scope.WHOLE_LINE, Optional.of(first));
    assertThat(findOffer(counter).counters()).isEqualTo(first);
    assertThat(findOffer(first).isOpen()).isTrue();
    assertThat(submitAndGetOutcomeCode("south", counterOfferBody(counter))).isEqualTo("own-offer");
    assertThat(submitAndGetOutcomeCode("south", counterOfferBody(StatementId.of(new byte[32]))))
        .isEqualTo("offer-unknown");
    line.submitAccepted("south", new StatusBody.Refuse(first, "only transit"));
    assertThat(submitAndGetOutcomeCode("east", counterOfferBody(first)))
        .as("an ended offer can also be countered")
        .isEqualTo("ok");
  }

  @Test
  void acceptedOfferEndsOnlyOpenOffersWithSameScope() {
    StatementId northOffer =
        submitOffer("north", Optional.empty(), EAST_ZONE_SCOPE, Optional.empty());
    StatementId secondNorthOffer =
        submitOffer(
            "north", Optional.of(TRANSIT_ONLY_CONDITION), EAST_ZONE_SCOPE, Optional.empty());
    StatementId southOffer =
        submitOffer(
            "south", Optional.of(TRANSIT_ONLY_CONDITION), EAST_ZONE_SCOPE, Optional.of(northOffer));
    StatementId west = submitOffer("south", Optional.empty(), WEST_ZONE_SCOPE, Optional.empty());
    StatementId wholeLineOffer =
        submitOffer("south", Optional.empty(), Scope.WHOLE_LINE, Optional.empty());
    line.submitAccepted("north", new StatusBody.Accept(southOffer));
    line.submitAccepted("east", new StatusBody.Accept(southOffer));
    assertThat(endingOf(southOffer)).isEqualTo(Ending.ACCEPTED);
    assertThat(endingOf(northOffer)).isEqualTo(Ending.OVERTAKEN);
    assertThat(endingOf(secondNorthOffer)).isEqualTo(Ending.OVERTAKEN);
    assertThat(findOffer(west).isOpen()).isTrue();
    assertThat(findOffer(wholeLineOffer).isOpen()).isTrue();
    assertThat(statuses.latestStatus("north")).as("no status is set for the whole line").isEmpty();
    for (String party : List.of("east", "north", "south")) {
      assertThat(statuses.statusesInEffectAt(party, line.nowUs))
          .singleElement()
          .satisfies(status -> {
            assertThat(status.scope()).isEqualTo(EAST_ZONE_SCOPE);
            assertThat(status.condition()).isEqualTo(TRANSIT_ONLY_CONDITION);
            assertThat(status.party()).isEqualTo(party);
          });
    }
  }

  @Test
  void partyHasAtMostEightOpenOffersExcludingLapsedOnes() {
    StatementId first = submitOffer("north", Optional.empty(), Scope.WHOLE_LINE, Optional.empty());
    for (int i = 1; i < 8; i++) {
      submitOffer("north", Optional.empty(), Scope.WHOLE_LINE, Optional.empty());
    }
    assertThat(
            submitAndGetOutcomeCode(
                "north", offerLapsingAt(line.nowUs + 10_000 * TestLine.SECOND_US)))
        .isEqualTo("offers-full");
    assertThat(
            submitAndGetOutcomeCode(
                "south", offerLapsingAt(line.nowUs + 10_000 * TestLine.SECOND_US)))
        .isEqualTo("ok");
    line.nowUs = findOffer(first).lapsesUs();
    assertThat(
            submitAndGetOutcomeCode(
                "north", offerLapsingAt(line.nowUs + 10_000 * TestLine.SECOND_US)))
        .isEqualTo("ok");
    assertThat(endingOf(first)).isEqualTo(Ending.LAPSED);
    assertThat(submitAndGetOutcomeCode("north", offerLapsingAt(line.nowUs)))
        .isEqualTo("offer-lapsed");
  }

  @Test
  void endedOffersDoNotEvictOpenOnes() {
    StatementId first = submitOffer("north", Optional.empty(), Scope.WHOLE_LINE, Optional.empty());
    for (int i = 0; i < 200; i++) {
      line.submitAccepted(
          "north",
          new StatusBody.Withdraw(
              submitOffer("north", Optional.empty(), EAST_ZONE_SCOPE, Optional.empty())));
    }
    assertThat(findOffer(first).isOpen()).isTrue();
    assertThat(statuses.offers()).hasSize(64);
  }

  @Test
  void newStatusEndsOnlyPartysOwnOffersWithOverlappingScope() {
    StatementId east = submitOffer("north", Optional.empty(), EAST_ZONE_SCOPE, Optional.empty());
    StatementId west = submitOffer("north", Optional.empty(), WEST_ZONE_SCOPE, Optional.empty());
    StatementId survey =
        submitOffer(
            "south",
            Optional.empty(),
            new Scope(Optional.empty(), Optional.of("survey")),
            Optional.empty());
    line.submitAccepted("north", new StatusBody.Accept(survey));
    line.submitAccepted(
        "north", suspensionBody(new Scope(Optional.of("east"), Optional.of("transit"))));
    assertThat(endingOf(east)).isEqualTo(Ending.OVERTAKEN);
    assertThat(findOffer(west).isOpen()).isTrue();
    assertThat(findOffer(survey).acceptances()).hasSize(1);
    line.submitAccepted("north", suspensionBody(EAST_ZONE_SCOPE));
    assertThat(findOffer(survey).acceptances())
        .as("the two scopes overlap for survey flights in the east zone")
        .isEmpty();
  }

  @Test
  void termsCanLimitWhichPartiesMustAcceptOffer() {
    line.agreeOnTerms(
        line.terms()
            .draftSuccessor()
            .set(
                RequiredSigners.CLAUSE,
                List.of(new RequiredSigners(ConsentSubject.OFFER, List.of("north", "south"))))
            .build());
    StatementId offer = submitOffer("south", Optional.empty(), Scope.WHOLE_LINE, Optional.empty());
    assertThat(statuses.partiesRequiredToAccept(findOffer(offer), line.terms()))
        .containsExactly("north");
    assertThat(submitAndGetOutcomeCode("east", new StatusBody.Refuse(offer, "no")))
        .isEqualTo("not-asked");
    StatementId eastOffer =
        submitOffer("east", Optional.empty(), Scope.WHOLE_LINE, Optional.empty());
    line.submitAccepted("north", new StatusBody.Accept(offer));
    assertThat(endingOf(offer)).isEqualTo(Ending.ACCEPTED);
    assertThat(findOffer(eastOffer).isOpen())
        .as("the offer of a party that is not bound stays open")
        .isTrue();
    assertThat(statuses.latestStatus("east")).as("East's status is unchanged").isEmpty();
    assertThat(statuses.latestStatus("south").orElseThrow().statement()).isEqualTo(offer);
    assertThat(statuses.partiesRequiredToAccept(findOffer(eastOffer), line.terms()))
        .containsExactly("north", "south");
  }

  @Test
  void allOtherPartiesMustAcceptIfOfferingPartyIsOnlyRequiredSigner() {
    line.agreeOnTerms(
        line.terms()
            .draftSuccessor()
            .set(
                RequiredSigners.CLAUSE,
                List.of(new RequiredSigners(ConsentSubject.OFFER, List.of("south"))))
            .build());
    StatementId offer = submitOffer("south", Optional.empty(), Scope.WHOLE_LINE, Optional.empty());
    line.submitAccepted("north", new StatusBody.Accept(offer));
    assertThat(findOffer(offer).isOpen()).isTrue();
    line.submitAccepted("east", new StatusBody.Accept(offer));
    assertThat(endingOf(offer)).isEqualTo(Ending.ACCEPTED);
  }

  @Test
  void partyThatAcceptsOfferWithoutBeingRequiredIsAlsoBoundByIt() {
    line.agreeOnTerms(
        line.terms()
            .draftSuccessor()
            .set(
                RequiredSigners.CLAUSE,
                List.of(new RequiredSigners(ConsentSubject.OFFER, List.of("north"))))
            .build());
    StatementId offer = submitOffer("south", Optional.empty(), Scope.WHOLE_LINE, Optional.empty());
    line.submitAccepted("east", new StatusBody.Accept(offer));
    assertThat(findOffer(offer).isOpen()).isTrue();
    line.submitAccepted("north", new StatusBody.Accept(offer));
    assertThat(statuses.latestStatus("east").orElseThrow().state())
        .isEqualTo(ChannelState.IN_FORCE);
  }

  @Test
  void scopeMustNameZoneAndCategoryOfTerms() {
    Scope unknownZone = new Scope(Optional.of("moon"), Optional.empty());
    Scope unknownCategory = new Scope(Optional.empty(), Optional.of("parade"));
    long lapsesUs = line.nowUs + 100 * TestLine.SECOND_US;
    assertThat(
            submitAndGetOutcomeCode(
                "north",
                new StatusBody.Offer(
                    Optional.empty(), "", lapsesUs, Optional.empty(), unknownZone)))
        .isEqualTo("unknown-zone");
    assertThat(submitAndGetOutcomeCode("north", suspensionBody(unknownZone)))
        .isEqualTo("unknown-zone");
    assertThat(submitAndGetOutcomeCode("north", suspensionBody(unknownCategory)))
        .isEqualTo("unknown-category");
  }

  private StatementId submitOffer(
      String party,
      Optional<Condition> condition,
      Scope scope,
      Optional<StatementId> counteredOfferId) {
    Outcome outcome =
        line.submitAccepted(
            party,
            new StatusBody.Offer(
                condition,
                "let us",
                line.nowUs + 1000 * TestLine.SECOND_US,
                counteredOfferId,
                scope));
    return new StatementId(outcome.id());
  }

  private StatusBody.Offer counterOfferBody(StatementId offerId) {
    return new StatusBody.Offer(
        Optional.empty(),
        "rather",
        line.nowUs + 1000 * TestLine.SECOND_US,
        Optional.of(offerId),
        Scope.WHOLE_LINE);
  }

  private static StatusBody.Offer offerLapsingAt(long lapsesUs) {
    return new StatusBody.Offer(Optional.empty(), "let us", lapsesUs);
  }

  private static StatusBody.State suspensionBody(Scope scope) {
    return new StatusBody.State(ChannelState.SUSPENDED, 0, Optional.empty(), "no", scope);
  }

  private Offer findOffer(StatementId offerId) {
    return statuses.offer(offerId).orElseThrow();
  }

  private Ending endingOf(StatementId offerId) {
    return Optional.ofNullable(findOffer(offerId).end()).orElseThrow().ending();
  }

  private String submitAndGetOutcomeCode(String party, Body body) {
    return line.submit(party, body).code();
  }
}
