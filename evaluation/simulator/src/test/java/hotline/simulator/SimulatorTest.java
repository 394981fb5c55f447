package hotline.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.simulator.world.Fault;
import hotline.simulator.world.FaultTally;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import hotline.testkit.Suite;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the simulator is repeatable, exercises every kind of fault, and finds no violation in
 * the node.
 */
@Isolated("sets the level of the root logger")
class SimulatorTest {
  private static final Duration SHORT_FAULT_PHASE_DURATION = Duration.ofSeconds(20);

  /**
   * The first seed of each test run. Each run uses as few consecutive seeds as possible, and
   * together the runs cover seeds 100 to 119.
   */
  private static final List<Long> FIRST_SEEDS =
      LongStream.iterate(
              100, seed -> seed < 120, seed -> seed + FaultScenario.SEEDS_TO_COVER_ALL_SCENARIOS)
          .boxed()
          .toList();

  @GateTest
  @Test
  void shortRunPassesAndItsSeedDeterminesItsTrace() {
    SeedRun.Result firstRun = runWithShortFaultPhase(7);
    SeedRun.Result secondRun = runWithShortFaultPhase(7);
    assertThat(firstRun.violations()).isEmpty();
    assertThat(secondRun.traceDigest()).hasSize(64).isEqualTo(firstRun.traceDigest());
    assertThat(secondRun.entryCount()).isEqualTo(firstRun.entryCount()).isGreaterThan(20);

    SeedRun.Result other = runWithShortFaultPhase(8);
    assertThat(other.violations()).isEmpty();
    assertThat(other.traceDigest()).isNotEqualTo(firstRun.traceDigest());
  }

  /**
   * Runs the simulator with a time limit of zero, which models an extremely slow machine. It must
   * still run enough seeds to inject every kind of fault.
   */
  @GateTest
  @Test
  void runWithZeroTimeLimitInjectsEveryFaultKindAndPasses() {
    Long selectedSeed = Long.getLong("seed");
    List<Long> firstSeeds =
        selectedSeed == null ? Suite.selectCases(FIRST_SEEDS, 1, 1) : List.of(selectedSeed);
    for (long firstSeed : firstSeeds) {
      SimulationReport report = Simulator.runSeedsFor(Duration.ZERO, firstSeed);
      assertThat(report.violations()).as("seed %d", report.failedSeed()).isEmpty();
      assertThat(report.missing()).as("from seed %d", firstSeed).isEmpty();
      assertThat(report.seeds()).isEqualTo(FaultScenario.SEEDS_TO_COVER_ALL_SCENARIOS);
      if (firstSeed == firstSeeds.getFirst()) {
        long lastSeed = firstSeed + FaultScenario.SEEDS_TO_COVER_ALL_SCENARIOS - 1;
        assertThat(Simulator.runSingleSeed(lastSeed).digest())
            .as("--only %d", lastSeed)
            .isEqualTo(report.digest());
      }
    }
  }

  @LongTest
  @ParameterizedTest
  @ValueSource(longs = {1798308177, 4124, 109})
  void previouslyFailingSeedHasNoViolations(long seed) {
    assertThat(Simulator.withLoggingDisabled(() -> SeedRun.run(seed)).violations()).isEmpty();
  }

  /**
   * With seed 3448, the party that receives a flood loses power while its urgent lane holds the
   * only copy of the newest STOPs. After the restart, the node must not evict those STOPs in favour
   * of older ones that are already recorded.
   */
  @LongTest
  @Test
  void restartDuringFloodLosesNoUrgentMessage() {
    assertThat(Scenarios.runAndGetViolations("FLOODS", 3448)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {Long.MIN_VALUE, -3, -1, 0, 1, Long.MAX_VALUE})
  void consecutiveSeedsScheduleEveryFault(long firstSeed) {
    List<Fault> scheduled =
        LongStream.range(0, FaultScenario.SEEDS_TO_COVER_ALL_SCENARIOS)
            .mapToObj(offset -> FaultScenario.forSeed(firstSeed + offset))
            .flatMap(List::stream)
            .flatMap(scenario -> scenario.requiredFaults().stream())
            .toList();
    assertThat(scheduled).containsExactlyInAnyOrder(Fault.values());
  }

  @Test
  void reportFailsIfFaultKindNeverOccurred() {
    FaultTally tally = new FaultTally();
    Arrays.stream(Fault.values())
        .filter(each -> each != Fault.POWER_CUT)
        .forEach(tally::recordFault);
    SeedRun.Result result =
        new SeedRun.Result(1, SHORT_FAULT_PHASE_DURATION, 0, tally, List.of(), "");
    SimulationReport report = SimulationReport.of(List.of(result), true);
    assertThat(report.passed()).isFalse();
    assertThat(report.missing()).containsExactly("power cut");
  }

  private static SeedRun.Result runWithShortFaultPhase(long seed) {
    return Simulator.withLoggingDisabled(() -> SeedRun.run(seed, SHORT_FAULT_PHASE_DURATION));
  }
}
