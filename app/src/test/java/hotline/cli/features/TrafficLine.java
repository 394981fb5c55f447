package hotline.cli.features;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A small line with the stored dangers and crossings that release 0.6.0 introduced. One build
 * writes it, and another must open it.
 *
 * <p>South's feed shows two pairs on collision courses, a stranger in South's airspace, and an
 * aircraft that crosses an agreed line. East reports an aircraft in the same airspace. South marks
 * one alert as a nuisance, and is stopped while the other dangers are open and unacknowledged.
 */
final class TrafficLine {
  private static final List<String> LOGGED_KINDS =
      List.of("ALERT", "ALERT", "AREA", "CROSSING", "REPORTED_AREA");
  private static final String ENCOUNTERS_FILE = "encounters.txt";
  private static final String MARKED_ADDRESS = "4b0001";
  private static final String UNACKNOWLEDGED_ADDRESS = "4b0003";

  /** An aircraft that flies due north at a positive speed, or due south at a negative one. */
  private record Aircraft(
      String address, String callsign, double latDeg, double lonDeg, int feet, int knots) {
    String rowAt(int second) {
      return String.format(
          Locale.ROOT,
          "%d,%s,%s,%.5f,%.5f,%d,%d,%d,0",
          1_800_000_000 + second,
          address,
          callsign,
          latDeg + knots * second / 216_000.0,
          lonDeg,
          feet,
          Math.abs(knots),
          knots < 0 ? 180 : 0);
    }
  }

  private TrafficLine() {}

  /** Writes the line into the empty folder of a site, and stops its nodes. */
  static void write(LineSite site) throws Exception {
    site.foundEastSouthLine();
    addFeed(site, "east", new Aircraft("4b0007", "SHARED", 47, 8.2, 12_000, 120));
    addFeed(
        site,
        "south",
        new Aircraft(MARKED_ADDRESS, "ONE", 45.8, 6, 33_000, 300),
        new Aircraft("4b0002", "TWO", 46.1, 6, 33_000, -300),
        new Aircraft(UNACKNOWLEDGED_ADDRESS, "THREE", 44.8, 6, 33_000, 300),
        new Aircraft("4b0004", "FOUR", 45.1, 6, 33_000, -300),
        new Aircraft("4b0005", "STRANGER", 47, 7.8, 12_000, 120),
        new Aircraft("4b0006", "CROSS", 48.98, 8.5, 18_000, 450));
    site.start("east", "south");
    site.agreeOnTerms(
        "--category transit"
            + " --set 'shared-positions=east = south = transit = 1 s = always = continue'"
            + " --set 'lines=river = The River = line = 49 N 8.4 E; 49 N 8.6 E"
            + " = left south = right east'");
    site.openLine();
    Rules4Line.activateFlight(site, "east", "SHARED", "--at '47 N 8.2 E' --radius 10NM");
    Rules4Line.activateFlight(site, "south", "BLOCK", "--at '47 N 8 E' --radius 20NM");
    site.run("south", "boundary on --sound river");

    site.run("east", "feed start tower");
    site.run("south", "feed start tower");
    site.await("south", "encounter list", log -> kindsOf(log).equals(LOGGED_KINDS));
    JsonNode marked = alertOf(site.run("south", "alert list"), MARKED_ADDRESS);
    site.run("south", "alert nuisance --officer Ann " + marked.get("number"));
    JsonNode log =
        site.await(
            "south",
            "encounter list",
            all ->
                all.at("/totals/acknowledgement/count").asInt() == 1
                    && all.at("/totals/nuisances").asInt() == 1);
    Files.write(site.path(ENCOUNTERS_FILE), summarise(log));
    site.stop("south", "east");
  }

  /** Starts the site's nodes and runs all checks. */
  static void assertOpensWhole(LineSite site) throws Exception {
    site.relocate();
    site.start("east", "south");
    JsonNode log = site.await("south", "encounter list", all -> !kindsOf(all).isEmpty());
    assertThat(summarise(log)).isEqualTo(site.read(ENCOUNTERS_FILE).lines().toList());

    JsonNode counts = site.run("south", "alert nuisance");
    assertThat(counts.get("raised").asInt()).isEqualTo(2);
    assertThat(counts.get("nuisance").asInt()).isOne();

    // The dangers that were open are now lost contacts.
    JsonNode alerts = site.await("south", "alert list --all", all -> all.size() == 2);
    assertThat(alertOf(alerts, MARKED_ADDRESS).at("/life/nuisanceBy").asString()).isEqualTo("Ann");
    assertThat(alertOf(alerts, UNACKNOWLEDGED_ADDRESS).at("/contactLost/aircraft").toString())
        .contains("THREE", "FOUR");
    site.await(
        "south",
        "proximity list --all",
        all -> all.at("/0/contactLost").toString().contains("STRANGER"));
    site.await("south", "positions show", shared -> shared.at("/alerts/0/contactLost").isObject());

    JsonNode river =
        site.visit("south").call(site.read("south/api.token"), "crossings/counts", null).get(0);
    assertThat(river.get("toLeft").asInt()).isOne();
    assertThat(river.at("/latest/name").asString()).isEqualTo("CROSS");
    assertThat(river.get("sounds").asBoolean()).isTrue();

    EveryFeatureCheck.assertLineContinues(site);
  }

  private static void addFeed(LineSite site, String party, Aircraft... aircraft)
      throws IOException {
    List<String> rows = new ArrayList<>();
    rows.add(
        "time_s,icao24,callsign,lat_deg,lon_deg,baro_alt_ft,ground_speed_kt,track_deg,"
            + "vertical_rate_fpm");
    for (int second = 0; second < 150; second++) {
      for (Aircraft each : aircraft) {
        rows.add(each.rowAt(second));
      }
    }
    Files.write(site.path(party + "/tower.csv"), rows);
    site.edit(
        party + "/hotline.toml",
        text -> text + "\n[feeds.tower]\nkind = \"csv\"\nat = \"tower.csv\"\nstart = false\n");
  }

  private static List<String> kindsOf(JsonNode log) {
    return log.get("encounters").findValuesAsString("kind").stream().sorted().toList();
  }

  /** Returns the members of each encounter that do not change while its aircraft fly on. */
  private static List<String> summarise(JsonNode log) {
    return log.get("encounters")
        .valueStream()
        .map(each ->
            Stream.of("kind", "reportedBy", "number", "at", "area", "nuisance", "acknowledgedS")
                    .map(name -> each.path(name).asString(""))
                    .collect(Collectors.joining(" "))
                + " "
                + each.get("aircraft").findValuesAsString("track")
                + (each.hasNonNull("place") ? " with a place" : " without a place"))
        .sorted()
        .toList();
  }

  private static JsonNode alertOf(JsonNode alerts, String address) {
    return alerts
        .valueStream()
        .filter(each -> each.findValuesAsString("id").contains(address))
        .findFirst()
        .orElseThrow();
  }
}
