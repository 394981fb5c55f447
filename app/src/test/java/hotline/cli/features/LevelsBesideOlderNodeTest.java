package hotline.cli.features;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.LongTest;
import hotline.testkit.Released;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Allocates levels on a line whose host runs the last release that does not know them. */
@Timeout(1_800)
class LevelsBesideOlderNodeTest {
  private static final String ITEM = "OWN_AIRCRAFT_IN_OTHER_LEVELS";
  private static final String SETTINGS =
      """

      [aircraft]
      ours = ["HAWK2"]

      [feeds.tower]
      start = false
      kind = "recording"
      at = "tower.csv"
      speed = 10
      """;

  @TempDir private Path line;

  @Test
  @LongTest
  void allocationIsSignedByAnOlderNodeAndSurvivesGoingBack() throws Exception {
    try (ReleaseBuild release = ReleaseBuild.obtain(Released.V0_8_0);
        LineSite older = new LineSite(release, line);
        LineSite current = new LineSite(new Build.Current(InstantSource.system()), line)) {
      older.foundEastSouthLine("");
      writeRecording(current);
      current.edit("south/hotline.toml", text -> text + SETTINGS);
      older.start("east");
      current.start("south");
      current.run(
          "south",
          "terms draft --out FOLDER/first.terms --category transit"
              + " --zone 'alps=Alps=45 N 6 E;48 N 6 E;48 N 11 E;45 N 11 E'"
              + " --levels-pattern alternate==alps");
      current.run("south", "terms propose FOLDER/first.terms");
      String terms = current.sha256("first.terms");
      assertThat(
              older.await("east", "terms show", all -> all.toString().contains(terms)).toString())
          .contains("Levels east: FL200-210 FL260-270 FL320-330 FL380-390");
      older.run("east", "terms sign " + terms);
      JsonNode levels =
          current
              .await("south", "terms show", all -> all.toString().contains("IN_FORCE"))
              .at("/0/levels");
      assertThat(levels.at("/regions/0/bands")).hasSize(8);

      current.run("south", "feed start tower");
      assertThat(
              current
                  .await("south", "status todo", all -> all.toString().contains(ITEM))
                  .toString())
          .contains("Our HAWK2 is in another party’s levels");

      // South goes back while the item is open, and then upgrades again.
      current.stop("south");
      older.start("south");
      assertThat(older.run("south", "terms show").toString()).contains("Levels south: FL230-240");
      assertThat(older.run("south", "aircraft list").toString()).contains("HAWK2");
      assertThat(older.run("south", "status show").toString()).doesNotContain("database-damaged");
      older.stop("south");
      current.start("south");
      current.await("south", "terms show", all -> all.at("/0/levels").equals(levels));
      current.await("south", "status todo", all -> all.toString().contains(ITEM));
    }
  }

  /** Writes an hour in which South's aircraft is level at East's FL320. */
  private static void writeRecording(LineSite site) throws Exception {
    List<String> rows = new ArrayList<>();
    rows.add(
        "time_s,icao24,callsign,lat_deg,lon_deg,baro_alt_ft,ground_speed_kt,track_deg,vertical_rate_fpm");
    for (int second = 0; second < 3_600; second += 2) {
      rows.add(
          String.format(
              Locale.ROOT,
              "%d,4b0001,HAWK2,%.5f,8,32000,160,0,0",
              1_800_000_000 + second,
              45.2 + 160 * second / 216_000.0));
    }
    Files.write(site.path("south/tower.csv"), rows);
  }
}
