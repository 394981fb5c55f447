package hotline.node.own;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.base.EntityId;
import hotline.node.store.NodeDatabase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FlightRowCacheTest {
  @TempDir Path folder;

  private static EntityId flight(int number) {
    return new EntityId(
        String.format(Locale.ROOT, "%016d", number).getBytes(StandardCharsets.US_ASCII));
  }

  /** Creates a table in which the flights from 1 to {@code count} have their numbers as values. */
  private NodeDatabase databaseWithFlights(int count) throws IOException {
    NodeDatabase database =
        NodeDatabase.open(
            folder.resolve("test.db"),
            NodeDatabase.Opener.FILE_OPENER,
            List.of("CREATE TABLE flight (entity BLOB, value INTEGER)"));
    database.executeUpdate(
        """
        WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?)
        INSERT INTO flight SELECT CAST(printf('%016d', i) AS BLOB), i FROM n
        """,
        count);
    return database;
  }

  private static FlightRowCache<Integer> cacheOf(NodeDatabase database) throws IOException {
    return new FlightRowCache<>(
        database, "SELECT entity, value FROM flight WHERE TRUE", row -> row.getInt(2));
  }

  @Test
  void smallTableIsReadOnce() throws IOException {
    try (NodeDatabase database = databaseWithFlights(2)) {
      FlightRowCache<Integer> cache = cacheOf(database);
      database.executeUpdate("INSERT INTO flight VALUES (?, 3)", (Object) flight(3).bytes());
      assertThat(cache.find(flight(1))).contains(1);
      assertThat(cache.find(flight(3))).isEmpty();
    }
  }

  @Test
  void onlyNewestRowsOfLargeTableAreHeldInMemory() throws IOException {
    int count = FlightRowCache.FLIGHTS_MAX + 1;
    try (NodeDatabase database = databaseWithFlights(count)) {
      FlightRowCache<Integer> cache = cacheOf(database);
      database.executeUpdate("UPDATE flight SET value = -value");
      assertThat(cache.find(flight(count))).contains(count);
      assertThat(cache.find(flight(1))).contains(-1);
      assertThat(cache.find(flight(0))).isEmpty();
    }
  }

  @Test
  void rowThatLaterFlightsHaveDisplacedIsReadAgain() throws IOException {
    try (NodeDatabase database = databaseWithFlights(1)) {
      FlightRowCache<Integer> cache = cacheOf(database);
      database.executeUpdate("UPDATE flight SET value = -value");
      for (int i = 0; i < FlightRowCache.FLIGHTS_MAX; i++) {
        cache.put(flight(2 + i), 0);
      }
      assertThat(cache.find(flight(1))).contains(-1);
    }
  }
}
