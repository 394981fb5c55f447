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
 * Caches the newest row of each flight in a table that grows with every flight ever declared. The
 * cache begins with the table's newest rows. A lookup reads the disk only if the table has outgrown
 * the cache.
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
  private final NodeDatabase.RowMapper<V> mapper;
  private final Map<EntityId, Optional<V>> values =
      BoundedMap.evictingLeastRecentlyUsed(FLIGHTS_MAX);

  private boolean hasAllRows;

  /**
   * Loads the newest rows.
   *
   * @param select a query with a {@code WHERE} clause, whose first column is {@code entity}
   */
  FlightRowCache(NodeDatabase database, String select, NodeDatabase.RowMapper<V> mapper)
      throws IOException {
    this.database = database;
    this.select = select;
    this.mapper = mapper;
    List<Map.Entry<EntityId, V>> newest =
        database.read(
            select + " ORDER BY rowid DESC LIMIT " + FLIGHTS_MAX,
            row -> Map.entry(new EntityId(row.getBytes(1)), mapper.mapRow(row)));
    hasAllRows = newest.size() < FLIGHTS_MAX;
    newest.reversed().forEach(each -> put(each.getKey(), each.getValue()));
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
        String sql = select + " AND entity = ? ORDER BY rowid DESC LIMIT 1";
        values.put(flight, database.readFirst(sql, mapper, (Object) flight.bytes()));
      } catch (IOException e) {
        LOG.atWarn().setCause(e).log("cannot read the private data of a flight");
      }
    }
    return values.getOrDefault(flight, Optional.empty());
  }
}
