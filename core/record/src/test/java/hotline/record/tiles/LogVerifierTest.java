package hotline.record.tiles;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.record.merkle.TlogVectors;
import hotline.record.note.VerifierKey;
import hotline.testkit.GateTest;
import hotline.testkit.Suite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogVerifierTest {
  private static final boolean IS_LONG_SUITE = Suite.isLong();

  @TempDir Path folder;

  /** Returns the files of a log of the given size, by path. */
  private Map<String, byte[]> createLogFiles(long size) throws IOException {
    Path log = folder.resolve(String.valueOf(size));
    try (LogStore store = LogStore.open(log)) {
      LogStoreTest.growAndPublish(store, size);
    }
    Map<String, byte[]> files = new HashMap<>();
    try (Stream<Path> all = Files.walk(log)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        if (!file.endsWith(".lock")) {
          files.put(log.relativize(file).toString(), Files.readAllBytes(file));
        }
      }
    }
    return files;
  }

  private static LogVerifier.Verdict verify(Map<String, byte[]> files) throws IOException {
    return new LogVerifier(
            (path, max) -> Optional.ofNullable(files.get(path)),
            LogStoreTest.LOG_SIGNER.verifierKey())
        .verify((index, entry) -> assertThat(entry).isEqualTo(TlogVectors.entryAt(index)));
  }

  private static LogVerifier.Verdict.Damaged verifyExpectingDamage(Map<String, byte[]> files)
      throws IOException {
    LogVerifier.Verdict verdict = verify(files);
    assertThat(verdict).isInstanceOf(LogVerifier.Verdict.Damaged.class);
    return (LogVerifier.Verdict.Damaged) verdict;
  }

  @GateTest
  @Test
  void flippedByteInSmallLogIsAttributedToItsFile() throws IOException {
    assertEachFlippedByteIsLocated(createLogFiles(9), 1);
  }

  @GateTest
  @Test
  void flippedByteInMultiLevelLogIsAttributedToItsFile() throws IOException {
    assertEachFlippedByteIsLocated(createLogFiles(300), IS_LONG_SUITE ? 1 : 11);
  }

  private static void assertEachFlippedByteIsLocated(Map<String, byte[]> files, int stride)
      throws IOException {
    assertThat(verify(files)).isInstanceOf(LogVerifier.Verdict.Whole.class);
    for (String name : List.copyOf(files.keySet())) {
      byte[] original = Objects.requireNonNull(files.get(name));
      for (int offset = 0; offset < original.length; offset += stride) {
        byte[] flipped = original.clone();
        flipped[offset] ^= (byte) (1 << offset % 8);
        files.put(name, flipped);
        LogVerifier.Verdict.Damaged damage = verifyExpectingDamage(files);
        assertThat(damage.file()).as("%s, byte %d: %s", name, offset, damage).isEqualTo(name);
        assertThat(damage.sentence()).contains(name);
        TilePath path = TilePath.parse(name).orElse(null);
        if (path != null && path.isEntries()) {
          // Each entry has 20 to 22 characters, preceded by a two-byte length.
          long entry = entryIndexAtOffset(original, offset) + path.firstEntryIndex();
          assertThat(damage.firstEntry()).as("%s, byte %d", name, offset).isEqualTo(entry);
          assertThat(damage.endEntry()).isEqualTo(entry + 1);
          assertThat(damage.sentence()).startsWith("entry " + entry + " of " + name);
        } else if (path != null) {
          long entry = path.firstEntryIndex() + ((offset / 32L) << (8 * path.level()));
          assertThat(damage.firstEntry()).isEqualTo(entry);
          assertThat(damage.endEntry()).isEqualTo(entry + (1L << (8 * path.level())));
        }
      }
      files.put(name, original);
    }
  }

  private static int entryIndexAtOffset(byte[] bundle, int offset) {
    int entry = 0;
    int end = 2 + bundle[1];
    while (offset >= end) {
      entry++;
      end += 2 + bundle[end + 1];
    }
    return entry;
  }

  @Test
  void missingTruncatedOrExtendedFileIsReported() throws IOException {
    Map<String, byte[]> files = createLogFiles(300);
    for (String name : List.copyOf(files.keySet())) {
      byte[] original = Objects.requireNonNull(files.remove(name));
      assertThat(verifyExpectingDamage(files).file()).isEqualTo(name);
      for (int length : new int[] {0, 1, 31, original.length - 1, original.length + 1}) {
        files.put(name, Arrays.copyOf(original, length));
        assertThat(verifyExpectingDamage(files).file())
            .as("%s of %d bytes", name, length)
            .isEqualTo(name);
      }
      files.put(name, original);
    }
  }

  /** Uses a log large enough to have a full level-1 tile, and damages files at every level. */
  @GateTest
  @Test
  void damageIsLocatedAtEveryTileLevel() throws IOException {
    Map<String, byte[]> files = createLogFiles(66_000);
    for (String name :
        List.of(
            "tile/1/000", "tile/0/100", "tile/entries/255", "tile/2/000.p/1", "tile/1/001.p/1")) {
      byte[] original = Objects.requireNonNull(files.get(name));
      byte[] flipped = original.clone();
      flipped[original.length / 2] ^= 1;
      files.put(name, flipped);
      assertThat(verifyExpectingDamage(files).file()).isEqualTo(name);
      files.put(name, original);
    }
    List<Long> order = new ArrayList<>();
    new LogVerifier(
            (path, max) -> Optional.ofNullable(files.get(path)),
            LogStoreTest.LOG_SIGNER.verifierKey())
        .verify((index, _) -> order.add(index));
    assertThat(order).hasSize(66_000).isSorted();
  }

  /** A full tile can replace the partial tile from which it grew. */
  @Test
  void fullTileSubstitutesForMissingPartialTile() throws IOException {
    Map<String, byte[]> older = createLogFiles(300);
    Map<String, byte[]> newer = createLogFiles(512);
    older.remove("tile/0/001.p/44");
    older.remove("tile/entries/001.p/44");
    assertThat(verifyExpectingDamage(older).sentence()).contains("tile/0/001.p/44 is missing");
    older.put("tile/0/001", newer.get("tile/0/001"));
    older.put("tile/entries/001", newer.get("tile/entries/001"));
    assertThat(verify(older)).isInstanceOf(LogVerifier.Verdict.Whole.class);
  }

  @Test
  void logSignedByOtherKeyIsRejected() throws IOException {
    Map<String, byte[]> files = createLogFiles(5);
    LogVerifier.Verdict verdict =
        new LogVerifier(
                (path, max) -> Optional.ofNullable(files.get(path)),
                VerifierKey.parse(TlogVectors.verifierKeyText("log2")).orThrow())
            .verify((_, _) -> {});
    assertThat(verdict)
        .isInstanceOfSatisfying(
            LogVerifier.Verdict.Damaged.class,
            damage -> assertThat(damage.file()).isEqualTo("checkpoint"));
  }
}
