package hotline.node.scenario.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.scenario.KillableHost;
import hotline.testkit.Chance;
import hotline.testkit.ChildJvmLauncher;
import hotline.testkit.GateTest;
import hotline.testkit.Suite;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Repeatedly kills real host processes at random points, and checks that no statement that a host
 * has acknowledged is lost.
 */
@GateTest
class HostProcessKillTest {
  private static final int TOTAL_KILL_COUNT = Suite.isLong() ? 200 : 20;

  /** The number of hosts that run in parallel, so that no core is idle while a process starts. */
  private static final int PARALLEL_HOST_COUNT = 2;

  /**
   * The number of times that each host is killed. It is small, because a host without a peer
   * verifies its whole record at each start.
   */
  private static final int KILLS_PER_HOST = Math.min(25, TOTAL_KILL_COUNT / PARALLEL_HOST_COUNT);

  private static final int HOST_COUNT = TOTAL_KILL_COUNT / KILLS_PER_HOST;

  private static final int MAX_ACKS_BEFORE_KILL = 60;

  private static final String SNAPSHOT_INTERVAL_ARGUMENT = "16";

  @TempDir Path folder;

  @Test
  void everyAcknowledgedStatementIsRecordedOnceAndInOrder() throws Exception {
    ChildJvmLauncher jvmLauncher = KillableHost.childLauncher();
    Chance chance = Chance.of(Long.getLong("seed", 1));
    List<Path> hosts = new ArrayList<>();
    List<Callable<List<String>>> tasks = new ArrayList<>();
    for (int host = 0; host < HOST_COUNT; host++) {
      Path dataFolder = KillableHost.createHostFolder(folder.resolve("host" + host));
      Chance hostChance = Chance.of(chance.between(0, Long.MAX_VALUE));
      hosts.add(dataFolder);
      tasks.add(() -> killHostRepeatedly(jvmLauncher, dataFolder, hostChance));
    }
    try (ExecutorService threads = Executors.newFixedThreadPool(PARALLEL_HOST_COUNT)) {
      List<Future<List<String>>> acknowledged = threads.invokeAll(tasks);
      for (int host = 0; host < HOST_COUNT; host++) {
        assertThat(acknowledged.get(host).get()).hasSizeGreaterThanOrEqualTo(KILLS_PER_HOST);
        KillableHost.assertAcknowledgedStatementsSurviveRestart(
            hosts.get(host), acknowledged.get(host).get());
      }
    }
  }

  /** Starts and kills one host repeatedly, and returns all the ids that it acknowledged. */
  private static List<String> killHostRepeatedly(
      ChildJvmLauncher jvmLauncher, Path dataFolder, Chance chance) throws IOException {
    List<String> acknowledged = new ArrayList<>();
    for (int kill = 0; kill < KILLS_PER_HOST; kill++) {
      acknowledged.addAll(
          runHostAndKill(jvmLauncher, dataFolder, (int) chance.between(1, MAX_ACKS_BEFORE_KILL)));
      if (kill == KILLS_PER_HOST / 2) {
        // A clean shutdown makes the sequencer purge its log, so later runs start from a snapshot.
        KillableHost.assertAcknowledgedStatementsSurviveRestart(dataFolder, acknowledged);
      }
    }
    return acknowledged;
  }

  /**
   * Runs the host until it has acknowledged {@code ackCount} statements, kills it, and returns the
   * acknowledged ids.
   */
  private static List<String> runHostAndKill(
      ChildJvmLauncher jvmLauncher, Path dataFolder, int ackCount) throws IOException {
    Process process =
        jvmLauncher
            .newProcessBuilder(
                KillableHost.class,
                dataFolder.toString(),
                String.valueOf(Long.MAX_VALUE),
                SNAPSHOT_INTERVAL_ARGUMENT)
            .start();
    List<String> acknowledged = KillableHost.readAcknowledgementsAndKill(process, ackCount);
    assertThat(acknowledged)
        .as("the host exited before it was killed")
        .hasSizeGreaterThanOrEqualTo(ackCount);
    return acknowledged;
  }
}
