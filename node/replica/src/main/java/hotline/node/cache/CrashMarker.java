package hotline.node.cache;

import java.io.IOException;
import java.nio.file.Files;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file in the cache that exists while optional, memory-intensive work is in progress.
 *
 * <p>The launcher ends the JVM when it runs out of memory, so such work cannot rely on catching
 * {@link OutOfMemoryError}. If the node finds the marker when it next starts, it skips the work,
 * which would otherwise end the process again. Failures to write or delete a marker are only
 * logged.
 */
public final class CrashMarker {
  private static final Logger LOG = LoggerFactory.getLogger(CrashMarker.class);

  private final CacheFolder cache;
  private final String fileName;

  CrashMarker(CacheFolder cache, String workName) {
    this.cache = cache;
    this.fileName = "unfinished-" + workName;
  }

  public boolean isSet() {
    return Files.exists(cache.resolveFile(fileName));
  }

  public void set() {
    try {
      cache.replaceFile(fileName, false);
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot write cache/{}", fileName);
    }
  }

  public void clear() {
    try {
      Files.deleteIfExists(cache.resolveFile(fileName));
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot delete cache/{}", fileName);
    }
  }
}
