package hotline.bench.outcome;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.bench.outcome.Arm.Procedure;
import hotline.bench.outcome.ArmTally.Sum;
import hotline.bench.outcome.StudiedFlight.Conduct;
import hotline.bench.outcome.StudiedFlight.Draw;
import hotline.testkit.LongTest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Flies constructed situations through the arms with broad flights, and checks their costs. */
@LongTest
class BroadSituationsTest extends StraightFlights {
  private static final Procedure LEVELS_READY = Procedure.BROAD_READY.withLevelsKeptBy(1);
  private static final FlownPath APPROACH = path(0, 0, 8_000, 90, 120, -20);
  private static final Days DAYS =
      new Days(List.of(precise(0, level(0)), precise(1, level(90))), 1, 1);

  /** The divided levels are cached by the number of a flight, so each flight has its own. */
  private static int lastNumber = 2_000;

  @Test
  void punctualFlightAloneCostsNothingAndStaysBroad() {
    ArmTally costs = costs(Arm.BROAD_READY, north(level(0), 0));
    assertThat(costs.get(Sum.BROAD_FLIGHTS)).isEqualTo(1);
    assertThat(List.of(Sum.CONFLICTS, Sum.WAITS, Sum.UNCLEARED, Sum.AMENDED_BLOCKS))
        .map(costs::get)
        .containsOnly(0.0);
  }

  @Test
  void undeclaredFlightIsNeitherBroadNorExact() {
    ArmTally costs = costs(Arm.BROAD_READY, flight(true, level(0), UNDECLARED, 5, 0));
    assertThat(List.of(Sum.FLIGHTS, Sum.BROAD_FLIGHTS, Sum.EXACT_FLIGHTS))
        .map(costs::get)
        .containsExactly(1.0, 0.0, 0.0);
  }

  @Test
  void blocksConflictWhereTheRoutesDoNot() {
    Draw north = north(level(0), 0);
    Draw south = flight(false, level(90), ACCEPTS, 0, 280);
    assertThat(costs(Arm.EXACT_READY, north, south).get(Sum.CONFLICTS)).isZero();
    assertThat(costs(Arm.BROAD_READY, north, south).get(Sum.CONFLICTS)).isEqualTo(1);
  }

  @Test
  void flightsThatAMoveSeparatesStayBroad() {
    ArmTally costs = costs(Arm.BROAD_READY, north(level(0), 0), south(level(90), 0));
    assertThat(costs.get(Sum.EXACT_FLIGHTS)).isZero();
    assertThat(costs.get(Sum.LEVEL_CHANGES) + costs.get(Sum.RESCHEDULED)).isPositive();
  }

  @Test
  void lateCrossingIsSeparatedByItsBlocks() {
    assertSeparated(flown(Procedure.BROAD_READY, north(level(0), 0), south(level(90), 8)));
  }

  @Test
  void lateCrossingIsSeparatedEvenIfBothOfficersIgnoreReady() {
    assertSeparated(
        flown(
            Procedure.BROAD_READY,
            flight(true, level(0), IGNORES, 2, 0),
            flight(false, level(90), IGNORES, 6, 0)));
  }

  @Test
  void readySeparatesTwoBroadFlightsOfOneParty() {
    assertSeparated(flown(Procedure.BROAD_READY, north(level(0), 0), north(level(90), 8)));
  }

  @Test
  void approachesToOneAirfieldAreSeparatedWithoutAChangeOfLevel() {
    List<StudiedFlight> day = flown(Procedure.BROAD_READY, north(APPROACH, 0), south(APPROACH, 0));
    assertSeparated(day);
    assertThat(day).noneMatch(StudiedFlight::changesLevel);
  }

  @Test
  void broadFlightStillCollidesWithAnUndeclaredOne() {
    List<StudiedFlight> day =
        flown(
            Procedure.BROAD_READY, north(level(0), 0), flight(false, level(90), UNDECLARED, 0, 0));
    assertThat(day.getFirst().flown().collidesWith(day.getLast().flown())).isTrue();
  }

  @Test
  void broadFlightsAtDividedLevelsHaveNoConflict() {
    ArmTally costs =
        costs(
            Arm.LEVELS_READY,
            north(path(0, 0, 35_000, 60, 200, 0), 3),
            south(path(0, 0, 35_000, 120, 200, 0), 7));
    assertThat(List.of(Sum.CONFLICTS, Sum.WAITS, Sum.EXACT_FLIGHTS, Sum.LEVEL_CHANGES))
        .map(costs::get)
        .containsExactly(0.0, 0.0, 0.0, 1.0);
  }

  @Test
  void broadClimbThroughDividedLevelsIsSeparated() {
    assertSeparated(
        flown(
            LEVELS_READY,
            north(path(0, 0, 33_000, 20, 200, 0), 0),
            south(path(0, 0, 33_000, 100, 200, 25), 4)));
  }

  @Test
  void flightThatLeavesItsBlocksIsCountedAsAmended() {
    assertThat(costs(Arm.BROAD_READY, north(level(0), 45)).get(Sum.AMENDED_BLOCKS)).isEqualTo(1);
  }

  private static ArmTally costs(Arm arm, Draw... draws) {
    DayFlights day = DayTakeOffs.run(DayPlanning.plan(List.of(draws), arm.procedure, LEVELS), true);
    return new ArmDay(DAYS, 1, day, arm).count(false);
  }

  private static void assertSeparated(List<StudiedFlight> pair) {
    assertThat(pair.getFirst().flown().entryS(pair.getLast().flown(), FlownPath.Box.MINIMA))
        .isEqualTo(FlownPath.NEVER);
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
}
