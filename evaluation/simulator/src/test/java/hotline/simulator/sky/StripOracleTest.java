package hotline.simulator.sky;

import static hotline.simulator.sky.SceneArea.circle;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.TrafficRequest;
import hotline.api.view.NoticeStatus;
import hotline.api.view.StripViews.AircraftStrip;
import hotline.api.view.StripViews.StripState;
import hotline.testkit.GateTest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays sorties in which aircraft take off, land, fly again, change feeds and vanish, while the
 * officer activates, amends and ends flights and edits members at any moment, and the node may
 * restart. At the end, every aircraft that was ours in flight is checked, has landed, or has
 * sounded as lost, according to what it truly did. {@code -Dhotline.skies=FIRST,COUNT} selects
 * other seeds.
 */
@GateTest
class StripOracleTest {
  private static final int FLIGHTS = 5;
  private static final int DURATION_S = 420;

  /** Every aircraft is airborne by this time, and no name is removed before it. */
  private static final int AIRBORNE_S = 70;

  private enum Fate {
    FLIES_ON,
    LANDS,
    FLIES_AGAIN,
    CHANGES_FEED,
    VANISHES,
    VANISHES_ON_ITS_SECOND_SORTIE
  }

  static LongStream seeds() {
    return SkyOracleTest.seeds(2, 10, 10);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everyAircraftThatFlewIsAccountedFor(long seed) {
    var random = new SplittableRandom(seed);
    try (var scene = new Scene()) {
      Map<SceneAircraft, Fate> fates = new LinkedHashMap<>();
      for (int i = 0; i < 2 * FLIGHTS; i++) {
        Fate fate = List.of(Fate.values()).get(random.nextInt(Fate.values().length));
        fates.put(
            fly(scene.aircraft("HAWK" + i, flightX(i) + 12 * (i % 2) - 6, 0), fate, random), fate);
      }
      List<SceneAircraft> fleet = List.copyOf(fates.keySet());
      NavigableMap<Integer, Runnable> actions = new TreeMap<>();
      for (int i = 0; i < fleet.size(); i += 2) {
        SceneAircraft leader = fleet.get(i);
        scene.north.declares(circle(22).around(flightX(i), 5), leader, fleet.get(i + 1));
        planActions(scene, leader, circle(23).around(flightX(i), 5), random, actions);
      }
      if (random.nextBoolean()) {
        actions.putIfAbsent(random.nextInt(AIRBORNE_S, 280), scene::restartNorth);
      }
      actions.forEach((second, action) -> {
        scene.playUntil(second);
        action.run();
      });
      scene.playUntil(DURATION_S);
      List<AircraftStrip> strips = scene.north.api().ownAircraft().strips();
      fates.forEach((aircraft, fate) -> {
        boolean isLost = fate == Fate.VANISHES || fate == Fate.VANISHES_ON_ITS_SECOND_SORTIE;
        assertThat(strips)
            .filteredOn(each -> each.name().equals(aircraft.callsign) && each.track() != null)
            .extracting(AircraftStrip::state)
            .as("%s, which %s, among %s", aircraft.callsign, fate, strips)
            .containsExactly(
                isLost
                    ? StripState.NOT_SEEN
                    : fate == Fate.LANDS ? StripState.LANDED : StripState.AIRBORNE);
        if (isLost) {
          scene.mustHaveSounded(0, DURATION_S, "OWN_AIRCRAFT_LOST.*" + aircraft.callsign);
        } else {
          scene.mustNotHaveSounded(0, DURATION_S, "OWN_AIRCRAFT_LOST.*" + aircraft.callsign);
        }
      });
    }
  }

  /** Returns how many NM east of the origin the flight of an aircraft is. */
  private static int flightX(int aircraft) {
    return 60 * Math.floorDiv(aircraft, 2);
  }

  private static SceneAircraft fly(SceneAircraft aircraft, Fate fate, RandomGenerator random) {
    int takeOffS = random.nextInt(5, AIRBORNE_S - 15);
    int eventS = random.nextInt(AIRBORNE_S + 10, 150);
    aircraft.isParked().at(takeOffS).onGround(false).speedTo(120).heightTo(1_200);
    switch (fate) {
      case FLIES_ON -> {}
      case VANISHES -> aircraft.at(eventS).vanishes();
      case CHANGES_FEED ->
          aircraft.at(eventS).vanishes().at(eventS + random.nextInt(1, 40)).seenBy(SceneFeed.RADAR);
      case LANDS, FLIES_AGAIN, VANISHES_ON_ITS_SECOND_SORTIE -> {
        aircraft.at(eventS).heightTo(500, 1_400).speedTo(0, 4).at(eventS + 32).onGround(true);
        aircraft.at(eventS + 45).vanishes();
        if (fate != Fate.LANDS) {
          aircraft
              .at(eventS + random.nextInt(50, 130))
              .seenBy(SceneFeed.ADSB)
              .onGround(false)
              .speedTo(120)
              .heightTo(4_000);
        }
        if (fate == Fate.VANISHES_ON_ITS_SECOND_SORTIE) {
          aircraft.at(320).vanishes();
        }
      }
    }
    return aircraft;
  }

  private static void planActions(
      Scene scene,
      SceneAircraft leader,
      SceneArea amended,
      RandomGenerator random,
      Map<Integer, Runnable> actions) {
    int endS = random.nextInt(AIRBORNE_S + 1, 400);
    if (random.nextInt(4) > 0) {
      actions.putIfAbsent(endS, () -> scene.north.ends(leader));
    }
    if (random.nextInt(4) > 0) {
      actions.putIfAbsent(
          random.nextInt(endS), () -> scene.north.changesState(leader, NoticeStatus.ACTIVATED));
    }
    if (random.nextBoolean()) {
      actions.putIfAbsent(random.nextInt(endS), () -> scene.north.amends(leader, amended));
    }
    if (random.nextBoolean()) {
      var request =
          new TrafficRequest.FlownBy(
              scene.north.flightId(leader),
              random.nextBoolean() ? null : "OTHER",
              null,
              null,
              null,
              List.of());
      actions.putIfAbsent(random.nextInt(AIRBORNE_S, endS), () -> scene.north.submits(request));
    }
  }
}
