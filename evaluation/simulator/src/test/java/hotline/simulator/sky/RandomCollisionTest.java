package hotline.simulator.sky;

import hotline.simulator.sky.RandomCollision.Round;
import hotline.testkit.GateTest;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that every {@link RandomCollision} sounds at a node at least 25 s ahead, or 12 s ahead if
 * only a radar that turns in 12 s shows it. One seed has 25 collisions, and {@code
 * -Dhotline.skies=FIRST,COUNT} selects the seeds.
 */
@GateTest
class RandomCollisionTest extends RandomCollisionScenes {
  static Stream<Round> rounds() {
    return SkyOracleTest.seeds(1, 12).mapToObj(Round::draw);
  }

  @ParameterizedTest(name = "round {index}")
  @MethodSource("rounds")
  void everyCollisionSoundsInTime(Round round) {
    play(round);
  }
}
