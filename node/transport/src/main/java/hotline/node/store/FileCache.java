package hotline.node.store;

import hotline.node.base.DiskThread;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The content of a file that another process may replace. Each use checks whether the file has
 * changed. While the disk hangs, the last content is used instead, so that a request can still be
 * authenticated.
 *
 * <p>This class is thread-safe.
 */
public final class FileCache<T> {
  private static final Duration CHECK_TIMEOUT = Duration.ofMillis(500);

  /** Reads a value from the disk. */
  public interface Loader<T> {
    T load() throws IOException;
  }

  private record Loaded<T>(Object stamp, T content) {}

  private final Loader<Object> stampLoader;
  private final Loader<T> loader;
  private final DiskThread disk = new DiskThread("file check", CHECK_TIMEOUT);
  private volatile @Nullable Loaded<T> loaded;

  public FileCache(Path file, Loader<T> loader) {
    this(() -> StoredFiles.readChangeStamp(file), loader);
  }

  /** Creates a cache of several files, whose stamp changes whenever one of them does. */
  public FileCache(Loader<Object> stampLoader, Loader<T> loader) {
    this.stampLoader = stampLoader;

    this.loader = loader;
  }

  /** Returns the content. The wait is unlimited only if there is no earlier content. */
  public T get() throws IOException {
    Loaded<T> before = loaded;
    try {
      return before == null ? refresh() : disk.call(this::refresh).orElse(before.content());
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** Forgets the content, because this process has changed the file. */
  public void invalidate() {
    loaded = null;
  }

  private T refresh() {
    try {
      Object stamp = stampLoader.load();
      Loaded<T> current = loaded;
      if (current == null || !current.stamp().equals(stamp)) {
        current = new Loaded<>(stamp, loader.load());
        loaded = current;
      }
      return current.content();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
