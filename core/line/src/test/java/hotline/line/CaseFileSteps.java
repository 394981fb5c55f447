package hotline.line;

import static java.util.Optional.empty;

import hotline.line.body.BreachBody;
import hotline.line.body.FileBody;
import hotline.line.body.IncidentBody;
import hotline.line.body.WorkingGroupBody;
import hotline.line.fixture.DisputeSamples;
import hotline.record.statement.StatementId;
import java.util.List;
import java.util.Optional;

/** The steps of {@link RulesRecord} that concern breaches, incidents and cases. */
abstract class CaseFileSteps extends RecordBuilder {
  /** Returns the id of a claim that South has made. */
  StatementId breaches() {
    expect("party-unknown", south, DisputeSamples.breachClaim("south"));
    var against = new BreachBody.Against.Declared(notice(1, 1));
    expect(
        "breach-not-theirs",
        south,
        new BreachBody.Claim(
            "east", against, DisputeSamples.EVENT_TIME, empty(), empty(), empty(), "Low."));
    StatementId breach = ok(south, DisputeSamples.breachClaim("north"));
    expect("breach-unknown", north, breachAnswer(NO_ID));
    expect("breach-of-another", east, breachAnswer(breach));
    ok(north, breachAnswer(breach));
    var withdrawal = new BreachBody.FollowUp(breach, BreachBody.Step.WITHDRAWN, "Our error.");
    expect("breach-by-another", north, withdrawal);
    ok(south, withdrawal);
    expect("breach-withdrawn", north, breachAnswer(breach));
    return breach;
  }

  void incidents(StatementId breach) {
    expect("file-unknown", north, new IncidentBody.Account(NO_ID, "Ours."));
    StatementId incident = ok(north, DisputeSamples.openIncidentBody());
    Optional<StatementId> file = Optional.of(incident);
    ok(south, new IncidentBody.Account(incident, "Ours."));
    expect("not-yours", north, new IncidentBody.Attach(incident, breach));
    ok(south, new IncidentBody.Attach(incident, breach));
    expect("other-file", south, new IncidentBody.Attach(incident, breach));
    StatementId evidence = ok(north, DisputeSamples.evidenceBody(file));
    ok(north, new IncidentBody.Disclosure(incident, new IncidentBody.What.Sealed(evidence)));
    expect("own-item", north, new IncidentBody.Assess(evidence, IncidentBody.View.ACCEPTS, ""));
    ok(south, new IncidentBody.Assess(evidence, IncidentBody.View.DISPUTES, "Edited."));
    Optional<StatementId> wide = Optional.of(ok(south, DisputeSamples.incidentClaimBody(file)));
    StatementId narrow =
        ok(south, new IncidentBody.Claim(file, "Less.", DisputeSamples.EVENT_TIME, empty(), wide));
    ok(south, new FileBody.Retract(narrow, "Wrong."));
    expect("item-ended", south, new FileBody.Retract(narrow, "Wrong."));

    expect("refers-unknown", north, new FileBody.Fact(incident, "At noon.", List.of(NO_ID)));
    StatementId fact = ok(north, new FileBody.Fact(incident, "At noon.", List.of(evidence)));
    expect("item-unknown", south, new FileBody.Agree(NO_ID, empty(), empty()));
    expect("item-signed", north, new FileBody.Agree(fact, empty(), empty()));
    expect("no-dissent", south, new FileBody.Agree(fact, Optional.of("But."), empty()));
    ok(south, new FileBody.Agree(fact, empty(), empty()));
    ok(east, new FileBody.Agree(fact, empty(), empty()));
    StatementId finding = ok(north, new IncidentBody.Finding(incident, "Too close.", List.of()));
    expect("no-veto", south, new FileBody.Veto(finding, "all", "No.", empty()));
    ok(south, new FileBody.Agree(finding, Optional.of("But."), empty()));
    ok(north, new FileBody.Retract(finding, "Too early."));
    ok(
        south,
        new FileBody.DueDone(
            ok(north, new FileBody.Due(incident, "south", "The tape.", line.nowUs)), ""));

    expect("file-open", north, new FileBody.Reopen(incident, "More.", empty()));
    line.nodeSigners.values().forEach(each -> ok(each, new FileBody.Close(incident, "", empty())));
    expect("file-closed", north, new IncidentBody.Account(incident, "More."));
    ok(north, new FileBody.Reopen(incident, "More.", empty()));
  }

  void cases() {
    StatementId opened = ok(south, DisputeSamples.openCaseBody());
    expect("seat-unknown", north, new WorkingGroupBody.Position(opened, 0, "By day.", "none"));
    expect("agenda-unknown", north, new WorkingGroupBody.Position(opened, 2, "By day.", "chair"));
    ok(north, new WorkingGroupBody.Position(opened, 0, "By day.", "chair"));
    StatementId proposal = ok(north, DisputeSamples.proposalBody(opened));
    expect("seat-missing", south, new FileBody.Agree(proposal, empty(), empty()));
    expect("veto-not-yours", east, new FileBody.Veto(proposal, "all", "No.", CHAIR));
    ok(south, new FileBody.Veto(proposal, "all", "No.", CHAIR));
    ok(south, new WorkingGroupBody.Minutes(opened, "Met.", empty(), "scribe"));
  }
}
