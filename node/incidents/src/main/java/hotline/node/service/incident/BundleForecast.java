package hotline.node.service.incident;

import hotline.line.body.IncidentBody;
import hotline.line.evidence.bundle.BundlePart;
import hotline.line.evidence.bundle.BundleVersion;
import hotline.line.evidence.bundle.BundleWriter;
import hotline.node.bundle.PartStreams;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Predicts which bundle version an evidence file makes an export choose. Every live update of an
 * incident's page asks again, so the results are cached; a sealed file never changes.
 *
 * <p>This class is thread-safe.
 */
final class BundleForecast {
  private static final int RESULTS_MAX = 4_096;

  private record Key(Path file, IncidentBody.Sort sort) {}

  /** Guarded by its own lock, which is not held while a file is read. */
  private final SequencedMap<Key, BundleVersion> results = new LinkedHashMap<>();

  /** Returns the oldest version for a file. One that cannot be exported needs no newer one. */
  BundleVersion oldestVersionFor(Path file, IncidentBody.Sort sort) {
    var key = new Key(file, sort);
    synchronized (results) {
      BundleVersion known = results.get(key);
      if (known != null) {
        return known;
      }
    }
    BundleVersion version;
    try {
      version = BundleWriter.oldestVersionFor(PartStreams.measureSealedFile(file), sort);
    } catch (IOException | UncheckedIOException | BundlePart.TooLargeException _) {
      return BundleVersion.ONE;
    }
    synchronized (results) {
      results.putLast(key, version);
      if (results.size() > RESULTS_MAX) {
        results.pollFirstEntry();
      }
    }
    return version;
  }
}
