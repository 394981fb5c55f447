package hotline.cli.features;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * A small line with the sorties, take-offs, intended meetings, divided levels and bundles of
 * version 3 that release 0.9.0 introduced. One build writes it, and another must open it.
 *
 * <p>South's exact sortie TANKER stays in East's levels, where it intends to meet the broad sortie
 * RECEIVER. South has noted the take-off of the broad sortie GONE, and has exported an incident
 * whose track has the longitude before the latitude.
 */
final class SortieLine {
  private static final String TANKER_LEGS =
      "46 N 6.5 E [take off 1500 ft, 300 kt, rate 1000 ft/min] to 46 N 9 E [FL200, stay 40 min, radius 10 NM]"
          + " to 46 N 6.5 E [land 1500 ft]";
  private static final String RECEIVER_LEGS =
      "44.3 N 9 E [take off 1500 ft, 300 kt, rate 1000 ft/min] to 46 N 9 E [FL200, stay 25 min, radius 10 NM]"
          + " to 44.3 N 9 E [land 1500 ft]";
  private static final String GONE_LEGS =
      "40 N 4 E [take off 1500 ft, 300 kt, rate 1000 ft/min] to 40 N 6 E [FL150, stay 55 min, radius 10 NM]"
          + " to 40 N 4 E [land 1500 ft]";

  private SortieLine() {}

  /** Writes the line into the empty folder of a site, and stops its nodes. */
  static void write(LineSite site) throws Exception {
    site.foundEastSouthLine();
    Files.writeString(site.path("password.txt"), SiteVisitor.PASSWORD);
    site.run("south", "officer add duty --role supervisor --password-file FOLDER/password.txt");
    site.start("east", "south");
    site.agreeOnTerms(
        "--category transit --levels-pattern alternate==alps"
            + " --zone 'alps=Alps=45 N 6 E;48 N 6 E;48 N 11 E;45 N 11 E'");
    site.openLine();
    LocalDate day = LocalDate.now(ZoneOffset.UTC).plusDays(2);

    String tanker = declare(site, "TANKER", TANKER_LEGS, "--start " + day + "T10:00Z");
    String receiver =
        declare(site, "RECEIVER", RECEIVER_LEGS, "--broad --start " + day + "T10:05Z");
    site.run("south", "notice intend " + tanker + " " + receiver);
    Instant soon = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(30);
    String gone = declare(site, "GONE", GONE_LEGS, "--broad --start " + soon);
    site.run("south", "notice ready " + gone);
    site.run("south", "notice take-off " + gone + " now");
    // Bundles before version 3 take the second column as the latitude.
    exportIncident(site, "time,lon,lat\n%s,8.3,47.05\n%s,8.31,47.06\n");

    assertPrivateStateIsWhole(site);
    List<Reading> readings = new ArrayList<>();
    for (String flight : List.of(tanker, receiver, gone)) {
      readings.add(Reading.take(site, "south", "notice show " + flight));
    }
    readings.add(Reading.take(site, "south", "notice levels " + tanker));
    readings.add(Reading.take(site, "east", "terms show"));
    readings.add(
        Reading.take(
            site, "", "proof verify FOLDER/incident.zip --genesis FOLDER/south/genesis.cbor"));
    Reading.saveAll(site, readings);
    site.stop("south", "east");
  }

  /** Starts the site's nodes and runs all checks. */
  static void assertOpensWhole(LineSite site) throws Exception {
    site.relocate();
    site.start("east", "south");
    Reading.assertUnchanged(site, 6);
    assertPrivateStateIsWhole(site);

    // The stored legs can be moved, and the broad sortie still has a private route.
    JsonNode before = awaitFlight(site, "RECEIVER");
    String entity = before.get("entity").asString();
    site.run("south", "notice retime " + entity + " 20");
    JsonNode after =
        site.await("south", "notice show " + entity, each -> each.get("version").asInt() == 2);
    assertThat(startOfRoute(after)).isEqualTo(startOfRoute(before).plusSeconds(1_200));
    assertHasLegs(site, "RECEIVER", "25 min");
    EveryFeatureCheck.assertLineContinues(site);
  }

  private static void assertPrivateStateIsWhole(LineSite site) throws Exception {
    assertHasLegs(site, "TANKER", "40 min");
    assertHasLegs(site, "RECEIVER", "25 min");
    assertHasLegs(site, "GONE", "55 min");
    site.await(
        "south",
        "notice show " + awaitFlight(site, "GONE").get("entity").asString(),
        each -> each.get("broad").hasNonNull("tookOff"));
    site.await(
        "south",
        "notice meetings",
        all -> all.findValuesAsString("intended").equals(List.of("true")));
    String tanker = awaitFlight(site, "TANKER").get("entity").asString();
    assertThat(site.run("south", "notice levels " + tanker).toString())
        .containsIgnoringCase("east");
  }

  /** Asserts that the page of a flight has a table of legs, with a stay of the given length. */
  private static void assertHasLegs(LineSite site, String label, String stay) throws Exception {
    SiteVisitor officer = site.visit("south");
    assertThat(officer.signIn("duty")).isTrue();
    String path = "/notices/" + awaitFlight(site, label).get("entity").asString();
    assertThat(officer.get(path).body()).contains("id=\"legs\"", stay);
  }

  /**
   * Exports an incident with a track to {@code incident.zip}.
   *
   * @param track the format of a CSV file, whose two arguments are the times of its rows
   */
  static void exportIncident(LineSite site, String track) throws IOException {
    Instant end = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    Instant start = end.minusSeconds(10);
    Files.writeString(site.path("track.csv"), track.formatted(start, end));
    String incident =
        site.run("south", "incident open --start %s --end %s Pass Close.".formatted(start, end))
            .get("id")
            .asString();
    site.awaitConfirmedRecord();
    site.run(
        "south",
        "incident seal --sort track --title Track --incident " + incident + " FOLDER/track.csv");
    site.awaitConfirmedRecord();
    site.run("south", "incident keep FOLDER/track.csv");
    site.await(
        "south",
        "incident export --include-withheld --out FOLDER/incident.zip " + incident,
        _ -> true);
  }

  /** Declares one of South's sorties, and returns its entity id. */
  static String declare(LineSite site, String label, String legs, String options)
      throws IOException {
    site.run(
        "south",
        "notice declare --category transit --label %s --route '%s' %s"
            .formatted(label, legs, options));
    site.awaitConfirmedRecord();
    return awaitFlight(site, label).get("entity").asString();
  }

  static JsonNode awaitFlight(LineSite site, String label) throws IOException {
    String entity =
        site.await("south", "notice list", all -> all.findValuesAsString("label").contains(label))
            .valueStream()
            .filter(each -> each.get("label").asString("").equals(label))
            .findFirst()
            .orElseThrow()
            .get("entity")
            .asString();
    return site.run("south", "notice show " + entity);
  }

  static Instant startOfRoute(JsonNode flight) {
    return Instant.parse(flight.at("/broad/privateVolumes/0/start").asString());
  }
}
