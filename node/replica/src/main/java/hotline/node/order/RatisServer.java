package hotline.node.order;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/**
 * A started Ratis server that works on a sequencer's Raft log. Each restart creates a new instance.
 */
final class RatisServer implements ServerSupervisor.Server {
  static final RaftGroupId GROUP_ID = RaftGroupId.valueOf(new UUID(0x686f746cL, 1));

  /** How long closing may take, including applying the last entries and syncing the disk. */
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);

  private final RaftServer server;
  private final RatisStateMachine stateMachine;
  private final ClientId clientId = ClientId.randomId();
  private final AtomicLong callIdCounter = new AtomicLong();

  private RatisServer(RaftServer server, RatisStateMachine stateMachine) {
    this.server = server;
    this.stateMachine = stateMachine;
  }

  /**
   * Starts a Ratis server as the peer {@code self}. It uses the Raft log in {@code raftLogFolder},
   * and creates that log if it does not exist.
   *
   * @param group the group's members as known before the log is read
   * @param parameters the network parameters, or null for a standalone server
   */
  static RatisServer start(
      Path raftLogFolder,
      RaftPeer self,
      RaftGroup group,
      RatisStateMachine stateMachine,
      RaftProperties properties,
      @Nullable Parameters parameters)
      throws IOException {
    Files.createDirectories(raftLogFolder);
    RatisMetadataBackup.restore(
        raftLogFolder.resolve(GROUP_ID.getUuid().toString()).resolve("current"));
    RaftServer server =
        RaftServer.newBuilder()
            .setServerId(self.getId())
            .setGroup(group)
            .setStateMachine(stateMachine)
            .setProperties(properties)
            .setParameters(parameters)
            .setOption(
                containsRaftLog(raftLogFolder) ? StartupOption.RECOVER : StartupOption.FORMAT)
            .build();
    RatisServer started = new RatisServer(server, stateMachine);
    try {
      server.start();
      return started;
    } catch (IOException | RuntimeException failure) {
      started.closeAfterFailure(failure);
      throw failure;
    }
  }

  /** Closes the server after a failure. An exception from closing is added to it as suppressed. */
  void closeAfterFailure(Exception failure) {
    try {
      close();
    } catch (IOException closeFailure) {
      failure.addSuppressed(closeFailure);
    }
  }

  /** Returns whether {@code raftLogFolder} contains a log. */
  static boolean containsRaftLog(Path raftLogFolder) {
    return Files.isDirectory(raftLogFolder.resolve(GROUP_ID.getUuid().toString()));
  }

  /** Returns this machine's role in its group, or empty if Ratis does not know the group. */
  Optional<DivisionInfo> divisionInfo() {
    return raftDivision().map(RaftServer.Division::getInfo);
  }

  /**
   * Returns the part of the Ratis server that serves the host's Raft group, which Ratis calls a
   * division. Returns empty if Ratis does not know the group.
   */
  Optional<RaftServer.Division> raftDivision() {
    try {
      return Optional.of(server.getDivision(GROUP_ID));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  @Override
  public Optional<Throwable> fault() {
    Throwable failure = stateMachine.firstFailure();
    if (failure != null) {
      return Optional.of(failure);
    }
    boolean open =
        !server.getLifeCycleState().isClosingOrClosed()
            && divisionInfo().filter(DivisionInfo::isAlive).isPresent();
    return open
        ? Optional.empty()
        : Optional.of(new IOException("the Ratis server stopped unexpectedly"));
  }

  /**
   * Submits an entry to the Raft log. The optional hint is passed to {@link OrderedMachine#apply}
   * together with the entry.
   */
  CompletableFuture<RaftClientReply> submit(byte[] entry, @Nullable Object applyHint) {
    long call = callIdCounter.incrementAndGet();
    if (applyHint != null) {
      stateMachine.putApplyHint(call, applyHint);
    }
    RaftClientRequest request =
        RaftClientRequest.newBuilder()
            .setClientId(clientId)
            .setServerId(server.getId())
            .setGroupId(GROUP_ID)
            .setCallId(call)
            .setMessage(Message.valueOf(ByteString.copyFrom(entry)))
            .setType(RaftClientRequest.writeRequestType())
            .build();
    CompletableFuture<RaftClientReply> reply;
    try {
      // Submit directly to the group's RaftServer.Division. The corresponding method of RaftServer
      // would pass each request to another thread and wait for it.
      reply =
          ((RaftClientAsynchronousProtocol) server.getDivision(GROUP_ID))
              .submitClientRequestAsync(request);
    } catch (IOException | RuntimeException failure) {
      reply = CompletableFuture.failedFuture(failure);
    }
    return reply.whenComplete((_, _) -> stateMachine.removeApplyHint(call));
  }

  /**
   * Closes the server and waits until the log can be reopened, even if Ratis is already closing it.
   *
   * @throws IOException if closing times out
   */
  @Override
  public void close() throws IOException {
    if (stateMachine.firstFailure() != null) {
      raftDivision().ifPresent(UnappliedEntries::abandon);
    }
    server.close();
    // Ratis leaves the division open if the server was never started.
    raftDivision().ifPresent(RaftServer.Division::close);
    // If another thread is already closing Ratis, the calls above return early. Ratis does not
    // signal when that thread has finished, so poll its state.
    long sinceNs = System.nanoTime();
    while (isClosing()) {
      if (System.nanoTime() - sinceNs > CLOSE_TIMEOUT.toNanos()) {
        throw new IOException("the sequencer's log was not released in time; restart this node");
      }
      LockSupport.parkNanos(1_000_000);
    }
  }

  private boolean isClosing() {
    return server.getLifeCycleState() != LifeCycle.State.CLOSED
        || divisionInfo()
            .filter(info -> info.getLifeCycleState() != LifeCycle.State.CLOSED)
            .isPresent();
  }
}
