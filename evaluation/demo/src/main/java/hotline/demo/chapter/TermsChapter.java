package hotline.demo.chapter;

import hotline.api.request.StatusRequest;
import hotline.api.request.TermsRequest;
import hotline.api.request.WatchRequest;
import hotline.api.view.PartyState;
import hotline.api.view.TermsState;
import hotline.api.view.TermsViews;
import hotline.api.view.Views;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.QuantityText;
import hotline.cli.setup.FirstTerms;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoException;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.line.terms.AgreedLine;
import hotline.line.terms.Frequency;
import hotline.line.terms.Limits;
import hotline.line.terms.PositionSharing;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.line.terms.Times;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The chapter in which the parties agree terms, take the watch and declare the line in force. */
public final class TermsChapter implements Chapter {
  private static final List<String> ZONE_DEFINITIONS =
      List.of(
          "east=Eastern sector=47.7 N 9.0 E;47.7 N 10.6 E;46.1 N 10.6 E;46.1 N 9.0 E",
          "west=Western sector=47.7 N 5.8 E;47.7 N 9.0 E;46.1 N 9.0 E;46.1 N 5.8 E");
  private static final List<String> REFERENCE_POINT_DEFINITIONS =
      List.of(
          "zurich=Zurich=47.4581 N 8.5481 E",
          "geneva=Geneva=46.2381 N 6.1089 E",
          "samedan=Samedan=46.5341 N 9.8842 E");

  /** The emergency frequencies, which every aircraft monitors. */
  private static final List<Frequency> GUARD_FREQUENCIES =
      List.of(new Frequency("guard", 121_500), new Frequency("guard-uhf", 243_000));

  /**
   * The default times, with two exceptions. Flights may be declared when they are already in the
   * air, and no line check falls due while a visitor explores the rooms.
   */
  private static final Times TIMES =
      new Times(
          TermsDefaults.TIMES.replyByUs(),
          TermsDefaults.TIMES.acceptByUs(),
          TimeUnit.HOURS.toMicros(12),
          0);

  /** The default limits, with enough enquiries a minute that the planners never have to wait. */
  private static final Limits LIMITS =
      new Limits(
          TermsDefaults.LIMITS.volumesPerNotice(),
          TermsDefaults.LIMITS.noticeDurationUs(),
          TermsDefaults.LIMITS.enquiryCells(),
          TermsDefaults.LIMITS.enquiryDurationUs(),
          6_000);

  private final Setup setup;

  public TermsChapter(Setup setup) {
    this.setup = setup;
  }

  @Override
  public String title() {
    return "Terms: the two parties agree and sign";
  }

  @Override
  public void perform(DemoContext demo) {
    demo.narrate(
        "The parties have met, exchanged party files and compared these fingerprints by voice:");
    setup
        .fingerprintsByParty()
        .forEach((party, fingerprint) ->
            demo.addDetail(DemoNames.capitalise(party) + "  " + fingerprint));
    Terms terms =
        FirstTerms.draftWithRvsm(
                DemoNames.NORTH,
                setup.partyFiles(),
                List.of(
                    DemoNames.PATROL_CATEGORY,
                    DemoNames.TRAINING_CATEGORY,
                    DemoNames.TRANSIT_CATEGORY),
                ZONE_DEFINITIONS,
                REFERENCE_POINT_DEFINITIONS)
            .toDraft()
            .set(Frequency.CLAUSE, GUARD_FREQUENCIES)
            .set(AgreedLine.CLAUSE, List.of(CrossingChapter.LINE))
            .set(Times.CLAUSE, TIMES)
            .set(Limits.CLAUSE, LIMITS)
            .set(
                PositionSharing.CLAUSE,
                List.of(
                    sharingOfPatrols(DemoNames.NORTH, DemoNames.SOUTH),
                    sharingOfPatrols(DemoNames.SOUTH, DemoNames.NORTH)))
            .build();
    // The host records nothing until the other parties have reported their copies of the record.
    demo.north()
        .await(
            "the host begins the record", () -> demo.north().client().line().record().size() > 0);
    TermsViews.Terms seen = propose(demo, terms);
    seen.clauses().stream()
        .map(Object::toString)
        .filter(clause -> !clause.startsWith("6.1 Party "))
        .map(TermsChapter::withoutCorners)
        .forEach(demo::addDetail);
    sign(demo, terms);
    for (DemoParty side : demo.parties()) {
      for (String post : List.of(DemoNames.DUTY_POST, DemoNames.SUPERVISOR_POST)) {
        side.submitOrFail("take the watch", new WatchRequest.Take(post, side.officerName()));
      }
      side.submitOrFail(
          "state its status", new StatusRequest.State(PartyState.IN_FORCE, null, null, "Open."));
      demo.narrate(
          side.displayName()
              + " takes the watch at both its posts, and sets its status to in force.");
    }
    demo.parties().forEach(TermsChapter::awaitStatuses);
  }

  /** Proposes terms as North, and returns them as South sees them. */
  static TermsViews.Terms propose(DemoContext demo, Terms terms) {
    demo.north().submitOrFail("propose terms", new TermsRequest.Propose(terms.encode()));
    String hash = terms.hash().hex();
    demo.narrate("North proposes terms " + QuantityText.shortId(hash) + " (proposing is signing).");
    return awaitTerms(demo.south(), hash, "PROPOSED");
  }

  /** Signs proposed terms as South, and waits until they are in force on both sides. */
  static void sign(DemoContext demo, Terms terms) {
    String hash = terms.hash().hex();
    demo.south()
        .submitOrFail("sign the terms", new TermsRequest.Decide(hash, TermsRequest.Verb.SIGN, ""));
    demo.parties().forEach(side -> awaitTerms(side, hash, "IN_FORCE"));
    demo.narrate("South signs the same bytes, so the terms are in force on both sides.", Tone.GOOD);
  }

  static Terms termsInForce(DemoContext demo) {
    return demo.north().client().terms().currentTerms().stream()
        .filter(each -> each.state() == TermsState.IN_FORCE)
        .findFirst()
        .flatMap(each -> demo.north().client().terms().termsBytes(each.hash()))
        .map(bytes -> Terms.decode(bytes).orElseThrow())
        .orElseThrow(() -> new DemoException("No terms are in force."));
  }

  private static PositionSharing sharingOfPatrols(String from, String to) {
    List<String> categories = List.of(DemoNames.PATROL_CATEGORY);
    return new PositionSharing(
        from, to, categories, TimeUnit.SECONDS.toMicros(1), Optional.empty(), false);
  }

  /** Removes the list of corners from a zone's clause, to keep the commentary short. */
  private static String withoutCorners(String clause) {
    int corners = clause.indexOf(", corners ");
    return corners < 0 ? clause : clause.substring(0, corners);
  }

  private static TermsViews.Terms awaitTerms(DemoParty side, String hash, String state) {
    return side.await(
        side.displayName() + " sees the terms",
        () ->
            side.client().terms().currentTerms().stream()
                .filter(each -> each.hash().equals(hash) && each.state().name().equals(state))
                .findFirst());
  }

  private static void awaitStatuses(DemoParty side) {
    side.await(
        side.displayName() + " sees both statuses confirmed",
        () -> {
          List<Views.PartyStatus> all = side.client().line().parties();
          boolean open =
              all.size() == 2
                  && all.stream()
                      .allMatch(each -> each.state() == PartyState.IN_FORCE && each.confirmed());
          return open ? Optional.of(all) : Optional.empty();
        });
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    TermsViews.Terms north = demo.north().client().terms().currentTerms().getFirst();
    TermsViews.Terms south = demo.south().client().terms().currentTerms().getFirst();
    checks.recordCheck(
        north.hash().equals(south.hash())
            && north.state() == TermsState.IN_FORCE
            && south.state() == TermsState.IN_FORCE
            && List.copyOf(north.signedBy()).containsAll(List.of(DemoNames.NORTH, DemoNames.SOUTH)),
        "the same terms are in force on both sides, signed by both");
    boolean allInForce = true;
    for (DemoParty side : demo.parties()) {
      for (Views.PartyStatus status : side.client().line().parties()) {
        allInForce &= status.state() == PartyState.IN_FORCE && status.condition() == null;
      }
    }
    checks.recordCheck(
        allInForce, "both nodes show each party's status as in force, without a condition");
  }
}
