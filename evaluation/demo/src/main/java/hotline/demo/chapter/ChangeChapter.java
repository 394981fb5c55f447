package hotline.demo.chapter;

import hotline.api.query.GuidanceApi.PilotInstruction;
import hotline.api.query.TakeOffApi.TakeOffOption;
import hotline.api.request.FlightChange;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TakeOffChoice;
import hotline.casebook.guide.Caption;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.DemoSky;
import hotline.demo.stage.FlightTracks;
import hotline.demo.stage.RoomElements;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;

/**
 * The chapter in which a sortie in its orbit asks for a higher level. An aircraft of South circles
 * between the two levels, so North's node advises to climb only after it has left.
 */
public final class ChangeChapter implements Chapter {
  private static final String CALLSIGN = "EAGLE8";
  private static final String LEGS =
      "Vesoul [FL090-100, 250 kt, rate 2000 ft/min, stay 40 min, 8 NM] to LSMP [land 1465 ft]";
  private static final int LEVEL_FT = 9_500;
  private static final String NEW_LEVEL = "FL140-150";
  private static final int NEW_CEILING_FT = 15_000;

  private static final String OBSTACLE_CALLSIGN = "SOU9";
  private static final String OBSTACLE_LEGS = "Vesoul [FL120, 250 kt, stay 6 min, 8 NM] to Belfort";
  private static final int OBSTACLE_LEVEL_FT = 12_000;
  private static final Duration OBSTACLE_STAY = Duration.ofMinutes(6);

  private static final double ORBIT_LAT = 47.62;
  private static final double ORBIT_LNG = 6.1;
  private static final DateTimeFormatter SPOKEN_TIME =
      DateTimeFormatter.ofPattern("HHmm").withZone(ZoneOffset.UTC);

  private final DemoSky sky;
  private String sortie = "";
  private String obstacle = "";
  private boolean waitsForObstacle;
  private boolean isDeclaredWithoutConflict;
  private boolean phraseHasTime;

  public ChangeChapter(DemoSky sky) {
    this.sky = sky;
  }

  @Override
  public String title() {
    return "A change in flight: the climb waits for a flight of South";
  }

  @Override
  public void perform(DemoContext demo) {
    try {
      Instant start = Instant.now();
      addAircraft(OBSTACLE_CALLSIGN, start, OBSTACLE_LEVEL_FT);
      addAircraft(CALLSIGN, start, LEVEL_FT);
      obstacle =
          Sorties.declare(demo, demo.south(), Sorties.of(OBSTACLE_CALLSIGN, 0, OBSTACLE_LEGS));
      sortie = Sorties.declare(demo, demo.north(), Sorties.of(CALLSIGN, 0, LEGS));
      Housekeeping.activateWhenSeen(demo.south(), obstacle);
      Housekeeping.activateWhenSeen(demo.north(), sortie);
      TakeOffOption wait = checkClimb(demo);
      waitsForObstacle = wait.at().isAfter(start.plus(OBSTACLE_STAY).minusSeconds(60));
      acceptWait(demo, wait);
    } finally {
      // The flights would become overdue during the visitor's turn.
      Housekeeping.endFlightAndAircraft(sky, demo.north(), sortie, CALLSIGN);
      Housekeeping.endFlightAndAircraft(sky, demo.south(), obstacle, OBSTACLE_CALLSIGN);
    }
  }

  private void addAircraft(String callsign, Instant start, int feet) {
    sky.add(
        FlightTracks.circling(
            callsign, FlightTracks.point(start, ORBIT_LAT, ORBIT_LNG, feet), OBSTACLE_STAY));
  }

  private TakeOffOption checkClimb(DemoContext demo) {
    DemoParty north = demo.north();
    demo.show(
        Caption.of(
                "%s is in its orbit at FL090–100, and asks for FL140–150.".formatted(CALLSIGN),
                "Its officer checks the climb first.")
            .showing(DemoNames.NORTH, RoomElements.boardSelecting(sortie))
            .pointingAt(DemoNames.NORTH, RoomElements.SELECTED_FLIGHT, CALLSIGN));
    demo.showPressInForm(
        north,
        Map.of("level", NEW_LEVEL),
        RoomElements.CHANGE_LEVEL_BUTTON,
        "Check for all later legs too");
    north.submitOrFail(
        "check the climb",
        new NoticeRequest.ChangeInFlight(sortie, FlightChange.LEVEL, NEW_LEVEL, true, null, null));
    TakeOffOption wait = LateSortieChapter.awaitAdviceToWait(north, sortie);
    demo.show(
        Caption.of(
                "The climb of %s must wait.".formatted(CALLSIGN),
                "The new level is free, but a flight of South is between the two levels.")
            .selecting(DemoNames.NORTH, "flight:" + sortie)
            .pointingAt(DemoNames.NORTH, RoomElements.takeOffCard(sortie), "wait"));
    return wait;
  }

  private void acceptWait(DemoContext demo, TakeOffOption wait) {
    DemoParty north = demo.north();
    demo.showPress(north, RoomElements.takeOffCard(sortie) + " button", "Change at");
    north.submitUnlessDone(
        "accept the wait",
        new NoticeRequest.AcceptTakeOff(sortie, TakeOffChoice.WAIT, null),
        () -> Sorties.find(north, sortie).version() > 1);
    PilotInstruction instruction =
        north.await(
            "North has the words for its pilot",
            () ->
                north.client().guidance().pilotInstructions().stream()
                    .filter(each -> each.entity().equals(sortie))
                    .findFirst());
    phraseHasTime =
        String.valueOf(instruction.phrase()).contains(SPOKEN_TIME.format(wait.at()) + " climb");
    demo.showWhile(
        Caption.of(
                "%s is amended, with its climb.".formatted(CALLSIGN),
                "The card gives the words for the pilot.")
            .showing(DemoNames.NORTH, RoomElements.boardSelecting(sortie))
            .pointingAt(DemoNames.NORTH, RoomElements.CARD + ":has(.phrase)", CALLSIGN),
        () ->
            isDeclaredWithoutConflict =
                Sorties.find(north, sortie).band().ceiling() >= NEW_CEILING_FT
                    && ConflictsChapter.awaitStableConflicts(demo).north().stream()
                        .noneMatch(each -> each.ownEntity().equals(sortie)));
    demo.showPress(north, RoomElements.CARD_BUTTON, "Pilot told");
    Housekeeping.tellPilots(north);
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    checks.recordCheck(
        waitsForObstacle, "a climb through South's level was advised to wait until South has left");
    checks.recordCheck(
        isDeclaredWithoutConflict && phraseHasTime,
        "the later climb is declared without a conflict, and the pilot's phrase gives its time");
  }
}
