package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.query.TakeOffApi.TakeOffStage;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.request.FlightChange;
import hotline.api.request.NoticeRequest;
import hotline.api.request.NoticeRequest.ChangeInFlight;
import hotline.api.request.StatusRequest;
import hotline.api.request.TakeOffChoice;
import hotline.api.request.TodoRequest;
import hotline.api.view.EnteredSortie;
import hotline.api.view.FlightStage;
import hotline.api.view.PartyState;
import hotline.testkit.GateTest;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Changes HAWK1, which has been in its orbit 40 NM north of its base for ten minutes. */
@GateTest
class ChangeInFlightScenesTest extends CrossingScenes {
  private static final String BASE = SceneArea.place(0, 0).typedPlace();
  private static final String ORBIT = SceneArea.place(0, 40).typedPlace();
  private static final int TAKE_OFF_S = -1_080;
  private static final SceneArea ABOVE =
      SceneArea.circle(10).around(0, 40).between(20_000, 21_000).from(0).until(5_400);

  private String hawk = "";

  private NoticeRequest.Declare sortie(String text) {
    return NoticeRequest.Declare.builder("transit")
        .label("HAWK1")
        .route(
            new NoticeRequest.Route(
                List.of(text), null, null, null, at(TAKE_OFF_S).toString(), null, null))
        .build();
  }

  private NoticeRequest.Declare patrol(String level) {
    return sortie(
        "%s [take off 500 ft, 300 kt, rate 3000 ft/min] to %s [%s, stay 60 min, 8 NM] to %s [land 500 ft]"
            .formatted(BASE, ORBIT, level, BASE));
  }

  private void launch(NoticeRequest.Declare flight) {
    hawk = declare(flight);
    activate(hawk);
    scene.north.submits(new NoticeRequest.CorrectTakeOff(hawk, at(TAKE_OFF_S).toString()));
  }

  private ChangeInFlight level(String level) {
    return new ChangeInFlight(hawk, FlightChange.LEVEL, level, true, null, null);
  }

  private ChangeInFlight stay(long minutes) {
    return new ChangeInFlight(hawk, FlightChange.STAY, null, null, minutes, null);
  }

  private ChangeInFlight divert(double x, double y) {
    return new ChangeInFlight(
        hawk, FlightChange.DIVERT, null, null, null, SceneArea.place(x, y).typedPlace());
  }

  private TakeOffAnswer check(ChangeInFlight change) {
    scene.north.submits(change);
    return Objects.requireNonNull(
        scene.north.api().departures().takeOff(hawk).orElseThrow().answer());
  }

  private Reply accept(TakeOffAnswer answer, TakeOffChoice choice) {
    return scene.north.submits(new NoticeRequest.AcceptTakeOff(hawk, choice, answer.id()));
  }

  private Reply make(ChangeInFlight change) {
    return accept(check(change), TakeOffChoice.NOW);
  }

  private void assertBothRoomsShowAConflict() {
    scene.playUntil(20);
    assertThat(scene.north.api().conflicts().conflicts(false)).hasSize(1);
    assertThat(scene.south.api().conflicts().conflicts(false)).hasSize(1);
  }

  private String phrase() {
    return String.valueOf(scene.north.api().guidance().pilotInstructions().getFirst().phrase())
        .replaceAll("[\u2066-\u2069]", "");
  }

  private List<EnteredSortie.Leg> legs() {
    return Objects.requireNonNull(
            scene
                .north
                .api()
                .notices()
                .enteredFlight(hawk, own(hawk).version())
                .orElseThrow()
                .sortie())
        .legs();
  }

  @Test
  void amendedOrbitDeclaresAndChecksItsClimb() {
    southDeclares(ABOVE);
    launch(patrol("FL150-160"));
    assertThat(scene.north.api().conflicts().conflicts(false)).isEmpty();
    NoticeRequest.Declare higher = patrol("FL260-270").toBuilder().entity(hawk).build();

    assertThat(scene.north.api().flightChecks().checkFlight(higher).free()).isFalse();
    scene.north.submits(higher);

    assertBothRoomsShowAConflict();
    assertThat(own(hawk).volumes())
        .as("the part that was flown")
        .anyMatch(
            each -> each.start().isBefore(at(-300)) && each.band().toString().contains("FL160"));
  }

  @Test
  void amendedAreaDeclaresItsWayToANewPlace() {
    SceneArea area = SceneArea.circle(5).between(20_000, 21_000).from(-600).until(3_600);
    southDeclares(ABOVE);
    var flight = NoticeRequest.Declare.builder("transit").label("HAWK1");
    hawk = declare(flight.volumes(List.of(area.toVolume(scene.zero()))).build());
    activate(hawk);

    scene.north.submits(
        flight.entity(hawk).volumes(List.of(area.around(0, 80).toVolume(scene.zero()))).build());

    assertBothRoomsShowAConflict();
  }

  @Test
  void climbThroughAnotherFlightIsNotFreeButCanBeMade() {
    southDeclares(ABOVE);
    launch(patrol("FL150-160"));

    TakeOffAnswer answer = check(level("FL260-270"));

    assertThat(answer.result()).isEqualTo(TakeOffResult.NO_MOVE);
    assertThat(answer.reasons().toString()).contains("South", "in the way");
    var _ = accept(answer, TakeOffChoice.NOW);
    assertBothRoomsShowAConflict();
    assertThat(phrase())
        .contains("climb to and maintain block flight level 260 to flight level 270");
  }

  @Test
  void climbWaitsForTheFirstFreeMinute() {
    southDeclares(ABOVE.until(300));
    launch(patrol("FL150-160"));

    TakeOffAnswer answer = check(level("FL260-270"));

    assertThat(answer.result()).isEqualTo(TakeOffResult.WAIT);
    assertThat(answer.options().getFirst().at()).isBetween(at(240), at(480));
    var _ = accept(answer, TakeOffChoice.WAIT);
    scene.playUntil(20);
    assertThat(scene.south.api().conflicts().conflicts(false)).isEmpty();
    assertThat(phrase()).containsPattern("at \\d{4} climb to and maintain block");
  }

  @Test
  void levelOfOneStayNamesTheLevelThatFollows() {
    launch(patrol("FL150"));

    var _ = make(new ChangeInFlight(hawk, FlightChange.LEVEL, "FL170", false, null, null));

    assertThat(phrase())
        .contains("climb to flight level 170, on leaving the hold descend to flight level 150");
  }

  @Test
  void laterChangeReplacesOnlyTheUntoldInstructionAboutTheSameThing() {
    launch(patrol("FL150"));
    var _ = make(stay(10));
    var _ = make(new ChangeInFlight(hawk, FlightChange.LEVEL, "FL230", false, null, null));
    var _ = make(stay(10));
    var _ = make(new ChangeInFlight(hawk, FlightChange.LEVEL, "FL200", false, null, null));
    assertThat(phrase())
        .matches(
            "HAWK1, hold at [^,]* until \\d{4}, maintain flight level 200, on leaving the hold descend to flight level 150");

    var _ = make(new ChangeInFlight(hawk, FlightChange.LEAVE, null, null, null, null));
    assertThat(phrase()).contains("flight level 200", "leave the hold").doesNotContain("until");

    var _ = make(divert(60, 40));
    var _ = make(divert(-60, 40));
    assertThat(phrase())
        .matches("HAWK1, maintain flight level 200, divert direct to [^,]*")
        .doesNotContainPattern("\\d\\.\\d");
  }

  @Test
  void descentToAnAltitudeIsReadOutAsADescent() {
    launch(patrol("FL150"));

    var _ = make(new ChangeInFlight(hawk, FlightChange.LEVEL, "5000 ft AMSL", true, null, null));

    assertThat(phrase()).contains("descend to altitude 5000 feet");
  }

  @Test
  void returnReplacesAnUntoldLongerStay() {
    launch(patrol("FL150"));
    var _ = make(stay(10));

    var _ = make(new ChangeInFlight(hawk, FlightChange.RETURN));

    assertThat(phrase()).startsWith("HAWK1, proceed direct to").doesNotContain("hold");

    var _ = make(stay(10));
    assertThat(phrase()).containsPattern("^HAWK1, hold at .*, proceed direct to");
  }

  @Test
  void levelOfATransitCanBeChangedTwiceAtOnce() {
    launch(
        sortie(
            "%s [take off 500 ft, 120 kt, rate 3000 ft/min] to %s [FL150]"
                .formatted(BASE, SceneArea.place(0, 200).typedPlace())));

    var _ = make(level("FL170"));
    var _ = make(level("FL190"));

    assertThat(legs().getLast().level()).isEqualTo("FL190");
    assertThat(phrase()).contains("flight level 190").doesNotContain("flight level 170");
  }

  @Test
  void amendmentReplacesAnUntoldChangeOfLevel() {
    launch(patrol("FL150"));
    var _ = make(level("FL230"));

    scene.north.submits(patrol("FL200").toBuilder().entity(hawk).build());

    assertThat(scene.north.api().guidance().pilotInstructions()).hasSize(1);
    assertThat(phrase()).contains("flight level 200").doesNotContain("flight level 230");

    var _ = make(stay(10));
    assertThat(scene.north.api().guidance().pilotInstructions())
        .noneMatch(each -> String.valueOf(each.phrase()).contains("flight level 230"));
  }

  @Test
  void latestInstructionIsListedFirst() {
    launch(patrol("FL150").toBuilder().label("ALP1").build());
    var _ = make(stay(10));
    scene.playUntil(5);
    launch(patrol("FL250"));

    var _ = make(stay(10));

    assertThat(phrase()).startsWith("HAWK1");
  }

  @Test
  void longerStayIsCheckedAndARemainingConflictIsOnlyNamed() {
    southDeclares(ABOVE.between(15_000, 16_000).until(120));
    launch(patrol("FL150-160"));
    TakeOffAnswer answer = check(stay(10));
    assertThat(answer.result()).isEqualTo(TakeOffResult.NO_KNOWN_CONFLICT);
    assertThat(answer.headline()).hasToString("No new conflict");
    assertThat(answer.cautions().toString()).contains("South");

    southDeclares(ABOVE.between(15_000, 16_000).from(3_400));

    assertThat(isAccepted(new NoticeRequest.AcceptTakeOff(hawk, TakeOffChoice.NOW, answer.id())))
        .as("no longer free")
        .isFalse();
    assertThat(check(stay(10)).result()).isEqualTo(TakeOffResult.NO_MOVE);
  }

  @Test
  void conflictThatAChangeLeavesUnalteredDoesNotSoundAgainInTheRoomThatNeedNotMove() {
    launch(patrol("FL150-160"));
    southDeclares(ABOVE.between(15_000, 16_000).from(600).until(900));
    scene.playUntil(20);
    List<TodoItem> before = southsSounds();
    assertThat(before).hasSize(1);
    scene.south.submits(
        new TodoRequest.AcknowledgeItems(List.of(before.getFirst().key()), "duty", "Duty officer"));

    var _ = make(stay(10));
    scene.playUntil(40);

    assertThat(scene.south.api().conflicts().conflicts(false)).hasSize(1);
    assertThat(southsSounds()).isEmpty();
  }

  private List<TodoItem> southsSounds() {
    return scene.south.api().todo().readList(TodoApi.Patience.LONG).items().stream()
        .filter(TodoItem::sounds)
        .toList();
  }

  @Test
  void lowerLevelDrawsACautionOnlyIfItDoesNotClearTheEstimatedGround() {
    launch(patrol("FL150-160"));

    assertThat(check(level("FL120-130")).cautions().toString()).doesNotContain("terrain");
    assertThat(check(level("FL030-040")).cautions().toString()).contains("terrain is not known");
  }

  @Test
  void diversionIsCheckedButNeverAdvisedToWait() {
    southDeclares(SceneArea.circle(5).around(25, 40).between(5_000, 16_000).from(0).until(420));
    launch(patrol("FL150-160"));

    TakeOffAnswer answer = check(divert(60, 40));

    assertThat(answer.options())
        .extracting(each -> each.choice())
        .containsExactly(TakeOffChoice.NOW);
    assertThat(answer.cautions().toString()).doesNotContain("terrain");
    var _ = accept(answer, TakeOffChoice.NOW);
    assertBothRoomsShowAConflict();
    assertThat(phrase()).contains("divert direct to");
  }

  @Test
  void readyChecksTheDepartureFromAStayAndAWaitLengthensIt() {
    southDeclares(SceneArea.circle(3).around(0, 15).between(5_000, 16_000).from(0).until(480));
    launch(patrol("FL150-160"));

    TakeOffAnswer answer = ready(scene.north, hawk);

    assertThat(answer.result()).isEqualTo(TakeOffResult.WAIT);
    var _ = accept(answer, TakeOffChoice.WAIT);
    assertThat(legs().get(2).span().end()).isBetween(at(120), at(720));
    scene.playUntil(20);
    assertThat(scene.south.api().conflicts().conflicts(false)).isEmpty();
  }

  @Test
  void stopOnTheGroundIsLengthenedAndItsSecondTakeOffIsChecked() {
    launch(
        sortie(
            "%s [take off 500 ft, 300 kt, rate 3000 ft/min] to %s [FL100, land 500 ft, stay 15 min] to %s [FL100, land 500 ft]"
                .formatted(BASE, ORBIT, BASE)));

    var _ = make(stay(10));
    assertThat(legs().get(2).span().end()).isBetween(at(900), at(965));
    assertThat(phrase()).contains("depart from");

    southDeclares(SceneArea.circle(3).around(0, 20).between(9_000, 11_000).from(0).until(360));
    assertThat(ready(scene.north, hawk).result()).isEqualTo(TakeOffResult.WAIT);
  }

  @Test
  void twentyChangesStayWithinTheLimitsAndSurviveARestartAndAmend() {
    launch(patrol("FL150"));
    for (int i = 1; i <= 20; i++) {
      scene.playUntil(30 * i);
      assertThat(make(i % 4 == 0 ? stay(3) : level("FL" + (150 + 20 * (i % 4)))).done()).isTrue();
    }
    List<EnteredSortie.Leg> legs = legs();
    scene.restartNorth();

    assertThat(own(hawk).version()).isEqualTo(21);
    assertThat(legs()).isEqualTo(legs);
    assertThat(legs.get(1).level()).as("the past").isEqualTo("FL150");
  }

  @Test
  void broadFlightIsChangedSilentlyInsideItsBlocksAndWarnsBeforeItLeavesThem() {
    launch(patrol("FL150-170").toBuilder().broad(true).build());
    var blocks = own(hawk).volumes();

    assertThat(make(level("FL160")).sentence().toString()).contains("Nothing was sent");
    assertThat(own(hawk).version()).isEqualTo(1);

    TakeOffAnswer answer = check(level("FL300"));
    assertThat(answer.cautions().toString()).contains("amends the blocks");
    var _ = accept(answer, TakeOffChoice.NOW);
    assertThat(own(hawk).version()).isEqualTo(2);
    assertThat(own(hawk).volumes())
        .allMatch(each -> each.band().toString().matches(".*FL3\\d\\d.*"));
    assertThat(
            own(hawk).volumes().stream().map(each -> each.start()).min(Comparator.naturalOrder()))
        .contains(blocks.getFirst().start());
  }

  @Test
  void changeDuringASuspensionIsKeptAndDeclaredLater() {
    launch(patrol("FL150"));
    scene.south.submits(new StatusRequest.State(PartyState.SUSPENDED, null, null, "Exercise."));
    scene.north.submits(new StatusRequest.State(PartyState.SUSPENDED, null, null, "Exercise."));

    assertThat(make(divert(60, 40)).sentence().toString()).contains("have not been told");
    scene.restartNorth();
    scene.playUntil(45);
    assertThat(own(hawk).version()).isEqualTo(1);
    assertThat(scene.north.api().departures().takeOff(hawk).orElseThrow().stage())
        .isEqualTo(TakeOffStage.CHANGE_NOT_RECORDED);

    scene.south.submits(new StatusRequest.State(PartyState.IN_FORCE, null, null, "Over."));
    scene.north.submits(new StatusRequest.State(PartyState.IN_FORCE, null, null, "Over."));
    var _ = make(new ChangeInFlight(hawk, FlightChange.DECLARE));
    assertThat(own(hawk).version()).isEqualTo(2);
    assertThat(scene.north.api().departures().takeOff(hawk)).isEmpty();
  }

  @Test
  void aircraftThatFollowsEachChangeRaisesNoItem() {
    SceneAircraft aircraft = scene.aircraft("HAWK1", 0, 40).flies(0, 300, 15_000).turns(3);
    launch(patrol("FL150"));
    aircraft.at(80).heightTo(19_000).at(400).turnsTo(90, 3);
    scene.playUntil(30);
    var _ = make(level("FL190"));
    scene.playUntil(200);
    var _ = make(stay(5));
    scene.playUntil(360);
    var _ = make(divert(90, 41.6));
    scene.playUntil(800);

    assertThat(scene.north.api().ownAircraft().strips()).hasSize(1);
    scene.assertSounds(0, 800, "^(?!TELL_PILOT|PILOT)").isEmpty();
  }

  @Test
  void changeBeginsOnTheLegOfTheTrackAlthoughTheMarginCoversItsDelay() {
    var _ = scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000).at(200).turns(3);
    String stay = SceneArea.place(0, 20).typedPlace();
    launchAt(
        180,
        "%s [FL150, 300 kt, margin 4 min] to %s [stay 10 min, 8 NM] to %s"
            .formatted(BASE, stay, BASE));
    scene.playUntil(300);

    var _ = make(new ChangeInFlight(hawk, FlightChange.LEAVE));

    assertThat(legs())
        .extracting(EnteredSortie.Leg::kind)
        .containsExactly(
            EnteredSortie.Kind.TRANSIT, EnteredSortie.Kind.STAY, EnteredSortie.Kind.TRANSIT);
    assertThat(legs().getLast().span().start()).isBetween(at(300), at(360));
  }

  @Test
  void phraseForThePilotLapsesWhenTheAircraftHasLanded() {
    SceneAircraft aircraft = scene.aircraft("HAWK1", 0, 0).flies(0, 180, 3_000);
    aircraft.at(115).heightTo(500, 2_500).at(178).onGround(true).speedTo(0, 20);
    launchAt(
        0,
        "%s [FL030, 180 kt, rate 2500 ft/min] to %s [land 500 ft]"
            .formatted(BASE, SceneArea.place(0, 9).typedPlace()));
    scene.playUntil(20);
    var _ = make(level("FL020"));
    assertThat(phrase()).contains("HAWK1");

    scene.playUntil(240);

    assertThat(own(hawk).phase()).isEqualTo(FlightStage.LANDED);
    assertThat(scene.north.api().guidance().pilotInstructions()).isEmpty();
  }

  private void launchAt(int startS, String text) {
    var route =
        new NoticeRequest.Route(List.of(text), null, null, null, at(startS).toString(), null, null);
    hawk = declare(NoticeRequest.Declare.builder("transit").label("HAWK1").route(route).build());
    activate(hawk);
  }

  @Test
  void impossibleChangesAreRefusedWithAdvice() {
    launch(patrol("FL150"));

    assertThat(scene.north.api().submit(level("high")).sentence().toString())
        .startsWith("Give a height");
    assertThat(scene.north.api().submit(level("FL150")).sentence().toString())
        .contains("already has");
    assertThat(scene.north.api().submit(stay(0)).sentence().toString()).contains("minutes");
    assertThat(scene.south.api().submit(stay(5)).done()).isFalse();
    assertThat(own(hawk).version()).isEqualTo(1);
  }
}
