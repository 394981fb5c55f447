package hotline.connectors.spi;

import hotline.airspace.typed.TypedDuration;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Reads the table {@code [connectors.NAME]} of the settings file. An invalid value causes an {@link
 * IllegalArgumentException} whose message names the key and the remedy. Messages never repeat a
 * value, because a secret may have been put under the wrong key.
 *
 * <p>The table remembers which keys were asked for, so that {@link #requireNoOtherKeys} can reject
 * a misspelt one. A parser must therefore ask for every key that it supports.
 */
public final class SettingsTable {
  private static final int FILE_BYTES_MAX = 1 << 20;

  private final Map<String, Object> values;
  private final Path dataFolder;
  private final Set<String> supportedKeys = new TreeSet<>();

  /** Creates a table whose file names are relative to {@code dataFolder}. */
  public SettingsTable(Map<String, Object> values, Path dataFolder) {
    this.values = values;
    this.dataFolder = dataFolder;
  }

  /** Returns an exception that reports an invalid setting, with advice on how to correct it. */
  public static IllegalArgumentException invalid(String key, String remedy) {
    return new IllegalArgumentException(key + ": " + remedy);
  }

  private <T> Optional<T> typedValue(String key, Class<T> type, String remedy) {
    supportedKeys.add(key);
    Object value = values.get(key);
    if (value != null && !type.isInstance(value)) {
      throw invalid(key, remedy);
    }
    return Optional.ofNullable(value).map(type::cast);
  }

  public Optional<String> string(String key) {
    return typedValue(key, String.class, "give a string in quotes");
  }

  /**
   * Returns a required string setting. If the setting is missing, the error message shows {@code
   * example} as a sample value.
   */
  public String requiredString(String key, String example) {
    return string(key)
        .orElseThrow(
            () -> invalid(key, "this setting is required, as in " + key + " = " + example));
  }

  public boolean flag(String key, boolean defaultValue) {
    return typedValue(key, Boolean.class, "give true or false").orElse(defaultValue);
  }

  /** Returns a whole number, which must lie between zero and {@code max}. */
  public Optional<Integer> count(String key, int max) {
    String remedy = "give a whole number from 0 to " + max + ", without quotes";
    Optional<Double> value = typedValue(key, Number.class, remedy).map(Number::doubleValue);
    if (value.filter(each -> each < 0 || each > max || each != Math.rint(each)).isPresent()) {
      throw invalid(key, remedy);
    }
    return value.map(Double::intValue);
  }

  public Optional<List<String>> strings(String key) {
    String remedy = "give a list of strings, like [\"a\", \"b\"]";
    Optional<List<?>> list = typedValue(key, List.class, remedy).map(each -> (List<?>) each);
    if (list.isPresent() && !list.get().stream().allMatch(String.class::isInstance)) {
      throw invalid(key, remedy);
    }
    return list.map(each -> each.stream().map(String.class::cast).toList());
  }

  /**
   * Returns a duration such as {@code "30s"}, which must lie between {@code min} and {@code max}.
   * Both limits must be whole seconds.
   */
  public Optional<Duration> duration(String key, Duration min, Duration max) {
    String remedy =
        "give a duration from %d s to %d s in quotes, like \"30s\" or \"5min\""
            .formatted(min.toSeconds(), max.toSeconds());
    Optional<String> text = typedValue(key, String.class, remedy);
    Optional<Duration> duration;
    try {
      duration = text.map(each -> Duration.ofMillis(TypedDuration.us(each) / 1_000));
    } catch (IllegalArgumentException _) {
      throw invalid(key, remedy);
    }
    if (duration.filter(each -> each.compareTo(min) < 0 || each.compareTo(max) > 0).isPresent()) {
      throw invalid(key, remedy);
    }
    return duration;
  }

  /** Returns the contents of the file that a setting names, relative to the data folder. */
  public Optional<byte[]> fileContents(String key) {
    return string(key).map(name -> readFile(key, name));
  }

  private byte[] readFile(String key, String name) {
    try (InputStream in = Files.newInputStream(requireRegularFile(name))) {
      byte[] bytes = in.readNBytes(FILE_BYTES_MAX + 1);
      if (bytes.length > FILE_BYTES_MAX) {
        throw invalid(key, "the file is larger than 1 MiB; check its name");
      }
      return bytes;
    } catch (IOException | InvalidPathException _) {
      throw invalid(
          key,
          "the file cannot be read; name a file that the node's user may read, by its absolute"
              + " path or relative to "
              + dataFolder);
    }
  }

  /** Resolves a file name, and rejects pipes and devices, which could block the node's startup. */
  private Path requireRegularFile(String name) throws IOException {
    Path file = dataFolder.resolve(name);
    if (!Files.isRegularFile(file)) {
      throw new IOException("the setting does not name a regular file");
    }
    return file;
  }

  /**
   * Returns a secret that is either the value of the setting {@code key}, or the contents of the
   * file that the setting {@code key + "-file"} names.
   */
  public Optional<Secret> secret(String key) {
    String fileKey = key + "-file";
    Optional<String> inline = string(key);
    Optional<String> fromFile =
        fileContents(fileKey).map(bytes -> new String(bytes, StandardCharsets.UTF_8).strip());
    if (inline.isPresent() && fromFile.isPresent()) {
      throw invalid(key, "set either " + key + " or " + fileKey + ", not both");
    }
    Optional<String> secret = inline.or(() -> fromFile);
    if (secret.filter(String::isBlank).isPresent()) {
      throw invalid(inline.isPresent() ? key : fileKey, "the secret is empty; provide one");
    }
    return secret.map(Secret::new);
  }

  /** Throws an exception if the table contains a key that the connector's parser has not read. */
  public void requireNoOtherKeys() {
    for (String key : values.keySet()) {
      if (!supportedKeys.contains(key)) {
        throw invalid(key, "no such setting; there are " + String.join(", ", supportedKeys));
      }
    }
  }
}
