package hotline.node.scenario.group;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.keys.PartyKeys;
import hotline.node.peer.HttpPeerTransport;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.scenario.GroupWriters;
import hotline.node.scenario.HostGroup;
import hotline.node.scenario.KillableHost;
import hotline.node.watch.feed.SnapshottingMachines;
import hotline.node.wiring.HostMachine;
import hotline.node.wiring.Node;
import hotline.record.statement.Statement;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a host of three machines whose leader runs in a child process and is killed while clients
 * keep submitting statements.
 */
@LongTest
@RealTime
class HostGroupTest {
  private static final int ACKS_PER_STEP = 20;
  private static final long SNAPSHOT_INTERVAL_ENTRIES = 50;

  @TempDir Path folder;

  @Test
  void acknowledgedStatementsAreNeitherLostNorDuplicatedWhenLeaderDies() throws Exception {
    List<String> machines = List.of("a", "b", "c");
    try (HostGroup host = new HostGroup(folder, machines);
        HostMachine _ = host.startMachineInProcess("b", SNAPSHOT_INTERVAL_ENTRIES);
        HostMachine _ = host.startMachineInProcess("c", SNAPSHOT_INTERVAL_ENTRIES);
        HttpPeerTransport transport = host.newTransport()) {
      host.processes().start(HostGroup.OFFICERS_MACHINE);
      host.waitUntil(() -> host.south().api().line().record().size() > 0, "the line is founded");
      GroupWriters writers = new GroupWriters(host, transport);
      writers.start();
      var _ =
          host.adminClient(HostGroup.OFFICERS_MACHINE)
              .addMachine(host.network().advertisedAddress("b"));
      var _ =
          host.adminClient(HostGroup.OFFICERS_MACHINE)
              .addMachine(host.network().advertisedAddress("c"));
      writers.awaitMoreAcknowledgements(ACKS_PER_STEP);
      // The desk machine started first, so it is the leader.
      host.processes().kill(HostGroup.OFFICERS_MACHINE);
      writers.awaitMoreAcknowledgements(ACKS_PER_STEP);
      try (Node _ =
          SnapshottingMachines.startMainHostMachine(
              host.officersMachineConfig(), SNAPSHOT_INTERVAL_ENTRIES)) {
        writers.awaitMoreAcknowledgements(ACKS_PER_STEP);
        writers.stop();
        writers.assertStatementsAreAtPromisedIndexes(machines);
        assertOnlyLeaderRejectsUnknownKey(host, machines);
        assertThat(host.southWarnings()).isEmpty();
      }
    }
  }

  /**
   * Asserts that only the leader rejects a statement that is signed with an unknown key. The other
   * machines answer HTTP 503, because they may not yet have applied an entry that introduces the
   * key.
   */
  private void assertOnlyLeaderRejectsUnknownKey(HostGroup host, List<String> machines)
      throws IOException {
    PartyKeys unknownKeys = PartyKeys.openOrGenerate(folder.resolve("strange"), new SecureRandom());
    Statement statement =
        KillableHost.signFillerStatement(
            unknownKeys,
            host.lineId(),
            KillableHost.newNorthRootKeyChain(new SecureRandom()),
            0,
            null);
    List<Integer> statuses = new ArrayList<>();
    host.waitUntil(
        () -> {
          statuses.clear();
          machines.forEach(each -> statuses.add(host.submitAndGetHttpStatus(each, statement)));
          return statuses.stream().sorted().toList().equals(List.of(409, 503, 503));
        },
        "exactly one machine rejects the statement");
    try (HttpPeerTransport transport = host.newTransport()) {
      assertThat(transport.post(HostGroup.NORTH, Call.STATEMENTS, statement.bytes()).status())
          .isEqualTo(409);
    }
  }
}
