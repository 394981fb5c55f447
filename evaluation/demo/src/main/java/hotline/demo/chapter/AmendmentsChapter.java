package hotline.demo.chapter;

import hotline.airspace.Minima;
import hotline.api.request.PlanRequest;
import hotline.api.view.FlightViews;
import hotline.api.view.PlanViews;
import hotline.casebook.guide.Caption;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.QuantityText;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoContext.NoticePair;
import hotline.demo.stage.DemoException;
import hotline.demo.stage.DemoFlight;
import hotline.demo.stage.DemoFlight.FlightShift;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.DemoSky;
import hotline.demo.stage.RoomElements;
import hotline.traffic.LossSearch;
import hotline.traffic.RecordedTrack;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The chapter in which the two parties resolve their conflicts with their planners, one after the
 * other. For conflicts that remain, they double the search range. One pair of flights is locked
 * beforehand, to show a conflict that neither side can resolve.
 */
public final class AmendmentsChapter implements Chapter {
  private static final int MOVES_SHOWN_MAX = 3;

  /**
   * The percentage of conflicts that may remain. The result varies with the order of the flights.
   */
  private static final int MAX_REMAINING_PERCENT = 2;

  /** The most plans that the two sides make together. They normally need five or six. */
  private static final int PLANS_MAX = 14;

  private final DemoSky sky;
  private final Set<String> movedNoticeIds = new HashSet<>();
  private Set<NoticePair> initialConflicts = Set.of();
  private Set<NoticePair> remainingConflicts = Set.of();
  private Set<NoticePair> initialLossesWithinParties = Set.of();

  public AmendmentsChapter(DemoSky sky) {
    this.sky = sky;
  }

  @Override
  public String title() {
    return "Amendments: each side plans its own flights";
  }

  @Override
  public void perform(DemoContext demo) {
    // The planners may move flights to the present, where the earlier chapters' aircraft still fly.
    sky.removeAdded();
    initialConflicts =
        ConflictsChapter.noticePairs(
            demo, demo.north(), demo.north().client().conflicts().conflicts(false));
    remainingConflicts = initialConflicts;
    initialLossesWithinParties = lossesWithinParties(demo, ConflictsChapter.currentMinima(demo));
    NoticePair locked = lockOnePair(demo);
    answerUnable(demo, planUntilNothingMoves(demo));
    demo.narrate(
        "%s moved, which took %s down to %s. Both sides answered UNABLE to the remainder."
            .formatted(
                QuantityText.formatCount(movedNoticeIds.size(), "flight"),
                QuantityText.formatCount(initialConflicts.size(), "conflict"),
                QuantityText.formatCount(remainingConflicts.size())));
    String callsign = callsignOf(demo, demo.north(), locked.north());
    demo.show(
        Caption.of(
                "The planners resolve %s of the %s by moving %s."
                    .formatted(
                        initialConflicts.size() - remainingConflicts.size(),
                        QuantityText.formatCount(initialConflicts.size(), "conflict"),
                        QuantityText.formatCount(movedNoticeIds.size(), "flight")),
                "No move has created a new conflict. What remains, such as the locked %s, is left to the officers."
                    .formatted(callsign))
            .selecting(DemoNames.NORTH, "conflict:" + locked.north() + "." + locked.south())
            .showing(DemoNames.SOUTH, "/")
            .pointingAt(DemoNames.NORTH, RoomElements.SIDE_VIEW, callsign));
  }

  /** Locks the pair that loses separation and has the fewest conflicts with other flights. */
  private NoticePair lockOnePair(DemoContext demo) {
    NoticePair pair =
        ConflictsChapter.pairsLosingSeparation(demo).stream()
            .min(
                Comparator.comparingLong(this::countConflictsInvolving)
                    .thenComparing(each -> callsignOf(demo, demo.north(), each.north()))
                    .thenComparing(each -> callsignOf(demo, demo.south(), each.south())))
            .orElseThrow(() -> new DemoException("No two flights come within the minima."));
    demo.north().submitOrFail("lock a flight", new PlanRequest.Lock(pair.north(), true, true));
    demo.south().submitOrFail("lock a flight", new PlanRequest.Lock(pair.south(), true, true));
    String title =
        "Each side runs its planner. North cannot move %s, and South cannot move %s."
            .formatted(
                callsignOf(demo, demo.north(), pair.north()),
                callsignOf(demo, demo.south(), pair.south()));
    demo.narrate(title);
    demo.announce(
        Caption.of(
                title,
                "For all other flights, the planners search for small changes of level and time.")
            .showing(DemoNames.NORTH, "/plan")
            .showing(DemoNames.SOUTH, "/plan")
            .pointingAt(DemoNames.NORTH, "#plan", "plan"));
    return pair;
  }

  private long countConflictsInvolving(NoticePair pair) {
    return initialConflicts.stream()
        .filter(each -> each.north().equals(pair.north()) || each.south().equals(pair.south()))
        .count();
  }

  static String callsignOf(DemoContext demo, DemoParty side, String entity) {
    return Objects.requireNonNull(demo.flightsOf(side).get(entity)).track().callsign();
  }

  /**
   * Lets the sides plan in turn, because the moves of one can make room for the other. Returns the
   * last plan of each side, which is complete and moves nothing.
   */
  private Map<DemoParty, PlanViews.Plan> planUntilNothingMoves(DemoContext demo) {
    Map<DemoParty, PlanViews.Plan> finalPlans = new LinkedHashMap<>();
    int sides = demo.parties().size();
    for (int count = 0; finalPlans.size() < sides; count++) {
      if (count == PLANS_MAX) {
        throw new DemoException("The planners have not finished after " + count + " plans.");
      }
      DemoParty side = demo.parties().get(count % sides);
      PlanViews.Plan plan = planAndApply(demo, side, count >= sides);
      if (!plan.moves().isEmpty()) {
        finalPlans.clear();
      } else if (plan.remaining().stream()
          .noneMatch(each -> each.reason() == PlanViews.RemainingReason.NOT_KNOWN)) {
        finalPlans.put(side, plan);
      }
    }
    return finalPlans;
  }

  /** Computes a plan, applies its moves, and returns it. */
  private PlanViews.Plan planAndApply(DemoContext demo, DemoParty side, boolean doubleSearchRange) {
    PlanViews.Plan plan =
        Planners.computePlan(demo, side, new PlanRequest.Resolve(doubleSearchRange));
    demo.narrate(
        "%s %s: %s for %s; %s would remain."
            .formatted(
                side.displayName(),
                doubleSearchRange ? "plans with twice the search range" : "plans",
                QuantityText.formatCount(plan.moves().size(), "move"),
                QuantityText.formatCount(plan.conflicts(), "conflict"),
                QuantityText.formatCount(plan.remaining().size())));
    if (plan.moves().isEmpty()) {
      return plan;
    }
    plan.moves().stream()
        .limit(MOVES_SHOWN_MAX)
        .forEach(move -> demo.addDetail("%s flies %s.".formatted(move.reference(), shiftOf(move))));
    for (PlanViews.PlannedMove move : Planners.applyPlan(demo, side, plan)) {
      demo.flightsOf(side)
          .computeIfPresent(move.entity(), (_, flight) -> flight.shifted(shiftOf(move)));
      movedNoticeIds.add(move.entity());
    }
    remainingConflicts =
        ConflictsChapter.noticePairs(
            demo, demo.north(), ConflictsChapter.awaitStableConflicts(demo).north());
    return plan;
  }

  /**
   * Answers UNABLE to the remaining conflicts on both sides. This needs repeating, because the
   * second party is offered the move only after the first has answered.
   */
  private static void answerUnable(DemoContext demo, Map<DemoParty, PlanViews.Plan> plans) {
    plans.forEach((side, plan) -> {
      for (PlanViews.RemainingConflict each : plan.remaining()) {
        demo.narrate(
            "%s, %s: %s".formatted(side.displayName(), each.conflict(), each.why()), Tone.CARE);
      }
    });
    demo.north()
        .await(
            "both sides have answered UNABLE",
            () -> {
              plans.forEach((side, plan) ->
                  side.submitOrFail("answer UNABLE", new PlanRequest.Unable(plan.id())));
              return demo.parties().stream()
                  .flatMap(side -> side.client().conflicts().conflicts(false).stream())
                  .allMatch(FlightViews.Conflict::unresolvable);
            });
  }

  static FlightShift shiftOf(PlanViews.PlannedMove move) {
    return new FlightShift(move.verticalFeet(), move.seconds());
  }

  /** Returns the pairs of one party's flights that lose separation, flown as amended so far. */
  private static Set<NoticePair> lossesWithinParties(DemoContext demo, Minima minima) {
    Set<NoticePair> pairs = new HashSet<>();
    for (DemoParty side : demo.parties()) {
      List<DemoFlight> flights = List.copyOf(demo.flightsOf(side).values());
      List<RecordedTrack> tracks = ConflictsChapter.amendedTracks(flights);
      LossSearch.continuous(tracks, tracks, minima)
          .forEach(loss ->
              pairs.add(
                  new NoticePair(
                      flights.get(loss.first()).entity(), flights.get(loss.second()).entity())));
    }
    return pairs;
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    List<FlightViews.Conflict> open = demo.north().client().conflicts().conflicts(false);
    Set<NoticePair> shown = ConflictsChapter.noticePairs(demo, demo.north(), open);
    checks.recordCheck(
        initialConflicts.containsAll(shown)
            && 100 * shown.size() <= MAX_REMAINING_PERCENT * initialConflicts.size()
            && open.stream().allMatch(FlightViews.Conflict::unresolvable),
        "no conflict is new, at most %d %% remain (%d), and both sides answered UNABLE to those"
            .formatted(MAX_REMAINING_PERCENT, shown.size()));
    Set<NoticePair> losses = ConflictsChapter.pairsLosingSeparation(demo);
    checks.recordCheck(
        shown.containsAll(losses)
            && initialLossesWithinParties.containsAll(
                lossesWithinParties(demo, DemoEncounter.MONITORED_MINIMA)),
        "on the amended tracks, %s within the minima, all shown; no new loss within a party"
            .formatted(QuantityText.formatCount(losses.size(), "pair")));
    long amended =
        demo.parties().stream()
            .flatMap(side -> side.client().notices().notices(false).stream())
            .filter(notice -> notice.category().equals(DemoNames.TRANSIT_CATEGORY))
            .filter(notice -> notice.own() && notice.version() > 1)
            .count();
    checks.recordCheck(
        amended == movedNoticeIds.size(),
        amended + " notices of the busy hour were amended, all by a plan");
  }
}
