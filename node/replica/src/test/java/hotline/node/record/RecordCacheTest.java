package hotline.node.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.line.snapshot.StateCodec;
import hotline.node.cache.Snapshots;
import hotline.node.keys.LineFolder;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.signature.SigningKey;
import hotline.record.statement.LineId;
import hotline.testkit.GateTest;
import hotline.testkit.ProjectRoot;
import hotline.testkit.Released;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the version and contents of the record's cache match a golden file, and that snapshots
 * that are damaged or not yet verified cannot corrupt the state.
 */
@GateTest
class RecordCacheTest {
  private static final Path GOLDEN_FILE =
      ProjectRoot.resolve("node/replica/src/test/resources/hotline/node/record/cache-version.txt");
  private static final SigningKey SIGNING_KEY = SigningKey.fromSeed(new byte[32]);
  private static final int SNAPSHOT_INTERVAL_ENTRIES = 16;

  /**
   * The snapshot interval, in entries, for the comparison with the golden file. It divides the
   * number of entries in the record of release 0.2.0, so the last snapshot covers that whole
   * record.
   */
  private static final int GOLDEN_SNAPSHOT_INTERVAL_ENTRIES = 351;

  private static final String VERSION_CHANGED_MESSAGE =
      """
      The cache version has changed, so every node will replay its whole record at the first start
      after this upgrade. Renaming or moving a class or a field of the state has this effect too.
      If the change is intended, run this test with -Dhotline.golden=write, review the difference
      in cache-version.txt, and mention the slow first start in CHANGELOG.md.
      """;

  private static final String CONTENT_CHANGED_MESSAGE =
      """
      The same record now produces different cache files under the same cache version, so upgraded
      nodes would start from a state that this code does not compute. If the change is intended,
      increase RecordCache.REVISION, then run this test with -Dhotline.golden=write.
      """;

  @TempDir Path folder;
  private Path dataFolder = Path.of("");

  @BeforeEach
  void unpackReleasedRecord() throws IOException {
    Released.V0_2_0.unpackZip("folders.zip", folder);
    dataFolder = folder.resolve("north");
    RecordCache.open(dataFolder, SIGNING_KEY, SNAPSHOT_INTERVAL_ENTRIES).discard();
  }

  @Test
  void versionAndContentMatchTheGoldenFile() throws IOException {
    try (LocalRecord record = openRecord(GOLDEN_SNAPSHOT_INTERVAL_ENTRIES)) {
      record.replayTo(record.outcomes().size(), true);
      // Every class in a snapshot must be listed in the cache layout. Otherwise it could change
      // without changing the cache version.
      assertThat(RecordCache.describeSnapshotLayout())
          .map(line -> line.substring(0, line.indexOf(' ')))
          .containsAll(classNamesIn(record.replayer().snapshots.read(record.size()).orElseThrow()));
    }
    List<String> currentLines = new ArrayList<>();
    currentLines.add(RecordCache.currentCacheVersion());
    currentLines.add("cache files of the record of release 0.2.0: " + hashOfCacheFiles().hex());
    currentLines.addAll(RecordCache.describeSnapshotLayout());

    List<String> goldenLines = Files.readAllLines(GOLDEN_FILE);
    if (goldenLines.getFirst().equals(currentLines.getFirst())) {
      // This check precedes the rewriting of the golden file, so that a developer cannot regenerate
      // the file instead of increasing RecordCache.REVISION.
      assertThat(currentLines.get(1)).as(CONTENT_CHANGED_MESSAGE).isEqualTo(goldenLines.get(1));
    }
    if ("write".equals(System.getProperty("hotline.golden"))) {
      Files.write(GOLDEN_FILE, currentLines);
    }
    assertThat(currentLines)
        .as(VERSION_CHANGED_MESSAGE)
        .containsExactlyElementsOf(Files.readAllLines(GOLDEN_FILE));
  }

  @Test
  void versionDependsOnRulesLayoutAndRevision() {
    assertThat(
            List.of(
                RecordCache.formatCacheVersion(2, List.of("a"), 1),
                RecordCache.formatCacheVersion(3, List.of("a"), 1),
                RecordCache.formatCacheVersion(2, List.of("b"), 1),
                RecordCache.formatCacheVersion(2, List.of("a"), 2)))
        .doesNotHaveDuplicates();
  }

  @Test
  void snapshotIsDiscardedIfRulesThrowWhileUsingIt() throws Exception {
    Hash expectedDigest;
    try (LocalRecord record = openRecord(SNAPSHOT_INTERVAL_ENTRIES)) {
      record.replayTo(SNAPSHOT_INTERVAL_ENTRIES + 1, true);
      expectedDigest = stateDigest(record);
      ComputedState state =
          record.replayer().latestSnapshotBetween(0, SNAPSHOT_INTERVAL_ENTRIES).orElseThrow();
      Field statistics = ComputedState.class.getDeclaredField("statistics");
      statistics.setAccessible(true);
      statistics.set(state, null);
      record.replayer().snapshots.write(SNAPSHOT_INTERVAL_ENTRIES, StateCodec.encode(state));
    }
    try (LocalRecord record = openRecord(SNAPSHOT_INTERVAL_ENTRIES)) {
      assertThatThrownBy(() -> record.replayTo(SNAPSHOT_INTERVAL_ENTRIES + 1, true))
          .isInstanceOf(NullPointerException.class);
    }
    try (LocalRecord record = openRecord(SNAPSHOT_INTERVAL_ENTRIES)) {
      record.replayTo(SNAPSHOT_INTERVAL_ENTRIES + 1, true);
      assertThat(stateDigest(record)).isEqualTo(expectedDigest);
    }
  }

  @Test
  void rollbackIgnoresUnverifiedSnapshotsOlderThanTheLoadedOne() throws IOException {
    long size = replayUntilThreeSnapshotsAreCached();
    try (LocalRecord record = openRecord(SNAPSHOT_INTERVAL_ENTRIES)) {
      record.replayTo(size, true);
      assertThat(record.trust().unverifiedSnapshot()).isPresent();
      Snapshots snapshots = record.replayer().snapshots;
      Hash expectedDigest = snapshots.digest(SNAPSHOT_INTERVAL_ENTRIES).orElseThrow();
      snapshots.write(
          SNAPSHOT_INTERVAL_ENTRIES, snapshots.read(2 * SNAPSHOT_INTERVAL_ENTRIES).orElseThrow());
      record.rollBack(SNAPSHOT_INTERVAL_ENTRIES);
      assertThat(record.size()).isEqualTo(SNAPSHOT_INTERVAL_ENTRIES);
      assertThat(snapshots.digest(SNAPSHOT_INTERVAL_ENTRIES)).contains(expectedDigest);
    }
  }

  @Test
  void replayDeletesAnUnverifiedSnapshotThatItCannotReplace() throws IOException {
    long size = replayUntilThreeSnapshotsAreCached();
    try (LocalRecord record = openRecord(SNAPSHOT_INTERVAL_ENTRIES)) {
      Snapshots snapshots = record.replayer().snapshots;
      snapshots.verificationCrashMarker().set();
      snapshots.crashMarkerForWriting(SNAPSHOT_INTERVAL_ENTRIES).set();
      assertThat(snapshots.read(SNAPSHOT_INTERVAL_ENTRIES)).isPresent();
      record.replayTo(size, true);
      assertThat(snapshots.read(SNAPSHOT_INTERVAL_ENTRIES)).isEmpty();
    }
  }

  /**
   * Returns the names of the project's classes that occur in a snapshot, except for the classes
   * that have a hand-written encoding.
   */
  private static List<String> classNamesIn(byte[] snapshot) {
    String text = new String(snapshot, StandardCharsets.ISO_8859_1);
    // Each name is preceded by its length. Enum constants with a body have numbered classes.
    return Pattern.compile("(?s).(?=hotline\\.[a-z.]+\\.[A-Z])")
        .matcher(text)
        .results()
        .filter(match -> match.group().charAt(0) != 'L' || text.charAt(match.start() - 1) != '[')
        .map(match -> text.substring(match.end(), match.end() + match.group().charAt(0)))
        .map(name -> name.replaceFirst("\\$\\d+$", ""))
        .filter(name -> !name.matches(".*\\.(Hash|Terms|VolumeIndex)"))
        .toList();
  }

  /**
   * Replays enough of the record to write three snapshots to the cache, and returns the number of
   * entries replayed.
   */
  private long replayUntilThreeSnapshotsAreCached() throws IOException {
    try (LocalRecord record = openRecord(SNAPSHOT_INTERVAL_ENTRIES)) {
      record.replayTo(3 * SNAPSHOT_INTERVAL_ENTRIES, true);
      return record.size();
    }
  }

  private Hash hashOfCacheFiles() throws IOException {
    Hash all = Merkle.EMPTY_ROOT;
    try (Stream<Path> files = Files.list(dataFolder.resolve("cache"))) {
      for (Path file : files.sorted().toList()) {
        all = Merkle.node(all, Merkle.leaf(Files.readAllBytes(file)));
      }
    }
    return all;
  }

  private static Hash stateDigest(LocalRecord record) {
    return Merkle.plain(record.read(StateCodec::encode));
  }

  private LocalRecord openRecord(int snapshotIntervalEntries) throws IOException {
    LineId line = new LineFolder(dataFolder).readGenesis().orElseThrow().lineId();
    InstantSource clock = InstantSource.fixed(Released.V0_2_0.timeAtWhichStoredDataIsValid());
    return LocalRecord.open(
        dataFolder,
        line,
        clock,
        RecordCache.open(dataFolder, SIGNING_KEY, snapshotIntervalEntries));
  }
}
