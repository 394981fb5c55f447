package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.PrivateStateApi.PrivateState;
import hotline.api.request.NoticeRequest;
import hotline.api.request.StatusRequest;
import hotline.api.request.TakeOffWords;
import hotline.api.view.FlightStage;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.node.succession.CarryOver.OpenFlight;
import hotline.testkit.GateTest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Replaces HAWK1 by a copy while it is flying, with the requests that carry it to another line. */
@GateTest
class CopiedFlightScenesTest extends FollowedFlightScenes {
  private record Saved(FlightViews.Notice notice, PrivateState state) {}

  @Test
  void flightThatWasActivatedBeforeItsStartKeepsItsTimes() {
    String flight = declare(600, 200, false);
    scene.playUntil(0);
    reportFlying(flight, null);
    scene.playUntil(5);

    String copy = replace(save(flight));
    scene.playUntil(20);

    assertThat(declaredSeconds(copy)).containsExactly(570L, 3_030L);
    assertThat(stateAtSouth(copy)).isEqualTo(NoticeStatus.ACTIVATED);
  }

  @Test
  void flightThatHasLostTimeSinceItsTakeOffIsNotShiftedBack() {
    leavingAt("HAWK1", 0, 10).at(60).speedTo(90).at(300).speedTo(180);
    String flight = declareSortie(LONG_LEG, 20, false);
    scene.playUntil(20);
    reportFlying(flight, TakeOffWords.NOW);
    scene.playUntil(330);
    List<Long> delayed = declaredSeconds(flight);
    assertThat(own(flight).version()).isGreaterThan(1);

    String copy = replace(save(flight));

    assertThat(declaredSeconds(copy)).isEqualTo(delayed);
  }

  @Test
  void unknownTimeOfTakeOffStaysUnknown() {
    String flight = declare(-600, 200, false);
    scene.playUntil(0);
    reportFlying(flight, TakeOffWords.UNKNOWN);
    scene.playUntil(15);
    List<Long> widened = declaredSeconds(flight);
    Saved saved = save(flight);

    String copy = replace(saved);
    scene.playUntil(30);

    assertThat(declaredSeconds(copy)).isEqualTo(widened);
    assertThat(own(copy).phase()).isEqualTo(FlightStage.AIRBORNE);
    assertThat(save(copy).state().items()).isSubsetOf(saved.state().items());
  }

  @Test
  void amendmentThatWasStillDueIsMadeAndItsCopyIsRecognised() {
    String flight = declare(-600, 200, false);
    scene.playUntil(0);
    southDeclares(PartyState.SUSPENDED);
    reportFlying(flight, at(-200).toString());
    scene.playUntil(5);
    assertThat(declaredSeconds(flight)).containsExactly(-630L, 1_830L);
    Saved saved = save(flight);
    scene.north.submits(new NoticeRequest.ChangeState(flight, NoticeStatus.ENDED));
    southDeclares(PartyState.IN_FORCE);

    String copy = load(saved);
    scene.playUntil(20);

    assertThat(declaredSeconds(copy)).containsExactly(-230L, 2_230L);
    var api = scene.north.api();
    assertThat(OpenFlight.findAmendedCopies(api.notices().notices(false), api.privateStates()))
        .containsOnlyKeys(flight);
  }

  private void southDeclares(PartyState state) {
    scene.south.submits(new StatusRequest.State(state, null, null, "Exercise."));
  }

  private Saved save(String flight) {
    return new Saved(
        own(flight), scene.north.api().privateStates().privateState(flight).orElseThrow());
  }

  private String replace(Saved saved) {
    scene.north.submits(new NoticeRequest.ChangeState(saved.notice.entity(), NoticeStatus.ENDED));
    return load(saved);
  }

  private String load(Saved saved) {
    scene.north.submits(
        OpenFlight.requestFor(OpenFlight.declarationOf(saved.notice), saved.state.legs()));
    String copy = scene.north.api().notices().notices(false).getFirst().entity();
    scene.north.submits(
        new NoticeRequest.RestorePrivateState(copy, saved.state.entity(), saved.state.items()));
    reportFlying(copy, TakeOffWords.COPIED);
    return copy;
  }
}
