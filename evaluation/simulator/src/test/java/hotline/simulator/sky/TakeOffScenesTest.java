package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.alarm.TodoSection;
import hotline.api.query.ItemKind;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffOption;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.query.TodoApi;
import hotline.api.request.DeclarationBuilder;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PlanRequest;
import hotline.api.request.RecordRequest;
import hotline.api.request.StatusRequest;
import hotline.api.request.TakeOffChoice;
import hotline.api.view.FlightMoves.SuggestedMove;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.node.peer.PeerEndpoints;
import hotline.testkit.GateTest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Presses Ready for RLF21, which flies 40 NM north from the origin at FL150 and 300 kt. */
@GateTest
class TakeOffScenesTest extends LateRouteScenes {
  /** RLF21 passes this area from six to eight minutes after its take-off. */
  private static final SceneArea CROSSING =
      SceneArea.circle(1).around(0, 35).between(14_900, 15_100);

  @Test
  void missedStartIsListedInSilenceAndItsTakeOffUsesUpNoLimit() {
    String flight = northDeclares(northbound(-1_200, 120));
    scene.playUntil(5);
    scene.mustList("MISSED_START RLF21");

    assertThat(ready(flight).result()).isEqualTo(TakeOffResult.NO_KNOWN_CONFLICT);
    assertThat(own(flight).version()).isOne();
    accept(flight, TakeOffChoice.NOW);

    assertThat(own(flight).state()).isEqualTo(NoticeStatus.ACTIVATED);
    assertThat(takeOffOf(flight)).isBetween(at(5), at(7));
    scene.assertListed("MISSED_START|TAKE_OFF|NOT_ACTIVATED|LATE_FLIGHT|PILOT").isEmpty();
    scene.assertSounds().isEmpty();
    scene.north.submits(new NoticeRequest.Shift(flight, null, 600L, null));
  }

  @Test
  void lateSortieWaitsUntilItsOrbitIsFreeAndKeepsItsLegs() {
    String base = SceneArea.place(0, 0).typedPlace();
    String orbit = SceneArea.place(0, 35).typedPlace();
    String legs =
        "%s [take off 500 ft, 300 kt, rate 3000 ft/min] to %s [FL150, stay 5 min, 4 NM] to %s [land 500 ft]"
            .formatted(base, orbit, base);
    var route =
        new NoticeRequest.Route(List.of(legs), null, null, null, at(-600).toString(), null, null);
    southDeclares(CROSSING.from(200).until(480));
    String flight =
        northDeclares(NoticeRequest.Declare.builder("transit").label("RLF21").route(route));
    scene.playUntil(0);

    TakeOffOption wait =
        ready(flight).options().stream()
            .filter(each -> each.choice() == TakeOffChoice.WAIT)
            .findAny()
            .orElseThrow();
    accept(flight, TakeOffChoice.WAIT);
    scene.playUntil(10);

    var entered = scene.north.api().notices().enteredFlight(flight, 2).orElseThrow();
    assertThat(wait.at()).isBetween(at(60), at(600));
    assertThat(entered.start()).isEqualTo(wait.at());
    assertThat(entered.sortie()).isNotNull();
    assertThat(own(flight).conflicts()).isZero();
  }

  @Test
  void longWaitIsListedAmongTheNextTakeOffsOnlyInItsLastQuarterOfAnHour() {
    southDeclares(CROSSING.between(5_000, 25_000).from(300).until(1_400));
    String flight = northDeclares(northbound(30, 40));
    scene.playUntil(0);
    assertThat(ready(flight).options()).anyMatch(each -> each.choice() == TakeOffChoice.WAIT);
    accept(flight, TakeOffChoice.WAIT);

    scene.playUntil(5);
    assertThat(sectionOfWaitAt(5)).isEqualTo(TodoSection.LATER);
    scene.playUntil(400);
    assertThat(sectionOfWaitAt(400)).isEqualTo(TodoSection.NEXT);
  }

  private TodoSection sectionOfWaitAt(int seconds) {
    return scene.north.api().todo().readList(TodoApi.Patience.LONG).items().stream()
        .filter(each -> each.kind() == ItemKind.TAKE_OFF_WAIT)
        .findFirst()
        .orElseThrow()
        .section(at(seconds));
  }

  @Test
  void partyThatCannotReachTheHostIsOfferedNothing() {
    scene.south.submits(northbound(-300, 40).build());
    scene.playUntil(0);
    String flight = scene.south.api().notices().notices(false).getFirst().entity();
    scene.sky().cutLink("north", "south");
    scene.sky().cutLink("south", "north");
    scene.playUntil(60);

    var _ = scene.sky().submit("south", new NoticeRequest.Ready(flight));

    assertThat(scene.south.api().departures().takeOff(flight).orElseThrow().answer())
        .matches(each -> each.result() == TakeOffResult.NOT_KNOWN && each.options().isEmpty());
  }

  @Test
  void flightWithATrackHasNotMissedItsStart() {
    cruising("HAWK1", 0);
    var _ = declare(-240, 40, false);
    scene.playUntil(15);

    scene.assertListed("MISSED_START").isEmpty();
  }

  @Test
  void flightWithinAMinuteOfItsStartWaitsAndIsRemindedAfterARestart() {
    southDeclares(CROSSING.from(300).until(420));
    String flight = northDeclares(northbound(30, 40));
    scene.playUntil(0);

    TakeOffAnswer answer = ready(flight);
    assertThat(answer.result()).isEqualTo(TakeOffResult.WAIT);
    assertThat(answer.reasons().toString()).contains("South", "is in the way at FL1");
    Instant until = answer.options().getFirst().at();
    accept(flight, TakeOffChoice.WAIT);
    scene.restartNorth();
    int dueS = (int) Duration.between(scene.zero(), until).toSeconds();
    scene.playUntil(dueS - 3);

    assertThat(own(flight).state()).isEqualTo(NoticeStatus.ACCEPTED);
    assertThat(takeOffOf(flight)).isEqualTo(until);
    scene.mustNotHaveSounded(0, dueS - 3, "TAKE_OFF");
    scene.playUntil(dueS + 3);
    scene.mustHaveSounded(dueS - 3, dueS + 3, "TAKE_OFF_DUE");
    assertThat(ready(flight).options()).singleElement().matches(each -> !each.amends());
    accept(flight, TakeOffChoice.NOW);
    scene.assertListed("TAKE_OFF|NOT_ACTIVATED").isEmpty();
  }

  @Test
  void overdueFlightGoesAtAnotherLevelWithAPhraseForAPilotOnTheGround() {
    southDeclares(CROSSING.between(10_000, 15_100).from(300).until(3_000));
    String flight = northDeclares(northbound(-300, 40));
    scene.playUntil(0);
    assertThat(own(flight).conflicts()).isZero();

    assertThat(ready(flight).headline().toString()).isEqualTo("Go now at FL170");
    accept(flight, TakeOffChoice.LEVEL);

    assertThat(own(flight).state()).isEqualTo(NoticeStatus.ACTIVATED);
    assertThat(scene.north.api().guidance().pilotInstructions().getFirst().phrase().toString())
        .isEqualTo("RLF21, depart at 0000, maintain flight level 170");

    // A pilot who has not been told before the take-off can only meet the time of arrival.
    scene.playUntil(90);
    assertThat(scene.north.api().guidance().pilotInstructions().getFirst().phrase().toString())
        .isEqualTo("RLF21, maintain flight level 170, adjust speed to arrive at 0008");
  }

  @Test
  void ownAircraftIsInTheWayAtItsMeasuredDelay() {
    cruising("HAWK1", 0);
    activate(declare(-360, 60, false));
    String flight = northDeclares(route(0, 360, -15, 15, 15, 15));
    scene.playUntil(15);

    TakeOffAnswer answer = ready(flight);

    assertThat(answer.result()).isIn(TakeOffResult.WAIT, TakeOffResult.OTHER_LEVEL);
    assertThat(answer.reasons().toString()).contains("Your flight HAWK1 is in the way");
  }

  @Test
  void flightWithoutAGapMayWaitBehindAFlightThatIsFlying() {
    southDeclares(CROSSING.between(0, 40_000).from(0).until(500));
    scene.playUntil(0);
    String flying = scene.south.api().notices().notices(false).getFirst().entity();
    southDeclares(CROSSING.between(0, 40_000).from(1).until(7_200));
    String flight = northDeclares(northbound(0, 40));
    scene.playUntil(1);
    assertThat(ready(flight).options()).as("all are on the ground").isEmpty();

    scene.south.submits(new NoticeRequest.ChangeState(flying, NoticeStatus.ACTIVATED, null));
    scene.playUntil(5);
    TakeOffAnswer answer = ready(flight);

    assertThat(answer.result()).isEqualTo(TakeOffResult.NO_MOVE);
    assertThat(answer.cautions().toString()).contains("clears only the flights that are already");
    assertThat(answer.options()).extracting(TakeOffOption::choice).containsOnly(TakeOffChoice.WAIT);
    accept(flight, TakeOffChoice.WAIT);
    scene.playUntil(10);
    assertThat(takeOffOf(flight)).isEqualTo(answer.options().getFirst().at());
    assertThat(own(flight).conflicts()).isOne();
  }

  @Test
  void keepOutThatNoMoveClearsIsNamed() {
    String flight = northDeclares(northbound(0, 40));
    var _ = scene.south.closes(CROSSING.between(0, 40_000).from(0).until(7_200));
    scene.playUntil(0);

    TakeOffAnswer answer = ready(flight);

    assertThat(answer.result()).isEqualTo(TakeOffResult.NO_MOVE);
    assertThat(answer.reasons().toString()).contains("The flight crosses");
    assertThat(answer.options()).isEmpty();
  }

  @Test
  void checkTakesNoMoreRoundTripsThanThatOfANewFlightAndShowsNothingAsClearMeanwhile() {
    southDeclares(CROSSING.between(16_900, 17_100).from(0).until(3_000));
    southDeclares(CROSSING.around(200, 35).between(16_900, 17_100).from(0).until(3_000));
    String flight = northDeclares(northbound(-300, 40));
    scene.playUntil(0);
    List<TakeOffResult> shownAtEachEnquiry = new ArrayList<>();
    scene
        .sky()
        .observe((caller, _, call, _, _) -> {
          if (caller.party().equals("north") && call == PeerEndpoints.Call.DETAILS) {
            var listed = scene.north.api().departures().takeOff(flight).orElseThrow().answer();
            shownAtEachEnquiry.add(listed == null ? null : listed.result());
          }
        });

    var _ = scene.north.api().flightChecks().checkFlight(route(0, 480, 200, 0, 200, 40).build());
    assertThat(shownAtEachEnquiry).as("the round trips of a Check").hasSize(1);
    shownAtEachEnquiry.clear();
    assertThat(ready(flight).result()).isEqualTo(TakeOffResult.NO_KNOWN_CONFLICT);
    var _ = scene.sky().submit("north", option(flight, TakeOffChoice.NOW));

    assertThat(shownAtEachEnquiry).containsExactly(TakeOffResult.CHECKING);
  }

  @Test
  void partyThatDoesNotAnswerIsNamed() {
    southDeclares(CROSSING.between(16_900, 17_100).from(0).until(3_000));
    String flight = northDeclares(northbound(-300, 40));
    scene.playUntil(0);
    scene.sky().cutLink("north", "south");

    TakeOffAnswer answer = ready(flight);

    assertThat(answer.result()).isEqualTo(TakeOffResult.NOT_KNOWN);
    assertThat(answer.reasons().toString()).contains("south did not send");
    assertThat(answer.options()).isEmpty();
  }

  @Test
  void optionIsRefusedIfAFlightHasBeenDeclaredInItsWay() {
    String flight = northDeclares(northbound(-300, 40));
    scene.playUntil(0);
    assertThat(ready(flight).result()).isEqualTo(TakeOffResult.NO_KNOWN_CONFLICT);
    southDeclares(CROSSING.from(300).until(500));
    scene.playUntil(5);

    Reply reply = scene.north.api().submit(option(flight, TakeOffChoice.NOW));

    assertThat(reply.code()).isEqualTo(RefusalCodes.MOVE_CONFLICTS);
    assertThat(answerFor(flight).reasons().toString()).contains("is in the way");
    assertThat(own(flight).version()).isOne();
  }

  @Test
  void nothingIsOfferedThatTheRecordWouldRefuse() {
    String flight = northDeclares(northbound(-300, 40));
    scene.playUntil(0);
    scene.north.submits(new RecordRequest.Sequencer(false));
    assertThat(ready(flight).result()).isEqualTo(TakeOffResult.NOT_KNOWN);
    assertThat(answerFor(flight).reasons().toString()).contains("not accepting entries");
    assertThat(answerFor(flight).options()).isEmpty();

    scene.north.submits(new RecordRequest.Sequencer(true));
    scene.north.submits(suspension());

    assertThat(ready(flight).options()).isEmpty();
    assertThat(answerFor(flight).cautions().toString()).contains("suspension");
    assertThat(
            scene
                .north
                .api()
                .outlooks()
                .outlook(flight, new SuggestedMove(1_000, 0))
                .orElseThrow()
                .refusal())
        .asString()
        .contains("suspended");
  }

  @Test
  void amendmentWhoseActivationIsRefusedSounds() {
    String flight = northDeclares(northbound(-300, 40));
    scene.playUntil(0);
    var _ = ready(flight);

    // The line is suspended between the amendment and the activation.
    var _ = scene.sky().submit("north", option(flight, TakeOffChoice.NOW));
    var _ = scene.sky().submit("north", suspension());
    scene.playUntil(10);

    assertThat(own(flight).version()).isEqualTo(2);
    assertThat(own(flight).state()).isEqualTo(NoticeStatus.ACCEPTED);
    scene.mustHaveSounded(0, 10, "NOT_ACTIVATED RLF21");
  }

  @Test
  void earlyTakeOffWarnsOfALateNoticeAndMoreThanAnHourIsRefused() {
    String flight = northDeclares(northbound(3_000, 40));
    String later = northDeclares(northbound(4_000, 40).label("RLF22"));
    scene.north.submits(new PlanRequest.Lock(flight, true, true));

    assertThat(ready(flight).cautions().toString()).contains("late notice");
    assertThat(scene.north.api().submit(new NoticeRequest.Ready(later)).code())
        .isEqualTo(RefusalCodes.SHIFT_NOT_ALLOWED);
    accept(flight, TakeOffChoice.NOW);
    assertThat(own(flight).late()).isTrue();
  }

  @Test
  void activatedBroadFlightWaitsOnThisNodeAlone() {
    southDeclares(CROSSING.around(0, 10).from(60).until(200));
    NoticeRequest.Declare broad = northbound(60, 20).broad(true).build();
    var _ = scene.north.api().flightChecks().checkFlight(broad);
    String flight = northDeclares(broad.toBuilder());
    activate(flight);
    scene.playUntil(40);

    TakeOffOption wait = ready(flight).options().getFirst();
    assertThat(wait.choice()).isEqualTo(TakeOffChoice.WAIT);
    assertThat(wait.amends()).isFalse();
    accept(flight, TakeOffChoice.WAIT);
    assertThat(own(flight).version()).isOne();
    scene.restartNorth();

    assertThat(takeOffOf(flight)).isEqualTo(wait.at());
    scene.playUntil(45);
    scene.mustList("TAKE_OFF_WAIT");
  }

  @Test
  void broadFlightWarnsBeforeAnAmendmentAndIsNotActivated() {
    String flight = northDeclares(northbound(1_500, 20).broad(true));
    scene.playUntil(40);

    assertThat(ready(flight).cautions().toString()).contains("reveals the take-off");
    accept(flight, TakeOffChoice.NOW);

    assertThat(own(flight).version()).isEqualTo(2);
    assertThat(own(flight).state()).isEqualTo(NoticeStatus.ACCEPTED);
    assertThat(own(flight).volumes()).allMatch(each -> each.start().getEpochSecond() % 900 == 0);
    scene.assertListed("NOT_ACTIVATED").isEmpty();
  }

  /** The form of an amendment is filled from the entered flight, and must not undo the delay. */
  @Test
  void broadFlightThatLeftLateIsShownAtItsRealTimeAndIsNotTakenToBeOnTheGround() {
    String flight = northDeclares(northbound(60, 20).broad(true));
    scene.playUntil(160);
    assertThat(ready(flight).cautions()).isEmpty();

    accept(flight, TakeOffChoice.NOW);

    Instant real = takeOffOf(flight);
    assertThat(real).isBetween(at(160), at(162));
    assertThat(scene.north.api().notices().enteredFlight(flight, 1).orElseThrow().start())
        .isEqualTo(real);
    assertThat(Objects.requireNonNull(own(flight).broad()).tookOff()).isEqualTo(real);
    scene.playUntil(220);
    assertThat(ready(flight).cautions().toString()).contains("already noted");
  }

  @Test
  void broadFlightIsNotKnownWithoutAStoredAnswer() {
    southDeclares(CROSSING.around(0, 10).from(0).until(300));
    String flight = northDeclares(northbound(1_500, 20).broad(true));
    scene.playUntil(40);

    TakeOffAnswer answer = ready(flight);

    assertThat(answer.result()).isEqualTo(TakeOffResult.NOT_KNOWN);
    assertThat(answer.reasons().toString()).contains("South", "Nobody is asked");
  }

  private static StatusRequest suspension() {
    return new StatusRequest.State(PartyState.SUSPENDED, null, null, "Exercise.", null, null);
  }

  private DeclarationBuilder northbound(int startS, int lengthNm) {
    return route(startS, startS + 12 * lengthNm, 0, 0, 0, lengthNm);
  }

  private DeclarationBuilder route(int startS, int endS, int fromX, int fromY, int toX, int toY) {
    List<String> points =
        List.of(SceneArea.place(fromX, fromY).typedPlace(), SceneArea.place(toX, toY).typedPlace());
    return NoticeRequest.Declare.builder("transit")
        .label("RLF21")
        .route(
            new NoticeRequest.Route(
                points, "FL150", null, null, at(startS).toString(), at(endS).toString(), null));
  }

  private String northDeclares(DeclarationBuilder flight) {
    NoticeRequest.Declare request = flight.build();
    scene.north.submits(request);
    return scene.north.api().notices().notices(false).stream()
        .filter(each -> Objects.equals(each.label(), request.label()))
        .map(FlightViews.Notice::entity)
        .findFirst()
        .orElseThrow();
  }

  private TakeOffAnswer ready(String flight) {
    var _ = scene.sky().submit("north", new NoticeRequest.Ready(flight));
    return answerFor(flight);
  }

  private TakeOffAnswer answerFor(String flight) {
    return Objects.requireNonNull(
        scene.north.api().departures().takeOff(flight).orElseThrow().answer());
  }

  private NoticeRequest.AcceptTakeOff option(String flight, TakeOffChoice choice) {
    return new NoticeRequest.AcceptTakeOff(flight, choice, answerFor(flight).id());
  }

  private void accept(String flight, TakeOffChoice choice) {
    scene.north.submits(option(flight, choice));
  }

  private Instant takeOffOf(String flight) {
    return own(flight).flownVolumes().getFirst().start().plusSeconds(30);
  }

  private Instant at(int second) {
    return scene.zero().plusSeconds(second);
  }
}
