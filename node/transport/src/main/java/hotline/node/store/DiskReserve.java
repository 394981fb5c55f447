package hotline.node.store;

import hotline.api.alarm.WarningKind;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that reserves disk space for the node. It is deleted when the disk is almost full, so that
 * the node can start and keep writing for a while, and is recreated when space is available again.
 */
public final class DiskReserve implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(DiskReserve.class);

  /** The file's name in the data folder. */
  public static final String FILE_NAME = "reserve";

  /** The free space below which the node warns and {@code hotline check} fails. */
  public static final long LOW_SPACE_THRESHOLD_BYTES = 100L << 20;

  /**
   * The size of the reserve file in bytes. The file is deleted when the disk's free space falls
   * below this amount.
   */
  static final int RESERVE_BYTES = 16 << 20;

  /** The free space below which writes must be expected to fail. */
  private static final long FULL_THRESHOLD_BYTES = 1L << 20;

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

  private final Path file;
  private final FreeSpaceProbe freeSpace;
  private final Warnings warnings;
  private final Loop loop;

  /** Reports the free space of a disk. */
  interface FreeSpaceProbe {
    long freeBytes() throws IOException;
  }

  DiskReserve(Path dataFolder, FreeSpaceProbe freeSpace, Warnings warnings, Threads threads) {
    this.file = dataFolder.resolve(FILE_NAME);
    this.freeSpace = freeSpace;
    this.warnings = warnings;
    this.loop = threads.newDiskWriterLoop("disk reserve", Duration.ZERO, this::checkPeriodically);
  }

  /**
   * Frees the reserve at once if the disk is almost full, and then monitors the disk in the
   * background.
   */
  public static DiskReserve start(Path dataFolder, Warnings warnings, Threads threads) {
    DiskReserve reserve =
        new DiskReserve(
            dataFolder, () -> Files.getFileStore(dataFolder).getUsableSpace(), warnings, threads);
    reserve.checkFreeSpace(false);
    reserve.loop.start();
    return reserve;
  }

  private Duration checkPeriodically() {
    checkFreeSpace(true);
    return CHECK_INTERVAL;
  }

  /**
   * Checks the free disk space, raises or clears the low-space warning, and deletes or recreates
   * the reserve file.
   *
   * @param mayRecreateReserve whether the file may be recreated; false at startup, which must not
   *     wait for that write
   */
  void checkFreeSpace(boolean mayRecreateReserve) {
    try {
      long freeBytes = freeSpace.freeBytes();
      if (freeBytes < LOW_SPACE_THRESHOLD_BYTES) {
        warnings.raise(WarningKind.DISK_LOW, Sentence.of("warning.disk-low"));
      } else {
        warnings.clear(WarningKind.DISK_LOW);
      }
      // While the reserve exists, deleting it frees enough space to continue.
      if (freeBytes < FULL_THRESHOLD_BYTES && !StoredFiles.exists(file)) {
        warnings.raise(WarningKind.DISK_FULL, Sentence.of("warning.disk-full"));
      } else if (freeBytes >= 2 * FULL_THRESHOLD_BYTES) {
        warnings.clear(WarningKind.DISK_FULL);
      }
      if (freeBytes < RESERVE_BYTES) {
        if (Files.deleteIfExists(file)) {
          LOG.atWarn()
              .addKeyValue("bytes", RESERVE_BYTES)
              .log("the disk is almost full, so the reserve file was deleted");
        }
      } else if (mayRecreateReserve
          && freeBytes >= LOW_SPACE_THRESHOLD_BYTES + RESERVE_BYTES
          && !isReserveFileComplete()) {
        // Fill the file with random bytes, because zeros would take no space on a compressing file
        // system.
        byte[] randomBytes = new byte[RESERVE_BYTES];
        new Random(0).nextBytes(randomBytes);
        Files.write(file, randomBytes);
      }
    } catch (IOException e) {
      // No warning is needed here, because the node's other writes report a failing disk.
      LOG.atDebug().setCause(e).log("cannot maintain the reserve file");
    }
  }

  private boolean isReserveFileComplete() throws IOException {
    return StoredFiles.exists(file) && Files.size(file) == RESERVE_BYTES;
  }

  @Override
  public void close() {
    loop.close();
  }
}
