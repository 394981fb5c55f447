package hotline.node.own;

import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.line.base.EntityId;
import hotline.node.store.NodeDatabase;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * Stores when each of this party's flights has taken off. An entry belongs to the flight and not to
 * a version, so no amendment changes it.
 *
 * <p>This class is thread-safe. Reading never waits for the disk.
 */
public final class TakeOffTimeStore {
  static final String CREATE_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS take_off_time (entity BLOB NOT NULL PRIMARY KEY,"
          + " at_us INTEGER NOT NULL, lat INTEGER NOT NULL, lng INTEGER NOT NULL,"
          + " retracted INTEGER NOT NULL) STRICT";

  /**
   * A take-off.
   *
   * @param origin where the flight's route began at that time
   * @param retracted whether an officer has said that it did not happen, or that its time is not
   *     known, or has pressed <i>Ready</i> for a flight that was declared after its start. The
   *     entry remains, so that the activation in the record does not take its place
   */
  public record TakeOffTime(long atUs, Position origin, boolean retracted) {}

  private record Exported(long atUs, long lat, long lng, boolean retracted) {}

  private final NodeDatabase database;
  private final Map<EntityId, TakeOffTime> timesByFlight = new ConcurrentHashMap<>();
  private final AtomicLong changeCount = new AtomicLong();

  TakeOffTimeStore(NodeDatabase database) throws IOException {
    this.database = database;
    database
        .read(
            "SELECT entity, at_us, lat, lng, retracted FROM take_off_time",
            row ->
                Map.entry(
                    new EntityId(row.getBytes(1)),
                    new TakeOffTime(
                        row.getLong(2),
                        new Position(row.getLong(3), row.getLong(4)),
                        row.getBoolean(5))))
        .forEach(each -> timesByFlight.put(each.getKey(), each.getValue()));
  }

  public Optional<TakeOffTime> find(EntityId flight) {
    return Optional.ofNullable(timesByFlight.get(flight));
  }

  /** Returns a number that increases whenever an entry is written. */
  public long changeCount() {
    return changeCount.get();
  }

  /** Replaces a flight's entry. The change is durable when this method returns. */
  public synchronized void put(EntityId flight, TakeOffTime time) throws IOException {
    int _ =
        database.executeUpdate(
            "INSERT OR REPLACE INTO take_off_time VALUES (?, ?, ?, ?, ?)",
            flight.bytes(),
            time.atUs(),
            time.origin().latNanodegrees(),
            time.origin().lngNanodegrees(),
            time.retracted() ? 1L : 0L);
    timesByFlight.put(flight, time);
    changeCount.incrementAndGet();
  }

  /** Removes the entries of all flights that can no longer be flown. */
  void retain(Predicate<EntityId> isInUse) throws IOException {
    for (EntityId each : List.copyOf(timesByFlight.keySet())) {
      if (!isInUse.test(each)) {
        int _ =
            database.executeUpdate(
                "DELETE FROM take_off_time WHERE entity = ?", (Object) each.bytes());
        timesByFlight.remove(each);
      }
    }
  }

  Optional<String> export(EntityId flight) {
    return find(flight)
        .map(it ->
            new Exported(
                it.atUs, it.origin.latNanodegrees(), it.origin.lngNanodegrees(), it.retracted))
        .map(ExportedValues::write);
  }

  void restore(EntityId copy, String value) throws IOException {
    Exported saved = ExportedValues.read(value, Exported.class);
    var at = new TimeInterval(saved.atUs, saved.atUs + 1);
    put(copy, new TakeOffTime(at.startUs(), new Position(saved.lat, saved.lng), saved.retracted));
  }
}
