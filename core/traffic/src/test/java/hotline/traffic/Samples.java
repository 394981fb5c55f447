package hotline.traffic;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.zip.GZIPInputStream;

/** Loads third-party sample feeds from the test resources; see the README beside them. */
public final class Samples {
  private Samples() {}

  /** Returns the bytes of a sample, decompressed if necessary. */
  public static byte[] readBytes(String name) {
    try (InputStream in =
            Objects.requireNonNull(Samples.class.getResourceAsStream("/hotline/traffic/" + name));
        InputStream plain = name.endsWith(".gz") ? new GZIPInputStream(in) : in) {
      return plain.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the lines of a sample. */
  public static List<String> readLines(String name) {
    return new String(readBytes(name), StandardCharsets.US_ASCII).lines().toList();
  }

  /** Returns the rows of a CSV sample without its header row, split at the commas. */
  public static List<List<String>> readCsvRows(String name) {
    return readLines(name).stream()
        .skip(1)
        .map(line -> Arrays.asList(line.split(",", -1)))
        .toList();
  }
}
