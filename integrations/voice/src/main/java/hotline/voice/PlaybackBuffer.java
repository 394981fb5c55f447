package hotline.voice;

import hotline.api.query.CallConnection.Packet;
import hotline.voice.stream.StreamItem;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Holds the latest audio packets of all tracks of a call. Each connected browser reads from this
 * shared buffer at its own pace, so a browser that stops reading uses no additional memory and does
 * not delay the others. This class is thread-safe.
 */
final class PlaybackBuffer {
  private static final long RETENTION_NS = TimeUnit.SECONDS.toNanos(10);

  /** The buffer's capacity, which is enough for ten seconds of audio on eight tracks. */
  private static final int PACKETS_MAX = 4_000;

  private record Entry(Packet packet, long arrivedNs) {}

  private final Deque<Entry> entries = new ArrayDeque<>();
  private long nextSequence;
  private boolean closed;

  synchronized void add(boolean own, StreamItem audio, long nowNs) {
    if (closed) {
      return;
    }
    Packet packet = new Packet(nextSequence++, own, audio.track(), audio.timeMs(), audio.body());
    entries.addLast(new Entry(packet, nowNs));
    while (entries.size() > PACKETS_MAX || nowNs - entries.getFirst().arrivedNs() > RETENTION_NS) {
      entries.removeFirst();
    }
    notifyAll();
  }

  synchronized long nextSequence() {
    return nextSequence;
  }

  /**
   * Returns the packets starting at the given sequence number. If there are none yet, waits up to
   * the timeout for the next packet.
   */
  synchronized List<Packet> readFrom(long sequence, Duration timeout) throws InterruptedException {
    long deadlineNs = System.nanoTime() + timeout.toNanos();
    long remainingNs = timeout.toNanos();
    while (nextSequence <= sequence && !closed && remainingNs > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, remainingNs);
      remainingNs = deadlineNs - System.nanoTime();
    }
    List<Packet> newestFirst = new ArrayList<>();
    for (Entry each : entries.reversed()) {
      if (each.packet().sequence() < sequence) {
        break;
      }
      newestFirst.add(each.packet());
    }
    return newestFirst.reversed();
  }

  /** Wakes all waiting readers, and ignores further packets. */
  synchronized void close() {
    closed = true;
    notifyAll();
  }

  /** Discards the buffered packets to free their memory. */
  synchronized void clear() {
    entries.clear();
  }
}
