package hotline.simulator.sky;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.as;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import hotline.api.Reply;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.request.FlightChange;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TakeOffChoice;
import hotline.api.view.ArrangementViews.ArrangementState;
import hotline.api.view.DisclosureViews;
import hotline.api.view.EnteredSortie;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Declares HAWK1 as its track shows it, after it has left its plan or has taken off without one.
 */
@GateTest
class AsFlownScenesTest extends ArrangedScenes {
  private static final String OFF_PLAN = "^OWN_AIRCRAFT_OFF_PLAN";

  /** Begins in the air at the origin, and turns east after 40 NM. */
  private static final String DOG_LEG =
      "%s [FL150, 300 kt] to %s to %s".formatted(place(0, 0), place(0, 40), place(40, 40));

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shortcutBecomesADirectLegAndEndsTheDeviation(boolean isReported) {
    var _ = scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000).at(20).turnsTo(46.5, 3);
    launch(sortie(DOG_LEG, 0));
    scene.playUntil(95);
    scene.mustList(OFF_PLAN);
    if (isReported) {
      scene.north.submits(new NoticeRequest.ChangeState(hawk, NoticeStatus.NONCONFORMING));
    }

    TakeOffAnswer answer = declareAsFlown();
    scene.playUntil(240);

    assertThat(answer.reasons().toString())
        .contains("flying direct to", "learn where the aircraft is");
    assertThat(answer.reasons().toString().contains("as declared again")).isEqualTo(isReported);
    assertConforms();
    scene.mustHaveSoundedOnly(OFF_PLAN);
    assertThat(scene.north.api().guidance().pilotInstructions()).isEmpty();
    assertThat(isFree(20, 21, 15_000, 360)).isFalse();
    assertThat(isFree(0, 38, 15_000, 456)).as("the corner that it has cut").isTrue();
  }

  @Test
  void pilotWhoWasToldOfAnEarlierMoveGetsNoPhraseButIsToldOfTheNext() {
    var _ = scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000).at(20).turnsTo(46.5, 3);
    var guidance = scene.north.api().guidance();
    hawk = declare(scene.north, sortie(DOG_LEG.replace("FL150", "FL130"), 0));
    scene.north.submits(new NoticeRequest.Shift(hawk, 2_000L, null, null));
    String told = guidance.pilotInstructions().getFirst().id();
    scene.north.submits(new NoticeRequest.ConfirmInstructions(List.of(told)));
    activate(scene.north, hawk);
    scene.playUntil(95);

    var _ = declareAsFlown();

    assertThat(guidance.pilotInstructions()).isEmpty();
    scene.north.submits(new NoticeRequest.Shift(hawk, 2_000L, null, null));
    assertThat(guidance.pilotInstructions()).hasSize(1);
  }

  @Test
  void pilotWhoWasNotToldOfAnEarlierMoveIsSentOnlyToPlacesAhead() {
    var _ = scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000).at(20).turnsTo(46.5, 3);
    hawk = declare(scene.north, sortie(DOG_LEG.replace("FL150", "FL130"), 0));
    scene.north.submits(new NoticeRequest.Shift(hawk, 2_000L, null, null));
    activate(scene.north, hawk);
    scene.playUntil(95);

    var _ = declareAsFlown();

    assertThat(scene.north.api().guidance().pilotInstructions())
        .singleElement()
        .extracting(each -> each.phrase().toString(), as(STRING))
        .contains("flight level 150", "NM from Jeddah")
        .containsOnlyOnce("proceed to");
  }

  /** The feed gives only a pressure altitude, so the node cannot confirm the declared altitude. */
  @Test
  void reportedFlightAtAnAltitudeReturnsAsFlown() {
    var _ = scene.aircraft("HAWK1", 0, 0).flies(0, 120, 2_500);
    launch(sortie("%s [2500 ft AMSL, 120 kt] to %s".formatted(place(0, 0), place(0, 40)), 0));
    scene.playUntil(30);
    scene.north.submits(new NoticeRequest.ChangeState(hawk, NoticeStatus.NONCONFORMING));

    var _ = declareAsFlown();
    scene.playUntil(60);

    assertThat(scene.south.api().notices().notice(hawk).orElseThrow().state())
        .isEqualTo(NoticeStatus.ACTIVATED);
    assertThat(isFree(0, 4, 2_500, 120)).isFalse();
  }

  @Test
  void plainRouteAtAnotherLevelGetsThatLevelAndItsConflict() {
    var _ = scene.aircraft("HAWK1", 0, -20).flies(0, 300, 15_000).at(10).heightTo(17_000);
    declareBoth(
        crossing("HAWK1", true, 0),
        block("ORLAN1", SceneArea.circle(3).around(0, 15).between(16_900, 18_000)));
    activate(scene.north, hawk);
    scene.playUntil(70);

    TakeOffAnswer answer = declareAsFlown();
    scene.playUntil(120);

    assertThat(answer.result()).isEqualTo(TakeOffResult.NO_MOVE);
    assertThat(answer.reasons().toString())
        .contains("FL170", "in the way")
        .doesNotContain("direct");
    assertConforms();
    assertThat(conflict(scene.south).otherEntity()).isEqualTo(hawk);
  }

  @Test
  void driftingOrbitWidensItsStayAndKeepsItsEnd() {
    var _ =
        scene
            .aircraft("HAWK1", 3, 0)
            .flies(0, 300, 15_000)
            .turns(3)
            .driftsEast(60)
            .at(150)
            .driftsEast(0);
    launch(patrol(-900));
    scene.north.submits(new NoticeRequest.CorrectTakeOff(hawk, at(-900).toString()));
    var end = legs().getLast().span().end();
    scene.playUntil(195);
    scene.mustHaveSounded(0, 195, OFF_PLAN);

    TakeOffAnswer answer = declareAsFlown();
    scene.playUntil(460);

    assertThat(answer.reasons().toString()).contains("becomes wider", "instead of 8 NM");
    assertConforms();
    scene.mustNotHaveSounded(200, 460, "");
    assertThat(legs().getLast().span().end()).isBetween(end.minusSeconds(2), end.plusSeconds(2));
  }

  @Test
  void orbitFarFromItsCircleMovesIt() {
    var _ = scene.aircraft("HAWK1", 0, 0).flies(90, 300, 15_000).at(150).turns(3);
    launch(block("HAWK1", SceneArea.circle(3).between(14_000, 16_000)));
    scene.playUntil(190);

    TakeOffAnswer answer = declareAsFlown();
    scene.playUntil(330);

    assertThat(answer.reasons().toString()).contains("stay moves");
    assertConforms();
    assertThat(isFree(-3, 0, 15_000, 900)).isTrue();
  }

  @Test
  void aircraftThatAvoidsWeatherIsProtectedOnItsWayBack() {
    var _ =
        scene
            .aircraft("HAWK1", 0, 0)
            .flies(0, 300, 15_000)
            .at(10)
            .turnsTo(310, -3)
            .at(135)
            .turnsTo(12, 3);
    launch(sortie(DOG_LEG, 0));
    scene.playUntil(85);

    TakeOffAnswer answer = declareAsFlown();
    scene.playUntil(300);

    assertThat(answer.reasons().toString()).contains("not heading for any point");
    assertConforms();
    scene.mustHaveSoundedOnly(OFF_PLAN);
  }

  @Test
  void answerIsNotAcceptedOnceTheAircraftDoesSomethingElse() {
    var _ =
        scene
            .aircraft("HAWK1", 0, 0)
            .flies(0, 300, 15_000)
            .at(20)
            .turnsTo(46.5, 3)
            .at(75)
            .turnsTo(120, 3);
    launch(sortie(DOG_LEG, 0));
    scene.playUntil(65);
    TakeOffAnswer answer = check();
    scene.playUntil(110);

    assertThat(scene.north.api().submit(accept(answer)).done()).isFalse();
    assertThat(answer().reasons().toString()).contains("not heading for any point");
    assertThat(own().version()).isEqualTo(1);
  }

  @Test
  void broadFlightSendsNothingWhileItsBlocksContainTheAircraft() {
    var _ = scene.aircraft("HAWK1", 3, 0).flies(0, 300, 15_000).turns(3).at(30).heightTo(16_000);
    String legs =
        "%s [FL150, stay 10 min, 8 NM] [FL150-170, stay 20 min, 8 NM]".formatted(place(0, 0));
    launch(sortie(legs, 0).toBuilder().broad(true).build());
    scene.playUntil(70);
    var disclosures = scene.south.api().disclosures().disclosures(1_000);

    TakeOffAnswer answer = declareAsFlown();
    scene.playUntil(100);

    assertThat(answer.reasons().toString()).contains("FL160").doesNotContain("learn where");
    assertThat(own().version()).isEqualTo(1);
    assertThat(scene.south.api().disclosures().disclosures(1_000)).isEqualTo(disclosures);
    assertConforms();
  }

  @Test
  void broadFlightThatHasLeftItsBlocksDeclaresOnlyLargerBlocks() {
    var _ = scene.aircraft("HAWK1", 3, 0).flies(0, 300, 15_000).turns(3).at(10).heightTo(19_000);
    String legs = "%s [FL150, stay 30 min, 8 NM]".formatted(place(0, 0));
    launch(sortie(legs, 0).toBuilder().broad(true).build());
    scene.playUntil(150);
    assertThat(isFree(0, 0, 19_000, 600)).isTrue();

    TakeOffAnswer answer = declareAsFlown();

    assertThat(answer.cautions().toString()).contains("amends the blocks");
    assertConforms();
    assertThat(isFree(0, 0, 19_000, 600)).isFalse();
    assertSouthHasOnlyBlocks();
  }

  @Test
  void scrambleOfABroadPartyDeclaresOnlyBlocks() {
    SceneAircraft aircraft = scene.aircraft("HAWK1", 0, 2).flies(0, 420, 16_000);
    scene.set("disclosure", "broad");
    scene.set("aircraft", Map.of("ours", List.of(aircraft.address())));
    scene.playUntil(30);
    long strip = scene.north.api().ownAircraft().strips().getFirst().number();

    scene.north.submits(new NoticeRequest.Scramble(strip, place(0, 50), "FL160", null));
    play(10);

    hawk = scene.south.api().notices().notices(false).getFirst().entity();
    assertConforms();
    assertThat(isFree(0, 50, 16_000, 700)).isFalse();
    assertSouthHasOnlyBlocks();
  }

  @Test
  void arrangementThatTheDeviationHasEndedStaysEndedAndCanBeProposedAgain() {
    var _ = scene.aircraft("HAWK1", 28, 0).flies(90, 300, 17_000).at(30).turns(3);
    launchBoth();
    var _ = arrangeLevels();
    scene.playUntil(55);
    scene.north.submits(new NoticeRequest.ChangeState(hawk, NoticeStatus.NONCONFORMING));

    TakeOffAnswer answer = declareAsFlown();
    play(5);

    assertThat(answer.cautions().toString()).contains("stays ended", "Propose it again");
    assertConforms();
    assertThat(requireNonNull(conflict(scene.south).arrangement()).state())
        .isEqualTo(ArrangementState.ENDED);
    var _ = arrange(words("North stays east."));
  }

  @Test
  void flightThatConformsOrIsUnseenOrHasAnUntoldChangeIsRefused() {
    var _ = scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000).at(50).vanishes();
    launch(sortie(DOG_LEG, 0));
    scene.playUntil(30);
    assertThat(refusalOf(asFlown())).contains("is flying as declared");

    scene.north.submits(
        new NoticeRequest.ChangeInFlight(hawk, FlightChange.LEVEL, "FL190", true, null, null));
    scene.north.submits(accept(answer()));
    assertThat(refusalOf(asFlown())).contains("yet to be told");

    scene.playUntil(80);
    assertThat(refusalOf(asFlown())).contains("trusted track");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void scrambleIsDeclaredFromItsStripWithTwoEntries(boolean hasCallSign) {
    SceneAircraft aircraft =
        scene.aircraft("HAWK1", 0, 2).flies(0, 420, 3_000).sendsCallsign(hasCallSign);
    aircraft.heightTo(16_000, 6_000).at(40).turnsTo(45, 3);
    scene.set("aircraft", Map.of("ours", List.of(aircraft.address())));
    scene.set("bases", Map.of("home", Map.of("position", place(0, 0), "elevation", "500 ft")));
    scene.playUntil(30);
    long strip = scene.north.api().ownAircraft().strips().getFirst().number();
    var request = new NoticeRequest.Scramble(strip, place(30, 37), "FL160", null);
    assertThat(refusalOf(new NoticeRequest.Scramble(strip + 1, place(30, 37), "FL160", null)))
        .contains("No such aircraft");
    assertThat(
            refusalOf(new NoticeRequest.Scramble(strip, place(30, 37) + " [land]", "FL160", null)))
        .isNotEmpty();
    assertThat(refusalOf(new NoticeRequest.Scramble(strip, place(30, 37), "FL160, 900 kt", null)))
        .contains("one level");

    assertThat(scene.north.api().submit(request).done()).isTrue();
    assertThat(refusalOf(request)).contains("already has a flight");
    scene.playUntil(240);

    hawk = scene.south.api().notices().notices(false).getFirst().entity();
    assertConforms();
    scene.assertSounds().isEmpty();
    assertThat(legs().getLast().kind()).isEqualTo(EnteredSortie.Kind.LANDING);
    assertThat(isFree(30, 37, 16_000, 700)).isFalse();
    assertThat(isFree(30, 37, 8_000, 700)).isTrue();
  }

  private NoticeRequest.Declare sortie(String legs, int startS) {
    var route =
        new NoticeRequest.Route(List.of(legs), null, null, null, at(startS).toString(), null, null);
    return NoticeRequest.Declare.builder("transit").label("HAWK1").route(route).build();
  }

  private void launch(NoticeRequest.Declare flight) {
    hawk = declare(scene.north, flight);
    activate(scene.north, hawk);
  }

  private NoticeRequest asFlown() {
    return new NoticeRequest.ChangeInFlight(hawk, FlightChange.AS_FLOWN);
  }

  private TakeOffAnswer check() {
    scene.north.submits(asFlown());
    return answer();
  }

  private NoticeRequest accept(TakeOffAnswer answer) {
    return new NoticeRequest.AcceptTakeOff(hawk, TakeOffChoice.NOW, answer.id());
  }

  private TakeOffAnswer declareAsFlown() {
    TakeOffAnswer answer = check();
    Reply reply = scene.north.api().submit(accept(answer));
    assertThat(reply.done()).as(() -> answer + " has become " + answer()).isTrue();
    play(2);
    return answer;
  }

  private String refusalOf(NoticeRequest request) {
    Reply reply = scene.north.api().submit(request);
    assertThat(reply.done()).as("%s", reply.sentence()).isFalse();
    return reply.sentence().toString();
  }

  private FlightViews.Notice own() {
    return scene.north.api().notices().notice(hawk).orElseThrow();
  }

  private List<EnteredSortie.Leg> legs() {
    return requireNonNull(
            scene.north.api().notices().enteredFlight(hawk, own().version()).orElseThrow().sortie())
        .legs();
  }

  private void assertConforms() {
    assertThat(scene.south.api().notices().notice(hawk).orElseThrow().state())
        .isEqualTo(NoticeStatus.ACTIVATED);
    assertThat(scene.north.api().ownAircraft().conformance().getFirst().state().name())
        .isIn("INSIDE", "LEAVING");
    scene.assertListed("OFF_PLAN").isEmpty();
  }

  /** Asserts that South has been given volumes, and that all their corners are on the grid. */
  private void assertSouthHasOnlyBlocks() {
    assertThat(scene.north.api().disclosures().givenVolumes(hawk))
        .isNotEmpty()
        .allMatch(DisclosureViews.GivenVolumes::broad);
    assertThat(own().volumes())
        .flatMap(FlightViews.Volume::outlineLatLngNanodegrees)
        .isNotEmpty()
        .allMatch(each -> Math.abs(Math.IEEEremainder((double) each, 5e8)) <= 1_000);
  }

  private boolean isFree(double x, double y, int feet, int second) {
    SceneArea probe =
        SceneArea.circle(1)
            .around(x, y)
            .between(feet - 100, feet + 100)
            .from(second - 10)
            .until(second + 10);
    return scene.south.api().flightChecks().checkFlight(block("PROBE", probe)).free();
  }
}
