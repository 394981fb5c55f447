package hotline.simulator.disk;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.store.FramedFile;
import hotline.simulator.world.Seed;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code FramedFile}, in which the outbox and the urgent lane are stored, with batches of
 * several frames under failed syncs and power cuts. The simulator never reaches these cases,
 * because it writes one frame at a time.
 */
class FramedFileOnDiskTest {
  private static final int SEED_COUNT = 300;
  private static final int STEPS_PER_SEED = 40;
  static final DiskListener NO_OP_DISK_LISTENER =
      new DiskListener() {
        @Override
        public void onFault(FaultKind fault) {}

        @Override
        public void onSyncStart() {}
      };

  /**
   * After a restart, the file must contain all durable frames in order. They may be followed by at
   * most one complete batch whose write failed, because such a batch may still have reached the
   * disk.
   */
  @Test
  void failedBatchIsNeverMixedWithALaterOne() throws IOException {
    int failures = 0;
    for (long seed = 0; seed < SEED_COUNT; seed++) {
      Seed.RandomStream random = new Seed(seed).stream("frames");
      SimDisk disk = new SimDisk("machine", random::nextIntBelow, NO_OP_DISK_LISTENER);
      FramedFile file = openFramedFile(disk.fileSystem()).file();
      List<String> durable = new ArrayList<>();
      List<List<String>> failed = new ArrayList<>();
      for (int step = 0; step < STEPS_PER_SEED; step++) {
        disk.setFailing(random.nextIntBelow(4) == 0);
        List<String> batch = randomBatch(random);
        if (writeBatch(file, batch)) {
          durable.addAll(batch);
          failed.clear();
        } else {
          failed.add(batch);
          failures++;
        }
        disk.setFailing(false);
        if (random.nextIntBelow(4) == 0) {
          // If the node restarts without a power cut, it still reads the data of a failed sync from
          // the page cache.
          if (random.nextIntBelow(2) == 0) {
            disk.recoverFromPowerCut();
          } else {
            file.close();
          }
          FramedFile.OpenedFile opened = openFramedFile(disk.fileSystem());
          file = opened.file();
          List<String> recovered = framesOf(opened);
          List<List<String>> allowed = new ArrayList<>(List.of(List.copyOf(durable)));
          for (List<String> each : failed) {
            allowed.add(Stream.concat(durable.stream(), each.stream()).toList());
          }
          assertThat(recovered).as("seed %d, step %d", seed, step).isIn(allowed);
          durable = new ArrayList<>(recovered);
          failed.clear();
        }
      }
    }
    assertThat(failures).isGreaterThan(SEED_COUNT);
  }

  /** A file that is opened while syncs still fail can contain frames that are not on the disk. */
  @GateTest
  @Test
  void openedFramesSurviveAPowerCutIfTheyAreReportedAsDurable() throws IOException {
    int lostCount = 0;
    for (long seed = 0; seed < SEED_COUNT; seed++) {
      Seed.RandomStream random = new Seed(seed).stream("frames");
      SimDisk disk = new SimDisk("machine", random::nextIntBelow, NO_OP_DISK_LISTENER);
      try (FramedFile file = openFramedFile(disk.fileSystem()).file()) {
        disk.setFailing(true);
        boolean _ = writeBatch(file, randomBatch(random));
      }
      FramedFile.OpenedFile opened = openFramedFile(disk.fileSystem());
      disk.setFailing(false);
      disk.recoverFromPowerCut();
      int survivorCount = openFramedFile(disk.fileSystem()).contents().size();
      if (survivorCount < opened.contents().size()) {
        assertThat(opened.file().areOpenedFramesDurable()).as("seed %d", seed).isFalse();
        lostCount++;
      }
    }
    assertThat(lostCount).isPositive();
  }

  /**
   * A disk that cannot sync can still be read. The incomplete batch at the end of the file must
   * neither hide the durable frames nor remain in front of a later batch.
   */
  @GateTest
  @Test
  void fileWithAnIncompleteBatchOpensWhileSyncsFail() throws IOException {
    for (long seed = 0; seed < SEED_COUNT; seed++) {
      Seed.RandomStream random = new Seed(seed).stream("frames");
      SimDisk disk = new SimDisk("machine", random::nextIntBelow, NO_OP_DISK_LISTENER);
      List<String> durable = randomBatch(random);
      try (FramedFile file = openFramedFile(disk.fileSystem()).file()) {
        assertThat(writeBatch(file, durable)).isTrue();
      }
      Files.write(disk.fileSystem().getPath("/frames"), new byte[3], StandardOpenOption.APPEND);
      disk.syncAll();

      disk.setFailing(true);
      FramedFile.OpenedFile opened = openFramedFile(disk.fileSystem());
      assertThat(framesOf(opened)).as("seed %d", seed).isEqualTo(durable);

      disk.setFailing(false);
      List<String> later = randomBatch(random);
      assertThat(writeBatch(opened.file(), later)).isTrue();
      disk.recoverFromPowerCut();
      assertThat(framesOf(openFramedFile(disk.fileSystem())))
          .as("seed %d", seed)
          .isEqualTo(Stream.concat(durable.stream(), later.stream()).toList());
    }
  }

  /**
   * If the folder could not be synced when the file was created or replaced, a power cut can undo
   * that change, even after the file has been opened again and appended to.
   */
  @GateTest
  @Test
  void fileThatWasCreatedWhileSyncsFailedKeepsLaterFrames() throws IOException {
    for (long seed = 0; seed < SEED_COUNT; seed++) {
      Seed.RandomStream random = new Seed(seed).stream("frames");
      SimDisk disk = new SimDisk("machine", random::nextIntBelow, NO_OP_DISK_LISTENER);
      disk.setFailing(true);
      openFramedFile(disk.fileSystem()).file().close();

      disk.setFailing(false);
      List<String> durable = randomBatch(random);
      assertThat(writeBatch(openFramedFile(disk.fileSystem()).file(), durable)).isTrue();
      disk.recoverFromPowerCut();
      assertThat(framesOf(openFramedFile(disk.fileSystem())))
          .as("seed %d", seed)
          .isEqualTo(durable);
    }
  }

  /**
   * Even if a rewrite of the file fails, the file must contain either all the original durable
   * frames or their complete replacement.
   */
  @GateTest
  @Test
  void rewriteLosesNoDurableFrame() throws IOException {
    int keptOriginalCount = 0;
    int rewrittenCount = 0;
    for (long seed = 0; seed < SEED_COUNT; seed++) {
      Seed.RandomStream random = new Seed(seed).stream("frames anew");
      SimDisk disk = new SimDisk("machine", random::nextIntBelow, NO_OP_DISK_LISTENER);
      List<String> durable = List.of();
      for (int step = 0; step < STEPS_PER_SEED / 4; step++) {
        FramedFile file = openFramedFile(disk.fileSystem()).file();
        List<String> durableBatch = randomBatch(random);
        assertThat(writeBatch(file, durableBatch)).isTrue();
        List<String> durableFrames =
            Stream.concat(durable.stream(), durableBatch.stream()).toList();
        List<String> pending = randomBatch(random);
        FramedFile.WriteTicket lastTicket = enqueue(file, pending);
        List<String> withPending = Stream.concat(durableFrames.stream(), pending.stream()).toList();
        List<String> replacementFrames = Stream.concat(Stream.of("77"), pending.stream()).toList();
        disk.setFailing(random.nextIntBelow(2) == 0);
        file.rewrite(disk, () -> replacementFrames.stream().map(HexFormat.of()::parseHex).toList());
        disk.setFailing(false);
        List<List<String>> allowed = new ArrayList<>(List.of(replacementFrames, withPending));
        if (random.nextIntBelow(2) == 0) {
          file.awaitDurable(lastTicket);
        } else {
          allowed.add(durableFrames);
        }
        disk.recoverFromPowerCut();
        FramedFile.OpenedFile opened = openFramedFile(disk.fileSystem());
        opened.file().close();
        durable = framesOf(opened);
        assertThat(durable).as("seed %d, step %d", seed, step).isIn(allowed);
        rewrittenCount += durable.equals(replacementFrames) ? 1 : 0;
        keptOriginalCount += durable.equals(replacementFrames) ? 0 : 1;
      }
    }
    assertThat(keptOriginalCount).isGreaterThan(SEED_COUNT);
    assertThat(rewrittenCount).isGreaterThan(SEED_COUNT);
  }

  private static FramedFile.OpenedFile openFramedFile(FileSystem fileSystem) throws IOException {
    return FramedFile.open(fileSystem.getPath("/frames"));
  }

  private static List<String> framesOf(FramedFile.OpenedFile opened) {
    return opened.contents().stream().map(HexFormat.of()::formatHex).toList();
  }

  /**
   * Returns a random batch of frames. The frames are short, so that frames of different batches
   * often have the same length.
   */
  private static List<String> randomBatch(Seed.RandomStream random) {
    List<String> batch = new ArrayList<>();
    for (int i = random.nextIntBelow(4); i >= 0; i--) {
      byte[] content = new byte[random.nextIntBelow(3)];
      for (int at = 0; at < content.length; at++) {
        content[at] = (byte) random.nextIntBelow(256);
      }
      batch.add(HexFormat.of().formatHex(content));
    }
    return batch;
  }

  /** Writes the frames as one batch, and returns whether it became durable. */
  private static boolean writeBatch(FramedFile file, List<String> batch) throws IOException {
    FramedFile.WriteTicket lastTicket = enqueue(file, batch);
    try {
      file.awaitDurable(lastTicket);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Enqueues the frames for writing, and returns the ticket with which to wait until the last frame
   * is durable.
   */
  private static FramedFile.WriteTicket enqueue(FramedFile file, List<String> batch)
      throws IOException {
    List<FramedFile.WriteTicket> tickets = new ArrayList<>();
    for (String each : batch) {
      tickets.add(file.enqueue(HexFormat.of().parseHex(each)));
    }
    return tickets.getLast();
  }
}
