package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.request.FlightChange;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TakeOffChoice;
import hotline.testkit.GateTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a change in flight sounds in its own room only for what its answer has not shown. */
@GateTest
class AcceptedConflictScenesTest extends ArrangedScenes {
  private static final String CONFLICT = "^CONFLICT ";

  /** A block that HAWK1's orbit meets once it has been declared as flown. */
  private static final SceneArea SOUTHS_BLOCK =
      SceneArea.circle(2).around(13, -5).between(16_000, 18_000).from(600).until(1_200);

  /** HAWK1 leaves its block to the east, and orbits there. */
  @BeforeEach
  void leaveTheBlock() {
    var _ = scene.aircraft("HAWK1", 0, 0).flies(90, 300, 17_000).at(150).turns(3);
    hawk = declare(scene.north, block("HAWK1", SceneArea.circle(3).between(16_000, 18_000)));
    activate(scene.north, hawk);
    scene.playUntil(180);
  }

  private void declareSouth() {
    orlan = declare(scene.south, block("ORLAN1", SOUTHS_BLOCK));
  }

  private TakeOffAnswer checkChange() {
    scene.north.submits(new NoticeRequest.ChangeInFlight(hawk, FlightChange.AS_FLOWN));
    return answer();
  }

  private void accept(TakeOffAnswer answer) {
    scene.north.submits(new NoticeRequest.AcceptTakeOff(hawk, TakeOffChoice.NOW, answer.id()));
  }

  private void acceptTheConflict() {
    declareSouth();
    TakeOffAnswer answer = checkChange();
    assertThat(answer.result()).isEqualTo(TakeOffResult.NO_MOVE);
    accept(answer);
    scene.playUntil(195);
  }

  @Test
  void conflictThatTheAnswerNamedIsListedAndSoundsOnlyInTheOtherRoom() {
    acceptTheConflict();
    scene.playUntil(260);

    scene.mustList(CONFLICT);
    scene.mustNotHaveSounded(0, 260, CONFLICT);
    assertThat(soundingAtSouth()).contains(ItemKind.CONFLICT);
  }

  @Test
  void conflictThatTheAnswerDidNotNameSounds() {
    declareSouth();
    TakeOffAnswer answer = checkChange();
    var _ = declare(scene.south, block("ORLAN2", SOUTHS_BLOCK.around(13, 2)));
    accept(answer);
    scene.playUntil(200);

    scene.mustHaveSounded(180, 200, CONFLICT);
  }

  @Test
  void acceptedConflictSoundsWhenSouthMakesItWorse() {
    acceptTheConflict();

    scene.south.submits(block("ORLAN1", SOUTHS_BLOCK.from(0)).toBuilder().entity(orlan).build());
    scene.playUntil(205);

    scene.mustHaveSounded(196, 205, CONFLICT);
  }

  @Test
  void acceptedConflictSoundsWhenNeitherPartyCanMove() {
    acceptTheConflict();

    mustSoundOnlyWhenNeitherCanMove(181);
  }
}
