package hotline.node.order;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.order.OrderedMachine.Position;
import hotline.node.order.OrderedMachine.RestorePoint;
import hotline.testkit.GateTest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a Raft follower acknowledges log entries only after it has written them, and that
 * after a restart it continues at the correct index, whether its log ends before or after its
 * snapshot.
 */
class ConfirmedEntriesTest {
  /**
   * The number of log entries in one append request. It is so large that the follower is still
   * writing them when the next request arrives.
   */
  private static final int ENTRIES_PER_APPEND_REQUEST = 1_000;

  private static final int MAX_EXTRA_ENTRIES_PER_RESEND = 5;

  @TempDir Path folder;

  private static RatisStateMachine newRatisAdapter(OrderedMachine machine) {
    return new RatisStateMachine(machine, () -> {});
  }

  /**
   * Checks the case in which a Raft leader sends entries again, together with newer ones, before it
   * has received the follower's reply.
   */
  @Test
  void resentEntriesAreWrittenBeforeTheyAreAcknowledged() throws Exception {
    try (DrivenRaftFollower follower =
        new DrivenRaftFollower(folder, newRatisAdapter(new ListMachine()))) {
      List<CompletableFuture<AppendEntriesReplyProto>> replies = new ArrayList<>();
      for (int extra = 0; extra <= MAX_EXTRA_ENTRIES_PER_RESEND; extra++) {
        replies.add(follower.appendEntries(0, ENTRIES_PER_APPEND_REQUEST + extra));
      }
      for (int extra = 0; extra <= MAX_EXTRA_ENTRIES_PER_RESEND; extra++) {
        AppendEntriesReplyProto reply = replies.get(extra).join();
        assertThat(reply.getResult()).isEqualTo(AppendResult.SUCCESS);
        assertThat(reply.getMatchIndex()).isEqualTo(ENTRIES_PER_APPEND_REQUEST + extra - 1);
      }
      assertThat(follower.nextLogIndex())
          .isEqualTo(ENTRIES_PER_APPEND_REQUEST + MAX_EXTRA_ENTRIES_PER_RESEND);
    }
  }

  /**
   * Simulates a Raft follower whose snapshot is ahead of its log. This happens if it copies missing
   * entries from another machine's record, and stops before Ratis learns of them.
   */
  @GateTest
  @Test
  void logThatEndsBeforeTheSnapshotResumesAfterIt() throws Exception {
    ListMachine machine = new ListMachine();
    RatisStateMachine adapter = newRatisAdapter(machine);
    try (DrivenRaftFollower follower = new DrivenRaftFollower(folder, adapter)) {
      assertThat(follower.appendEntries(0, 10).join().getResult()).isEqualTo(AppendResult.SUCCESS);
      machine.restore(
          new RestorePoint(new Position(DrivenRaftFollower.RAFT_TERM, 20), new byte[0]));
      assertThat(adapter.takeSnapshot()).isEqualTo(20);
    }
    for (int from = 21; from < 24; from++) {
      ListMachine after = new ListMachine();
      try (DrivenRaftFollower follower = new DrivenRaftFollower(folder, newRatisAdapter(after))) {
        assertThat(after.lastAppliedPosition().index()).isEqualTo(20);
        AppendEntriesReplyProto reply = follower.appendEntries(from, 1).join();
        assertThat(reply.getResult()).isEqualTo(AppendResult.SUCCESS);
        assertThat(follower.nextLogIndex()).isEqualTo(from + 1);
      }
    }
  }

  @GateTest
  @Test
  void entriesAfterTheSnapshotAreRetained() throws Exception {
    ListMachine machine = new ListMachine();
    RatisStateMachine adapter = newRatisAdapter(machine);
    try (DrivenRaftFollower follower = new DrivenRaftFollower(folder, adapter)) {
      assertThat(follower.appendEntries(0, 10).join().getResult()).isEqualTo(AppendResult.SUCCESS);
      machine.restore(new RestorePoint(new Position(DrivenRaftFollower.RAFT_TERM, 8), new byte[0]));
      assertThat(adapter.takeSnapshot()).isEqualTo(8);
    }
    try (DrivenRaftFollower follower =
        new DrivenRaftFollower(folder, newRatisAdapter(new ListMachine()))) {
      assertThat(follower.nextLogIndex()).isEqualTo(10);
      assertThat(follower.appendEntries(10, 1).join().getResult()).isEqualTo(AppendResult.SUCCESS);
    }
  }
}
