package hotline.node.scenario.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.node.config.NodeConfigFile;
import hotline.node.peer.HttpPeerTransport;
import hotline.node.scenario.GroupWriters;
import hotline.node.scenario.HostGroup;
import hotline.node.site.ListenAddress;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a host of three machines that loses the desk machine, which is the one that its officers
 * use. The line must continue to work. The desk machine must then return without data loss, first
 * after a restart and then from a backup restored on another machine.
 */
@LongTest
@RealTime
class DeskMachineLossTest {
  private static final int ACKS_PER_STEP = 50;
  private static final String OFFICERS_MACHINE = HostGroup.OFFICERS_MACHINE;

  /** The name of the machine on which the backup of the lost desk machine is restored. */
  private static final String REPLACEMENT_MACHINE = "e";

  /**
   * The folders that must be deleted from a restored backup. See docs/operations/host-group.md,
   * "The desk is lost".
   */
  private static final List<String> FOLDERS_NOT_RESTORED = List.of("order", "record", "outcomes");

  @TempDir Path folder;

  @Test
  void lineContinuesWhileOfficersMachineIsLostAndNoDataIsLost() throws Exception {
    try (HostGroup host =
            HostGroup.withSimulatedLinks(
                folder, List.of(OFFICERS_MACHINE, "b", "c", REPLACEMENT_MACHINE));
        HttpPeerTransport transport = host.newTransport()) {
      host.processes().start(OFFICERS_MACHINE, "b", "c");
      GroupWriters writers = new GroupWriters(host, transport);
      writers.start();
      host.addMachine(OFFICERS_MACHINE, "b");
      host.addMachine(OFFICERS_MACHINE, "c");
      String firstStopId = host.processes().sendStop(OFFICERS_MACHINE);
      host.waitUntil(() -> host.isRecorded(firstStopId), "the desk's STOP is recorded");

      host.processes().kill(OFFICERS_MACHINE);
      Path backup = folder.resolve("backup");
      copyRecursively(host.dataFolder(OFFICERS_MACHINE), backup);
      List<String> missedIds = submitWhileOfficersMachineIsDown(host, writers);

      host.processes().start(OFFICERS_MACHINE);
      host.processes().awaitMessagesShown(OFFICERS_MACHINE, missedIds);
      String secondStopId = host.processes().sendStop(OFFICERS_MACHINE);
      host.waitUntil(() -> host.isRecorded(secondStopId), "the restarted desk's STOP is recorded");

      host.processes().kill(OFFICERS_MACHINE);
      List<String> laterMissedIds = submitWhileOfficersMachineIsDown(host, writers);
      restoreBackup(host, backup);
      host.processes().start(REPLACEMENT_MACHINE);
      host.replaceMachine("b", OFFICERS_MACHINE, REPLACEMENT_MACHINE);
      writers.awaitMoreAcknowledgements(ACKS_PER_STEP);
      for (List<String> each :
          List.of(List.of(firstStopId, secondStopId), missedIds, laterMissedIds)) {
        host.processes().awaitMessagesShown(REPLACEMENT_MACHINE, each);
      }
      String restoredStopId = host.processes().sendStop(REPLACEMENT_MACHINE);
      host.waitUntil(() -> host.isRecorded(restoredStopId), "the restored desk's STOP is recorded");
      writers.stop();
      // The replacement serves at the address of the lost machine.
      writers.assertStatementsAreAtPromisedIndexes(List.of("b", "c", OFFICERS_MACHINE));
      assertThat(host.southWarnings()).isEmpty();
    }
  }

  /**
   * Checks that urgent and routine statements are recorded and confirmed while the desk machine
   * (the officers' machine) is down, and returns the ids of those statements.
   */
  private static List<String> submitWhileOfficersMachineIsDown(
      HostGroup host, GroupWriters writers) {
    String stop = host.sendStopFromSouth();
    String text = sendTextFromSouth(host);
    writers.awaitMoreAcknowledgements(ACKS_PER_STEP);
    host.waitUntil(() -> host.isRecorded(stop), "South's STOP is recorded without the desk");
    host.waitUntil(() -> host.isRecorded(text), "South's text is recorded without the desk");
    long size = host.south().api().line().record().size();
    host.waitUntil(
        () -> host.south().api().line().record().confirmedSize() >= size,
        "what was recorded without the desk is confirmed");
    return List.of(stop, text);
  }

  private static String sendTextFromSouth(HostGroup host) {
    Reply reply =
        host.south()
            .api()
            .submit(MessageRequest.Send.toAll(MessageKind.TEXT, "Who is there?", "en"));
    assertThat(reply.done()).as(reply.toString()).isTrue();
    return Objects.requireNonNull(reply.id());
  }

  /**
   * Restores the backup by the documented procedure: without the replicated folders, and with a new
   * machine address.
   */
  private static void restoreBackup(HostGroup host, Path backup) throws IOException {
    Path data = host.dataFolder(REPLACEMENT_MACHINE);
    deleteRecursively(data);
    copyRecursively(backup, data);
    FOLDERS_NOT_RESTORED.forEach(each -> deleteRecursively(data.resolve(each)));
    Path settings = data.resolve(NodeConfigFile.FILE_NAME);
    List<String> lines = new ArrayList<>(Files.readAllLines(settings));
    lines.removeIf(line -> line.startsWith("machine-") || line.startsWith("#machine-"));
    ListenAddress address = host.network().advertisedAddress(REPLACEMENT_MACHINE);
    // Insert before the first TOML table, because keys after a table header belong to that table.
    lines.addAll(
        0,
        List.of(
            "machine-listen = \"" + address.host() + ":" + address.port() + "\"",
            "machine-joins = true"));
    Files.write(settings, lines);
  }

  private static void deleteRecursively(Path folder) {
    try (Stream<Path> paths = Files.walk(folder)) {
      for (Path each : paths.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(each);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void copyRecursively(Path from, Path to) throws IOException {
    try (Stream<Path> paths = Files.walk(from)) {
      for (Path each : paths.toList()) {
        Files.copy(each, to.resolve(from.relativize(each)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }
}
