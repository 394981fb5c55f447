package hotline.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Simulates a surveillance feed of eastbound aircraft, which fly 12 NM apart in grids at several
 * flight levels. It reports the position of each aircraft once a second.
 */
final class SimulatedTrafficFeed implements AutoCloseable {
  private static final int TICKS_PER_SECOND = 50;
  private static final int TRACKS_PER_LAYER = 1_000;
  private static final double SPEED_MPS = 230;
  private static final double GRID_SPACING_DEGREES = 0.2;
  private static final double METRES_PER_DEGREE = 111_000;

  private final Cat062Sender sender;
  private final int trackCount;
  private final Thread senderThread =
      Thread.ofPlatform().name("sky").unstarted(this::sendReportsUntilInterrupted);

  SimulatedTrafficFeed(Cat062Sender sender, int trackCount) {
    this.sender = sender;
    this.trackCount = trackCount;
  }

  void start() {
    senderThread.start();
  }

  private void sendReportsUntilInterrupted() {
    long startNs = System.nanoTime();
    try {
      for (long tick = 0; !Thread.interrupted(); tick++) {
        LockSupport.parkNanos(
            startNs + tick * TimeUnit.SECONDS.toNanos(1) / TICKS_PER_SECOND - System.nanoTime());
        int tracksPerTick = Math.ceilDiv(trackCount, TICKS_PER_SECOND);
        int from = (int) (tick % TICKS_PER_SECOND) * tracksPerTick;
        for (int i = from; i < Math.min(trackCount, from + tracksPerTick); i++) {
          int row = i % TRACKS_PER_LAYER / 40;
          double lat = 40 + row * GRID_SPACING_DEGREES;
          double east =
              SPEED_MPS
                  * tick
                  / TICKS_PER_SECOND
                  / METRES_PER_DEGREE
                  / Math.cos(Math.toRadians(lat));
          double lng = i % 40 * 2 * GRID_SPACING_DEGREES + east;
          sender.addRecord(
              0x100000 + i, lat, lng, SPEED_MPS, 20_000 + 2_000 * (i / TRACKS_PER_LAYER));
        }
        sender.flush();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    senderThread.interrupt();
    try {
      senderThread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
