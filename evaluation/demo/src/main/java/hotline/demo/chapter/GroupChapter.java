package hotline.demo.chapter;

import hotline.api.Reply;
import hotline.api.request.CaseRequest;
import hotline.api.request.FileRequest;
import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.WorkingGroupViews;
import hotline.casebook.guide.Caption;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.QuantityText;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.line.terms.TermsDefaults;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The chapter about the working group. One proposal is vetoed, a narrower one is agreed, and both
 * parties sign the minutes.
 */
public final class GroupChapter implements Chapter {
  private static final String SEAT_NAME = TermsDefaults.DEFAULT_SEAT_NAME;
  private static final Duration TIME_TO_NEXT_MEETING = Duration.ofDays(7);
  private static final List<String> AGENDA =
      List.of("Flights that no allowed shift clears", "Exchange of tracks");
  private static final String WIDE_PROPOSAL_TEXT =
      "A flight that was answered UNABLE does not fly.";
  private static final String VETO_SCOPE = "transit flights";
  private static final String VETO_REASON = "We cannot hold back airlines.";
  private static final String NARROW_PROPOSAL_TEXT =
      "Before a flight that was answered UNABLE begins, both supervisors speak.";

  private final DemoIncident demoIncident;
  private String caseReference = "";
  private String wideProposalId = "";
  private String narrowProposalId = "";
  private String minutesId = "";
  private Instant nextMeetingTime = Instant.EPOCH;
  private @Nullable Reply replyToSigningAfterVeto;

  public GroupChapter(DemoIncident demoIncident) {
    this.demoIncident = demoIncident;
  }

  @Override
  public String title() {
    return "The working group: a veto, and what is agreed";
  }

  @Override
  public void perform(DemoContext demo) {
    openCase(demo);
    vetoWideProposal(demo);
    agreeNarrowProposal(demo);
    signMinutes(demo);
    demo.show(
        Caption.of(
                "Their officials meet. South vetoes one proposal, and both sign a narrower one.",
                "They agree: " + NARROW_PROPOSAL_TEXT)
            .showing(DemoNames.NORTH, "/group/" + caseReference)
            .showing(DemoNames.SOUTH, "/group/" + caseReference)
            .pointingAt(DemoNames.NORTH, "#m-" + narrowProposalId, NARROW_PROPOSAL_TEXT));
  }

  private void openCase(DemoContext demo) {
    List<String> incidents =
        demoIncident.reference().isEmpty() ? List.of() : List.of(demoIncident.reference());
    CaseRequest.Open request =
        new CaseRequest.Open("Unresolved conflicts", AGENDA, incidents, SEAT_NAME);
    String id = demo.north().submitAndGetId("open a case", request);
    WorkingGroupViews.Case caseView = demo.south().awaitCase("the case", id, any -> true);
    caseReference = caseView.reference();
    demo.narrate(
        "Separately from the safety line, North's %s opens case %s:"
            .formatted(SEAT_NAME, caseReference));
    caseView.agenda().forEach(each -> demo.addDetail(each.number() + ". " + each.text()));
  }

  private void vetoWideProposal(DemoContext demo) {
    wideProposalId = propose(demo, WIDE_PROPOSAL_TEXT, null);
    demo.narrate("North proposes: \"" + WIDE_PROPOSAL_TEXT + "\"");
    demo.south()
        .submitOrFail(
            "veto", new FileRequest.Veto(wideProposalId, VETO_SCOPE, VETO_REASON, SEAT_NAME));
    WorkingGroupViews.Case caseView =
        demo.north()
            .awaitCase(
                "South's veto",
                caseReference,
                each -> findMotion(each.differing(), wideProposalId, "VETOED").isPresent());
    CaseViews.Veto veto =
        findMotion(caseView.differing(), wideProposalId, "VETOED")
            .orElseThrow()
            .vetoes()
            .getFirst();
    demo.narrate(
        "South vetoes it, for %s: \"%s\"".formatted(veto.scope(), veto.reason()), Tone.CARE);
    replyToSigningAfterVeto =
        demo.south().client().submit(new FileRequest.Agree(wideProposalId, null, SEAT_NAME));
  }

  private void agreeNarrowProposal(DemoContext demo) {
    narrowProposalId = propose(demo, NARROW_PROPOSAL_TEXT, wideProposalId);
    demo.narrate("North narrows it: \"" + NARROW_PROPOSAL_TEXT + "\"");
    demo.south().submitOrFail("agree", new FileRequest.Agree(narrowProposalId, null, SEAT_NAME));
    WorkingGroupViews.Case caseView =
        demo.north()
            .awaitCase(
                "South's signature",
                caseReference,
                each -> findMotion(each.agreed(), narrowProposalId, "AGREED").isPresent());
    demo.narrate("South agrees. Both proposals remain visible:", Tone.GOOD);
    demo.printTable(
        SideBySide.twoColumnTable(
            "agreed",
            caseView.agreed().stream().map(GroupChapter::describeMotion).toList(),
            "not agreed",
            caseView.differing().stream().map(GroupChapter::describeMotion).toList()));
  }

  private static String describeMotion(CaseViews.Motion motion) {
    String text = motion.words();
    if (!motion.vetoes().isEmpty()) {
      CaseViews.Veto veto = motion.vetoes().getFirst();
      return "%s [vetoed by %s, %s: %s]"
          .formatted(text, DemoNames.capitalise(veto.by().party()), veto.scope(), veto.reason());
    }
    return "%s [signed by %s]"
        .formatted(
            text,
            QuantityText.formatList(
                AccountsChapter.signers(motion).stream().map(DemoNames::capitalise).toList()));
  }

  /** Submits a proposal from North, waits until South sees it, and returns its id. */
  private String propose(DemoContext demo, String text, @Nullable String narrows) {
    CaseRequest.Propose request =
        new CaseRequest.Propose(caseReference, text, narrows, null, SEAT_NAME);
    String id = demo.north().submitAndGetId("propose", request);
    demo.south()
        .awaitCase(
            "the proposal",
            caseReference,
            each -> findMotion(each.differing(), id, "OPEN").isPresent());
    return id;
  }

  private void signMinutes(DemoContext demo) {
    nextMeetingTime = Instant.now().plus(TIME_TO_NEXT_MEETING).truncatedTo(ChronoUnit.HOURS);
    CaseRequest.Minutes request =
        new CaseRequest.Minutes(
            caseReference,
            "Item 1: agreed as narrowed. Item 2: next time.",
            nextMeetingTime.toString(),
            SEAT_NAME);
    minutesId = demo.south().submitAndGetId("write minutes", request);
    demo.north()
        .awaitCase(
            "the minutes",
            caseReference,
            each -> findMotion(each.minutes(), minutesId, "OPEN").isPresent());
    demo.north()
        .submitOrFail("sign the minutes", new FileRequest.Agree(minutesId, null, SEAT_NAME));
    WorkingGroupViews.Case caseView =
        demo.south()
            .awaitCase(
                "North's signature",
                caseReference,
                each -> findMotion(each.minutes(), minutesId, "AGREED").isPresent());
    demo.narrate(
        "South writes the minutes, North signs them: \""
            + caseView.minutes().getFirst().words()
            + "\"");
    demo.addDetail(
        "Next meeting: " + QuantityText.formatTime(caseView.next(), Instant.now()) + ".");
  }

  private static Optional<CaseViews.Motion> findMotion(
      List<CaseViews.Motion> motions, String id, String state) {
    return motions.stream()
        .filter(each -> each.by().id().equals(id) && each.state().name().equals(state))
        .findFirst();
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    boolean vetoed = true;
    boolean agreed = true;
    boolean signed = true;
    for (DemoParty side : demo.parties()) {
      WorkingGroupViews.Case caseView =
          side.client().workingGroup().findCase(caseReference).orElseThrow();
      vetoed &=
          findMotion(caseView.differing(), wideProposalId, "VETOED")
              .filter(each -> each.words().equals(WIDE_PROPOSAL_TEXT))
              .flatMap(each -> each.vetoes().stream().findFirst())
              .filter(each ->
                  each.by().party().equals(DemoNames.SOUTH)
                      && each.scope().equals(VETO_SCOPE)
                      && each.reason().equals(VETO_REASON))
              .isPresent();
      agreed &=
          caseView.agreed().size() == 1
              && findMotion(caseView.agreed(), narrowProposalId, "AGREED")
                  .filter(each -> wideProposalId.equals(each.narrows()) && isSignedByBoth(each))
                  .isPresent();
      signed &=
          findMotion(caseView.minutes(), minutesId, "AGREED")
                  .filter(GroupChapter::isSignedByBoth)
                  .isPresent()
              && nextMeetingTime.equals(caseView.next());
    }
    checks.recordCheck(
        vetoed
            && replyToSigningAfterVeto != null
            && replyToSigningAfterVeto.code().equals("item-ended"),
        "both nodes show the veto with its scope and reason, and it ended the proposal");
    checks.recordCheck(
        agreed, "both nodes show only the narrower proposal as agreed, signed by both parties");
    checks.recordCheck(signed, "the minutes are signed by both, and both have the same next date");
  }

  private static boolean isSignedByBoth(CaseViews.Motion motion) {
    return AccountsChapter.signers(motion).equals(List.of(DemoNames.NORTH, DemoNames.SOUTH));
  }
}
