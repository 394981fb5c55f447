package hotline.node.account;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditFollowerTest {
  @TempDir private Path folder;
  private final List<AuditLog.Event> reported = new ArrayList<>();

  @Test
  void reportsEachNewEventOnceAcrossARotation() throws IOException {
    AuditLog log = AuditLog.of(Accounts.inDataFolder(folder));
    log.append(Instant.EPOCH, "before", "anna", "page");
    Files.writeString(
        log.currentFile(), "x".repeat((1 << 20) - 100) + "\n", StandardOpenOption.APPEND);
    try (AuditFollower follower = new AuditFollower(log, reported::add)) {
      log.append(Instant.EPOCH, "first", "anna", "page");
      log.append(Instant.EPOCH, "second", "anna", "page");
      assertThat(log.previousFile()).content().contains("first").doesNotContain("second");
      follower.poll();
      follower.poll();
      log.append(Instant.EPOCH, "third", "anna", "page");
    }
    assertThat(reported)
        .extracting(AuditLog.Event::what)
        .containsExactly("first", "second", "third");
  }

  @GateTest
  @Test
  void detailPreservesANameAndCannotForgeAnEvent() throws IOException {
    AuditLog log = AuditLog.of(Accounts.inDataFolder(folder));
    try (AuditFollower _ = new AuditFollower(log, reported::add)) {
      log.append(Instant.EPOCH, "added", "bo", "page", "by Анна\n1970-01-01T00:00:00Z a b c");
    }
    assertThat(reported)
        .isEqualTo(log.readLatestEvents(10))
        .extracting(AuditLog.Event::detail)
        .containsExactly("by Анна?1970-01-01T00:00:00Z a b c");
  }
}
