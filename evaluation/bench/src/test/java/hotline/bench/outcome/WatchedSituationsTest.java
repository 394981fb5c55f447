package hotline.bench.outcome;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.bench.outcome.Arm.Watch;
import hotline.bench.outcome.ArmTally.Sum;
import hotline.bench.outcome.DayEncounter.Ending;
import hotline.bench.outcome.StudiedFlight.Draw;
import hotline.flight.FlightAirspace;
import hotline.testkit.LongTest;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Flies constructed situations through the arms with the watch and with shared positions. */
@LongTest
class WatchedSituationsTest extends StraightFlights {
  private static final Days DAYS =
      new Days(List.of(precise(0, level(0)), precise(1, level(90))), 1, 1);

  @Test
  void sharedPositionsClearAHeadOnPair() {
    assertThat(ending(Watch.SHARED, exact(1, level(0)), exact(2, level(180))))
        .isEqualTo(Ending.CLEAR);
  }

  @Test
  void sharedPositionsClearADescentThroughALevel() {
    FlownPath descent = path(0, 0, 20_000, 110, 200, -30);
    assertThat(ending(Watch.SHARED, exact(1, level(0)), exact(2, descent))).isEqualTo(Ending.CLEAR);
  }

  @Test
  void sharedPositionsClearTwoApproaches() {
    FlownPath one = path(0, 0, 7_000, 60, 110, -12);
    FlownPath other = path(0, 0, 7_000, 120, 110, -12);
    assertThat(ending(Watch.SHARED, exact(1, one), exact(2, other))).isEqualTo(Ending.CLEAR);
  }

  @Test
  void undeclaredAircraftAvoidsAReportedOne() {
    assertThat(ending(Watch.SHARED, exact(1, level(0)), sortie(2, false, level(90), -1)))
        .isEqualTo(Ending.CLEAR);
  }

  @Test
  void partyIsNotWarnedOfAnUndeclaredAircraftThatItCannotSee() {
    StudiedFlight north = exact(1, level(0));
    StudiedFlight south = sortie(2, false, level(90), -1);
    assertThat(roomsAtThePass(Watch.SHARED, north, south))
        .map(each -> each.hasSoundedFor(north, south))
        .containsExactly(false, true);
  }

  @Test
  void watchOfOwnAircraftDoesNotSeeABroadFlightOfTheOtherParty() {
    assertThat(ending(Watch.OWN, broad(1, level(0)), broad(2, level(90))))
        .isEqualTo(Ending.NO_SOUND);
  }

  @Test
  void watchClearsTwoBroadFlights() {
    assertThat(ending(Watch.ALL_AIRCRAFT, broad(1, level(0)), broad(2, level(90))))
        .isEqualTo(Ending.CLEAR);
  }

  @Test
  void watchClearsTwoSlowAircraftAtALowLevel() {
    FlownPath one = path(0, 0, 3_000, 0, 50, 0);
    FlownPath other = path(0, 0, 3_000, 100, 45, 0);
    assertThat(ending(Watch.ALL_AIRCRAFT, exact(1, one), exact(2, other))).isEqualTo(Ending.CLEAR);
  }

  @Test
  void watchCannotPreventALevelBustInTheLastMinute() {
    FlownPath bust = path(0, 0, 21_000, 90, 200, 0).toLevel(20_000, MIDDLE_S - 45);
    assertThat(ending(Watch.ALL_AIRCRAFT, sortie(1, true, level(0), 0), sortie(2, false, bust, 0)))
        .isIn(Ending.NO_PHRASE_IN_TIME, Ending.NO_SOUND);
  }

  @Test
  void sharedPositionsThatNobodyFollowsPreventNothing() {
    DayEncounter pair = pass(exact(1, level(0)), exact(2, level(90)));
    assertThat(fly(pair, new Premises(60, 0), Watch.SHARED).ending())
        .isEqualTo(Ending.NOT_FOLLOWED);
  }

  @Test
  void sharedPositionsMoveNobodyInAPassAThousandFeetApart() {
    DayEncounter pair = pass(exact(1, level(0)), exact(2, path(0, 0, 21_000, 90, 200, 0)));
    assertThat(fly(pair, ALL_FOLLOW, Watch.SHARED).hasManoeuvred()).isFalse();
  }

  @Test
  void distantFlightsThatKeepTheirPlansAreSilent() {
    FlownPath distant = path(150_000, 0, 20_000, 0, 200, 0);
    for (Arm arm : List.of(Arm.WATCH, Arm.OWN_WATCH, Arm.SHARED_WATCH)) {
      assertThat(sounds(arm, exact(1, level(0)), exact(2, distant))).as(arm.title).isZero();
    }
  }

  @Test
  void collisionCourseSoundsAtBothParties() {
    assertThat(sounds(Arm.WATCH, sortie(1, true, level(0), -1), sortie(2, false, level(90), -1)))
        .isGreaterThanOrEqualTo(2);
  }

  @Test
  void flightThatLeavesItsLevelSoundsInTheWatchOfOwnAircraft() {
    StudiedFlight flight = exact(1, level(0));
    assertThat(sounds(Arm.OWN_WATCH, flight.along(flight.flown().raised(3_000, Days.START_S + 60))))
        .isPositive();
  }

  /** The conflict has disclosed each party's volumes to the other. */
  @Test
  void flightIntoTheDisclosedVolumesOfTheOtherPartySounds() {
    assertThat(sounds(Arm.OWN_WATCH, exact(1, level(0)), exact(2, level(90))))
        .isGreaterThanOrEqualTo(2);
  }

  /** The pair passes 1 km apart, and is the only one of the day. */
  @Test
  void advisedPassIsCountedAsACost() {
    var day =
        new DayFlights(
            List.of(
                sortie(1, true, level(0), -1),
                sortie(2, false, path(1_000, 0, 20_000, 180, 200, 0), -1)),
            DividedLevels.UNDIVIDED);
    ArmTally tally = new ArmDay(DAYS, 1, day, Arm.WATCH).count(false);
    assertThat(tally.ratio(Sum.ALL_ADVISED_PASSES, Sum.FLIGHTS)).isEqualTo(0.5);
    var result = new OutcomeStudy.Day(1, Map.of(Arm.NO_LINE, tally, Arm.WATCH, tally));
    assertThat(new StudyReport(List.of(result)).toString()).contains("| 0 | 0.500 | 1 | 0 |");
  }

  private static Ending ending(Watch watch, StudiedFlight north, StudiedFlight south) {
    DayEncounter pair = pass(north, south);
    assertThat(pair.isCollision()).isTrue();
    return fly(pair, ALL_FOLLOW, watch).ending();
  }

  private static DayEncounter pass(StudiedFlight north, StudiedFlight south) {
    return new DayEncounter(DayEncounter.Origin.DRAWN, north, south, Days.START_S + MIDDLE_S, 1);
  }

  private static List<WatchRoom> roomsAtThePass(Watch watch, StudiedFlight... flights) {
    List<WatchRoom> rooms =
        WatchRoom.ofBothParties(
            Stream.of(flights).map(each -> new Aircraft(each, false)).toList(),
            new WatchRoom.Setup(watch, DividedLevels.UNDIVIDED, ALL_FOLLOW),
            new SplittableRandom(1));
    for (long nowS = Days.START_S; nowS < Days.START_S + MIDDLE_S; nowS += 2) {
      WatchRoom.updateBoth(rooms, nowS);
      for (WatchRoom room : rooms) {
        room.callPilots(nowS);
      }
    }
    return rooms;
  }

  private static double sounds(Arm arm, StudiedFlight... flights) {
    var day = new DayFlights(List.of(flights), DividedLevels.UNDIVIDED);
    return new ArmDay(DAYS, 1, day, arm).count(true).get(Sum.WATCH_SOUNDS);
  }

  /** Returns a punctual flight that no officer has moved. North has the odd numbers. */
  private static StudiedFlight exact(int number, FlownPath path) {
    Draw draw = draw(number, number % 2 == 1, path, ACCEPTS, 0, -1);
    return new StudiedFlight(draw).with(FlightAirspace.exact(draw.plannedRouteOf(draw.recorded())));
  }

  private static StudiedFlight broad(int number, FlownPath path) {
    StudiedFlight flight = exact(number, path);
    return flight.with(FlightAirspace.broad(flight.airspace().flown()));
  }
}
