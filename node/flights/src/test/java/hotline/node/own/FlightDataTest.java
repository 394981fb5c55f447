package hotline.node.own;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.details.ExchangeStore;
import hotline.node.store.NodeDatabase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FlightDataTest {
  @TempDir Path folder;

  private static List<String> tablesOf(Path file, List<String> schema) throws IOException {
    try (var database = NodeDatabase.open(file, NodeDatabase.Opener.FILE_OPENER, schema)) {
      return database.read(
          "SELECT name FROM sqlite_schema WHERE type = 'table'", row -> row.getString(1));
    }
  }

  @Test
  void everyTableOfAFlightIsListed() throws IOException {
    Path file = folder.resolve("private.db");
    PrivateStore.open(
            file, NodeDatabase.Opener.FILE_OPENER, _ -> Optional.empty(), InstantSource.system())
        .close();

    List<String> unlisted = new ArrayList<>(tablesOf(file, List.of()));
    unlisted.removeAll(tablesOf(folder.resolve("exchange.db"), ExchangeStore.SCHEMA_SQL));
    unlisted.removeAll(Arrays.stream(FlightData.values()).flatMap(FlightData::tables).toList());

    assertThat(unlisted)
        .as("the tables that belong to no flight; any other must be listed in FlightData")
        .containsExactlyInAnyOrder(
            "applied_plan", "declaration_key", "handover_note", "recovery", "reviewed_area");
  }

  @Test
  void everyKindHasANameForOfficers() {
    assertThat(FlightData.values())
        .allSatisfy(kind ->
            assertThat(FlightData.describe(kind.code()).toString()).doesNotContain("private-data"));
  }
}
