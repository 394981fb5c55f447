package hotline.node.points;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.node.keys.SecretFiles;
import hotline.node.store.StoredFiles;
import hotline.text.Sentence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores the party's list in {@code points.json}, and holds it in memory, so that reading a name
 * never waits for the disk. A file that cannot be read is never overwritten. This class is
 * thread-safe.
 */
public final class PointStore {
  private static final long FILE_BYTES_MAX = 32 << 20;

  record Stored(List<ListedPlace> places) {
    Stored {
      places = List.copyOf(places);
    }
  }

  private final Path file;

  /** The list, or null if the file has not been read. */
  private volatile @Nullable PointList list;

  /** Creates a store that does not touch the disk until {@link #load} or {@link #change}. */
  public PointStore(Path dataFolder) {
    file = dataFolder.resolve("points.json");
  }

  /** Returns the list, which is empty unless it has been loaded. */
  public PointList current() {
    PointList loaded = list;
    return loaded == null ? PointList.EMPTY : loaded;
  }

  /**
   * Returns the list, and first reads it if that has not succeeded yet.
   *
   * @throws RefusedException if the file cannot be read
   */
  public synchronized PointList load() {
    PointList loaded = list;
    if (loaded == null) {
      try {
        loaded = read();
      } catch (IOException | JacksonException | IllegalArgumentException _) {
        throw new RefusedException(
            RefusalCodes.DISK, Sentence.of("points.unreadable", file.toString()));
      }
      list = loaded;
    }
    return loaded;
  }

  private PointList read() throws IOException {
    if (!StoredFiles.exists(file)) {
      return PointList.EMPTY;
    }
    Stored stored =
        Files.size(file) > FILE_BYTES_MAX
            ? null
            : JsonMapper.shared().readValue(Files.readAllBytes(file), Stored.class);
    if (stored == null) {
      throw new IOException(file + " holds no list");
    }
    return PointList.EMPTY.with(stored.places());
  }

  /**
   * Changes the list. The change is durable when this method returns.
   *
   * @throws RefusedException if the file cannot be read or written
   */
  public synchronized void change(UnaryOperator<PointList> change) {
    PointList next = change.apply(load());
    try {
      SecretFiles.replace(
          file, JsonMapper.shared().writeValueAsString(new Stored(next.search(""))));
    } catch (IOException _) {
      throw new RefusedException(RefusalCodes.DISK, Sentence.of("layer.unwritten"));
    }
    list = next;
  }
}
