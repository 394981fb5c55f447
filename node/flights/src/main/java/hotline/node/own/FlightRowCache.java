package hotline.node.own;

import hotline.line.base.EntityId;
import hotline.node.base.BoundedMap;
import hotline.node.store.NodeDatabase;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches one row of each flight in a table that grows with every flight ever declared. The cache
 * begins with the table's last rows. A lookup reads the disk only if the table has outgrown the
 * cache.
 *
 * <p>This class is not thread-safe. Its owner's lock must cover each write to the table together
 * with the call of {@link #put}.
 */
final class FlightRowCache<V> {
  private static final Logger LOG = LoggerFactory.getLogger(FlightRowCache.class);

  /** The current rules allow a party fewer live flights than this. */
  static final int FLIGHTS_MAX = 50_000;

  private final NodeDatabase database;
  private final String select;
  private final NodeDatabase.RowMapper<Optional<V>> mapper;
  private final Map<EntityId, Optional<V>> values =
      BoundedMap.evictingLeastRecentlyUsed(FLIGHTS_MAX);

  private boolean hasAllRows;

  /**
   * Loads the newest rows.
   *
   * @param select a query with a {@code WHERE} clause, whose first column is {@code entity}. It
   *     must return one row for each flight, because a recovery changes the order of the rows.
   */
  FlightRowCache(NodeDatabase database, String select, NodeDatabase.RowMapper<V> mapper)
      throws IOException {
    this.database = database;
    this.select = select;
    this.mapper =
        row -> {
          try {
            return Optional.of(mapper.mapRow(row));
          } catch (IllegalArgumentException e) {
            // SQLite does not notice a wrong bit in a value, which must not keep the database
            // closed.
            LOG.atWarn().setCause(e).log("the private data of a flight is damaged");
            return Optional.empty();
          }
        };
    List<Map.Entry<EntityId, Optional<V>>> newest =
        database.read(
            select + " ORDER BY rowid DESC LIMIT " + FLIGHTS_MAX,
            row -> Map.entry(new EntityId(row.getBytes(1)), this.mapper.mapRow(row)));
    hasAllRows = newest.size() < FLIGHTS_MAX;
    newest.reversed().forEach(each -> values.put(each.getKey(), each.getValue()));
  }

  /** Notes a value that has been written to the table. */
  void put(EntityId flight, V value) {
    values.put(flight, Optional.of(value));
    hasAllRows &= values.size() < FLIGHTS_MAX;
  }

  /** Passes the cached values to an action, the least recently used first. */
  void forEachCached(BiConsumer<EntityId, V> action) {
    values.forEach((flight, value) -> value.ifPresent(each -> action.accept(flight, each)));
  }

  /** Returns a flight's value, or empty if it has none, or if an old row cannot be read. */
  Optional<V> find(EntityId flight) {
    if (!hasAllRows && !values.containsKey(flight)) {
      try {
        String sql = select + " AND entity = ?";
        values.put(
            flight, database.readFirst(sql, mapper, (Object) flight.bytes()).flatMap(each -> each));
      } catch (IOException e) {
        LOG.atWarn().setCause(e).log("cannot read the private data of a flight");
      }
    }
    return values.getOrDefault(flight, Optional.empty());
  }
}
