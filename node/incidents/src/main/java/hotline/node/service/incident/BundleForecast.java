package hotline.node.service.incident;

import hotline.line.body.IncidentBody;
import hotline.line.evidence.bundle.BundlePart;
import hotline.line.evidence.bundle.BundleWriter;
import hotline.node.bundle.PartStreams;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Predicts whether an evidence file makes an export choose bundle version 3. Every live update of
 * an incident's page asks again, so the results are cached; a sealed file never changes.
 *
 * <p>This class is thread-safe.
 */
final class BundleForecast {
  private static final int RESULTS_MAX = 4_096;

  private record Key(Path file, IncidentBody.Sort sort) {}

  /** Guarded by its own lock, which is not held while a file is read. */
  private final SequencedMap<Key, Boolean> results = new LinkedHashMap<>();

  /** Returns whether a file needs version 3. A file that cannot be exported does not. */
  boolean needsVersion3(Path file, IncidentBody.Sort sort) {
    var key = new Key(file, sort);
    synchronized (results) {
      Boolean known = results.get(key);
      if (known != null) {
        return known;
      }
    }
    boolean isNeeded;
    try {
      isNeeded = BundleWriter.needsVersion3(PartStreams.measureSealedFile(file), sort);
    } catch (IOException | UncheckedIOException | BundlePart.TooLargeException _) {
      return false;
    }
    synchronized (results) {
      results.putLast(key, isNeeded);
      if (results.size() > RESULTS_MAX) {
        results.pollFirstEntry();
      }
    }
    return isNeeded;
  }
}
