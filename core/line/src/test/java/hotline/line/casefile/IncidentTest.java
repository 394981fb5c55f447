package hotline.line.casefile;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.body.Body;
import hotline.line.body.EventTime;
import hotline.line.body.FileBody;
import hotline.line.body.IncidentBody;
import hotline.line.body.IncidentBody.View;
import hotline.line.casefile.incident.Exhibit;
import hotline.line.casefile.incident.IncidentFile;
import hotline.line.fixture.DisputeSamples;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests the accounts, claims and assessments that each party adds to an incident, and which party
 * may change them.
 */
class IncidentTest {
  private final TestLine line = TestLine.createWithParties(false, "east", "north", "south");
  private final StatementId incidentId =
      submitExpectingAcceptance("north", DisputeSamples.openIncidentBody());

  @Test
  void incidentRetainsEveryAccountOfEveryParty() {
    submitExpectingAcceptance("south", new IncidentBody.Account(incidentId, "we were not there"));
    submitExpectingAcceptance("south", new IncidentBody.Account(incidentId, "we were there, high"));
    IncidentFile file = incidentFile();
    assertThat(file.accounts()).containsOnlyKeys("north", "south");
    assertThat(file.accounts().get("south")).hasSize(2);
    assertThat(file.latestAccountBy("south").orElseThrow().content())
        .isEqualTo(new IncidentBody.Account(incidentId, "we were there, high"));
    assertThat(file.latestAccountBy("north").orElseThrow().id()).isEqualTo(incidentId);
    assertThat(file.latestAccountBy("east")).as("East has given no account").isEmpty();
    assertThat(file.incident().content().time()).isEqualTo(DisputeSamples.EVENT_TIME);
    assertThat(file.incident().said().saidUs()).isNotEqualTo(DisputeSamples.EVENT_TIME.fromUs());
  }

  @Test
  void latestAssessmentOfEachPartyAppliesAndAllAreRetained() {
    StatementId claim =
        submitExpectingAcceptance(
            "north", DisputeSamples.incidentClaimBody(Optional.of(incidentId)));
    assertThat(submitAssessment("south", claim, View.DISPUTES)).isEqualTo("ok");
    assertThat(submitAssessment("east", claim, View.NO_FIRM_INFORMATION)).isEqualTo("ok");
    assertThat(incidentFile().disputedExhibits()).extracting(Exhibit::id).containsExactly(claim);
    assertThat(submitAssessment("south", claim, View.CANNOT_VERIFY)).isEqualTo("ok");
    Exhibit exhibit = findExhibit(claim);
    assertThat(exhibit.assessments()).hasSize(3);
    assertThat(exhibit.latestAssessmentBy("south").orElseThrow().view())
        .isEqualTo(View.CANNOT_VERIFY);
    assertThat(exhibit.latestAssessmentBy("east").orElseThrow().view())
        .isEqualTo(View.NO_FIRM_INFORMATION);
    assertThat(exhibit.latestAssessmentBy("north")).isEmpty();
    assertThat(incidentFile().disputedExhibits()).isEmpty();
    assertThat(submitAssessment("north", claim, View.ACCEPTS)).isEqualTo("own-item");
    assertThat(submitAssessment("south", incidentId, View.DISPUTES)).isEqualTo("ok");
    assertThat(incidentFile().disputedExhibits())
        .extracting(Exhibit::id)
        .containsExactly(incidentId);
  }

  @Test
  void newVersionOfAccountHasNoAssessmentsYet() {
    StatementId first =
        submitExpectingAcceptance("south", new IncidentBody.Account(incidentId, "no"));
    submitAssessment("north", first, View.DISPUTES);
    submitExpectingAcceptance("south", new IncidentBody.Account(incidentId, "yes"));
    assertThat(incidentFile().latestAccountBy("south").orElseThrow().assessments()).isEmpty();
    assertThat(incidentFile().disputedExhibits()).isEmpty();
    assertThat(findExhibit(first).isDisputed())
        .as("the assessment of the earlier account is retained")
        .isTrue();
  }

  @Test
  void claimIsNarrowedOrRetractedOnlyOnceAndOnlyByClaimant() {
    StatementId wideClaimId =
        submitExpectingAcceptance(
            "north", DisputeSamples.incidentClaimBody(Optional.of(incidentId)));
    assertThat(submitAndGetOutcomeCode("south", narrowingClaim(wideClaimId)))
        .isEqualTo("not-yours");
    assertThat(submitAndGetOutcomeCode("south", new FileBody.Retract(wideClaimId, "no")))
        .isEqualTo("not-yours");
    assertThat(
            submitAndGetOutcomeCode(
                "north",
                new IncidentBody.Claim(
                    Optional.empty(),
                    "one",
                    DisputeSamples.EVENT_TIME,
                    Optional.empty(),
                    Optional.of(wideClaimId))))
        .isEqualTo("other-file");
    StatementId narrowClaimId = submitExpectingAcceptance("north", narrowingClaim(wideClaimId));
    assertThat(findExhibit(wideClaimId).narrowedBy()).isEqualTo(narrowClaimId);
    assertThat(submitAndGetOutcomeCode("north", narrowingClaim(wideClaimId)))
        .isEqualTo("item-ended");
    assertThat(submitAndGetOutcomeCode("north", new FileBody.Retract(wideClaimId, "no")))
        .isEqualTo("item-ended");
    assertThat(submitAssessment("south", wideClaimId, View.DISPUTES)).isEqualTo("item-ended");
    assertThat(
            submitAndGetOutcomeCode("north", new FileBody.Retract(narrowClaimId, "that neither")))
        .isEqualTo("ok");
    assertThat(requireNonNull(findExhibit(narrowClaimId).retraction()).reason())
        .isEqualTo("that neither");
    assertThat(submitAndGetOutcomeCode("north", narrowingClaim(narrowClaimId)))
        .isEqualTo("item-ended");
    assertThat(incidentFile().exhibits()).as("ended claims remain visible").hasSize(2);
  }

  @Test
  void claimCanBeMadeBeforeEventAndAttachedToIncidentLater() {
    EventTime tomorrow = new EventTime(line.nowUs + 86_400_000_000L, line.nowUs + 90_000_000_000L);
    StatementId claim =
        submitExpectingAcceptance(
            "south",
            new IncidentBody.Claim(
                Optional.empty(), "they will", tomorrow, Optional.empty(), Optional.empty()));
    assertThat(findExhibit(claim).said().saidUs()).isLessThan(tomorrow.fromUs());
    assertThat(line.state.incidents().unattachedExhibits("south", 9))
        .extracting(Exhibit::id)
        .containsExactly(claim);
    assertThat(submitAndGetOutcomeCode("north", new IncidentBody.Attach(incidentId, claim)))
        .isEqualTo("not-yours");
    assertThat(submitAndGetOutcomeCode("south", new IncidentBody.Attach(incidentId, claim)))
        .isEqualTo("ok");
    assertThat(line.state.incidents().unattachedExhibits("south", 9)).isEmpty();
    assertThat(incidentFile().exhibits()).extracting(Exhibit::id).containsExactly(claim);
    assertThat(submitAndGetOutcomeCode("south", new IncidentBody.Attach(incidentId, claim)))
        .isEqualTo("other-file");
  }

  @Test
  void breachCanBeAttachedOnlyByClaimant() {
    StatementId breach = submitExpectingAcceptance("south", DisputeSamples.breachClaim("north"));
    assertThat(submitAndGetOutcomeCode("north", new IncidentBody.Attach(incidentId, breach)))
        .isEqualTo("not-yours");
    assertThat(submitAndGetOutcomeCode("south", new IncidentBody.Attach(incidentId, breach)))
        .isEqualTo("ok");
    assertThat(line.state.breaches().breach(breach).orElseThrow().incident()).isEqualTo(incidentId);
    assertThat(incidentFile().breaches())
        .containsExactly(line.state.breaches().breach(breach).orElseThrow());
    assertThat(submitAndGetOutcomeCode("south", new IncidentBody.Attach(incidentId, breach)))
        .isEqualTo("other-file");
  }

  @Test
  void partyCanDiscloseOnlyItsOwnEvidenceForSameIncident() {
    StatementId evidenceId =
        submitExpectingAcceptance("north", DisputeSamples.evidenceBody(Optional.empty()));
    assertThat(submitAndGetOutcomeCode("south", evidenceDisclosureBody(evidenceId)))
        .isEqualTo("not-yours");
    assertThat(submitAndGetOutcomeCode("north", evidenceDisclosureBody(incidentId)))
        .as("an incident is not an evidence item")
        .isEqualTo("item-unknown");
    assertThat(submitAndGetOutcomeCode("north", evidenceDisclosureBody(evidenceId)))
        .isEqualTo("ok");
    StatementId other = submitExpectingAcceptance("north", DisputeSamples.openIncidentBody());
    StatementId otherIncidentEvidence =
        submitExpectingAcceptance("north", DisputeSamples.evidenceBody(Optional.of(other)));
    assertThat(submitAndGetOutcomeCode("north", evidenceDisclosureBody(otherIncidentEvidence)))
        .isEqualTo("other-file");
    assertThat(submitAndGetOutcomeCode("north", new FileBody.Retract(evidenceId, "never mind")))
        .as("evidence cannot be retracted")
        .isEqualTo("item-unknown");
  }

  @Test
  void taskCanBeCompletedOnlyByResponsibleParty() {
    StatementId due =
        submitExpectingAcceptance(
            "north", new FileBody.Due(incidentId, "south", "the tape", line.nowUs));
    assertThat(submitAndGetOutcomeCode("north", new FileBody.DueDone(due, "")))
        .isEqualTo("not-yours");
    assertThat(incidentFile().dues().getFirst().isOverdue(line.nowUs)).isTrue();
    assertThat(submitAndGetOutcomeCode("south", new FileBody.DueDone(due, "handed over")))
        .isEqualTo("ok");
    DueAction done = incidentFile().dues().getFirst();
    assertThat(requireNonNull(done.done()).words()).isEqualTo("handed over");
    assertThat(done.isOverdue(Long.MAX_VALUE)).isFalse();
    assertThat(submitAndGetOutcomeCode("south", new FileBody.DueDone(due, "")))
        .isEqualTo("item-ended");
    assertThat(
            submitAndGetOutcomeCode(
                "north", new FileBody.Due(incidentId, "moon", "the tape", line.nowUs)))
        .isEqualTo("party-unknown");
  }

  @Test
  void incidentStatementsMustMatchModeOfIncident() {
    TestSigner south = line.nodeSigner("south");
    IncidentBody.Account account = new IncidentBody.Account(incidentId, "so");
    assertThat(line.submit(south, line.draft(south, account).withMode(Mode.EXERCISE)).code())
        .isEqualTo("wrong-mode");
    StatementId evidenceId =
        new StatementId(
            line.submit(
                    south,
                    line.draft(south, DisputeSamples.evidenceBody(Optional.empty()))
                        .withMode(Mode.EXERCISE))
                .id());
    assertThat(submitAndGetOutcomeCode("south", new IncidentBody.Attach(incidentId, evidenceId)))
        .isEqualTo("wrong-mode");
  }

  @Test
  void statementLimitInIncidentIsPerPartyAndDoesNotApplyToRetractionsOrSignatures() {
    StatementId fact =
        submitExpectingAcceptance("south", new FileBody.Fact(incidentId, "at noon", List.of()));
    StatementId claim =
        submitExpectingAcceptance(
            "north", DisputeSamples.incidentClaimBody(Optional.of(incidentId)));
    for (int count = 2; count < 500; count++) {
      submitExpectingAcceptance("north", new IncidentBody.Account(incidentId, "again"));
    }
    assertThat(submitAndGetOutcomeCode("north", new IncidentBody.Account(incidentId, "again")))
        .isEqualTo("file-full");
    assertThat(submitAndGetOutcomeCode("south", new IncidentBody.Account(incidentId, "ours")))
        .isEqualTo("ok");
    assertThat(submitAndGetOutcomeCode("north", new FileBody.Retract(claim, "no"))).isEqualTo("ok");
    assertThat(
            submitAndGetOutcomeCode(
                "north", new FileBody.Agree(fact, Optional.empty(), Optional.empty())))
        .isEqualTo("ok");
  }

  @GateTest
  @Test
  void limitOnOpenedIncidentsAndCasesIsPerParty() {
    for (int opened = 1; opened < 1_000; opened++) {
      submitExpectingAcceptance(
          "north",
          opened % 2 == 0 ? DisputeSamples.openIncidentBody() : DisputeSamples.openCaseBody());
    }
    assertThat(submitAndGetOutcomeCode("north", DisputeSamples.openIncidentBody()))
        .isEqualTo("files-full");
    assertThat(submitAndGetOutcomeCode("north", DisputeSamples.openCaseBody()))
        .isEqualTo("files-full");
    assertThat(submitAndGetOutcomeCode("south", DisputeSamples.openIncidentBody())).isEqualTo("ok");
  }

  @Test
  void eachPartyCanAssessSameContributionOnlyLimitedNumberOfTimes() {
    for (int i = 0; i < Exhibit.ASSESSMENTS_PER_PARTY_MAX; i++) {
      assertThat(submitAssessment("south", incidentId, View.DISPUTES)).isEqualTo("ok");
    }
    assertThat(submitAssessment("south", incidentId, View.ACCEPTS)).isEqualTo("said-enough");
    assertThat(submitAssessment("east", incidentId, View.ACCEPTS)).isEqualTo("ok");
  }

  private IncidentBody.Claim narrowingClaim(StatementId originalClaimId) {
    return new IncidentBody.Claim(
        Optional.of(incidentId),
        "one of them",
        DisputeSamples.EVENT_TIME,
        Optional.empty(),
        Optional.of(originalClaimId));
  }

  private IncidentBody.Disclosure evidenceDisclosureBody(StatementId evidence) {
    return new IncidentBody.Disclosure(incidentId, new IncidentBody.What.Sealed(evidence));
  }

  private String submitAssessment(String party, StatementId exhibitId, View view) {
    return submitAndGetOutcomeCode(party, new IncidentBody.Assess(exhibitId, view, "why"));
  }

  private StatementId submitExpectingAcceptance(String party, Body body) {
    return DisputeSamples.statementId(line.submitAccepted(party, body));
  }

  private String submitAndGetOutcomeCode(String party, Body body) {
    return line.submit(party, body).code();
  }

  private IncidentFile incidentFile() {
    return line.state.incidents().incidentFile(incidentId).orElseThrow();
  }

  private Exhibit findExhibit(StatementId id) {
    return line.state.incidents().exhibit(id).orElseThrow();
  }
}
