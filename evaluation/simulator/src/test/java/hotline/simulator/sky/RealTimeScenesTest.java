package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.TakeOffApi;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.StatusRequest;
import hotline.api.request.TakeOffChoice;
import hotline.api.view.FlightMoves.SuggestedMove;
import hotline.api.view.MessageKind;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.testkit.GateTest;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks flights against aircraft that are early or late, and that no feed shows. */
@GateTest
class RealTimeScenesTest extends CrossingScenes {
  private static final String CLEAR = "No known conflict";

  @Test
  void lateAircraftIsNotMovedIntoAnotherPartyAtItsRealTime() {
    String hawk = declare(longFlight("HAWK1", 10));
    southDeclares(
        SceneArea.circle(1).around(0, 150).from(1_780).until(1_840).between(19_900, 20_100));
    // HAWK1 really passes here after 1,150 s.
    southDeclares(
        SceneArea.circle(1).around(0, 75).from(1_120).until(1_180).between(21_000, 22_100));
    scene.playUntil(250);
    activate(hawk);
    scene.playUntil(260);

    assertThat(scene.north.api().planner().findMoves(hawk).moves())
        .noneMatch(each -> each.feet() > 0);
    assertThat(isAccepted(new NoticeRequest.Shift(hawk, 1_000L, 0L, null, null, true))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void flightThatIsDeclaredAfterItsStartIsLateOnlyIfReadyShowsThatItHadNotLeft(boolean isChecked) {
    scene.playUntil(670);
    String hawk = declare(longFlight("HAWK1", 10));
    if (isChecked) {
      var _ = ready(scene.north, hawk);
    }
    scene.restartNorth();
    activate(hawk);
    scene.restartNorth();
    scene.playUntil(700);

    assertThat(own(hawk).start().isAfter(at(500))).isEqualTo(isChecked);
    assertThat(lateFlights()).isEmpty();
  }

  @Test
  void delayOutlastsAMoveAnAmendmentAndARestart() {
    String hawk = declare(longFlight("HAWK1", 10));
    var planned = own(hawk);
    scene.playUntil(370);
    activate(hawk);
    scene.north.submits(new NoticeRequest.Shift(hawk, 1_000L, 0L, null, null, true));
    scene.north.submits(longFlight("HAWK1", 10).toBuilder().entity(hawk).build());
    scene.restartNorth();
    scene.playUntil(380);

    // Either time may be meant, so the node has declared both.
    assertThat(own(hawk).start()).isBeforeOrEqualTo(planned.start());
    assertThat(own(hawk).end()).isAfterOrEqualTo(planned.end().plusSeconds(360));
    scene.playUntil(970);
    assertThat(ready(scene.north, declare(flight("NEXT1", "FL200", 970, 90))).reasons().toString())
        .contains("HAWK1 is in the way");
  }

  @Test
  void reportsOfAPunctualFlightInventNoDelayAtEitherParty() {
    String hawk = declare(longFlight("HAWK1", 10));
    scene.playUntil(10);
    activate(hawk);
    scene.playUntil(370);
    scene.north.submits(new NoticeRequest.ChangeState(hawk, NoticeStatus.NONCONFORMING));
    activate(hawk);
    scene.playUntil(970);

    assertThat(lateFlights()).isEmpty();
    assertThat(
            ready(scene.south, declare(scene.south, flight("CROW1", "FL200", 970, 90))).headline())
        .hasToString(CLEAR);
  }

  @Test
  void anotherPartysLateFlightIsInTheWayAtItsRealTime() {
    String crow = declare(scene.south, longFlight("CROW1", 10));
    scene.playUntil(1_210);
    scene.south.submits(new NoticeRequest.ChangeState(crow, NoticeStatus.ACTIVATED));
    scene.playUntil(1_810);
    NoticeRequest.Declare crossing = flight("HAWK1", "FL200", 1_810, 90);

    assertThat(scene.north.api().flightChecks().checkFlight(crossing).free()).isFalse();
    TakeOffAnswer answer = ready(scene.north, declare(crossing));
    assertThat(answer.result()).isIn(TakeOffResult.WAIT, TakeOffResult.OTHER_LEVEL);
    assertThat(answer.reasons().toString()).contains("South", "is in the way at");
  }

  @Test
  void earlyReportIsListedOnlyIfTheAircraftMayThenMeetSomething() {
    String early = declare(flight("EARLY", "FL200", 720, 0));
    activate(early);
    scene.playUntil(10);
    assertThat(lateFlights()).isEmpty();

    assertThat(ready(scene.north, declare(flight("HAWK2", "FL200", 10, 90))).reasons().toString())
        .contains("EARLY is in the way");
    scene.playUntil(20);
    assertThat(lateFlights()).hasSize(1);
  }

  @Test
  void onlyAnOfficerCorrectsOrRetractsATakeOff() {
    String hawk = declare(longFlight("HAWK1", 10));
    scene.playUntil(370);
    activate(hawk);

    scene.north.submits(new NoticeRequest.CorrectTakeOff(hawk, at(130).toString()));
    assertThat(scene.north.api().notices().enteredFlight(hawk, 3).orElseThrow().start())
        .isEqualTo(at(130));
    assertThat(isAccepted(new NoticeRequest.CorrectTakeOff(hawk, at(900).toString()))).isFalse();
    assertThat(isAccepted(new NoticeRequest.CorrectTakeOff(hawk, "soon"))).isFalse();
    scene.north.submits(new NoticeRequest.CorrectTakeOff(hawk, null));
    scene.north.submits(new NoticeRequest.ChangeState(hawk, NoticeStatus.NONCONFORMING));
    activate(hawk);
    scene.restartNorth();

    assertThat(scene.north.api().departures().takenOff(hawk)).isEmpty();
    assertThat(lateFlights()).isEmpty();
  }

  @Test
  void broadFlightKeepsItsTakeOffThroughAnAmendmentAndItsActivationIsNone() {
    NoticeRequest.Declare broad = flight("HAWK1", "FL200", 20, 0).toBuilder().broad(true).build();
    String hawk = declare(broad);
    activate(hawk);
    assertThat(scene.north.api().departures().takenOff(hawk)).isEmpty();
    scene.playUntil(200);
    scene.north.submits(
        new NoticeRequest.AcceptTakeOff(hawk, TakeOffChoice.NOW, ready(scene.north, hawk).id()));

    scene.north.submits(broad.toBuilder().entity(hawk).build());

    assertThat(Objects.requireNonNull(own(hawk).broad()).tookOff()).isBetween(at(200), at(203));
    assertThat(ready(scene.north, declare(flight("NEXT1", "FL200", 205, 90))).reasons().toString())
        .contains("HAWK1 is in the way");
  }

  @Test
  void readyNamesAStopUnlessItsPlaceIsFarFromTheRoute() {
    String hawk = declare(flight("HAWK1", "FL200", 10, 90));
    scene.playUntil(10);
    stopAt(0, 100);
    TakeOffAnswer before = ready(scene.north, hawk);
    assertThat(before.headline()).hasToString(CLEAR);

    stopAt(0, 90);

    assertThat(isAccepted(new NoticeRequest.AcceptTakeOff(hawk, TakeOffChoice.NOW, before.id())))
        .as("not yet shown")
        .isFalse();
    assertCautioned(hawk, "STOP from South");
    assertThat(
            scene
                .north
                .api()
                .flightChecks()
                .checkFlight(flight("HAWK2", "FL300", 60, 90))
                .summary()
                .toString())
        .contains("STOP");
    assertThat(
            scene
                .north
                .api()
                .flightChecks()
                .checkFlight(flight("HAWK2", "FL300", 3_600, 90))
                .summary()
                .toString())
        .contains("STOP");
    assertThat(
            scene
                .north
                .api()
                .outlooks()
                .outlook(hawk, new SuggestedMove(0, 0))
                .orElseThrow()
                .cautions())
        .hasSize(1);
  }

  @Test
  void readyNamesAWarningForFifteenMinutes() {
    String hawk = declare(flight("HAWK1", "FL200", 900, 90));
    scene.south.submits(
        new MessageRequest.Send(
            MessageKind.WARNING,
            List.of(),
            "Firing.",
            null,
            SceneArea.place(0, 80).typedPlace(),
            null,
            null,
            List.of(),
            null));
    scene.playUntil(870);
    assertCautioned(hawk, "WARNING from South");

    scene.playUntil(930);
    assertThat(ready(scene.north, hawk).headline()).hasToString(CLEAR);
  }

  @Test
  void readyNamesACrossingFlightThatCannotReturnToItsPlan() {
    String lost = declare(scene.south, flight("LOST", "FL210", 5, 0));
    scene.south.submits(new NoticeRequest.ChangeState(lost, NoticeStatus.ACTIVATED));
    scene.south.submits(new NoticeRequest.ChangeState(lost, NoticeStatus.CONTINGENT));

    assertCautioned(declare(flight("HAWK1", "FL200", 5, 90)), "not flying as declared: South");
  }

  @Test
  void readyNamesASuspensionForABroadFlight() {
    String hawk = declare(flight("HAWK1", "FL200", 5, 90).toBuilder().broad(true).build());
    scene.south.submits(
        new StatusRequest.State(PartyState.SUSPENDED, null, null, "Exercise.", null, null));

    TakeOffAnswer answer = ready(scene.north, hawk);
    assertThat(answer.result()).isEqualTo(TakeOffResult.NOT_KNOWN);
    assertThat(answer.cautions().toString()).contains("South has suspended the line");
  }

  /**
   * The bands are within the minima, but their extents do not overlap, so neither amendment is
   * stale.
   */
  @ParameterizedTest
  @ValueSource(strings = {"FL125", "FL110"})
  void ofTwoTakeOffsAtOnceOnlyOneIsActivatedAndTheOtherSoundsWithItsDanger(String floor) {
    String hawk = declare(inBand(flight("HAWK1", "FL110", -500, 90), "FL100", "FL120"));
    String crow = declare(scene.south, inBand(flight("CROW1", "FL130", -550, 0), floor, "FL140"));
    scene.playUntil(180);
    assertThat(List.of(ready(scene.south, crow), ready(scene.north, hawk)))
        .allMatch(each -> each.result() == TakeOffResult.NO_KNOWN_CONFLICT);

    var _ =
        scene.south.api().submit(new NoticeRequest.AcceptTakeOff(crow, TakeOffChoice.NOW, null));
    var _ =
        scene.north.api().submit(new NoticeRequest.AcceptTakeOff(hawk, TakeOffChoice.NOW, null));
    scene.playUntil(190);

    assertThat(List.of(own(hawk).state(), own(crow).state()))
        .containsExactlyInAnyOrder(NoticeStatus.ACTIVATED, NoticeStatus.ACCEPTED);
    boolean northHolds = own(hawk).state() == NoticeStatus.ACCEPTED;
    var held =
        (northHolds ? scene.north : scene.south)
            .api()
            .departures()
            .takeOff(northHolds ? hawk : crow)
            .orElseThrow();
    assertThat(held.stage()).isEqualTo(TakeOffApi.TakeOffStage.NOT_ACTIVATED);
    assertThat(Objects.requireNonNull(held.answer()).reasons().toString())
        .contains("is in the way");
  }

  private static NoticeRequest.Declare inBand(
      NoticeRequest.Declare flight, String floor, String ceiling) {
    NoticeRequest.Route route = Objects.requireNonNull(flight.route());
    return flight.toBuilder()
        .route(
            new NoticeRequest.Route(
                route.points(), null, floor, ceiling, route.start(), null, route.speed()))
        .build();
  }

  private void assertCautioned(String flight, String caution) {
    TakeOffAnswer answer = ready(scene.north, flight);
    assertThat(answer.result()).isEqualTo(TakeOffResult.NO_KNOWN_CONFLICT);
    assertThat(answer.headline().toString()).contains("read the cautions");
    assertThat(answer.cautions().toString()).contains(caution);
  }

  private void stopAt(int x, int y) {
    scene.south.submits(
        new MessageRequest.Stop(
            null, "Stop.", null, SceneArea.place(x, y).typedPlace(), null, null, null, null));
    scene.sky().pause(Duration.ofSeconds(2));
  }

  /** Returns a flight from the origin to the north, which passes the crossing after 900 s. */
  private NoticeRequest.Declare longFlight(String label, int startS) {
    List<String> points =
        List.of(SceneArea.place(0, 0).typedPlace(), SceneArea.place(0, 200).typedPlace());
    return NoticeRequest.Declare.builder("transit")
        .label(label)
        .route(
            new NoticeRequest.Route(
                points, "FL200", null, null, at(startS).toString(), null, "300 kt"))
        .build();
  }
}
