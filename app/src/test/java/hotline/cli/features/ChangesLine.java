package hotline.cli.features;

import static hotline.cli.features.SortieLine.awaitFlight;
import static hotline.cli.features.SortieLine.declare;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.PreciseRoutes;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * A small line with the own points, arrangements, take-off times, changes in flight, moved stays
 * and bundles of version 4 that release 0.10.0 introduced. One build writes it, and another must
 * open it within ten minutes of the stored time. East has suspended the line.
 *
 * <p>South has these flights:
 *
 * <ul>
 *   <li>CLIMBING has a corrected take-off time. Its stay has been lengthened, and the suspension
 *       has kept its climb out of the record. The pilot has been told neither.
 *   <li>WAITING has accepted a wait before its take-off.
 *   <li>LATE is broad, and has taken off late, so its route is shifted within its blocks.
 *   <li>RETRACTED is activated, but an officer has retracted its take-off.
 *   <li>MOVED has a stay that the planner has moved, and a stop on the ground.
 *   <li>FIXED is broad, and has a fixed stay and its own rate of descent.
 *   <li>AGREED has an arrangement with a flight of East, and PROPOSED has East's open proposal.
 * </ul>
 */
final class ChangesLine {
  private static final String ROUND_TRIP =
      "%1$s N 6 E [take off 1500 ft, 300 kt%2$s] to %1$s N 9 E [FL220, stay 40 min, 10 NM%3$s]"
          + "%4$s to %1$s N 6 E [FL120, land 1500 ft]";
  private static final String TAKE_OFF_FILE = "took-off.txt";

  private final LineSite site;

  private ChangesLine(LineSite site) {
    this.site = site;
  }

  /** Writes the line into the empty folder of a site, and stops its nodes. */
  static void write(LineSite site) throws Exception {
    site.foundEastSouthLine();
    // With the default margin of time, the delay of LATE would not fit within its blocks.
    PreciseRoutes.setIn(site.path("south"));
    Files.writeString(site.path("password.txt"), SiteVisitor.PASSWORD);
    site.run("south", "officer add duty --role supervisor --password-file FOLDER/password.txt");
    site.start("east", "south");
    site.agreeOnTerms("--category transit");
    site.openLine();
    ChangesLine line = new ChangesLine(site);
    LocalDate day = LocalDate.now(ZoneOffset.UTC).plusDays(2);
    line.listPoints();
    line.moveStay(day);
    line.arrange(day);
    // Only a bundle of version 4 or later omits the point at 0 N 0 E.
    SortieLine.exportIncident(site, "time,lat,lon\n%s,0,0\n%s,47.06,8.31\n");
    line.takeOff();
    line.changeInFlight();
    line.saveReadings();
    site.stop("south", "east");
  }

  /** Starts the site's nodes and runs all checks. */
  static void assertOpensWhole(LineSite site) throws Exception {
    site.relocate();
    site.start("east", "south");
    Reading.assertUnchanged(site, 18);
    ChangesLine line = new ChangesLine(site);
    line.assertTakeOffsAreKnown();
    line.assertUnrecordedChangeCanBeDeclared();
    line.assertLegsAndPointsCanBeUsed();
    line.assertArrangementsContinue();
    line.assertSavedFlightsCanBeLoaded();
    EveryFeatureCheck.assertLineContinues(site);
  }

  private void listPoints() throws IOException {
    site.run("south", "point set HOME '36 N 6 E'");
    site.run("south", "point stretch 'HOME G5 AWAY' '36.2 N 7 E to 36.1 N 8 E'");
    Files.writeString(site.path("points.csv"), "name,latitude,longitude\nAWAY,36,9\n");
    site.run("south", "point load FOLDER/points.csv");
  }

  private void moveStay(LocalDate day) throws Exception {
    String stop = " to 37.4 N 8 E [FL220, land 1500 ft, stay 20 min]";
    String moved =
        declare(
            site, "MOVED", ROUND_TRIP.formatted(38, "", "", stop), "--start " + day + "T14:00Z");
    declare(
        site,
        "FIXED",
        ROUND_TRIP.formatted(34, ", descent 900 ft/min", ", fixed", ""),
        "--broad --start " + day + "T06:00Z");
    declareArea("east", "'38 N 9.37 E' --floor FL050 --ceiling FL400", day + "T13:00Z", 240);
    awaitExactConflicts("south", 1);
    assertThat(site.run("south", "conflict resolve --move-stays").findValues("stay")).hasSize(1);
    assertThat(page("/plan")).contains("min less flying time", "no borders, threats or fuel");
    site.run("south", "conflict resolve --move-stays --apply");
    site.await("south", "notice show " + moved, each -> each.get("version").asInt() == 2);
    awaitExactConflicts("south", 0);
    site.run("south", "conflict lock --stays " + moved);
  }

  private void arrange(LocalDate day) throws IOException {
    String agreed = "'32 N 5 E' --floor FL130 --ceiling FL180";
    declareArea("east", agreed, day + "T10:00Z", 60);
    declareArea("south", agreed + " --label AGREED", day + "T10:00Z", 60);
    String conflict = awaitExactConflicts("south", 1).at("/0/reference").asString();
    awaitExactConflicts("east", 1);
    site.run("south", "arrangement propose " + conflict + " levels FL160 FL150");
    site.run("east", "arrangement agree " + awaitProposal(site, "east"));

    String proposed = "'32 N 7 E' --floor FL130 --ceiling FL180";
    declareArea("east", proposed, day + "T12:00Z", 60);
    declareArea("south", proposed + " --label PROPOSED", day + "T12:00Z", 60);
    awaitExactConflicts("south", 2);
    conflict =
        awaitExactConflicts("east", 2)
            .valueStream()
            .filter(each -> !each.hasNonNull("arrangement"))
            .findFirst()
            .orElseThrow()
            .get("reference")
            .asString();
    site.run("east", "arrangement propose " + conflict + " words 'East stays north of 32 N.'");
    awaitProposal(site, "south");
  }

  private void takeOff() throws IOException {
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    Instant start = now.minusSeconds(120);
    // Blocks end on a quarter of an hour. This stay ends the route early in one, so the delay fits.
    long stayMinutes = 54 - start.getEpochSecond() / 60 % 15;
    String legs = ROUND_TRIP.formatted(42, "", "", "").replace("stay 40", "stay " + stayMinutes);
    String late = declare(site, "LATE", legs, "--broad --start " + start);
    Instant planned = startOfRoute("LATE");
    site.run("south", "notice ready " + late);
    site.run("south", "notice take-off " + late + " now");
    assertThat(startOfRoute("LATE")).isAfter(planned.plusSeconds(100));
    assertThat(awaitFlight(site, "LATE").get("version").asInt()).as("a local shift").isOne();

    String retracted =
        declare(site, "RETRACTED", ROUND_TRIP.formatted(44, "", "", ""), "--start " + now);
    site.run("south", "notice activate " + retracted);
    site.awaitConfirmedRecord();
    assertThat(site.run("south", "notice took-off " + retracted)).hasSize(1);
    site.run("south", "notice took-off " + retracted + " none");

    declareArea("east", "'40 N 6 E' --floor GND --ceiling FL400", now.toString(), 12);
    String waiting =
        declare(site, "WAITING", ROUND_TRIP.formatted(40, "", "", ""), "--start " + now);
    assertThat(site.attempt("south", "notice ready " + waiting).out()).contains("\"WAIT\"");
    site.run("south", "notice take-off " + waiting + " wait");
    site.awaitConfirmedRecord();
  }

  private void changeInFlight() throws IOException {
    Instant planned = Instant.now().truncatedTo(ChronoUnit.MINUTES).minus(Duration.ofMinutes(40));
    String flight =
        declare(site, "CLIMBING", ROUND_TRIP.formatted(46, "", "", ""), "--start " + planned);
    site.run("south", "notice activate " + flight);
    site.awaitConfirmedRecord();
    Instant tookOff = planned.plus(Duration.ofMinutes(3));
    site.run("south", "notice took-off " + flight + " " + tookOff);
    Files.writeString(site.path(TAKE_OFF_FILE), tookOff.toString());
    site.run("south", "notice change " + flight + " stay --minutes 10");
    site.run("south", "notice take-off " + flight + " now");
    site.awaitConfirmedRecord();

    site.run("east", "status suspend Exercise.");
    site.awaitConfirmedRecord();
    var _ = site.attempt("south", "notice change " + flight + " level --level FL280-290");
    site.run("south", "notice take-off " + flight + " now");
    awaitStage("CLIMBING", "CHANGE_NOT_RECORDED");
    site.awaitConfirmedRecord();
  }

  private void saveReadings() throws IOException {
    List<Reading> readings = new ArrayList<>();
    for (String label : List.of("CLIMBING", "WAITING", "LATE", "RETRACTED", "MOVED", "FIXED")) {
      readings.add(Reading.take(site, "south", "notice show " + entityOf(label)));
    }
    for (String label : List.of("CLIMBING", "WAITING", "LATE", "RETRACTED")) {
      readings.add(Reading.take(site, "south", "notice took-off " + entityOf(label)));
    }
    for (String command :
        List.of(
            "notice take-offs",
            "notice instructions",
            "point list",
            "conflict locks",
            "arrangement list")) {
      readings.add(Reading.take(site, "south", command));
    }
    readings.add(Reading.take(site, "east", "arrangement list"));
    readings.add(Reading.take(site, "east", "notice show " + entityOf("LATE")));
    readings.add(
        Reading.take(
            site, "", "proof verify FOLDER/incident.zip --genesis FOLDER/south/genesis.cbor"));
    Reading.saveAll(site, readings);
    site.run("south", "notice save --out FOLDER/notices.json");
  }

  private void assertTakeOffsAreKnown() throws IOException {
    assertThat(tookOff("CLIMBING")).containsExactly(Instant.parse(site.read(TAKE_OFF_FILE)));
    assertThat(awaitFlight(site, "RETRACTED").get("state").asString()).isEqualTo("ACTIVATED");
    assertThat(tookOff("RETRACTED")).isEmpty();
    awaitStage("WAITING", "WAITING");
    assertThat(tookOff("WAITING")).isEmpty();
    JsonNode late = awaitFlight(site, "LATE");
    assertThat(tookOff("LATE"))
        .containsExactly(Instant.parse(late.at("/broad/tookOff").asString()));
    assertThat(late.get("version").asInt()).isOne();
  }

  private void assertUnrecordedChangeCanBeDeclared() throws IOException {
    awaitStage("CLIMBING", "CHANGE_NOT_RECORDED");
    assertThat(site.run("south", "notice instructions").toString())
        .contains("hold at", "flight level 280 to flight level 290");
    JsonNode before = awaitFlight(site, "CLIMBING");
    int version = before.get("version").asInt();
    assertThat(before.get("volumes").toString()).doesNotContain("FL290");

    String flight = before.get("entity").asString();
    site.run("east", "status restore");
    site.awaitConfirmedRecord();
    assertThat(site.attempt("south", "notice shift --feet 1000 " + flight).code()).isOne();
    site.run("south", "notice change " + flight + " declare");
    site.run("south", "notice take-off " + flight + " now");
    JsonNode after =
        site.await(
            "south", "notice show " + flight, each -> each.get("version").asInt() == version + 1);
    assertThat(after.get("volumes").toString()).contains("FL290");
    assertThat(site.run("south", "notice take-offs").toString()).doesNotContain("CLIMBING");
  }

  private void assertLegsAndPointsCanBeUsed() throws Exception {
    for (String label : List.of("MOVED", "FIXED")) {
      String flight = entityOf(label);
      assertThat(page("/notices/" + flight)).contains("id=\"legs\"", "40 min");
    }
    assertThat(page("/notices/" + entityOf("FIXED") + "/amend")).contains("descent 900", "fixed");
    assertThat(site.run("south", "conflict locks").findValuesAsString("stays")).contains("true");
    declareArea("south", "AWAY --floor FL100 --ceiling FL120 --label NAMED", "+600", 10);
    assertThat(awaitFlight(site, "NAMED").at("/volumes/0/outlineLatLngNanodegrees").toString())
        .isEqualTo("[36000000000,9000000000]");
  }

  private void assertArrangementsContinue() throws IOException {
    site.run("south", "arrangement agree " + awaitProposal(site, "south"));
    for (String party : List.of("south", "east")) {
      site.await(
          party,
          "arrangement list",
          all ->
              all.valueStream()
                  .map(each -> each.at("/arrangement/state").asString(""))
                  .toList()
                  .equals(List.of("AGREED", "AGREED")));
    }
  }

  /** Lets East stand in for South's node on a later line. */
  private void assertSavedFlightsCanBeLoaded() throws IOException {
    site.run("east", "notice load FOLDER/notices.json");
    String copy =
        site.run("east", "notice list")
            .valueStream()
            .filter(each -> each.path("label").asString("").equals("CLIMBING"))
            .findFirst()
            .orElseThrow()
            .get("entity")
            .asString();
    assertThat(site.run("east", "notice took-off " + copy).findValuesAsString("at"))
        .containsExactly(site.read(TAKE_OFF_FILE));
    assertThat(site.run("east", "notice take-offs").findValuesAsString("stage"))
        .containsOnlyOnce("WAITING");
  }

  private void declareArea(String party, String placeAndLevels, String start, int minutes)
      throws IOException {
    site.run(
        party,
        "notice declare --category transit --radius 5NM --at %s --start %s --end 'for %d min'"
            .formatted(placeAndLevels, start, minutes));
    site.awaitConfirmedRecord();
  }

  private JsonNode awaitExactConflicts(String party, int count) throws IOException {
    return site.await(
        party,
        "conflict list",
        all ->
            all.size() == count
                && all.valueStream()
                    .allMatch(each -> each.get("certainty").asString().equals("EXACT")));
  }

  /** Waits until a party lists an open proposal, and returns its id. */
  static String awaitProposal(LineSite site, String party) throws IOException {
    return findOpenProposals(
            site.await(party, "arrangement list", all -> !findOpenProposals(all).isEmpty()))
        .getFirst();
  }

  private static List<String> findOpenProposals(JsonNode conflicts) {
    return conflicts
        .valueStream()
        .flatMap(each -> List.of(each.path("arrangement"), each.path("proposal")).stream())
        .filter(each -> each.path("state").asString("").equals("PROPOSED"))
        .map(each -> each.get("id").asString())
        .toList();
  }

  private void awaitStage(String label, String stage) throws IOException {
    site.await(
        "south",
        "notice take-offs",
        all ->
            all.valueStream()
                .anyMatch(each ->
                    each.get("name").asString().equals(label)
                        && each.get("stage").asString().equals(stage)));
  }

  private List<Instant> tookOff(String label) throws IOException {
    return site.run("south", "notice took-off " + entityOf(label)).findValuesAsString("at").stream()
        .map(Instant::parse)
        .toList();
  }

  private Instant startOfRoute(String label) throws IOException {
    return SortieLine.startOfRoute(awaitFlight(site, label));
  }

  private String entityOf(String label) throws IOException {
    return awaitFlight(site, label).get("entity").asString();
  }

  private String page(String path) throws Exception {
    SiteVisitor officer = site.visit("south");
    assertThat(officer.signIn("duty")).isTrue();
    return officer.get(path).body();
  }
}
