package hotline.node.service.incident;

import hotline.line.evidence.bundle.BundleFiles;
import hotline.node.bundle.PartStreams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Checks whether files still have the hash after which they are named. Every live update of a page
 * asks again, so a result is reused until the file is written, and for at most a minute for each
 * MiB of it. This class is thread-safe.
 */
final class IntactFiles {
  private static final int RESULTS_MAX = 4_096;
  private static final long VALIDITY_PER_MIB_NS = Duration.ofMinutes(1).toNanos();

  private record Version(Path file, long bytes, FileTime modified) {}

  private record Result(boolean isIntact, long checkedNs) {}

  /** Guarded by its own lock, which is not held while a file is read. */
  private final SequencedMap<Version, Result> results = new LinkedHashMap<>();

  /** Returns whether a file exists and is intact, according to a recent check. */
  boolean isIntact(Path file) {
    Version version;
    try {
      var attributes = Files.readAttributes(file, BasicFileAttributes.class);
      version = new Version(file, attributes.size(), attributes.lastModifiedTime());
    } catch (IOException e) {
      return false;
    }
    long nowNs = System.nanoTime();
    synchronized (results) {
      Result known = results.get(version);
      if (known != null && (nowNs - known.checkedNs) / VALIDITY_PER_MIB_NS <= version.bytes >> 20) {
        return known.isIntact;
      }
    }
    boolean isIntact = checkNow(file);
    synchronized (results) {
      results.putLast(version, new Result(isIntact, nowNs));
      if (results.size() > RESULTS_MAX) {
        results.pollFirstEntry();
      }
    }
    return isIntact;
  }

  /** Reads a file, and returns whether it exists and is intact. */
  static boolean checkNow(Path file) {
    try {
      if (Files.size(file) > BundleFiles.FILE_BYTES_MAX) {
        return false;
      }
      var _ = PartStreams.measureSealedFile(file);
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
