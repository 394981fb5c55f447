package hotline.bench.outcome;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import hotline.bench.outcome.DayEncounter.Ending;
import hotline.bench.outcome.DayEncounter.Origin;
import hotline.bench.outcome.FlownPath.Box;
import hotline.planner.Displacement;
import hotline.testkit.LongTest;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Looks for near collisions that the study omits or weighs too lightly. */
@LongTest
class StudyFairnessTest extends StraightFlights {
  /** A near pass must count as the share of such passes that nearly collide. */
  @Test
  void nearPassIsWeighedByItsFrequencyInRecordedTraffic() throws IOException {
    List<RecordedFlight> flights = RecordedFlight.read(SWISS_HOURS);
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
    StudiedFlight moved = before.after(new Displacement(1_000, 0), before.airspace(), 0);
    StudiedFlight undeclared = sortie(2, true, path(0, 0, 21_000, 90, 200, 0), -1);
    assertThat(moved.flown().entryS(undeclared.flown(), Box.NEAR_COLLISION))
        .isNotEqualTo(FlownPath.NEVER);
    assertThat(find(moved, undeclared)).isNotEmpty();
  }

  @Test
  void nearCollisionWithinAPartyCountsWithoutAnyMove() {
    assertThat(find(sortie(1, true, level(0), -1), sortie(2, true, level(90), -1)))
        .singleElement()
        .matches(each -> each.isCollision() && !each.isBetweenParties());
  }

  /** The drawn pairs stand for these, so they would otherwise be counted twice. */
  @Test
  void ordinaryPairThatAlsoCollidesWithoutALineIsNotCounted() {
    assertThat(
            find(
                sortie(1, true, level(0), -1)
                    .along(path(0, 0, 21_000, 0, 200, 0).delayed(Days.START_S)),
                sortie(2, false, level(90), -1)
                    .along(path(0, 0, 21_000, 90, 200, 0).delayed(Days.START_S))))
        .isEmpty();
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
    assertThat(fly(drawn(level(0), level(180)), new Premises(210, 1)).ending())
        .isEqualTo(Ending.NO_PHRASE_IN_TIME);
  }

  @Test
  void overtakingPairIsSeparatedForTheRestOfItsFlight() {
    DayEncounter.Result result = fly(drawn(level(0), path(0, 0, 20_000, 0, 180, 0)), ALL_FOLLOW);
    assertThat(result.ending()).isEqualTo(Ending.CLEAR);
    assertThat(result.caused()).isEmpty();
  }

  @Test
  void drawnPairThatMakesTheSameMoveStillCollides() {
    DayEncounter pair = drawn(level(0), level(90));
    assertThat(find(pair.first().delayed(120), pair.second().delayed(120)))
        .singleElement()
        .matches(each -> each.origin() == Origin.DRAWN && each.isCollision());
  }

  private static DayEncounter drawn(FlownPath north, FlownPath south) {
    return find(sortie(1, true, north, 0), sortie(2, false, south, 0)).getFirst();
  }
}
