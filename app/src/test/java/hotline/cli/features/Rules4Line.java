package hotline.cli.features;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * A small line under rules 4, with the stored data that release 0.5.0 introduced. One build writes
 * it, and another must open it.
 *
 * <p>The terms have a zone whose minima have levels. East hosts the line, and sends a STOP with
 * details and three keep-outs: one in three versions, one that South stops checking, and one that
 * is lifted. South has a formation in the first keep-out, and pilots who have yet to be told.
 */
final class Rules4Line {
  private static final String AREA = " --at '47.05 N 8.3 E' --ceiling FL250 --radius ";
  private static final String INSTRUCTIONS_FILE = "instructions.txt";

  private Rules4Line() {}

  /** Writes the line into the empty folder of a site, and stops its nodes. */
  static void write(LineSite site) throws Exception {
    site.foundEastSouthLine();
    site.start("east", "south");
    site.agreeOnTerms(
        "--category transit --zone 'valley=Valley=46 N 9 E;47 N 9 E;47 N 10 E"
            + "=0.5 NM=250 ft=SFC to FL050'");
    site.openLine();
    activateFlight(
        site,
        "south",
        "VIPER1",
        "--radius 2NM --at '47.05 N 8.3 E' --member VIPER2 --member 4b0003");
    activateFlight(site, "south", "TOLD", "--radius 2NM --at '47.3 N 8.3 E'");
    site.run(
        "south",
        "notice shift --feet 2000 "
            + activateFlight(site, "south", "MOVED", "--radius 2NM --at '50 N 8 E'"));
    sendKeepOuts(site);
    String stop = send(site, "stop Now.");
    send(site, "message details --at '46.5 N 8.5 E' " + stop + " 'Two jets.'");
    site.awaitConfirmedRecord();

    JsonNode told =
        callSouth(site, "pilot-instructions")
            .valueStream()
            .filter(each -> each.get("name").asString().equals("TOLD"))
            .findFirst()
            .orElseThrow();
    site.visit("south")
        .call(
            site.read("south/api.token"),
            "pilot-instructions/confirm",
            "{\"ids\": [" + told.get("id") + "]}");
    Files.write(
        site.path(INSTRUCTIONS_FILE),
        callSouth(site, "pilot-instructions").findValuesAsString("id"));
    Reading.saveAll(
        site,
        List.of(
            Reading.take(site, "south", "terms show"),
            Reading.take(site, "south", "keep-out list"),
            Reading.take(site, "east", "keep-out list"),
            Reading.take(site, "south", "message open")));
    site.stop("south", "east");
  }

  /** Starts the site's nodes and runs all checks. */
  static void assertOpensWhole(LineSite site) throws Exception {
    site.relocate();
    site.start("east", "south");
    Reading.assertUnchanged(site, 4);
    assertThat(site.run("south", "rules").get("inForce").asInt()).isEqualTo(4);
    assertThat(site.run("south", "keep-out list").findValuesAsString("check"))
        .hasSize(2)
        .containsOnlyOnce("STOPPED");
    JsonNode instructions = callSouth(site, "pilot-instructions");
    assertThat(instructions.findValuesAsString("name")).containsExactly("VIPER1", "MOVED");
    assertThat(instructions.findValuesAsString("id"))
        .isEqualTo(site.read(INSTRUCTIONS_FILE).lines().toList());
    String leader = instructions.at("/0/entity").asString();
    assertThat(callSouth(site, "notices/" + leader + "/flown-by").path("members").toString())
        .isEqualToIgnoringCase("[\"VIPER2\",\"4b0003\"]");

    // The stored keep-out can be changed again, and one lifting ends all its versions.
    String changed = send(site, "keep-out change" + AREA + "35NM " + site.read("keep-out.txt"));
    site.await(
        "south", "keep-out list", all -> all.size() == 2 && all.toString().contains(changed));
    site.run("east", "message lift " + changed);
    site.await(
        "south",
        "keep-out list",
        all -> all.findValuesAsString("check").equals(List.of("STOPPED")));
    EveryFeatureCheck.assertLineContinues(site);
  }

  /** Declares and activates a flight, and returns its reference. */
  static String activateFlight(LineSite site, String party, String label, String options)
      throws IOException {
    site.run(
        party,
        "notice declare --category transit --floor FL100 --ceiling FL140 --end +120"
            + " --start %s --label %s %s"
                .formatted(Instant.now().truncatedTo(ChronoUnit.SECONDS), label, options));
    String flight =
        site.await(party, "notice list", all -> all.findValuesAsString("label").contains(label))
            .valueStream()
            .filter(each -> each.get("label").asString().equals(label))
            .findFirst()
            .orElseThrow()
            .get("reference")
            .asString();
    site.run(party, "notice activate " + flight);
    site.awaitConfirmedRecord();
    return flight;
  }

  private static void sendKeepOuts(LineSite site) throws IOException {
    String id = send(site, "keep-out send" + AREA + "20NM");
    id = send(site, "keep-out change" + AREA + "25NM --end 'for 2 h' " + id);
    id = send(site, "keep-out change" + AREA + "30NM --end 'for 4 h' " + id);
    Files.writeString(site.path("keep-out.txt"), id);
    String polygon = send(site, "keep-out send --at '44 N 3 E' --at '45 N 3 E' --at '45 N 4 E'");
    String corridor = send(site, "keep-out send --at '42 N 3 E' --at '42 N 4 E' --radius 5NM");
    site.await("south", "keep-out list", all -> all.toString().contains(corridor));
    site.awaitConfirmedRecord();
    site.run("south", "message answer " + id + " wilco");
    site.run("south", "keep-out stop-checking --officer duty " + polygon);
    site.run("east", "message lift " + corridor);
    site.await("south", "keep-out list", all -> all.size() == 2);
  }

  private static String send(LineSite site, String command) throws IOException {
    return site.run("east", command).get("id").asString();
  }

  private static JsonNode callSouth(LineSite site, String path) throws Exception {
    return site.visit("south").call(site.read("south/api.token"), path, null);
  }
}
