package hotline.record.tiles;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.record.note.Checkpoint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares a log that is extended in memory with one to which the entries were appended. */
class ExtendedTilesTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({"0,1", "3,2", "255,1", "250,20", "256,256", "600,200"})
  void onlyTheCommittedEntriesExtendACopy(int known, int count) throws IOException {
    try (LogStore copy = LogStore.open(folder.resolve("copy"));
        LogStore whole = LogStore.open(folder.resolve("whole"))) {
      int size = known + count;
      for (int i = 0; i < size; i++) {
        byte[] entry = ("entry " + i).getBytes(StandardCharsets.UTF_8);
        long _ = whole.append(entry);
        if (i < known) {
          long _ = copy.append(entry);
        }
      }
      long _ = copy.sync();
      Checkpoint checkpoint = new Checkpoint("example.org/log", size, whole.rootAt(size));
      List<byte[]> added = whole.entries(known, count);

      List<byte[]> altered = new ArrayList<>(added);
      altered.set(count / 2, new byte[] {1});
      assertThat(VerifiedLog.extending(copy, altered, checkpoint)).isEmpty();
      assertThat(VerifiedLog.extending(copy, added.subList(1, count), checkpoint)).isEmpty();

      VerifiedLog log = VerifiedLog.extending(copy, added, checkpoint).orElseThrow();
      assertThat(copy.size()).isEqualTo(known);
      long _ = copy.append(added.getFirst());
      for (int i : new int[] {0, known / 2, known, size - 1}) {
        assertThat(log.entry(i)).isEqualTo(whole.entry(i));
        assertThat(log.inclusion(i, size)).isEqualTo(whole.inclusion(i, size));
      }
    }
  }
}
