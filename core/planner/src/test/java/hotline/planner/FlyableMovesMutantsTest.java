package hotline.planner;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.LongTest;
import hotline.testkit.MutantLoader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that {@link FlyableMovesTest} fails if one of the rules for a flyable move is removed. */
@LongTest
class FlyableMovesMutantsTest {
  private static final String PREFIX = "hotline.planner.";

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          FlightGeometry#conflictsWith | return false | FlyableMovesTest#airborneFlightIsNotMovedThroughAnotherAircraft
          MoveClearance#meetsMove | return false | FlyableMovesTest#ownFlightIsNotMovedIntoTheLevelThatAnAirborneFlightIsLeaving
          MoveClearance#leavesNoGap | return false | FlyableMovesTest#moveInTimeLeavesAGapBetweenBlocks
          CruisingLevel#existsAfter | return true | FlyableMovesTest#levelThatDoesNotExistIsRejected
          CruisingLevel#isOpposedAfter | return false | FlyableMovesTest#levelFlightEndsAtACruisingLevelForItsDirection
          CruisingLegs#isAnyOpposedAfter | return false | FlyableMovesTest#levelForTheOppositeDirectionIsTheLastResort
          OwnFlightMargins#revise | return false | FlyableMovesTest#moveLeavesTimeToAnOwnFlightUnlessNoOtherMoveResolvesTheConflict
          PathSpacing#requireLargestSpacingKept | return nothing | FlyableMovesTest#ownFlightsOneLevelApartShareALevelOnlyAtTheFullHorizontalMinimum
          """)
  void testFailsOnTheMutant(String mutatedMethod, String change, String test)
      throws ReflectiveOperationException {
    MutantLoader loader = new MutantLoader(PREFIX + mutatedMethod, change, getClass());
    assertThat(loader.isDetectedBy(PREFIX + test)).isTrue();
  }
}
