package hotline.node.order;

import hotline.node.base.ChangeCounter;
import hotline.node.order.OrderedMachine.Position;
import hotline.node.order.OrderedMachine.RestorePoint;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;

/**
 * Passes the entries that Ratis commits to an {@link OrderedMachine}. Ratis applies them in order
 * on one thread, and replays those after the latest snapshot when it restarts.
 */
class RatisStateMachine extends BaseStateMachine {
  private static final int LOG_WRITER_IDLE_WAIT_MAX_MS = 100;

  final OrderedMachine machine;

  /**
   * A counter on which threads wait for this machine's readiness to change. It is incremented when
   * the machine becomes ready to act as the Raft leader, and when it fails.
   */
  final ChangeCounter readinessChangeCounter = new ChangeCounter();

  private final Runnable onFailure;
  private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();

  /** Syncs the log's directory. It is set before the log is opened. */
  private volatile @Nullable DirectorySyncer directorySyncer;

  /**
   * The optional data that submitters attached to their entries for {@link OrderedMachine#apply},
   * by Ratis call ID. The size of this map is bounded by the number of entries in progress.
   */
  private final Map<Long, Object> applyHintsByCallId = new ConcurrentHashMap<>();

  /**
   * The Ratis thread that writes the Raft log, or null until it has synced the log for the first
   * time.
   */
  private volatile @Nullable Thread logWriterThread;

  /** Whether this state machine is being closed. Failures are ignored once it is. */
  private volatile boolean closing;

  /**
   * The first failure that occurred while applying or logging entries, or null. No more entries are
   * applied after a failure.
   */
  private final AtomicReference<@Nullable Throwable> firstFailure = new AtomicReference<>();

  /** Creates an adapter for {@code machine} that runs {@code onFailure} when a failure stops it. */
  RatisStateMachine(OrderedMachine machine, Runnable onFailure) {
    this.machine = machine;
    this.onFailure = onFailure;
  }

  void putApplyHint(long callId, Object applyHint) {
    applyHintsByCallId.put(callId, applyHint);
  }

  void removeApplyHint(long callId) {
    applyHintsByCallId.remove(callId);
  }

  /**
   * Returns the failure that made this state machine stop applying entries, or null if there is
   * none.
   */
  @Nullable Throwable firstFailure() {
    return firstFailure.get();
  }

  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage raftStorage)
      throws IOException {
    super.initialize(server, group, raftStorage);
    storage.init(raftStorage);
    directorySyncer = new DirectorySyncer(raftStorage.getStorageDir().getCurrentDir().toPath());
    getLifeCycle().startAndTransition(this::loadLatestSnapshot, IOException.class);
    RestorePoint snapshot = latestSnapshot();
    if (snapshot != null) {
      RaftLogCleaner.dropSegmentBelowSnapshot(
          raftStorage, snapshot.position().index(), server.getProperties());
    }
  }

  @Override
  public void pause() {
    if (getLifeCycleState() == LifeCycle.State.RUNNING) {
      getLifeCycle().transition(LifeCycle.State.PAUSING);
      getLifeCycle().transition(LifeCycle.State.PAUSED);
    }
  }

  @Override
  public void reinitialize() throws IOException {
    loadLatestSnapshot();
    if (getLifeCycleState() == LifeCycle.State.PAUSED) {
      getLifeCycle().transition(LifeCycle.State.STARTING);
      getLifeCycle().transition(LifeCycle.State.RUNNING);
    }
  }

  private void loadLatestSnapshot() throws IOException {
    SingleFileSnapshotInfo snapshot = storage.loadLatestSnapshot();
    if (snapshot == null) {
      return;
    }
    TermIndex termIndex = snapshot.getTermIndex();
    setLastAppliedTermIndex(termIndex);
    if (machine.lastAppliedPosition().index() < termIndex.getIndex()) {
      byte[] state = Files.readAllBytes(snapshot.getFile().getPath());
      machine.restore(
          new RestorePoint(new Position(termIndex.getTerm(), termIndex.getIndex()), state));
    }
  }

  @Override
  public StateMachineStorage getStateMachineStorage() {
    return storage;
  }

  @Override
  public TransactionContext startTransaction(RaftClientRequest request) {
    Object applyHint = applyHintsByCallId.remove(request.getCallId());
    return TransactionContext.newBuilder()
        .setStateMachine(this)
        .setClientRequest(request)
        .setStateMachineContext(applyHint)
        .build();
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    // GroupStateMachine holds the same lock while it fetches entries from the leader. This prevents
    // the machine from advancing between the check of the entry's position and its application.
    synchronized (machine) {
      return applyIfNew(transaction);
    }
  }

  private CompletableFuture<Message> applyIfNew(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    Position position = new Position(entry.getTerm(), entry.getIndex());
    if (firstFailure.get() != null) {
      return failedApplyFuture();
    }
    if (position.compareTo(machine.lastAppliedPosition()) <= 0) {
      // This process applied the entry before the sequencer was restarted, or fetched it in a
      // catch-up. Skip it, and return an empty reply because no caller is waiting for one.
      updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
      return CompletableFuture.completedFuture(Message.EMPTY);
    }
    try {
      byte[] leaf = entry.getStateMachineLogEntry().getLogData().toByteArray();
      byte[] answer = machine.apply(position, leaf, transaction.getStateMachineContext());
      updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
      return CompletableFuture.completedFuture(Message.valueOf(ByteString.copyFrom(answer)));
    } catch (RuntimeException | Error e) {
      stopApplying(e);
      return failedApplyFuture();
    }
  }

  /** Reads the latest snapshot from disk, or returns null if there is none. */
  final @Nullable RestorePoint latestSnapshot() throws IOException {
    SingleFileSnapshotInfo snapshot = storage.getLatestSnapshot();
    if (snapshot == null) {
      return null;
    }
    byte[] state = Files.readAllBytes(snapshot.getFile().getPath());
    return new RestorePoint(new Position(snapshot.getTerm(), snapshot.getIndex()), state);
  }

  /**
   * Syncs the log's directory. Ratis calls this before it treats entries up to {@code index} as
   * durable.
   */
  @Override
  public CompletableFuture<Void> flush(long index) {
    logWriterThread = Thread.currentThread();
    try {
      Objects.requireNonNull(directorySyncer).syncIfChanged();
      return super.flush(index);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * Syncs the log's directory after Ratis has recorded the group's members, which is the first
   * thing that every new leader does. If the new leader's term starts at an index that has already
   * been applied, the log has lost entries. This state machine then stops, because it would
   * otherwise skip the new entries.
   */
  @Override
  public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto group) {
    Position applied = machine.lastAppliedPosition();
    if (index <= applied.index() && term > applied.term()) {
      stopApplying(
          new IOException("the sequencer's log has lost acknowledged entries; restart this node"));
      return;
    }
    try {
      Objects.requireNonNull(directorySyncer).syncIfChanged();
    } catch (IOException e) {
      stopApplying(e);
    }
  }

  /**
   * Makes this machine's vote in a Raft election durable. Ratis syncs the file that holds the vote,
   * but not its directory.
   */
  final void persistVote() {
    try {
      Objects.requireNonNull(directorySyncer).sync();
    } catch (IOException e) {
      throw new UncheckedIOException("this machine's vote cannot be written to disk", e);
    }
  }

  /**
   * Makes this machine's Raft vote durable if it has just been elected leader, before it acts as
   * the leader.
   */
  @Override
  public void notifyLeaderChanged(RaftGroupMemberId self, @Nullable RaftPeerId leader) {
    if (!self.getPeerId().equals(leader)) {
      return;
    }
    try {
      persistVote();
    } catch (UncheckedIOException e) {
      stopApplying(e);
      // Rethrow so that Ratis sends nothing as the leader. The exception alone would not stop the
      // server, which is why stopApplying is called too.
      throw e;
    }
  }

  @Override
  public void notifyLeaderReady() {
    readinessChangeCounter.increment();
  }

  private CompletableFuture<Message> failedApplyFuture() {
    return CompletableFuture.failedFuture(
        new IOException(
            "entries are no longer applied because of an earlier failure", firstFailure.get()));
  }

  @Override
  public void notifyLogFailed(Throwable cause, LogEntryProto failedEntry) {
    stopApplying(cause);
  }

  /** Stops applying entries and reports the first failure. */
  final void stopApplying(Throwable cause) {
    if (!closing && firstFailure.compareAndSet(null, cause)) {
      onFailure.run();
      machine.onOrderingFailed(cause);
      readinessChangeCounter.increment();
    }
  }

  /**
   * Ends the log's writer thread promptly. Ratis calls this after it has applied all committed
   * entries and before it closes the log. Ratis 3.3.0 then waits for the writer, which checks for
   * shutdown only once a second. An interrupt ends that wait at once, but must not arrive during
   * disk I/O. Nothing signals that a thread is idle, so its state is polled.
   */
  @Override
  public void close() throws IOException {
    super.close();
    closing = true;
    Thread writer = logWriterThread;
    for (int i = 0; writer != null && i < LOG_WRITER_IDLE_WAIT_MAX_MS; i++) {
      if (writer.getState() == Thread.State.TIMED_WAITING) {
        writer.interrupt();
        return;
      }
      LockSupport.parkNanos(1_000_000);
    }
  }

  /**
   * Stores a snapshot of the machine's durable state. Ratis purges its log below the returned
   * index.
   */
  @Override
  public long takeSnapshot() throws IOException {
    if (firstFailure.get() != null) {
      return -1;
    }
    RestorePoint restorePoint = machine.lastDurablePoint();
    long index = restorePoint.position().index();
    SingleFileSnapshotInfo last = storage.getLatestSnapshot();
    if (index < 0 || (last != null && last.getIndex() >= index)) {
      return last == null ? -1 : last.getIndex();
    }
    File file = storage.getSnapshotFile(restorePoint.position().term(), index);
    writeDurably(file.toPath(), restorePoint.state());
    var digest = MD5FileUtil.computeAndSaveMd5ForFile(file);
    DirectorySyncer.syncDirectory(file.toPath().resolveSibling(""));
    storage.updateLatestSnapshot(
        new SingleFileSnapshotInfo(
            new FileInfo(file.toPath(), digest), restorePoint.position().term(), index));
    return index;
  }

  /** Replaces a file atomically, and syncs both its contents and its directory. */
  static void writeDurably(Path file, byte[] content) throws IOException {
    Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
    Files.write(temporary, content);
    try (FileChannel channel = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
      channel.force(true);
    }
    Files.move(
        temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    DirectorySyncer.syncDirectory(file.resolveSibling(""));
  }
}
