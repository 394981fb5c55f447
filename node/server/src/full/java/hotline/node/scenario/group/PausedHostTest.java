package hotline.node.scenario.group;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.peer.HttpPeerTransport;
import hotline.node.scenario.GroupWriters;
import hotline.node.scenario.GroupWriters.SingleMachineSubmission;
import hotline.node.scenario.HostGroup;
import hotline.node.scenario.HostProcesses;
import hotline.node.scenario.KillableHost;
import hotline.testkit.ChildJvmLauncher;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a host resumes ordering statements automatically after its processes have been frozen
 * for more than a minute, as during the live migration of a virtual machine. It covers a host of
 * one machine and a host of three machines.
 */
@LongTest
@RealTime
class PausedHostTest {
  /**
   * How long the host's processes are frozen. It exceeds 60 s, because by default Ratis shuts down
   * a server that has been paused for that long.
   */
  private static final Duration PAUSE_DURATION = Duration.ofSeconds(65);

  private static final int ACKS_PER_STEP = 100;

  /**
   * The number of acknowledgements to read from the host's standard output after the pause. It is
   * more than the pipe can buffer, so some of them must have been written after the pause.
   */
  private static final int ACK_COUNT_AFTER_PAUSE = 2_000;

  @TempDir Path folder;

  @Test
  void machinesResumeOrderingAfterLongPause() throws Exception {
    ChildJvmLauncher jvmLauncher = KillableHost.childLauncher();
    Path singleHostData = KillableHost.createHostFolder(folder.resolve("alone"));
    List<String> machines = List.of(HostGroup.OFFICERS_MACHINE, "b", "c");
    try (HostGroup host =
            HostGroup.withSimulatedLinks(Files.createDirectory(folder.resolve("group")), machines);
        HttpPeerTransport transport = host.newTransport()) {
      host.processes().start(HostGroup.OFFICERS_MACHINE, "b", "c");
      GroupWriters writers = new GroupWriters(host, transport);
      writers.start();
      host.addMachine(HostGroup.OFFICERS_MACHINE, "b");
      host.addMachine(HostGroup.OFFICERS_MACHINE, "c");
      writers.awaitMoreAcknowledgements(ACKS_PER_STEP);
      Process singleHostProcess =
          jvmLauncher.newProcessBuilder(KillableHost.class, singleHostData.toString()).start();
      try (BufferedReader hostOutput = singleHostProcess.inputReader(StandardCharsets.US_ASCII)) {
        List<String> acknowledged = new ArrayList<>(readAcknowledgedIds(hostOutput, ACKS_PER_STEP));
        HostProcesses.setPaused(singleHostProcess, true);
        for (String each : machines) {
          host.processes().setPaused(each, true);
        }
        LockSupport.parkNanos(PAUSE_DURATION.toNanos());
        HostProcesses.setPaused(singleHostProcess, false);
        for (String each : machines) {
          host.processes().setPaused(each, false);
        }
        acknowledged.addAll(readAcknowledgedIds(hostOutput, ACK_COUNT_AFTER_PAUSE));
        singleHostProcess.destroyForcibly().onExit().join();
        KillableHost.assertAcknowledgedStatementsSurviveRestart(singleHostData, acknowledged);
      } finally {
        singleHostProcess.destroyForcibly().onExit().join();
      }
      writers.awaitMoreAcknowledgements(ACKS_PER_STEP);
      for (String each : machines) {
        try (SingleMachineSubmission client = writers.newSingleMachineSubmission(each)) {
          host.waitUntil(client::trySubmit, each + " accepts statements");
        }
      }
      writers.stop();
      writers.assertStatementsAreAtPromisedIndexes(machines);
    }
  }

  /** Reads the ids of the next {@code count} statements that the host acknowledges. */
  private static List<String> readAcknowledgedIds(BufferedReader hostOutput, int count)
      throws Exception {
    List<String> ids = new ArrayList<>();
    while (ids.size() < count) {
      String text = hostOutput.readLine();
      assertThat(text).as("the host has exited").isNotNull();
      if (text.matches("ACK [0-9a-f]{64}")) {
        ids.add(text.substring(4));
      }
    }
    return ids;
  }
}
