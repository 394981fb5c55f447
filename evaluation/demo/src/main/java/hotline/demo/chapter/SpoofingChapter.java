package hotline.demo.chapter;

import hotline.api.request.NoticeRequest;
import hotline.api.view.ConformanceState;
import hotline.api.view.NoticeStatus;
import hotline.api.view.traffic.UnreliableTraffic;
import hotline.casebook.guide.Caption;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.DemoSky;
import hotline.demo.stage.FlightTracks;
import hotline.demo.stage.RoomElements;
import hotline.traffic.RecordedTrack;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * The chapter in which the satellite navigation of one of North's aircraft is spoofed, so that it
 * broadcasts a false position for a while.
 */
public final class SpoofingChapter implements Chapter {
  private static final String CALLSIGN = "NOR7";
  private static final double TRUE_LAT = 46.7;
  private static final int DISPLACEMENT_NM = 15;

  /** A node can recognise a jump only after it has followed the aircraft for some reports. */
  private static final Duration TRACKING_TIME = Duration.ofSeconds(4);

  private final DemoSky sky;
  private List<String> namedAircraft = List.of();
  private boolean isTrustedAgain;

  public SpoofingChapter(DemoSky sky) {
    this.sky = sky;
  }

  @Override
  public String title() {
    return "Spoofing: an aircraft reports a false position";
  }

  @Override
  public void perform(DemoContext demo) {
    DemoParty north = demo.north();
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    RecordedTrack truth = trackAlong(TRUE_LAT, now);
    int aircraft = sky.add(truth);
    String flight = NoticesChapter.declareOne(demo, north, truth);
    try {
      north.submitOrFail(
          "activate a flight", new NoticeRequest.ChangeState(flight, NoticeStatus.ACTIVATED));
      demo.showWhile(
          Caption.of(
                  "North's %s flies along its declared route.".formatted(CALLSIGN),
                  "It broadcasts the position that it computes from satellite signals, and those can be forged.")
              .selecting(DemoNames.NORTH, "flight:" + flight)
              .showing(DemoNames.SOUTH, "/")
              .pointingAt(DemoNames.NORTH, RoomElements.MAP, ""),
          () -> {
            awaitState(north, flight, ConformanceState.INSIDE);
            Instant tracked = Instant.now().plus(TRACKING_TIME);
            north.await("the aircraft has been tracked", () -> Instant.now().isAfter(tracked));
          });
      sky.changeTrack(aircraft, _ -> trackAlong(TRUE_LAT + DISPLACEMENT_NM / 60.0, now));
      demo.showWhile(
          Caption.of(
                  "A spoofer makes %s report a position %d NM north of its true one."
                      .formatted(CALLSIGN, DISPLACEMENT_NM),
                  "Watch its symbol leave the route.")
              .pointingAt(DemoNames.NORTH, RoomElements.MAP, ""),
          () -> {
            awaitState(north, flight, ConformanceState.DOUBTFUL);
            north.await("the aircraft is named", () -> !unreliableAircraft(north).isEmpty());
            namedAircraft = unreliableAircraft(north);
          });
      demo.showPassing(
          Caption.of(
                  "No aircraft can jump, so North reads: %s is not reliably checked."
                      .formatted(CALLSIGN),
                  "The false position is marked as doubtful. It can still raise an alert, but it gets no advice, and does not count as a deviation.")
              .pointingAt(DemoNames.NORTH, RoomElements.CARD, "not reliably checked"),
          () -> unreliableAircraft(north).contains(CALLSIGN));
      sky.changeTrack(aircraft, _ -> truth);
      demo.showWhile(
          Caption.of(
                  "The spoofing ends. Once %s is back on its path, it is trusted again."
                      .formatted(CALLSIGN),
                  "A position that drifts slowly can be exposed only by a second sensor, such as a radar.")
              .pointingAt(DemoNames.NORTH, RoomElements.MAP, ""),
          () -> awaitState(north, flight, ConformanceState.INSIDE));
      isTrustedAgain =
          north.client().traffic().tracks(1_000).stream()
              .filter(track -> CALLSIGN.equals(track.callsign()))
              .anyMatch(track -> track.doubt() == null);
    } finally {
      Housekeeping.endFlight(north, flight);
    }
  }

  /** Returns an eastbound track along a parallel, below the routine traffic. */
  private static RecordedTrack trackAlong(double lat, Instant start) {
    return FlightTracks.straight(
        CALLSIGN,
        FlightTracks.point(start, lat, 9.1, 15_000),
        90,
        Duration.ofSeconds(10),
        Duration.ofMinutes(10));
  }

  private static void awaitState(DemoParty side, String flight, ConformanceState state) {
    side.await(
        "%s's flight is %s".formatted(side.displayName(), state),
        () ->
            side.client().ownAircraft().conformance().stream()
                .anyMatch(each -> each.entity().equals(flight) && each.state() == state));
  }

  private static List<String> unreliableAircraft(DemoParty side) {
    return side.client().traffic().unreliableTraffic().affected().stream()
        .map(UnreliableTraffic.AffectedAircraft::name)
        .toList();
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    checks.recordCheck(
        namedAircraft.equals(List.of(CALLSIGN)) && isTrustedAgain,
        "only the spoofed aircraft was named as not reliably checked, and it is trusted again");
  }
}
