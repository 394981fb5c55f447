package hotline.cli.features;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.PreciseRoutes;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * A small line with the broad and retimed flights that release 0.8.0 introduced. One build writes
 * it, and another must open it.
 *
 * <p>South has a retimed broad flight, one that it imported from a sheet, one that it has made
 * exact, and an exact flight that is under way and retimed. East's flight conflicts with the blocks
 * of the first, but not with its route.
 */
final class BroadLine {
  /** These digits occur in the routes of the broad flights, and in no other volume. */
  private static final String SECRET = "1234";

  private static final String SHEET_HEADINGS =
      "ref;call sign;category;date;start;end;where;radius;floor;ceiling\n";

  private BroadLine() {}

  /** Writes the line into the empty folder of a site, and stops its nodes. */
  static void write(LineSite site) throws Exception {
    site.foundEastSouthLine();
    // The checks search the volumes for the route's coordinates. A precise route has them in its
    // paths, whereas a route with a width has only the corners of its blocks.
    PreciseRoutes.setIn(site.path("south"));
    site.start("east", "south");
    site.agreeOnTerms("--category transit");
    site.openLine();
    LocalDate day = LocalDate.now(ZoneOffset.UTC).plusDays(2);

    String route = declareBroad(site, "ROUTE", "47." + SECRET, day + "T10");
    site.run("south", "notice retime " + route + " 20");
    site.run(
        "south", "notice exact --confirm " + declareBroad(site, "OPENED", "45.1", day + "T12"));
    String late = Rules4Line.activateFlight(site, "south", "LATE", "--at '43 N 2 E' --radius 5NM");
    site.run("south", "notice retime " + late + " 7");
    Files.writeString(
        site.path("plan.csv"),
        SHEET_HEADINGS
            + "1;SHEET;transit;%s;14:00;14:30;44.%s N 8.3 E;2 NM;FL080;FL100\n"
                .formatted(day, SECRET));
    site.run(
        "south", "notice import --declare --map zone=UTC --map disclosure=broad FOLDER/plan.csv");
    site.awaitConfirmedRecord();
    site.run(
        "east",
        "notice declare --category transit --at '47.38 N 7.7 E' --radius 2NM --floor FL119"
            + " --ceiling FL121 --start %1$sT10:20Z --end %1$sT10:40Z".formatted(day));
    assertOnlyBlocksAreDisclosed(site);

    site.awaitConfirmedRecord();
    Reading.saveAll(
        site,
        List.of(
            Reading.take(site, "south", "notice list --all"),
            Reading.take(site, "south", "notice show " + route),
            Reading.take(site, "south", "notice show " + late),
            Reading.take(site, "east", "notice show " + route)));
    site.stop("south", "east");
  }

  /** Starts the site's nodes and runs all checks. */
  static void assertOpensWhole(LineSite site) throws Exception {
    site.relocate();
    site.start("east", "south");
    Reading.assertUnchanged(site, 4);
    assertOnlyBlocksAreDisclosed(site);
    assertThat(awaitFlight(site, "OPENED", 2).hasNonNull("broad")).isFalse();
    assertThat(awaitFlight(site, "LATE", 2).get("state").asString()).isEqualTo("ACTIVATED");

    // The stored route can be retimed again, and remains private.
    JsonNode before = awaitFlight(site, "ROUTE", 2);
    site.run("south", "notice retime " + before.get("entity").asString() + " 3");
    assertThat(startOfRoute(awaitFlight(site, "ROUTE", 3)))
        .isEqualTo(startOfRoute(before).plusSeconds(180));

    // The sheet is still imported as broad, although the command does not say so.
    assertThat(site.run("south", "notice import FOLDER/plan.csv").toString()).contains("UNCHANGED");
    site.edit(
        "plan.csv",
        text ->
            text
                + text.replace(SHEET_HEADINGS, "")
                    .replace("1;SHEET", "2;ADDED")
                    .replace("8.3 E", "3.3 E"));
    site.run("south", "notice import --declare FOLDER/plan.csv");
    assertHasPrivateRoute(awaitFlight(site, "ADDED", 1));
    site.awaitConfirmedRecord();
    assertOnlyBlocksAreDisclosed(site);
    EveryFeatureCheck.assertLineContinues(site);
  }

  /** Asserts that East has the blocks of the flight with which it conflicts, and no route. */
  private static void assertOnlyBlocksAreDisclosed(LineSite site) throws Exception {
    assertHasPrivateRoute(awaitFlight(site, "SHEET", 1));
    JsonNode flight = awaitFlight(site, "ROUTE", 2);
    assertHasPrivateRoute(flight);
    String entity = flight.get("entity").asString();
    site.await(
        "east", "notice show " + entity, each -> each.get("volumes").equals(flight.get("volumes")));
    for (String party : List.of("south", "east")) {
      site.await(
          party,
          "conflict list",
          all -> all.findValuesAsString("certainty").equals(List.of("EXACT")));
    }
    assertThat(site.run("east", "notice list --all").findValues("volumes").toString())
        .doesNotContain(SECRET);
    JsonNode given =
        site.visit("south")
            .call(site.read("south/api.token"), "notices/" + entity + "/disclosures", null);
    assertThat(given.findValuesAsString("party")).containsOnly("east");
    assertThat(given.findValuesAsString("broad")).containsOnly("true");
  }

  private static void assertHasPrivateRoute(JsonNode flight) {
    assertThat(flight.at("/broad/privateVolumes").toString()).contains(SECRET);
    assertThat(flight.get("volumes").toString()).doesNotContain(SECRET);
  }

  /** Declares a broad flight along a parallel within an hour, and returns its reference. */
  private static String declareBroad(LineSite site, String label, String latitude, String hour)
      throws IOException {
    site.run(
        "south",
        "notice declare --broad --category transit --level FL120 --label "
            + label
            + " --route '%1$s N 7.1 E to %1$s N 8.3 E'".formatted(latitude)
            + " --start %1$s:07Z --end %1$s:19Z".formatted(hour));
    site.awaitConfirmedRecord();
    return awaitFlight(site, label, 1).get("reference").asString();
  }

  /** Waits until one of South's flights has at least the given version, and returns it. */
  private static JsonNode awaitFlight(LineSite site, String label, int versionMin)
      throws IOException {
    String entity =
        site.await("south", "notice list", all -> all.findValuesAsString("label").contains(label))
            .valueStream()
            .filter(each -> each.get("label").asString("").equals(label))
            .findFirst()
            .orElseThrow()
            .get("entity")
            .asString();
    return site.await(
        "south", "notice show " + entity, each -> each.get("version").asInt() >= versionMin);
  }

  private static Instant startOfRoute(JsonNode flight) {
    return Instant.parse(flight.at("/broad/privateVolumes/0/start").asString());
  }
}
