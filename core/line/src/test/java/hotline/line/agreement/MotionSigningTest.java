package hotline.line.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.base.RulesVersion;
import hotline.line.body.Body;
import hotline.line.body.FileBody;
import hotline.line.body.IncidentBody;
import hotline.line.body.WorkingGroupBody;
import hotline.line.casefile.Motion;
import hotline.line.casefile.Motion.State;
import hotline.line.casefile.Signature;
import hotline.line.fixture.DisputeSamples;
import hotline.line.fixture.TestLine;
import hotline.line.terms.ConsentSubject;
import hotline.line.terms.RequiredSigners;
import hotline.record.statement.StatementId;
import hotline.testkit.GateTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Tests the signing of motions. Every short sequence of agreements, vetoes and retractions is
 * submitted, and the outcomes are compared with an independent model.
 */
class MotionSigningTest {
  private static final List<String> PARTIES = List.of("east", "north", "south");

  private enum MotionAction {
    AGREE,
    VETO,
    RETRACT
  }

  private record PartyAction(String party, MotionAction act) {}

  private static final List<PartyAction> ALL_PARTY_ACTIONS =
      PARTIES.stream()
          .flatMap(party ->
              List.of(MotionAction.values()).stream().map(action -> new PartyAction(party, action)))
          .toList();

  /**
   * A minimal model of one working group proposal by North, which predicts the outcome code of each
   * agreement, veto and retraction.
   */
  private static final class MotionModel {
    private final Set<String> requiredSigners;
    private final Set<String> signers = new TreeSet<>(Set.of("north"));
    private State state;

    MotionModel(Set<String> requiredSigners) {
      this.requiredSigners = requiredSigners;
      this.state = signers.containsAll(requiredSigners) ? State.AGREED : State.OPEN;
    }

    String applyStepAndPredictOutcomeCode(PartyAction step) {
      boolean isProposer = step.party().equals("north");
      boolean hasEnded = state == State.VETOED || state == State.RETRACTED;
      return switch (step.act()) {
        case AGREE ->
            hasEnded
                ? "item-ended"
                : signers.add(step.party()) ? markAgreedIfAllSigned() : "item-signed";
        case VETO ->
            isProposer
                ? "own-item"
                : !requiredSigners.contains(step.party())
                    ? "veto-not-yours"
                    : endMotion(State.VETOED);
        case RETRACT -> isProposer ? endMotion(State.RETRACTED) : "not-yours";
      };
    }

    private String markAgreedIfAllSigned() {
      if (state == State.OPEN && signers.containsAll(requiredSigners)) {
        state = State.AGREED;
      }
      return "ok";
    }

    private String endMotion(State endState) {
      if (state != State.OPEN) {
        return "item-ended";
      }
      state = endState;
      return "ok";
    }
  }

  @GateTest
  @Test
  void motionOutcomesMatchModelWhenAllPartiesMustAgree() {
    // The test uses version 1 of the rules, because under later versions so many proposals would
    // exceed a party's limit on stored text.
    TestLine line = TestLine.createWithRules(RulesVersion.ONE, "east", "north", "south");
    assertAllActionSequencesMatchModel(line, Set.copyOf(PARTIES), 4);
  }

  @GateTest
  @Test
  void motionOutcomesMatchModelWhenTermsNameRequiredSigners() {
    for (List<String> requiredSigners : List.of(List.of("north", "south"), List.of("north"))) {
      TestLine line = TestLine.createUnfounded(false, "east", "north", "south");
      line.recordGenesis();
      line.agreeOnTerms(
          line.firstTerms()
              .toDraft()
              .set(
                  RequiredSigners.CLAUSE,
                  List.of(new RequiredSigners(ConsentSubject.PROPOSAL, requiredSigners)))
              .build());
      line.nodeSigners
          .values()
          .forEach(signer -> line.submitAccepted(signer, TestLine.beginChainBody()));
      assertAllActionSequencesMatchModel(line, Set.copyOf(requiredSigners), 3);
    }
  }

  private static void assertAllActionSequencesMatchModel(
      TestLine line, Set<String> requiredSigners, int stepCount) {
    StatementId file =
        DisputeSamples.statementId(line.submitAccepted("north", DisputeSamples.openCaseBody()));
    List<List<PartyAction>> histories = allActionSequences(stepCount);
    for (int i = 0; i < histories.size(); i++) {
      if (i % 400 == 399) {
        file =
            DisputeSamples.statementId(line.submitAccepted("north", DisputeSamples.openCaseBody()));
      }
      MotionModel model = new MotionModel(requiredSigners);
      StatementId motionId =
          DisputeSamples.statementId(
              line.submitAccepted("north", DisputeSamples.proposalBody(file)));
      for (PartyAction step : histories.get(i)) {
        assertThat(line.submit(step.party(), bodyForAction(step.act(), motionId)).code())
            .as("%s of %s", step, histories.get(i))
            .isEqualTo(model.applyStepAndPredictOutcomeCode(step));
      }
      Motion motion = line.state.motionsAndTasks().motion(motionId).orElseThrow();
      assertThat(motion.state()).as("%s", histories.get(i)).isEqualTo(model.state);
      assertThat(motion.signatures())
          .extracting(each -> each.said().party())
          .containsExactlyInAnyOrderElementsOf(model.signers);
    }
  }

  /**
   * Returns every sequence of the given number of steps. Shorter sequences need no separate test,
   * because each is a prefix of one of these.
   */
  private static List<List<PartyAction>> allActionSequences(int stepCount) {
    List<List<PartyAction>> all = List.of(List.of());
    for (int i = 0; i < stepCount; i++) {
      List<List<PartyAction>> longer = new ArrayList<>();
      for (List<PartyAction> each : all) {
        for (PartyAction step : ALL_PARTY_ACTIONS) {
          List<PartyAction> extended = new ArrayList<>(each);
          extended.add(step);
          longer.add(extended);
        }
      }
      all = longer;
    }
    return all;
  }

  private static Body bodyForAction(MotionAction action, StatementId motionId) {
    return switch (action) {
      case AGREE -> new FileBody.Agree(motionId, Optional.empty(), Optional.of("chair"));
      case VETO -> new FileBody.Veto(motionId, "all", "no", Optional.of("chair"));
      case RETRACT -> new FileBody.Retract(motionId, "wrong");
    };
  }

  @Test
  void dissentingOpinionIsAllowedOnlyOnFindingsAndMinutes() {
    TestLine line = TestLine.createWithTwoParties();
    StatementId incident =
        DisputeSamples.statementId(line.submitAccepted("north", DisputeSamples.openIncidentBody()));
    StatementId file =
        DisputeSamples.statementId(line.submitAccepted("north", DisputeSamples.openCaseBody()));
    StatementId finding =
        submitExpectingAcceptance(
            line, "north", new IncidentBody.Finding(incident, "too close", List.of()));
    StatementId minutes =
        submitExpectingAcceptance(
            line, "north", new WorkingGroupBody.Minutes(file, "met", Optional.empty(), "scribe"));
    StatementId fact =
        submitExpectingAcceptance(line, "north", new FileBody.Fact(incident, "at noon", List.of()));
    StatementId proposal =
        submitExpectingAcceptance(line, "north", DisputeSamples.proposalBody(file));
    for (StatementId motionId : List.of(finding, minutes)) {
      assertThat(line.submit("south", agreementWithDissent(motionId)).code()).isEqualTo("ok");
      Motion motion = line.state.motionsAndTasks().motion(motionId).orElseThrow();
      assertThat(motion.state()).isEqualTo(State.AGREED);
      assertThat(motion.signatures()).extracting(Signature::dissent).containsExactly(null, "but");
    }
    for (StatementId motionId : List.of(fact, proposal)) {
      assertThat(line.submit("south", agreementWithDissent(motionId)).code())
          .isEqualTo("no-dissent");
    }
    StatementId another =
        submitExpectingAcceptance(
            line, "north", new IncidentBody.Finding(incident, "at noon", List.of()));
    assertThat(line.submit("south", bodyForAction(MotionAction.VETO, another)).code())
        .isEqualTo("no-veto");
  }

  @Test
  void factsAndFindingsRequireAllPartiesRegardlessOfTerms() {
    TestLine line = TestLine.createUnfounded(false, "east", "north", "south");
    line.recordGenesis();
    line.agreeOnTerms(
        line.firstTerms()
            .toDraft()
            .set(
                RequiredSigners.CLAUSE,
                List.of(
                    new RequiredSigners(ConsentSubject.PROPOSAL, List.of("north")),
                    new RequiredSigners(ConsentSubject.MINUTES, List.of("north"))))
            .build());
    line.nodeSigners
        .values()
        .forEach(signer -> line.submitAccepted(signer, TestLine.beginChainBody()));
    StatementId incident =
        submitExpectingAcceptance(line, "north", DisputeSamples.openIncidentBody());
    StatementId fact =
        submitExpectingAcceptance(line, "north", new FileBody.Fact(incident, "at noon", List.of()));
    line.submitAccepted("east", new FileBody.Agree(fact, Optional.empty(), Optional.empty()));
    assertThat(line.state.motionsAndTasks().motion(fact).orElseThrow().missingSigners())
        .containsExactly("south");
    line.submitAccepted("south", new FileBody.Agree(fact, Optional.empty(), Optional.empty()));
    assertThat(line.state.motionsAndTasks().motion(fact).orElseThrow().state())
        .isEqualTo(State.AGREED);
    StatementId file = submitExpectingAcceptance(line, "north", DisputeSamples.openCaseBody());
    StatementId minutes =
        submitExpectingAcceptance(
            line, "north", new WorkingGroupBody.Minutes(file, "met", Optional.empty(), "chair"));
    assertThat(line.state.motionsAndTasks().motion(minutes).orElseThrow().state())
        .isEqualTo(State.AGREED);
  }

  private static FileBody.Agree agreementWithDissent(StatementId motionId) {
    return new FileBody.Agree(motionId, Optional.of("but"), Optional.of("chair"));
  }

  private static StatementId submitExpectingAcceptance(TestLine line, String party, Body body) {
    return DisputeSamples.statementId(line.submitAccepted(party, body));
  }
}
