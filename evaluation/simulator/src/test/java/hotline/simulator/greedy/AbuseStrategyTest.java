package hotline.simulator.greedy;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.base.RulesVersion;
import hotline.testkit.GateTest;
import hotline.testkit.Suite;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests each abuse strategy twice. Under rules version 1, the checks must detect the harm that it
 * does. Under the newest rules, it must do no harm.
 */
@GateTest
class AbuseStrategyTest {
  private static final List<Long> SEEDS = LongStream.rangeClosed(1, 200).boxed().toList();
  private static final int SEEDS_PER_TEST_RUN = 20;

  /**
   * Returns the abuse strategies to test under rules version 1. {@code TRANSLATIONS} is excluded,
   * because it is harmless under every version. The strategies that fill the memory take ten
   * seconds, so only the long test suite runs them.
   */
  private static Stream<AbuseStrategy> strategiesHarmfulUnderVersionOne() {
    Set<AbuseStrategy> excludedStrategies =
        Suite.isLong()
            ? EnumSet.of(AbuseStrategy.TRANSLATIONS)
            : EnumSet.of(AbuseStrategy.TRANSLATIONS, AbuseStrategy.NOTICES, AbuseStrategy.MINUTES);
    return EnumSet.complementOf(EnumSet.copyOf(excludedStrategies)).stream();
  }

  @ParameterizedTest
  @MethodSource("strategiesHarmfulUnderVersionOne")
  void abuseStrategyCausesViolationUnderRulesVersionOne(AbuseStrategy strategy) {
    assertThat(AbuseRun.run(1, RulesVersion.ONE, List.of(strategy)).violations())
        .anySatisfy(each -> assertThat(each).contains(expectedViolation(strategy)));
  }

  private static String expectedViolation(AbuseStrategy strategy) {
    return switch (strategy) {
      case KEY_WORDS -> "cannot revoke a key: chains-full";
      case STARTS -> "cannot send a STOP: chains-full";
      case REVOKED_ROOT ->
          "the rules accept a statement that a thief signed with a revoked key of north";
      case UNDER_SUSPENSION ->
          "the rules accept a backdated notice an hour after all other parties have suspended the line";
      case EARLY_TERMS -> "terms come into force 30 days before their effective time";
      case LAPSED_OFFER -> "an offer by north is accepted 30 days after its deadline";
      case FUTURE_ACCEPTANCE ->
          "an offer by north is accepted, but that party's status is still suspended";
      case LAPSED_TERMS -> "terms are signed a year after their deadline for signatures";
      case DRILLED_ACCEPTANCE ->
          "cannot acknowledge a live STOP after acknowledging it in exercise mode: already-said";
      case DRILLED_DISPUTE -> "a statement in exercise mode disputes a live notice";
      case DRILLED_CHECK -> "a statement in exercise mode answers a live line check";
      case DISPUTES -> "south cannot dispute a notice: too-many-disputes";
      case TRANSLATIONS -> throw new IllegalArgumentException();
      case LATE_REPLIES -> "north cannot acknowledge a STOP: its acknowledgement is lost";
      case CLOSINGS -> "north cannot close an incident: said-enough";
      case SIGNATURES -> "the signature of north on proposed terms has been erased";
      case WIDE -> "cannot declare a notice in 2 tries: meets-too-many";
      case CROWD -> "too much memory was allocated to evaluate entries with the outcome stale";
      case NOTICES, MINUTES ->
          "one party's statements occupy more than 52 MiB of every node's memory";
      case FLOOD, NO_NEWS, NEWS -> "cannot declare a notice in 2 tries: stale";
      case VOLUMES -> "the rules accept a notice with more volumes than can be disclosed";
      case TAKEN_NAME ->
          "north cannot declare a notice whose id another party has copied: not-owner";
    };
  }

  @Test
  void noStrategyCausesHarmUnderNewestRules() {
    Long selectedSeed = Long.getLong("seed");
    List<Long> seeds =
        selectedSeed == null
            ? Suite.selectCases(SEEDS, SEEDS_PER_TEST_RUN, SEEDS_PER_TEST_RUN)
            : List.of(selectedSeed);
    seeds.forEach(
        seed -> assertThat(AbuseRun.run(seed).violations()).as("seed %d", seed).isEmpty());
  }

  @Test
  void sameSeedGivesTheSameResult() {
    assertThat(AbuseRun.run(3)).isEqualTo(AbuseRun.run(3));
  }
}
