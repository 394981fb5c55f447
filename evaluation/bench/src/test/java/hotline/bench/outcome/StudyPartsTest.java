package hotline.bench.outcome;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import hotline.bench.outcome.DayEncounter.Ending;
import hotline.bench.outcome.DayEncounter.Origin;
import hotline.bench.outcome.FlownPath.Box;
import hotline.flight.FlightAirspace;
import hotline.planner.Displacement;
import hotline.testkit.LongTest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Tests the parts of the study. */
@LongTest
class StudyPartsTest extends StraightFlights {
  private static final Premises NONE_FOLLOWS = new Premises(60, 0);

  @Test
  void entryAgreesWithBruteForce() {
    var random = new SplittableRandom(1);
    int collisions = 0;
    for (int i = 0; i < 300; i++) {
      FlownPath one = path(0, 0, 20_000, random.nextInt(360), random.nextInt(40, 320), 0);
      FlownPath other =
          path(
              random.nextInt(-300, 300),
              random.nextInt(-300, 300),
              20_000 + random.nextInt(-150, 150),
              random.nextInt(360),
              random.nextInt(40, 320),
              random.nextInt(-1, 2) * 20);
      double least = leastByBruteForce(one, other);
      if (Math.abs(least - 1) > 0.03) {
        assertThat(one.entryS(other, Box.NEAR_COLLISION) != FlownPath.NEVER).isEqualTo(least < 1);
        collisions += least < 1 ? 1 : 0;
      }
    }
    assertThat(collisions).isBetween(30, 270);
  }

  @Test
  void leastDistanceIsAShareOfTheMinima() {
    assertThat(level(0).leastShare(path(4_630, 0, 20_000, 180, 200, 0), 0, DURATION_S))
        .isCloseTo(0.5, within(0.01));
  }

  @Test
  void pilotTurnsWhenThePhraseArrives() {
    FlownPath path = told(level(0), "turn left 60 degrees");
    assertThat(path.trackDegreesAt(99)).isCloseTo(0, within(0.1));
    assertThat(path.trackDegreesAt(115)).isCloseTo(-20.3, within(0.5));
    assertThat(path.trackDegreesAt(200)).isCloseTo(-60, within(0.1));
    assertThat(path.speedMpsAt(200)).isCloseTo(200, within(0.5));
  }

  @Test
  void pilotUnderstandsEachChangeOfLevel() {
    FlownPath climbing = path(0, 0, 20_000, 0, 200, 10);
    assertThat(told(level(0), "descend to flight level 190").feetAt(140)).isEqualTo(19_000);
    assertThat(told(climbing, "descend, lose 1,400 feet from present level").feetAt(300))
        .isEqualTo(16_600);
    assertThat(told(climbing, "stop climb, within 400 feet of present level").feetAt(300))
        .isEqualTo(18_400);
  }

  @Test
  void cancelledClimbStopsWhereItIs() {
    var aircraft = new Aircraft(sortie(1, true, level(0), -1), true);
    aircraft.call("climb to flight level 220", Days.START_S + 100);
    aircraft.call(Aircraft.CANCEL, Days.START_S + 120);
    aircraft.flyUntil(Days.START_S + 200);
    assertThat(aircraft.path().feetAt(Days.START_S + 400)).isEqualTo(20_500);
  }

  @Test
  void weightsAgreeWithTheRateOfCrossingFlights() {
    // At right angles and 200 m/s, the take-offs must be within 152.4 m * sqrt(2) / 200 m/s of
    // each other, which leaves three whole seconds. Half of all pairs are of different flights.
    var days = new Days(List.of(precise(0, level(0)), precise(1, level(90))), 16, 1);
    assertThat(days.collisionsPerHour()).isCloseTo(100 * 0.5 * 3 / 3_600, within(0.006));
    assertThat(days.weightOfChance() * days.collisionsPerHour())
        .isCloseTo(100 / 81.0, within(0.001));
  }

  /** Each day has many light events, and on average a quarter of an event of the weight 18. */
  @Test
  void intervalCoversTheTrueRatio() {
    var random = new SplittableRandom(1);
    var withoutLine = new double[100];
    Arrays.fill(withoutLine, 25);
    int covered = 0;
    for (int study = 0; study < 400; study++) {
      var days = new double[100];
      Arrays.setAll(days, _ -> random.nextInt(11) + (random.nextInt(4) == 0 ? 18 : 0));
      RiskRatio.Interval interval = RiskRatio.of(days, days, withoutLine).interval().orElseThrow();
      covered += interval.low() <= 9.5 / 25 && 9.5 / 25 <= interval.high() ? 1 : 0;
    }
    assertThat(covered).isBetween(368, 392);
  }

  @Test
  void fewNearCollisionsGetNoInterval() {
    var withoutLine = new double[100];
    Arrays.fill(withoutLine, 25);
    var days = new double[100];
    assertThat(RiskRatio.of(days, days, withoutLine)).isEqualTo(new RiskRatio(0, Optional.empty()));
    Arrays.fill(days, 0, 30, 1);
    assertThat(RiskRatio.of(days, days, withoutLine).interval()).isPresent();
    days[30] = 18;
    assertThat(RiskRatio.of(days, days, withoutLine).interval()).isEmpty();
  }

  @Test
  void quickTestRulesOutNoShiftThatNearlyCollides() {
    var random = new SplittableRandom(1);
    int collisions = 0;
    for (int i = 0; i < 2_000; i++) {
      // The paths cross at any time of either flight, including its first and its last seconds.
      int mps = random.nextInt(40, 320);
      FlownPath one = path(0, mps * random.nextInt(-310, 130), 20_000, 0, mps, 0);
      int laterS = random.nextInt(-130, 310);
      FlownPath other = path(300.0 * laterS, 0, 20_000, 90, 300, 0);
      for (int shiftS = -450; shiftS < 450; shiftS++) {
        if (one.collidesWith(other.delayed(shiftS))) {
          collisions++;
          assertThat(one.mayCollide(other.delayed(shiftS + random.nextInt(-10, 11)), 10)).isTrue();
        }
      }
    }
    assertThat(collisions).isGreaterThan(100);
    assertThat(level(0).mayCollide(level(90).delayed(60), 10)).isFalse();
  }

  @Test
  void watchThatNobodyFollowsChangesNothing() {
    DayEncounter.Result result = fly(headOn(), NONE_FOLLOWS);
    assertThat(result)
        .isEqualTo(new DayEncounter.Result(Ending.NOT_FOLLOWED, List.of(), false, false));
  }

  @Test
  void watchThatIsFollowedClearsAHeadOnPair() {
    assertThat(fly(headOn(), ALL_FOLLOW).ending()).isEqualTo(Ending.CLEAR);
  }

  @Test
  void watchOfOwnAircraftHelpsOnlyWithSharedPositions() {
    assertThat(fly(declaredHeadOn(ACCEPTS), ALL_FOLLOW, Arm.Watch.OWN).ending())
        .isEqualTo(Ending.NO_SOUND);
    assertThat(fly(declaredHeadOn(ACCEPTS), ALL_FOLLOW, Arm.Watch.SHARED).ending())
        .isEqualTo(Ending.CLEAR);
    assertThat(fly(declaredHeadOn(ACCEPTS), NONE_FOLLOWS, Arm.Watch.SHARED).ending())
        .isEqualTo(Ending.NOT_FOLLOWED);
  }

  @Test
  void positionsOfUndeclaredFlightsAreNotShared() {
    assertThat(fly(headOn(), ALL_FOLLOW, Arm.Watch.SHARED).ending()).isEqualTo(Ending.NO_SOUND);
    assertThat(fly(declaredHeadOn(UNDECLARED), ALL_FOLLOW, Arm.Watch.SHARED).ending())
        .isEqualTo(Ending.CLEAR);
  }

  /** Three seconds of a take-off lead to the collision, whether 60 or 660 are possible. */
  @Test
  void moveOntoTheOtherPartysLevelCountsByItsSeconds() {
    StudiedFlight north = declared(sortie(1, true, level(0), -1));
    StudiedFlight moved = north.after(new Displacement(1_000, 0), north.airspace(), 0);
    StudiedFlight south = sortie(2, false, path(0, 0, 21_000, 90, 200, 0), -1);
    assertThat(find(moved, declared(south)))
        .singleElement()
        .matches(each -> each.origin() == Origin.CHANCE && each.weight() == 100 * 3 / 60.0);
    assertThat(find(south, moved))
        .singleElement()
        .matches(each -> each.origin() == Origin.CHANCE && each.weight() == 100 * 3 / 660.0);
  }

  /** One aircraft levels off 1,000 ft below the other, a minute before they pass. */
  @Test
  void passThatKeepsTheMinimaButIsAdvisedIsFlown() {
    FlownPath climbing = path(0, 0, 20_500, 180, 200, 25).toLevel(19_000, 0);
    StudiedFlight north = sortie(1, true, level(0), -1);
    StudiedFlight south = sortie(2, false, climbing, -1);
    var pass = new DayEncounter(Origin.WIDER, north, south, Days.START_S + MIDDLE_S, 100);
    assertThat(fly(pass, ALL_FOLLOW).hasManoeuvred()).as("advice is flown").isTrue();
    assertThat(find(north, south)).as("the study flies this pass").isNotEmpty();
  }

  private static DayEncounter headOn() {
    return find(sortie(1, true, level(0), 0), sortie(2, false, level(180), 0)).getFirst();
  }

  /** Returns a drawn pair of which North's flight is declared, and nothing has been moved. */
  private static DayEncounter declaredHeadOn(StudiedFlight.Conduct ofSouth) {
    StudiedFlight south = headOn().second();
    return find(declared(headOn().first()), ofSouth.isDeclared() ? declared(south) : south)
        .getFirst();
  }

  private static StudiedFlight declared(StudiedFlight flight) {
    return flight.with(
        FlightAirspace.exact(flight.draw().plannedRouteOf(flight.draw().recorded())));
  }

  private static FlownPath told(FlownPath path, String words) {
    var aircraft = new Aircraft(sortie(1, true, path, -1), true);
    aircraft.call(words, Days.START_S + 100);
    aircraft.flyUntil(Days.START_S + 100);
    return aircraft.path().delayed(-Days.START_S);
  }

  /** Returns the least distance as a share of the box, from a hundred samples in each second. */
  private static double leastByBruteForce(FlownPath one, FlownPath other) {
    List<double[]> offsets = new ArrayList<>();
    for (int atS = Premises.RUN_UP_S; atS <= DURATION_S; atS++) {
      var here = one.positionAt(atS, 0, 0);
      var there = other.positionAt(atS, 0, 0);
      double scale = FlownPath.METRES_PER_DEGREE / 1e9 / 152.4;
      offsets.add(
          new double[] {
            scale * (double) (here.lngNanodegrees() - there.lngNanodegrees()),
            scale * (double) (here.latNanodegrees() - there.latNanodegrees()),
            (one.feetAt(atS) - other.feetAt(atS)) / 100
          });
    }
    double least = Double.POSITIVE_INFINITY;
    for (int i = 1; i < offsets.size(); i++) {
      double[] from = offsets.get(i - 1);
      double[] to = offsets.get(i);
      for (int step = 0; step < 100; step++) {
        double x = from[0] + (to[0] - from[0]) * step / 100;
        double y = from[1] + (to[1] - from[1]) * step / 100;
        double z = from[2] + (to[2] - from[2]) * step / 100;
        least = Math.min(least, Math.max(x * x + y * y, z * z));
      }
    }
    return Math.sqrt(least);
  }
}
