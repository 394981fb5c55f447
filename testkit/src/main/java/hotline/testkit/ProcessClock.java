package hotline.testkit;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.LockSupport;

/**
 * One clock for all child processes that are under it, which a test moves on: {@code clock.c}. All
 * of a process lives by it: its libraries, its time-outs and the JDK itself.
 */
public final class ProcessClock {
  private static final VarHandle NUMBER =
      MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());

  private static final int DAY = 0;
  private static final int RUNNING = Long.BYTES;

  /** {@link #run} goes on in steps of a second, and leaves the processes this long for each. */
  private static final Duration STEP = Duration.ofSeconds(1);

  private static final Duration STEP_TAKES = Duration.ofMillis(15);

  private final Preload library;
  private final Path file;
  private final ByteBuffer ahead;

  /** As late as the system's; keeps its files in {@code folder}. */
  public ProcessClock(Path folder) throws IOException, InterruptedException {
    library = new Preload("clock", folder);
    file = folder.resolve("ahead");
    try (FileChannel channel =
        FileChannel.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      ahead = channel.map(FileChannel.MapMode.READ_WRITE, 0, 2 * Long.BYTES);
    }
  }

  /** Puts it under a process that is not started. */
  public void under(ProcessBuilder process) {
    library.under(process);
    String _ = process.environment().put("CLOCK_AHEAD", file.toString());
  }

  /** The time that the processes see. */
  public Instant now() {
    return Instant.now().plusNanos((long) NUMBER.getVolatile(ahead, DAY));
  }

  /** How long the processes have run since some instant, in nanoseconds. */
  public long runningNs() {
    return System.nanoTime() + (long) NUMBER.getVolatile(ahead, RUNNING);
  }

  /** Leaves out a time in which nothing happened: the time of day goes on, and nobody waited. */
  public void skip(Duration idle) {
    long _ = (long) NUMBER.getAndAdd(ahead, DAY, idle.toNanos());
  }

  /**
   * Lets this time pass quickly for the processes: a waiting thread wakes when it is over. One that
   * is stopped finds, when it goes on, that it has slept.
   */
  public void run(Duration time) {
    for (long steps = time.dividedBy(STEP); steps > 0; steps--) {
      long _ = (long) NUMBER.getAndAdd(ahead, RUNNING, STEP.toNanos());
      skip(STEP);
      LockSupport.parkNanos(STEP_TAKES.toNanos());
    }
  }
}
