package hotline.node.order;

import hotline.node.site.ListenAddress;
import hotline.testkit.FreePort;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * A real Ratis server that acts as the follower in a Raft group of two members. The test takes the
 * role of the leader by calling {@link #appendEntries}.
 */
final class DrivenRaftFollower implements Closeable {
  static final long RAFT_TERM = 1;

  /**
   * The address given to both members of the Raft group. Nothing listens there, so the follower's
   * requests for votes always fail.
   */
  private static final String UNREACHABLE_ADDRESS = "127.0.0.1:1";

  private static final RaftPeer FOLLOWER_PEER = unreachablePeer("self");
  private static final RaftPeer LEADER_PEER = unreachablePeer("leader");

  private final RaftServer server;
  private final AtomicLong callIdCounter = new AtomicLong();

  /**
   * Starts the follower with the Raft log that is stored in {@code folder}. A new log is created if
   * there is none.
   */
  DrivenRaftFollower(Path folder, RatisStateMachine machine) throws IOException {
    ListenAddress listen = new ListenAddress("127.0.0.1", FreePort.next());
    server =
        RaftServer.newBuilder()
            .setServerId(FOLLOWER_PEER.getId())
            .setGroup(RaftGroup.valueOf(RatisServer.GROUP_ID, FOLLOWER_PEER, LEADER_PEER))
            .setStateMachine(machine)
            .setProperties(
                RatisSettings.forGroupMember(
                    folder, RatisSequencer.DEFAULT_SNAPSHOT_INTERVAL_ENTRIES, listen))
            .setOption(
                RatisServer.containsRaftLog(folder) ? StartupOption.RECOVER : StartupOption.FORMAT)
            .build();
    server.start();
  }

  private static RaftPeer unreachablePeer(String name) {
    return RaftPeer.newBuilder().setId(name).setAddress(UNREACHABLE_ADDRESS).build();
  }

  /**
   * Sends {@code count} uncommitted log entries to the follower, beginning at index {@code
   * firstIndex}, as a Raft leader would.
   */
  CompletableFuture<AppendEntriesReplyProto> appendEntries(long firstIndex, int count)
      throws IOException {
    AppendEntriesRequestProto.Builder request =
        AppendEntriesRequestProto.newBuilder()
            .setServerRequest(
                RaftRpcRequestProto.newBuilder()
                    .setRequestorId(LEADER_PEER.getId().toByteString())
                    .setReplyId(FOLLOWER_PEER.getId().toByteString())
                    .setRaftGroupId(
                        RaftGroupIdProto.newBuilder().setId(RatisServer.GROUP_ID.toByteString()))
                    .setCallId(callIdCounter.incrementAndGet()))
            .setLeaderTerm(RAFT_TERM)
            .setLeaderCommit(-1);
    if (firstIndex > 0) {
      request.setPreviousLog(
          TermIndexProto.newBuilder().setTerm(RAFT_TERM).setIndex(firstIndex - 1));
    }
    for (int i = 0; i < count; i++) {
      request.addEntries(
          LogEntryProto.newBuilder()
              .setTerm(RAFT_TERM)
              .setIndex(firstIndex + i)
              .setStateMachineLogEntry(
                  StateMachineLogEntryProto.newBuilder()
                      .setLogData(ByteString.copyFromUtf8("entry " + (firstIndex + i)))));
    }
    return server.appendEntriesAsync(request.build());
  }

  /** Returns the index that the next entry appended to the follower's Raft log will have. */
  long nextLogIndex() throws IOException {
    return server.getDivision(RatisServer.GROUP_ID).getRaftLog().getNextIndex();
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
