package hotline.node.order;

import hotline.node.base.ChangeCounter;
import hotline.node.order.OrderedMachine.Mark;
import hotline.node.order.OrderedMachine.Position;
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
 * Hands the entries that Ratis commits to an {@link OrderedMachine}. Ratis calls it from one
 * thread, in order, and again for entries above the last snapshot after a restart.
 */
class RatisMachine extends BaseStateMachine {
  private static final int WRITER_IDLE_WITHIN_MS = 100;

  final OrderedMachine machine;

  /** Changes when this machine becomes ready to lead, and when it fails. */
  final ChangeCounter readiness = new ChangeCounter();

  private final Runnable onBroken;
  private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();

  /** Set before the log is opened. */
  private volatile @Nullable DurableNames names;

  /**
   * The submitters' hints about their entries, by call number; bounded by the entries under way.
   */
  private final Map<Long, Object> known = new ConcurrentHashMap<>();

  /** Writes the log; null until it has forced something. */
  private volatile @Nullable Thread logWriter;

  /** Whether further failures are ignored. */
  private volatile boolean closing;

  /** The first thing that went wrong; nothing is applied after it. */
  private final AtomicReference<@Nullable Throwable> broken = new AtomicReference<>();

  /** Over {@code machine}; {@code onBroken} is called when nothing more will be applied. */
  RatisMachine(OrderedMachine machine, Runnable onBroken) {
    this.machine = machine;
    this.onBroken = onBroken;
  }

  void learn(long call, Object what) {
    known.put(call, what);
  }

  void forget(long call) {
    known.remove(call);
  }

  /** The failure that stopped it, if any. */
  @Nullable Throwable broken() {
    return broken.get();
  }

  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage raftStorage)
      throws IOException {
    super.initialize(server, group, raftStorage);
    storage.init(raftStorage);
    names = new DurableNames(raftStorage.getStorageDir().getCurrentDir().toPath());
    getLifeCycle().startAndTransition(this::load, IOException.class);
    Mark covered = latest();
    if (covered != null) {
      CoveredLog.drop(raftStorage, covered.position().index(), server.getProperties());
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
    load();
    if (getLifeCycleState() == LifeCycle.State.PAUSED) {
      getLifeCycle().transition(LifeCycle.State.STARTING);
      getLifeCycle().transition(LifeCycle.State.RUNNING);
    }
  }

  private void load() throws IOException {
    SingleFileSnapshotInfo snapshot = storage.loadLatestSnapshot();
    if (snapshot == null) {
      return;
    }
    TermIndex place = snapshot.getTermIndex();
    setLastAppliedTermIndex(place);
    if (machine.applied().index() < place.getIndex()) {
      byte[] state = Files.readAllBytes(snapshot.getFile().getPath());
      machine.restore(new Mark(new Position(place.getTerm(), place.getIndex()), state));
    }
  }

  @Override
  public StateMachineStorage getStateMachineStorage() {
    return storage;
  }

  @Override
  public TransactionContext startTransaction(RaftClientRequest request) {
    Object what = known.remove(request.getCallId());
    return TransactionContext.newBuilder()
        .setStateMachine(this)
        .setClientRequest(request)
        .setStateMachineContext(what)
        .build();
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    Position position = new Position(entry.getTerm(), entry.getIndex());
    if (broken.get() != null) {
      return failure();
    }
    if (position.compareTo(machine.applied()) <= 0) {
      // Applied before the sequencer was stopped in this process; nobody waits for the answer.
      updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
      return CompletableFuture.completedFuture(Message.EMPTY);
    }
    try {
      byte[] leaf = entry.getStateMachineLogEntry().getLogData().toByteArray();
      byte[] answer = machine.apply(position, leaf, transaction.getStateMachineContext());
      updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
      return CompletableFuture.completedFuture(Message.valueOf(ByteString.copyFrom(answer)));
    } catch (RuntimeException | Error wrong) {
      stop(wrong);
      return failure();
    }
  }

  /** The last snapshot as it lies on disk; null before the first. */
  final @Nullable Mark latest() throws IOException {
    SingleFileSnapshotInfo snapshot = storage.getLatestSnapshot();
    if (snapshot == null) {
      return null;
    }
    byte[] state = Files.readAllBytes(snapshot.getFile().getPath());
    return new Mark(new Position(snapshot.getTerm(), snapshot.getIndex()), state);
  }

  /** Called by the log before its entries up to {@code index} count as forced. */
  @Override
  public CompletableFuture<Void> flush(long index) {
    logWriter = Thread.currentThread();
    try {
      Objects.requireNonNull(names).forceChanged();
      return super.flush(index);
    } catch (IOException failed) {
      return CompletableFuture.failedFuture(failed);
    }
  }

  /**
   * Called when Ratis has noted the machines of the group, as each leader has it do first. Where a
   * later leader begins in a place that is applied here, nobody would apply what follows.
   */
  @Override
  public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto group) {
    Position applied = machine.applied();
    if (index <= applied.index() && term > applied.term()) {
      stop(new IOException("its log has lost entries that were answered: start this node again"));
      return;
    }
    try {
      Objects.requireNonNull(names).forceChanged();
    } catch (IOException failed) {
      stop(failed);
    }
  }

  /** Makes this machine's vote durable. Ratis forces the note of it, and not the note's name. */
  final void keepVote() {
    try {
      Objects.requireNonNull(names).force();
    } catch (IOException failed) {
      throw new UncheckedIOException("this machine's vote cannot be kept", failed);
    }
  }

  /** Called on an election before this machine does anything as the leader. */
  @Override
  public void notifyLeaderChanged(RaftGroupMemberId self, @Nullable RaftPeerId leader) {
    if (!self.getPeerId().equals(leader)) {
      return;
    }
    try {
      keepVote();
    } catch (UncheckedIOException failed) {
      stop(failed);
      // With this Ratis sends nothing, but stays as it is.
      throw failed;
    }
  }

  @Override
  public void notifyLeaderReady() {
    readiness.happened();
  }

  private CompletableFuture<Message> failure() {
    return CompletableFuture.failedFuture(
        new IOException("nothing is applied after a failure", broken.get()));
  }

  @Override
  public void notifyLogFailed(Throwable cause, LogEntryProto failedEntry) {
    stop(cause);
  }

  /** Nothing is applied any more. */
  final void stop(Throwable cause) {
    if (!closing && broken.compareAndSet(null, cause)) {
      onBroken.run();
      machine.failed(cause);
      readiness.happened();
    }
  }

  /**
   * Called when all that is committed is applied, and then the log is closed. Ratis 3.3.0 waits for
   * the thread that writes it, which looks once a second whether it is to end. An interrupt ends
   * its wait for work at once; it must not come while that thread uses the disk. Nothing announces
   * that a thread has become idle, so its state is polled.
   */
  @Override
  public void close() throws IOException {
    super.close();
    closing = true;
    Thread writer = logWriter;
    for (int i = 0; writer != null && i < WRITER_IDLE_WITHIN_MS; i++) {
      if (writer.getState() == Thread.State.TIMED_WAITING) {
        writer.interrupt();
        return;
      }
      LockSupport.parkNanos(1_000_000);
    }
  }

  /** Ratis purges its log below the returned index, and asks again later. */
  @Override
  public long takeSnapshot() throws IOException {
    if (broken.get() != null) {
      return -1;
    }
    Mark mark = machine.durable();
    long index = mark.position().index();
    SingleFileSnapshotInfo last = storage.getLatestSnapshot();
    if (index < 0 || (last != null && last.getIndex() >= index)) {
      return last == null ? -1 : last.getIndex();
    }
    File file = storage.getSnapshotFile(mark.position().term(), index);
    write(file.toPath(), mark.state());
    var digest = MD5FileUtil.computeAndSaveMd5ForFile(file);
    DurableNames.force(file.toPath().resolveSibling(""));
    storage.updateLatestSnapshot(
        new SingleFileSnapshotInfo(
            new FileInfo(file.toPath(), digest), mark.position().term(), index));
    return index;
  }

  /** Writes a file whole or not at all, name and all. */
  static void write(Path file, byte[] state) throws IOException {
    Path draft = file.resolveSibling(file.getFileName() + ".tmp");
    Files.write(draft, state);
    try (FileChannel channel = FileChannel.open(draft, StandardOpenOption.WRITE)) {
      channel.force(true);
    }
    Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    DurableNames.force(file.resolveSibling(""));
  }
}
