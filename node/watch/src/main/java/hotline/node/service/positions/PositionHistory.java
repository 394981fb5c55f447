package hotline.node.service.positions;

import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.PositionViews.SharedTraffic;
import hotline.line.disclosure.Document;
import hotline.node.store.DamagedDatabaseException;
import hotline.node.store.NodeDatabase;
import hotline.node.watch.WatchContext;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores the signed reports for investigations, and pictures of the reported traffic for replays.
 * The database is created when the first report arrives. One thread writes it, so that the disk
 * delays neither a peer call nor an alert. This class is thread-safe.
 */
final class PositionHistory implements Closeable {
  private static final long FILE_BYTES_MAX = 256L << 20;
  private static final long FREE_DISK_BYTES_MIN = 256L << 20;
  private static final int QUEUED_PER_PARTY_MAX = 256;
  private static final int EXPORTED_MAX = 4_000;
  private static final int DELETED_AT_ONCE = 2 * QUEUED_PER_PARTY_MAX;
  private static final Duration WRITE_INTERVAL = Duration.ofSeconds(5);

  /** The source under which pictures are stored. No party has this name. */
  private static final String PICTURES = "";

  private static final List<String> SCHEMA =
      List.of(
          "CREATE TABLE IF NOT EXISTS item (source TEXT, at INTEGER, size INTEGER, bytes BLOB)",
          "CREATE INDEX IF NOT EXISTS by_source ON item (source, at, size)",
          "CREATE INDEX IF NOT EXISTS by_time ON item (at)");

  private record Queued(Instant at, Document document) {}

  private final InstantSource clock;
  private final Supplier<Instant> retentionStart;
  private final long freeDiskBytesMin;
  private final NodeDatabase.Opener opener;
  private final Path dataFolder;
  private final Path file;
  private final Map<String, BlockingQueue<Queued>> queuesByParty = new ConcurrentHashMap<>();

  // This object's lock guards these two fields.
  private @Nullable NodeDatabase database;
  private boolean closed;

  PositionHistory(WatchContext context, NodeDatabase.Opener opener) {
    this(
        context.config().data(),
        context.clock(),
        context::retentionStart,
        opener,
        FREE_DISK_BYTES_MIN);
  }

  PositionHistory(
      Path dataFolder,
      InstantSource clock,
      Supplier<Instant> retentionStart,
      NodeDatabase.Opener opener,
      long freeDiskBytesMin) {
    this.dataFolder = dataFolder;
    this.clock = clock;
    this.retentionStart = retentionStart;
    this.opener = opener;
    this.freeDiskBytesMin = freeDiskBytesMin;
    file = dataFolder.resolve("positions.db");
  }

  boolean exists() {
    return Files.exists(file);
  }

  /** Queues a report. It is not stored if too many of its party's reports are waiting. */
  void add(Document document) {
    boolean _ =
        queuesByParty
            .computeIfAbsent(
                document.header().from(), _ -> new ArrayBlockingQueue<>(QUEUED_PER_PARTY_MAX))
            .offer(new Queued(clock.instant(), document));
  }

  /** Stores the queued reports and a picture, and returns the delay until the next call. */
  Duration write(SharedTraffic picture) {
    List<Queued> reports = new ArrayList<>();
    queuesByParty.values().forEach(queue -> queue.drainTo(reports));
    try {
      try {
        store(reports, picture);
      } catch (DamagedDatabaseException _) {
        // The second attempt begins by replacing the file.
        store(reports, picture);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return WRITE_INTERVAL;
  }

  private void store(List<Queued> reports, SharedTraffic picture) throws IOException {
    List<ReportedAlert> open =
        picture.alerts().stream()
            .filter(each -> each.state() != AlertState.PAST)
            .map(PositionHistory::withoutTexts)
            .toList();
    boolean hasPicture = !picture.tracks().isEmpty() || !open.isEmpty();
    // Expired items must also be deleted while the disk is too full for new ones.
    if (exists()) {
      boolean _ = open().replaceIfDamaged();
      deleteOldItems(open());
    }
    if (!reports.isEmpty() || hasPicture) {
      if (Files.getFileStore(dataFolder).getUsableSpace() < freeDiskBytesMin) {
        throw new IOException("the disk is too full to store shared positions");
      }
      NodeDatabase opened = open();
      opened.inTransaction(() -> {
        for (Queued each : reports) {
          insert(opened, each.document().header().from(), each.at(), each.document().bytes());
        }
        if (hasPicture) {
          insert(
              opened,
              PICTURES,
              picture.at(),
              encode(new SharedTraffic(picture.at(), List.of(), picture.tracks(), open, null, 0)));
        }
      });
    }
  }

  /** Removes the sentences, which exist only in the language of the screen that shows them. */
  private static ReportedAlert withoutTexts(ReportedAlert alert) {
    return new ReportedAlert(
        alert.id(),
        alert.state(),
        alert.party(),
        alert.entity(),
        alert.reference(),
        alert.aircraft(),
        alert.airspace(),
        alert.raised(),
        alert.begins(),
        null,
        null,
        alert.closestApproach(),
        alert.contactLost(),
        alert.formation(),
        null,
        null);
  }

  private static void insert(NodeDatabase database, String source, Instant at, byte[] bytes)
      throws IOException {
    database.executeUpdate(
        "INSERT INTO item VALUES (?, ?, ?, ?)", source, at.toEpochMilli(), bytes.length, bytes);
  }

  /** Deletes what has expired. A full file loses items of its largest source, and of no other. */
  private void deleteOldItems(NodeDatabase opened) throws IOException {
    opened.executeUpdate("DELETE FROM item WHERE at < ?", retentionStart.get().toEpochMilli());
    if (opened.usedBytes() > FILE_BYTES_MAX) {
      opened.executeUpdate(
          """
          DELETE FROM item WHERE rowid IN (SELECT rowid FROM item WHERE source =
            (SELECT source FROM item GROUP BY source ORDER BY sum(size) DESC LIMIT 1)
            ORDER BY at LIMIT ?)
          """,
          DELETED_AT_ONCE);
    }
  }

  /** Returns the picture that was stored shortly before an instant. */
  Optional<SharedTraffic> pictureAt(Instant at) throws IOException {
    if (!exists()) {
      return Optional.empty();
    }
    Optional<byte[]> bytes =
        open()
            .readFirst(
                "SELECT bytes FROM item WHERE source = ? AND at BETWEEN ? AND ? ORDER BY at DESC LIMIT 1",
                row -> row.getBytes(1),
                PICTURES,
                at.minus(WRITE_INTERVAL.multipliedBy(2)).toEpochMilli(),
                at.toEpochMilli());
    return bytes.isEmpty() ? Optional.empty() : Optional.of(decode(bytes.get()));
  }

  /** Returns the first {@value #EXPORTED_MAX} signed reports of a party in a period. */
  List<byte[]> reportsOf(String party, Instant from, Instant to) throws IOException {
    return exists()
        ? open()
            .read(
                "SELECT bytes FROM item WHERE source = ? AND at BETWEEN ? AND ? ORDER BY at LIMIT ?",
                row -> row.getBytes(1),
                party,
                from.toEpochMilli(),
                to.toEpochMilli(),
                EXPORTED_MAX)
        : List.of();
  }

  private static byte[] encode(SharedTraffic picture) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      JsonMapper.shared().writeValue(out, picture);
    }
    return bytes.toByteArray();
  }

  private static SharedTraffic decode(byte[] compressed) throws IOException {
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
      return JsonMapper.shared().readValue(in, SharedTraffic.class);
    } catch (JacksonException e) {
      throw new IOException("A picture of shared positions is damaged.", e);
    }
  }

  private synchronized NodeDatabase open() throws IOException {
    if (closed) {
      throw new IOException("the history of shared positions is closed");
    }
    if (database == null) {
      database = NodeDatabase.openOrSetAside(file, opener, SCHEMA);
    }
    return database;
  }

  @Override
  public synchronized void close() throws IOException {
    closed = true;
    if (database != null) {
      database.close();
    }
  }
}
