package hotline.node.keys;

import hotline.node.store.StoredFiles;
import hotline.text.json.JsonMappers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores one Java record as JSON in a file that only its owner can access. Writes are atomic.
 * Unknown or invalid content is reported as damage.
 *
 * @param <T> the record type
 */
public final class OwnerOnlyJsonFile<T extends Record> {
  private static final int FILE_BYTES_MAX = 1 << 20;
  private static final JsonMapper JSON =
      JsonMappers.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .build();

  private final Path path;
  private final Class<T> type;
  private final String recoveryAdvice;

  /**
   * Creates an accessor for a file that need not exist yet.
   *
   * @param recoveryAdvice a sentence that tells the user what to do if the file is damaged
   */
  public OwnerOnlyJsonFile(Path path, Class<T> type, String recoveryAdvice) {
    this.path = path;
    this.type = type;
    this.recoveryAdvice = recoveryAdvice;
  }

  /**
   * Returns the stored value, or empty if the file does not exist.
   *
   * @throws IOException if the file is damaged, too large or accessible to other users
   */
  public Optional<T> read() throws IOException {
    if (!StoredFiles.exists(path)) {
      return Optional.empty();
    }
    try {
      if (Files.size(path) <= FILE_BYTES_MAX) {
        T value = JSON.readValue(Files.readAllBytes(path), type);
        SecretFiles.requireOwnerOnly(path);
        return Optional.of(value);
      }
    } catch (JacksonException | IllegalArgumentException | NullPointerException e) {
      throw new IOException(path + " is damaged. " + recoveryAdvice, e);
    }
    throw new IOException(path + " is too large. " + recoveryAdvice);
  }

  /** Replaces the file's content. It is durable when this method returns. */
  public void write(T value) throws IOException {
    SecretFiles.replace(path, JSON.writeValueAsString(value) + "\n");
  }
}
