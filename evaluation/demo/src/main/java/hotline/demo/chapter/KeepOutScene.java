package hotline.demo.chapter;

import hotline.api.request.KeepOutRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightObstacle;
import hotline.api.view.KeepOutViews;
import hotline.api.view.NoticeStatus;
import hotline.casebook.guide.Caption;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoException;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.DemoSky;
import hotline.demo.stage.FlightTracks;
import hotline.demo.stage.RoomElements;
import hotline.demo.stage.SwissHours;
import hotline.traffic.RecordedTrack;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The scene in which South sends a keep-out on a suspended line. It affects two flights of North.
 * One is in the air, and climbs above the area; the other has not taken off.
 */
final class KeepOutScene {
  static final String CEILING = "FL150";

  private static final String AREA = "within 12 NM of Luzern";
  private static final String PERIOD = "40 min";
  private static final double CENTRE_LAT = 47.05;
  private static final double CENTRE_LNG = 8.3;
  private static final String AIRBORNE_CALLSIGN = "NOR3";
  private static final String WAITING_CALLSIGN = "NOR4";
  private static final int LEVEL_FT = 14_000;

  /** The ceiling plus the vertical minimum. */
  private static final int CLEAR_LEVEL_FT = 16_000;

  /** The aircraft is a fast jet, so that the visitor sees it pass the ceiling. */
  private static final int CLIMB_RATE_FPM = 6_000;

  /**
   * The aircraft reaches the edge of the area about three minutes before its centre, and its climb
   * is declared for five minutes.
   */
  private static final Duration TIME_TO_CENTRE = Duration.ofMinutes(11);

  private static final Duration WAITING_TIME = Duration.ofMinutes(20);

  private final DemoSky sky;
  private String airborneFlight = "";
  private String waitingFlight = "";
  private int aircraft;
  private boolean wasAnswered;
  private Set<String> namedAtFirst = Set.of();
  private Set<String> namedAfterClimb = Set.of();
  private long reachedLevelFt;

  KeepOutScene(DemoSky sky) {
    this.sky = sky;
  }

  /** Declares North's two flights, which must happen before the suspension. */
  void launchFlights(DemoContext demo) {
    DemoParty north = demo.north();
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    RecordedTrack airborne = crossing(AIRBORNE_CALLSIGN, now, LEVEL_FT, 75);
    aircraft = sky.add(airborne);
    airborneFlight = NoticesChapter.declareOne(demo, north, airborne);
    north.submitOrFail(
        "activate a flight", new NoticeRequest.ChangeState(airborneFlight, NoticeStatus.ACTIVATED));
    waitingFlight =
        NoticesChapter.declareOne(
            demo, north, crossing(WAITING_CALLSIGN, now.plus(WAITING_TIME), 12_000, 310));
  }

  private static RecordedTrack crossing(String callsign, Instant start, int feet, int course) {
    return FlightTracks.straight(
        callsign,
        FlightTracks.point(start.plus(TIME_TO_CENTRE), CENTRE_LAT, CENTRE_LNG, feet),
        course,
        TIME_TO_CENTRE,
        TIME_TO_CENTRE);
  }

  /** Sends South's keep-out, and waits until it sounds at North. */
  static TimedStop send(DemoContext demo) {
    var volume =
        new KeepOutRequest.KeepOutVolume(List.of(AREA), null, "GND", CEILING, null, PERIOD, null);
    return TimedStop.send(demo, demo.south(), new KeepOutRequest.SendKeepOut(volume, null));
  }

  /** Plays the scene, and returns the keep-out, which is still in effect. */
  TimedStop play(DemoContext demo) {
    demo.show(
        Caption.of(
                "South must warn North to keep out near Luzern.",
                "It types the area, levels and time.")
            .showing(DemoNames.SOUTH, "/keep-out")
            .pointingAt(DemoNames.SOUTH, "#keep-out", "keep")
            .typing(Map.of("where", AREA, "levels", "below " + CEILING, "when", PERIOD)));
    demo.showPress(demo.south(), "#keep-out button", "Send the keep-out");
    TimedStop keepOut = send(demo);
    String page = "/messages/" + keepOut.id();
    namedAtFirst = affectedFlights(demo, keepOut);
    demo.show(
        Caption.of(
                "The keep-out still arrives, and names North's flights %s and %s."
                    .formatted(AIRBORNE_CALLSIGN, WAITING_CALLSIGN),
                "South is not told which flights it affects.")
            .selecting(DemoNames.NORTH, "message:" + keepOut.id())
            .showing(DemoNames.SOUTH, page)
            .pointingAt(DemoNames.NORTH, RoomElements.messageCard(keepOut.id()), WAITING_CALLSIGN));
    keepOut.pressAcknowledge();
    keepOut.pressWilco();
    wasAnswered = keepOut.hasReachedAllStates();
    climb(demo, keepOut);
    namedAfterClimb = affectedFlights(demo, keepOut);
    demo.show(
        Caption.of(
                "%s climbs to FL%d, 1,000 ft above the area."
                    .formatted(AIRBORNE_CALLSIGN, reachedLevelFt / 100),
                "%s waits on the ground.".formatted(WAITING_CALLSIGN))
            .selecting(DemoNames.NORTH, "flight:" + airborneFlight)
            .pointingAt(DemoNames.NORTH, RoomElements.MAP, ""));
    return keepOut;
  }

  /** Takes the level that North's node offers. The pilot is told first, as the manual requires. */
  private void climb(DemoContext demo, TimedStop keepOut) {
    DemoParty north = demo.north();
    long feet =
        north.client().guidance().obstacles(airborneFlight).stream()
            .filter(obstacle -> obstacle.id().equals(keepOut.id()))
            .flatMap(obstacle -> obstacle.choices().stream())
            .mapToLong(FlightObstacle.Choice::verticalFeet)
            .filter(change -> change > 0)
            .findFirst()
            .orElseThrow(() -> new DemoException("No level above the keep-out is offered."));
    reachedLevelFt = LEVEL_FT + feet;
    demo.showPress(north, RoomElements.CARD_BUTTON, "Pilot told");
    Housekeeping.tellPilots(north);
    long nowUs = SwissHours.toEpochMicros(Instant.now());
    sky.changeTrack(
        aircraft, track -> FlightTracks.withLevelChange(track, nowUs, feet, CLIMB_RATE_FPM));
    north.submitUnlessDone(
        "move its flight",
        new NoticeRequest.Shift(airborneFlight, feet, null, null, null),
        () -> !affectedFlights(demo, keepOut).contains(AIRBORNE_CALLSIGN));
    Housekeeping.tellPilots(north);
  }

  private static Set<String> affectedFlights(DemoContext demo, TimedStop keepOut) {
    return demo.north()
        .await(
            "North's flights are checked against the keep-out",
            () ->
                demo.north().client().keepOuts().keepOutsInEffect().stream()
                    .filter(each -> each.id().equals(keepOut.id()))
                    .map(KeepOutViews.KeepOut::flights)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .map(Set::copyOf));
  }

  /** Ends the flights, which would otherwise become overdue during the visitor's turn. */
  void endFlights(DemoContext demo) {
    Housekeeping.endFlight(demo.north(), airborneFlight);
    Housekeeping.endFlight(demo.north(), waitingFlight);
  }

  /** Later in the day, the keep-out can also name sorties of the story. */
  void checkResult(DemoChecks checks) {
    checks.recordCheck(
        wasAnswered && namedAtFirst.containsAll(Set.of(AIRBORNE_CALLSIGN, WAITING_CALLSIGN)),
        "a keep-out was answered during the suspension, and named the two flights that cross it");
    checks.recordCheck(
        reachedLevelFt == CLEAR_LEVEL_FT
            && namedAfterClimb.contains(WAITING_CALLSIGN)
            && !namedAfterClimb.contains(AIRBORNE_CALLSIGN),
        "the airborne flight was moved 1,000 ft above the keep-out, which no longer names it");
  }
}
