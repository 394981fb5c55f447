package hotline.node.order;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import java.nio.file.Path;
import java.util.Objects;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the private fields of Ratis that {@link UnappliedEntries} accesses still exist and
 * behave as expected. This test fails if an upgrade of Ratis removes or changes them.
 */
class UnappliedEntriesTest {
  @TempDir Path folder;

  @GateTest
  @Test
  void abandonSetsTheStopIndexOfRatis() throws Exception {
    try (RatisSequencer sequencer = RatisSequencer.of(folder, new ListMachine())) {
      sequencer.start();
      RaftServer.Division division = raftDivisionOf(sequencer);
      assertThat(UnappliedEntries.applierStopIndexReference(division).get()).isNull();
      UnappliedEntries.abandon(division);
      assertThat(UnappliedEntries.applierStopIndexReference(division).get())
          .isEqualTo(Long.MIN_VALUE);
    }
  }

  @Test
  void ratisSetsStopIndexToItsLastCommittedIndexWhenItCloses() throws Exception {
    try (RatisSequencer sequencer = RatisSequencer.of(folder, new ListMachine())) {
      sequencer.start();
      byte[] _ = sequencer.submit(new byte[] {1}, null).join();
      RaftServer.Division division = raftDivisionOf(sequencer);
      long committed = division.getRaftLog().getLastCommittedIndex();
      sequencer.stop();
      assertThat(UnappliedEntries.applierStopIndexReference(division).get())
          .isGreaterThanOrEqualTo(committed);
    }
  }

  private static RaftServer.Division raftDivisionOf(RatisSequencer sequencer) {
    return Objects.requireNonNull(sequencer.server()).raftDivision().orElseThrow();
  }
}
