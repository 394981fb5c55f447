package hotline.simulator.sky;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.request.FlightChange;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TakeOffChoice;
import hotline.api.view.AnswerWord;
import hotline.testkit.GateTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests that a change in flight sounds in its own room only for what its answer has not shown. */
@GateTest
class AcceptedConflictScenesTest extends ArrangedScenes {
  private static final String CONFLICT = "^CONFLICT ";

  private static final SceneArea NORTHS_BLOCK = SceneArea.circle(3).between(16_000, 18_000);

  /** A block that HAWK1's orbit meets once it has been declared as flown. */
  private static final SceneArea SOUTHS_BLOCK =
      SceneArea.circle(2).around(13, -5).between(16_000, 18_000).from(600).until(1_200);

  /** HAWK1 leaves its block to the east, and orbits there. */
  private void leave(SceneArea norths) {
    var _ = scene.aircraft("HAWK1", 0, 0).flies(90, 300, 17_000).at(150).turns(3);
    hawk = declare(scene.north, block("HAWK1", norths));
    activate(scene.north, hawk);
    scene.playUntil(180);
  }

  private void leaveTowardsSouthsBlock() {
    leave(NORTHS_BLOCK);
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
    leaveTowardsSouthsBlock();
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
    leaveTowardsSouthsBlock();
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

    mustSoundOnlyForSouthsRefusal();
  }

  /** The change lengthens a block that is about to end, so the answer names a new obstacle. */
  @Test
  void acceptedWorseningSoundsWhenNeitherPartyCanMoveAgain() {
    leave(NORTHS_BLOCK.until(240));
    SceneArea wide = SceneArea.circle(14).around(13, 0).between(16_000, 18_000);
    orlan = declare(scene.south, block("ORLAN1", wide.from(200).until(1_200)));
    play(4);
    answerUnable(scene.south, conflict(scene.south).messageId());
    answerUnable(scene.north, conflict(scene.north).counterMessageId());
    scene.playUntil(200);
    accept(checkChange());

    mustSoundOnlyForSouthsRefusal();
  }

  private void mustSoundOnlyForSouthsRefusal() {
    scene.playUntil(210);
    answerUnable(scene.north, conflict(scene.north).messageId());
    scene.playUntil(215);
    answerUnable(scene.south, conflict(scene.south).counterMessageId());
    scene.playUntil(220);

    scene.mustNotHaveSounded(201, 215, CONFLICT);
    scene.mustHaveSounded(216, 220, CONFLICT);
  }

  private void answerUnable(SceneOfficer officer, @Nullable String request) {
    officer.submits(new MessageRequest.Answer(requireNonNull(request), AnswerWord.UNABLE, ""));
    play(3);
  }
}
