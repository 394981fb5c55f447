package hotline.simulator.sky;

import hotline.simulator.sky.RandomCollision.Round;
import hotline.testkit.LongTest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the property of {@link RandomCollisionTest} cheaply, on 2,000 collisions. A collision that
 * the backstop finds always sounds, unless its alert has sounded already. Only the remaining
 * collisions are therefore played before a whole node. A restart is assumed to come at the worst
 * time.
 */
@LongTest
class ManyRandomCollisionsTest extends RandomCollisionScenes {
  /**
   * Returns the collisions that the backstop alone does not find in time, in rounds of their own.
   */
  static Stream<Round> hardRounds() {
    List<Round> all = SkyOracleTest.seeds(80, 80).mapToObj(Round::draw).toList();
    List<Round> hard = new ArrayList<>();
    for (int restartS : new int[] {-1, Round.LAST_RESTART_S}) {
      all.stream()
          .filter(each -> (each.restartS() < 0) == (restartS < 0))
          .flatMap(each -> each.collisions().stream())
          .filter(each -> !LoneBackstop.findsInTime(each, restartS))
          .gather(Gatherers.windowFixed(Round.SIZE))
          .forEach(each -> hard.add(new Round(each, restartS, 75)));
    }
    System.out.printf(
        "%d collisions, of which the backstop alone does not find %d in time%n",
        all.size() * Round.SIZE, hard.stream().mapToInt(each -> each.collisions().size()).sum());
    return hard.stream();
  }

  @ParameterizedTest(name = "round {index}", allowZeroInvocations = true)
  @MethodSource("hardRounds")
  void mainWatchSoundsWhatTheBackstopDoesNotFind(Round round) {
    play(round);
  }
}
