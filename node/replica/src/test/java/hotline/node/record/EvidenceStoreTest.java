package hotline.node.record;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.evidence.accusation.Violation;
import hotline.record.statement.LineId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that evidence is stored atomically and only once, and that a failed write is retried. */
class EvidenceStoreTest {
  private static final Map<String, byte[]> EVIDENCE_FILES =
      Map.of("checkpoint", "one".getBytes(StandardCharsets.US_ASCII));

  @TempDir private Path dataFolder;

  @Test
  void identicalEvidenceIsStoredOnce() throws IOException {
    EvidenceStore evidence = newEvidenceStore(dataFolder.resolve("evidence"));
    String location = storeSampleEvidence(evidence);
    assertThat(storeSampleEvidence(evidence)).isEqualTo(location);
    assertThat(Files.readString(Path.of(location).resolve("checkpoint"))).isEqualTo("one");
    assertThat(visibleFolderCount()).isEqualTo(1);
  }

  @Test
  void incompleteDraftFromACrashIsHiddenAndReplaced() throws IOException {
    EvidenceStore evidence = newEvidenceStore(dataFolder.resolve("evidence"));
    Path stored = Path.of(storeSampleEvidence(evidence));
    Path draft = stored.resolveSibling("." + stored.getFileName());
    Files.move(stored, draft);
    Files.delete(draft.resolve("checkpoint"));
    assertThat(visibleFolderCount()).isZero();
    assertThat(storeSampleEvidence(newEvidenceStore(dataFolder.resolve("evidence"))))
        .isEqualTo(stored.toString());
    assertThat(stored.resolve("checkpoint")).exists();
    assertThat(draft).doesNotExist();
  }

  @Test
  void failedWriteIsRetried() throws IOException {
    Path folder = Files.writeString(dataFolder.resolve("evidence"), "in the way");
    EvidenceStore evidence = newEvidenceStore(folder);
    Path location = Path.of(storeSampleEvidence(evidence));
    assertThat(location).doesNotExist();
    Files.delete(folder);
    evidence.retryFailedWrites();
    assertThat(location.resolve("checkpoint")).exists();
  }

  private static EvidenceStore newEvidenceStore(Path folder) {
    return new EvidenceStore(folder, LineId.of(new byte[LineId.BYTES]));
  }

  private static String storeSampleEvidence(EvidenceStore evidenceStore) {
    return evidenceStore.storeAccusation(
        Violation.TWO_HISTORIES,
        "north",
        Map.of("held", new byte[1], "shown", new byte[2]),
        EVIDENCE_FILES);
  }

  private long visibleFolderCount() throws IOException {
    try (Stream<Path> entries = Files.list(dataFolder.resolve("evidence"))) {
      return entries.filter(each -> !String.valueOf(each.getFileName()).startsWith(".")).count();
    }
  }
}
