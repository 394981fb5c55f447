package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.FlightCheck;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.request.NoticeRequest;
import hotline.api.request.RecordRequest;
import hotline.api.request.StatusRequest;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A scene in which HAWK1 is declared well before its start, and leaves the origin to the north. */
abstract class FollowedFlightScenes extends LateRouteScenes {
  static final String BASE = SceneArea.place(0, 0).typedPlace();

  static final String LONG_LEG = outboundTo(60) + ", land 500 ft]";
  static final String HOP = outboundTo(9) + ", land 500 ft]";
  static final String ROUND_TRIP = outboundTo(30) + "] to " + BASE + " [land 500 ft]";

  /** Returns the text of a sortie at 3,000 ft and 180 kt to a place, without its end. */
  static String outboundTo(double y) {
    return "%s [take off 500 ft, 180 kt, rate 2000 ft/min] to %s [FL030"
        .formatted(BASE, SceneArea.place(0, y).typedPlace());
  }

  String declareSortie(String legs, int startS, boolean isBroad, String... members) {
    List<String> earlier = ownFlights();
    var route =
        new NoticeRequest.Route(List.of(legs), null, null, null, at(startS).toString(), null, null);
    scene.north.submits(
        NoticeRequest.Declare.builder("transit")
            .label("HAWK1")
            .route(route)
            .broad(isBroad)
            .members(List.of(members))
            .build());
    return ownFlights().stream().filter(each -> !earlier.contains(each)).findFirst().orElseThrow();
  }

  private List<String> ownFlights() {
    return scene.north.api().notices().notices(false).stream()
        .filter(each -> each.own())
        .map(each -> each.entity())
        .toList();
  }

  /**
   * Adds an aircraft that stands near the origin, and takes off to the north at the given second.
   */
  SceneAircraft leavingAt(String callsign, double x, int second) {
    var aircraft = scene.aircraft(callsign, x, 0).isParked();
    return aircraft.at(second).onGround(false).speedTo(180, 30).heightTo(3_000, 2_500);
  }

  /** Lands an aircraft of {@link #leavingAt} 9 NM to the north. */
  static void lands(SceneAircraft aircraft, int leftS) {
    aircraft.at(leftS + 115).heightTo(500, 2_500).at(leftS + 178).onGround(true).speedTo(0, 20);
  }

  /** Returns the first and the last second of the volumes that South sees or could be given. */
  List<Long> declaredSeconds(String flight) {
    var volumes = own(flight).volumes();
    return List.of(
        volumes.stream().mapToLong(each -> secondOf(each.start())).min().orElseThrow(),
        volumes.stream().mapToLong(each -> secondOf(each.end())).max().orElseThrow());
  }

  NoticeStatus stateAtSouth(String flight) {
    return scene.south.api().notices().notice(flight).orElseThrow().state();
  }

  /**
   * Returns South's answer to Ready for a flight that crosses HAWK1's route at a place and time.
   */
  TakeOffAnswer southIsReadyToCross(double y, int crossingS, int nowS) {
    double halfNm = (crossingS - nowS) / 12.0;
    var route =
        new NoticeRequest.Route(
            List.of(
                SceneArea.place(-halfNm, y).typedPlace(), SceneArea.place(halfNm, y).typedPlace()),
            "FL150",
            null,
            null,
            at(nowS).toString(),
            at(2 * crossingS - nowS).toString(),
            null);
    scene.south.submits(
        NoticeRequest.Declare.builder("transit").label("CROSS1").route(route).build());
    String flight =
        scene.south.api().notices().notices(false).stream()
            .filter(each -> each.own())
            .findFirst()
            .orElseThrow()
            .entity();
    var _ = scene.sky().submit("south", new NoticeRequest.Ready(flight));
    return Objects.requireNonNull(
        scene.south.api().departures().takeOff(flight).orElseThrow().answer());
  }

  FlightCheck southChecks(SceneArea block) {
    var probe =
        NoticeRequest.Declare.builder("transit").volumes(List.of(block.toVolume(scene.zero())));
    return scene.south.api().flightChecks().checkFlight(probe.build());
  }

  /** Asserts that South's Check finds a conflict where an aircraft will be at the given second. */
  void assertProtected(SceneAircraft aircraft, int second) {
    FlightCheck check = southChecks(aircraft.blockAt(second));
    assertThat(check.preview().conflicts())
        .as(
            "%s at %d s, declared as %s, checked as \"%s\"",
            aircraft.callsign,
            second,
            ownFlights().stream().map(this::declaredSeconds).toList(),
            check.summary())
        .isNotEmpty();
  }

  void setHostPresent(boolean isPresent) {
    scene.north.submits(new RecordRequest.Sequencer(isPresent));
  }

  void reportFlying(String flight, @Nullable String tookOff) {
    scene.north.submits(
        new NoticeRequest.ChangeState(flight, NoticeStatus.ACTIVATED, null, tookOff));
  }

  void suspend() {
    scene.north.submits(
        new StatusRequest.State(PartyState.SUSPENDED, null, null, "Exercise.", null, null));
  }

  Instant at(int second) {
    return scene.zero().plusSeconds(second);
  }

  long secondOf(Instant time) {
    return Duration.between(scene.zero(), time).toSeconds();
  }
}
