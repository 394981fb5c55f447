package hotline.node.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the JDK's zip file system, which like that of Windows has no POSIX permissions. */
class NonPosixFileSystemTest {
  @Test
  void keysAreRefusedInOneSentence(@TempDir Path temp) throws IOException {
    try (FileSystem zip =
        FileSystems.newFileSystem(temp.resolve("a.zip"), Map.of("create", true))) {
      Path data = Files.createDirectory(zip.getPath("/north"));
      List<ThrowingCallable> operations =
          List.of(
              () -> PartyKeys.openOrGenerate(data.resolve("keys"), new SecureRandom()),
              () -> SecretFiles.write(data.resolve("api.token"), "secret"),
              () -> SecretFiles.requireOwnerOnly(data));
      for (ThrowingCallable operation : operations) {
        assertThatThrownBy(operation)
            .isExactlyInstanceOf(IOException.class)
            .hasMessage(
                "Hotline protects keys with POSIX file permissions, which this system lacks, so"
                    + " run it on Linux, on macOS or in WSL 2.");
      }
      assertThat(data).isEmptyDirectory();
    }
  }
}
