package hotline.demo.chapter;

import hotline.api.view.FlightViews;
import hotline.api.view.PlanViews;
import hotline.casebook.guide.Caption;
import hotline.cli.print.QuantityText;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoContext.NoticePair;
import hotline.demo.stage.DemoException;
import hotline.demo.stage.DemoFlight;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoSky;
import hotline.demo.stage.RoomElements;
import hotline.demo.stage.SwissHours;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * The chapter in which two aircraft enter the area on flights that conflict. North's planner finds
 * another level, and its aircraft moves there.
 */
public final class FirstConflictChapter implements Chapter {
  private static final String NORTH_CALLSIGN = "LDM118";
  private static final String SOUTH_CALLSIGN = "RYR248Z";

  /** This is about as early as both aircraft are in the recording. */
  private static final Duration TIME_TO_LOSS = Duration.ofSeconds(400);

  private final DemoSky sky;
  private NoticePair expectedPair = new NoticePair("", "");
  private Set<NoticePair> conflictingPairs = Set.of();
  private int amendmentCount;
  private int remainingConflictCount = -1;

  public FirstConflictChapter(DemoSky sky) {
    this.sky = sky;
  }

  @Override
  public String title() {
    return "A conflict: two flights would meet, and one moves";
  }

  @Override
  public void perform(DemoContext demo) {
    DemoEncounter flights =
        DemoEncounter.of(SwissHours.read(), NORTH_CALLSIGN, SOUTH_CALLSIGN, TIME_TO_LOSS);
    int northAircraft = sky.add(flights.north());
    sky.add(flights.south());
    // The party that declares later must move.
    String south = NoticesChapter.declareOne(demo, demo.south(), flights.south());
    String north = NoticesChapter.declareOne(demo, demo.north(), flights.north());
    expectedPair = new NoticePair(north, south);
    FlightViews.Conflict conflict = awaitConflict(demo);
    FlightViews.Band declaredBand = northNotice(demo).band();
    showConflict(demo, conflict);

    PlanViews.Plan plan = Planners.computePlan(demo, demo.north(), false);
    // The plan is empty if the visitor has already resolved the conflict.
    if (!plan.moves().isEmpty()) {
      Planners.applyPlan(demo, demo.north(), plan);
    }
    remainingConflictCount = ConflictsChapter.awaitStableConflicts(demo).north().size();
    FlightViews.Notice moved = northNotice(demo);
    amendmentCount = moved.version() - 1;
    long feet = moved.band().floor() - declaredBand.floor();
    sky.changeLevel(northAircraft, feet);
    String title =
        feet == 0
            ? "The conflict of %s is over.".formatted(NORTH_CALLSIGN)
            : "North's officer moves %s %s, and the conflict is gone."
                .formatted(NORTH_CALLSIGN, new DemoFlight.FlightShift(feet, 0));
    demo.show(
        Caption.of(
                title,
                "The planner checked the move against every declared flight. The pilot has been told, so North has nothing to do now.")
            .selecting(DemoNames.NORTH, "flight:" + north)
            .selecting(DemoNames.SOUTH, "flight:" + south)
            .pointingAt(DemoNames.NORTH, RoomElements.EMPTY_LIST, "nothing to do"));
  }

  private FlightViews.Conflict awaitConflict(DemoContext demo) {
    List<FlightViews.Conflict> conflicts = ConflictsChapter.awaitStableConflicts(demo).north();
    conflictingPairs = ConflictsChapter.noticePairs(demo, demo.north(), conflicts);
    return conflicts.stream()
        .filter(each -> demo.noticePairOf(demo.north(), each).equals(expectedPair))
        .findFirst()
        .orElseThrow(() -> new DemoException("The two flights do not conflict."));
  }

  private FlightViews.Notice northNotice(DemoContext demo) {
    return demo.north()
        .client()
        .notices()
        .notice(expectedPair.north())
        .orElseThrow(() -> new DemoException("North's flight has been ended."));
  }

  private static void showConflict(DemoContext demo, FlightViews.Conflict conflict) {
    String title =
        "Two declared flights conflict: %s and %s would pass %s apart at %s."
            .formatted(
                NORTH_CALLSIGN,
                SOUTH_CALLSIGN,
                QuantityText.formatNauticalMiles(conflict.horizontalMm()),
                QuantityText.formatTime(conflict.closestAt()));
    demo.narrate(title);
    Caption caption =
        Caption.of(
            title,
            "The nodes disclose exact routes only where they meet. North declared later, so North must move.");
    demo.show(
        ConflictsChapter.selectingInBothRooms(caption, conflict)
            .pointingAt(
                DemoNames.NORTH,
                RoomElements.cardSelecting(ConflictsChapter.selectionKey(conflict)),
                NORTH_CALLSIGN));
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    checks.recordCheck(
        conflictingPairs.equals(Set.of(expectedPair))
            && amendmentCount == 1
            && remainingConflictCount == 0,
        "of all declared flights, the expected two conflict, and one move separates them");
  }
}
