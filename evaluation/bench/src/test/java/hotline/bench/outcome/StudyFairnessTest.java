package hotline.bench.outcome;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import hotline.bench.outcome.DayEncounter.Ending;
import hotline.bench.outcome.DayEncounter.Origin;
import hotline.bench.outcome.FlownPath.Box;
import hotline.bench.outcome.StudiedFlight.Draw;
import hotline.planner.Displacement;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Looks for near collisions that the study omits or weighs too lightly. */
class StudyFairnessTest extends StraightFlights {
  /** A near pass must count as the share of such passes that nearly collide. */
  @Test
  void nearPassIsWeighedByItsFrequencyInRecordedTraffic() throws IOException {
    List<RecordedFlight> flights =
        RecordedFlight.read(
            Path.of("../demo/src/main/resources/hotline/demo/stage/swiss-two-hours.csv.gz"));
    var random = new SplittableRandom(1);
    Box enlarged = Box.NEAR_PASS;
    int wide = 0;
    int near = 0;
    while (wide < 500) {
      RecordedFlight one = flights.get(random.nextInt(flights.size()));
      RecordedFlight other = flights.get(random.nextInt(flights.size()));
      FlownPath later = other.path().delayed(random.nextInt(-900, 900));
      if (one.number() != other.number() && one.path().entryS(later, enlarged) != FlownPath.NEVER) {
        wide++;
        near += one.path().entryS(later, Box.NEAR_COLLISION) == FlownPath.NEVER ? 0 : 1;
      }
    }
    assertThat(new Days(flights, 8, 2).collisionShareOfNearPasses)
        .isCloseTo((double) near / wide, withinPercentage(25));
  }

  /** The planner does not know the undeclared flight, and moves the declared one to its level. */
  @Test
  void moveOntoAnUndeclaredFlightOfTheSamePartyIsCounted() {
    StudiedFlight before = sortie(1, true, level(0), -1);
    var moved =
        new StudiedFlight(
            before.draw(),
            before.flown().raised(1_000, 0),
            before.airspace(),
            new Displacement(1_000, 0));
    StudiedFlight undeclared = sortie(2, true, path(0, 0, 21_000, 90, 200, 0), -1);
    assertThat(moved.flown().entryS(undeclared.flown(), Box.NEAR_COLLISION))
        .isNotEqualTo(FlownPath.NEVER);
    assertThat(find(moved, undeclared)).isNotEmpty();
  }

  /** One aircraft levels off 3,000 ft below the other, 110 s before they pass. */
  @Test
  void passThatIsAdvisedBeforeAnEarlyLevelOffIsFlown() {
    StudiedFlight north = sortie(1, true, level(0), -1);
    StudiedFlight south = sortie(2, false, path(0, 0, 20_000, 180, 200, 27).toLevel(17_000, 0), -1);
    var pass = new DayEncounter(Origin.WIDER, north, south, Days.START_S + MIDDLE_S, 100);
    assertThat(!fly(pass, ALL_FOLLOW).hasManoeuvred() || !find(north, south).isEmpty())
        .as("a pass with a manoeuvre belongs to the study")
        .isTrue();
  }

  @Test
  void airlinerTurnsWithAtMostThirtyDegreesOfBank() {
    FlownPath path = path(0, 0, 36_000, 0, 230, 0).turned(60, 100);
    double radiansPerS = Math.toRadians(path.trackDegreesAt(111) - path.trackDegreesAt(110));
    assertThat(Math.toDegrees(Math.atan(230 * radiansPerS / 9.81))).isLessThanOrEqualTo(30);
  }

  @Test
  void undeclaredAircraftAreWatchedAndCalledLikeDeclaredOnes() {
    DayEncounter crossing = drawn(level(0), level(90));
    assertThat(List.of(crossing.first(), crossing.second())).noneMatch(StudiedFlight::isDeclared);
    assertThat(fly(crossing, ALL_FOLLOW).ending()).isEqualTo(Ending.CLEAR);
  }

  @Test
  void phraseThatArrivesAfterThePassPreventsNothing() {
    assertThat(fly(drawn(level(0), level(180)), new Premises("", 1, 10, 210, 1)).ending())
        .isEqualTo(Ending.NO_PHRASE_IN_TIME);
  }

  @Test
  void overtakingPairIsSeparatedForTheRestOfItsFlight() {
    DayEncounter.Result result = fly(drawn(level(0), path(0, 0, 20_000, 0, 180, 0)), ALL_FOLLOW);
    assertThat(result.ending()).isEqualTo(Ending.CLEAR);
    assertThat(result.causedCollisions() + result.causedNearPasses()).isZero();
  }

  @Test
  void drawnPairThatMakesTheSameMoveStillCollides() {
    DayEncounter pair = drawn(level(0), level(90));
    assertThat(find(pair.first().delayed(120), pair.second().delayed(120)))
        .singleElement()
        .matches(each -> each.origin() == Origin.DRAWN && each.isCollision());
  }

  /**
   * The flights are planned five minutes apart, and are eight and three minutes late. Each offer is
   * clear of the other declaration, so the move depends on an officer who accepts a silent offer.
   */
  @Test
  void twoLateFlightsAreResolvedThroughAnOfferWithoutAConflict() {
    RecordedFlight north = recorded(1, path(0, -48_000, 20_000, 0, 200, 0));
    RecordedFlight south = recorded(2, path(-48_000, 0, 20_000, 90, 200, 0));
    var planning =
        new DayPlanning(
            List.of(
                new StudiedFlight(new Draw(north, 1, true, true, Days.START_S, 8, 0, 0)),
                new StudiedFlight(new Draw(south, 2, false, true, Days.START_S, 3, 0, 0))),
            false);
    StudiedFlight one = planning.sorties().getFirst();
    StudiedFlight other = planning.sorties().getLast();
    assertThat(DayPlanning.areInConflict(retimed(one), other)).isFalse();
    assertThat(DayPlanning.areInConflict(one, retimed(other))).isFalse();
    assertThat(planning.afterTakeOffs(true, ALL_FOLLOW).sorties())
        .anyMatch(each -> each.moved().feet() != 0);
  }

  private static StudiedFlight retimed(StudiedFlight sortie) {
    long shiftUs = 60_000_000L * sortie.draw().lateMinutes();
    return sortie.with(sortie.airspace().retimed(shiftUs).orElseThrow());
  }

  private static DayEncounter drawn(FlownPath north, FlownPath south) {
    return find(sortie(1, true, north, 0), sortie(2, false, south, 0)).getFirst();
  }
}
