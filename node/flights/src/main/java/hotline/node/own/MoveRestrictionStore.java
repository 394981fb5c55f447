package hotline.node.own;

import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.node.store.NodeDatabase;
import hotline.planner.Displacement;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores the restrictions on moving this party's flights to another level or time: whether a
 * flight's level, its time or the places of its stays are locked, and how far the flight has
 * already been moved. This class is thread-safe.
 */
public final class MoveRestrictionStore {
  static final String CREATE_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS flight_lock (entity BLOB NOT NULL PRIMARY KEY,"
          + " level INTEGER NOT NULL, time INTEGER NOT NULL) STRICT";

  static final String CREATE_STAY_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS stay_lock (entity BLOB NOT NULL PRIMARY KEY, locked INTEGER NOT NULL) STRICT";

  /** Whether a flight's level and its time are each locked against being changed by a move. */
  public record FlightLocks(boolean level, boolean time) {
    public static final FlightLocks NONE = new FlightLocks(false, false);
    public static final FlightLocks BOTH = new FlightLocks(true, true);
  }

  private final NodeDatabase database;

  /** The level and time locks of each flight. Guarded by this object's lock. */
  private final FlightRowCache<FlightLocks> locksByNotice;

  /** Guarded by this object's lock. */
  private final FlightRowCache<Boolean> stayLocks;

  MoveRestrictionStore(NodeDatabase database) throws IOException {
    this.database = database;
    stayLocks =
        new FlightRowCache<>(
            database,
            "SELECT entity, locked FROM stay_lock WHERE locked",
            row -> row.getBoolean(2));
    locksByNotice =
        new FlightRowCache<>(
            database,
            "SELECT entity, level, time FROM flight_lock WHERE (level OR time)",
            row -> new FlightLocks(row.getBoolean(2), row.getBoolean(3)));
  }

  /** Returns whether a flight's level and time are locked. */
  public synchronized FlightLocks locksOf(EntityId entity) {
    return locksByNotice.find(entity).orElse(FlightLocks.NONE);
  }

  /**
   * Sets whether a flight's level and time are locked. The change is durable when this method
   * returns.
   */
  public synchronized void setLocks(EntityId entity, FlightLocks newLocks) throws IOException {
    int _ =
        database.executeUpdate(
            "INSERT OR REPLACE INTO flight_lock VALUES (?, ?, ?)",
            entity.bytes(),
            newLocks.level() ? 1L : 0L,
            newLocks.time() ? 1L : 0L);
    locksByNotice.put(entity, newLocks);
  }

  /** Returns whether the places of a flight's stays are locked. */
  public synchronized boolean areStaysLocked(EntityId entity) {
    return stayLocks.find(entity).orElse(false);
  }

  /** Locks or unlocks the places of a flight's stays. The change is durable on return. */
  public synchronized void setStaysLocked(EntityId entity, boolean locked) throws IOException {
    int _ =
        database.executeUpdate(
            "INSERT OR REPLACE INTO stay_lock VALUES (?, ?)", entity.bytes(), locked ? 1L : 0L);
    stayLocks.put(entity, locked);
  }

  /**
   * Returns how far a flight has been moved in level and time since an officer last entered its
   * volumes. Every release stores the request that created each version of a notice, so the total
   * includes moves made before an upgrade.
   */
  public Displacement totalDisplacement(NoticeRef notice) throws IOException {
    Displacement sum = Displacement.NONE;
    for (long version = notice.version(); version > 1; version--) {
      Optional<Displacement> move = moveOfVersion(notice.entity(), version);
      if (move.isEmpty()) {
        break;
      }
      sum = sum.plus(move.get());
    }
    return sum;
  }

  /**
   * Returns the change of level and time that produced the given version of a notice, or empty if
   * an officer entered that version directly.
   */
  private Optional<Displacement> moveOfVersion(EntityId entity, long version) throws IOException {
    try {
      return database
          .readFirst(
              "SELECT typed FROM own_notice WHERE entity = ? AND version = ?",
              row -> row.getString(1),
              entity.bytes(),
              version)
          .<JsonNode>map(JsonMapper.shared()::readTree)
          .filter(request -> request.has("verticalFeet"))
          .map(shift ->
              new Displacement(
                  shift.path("verticalFeet").asLong(0),
                  TimeUnit.SECONDS.toMicros(shift.path("seconds").asLong(0))));
    } catch (JacksonException e) {
      throw new IOException("the stored request of a notice is not JSON", e);
    }
  }

  Optional<String> export(EntityId flight) {
    return Optional.of(locksOf(flight))
        .filter(locks -> !locks.equals(FlightLocks.NONE))
        .map(ExportedValues::write);
  }

  void restore(EntityId copy, String value) throws IOException {
    setLocks(copy, ExportedValues.read(value, FlightLocks.class));
  }
}
