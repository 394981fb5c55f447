package hotline.record.tiles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import hotline.record.disk.CrashDisk;
import hotline.record.merkle.MemoryTree;
import hotline.record.merkle.MerkleProofs;
import hotline.record.merkle.TlogVectors;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import hotline.testkit.Suite;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Simulates a crash at every disk operation of a log, with unforced data lost, retained or randomly
 * mixed. After each crash, everything that was published must be intact, and the log must be able
 * to continue.
 */
class LogCrashTest {
  private static final int CRASH_SEEDS_PER_STEP = Suite.sizeForCurrentSuite(4, 8, 60);

  /** The sizes at which a log that fits in one tile is synced and published. */
  private static final int[] SMALL_LOG_SIZES = {1, 2, 3, 5};

  /** The sizes at which a larger log is synced and published. At size 511 it is only synced. */
  private static final int[] SIZES_ACROSS_TILES = {3, 250, 255, 256, 257, 300, 511, 520, 800};

  private static final MemoryTree EXPECTED_TREE = TlogVectors.treeOfFirstEntries(1_000);

  /**
   * Grows a log through the given sizes, and returns the size that was published before any crash.
   */
  private static long growUntilCrash(CrashDisk disk, int[] sizes) throws IOException {
    long published = 0;
    try (LogStore log = LogStore.open(disk)) {
      published = log.publishedSize();
      for (int size : sizes) {
        if (size > log.size()) {
          LogStoreTest.appendUntilSize(log, size);
          log.sync();
          if (size != 511) {
            log.publish(LogStoreTest.signedCheckpointAt(log, size));
            published = size;
            log.prune();
          }
        }
      }
    } catch (CrashDisk.MachineStoppedException crash) {
      return published;
    }
    return published;
  }

  /** Reopens the log after a crash, tries to continue it, and returns the problems found. */
  private static List<String> findProblems(CrashDisk disk, long published, int[] sizes) {
    List<String> problems = new ArrayList<>();
    try {
      try (LogStore log = LogStore.open(disk)) {
        long size = log.size();
        if (size < published) {
          problems.add("only " + size + " of " + published + " published entries");
        }
        if (!log.rootAt(size).equals(MerkleProofs.root(EXPECTED_TREE, size))) {
          problems.add("wrong root at size " + size);
        }
        for (long i = 0; i < size; i++) {
          if (!Arrays.equals(log.entry(i), TlogVectors.entryAt(i))) {
            problems.add("wrong entry at index " + i);
          }
        }
      }
      if (!disk.list(".staging").isEmpty()) {
        problems.add("temporary files are left");
      }
      long end = sizes[sizes.length - 1];
      if (growUntilCrash(disk, sizes) != end && published != end) {
        problems.add("the log cannot be continued");
      }
      LogVerifier.Verdict verdict =
          new LogVerifier(disk::read, LogStoreTest.LOG_SIGNER.verifierKey())
              .verify((index, entry) -> assertThat(entry).isEqualTo(TlogVectors.entryAt(index)));
      if (!(verdict instanceof LogVerifier.Verdict.Whole whole)
          || whole.checkpoint().checkpoint().size() != end) {
        problems.add("the log fails verification at the end: " + verdict);
      }
    } catch (IOException | RuntimeException e) {
      problems.add(e.toString());
    }
    return problems;
  }

  private static List<String> findProblemsAfterEveryCrash(
      int[] sizes, Consumer<CrashDisk> diskSetup, boolean truncateAtEveryByte) throws IOException {
    List<String> all = new ArrayList<>();
    CrashDisk reference = new CrashDisk();
    growUntilCrash(reference, sizes);
    for (long step = 0; step <= reference.writeCount(); step++) {
      CrashDisk disk = new CrashDisk();
      diskSetup.accept(disk);
      disk.stopAfterWrites(step);
      long published = growUntilCrash(disk, sizes);
      List<CrashDisk> crashedDisks = new ArrayList<>();
      for (int seed = 0; seed < CRASH_SEEDS_PER_STEP; seed++) {
        crashedDisks.add(disk.copyAfterCrash(step * CRASH_SEEDS_PER_STEP + seed));
      }
      crashedDisks.add(disk.copyAfterCrash(0));
      crashedDisks.add(disk.copyAfterCrash(1));
      for (int cut = 0; truncateAtEveryByte && cut <= disk.largestUnforcedFileBytes(); cut++) {
        crashedDisks.add(disk.copyAfterTruncatingCrash(cut));
      }
      for (CrashDisk after : crashedDisks) {
        for (String problem : findProblems(after, published, sizes)) {
          all.add("stopped after step " + step + ": " + problem);
        }
      }
    }
    return all;
  }

  @GateTest
  @Test
  void publishedEntriesSurviveCrashWithTruncationAtAnyByte() throws IOException {
    assertThat(findProblemsAfterEveryCrash(SMALL_LOG_SIZES, _ -> {}, true)).isEmpty();
  }

  @LongTest
  @Test
  void publishedEntriesSurviveCrashAcrossTileBoundaries() throws IOException {
    assertThat(findProblemsAfterEveryCrash(SIZES_ACROSS_TILES, _ -> {}, false)).isEmpty();
  }

  /** Verifies that the crash check detects a missing fsync of a file. */
  @GateTest
  @Test
  void crashCheckDetectsSkippedFileFsync() throws IOException {
    assertThat(
            findProblemsAfterEveryCrash(SMALL_LOG_SIZES, disk -> disk.skipFileForce(true), false))
        .isNotEmpty();
  }

  /** Verifies that the crash check detects a missing fsync of a directory. */
  @Test
  void crashCheckDetectsSkippedDirectoryFsync() throws IOException {
    assertThat(
            findProblemsAfterEveryCrash(SMALL_LOG_SIZES, disk -> disk.skipFolderForce(true), false))
        .isNotEmpty();
  }

  /**
   * Fails each operation once, as on a full disk. Readers must be unaffected, and the retry must
   * succeed.
   */
  @GateTest
  @Test
  void fullDiskDoesNotAffectReadersOrLoseData() throws IOException {
    CrashDisk reference = new CrashDisk();
    growUntilCrash(reference, SIZES_ACROSS_TILES);
    for (long step = 2; step < reference.writeCount(); step++) {
      CrashDisk disk = new CrashDisk();
      int failures = 0;
      try (LogStore log = LogStore.open(disk)) {
        disk.failOnceAfterWrites(step);
        for (int size : SIZES_ACROSS_TILES) {
          LogStoreTest.appendUntilSize(log, size);
          for (int attempt = 0; ; attempt++) {
            try {
              log.sync();
              log.publish(LogStoreTest.signedCheckpointAt(log, size));
              log.prune();
              break;
            } catch (CrashDisk.MachineStoppedException never) {
              fail("unexpected simulated crash");
            } catch (IOException full) {
              failures++;
              assertThat(attempt).isZero();
              assertThat(log.rootAt(size)).isEqualTo(MerkleProofs.root(EXPECTED_TREE, size));
              assertThat(log.entry(size - 1L)).isEqualTo(TlogVectors.entryAt(size - 1L));
              assertThat(log.entry(0)).isEqualTo(TlogVectors.entryAt(0));
            }
          }
        }
      }
      assertThat(failures).isLessThanOrEqualTo(1);
      // Everything has been published, so it must survive an immediate power failure.
      assertThat(findProblems(disk.copyAfterCrash(0), 800, SIZES_ACROSS_TILES))
          .as("step %d", step)
          .isEmpty();
    }
  }
}
