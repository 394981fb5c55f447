package hotline.node.scenario.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.peer.HttpPeerTransport;
import hotline.node.scenario.GroupWriters;
import hotline.node.scenario.HostGroup;
import hotline.node.scenario.PowerCut;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a host of three machines, one of which has a full disk. That machine must report the
 * problem while the others continue to order statements, and must catch up once space is available.
 */
@LongTest
@RealTime
class GroupMachineFullDiskTest {
  private static final int ACKS_PER_STEP = 100;
  private static final String FULL_DISK_MACHINE = "c";

  @TempDir Path folder;

  @Test
  void groupContinuesAndMachineWithFullDiskCatchesUpWhenSpaceIsFreed() throws Exception {
    PowerCut simulatedDisk = new PowerCut(Files.createDirectory(folder.resolve("disk")));
    Path diskFullMarker = folder.resolve("full");
    Path logFile = folder.resolve("said");
    try (HostGroup host =
            HostGroup.withSimulatedLinks(
                folder, List.of(HostGroup.OFFICERS_MACHINE, "b", FULL_DISK_MACHINE));
        HttpPeerTransport transport = host.newTransport()) {
      host.processes()
          .useSimulatedDisk(
              FULL_DISK_MACHINE,
              fullDiskInstaller(
                  simulatedDisk, host.dataFolder(FULL_DISK_MACHINE), diskFullMarker, logFile));
      host.processes().start(HostGroup.OFFICERS_MACHINE, "b", FULL_DISK_MACHINE);
      GroupWriters writers = new GroupWriters(host, transport);
      writers.start();
      host.addMachine(HostGroup.OFFICERS_MACHINE, "b");
      host.addMachine(HostGroup.OFFICERS_MACHINE, FULL_DISK_MACHINE);
      writers.awaitMoreAcknowledgements(ACKS_PER_STEP);
      Files.writeString(diskFullMarker, "0");
      host.waitUntil(
          () -> readLog(logFile).contains("ree space"),
          "the machine with the full disk logs what to do");
      writers.awaitMoreAcknowledgements(ACKS_PER_STEP);
      String stopId = host.sendStopFromSouth();
      host.waitUntil(() -> host.isRecorded(stopId), "South's STOP is recorded");
      long size = writers.promisedStatementCount();
      assertThat(host.publishedEntryCount(FULL_DISK_MACHINE)).isLessThan(size);

      Files.delete(diskFullMarker);
      host.waitUntil(
          () -> host.publishedEntryCount(FULL_DISK_MACHINE) >= size, "the machine has caught up");
      writers.awaitMoreAcknowledgements(ACKS_PER_STEP);
      // With the recovered machine, the group tolerates the loss of another one.
      host.processes().kill("b");
      writers.awaitMoreAcknowledgements(ACKS_PER_STEP);
      writers.stop();
      writers.assertStatementsAreAtPromisedIndexes(
          List.of(HostGroup.OFFICERS_MACHINE, FULL_DISK_MACHINE));
      assertThat(host.southWarnings()).isEmpty();
    }
  }

  private static UnaryOperator<ProcessBuilder> fullDiskInstaller(
      PowerCut simulatedDisk, Path dataFolder, Path diskFullMarker, Path logFile) {
    return process -> {
      try {
        return simulatedDisk
            .installFullDiskIn(process, dataFolder, diskFullMarker)
            .redirectError(ProcessBuilder.Redirect.appendTo(logFile.toFile()));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    };
  }

  private static String readLog(Path logFile) {
    try {
      return Files.exists(logFile) ? Files.readString(logFile, StandardCharsets.UTF_8) : "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
