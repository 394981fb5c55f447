package hotline.simulator.sky;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.request.ArrangementRequest;
import hotline.api.request.FlightChange;
import hotline.api.request.NoticeRequest;
import hotline.api.request.NoticeRequest.ChangeInFlight;
import hotline.api.request.RecordRequest;
import hotline.api.request.TakeOffChoice;
import hotline.api.view.ArrangementViews.ArrangementForm;
import hotline.api.view.NoticeStatus;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that accepting the answer to a change in flight silences no more than it has shown. */
@LongTest
class ChangeAnswerScenesTest extends ChangeScenes {
  /** A block at the level of HAWK1's orbit. */
  private static final SceneArea LEVEL =
      SceneArea.circle(3).between(14_000, 16_000).from(600).until(800);

  /** A block that HAWK1 meets only after {@link #climb}. */
  private static final SceneArea ABOVE = LEVEL.between(19_000, 21_000);

  /** A block far above the orbit, which is known only to a node that asks about it. */
  private static final SceneArea HIGH = LEVEL.between(27_000, 31_000).from(120);

  /** A block that HAWK1 meets only after {@link #stayMuchLonger}. */
  private static final SceneArea MUCH_LATER = LEVEL.from(2_700).until(2_900);

  /** A block between the orbit and the landing. */
  private static final SceneArea ON_THE_WAY =
      SceneArea.circle(4).around(0, -30).between(0, 16_000).until(800);

  private NoticeRequest.Declare orbit(String level) {
    return sortie(
        "%s [%s, 300 kt, rate 3000 ft/min, stay 30 min, 8 NM] to %s [land 500 ft]"
            .formatted(place(0, 0), level, place(0, -60)));
  }

  /** Lets HAWK1 orbit the origin at FL150, and then lets South declare a block. */
  private SceneAircraft orbitBeside(SceneArea souths) {
    SceneAircraft aircraft = scene.aircraft("HAWK1", -1.5, 0).flies(0, 300, 15_000).turns(3);
    hawk = declare(scene.north, orbit("FL150"));
    activate(scene.north, hawk);
    orlan = declare(scene.south, block("ORLAN1", souths));
    scene.playUntil(10);
    return aircraft;
  }

  private ChangeInFlight level(String level) {
    return new ChangeInFlight(hawk, FlightChange.LEVEL, level, true, null, null);
  }

  private ChangeInFlight climb() {
    return level("FL200");
  }

  private ChangeInFlight stayLonger() {
    return new ChangeInFlight(hawk, FlightChange.STAY, null, null, 5L, null);
  }

  /** Accepts a climb into South's block, and plays until 20 s. */
  private void climbInto(SceneArea souths) {
    var _ = orbitBeside(souths).at(30).heightTo(20_000);
    accept(check(climb()));
    scene.playUntil(20);
  }

  private NoticeRequest amendment(SceneArea souths) {
    return block("ORLAN1", souths).toBuilder().entity(orlan).build();
  }

  @ParameterizedTest
  @EnumSource(names = {"LEVEL", "LEAVE", "RETURN", "DIVERT"})
  void namedConflictOfEachChangeSoundsOnlyInTheOtherRoom(FlightChange kind) {
    var _ = orbitBeside(kind == FlightChange.LEVEL ? ABOVE : ON_THE_WAY.from(300));
    String diversion = kind == FlightChange.DIVERT ? place(3, -70) : null;
    accept(
        check(
            kind == FlightChange.LEVEL
                ? climb()
                : new ChangeInFlight(hawk, kind, null, null, null, diversion)));
    scene.playUntil(50);

    scene.mustList(CONFLICT);
    scene.mustNotHaveSounded(0, 50, CONFLICT);
    assertThat(soundingAtSouth()).contains(ItemKind.CONFLICT);
  }

  @Test
  void aircraftThatClimbsIntoAnAcceptedConflictSounds() {
    var _ = scene.aircraft("ORLAN1", 1, 0).flies(180, 120, 20_000).turns(3);
    climbInto(ABOVE.from(0));
    mustSound(10, 35, "^(PROXIMITY|PREDICTED_SEPARATION_LOSS)");
  }

  @Test
  void distantAcceptedConflictSoundsWhenItBecomesUrgent() {
    climbInto(ABOVE.from(1_020).until(1_200));
    mustSound(95, 102, CONFLICT);
  }

  @Test
  void conflictsThatTheAnswerOnlyCountedSound() {
    var _ = orbitBeside(ABOVE);
    for (int i = 2; i <= 7; i++) {
      var _ = declare(scene.south, block("ORLAN" + i, ABOVE.from(600 + i)));
    }
    accept(check(climb()));
    mustSound(10, 40, CONFLICT);
  }

  @Test
  void amendmentAfterAnAnswerThatWasNotAcceptedSounds() {
    var _ = orbitBeside(ABOVE);
    var _ = check(climb());
    scene.north.submits(orbit("FL200").toBuilder().entity(hawk).build());
    mustSound(14, 20, CONFLICT);
  }

  @Test
  void ourAmendmentThatWorsensAnAcceptedConflictSounds() {
    climbInto(ABOVE.between(19_000, 25_000));
    scene.north.submits(orbit("FL240").toBuilder().entity(hawk).build());
    mustSound(21, 26, CONFLICT);
  }

  @Test
  void proposalForAnAcceptedConflictSounds() {
    climbInto(ABOVE);
    String conflict = conflict(scene.south).reference();
    scene.south.submits(
        new ArrangementRequest.Propose(
            conflict, ArrangementForm.WORDS, null, null, null, null, "North stays east."));
    mustSound(21, 25, CONFLICT);
  }

  @Test
  void acceptedConflictThatSouthEndsAndRestoresSounds() {
    climbInto(ABOVE);
    scene.south.submits(amendment(ABOVE.around(60, 60)));
    scene.playUntil(25);
    scene.south.submits(amendment(ABOVE));
    mustSound(26, 32, CONFLICT);
  }

  @Test
  void deviationOfTheFlightInAnAcceptedConflictSounds() {
    climbInto(ABOVE.from(0));
    activate(scene.south, orlan);
    scene.south.submits(new NoticeRequest.ChangeState(orlan, NoticeStatus.NONCONFORMING));
    mustSound(21, 25, "^OFF_PLAN_FLIGHT");
  }

  @Test
  void acceptedConflictThatWaitsForTheHostSoundsWhenItIsFound() {
    var _ = orbitBeside(ABOVE);
    TakeOffAnswer answer = check(climb());
    scene.north.submits(new RecordRequest.Sequencer(false));
    accept(answer);
    scene.playUntil(50);
    scene.north.submits(new RecordRequest.Sequencer(true));
    mustSound(50, 75, CONFLICT);
  }

  @Test
  void blockThatSouthBringsForwardAfterTheAnswerSounds() {
    var _ = orbitBeside(ABOVE);
    TakeOffAnswer answer = check(climb());
    scene.south.submits(amendment(ABOVE.from(0)));
    accept(answer);
    mustSound(14, 22, CONFLICT);
  }

  /** South's second worsening waits for its ration, and the answer is older than it. */
  @GateTest
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void rationedWorseningAfterTheAnswerSounds(boolean isAccepted) {
    var _ = orbitBeside(LEVEL);
    scene.south.submits(amendment(LEVEL.from(420)));
    mustSound(11, 14, CONFLICT);
    TakeOffAnswer answer = check(stayLonger());
    scene.south.submits(amendment(LEVEL.from(150)));
    play(3);
    if (isAccepted) {
      accept(answer);
    }
    mustSound(19, 80, CONFLICT);
  }

  /** The conflict is 25 minutes away when the answer is given, and has never sounded. */
  @GateTest
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void distantConflictThatSouthBringsForwardJustBeforeThePressSounds(boolean isAccepted) {
    var _ = orbitBeside(LEVEL.from(1_500).until(1_700));
    TakeOffAnswer answer = check(stayLonger());
    scene.mustNotHaveSounded(0, 14, CONFLICT);
    var _ = scene.sky().submit("south", amendment(LEVEL.from(180)));
    scene.sky().pause(Duration.ofMillis(900));
    if (isAccepted) {
      accept(answer);
    }
    mustSound(14, 35, CONFLICT);
  }

  /** The start of the conflict moves by a few seconds between the answer and the press. */
  @GateTest
  @Test
  void namedConflictIsSilentAlthoughItsStartHasPassedAWholeMinute() {
    var _ = orbitBeside(ON_THE_WAY);
    accept(check(new ChangeInFlight(hawk, FlightChange.DIVERT, null, null, null, place(3, -70))));
    scene.playUntil(35);

    scene.mustList(CONFLICT);
    scene.mustNotHaveSounded(0, 35, CONFLICT);
  }

  /** Returns an amendment that gives ORLAN1 two blocks. */
  private NoticeRequest amendment(SceneArea first, SceneArea second) {
    return block("ORLAN1", first).toBuilder()
        .volumes(List.of(first.toVolume(scene.zero()), second.toVolume(scene.zero())))
        .entity(orlan)
        .build();
  }

  /** Submits a request, and lets the nodes work while North's officer acknowledges nothing. */
  private void submitUnattended(String party, NoticeRequest request) {
    var _ = scene.sky().submit(party, request);
    scene.sky().pause(Duration.ofSeconds(2));
  }

  private TakeOffAnswer checkUnattended(ChangeInFlight change) {
    submitUnattended("north", change);
    return requireNonNull(scene.north.api().departures().takeOff(hawk).orElseThrow().answer());
  }

  private ChangeInFlight stayMuchLonger() {
    return new ChangeInFlight(hawk, FlightChange.STAY, null, null, 20L, null);
  }

  private TakeOffAnswer answerWait() {
    var _ = orbitBeside(ABOVE.from(0).until(300));
    TakeOffAnswer answer = check(climb());
    assertThat(answer.result()).isEqualTo(TakeOffResult.WAIT);
    return answer;
  }

  private boolean tryAccept(TakeOffAnswer answer, TakeOffChoice choice) {
    return scene
        .north
        .api()
        .submit(new NoticeRequest.AcceptTakeOff(hawk, choice, answer.id()))
        .done();
  }

  @ParameterizedTest
  @EnumSource(names = {"NOW", "WAIT"})
  void eitherOptionOfAWaitIsSilentInOurRoom(TakeOffChoice choice) {
    assertThat(tryAccept(answerWait(), choice)).isTrue();
    scene.playUntil(35);

    scene.mustNotHaveSounded(0, 35, CONFLICT);
    assertThat(soundingAtSouth().contains(ItemKind.CONFLICT))
        .isEqualTo(choice == TakeOffChoice.NOW);
  }

  @Test
  void blockThatSouthLengthensAfterAnAcceptedWaitSounds() {
    assertThat(tryAccept(answerWait(), TakeOffChoice.WAIT)).isTrue();
    play(3);
    scene.south.submits(amendment(ABOVE.from(0)));
    mustSound(17, 25, CONFLICT);
  }

  @Test
  void waitIsCheckedAgainIfSouthLengthensItsBlockBeforeThePress() {
    TakeOffAnswer answer = answerWait();
    scene.south.submits(amendment(ABOVE.from(0)));
    boolean _ = tryAccept(answer, TakeOffChoice.WAIT);

    assertThat(answer().id()).isNotEqualTo(answer.id());
    scene.assertListed(CONFLICT).isEmpty();
  }

  @Test
  void acceptedConflictThatWorsensDuringARestartSounds() {
    climbInto(ABOVE);
    var _ = scene.sky().submit("south", amendment(ABOVE.from(0)));
    scene.restartNorth();
    mustSound(21, 45, CONFLICT);
  }

  /** An acceptance is not stored, because no officer has seen the conflict's own card. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void restartKeepsAnAcknowledgementButNoAcceptance(boolean isByChange) {
    if (isByChange) {
      climbInto(ABOVE);
    } else {
      var _ = orbitBeside(LEVEL);
      scene.playUntil(20);
    }
    scene.restartNorth();
    scene.playUntil(45);

    scene.mustList(CONFLICT);
    scene.assertSounds(20, 45, CONFLICT).hasSize(isByChange ? 1 : 0);
  }

  @Test
  void answerFromBeforeARestartCannotBeAccepted() {
    var _ = orbitBeside(ABOVE);
    TakeOffAnswer answer = check(climb());
    scene.restartNorth();
    play(5);

    assertThat(tryAccept(answer, TakeOffChoice.NOW)).isFalse();
  }

  @Test
  void unacknowledgedConflictWithAnotherFlightOutlastsThePress() {
    var _ = orbitBeside(MUCH_LATER);
    submitUnattended("south", block("ORLAN2", LEVEL));
    accept(checkUnattended(stayMuchLonger()));
    scene.sky().pause(Duration.ofSeconds(2));
    mustSound(11, 14, CONFLICT);
  }

  /** The answer names only a meeting in 45 minutes, while one in 150 s sounds. */
  @Test
  void unacknowledgedMeetingOutlastsThePressForALaterOne() {
    var _ = orbitBeside(MUCH_LATER);
    submitUnattended("south", amendment(LEVEL.from(150), MUCH_LATER));
    assertThat(scene.sky().northsList())
        .anyMatch(each -> each.kind() == ItemKind.CONFLICT && each.sounds());
    accept(checkUnattended(stayMuchLonger()));
    scene.sky().pause(Duration.ofSeconds(2));
    mustSound(11, 30, CONFLICT);
  }

  /** South's second worsening waits for its ration, and the answer names only a later meeting. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void rationedWorseningBeforeTheAnswerSounds(boolean isAccepted) {
    var _ = orbitBeside(LEVEL);
    scene.south.submits(amendment(LEVEL.from(420)));
    mustSound(11, 14, CONFLICT);
    scene.south.submits(amendment(LEVEL.from(150), MUCH_LATER));
    TakeOffAnswer answer = check(stayMuchLonger());
    if (isAccepted) {
      accept(answer);
    }
    mustSound(15, 80, CONFLICT);
  }

  private void orbitBroadlyBeside(SceneArea souths) {
    scene.set("disclosure", "broad");
    var _ = orbitBeside(souths);
  }

  @Test
  void conflictThatABroadFlightCouldNotCheckSounds() {
    orbitBroadlyBeside(HIGH);
    TakeOffAnswer answer = check(level("FL300"));
    assertThat(answer.result()).isEqualTo(TakeOffResult.NOT_KNOWN);
    accept(answer);
    mustSound(14, 20, CONFLICT);
  }

  @Test
  void namedConflictWithABroadFlightIsSilent() {
    var _ = orbitBeside(ABOVE.around(90, 90));
    var _ = declare(scene.south, block("ORLAN2", HIGH).toBuilder().broad(true).build());
    accept(check(level("FL300")));
    scene.playUntil(35);

    scene.mustList(CONFLICT);
    scene.mustNotHaveSounded(0, 35, CONFLICT);
  }

  /**
   * North knows ORLAN1's block on the way home, but cannot ask about {@link #HIGH}. The answer
   * therefore names a meeting in half an hour, although the first one is in two minutes.
   */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void earlierMeetingThatTheAnswerCouldNotCheckSounds(boolean isBroad) {
    scene.set("disclosure", isBroad ? "broad" : "exact");
    SceneArea homeward = SceneArea.circle(2).around(0, -20).between(16_000, 30_000).from(1_800);
    var _ = orbitBeside(homeward);
    scene.south.submits(amendment(HIGH, homeward));
    play(3);
    if (!isBroad) {
      var _ = check(climb());
      scene.sky().cutLink("north", "south");
    }
    TakeOffAnswer answer = check(level("FL300"));
    assertThat(answer.result()).isEqualTo(TakeOffResult.NO_MOVE);
    scene.sky().repairLink("north", "south");
    accept(answer);
    mustSound(18, 55, CONFLICT);
  }
}
