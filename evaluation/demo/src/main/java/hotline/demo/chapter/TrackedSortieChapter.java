package hotline.demo.chapter;

import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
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

/**
 * The chapter in which a sortie leaves late, and no officer presses anything. North's node sees the
 * track and declares the delay, so South learns that the sortie now meets one of its flights.
 */
public final class TrackedSortieChapter implements Chapter {
  private static final String CALLSIGN = "RLF22";
  private static final int DELAY_MIN = 12;
  private static final String LEGS = "47.3 N 6.2 E [FL090, 250 kt] to 47.3 N 8.2 E";
  private static final double START_LAT = 47.3;
  private static final double START_LNG = 6.2;
  private static final int LEVEL_FT = 9_000;
  private static final int COURSE = 90;
  private static final Duration FLYING_TIME = Duration.ofMinutes(19);

  /**
   * South's flight stays on the route, five minutes from its start, long after the declared time.
   */
  private static final String OBSTACLE_LEGS =
      "47.2 N 6.7 E [FL090, 250 kt] to 47.3 N 6.7 E [stay 6 min, 4 NM]";

  private static final String OBSTACLE_CALLSIGN = "SOU10";

  private final DemoSky sky;
  private String sortie = "";
  private String obstacle = "";
  private boolean wasFreeAsDeclared;
  private boolean isKnownAtSouth;

  public TrackedSortieChapter(DemoSky sky) {
    this.sky = sky;
  }

  @Override
  public String title() {
    return "A sortie leaves late: South learns that without a press";
  }

  @Override
  public void perform(DemoContext demo) {
    try {
      obstacle =
          Sorties.declare(demo, demo.south(), Sorties.of(OBSTACLE_CALLSIGN, 3, OBSTACLE_LEGS));
      sortie = Sorties.declare(demo, demo.north(), Sorties.of(CALLSIGN, -DELAY_MIN, LEGS));
      wasFreeAsDeclared =
          ConflictsChapter.awaitStableConflicts(demo).south().stream().noneMatch(this::isOfSortie);
      fly(demo);
    } finally {
      Housekeeping.endFlightAndAircraft(sky, demo.north(), sortie, CALLSIGN);
      Housekeeping.endFlight(demo.south(), obstacle);
    }
  }

  private void fly(DemoContext demo) {
    DemoParty south = demo.south();
    var start = FlightTracks.point(Instant.now(), START_LAT, START_LNG, LEVEL_FT);
    sky.add(FlightTracks.straight(CALLSIGN, start, COURSE, Duration.ZERO, FLYING_TIME));
    demo.showWhile(
        Caption.of(
                "%s leaves %d minutes late, and nobody presses anything."
                    .formatted(CALLSIGN, DELAY_MIN),
                "North's node sees its track, and declares the delay.")
            .showing(DemoNames.NORTH, "/")
            .showing(DemoNames.SOUTH, RoomElements.BOARD_PATH)
            .selecting(DemoNames.NORTH, "flight:" + sortie)
            .pointingAt(DemoNames.NORTH, RoomElements.STRIP, CALLSIGN),
        () ->
            south.await(
                "South has the amendment", () -> Sorties.find(south, sortie).version() > 1));
    south.await(
        "South sees the conflict",
        () -> south.client().conflicts().conflicts(false).stream().anyMatch(this::isOfSortie));
    isKnownAtSouth = Sorties.find(south, sortie).state() == NoticeStatus.ACTIVATED;
    demo.show(
        Caption.of(
                "South's room learns that the late sortie now meets %s."
                    .formatted(OBSTACLE_CALLSIGN),
                "At the declared time, there was no conflict.")
            .pointingAt(DemoNames.SOUTH, RoomElements.card("conflict"), OBSTACLE_CALLSIGN));
  }

  private boolean isOfSortie(FlightViews.Conflict atSouth) {
    return atSouth.otherEntity().equals(sortie) && atSouth.ownEntity().equals(obstacle);
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    checks.recordCheck(
        wasFreeAsDeclared && isKnownAtSouth,
        "a late sortie was activated and amended from its track alone, and South saw its conflict");
  }
}
