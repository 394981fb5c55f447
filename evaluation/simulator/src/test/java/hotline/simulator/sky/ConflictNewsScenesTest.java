package hotline.simulator.sky;

import static java.util.Objects.requireNonNull;

import hotline.api.request.ArrangementRequest;
import hotline.api.request.ArrangementRequest.Step;
import hotline.api.request.FlightChange;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TakeOffChoice;
import hotline.api.view.ArrangementViews.ArrangementForm;
import hotline.api.view.NoticeStatus;
import hotline.testkit.GateTest;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that an acknowledged conflict of an aircraft in the air hides no later news. */
@GateTest
class ConflictNewsScenesTest extends ArrangedScenes {
  private static final String CONFLICT = "^CONFLICT ";
  private static final SceneArea SOUTHS_BLOCK =
      SceneArea.circle(4).around(-15, 0).between(14_000, 16_000).from(600).until(1_200);

  /** HAWK1 flies east for 150 s, and then orbits. */
  @BeforeEach
  void addOurAircraft() {
    var _ = scene.aircraft("HAWK1", 0, 0).flies(90, 300, 17_000).at(150).turns(3);
  }

  private void launchAndAcknowledge(SceneArea souths) {
    // A scene records no sound before second 0.
    scene.playUntil(0);
    declareBoth(BLOCK, souths);
    activate(scene.north, hawk);
    scene.playUntil(20);
    scene.mustHaveSounded(0, 20, CONFLICT);
  }

  /** Asserts that a conflict sounds within five seconds of an action at the given second. */
  private void mustSoundFor(int second, Runnable action) {
    scene.playUntil(second);
    action.run();
    scene.playUntil(second + 5);
    scene.mustHaveSounded(second + 1, second + 5, CONFLICT);
  }

  private void amendSouth(SceneArea area) {
    scene.south.submits(block("ORLAN1", area).toBuilder().entity(orlan).build());
  }

  private String southProposes(String text) {
    String reference = conflict(scene.south).reference();
    var proposal =
        new ArrangementRequest.Propose(
            reference, ArrangementForm.WORDS, null, null, null, null, text);
    return requireNonNull(scene.south.submits(proposal).id());
  }

  @Test
  void southEndsTwoSuccessiveArrangements() {
    launchAndAcknowledge(BLOCK);
    for (int second : List.of(40, 70)) {
      String id = arrangeLevels();
      mustSoundFor(second, () -> scene.south.submits(new ArrangementRequest.Decide(id, Step.END)));
    }
  }

  @Test
  void southProposesAgainAfterOurRefusal() {
    launchAndAcknowledge(BLOCK);
    String first = southProposes("South stays west.");
    play(3);
    scene.north.submits(new ArrangementRequest.Decide(first, Step.DECLINE));
    mustSoundFor(40, () -> southProposes("South stays low."));
  }

  @Test
  void southMovesAnArrangedFlightToAnotherPlace() {
    launchAndAcknowledge(SOUTHS_BLOCK);
    var _ = arrange(words("South stays west."));
    mustSoundFor(40, () -> amendSouth(SOUTHS_BLOCK.around(15, 0)));
  }

  @Test
  void southCancelsItsFlightAndDeclaresItAgain() {
    launchAndAcknowledge(SOUTHS_BLOCK);
    scene.south.submits(new NoticeRequest.ChangeState(orlan, NoticeStatus.ENDED));
    mustSoundFor(25, () -> declare(scene.south, block("ORLAN2", SOUTHS_BLOCK)));
  }

  @Test
  void southMovesItsBlockInSmallSteps() {
    launchAndAcknowledge(SOUTHS_BLOCK);
    for (int x = -13; x <= -5; x += 2) {
      amendSouth(SOUTHS_BLOCK.around(x, 0));
      play(3);
    }
    scene.mustHaveSounded(21, 40, CONFLICT);
  }

  @Test
  void secondWorseConflictOfOnePartySoundsWithinAMinute() {
    launchAndAcknowledge(SOUTHS_BLOCK);
    SceneArea other = SOUTHS_BLOCK.around(15, 0);
    String second = declare(scene.south, block("ORLAN2", other));
    mustSoundFor(30, () -> amendSouth(SOUTHS_BLOCK.between(11_000, 19_000)));
    scene.south.submits(block("ORLAN2", other.from(0)).toBuilder().entity(second).build());
    scene.playUntil(97);
    scene.mustHaveSounded(36, 97, CONFLICT);
  }

  @Test
  void conflictBecomesWorseAfterARestart() {
    launchAndAcknowledge(SOUTHS_BLOCK);
    scene.restartNorth();
    mustSoundFor(60, () -> amendSouth(SOUTHS_BLOCK.between(11_000, 19_000)));
  }

  @Test
  void secondMeetingSoundsAfterAnAmendmentHasRemovedTheFirst() {
    SceneArea later = SOUTHS_BLOCK.from(1_200).until(1_500);
    hawk = declare(scene.north, block("HAWK1", BLOCK));
    var volumes =
        List.of(
            SOUTHS_BLOCK.from(0).until(90).toVolume(scene.zero()), later.toVolume(scene.zero()));
    orlan = declare(scene.south, block("ORLAN1", later).toBuilder().volumes(volumes).build());
    activate(scene.north, hawk);
    scene.playUntil(30);
    amendSouth(later);
    scene.playUntil(305);
    scene.mustHaveSounded(60, 305, CONFLICT);
  }

  @Test
  void intruderPassesAnOrbitThatWasDeclaredAsFlown() {
    var _ = scene.aircraft("OTHER", 15, 28).flies(180, 240, 17_000);
    hawk = declare(scene.north, block("HAWK1", SceneArea.circle(3).between(16_000, 18_000)));
    activate(scene.north, hawk);
    scene.playUntil(190);
    scene.north.submits(new NoticeRequest.ChangeInFlight(hawk, FlightChange.AS_FLOWN));
    scene.north.submits(new NoticeRequest.AcceptTakeOff(hawk, TakeOffChoice.NOW, answer().id()));

    // The two lose separation at about 385 s.
    scene.playUntil(390);
    scene.mustHaveSounded(200, 325, "^(PROXIMITY|PREDICTED_SEPARATION_LOSS) .*OTHER");
  }
}
