package hotline.node.scenario.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.scenario.FullDiskHost;
import hotline.node.scenario.KillableHost;
import hotline.node.scenario.PowerCut;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.Await;
import hotline.testkit.Chance;
import hotline.testkit.ChildJvmLauncher;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a real host process on a full disk. The host must report what failed and how to fix it,
 * must lose no statement that it has acknowledged, and must resume when space is available again.
 */
@LongTest
@RealTime
class FullDiskTest {
  private static final int EXIT_TIMEOUT_MINUTES = 3;
  private static final List<String> SUBMISSION_COMMANDS = List.of("TEXT", "STOP", "NOTICE");
  private static final String FREE_SPACE_ADVICE_PATTERN =
      "(?s).*([Ff]ree space|[Cc]heck free space).*";

  /**
   * The maximum number of statements to submit while the disk is full. That many entries exceed the
   * space that the sequencer's log has preallocated.
   */
  private static final int MAX_STATEMENTS_ON_FULL_DISK = 3_000;

  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(60);
  private static final int DISK_FILL_ROUND_COUNT = 4;
  private static final int MAX_FREE_BYTES = 60_000;
  private static final int MAX_SUBMISSIONS_PER_ROUND = 60;

  @TempDir Path folder;
  private ChildJvmLauncher jvmLauncher;
  private PowerCut simulatedDisk;
  private Path hostDataFolder;
  private Path southDataFolder;
  private Path diskFullMarker;
  private final List<String> acknowledgedIds = new ArrayList<>();

  @BeforeEach
  void setUp() throws Exception {
    jvmLauncher = KillableHost.childLauncher();
    simulatedDisk = new PowerCut(Files.createDirectory(folder.resolve("disk")));
    hostDataFolder = KillableHost.createHostFolder(folder.resolve("line"));
    southDataFolder = hostDataFolder.resolveSibling(TwoNodes.SOUTH);
    diskFullMarker = folder.resolve("full");
  }

  /** A running {@link FullDiskHost} process. */
  private final class HostProcess implements AutoCloseable {
    private final Process process;
    private final BufferedReader processOutput;
    private final BufferedWriter processInput;

    HostProcess() throws IOException {
      process =
          simulatedDisk
              .installFullDiskIn(
                  jvmLauncher.newProcessBuilder(
                      FullDiskHost.class, hostDataFolder.toString(), southDataFolder.toString()),
                  hostDataFolder,
                  diskFullMarker)
              .start();
      processOutput = process.inputReader(StandardCharsets.UTF_8);
      processInput = process.outputWriter(StandardCharsets.UTF_8);
      assertThat(readResponse()).isEmpty();
    }

    String sendCommand(String command) throws IOException {
      processInput.write(command + "\n");
      processInput.flush();
      String answer = readResponse();
      if (answer.matches("ACK [0-9a-f]{64}\n")) {
        acknowledgedIds.add(answer.strip().substring(4));
      }
      return answer;
    }

    private String readResponse() throws IOException {
      StringBuilder answer = new StringBuilder();
      String line = processOutput.readLine();
      while (line != null && !line.equals("END")) {
        answer.append(line).append('\n');
        line = processOutput.readLine();
      }
      assertThat(line).as("the host died: %s", answer).isNotNull();
      return answer.toString();
    }

    @Override
    public void close() throws IOException {
      processInput.close();
      try {
        process.onExit().orTimeout(EXIT_TIMEOUT_MINUTES, TimeUnit.MINUTES).join();
      } finally {
        process.destroyForcibly();
      }
    }
  }

  private static void assertAllCommandsAcknowledged(HostProcess host) throws IOException {
    for (String command : SUBMISSION_COMMANDS) {
      assertThat(host.sendCommand(command)).as(command).startsWith("ACK ");
    }
  }

  @Test
  void fullDiskRefusesRoutineStatementsButStillSendsUrgentOnes() throws Exception {
    Chance chance = Chance.of(Long.getLong("seed", 1));
    for (int round = 0; round < DISK_FILL_ROUND_COUNT; round++) {
      try (HostProcess host = new HostProcess()) {
        assertAllCommandsAcknowledged(host);
        assertThat(host.sendCommand("HEAR")).startsWith("204 204 UNACCEPTED");
        long freeBytes = round == 0 ? 0 : chance.between(1, MAX_FREE_BYTES);
        Files.writeString(diskFullMarker, String.valueOf(freeBytes));
        int refusals = 0;
        for (int submitted = 0;
            submitted < MAX_SUBMISSIONS_PER_ROUND && refusals < SUBMISSION_COMMANDS.size();
            submitted++) {
          String command = SUBMISSION_COMMANDS.get(submitted % SUBMISSION_COMMANDS.size());
          String answer = host.sendCommand(command);
          if (answer.startsWith("NO ")) {
            assertThat(answer)
                .as(command)
                .startsWith("NO disk ")
                .matches(FREE_SPACE_ADVICE_PATTERN);
          }
          refusals += answer.startsWith("ACK ") ? 0 : 1;
        }
        assertThat(refusals).isPositive();
        // Urgent messages are sent and displayed despite the full disk. South gets HTTP 503 for its
        // STOP because the host cannot write it to disk.
        Files.writeString(diskFullMarker, "0");
        assertThat(host.sendCommand("STOP")).startsWith("SENT ");
        assertThat(host.sendCommand("HEAR")).startsWith("503 503 UNACCEPTED disk");
        assertThat(host.sendCommand("HEAR")).startsWith("503 503 UNACCEPTED disk");
        assertThat(host.sendCommand("TROUBLES")).containsPattern("urgent-not-kept .*Free space");
        // Once space is available, the node resumes without a restart, and stores the messages that
        // it had sent but could not write to disk.
        Files.delete(diskFullMarker);
        assertAllCommandsAcknowledged(host);
        assertThat(host.sendCommand("HEAR")).startsWith("204 204 UNACCEPTED");
      }
      KillableHost.assertAcknowledgedStatementsSurviveRestart(hostDataFolder, acknowledgedIds);
    }
  }

  private static void awaitMatchingResponse(HostProcess host, String command, String pattern)
      throws IOException {
    Await.atMost(RESPONSE_TIMEOUT)
        .pollingEvery(Duration.ofMillis(10))
        .until(() -> host.sendCommand(command).matches(pattern), pattern);
  }

  @Test
  void nodeStartedOnFullDiskExchangesUrgentMessagesAndRecoversWhenSpaceIsFreed() throws Exception {
    Files.writeString(diskFullMarker, "0");
    try (HostProcess host = new HostProcess()) {
      assertThat(host.sendCommand("TROUBLES")).containsPattern("urgent-only .*[Ff]ree space");
      assertThat(host.sendCommand("STOP")).startsWith("SENT ");
      assertThat(host.sendCommand("HEAR")).startsWith("503 503 UNACCEPTED disk");
      assertThat(host.sendCommand("TEXT")).startsWith("NO urgent-only ");
      Files.delete(diskFullMarker);
      awaitMatchingResponse(host, "TEXT", "ACK .*\n");
      assertAllCommandsAcknowledged(host);
      assertThat(host.sendCommand("HEAR")).startsWith("204 204 UNACCEPTED");
      assertThat(host.sendCommand("TROUBLES")).doesNotContain("urgent-only");
    }
    KillableHost.assertAcknowledgedStatementsSurviveRestart(hostDataFolder, acknowledgedIds);
  }

  @Test
  void recoveryCopyThatFillsTheDiskLeavesItsDatabaseIntact() throws Exception {
    String database = hostDataFolder.resolve("copied.db").toString();
    Process copier =
        simulatedDisk
            .installFullDiskIn(
                jvmLauncher.newProcessBuilder(
                    FullDiskCopier.class, database, diskFullMarker.toString()),
                hostDataFolder,
                diskFullMarker)
            .start();
    try (BufferedReader output = copier.inputReader(StandardCharsets.UTF_8)) {
      assertThat(output.lines()).hasSize(6).containsOnly("FULL");
    } finally {
      copier.destroyForcibly();
    }
  }

  @Test
  void sequencerResumesAutomaticallyWhenSpaceIsFreed() throws Exception {
    try (HostProcess host = new HostProcess()) {
      Files.writeString(diskFullMarker, "0");
      String answer = "ACK";
      for (int submitted = 0;
          submitted < MAX_STATEMENTS_ON_FULL_DISK && answer.startsWith("ACK");
          submitted++) {
        answer = host.sendCommand("ENTRY");
      }
      assertThat(answer).startsWith("NO sequencer-");
      assertThat(host.sendCommand("ENTRY")).startsWith("NO sequencer-");
      assertThat(host.sendCommand("TROUBLES"))
          .containsPattern("sequencer-failed .*free space")
          .containsPattern("record-not-written .*Free space");
      // Wait until an attempt to restart the sequencer has failed.
      awaitMatchingResponse(host, "TROUBLES", "(?s).*sequencer-failed [^\n]*No space left.*");
      Files.delete(diskFullMarker);
      awaitMatchingResponse(host, "ENTRY", "ACK .*\n");
      awaitMatchingResponse(host, "TROUBLES", "((?!sequencer-failed)[\\s\\S])*");
    }
    KillableHost.assertAcknowledgedStatementsSurviveRestart(hostDataFolder, acknowledgedIds);
  }
}
