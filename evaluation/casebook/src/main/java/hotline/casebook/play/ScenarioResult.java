package hotline.casebook.play;

import java.util.List;

/**
 * The result of running one case under one variation.
 *
 * @param measured a sentence that summarises the measurements; empty if the run did not finish
 * @param checks the number of claims that were checked
 * @param failed the claims that did not hold, and the step at which the run stopped
 */
public record ScenarioResult(
    Variation variation, String measured, int checks, List<String> failed) {
  public ScenarioResult {
    failed = List.copyOf(failed);
  }

  public boolean allChecksPassed() {
    return failed.isEmpty();
  }
}
