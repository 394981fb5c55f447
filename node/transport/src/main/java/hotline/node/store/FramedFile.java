package hotline.node.store;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A crash-safe, append-only file of byte strings, called frames. A frame is durable when {@link
 * #append} returns, and after a crash an unfinished frame is either complete or absent. This class
 * is thread-safe, and concurrent appends share one sync.
 *
 * <p>A failed write or sync loses all frames that were queued until then, and every waiting thread
 * receives the failure. The next write first truncates the file to its last durable length, so the
 * file recovers by itself once there is space. The file is read in one piece, so its owner must
 * {@link #rewrite} it when {@link #needsRewrite} returns true.
 */
public final class FramedFile implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(FramedFile.class);

  /** The maximum length of a frame's content. */
  public static final int FRAME_BYTES_MAX = 1 << 20;

  /**
   * The maximum number of frames that may be queued for writing. Queued frames are written only
   * when a thread waits for one of them to become durable.
   */
  private static final int QUEUED_FRAMES_MAX = 100_000;

  /** The length below which a file is not worth rewriting. */
  private static final long REWRITE_THRESHOLD_BYTES = 64L << 20;

  /** How long a thread waits at a time for another thread to finish writing to the file. */
  private static final Duration OTHER_WRITER_WAIT_TIMEOUT = Duration.ofMinutes(1);

  private final Path path;

  /** The open file, which {@link #rewrite} replaces. Only the current writer changes it. */
  private volatile FileChannel channel;

  /** The frames not yet written, oldest first. Guarded by this, as is {@link #writeInProgress}. */
  private List<WriteTicket> queuedTickets = new ArrayList<>();

  private boolean writeInProgress;

  /**
   * The threads that are waiting for the current write to finish, each with its ticket if it has
   * one. They are woken individually, because waking all of them after each write would be too
   * expensive under load. Guarded by this object's lock.
   */
  private final Map<Thread, @Nullable WriteTicket> waitingThreads = new LinkedHashMap<>();

  /**
   * The number of bytes of the file that are known to be on disk. Only the thread that is currently
   * writing changes this field and the fields below.
   */
  private volatile long durableLength;

  private long nextBatchNumber;

  /** Whether a failed write may have left undefined bytes after {@link #durableLength}. */
  private boolean mayHaveTornTail;

  /** The last batch that {@link #open} found, until it is known to be on the disk. */
  private volatile byte @Nullable [] unconfirmedLastBatch;

  /**
   * Whether the directory still needs syncing, without which a power cut could undo the creation of
   * the file or a {@link #rewrite}.
   */
  private boolean directoryUnsynced;

  /** The file's length at the last rewrite, whether that succeeded or failed. */
  private volatile long lengthAtLastRewrite;

  private FramedFile(Path path, FileChannel channel, Frames.ScanResult scan) {
    this.path = path;
    this.channel = channel;
    this.nextBatchNumber = scan.batches();
    this.durableLength = scan.end();
  }

  /** Tracks the write of one frame. Its state is guarded by the {@link FramedFile}. */
  public static final class WriteTicket {
    private byte @Nullable [] bytes;
    private boolean durable;
    private @Nullable IOException failure;

    private WriteTicket(byte[] bytes) {
      this.bytes = bytes.clone();
    }
  }

  /** An open file and its contents. */
  public record OpenedFile(FramedFile file, List<byte[]> contents) {}

  /**
   * Opens or creates the file, and truncates an incomplete batch that a crash left at its end. If
   * the disk cannot be written, the frames are still returned, and the next write retries the
   * truncation.
   *
   * @throws DamagedFileException if data before the last synced batch is corrupt
   */
  public static OpenedFile open(Path path) throws IOException {
    FileChannel channel =
        FileChannel.open(
            path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    try {
      byte[] bytes = Files.readAllBytes(path);
      Frames.ScanResult scan = Frames.scan(path, bytes);
      FramedFile file = new FramedFile(path, channel, scan);
      file.recoverAfterOpen(bytes, scan);
      return new OpenedFile(file, scan.contents());
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  /**
   * Completes the syncs that an earlier process may have left undone, and removes an incomplete
   * batch.
   *
   * <p>The last batch is written again. If its first sync failed, Linux still returns it from the
   * page cache, but will never write it to the disk. A later batch could then survive a power cut
   * without it, and the file would be refused as damaged.
   */
  private void recoverAfterOpen(byte[] bytes, Frames.ScanResult scan) {
    directoryUnsynced = true;
    mayHaveTornTail = scan.end() < bytes.length;
    if (scan.end() > 0) {
      unconfirmedLastBatch = Arrays.copyOfRange(bytes, scan.lastBatchStart(), scan.end());
    }
    try {
      recoverBeforeWrite();
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot sync {}; the next write retries", path.getFileName());
    }
  }

  /**
   * Returns whether all the frames that {@link #open} found are known to be on the disk. If they
   * are not, a power cut before the next successful write can remove the last batch.
   */
  public boolean areOpenedFramesDurable() {
    return unconfirmedLastBatch == null;
  }

  /**
   * Returns a placeholder for a file that cannot be opened. It never touches the file, and reports
   * every append as lost.
   */
  public static FramedFile unavailable(Path path) throws IOException {
    Path folder = path.toAbsolutePath().resolveSibling("");
    FileChannel closed = FileChannel.open(folder, StandardOpenOption.READ);
    closed.close();
    return new FramedFile(path, closed, new Frames.ScanResult(List.of(), 0, 0, 0));
  }

  private static void syncParentFolder(Path path) throws IOException {
    Path folder = path.toAbsolutePath().getParent();
    if (folder != null) {
      try (FileChannel directoryChannel = FileChannel.open(folder, StandardOpenOption.READ)) {
        directoryChannel.force(true);
      }
    }
  }

  /** Appends a frame and returns once it is on disk. */
  public void append(byte[] bytes) throws IOException {
    awaitDurable(enqueue(bytes));
  }

  /** Queues a frame without writing it, and returns a ticket for {@link #awaitDurable}. */
  public WriteTicket enqueue(byte[] bytes) throws IOException {
    return enqueue(bytes, null).orElseThrow();
  }

  /**
   * Queues a frame like {@link #enqueue(byte[])}, but only if the earlier frame with the ticket
   * {@code precedingTicket} has not been lost. Returns empty if it has.
   */
  public synchronized Optional<WriteTicket> enqueue(
      byte[] bytes, @Nullable WriteTicket precedingTicket) throws IOException {
    if (bytes.length > FRAME_BYTES_MAX) {
      throw new IllegalArgumentException(
          "longer than " + FRAME_BYTES_MAX + " bytes: " + bytes.length);
    }
    if (queuedTickets.size() >= QUEUED_FRAMES_MAX) {
      throw new IOException(path.getFileName() + " has too many frames waiting to be written");
    }
    if (precedingTicket != null && precedingTicket.failure != null) {
      return Optional.empty();
    }
    WriteTicket ticket = new WriteTicket(bytes);
    queuedTickets.add(ticket);
    return Optional.of(ticket);
  }

  /** Returns whether the ticket's frame was lost to a disk failure. */
  public synchronized boolean isLost(WriteTicket ticket) {
    return ticket.failure != null;
  }

  /**
   * Waits until the ticket's frame and all earlier ones are on disk. The calling thread writes them
   * if no other thread is writing.
   *
   * @throws IOException if the write failed
   */
  public void awaitDurable(WriteTicket ticket) throws IOException {
    while (!awaitDurable(ticket, OTHER_WRITER_WAIT_TIMEOUT)) {
      // Another thread is still writing, and the disk is slow.
    }
  }

  /**
   * Works like {@link #awaitDurable(WriteTicket)}, but limits the wait for another thread's write.
   *
   * @return false if that wait timed out
   */
  private boolean awaitDurable(WriteTicket ticket, Duration timeout) throws IOException {
    WaitOutcome outcome = awaitCompletionOrWriteTurn(ticket, timeout);
    if (outcome == WaitOutcome.TIMED_OUT) {
      return false;
    }
    if (outcome == WaitOutcome.WRITE) {
      writeQueuedFrames();
    }
    synchronized (this) {
      throwIfLost(ticket);
    }
    return true;
  }

  private void writeQueuedFrames() {
    List<WriteTicket> tickets = takeQueuedTickets();
    IOException failure = new IOException("the write was aborted");
    try {
      recoverBeforeWrite();
      writeBatch(tickets.stream().flatMap(each -> Stream.ofNullable(each.bytes)).toList());
      failure = null;
    } catch (IOException e) {
      failure = e;
    } finally {
      endWriting(tickets, failure);
    }
  }

  /** Returns whether the file is over 64 MiB and has more than doubled since its last rewrite. */
  public boolean needsRewrite() {
    return durableLength > Math.max(REWRITE_THRESHOLD_BYTES, 2 * lengthAtLastRewrite);
  }

  /**
   * Atomically replaces the file's contents with {@code currentFrames}. After a crash or a disk
   * failure, the file has either the old or the new contents. A failure is only logged.
   *
   * @param enqueueLock the lock that callers hold while they enqueue, and never while they wait for
   *     the disk
   * @param currentFrames supplies the frames that replace all those enqueued so far; called with
   *     {@code enqueueLock} held
   */
  public void rewrite(Object enqueueLock, Supplier<List<byte[]>> currentFrames) {
    try {
      rewriteOrThrow(enqueueLock, currentFrames);
    } catch (IOException e) {
      LOG.atError().setCause(e).log("cannot rewrite {}", path.getFileName());
    }
  }

  private void rewriteOrThrow(Object enqueueLock, Supplier<List<byte[]>> currentFrames)
      throws IOException {
    if (awaitCompletionOrWriteTurn(null, OTHER_WRITER_WAIT_TIMEOUT) == WaitOutcome.TIMED_OUT) {
      throw new IOException("timed out waiting for another write to the disk");
    }
    List<WriteTicket> tickets = List.of();
    boolean done = false;
    try {
      List<byte[]> contents;
      synchronized (enqueueLock) {
        contents = currentFrames.get();
        tickets = takeQueuedTickets();
      }
      replaceFileContents(contents);
      // The queued frames are already contained in the new file, and become durable when its
      // directory is synced.
      tickets.forEach(each -> each.bytes = null);
      recoverBeforeWrite();
      done = true;
    } finally {
      if (done) {
        endWriting(tickets, null);
      } else {
        requeueTickets(tickets);
      }
    }
  }

  private synchronized List<WriteTicket> takeQueuedTickets() {
    List<WriteTicket> tickets = queuedTickets;
    queuedTickets = new ArrayList<>();
    return tickets;
  }

  private synchronized void requeueTickets(List<WriteTicket> tickets) {
    writeInProgress = false;
    queuedTickets.addAll(0, tickets);
    wakeWaiters();
  }

  private synchronized void endWriting(List<WriteTicket> tickets, @Nullable IOException failure) {
    writeInProgress = false;
    mayHaveTornTail = failure != null;
    tickets.forEach(each -> completeTicket(each, failure));
    if (failure != null) {
      // Frames that were queued during the failed write may depend on the lost frames, so they fail
      // too.
      queuedTickets.forEach(each -> completeTicket(each, failure));
      queuedTickets.clear();
    }
    wakeWaiters();
  }

  private static void completeTicket(WriteTicket ticket, @Nullable IOException failure) {
    ticket.durable = failure == null;
    ticket.failure = failure;
    ticket.bytes = null;
  }

  /** The result of waiting for another thread to finish writing to the file. */
  private enum WaitOutcome {
    /** Another thread has written the caller's frame, or has failed to write it. */
    SETTLED,
    /** No other thread is writing, and the calling thread must now write the queued frames. */
    WRITE,
    TIMED_OUT
  }

  /**
   * Waits until another thread has written or lost the ticket's frame, or until the calling thread
   * may write. If the ticket is null, only the latter or the timeout ends the wait.
   */
  private WaitOutcome awaitCompletionOrWriteTurn(@Nullable WriteTicket ticket, Duration timeout)
      throws IOException {
    long deadlineNs = System.nanoTime() + timeout.toNanos();
    Thread self = Thread.currentThread();
    while (true) {
      long remainingNs = deadlineNs - System.nanoTime();
      synchronized (this) {
        waitingThreads.remove(self);
        if (isCompleted(ticket)) {
          return WaitOutcome.SETTLED;
        }
        if (!writeInProgress) {
          writeInProgress = true;
          return WaitOutcome.WRITE;
        }
        if (remainingNs <= 0) {
          return WaitOutcome.TIMED_OUT;
        }
        if (self.isInterrupted()) {
          throw new IOException("interrupted while waiting for the disk");
        }
        waitingThreads.put(self, ticket);
      }
      LockSupport.parkNanos(this, remainingNs);
    }
  }

  private static boolean isCompleted(@Nullable WriteTicket ticket) {
    return ticket != null && (ticket.durable || ticket.failure != null);
  }

  /**
   * Wakes the threads whose frames have been written or lost, and one further thread, which
   * performs the next write. If a different thread starts writing first, that thread calls this
   * method again when it finishes.
   */
  private synchronized void wakeWaiters() {
    boolean nextWriterWoken = false;
    for (var each = waitingThreads.entrySet().iterator(); each.hasNext(); ) {
      Map.Entry<Thread, @Nullable WriteTicket> waiter = each.next();
      boolean settled = isCompleted(waiter.getValue());
      if (settled || !nextWriterWoken) {
        nextWriterWoken |= !settled;
        LockSupport.unpark(waiter.getKey());
        each.remove();
      }
    }
  }

  /** Completes any pending syncs, and truncates what a failed write has left. */
  private void recoverBeforeWrite() throws IOException {
    if (directoryUnsynced) {
      syncParentFolder(path);
      directoryUnsynced = false;
    }
    byte[] lastBatch = unconfirmedLastBatch;
    if (lastBatch != null) {
      long _ = writeAndSync(channel, ByteBuffer.wrap(lastBatch), durableLength - lastBatch.length);
      unconfirmedLastBatch = null;
    }
    if (mayHaveTornTail) {
      // After a failed write or sync, the bytes after the known end are undefined.
      channel.truncate(durableLength);
      channel.force(true);
      mayHaveTornTail = false;
    }
  }

  /** Writes one batch. Only the thread that has set {@link #writeInProgress} calls this. */
  private void writeBatch(List<byte[]> contents) throws IOException {
    if (!contents.isEmpty()) {
      durableLength = writeAndSyncBatch(channel, contents, nextBatchNumber, durableLength);
      nextBatchNumber++;
    }
  }

  /**
   * Writes and syncs one batch at offset {@code startOffset}, and returns the new end of the file.
   */
  private static long writeAndSyncBatch(
      FileChannel target, List<byte[]> contents, long batchNumber, long startOffset)
      throws IOException {
    return writeAndSync(target, Frames.encode(contents, batchNumber), startOffset);
  }

  private static long writeAndSync(FileChannel target, ByteBuffer frames, long startOffset)
      throws IOException {
    long offset = startOffset;
    while (frames.hasRemaining()) {
      offset += target.write(frames, offset);
    }
    target.force(false);
    return offset;
  }

  private void replaceFileContents(List<byte[]> contents) throws IOException {
    Path temporary = path.resolveSibling(path.getFileName() + ".new");
    Files.deleteIfExists(temporary);
    FileChannel newChannel =
        FileChannel.open(
            temporary,
            StandardOpenOption.CREATE,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE);
    long length;
    try {
      length = contents.isEmpty() ? 0 : writeAndSyncBatch(newChannel, contents, 0, 0);
      Files.move(
          temporary, path, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException | RuntimeException e) {
      // Postpone the next attempt to rewrite the file, because each attempt blocks other writes.
      lengthAtLastRewrite = durableLength;
      newChannel.close();
      Files.deleteIfExists(temporary);
      throw e;
    }
    FileChannel oldChannel = channel;
    channel = newChannel;
    directoryUnsynced = true;
    mayHaveTornTail = false;
    unconfirmedLastBatch = null;
    nextBatchNumber = contents.isEmpty() ? 0 : 1;
    durableLength = length;
    lengthAtLastRewrite = length;
    oldChannel.close();
  }

  private void throwIfLost(WriteTicket ticket) throws IOException {
    if (ticket.failure != null) {
      throw new DiskFullException(
          path.getFileName()
              + " cannot be written ("
              + ticket.failure.getMessage()
              + "). Free space or replace the disk.",
          ticket.failure);
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
