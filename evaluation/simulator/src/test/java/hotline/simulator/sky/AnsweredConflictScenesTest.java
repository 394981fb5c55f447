package hotline.simulator.sky;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.query.TodoApi.ListedItem;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TodoRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.ConflictState;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.MessageKind;
import hotline.testkit.GateTest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Amends flights whose conflict has been answered. North declares first, so South is asked to move.
 * Both officers acknowledge every conflict that sounds.
 */
@GateTest
class AnsweredConflictScenesTest extends ArrangedScenes {
  private static final SceneArea SOUTHS_BLOCK =
      SceneArea.circle(8).between(14_000, 16_000).from(600).until(1_200);

  private int soundsAtSouth;
  private long requestCount;
  private int northsSoundCount;

  /** The answers with which a scene begins. */
  enum Answers {
    WILCO,
    UNABLE,
    BOTH_UNABLE
  }

  @Override
  void play(int seconds) {
    for (int i = 0; i < seconds; i++) {
      scene.playOneSecond();
      var todo = scene.south.api().todo();
      for (ListedItem each : todo.todoItems()) {
        if (each.sounding() && each.kind() == ItemKind.CONFLICT) {
          soundsAtSouth++;
          var _ = todo.acknowledge(new TodoRequest.AcknowledgeItems(List.of(each.key()), "", "Bo"));
        }
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void twelveDelaysOfEitherFlightAskNothingAndSoundNowhere(Answers answers) {
    launchAndAnswer(block("HAWK1", BLOCK), block("ORLAN1", SOUTHS_BLOCK), answers);
    Conflict before = conflict(scene.north);

    for (int i = 0; i < 6; i++) {
      retime(scene.south, orlan, 120);
      retime(scene.north, hawk, 60);
    }

    assertNothingIsNew();
    for (SceneOfficer room : List.of(scene.north, scene.south)) {
      assertThat(conflict(room))
          .returns(before.overlapStart().plusSeconds(720), Conflict::overlapStart)
          .returns("south", Conflict::toMove)
          .returns(true, Conflict::answered)
          .returns(before.messageId(), Conflict::messageId)
          .returns(before.state(), Conflict::state)
          .returns(before.unresolvable(), Conflict::unresolvable);
    }
  }

  @Test
  void longerStayAsksNothingUntilItLastsAQuarterOfAnHourLonger() {
    launchAndAnswer(patrol(-480), block("ORLAN1", SOUTHS_BLOCK.until(7_200)), Answers.BOTH_UNABLE);

    for (int i = 0; i < 2; i++) {
      lengthenStay(300);
    }
    assertNothingIsNew();

    lengthenStay(600);
    assertAskedAgainOf("north");
  }

  @Test
  void delayOfTwoRoutesThatComeMuchCloserIsAskedAgain() {
    launchAndAnswer(crossing("HAWK1", true, 300), crossing("ORLAN1", false, 380), Answers.WILCO);

    retime(scene.south, orlan, -10);
    assertNothingIsNew();

    retime(scene.south, orlan, -70);
    assertAskedAgainOf("south");
  }

  @Test
  void smallStepsThatAddUpToAClearlyEarlierConflictAreAskedAgain() {
    launchAndAnswer(block("HAWK1", BLOCK), block("ORLAN1", SOUTHS_BLOCK), Answers.BOTH_UNABLE);

    retime(scene.south, orlan, -60);
    retime(scene.south, orlan, -60);
    assertNothingIsNew();

    retime(scene.south, orlan, -60);
    assertAskedAgainOf("south");
  }

  @ParameterizedTest
  @CsvSource({"15, 8, 14000", "0, 20, 14000", "0, 8, 13000"})
  void conflictThatMovesOrGrowsAtTheSameTimeIsAskedAgain(int x, int radiusNm, int floorFt) {
    launchAndAnswer(block("HAWK1", BLOCK), block("ORLAN1", SOUTHS_BLOCK), Answers.WILCO);

    amendSouth(
        SceneArea.circle(radiusNm).around(x, 0).between(floorFt, 16_000).from(600).until(1_200));

    assertAskedAgainOf("south");
  }

  @Test
  void conflictThatReturnsIsAskedAgain() {
    launchAndAnswer(block("HAWK1", BLOCK), block("ORLAN1", SOUTHS_BLOCK), Answers.UNABLE);

    amendSouth(SOUTHS_BLOCK.between(22_000, 24_000));
    amendSouth(SOUTHS_BLOCK);

    assertAskedAgainOf("south");
  }

  @Test
  void answerOutlastsARestartAndTheOpenRequestCanStillBeAnswered() {
    launchAndAnswer(block("HAWK1", BLOCK), block("ORLAN1", SOUTHS_BLOCK), Answers.UNABLE);
    retime(scene.north, hawk, 60);

    scene.restartNorth();
    play(10);
    retime(scene.south, orlan, 60);

    assertThat(countRequests()).isEqualTo(requestCount);
    assertThat(conflict(scene.north).asksThisPartyToMove()).isTrue();
    answer(scene.north, AnswerWord.UNABLE);
    assertThat(conflict(scene.south).unresolvable()).isTrue();
  }

  @Test
  void unansweredConflictPassesToTheAmendedFlightAndOffersAMoveOnTheGround() {
    declareBoth(BLOCK, SOUTHS_BLOCK);
    play(25);
    assertThat(conflict(scene.north).offersMoveOnGround()).isFalse();
    activate(scene.north, hawk);
    noteCounts();

    retime(scene.north, hawk, 60);

    assertThat(countRequests()).isEqualTo(requestCount + 1);
    assertThat(conflict(scene.north).toBeAnsweredHere()).isTrue();
    assertThat(countNorthsSounds()).as("North has to move now").isEqualTo(northsSoundCount + 1);
    assertThat(conflict(scene.south).offersMoveOnGround()).isTrue();
    assertThat(conflict(scene.north).offersMoveOnGround()).isFalse();

    retime(scene.north, hawk, 60);
    assertThat(countNorthsSounds()).isEqualTo(northsSoundCount + 1);
    assertThat(soundsAtSouth).isZero();

    activate(scene.south, orlan);
    assertThat(conflict(scene.south).offersMoveOnGround()).isFalse();
  }

  @Test
  void unableSoundsAgainAfterTheConflictHasBecomeWorse() {
    launchAndAnswer(block("HAWK1", BLOCK), block("ORLAN1", SOUTHS_BLOCK), Answers.UNABLE);
    amendSouth(SOUTHS_BLOCK.between(11_000, 19_000));
    assertAskedAgainOf("south");
    noteCounts();

    answer(scene.south, AnswerWord.UNABLE);

    assertThat(countNorthsSounds()).as("North has to decide").isEqualTo(northsSoundCount + 1);
  }

  @Test
  void unableAfterWilcoSounds() {
    launchAndAnswer(block("HAWK1", BLOCK), block("ORLAN1", SOUTHS_BLOCK), Answers.WILCO);
    amendSouth(SOUTHS_BLOCK.between(11_000, 19_000));
    noteCounts();

    answer(scene.south, AnswerWord.UNABLE);

    assertThat(countNorthsSounds()).isEqualTo(northsSoundCount + 1);
  }

  @Test
  void conflictThatIsPutOffForLongSoundsBeforeItsNewStart() {
    SceneArea souths = SOUTHS_BLOCK.from(0).until(2_600);
    declareBoth(BLOCK, souths);
    activate(scene.north, hawk);
    play(25);
    amendSouth(souths.from(1_150));
    play(20);
    noteCounts();

    assertThat(conflict(scene.north).overlapStart()).isAfter(at(1_000));
    scene.playUntil(270);

    assertThat(countNorthsSounds()).isEqualTo(northsSoundCount + 1);
  }

  @Test
  void ourOwnAmendmentThatWorsensAConflictSounds() {
    SceneArea ours = BLOCK.between(10_000, 14_500);
    launchAndAnswer(block("HAWK1", ours), block("ORLAN1", SOUTHS_BLOCK), Answers.BOTH_UNABLE);

    scene.north.submits(block("HAWK1", BLOCK).toBuilder().entity(hawk).build());
    play(4);

    assertThat(countNorthsSounds()).isEqualTo(northsSoundCount + 1);
  }

  @Test
  void amendmentThatSouthDoesNotDiscloseSounds() {
    launchAndAnswer(block("HAWK1", BLOCK), block("ORLAN1", SOUTHS_BLOCK), Answers.WILCO);
    scene.south.submits(
        block("ORLAN1", SOUTHS_BLOCK.between(11_000, 19_000)).toBuilder().entity(orlan).build());
    scene.sky().cutLink("south", "north");
    scene.sky().cutLink("north", "south");

    play(18);

    assertThat(countNorthsSounds()).isGreaterThan(northsSoundCount);
  }

  private void launchAndAnswer(
      NoticeRequest.Declare north, NoticeRequest.Declare south, Answers answers) {
    declareBoth(north, south);
    activate(scene.north, hawk);
    activate(scene.south, orlan);
    play(25);
    answer(scene.south, answers == Answers.WILCO ? AnswerWord.WILCO : AnswerWord.UNABLE);
    if (answers == Answers.BOTH_UNABLE) {
      answer(scene.north, AnswerWord.UNABLE);
    }
    assertThat(soundsAtSouth).isPositive();
    noteCounts();
  }

  private void noteCounts() {
    soundsAtSouth = 0;
    requestCount = countRequests();
    northsSoundCount = countNorthsSounds();
  }

  private void answer(SceneOfficer officer, AnswerWord word) {
    String request = requireNonNull(conflict(officer).conflictMessageIdForThisParty());
    officer.submits(new MessageRequest.Answer(request, word, null));
    play(3);
  }

  private void retime(SceneOfficer officer, String flight, int seconds) {
    officer.submits(new NoticeRequest.Retime(flight, seconds, null));
    play(4);
  }

  private void lengthenStay(int seconds) {
    scene.north.submits(new NoticeRequest.Retime(hawk, seconds, null, 1, null));
    play(4);
  }

  private void amendSouth(SceneArea area) {
    scene.south.submits(block("ORLAN1", area).toBuilder().entity(orlan).build());
    play(4);
  }

  private void assertNothingIsNew() {
    assertThat(countRequests()).as("requests").isEqualTo(requestCount);
    assertThat(countNorthsSounds()).as("sounds at North").isEqualTo(northsSoundCount);
    assertThat(soundsAtSouth).as("sounds at South").isZero();
  }

  private void assertAskedAgainOf(String party) {
    assertThat(countRequests()).as("requests").isEqualTo(requestCount + 1);
    assertThat(countNorthsSounds()).as("sounds at North").isEqualTo(northsSoundCount + 1);
    assertThat(soundsAtSouth).as("sounds at South").isOne();
    for (SceneOfficer room : List.of(scene.north, scene.south)) {
      assertThat(conflict(room))
          .returns(party, Conflict::toMove)
          .returns(false, Conflict::answered)
          .returns(ConflictState.OPEN, Conflict::state);
    }
  }

  private long countRequests() {
    return scene.north.api().messages().messages(100).stream()
        .filter(each -> each.kind() == MessageKind.CONFLICT)
        .count();
  }

  private int countNorthsSounds() {
    return scene.sounds("^CONFLICT ").size();
  }
}
