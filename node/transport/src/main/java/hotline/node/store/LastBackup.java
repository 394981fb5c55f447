package hotline.node.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Describes the latest successful backup of a data folder. This information is only for display, so
 * its file is not synced to disk.
 *
 * @param file the path of the backup at the time when it was written
 */
public record LastBackup(Instant time, String file, boolean encrypted) {
  /** The file's name in the data folder. */
  public static final String FILE_NAME = "last-backup.json";

  private static final int FILE_BYTES_MAX = 1 << 16;

  public LastBackup {
    Objects.requireNonNull(time);
    Objects.requireNonNull(file);
  }

  /** Returns the latest backup, or empty if there has been none or the file is unusable. */
  public static Optional<LastBackup> read(Path dataFolder) {
    try (InputStream in = Files.newInputStream(dataFolder.resolve(FILE_NAME))) {
      return Optional.ofNullable(
          JsonMapper.shared().readValue(in.readNBytes(FILE_BYTES_MAX), LastBackup.class));
    } catch (IOException | JacksonException _) {
      return Optional.empty();
    }
  }

  /**
   * Replaces the file atomically. The file gets the same owner as the data folder, even if root
   * writes it.
   */
  public void writeTo(Path dataFolder) throws IOException {
    Path draft = Files.createTempFile(dataFolder, ".last-backup", null);
    try {
      Files.write(draft, JsonMapper.shared().writeValueAsBytes(this));
      Files.setOwner(draft, Files.getOwner(dataFolder));
      Files.move(draft, dataFolder.resolve(FILE_NAME), StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(draft);
    }
  }
}
