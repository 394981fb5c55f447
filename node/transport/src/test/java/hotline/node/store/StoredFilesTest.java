package hotline.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredFilesTest {
  @TempDir private Path folder;

  /** A symbolic link to itself simulates an inaccessible path, even when the test runs as root. */
  @Test
  void inaccessiblePathIsNotReportedAsMissing() throws IOException {
    Path loop = folder.resolve("loop");
    Files.createSymbolicLink(loop, loop);
    assertThat(Files.exists(loop)).isFalse();
    assertThatThrownBy(() -> StoredFiles.exists(loop)).isInstanceOf(FileSystemException.class);
    assertThat(StoredFiles.exists(folder)).isTrue();
    assertThat(StoredFiles.exists(folder.resolve("none"))).isFalse();
  }

  @Test
  void eachFailureHasAReadableMessage() {
    assertThat(StoredFiles.describeFileError(new AccessDeniedException("keys/node.key")))
        .startsWith("keys/node.key may not be read or written by ");
    assertThat(StoredFiles.describeFileError(new NoSuchFileException("a.party")))
        .isEqualTo("There is no a.party.");
    assertThat(
            StoredFiles.describeFileError(new FileSystemException("outbox", null, "No space left")))
        .isEqualTo("outbox cannot be read or written: No space left.");
    assertThat(StoredFiles.describeFileError(Path.of("terms"), new IOException("Is a directory")))
        .isEqualTo("terms cannot be read or written: Is a directory.");
    assertThat(StoredFiles.describeFileError(new IOException("Free the disk.")))
        .isEqualTo("Free the disk.");
  }
}
