package hotline.bench.outcome;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.bench.outcome.Arm.Procedure;
import hotline.bench.outcome.ArmTally.Sum;
import hotline.bench.outcome.DayEncounter.Ending;
import hotline.bench.outcome.StudiedFlight.Conduct;
import hotline.bench.outcome.StudiedFlight.Draw;
import hotline.flight.FlightAirspace;
import hotline.planner.Displacement;
import hotline.testkit.LongTest;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Flies constructed situations through the study, and compares them with a real day. */
@LongTest
class StudySituationsTest extends StraightFlights {
  private static final Procedure LEVELS_ONLY = Procedure.NONE.withLevelsKeptBy(1);
  private static final Procedure LEVELS_READY = Procedure.BROAD_READY.withLevelsKeptBy(1);
  private static final Days DAYS =
      new Days(List.of(precise(0, level(0)), precise(1, level(90))), 1, 1);

  /** The divided levels are cached by the number of a flight, so each flight has its own. */
  private static int lastNumber = 1_000;

  @Test
  void punctualHeadOnPairIsSeparatedInEachDeclaringArm() {
    for (Procedure each : List.of(Procedure.EXACT, Procedure.EXACT_READY, Procedure.BROAD_READY)) {
      assertThat(separated(flown(each, north(level(0), 0), south(level(180), 0)))).isTrue();
    }
  }

  @Test
  void parallelFlightsThirtyKilometresApartAreLeftAlone() {
    FlownPath beside = path(30_000, 0, 20_000, 0, 200, 0);
    assertThat(flown(Procedure.EXACT_READY, north(level(0), 3), south(beside, 7)))
        .noneMatch(each -> each.changesLevel() || each.changesTime());
  }

  @Test
  void crossingFlightsAThousandFeetApartAreLeftAlone() {
    assertThat(flown(Procedure.EXACT_READY, north(at(35_000, 90), 0), south(at(36_000, 200), 0)))
        .noneMatch(each -> each.changesLevel() || each.changesTime());
  }

  @Test
  void undeclaredFlightStillCollidesWithADeclaredOne() {
    Draw south = flight(false, level(90), UNDECLARED, 0, 0);
    assertThat(collide(flown(Procedure.EXACT_READY, north(level(0), 0), south))).isTrue();
  }

  @Test
  void lateFlightThatIsNotAmendedStillCollides() {
    Draw south = flight(false, level(90), IGNORES, 8, 0);
    assertThat(collide(flown(Procedure.EXACT_READY, north(level(0), 0), south))).isTrue();
  }

  @Test
  void flightThatHasWaitedIsDeclaredAtItsRealTime() {
    List<StudiedFlight> day = lateCrossing();
    assertThat(separated(day)).isTrue();
    assertThat(day)
        .anyMatch(each -> each.waitedS() > 0)
        .allMatch(each -> each.airspace().flown().startUs() == each.readyS() * 1_000_000);
  }

  @Test
  void threeLateFlightsAtOnePointAreAllSeparated() {
    List<StudiedFlight> day =
        flown(
            Procedure.EXACT_READY, north(level(0), 0), south(level(90), 5), north(level(135), 10));
    assertThat(separated(day.subList(0, 2))).isTrue();
    assertThat(separated(day.subList(1, 3))).isTrue();
    assertThat(separated(List.of(day.get(0), day.get(2)))).isTrue();
  }

  @Test
  void departuresFromOneAirfieldAreSeparatedByAWait() {
    FlownPath departure = path(0, 0, 11_000, 90, 130, 30);
    List<StudiedFlight> day =
        flown(Procedure.EXACT_READY, north(departure, 0), south(departure, 8));
    assertThat(day).noneMatch(StudiedFlight::changesLevel);
    assertThat(separated(day)).isTrue();
  }

  @Test
  void climbThroughAnotherPartysLevelIsSeparated() {
    FlownPath climb = path(0, 0, 30_000, 90, 200, 25);
    assertThat(separated(flown(Procedure.EXACT_READY, north(at(30_000, 200), 0), south(climb, 6))))
        .isTrue();
  }

  @Test
  void descentThroughAnotherPartysLevelIsSeparated() {
    FlownPath descent = path(0, 0, 25_000, 90, 200, -35);
    assertThat(separated(flown(Procedure.EXACT_READY, north(at(25_000, 20), 0), south(descent, 6))))
        .isTrue();
  }

  @Test
  void dividedLevelsDoNotHelpBelowTheirRange() {
    assertThat(collide(flown(LEVELS_ONLY, north(at(15_000, 80), 0), south(at(15_000, 100), 0))))
        .isTrue();
  }

  @Test
  void climbThroughDividedLevelsStillCollides() {
    FlownPath climb = path(0, 0, 33_000, 100, 200, 25);
    assertThat(collide(flown(LEVELS_ONLY, north(at(33_000, 20), 0), south(climb, 0)))).isTrue();
  }

  @Test
  void watchClearsAClimbThroughALevel() {
    FlownPath climb = path(0, 0, 20_000, 120, 200, 25);
    DayEncounter pair = find(sortie(1, true, level(0), 0), sortie(2, false, climb, 0)).getFirst();
    assertThat(fly(pair, ALL_FOLLOW).ending()).isEqualTo(Ending.CLEAR);
  }

  @Test
  void watchOfOwnAircraftClearsAPairOfOneParty() {
    DayEncounter pair =
        find(sortie(1, true, level(0), -1), sortie(2, true, level(90), -1)).getFirst();
    assertThat(fly(pair, ALL_FOLLOW, Arm.Watch.OWN).ending()).isEqualTo(Ending.CLEAR);
  }

  @Test
  void sharedPositionsOfAHeadOnPairAreCountedAsSounds() {
    var day =
        DayTakeOffs.run(
            DayPlanning.plan(
                List.of(
                    flight(true, level(0), IGNORES, 0, 0),
                    flight(false, level(180), ACCEPTS, 0, 3_000)),
                Procedure.EXACT,
                LEVELS),
            false);
    StudiedFlight south = new StudiedFlight(south(level(180), 0));
    day.put(south.with(FlightAirspace.exact(south.draw().plannedRouteOf(south.draw().recorded()))));
    assertThat(new ArmDay(DAYS, 1, day, Arm.SHARED_WATCH).count(true).get(Sum.WATCH_SOUNDS))
        .isGreaterThan(new ArmDay(DAYS, 1, day, Arm.OWN_WATCH).count(true).get(Sum.WATCH_SOUNDS));
  }

  @Test
  void flightIsNotLiftedAboveTheCeilingOfAnAirliner() {
    assertThat(flown(Procedure.EXACT, north(at(41_000, 80), 0), south(at(41_000, 100), 5)))
        .extracting(StudySituationsTest::lastFeet)
        .allMatch(each -> each <= 41_000);
  }

  @Test
  void flightAtDividedLevelsIsNotLiftedAboveTheCeilingOfAnAirliner() {
    FlownPath climb = path(0, 0, 39_000, 60, 200, 3);
    assertThat(
            flown(
                LEVELS_READY,
                south(at(41_000, 100), 0),
                flight(false, path(0, 0, 39_000, 100, 150, 0), ACCEPTS, 8, -200),
                north(climb, 0)))
        .extracting(StudySituationsTest::lastFeet)
        .allMatch(each -> each <= 41_000);
  }

  @Test
  void moveInAClimbDoesNotAddToItsRate() {
    StudiedFlight flight = sortie(1, true, path(0, 0, 30_000, 90, 200, 30), -1);
    FlownPath moved =
        flight.after(new Displacement(2_000, 0), flight.airspace(), Days.START_S + 100).flown();
    assertThat(moved.feetAt(Days.START_S + 170) - moved.feetAt(Days.START_S + 110))
        .isLessThanOrEqualTo(1_800);
  }

  /** North's aircraft is in the air when South's late flight leaves its blocks. */
  @Test
  void officerWhoAcceptsNothingDisclosesNoRoute() {
    FlownPath approach = path(0, 0, 8_000, 90, 120, -20);
    int disclosed = 0;
    for (int laterS = -900; laterS <= 900; laterS += 120) {
      for (int offsetS = 0; offsetS < 900; offsetS += 180) {
        Draw north = flight(true, approach, IGNORES, 0, offsetS);
        Draw south = flight(false, approach, ACCEPTS, 10, offsetS + laterS);
        DayFlights planned = DayPlanning.plan(List.of(north, south), Procedure.BROAD_READY, LEVELS);
        boolean wasBroad = planned.all().getFirst().airspace().isBroad();
        boolean isBroad = DayTakeOffs.run(planned, true).all().getFirst().airspace().isBroad();
        disclosed += wasBroad && !isBroad ? 1 : 0;
      }
    }
    assertThat(disclosed).isZero();
  }

  @Test
  void reminderAndConflictOfReadyAreCounted() {
    DayFlights planned =
        DayPlanning.plan(List.of(north(level(0), 0), south(level(90), 8)), Procedure.EXACT, LEVELS);
    assertThat(DayTakeOffs.run(planned, false).events().get(Sum.CONFLICTS)).isEqualTo(1);
    ArmTally ready =
        new ArmDay(DAYS, 1, DayTakeOffs.run(planned, true), Arm.EXACT_READY).count(false);
    assertThat(List.of(Sum.CONFLICTS, Sum.WAITS, Sum.REMINDERS)).map(ready::get).containsOnly(1.0);
  }

  /** South's flight seems to be four minutes ahead of North's, and then loses that time. */
  @Test
  void driftAfterReadyRestoresANearCollision() {
    Draw north = north(level(0), 0);
    Draw south = flight(false, level(90), new Conduct(true, true, 0, 4), 10, 0);
    assertThat(collide(flown(Procedure.EXACT_READY, north, south))).isFalse();
    assertThat(collide(flown(Procedure.DRIFTING, north, south))).isTrue();
  }

  @Test
  void flightOutsideItsPartysLevelsIsNamedAsTheCause() {
    Draw north =
        new Draw(
            precise(++lastNumber, at(35_000, 60)),
            0x4b0001,
            true,
            new Conduct(true, true, 0.95, 0),
            Days.START_S,
            0,
            0,
            0);
    Draw south =
        new Draw(
            precise(++lastNumber, at(35_000, 120)),
            0x4b0002,
            false,
            ACCEPTS,
            Days.START_S,
            0,
            0,
            0);
    List<StudiedFlight> day = flown(Procedure.NONE.withLevelsKeptBy(0.9), north, south);
    assertThat(
            new ArmDay(DAYS, 1, new DayFlights(day, LEVELS.terms), Arm.MOST_LEVELS)
                .count(false)
                .collisionsByCause()
                .keySet())
        .singleElement()
        .matches(each -> each.startsWith("levels not kept"));
  }

  /** The true ratio is 0.032. Half a drawn event remains a day, and a new one occurs in 60 days. */
  @Test
  void printedIntervalsCoverASmallRatioWithRareHeavyEvents() {
    var random = new SplittableRandom(1);
    var withoutLine = new double[60];
    Arrays.fill(withoutLine, 25);
    int printed = 0;
    int covered = 0;
    for (int study = 0; study < 1_000; study++) {
      var heavy = new double[60];
      Arrays.setAll(heavy, _ -> random.nextInt(60) == 0 ? 18 : 0);
      var days = new double[60];
      Arrays.setAll(days, i -> random.nextInt(2) + heavy[i]);
      var interval = RiskRatio.of(days, heavy, withoutLine).interval();
      printed += interval.isPresent() ? 1 : 0;
      covered +=
          interval.filter(each -> each.low() <= 0.032 && 0.032 <= each.high()).isPresent() ? 1 : 0;
    }
    assertThat(covered)
        .as("covered, of %d printed", printed)
        .isGreaterThanOrEqualTo(printed * 9 / 10);
  }

  @Test
  void ratioToASingleNearCollisionGetsNoInterval() {
    var days = new double[60];
    Arrays.fill(days, 0.1);
    var withoutLine = new double[60];
    withoutLine[0] = 18;
    assertThat(RiskRatio.of(days, days, withoutLine).interval()).isEmpty();
  }

  /** A move puts a flight behind another on one airway, and it overtakes at 20 m/s. */
  @Test
  void overtakingPairWeighsAsMuchAsItsSeconds() {
    StudiedFlight slow = declared(north(path(0, 0, 21_000, 0, 200, 0), 0));
    StudiedFlight fast = declared(south(path(0, 0, 20_000, 0, 220, 0), 0));
    assertThat(find(slow, fast.after(new Displacement(1_000, 0), fast.airspace(), 0)))
        .extracting(DayEncounter::weight)
        .singleElement()
        .matches(each -> each > 60);
  }

  private static StudiedFlight declared(Draw draw) {
    return flown(Procedure.EXACT, draw).getFirst();
  }

  private static List<StudiedFlight> lateCrossing() {
    return flown(Procedure.EXACT_READY, north(level(0), 0), south(level(90), 8));
  }

  private static FlownPath at(int feet, int degrees) {
    return path(0, 0, feet, degrees, 200, 0);
  }

  private static Draw north(FlownPath path, int lateMinutes) {
    return flight(true, path, ACCEPTS, lateMinutes, 0);
  }

  private static Draw south(FlownPath path, int lateMinutes) {
    return flight(false, path, ACCEPTS, lateMinutes, 0);
  }

  private static Draw flight(
      boolean isNorth, FlownPath path, Conduct conduct, int lateMinutes, int afterS) {
    int number = ++lastNumber;
    return new Draw(
        precise(number, path),
        0x4b0000 + number,
        isNorth,
        conduct,
        Days.START_S + afterS,
        lateMinutes,
        0,
        -1);
  }

  private static double lastFeet(StudiedFlight flight) {
    return flight.flown().feetAt(flight.flown().endS());
  }

  private static boolean collide(List<StudiedFlight> pair) {
    return pair.getFirst().flown().collidesWith(pair.getLast().flown());
  }

  private static boolean separated(List<StudiedFlight> pair) {
    return pair.getFirst().flown().entryS(pair.getLast().flown(), FlownPath.Box.MINIMA)
        == FlownPath.NEVER;
  }
}
