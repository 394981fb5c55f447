package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PlanRequest;
import hotline.api.view.NoticeStatus;
import hotline.api.view.StripViews.StripState;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Flies sorties that are declared with their legs, from the take-off to the landing. */
@GateTest
class DeclaredSortieScenesTest extends OwnAircraftScenes {
  /** What a simulated node lists without any flight. */
  private static final Set<ItemKind> STANDING_KINDS =
      Set.of(ItemKind.LINE_UNTESTED, ItemKind.NODE_WARNING, ItemKind.NO_WATCH);

  private static final String BASE = place(0, 0);

  /** Takes seven minutes to the orbit, stays there for three, and lands at 1,020 s. */
  private static final String PATROL =
      "%s [take off 500 ft, 240 kt, rate 3000 ft/min] to %s [FL060, stay 3 min, radius 4 NM]"
          .formatted(BASE, place(0, 28));

  private static final String RETURN = " to %s [FL060, land 500 ft]".formatted(BASE);

  /** Stands 6 NM from its base from 180 to 420 s, and is back at 600 s. */
  private static final String SHUTTLE =
      "%s [take off 500 ft, 120 kt, rate 1000 ft/min] to %s [1500 ft AMSL, land 600 ft, stay 4 min] to %s [land 500 ft]"
          .formatted(BASE, place(0, 6), BASE);

  /** Lands 8 NM from its base at 120 s. */
  private static final String FERRY =
      "%s [take off 500 ft, 240 kt] to %s [FL020, land 500 ft]".formatted(BASE, place(0, 8));

  private static String place(double x, double y) {
    return SceneArea.place(x, y).typedPlace();
  }

  /** Adds an aircraft that takes off to the north at second 0. */
  private SceneAircraft departing(double knots, double feet, double rateFpm) {
    var aircraft = scene.aircraft("HAWK1", 0, 0).isParked();
    return aircraft.at(2).onGround(false).speedTo(knots, 20).heightTo(feet, rateFpm);
  }

  private SceneAircraft shuttle() {
    SceneAircraft ours = departing(120, 1_500, 1_000).at(125).heightTo(600);
    ours.at(175).speedTo(0, 8).at(190).onGround(true).at(300).turnsTo(180, 10);
    ours.at(420).onGround(false).speedTo(120, 20).heightTo(1_500);
    return ours.at(540).heightTo(500).at(595).speedTo(0, 8).at(610).onGround(true);
  }

  @ParameterizedTest
  @CsvSource({"exact, 1, 3000", "broad, -1, 9000"})
  void patrolRaisesNothing(String disclosure, int side, int rateFpm) {
    scene.set("disclosure", disclosure);
    SceneAircraft ours = departing(240, 6_000, rateFpm).at(420).turns(3 * side);
    ours.at(600).turnsTo(180 + 30 * side, 3 * side).at(676).turnsTo(180, -3 * side);
    ours.at(1_000 - 5_000 * 60 / rateFpm).heightTo(1_000).at(1_005).heightTo(500, 1_200);
    ours.speedTo(140, 5).at(1_030).onGround(true).speedTo(0);
    scene.north.launchesSortie(PATROL + RETURN, ours);

    assertQuietUntil(1_030);
    assertLandedAt(1_070, disclosure);
  }

  @ParameterizedTest
  @ValueSource(strings = {"exact", "broad"})
  void helicopterRaisesNothingWhenItStopsOnTheGround(String disclosure) {
    scene.set("disclosure", disclosure);
    scene.north.launchesSortie(SHUTTLE, shuttle());

    assertQuietUntil(605);
    assertLandedAt(640, disclosure);
  }

  @ParameterizedTest
  @ValueSource(strings = {"exact", "broad"})
  void droneRaisesNothingOverItsBase(String disclosure) {
    scene.set("disclosure", disclosure);
    SceneAircraft ours = departing(50, 1_500, 600).turns(-3);
    ours.at(255).heightTo(500).at(355).onGround(true).speedTo(0).turns(0);
    scene.north.launchesSortie(
        "%s [take off 500 ft] to %s [1000 ft AMSL-2000 ft AMSL, stay 6 min, radius 1 NM] to %s [land 500 ft]"
            .formatted(BASE, BASE, BASE),
        ours);

    assertQuietUntil(350);
    assertLandedAt(390, disclosure);
  }

  @Test
  void stayingTooLongSoundsAndIsNotTakenForALateDeparture() {
    scene.leaveStepsToOfficer();
    scene.north.launchesSortie(PATROL + RETURN, departing(240, 6_000, 3_000).at(420).turns(3));
    assertQuietUntil(600);
    scene.playUntil(800);

    scene.mustHaveSounded(630, 800, "OFF_PLAN.*HAWK1");
    scene.assertListed("LATE").singleElement().matches(each -> each.matches("staying longer"));
  }

  /** The blocks still protect the aircraft, and the node moves the stay with it. */
  @Test
  void broadSortieThatStaysTooLongIsSilentButIsCheckedAgainstKeepOuts() {
    scene.set("disclosure", "broad");
    scene.north.launchesSortie(PATROL, departing(240, 6_000, 3_000).at(420).turns(3));
    assertQuietUntil(800);

    scene.north.closes(SceneArea.circle(3).around(0, 28));
    assertThat(scene.north.api().keepOuts().keepOutsInEffect().getFirst().flights())
        .containsExactly("HAWK1");
  }

  @Test
  void delayWithinTheDeclaredMarginRaisesNothing() {
    var ours = scene.aircraft("HAWK1", 0, 0).isParked();
    ours.at(120).onGround(false).speedTo(240, 20).heightTo(6_000);
    scene.north.launchesSortie(PATROL.replace("240 kt", "240 kt, margin 3 min"), ours);

    assertQuietUntil(490);
  }

  @Test
  void helicopterThatStopsBelowTheCoverageIsOnlyCountedAsUnseen() {
    scene.north.launchesSortie(
        SHUTTLE, shuttle().at(160).vanishes().at(445).seenBy(SceneFeed.ADSB));

    assertQuietUntil(480, ItemKind.UNSEEN_FLIGHTS);
    assertStates(StripState.AIRBORNE);
  }

  @Test
  void helicopterThatIsNotSeenAgainAfterItsStopSounds() {
    scene.north.launchesSortie(SHUTTLE.replace("4 min", "1 min"), shuttle().at(160).vanishes());
    assertQuietUntil(440, ItemKind.UNSEEN_FLIGHTS);
    scene.playUntil(590);

    scene.mustNotHaveSounded(0, 559, "");
    scene.mustHaveSounded(560, 590, "OWN_AIRCRAFT_LOST.*HAWK1");
  }

  @Test
  void lossOfTheTrackJustBeforeTheLandingIsSilent() {
    scene.north.launchesSortie(FERRY, departing(240, 2_000, 3_000).at(90).vanishes());
    scene.playUntil(200);

    scene.assertSounds().isEmpty();
    scene.mustList("EXPECTED_LOSSES");
  }

  @Test
  void broadSortieThatFliesOnInsteadOfLandingSounds() {
    scene.set("disclosure", "broad");
    scene.north.launchesSortie(FERRY, departing(240, 2_000, 3_000));
    scene.playUntil(260);

    scene.mustHaveSounded(120, 260, "OFF_PLAN.*HAWK1");
  }

  @Test
  void landingFreesTheLegsThatHaveBeenFlownAndNoOthers() {
    scene.north.launchesSortie(SHUTTLE.replace("120 kt", "120 kt, margin 10 min"), shuttle());
    scene.playUntil(300);
    assertThat(isInTheWayAt(0)).as("the return is still to be flown").isTrue();
    scene.playUntil(650);
    assertThat(isInTheWayAt(0)).isFalse();
  }

  @Test
  void presumedLandingFreesNothing() {
    scene.north.launchesSortie(
        FERRY.replace("240 kt", "240 kt, margin 10 min"),
        departing(240, 2_000, 3_000).at(90).vanishes());
    scene.playUntil(200);
    assertThat(isInTheWayAt(8)).isTrue();
  }

  /** Returns whether Check names an own flight for a low block north of the base. */
  private boolean isInTheWayAt(double northNm) {
    var block =
        new NoticeRequest.Volume(
            List.of(place(0, northNm)), "1 NM", "FL010", "FL020", "now", "for 1 min", null);
    var flight = NoticeRequest.Declare.builder("transit").volumes(List.of(block)).build();
    return !scene.north.api().flightChecks().checkFlight(flight).ownFlights().isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"nothing", "line", "keep-out"})
  void movedStayNewlyCrossesNoAgreedLineOrKeepOut(String inTheEast) {
    if (inTheEast.equals("line")) {
      scene.agreeOnRiver();
    }
    // South's block leaves room only to the east of the orbit, and so beyond the river.
    var block =
        new NoticeRequest.Volume(
            List.of(place(-52, 0)), "43 NM", "FL050", "FL400", "now", "for 3 h", null);
    scene.south.submits(NoticeRequest.Declare.builder("transit").volumes(List.of(block)).build());
    String text =
        "%s [FL210, 300 kt] to %s [stay 30 min, 4 NM] to %s"
            .formatted(place(-3, 60), place(-6, 0), place(-3, 61));
    var route = new NoticeRequest.Route(List.of(text), null, null, null, "+30min", null, null);
    scene.north.submits(NoticeRequest.Declare.builder("transit").route(route).build());
    if (inTheEast.equals("keep-out")) {
      var _ =
          scene.south.closes(
              SceneArea.circle(25).around(33, 0).between(0, 40_000).from(0).until(10_000));
    }
    scene.playUntil(10);
    scene.north.submits(new PlanRequest.Resolve(false, true));
    scene.playUntil(20);

    var plan = scene.north.api().planner().plan().orElseThrow();
    assertThat(plan.conflicts()).isEqualTo(1);
    assertThat(plan.moves()).hasSize(inTheEast.equals("nothing") ? 1 : 0);
  }

  /** Plays on, and asserts that there is one strip, no sound, and never an unexpected item. */
  private void assertQuietUntil(int endS, ItemKind... expected) {
    Map<ItemKind, Integer> firstSeconds = new TreeMap<>();
    for (int second = 5; second <= endS; second += 5) {
      scene.playUntil(second);
      for (ItemKind each : scene.listedKinds()) {
        firstSeconds.putIfAbsent(each, second);
      }
      assertThat(strips()).hasSize(1);
    }
    firstSeconds.keySet().removeAll(STANDING_KINDS);
    firstSeconds.keySet().removeAll(Set.of(expected));
    assertThat(firstSeconds).isEmpty();
    scene.assertSounds().isEmpty();
  }

  /** A broad flight is not ended before its blocks, because that would reveal its landing. */
  private void assertLandedAt(int second, String disclosure) {
    scene.playUntil(second);
    scene.assertSounds().isEmpty();
    assertStates(StripState.LANDED);
    assertThat(strips().getFirst().offer())
        .isEqualTo(disclosure.equals("exact") ? NoticeStatus.ENDED : null);
  }
}
