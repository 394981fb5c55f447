package hotline.api.query;

import hotline.api.alarm.CheckName;
import hotline.api.view.CheckState;
import hotline.text.Sentence;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Queries for the node's health checks. The console shows "Nothing to do" only if they pass. */
public interface HealthApi {
  /**
   * Evaluates all checks. The result has at least one entry for each {@link CheckName}, in the
   * order of the constants. A check that cannot be evaluated is returned as failed.
   */
  @Query(
      value = "/health",
      summary = "Each health check, with its state and the age of its evidence",
      urgent = true)
  List<HealthCheck> checks();

  /**
   * The result of one health check.
   *
   * @param subject the party, feed, port or task that was checked; empty if the check concerns the
   *     node as a whole
   * @param evidenceAgeMs the time since the node last observed that the subject was working; null
   *     if it never has
   * @param warning the code of the active warning that reports the same fault, if there is one
   * @param problem a message that explains what is wrong and what to do; null if the check has
   *     passed, unless it names the parties whose evidence it lacks
   */
  record HealthCheck(
      CheckName name,
      String subject,
      CheckState state,
      @Nullable Long evidenceAgeMs,
      @Nullable String warning,
      @Nullable Sentence problem) {
    /**
     * Returns whether this health check found its subject healthy, or does not apply to this node.
     */
    public boolean passed() {
      return state == CheckState.HEALTHY || state == CheckState.NOT_APPLICABLE;
    }
  }
}
