package hotline.node.points;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.alarm.WarningKind;
import hotline.node.base.Warnings;
import hotline.node.keys.SecretFiles;
import hotline.node.store.StoredFiles;
import hotline.text.Sentence;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores the party's list in {@code points.json}, and holds it in memory, so that reading a name
 * never waits for the disk. A file that cannot be read, or that does not match its checksum, is
 * never used or overwritten. This class is thread-safe.
 */
public final class PointStore {
  private static final long FILE_BYTES_MAX = 64 << 20;

  /** The content of the file. Release 0.10.0 wrote no checksum. */
  record Stored(List<ListedPlace> places, @Nullable Long checksum) {
    Stored {
      places = List.copyOf(places);
    }
  }

  private final Path file;
  private final Warnings warnings;

  /** The list, or null if the file has not been read. */
  private volatile @Nullable PointList list;

  /** Creates a store that does not touch the disk until {@link #load} or {@link #change}. */
  public PointStore(Path dataFolder, Warnings warnings) {
    this.warnings = warnings;
    file = dataFolder.resolve("points.json");
  }

  /** Returns the list, which is {@linkplain PointList#UNKNOWN unknown} until it has been loaded. */
  public PointList current() {
    PointList loaded = list;
    return loaded == null ? PointList.UNKNOWN : loaded;
  }

  /**
   * Returns the list, and first reads it if that has not succeeded yet.
   *
   * @throws RefusedException if the file cannot be read, which also raises a warning
   */
  public synchronized PointList load() {
    PointList loaded = list;
    if (loaded == null) {
      try {
        loaded = read();
      } catch (IOException | JacksonException | IllegalArgumentException _) {
        Sentence why = Sentence.of("points.unreadable", file.toString());
        warnings.raise(WarningKind.POINTS_UNREADABLE, why);
        throw new RefusedException(RefusalCodes.DISK, why);
      }
      warnings.clear(WarningKind.POINTS_UNREADABLE);
      list = loaded;
    }
    return loaded;
  }

  private PointList read() throws IOException {
    if (!StoredFiles.exists(file)) {
      return PointList.EMPTY;
    }
    if (Files.size(file) > FILE_BYTES_MAX) {
      throw new IOException(file + " is too large");
    }
    JsonNode json = JsonMapper.shared().readTree(Files.readAllBytes(file));
    Stored stored = JsonMapper.shared().treeToValue(json, Stored.class);
    if (stored == null
        || (stored.checksum() != null
            && stored.checksum() != checksumOf(json.path("places").toString()))) {
      throw new IOException(file + " is damaged");
    }
    return PointList.EMPTY.with(stored.places());
  }

  private static long checksumOf(String json) {
    var checksum = new CRC32C();
    checksum.update(json.getBytes(StandardCharsets.UTF_8));
    return checksum.getValue();
  }

  /**
   * Changes the list. The change is durable when this method returns.
   *
   * @throws RefusedException if the file cannot be read or written
   */
  public synchronized void change(UnaryOperator<PointList> change) {
    PointList next = change.apply(load());
    List<ListedPlace> places = next.search("");
    long checksum = checksumOf(JsonMapper.shared().writeValueAsString(places));
    try {
      SecretFiles.replace(
          file, JsonMapper.shared().writeValueAsString(new Stored(places, checksum)));
    } catch (IOException _) {
      throw new RefusedException(RefusalCodes.DISK, Sentence.of("layer.unwritten"));
    }
    list = next;
  }
}
