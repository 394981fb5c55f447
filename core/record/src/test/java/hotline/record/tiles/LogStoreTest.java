package hotline.record.tiles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.record.disk.FileDisk;
import hotline.record.merkle.MemoryTree;
import hotline.record.merkle.Merkle;
import hotline.record.merkle.MerkleProofs;
import hotline.record.merkle.TlogVectors;
import hotline.record.note.Checkpoint;
import hotline.record.note.NoteSigner;
import hotline.record.signature.SigningKey;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

class LogStoreTest {
  static final NoteSigner LOG_SIGNER =
      NoteSigner.log(
          TlogVectors.VECTORS_JSON.get("keys").get("log").get("name").asString(),
          SigningKey.fromSeed(TlogVectors.keySeed("log")));

  @TempDir Path folder;

  static List<JsonNode> logFileVectors() {
    return TlogVectors.vectorsNamed("log_files");
  }

  /** Returns the signed checkpoint of the log at the given size. */
  static byte[] signedCheckpointAt(LogStore log, long size) throws IOException {
    return LOG_SIGNER
        .sign(new Checkpoint(LOG_SIGNER.verifierKey().name(), size, log.rootAt(size)))
        .bytes();
  }

  static void appendUntilSize(LogStore log, long size) throws IOException {
    while (log.size() < size) {
      assertThat(log.append(TlogVectors.entryAt(log.size()))).isEqualTo(log.size() - 1);
    }
  }

  static void growAndPublish(LogStore log, long size) throws IOException {
    appendUntilSize(log, size);
    assertThat(log.sync()).isEqualTo(size);
    log.publish(signedCheckpointAt(log, size));
    log.prune();
  }

  @Test
  void tilesOfAnEarlierSizeVerifyAfterPruningAndRevealNothingLater() throws IOException {
    try (LogStore log = LogStore.open(folder)) {
      growAndPublish(log, 300);
      growAndPublish(log, 1_100);
      for (long size : new long[] {1, 256, 300, 513}) {
        TileSource earlier = (path, _) -> log.tileAt(TilePath.parse(path).orElseThrow(), size);
        VerifiedLog copy = VerifiedLog.open(earlier, new Checkpoint("log", size, log.rootAt(size)));
        for (long i = 0; i < size; i++) {
          assertThat(copy.entry(i)).isEqualTo(TlogVectors.entryAt(i));
        }
        int nextWidth = (int) (size % 256) + 1;
        assertThat(log.tileAt(new TilePath(TilePath.ENTRIES, size / 256, nextWidth), size))
            .isEmpty();
        assertThat(log.tileAt(new TilePath(0, size / 256, nextWidth), size)).isEmpty();
        assertThat(log.tileAt(new TilePath(1, 0, (int) (size / 256) + 1), size)).isEmpty();
      }
    }
  }

  private static void assertLogMatchesTree(LogStore log, MemoryTree tree, long size)
      throws IOException {
    assertThat(log.size()).isEqualTo(size);
    assertThat(log.rootAt(size)).isEqualTo(MerkleProofs.root(tree, size));
    assertThat(log.frontier().root()).isEqualTo(log.rootAt(size));
    for (long i = 0; i < size; i++) {
      assertThat(log.entry(i)).isEqualTo(TlogVectors.entryAt(i));
      assertThat(log.leafHash(i)).isEqualTo(tree.node(0, i));
    }
    for (long i = 0; i < size; i += 41) {
      assertThat(log.rootAt(i)).isEqualTo(MerkleProofs.root(tree, i));
      assertThat(log.inclusion(i, size)).isEqualTo(MerkleProofs.inclusion(tree, i, size));
      assertThat(log.consistency(i, size)).isEqualTo(MerkleProofs.consistency(tree, i, size));
    }
  }

  @ParameterizedTest
  @MethodSource("logFileVectors")
  void filesMatchTestVectorsByteForByte(JsonNode vector) throws IOException {
    try (LogStore log = LogStore.open(folder)) {
      growAndPublish(log, vector.get("size").asLong());
    }
    Set<String> expected = new HashSet<>(Set.of("checkpoint", ".lock"));
    for (JsonNode file : vector.get("files").valueStream().toList()) {
      Path path = folder.resolve(file.get("path").asString());
      expected.add(file.get("path").asString());
      assertThat(Files.size(path)).isEqualTo(file.get("length").asLong());
      assertThat(Merkle.plain(Files.readAllBytes(path)).hex())
          .isEqualTo(file.get("sha256_hex").asString());
    }
    try (Stream<Path> all = Files.walk(folder)) {
      assertThat(all.filter(Files::isRegularFile).map(p -> folder.relativize(p).toString()))
          .containsExactlyInAnyOrderElementsOf(expected);
    }
  }

  @GateTest
  @Test
  void logGrowsAndReopensAtTileBoundaries() throws IOException {
    MemoryTree tree = TlogVectors.treeOfFirstEntries(1_400);
    long[] sizes = {1, 2, 255, 256, 257, 300, 511, 512, 600, 1_100, 1_280, 1_400};
    for (long size : sizes) {
      try (LogStore log = LogStore.open(folder)) {
        growAndPublish(log, size);
        assertLogMatchesTree(log, tree, size);
      }
      try (LogStore log = LogStore.open(folder)) {
        assertThat(log.publishedSize()).isEqualTo(size);
        assertLogMatchesTree(log, tree, size);
        assertThat(verifyLogFolder()).isInstanceOf(LogVerifier.Verdict.Whole.class);
      }
    }
    assertThat(folder.resolve("tile/0/000.p")).doesNotExist();
    assertThat(folder.resolve("tile/entries/001.p")).doesNotExist();
    assertThat(folder.resolve("tile/0/005.p/120")).exists();
  }

  @GateTest
  @Test
  void logGrowsIntoThirdTileLevel() throws IOException {
    MemoryTree tree = TlogVectors.treeOfFirstEntries(66_000);
    try (LogStore log = LogStore.open(folder)) {
      for (long size : new long[] {65_535, 65_536, 65_537, 66_000}) {
        growAndPublish(log, size);
        assertThat(log.rootAt(size)).isEqualTo(MerkleProofs.root(tree, size));
      }
      assertThat(log.inclusion(12_345, 65_700))
          .isEqualTo(MerkleProofs.inclusion(tree, 12_345, 65_700));
    }
    try (LogStore log = LogStore.open(folder)) {
      assertThat(log.rootAt(66_000)).isEqualTo(MerkleProofs.root(tree, 66_000));
      assertThat(log.consistency(40_000, 66_000))
          .isEqualTo(MerkleProofs.consistency(tree, 40_000, 66_000));
      assertThat(log.entries(65_000, 5_000))
          .hasSize(1_000)
          .element(999)
          .isEqualTo(TlogVectors.entryAt(65_999));
    }
    assertThat(folder.resolve("tile/2/000.p/1")).exists();
  }

  @Test
  void unpublishedEntriesAreReadableButLostOnReopen() throws IOException {
    MemoryTree tree = TlogVectors.treeOfFirstEntries(700);
    try (LogStore log = LogStore.open(folder)) {
      growAndPublish(log, 10);
      appendUntilSize(log, 300);
      log.sync();
      appendUntilSize(log, 700);
      assertLogMatchesTree(log, tree, 700);
      assertThat(log.syncedSize()).isEqualTo(300);
      assertThat(log.publishedSize()).isEqualTo(10);
    }
    try (LogStore log = LogStore.open(folder)) {
      assertThat(log.size()).isEqualTo(10);
      growAndPublish(log, 20);
      assertLogMatchesTree(log, tree, 20);
    }
  }

  /** Publishing a size between two syncs first writes the partial tiles for that size. */
  @Test
  void publishingAnEarlierSizeWritesItsPartialTiles() throws IOException {
    try (LogStore log = LogStore.open(folder)) {
      growAndPublish(log, 300);
      appendUntilSize(log, 500);
      log.sync();
      log.publish(signedCheckpointAt(log, 400));
      assertThat(folder.resolve("tile/0/001.p/144")).exists();
      assertThat(verifyLogFolder()).isInstanceOf(LogVerifier.Verdict.Whole.class);
      appendUntilSize(log, 600);
      log.sync();
      log.publish(signedCheckpointAt(log, 450));
      assertThat(verifyLogFolder()).isInstanceOf(LogVerifier.Verdict.Whole.class);
    }
    try (LogStore log = LogStore.open(folder)) {
      assertLogMatchesTree(log, TlogVectors.treeOfFirstEntries(450), 450);
    }
  }

  @Test
  void publishRejectsCheckpointsThatDoNotMatchLog() throws IOException {
    try (LogStore log = LogStore.open(folder)) {
      growAndPublish(log, 5);
      appendUntilSize(log, 9);
      assertPublishRefused(log, signedCheckpointAt(log, 9));
      log.sync();
      assertPublishRefused(log, signedCheckpointAt(log, 4));
      String origin = LOG_SIGNER.verifierKey().name();
      assertPublishRefused(
          log, LOG_SIGNER.sign(new Checkpoint(origin, 9, Merkle.EMPTY_ROOT)).bytes());
      assertPublishRefused(log, new byte[0]);
      NoteSigner other = NoteSigner.log("other", SigningKey.fromSeed(new byte[32]));
      assertPublishRefused(log, other.sign(new Checkpoint("other", 9, log.rootAt(9))).bytes());
      assertThat(log.publishedSize()).isEqualTo(5);
      log.publish(signedCheckpointAt(log, 9));
      log.publish(signedCheckpointAt(log, 9));
      assertThat(log.publishedSize()).isEqualTo(9);
    }
  }

  private static void assertPublishRefused(LogStore log, byte[] checkpoint) {
    assertThatThrownBy(() -> log.publish(checkpoint))
        .isInstanceOf(LogException.class)
        .extracting("code")
        .isEqualTo("log.checkpoint-refused");
  }

  @Test
  void secondWriterIsLockedOut() throws IOException {
    try (LogStore log = LogStore.open(folder)) {
      assertThat(log.size()).isZero();
      assertThatThrownBy(() -> LogStore.open(folder))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("locked");
    }
    LogStore.open(folder).close();
  }

  @GateTest
  @Test
  void appendLimitsEntrySizeAndUnsyncedBytes() throws IOException {
    try (LogStore log = LogStore.open(folder)) {
      assertThatThrownBy(() -> log.append(new byte[65_536]))
          .isInstanceOf(IllegalArgumentException.class);
      byte[] entry = new byte[65_535];
      long fit = LogStore.UNSYNCED_BYTES_MAX / entry.length;
      for (long i = 0; i < fit; i++) {
        log.append(entry);
      }
      assertThatThrownBy(() -> log.append(entry))
          .isInstanceOf(LogException.class)
          .extracting("code")
          .isEqualTo("log.unsynced");
      assertThat(log.size()).isEqualTo(fit);
    }
  }

  /** A peer's request may still be in progress when the node stops. */
  @Test
  void closedLogRejectsWritesAndChangesNoFile() throws IOException {
    LogStore log = LogStore.open(folder);
    growAndPublish(log, 5);
    appendUntilSize(log, 6);
    assertThat(log.sync()).isEqualTo(6);
    appendUntilSize(log, 7);
    log.close();
    assertThatThrownBy(log::sync).extracting("code").isEqualTo("log.closed");
    assertThatThrownBy(log::prune).extracting("code").isEqualTo("log.closed");
    assertThatThrownBy(() -> log.publish(signedCheckpointAt(log, 6)))
        .extracting("code")
        .isEqualTo("log.closed");
    assertThat(folder.resolve("tile/0/000.p/7")).doesNotExist();
    try (LogStore reopened = LogStore.open(folder)) {
      assertThat(reopened.publishedSize()).isEqualTo(5);
    }
  }

  /**
   * If a file of the published log is truncated anywhere, opening fails with an error that names
   * the file.
   */
  @Test
  void openFailsAndNamesTruncatedFile() throws IOException {
    try (LogStore log = LogStore.open(folder)) {
      growAndPublish(log, 5);
    }
    for (String file : List.of("checkpoint", "tile/0/000.p/5", "tile/entries/000.p/5")) {
      Path path = folder.resolve(file);
      byte[] original = Files.readAllBytes(path);
      for (int length = 0; length < original.length; length++) {
        Files.write(path, Arrays.copyOf(original, length));
        assertThatThrownBy(() -> LogStore.open(folder))
            .isInstanceOf(LogException.class)
            .hasMessageContaining(file);
      }
      Files.delete(path);
      if (!file.equals("checkpoint")) {
        assertThatThrownBy(() -> LogStore.open(folder)).hasMessageContaining(file + " is missing");
      }
      Files.write(path, original);
    }
    LogStore.open(folder).close();
  }

  /** Damage that opening does not detect is reported when the entry is read. */
  @Test
  void readingDamagedEntryThrows() throws IOException {
    try (LogStore log = LogStore.open(folder)) {
      growAndPublish(log, 600);
    }
    Path bundle = folder.resolve("tile/entries/000");
    byte[] bytes = Files.readAllBytes(bundle);
    bytes[22 * 17 + 5] ^= 1;
    Files.write(bundle, bytes);
    try (LogStore log = LogStore.open(folder)) {
      assertThat(log.entry(300)).isEqualTo(TlogVectors.entryAt(300));
      assertThatThrownBy(() -> log.entry(3))
          .isInstanceOf(LogDamage.class)
          .hasMessageContaining("tile/entries/000");
    }
  }

  @Test
  void concurrentReadersSeeConsistentLogWhileItGrows() throws Exception {
    MemoryTree tree = TlogVectors.treeOfFirstEntries(3_000);
    try (LogStore log = LogStore.open(FileDisk.create(folder))) {
      growAndPublish(log, 1);
      List<Thread> readers = new ArrayList<>();
      List<Throwable> errors = Collections.synchronizedList(new ArrayList<>());
      for (int reader = 0; reader < 2; reader++) {
        long first = reader;
        readers.add(
            Thread.ofPlatform()
                .start(() -> {
                  try {
                    long index = first;
                    while (log.size() < 3_000) {
                      long size = log.size();
                      index = (index + 37) % size;
                      assertThat(log.entry(index)).isEqualTo(TlogVectors.entryAt(index));
                      assertThat(log.inclusion(index, size))
                          .isEqualTo(MerkleProofs.inclusion(tree, index, size));
                    }
                  } catch (IOException | AssertionError e) {
                    errors.add(e);
                  }
                }));
      }
      for (long size = 10; size <= 3_000; size += 115) {
        growAndPublish(log, size);
      }
      appendUntilSize(log, 3_000);
      for (Thread reader : readers) {
        reader.join();
      }
      assertThat(errors).isEmpty();
    }
  }

  private LogVerifier.Verdict verifyLogFolder() throws IOException {
    return new LogVerifier(TileSource.directory(folder), LOG_SIGNER.verifierKey())
        .verify((index, entry) -> assertThat(entry).isEqualTo(TlogVectors.entryAt(index)));
  }
}
