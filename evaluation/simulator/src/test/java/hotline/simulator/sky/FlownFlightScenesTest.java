package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.FlightAttentionApi.LateFlight;
import hotline.api.query.FlightAttentionApi.OwnMeeting;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TrafficRequest;
import hotline.api.view.FlightMoves;
import hotline.api.view.FlightViews;
import hotline.testkit.GateTest;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests that a late aircraft is checked where it really is, whatever form its flight has. */
@GateTest
class FlownFlightScenesTest extends LateRouteScenes {
  private static String place(double x, double y) {
    return SceneArea.place(x, y).typedPlace();
  }

  private String declare(String label, NoticeRequest.Route route) {
    scene.north.submits(NoticeRequest.Declare.builder("transit").label(label).route(route).build());
    return scene.north.api().notices().notices(false).stream()
        .filter(each -> label.equals(each.label()))
        .findFirst()
        .orElseThrow()
        .entity();
  }

  /** Returns a route at 300 kt. A level with a dash is a band. */
  private NoticeRequest.Route route(@Nullable String level, int startS, String... points) {
    String[] band = level != null && level.contains("-") ? level.split("-", -1) : new String[2];
    return new NoticeRequest.Route(
        List.of(points),
        band[0] == null ? level : null,
        band[0],
        band[1],
        scene.zero().plusSeconds(startS).toString(),
        null,
        "300 kt");
  }

  /** Declares a flight that crosses the track of HAWK1 when that is 75 NM north, at 900 s. */
  private String crossing(String label, String level) {
    return declare(label, route(level, 600, place(-25, 75), place(25, 75)));
  }

  private List<OwnMeeting> meetings() {
    return scene.north.api().flightAttention().ownMeetings();
  }

  private void accept(LateFlight offer) {
    scene.north.submits(
        new NoticeRequest.Retime(
            offer.entity(), offer.seconds(), offer.version(), offer.stay(), null));
  }

  private FlightMoves findMoves(String flight) {
    return scene.north.api().planner().findMoves(flight);
  }

  /** Returns a start that is one minute after a quarter of an hour, and at least 4 minutes ago. */
  private int startWithRoomInItsBlocks() {
    int sinceQuarterS = (int) (scene.zero().getEpochSecond() % 900);
    return 60 - sinceQuarterS - (sinceQuarterS < 420 ? 900 : 0);
  }

  @Test
  void offerNamesTheOwnFlightThatItMeetsAndAMoveThenPartsThem() {
    scene.leaveStepsToOfficer();
    scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000);
    String late = declare(-360, 150, false);
    String met = crossing("MET", "FL150");
    var _ = crossing("APART", "FL190");
    assertThat(meetings()).isEmpty();
    scene.playUntil(15);
    assertThat(lateFlights().getFirst().ownFlights()).containsExactly(own(met).reference());

    accept(lateFlights().getFirst());
    activate(late);
    scene.playUntil(30);
    scene.assertListed("OWN_MEETING").singleElement().matches(it -> it.matches("MET"));
    scene.assertSounds().isEmpty();

    FlightMoves.SuggestedMove move = findMoves(late).moves().getFirst();
    scene.north.submits(
        new NoticeRequest.Shift(late, move.feet(), move.seconds(), null, null, true));
    assertThat(meetings()).isEmpty();
  }

  /** South leaves only FL150 free, where our late aircraft will pass after its declared end. */
  @Test
  void noMoveLeadsOntoAnAircraftWhoseDelayIsMeasured() {
    scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000);
    var _ = declare(-1_200, 102, false);
    SceneArea area = SceneArea.circle(5).around(0, 75).from(0).until(2_700);
    southDeclares(area.between(9_000, 14_000));
    southDeclares(area.between(16_000, 22_000));
    String moved = crossing("MOVED", "FL140");
    scene.playUntil(70);
    assertThat(findMoves(moved).moves())
        .isNotEmpty()
        .allMatch(each -> each.feet() == 1_000 && Math.abs(each.seconds()) >= 90);
    var unchecked = new NoticeRequest.Shift(moved, 1_000L, 0L, null, null, true);
    assertThat(scene.north.api().submit(unchecked).done()).isFalse();
  }

  /** The aircraft passes the crossing at 900 s. Its flight is declared to pass it at 1,500 s. */
  @Test
  void noMoveMakesAnEarlyFlightMeetAnotherAtItsDeclaredTime() {
    scene.leaveStepsToOfficer();
    scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000);
    String early = declare(600, 102, false);
    String other = declare("OTHER", route("FL170", 1_200, place(-25, 75), place(25, 75)));
    scene.playUntil(15);
    assertThat(lateFlights()).extracting(LateFlight::seconds).containsExactly(-600L);
    assertThat(isMoved(other, -2_000)).isFalse();
    assertThat(isMoved(early, 2_000)).isFalse();

    accept(lateFlights().getFirst());
    assertThat(isMoved(other, -2_000)).isTrue();
  }

  private boolean isMoved(String flight, long feet) {
    return scene
        .north
        .api()
        .submit(new NoticeRequest.Shift(flight, feet, 0L, null, null, true))
        .done();
  }

  @Test
  void flightReturnsToItsDeclaredTimeOnceAnEarlyAircraftHasFlownItsRoute() {
    scene.leaveStepsToOfficer();
    scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000).at(30).vanishes();
    var _ = declare(900, 5, false);
    var _ = declare("OTHER", route("FL150", 630, place(-25, 2), place(25, 2)));
    scene.playUntil(25);
    assertThat(meetings()).as("the declared time stays protected").hasSize(1);
    assertThat(lateFlights()).hasSize(1);
    scene.playUntil(240);
    assertThat(meetings()).hasSize(1);
    assertThat(lateFlights()).isEmpty();
  }

  @Test
  void formationAndIntendedMeetingAreExemptAlsoAfterARestartAndARetiming() {
    String tanker = crossing("TANKER", "FL150");
    String receiver = crossing("VIPER1", "FL150");
    var _ = crossing("VIPER2", "FL150");
    assertThat(meetings()).hasSize(3);
    scene.north.submits(
        new TrafficRequest.FlownBy(receiver, "VIPER1", null, null, null, List.of("VIPER2")));
    scene.north.submits(new NoticeRequest.MarkMeeting(receiver, tanker, true));
    scene.north.submits(new NoticeRequest.Retime(tanker, 60, null));
    scene.restartNorth();
    assertThat(meetings())
        .hasSize(2)
        .allMatch(each ->
            each.intended() == List.of(each.firstEntity(), each.secondEntity()).contains(receiver));
  }

  @Test
  void unseenFlightWithABandOfLevelsIsShiftedToItsTakeOff() {
    String flight = declare("CLIMB", route("FL050-FL200", 0, place(0, 0), place(0, 100)));
    scene.playUntil(70);
    activate(flight);
    assertThat(scene.north.api().notices().enteredFlight(flight, 2).orElseThrow().start())
        .isBetween(scene.zero().plusSeconds(70), scene.zero().plusSeconds(71));
  }

  @Test
  void trackShowsTheDelayOnARouteWithABandOfLevels() {
    scene.leaveStepsToOfficer();
    cruising("HAWK1", 0);
    var _ = declare("HAWK1", route("FL050-FL200", -120, place(0, 0), place(0, 100)));
    scene.playUntil(15);
    assertThat(lateFlights()).extracting(LateFlight::seconds).containsExactly(120L);
  }

  /** The stay ends at 0 s, and a punctual aircraft has left its circle a minute later. */
  @Test
  void aircraftThatStaysTooLongIsOfferedALongerStay() {
    scene.aircraft("HAWK1", -1, 0).flies(0, 300, 15_000).at(1).turns(3);
    String text =
        "%s to %2$s [FL150] to %2$s [stay 10 min, 5 NM] to %3$s"
            .formatted(place(0, -25), place(0, 0), place(50, 0));
    String flight = declare("HAWK1", route(null, -900, text));
    scene.playUntil(90);
    assertThat(lateFlights()).isEmpty();
    scene.playUntil(120);
    scene.mustList("LATE_FLIGHT HAWK1 is staying longer");

    FlightViews.Notice before = own(flight);
    accept(lateFlights().getFirst());
    scene.restartNorth();
    scene.playUntil(140);
    assertThat(lateFlights()).isEmpty();
    assertThat(own(flight).volumes().getFirst()).isEqualTo(before.volumes().getFirst());
    assertThat(own(flight).volumes().getLast().end())
        .isEqualTo(before.volumes().getLast().end().plusSeconds(300));
    assertThat(scene.north.api().notices().enteredFlight(flight, 2).orElseThrow().where())
        .contains("stay 15 min");
  }

  @Test
  void broadFlightThatIsLateWithinItsBlocksMeetsAKeepOutAndSendsNothing() {
    int startS = startWithRoomInItsBlocks();
    double northNm = (-startS - 360) / 12.0;
    scene.aircraft("HAWK1", 0, northNm).flies(0, 300, 15_000);
    String flight = declare(startS, 160, true);
    activate(flight);
    SceneArea area = AHEAD.around(0, northNm + 35);
    scene.south.submits(new KeepOutRequest.SendKeepOut(area.toKeepOut(scene.zero()), null));
    assertThat(affectedByKeepOuts()).isEmpty();
    FlightViews.Notice before = own(flight);
    scene.playUntil(20);
    assertThat(affectedByKeepOuts()).containsExactly("HAWK1");
    scene.mustList("PILOT_INSTRUCTION");

    scene.restartNorth();
    Instant plannedStart = before.flownVolumes().getFirst().start();
    assertThat(own(flight).flownVolumes().getFirst().start())
        .isEqualTo(plannedStart.plusSeconds(360));
    assertThat(own(flight).version()).isOne();
    assertThat(own(flight).volumes()).isEqualTo(before.volumes());
  }

  private List<String> affectedByKeepOuts() {
    return scene.north.api().keepOuts().keepOutsInEffect().stream()
        .flatMap(each -> each.flights().stream())
        .toList();
  }

  @Test
  void broadFlightThatIsLateWithinItsBlocksGetsNoOfferAndSoundsAtMostOnce() {
    int startS = startWithRoomInItsBlocks();
    scene.aircraft("HAWK1", 0, (-startS - 170) / 12.0).flies(0, 300, 15_000);
    activate(declare(startS, 160, true));
    scene.playUntil(260);
    assertThat(lateFlights()).isEmpty();
    scene.assertSounds().hasSizeLessThanOrEqualTo(1);
    scene.assertListed("OFF_PLAN").isEmpty();
  }

  /** The aircraft is inside each volume for a moment before that volume ends. */
  @Test
  void exactFlightThatIsNotShiftedSoundsOnce() {
    scene.leaveStepsToOfficer();
    cruising("HAWK1", 0);
    activate(declare(-150, 100, false));
    scene.playUntil(300);
    scene.mustHaveSoundedOnly("OWN_AIRCRAFT_OFF_PLAN.*HAWK1");
  }
}
