package hotline.cli.features;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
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

/** Allocates levels on two real nodes, and flies an aircraft in those of the other party. */
@Timeout(300)
@RealTime
class AllocatedLevelsRestartTest {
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
  void aircraftInOtherLevelsIsStillListedAfterARestart() throws Exception {
    try (LineSite site = new LineSite(new Build.Current(InstantSource.system()), line)) {
      site.foundEastSouthLine();
      writeRecording(site);
      site.edit("south/hotline.toml", text -> text + SETTINGS);
      site.start("east", "south");
      site.run(
          "south",
          "terms draft --rvsm-approved yes --out FOLDER/first.terms --category transit"
              + " --zone 'alps=Alps=45 N 6 E;48 N 6 E;48 N 11 E;45 N 11 E'"
              + " --levels-pattern alternate==alps");
      site.run("south", "terms propose FOLDER/first.terms");
      String terms = site.sha256("first.terms");
      assertThat(site.await("east", "terms show", all -> all.toString().contains(terms)).toString())
          .contains("Levels east: FL200-210 FL260-270 FL320-330 FL380-390");
      site.run("east", "terms sign " + terms);
      JsonNode levels =
          site.await("south", "terms show", all -> all.toString().contains("IN_FORCE"))
              .at("/0/levels");
      assertThat(levels.at("/regions/0/bands")).hasSize(8);

      site.run("south", "feed start tower");
      assertThat(
              site.await("south", "status todo", all -> all.toString().contains(ITEM)).toString())
          .contains("Our HAWK2 is in another party’s levels");

      site.stop("south");
      site.start("south");
      site.await("south", "terms show", all -> all.at("/0/levels").equals(levels));
      site.await("south", "status todo", all -> all.toString().contains(ITEM));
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
