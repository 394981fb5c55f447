package hotline.demo.stage;

import java.util.ArrayList;
import java.util.List;

/** Prints the result of each of the demo's checks, and collects the checks that failed. */
public final class DemoChecks {
  private final Commentary commentary;
  private final List<String> failedChecks = new ArrayList<>();
  private int count;

  public DemoChecks(Commentary commentary) {
    this.commentary = commentary;
  }

  /** Records whether the check described by {@code description} passed. */
  public void recordCheck(boolean passed, String description) {
    count++;
    commentary.printCheckResult(passed, description);
    if (!passed) {
      failedChecks.add(description);
    }
  }

  /** Returns the number of checks made so far. */
  public int checkCount() {
    return count;
  }

  /** Returns the descriptions of the checks that failed. */
  public List<String> failedChecks() {
    return List.copyOf(failedChecks);
  }
}
