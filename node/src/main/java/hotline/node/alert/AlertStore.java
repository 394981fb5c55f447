package hotline.node.alert;

import hotline.node.base.Micros;
import hotline.node.store.NodeDatabase;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stores the traffic alerts of this node in a database table, with one row for each alert. The
 * oldest rows are deleted when the table exceeds {@link #MAX_STORED_ALERTS}.
 */
final class AlertStore implements Closeable {
  /** The maximum number of stored alerts. At normal alert rates this covers several years. */
  static final int MAX_STORED_ALERTS = 100_000;

  private static final List<String> SCHEMA_STATEMENTS =
      List.of(
          "CREATE TABLE IF NOT EXISTS alert (id INTEGER PRIMARY KEY, first TEXT NOT NULL,"
              + " second TEXT NOT NULL, raised_us INTEGER NOT NULL, at_us INTEGER NOT NULL,"
              + " cause TEXT NOT NULL, lost INTEGER NOT NULL, accepted_us INTEGER,"
              + " accepted_by TEXT, nuisance_us INTEGER, nuisance_by TEXT, warned_us INTEGER,"
              + " warned_by TEXT, warning TEXT) STRICT",
          "CREATE INDEX IF NOT EXISTS alert_by_time ON alert (at_us)");

  private final NodeDatabase database;

  private AlertStore(NodeDatabase database) {
    this.database = database;
  }

  static AlertStore open(Path file, NodeDatabase.Opener opener) throws IOException {
    return new AlertStore(NodeDatabase.openOrSetAside(file, opener, SCHEMA_STATEMENTS));
  }

  /** Returns the highest alert number assigned so far, or 0. */
  long lastAlertNumber() throws IOException {
    return queryLong("SELECT COALESCE(MAX(id), 0) FROM alert");
  }

  private long queryLong(String sql, @Nullable Object... parameters) throws IOException {
    return database.read(sql, row -> row.getLong(1), parameters).getFirst();
  }

  /**
   * Inserts or updates the alerts in one transaction.
   *
   * @param now the current time on this node's clock, which is stored as the creation time of each
   *     new row
   */
  void save(Collection<TrackedAlert> alerts, Instant now) throws IOException {
    database.inTransaction(() -> {
      for (TrackedAlert each : alerts) {
        TrackedAlert.OfficerAction accepted = each.accepted();
        TrackedAlert.OfficerAction nuisance = each.nuisance();
        TrackedAlert.SentWarning warned = each.warned();
        int _ =
            database.executeUpdate(
                "INSERT INTO alert VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)"
                    + " ON CONFLICT (id) DO UPDATE SET lost = excluded.lost,"
                    + " accepted_us = excluded.accepted_us, accepted_by = excluded.accepted_by,"
                    + " nuisance_us = excluded.nuisance_us, nuisance_by = excluded.nuisance_by,"
                    + " warned_us = excluded.warned_us, warned_by = excluded.warned_by,"
                    + " warning = excluded.warning",
                each.number(),
                each.situation().first(),
                each.situation().second(),
                each.situation().firstUs(),
                Micros.fromInstant(now),
                each.situation().cause().words(),
                each.wasCurrent() ? 1L : 0L,
                accepted == null ? null : Micros.fromInstant(accepted.at()),
                accepted == null ? null : accepted.by(),
                nuisance == null ? null : Micros.fromInstant(nuisance.at()),
                nuisance == null ? null : nuisance.by(),
                warned == null ? null : Micros.fromInstant(warned.at()),
                warned == null ? null : warned.by(),
                warned == null ? null : warned.message());
      }
      int _ =
          database.executeUpdate(
              "DELETE FROM alert WHERE id <= (SELECT MAX(id) FROM alert) - ?", MAX_STORED_ALERTS);
    });
  }

  /** Returns statistics for the stored alerts. */
  AlertTracker.AlertStatistics readStatistics(Instant now) throws IOException {
    return database
        .read(
            "SELECT COUNT(*), COUNT(nuisance_us), COALESCE(SUM(at_us > ?), 0),"
                + " COALESCE(SUM(at_us > ?), 0), MIN(at_us), COALESCE(SUM(lost), 0) FROM alert",
            row ->
                new AlertTracker.AlertStatistics(
                    row.getLong(1) == 0 ? null : Micros.toInstant(row.getLong(5)),
                    row.getLong(1),
                    row.getLong(6),
                    row.getLong(2),
                    row.getLong(3),
                    row.getLong(4)),
            Micros.fromInstant(now.minus(Duration.ofHours(1))),
            Micros.fromInstant(now.minus(Duration.ofMinutes(10))))
        .getFirst();
  }

  @Override
  public void close() throws IOException {
    database.close();
  }
}
