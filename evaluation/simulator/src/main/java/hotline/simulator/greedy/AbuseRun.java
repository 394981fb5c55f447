package hotline.simulator.greedy;

import hotline.line.base.RulesVersion;
import hotline.simulator.world.Seed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Simulates a line on which one party abuses the rules, using the abuse strategies that a seed
 * selects.
 */
public final class AbuseRun {
  private static final List<String> PARTY_NAMES = List.of("east", "north", "south");

  /**
   * The probability, in thousandths, that a slow abuse strategy (one that needs thousands of
   * statements) may be selected for a run.
   */
  private static final int SLOW_STRATEGY_PROBABILITY_PERMILLE = 50;

  /** The maximum number of abuse strategies in one run. */
  private static final int STRATEGIES_PER_RUN_MAX = 4;

  /**
   * How many entries with the same outcome code may allocate more memory than their limit before a
   * violation is reported. A few are tolerated, because hash table growth and class loading also
   * allocate memory.
   */
  private static final int ENTRIES_OVER_ALLOCATION_LIMIT_MAX = 20;

  private AbuseRun() {}

  /**
   * The result of a run in which one party abuses the rules.
   *
   * @param statementCount the number of statements recorded
   * @param violations the invariant violations, in order
   * @param outcomeLogRoot the root hash of the outcome log
   */
  public record Result(int statementCount, List<String> violations, String outcomeLogRoot) {}

  /** Runs a random sequence of abuse strategies under the newest version of the rules. */
  public static Result run(long seedNumber) {
    Seed.RandomStream random = new Seed(seedNumber).stream("what a greedy party does");
    List<AbuseStrategy> eligibleStrategies = new ArrayList<>(List.of(AbuseStrategy.values()));
    eligibleStrategies.removeIf(
        each -> each.isSlow() && !random.occursWithPermille(SLOW_STRATEGY_PROBABILITY_PERMILLE));
    Collections.shuffle(eligibleStrategies, random.asSecureRandom());
    List<AbuseStrategy> selected =
        eligibleStrategies.subList(
            0,
            Math.min(eligibleStrategies.size(), 1 + random.nextIntBelow(STRATEGIES_PER_RUN_MAX)));
    return run(seedNumber, RulesVersion.NEWEST, selected);
  }

  /**
   * Runs the given abuse strategies, and checks after each that the honest parties can still use
   * the line.
   */
  static Result run(long seedNumber, RulesVersion rules, List<AbuseStrategy> strategies) {
    AbuseTestLine line =
        new AbuseTestLine(
            rules,
            PARTY_NAMES,
            new Seed(seedNumber).stream("greed"),
            StateMachineLine.StatementListener.NONE);
    HonestPartyChecks honestPartyChecks = new HonestPartyChecks(line);
    honestPartyChecks.checkAllEssentialActions();
    for (AbuseStrategy each : strategies) {
      line.beginNewChainsForAbusiveParty();
      each.applyTo(line);
      honestPartyChecks.checkAllEssentialActions();
      if (!line.violations().isEmpty()) {
        break;
      }
    }
    line.stateMachine()
        .entriesOverMemoryLimitByOutcomeCode()
        .forEach((code, entryCount) -> {
          if (entryCount > ENTRIES_OVER_ALLOCATION_LIMIT_MAX) {
            line.reportViolation(
                "too much memory was allocated to evaluate entries with the outcome %s; %d entries exceeded the limit"
                    .formatted(code, entryCount));
          }
        });
    return new Result(
        (int) line.stateMachine().state().appliedEntryCount(),
        line.violations().stream()
            .map(each ->
                "%s abuses the rules with the strategies %s: %s"
                    .formatted(line.abusiveNode().party(), strategies, each))
            .toList(),
        line.stateMachine().outcomeLogRoot().toString());
  }
}
