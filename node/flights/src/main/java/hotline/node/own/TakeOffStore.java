package hotline.node.own;

import hotline.flight.Departure;
import hotline.flight.FlightAirspace;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.node.base.Micros;
import hotline.node.store.NodeDatabase;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Stores the latest answer of a take-off check that an officer has accepted for each flight.
 *
 * <p>This class is thread-safe. Reading never waits for the disk.
 */
public final class TakeOffStore {
  static final String CREATE_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS take_off (entity BLOB NOT NULL PRIMARY KEY,"
          + " version INTEGER NOT NULL, at_us INTEGER NOT NULL, waits INTEGER NOT NULL) STRICT";

  /**
   * An accepted answer. It is stored before it is applied, so it counts only while the flight has
   * this take-off time.
   *
   * @param version the version of the notice once the answer has been applied
   * @param waits true for a wait, and false for a take-off at once
   */
  public record AcceptedTakeOff(long version, long takeOffUs, boolean waits) {}

  private final NodeDatabase database;
  private final Map<EntityId, AcceptedTakeOff> acceptedByFlight = new ConcurrentHashMap<>();

  TakeOffStore(NodeDatabase database) throws IOException {
    this.database = database;
    database
        .read(
            "SELECT entity, version, at_us, waits FROM take_off",
            row ->
                Map.entry(
                    new EntityId(row.getBytes(1)),
                    new AcceptedTakeOff(row.getLong(2), row.getLong(3), row.getBoolean(4))))
        .forEach(each -> acceptedByFlight.put(each.getKey(), each.getValue()));
  }

  public Optional<AcceptedTakeOff> find(EntityId flight) {
    return Optional.ofNullable(acceptedByFlight.get(flight));
  }

  /**
   * Returns the time at which an officer has said that a flight is taking off. An amendment to
   * another time cancels that, whereas a measured delay or another level does not.
   */
  public Optional<Instant> findPast(NoticeRef flight, FlightAirspace airspace) {
    return find(flight.entity())
        .filter(each -> !each.waits() && !airspace.flown().volumes().isEmpty())
        .filter(each ->
            each.version() == flight.version()
                || each.takeOffUs() == Departure.of(airspace, 0).plannedUs())
        .map(each -> Micros.toInstant(each.takeOffUs()));
  }

  /** Replaces a flight's entry. The change is durable when this method returns. */
  public synchronized void put(EntityId flight, AcceptedTakeOff accepted) throws IOException {
    int _ =
        database.executeUpdate(
            "INSERT OR REPLACE INTO take_off VALUES (?, ?, ?, ?)",
            flight.bytes(),
            accepted.version(),
            accepted.takeOffUs(),
            accepted.waits() ? 1L : 0L);
    acceptedByFlight.put(flight, accepted);
  }

  public synchronized void remove(EntityId flight) throws IOException {
    int _ =
        database.executeUpdate("DELETE FROM take_off WHERE entity = ?", (Object) flight.bytes());
    acceptedByFlight.remove(flight);
  }

  /** Removes the entries of all flights that can no longer be flown. */
  void retain(Predicate<EntityId> isInUse) throws IOException {
    for (EntityId each : List.copyOf(acceptedByFlight.keySet())) {
      if (!isInUse.test(each)) {
        remove(each);
      }
    }
  }

  /** The exported form, which says whether the answer was applied to the exported version. */
  private record Exported(long takeOffUs, boolean waits, boolean current) {}

  Optional<String> export(NoticeRef flight) {
    return find(flight.entity())
        .map(each ->
            new Exported(each.takeOffUs(), each.waits(), each.version() == flight.version()))
        .map(ExportedValues::write);
  }

  void restore(NoticeRef copy, String value) throws IOException {
    Exported saved = ExportedValues.read(value, Exported.class);
    put(
        copy.entity(),
        new AcceptedTakeOff(
            saved.current() ? copy.version() : 0, saved.takeOffUs(), saved.waits()));
  }
}
