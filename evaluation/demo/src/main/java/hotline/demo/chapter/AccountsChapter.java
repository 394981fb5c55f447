package hotline.demo.chapter;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.request.FileRequest;
import hotline.api.request.IncidentRequest;
import hotline.api.request.RequestEnumParser;
import hotline.api.view.MessagingViews;
import hotline.api.view.casefile.AssessmentWord;
import hotline.api.view.casefile.CaseViews;
import hotline.casebook.guide.Caption;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.RoomElements;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The chapter in which South gives a different account of the incident. Both parties sign agreed
 * facts, and South signs the finding with a dissent.
 */
public final class AccountsChapter implements Chapter {
  private static final String NORTH_CLAIM = "South's crew did not answer our call by radio.";
  private static final String SOUTH_ACCOUNT =
      "Our flight kept to its notice. Nobody was in danger.";
  private static final String DISPUTE_REASON =
      "It comes from one of North's receivers; nobody else saw it.";
  private static final String FINDING_TEXT =
      "No allowed shift cleared the flight that had to move: the terms allow too little.";
  private static final String DISSENT_TEXT = "They allow enough. Such a flight can wait.";

  private final DemoIncident demoIncident;
  private String claimId = "";
  private List<String> factIds = List.of();
  private String findingId = "";
  private @Nullable Reply retractionReply;

  public AccountsChapter(DemoIncident demoIncident) {
    this.demoIncident = demoIncident;
  }

  @Override
  public String title() {
    return "Two accounts of the incident, and the facts that both sides sign";
  }

  @Override
  public void perform(DemoContext demo) {
    submitAccountsAndAssessments(demo);
    showAccountsAndAssessments(demo);
    signFacts(demo);
    signFinding(demo);
    demo.show(
        demoIncident
            .showingInBothRooms(
                Caption.of(
                    "South gives a different account. The two sides still sign %d facts together."
                        .formatted(factIds.size()),
                    "Each account remains in its own words. South's reads: " + SOUTH_ACCOUNT))
            .pointingAt(DemoNames.NORTH, RoomElements.accountOf(DemoNames.SOUTH), SOUTH_ACCOUNT));
  }

  /**
   * Submits a claim by North, then South's own account and its assessment of each of North's
   * exhibits.
   */
  private void submitAccountsAndAssessments(DemoContext demo) {
    NearPass pass = demoIncident.nearPass();
    IncidentRequest.Claim request =
        new IncidentRequest.Claim(
            demoIncident.reference(),
            NORTH_CLAIM,
            pass.lossStartTime().toString(),
            pass.eventEndTime().toString(),
            null,
            null);
    claimId = demo.north().submitAndGetId("make a claim", request);
    DemoParty south = demo.south();
    demoIncident.awaitExhibit(south, claimId);
    south.submitOrFail(
        "give its account", new IncidentRequest.Account(demoIncident.reference(), SOUTH_ACCOUNT));
    assess(south, demoIncident.volumeDisclosureId(), "ACCEPTS", null);
    assess(south, demoIncident.trackDisclosureId(), "DISPUTES", DISPUTE_REASON);
    assess(south, claimId, "NO_FIRM_INFORMATION", null);
  }

  private static void assess(DemoParty side, String item, String word, @Nullable String reason) {
    side.submitOrFail(
        "assess an exhibit",
        new FileRequest.Assess(item, RequestEnumParser.parse(AssessmentWord.class, word), reason));
  }

  private void showAccountsAndAssessments(DemoContext demo) {
    CaseViews.Incident incidentView =
        demo.north()
            .awaitIncident(
                "South's answers",
                demoIncident.reference(),
                each -> southAssessmentOf(each, claimId).word() != AssessmentWord.NONE);
    demo.narrate("South gives its own account. North's officer sees, side by side:");
    demo.printTable(
        SideBySide.twoColumnTable(
            "North says",
            List.of(DemoIncident.accountTextOf(incidentView, DemoNames.NORTH)),
            "South says",
            List.of(DemoIncident.accountTextOf(incidentView, DemoNames.SOUTH))));
    demo.narrate("South's assessment of each item that North submitted:");
    Table table = new Table("entry", "North submitted", "South says");
    for (String id :
        List.of(demoIncident.volumeDisclosureId(), demoIncident.trackDisclosureId(), claimId)) {
      CaseViews.Exhibit each = DemoIncident.findExhibit(incidentView, id);
      CaseViews.View view = southAssessmentOf(incidentView, id);
      table.addRow(
          Long.toString(each.by().index()),
          each.what().toString(),
          QuantityText.toLowerCaseWords(view.word())
              + (view.reason().isEmpty() ? "" : ": " + view.reason()));
    }
    demo.printTable(table);
  }

  /** Returns South's assessment of an item that North submitted. */
  private static CaseViews.View southAssessmentOf(CaseViews.Incident incident, String id) {
    return DemoIncident.findExhibit(incident, id).views().getFirst();
  }

  /** Has each party propose one fact, and the other party sign it. */
  private void signFacts(DemoContext demo) {
    NearPass pass = demoIncident.nearPass();
    String call = Objects.requireNonNull(pass.conflict().messageId());
    MessagingViews.Message named = demo.south().message(call).orElseThrow();
    String declared =
        proposeFact(
            demo.north(),
            "North had declared its flight as %s, South its own as %s."
                .formatted(pass.northReference(), pass.southReference()));
    String answered =
        proposeFact(
            demo.south(),
            "%s reported %s at %s; %s answered UNABLE."
                .formatted(
                    DemoNames.capitalise(named.from()),
                    pass.conflict().reference(),
                    QuantityText.formatTime(named.signed()),
                    DemoNames.capitalise(pass.conflict().toMove())));
    factIds = List.of(declared, answered);
    awaitAndSignMotion(demo.south(), declared, null);
    awaitAndSignMotion(demo.north(), answered, null);
    CaseViews.Incident incidentView =
        demo.north()
            .awaitIncident(
                "the agreed facts",
                demoIncident.reference(),
                each -> each.agreed().size() == factIds.size());
    demo.narrate("Two facts are agreed, each signed by both:", Tone.GOOD);
    incidentView.agreed().forEach(each -> demo.addDetail(each.words()));
  }

  private String proposeFact(DemoParty side, String text) {
    FileRequest.Fact request = new FileRequest.Fact(demoIncident.reference(), text, List.of());
    return side.submitAndGetId("propose a fact", request);
  }

  private void signFinding(DemoContext demo) {
    IncidentRequest.Finding request =
        new IncidentRequest.Finding(demoIncident.reference(), FINDING_TEXT, List.of());
    findingId = demo.north().submitAndGetId("propose a finding", request);
    awaitAndSignMotion(demo.south(), findingId, DISSENT_TEXT);
    CaseViews.Incident incidentView =
        demo.north()
            .awaitIncident(
                "South's dissent",
                demoIncident.reference(),
                each -> each.findings().stream().anyMatch(one -> one.signatures().size() == 2));
    CaseViews.Motion found = incidentView.findings().getFirst();
    demo.narrate("North finds: \"" + found.words() + "\"");
    demo.addDetail("South signs with dissent: \"" + found.signatures().getLast().dissent() + "\"");
    // No party can retract another party's item.
    retractionReply = demo.south().client().submit(new FileRequest.Retract(findingId, "Not so."));
  }

  /** Waits for the other side's motion to arrive, and signs it. */
  private void awaitAndSignMotion(DemoParty side, String item, @Nullable String dissent) {
    side.awaitIncident(
        "the motion to be signed",
        demoIncident.reference(),
        each -> allMotions(each).stream().anyMatch(one -> one.by().id().equals(item)));
    side.submitOrFail("sign", new FileRequest.Agree(item, dissent, null));
  }

  private static List<CaseViews.Motion> allMotions(CaseViews.Incident incident) {
    List<CaseViews.Motion> all = new ArrayList<>(incident.agreed());
    all.addAll(incident.differing());
    all.addAll(incident.findings());
    return all;
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    boolean accounts = true;
    boolean views = true;
    boolean agreed = true;
    for (DemoParty side : demo.parties()) {
      CaseViews.Incident incidentView = demoIncident.viewAt(side);
      String north = DemoIncident.accountTextOf(incidentView, DemoNames.NORTH);
      accounts &=
          north.contains(demoIncident.nearPass().describeDistance())
              && DemoIncident.accountTextOf(incidentView, DemoNames.SOUTH).equals(SOUTH_ACCOUNT);
      views &=
          hasAssessment(incidentView, demoIncident.volumeDisclosureId(), "ACCEPTS", "")
              && hasAssessment(
                  incidentView, demoIncident.trackDisclosureId(), "DISPUTES", DISPUTE_REASON)
              && hasAssessment(incidentView, claimId, "NO_FIRM_INFORMATION", "");
      agreed &=
          incidentView.agreed().stream().map(each -> each.by().id()).toList().equals(factIds)
              && incidentView.agreed().stream().allMatch(each -> signers(each).equals(BOTH_PARTIES))
              && incidentView.differing().isEmpty();
    }
    checks.recordCheck(
        accounts, "both nodes show both accounts, each exactly as its party gave it");
    checks.recordCheck(views, "both nodes show what South accepts, disputes and does not know");
    checks.recordCheck(
        agreed, "both nodes show exactly two agreed facts, each signed by both parties");
    checks.recordCheck(
        demo.parties().stream().allMatch(side -> hasDissent(demoIncident.viewAt(side)))
            && retractionReply != null
            && retractionReply.code().equals(RefusalCodes.NOT_YOURS),
        "both nodes show the finding with South's dissent, and South cannot retract it");
  }

  private static final List<String> BOTH_PARTIES = List.of(DemoNames.NORTH, DemoNames.SOUTH);

  static List<String> signers(CaseViews.Motion motion) {
    return motion.signatures().stream().map(each -> each.by().party()).sorted().toList();
  }

  private static boolean hasAssessment(
      CaseViews.Incident incident, String id, String word, String reason) {
    CaseViews.View view = southAssessmentOf(incident, id);
    return view.party().equals(DemoNames.SOUTH)
        && view.word().name().equals(word)
        && view.reason().equals(reason);
  }

  private boolean hasDissent(CaseViews.Incident incident) {
    Optional<CaseViews.Motion> found =
        incident.findings().stream().filter(each -> each.by().id().equals(findingId)).findFirst();
    return found.isPresent()
        && found.get().words().equals(FINDING_TEXT)
        && found.get().signatures().stream()
            .anyMatch(each ->
                each.by().party().equals(DemoNames.SOUTH) && DISSENT_TEXT.equals(each.dissent()));
  }
}
