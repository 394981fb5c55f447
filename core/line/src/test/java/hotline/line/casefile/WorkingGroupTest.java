package hotline.line.casefile;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.Outcome;
import hotline.line.body.Address;
import hotline.line.body.Body;
import hotline.line.body.FileBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.WorkingGroupBody;
import hotline.line.casefile.workinggroup.CaseFile;
import hotline.line.fixture.DisputeSamples;
import hotline.line.fixture.TestLine;
import hotline.line.terms.Seats;
import hotline.record.statement.StatementId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests the working group's cases, positions, proposals and minutes, and the referral (hand-off) of
 * routine messages to the working group.
 */
class WorkingGroupTest {
  private final TestLine line = TestLine.createWithTwoParties();
  private final StatementId caseId =
      submitExpectingAcceptance("north", DisputeSamples.openCaseBody());

  @Test
  void workingGroupStatementRequiresSeatThatTermsDefine() {
    assertThat(
            submitAndGetOutcomeCode(
                "south", new WorkingGroupBody.Open("Zone", List.of("hours"), List.of(), "throne")))
        .isEqualTo("seat-unknown");
    assertThat(
            submitAndGetOutcomeCode(
                "south", new WorkingGroupBody.Position(caseId, 0, "no", "duty")))
        .as("a post is not a working group seat")
        .isEqualTo("seat-unknown");
    StatementId proposal = submitExpectingAcceptance("north", DisputeSamples.proposalBody(caseId));
    assertThat(
            submitAndGetOutcomeCode(
                "south", new FileBody.Agree(proposal, Optional.empty(), Optional.empty())))
        .isEqualTo("seat-missing");
    assertThat(
            submitAndGetOutcomeCode(
                "south", new FileBody.Veto(proposal, "all", "no", Optional.of("throne"))))
        .isEqualTo("seat-unknown");
  }

  @Test
  void agendaPositionsOfAllPartiesAreRetained() {
    submitExpectingAcceptance("north", new WorkingGroupBody.Position(caseId, 0, "by day", "chair"));
    submitExpectingAcceptance("south", new WorkingGroupBody.Position(caseId, 0, "never", "chair"));
    submitExpectingAcceptance(
        "south", new WorkingGroupBody.Position(caseId, 0, "on weekdays", "scribe"));
    CaseFile.AgendaItem hours = caseFile().agenda().getFirst();
    assertThat(hours.text()).isEqualTo("hours");
    assertThat(hours.latestPositionOf("north").orElseThrow().content().words()).isEqualTo("by day");
    assertThat(hours.latestPositionOf("south").orElseThrow().content().words())
        .isEqualTo("on weekdays");
    assertThat(hours.positions().get("south")).hasSize(2);
    assertThat(caseFile().agenda().getLast().positions()).isEmpty();
    assertThat(
            submitAndGetOutcomeCode(
                "south", new WorkingGroupBody.Position(caseId, 2, "no", "chair")))
        .isEqualTo("agenda-unknown");
  }

  @Test
  void vetoedProposalRemainsVisibleAndNarrowerProposalCanBeAgreed() {
    StatementId wide = submitExpectingAcceptance("north", DisputeSamples.proposalBody(caseId));
    assertThat(
            submitAndGetOutcomeCode(
                "south", new FileBody.Veto(wide, "zone east", "no", Optional.of("chair"))))
        .isEqualTo("ok");
    Motion vetoed = caseFile().differing().getFirst();
    assertThat(vetoed.state()).isEqualTo(Motion.State.VETOED);
    Motion.End veto = requireNonNull(vetoed.end());
    assertThat(veto.said().party()).isEqualTo("south");
    assertThat(veto.scope()).isEqualTo("zone east");
    assertThat(vetoed.signatures()).as("the proposer's signature is retained").hasSize(1);
    StatementId narrow = submitExpectingAcceptance("south", narrowingProposal(wide));
    submitExpectingAcceptance(
        "north", new FileBody.Agree(narrow, Optional.empty(), Optional.of("chair")));
    assertThat(caseFile().agreed()).extracting(Motion::id).containsExactly(narrow);
    assertThat(caseFile().differing()).extracting(Motion::id).containsExactly(wide);
    assertThat(submitAndGetOutcomeCode("south", narrowingProposal(narrow)))
        .as("an agreed proposal cannot be narrowed")
        .isEqualTo("item-ended");
    StatementId other = submitExpectingAcceptance("north", DisputeSamples.openCaseBody());
    StatementId otherProposal =
        submitExpectingAcceptance("north", DisputeSamples.proposalBody(other));
    assertThat(submitAndGetOutcomeCode("south", narrowingProposal(otherProposal)))
        .isEqualTo("other-file");
    assertThat(submitAndGetOutcomeCode("south", narrowingProposal(caseId)))
        .isEqualTo("item-unknown");
  }

  @Test
  void nextMeetingComesFromLatestMinutesThatAreNotVetoed() {
    assertThat(caseFile().next()).isEmpty();
    StatementId first = submitExpectingAcceptance("north", minutesWithNextMeeting(100));
    assertThat(caseFile().next()).contains(new CaseFile.Meeting(100, false));
    submitExpectingAcceptance(
        "south", new FileBody.Agree(first, Optional.empty(), Optional.of("chair")));
    assertThat(caseFile().next()).contains(new CaseFile.Meeting(100, true));
    StatementId second = submitExpectingAcceptance("north", minutesWithNextMeeting(200));
    assertThat(caseFile().next()).contains(new CaseFile.Meeting(200, false));
    submitExpectingAcceptance(
        "south", new FileBody.Veto(second, "date", "no", Optional.of("chair")));
    assertThat(caseFile().next()).contains(new CaseFile.Meeting(100, true));
    assertThat(caseFile().minutes()).hasSize(2);
  }

  @Test
  void onlySenderOrAddresseeCanReferMessageToWorkingGroup() {
    TestLine threePartyLine = TestLine.createWithParties(false, "east", "north", "south");
    StatementId openedCaseId =
        DisputeSamples.statementId(
            threePartyLine.submitAccepted("north", DisputeSamples.openCaseBody()));
    MessageBody.Message toNorth =
        new MessageBody.Message(
            Kind.TEXT,
            List.of(new Address("north", Optional.empty())),
            Optional.empty(),
            Optional.of("withdraw within 48 hours"),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of());
    StatementId text = DisputeSamples.statementId(threePartyLine.submitAccepted("south", toNorth));
    assertThat(threePartyLine.submit("east", handOffBody(text, openedCaseId)).code())
        .isEqualTo("not-addressed");
    assertThat(threePartyLine.submit("north", handOffBody(text, openedCaseId)).code())
        .isEqualTo("ok");
    assertThat(threePartyLine.submit("north", handOffBody(text, openedCaseId)).code())
        .isEqualTo("already-said");
    assertThat(
            threePartyLine
                .submit("south", new WorkingGroupBody.HandOff(text, Optional.empty(), ""))
                .code())
        .isEqualTo("ok");
    assertThat(threePartyLine.state.cases().caseFile(openedCaseId).orElseThrow().handOffs())
        .hasSize(1);
    assertThat(threePartyLine.state.cases().unassignedHandOffs()).hasSize(1);
    assertThat(threePartyLine.state.cases().handOffsOf(text)).hasSize(2);
    assertThat(threePartyLine.submit("north", handOffBody(openedCaseId, openedCaseId)).code())
        .isEqualTo("message-unknown");
    assertThat(threePartyLine.submit("north", handOffBody(text, text)).code())
        .isEqualTo("file-unknown");
    StatementId stop =
        DisputeSamples.statementId(
            threePartyLine.submitAccepted("south", MessageBody.Message.withoutContent(Kind.STOP)));
    assertThat(threePartyLine.submit("north", handOffBody(stop, openedCaseId)).code())
        .isEqualTo("urgent-stays");
  }

  @Test
  void caseCannotBeOpenedWhenTermsDefineNoSeats() {
    TestLine lineWithoutSeats = TestLine.createUnfounded(false, "north", "south");
    lineWithoutSeats.recordGenesis();
    lineWithoutSeats.agreeOnTerms(
        lineWithoutSeats.firstTerms().toDraft().set(Seats.CLAUSE, List.of()).build());
    lineWithoutSeats
        .nodeSigners
        .values()
        .forEach(signer -> lineWithoutSeats.submitAccepted(signer, TestLine.beginChainBody()));
    Outcome refused = lineWithoutSeats.submit("north", DisputeSamples.openCaseBody());
    assertThat(refused.code()).isEqualTo("seat-unknown");
    assertThat(refused.sentence()).contains("none");
  }

  private static WorkingGroupBody.HandOff handOffBody(
      StatementId messageId, StatementId targetCaseId) {
    return new WorkingGroupBody.HandOff(messageId, Optional.of(targetCaseId), "not for the watch");
  }

  private WorkingGroupBody.Minutes minutesWithNextMeeting(long nextMeetingUs) {
    return new WorkingGroupBody.Minutes(caseId, "met", Optional.of(nextMeetingUs), "scribe");
  }

  private WorkingGroupBody.Proposal narrowingProposal(StatementId originalProposalId) {
    return new WorkingGroupBody.Proposal(
        caseId, "on weekdays", Optional.of(originalProposalId), Optional.empty(), "chair");
  }

  private StatementId submitExpectingAcceptance(String party, Body body) {
    return DisputeSamples.statementId(line.submitAccepted(party, body));
  }

  private String submitAndGetOutcomeCode(String party, Body body) {
    return line.submit(party, body).code();
  }

  private CaseFile caseFile() {
    return line.state.cases().caseFile(caseId).orElseThrow();
  }
}
