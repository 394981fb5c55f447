package hotline.simulator.world;

import hotline.node.order.NotOrderedException;
import hotline.node.order.NotOrderedException.Reason;
import hotline.node.order.OrderedMachine;
import hotline.node.order.OrderedMachine.Position;
import hotline.node.order.OrderedMachine.RestorePoint;
import hotline.node.order.Sequencer;
import hotline.node.store.FramedFile;
import hotline.record.disk.AtomicFiles;
import hotline.record.disk.FileDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A simple sequencer that replaces Apache Ratis in the simulation. It appends each entry to a log
 * file on the simulated disk, syncs the file, and then applies the entry. It periodically stores a
 * snapshot, from which a restart resumes. Like Ratis, it stops applying entries after an error,
 * until it is restarted.
 */
final class SimSequencer implements Sequencer {
  private static final String LOG_FILE_NAME = "log";
  private static final String SNAPSHOT_FILE_NAME = "mark";
  private static final int SNAPSHOT_INTERVAL_ENTRIES = 12;
  private static final int SNAPSHOT_BYTES_MAX = 1 << 20;

  private final Path folder;
  private final OrderedMachine stateMachine;
  private @Nullable FramedFile log;
  private long nextIndex;
  private long lastSnapshotIndex = -1;
  private boolean hasFailed;

  SimSequencer(Path folder, OrderedMachine stateMachine) {
    this.folder = folder;
    this.stateMachine = stateMachine;
  }

  @Override
  public void start() throws IOException {
    if (log != null) {
      return;
    }
    stateMachine.rollBackPartialEntry();
    FileDisk disk = FileDisk.create(folder);
    disk.forceDirectories(List.of(""));
    new FileDisk(folder.resolveSibling("")).forceDirectories(List.of(""));
    AtomicFiles snapshotFiles = new AtomicFiles(disk);
    snapshotFiles.clean();
    Optional<byte[]> snapshot = disk.read(SNAPSHOT_FILE_NAME, SNAPSHOT_BYTES_MAX);
    if (snapshot.isPresent()) {
      ByteBuffer in = ByteBuffer.wrap(snapshot.get());
      lastSnapshotIndex = in.getLong();
      byte[] state = new byte[in.remaining()];
      in.get(state);
      if (stateMachine.lastAppliedPosition().index() < lastSnapshotIndex) {
        stateMachine.restore(new RestorePoint(new Position(1, lastSnapshotIndex), state));
      }
    }
    FramedFile.OpenedFile opened = FramedFile.open(folder.resolve(LOG_FILE_NAME));
    if (!opened.file().areOpenedFramesDurable()) {
      // A sequencer must not apply an entry that a power cut could still remove from its log.
      opened.file().close();
      throw new IOException("cannot sync the sequencer's log");
    }
    nextIndex = 0;
    hasFailed = false;
    for (byte[] entry : opened.contents()) {
      Position position = new Position(1, nextIndex++);
      if (position.compareTo(stateMachine.lastAppliedPosition()) > 0) {
        byte[] _ = stateMachine.apply(position, entry, null);
      }
    }
    log = opened.file();
  }

  @Override
  public CompletableFuture<byte[]> submit(byte[] entry, @Nullable Object parsedEntry) {
    FramedFile openLog = log;
    if (openLog == null || hasFailed) {
      return CompletableFuture.failedFuture(
          new NotOrderedException(Reason.STOPPED, "The sequencer is stopped.", null));
    }
    try {
      openLog.append(entry);
      byte[] answer = stateMachine.apply(new Position(1, nextIndex++), entry, parsedEntry);
      writeSnapshotIfDue();
      return CompletableFuture.completedFuture(answer);
    } catch (IOException | RuntimeException e) {
      hasFailed = true;
      stateMachine.onOrderingFailed(e);
      return CompletableFuture.failedFuture(
          new NotOrderedException(
              Reason.UNKNOWN,
              "The sequencer failed before it answered. The statement is sent again.",
              e));
    }
  }

  private void writeSnapshotIfDue() {
    try {
      RestorePoint snapshot = stateMachine.lastDurablePoint();
      if (snapshot.position().index() - lastSnapshotIndex >= SNAPSHOT_INTERVAL_ENTRIES) {
        byte[] state = snapshot.state();
        byte[] bytes =
            ByteBuffer.allocate(Long.BYTES + state.length)
                .putLong(snapshot.position().index())
                .put(state)
                .array();
        new AtomicFiles(FileDisk.create(folder)).replace(SNAPSHOT_FILE_NAME, bytes);
        lastSnapshotIndex = snapshot.position().index();
      }
    } catch (IOException e) {
      // Ignore the failure, because a missing snapshot only makes the next start slower.
    }
  }

  @Override
  public boolean isRunning() {
    return log != null && !hasFailed;
  }

  @Override
  public void stop() throws IOException {
    FramedFile openLog = log;
    log = null;
    if (openLog != null) {
      openLog.close();
    }
  }

  @Override
  public void close() throws IOException {
    stop();
  }
}
