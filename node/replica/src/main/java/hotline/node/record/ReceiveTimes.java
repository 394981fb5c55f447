package hotline.node.record;

import hotline.node.base.Micros;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Stores when this node received each entry, according to its own clock. The times are for this
 * party's users only and are not evidence. The file has eight bytes for each entry, and a crash may
 * lose the most recent times. This class is thread-safe.
 */
final class ReceiveTimes implements Closeable {
  private static final int BUFFERED_TIMES_MAX = 65_536;

  /**
   * The maximum number of consecutive entries without a stored time that a search by time skips.
   */
  private static final int MISSING_TIMES_SKIPPED_MAX = 65_536;

  /**
   * The file of receive times, or null if the record is unavailable. This field and the fields
   * below are guarded by this object's lock.
   */
  private final @Nullable FileChannel channel;

  private long writtenTimeCount;
  private final List<Long> bufferedTimesUs = new ArrayList<>();

  private ReceiveTimes(@Nullable FileChannel channel, long writtenTimeCount) {
    this.channel = channel;
    this.writtenTimeCount = writtenTimeCount;
  }

  /** Returns an instance without a file, for use while the record is unavailable. */
  static ReceiveTimes withoutFile() {
    return new ReceiveTimes(null, 0);
  }

  static ReceiveTimes open(Path path) throws IOException {
    FileChannel channel =
        FileChannel.open(
            path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    return new ReceiveTimes(channel, channel.size() / Long.BYTES);
  }

  /**
   * Records when entry {@code entryIndex} was received. Entries replayed after a restart are
   * ignored.
   */
  synchronized void recordReceived(long entryIndex, Instant receivedAt) throws IOException {
    long next = writtenTimeCount + bufferedTimesUs.size();
    if (entryIndex < next) {
      return;
    }
    for (long missing = next; missing < entryIndex; missing++) {
      bufferedTimesUs.add(0L);
    }
    bufferedTimesUs.add(Micros.fromInstant(receivedAt));
    if (bufferedTimesUs.size() >= BUFFERED_TIMES_MAX) {
      flush();
    }
  }

  /** Returns when an entry was received, or empty if that is unknown. */
  synchronized Optional<Instant> receiveTimeOf(long entryIndex) throws IOException {
    long us = 0;
    if (entryIndex >= writtenTimeCount && entryIndex < writtenTimeCount + bufferedTimesUs.size()) {
      us = bufferedTimesUs.get((int) (entryIndex - writtenTimeCount));
    } else if (channel != null && entryIndex >= 0 && entryIndex < writtenTimeCount) {
      ByteBuffer buffer = ByteBuffer.allocate(Long.BYTES);
      us =
          channel.read(buffer, entryIndex * Long.BYTES) == Long.BYTES ? buffer.flip().getLong() : 0;
    }
    return us == 0 ? Optional.empty() : Optional.of(Micros.toInstant(us));
  }

  /**
   * Returns how many entries had been received at the given time. An entry whose receive time is
   * unknown counts as received together with the previous entry. The result is unreliable near
   * times at which the clock was set back.
   */
  synchronized long sizeAt(Instant time) throws IOException {
    long lowerBound = 0;
    long to = writtenTimeCount + bufferedTimesUs.size();
    while (lowerBound < to) {
      long middle = (lowerBound + to) >>> 1;
      if (findLatestKnownTime(middle, lowerBound).filter(time::isBefore).isPresent()) {
        to = middle;
      } else {
        lowerBound = middle + 1;
      }
    }
    return lowerBound;
  }

  private Optional<Instant> findLatestKnownTime(long maxIndex, long minIndex) throws IOException {
    for (long i = maxIndex; i >= Math.max(minIndex, maxIndex - MISSING_TIMES_SKIPPED_MAX); i--) {
      Optional<Instant> known = receiveTimeOf(i);
      if (known.isPresent()) {
        return known;
      }
    }
    return Optional.empty();
  }

  /** Discards the times of the entries from {@code size} on, which have been rolled back. */
  synchronized void truncate(long size) throws IOException {
    flush();
    if (channel != null && writtenTimeCount > size) {
      channel.truncate(size * Long.BYTES);
      writtenTimeCount = size;
    }
  }

  synchronized void flush() throws IOException {
    if (channel == null) {
      return;
    }
    ByteBuffer bytes = ByteBuffer.allocate(bufferedTimesUs.size() * Long.BYTES);
    bufferedTimesUs.forEach(bytes::putLong);
    bytes.flip();
    long fileOffset = writtenTimeCount * Long.BYTES;
    while (bytes.hasRemaining()) {
      fileOffset += channel.write(bytes, fileOffset);
    }
    writtenTimeCount += bufferedTimesUs.size();
    bufferedTimesUs.clear();
  }

  @Override
  public synchronized void close() throws IOException {
    flush();
    if (channel != null) {
      channel.close();
    }
  }
}
