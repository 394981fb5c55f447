package hotline.simulator.disk;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.simulator.world.Seed;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests that synced data and directory entries survive a simulated power cut, and that unsynced
 * changes may be lost.
 */
class SimDiskTest {
  private static final DiskListener NO_OP_DISK_LISTENER =
      new DiskListener() {
        @Override
        public void onFault(FaultKind fault) {}

        @Override
        public void onSyncStart() {}
      };

  private static SimDisk createDisk(long seed) {
    Seed.RandomStream random = new Seed(seed).stream("disk");
    return new SimDisk("machine", random::nextIntBelow, NO_OP_DISK_LISTENER);
  }

  private static void writeText(Path file, int offset, String text, boolean syncAfterWrite)
      throws IOException {
    try (FileChannel channel = FileChannel.open(file, CREATE, WRITE)) {
      channel.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII)), offset);
      if (syncAfterWrite) {
        channel.force(false);
      }
    }
  }

  private static void syncFolder(Path folder) throws IOException {
    try (FileChannel channel = FileChannel.open(folder, READ)) {
      channel.force(true);
    }
  }

  @Test
  void syncedDataSurvivesAPowerCut() throws IOException {
    for (long seed = 0; seed < 50; seed++) {
      SimDisk disk = createDisk(seed);
      Path file = disk.fileSystem().getPath("/log");
      writeText(file, 0, "forced", true);
      syncFolder(disk.fileSystem().getPath("/"));
      writeText(file, 6, " and not", false);
      disk.recoverFromPowerCut();
      assertThat(Files.readString(disk.fileSystem().getPath("/log"))).startsWith("forced");
    }
  }

  @Test
  void unsyncedWriteSurvivesFullyPartlyOrNotAtAll() throws IOException {
    Set<String> observedResults = new HashSet<>();
    for (long seed = 0; seed < 200; seed++) {
      SimDisk disk = createDisk(seed);
      Path file = disk.fileSystem().getPath("/log");
      writeText(file, 0, "a", true);
      syncFolder(disk.fileSystem().getPath("/"));
      writeText(file, 1, "bc", false);
      disk.recoverFromPowerCut();
      observedResults.add(Files.readString(disk.fileSystem().getPath("/log")));
    }
    assertThat(observedResults).containsExactlyInAnyOrder("a", "ab", "abc");
  }

  @Test
  void newFileMayBeLostUnlessItsFolderIsSynced() throws IOException {
    Set<Boolean> observedResults = new HashSet<>();
    for (long seed = 0; seed < 50; seed++) {
      SimDisk disk = createDisk(seed);
      writeText(disk.fileSystem().getPath("/log"), 0, "forced", true);
      disk.recoverFromPowerCut();
      observedResults.add(Files.exists(disk.fileSystem().getPath("/log")));
    }
    assertThat(observedResults).containsExactlyInAnyOrder(true, false);
  }

  @Test
  void atomicReplaceLeavesTheOldOrTheNewFile() throws IOException {
    Set<String> observedResults = new HashSet<>();
    for (long seed = 0; seed < 50; seed++) {
      SimDisk disk = createDisk(seed);
      Path old = disk.fileSystem().getPath("/file");
      Path draft = disk.fileSystem().getPath("/draft");
      writeText(old, 0, "old", true);
      writeText(draft, 0, "new", true);
      syncFolder(disk.fileSystem().getPath("/"));
      Files.move(draft, old, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
      disk.recoverFromPowerCut();
      observedResults.add(Files.readString(disk.fileSystem().getPath("/file")));
    }
    assertThat(observedResults).containsExactlyInAnyOrder("old", "new");
  }

  @Test
  void dataOfAFailedSyncMayBeLost() throws IOException {
    Set<String> observedResults = new HashSet<>();
    for (long seed = 0; seed < 200; seed++) {
      SimDisk disk = createDisk(seed);
      Path file = disk.fileSystem().getPath("/log");
      writeText(file, 0, "a", true);
      syncFolder(disk.fileSystem().getPath("/"));
      disk.setFailing(true);
      try {
        writeText(file, 1, "b", true);
      } catch (IOException e) {
        disk.setFailing(false);
        assertThat(Files.readString(file)).isEqualTo("ab");
        try (FileChannel again = FileChannel.open(file, WRITE)) {
          again.write(ByteBuffer.wrap("c".getBytes(StandardCharsets.US_ASCII)), 2);
        }
        disk.recoverFromPowerCut();
        observedResults.add(Files.readString(disk.fileSystem().getPath("/log")).replace('\0', '-'));
      }
    }
    assertThat(observedResults).contains("a", "ab", "abc", "a-c");
  }

  @Test
  void pathCreatedBeforePowerCutStillThrowsAfterRecovery() throws IOException {
    SimDisk disk = createDisk(1);
    Path stalePath = disk.fileSystem().getPath("/log");
    disk.schedulePowerCutAfter(1);
    assertThatThrownBy(() -> writeText(stalePath, 0, "text", true)).isInstanceOf(PowerCut.class);
    assertThat(disk.isPoweredOff()).isTrue();
    disk.recoverFromPowerCut();
    assertThat(disk.isPoweredOff()).isFalse();
    assertThatThrownBy(() -> Files.exists(stalePath)).isInstanceOf(PowerCut.class);
    writeText(disk.fileSystem().getPath("/log"), 0, "text", true);
  }

  @Test
  void fullDiskRefusesGrowthUntilSpaceIsFreed() throws IOException {
    SimDisk disk = createDisk(1);
    Path file = disk.fileSystem().getPath("/log");
    writeText(file, 0, "text", true);
    disk.setFull(true);
    assertThatThrownBy(() -> writeText(file, 4, "more", true)).hasMessageContaining("No space");
    writeText(file, 0, "TEXT", true);
    disk.setFull(false);
    writeText(file, 4, "more", true);
    assertThat(Files.readString(file)).isEqualTo("TEXTmore");
  }
}
