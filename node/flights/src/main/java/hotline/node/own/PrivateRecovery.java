package hotline.node.own;

import hotline.line.base.EntityId;
import hotline.line.notice.Notice;
import hotline.node.base.Micros;
import hotline.node.store.NodeDatabase;
import hotline.node.store.RecoveryCopy;
import hotline.node.store.StoredFiles;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets {@code private.db} survive damage. It writes a {@link RecoveryCopy} of the data of the
 * current flights, decides which recovered rows can be trusted, and knows what a recovery or a
 * restored backup has left in doubt.
 *
 * <p>This class is thread-safe.
 */
public final class PrivateRecovery {
  static final String CREATE_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS recovery (at_us INTEGER NOT NULL PRIMARY KEY,"
          + " log_damaged INTEGER NOT NULL) STRICT";

  /**
   * The tables that are copied besides those of {@link FlightData}. The checksums of {@code
   * own_volume} are not among them, so that volumes from the copy must match their commitments.
   */
  private static final List<String> OTHER_COPIED_TABLES =
      List.of("own_volume", "applied_plan", "declaration_key", "handover_note", "recovery");

  /** The keys that are never removed, so that a database which lacks one has lost it. */
  private static final Map<String, List<String>> PERMANENT_KEYS =
      Map.of(
          "own_notice", List.of("entity", "version"),
          "own_volume", List.of("entity", "version"),
          "recovery", List.of("at_us"));

  /** The number of latest versions that are copied even if the record does not have them yet. */
  private static final int LATEST_VERSIONS_MAX = 500;

  private final NodeDatabase database;
  private final RecoveryCopy copy;
  private final boolean isOnDisk;
  private final long latestRecoveryUs;
  private final Optional<Instant> logIncompleteUntil;

  /** The database's count of changes when the copy was written, or -1. Guarded by this. */
  private long copiedChangeCount = -1;

  /** Opens the database in a file, and recovers it first if it is damaged. */
  PrivateRecovery(Path file, NodeDatabase.Opener opener, List<String> schema, InstantSource clock)
      throws IOException {
    copy = new RecoveryCopy(file, PERMANENT_KEYS);
    isOnDisk = isOnDisk(file);
    database =
        copy.openOrRecover(
            opener,
            schema,
            PrivateMigration.RETIRED_TABLES_SQL,
            damaged -> corrections(damaged, clock.instant()));
    if (StoredFiles.exists(restoreMarkOf(file))) {
      int _ = database.executeUpdate(noteLossSql(clock.instant(), true));
      Files.delete(restoreMarkOf(file));
    }
    latestRecoveryUs = findLatestRecoveryUs("true").orElse(Long.MIN_VALUE);
    logIncompleteUntil = findLatestRecoveryUs("log_damaged").map(Micros::toInstant);
  }

  /** Returns false for the simulator's databases, which are in memory. */
  private static boolean isOnDisk(Path file) {
    return file.getFileSystem().equals(FileSystems.getDefault());
  }

  /** Notes that the record has flights of this party, so that a missing database is a loss. */
  public static void expectDatabase(Path file) throws IOException {
    if (isOnDisk(file)) {
      RecoveryCopy.expectDatabase(file);
    }
  }

  /**
   * Notes that a database comes from a backup, so that it lacks whatever happened before it is next
   * opened. The caller makes the note durable.
   */
  public static void markRestored(Path file) throws IOException {
    Files.write(restoreMarkOf(file), new byte[0]);
  }

  private static Path restoreMarkOf(Path file) {
    return file.resolveSibling("." + file.getFileName() + ".restored");
  }

  private static String noteLossSql(Instant now, boolean isLogIncomplete) {
    return "INSERT OR REPLACE INTO recovery VALUES (%s, %s)"
        .formatted(Micros.fromInstant(now), isLogIncomplete);
  }

  private Optional<Long> findLatestRecoveryUs(String condition) throws IOException {
    return database.readFirst(
        "SELECT at_us FROM recovery WHERE " + condition + " ORDER BY at_us DESC LIMIT 1",
        row -> row.getLong(1));
  }

  private static List<String> corrections(Set<String> damagedTables, Instant now) {
    List<String> statements = new ArrayList<>();
    statements.add(noteLossSql(now, damagedTables.contains("disclosure")));
    // These rows say that another party has no further volumes, so it is asked again instead.
    statements.add("DELETE FROM answered");
    if (damagedTables.contains("given")) {
      // An empty index is built again from the log.
      statements.add("DELETE FROM given");
    }
    return statements;
  }

  NodeDatabase database() {
    return database;
  }

  /**
   * Returns the time of a recovery or restore before which a flight was due, and which may have
   * lost its take-off.
   */
  public OptionalLong recoveryAfterStartUs(Notice flight) {
    return flight.startUs() <= latestRecoveryUs
        ? OptionalLong.of(latestRecoveryUs)
        : OptionalLong.empty();
  }

  /** Returns until when the log of disclosures may lack exchanges, if it has ever lost any. */
  public Optional<Instant> logIncompleteUntil() {
    return logIncompleteUntil;
  }

  /**
   * Copies the data of the given flights and of the latest declarations, unless the database is
   * unchanged.
   *
   * @return the number of bytes that have been written
   */
  public synchronized long refreshCopy(Set<EntityId> currentFlights) throws IOException {
    if (!isOnDisk) {
      return 0;
    }
    copy.markIfDisplaced();
    long changeCount = database.read("SELECT total_changes()", row -> row.getLong(1)).getFirst();
    if (changeCount == copiedChangeCount) {
      return 0;
    }
    String flights =
        currentFlights.stream()
            .map(each -> '"' + each.hex() + '"')
            .collect(Collectors.joining(",", "[", "]"));
    long bytes = copy.write(database, queriesByTable(), flights);
    copiedChangeCount = changeCount;
    return bytes;
  }

  /** Deletes the copy until it is next refreshed, because some of its rows have expired. */
  synchronized void discardCopy() throws IOException {
    if (isOnDisk) {
      copy.delete();
    }
  }

  private Map<String, String> queriesByTable() throws IOException {
    String ofFlights =
        " WHERE entity IN (SELECT unhex(value) FROM json_each(?) UNION SELECT * FROM"
            + " (SELECT entity FROM main.own_notice ORDER BY rowid DESC LIMIT %s))"
                .formatted(LATEST_VERSIONS_MAX);
    Map<String, String> queries = new LinkedHashMap<>();
    Stream<String> flightTables = Arrays.stream(FlightData.values()).flatMap(FlightData::tables);
    for (String table : Stream.concat(flightTables, OTHER_COPIED_TABLES.stream()).toList()) {
      boolean hasFlight =
          database
              .readFirst(
                  "SELECT 1 FROM pragma_table_info(?) WHERE name = 'entity'", _ -> true, table)
              .isPresent();
      queries.put(table, "SELECT * FROM main." + table + (hasFlight ? ofFlights : ""));
    }
    return queries;
  }
}
