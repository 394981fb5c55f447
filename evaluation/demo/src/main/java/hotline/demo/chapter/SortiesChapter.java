package hotline.demo.chapter;

import hotline.api.request.PlanRequest;
import hotline.api.view.FlightViews;
import hotline.api.view.PlanViews;
import hotline.casebook.guide.Caption;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoContext.NoticePair;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.RoomElements;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The chapter in which both sides declare the sorties of {@link DemoDay}. Their planners resolve
 * most of the conflicts, and the officers arrange the rest. The sorties remain on the board for the
 * visitor.
 */
public final class SortiesChapter implements Chapter {
  /** A sortie that is among the first rows of the board, and conflicts with South. */
  private static final String EXAMPLE_CALLSIGN = "HAWK11";

  private static final PlanRequest.Resolve FIRST_SEARCH = new PlanRequest.Resolve(false);
  private static final PlanRequest.Resolve SECOND_SEARCH = new PlanRequest.Resolve(true, true);

  private final ArrangementScene arrangement = new ArrangementScene();
  private NoticePair lockedPair = new NoticePair("", "");
  private Set<NoticePair> declaredConflicts = Set.of();
  private Set<NoticePair> remainingConflicts = Set.of();
  private PlanViews.@Nullable Plan firstPlan;
  private boolean hasMovedStay;
  private boolean didSecondSearchResolveMore;

  @Override
  public String title() {
    return "The day's sorties: the planners resolve most conflicts, and the officers the rest";
  }

  @Override
  public void perform(DemoContext demo) {
    showDay(demo);
    PlanViews.Plan plan = showSearches(demo);
    demo.showPress(demo.north(), RoomElements.PLAN_BUTTON, "Apply the selected moves");
    hasMovedStay =
        Planners.applyPlan(demo, demo.north(), plan).stream().anyMatch(move -> move.stay() != null);
    int leftByNorth = awaitConflicts(demo).size();
    demo.showWhile(
        Caption.of(
                "South plans in the same way, for the other %d.".formatted(leftByNorth),
                "Each side moves only its own flights.")
            .showing(DemoNames.NORTH, RoomElements.BOARD_PATH)
            .showing(DemoNames.SOUTH, RoomElements.BOARD_PATH)
            .pointingAt(DemoNames.SOUTH, RoomElements.FILLED_BOARD, ""),
        () -> {
          DemoParty south = demo.south();
          PlanViews.Plan second = Planners.computePlan(demo, south, SECOND_SEARCH);
          if (!second.moves().isEmpty()) {
            Planners.applyPlan(demo, south, second);
          }
          remainingConflicts = awaitConflicts(demo);
        });
    demo.show(
        Caption.of(
                "%d of %d conflicts are resolved."
                    .formatted(
                        declaredConflicts.size() - remainingConflicts.size(),
                        declaredConflicts.size()),
                "But a transport of South crosses the orbit of %s, and both flights are locked."
                    .formatted(DemoDay.LOCKED_CALLSIGN))
            .showing(DemoNames.NORTH, RoomElements.boardSelecting(lockedPair.north()))
            .pointingAt(DemoNames.NORTH, RoomElements.SELECTED_FLIGHT, DemoDay.LOCKED_CALLSIGN));
    arrangement.play(demo, lockedPair);
  }

  private void showDay(DemoContext demo) {
    DemoDay day = new DemoDay();
    String orbit = day.declareNorth(demo);
    demo.showWhile(
        Caption.of(
                "Meanwhile, each side declares its day.",
                "“Among ours” counts the conflicts between a side's own flights.")
            .showing(DemoNames.NORTH, RoomElements.BOARD_PATH)
            .showing(DemoNames.SOUTH, RoomElements.BOARD_PATH)
            .pointingAt(DemoNames.NORTH, RoomElements.FILLED_BOARD, ""),
        () -> {
          lockedPair = new NoticePair(orbit, day.declareSouth(demo));
          declaredConflicts = awaitConflicts(demo);
        });
    String example = demo.north().awaitNoticeId(EXAMPLE_CALLSIGN);
    demo.showWhile(
        Caption.of(
                "The two days have %d conflicts.".formatted(declaredConflicts.size()),
                "The profile shows what %s meets, and when.".formatted(EXAMPLE_CALLSIGN))
            .showing(DemoNames.NORTH, RoomElements.boardSelecting(example))
            .pointingAt(DemoNames.NORTH, RoomElements.SELECTED_FLIGHT, EXAMPLE_CALLSIGN),
        () -> firstPlan = Planners.computePlan(demo, demo.north(), FIRST_SEARCH));
  }

  /** Shows North's two searches, and returns the plan of the second. */
  private PlanViews.Plan showSearches(DemoContext demo) {
    PlanViews.Plan first = Objects.requireNonNull(firstPlan);
    demo.show(
        Caption.of(
                "North's planner resolves %s with small changes of level and time."
                    .formatted(describeResult(first)),
                "")
            .showing(DemoNames.NORTH, RoomElements.PLAN_PATH)
            .pointingAt(DemoNames.NORTH, RoomElements.PLAN_SUMMARY, describeResult(first)));
    demo.showPress(demo.north(), RoomElements.PLAN_BUTTON, "Search twice as far, and move stays");
    PlanViews.Plan second = Planners.computePlan(demo, demo.north(), SECOND_SEARCH);
    didSecondSearchResolveMore = second.remaining().size() < first.remaining().size();
    demo.show(
        Caption.of(
                "The second search resolves %s.".formatted(describeResult(second)),
                "It also moves orbits, by up to 20 NM.")
            .showing(DemoNames.NORTH, RoomElements.PLAN_PATH)
            .pointingAt(DemoNames.NORTH, RoomElements.PLAN_SUMMARY, describeResult(second)));
    return second;
  }

  private static String describeResult(PlanViews.Plan plan) {
    return "%d of %d conflicts"
        .formatted(plan.conflicts() - plan.remaining().size(), plan.conflicts());
  }

  private static Set<NoticePair> awaitConflicts(DemoContext demo) {
    List<FlightViews.Conflict> conflicts = ConflictsChapter.awaitStableConflicts(demo).north();
    return ConflictsChapter.noticePairs(demo, demo.north(), conflicts);
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    checks.recordCheck(
        didSecondSearchResolveMore && hasMovedStay,
        "the second search resolved more conflicts than the first, and a stay was moved");
    checks.recordCheck(
        declaredConflicts.containsAll(remainingConflicts)
            && 2 * remainingConflicts.size() < declaredConflicts.size(),
        "the planners left %d of the day's %d conflicts, and created none"
            .formatted(remainingConflicts.size(), declaredConflicts.size()));
    arrangement.checkResult(demo, checks);
  }
}
