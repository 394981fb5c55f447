package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.FlightChange;
import hotline.api.request.NoticeRequest;
import hotline.api.request.NoticeRequest.ChangeInFlight;
import hotline.api.request.TakeOffChoice;
import hotline.testkit.GateTest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes the sortie HAWK1 while its track shows it somewhere other than its plan does. */
@GateTest
class TrackedChangeScenesTest extends CrossingScenes {
  private static final String BASE = SceneArea.place(0, 0).typedPlace();
  private static final String NORTHBOUND =
      SceneArea.place(0, 200).typedPlace() + " [FL150, land 500 ft]";

  /** Holds 40 NM north from 480 s to 1,680 s after its take-off. */
  private static final String PATROL =
      SceneArea.place(0, 40).typedPlace()
          + " [FL150, stay 20 min, 8 NM] to "
          + BASE
          + " [land 500 ft]";

  private String hawk = "";

  @Test
  void climbOfALateAircraftIsDeclaredAtItsTrackAndRaisesNoItem() {
    scene.aircraft("HAWK1", 0, 50).flies(0, 300, 15_000).at(70).heightTo(19_000);
    launch(NORTHBOUND, -900, 30);
    make(level());
    scene.playUntil(200);

    assertThat(scene.north.api().flightAttention().lateFlights()).isEmpty();
    scene.assertSounds(40, 200, "^(?!TELL_PILOT|PILOT)").isEmpty();
    assertConflict(SceneArea.circle(2).around(0, 100).between(18_500, 19_500).from(580).until(620));
  }

  @Test
  void diversionOfAnEarlyAircraftBeginsAtItsTrack() {
    var _ = scene.aircraft("HAWK1", 0, 75).flies(0, 300, 15_000);
    launch(NORTHBOUND, -600, 30);
    make(divert());

    assertConflict(SceneArea.circle(2).around(25, 78).between(14_500, 15_500).from(330).until(390));
  }

  @Test
  void diversionOfAnAircraftBesideItsRouteBeginsAtItsTrack() {
    var _ = scene.aircraft("HAWK1", 0, 50).flies(0, 300, 15_000).at(20).turnsTo(270, 3);
    launch(NORTHBOUND, -600, 300);
    make(divert());

    assertConflict(
        SceneArea.circle(2).around(-20, 54).between(14_500, 15_500).from(330).until(400));
  }

  @Test
  void aircraftThatHasStayedTooLongLeavesFromItsStay() {
    var _ = scene.aircraft("HAWK1", 0, 40).flies(0, 300, 15_000).turns(3);
    launch(PATROL, -1_620, 360);
    make(new ChangeInFlight(hawk, FlightChange.LEAVE));

    assertConflict(SceneArea.circle(2).around(0, 22).between(14_500, 15_500).from(580).until(620));
  }

  @Test
  void stayIsNotLengthenedOnceTheTrackHasLeftIt() {
    var _ = scene.aircraft("HAWK1", 0, 28).flies(180, 300, 15_000);
    launch(PATROL, -1_824, 30);

    assertThat(isAccepted(new ChangeInFlight(hawk, FlightChange.STAY, null, null, 10L, null)))
        .isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aircraftThatWasTrackedButNeverActivatedIsDivertedInTheAir(boolean isChecked) {
    var _ = scene.aircraft("HAWK1", 0, 50).flies(0, 300, 15_000).at(60).vanishes();
    declareSortie(NORTHBOUND, -600);
    if (isChecked) {
      var _ = ready(scene.north, hawk);
    }
    scene.playUntil(90);
    make(divert());

    assertConflict(SceneArea.circle(2).around(25, 62).between(14_500, 15_500).from(370).until(430));
  }

  private void launch(String legs, int takeOffS, int untilS) {
    declareSortie(legs, takeOffS);
    activate(hawk);
    scene.playUntil(untilS);
  }

  private void declareSortie(String legs, int takeOffS) {
    String text = BASE + " [take off 500 ft, 300 kt, rate 3000 ft/min] to " + legs;
    hawk =
        declare(
            NoticeRequest.Declare.builder("transit")
                .label("HAWK1")
                .route(
                    new NoticeRequest.Route(
                        List.of(text), null, null, null, at(takeOffS).toString(), null, null))
                .build());
  }

  private ChangeInFlight level() {
    return new ChangeInFlight(hawk, FlightChange.LEVEL, "FL190", true, null, null);
  }

  private ChangeInFlight divert() {
    return new ChangeInFlight(
        hawk, FlightChange.DIVERT, null, null, null, SceneArea.place(120, 78).typedPlace());
  }

  private void make(ChangeInFlight change) {
    scene.north.submits(change);
    scene.north.submits(new NoticeRequest.AcceptTakeOff(hawk, TakeOffChoice.NOW, null));
  }

  private void assertConflict(SceneArea block) {
    var probe =
        NoticeRequest.Declare.builder("transit").volumes(List.of(block.toVolume(scene.zero())));
    assertThat(scene.south.api().flightChecks().checkFlight(probe.build()).free()).isFalse();
  }
}
