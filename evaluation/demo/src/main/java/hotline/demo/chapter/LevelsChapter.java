package hotline.demo.chapter;

import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightMoves.SuggestedMove;
import hotline.api.view.LevelFinding;
import hotline.casebook.guide.Caption;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.RoomElements;
import hotline.line.terms.LevelAllocation;
import hotline.line.terms.LevelBand;
import hotline.line.terms.Terms;
import hotline.line.terms.Zone;
import java.util.List;
import java.util.Optional;

/**
 * The chapter in which the sides divide the levels between them. North declares a flight in South's
 * levels, and moves it to the nearest of its own.
 */
public final class LevelsChapter implements Chapter {
  private static final String CALLSIGN = "NOR14";
  private static final String ZONE = "west";
  private static final int DECLARED_LEVEL = 330;

  /** North's nearest eastbound level. */
  private static final int OWN_LEVEL = 310;

  /** The flight is well after those of the other chapters, so that it meets none of them. */
  private static final int DEPARTURE_MIN = DemoDay.END_MIN + 120;

  private static final List<LevelBand> NORTH_LEVELS =
      List.of(new LevelBand(300, 310), new LevelBand(360, 370));
  private static final List<LevelBand> SOUTH_LEVELS =
      List.of(new LevelBand(330, 340), new LevelBand(390, 400));

  private String flight = "";
  private boolean wasMarked;
  private boolean isUnmarked;
  private long reachedLevel;

  @Override
  public String title() {
    return "Divided levels: each side has its own";
  }

  @Override
  public void perform(DemoContext demo) {
    List<Zone> zones = TermsChapter.termsInForce(demo).zones();
    Zone zone = zones.stream().filter(each -> each.zone().equals(ZONE)).findFirst().orElseThrow();
    agreeOnZones(
        demo,
        allocate(
            allocate(zones, zone, DemoNames.NORTH, NORTH_LEVELS),
            zone,
            DemoNames.SOUTH,
            SOUTH_LEVELS));
    try {
      moveToOwnLevel(demo);
    } finally {
      // The flights of the other chapters keep their recorded levels.
      Housekeeping.endFlight(demo.north(), flight);
      agreeOnZones(demo, zones);
    }
  }

  private static List<Zone> allocate(
      List<Zone> zones, Zone region, String party, List<LevelBand> bands) {
    return LevelAllocation.add(zones, party, bands, region.cells(), region.outline());
  }

  private static void agreeOnZones(DemoContext demo, List<Zone> zones) {
    Terms next = TermsChapter.termsInForce(demo).draftSuccessor().set(Zone.CLAUSE, zones).build();
    TermsChapter.propose(demo, next);
    TermsChapter.sign(demo, next);
  }

  private void moveToOwnLevel(DemoContext demo) {
    DemoParty north = demo.north();
    String legs = "Geneva [FL%d, 400 kt] to Bern".formatted(DECLARED_LEVEL);
    demo.showWhile(
        Caption.of(
                "The sides divide the levels between them.",
                "Level flights that keep to them stay apart, even if nothing is declared.")
            .showing(DemoNames.NORTH, RoomElements.TERMS_PATH)
            .showing(DemoNames.SOUTH, RoomElements.TERMS_PATH)
            .pointingAt(DemoNames.NORTH, RoomElements.LEVELS_PICTURE, ""),
        () -> flight = Sorties.declare(demo, north, Sorties.of(CALLSIGN, DEPARTURE_MIN, legs)));
    wasMarked = isMarked(north);
    String page = "/notices/" + flight;
    demo.show(
        Caption.of(
                "North declares %s at FL%d, in the levels of South."
                    .formatted(CALLSIGN, DECLARED_LEVEL),
                "Its server notices, and offers its own nearest level for that direction.")
            .showing(DemoNames.NORTH, page)
            .pointingAt(DemoNames.NORTH, RoomElements.LEVELS_FINDING, "levels of South"));
    SuggestedMove move =
        north.await(
            "North's node has found a free level",
            () -> Optional.ofNullable(north.client().planner().findMoves(flight).ownLevel()));
    reachedLevel = DECLARED_LEVEL + move.feet() / 100;
    demo.showPressOnPage(north, page, RoomElements.LEVELS_BUTTON, "Move");
    north.submitUnlessDone(
        "move its flight",
        new NoticeRequest.Shift(flight, move.feet(), null, null, 1, true),
        () -> Sorties.find(north, flight).version() > 1);
    isUnmarked = !isMarked(north);
    demo.show(
        Caption.of(
                "%s moves to FL%d, which is North's.".formatted(CALLSIGN, reachedLevel),
                "Afterwards, the sides share all levels again, for the other chapters.")
            .showing(DemoNames.NORTH, RoomElements.boardSelecting(flight))
            .pointingAt(DemoNames.NORTH, RoomElements.SELECTED_FLIGHT, CALLSIGN));
  }

  private boolean isMarked(DemoParty side) {
    return side.client().guidance().levels(flight).stream()
        .anyMatch(each -> each.result() == LevelFinding.Result.INSIDE);
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    checks.recordCheck(
        wasMarked && reachedLevel == OWN_LEVEL && isUnmarked,
        "a flight in South's levels was marked, and moved to North's nearest eastbound level");
  }
}
