package hotline.node.service.health;

import hotline.api.alarm.CheckName;
import hotline.api.query.HealthApi.HealthCheck;
import hotline.api.view.CheckState;
import hotline.node.base.Heartbeats;
import hotline.text.Sentence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Completes a follower's health check of the record with the evidence of the other followers. The
 * host's word is not enough, because it can keep serving an old checkpoint.
 */
final class RecordFreshness {
  private RecordFreshness() {}

  /**
   * Returns a result that passes only if {@code fromHost} does, and this node has recently compared
   * checkpoints with every follower that it can reach. The result names the remaining followers.
   *
   * @param followers the parties other than this one and the host
   */
  static HealthCheck withEvidenceOfFollowers(
      HealthCheck fromHost,
      List<String> followers,
      Predicate<String> isUnreachable,
      Heartbeats heartbeats,
      Duration maxAge,
      Duration uptime) {
    if (!fromHost.passed()) {
      return fromHost;
    }
    List<String> unreachable = new ArrayList<>();
    for (String party : followers) {
      if (isUnreachable.test(party)) {
        unreachable.add(party);
        continue;
      }
      HealthCheck comparison =
          new CheckResultBuilder(
                  CheckName.RECORD, "", heartbeats.timeSinceLastSuccess(CheckName.RECORD, party))
              .resultByObservationAge(
                  maxAge, uptime, Sentence.of("health.problem.record-uncompared", party));
      if (!comparison.passed()) {
        return comparison;
      }
    }
    return unreachable.isEmpty()
        ? fromHost
        : new HealthCheck(
            CheckName.RECORD,
            "",
            CheckState.HEALTHY,
            fromHost.evidenceAgeMs(),
            null,
            Sentence.of("health.record-unreached", unreachable));
  }
}
