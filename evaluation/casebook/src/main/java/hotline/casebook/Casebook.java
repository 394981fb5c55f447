package hotline.casebook;

import hotline.casebook.cases.Scenarios;
import hotline.casebook.play.CaseDescription;
import hotline.casebook.play.Scenario;
import hotline.casebook.play.ScenarioListener;
import hotline.casebook.play.ScenarioResult;
import hotline.casebook.play.ScenarioRun;
import hotline.casebook.play.Variation;
import java.util.List;
import java.util.stream.Stream;

/** Plays a case by its number, from 1 to {@link #CASE_COUNT}. */
public final class Casebook {
  public static final int CASE_COUNT = Scenarios.ALL_CASES.size();

  /** The random seed used to generate the table in docs/guide/casebook.md. */
  static final long DOCUMENTED_SEED = 1;

  private Casebook() {}

  /** The overall result of all runs of a case. */
  public enum Verdict {
    HELD("held"),
    /** Every check passed, but software can only record this failure and cannot prevent it. */
    RECORDED_ONLY("recorded only"),
    NOT_HELD("NOT HELD");

    private final String label;

    Verdict(String label) {
      this.label = label;
    }

    public String label() {
      return label;
    }
  }

  /** A case with the results of its runs. The first run has no added fault. */
  public record Result(
      int number, CaseDescription story, Verdict verdict, List<ScenarioResult> outcomes) {}

  public static Scenario scenario(int number) {
    return Scenarios.ALL_CASES.get(number - 1);
  }

  /** Plays a case once, with no added fault. */
  public static Result play(int number, ScenarioListener audience) {
    return summariseRuns(
        number,
        List.of(
            ScenarioRun.runScenario(scenario(number), Variation.NONE, DOCUMENTED_SEED, audience)));
  }

  /** Plays a case under every variation. */
  public static Result playAllVariations(int number, long seed) {
    return summariseRuns(
        number,
        Stream.of(Variation.values())
            .map(variation ->
                ScenarioRun.runScenario(scenario(number), variation, seed, ScenarioListener.NO_OP))
            .toList());
  }

  private static Result summariseRuns(int number, List<ScenarioResult> outcomes) {
    CaseDescription story = scenario(number).description();
    Verdict ifHeld = story.beyondSoftware() ? Verdict.RECORDED_ONLY : Verdict.HELD;
    boolean held = outcomes.stream().allMatch(ScenarioResult::allChecksPassed);
    return new Result(number, story, held ? ifHeld : Verdict.NOT_HELD, outcomes);
  }
}
