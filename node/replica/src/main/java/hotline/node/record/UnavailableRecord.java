package hotline.node.record;

import hotline.node.cache.CacheFolder;
import hotline.record.disk.Disk;
import hotline.record.signature.Signer;
import hotline.record.statement.LineId;
import hotline.record.tiles.LogStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;

/**
 * Creates a placeholder for an unusable record. Its state is empty, and it rejects entries and
 * never accesses the disk. It shows the facts that the real record has last pushed into it.
 */
public final class UnavailableRecord {
  private UnavailableRecord() {}

  public static LocalRecord of(LineId line, InstantSource clock, Signer key) throws IOException {
    LogStore none = LogStore.open(new EmptyReadOnlyDisk());
    // Without entries the cache is never read or written.
    CacheFolder unused =
        new CacheFolder(Path.of(""), key, CacheFolder.SNAPSHOT_INTERVAL_ENTRIES, "unused");
    return new LocalRecord(
        Path.of(""), line, clock, none, none, ReceiveTimes.withoutFile(), unused);
  }

  /** A disk that is always empty and rejects all writes. */
  private static final class EmptyReadOnlyDisk implements Disk {
    private static IOException unavailableException() {
      return new IOException("the record cannot be used");
    }

    @Override
    public Optional<byte[]> read(String path, int bytesMax) {
      return Optional.empty();
    }

    @Override
    public void write(String path, byte[] bytes) throws IOException {
      throw unavailableException();
    }

    @Override
    public void force(List<String> paths) throws IOException {
      throw unavailableException();
    }

    @Override
    public void forceDirectories(List<String> paths) throws IOException {
      throw unavailableException();
    }

    @Override
    public void rename(String from, String to) throws IOException {
      throw unavailableException();
    }

    @Override
    public void createDirectory(String path) {}

    @Override
    public void delete(String path) {}

    @Override
    public List<String> list(String path) {
      return List.of();
    }

    @Override
    public Lock lock(String path) {
      return () -> {};
    }
  }
}
