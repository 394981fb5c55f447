package hotline.node.details;

import hotline.api.view.DisclosureViews.DisclosureBasis;
import hotline.api.view.DisclosureViews.DisclosureTotal;
import hotline.api.view.DisclosureViews.GivenVolumes;
import hotline.line.base.EntityId;
import hotline.line.disclosure.DetailAnswer;
import hotline.line.disclosure.DetailRequest;
import hotline.line.disclosure.SignedExchange;
import hotline.node.base.Micros;
import hotline.node.store.NodeDatabase;
import java.io.IOException;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;

/**
 * An index of the disclosure log that says which party has been given which volumes of this party's
 * flights. It has one row for each version, party and basis, so repeated requests cannot enlarge
 * it, or push an earlier disclosure out of sight.
 *
 * <p>Answers are indexed strictly in the order of the log, because the highest {@code
 * last_exchange} marks how far the index has come. An answer is indexed in the transaction that
 * logs it.
 *
 * <p>This class is thread-safe.
 */
public final class GivenVolumeIndex {
  static final String CREATE_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS given (entity BLOB NOT NULL, version INTEGER NOT NULL,"
          + " peer TEXT NOT NULL, basis TEXT NOT NULL, items BLOB NOT NULL,"
          + " volumes INTEGER NOT NULL, first_us INTEGER NOT NULL, last_us INTEGER NOT NULL,"
          + " last_exchange INTEGER NOT NULL, PRIMARY KEY (entity, version, peer, basis)) STRICT";
  static final String CREATE_INDEX_SQL =
      "CREATE INDEX IF NOT EXISTS given_by_time ON given (last_us)";

  /** The number of logged answers that are indexed in one transaction. */
  private static final int BATCH_SIZE = 1_000;

  private record LoggedAnswer(long id, Instant at, String peer) {}

  private final NodeDatabase database;
  private final ExchangeLog log;

  GivenVolumeIndex(NodeDatabase database, ExchangeLog log) {
    this.database = database;
    this.log = log;
  }

  /**
   * Indexes the answers that the index lacks, before any new one is logged. A recovery empties a
   * damaged index, and releases up to 0.7.0 had none.
   */
  void complete() throws IOException {
    long lastId =
        database.read("SELECT max(last_exchange) FROM given", row -> row.getLong(1)).getFirst();
    List<LoggedAnswer> batch = findAnswersAfter(lastId);
    while (!batch.isEmpty()) {
      addAll(batch);
      batch = findAnswersAfter(batch.getLast().id());
    }
  }

  private void addAll(List<LoggedAnswer> answers) throws IOException {
    database.inTransaction(() -> {
      for (LoggedAnswer each : answers) {
        SignedExchange exchange = log.read(each.id()).orElse(null);
        if (exchange != null) {
          add(each, exchange.request(), exchange.answer());
        }
      }
    });
  }

  private List<LoggedAnswer> findAnswersAfter(long id) throws IOException {
    return database.read(
        "SELECT id, at_us, peer FROM disclosure WHERE id > ? AND direction = ?"
            + " AND opened > 0 ORDER BY id LIMIT ?",
        row -> new LoggedAnswer(row.getLong(1), Micros.toInstant(row.getLong(2)), row.getString(3)),
        id,
        ExchangeStore.DisclosureLogEntry.GIVEN,
        BATCH_SIZE);
  }

  /** Indexes the answer that the caller's transaction has just logged. */
  void addLatest(Instant at, String peer, DetailRequest request, DetailAnswer answer)
      throws IOException {
    long id = database.read("SELECT max(id) FROM disclosure", row -> row.getLong(1)).getFirst();
    add(new LoggedAnswer(id, at, peer), request, answer);
  }

  private void add(LoggedAnswer logged, DetailRequest request, DetailAnswer answer)
      throws IOException {
    DisclosureBasis basis =
        switch (request.onBehalfOf()) {
          case DetailRequest.OnBehalfOf.Own _ -> DisclosureBasis.FLIGHT;
          case DetailRequest.OnBehalfOf.Enquiry _ -> DisclosureBasis.ENQUIRY;
        };
    for (DetailAnswer.DisclosedNotice each : answer.opened()) {
      if (!each.openings().isEmpty()) {
        add(logged, basis, each);
      }
    }
  }

  private void add(
      LoggedAnswer logged, DisclosureBasis basis, DetailAnswer.DisclosedNotice disclosed)
      throws IOException {
    byte[] entity = disclosed.notice().entity().bytes();
    long version = disclosed.notice().version();
    BitSet items =
        database
            .readFirst(
                "SELECT items FROM given"
                    + " WHERE entity = ? AND version = ? AND peer = ? AND basis = ?",
                row -> BitSet.valueOf(row.getBytes(1)),
                entity,
                version,
                logged.peer(),
                basis.name())
            .orElseGet(BitSet::new);
    disclosed.openings().forEach(each -> items.set(each.volumeIndex()));
    long atUs = Micros.fromInstant(logged.at());
    int _ =
        database.executeUpdate(
            "INSERT INTO given VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO UPDATE SET"
                + " items = excluded.items, volumes = excluded.volumes,"
                + " last_us = excluded.last_us, last_exchange = excluded.last_exchange",
            entity,
            version,
            logged.peer(),
            basis.name(),
            items.toByteArray(),
            items.cardinality(),
            atUs,
            atUs,
            logged.id());
  }

  /** Returns what has been given of one flight, latest version first. */
  public List<GivenVolumes> findByFlight(EntityId flight) throws IOException {
    return database.read(
        "SELECT peer, basis, version, volumes, (SELECT count(*) FROM own_volume"
            + " WHERE entity = given.entity AND version = given.version), first_us, last_us,"
            + " (SELECT typed ->> 'broad' FROM own_notice"
            + " WHERE entity = given.entity AND version = given.version AND json_valid(typed))"
            + " FROM given WHERE entity = ? ORDER BY version DESC, peer, basis DESC",
        row ->
            new GivenVolumes(
                row.getString(1),
                DisclosureBasis.valueOf(row.getString(2)),
                row.getLong(3),
                row.getInt(4),
                row.getInt(5) == 0 ? null : row.getInt(5),
                row.getBoolean(8),
                Micros.toInstant(row.getLong(6)),
                Micros.toInstant(row.getLong(7))),
        flight.bytes());
  }

  /** Adds up the rows whose last answer was given at the specified time or later. */
  public List<DisclosureTotal> totalsSince(Instant since) throws IOException {
    return database.read(
        "SELECT peer, basis, count(DISTINCT entity), sum(volumes), max(last_us) FROM given"
            + " WHERE last_us >= ? GROUP BY peer, basis ORDER BY peer, basis DESC",
        row ->
            new DisclosureTotal(
                row.getString(1),
                DisclosureBasis.valueOf(row.getString(2)),
                row.getInt(3),
                row.getLong(4),
                Micros.toInstant(row.getLong(5))),
        Micros.fromInstant(since));
  }
}
