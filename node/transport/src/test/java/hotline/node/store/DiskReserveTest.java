package hotline.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.Views;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.testkit.RealTime;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@RealTime
class DiskReserveTest {
  @TempDir Path dataFolder;

  @Test
  void reserveIsReleasedOnAFullDiskAndRecreatedWhenSpaceReturns() {
    Path file = dataFolder.resolve(DiskReserve.FILE_NAME);
    // This is the number of bytes that would be free on the simulated disk without the reserve
    // file.
    AtomicLong freeBytes = new AtomicLong(1L << 30);
    Warnings warnings = new Warnings(() -> Instant.EPOCH, () -> {});
    DiskReserve.FreeSpaceProbe disk =
        () -> freeBytes.get() - (Files.exists(file) ? Files.size(file) : 0);
    try (DiskReserve reserve = new DiskReserve(dataFolder, disk, warnings, Threads.system())) {
      reserve.checkFreeSpace(false);
      assertThat(file).as("not created during startup").doesNotExist();
      reserve.checkFreeSpace(true);
      assertThat(file).hasSize(DiskReserve.RESERVE_BYTES);
      assertThat(warnings.activeWarnings()).isEmpty();

      freeBytes.set(DiskReserve.LOW_SPACE_THRESHOLD_BYTES);
      reserve.checkFreeSpace(true);
      assertThat(warnings.activeWarnings())
          .extracting(Views.Trouble::code)
          .containsExactly("disk-low");
      assertThat(file).as("the warning is raised before the reserve is released").exists();

      freeBytes.set(DiskReserve.RESERVE_BYTES);
      for (boolean mayWrite : new boolean[] {false, true}) {
        reserve.checkFreeSpace(mayWrite);
        assertThat(file).doesNotExist();
        assertThat(warnings.activeWarnings()).hasSize(1);
      }

      freeBytes.set(0);
      reserve.checkFreeSpace(true);
      assertThat(warnings.activeWarnings())
          .filteredOn(Views.Trouble::alarm)
          .extracting(Views.Trouble::code)
          .containsExactly("disk-full");

      freeBytes.set(DiskReserve.LOW_SPACE_THRESHOLD_BYTES);
      reserve.checkFreeSpace(true);
      assertThat(file).as("recreating it would raise the warning again").doesNotExist();
      assertThat(warnings.activeWarnings()).isEmpty();
      freeBytes.addAndGet(DiskReserve.RESERVE_BYTES);
      reserve.checkFreeSpace(true);
      assertThat(file).hasSize(DiskReserve.RESERVE_BYTES);
    }
  }
}
