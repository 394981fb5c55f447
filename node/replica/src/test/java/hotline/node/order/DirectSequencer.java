package hotline.node.order;

import hotline.node.order.NotOrderedException.Reason;
import hotline.node.order.OrderedMachine.Position;
import hotline.node.store.FramedFile;
import hotline.testkit.Suite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * A simple sequencer for scenario tests that does not use Ratis. Ratis needs more than a second to
 * start and stop, which is longer than most scenarios take. {@link SequencerContractTest} checks
 * that this class behaves like the Ratis sequencer.
 *
 * <p>A single thread appends each entry to a log file, syncs the file, and then applies the entry
 * to the state machine. The log is never purged. This class is thread-safe.
 */
public final class DirectSequencer implements Sequencer {
  private final Path folder;
  private final OrderedMachine machine;
  private final boolean hasOwnThread;

  /**
   * The open log and the thread that writes it, or null while the sequencer is stopped. Guarded by
   * {@code this}.
   */
  private @Nullable ActiveRun activeRun;

  private record ActiveRun(FramedFile log, ExecutorService thread) {}

  private volatile boolean hasFailed;

  /**
   * The index of the next entry. It is accessed first by the thread that starts the sequencer, and
   * then only by the sequencer's own thread.
   */
  private long nextEntryIndex;

  DirectSequencer(Path folder, OrderedMachine machine) {
    this(folder, machine, true);
  }

  private DirectSequencer(Path folder, OrderedMachine machine, boolean hasOwnThread) {
    this.folder = folder;
    this.machine = machine;
    this.hasOwnThread = hasOwnThread;
  }

  /** Creates a sequencer that applies each entry on the thread that submits it. */
  public static Sequencer onCallingThread(Path folder, OrderedMachine machine) {
    return new DirectSequencer(folder, machine, false);
  }

  /**
   * Returns the sequencer factory for the calling test class. {@link Suite#usesRatis} decides
   * between Ratis and a direct sequencer.
   */
  public static Factory factoryForCurrentSuite() {
    boolean usesRatis =
        StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
            .walk(frames ->
                frames
                    .map(StackWalker.StackFrame::getDeclaringClass)
                    .anyMatch(Suite.current()::usesRatis));
    return usesRatis ? RatisSequencer::of : DirectSequencer::new;
  }

  @Override
  public synchronized void start() throws IOException {
    if (activeRun != null) {
      return;
    }
    machine.rollBackPartialEntry();
    FramedFile.OpenedFile opened = FramedFile.open(Files.createDirectories(folder).resolve("log"));
    nextEntryIndex = 0;
    hasFailed = false;
    try {
      for (byte[] entry : opened.contents()) {
        Position position = new Position(1, nextEntryIndex++);
        if (position.compareTo(machine.lastAppliedPosition()) > 0) {
          byte[] _ = machine.apply(position, entry, null);
        }
      }
    } catch (RuntimeException failure) {
      opened.file().close();
      throw new IOException("the sequencer's log could not be applied", failure);
    }
    activeRun = new ActiveRun(opened.file(), Executors.newSingleThreadExecutor());
  }

  @Override
  public synchronized CompletableFuture<byte[]> submit(byte[] entry, @Nullable Object hint) {
    ActiveRun current = activeRun;
    if (current == null || hasFailed) {
      return CompletableFuture.failedFuture(stoppedError());
    }
    CompletableFuture<byte[]> answer = new CompletableFuture<>();
    Executor executor = hasOwnThread ? current.thread() : Runnable::run;
    executor.execute(() -> appendAndApply(current.log(), entry, hint, answer));
    return answer;
  }

  private void appendAndApply(
      FramedFile log, byte[] entry, @Nullable Object hint, CompletableFuture<byte[]> answer) {
    if (hasFailed) {
      answer.completeExceptionally(stoppedError());
      return;
    }
    try {
      log.append(entry);
      answer.complete(machine.apply(new Position(1, nextEntryIndex++), entry, hint));
    } catch (IOException | RuntimeException failure) {
      hasFailed = true;
      machine.onOrderingFailed(failure);
      answer.completeExceptionally(
          new NotOrderedException(
              Reason.UNKNOWN, "The sequencer failed before it answered.", failure));
    }
  }

  private static NotOrderedException stoppedError() {
    return new NotOrderedException(Reason.STOPPED, "The sequencer is stopped.", null);
  }

  @Override
  public synchronized boolean isRunning() {
    return activeRun != null && !hasFailed;
  }

  @Override
  public void stop() throws IOException {
    ActiveRun ending;
    synchronized (this) {
      ending = activeRun;
      activeRun = null;
    }
    // The thread is awaited without holding the lock, because applying the queued entries may call
    // synchronized methods of this class.
    if (ending != null) {
      ending.thread().close();
      ending.log().close();
    }
  }

  @Override
  public void close() throws IOException {
    stop();
  }
}
