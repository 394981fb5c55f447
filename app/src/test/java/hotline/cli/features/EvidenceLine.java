package hotline.cli.features;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;

/**
 * A small line with the backstop's log, the transfers of evidence and the declined findings that
 * release 0.8.0 introduced. One build writes it, and another must open it.
 *
 * <p>South's backstop has found a hovering aircraft with a false ground flag. In the incident that
 * follows, South has handed its own aircraft's track over to East, and declined East's finding.
 */
final class EvidenceLine {
  private static final String OWN_ADDRESS = "4b0001";
  private static final String FINDING = "South turned.";
  private static final String REASON = "Our track shows no turn.";

  private static final String SETTINGS =
      """

      [aircraft]
      ours = ["HAWK1"]

      [feeds.tower]
      kind = "csv"
      at = "tower.csv"
      start = false
      """;

  private EvidenceLine() {}

  /** Writes the line into the empty folder of a site, and stops its nodes. */
  static void write(LineSite site) throws Exception {
    site.foundEastSouthLine();
    writeRecording(site);
    site.edit("south/hotline.toml", text -> text + SETTINGS);
    site.start("east", "south");
    site.agreeOnTerms("--category transit");
    site.openLine();
    Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    site.run("south", "feed start tower");
    awaitBackstopFinding(site);

    String incident =
        submit(
            site,
            "south",
            "incident open --at '42 N 5 E' --start %s --end %s 'Near pass' 'It hovered.'"
                .formatted(start, Instant.now()));
    site.await("south", "incident tracks " + incident, all -> all.toString().contains(OWN_ADDRESS));
    site.run("south", "incident attach-tracks " + incident + " " + OWN_ADDRESS);
    site.run("south", "feed stop tower");
    site.awaitConfirmedRecord();
    String track =
        findTrack(site.run("south", "incident show " + incident)).at("/by/id").asString();
    site.run("south", "incident hand-over --to east " + incident + " " + track);
    site.await(
        "south", "incident transfers " + incident, all -> all.toString().contains("DELIVERED"));
    String finding = submit(site, "east", "incident finding " + incident + " '" + FINDING + "'");
    Await.atMost(Duration.ofMinutes(1)).until(() -> isFindingWaiting(site), "the finding at South");
    submit(site, "south", "incident decline " + finding + " '" + REASON + "'");

    List<Reading> readings = new ArrayList<>();
    for (String party : List.of("south", "east")) {
      readings.add(Reading.take(site, party, "incident show " + incident));
      readings.add(Reading.take(site, party, "incident transfers " + incident));
    }
    Reading.saveAll(site, readings);
    site.stop("south", "east");
  }

  /** Starts the site's nodes and runs all checks. */
  static void assertOpensWhole(LineSite site) throws Exception {
    site.relocate();
    site.start("east", "south");
    Reading.assertUnchanged(site, 4);
    awaitBackstopFinding(site);

    String show = "incident show " + site.run("east", "incident list").at("/0/by/id").asString();
    JsonNode incident = site.run("east", show);
    JsonNode track = findTrack(incident);
    site.run("east", "incident fetch --out FOLDER/track.csv " + track.at("/by/id").asString());
    assertThat(site.sha256("track.csv")).isEqualTo(track.get("digest").asString());

    // The declined finding no longer waits for South, which can still sign it.
    JsonNode finding = incident.at("/findings/0");
    assertThat(finding.get("declines").toString()).contains(REASON);
    assertThat(isFindingWaiting(site)).isFalse();
    site.run("south", "incident sign " + finding.at("/by/id").asString());
    site.await("east", show, each -> each.at("/findings/0/state").asString().equals("AGREED"));
    EveryFeatureCheck.assertLineContinues(site);
  }

  private static boolean isFindingWaiting(LineSite site) throws Exception {
    return site.visit("south")
        .call(site.read("south/api.token"), "waiting-items?all=true", null)
        .findValuesAsString("subject")
        .contains(FINDING);
  }

  private static JsonNode findTrack(JsonNode incident) {
    return incident
        .get("exhibits")
        .valueStream()
        .filter(each -> each.hasNonNull("digest"))
        .findFirst()
        .orElseThrow();
  }

  private static void awaitBackstopFinding(LineSite site) throws IOException {
    site.await(
        "south",
        "encounter list",
        log ->
            log.at("/totals/missed").asInt(0) == 1
                && log.get("encounters").findValuesAsString("kind").contains("BACKSTOP"));
  }

  /** Runs a command, waits until its statement is confirmed, and returns the statement's id. */
  private static String submit(LineSite site, String party, String command) throws IOException {
    String id = site.run(party, command).get("id").asString();
    site.awaitConfirmedRecord();
    return id;
  }

  /** Writes a recording over the sea, in which the two aircraft meet after 40 s. */
  private static void writeRecording(LineSite site) throws IOException {
    List<String> rows = new ArrayList<>();
    rows.add(
        "time_s,icao24,callsign,lat_deg,lon_deg,baro_alt_ft,ground_speed_kt,track_deg,on_ground");
    for (int second = 0; second < 60; second++) {
      int time = 1_800_000_000 + second;
      rows.add(
          String.format(
              Locale.ROOT,
              "%d,%s,HAWK1,%.3f,5,900,216,0,false",
              time,
              OWN_ADDRESS,
              42 + (second - 40) * 0.001));
      rows.add(time + ",4b0002,HOVER,42,5,,0,0,true");
    }
    Files.write(site.path("south/tower.csv"), rows);
  }
}
