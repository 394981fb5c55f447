package hotline.node.watch.encounter;

import hotline.api.view.traffic.EncounterViews;
import hotline.api.view.traffic.EncounterViews.EncounterCluster;
import hotline.api.view.traffic.EncounterViews.EncounterKind;
import hotline.api.view.traffic.EncounterViews.EncounterLog;
import hotline.api.view.traffic.EncounterViews.EncounterPeriod;
import hotline.api.view.traffic.EncounterViews.EncounterPlace;
import hotline.api.view.traffic.EncounterViews.EncounterTimes;
import hotline.api.view.traffic.EncounterViews.EncounterTotals;
import hotline.api.view.traffic.EncounterViews.LoggedEncounter;
import hotline.node.base.Micros;
import hotline.node.base.RequestMemory;
import hotline.node.store.NodeDatabase;
import hotline.safetynet.boundary.SeenCrossing;
import hotline.safetynet.danger.Danger;
import hotline.text.BadInput;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores the log of encounters, and the periods in which traffic was watched. One index holds every
 * column that is selected or totalled, so a query parses only the rows that it returns.
 *
 * <p>One thread writes, and any thread may read.
 */
public final class EncounterStore {
  /**
   * The key has the original time, because numbers start again once all their dangers have expired.
   */
  public static final List<String> SCHEMA =
      List.of(
          """
          CREATE TABLE IF NOT EXISTS encounter (kind TEXT, party TEXT, number INTEGER, raised_us INTEGER,
            at_us INTEGER, own INTEGER, cell INTEGER, lat INTEGER, lng INTEGER, alarms INTEGER,
            nuisance INTEGER, warning_s INTEGER, acknowledged_s INTEGER, json TEXT,
            PRIMARY KEY (kind, party, raised_us, number)) STRICT
          """,
          """
          CREATE INDEX IF NOT EXISTS encounter_by_time ON encounter (at_us, kind, party, number, own, cell,
            lat, lng, alarms, nuisance, warning_s, acknowledged_s)
          """,
          "CREATE TABLE IF NOT EXISTS encounter_gap (until_us INTEGER) STRICT",
          "CREATE TABLE IF NOT EXISTS watched (from_us INTEGER PRIMARY KEY, to_us INTEGER, speed INTEGER) STRICT");

  private static final String SELECTED =
      " FROM encounter WHERE at_us >= ?1 AND at_us < ?2"
          + " AND (?3 IS NULL OR kind = ?3) AND own >= ?4 AND (?5 IS NULL OR cell = ?5)"
          + " AND (?6 OR party = '') ";
  private static final int BACKSTOP_ROWS_PER_SOURCE_MAX = 10_000;
  private static final int CLUSTERS_MAX = 200;
  private static final int PERIODS_MAX = 48;
  private static final long HOUR_US = 3_600_000_000L;
  private static final int CELLS_PER_DEGREE = 12;

  /** A longer interval between two signs of working feeds does not count as watched. */
  private static final long WATCH_GAP_MAX_US = 5_000_000;

  private record WatchedPeriod(long fromUs, long toUs, int speed) {}

  private final NodeDatabase database;

  /** The latest period, which may be longer than its stored copy. */
  private volatile WatchedPeriod watched = new WatchedPeriod(0, 0, 0);

  /** Uses a database that has the {@link #SCHEMA}, and that the caller closes. */
  public EncounterStore(NodeDatabase database) {
    this.database = database;
  }

  /** Adds or updates the row of a danger, given when it was raised by the node's clock. */
  public void save(Danger danger, Instant raisedAt) throws IOException {
    Optional<LoggedEncounter> earlier =
        database
            .readFirst(
                "SELECT json FROM encounter WHERE (kind, party, raised_us, number) = (?, ?, ?, ?)",
                row -> row.getBytes(1),
                danger.kind().name(),
                danger.party(),
                danger.raisedUs(),
                danger.number())
            .map(EncounterStore::parse);
    put(EncounterRows.of(danger, raisedAt, earlier.orElse(null)), danger.raisedUs());
  }

  /** Adds the row of a crossing, given its time by the node's clock. */
  public void save(SeenCrossing crossing, Instant at) throws IOException {
    put(EncounterRows.of(crossing, at), crossing.atUs());
  }

  /** Adds or updates the row of one of the backstop's findings. */
  public void save(LoggedEncounter finding) throws IOException {
    put(finding, Micros.fromInstant(finding.at()));
  }

  private void put(LoggedEncounter row, long raisedUs) throws IOException {
    EncounterPlace place = row.place();
    database.executeUpdate(
        "REPLACE INTO encounter VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
        row.kind().name(),
        Objects.requireNonNullElse(row.reportedBy(), ""),
        row.number(),
        raisedUs,
        Micros.fromInstant(row.at()),
        row.concernsUs() ? 1 : 0,
        place == null ? null : cellOf(place),
        place == null ? null : place.latNanodegrees(),
        place == null ? null : place.lngNanodegrees(),
        row.alarms(),
        row.nuisance() ? 1 : 0,
        row.warningS(),
        row.acknowledgedS(),
        JsonMapper.shared().writeValueAsString(row));
  }

  /**
   * Numbers the cells of a grid whose rows have fewer cells towards the poles. None spans the
   * antimeridian.
   */
  private static long cellOf(EncounterPlace place) {
    long row = (long) ((place.latNanodegrees() / 1e9 + 90) * CELLS_PER_DEGREE);
    double scale = Math.abs(Math.sin(Math.toRadians((row + 0.5) / CELLS_PER_DEGREE)));
    return row * 10_000 + (long) ((place.lngNanodegrees() / 1e9 + 180) * CELLS_PER_DEGREE * scale);
  }

  private static LoggedEncounter parse(byte[] json) {
    return JsonMapper.shared().readValue(json, LoggedEncounter.class);
  }

  /** Notes that a feed is working, at the given multiple of real time. */
  public void noteWatching(long nowUs, int speed) throws IOException {
    WatchedPeriod last = watched;
    boolean continues =
        speed == last.speed && nowUs >= last.toUs && nowUs - last.toUs <= WATCH_GAP_MAX_US;
    if (!continues) {
      saveWatchedPeriod();
    }
    watched = new WatchedPeriod(continues ? last.fromUs : nowUs, nowUs, speed);
  }

  public void saveWatchedPeriod() throws IOException {
    WatchedPeriod last = watched;
    if (last.toUs > last.fromUs) {
      database.executeUpdate(
          "REPLACE INTO watched VALUES (?, ?, ?)", last.fromUs, last.toUs, last.speed);
    }
  }

  /** Returns whether a feed has worked at any stored time. */
  public boolean hasWatched() throws IOException {
    return database.readFirst("SELECT 1 FROM watched LIMIT 1", _ -> true).isPresent();
  }

  /** Notes that the encounters up to now have been lost, unless the log has a history. */
  public void noteGapIfNew(long nowUs) throws IOException {
    if (!hasWatched()) {
      database.executeUpdate(
          "INSERT INTO encounter_gap SELECT ? WHERE NOT EXISTS (SELECT 1 FROM encounter_gap)",
          nowUs);
      // Hours whose alarms are lost would make the rate of alarms seem lower.
      watched = new WatchedPeriod(0, 0, 0);
    }
  }

  /**
   * Deletes what has expired. Above {@code rowsMax}, it also deletes the oldest rows of the most
   * frequent kind and party, so that a flood displaces nothing else.
   */
  public void prune(long expiryUs, int rowsMax) throws IOException {
    database.executeUpdate("DELETE FROM encounter WHERE at_us < ?", expiryUs);
    database.executeUpdate(
        """
        DELETE FROM encounter WHERE rowid IN (SELECT id FROM
          (SELECT rowid AS id, ROW_NUMBER() OVER (PARTITION BY party ORDER BY at_us DESC) AS n
            FROM encounter WHERE kind = 'BACKSTOP') WHERE n > ?)
        """,
        BACKSTOP_ROWS_PER_SOURCE_MAX);
    // Hours whose alarms have expired would make the rate of alarms seem lower.
    saveWatchedPeriod();
    WatchedPeriod last = watched;
    watched = new WatchedPeriod(Math.max(last.fromUs, expiryUs), last.toUs, last.speed);
    database.executeUpdate("DELETE FROM watched WHERE to_us < ?", expiryUs);
    database.executeUpdate(
        "UPDATE OR REPLACE watched SET from_us = ?1 WHERE from_us < ?1", expiryUs);
    database.executeUpdate("DELETE FROM encounter_gap WHERE until_us < ?", expiryUs);
    long excess =
        database.read("SELECT COUNT(*) FROM encounter", row -> row.getLong(1)).getFirst() - rowsMax;
    if (excess > 0) {
      String oldest =
          """
          FROM encounter WHERE rowid IN (SELECT rowid FROM encounter WHERE (kind, party) =
            (SELECT kind, party FROM encounter GROUP BY 1, 2 ORDER BY COUNT(*) DESC LIMIT 1)
            ORDER BY raised_us LIMIT ?)
          """;
      long count = excess + rowsMax / 100;
      database.inTransaction(() -> {
        database.executeUpdate("INSERT INTO encounter_gap SELECT MAX(at_us) " + oldest, count);
        database.executeUpdate("DELETE " + oldest, count);
      });
    }
  }

  /** Returns some of the selected encounters, the newest first, and a summary of all. */
  EncounterLog read(
      EncounterSelection selection, int offset, int limit, @Nullable Instant tracksSince)
      throws IOException {
    List<EncounterCluster> clusters =
        select(
            selection,
            "SELECT cell, AVG(lat), AVG(lng), COUNT(*)"
                + SELECTED
                + "AND cell IS NOT NULL GROUP BY 1 ORDER BY 4 DESC, 1 LIMIT "
                + CLUSTERS_MAX,
            row ->
                new EncounterCluster(
                    row.getString(1),
                    new EncounterPlace(row.getLong(2), row.getLong(3)),
                    row.getLong(4)));
    Optional<Instant> incompleteUntil =
        database.readFirst(
            "SELECT until_us FROM encounter_gap WHERE until_us >= ? ORDER BY 1 DESC LIMIT 1",
            row -> Micros.toInstant(row.getLong(1)),
            Micros.fromInstant(selection.from()));
    return new EncounterLog(
        selection.from(),
        selection.to(),
        totals(selection),
        periods(selection),
        clusters,
        newest(selection, offset, limit).stream().map(EncounterStore::parse).toList(),
        incompleteUntil.orElse(null),
        tracksSince);
  }

  /**
   * Adds the selected encounters to a table, the oldest first, or throws {@link BadInput} if they
   * are too many.
   */
  void export(EncounterSelection selection, EncounterTable table) throws IOException {
    if (!newest(selection, EncounterViews.CSV_ROWS_MAX, 1).isEmpty()) {
      throw new BadInput("encounters.error.many", EncounterViews.CSV_ROWS_MAX);
    }
    long storedBytes =
        select(selection, "SELECT SUM(LENGTH(json))" + SELECTED, row -> row.getLong(1)).getFirst();
    // The stored rows and the growing table are in memory together.
    RequestMemory.reserveInTurn(2 * storedBytes);
    List<byte[]> rows = new ArrayList<>(newest(selection, 0, EncounterViews.CSV_ROWS_MAX));
    while (!rows.isEmpty()) {
      table.add(parse(rows.removeLast()));
    }
  }

  private List<byte[]> newest(EncounterSelection selection, int offset, int limit)
      throws IOException {
    return select(
        selection,
        "SELECT json"
            + SELECTED
            + "ORDER BY at_us DESC, kind DESC, party DESC, number DESC LIMIT ?7 OFFSET ?8",
        row -> row.getBytes(1),
        limit,
        offset);
  }

  private EncounterTotals totals(EncounterSelection selection) throws IOException {
    long watchedS = watchedS(watchedPeriods(selection), 0, Long.MAX_VALUE);
    long busiest =
        select(
                selection,
                "SELECT MAX(n) FROM (SELECT SUM(alarms) AS n"
                    + SELECTED
                    + "GROUP BY at_us / 3600000000)",
                row -> row.getLong(1))
            .getFirst();
    // An encounter can have an area warning beside its alert, and must count only once.
    EncounterTimes warning =
        times(selection, "CASE WHEN ?3 IS NOT NULL OR kind LIKE '%ALERT' THEN warning_s END");
    EncounterTimes acknowledgement = times(selection, "acknowledged_s");
    return select(
            selection,
            "SELECT COUNT(*), SUM(alarms), SUM(kind = 'ALERT' AND alarms > 0),"
                + " SUM(nuisance AND alarms > 0),"
                + " SUM(alarms > 0 AND acknowledged_s IS NULL), SUM(kind = 'BACKSTOP')"
                + SELECTED,
            row ->
                new EncounterTotals(
                    row.getLong(1),
                    row.getLong(2),
                    watchedS,
                    busiest,
                    row.getLong(3),
                    row.getLong(4),
                    row.getLong(5),
                    row.getLong(6),
                    warning,
                    acknowledgement))
        .getFirst();
  }

  /**
   * Divides the time in which traffic was watched into periods of whole hours or days. For a
   * recording at increased speed, these are hours of the recording.
   */
  private List<EncounterPeriod> periods(EncounterSelection selection) throws IOException {
    List<WatchedPeriod> all = watchedPeriods(selection);
    if (all.isEmpty()) {
      return List.of();
    }
    long firstUs = all.getFirst().fromUs;
    long endUs = all.stream().mapToLong(WatchedPeriod::toUs).max().orElseThrow();
    int speed = all.stream().mapToInt(WatchedPeriod::speed).min().orElseThrow();
    long hours = Math.ceilDiv((endUs - firstUs) * speed, PERIODS_MAX * HOUR_US);
    while (24 % hours != 0 && hours % 24 != 0) {
      hours++;
    }
    long lengthUs = hours * HOUR_US / speed;
    long startUs = speed == 1 ? firstUs - Math.floorMod(firstUs, lengthUs) : firstUs;
    long[] alarms = new long[(int) Math.ceilDiv(endUs - startUs, lengthUs)];
    // An alarm can be dated just outside the watched time, which is noted only every few seconds.
    select(
            selection,
            "SELECT (at_us - ?7) / ?8, SUM(alarms)" + SELECTED + "GROUP BY 1",
            row -> Map.entry(row.getLong(1), row.getLong(2)),
            startUs,
            lengthUs)
        .forEach(
            each -> alarms[Math.clamp(each.getKey(), 0, alarms.length - 1)] += each.getValue());
    List<EncounterPeriod> periods = new ArrayList<>();
    for (int i = 0; i < alarms.length; i++) {
      long fromUs = startUs + i * lengthUs;
      periods.add(
          new EncounterPeriod(
              Micros.toInstant(fromUs),
              Micros.toInstant(fromUs + lengthUs),
              alarms[i],
              watchedS(all, fromUs, fromUs + lengthUs)));
    }
    return periods;
  }

  private static long watchedS(List<WatchedPeriod> all, long fromUs, long toUs) {
    return all.stream()
            .mapToLong(each ->
                Math.max(0, Math.min(each.toUs, toUs) - Math.max(each.fromUs, fromUs)) * each.speed)
            .sum()
        / 1_000_000;
  }

  /** Returns the parts of the selected time in which a feed was working, the oldest first. */
  private List<WatchedPeriod> watchedPeriods(EncounterSelection selection) throws IOException {
    WatchedPeriod last = watched;
    return database.read(
        """
        SELECT MAX(from_us, ?1), MIN(to_us, ?2), speed
        FROM (SELECT * FROM watched WHERE from_us != ?3 UNION ALL SELECT ?3, ?4, ?5)
        WHERE MAX(from_us, ?1) < MIN(to_us, ?2) ORDER BY 1
        """,
        row -> new WatchedPeriod(row.getLong(1), row.getLong(2), row.getInt(3)),
        Micros.fromInstant(selection.from()),
        Micros.fromInstant(selection.to()),
        last.fromUs,
        last.toUs,
        last.speed);
  }

  private EncounterTimes times(EncounterSelection selection, String column) throws IOException {
    long[] sorted =
        select(
                selection,
                "SELECT " + column + SELECTED + "AND " + column + " IS NOT NULL",
                row -> row.getLong(1))
            .stream()
            .mapToLong(Long::longValue)
            .sorted()
            .toArray();
    int count = sorted.length;
    return count == 0
        ? new EncounterTimes(0, null, null, null)
        : new EncounterTimes(
            count, sorted[0], (sorted[(count - 1) / 2] + sorted[count / 2]) / 2, sorted[count - 1]);
  }

  private <T> List<T> select(
      EncounterSelection selection, String sql, NodeDatabase.RowMapper<T> mapper, Object... further)
      throws IOException {
    EncounterKind kind = selection.kind();
    List<@Nullable Object> parameters = new ArrayList<>();
    parameters.add(Micros.fromInstant(selection.from()));
    parameters.add(Micros.fromInstant(selection.to()));
    parameters.add(kind == null ? null : kind.name());
    parameters.add(selection.own() ? 1 : 0);
    parameters.add(selection.cell());
    parameters.add(selection.withReported() ? 1 : 0);
    parameters.addAll(List.of(further));
    return database.read(sql, mapper, parameters.toArray());
  }
}
