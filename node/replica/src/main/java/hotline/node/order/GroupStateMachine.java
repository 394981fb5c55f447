package hotline.node.order;

import hotline.node.order.OrderedMachine.Position;
import hotline.node.order.OrderedMachine.RestorePoint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * A query equal to SNAPSHOT_MARK_QUERY asks for the latest snapshot and is answered by this class.
 * The answer is either the byte 1 followed by the snapshot's term, index and state, or the byte 0
 * if there is no snapshot. All other queries are passed to the OrderedMachine.
 */
/**
 * The Ratis state machine of one member of the host's Raft group. It admits entries only when its
 * {@link Sequencer.GroupListener} allows, and reports changes of leadership. If this machine is too
 * far behind to be updated from the Raft log, it catches up by fetching the leader's tiles, which
 * are the files that store the record.
 */
final class GroupStateMachine extends RatisStateMachine {
  private static final Logger LOG = LoggerFactory.getLogger(GroupStateMachine.class);
  private static final byte[] LATEST_SNAPSHOT_QUERY = "mark".getBytes(StandardCharsets.US_ASCII);
  private static final byte SNAPSHOT_PRESENT_FLAG = 1;

  /**
   * How long to wait for the record files fetched from the leader to become durable on this
   * machine.
   */
  private static final Duration CATCH_UP_DURABILITY_TIMEOUT = Duration.ofSeconds(60);

  /**
   * How long Ratis may take to adopt the state that this machine fetched from the leader to catch
   * up. Ratis adopts it when the leader next reports that its Raft log begins after the end of this
   * machine's log.
   */
  private static final long FETCHED_STATE_ADOPTION_TIMEOUT_NS = Duration.ofSeconds(15).toNanos();

  private final Sequencer.GroupListener groupListener;
  private final Connector connector;
  private final LongSupplier nanoTime;

  /**
   * The {@link #nanoTime} at which this machine finished fetching the leader's state, or 0 if no
   * fetched state is waiting to be adopted by Ratis.
   */
  private volatile long caughtUpAtNs;

  /**
   * Whether this machine has received a log entry from the current Raft leader. Only the thread
   * that applies entries accesses this field.
   */
  private boolean sawCurrentLeaderEntry;

  /** Opens connections to other machines of the group. */
  interface Connector {
    /** Returns a connection to the given machine, which may redirect to the leader. */
    Connection connectTo(RaftPeer machine);
  }

  /** A connection to another machine, which the caller must close. */
  interface Connection extends OrderedMachine.QueryChannel, AutoCloseable {
    @Override
    void close();
  }

  GroupStateMachine(
      OrderedMachine machine,
      Runnable onFailure,
      Sequencer.GroupListener groupListener,
      Connector connector,
      LongSupplier nanoTime) {
    super(machine, onFailure);
    this.groupListener = groupListener;
    this.connector = connector;
    this.nanoTime = nanoTime;
  }

  @Override
  public void reinitialize() throws IOException {
    super.reinitialize();
    caughtUpAtNs = 0;
  }

  /**
   * Returns whether this machine has fetched the leader's state to catch up, but Ratis has not
   * adopted that state in time. This happens if the leader has meanwhile found that its Raft log
   * reaches back far enough. The leader then sends log entries, which Ratis refuses while it waits
   * for another snapshot notification. Restarting the server makes Ratis adopt the fetched state.
   */
  boolean isStuckAfterCatchUp() {
    long sinceNs = caughtUpAtNs;
    return sinceNs != 0 && nanoTime.getAsLong() - sinceNs > FETCHED_STATE_ADOPTION_TIMEOUT_NS;
  }

  @Override
  public TransactionContext startTransaction(RaftClientRequest request) {
    TransactionContext transaction = super.startTransaction(request);
    if (!groupListener.canOrderEntries()) {
      transaction.setException(new IOException("this machine is not yet allowed to order entries"));
    }
    return transaction;
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    if (!sawCurrentLeaderEntry && isFromCurrentLeader(transaction.getLogEntry())) {
      sawCurrentLeaderEntry = true;
      groupListener.onFirstEntryFromCurrentLeader();
    }
    return super.applyTransaction(transaction);
  }

  /**
   * Returns whether the entry belongs to the current term, and thus came from the current leader.
   */
  private boolean isFromCurrentLeader(LogEntryProto entry) {
    RaftServer server = getServer().getNow(null);
    if (server == null) {
      return false;
    }
    try {
      DivisionInfo info = server.getDivision(getGroupId()).getInfo();
      return info.getLeaderId() != null && info.getCurrentTerm() == entry.getTerm();
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public void notifyLeaderReady() {
    super.notifyLeaderReady();
    groupListener.onLeadershipChanged(true);
  }

  @Override
  public void notifyLeaderChanged(RaftGroupMemberId self, @Nullable RaftPeerId leader) {
    super.notifyLeaderChanged(self, leader);
    if (!self.getPeerId().equals(leader)) {
      groupListener.onLeadershipChanged(false);
    }
  }

  @Override
  public CompletableFuture<Message> query(Message request) {
    byte[] query = request.getContent().toByteArray();
    try {
      byte[] answer =
          Arrays.equals(query, LATEST_SNAPSHOT_QUERY)
              ? encodeSnapshotReply(latestSnapshot())
              : machine.answerQuery(query);
      return CompletableFuture.completedFuture(Message.valueOf(ByteString.copyFrom(answer)));
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private static byte[] encodeSnapshotReply(@Nullable RestorePoint snapshot) {
    if (snapshot == null) {
      return new byte[1];
    }
    return ByteBuffer.allocate(1 + 2 * Long.BYTES + snapshot.state().length)
        .put(SNAPSHOT_PRESENT_FLAG)
        .putLong(snapshot.position().term())
        .putLong(snapshot.position().index())
        .put(snapshot.state())
        .array();
  }

  private static @Nullable RestorePoint decodeSnapshotReply(byte[] answer) throws IOException {
    ByteBuffer in = ByteBuffer.wrap(answer);
    if (in.remaining() < 1 || in.get() != SNAPSHOT_PRESENT_FLAG) {
      return null;
    }
    if (in.remaining() < 2 * Long.BYTES) {
      throw new IOException("the leader's snapshot marker is truncated");
    }
    Position position = new Position(in.getLong(), in.getLong());
    byte[] state = new byte[in.remaining()];
    in.get(state);
    return new RestorePoint(position, state);
  }

  /**
   * Starts fetching the record files from the leader, because this machine's Raft log ends before
   * the leader's log begins. Ratis repeats the call until it succeeds.
   */
  @Override
  @SuppressWarnings("NullAway") // Null tells Ratis that there is no snapshot, and none is needed.
  public CompletableFuture<TermIndex> notifyInstallSnapshotFromLeader(
      RoleInfoProto role, TermIndex leaderFirstLogEntry) {
    RaftPeerProto leader = role.getFollowerInfo().getLeaderInfo().getId();
    RaftPeer leaderPeer =
        RaftPeer.newBuilder()
            .setId(RaftPeerId.valueOf(leader.getId()))
            .setAddress(leader.getAddress())
            .build();
    CompletableFuture<TermIndex> installed = new CompletableFuture<>();
    Thread _ =
        Thread.ofPlatform()
            .name("catch up")
            .daemon()
            .start(() -> {
              try {
                TermIndex termIndex = catchUpFromLeader(leaderPeer, leaderFirstLogEntry.getIndex());
                if (termIndex != null) {
                  // Set the lowest bit so that the time is never 0, which would mean that no
                  // fetched state is waiting.
                  caughtUpAtNs = nanoTime.getAsLong() | 1;
                }
                installed.complete(termIndex);
              } catch (IOException | RuntimeException | Error e) {
                LOG.atWarn()
                    .addKeyValue("leader", leaderPeer.getAddress())
                    .setCause(e)
                    .log("this machine failed to catch up with the leader and will retry");
                installed.completeExceptionally(new CompletionException(e));
              }
            });
    return installed;
  }

  private @Nullable TermIndex catchUpFromLeader(RaftPeer leader, long leaderFirstLogIndex)
      throws IOException {
    try (Connection connection = connector.connectTo(leader)) {
      RestorePoint restorePoint = decodeSnapshotReply(connection.sendQuery(LATEST_SNAPSHOT_QUERY));
      if (restorePoint == null && leaderFirstLogIndex <= 0) {
        // The leader's log starts at the first entry, so normal replication is enough.
        return null;
      }
      long index = restorePoint == null ? -1 : restorePoint.position().index();
      if (restorePoint == null || index + 1 < leaderFirstLogIndex) {
        throw new IOException("the leader's snapshot ends before its log begins");
      }
      advanceMachine(restorePoint, connection);
      if (!machine.awaitDurable(index, CATCH_UP_DURABILITY_TIMEOUT)) {
        throw new IOException("the fetched entries cannot be written");
      }
      long snapshotIndex = takeSnapshot();
      RestorePoint own = latestSnapshot();
      if (own == null || snapshotIndex < index) {
        throw new IOException("no snapshot could be made of the fetched entries");
      }
      LOG.atInfo().addKeyValue("index", own.position().index()).log("caught up by tiles");
      return TermIndex.valueOf(own.position().term(), own.position().index());
    }
  }

  /**
   * Fetches the missing entries under the lock that {@link #applyTransaction} holds. If this leaves
   * the machine partly changed, it is stopped, so that the supervisor rolls it back.
   */
  private void advanceMachine(RestorePoint restorePoint, Connection leader) throws IOException {
    synchronized (machine) {
      try {
        machine.catchUp(restorePoint, leader);
      } catch (RuntimeException e) {
        stopApplying(e);
        throw e;
      }
    }
  }
}
