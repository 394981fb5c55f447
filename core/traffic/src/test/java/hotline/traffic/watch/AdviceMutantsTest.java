package hotline.traffic.watch;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.LongTest;
import hotline.testkit.MutantLoader;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the tests of the advice fail if one of its safeguards is removed. */
@LongTest
class AdviceMutantsTest {
  private static final String PREFIX = "hotline.traffic.watch.";

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ThirdAircraftCheck#approaches | return false | ClosedLoopAdviceTest#adviceKeepsItsResultsInASmallSample
          ActionSelector#select | hotline.traffic.watch.ActionSelector.selectFallbackTurn > noFallbackTurn | ClosedLoopAdviceTest#adviceKeepsItsResultsInASmallSample
          ThirdAircraftCheck#forbids | return false | ClosedLoopAdviceTest#levellingOffKeepsTheAgreedMinimumFromAThirdAircraft
          PairGeometry#hasPriority | return true | PairAdvisorTest#lowerAddressDescendsAndHigherAddressTurnsRight
          ActionSelector#isInDirectionOfAny | return true | PairAdvisorTest#thirdAircraftForbidsTheDescentWithoutSelectingAClimb
          ActionSelector#couldShareLevel | return false | PairAdvisorTest#aircraftAbreastWithoutAddressesGetNoLevelEvenIfTheyCannotTurn
          ActionSelector#isBlindDescent | return false | PairAdvisorTest#descentOverUnknownGroundIsALastResortAndHasAFloor
          TerrainClearance#isApproached | return false | PairAdvisorTest#terrainForbidsTheDescent
          ActionSelector#hasBecomeHazardous | return false | PairAdvisorTest#adviceIsWithdrawnWhenAThirdAircraftAppears
          ActionSelector#hasBecomeHazardous | return true | PairAdvisorTest#adviceIsKeptWhileItIsSafe
          """)
  void testFailsOnTheMutant(String mutatedMethod, String change, String test)
      throws ReflectiveOperationException {
    MutantLoader loader = new MutantLoader(PREFIX + mutatedMethod, change, getClass());
    assertThat(loader.isDetectedBy(PREFIX + test)).isTrue();
  }

  /** Replaces {@code ActionSelector.selectFallbackTurn} in a mutant. */
  static ActionSelector.@Nullable Choice noFallbackTurn(
      ActionSelector selector, List<ActionSelector> otherAlerts) {
    return null;
  }
}
