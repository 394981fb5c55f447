package hotline.node.scenario.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.node.scenario.KillableHost;
import hotline.node.scenario.PowerCut;
import hotline.testkit.Chance;
import hotline.testkit.ChildJvmLauncher;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a real host with the real sequencer under power cuts at random points. Unsynced data is
 * lost in whole or in part, and every acknowledged statement must survive.
 */
@GateTest
class PowerCutTest {
  private static final int POWER_CUT_COUNT = 12;
  private static final int MAX_ACKS_BEFORE_CUT = 60;

  @TempDir Path folder;
  private ChildJvmLauncher jvmLauncher;
  private PowerCut powerCut;
  private Path hostDataFolder;

  @BeforeEach
  void setUp() throws Exception {
    jvmLauncher = KillableHost.childLauncher();
    powerCut = new PowerCut(Files.createDirectory(folder.resolve("power")));
    hostDataFolder = KillableHost.createHostFolder(folder.resolve("line"));
  }

  /**
   * Runs the host until it has acknowledged {@code ackCount} statements, cuts the power, and
   * returns the acknowledged ids.
   */
  private List<String> runHostAndCutPower(
      int ackCount, Optional<String> unsyncedPath, Optional<Chance> sectorRandomness)
      throws IOException {
    Process host =
        powerCut
            .installIn(
                jvmLauncher.newProcessBuilder(KillableHost.class, hostDataFolder.toString()),
                hostDataFolder,
                unsyncedPath)
            .start();
    List<String> acknowledged = KillableHost.readAcknowledgementsAndKill(host, ackCount);
    assertThat(acknowledged)
        .as("the host exited before the power cut")
        .hasSizeGreaterThanOrEqualTo(ackCount);
    powerCut.restoreSurvivingFiles(hostDataFolder, sectorRandomness);
    return acknowledged;
  }

  @Test
  void everyAcknowledgedStatementSurvives() throws Exception {
    Chance chance = Chance.of(Long.getLong("seed", 1));
    List<String> acknowledged = new ArrayList<>();
    for (int cut = 0; cut < POWER_CUT_COUNT; cut++) {
      // Alternate between losing all unsynced data and losing a random part of it.
      Optional<Chance> sectorRandomness = cut % 2 == 0 ? Optional.empty() : Optional.of(chance);
      acknowledged.addAll(
          runHostAndCutPower(
              (int) chance.between(1, MAX_ACKS_BEFORE_CUT), Optional.empty(), sectorRandomness));
      assertThat(powerCut.syncedFileCount()).isPositive();
    }
    KillableHost.assertAcknowledgedStatementsSurviveRestart(hostDataFolder, acknowledged);
  }

  /**
   * Verifies that the data-loss check is effective: it must fail for a node that never syncs its
   * files to disk.
   */
  @Test
  @LongTest
  void dataLossCheckFailsIfNodeNeverSyncs() throws Exception {
    List<String> acknowledged =
        runHostAndCutPower(MAX_ACKS_BEFORE_CUT, Optional.of("/"), Optional.empty());
    assertThatThrownBy(() ->
            KillableHost.assertAcknowledgedStatementsSurviveRestart(hostDataFolder, acknowledged))
        .isInstanceOf(AssertionError.class);
  }

  /**
   * Verifies that the data-loss check also fails if only the sequencer's files are never synced to
   * disk.
   */
  @Test
  @LongTest
  void dataLossCheckFailsIfSequencerNeverSyncs() throws Exception {
    List<String> acknowledged =
        runHostAndCutPower(MAX_ACKS_BEFORE_CUT, Optional.of("/order/"), Optional.empty());
    assertThatThrownBy(() ->
            KillableHost.assertAcknowledgedStatementsSurviveRestart(hostDataFolder, acknowledged))
        .isInstanceOfAny(AssertionError.class, IOException.class);
  }
}
