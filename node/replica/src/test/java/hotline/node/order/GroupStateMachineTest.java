package hotline.node.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.node.order.OrderedMachine.Position;
import hotline.testkit.Await;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.FollowerInfoProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what happens to a follower while it fetches the leader's state to catch up. */
@GateTest
class GroupStateMachineTest {
  private static final long TERM = DrivenRaftFollower.RAFT_TERM;
  private static final long SNAPSHOT_INDEX = 20;

  @TempDir Path folder;

  private final ListMachine leaderMachine = new ListMachine();
  private final ListMachine followerMachine = new ListMachine();

  /** An action that runs while the follower is fetching the missing entries from the leader. */
  private volatile Runnable duringCatchUp = () -> {};

  private final GroupStateMachine leader = newStateMachine(leaderMachine);
  private final GroupStateMachine follower = newStateMachine(followerMachine);
  private DrivenRaftFollower leaderServer;
  private DrivenRaftFollower followerServer;

  @BeforeEach
  void startServersAndTakeLeaderSnapshot() throws IOException {
    leaderServer = new DrivenRaftFollower(folder.resolve("leader"), leader);
    followerServer = new DrivenRaftFollower(folder.resolve("follower"), follower);
    for (int index = 0; index <= SNAPSHOT_INDEX; index++) {
      byte[] _ = leaderMachine.apply(new Position(TERM, index), new byte[] {(byte) index}, null);
    }
    assertThat(leader.takeSnapshot()).isEqualTo(SNAPSHOT_INDEX);
  }

  @AfterEach
  void closeServers() throws IOException {
    leaderServer.close();
    followerServer.close();
  }

  /** A machine that has just restarted replays its own Raft log while it catches up. */
  @Test
  void entryThatIsReplayedDuringCatchUpIsSkipped() throws Exception {
    Thread replay = Thread.ofPlatform().unstarted(this::replayFirstEntryOnFollower);
    duringCatchUp =
        () -> {
          replay.start();
          Await.atMost(Duration.ofMinutes(1))
              .until(
                  () -> replay.getState() == Thread.State.BLOCKED,
                  "the replay waits for the catch-up");
        };

    assertThat(catchUp().get()).isEqualTo(TermIndex.valueOf(TERM, SNAPSHOT_INDEX));
    replay.join();

    assertThat(follower.firstFailure()).isNull();
    assertThat(followerMachine.lastAppliedPosition().index()).isEqualTo(SNAPSHOT_INDEX);
    assertThat(followerMachine.entries()).containsExactlyElementsOf(leaderMachine.entries());
  }

  /** The failure makes {@link ServerSupervisor} roll the machine back and restart its server. */
  @Test
  void catchUpThatFailsHalfwayIsReportedAsAFailureOfTheMachine() {
    RuntimeException failure = new IllegalStateException("the state is partly changed");
    duringCatchUp =
        () -> {
          throw failure;
        };

    assertThatThrownBy(() -> catchUp().get()).hasRootCause(failure);

    assertThat(follower.firstFailure()).isSameAs(failure);
  }

  private void replayFirstEntryOnFollower() {
    LogEntryProto entry =
        LogEntryProto.newBuilder()
            .setTerm(TERM)
            .setIndex(0)
            .setStateMachineLogEntry(
                StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(new byte[1])))
            .build();
    var _ =
        follower.applyTransaction(
            TransactionContext.newBuilder()
                .setServerRole(RaftPeerRole.FOLLOWER)
                .setStateMachine(follower)
                .setLogEntry(entry)
                .build());
  }

  private CompletableFuture<TermIndex> catchUp() {
    RaftPeerProto peer = RaftPeerProto.newBuilder().setId(ByteString.copyFromUtf8("a")).build();
    RoleInfoProto role =
        RoleInfoProto.newBuilder()
            .setFollowerInfo(
                FollowerInfoProto.newBuilder()
                    .setLeaderInfo(ServerRpcProto.newBuilder().setId(peer)))
            .build();
    return follower.notifyInstallSnapshotFromLeader(
        role, TermIndex.valueOf(TERM, SNAPSHOT_INDEX + 1));
  }

  private GroupStateMachine newStateMachine(OrderedMachine machine) {
    return new GroupStateMachine(
        machine,
        () -> {},
        Sequencer.GroupListener.NO_OP,
        _ -> new LeaderConnection(),
        System::nanoTime);
  }

  /** Passes the follower's queries to the leader. The first query asks for the snapshot. */
  private final class LeaderConnection implements GroupStateMachine.Connection {
    private int queryCount;

    @Override
    public byte[] sendQuery(byte[] query) {
      if (queryCount++ == 1) {
        duringCatchUp.run();
      }
      Message reply = leader.query(Message.valueOf(ByteString.copyFrom(query))).join();
      return reply.getContent().toByteArray();
    }

    @Override
    public void close() {}
  }
}
