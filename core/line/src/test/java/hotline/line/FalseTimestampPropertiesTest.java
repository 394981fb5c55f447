package hotline.line;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.agreement.Proposal;
import hotline.line.base.RulesVersion;
import hotline.line.body.Body;
import hotline.line.body.ChannelState;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.StatusBody;
import hotline.line.body.TermsBody;
import hotline.line.fixture.AirspaceSamples;
import hotline.line.fixture.Seeds;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.line.rule.Effect;
import hotline.line.status.ChannelStatus;
import hotline.line.status.Offer;
import hotline.line.status.StatusEffect;
import hotline.line.terms.Clauses;
import hotline.line.terms.Terms;
import hotline.record.cbor.Decoded;
import hotline.record.statement.Header;
import hotline.record.statement.Statement;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Tests that the rules protect honest parties from one dishonest party, which puts arbitrary times
 * in its statements, withholds statements and submits them in bursts. The honest parties have
 * correct clocks and withdraw their expired offers, as real nodes do.
 */
@GateTest
class FalseTimestampPropertiesTest {
  private static final long HOUR_US = 3600 * TestLine.SECOND_US;
  private static final String DISHONEST_PARTY = "north";

  @Test
  void falseTimestampsCannotBypassOtherPartiesSuspensionsOrDeadlines() {
    Seeds.scaledToSuite(40)
        .forEach(seed -> {
          Chance chance = Chance.of(seed);
          FalseTimestampScenario scenario =
              new FalseTimestampScenario(
                  chance,
                  chance.oneIn(2)
                      ? TestLine.createWithRules(RulesVersion.TWO)
                      : TestLine.createWithRules(
                          RulesVersion.TWO, "east", DISHONEST_PARTY, "south"));
          for (int i = 0; i < 150; i++) {
            scenario.runRandomStep("seed " + seed + ", step " + i);
          }
        });
  }

  private static final class FalseTimestampScenario {
    private final Chance chance;
    private final TestLine line;
    private final Set<String> honestParties;
    private final Set<String> suspendedParties = new TreeSet<>();
    private final Map<String, Long> lastSignedUsByParty = new HashMap<>();
    private final List<Statement> withheldStatements = new ArrayList<>();
    private long nextIncarnation = 1000;
    private int nextNoticeId = 1;

    private FalseTimestampScenario(Chance chance, TestLine line) {
      this.chance = chance;
      this.line = line;
      this.honestParties = new TreeSet<>(line.nodeSigners.keySet());
      honestParties.remove(DISHONEST_PARTY);
    }

    private void runRandomStep(String failureContext) {
      line.nowUs += chance.between(0, 2 * HOUR_US);
      if (chance.oneIn(2)) {
        submitHonestStatement(chance.pick(List.copyOf(honestParties)));
      } else {
        submitDishonestStatement(failureContext);
      }
    }

    private void submitHonestStatement(String party) {
      for (Offer each : line.state.statuses().offers()) {
        if (each.isOpen() && each.party().equals(party) && each.isLapsedAt(line.nowUs)) {
          submitWithCorrectTimestamp(party, new StatusBody.Withdraw(each.id()));
        }
      }
      switch ((int) chance.between(0, 5)) {
        case 0 -> submitStatus(party, ChannelState.SUSPENDED);
        case 1 -> submitStatus(party, ChannelState.IN_FORCE);
        case 2 -> {
          long lapsesUs = line.nowUs + chance.between(1, 10) * HOUR_US;
          submitWithCorrectTimestamp(
              party, new StatusBody.Offer(Optional.empty(), "let us", lapsesUs));
        }
        case 3 -> {
          if (line.state.agreement().proposals().isEmpty()) {
            long fromUs = line.nowUs + chance.between(1, 50) * HOUR_US;
            line.agreeOnTerms(
                line.terms()
                    .draftSuccessor()
                    .set(Clauses.EFFECTIVE_US, Optional.of(fromUs))
                    .build());
          }
        }
        case 4 ->
            agreedPendingTerms()
                .filter(terms -> terms.effectiveUs().orElseThrow() <= line.nowUs)
                .ifPresent(terms -> line.submit(party, new TermsBody.Begin(terms.hash())));
        default ->
            submitWithCorrectTimestamp(party, MessageBody.Message.withoutContent(Kind.LINE_CHECK));
      }
    }

    private void submitStatus(String party, ChannelState state) {
      long fromUs = line.nowUs + TestLine.SECOND_US;
      submitWithCorrectTimestamp(
          party, new StatusBody.State(state, fromUs, Optional.empty(), "words"));
    }

    private Optional<Terms> agreedPendingTerms() {
      return line.state.agreement().proposals().stream()
          .filter(Proposal::isAgreed)
          .map(Proposal::terms)
          .findFirst();
    }

    private void submitDishonestStatement(String failureContext) {
      TestSigner signer = line.nodeSigner(DISHONEST_PARTY);
      if (!withheldStatements.isEmpty() && chance.oneIn(3)) {
        for (Statement each : List.copyOf(withheldStatements)) {
          recordAndCheckInvariants(each, failureContext);
        }
        withheldStatements.clear();
        return;
      }
      signer.startNewIncarnation(nextIncarnation++);
      long timeUs = randomTimeUs();
      line.submit(signer, line.draft(signer, TestLine.beginChainBody()).withTime(timeUs));
      Statement statement = line.draft(signer, randomBody()).withTime(timeUs).sign();
      if (chance.oneIn(3)) {
        withheldStatements.add(statement);
      } else {
        recordAndCheckInvariants(statement, failureContext);
      }
    }

    private long randomTimeUs() {
      return switch ((int) chance.between(0, 4)) {
        case 0 -> 0;
        case 1 -> Header.TIME_US_MAX;
        case 2 -> line.nowUs;
        default -> line.nowUs + chance.between(-100 * HOUR_US, 100 * HOUR_US);
      };
    }

    private Body randomBody() {
      List<Offer> offers = line.state.statuses().offers();
      return switch ((int) chance.between(0, 2)) {
        case 0 -> new TermsBody.Begin(agreedPendingTerms().orElse(line.terms()).hash());
        case 1 ->
            offers.isEmpty()
                ? MessageBody.Message.withoutContent(Kind.TEXT)
                : new StatusBody.Accept(offers.getLast().id());
        default ->
            AirspaceSamples.noticeDeclaration(
                nextNoticeId++, 1, AirspaceSamples.extent(46, 8, 10, 0));
      };
    }

    private void recordAndCheckInvariants(Statement statement, String failureContext) {
      Optional<Offer> offer = offerAcceptedBy(statement);
      Terms before = line.terms();
      Outcome outcome = line.appendEntry(statement);
      if (outcome.verdict() != Verdict.ACCEPTED) {
        return;
      }
      if (statement.header().kind() == Kind.NOTICE.code()) {
        assertThat(suspendedParties)
            .as(
                "%s: a notice was accepted although all honest parties had suspended",
                failureContext)
            .isNotEqualTo(honestParties);
      }
      if (!line.terms().equals(before)) {
        assertThat(line.terms().effectiveUs().orElseThrow())
            .as("%s: terms must not begin before their effective time", failureContext)
            .isLessThanOrEqualTo(line.nowUs);
      }
      offer.ifPresent(each -> {
        assertThat(each.isOpen())
            .as("%s: an accepted offer must still have been open", failureContext)
            .isTrue();
        assertThat(lastSignedUsByParty.getOrDefault(each.party(), 0L))
            .as("%s: an accepted offer must not have lapsed by its party's clock", failureContext)
            .isLessThanOrEqualTo(each.lapsesUs());
      });
      trackSuspensions(outcome);
    }

    private Optional<Offer> offerAcceptedBy(Statement statement) {
      return statement.header().kind() == Kind.OFFER_ACCEPT.code()
              && Body.decode(Kind.OFFER_ACCEPT, statement.content())
                  instanceof Decoded.Value<Body>(StatusBody.Accept accept)
          ? line.state.statuses().offer(accept.offer())
          : Optional.empty();
    }

    private void submitWithCorrectTimestamp(String party, Body body) {
      trackSuspensions(line.submitAccepted(party, body));
      lastSignedUsByParty.put(party, line.nowUs);
    }

    /**
     * Updates the set of honest parties that have declared a suspension. A status counts as soon as
     * it is recorded, whatever its effective time.
     */
    private void trackSuspensions(Outcome outcome) {
      for (Effect effect : outcome.effects()) {
        if (effect instanceof StatusEffect.StatusChanged(ChannelStatus status)
            && honestParties.contains(status.party())) {
          suspendedParties.remove(status.party());
          if (status.state() == ChannelState.SUSPENDED) {
            suspendedParties.add(status.party());
          }
        }
      }
    }
  }
}
