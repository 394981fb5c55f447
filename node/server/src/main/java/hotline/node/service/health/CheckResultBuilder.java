package hotline.node.service.health;

import hotline.api.alarm.CheckName;
import hotline.api.query.HealthApi.HealthCheck;
import hotline.api.view.CheckState;
import hotline.text.Sentence;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Builds the result of one health check.
 *
 * @param evidenceAge the time since the checked component was last observed to work, or empty if it
 *     has not been observed to work
 */
record CheckResultBuilder(CheckName name, String subject, Optional<Duration> evidenceAge) {
  /**
   * Returns a builder for a health check that has just observed its component directly, so that the
   * age of the observation is zero.
   */
  static CheckResultBuilder observedNow(CheckName name, String subject) {
    return new CheckResultBuilder(name, subject, Optional.of(Duration.ZERO));
  }

  /** Returns a builder for a health check whose component has not been observed to work. */
  static CheckResultBuilder neverObserved(CheckName name, String subject) {
    return new CheckResultBuilder(name, subject, Optional.empty());
  }

  static HealthCheck notApplicable(CheckName name) {
    return neverObserved(name, "").buildWithState(CheckState.NOT_APPLICABLE, null, null);
  }

  /**
   * Returns a healthy result if the component was observed to work within {@code maxAge}. Otherwise
   * the result is pending if the first observation is not due yet, and stale in all other cases.
   *
   * @param waitForFirstObservation how long the node has been waiting for the first observation;
   *     the check is pending only while this does not exceed {@code maxAge}
   */
  HealthCheck resultByObservationAge(
      Duration maxAge, Duration waitForFirstObservation, Sentence problem) {
    if (evidenceAge.isPresent() && evidenceAge.get().compareTo(maxAge) <= 0) {
      return buildHealthy();
    }
    return evidenceAge.isEmpty() && waitForFirstObservation.compareTo(maxAge) <= 0
        ? buildWithState(CheckState.PENDING, null, Sentence.of("health.pending"))
        : buildWithState(CheckState.STALE, null, problem);
  }

  HealthCheck buildHealthy() {
    return buildWithState(CheckState.HEALTHY, null, null);
  }

  HealthCheck buildFailed(Sentence problem) {
    return buildWithState(CheckState.FAILED, null, problem);
  }

  HealthCheck buildWithState(
      CheckState state, @Nullable String warningCode, @Nullable Sentence problem) {
    return new HealthCheck(
        name,
        subject,
        state,
        evidenceAge.map(Duration::toMillis).orElse(null),
        warningCode,
        problem);
  }
}
