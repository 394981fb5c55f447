package hotline.node.order;

import hotline.node.order.NotOrderedException.Reason;
import hotline.node.site.ListenAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * One machine of the Raft group that acts as the host's sequencer. An entry is acknowledged once a
 * majority of the machines has it on disk. Any machine accepts entries and forwards them to the
 * leader, but the order of a thread's entries is preserved only if they are submitted at the
 * leader.
 */
public final class GroupSequencer implements Sequencer {
  /** The default number of entries between two snapshots. */
  public static final long DEFAULT_SNAPSHOT_INTERVAL_ENTRIES =
      RatisSequencer.DEFAULT_SNAPSHOT_INTERVAL_ENTRIES;

  /**
   * How long to wait for the Raft group's reply to a submitted entry. After this time the
   * submission fails and the sender resubmits the entry. Duplicates are recognised by their ID.
   */
  private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(4);

  private final Path raftLogFolder;
  private final OrderedMachine machine;
  private final GroupMember member;
  private final long snapshotIntervalEntries;
  private final LongSupplier nanoTime;
  private final Semaphore inFlightPermits = new Semaphore(RatisSettings.IN_FLIGHT_ENTRIES_MAX);
  private final ServerSupervisor<RunningServer> supervisor;
  private GroupListener groupListener = GroupListener.NO_OP;

  /** Creates a sequencer that uses {@code nanoTime} to detect that Ratis is stuck. */
  GroupSequencer(
      Path raftLogFolder,
      OrderedMachine machine,
      GroupMember member,
      long snapshotIntervalEntries,
      LongSupplier nanoTime) {
    this.raftLogFolder = raftLogFolder;
    this.machine = machine;
    this.member = member;
    this.snapshotIntervalEntries = snapshotIntervalEntries;
    this.nanoTime = nanoTime;
    this.supervisor = new ServerSupervisor<>(machine, this::startServer);
  }

  /**
   * Creates a sequencer without starting it. It uses the Raft log in {@code raftLogFolder}, and
   * creates that log if it does not exist.
   *
   * @param snapshotIntervalEntries the number of entries between two snapshots, at least 1; the log
   *     is purged up to the latest snapshot
   */
  public static GroupSequencer of(
      Path raftLogFolder,
      OrderedMachine machine,
      GroupMember member,
      long snapshotIntervalEntries) {
    return new GroupSequencer(
        raftLogFolder, machine, member, snapshotIntervalEntries, System::nanoTime);
  }

  /** Returns the running server, if any. Each restart creates a new one. */
  Optional<RunningServer> server() {
    return Optional.ofNullable(supervisor.server());
  }

  @Override
  public boolean setGroupListener(GroupListener listener) {
    groupListener = listener;
    return true;
  }

  @Override
  public void start() throws IOException {
    supervisor.start();
  }

  private RunningServer startServer() throws IOException {
    requireFreeAddress(member.listen());
    GroupStateMachine stateMachine =
        new GroupStateMachine(
            machine, supervisor::wake, groupListener, peer -> newClient(List.of(peer)), nanoTime);
    Parameters parameters = RatisSettings.tlsParameters(member.tls());
    GrpcConfigKeys.Server.setServicesCustomizer(
        parameters, (builder, _) -> builder.intercept(new DurableVoteInterceptor(stateMachine)));
    RatisServer server =
        RatisServer.start(
            raftLogFolder,
            member.toRaftPeer(),
            member.founds()
                ? RaftGroup.valueOf(RatisServer.GROUP_ID, member.toRaftPeer())
                : RaftGroup.valueOf(RatisServer.GROUP_ID),
            stateMachine,
            RatisSettings.forGroupMember(raftLogFolder, snapshotIntervalEntries, member.listen()),
            parameters);
    return new RunningServer(server, stateMachine);
  }

  /**
   * Checks that the address is free. Ratis would otherwise exit the process without a useful
   * message.
   */
  private static void requireFreeAddress(ListenAddress listen) throws IOException {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(listen.host(), listen.port()));
    } catch (IOException e) {
      throw new IOException(
          "machine-listen: cannot listen on "
              + GroupMember.formatAddress(listen)
              + " ("
              + e.getMessage()
              + "). Give an address of this machine, and a port that nothing else uses.",
          e);
    }
  }

  @Override
  public CompletableFuture<byte[]> submit(byte[] entry, @Nullable Object applyHint) {
    RunningServer current = supervisor.server();
    if (current == null || current.fault().isPresent()) {
      return failedSubmission(Reason.STOPPED, "The sequencer is stopped.");
    }
    if (!inFlightPermits.tryAcquire()) {
      return failedSubmission(
          Reason.BUSY, "Too many statements are in progress. Try again in a moment.");
    }
    CompletableFuture<RaftClientReply> reply =
        current.server.divisionInfo().filter(DivisionInfo::isLeader).isPresent()
            ? submitLocally(current, entry, applyHint)
            : forwardToLeader(current, entry);
    return reply
        .orTimeout(REPLY_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((_, _) -> inFlightPermits.release())
        .handle(GroupSequencer::resultOrThrow);
  }

  private CompletableFuture<RaftClientReply> submitLocally(
      RunningServer runningServer, byte[] entry, @Nullable Object applyHint) {
    return runningServer
        .server
        .submit(entry, applyHint)
        .thenCompose(reply ->
            // Forward the entry only if another leader is known. A machine that was cut off from
            // the group knows none, and the caller will then reach the leader sooner by retrying.
            reply.getException() instanceof NotLeaderException notLeader
                    && notLeader.getSuggestedLeader() != null
                ? forwardToLeader(runningServer, entry)
                : CompletableFuture.completedFuture(reply));
  }

  private static CompletableFuture<RaftClientReply> forwardToLeader(
      RunningServer runningServer, byte[] entry) {
    Message message = Message.valueOf(ByteString.copyFrom(entry));
    try {
      return CompletableFuture.supplyAsync(
          () -> {
            try {
              return runningServer.leaderClient().send(message);
            } catch (IOException e) {
              throw new CompletionException(e);
            }
          },
          runningServer.forwardingExecutor);
    } catch (RejectedExecutionException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private static byte[] resultOrThrow(
      @Nullable RaftClientReply reply, @Nullable Throwable failure) {
    if (reply != null && reply.isSuccess()) {
      return reply.getMessage().getContent().toByteArray();
    }
    throw new CompletionException(
        new NotOrderedException(
            Reason.UNKNOWN,
            "No machine of the host answered in time. The statement will be resent.",
            reply == null ? failure : reply.getException()));
  }

  private static CompletableFuture<byte[]> failedSubmission(Reason reason, String message) {
    return CompletableFuture.failedFuture(new NotOrderedException(reason, message, null));
  }

  @Override
  public boolean isRunning() {
    return divisionInfo().filter(info -> info.getLeaderId() != null).isPresent();
  }

  @Override
  public boolean isLeading() {
    return divisionInfo().filter(DivisionInfo::isLeaderReady).isPresent();
  }

  /** Returns this machine's role in the group, or empty if the server is stopped or has failed. */
  private Optional<DivisionInfo> divisionInfo() {
    return server()
        .filter(current -> current.fault().isEmpty())
        .flatMap(current -> current.server.divisionInfo());
  }

  @Override
  public byte[] queryLeader(byte[] query) throws IOException {
    RunningServer current = supervisor.server();
    if (current == null) {
      throw new IOException("the sequencer is stopped");
    }
    return current.leaderClient().sendQuery(query);
  }

  @Override
  public void stop() throws IOException {
    supervisor.stop();
  }

  @Override
  public void close() throws IOException {
    supervisor.close();
  }

  private RaftGroupClient newClient(List<RaftPeer> peers) {
    return new RaftGroupClient(
        peers,
        RatisSettings.forGroupMember(raftLogFolder, snapshotIntervalEntries, member.listen()),
        RatisSettings.tlsParameters(member.tls()));
  }

  /**
   * A started Ratis server, together with its client for the other machines. Each restart creates a
   * new instance.
   */
  final class RunningServer implements ServerSupervisor.Server {
    private final RatisServer server;
    private final GroupStateMachine stateMachine;
    private final ExecutorService forwardingExecutor = Executors.newVirtualThreadPerTaskExecutor();

    /**
     * The client for calling the other machines, or null until it is first needed. It knows the
     * members that the group had when it was created. Guarded by this object's lock.
     */
    private @Nullable RaftGroupClient leaderClient;

    private RunningServer(RatisServer server, GroupStateMachine stateMachine) {
      this.server = server;
      this.stateMachine = stateMachine;
    }

    RatisServer server() {
      return server;
    }

    GroupStateMachine stateMachine() {
      return stateMachine;
    }

    @Override
    public Optional<Throwable> fault() {
      return stateMachine.isStuckAfterCatchUp()
          ? Optional.of(new IOException("the machine is stuck after catching up with its group"))
          : server.fault();
    }

    /** Returns a client for the leader, and replaces it when the group's membership has changed. */
    private synchronized RaftGroupClient leaderClient() throws IOException {
      List<RaftPeer> peers =
          server.raftDivision().stream()
              .flatMap(division -> division.getRaftConf().getCurrentPeers().stream())
              .sorted(Comparator.comparing(peer -> peer.getId().toString()))
              .toList();
      if (peers.isEmpty()) {
        throw new IOException("this machine is not in the group yet");
      }
      RaftGroupClient current = leaderClient;
      if (current != null && current.peers().equals(peers)) {
        return current;
      }
      RaftGroupClient next = newClient(peers);
      leaderClient = next;
      if (current != null) {
        current.close();
      }
      return next;
    }

    @Override
    public void close() throws IOException {
      groupListener.onLeadershipChanged(false);
      try {
        server.close();
      } finally {
        forwardingExecutor.shutdownNow();
        synchronized (this) {
          if (leaderClient != null) {
            leaderClient.close();
          }
        }
      }
    }
  }
}
