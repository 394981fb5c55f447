package hotline.node.own;

import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.node.store.NodeDatabase;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Stores what the pilots of this party's flights have not been told yet, and the keep-outs of which
 * they have been told.
 *
 * <p>This class is thread-safe. Reading never waits for the disk.
 */
public final class PilotInstructionStore {
  static final String CREATE_AMENDMENT_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS untold_amendment (entity BLOB NOT NULL PRIMARY KEY,"
          + " known_version INTEGER NOT NULL, planned INTEGER NOT NULL) STRICT";

  static final String CREATE_KEEP_OUT_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS told_keep_out (entity BLOB NOT NULL, keep_out TEXT NOT NULL,"
          + " PRIMARY KEY (entity, keep_out)) STRICT, WITHOUT ROWID";

  /**
   * Records that a flight has been amended since its pilot was last told.
   *
   * @param knownVersion the version of the flight's notice that the pilot was last told
   * @param planned whether the latest amendment was made by applying a plan from the planner
   */
  public record Untold(long knownVersion, boolean planned) {}

  /** Records that the pilot of a flight has been told about a keep-out. */
  private record ToldKeepOut(EntityId flight, String keepOut) {}

  private final NodeDatabase database;
  private final Map<EntityId, Untold> untoldByFlight = new ConcurrentHashMap<>();
  private final Set<ToldKeepOut> toldKeepOuts = ConcurrentHashMap.newKeySet();

  PilotInstructionStore(NodeDatabase database) throws IOException {
    this.database = database;
    database
        .read(
            "SELECT entity, known_version, planned FROM untold_amendment",
            row ->
                Map.entry(
                    new EntityId(row.getBytes(1)), new Untold(row.getLong(2), row.getBoolean(3))))
        .forEach(each -> untoldByFlight.put(each.getKey(), each.getValue()));
    toldKeepOuts.addAll(
        database.read(
            "SELECT entity, keep_out FROM told_keep_out",
            row -> new ToldKeepOut(new EntityId(row.getBytes(1)), row.getString(2))));
  }

  /** Returns the flights whose pilots may not know the latest version. */
  public Map<EntityId, Untold> untoldAmendments() {
    return Map.copyOf(untoldByFlight);
  }

  /** Notes that a version is about to be replaced. An earlier untold amendment remains untold. */
  public synchronized void addAmendment(NoticeRef replaced, boolean planned) throws IOException {
    Untold before = untoldByFlight.get(replaced.entity());
    long known = before == null ? replaced.version() : before.knownVersion();
    save(replaced.entity(), new Untold(Math.min(known, replaced.version()), planned));
  }

  /**
   * Notes that a pilot who knows the previous version need not be told of the next one, unless
   * {@link #addAmendment} follows. Such a version follows the aircraft, or has its own phrase.
   */
  public synchronized void skipVersion(NoticeRef next) throws IOException {
    Untold before = untoldByFlight.get(next.entity());
    if (before != null && before.knownVersion() == next.version() - 1) {
      confirmVersion(next);
    }
  }

  /** Notes that the pilot knows a version of the notice. */
  public synchronized void confirmVersion(NoticeRef told) throws IOException {
    Untold before = untoldByFlight.get(told.entity());
    if (before != null && before.knownVersion() < told.version()) {
      // The row stays, because a further amendment may already be waiting for the host.
      save(told.entity(), new Untold(told.version(), before.planned()));
    }
  }

  private void save(EntityId flight, Untold untold) throws IOException {
    int _ =
        database.executeUpdate(
            "INSERT OR REPLACE INTO untold_amendment VALUES (?, ?, ?)",
            flight.bytes(),
            untold.knownVersion(),
            untold.planned() ? 1L : 0L);
    untoldByFlight.put(flight, untold);
  }

  public boolean knowsKeepOut(EntityId flight, String keepOut) {
    return toldKeepOuts.contains(new ToldKeepOut(flight, keepOut));
  }

  /** Notes that the pilot has been told to stay out of a keep-out. */
  public synchronized void confirmKeepOut(EntityId flight, String keepOut) throws IOException {
    int _ =
        database.executeUpdate(
            "INSERT OR IGNORE INTO told_keep_out VALUES (?, ?)", flight.bytes(), keepOut);
    toldKeepOuts.add(new ToldKeepOut(flight, keepOut));
  }

  /** Returns the flights of which anything is stored. */
  public Set<EntityId> flights() {
    Set<EntityId> flights = new HashSet<>(untoldByFlight.keySet());
    toldKeepOuts.forEach(each -> flights.add(each.flight()));
    return flights;
  }

  /** Returns whether the pilot has yet to be told of a version. */
  boolean isUntold(NoticeRef flight) {
    Untold untold = untoldByFlight.get(flight.entity());
    return untold != null && untold.knownVersion() < flight.version();
  }

  /** Removes everything about the flights that can no longer be flown. */
  void retain(Predicate<EntityId> isInUse) throws IOException {
    Set<EntityId> ended = flights();
    ended.removeIf(isInUse);
    if (!ended.isEmpty()) {
      remove(ended);
    }
  }

  /** Removes everything about flights that have ended. */
  public synchronized void remove(Set<EntityId> ended) throws IOException {
    database.inTransaction(() -> {
      for (EntityId each : ended) {
        int _ =
            database.executeUpdate("DELETE FROM untold_amendment WHERE entity = ?", each.bytes());
        int _ = database.executeUpdate("DELETE FROM told_keep_out WHERE entity = ?", each.bytes());
      }
    });
    untoldByFlight.keySet().removeIf(ended::contains);
    toldKeepOuts.removeIf(each -> ended.contains(each.flight()));
  }
}
