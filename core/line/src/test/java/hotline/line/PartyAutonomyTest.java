package hotline.line;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.agreement.EndedProposal;
import hotline.line.agreement.Proposal;
import hotline.line.agreement.ProposalEnd;
import hotline.line.agreement.TermsEffect;
import hotline.line.body.StatusBody;
import hotline.line.body.TermsBody;
import hotline.line.fixture.NegotiationGenerator;
import hotline.line.fixture.RawRecordModel;
import hotline.line.fixture.RawRecordModel.AcceptedStatement;
import hotline.line.fixture.TestLine;
import hotline.line.rule.Effect;
import hotline.line.status.ChannelStatus;
import hotline.line.status.Contradiction;
import hotline.line.status.Offer;
import hotline.line.status.Offer.Ending;
import hotline.line.status.StatusEffect.OfferDecided;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import hotline.testkit.Suite;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Generates random negotiations of terms, statuses, offers and vetoes, and checks two properties.
 * No party can create, change or remove another party's statements, and terms are in force only if
 * all parties have signed them. The expected values come from the recorded statements ({@link
 * RawRecordModel}), not from the state that the rules compute.
 */
@GateTest
class PartyAutonomyTest {
  private static final int STATEMENTS_PER_HISTORY = 120;

  /**
   * The part of the line's state that belongs to one party: its statuses and their contradictions,
   * the proposals that it ended, and its acceptances of open offers.
   */
  private record PartyState(
      List<ChannelStatus> statuses,
      List<Contradiction> contradictions,
      List<EndedProposal> endedProposals,
      Map<Object, Object> acceptances) {
    static PartyState of(LineState state, String party) {
      Map<Object, Object> acceptances = new LinkedHashMap<>();
      state.statuses().offers().stream()
          .filter(Offer::isOpen)
          .forEach(offer ->
              offer
                  .acceptanceBy(party)
                  .ifPresent(acceptance -> acceptances.put(offer.id(), acceptance)));
      return new PartyState(
          state.statuses().statusesDeclaredBy(party),
          state.statuses().contradictoryStatusesOf(party),
          state.agreement().endedProposals().stream()
              .filter(each -> each.end().by().equals(party))
              .toList(),
          acceptances);
    }
  }

  @Test
  void partyCannotCreateChangeOrRemoveStatementsOfAnother() {
    Map<Ending, Integer> offerCountByEnding = new EnumMap<>(Ending.class);
    Map<ProposalEnd.Ending, Integer> proposalCountByEnding =
        new EnumMap<>(ProposalEnd.Ending.class);
    Suite.selectSeeds(14, 250)
        .forEach(seed -> {
          Chance chance = Chance.of(seed);
          TestLine line =
              chance.oneIn(2)
                  ? TestLine.createWithParties(false, "east", "north", "south")
                  : TestLine.createWithTwoParties();
          NegotiationGenerator generator = new NegotiationGenerator(line, chance);
          RawRecordModel recordModel = new RawRecordModel(line);
          for (int i = 0; i < STATEMENTS_PER_HISTORY; i++) {
            String submitter = chance.pick(line.genesis.parties());
            Map<String, PartyState> before = stateByParty(line);
            List<Offer> offersBefore = line.state.statuses().offers();
            Outcome outcome =
                line.submit(
                    submitter,
                    chance.oneIn(2)
                        ? generator.randomStatusBody()
                        : generator.randomTermsBody(submitter));
            recordModel.addEntryWithOutcome(outcome);
            Map<String, PartyState> after = stateByParty(line);
            for (String other : line.genesis.parties()) {
              if (!other.equals(submitter)) {
                assertPartyStateChangedOnlyWithItsSignature(
                    recordModel,
                    outcome,
                    Objects.requireNonNull(before.get(other)),
                    Objects.requireNonNull(after.get(other)));
              }
            }
            assertOffersEndedLegitimately(line, submitter, offersBefore, outcome);
            assertStateMatchesRecord(line, recordModel);
            assertTermsSignedByAll(line, recordModel, outcome);
            countOfferAndProposalEndings(outcome, offerCountByEnding, proposalCountByEnding);
          }
        });
    assertThat(offerCountByEnding.keySet())
        .as("the histories cover every way in which an offer can end")
        .contains(Ending.values());
    assertThat(proposalCountByEnding.keySet()).contains(ProposalEnd.Ending.values());
  }

  private static Map<String, PartyState> stateByParty(TestLine line) {
    Map<String, PartyState> all = new TreeMap<>();
    line.genesis.parties().forEach(party -> all.put(party, PartyState.of(line.state, party)));
    return all;
  }

  /**
   * Asserts that a statement by one party has not changed the state of another party, except by
   * completing an agreement (such as an offer) that the affected party had already signed.
   */
  private static void assertPartyStateChangedOnlyWithItsSignature(
      RawRecordModel recordModel, Outcome outcome, PartyState stateBefore, PartyState stateAfter) {
    assertThat(stateAfter.contradictions()).isEqualTo(stateBefore.contradictions());
    assertThat(stateAfter.endedProposals()).isEqualTo(stateBefore.endedProposals());
    boolean wasOfferAccepted =
        outcome.effects().stream().anyMatch(PartyAutonomyTest::isOfferAccepted);
    boolean haveTermsChanged =
        outcome.effects().stream().anyMatch(TermsEffect.InForce.class::isInstance);
    if (!stateAfter.statuses().equals(stateBefore.statuses())) {
      assertThat(wasOfferAccepted)
          .as("the status changed through an offer that all required parties accepted")
          .isTrue();
      ChannelStatus status = stateAfter.statuses().getLast();
      assertThat(recordModel.statementWithId(status.statement()).party()).isEqualTo(status.party());
      assertThat(recordModel.statementWithId(status.statement()).body())
          .isInstanceOfAny(StatusBody.Offer.class, StatusBody.Accept.class);
    }
    if (!wasOfferAccepted
        && !haveTermsChanged
        && outcome.effects().stream().noneMatch(PartyAutonomyTest::isOfferEnded)) {
      assertThat(stateAfter.acceptances()).containsAllEntriesOf(stateBefore.acceptances());
    }
  }

  private static boolean isOfferAccepted(Effect effect) {
    return offerEnding(effect).filter(ending -> ending == Ending.ACCEPTED).isPresent();
  }

  private static boolean isOfferEnded(Effect effect) {
    return offerEnding(effect).isPresent();
  }

  private static Optional<Ending> offerEnding(Effect effect) {
    return effect instanceof OfferDecided decided
        ? Optional.ofNullable(decided.offer().end()).map(Offer.End::ending)
        : Optional.empty();
  }

  /**
   * Asserts that the submitting party has ended other parties' offers only in permitted ways. These
   * are refusing or accepting an offer as a required signer, completing new terms, and completing a
   * different offer that the offering party has also signed.
   */
  private static void assertOffersEndedLegitimately(
      TestLine line, String submitter, List<Offer> offersBefore, Outcome outcome) {
    boolean haveTermsChanged =
        outcome.effects().stream().anyMatch(TermsEffect.InForce.class::isInstance);
    List<Offer> acceptedOffers =
        outcome.effects().stream()
            .filter(PartyAutonomyTest::isOfferAccepted)
            .map(effect -> ((OfferDecided) effect).offer())
            .toList();
    for (Offer previous : offersBefore) {
      Offer now = line.state.statuses().offer(previous.id()).orElse(previous);
      if (!previous.isOpen() || now.isOpen() || previous.party().equals(submitter)) {
        continue;
      }
      Offer.End end = Optional.ofNullable(now.end()).orElseThrow();
      assertThat(end.by()).isEqualTo(submitter);
      switch (end.ending()) {
        case REFUSED ->
            assertThat(line.state.statuses().partiesRequiredToAccept(previous, line.terms()))
                .contains(submitter);
        case ACCEPTED ->
            assertThat(line.state.statuses().partiesRequiredToAccept(previous, line.terms()))
                .allMatch(asked -> now.acceptanceBy(asked).isPresent());
        case OVERTAKEN ->
            assertThat(
                    haveTermsChanged
                        || acceptedOffers.stream()
                            .anyMatch(offer ->
                                offer.scope().equals(previous.scope())
                                    && (offer.party().equals(previous.party())
                                        || offer.acceptanceBy(previous.party()).isPresent())))
                .isTrue();
        case WITHDRAWN, LAPSED ->
            throw new AssertionError(submitter + " withdrew or expired another party's offer");
      }
    }
  }

  /**
   * Asserts that every status, acceptance and veto in the line's state corresponds to a recorded
   * statement by the party to which it is attributed.
   */
  private static void assertStateMatchesRecord(TestLine line, RawRecordModel recordModel) {
    for (String party : line.genesis.parties()) {
      List<ChannelStatus> statuses =
          new ArrayList<>(line.state.statuses().statusesDeclaredBy(party));
      line.state
          .statuses()
          .contradictoryStatusesOf(party)
          .forEach(found -> statuses.addAll(List.of(found.earlier(), found.later())));
      statuses.forEach(status -> {
        assertThat(status.party()).isEqualTo(party);
        assertThat(recordModel.statementWithId(status.statement()).party()).isEqualTo(party);
        recordModel.assertMatchesStatement(status);
      });
    }
    for (Offer offer : line.state.statuses().offers()) {
      assertThat(recordModel.statementWithId(offer.id()).party()).isEqualTo(offer.party());
      offer
          .acceptances()
          .forEach(each -> {
            AcceptedStatement recorded = recordModel.statementWithId(each.statement());
            assertThat(recorded.party()).isEqualTo(each.party());
            assertThat(recorded.body()).isEqualTo(new StatusBody.Accept(offer.id()));
          });
    }
    for (EndedProposal endedProposal : line.state.agreement().endedProposals()) {
      AcceptedStatement recorded = recordModel.statementWithId(endedProposal.end().statement());
      assertThat(recorded.party()).isEqualTo(endedProposal.end().by());
      switch (endedProposal.end().ending()) {
        case REFUSED ->
            assertThat(recorded.body())
                .isEqualTo(
                    new TermsBody.Refuse(
                        endedProposal.proposal().hash(),
                        endedProposal.end().reason(),
                        endedProposal.end().scope()));
        case WITHDRAWN -> {
          assertThat(recorded.body())
              .isEqualTo(
                  new TermsBody.Withdraw(
                      endedProposal.proposal().hash(), endedProposal.end().reason()));
          assertThat(endedProposal.proposal().party()).isEqualTo(endedProposal.end().by());
        }
        case REPLACED, LAPSED, OVERTAKEN ->
            assertThat(recorded.body()).isInstanceOf(TermsBody.class);
      }
    }
  }

  private static void assertTermsSignedByAll(
      TestLine line, RawRecordModel recordModel, Outcome outcome) {
    for (Proposal proposal : line.state.agreement().proposals()) {
      assertThat(recordModel.signersOfTerms(proposal.hash()))
          .containsExactlyElementsOf(proposal.signedBy());
      assertThat(proposal.isAgreed()).isEqualTo(proposal.signedBy().equals(line.genesis.parties()));
    }
    for (Effect effect : outcome.effects()) {
      if (effect instanceof TermsEffect.InForce now) {
        assertThat(recordModel.signersOfTerms(now.hash()))
            .containsExactlyElementsOf(line.genesis.parties());
        now.terms()
            .effectiveUs()
            .ifPresent(us -> assertThat(now.sinceUs()).isGreaterThanOrEqualTo(us));
        assertThat(line.terms()).isEqualTo(now.terms());
        recordModel.forgetProposals();
      }
    }
  }

  private static void countOfferAndProposalEndings(
      Outcome outcome,
      Map<Ending, Integer> offerCountByEnding,
      Map<ProposalEnd.Ending, Integer> proposalCountByEnding) {
    for (Effect effect : outcome.effects()) {
      offerEnding(effect).ifPresent(ending -> offerCountByEnding.merge(ending, 1, Integer::sum));
      if (effect instanceof TermsEffect.Ended ended) {
        proposalCountByEnding.merge(ended.end().ending(), 1, Integer::sum);
      }
    }
  }
}
