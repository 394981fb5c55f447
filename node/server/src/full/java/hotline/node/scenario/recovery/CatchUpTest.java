package hotline.node.scenario.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.order.GroupAdmin;
import hotline.node.peer.HttpPeerTransport;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.scenario.HostGroup;
import hotline.node.scenario.KillableHost;
import hotline.node.watch.feed.SnapshottingMachines;
import hotline.node.wiring.HostMachine;
import hotline.node.wiring.Node;
import hotline.record.statement.Chain;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.tiles.TileSource;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a host machine that lags too far behind to replay the Raft log catches up by
 * downloading the files (tiles) of the record and the outcomes log from the leader.
 */
@LongTest
@RealTime
class CatchUpTest {
  private static final long SNAPSHOT_INTERVAL_ENTRIES = 40;
  private static final int STATEMENTS_PER_BATCH = 60;
  private static final Pattern RAFT_LOG_FILE_PATTERN =
      Pattern.compile("log_(?:inprogress_)?([0-9]+).*");

  @TempDir Path folder;

  @Test
  void lateMachineCatchesUpOnBothLogsFromTiles() throws Exception {
    try (HostGroup host = new HostGroup(folder, List.of("a", "b", "c"));
        HttpPeerTransport transport = host.newTransport()) {
      long lastCommittedIndex;
      try (Node desk =
          SnapshottingMachines.startMainHostMachine(
              host.officersMachineConfig(), SNAPSHOT_INTERVAL_ENTRIES)) {
        host.waitUntil(() -> host.south().api().line().record().size() > 0, "the line is founded");
        submitStatements(host, transport);
        host.waitUntil(
            () -> hasSnapshot(host.dataFolder(HostGroup.OFFICERS_MACHINE)), "a snapshot");
        try (HostMachine _ = host.startMachineInProcess("b", SNAPSHOT_INTERVAL_ENTRIES)) {
          try (HostMachine _ = host.startMachineInProcess("c", SNAPSHOT_INTERVAL_ENTRIES)) {
            for (String each : List.of("b", "c")) {
              var _ =
                  host.adminClient(HostGroup.OFFICERS_MACHINE)
                      .addMachine(host.network().advertisedAddress(each));
              assertThat(hasSnapshot(host.dataFolder(each))).isTrue();
              awaitSameHistory(host, each, desk.api().line().record().size());
            }
          }
          lastCommittedIndex =
              host.listMembers(HostGroup.OFFICERS_MACHINE).stream()
                  .mapToLong(GroupAdmin.Machine::committed)
                  .max()
                  .orElseThrow();
          submitStatements(host, transport);
        }
      }
      // A new leader starts a new log segment. The previous segment can be purged once a snapshot
      // covers all of it.
      try (Node desk =
              SnapshottingMachines.startMainHostMachine(
                  host.officersMachineConfig(), SNAPSHOT_INTERVAL_ENTRIES);
          HostMachine _ = host.startMachineInProcess("b", SNAPSHOT_INTERVAL_ENTRIES)) {
        submitStatements(host, transport);
        for (String each : List.of("a", "b")) {
          host.waitUntil(
              () -> firstRaftLogIndex(host.dataFolder(each)) > lastCommittedIndex,
              each + " has purged its Raft log");
        }
        try (HostMachine _ = host.startMachineInProcess("c", SNAPSHOT_INTERVAL_ENTRIES)) {
          awaitSameHistory(host, "c", desk.api().line().record().size());
        }
      }
    }
  }

  /**
   * Waits until the given machine has published at least {@code minEntryCount} entries, and its
   * checkpoints equal those of the desk machine (the officers' machine).
   */
  private static void awaitSameHistory(HostGroup host, String machine, long minEntryCount) {
    host.waitUntil(
        () -> host.publishedEntryCount(machine) >= minEntryCount,
        machine + " has published all entries");
    for (String logName : List.of("record", "outcomes")) {
      host.waitUntil(
          () ->
              readCheckpointText(host.dataFolder(machine), logName)
                  .equals(readCheckpointText(host.dataFolder(HostGroup.OFFICERS_MACHINE), logName)),
          "the checkpoints are equal");
    }
  }

  /** Returns the first index that a machine still has in its Raft log. */
  private static long firstRaftLogIndex(Path dataFolder) {
    try (Stream<Path> files = Files.walk(dataFolder.resolve("order"))) {
      return files
          .map(file -> RAFT_LOG_FILE_PATTERN.matcher(file.getFileName().toString()))
          .filter(Matcher::matches)
          .mapToLong(name -> Long.parseLong(name.group(1)))
          .min()
          .orElse(0);
    } catch (IOException | UncheckedIOException e) {
      return 0;
    }
  }

  private static void submitStatements(HostGroup host, HttpPeerTransport transport)
      throws IOException {
    Chain chain = KillableHost.newNorthRootKeyChain(new SecureRandom());
    @Nullable StatementId previous = null;
    for (long sequence = 0; sequence < STATEMENTS_PER_BATCH; sequence++) {
      Statement next =
          KillableHost.signFillerStatement(
              host.northKeys(), host.lineId(), chain, sequence, previous);
      host.waitUntil(() -> trySubmit(transport, next), "the statement is recorded");
      previous = next.id();
    }
  }

  private static boolean trySubmit(HttpPeerTransport transport, Statement statement) {
    try {
      return transport.post(HostGroup.NORTH, Call.STATEMENTS, statement.bytes()).status() == 200;
    } catch (IOException e) {
      return false;
    }
  }

  private static boolean hasSnapshot(Path dataFolder) {
    try (Stream<Path> files = Files.walk(dataFolder.resolve("order"))) {
      return files.anyMatch(file -> file.getFileName().toString().matches("snapshot\\.\\d+_\\d+"));
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns the text of a log's checkpoint without the signatures. */
  private static String readCheckpointText(Path dataFolder, String logName) {
    try {
      Optional<byte[]> note =
          TileSource.directory(dataFolder.resolve(logName)).read(TileSource.CHECKPOINT, 100_000);
      String text = new String(note.orElseThrow(), StandardCharsets.UTF_8);
      return text.substring(0, text.indexOf("\n\n"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
