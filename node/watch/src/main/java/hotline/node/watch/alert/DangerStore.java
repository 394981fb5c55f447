package hotline.node.watch.alert;

import hotline.api.view.traffic.AlertViews;
import hotline.node.base.Micros;
import hotline.node.store.DatabaseDamage;
import hotline.node.store.NodeDatabase;
import hotline.node.watch.encounter.EncounterStore;
import hotline.safetynet.SafetyNet;
import hotline.safetynet.boundary.CrossingLog;
import hotline.safetynet.boundary.SeenCrossing;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerEvent;
import hotline.safetynet.danger.DangerKind;
import hotline.safetynet.danger.DangerRegister;
import hotline.traffic.track.DoubtEvidence;
import hotline.traffic.watch.Situation;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores the dangers, the doubts and the log of encounters in {@code alerts.db}. The table {@code
 * alert} has the numbers and the statistics of the alerts. This class is thread-safe.
 */
final class DangerStore implements Closeable {
  /** The number of alerts that the statistics count. It normally covers years. */
  private static final int STORED_MAX = 100_000;

  private static final int ENCOUNTERS_MAX = 500_000;
  private static final long FILE_BYTES_MAX = 1L << 30;

  private static final List<String> SCHEMA =
      List.of(
          "CREATE TABLE IF NOT EXISTS alert (id INTEGER PRIMARY KEY, first TEXT NOT NULL,"
              + " second TEXT NOT NULL, raised_us INTEGER NOT NULL, at_us INTEGER NOT NULL,"
              + " cause TEXT NOT NULL, lost INTEGER NOT NULL, accepted_us INTEGER,"
              + " accepted_by TEXT, nuisance_us INTEGER, nuisance_by TEXT, warned_us INTEGER,"
              + " warned_by TEXT, warning TEXT) STRICT",
          "CREATE INDEX IF NOT EXISTS alert_by_time ON alert (at_us)",
          "CREATE TABLE IF NOT EXISTS danger (kind TEXT, party TEXT, number INTEGER, at_us INTEGER,"
              + " unsettled INTEGER, json TEXT, PRIMARY KEY (kind, party, number)) STRICT",
          "CREATE INDEX IF NOT EXISTS danger_by_time ON danger (unsettled, at_us)",
          "CREATE TABLE IF NOT EXISTS crossing (number INTEGER PRIMARY KEY, at_us INTEGER, json"
              + " TEXT) STRICT",
          "CREATE INDEX IF NOT EXISTS crossing_by_time ON crossing (at_us)",
          "CREATE TABLE IF NOT EXISTS carried (id INTEGER PRIMARY KEY, json TEXT) STRICT");

  /** The tables of releases up to 0.11.0, each with the table that takes its rows. */
  private static final Map<String, String> RETIRED_TABLES =
      Map.of(
          "aircraft_danger", "danger", "level_danger", "danger", "backstop_encounter", "encounter");

  private record LastNumber(DangerKind kind, String party, long number) {}

  private final Path file;
  private final NodeDatabase database;
  private final EncounterStore encounters;
  private final StripStore strips;

  DangerStore(Path file, NodeDatabase.Opener opener) throws IOException {
    this.file = file;
    database =
        NodeDatabase.openOrSetAside(
            file,
            opener,
            Stream.of(SCHEMA, EncounterStore.SCHEMA, StripStore.SCHEMA)
                .flatMap(List::stream)
                .toList());
    database.mergeRetiredTables(RETIRED_TABLES);
    encounters = new EncounterStore(database);
    strips = new StripStore(database);
  }

  /**
   * Continues with an empty file if the present one has been found damaged, and returns whether it
   * did. The caller must then store the listed dangers and the doubts again.
   */
  boolean replaceIfDamaged() throws IOException {
    boolean isReplaced = database.replaceIfDamaged();
    if (isReplaced) {
      strips.forgetSaved();
    }
    return isReplaced;
  }

  /** Notes a gap in the log of encounters, if the log begins now because its file was damaged. */
  void noteGapAfterDamage(long nowUs) throws IOException {
    if (hasDamagedPredecessor()) {
      encounters.noteGapIfNew(nowUs);
    }
  }

  /** Returns whether a damaged file has been set aside, and is still in the data folder. */
  boolean hasDamagedPredecessor() throws IOException {
    return DatabaseDamage.listIn(file.resolveSibling(""))
        .contains(new DatabaseDamage(String.valueOf(file.getFileName()), true));
  }

  /** Returns whether any danger is stored, even one that has ended. */
  boolean hasDangers() throws IOException {
    return database.readFirst("SELECT 1 FROM danger LIMIT 1", _ -> true).isPresent();
  }

  StripStore strips() {
    return strips;
  }

  EncounterStore encounters() {
    return encounters;
  }

  private void restoreNumbers(DangerRegister dangers) throws IOException {
    database
        .read(
            "SELECT kind, party, MAX(number) FROM danger GROUP BY kind, party"
                + " UNION SELECT 'ALERT', '', MAX(id) FROM alert",
            row ->
                new LastNumber(
                    DangerKind.valueOf(row.getString(1)), row.getString(2), row.getLong(3)))
        .forEach(each -> dangers.of(each.kind(), each.party()).continueAfter(each.number()));
  }

  /**
   * Gives the checks the doubts, and the dangers that were open or lost and unacknowledged.
   *
   * @param settledUs the time up to which the doubts have certainly aged
   */
  void restore(SafetyNet net, long nowUs, long settledUs) throws IOException {
    restoreNumbers(net.dangers());
    strips.restore(net.stripBoard(), nowUs);
    net.areaCheck().resumeFrom(net.stripBoard().stored().strips());
    net.crossings()
        .restore(
            read(
                    "SELECT json FROM crossing ORDER BY number DESC LIMIT "
                        + CrossingLog.CROSSINGS_MAX,
                    SeenCrossing.class)
                .reversed());
    for (Danger each : read("SELECT json FROM danger WHERE unsettled = 1", Danger.class)) {
      net.dangers().of(each.kind(), each.party()).restore(each, nowUs);
    }
    read("SELECT json FROM carried", SafetyNet.Carried.class)
        .forEach(each -> net.restore(agedUntil(settledUs, each, nowUs), nowUs));
  }

  /** Dates the doubts so that their age at {@code nowUs} is their age at the settled time. */
  private static SafetyNet.Carried agedUntil(long settledUs, SafetyNet.Carried stored, long nowUs) {
    List<DoubtEvidence> doubts =
        stored.doubts().stream()
            .map(each ->
                new DoubtEvidence(
                    each.address(),
                    each.feed(),
                    each.sensor(),
                    nowUs - Math.max(0, settledUs - each.seenUs()),
                    each.jumpUs(),
                    each.hasLostIntegrity(),
                    each.wasFastAndHigh(),
                    each.lastTrusted(),
                    each.lastTrustedUs()))
            .toList();
    return new SafetyNet.Carried(doubts, stored.foreign());
  }

  private <T> List<T> read(String sql, Class<T> type) throws IOException {
    return database.read(sql, row -> JsonMapper.shared().readValue(row.getString(1), type));
  }

  void save(SafetyNet.Carried carried) throws IOException {
    database.executeUpdate(
        "REPLACE INTO carried VALUES (1, ?)", JsonMapper.shared().writeValueAsString(carried));
  }

  /**
   * Stores dangers in one transaction, given the time on the node's clock and a function that
   * converts times of the traffic to that clock. A danger whose sound is still owed is restored
   * after a restart, even if it has ended.
   */
  void save(
      List<Danger> dangers,
      Predicate<Danger> awaitsSound,
      long nowUs,
      LongFunction<Instant> toNodeTime)
      throws IOException {
    database.inTransaction(() -> {
      for (Danger each : dangers) {
        boolean isSettled =
            !awaitsSound.test(each)
                && ((each.hasEnded() && !each.soundsAfterItsEnd())
                    || (!each.isOpen()
                        && each.has(DangerEvent.Type.ACKNOWLEDGED, each.revision())));
        boolean isEncounter = !each.kind().concernsOneAircraft();
        database.executeUpdate(
            "REPLACE INTO danger VALUES (?, ?, ?, ?, ?, ?)",
            each.kind().name(),
            each.party(),
            each.number(),
            nowUs,
            isSettled ? 0 : 1,
            JsonMapper.shared().writeValueAsString(each));
        if (isEncounter) {
          encounters.save(each, toNodeTime.apply(each.raisedUs()));
        }
        if (each.kind() == DangerKind.ALERT) {
          saveStatistics(each, nowUs);
        }
      }
    });
  }

  void save(CrossingLog log, long nowUs, LongFunction<Instant> toNodeTime) throws IOException {
    List<SeenCrossing> added = log.unsaved();
    if (!added.isEmpty()) {
      database.inTransaction(() -> {
        for (SeenCrossing each : added) {
          encounters.save(each, toNodeTime.apply(each.atUs()));
          database.executeUpdate(
              "REPLACE INTO crossing VALUES (?, ?, ?)",
              each.number(),
              nowUs,
              JsonMapper.shared().writeValueAsString(each));
        }
      });
      log.onSaved(added.getFirst().number());
    }
  }

  Optional<LoggedAlert> findAlert(long number) throws IOException {
    return database.readFirst(
        """
        SELECT danger.json, encounter.at_us FROM danger, alert, encounter
          WHERE (danger.kind, danger.party, danger.number) = ('ALERT', '', ?1) AND alert.id = ?1
          AND (encounter.kind, encounter.party, encounter.raised_us, encounter.number)
            = ('ALERT', '', alert.raised_us, ?1)
        """,
        row ->
            new LoggedAlert(
                JsonMapper.shared().readValue(row.getString(1), Danger.class),
                Micros.toInstant(row.getLong(2))),
        number);
  }

  /** Replaces a stored alert, without extending its retention. */
  void update(LoggedAlert logged) throws IOException {
    Danger alert = logged.danger();
    database.inTransaction(() -> {
      database.executeUpdate(
          "UPDATE danger SET json = ? WHERE (kind, party, number) = ('ALERT', '', ?)",
          JsonMapper.shared().writeValueAsString(alert),
          alert.number());
      encounters.save(alert, logged.raisedAt());
      saveStatistics(alert, Micros.fromInstant(logged.raisedAt()));
    });
  }

  private void saveStatistics(Danger alert, long nowUs) throws IOException {
    Situation pair = alert.situation();
    database.executeUpdate(
        "INSERT INTO alert (id, first, second, raised_us, at_us, cause, lost, nuisance_us)"
            + " VALUES (?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (id)"
            + " DO UPDATE SET lost = excluded.lost, nuisance_us = excluded.nuisance_us",
        alert.number(),
        pair.first(),
        pair.second(),
        alert.raisedUs(),
        nowUs,
        pair.cause().words(),
        alert.latest(DangerEvent.Type.INFRINGED).isPresent() ? 1 : 0,
        alert.nuisance().map(DangerEvent::atUs).orElse(null));
  }

  /**
   * Deletes what has expired. An open danger is stored every few seconds, so it never does. The
   * statistics outlive their alerts, but without the tracks. A full file loses the oldest of its
   * most frequent kind and party, so that a flood displaces nothing else.
   */
  void deleteBefore(long expiryUs) throws IOException {
    database.executeUpdate(
        "DELETE FROM alert WHERE id <= (SELECT MAX(id) FROM alert) - ?", STORED_MAX);
    database.executeUpdate(
        "UPDATE alert SET first = '', second = '' WHERE at_us < ? AND first != ''", expiryUs);
    // Both values of the first column are named so that SQLite uses the index.
    database.executeUpdate("DELETE FROM danger WHERE unsettled IN (0, 1) AND at_us < ?", expiryUs);
    database.executeUpdate(
        "DELETE FROM crossing WHERE at_us < ? OR number <= (SELECT MAX(number) FROM crossing) - ?",
        expiryUs,
        CrossingLog.CROSSINGS_MAX);
    strips.deleteBefore(expiryUs);
    encounters.prune(expiryUs, ENCOUNTERS_MAX);
    // The checks expire the doubts and the strips, but they run only while there is a feed.
    if (!encounters.hasWatched()) {
      database.executeUpdate("DELETE FROM carried");
      strips.deleteLanded();
    }
    if (database.usedBytes() > FILE_BYTES_MAX) {
      database.executeUpdate(
          """
          DELETE FROM danger WHERE rowid IN (SELECT rowid FROM danger WHERE (kind, party) =
            (SELECT kind, party FROM danger GROUP BY 1, 2 ORDER BY COUNT(*) DESC LIMIT 1)
            ORDER BY number LIMIT 10000)
          """);
    }
  }

  AlertViews.Counts count(Instant now, long unacknowledged) throws IOException {
    return database
        .read(
            "SELECT COUNT(*), COUNT(nuisance_us), COALESCE(SUM(at_us > ?), 0),"
                + " COALESCE(SUM(at_us > ?), 0), MIN(at_us), COALESCE(SUM(lost), 0) FROM alert",
            row ->
                new AlertViews.Counts(
                    row.getLong(1) == 0 ? null : Micros.toInstant(row.getLong(5)),
                    row.getLong(1),
                    row.getLong(6),
                    row.getLong(2),
                    row.getLong(3),
                    row.getLong(4),
                    unacknowledged),
            Micros.fromInstant(now.minus(Duration.ofHours(1))),
            Micros.fromInstant(now.minus(Duration.ofMinutes(10))))
        .getFirst();
  }

  @Override
  public void close() throws IOException {
    try (database) {
      encounters.saveWatchedPeriod();
    }
  }
}
