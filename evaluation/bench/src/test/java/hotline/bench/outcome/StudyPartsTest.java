package hotline.bench.outcome;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import hotline.bench.outcome.ArmTally.Sum;
import hotline.bench.outcome.DayEncounter.Ending;
import hotline.bench.outcome.DayEncounter.Origin;
import hotline.bench.outcome.FlownPath.Box;
import hotline.bench.outcome.StudiedFlight.Draw;
import hotline.planner.Displacement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Tests the parts of the study. */
class StudyPartsTest extends StraightFlights {
  private static final Premises NONE_FOLLOWS = new Premises("", 1, 10, 60, 0);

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
    var days = new Days(List.of(recorded(0, level(0)), recorded(1, level(90))), 16, 1);
    assertThat(days.collisionsPerHour()).isCloseTo(100 * 0.5 * 3 / 3_600, within(0.006));
    assertThat(days.weightOfChance() * days.collisionsPerHour()).isCloseTo(1.01, within(0.001));
  }

  @Test
  void intervalOfDrawnCollisionsAgreesWithPoisson() {
    var tally = new ArmTally();
    tally.add(Sum.DRAWN, 2_000);
    for (int i = 0; i < 10; i++) {
      tally.addCollisions(headOn(), Map.of("any", 1.0));
    }
    assertThat(2_000 * tally.riskRatioBound(false)).isCloseTo(4.80, within(0.1));
    assertThat(2_000 * tally.riskRatioBound(true)).isCloseTo(18.39, within(0.1));
  }

  /**
   * Simulates studies in which advice causes one collision on average, with a weight that is
   * typical of the Swiss recording. The interval must cover the true ratio even if none occurs.
   */
  @Test
  void intervalCoversARareCollisionOfGreatWeight() {
    DayEncounter drawn = headOn();
    var wider = new DayEncounter(Origin.WIDER, drawn.first(), drawn.second(), drawn.atS(), 356);
    var random = new SplittableRandom(1);
    int covered = 0;
    for (int study = 0; study < 200; study++) {
      var tally = new ArmTally();
      tally.add(Sum.DRAWN, 2_000);
      tally.allowFor(356 / 9.0);
      for (int i = 0; i < 2_000; i++) {
        if (random.nextInt(200) == 0) {
          tally.addCollisions(drawn, Map.of("any", 1.0));
        }
        tally.addCollisions(wider, random.nextInt(2_000) == 0 ? Map.of("", 356 / 9.0) : Map.of());
      }
      covered += tally.riskRatioBound(true) >= (10 + 356 / 9.0) / 2_000 ? 1 : 0;
    }
    assertThat(covered).isGreaterThanOrEqualTo(190);
  }

  @Test
  void watchThatNobodyFollowsChangesNothing() {
    DayEncounter.Result result = fly(headOn(), NONE_FOLLOWS);
    assertThat(result).isEqualTo(new DayEncounter.Result(Ending.NOT_FOLLOWED, 0, 0, false, false));
  }

  @Test
  void watchThatIsFollowedClearsAHeadOnPair() {
    assertThat(fly(headOn(), ALL_FOLLOW).ending()).isEqualTo(Ending.CLEAR);
  }

  @Test
  void planningWithoutDeclarationsChangesNothing() {
    List<StudiedFlight> day = List.of(headOn().first(), headOn().second());
    assertThat(new DayPlanning(day, false).afterTakeOffs(true, ALL_FOLLOW).sorties())
        .isEqualTo(day);
  }

  @Test
  void moveOntoTheOtherPartysLevelCountsByItsSeconds() {
    StudiedFlight south = sortie(2, false, path(0, 0, 21_000, 90, 200, 0), -1);
    assertThat(find(raised(sortie(1, true, level(0), -1)), south))
        .singleElement()
        .matches(each -> each.origin() == Origin.MOVED && each.weight() == 100 * 3 / 60.0);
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

  @Test
  void pilotWhoFollowsNothingDoesNotChangeLevelInFlight() {
    DayPlanning planning = lateCrossing();
    assertThat(planning.conflictCount()).isZero();
    DayPlanning flown = planning.afterTakeOffs(true, NONE_FOLLOWS);

    assertThat(flown.sorties()).extracting(StudiedFlight::moved).containsOnly(Displacement.NONE);
  }

  /** Both aircraft are airborne when the conflict appears, so neither can start later. */
  @Test
  void conflictAfterALateTakeOffIsResolvedByLevel() {
    DayPlanning planning = lateCrossing();
    assertThat(planning.afterTakeOffs(true, ALL_FOLLOW).sorties())
        .extracting(StudiedFlight::moved)
        .allMatch(each -> each.us() == 0)
        .anyMatch(each -> each.feet() != 0);
  }

  /** The flights are planned five minutes apart, and the first takes off five minutes late. */
  private static DayPlanning lateCrossing() {
    RecordedFlight north = recorded(1, path(0, -48_000, 20_000, 0, 200, 0));
    RecordedFlight south = recorded(2, path(-48_000, 0, 20_000, 90, 200, 0));
    return new DayPlanning(
        List.of(
            new StudiedFlight(new Draw(north, 1, true, true, Days.START_S, 5, 0, 0)),
            new StudiedFlight(new Draw(south, 2, false, true, Days.START_S - 1, 0, 0, 0))),
        false);
  }

  private static DayEncounter headOn() {
    return find(sortie(1, true, level(0), 0), sortie(2, false, level(180), 0)).getFirst();
  }

  private static StudiedFlight raised(StudiedFlight sortie) {
    return new StudiedFlight(
        sortie.draw(),
        sortie.flown().raised(1_000, 0),
        sortie.airspace(),
        new Displacement(1_000, 0));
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
