package hotline.node.scenario.message;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.alarm.CheckName;
import hotline.api.query.FlightAttentionApi.OffPlanFlight;
import hotline.api.query.FlightAttentionApi.UndeclaredFlight;
import hotline.api.query.HealthApi.HealthCheck;
import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.api.request.WatchRequest;
import hotline.api.view.CheckState;
import hotline.api.view.NoticeStatus;
import hotline.api.view.Views;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests, on two real nodes, the health checks that must pass before "Nothing to do" is shown. */
@GateTest
class HealthChecksTest {
  @TempDir private Path folder;

  private static List<CheckName> failingChecks(LineApi node) {
    return node.health().checks().stream()
        .filter(check -> !check.passed())
        .map(HealthCheck::name)
        .distinct()
        .toList();
  }

  private static CheckState clockCheckState(LineApi node) {
    return node.health().checks().stream()
        .filter(check -> check.name() == CheckName.CLOCK)
        .findFirst()
        .orElseThrow()
        .state();
  }

  @Test
  void eachHealthCheckPassesOnlyAfterItsOwnConditionIsObserved() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      LineApi south = line.south();
      List<CheckName> withoutEvidence = List.of(CheckName.WATCH, CheckName.SOUND);
      line.waitUntil(
          () -> failingChecks(south).equals(withoutEvidence), "the line itself is healthy");
      assertThat(south.health().checks())
          .extracting(HealthCheck::name)
          .contains(CheckName.values());
      assertThat(clockCheckState(south)).as("without TLS").isEqualTo(CheckState.NOT_APPLICABLE);

      assertSucceeded(south.submit(new WatchRequest.Take("duty", "Boris", true)));
      line.waitUntil(
          () -> {
            assertSucceeded(south.submit(new WatchRequest.Sounding("duty")));
            line.peerEndpoints(SOUTH).onPeerTime(NORTH, line.clock.instant());
            return failingChecks(south).isEmpty();
          },
          "all checks pass");
      assertThat(clockCheckState(south)).isEqualTo(CheckState.HEALTHY);

      line.unreachableTargets.put(NORTH, true);
      line.waitUntil(
          () -> failingChecks(south).containsAll(List.of(CheckName.RECORD, CheckName.STATUS)),
          "without the host, neither the record nor the statuses are known to be current");
      assertThat(south.health().checks())
          .filteredOn(check -> check.name() == CheckName.FEED)
          .extracting(HealthCheck::state)
          .containsExactly(CheckState.NOT_APPLICABLE);
    }
  }

  @Test
  void anotherPartysFlightIsListedWhileItIsOffItsPlan() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      assertSucceeded(line.south().submit(line.circleNotice("47.0 N 8.0 E", "5 NM", 10_000, 1)));
      line.waitUntil(
          () -> line.south().notices().notices(false).size() == 1, "the notice is declared");
      String entity = line.south().notices().notices(false).getFirst().entity();
      for (NoticeStatus state :
          List.of(
              NoticeStatus.ACTIVATED,
              NoticeStatus.NONCONFORMING,
              NoticeStatus.ACTIVATED,
              NoticeStatus.CONTINGENT,
              NoticeStatus.ENDED)) {
        assertSucceeded(line.south().submit(new NoticeRequest.ChangeState(entity, state)));
        line.waitUntil(
            () -> line.north().notices().notice(entity).filter(n -> n.state() == state).isPresent(),
            "North sees " + state);
        boolean offPlan = state == NoticeStatus.NONCONFORMING || state == NoticeStatus.CONTINGENT;
        assertThat(line.north().flightAttention().offPlanFlights())
            .extracting(OffPlanFlight::state)
            .isEqualTo(offPlan ? List.of(state) : List.of());
      }
    }
  }

  @Test
  void undeclaredFlightStaysListedUntilAcknowledgedDespiteRestartAndNewNotices() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      line.unreachableTargets.put(NORTH, true);
      NoticeRequest.Declare flight = line.circleNotice("47.0 N 8.0 E", "5 NM", 10_000, 60);
      var _ =
          line.south()
              .submit(
                  NoticeRequest.Declare.builder("transit")
                      .label("LOST")
                      .volumes(flight.volumes())
                      .build());
      line.advanceClockMinutes(2);
      line.waitUntil(() -> !southUndeclaredFlights(line).isEmpty(), "the notice is withdrawn");
      // Stopping the node waits for the background task that is withdrawing the notice.
      line.stop(SOUTH);
      line.unreachableTargets.clear();
      line.start(SOUTH);
      line.waitUntil(
          () -> line.south().line().outbox().waiting() == 0, "the withdrawal is recorded");
      assertSucceeded(line.south().submit(flight));
      line.waitUntil(
          () -> line.south().notices().notices(false).size() == 1, "another notice is declared");

      assertThat(southUndeclaredFlights(line))
          .extracting(UndeclaredFlight::name)
          .containsExactly("LOST");
      assertThat(withdrawalWarnings(line)).extracting(Views.Trouble::alarm).containsExactly(true);

      var acknowledge =
          new NoticeRequest.AcknowledgeUndeclared(southUndeclaredFlights(line).getFirst().id());
      assertSucceeded(line.south().submit(acknowledge));
      assertThat(southUndeclaredFlights(line)).isEmpty();
      assertThat(withdrawalWarnings(line)).isEmpty();
      assertThat(line.south().submit(acknowledge).code()).isEqualTo("flight-unknown");
    }
  }

  @Test
  void flightThatWasRecordedJustBeforeACrashIsNoLongerListedAsWithdrawn() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      String id =
          assertSucceeded(
                  line.south().submit(line.circleNotice("47.0 N 8.0 E", "5 NM", 10_000, 60)))
              .id();
      line.stop(SOUTH);
      // The file as a crash leaves it: one flight is in the record, and the other is not.
      String flight =
          """
          {"id": "%s", "name": "%s", "version": 1, "startUs": 0, "waitedSeconds": 60,
           "refusal": "", "declaredAgain": false}\
          """;
      Path file = folder.resolve(SOUTH).resolve("undeclared.json");
      Files.writeString(
          file,
          "{\"flights\": [%s, %s]}"
              .formatted(
                  flight.formatted(id, "RECORDED"), flight.formatted("ab".repeat(32), "LOST")));
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
      line.start(SOUTH);

      line.waitUntil(
          () -> southUndeclaredFlights(line).size() == 1, "the recorded flight is removed");
      assertThat(southUndeclaredFlights(line))
          .extracting(UndeclaredFlight::name)
          .containsExactly("LOST");
    }
  }

  private static List<UndeclaredFlight> southUndeclaredFlights(TwoNodes line) {
    return line.south().flightAttention().undeclaredFlights();
  }

  private static List<Views.Trouble> withdrawalWarnings(TwoNodes line) {
    return line.south().line().troubles().stream()
        .filter(warning -> warning.code().equals("notice-taken-back"))
        .toList();
  }
}
