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
 * A small line with the strips and releases that release 0.7.0 introduced. One build writes it, and
 * another must open it.
 *
 * <p>South has a strip in every state, and an officer has released three aircraft. The loss of one
 * aircraft and the emergency of another are unacknowledged. South's node has also set a damaged
 * database aside.
 */
final class StripLine {
  private static final int RECORDING_SECONDS = 300;

  /** The second at which the aircraft that land or vanish do so. */
  private static final int ARRIVAL_SECOND = 12;

  private static final String SETTINGS =
      """

      [aircraft]
      ours = ["MISSING", "GONE", "APPROACH", "LANDED", "RELEASED", "MAYDAY"]

      [alerts]
      sound = "all"

      [feeds.tower]
      start = false
      """;

  private static final String RECORDING_SETTINGS =
      """
      kind = "recording"
      at = "tower.csv"
      coasting = "10s"
      lost = "15s"
      """;

  /**
   * The feed with which the line is stored. It is never started, and its limit keeps the airborne
   * aircraft from being lost during a test. A stopped recording would close their strips.
   */
  private static final String RECEIVER_SETTINGS =
      """
      kind = "sbs"
      at = "127.0.0.1:1"
      lost = "3600s"
      """;

  /** The aircraft near Zurich is on its approach, and the one that lands is over the sea. */
  private static final List<Aircraft> AIRCRAFT =
      List.of(
          new Aircraft("LEADER", 46, 2, 12_000, 120, 0, Event.NONE),
          new Aircraft("ENDED", 45, 2, 12_000, 120, 0, Event.NONE),
          new Aircraft("FINISHED", 44, 2, 12_000, 120, 0, Event.NONE),
          new Aircraft("RELEASED", 46, 4, 12_000, 120, 0, Event.NONE),
          new Aircraft("MAYDAY", 45, 4, 12_000, 120, 0, Event.EMERGENCY),
          new Aircraft("MISSING", 46, 6, 12_000, 120, 0, Event.LOSS),
          new Aircraft("GONE", 45, 6, 12_000, 120, 0, Event.LOSS),
          new Aircraft("APPROACH", 47.41, 8.55, 2_700, 120, -1_200, Event.LOSS),
          new Aircraft("LANDED", 42.5, 5, 200, 30, 0, Event.LANDING));

  /** The stored strips, as {@link #summarise} returns them. */
  private static final List<String> STRIPS =
      List.of(
          "APPROACH NOT_SEEN PRESUMED_LANDED",
          "ENDED AIRBORNE ENDED",
          "GONE EXPECTED",
          "LANDED LANDED",
          "LEADER AIRBORNE ACTIVATED",
          "MAYDAY AIRBORNE",
          "MISSING NOT_SEEN",
          "RELEASED AIRBORNE released",
          "WINGMAN EXPECTED ACTIVATED");

  private static final List<String> ITEM_KINDS =
      List.of("OWN_AIRCRAFT_LOST", "OWN_AIRCRAFT_EMERGENCY", "EXPECTED_LOSSES");

  private enum Event {
    NONE,
    EMERGENCY,
    LOSS,
    LANDING
  }

  /** An aircraft that flies due north. */
  private record Aircraft(
      String callsign, double latDeg, double lonDeg, int feet, int knots, int fpm, Event event) {
    String rowAt(int second) {
      return String.format(
          Locale.ROOT,
          "%d,4b000%d,%s,%.5f,%.5f,%d,%d,0,%d,%b,%s",
          1_800_000_000 + second,
          AIRCRAFT.indexOf(this) + 1,
          callsign,
          latDeg + knots * second / 216_000.0,
          lonDeg,
          feet + fpm * second / 60,
          knots,
          fpm,
          event == Event.LANDING && second >= ARRIVAL_SECOND,
          event == Event.EMERGENCY ? "7700" : "7000");
    }
  }

  private StripLine() {}

  /** Writes the line into the empty folder of a site, and stops its nodes. */
  static void write(LineSite site) throws Exception {
    site.foundEastSouthLine();
    writeRecording(site);
    site.edit("south/hotline.toml", text -> text + SETTINGS + RECORDING_SETTINGS);
    site.start("east", "south");
    site.agreeOnTerms("--category transit");
    site.openLine();
    flyAndRelease(site);
    site.stop("south");

    // The readings are taken after a restart, when the aircraft no longer move.
    site.edit("south/hotline.toml", text -> text.replace(RECORDING_SETTINGS, RECEIVER_SETTINGS));
    Files.writeString(site.path("south/tracks.db"), "This is not a database.\n".repeat(200));
    site.start("south");
    assertStoredStateIsShown(site);
    Reading.saveAll(
        site,
        List.of(
            Reading.take(site, "south", "aircraft list"),
            Reading.take(site, "south", "aircraft releases")));
    site.stop("south", "east");
  }

  /** Starts the site's nodes and runs all checks. */
  static void assertOpensWhole(LineSite site) throws Exception {
    site.relocate();
    site.start("east", "south");
    assertStoredStateIsShown(site);
    Reading.assertUnchanged(site, 2);

    // A stored strip can be released, and its successor gets a number that has never been used.
    long lastNumber = highestNumberOf(site.run("south", "aircraft list"));
    site.run("south", "aircraft release --officer Bea MISSING");
    site.run("south", "aircraft release-expected --officer Bea");
    JsonNode strips =
        site.await(
            "south",
            "aircraft list",
            all -> summarise(all).containsAll(List.of("APPROACH EXPECTED", "MISSING EXPECTED")));
    assertThat(highestNumberOf(strips)).isEqualTo(lastNumber + 2);
    site.await(
        "south",
        "status todo",
        all ->
            ITEM_KINDS.stream()
                .filter(all.findValuesAsString("kind")::contains)
                .toList()
                .equals(List.of("OWN_AIRCRAFT_EMERGENCY")));
    assertThat(site.run("south", "aircraft releases").findValuesAsString("name"))
        .containsExactly("APPROACH", "MISSING", "GONE", "FINISHED", "RELEASED");
    EveryFeatureCheck.assertLineContinues(site);
  }

  private static void assertStoredStateIsShown(LineSite site) throws IOException {
    JsonNode strips = site.await("south", "aircraft list", all -> summarise(all).equals(STRIPS));
    assertThat(strips.at("/0/words").asString())
        .as("the last position of the missing aircraft")
        .contains("46°00.4'N 006°00.0'E", "12000 ft");
    assertThat(site.run("south", "aircraft releases").valueStream())
        .map(each -> join(each, "/name", "/state", "/officer"))
        .containsExactly("GONE NOT_SEEN Ann", "FINISHED AIRBORNE Ann", "RELEASED AIRBORNE Ann");
    site.await(
        "south", "status todo", all -> all.findValuesAsString("kind").containsAll(ITEM_KINDS));
    site.await("south", "status show", status -> status.toString().contains("database-damaged"));
  }

  private static void flyAndRelease(LineSite site) throws IOException {
    activateFlight(site, "LEADER", "--at '46 N 2 E' --member WINGMAN");
    String ended = activateFlight(site, "ENDED", "--at '45 N 2 E'");
    String finished = activateFlight(site, "FINISHED", "--at '44 N 2 E'");
    site.run("south", "feed start tower");
    site.await("south", "aircraft list", all -> summarise(all).contains("GONE NOT_SEEN"));
    site.run("south", "notice end " + ended);
    site.run("south", "aircraft release --officer Ann RELEASED");
    site.run("south", "aircraft end-and-release --officer Ann " + finished);
    site.run("south", "aircraft release --officer Ann GONE");
    site.await("south", "aircraft list", all -> summarise(all).equals(STRIPS));
    site.awaitConfirmedRecord();
  }

  private static String activateFlight(LineSite site, String label, String options)
      throws IOException {
    return Rules4Line.activateFlight(site, "south", label, "--radius 20NM " + options);
  }

  private static void writeRecording(LineSite site) throws IOException {
    List<String> rows = new ArrayList<>();
    rows.add(
        "time_s,icao24,callsign,lat_deg,lon_deg,baro_alt_ft,ground_speed_kt,track_deg,"
            + "vertical_rate_fpm,on_ground,squawk");
    for (int second = 0; second < RECORDING_SECONDS; second++) {
      for (Aircraft each : AIRCRAFT) {
        if (each.event() != Event.LOSS || second <= ARRIVAL_SECOND) {
          rows.add(each.rowAt(second));
        }
      }
    }
    Files.write(site.path("south/tower.csv"), rows);
  }

  /** Returns the name and state of each strip, with its expected loss and its flight's state. */
  private static List<String> summarise(JsonNode strips) {
    return strips
        .valueStream()
        .map(each ->
            join(each, "/name", "/state", "/expectedLoss", "/flight/state")
                + (each.get("released").asBoolean() ? " released" : ""))
        .sorted()
        .toList();
  }

  private static String join(JsonNode object, String... pointers) {
    return Stream.of(pointers)
        .map(object::at)
        .filter(JsonNode::isString)
        .map(JsonNode::asString)
        .collect(Collectors.joining(" "));
  }

  private static long highestNumberOf(JsonNode strips) {
    return strips.valueStream().mapToLong(each -> each.get("number").asLong()).max().orElseThrow();
  }
}
