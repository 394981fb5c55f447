package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.request.FlightChange;
import hotline.api.request.NoticeRequest;
import hotline.api.request.NoticeRequest.ChangeInFlight;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an amendment which brings two routes much closer is shown as new, or sounds. */
@LongTest
class CloserPassScenesTest extends ChangeScenes {
  private NoticeRequest.Declare route(String label, int knots, String from, String to) {
    return sortie("%s [FL150, %d kt] to %s".formatted(from, knots, to)).toBuilder()
        .label(label)
        .build();
  }

  /** Lets HAWK1 fly north from the origin, and acknowledges its conflict with South's route. */
  private void flyNorthMeeting(NoticeRequest.Declare souths) {
    var _ = scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000);
    declareBoth(route("HAWK1", 300, place(0, 0), place(0, 60)), souths);
    activate(scene.north, hawk);
    activate(scene.south, orlan);
    scene.playUntil(10);
    assertThat(conflict(scene.north).quiet()).isFalse();
  }

  private void diversionMustBeShownAsNewOrSound(String field) {
    TakeOffAnswer answer =
        check(new ChangeInFlight(hawk, FlightChange.DIVERT, null, null, null, field));
    accept(answer);
    scene.playUntil(35);

    scene.assertSounds(11, 35, CONFLICT).hasSize(answer.result() == TakeOffResult.NO_MOVE ? 0 : 1);
  }

  @Test
  void diversionThatTurnsAWidePassIntoACollisionIsShownAsNewOrSounds() {
    flyNorthMeeting(route("ORLAN1", 300, place(4.5, 60), place(4.5, 0)));
    diversionMustBeShownAsNewOrSound(place(9.5, 60));
  }

  @GateTest
  @Test
  void acceptedWorseningSoundsWhenNeitherPartyCanMoveAgain() {
    flyNorthMeeting(route("ORLAN1", 300, place(4.5, 60), place(4.5, 0)));
    answerUnable(scene.south, conflict(scene.south).messageId());
    answerUnable(scene.north, conflict(scene.north).counterMessageId());
    accept(check(new ChangeInFlight(hawk, FlightChange.DIVERT, null, null, null, place(9.5, 60))));

    mustSoundOnlyWhenNeitherCanMove(17);
  }

  @Test
  void diversionTowardsASlowlyOvertakingFlightIsShownAsNewOrSounds() {
    flyNorthMeeting(route("ORLAN1", 325, place(0, -9), place(0, 56)));
    diversionMustBeShownAsNewOrSound(place(0, -60));
  }

  @Test
  void widePassThatSouthTurnsIntoACollisionSounds() {
    flyNorthMeeting(route("ORLAN1", 300, place(4.5, 60), place(4.5, 0)));
    scene.south.submits(
        route("ORLAN1", 300, place(4.5, 60), place(-4.5, 0)).toBuilder().entity(orlan).build());
    mustSound(11, 30, CONFLICT);
  }

  /** ORLAN1 follows 9 NM behind HAWK1 at its level, until HAWK1 is sent back the way it came. */
  @GateTest
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void conflictOfBuffersThatBecomesRealIsShownAsNewOrSounds(boolean isChange) {
    var _ = scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000);
    String route = "%s [FL150, 300 kt] to %s";
    declareBoth(
        sortie(route.formatted(place(0, 0), place(0, 60))),
        sortie(route.formatted(place(0, -9), place(0, 51))).toBuilder().label("ORLAN1").build());
    activate(scene.north, hawk);
    activate(scene.south, orlan);
    scene.playUntil(10);
    assertThat(conflict(scene.north).quiet()).as("only the buffers overlap").isTrue();

    String field = place(0, -60);
    boolean isShownAsNew = false;
    if (isChange) {
      TakeOffAnswer answer =
          check(new ChangeInFlight(hawk, FlightChange.DIVERT, null, null, null, field));
      isShownAsNew = answer.result() == TakeOffResult.NO_MOVE;
      accept(answer);
    } else {
      scene.north.submits(
          sortie(route.formatted(place(0, 0), field)).toBuilder().entity(hawk).build());
    }
    scene.playUntil(35);

    assertThat(conflict(scene.north).quiet()).isFalse();
    scene.assertSounds(10, 35, CONFLICT).hasSize(isShownAsNew ? 0 : 1);
  }
}
