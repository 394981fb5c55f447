package hotline.node.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.record.disk.FileDisk;
import hotline.record.merkle.Merkle;
import hotline.record.signature.SigningKey;
import hotline.record.statement.StatementId;
import hotline.record.tiles.LogStore;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdIndexTest {
  private static final SigningKey SIGNING_KEY =
      SigningKey.fromSeed(new byte[SigningKey.SEED_BYTES]);

  @TempDir Path dataFolder;
  private final List<IOException> corruptionErrors = new ArrayList<>();

  private static byte[] entryBytes(long entryIndex) {
    return ByteBuffer.allocate(Long.BYTES).putLong(entryIndex).array();
  }

  private static StatementId statementId(long entryIndex) {
    return new StatementId(Merkle.plain(entryBytes(entryIndex)));
  }

  private IdIndex openIndex(LogStore log, int cacheIntervalEntries) throws IOException {
    IdIndex index =
        new IdIndex(
            new CacheFolder(dataFolder, SIGNING_KEY, cacheIntervalEntries, "test"),
            log,
            corruptionErrors::add);
    index.load(log.size());
    return index;
  }

  private static void assertFindsAllIds(IdIndex index, long entryCount) throws IOException {
    for (long i = 0; i < entryCount; i++) {
      assertThat(index.candidateIndexes(statementId(i))).containsExactly(i);
      assertThat(index.candidateIndexes(statementId(entryCount + i))).isEmpty();
    }
  }

  @GateTest
  @Test
  void everyIdIsFoundAfterMergesRestartsAndDamage() throws IOException {
    int entryCount = 512 + 32 + 5;
    try (LogStore log = LogStore.open(dataFolder.resolve("record"))) {
      IdIndex index = openIndex(log, 2);
      for (int i = 0; i < entryCount; i++) {
        index.add(statementId(i), log.append(entryBytes(i)));
        index.save();
      }
      assertFindsAllIds(index, entryCount);
      assertThat(new FileDisk(dataFolder).list("cache"))
          .filteredOn(name -> name.startsWith("ids"))
          .containsExactly("ids-0-512", "ids-512-544", "ids-544-546", "ids-546-548");
      assertFindsAllIds(openIndex(log, 2), entryCount);
      assertThat(corruptionErrors).isEmpty();

      Files.write(dataFolder.resolve("cache/ids-512-544"), new byte[32 * Long.BYTES]);
      Files.write(dataFolder.resolve("cache/filter-544-546"), new byte[3]);
      assertThatThrownBy(() -> openIndex(log, 2).candidateIndexes(statementId(520)))
          .hasMessageEndingWith("is damaged");
      assertThat(corruptionErrors).hasSize(1);
      assertFindsAllIds(openIndex(log, 2), entryCount);
    }
  }

  @Test
  void idsWithEqualPrefixAreFoundAcrossBlocksAndVerifiedAgainstTheLog() throws IOException {
    try (LogStore log = LogStore.open(dataFolder.resolve("record"))) {
      IdIndex index = openIndex(log, 1_200);
      for (int i = 0; i < 1_200; i++) {
        index.add(statementId(i < 600 ? 0 : i), log.append(entryBytes(i)));
      }
      index.save();
      assertThat(index.candidateIndexes(statementId(0)))
          .isEqualTo(LongStream.range(0, 600).boxed().toList());
      assertThat(index.find(statementId(0), 1_200)).isEmpty();
    }
  }
}
