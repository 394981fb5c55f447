package hotline.node.scenario.group;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.peer.HttpPeerTransport;
import hotline.node.scenario.GroupWriters;
import hotline.node.scenario.GroupWriters.SingleMachineSubmission;
import hotline.node.scenario.HostGroup;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a host of three machines, each in its own process, while clients keep submitting
 * statements. The leader is killed, paused or partitioned, the network becomes slow and lossy, and
 * machines are added and removed.
 */
@LongTest
@RealTime
class HostGroupFaultsTest {
  /** The number of acknowledged statements to wait for between two steps of the test. */
  private static final int ACKS_PER_STEP = 100;

  private enum Fault {
    KILLED,
    CUT_OFF,
    PAUSED,
    BAD_WEATHER,
    HEARS_NOBODY,
    REACHES_NOBODY
  }

  @TempDir Path folder;

  @Test
  void acknowledgedStatementsAreNeitherLostNorDuplicatedUnderFaults() throws Exception {
    try (HostGroup hostGroup = HostGroup.withSimulatedLinks(folder, List.of("a", "b", "c", "d"));
        HttpPeerTransport transport = hostGroup.newTransport()) {
      hostGroup.processes().start("a", "b", "c");
      GroupWriters writers = new GroupWriters(hostGroup, transport);
      writers.start();
      hostGroup.addMachine(HostGroup.OFFICERS_MACHINE, "b");
      hostGroup.addMachine(HostGroup.OFFICERS_MACHINE, "c");
      for (Fault fault : Fault.values()) {
        writers.awaitMoreAcknowledgements(ACKS_PER_STEP);
        injectAndRecover(hostGroup, writers, fault);
      }
      changeMembership(hostGroup, writers);
      writers.stop();
      writers.assertStatementsAreAtPromisedIndexes(List.of("a", "c", "d"));
      assertThat(hostGroup.southWarnings()).isEmpty();
    }
  }

  /**
   * Injects the fault at the leader and checks that the other machines continue to record
   * statements. Then removes the fault and waits for the former leader to catch up.
   */
  private static void injectAndRecover(HostGroup hostGroup, GroupWriters writers, Fault fault)
      throws Exception {
    String leader = hostGroup.awaitLeader();
    // South persists the STOP, and submits it to whichever machine it can reach.
    String stopId = hostGroup.sendStopFromSouth();
    switch (fault) {
      case KILLED -> hostGroup.processes().kill(leader);
      case CUT_OFF -> {
        hostGroup.network().setOutgoingLinksCut(leader, true);
        hostGroup.network().setIncomingLinksCut(leader, true);
      }
      case PAUSED -> hostGroup.processes().setPaused(leader, true);
      case BAD_WEATHER -> hostGroup.network().setDegraded(true);
      case HEARS_NOBODY -> hostGroup.network().setIncomingLinksCut(leader, true);
      case REACHES_NOBODY -> hostGroup.network().setOutgoingLinksCut(leader, true);
    }
    try (SingleMachineSubmission leaderClient = writers.newSingleMachineSubmission(leader)) {
      if (fault == Fault.CUT_OFF || fault == Fault.REACHES_NOBODY) {
        // The old leader must not record a statement, whether or not it knows that it has been
        // deposed.
        assertThat(leaderClient.trySubmit()).isFalse();
      }
      writers.awaitMoreAcknowledgements(ACKS_PER_STEP);
      switch (fault) {
        case KILLED -> hostGroup.processes().start(leader);
        case PAUSED -> hostGroup.processes().setPaused(leader, false);
        case BAD_WEATHER -> hostGroup.network().setDegraded(false);
        case CUT_OFF, HEARS_NOBODY, REACHES_NOBODY -> {
          hostGroup.network().setOutgoingLinksCut(leader, false);
          hostGroup.network().setIncomingLinksCut(leader, false);
        }
      }
      long size = writers.promisedStatementCount();
      hostGroup.waitUntil(
          () -> hostGroup.publishedEntryCount(leader) >= size, leader + " has caught up");
      hostGroup.waitUntil(leaderClient::trySubmit, leader + " accepts statements");
    }
    hostGroup.waitUntil(() -> hostGroup.isRecorded(stopId), "South's STOP is recorded");
  }

  /** Replaces a dead machine with a new one, then removes another machine and adds it again. */
  private static void changeMembership(HostGroup hostGroup, GroupWriters writers) throws Exception {
    hostGroup.processes().kill("b");
    hostGroup.processes().start("d");
    hostGroup.replaceMachine(HostGroup.OFFICERS_MACHINE, "b", "d");
    writers.awaitMoreAcknowledgements(ACKS_PER_STEP);
    hostGroup.removeMachine(HostGroup.OFFICERS_MACHINE, "c");
    writers.awaitMoreAcknowledgements(ACKS_PER_STEP);
    hostGroup.processes().kill("c");
    hostGroup.processes().start("c");
    hostGroup.addMachine(HostGroup.OFFICERS_MACHINE, "c");
    assertThat(hostGroup.listMembers(HostGroup.OFFICERS_MACHINE)).hasSize(3);
    writers.awaitMoreAcknowledgements(ACKS_PER_STEP);
  }
}
