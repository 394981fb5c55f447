package hotline.line.casefile;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.Verdict;
import hotline.line.body.Body;
import hotline.line.body.CaseFileSamples;
import hotline.line.body.FileBody;
import hotline.line.body.IncidentBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.WorkingGroupBody;
import hotline.line.fixture.DisputeSamples;
import hotline.line.fixture.Seeds;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.record.statement.StatementId;
import hotline.testkit.Chance;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Tests the closing and reopening of incidents and working group cases, which are both called
 * files. A file is closed once every party has submitted a statement that closes it.
 */
class FileClosingTest {
  private final TestLine line = TestLine.createWithTwoParties();
  private final StatementId incidentId =
      DisputeSamples.statementId(line.submitAccepted("north", DisputeSamples.openIncidentBody()));

  @Test
  void incidentIsClosedOnlyWhenAllPartiesHaveClosedItSinceItsLastChange() {
    assertThat(submitAndGetOutcomeCode("north", closeBody(incidentId))).isEqualTo("ok");
    assertThat(closingStatusOf(incidentId).closed()).isFalse();
    assertThat(closingStatusOf(incidentId).by()).containsExactly("north");
    assertThat(submitAndGetOutcomeCode("north", closeBody(incidentId))).isEqualTo("item-signed");
    assertThat(submitAndGetOutcomeCode("south", new IncidentBody.Account(incidentId, "wait")))
        .isEqualTo("ok");
    assertThat(closingStatusOf(incidentId).by())
        .as("a new account cancels earlier closings")
        .isEmpty();
    assertThat(submitAndGetOutcomeCode("south", closeBody(incidentId))).isEqualTo("ok");
    assertThat(closingStatusOf(incidentId).closed())
        .as("North's closing preceded the new account")
        .isFalse();
    assertThat(submitAndGetOutcomeCode("north", closeBody(incidentId))).isEqualTo("ok");
    assertThat(closingStatusOf(incidentId).closed()).isTrue();
    assertThat(closingStatusOf(incidentId).said())
        .as("every closing statement is retained")
        .hasSize(3);
    assertThat(closingStatusOf(incidentId).said().getLast().step()).isEqualTo(Closing.Step.CLOSED);
  }

  @Test
  void statementsInClosedIncidentAreRefusedUntilItIsReopened() {
    StatementId fact =
        submitExpectingAcceptance("south", new FileBody.Fact(incidentId, "noon", List.of()));
    StatementId due =
        submitExpectingAcceptance(
            "south", new FileBody.Due(incidentId, "north", "tape", line.nowUs));
    StatementId evidenceId =
        submitExpectingAcceptance("north", DisputeSamples.evidenceBody(Optional.of(incidentId)));
    StatementId claim =
        submitExpectingAcceptance(
            "north", DisputeSamples.incidentClaimBody(Optional.of(incidentId)));
    StatementId unattachedEvidence =
        submitExpectingAcceptance("north", DisputeSamples.evidenceBody(Optional.empty()));
    StatementId account =
        submitExpectingAcceptance("south", new IncidentBody.Account(incidentId, "so"));
    Map<String, Body> bodiesByName = new LinkedHashMap<>();
    bodiesByName.put("account", new IncidentBody.Account(incidentId, "more"));
    bodiesByName.put("evidence", DisputeSamples.evidenceBody(Optional.of(incidentId)));
    bodiesByName.put(
        "disclosure",
        new IncidentBody.Disclosure(incidentId, new IncidentBody.What.Sealed(evidenceId)));
    bodiesByName.put(
        "opening",
        new IncidentBody.Disclosure(
            incidentId, new IncidentBody.What.Volume(incidentId, CaseFileSamples.sampleOpening())));
    bodiesByName.put("claim", DisputeSamples.incidentClaimBody(Optional.of(incidentId)));
    bodiesByName.put("attach", new IncidentBody.Attach(incidentId, unattachedEvidence));
    bodiesByName.put("assess", new IncidentBody.Assess(account, IncidentBody.View.ACCEPTS, ""));
    bodiesByName.put("fact", new FileBody.Fact(incidentId, "one", List.of()));
    bodiesByName.put("finding", new IncidentBody.Finding(incidentId, "two", List.of()));
    bodiesByName.put("due", new FileBody.Due(incidentId, "south", "it", line.nowUs));
    bodiesByName.put("due done", new FileBody.DueDone(due, ""));
    bodiesByName.put("agree", new FileBody.Agree(fact, Optional.empty(), Optional.empty()));
    bodiesByName.put("veto", new FileBody.Veto(fact, "all", "no", Optional.empty()));
    bodiesByName.put("retract", new FileBody.Retract(claim, "no"));
    bodiesByName.put("close", closeBody(incidentId));
    closeIncidentOrCaseByAllParties(incidentId, Optional.empty());
    for (Map.Entry<String, Body> each : bodiesByName.entrySet()) {
      assertThat(submitAndGetOutcomeCode("north", each.getValue()))
          .as(each.getKey())
          .isEqualTo("file-closed");
    }
    assertThat(submitAndGetOutcomeCode("south", reopenBody(incidentId))).isEqualTo("ok");
    assertThat(closingStatusOf(incidentId).closed()).isFalse();
    bodiesByName.remove("veto");
    bodiesByName.forEach((name, body) ->
        assertThat(submitAndGetOutcomeCode("north", body)).as(name).isEqualTo("ok"));
  }

  @Test
  void closingOfCaseRequiresValidWorkingGroupSeat() {
    line.submitAccepted("south", MessageBody.Message.withoutContent(Kind.QUERY));
    StatementId query = line.state.messages().retainedMessages().getFirst().id();
    StatementId fileId = submitExpectingAcceptance("north", DisputeSamples.openCaseBody());
    StatementId proposal = submitExpectingAcceptance("south", DisputeSamples.proposalBody(fileId));
    assertThat(submitAndGetOutcomeCode("north", closeBody(fileId))).isEqualTo("seat-missing");
    assertThat(
            submitAndGetOutcomeCode("north", new FileBody.Close(fileId, "", Optional.of("throne"))))
        .isEqualTo("seat-unknown");
    closeIncidentOrCaseByAllParties(fileId, Optional.of("chair"));
    for (Body body :
        List.of(
            new WorkingGroupBody.Position(fileId, 0, "so", "chair"),
            DisputeSamples.proposalBody(fileId),
            new WorkingGroupBody.Minutes(fileId, "met", Optional.empty(), "chair"),
            new WorkingGroupBody.HandOff(query, Optional.of(fileId), ""),
            new FileBody.Agree(proposal, Optional.empty(), Optional.of("chair")),
            new FileBody.Veto(proposal, "all", "no", Optional.of("chair")))) {
      assertThat(submitAndGetOutcomeCode("north", body)).as("%s", body).isEqualTo("file-closed");
    }
    assertThat(
            submitAndGetOutcomeCode(
                "north", new FileBody.Reopen(fileId, "more", Optional.of("scribe"))))
        .isEqualTo("ok");
    assertThat(line.state.cases().caseFile(fileId).orElseThrow().closings().closed()).isFalse();
  }

  @Test
  void onlyPartyThatClosedIncidentCanReopenIt() {
    assertThat(submitAndGetOutcomeCode("north", reopenBody(incidentId))).isEqualTo("file-open");
    line.submitAccepted("north", closeBody(incidentId));
    assertThat(submitAndGetOutcomeCode("south", reopenBody(incidentId))).isEqualTo("file-open");
    assertThat(submitAndGetOutcomeCode("north", reopenBody(incidentId)))
        .as("a party may retract its own closing")
        .isEqualTo("ok");
    assertThat(closingStatusOf(incidentId).by()).isEmpty();
    assertThat(submitAndGetOutcomeCode("north", closeBody(StatementId.of(new byte[32]))))
        .isEqualTo("file-unknown");
    assertThat(submitAndGetOutcomeCode("north", reopenBody(StatementId.of(new byte[32]))))
        .isEqualTo("file-unknown");
  }

  /**
   * Submits random statements that close, reopen or add to an incident, and compares the set of
   * parties that have closed it with an independent model.
   */
  @Test
  void closingStateMatchesModelForRandomStatements() {
    Seeds.scaledToSuite(40)
        .forEach(seed -> {
          Chance chance = Chance.of(seed);
          TestLine randomLine = TestLine.createWithParties(false, "east", "north", "south");
          StatementId fileId =
              DisputeSamples.statementId(
                  randomLine.submitAccepted("east", DisputeSamples.openIncidentBody()));
          Set<String> closingParties = new TreeSet<>();
          for (int i = 0; i < 60; i++) {
            String party = chance.pick(randomLine.genesis.parties());
            boolean closedByAll = closingParties.size() == 3;
            Body body =
                chance.oneIn(8)
                    ? new IncidentBody.Account(fileId, "again")
                    : chance.oneIn(5) ? reopenBody(fileId) : closeBody(fileId);
            boolean accepted = randomLine.submit(party, body).verdict() == Verdict.ACCEPTED;
            switch (body) {
              case FileBody.Close _ -> {
                assertThat(accepted && closingParties.contains(party)).isFalse();
                if (accepted) {
                  closingParties.add(party);
                }
              }
              case FileBody.Reopen _ -> {
                assertThat(accepted && !closingParties.contains(party)).isFalse();
                if (accepted) {
                  closingParties.clear();
                }
              }
              default -> {
                assertThat(accepted).isEqualTo(!closedByAll);
                if (accepted) {
                  closingParties.clear();
                }
              }
            }
            ClosingStatus now = randomLine.state.motionsAndTasks().closingStatus(fileId);
            assertThat(now.by()).as("seed %d", seed).containsExactlyElementsOf(closingParties);
            assertThat(now.closed()).isEqualTo(closingParties.size() == 3);
          }
        });
  }

  /** Checks that a statement may refer only to statements that are already in the record. */
  @Test
  void referenceToUnrecordedStatementIsRefused() {
    StatementId unknownId = StatementId.of(new byte[32]);
    List<Body> bodies = new ArrayList<>();
    for (StatementId id : List.of(incidentId, unknownId)) {
      bodies.add(
          new IncidentBody.Open(
              "t",
              DisputeSamples.EVENT_TIME,
              Optional.empty(),
              Optional.empty(),
              "w",
              List.of(incidentId, id)));
      bodies.add(new FileBody.Fact(incidentId, "w", List.of(id)));
      bodies.add(new IncidentBody.Finding(incidentId, "w", List.of(id)));
      bodies.add(new WorkingGroupBody.Open("t", List.of("a"), List.of(id), "chair"));
      bodies.add(
          new IncidentBody.Disclosure(
              incidentId, new IncidentBody.What.Volume(id, CaseFileSamples.sampleOpening())));
    }
    for (int i = 0; i < bodies.size(); i++) {
      assertThat(submitAndGetOutcomeCode("north", bodies.get(i)))
          .as("%s", bodies.get(i))
          .isEqualTo(i < bodies.size() / 2 ? "ok" : "refers-unknown");
    }
    TestSigner north = line.nodeSigner("north");
    TestSigner.Draft draft = line.draft(north, new FileBody.Fact(incidentId, "w", List.of()));
    StatementId futureId = draft.sign().id();
    assertThat(
            submitAndGetOutcomeCode("south", new FileBody.Fact(incidentId, "w", List.of(futureId))))
        .isEqualTo("refers-unknown");
    assertThat(line.submit(north, draft).code()).isEqualTo("ok");
    assertThat(
            submitAndGetOutcomeCode("south", new FileBody.Fact(incidentId, "w", List.of(futureId))))
        .isEqualTo("ok");
  }

  private void closeIncidentOrCaseByAllParties(StatementId fileId, Optional<String> seat) {
    for (String party : List.of("north", "south")) {
      line.submitAccepted(party, new FileBody.Close(fileId, "", seat));
    }
    assertThat(closingStatusOf(fileId).closed()).isTrue();
  }

  private static FileBody.Close closeBody(StatementId fileId) {
    return new FileBody.Close(fileId, "", Optional.empty());
  }

  private static FileBody.Reopen reopenBody(StatementId fileId) {
    return new FileBody.Reopen(fileId, "the tape was found", Optional.empty());
  }

  private ClosingStatus closingStatusOf(StatementId fileId) {
    return line.state.motionsAndTasks().closingStatus(fileId);
  }

  private StatementId submitExpectingAcceptance(String party, Body body) {
    return DisputeSamples.statementId(line.submitAccepted(party, body));
  }

  private String submitAndGetOutcomeCode(String party, Body body) {
    return line.submit(party, body).code();
  }
}
