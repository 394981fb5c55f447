package hotline.connectors.spi;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores one Java record as JSON in a file that only its owner can read. A write is atomic, and
 * durable when it returns. Callers must not write concurrently.
 *
 * @param <T> the type of the record
 */
public final class StateFile<T extends Record> {
  private static final int FILE_BYTES_MAX = 16 << 20;

  private final Path path;
  private final Class<T> type;

  public StateFile(Path path, Class<T> type) {
    this.path = path.toAbsolutePath();
    this.type = type;
  }

  /**
   * Returns the value that is stored in the file, or empty if the file does not exist.
   *
   * @throws IOException if the file is unreadable or damaged
   */
  public Optional<T> read() throws IOException {
    if (Files.notExists(path)) {
      return Optional.empty();
    }
    try (InputStream in = Files.newInputStream(path)) {
      return Optional.ofNullable(
          JsonMapper.shared().readValue(in.readNBytes(FILE_BYTES_MAX), type));
    } catch (JacksonException _) {
      throw new IOException(path + " is damaged");
    }
  }

  public void write(T value) throws IOException {
    Path folder = Files.createDirectories(path.resolveSibling(""));
    Path temporary = path.resolveSibling(path.getFileName() + ".new");
    Files.deleteIfExists(temporary);
    Files.createFile(
        temporary,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.write(
        temporary,
        JsonMapper.shared().writeValueAsBytes(value),
        StandardOpenOption.WRITE,
        StandardOpenOption.SYNC);
    Files.move(temporary, path, StandardCopyOption.ATOMIC_MOVE);
    try (FileChannel channel = FileChannel.open(folder)) {
      channel.force(true);
    }
  }
}
