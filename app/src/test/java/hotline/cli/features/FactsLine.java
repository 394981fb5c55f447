package hotline.cli.features;

import static hotline.cli.features.SortieLine.awaitFlight;
import static hotline.cli.features.SortieLine.declare;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;

/**
 * A small line with the facts of flights, queued changes, renewed areas, recovery copy and bundles
 * of version 5 that release 0.11.0 introduced. One build writes it, and another must open it within
 * ten minutes of the stored time.
 *
 * <p>South has these flights:
 *
 * <ul>
 *   <li>FOLLOWED left late, and the node has activated and amended it from its track.
 *   <li>QUEUED has a climb that waits in the outbox, because the host was stopped.
 *   <li>A1234/27 is a permanent daily area. Its first period was imported, and the node has
 *       declared the others.
 *   <li>LOWER is a sortie that has agreed to stay below a flight of East.
 * </ul>
 */
final class FactsLine {
  private static final String ROUND_TRIP =
      "%1$s N 6 E [take off 1500 ft, 300 kt] to %1$s N 9 E [%2$s, stay 40 min, 10 NM]"
          + " to %1$s N 6 E [FL120, land 1500 ft]";
  private static final String AREA = "A1234/27";
  private static final String FEED_SETTINGS =
      """

      [feeds.tower]
      start = false
      kind = "recording"
      at = "tower.csv"
      """;

  private final LineSite site;

  private FactsLine(LineSite site) {
    this.site = site;
  }

  /** Writes the line into the empty folder of a site, and stops its nodes. */
  static void write(LineSite site) throws Exception {
    site.foundEastSouthLine();
    FactsLine line = new FactsLine(site);
    line.writeRecording();
    site.edit("south/hotline.toml", text -> text + FEED_SETTINGS);
    site.start("east", "south");
    site.agreeOnTerms("--category transit");
    site.openLine();
    LocalDate tomorrow = LocalDate.now(ZoneOffset.UTC).plusDays(1);
    line.importArea(tomorrow);
    line.arrangeLevels(tomorrow);
    // A bundle of version 5 reads this heading as a longitude west.
    SortieLine.exportIncident(site, "time,Lat W84,Lon W84\n%s,47.05,8.3\n%s,47.06,8.31\n");
    line.awaitRenewal();
    line.followTrack();
    line.queueChange();
    line.saveReadings();
    line.awaitRecoveryCopy();
    site.stop("south");
  }

  /** Starts the site's nodes and runs all checks. */
  static void assertOpensWhole(LineSite site) throws Exception {
    site.relocate();
    site.start("south");
    Reading.assertUnchanged(site, 8);
    new FactsLine(site).assertLineContinues();
  }

  /** Replaces South's database by its first page, and checks that the copy restores the flights. */
  static void assertRecoversFromCopy(LineSite site) throws Exception {
    Path database = site.path("south/private.db");
    Files.write(database, Arrays.copyOf(Files.readAllBytes(database), 4096));
    site.relocate();
    site.start("south");
    new FactsLine(site).assertLineContinues();
  }

  /** Writes ten minutes in which FOLLOWED climbs eastwards from its airfield. */
  private void writeRecording() throws IOException {
    List<String> rows = new ArrayList<>();
    rows.add(
        "time_s,icao24,callsign,lat_deg,lon_deg,baro_alt_ft,ground_speed_kt,track_deg,"
            + "vertical_rate_fpm");
    for (int second = 10; second < 600; second++) {
      double longitude = 6 + 300.0 * second / 3600 / 60 / Math.cos(Math.toRadians(42));
      rows.add(
          String.format(
              Locale.ROOT,
              "%d,4b0001,FOLLOWED,42,%.5f,%d,300,90,1800",
              1_800_000_000 + second,
              longitude,
              1500 + 30 * second));
    }
    Files.write(site.path("south/tower.csv"), rows);
  }

  private void importArea(LocalDate firstDay) throws Exception {
    String day = firstDay.format(DateTimeFormatter.ofPattern("uuMMdd", Locale.ROOT));
    Files.writeString(
        site.path("notam.txt"),
        """
        A1234/27 NOTAMN
        Q) LSAS/QRDCA/IV/BO/W/000/250/3400N00800E010
        A) LSAS B) %s0700 C) PERM
        D) DAILY 0700-1500
        E) DANGER AREA ACTIVATED RADIUS 10NM CENTRED ON 3400N00800E.
        F) GND G) FL250
        """
            .formatted(day));
    JsonNode review = site.run("south", "notice import --horizon 3d FOLDER/notam.txt");
    String firstPeriod = review.at("/items/0/declare").toString();
    JsonNode reply = site.visit("south").call(site.read("south/api.token"), "notices", firstPeriod);
    assertThat(reply.has("id")).as("%s for %s", reply, review).isTrue();
    site.awaitConfirmedRecord();
  }

  /** Waits for the node, which leaves an importing client two minutes for the other periods. */
  private void awaitRenewal() throws IOException {
    Await.atMost(Duration.ofMinutes(5))
        .pollingEvery(Duration.ofSeconds(2))
        .until(() -> periodsOf(site.run("south", "notice list")).size() >= 6, "the renewal");
    site.awaitConfirmedRecord();
  }

  private void arrangeLevels(LocalDate day) throws IOException {
    site.run(
        "east",
        "notice declare --category transit --radius 5NM --at '38 N 9 E' --floor FL210"
            + " --ceiling FL260 --end 'for 45 min' --start "
            + day
            + "T10:30Z");
    site.awaitConfirmedRecord();
    declare(site, "LOWER", ROUND_TRIP.formatted(38, "FL180-220"), "--start " + day + "T10:00Z");
    awaitExactConflict("east");
    String conflict = awaitExactConflict("south");
    site.run("south", "arrangement propose " + conflict + " levels FL200 FL220");
    site.run("east", "arrangement agree " + ChangesLine.awaitProposal(site, "east"));
    awaitAgreement("south");
  }

  private void followTrack() throws IOException {
    Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS).minusSeconds(180);
    String flight =
        declare(site, "FOLLOWED", ROUND_TRIP.formatted(42, "FL220"), "--start " + start);
    site.run("south", "feed start tower");
    site.await(
        "south",
        "notice show " + flight,
        each -> each.get("state").asString().equals("ACTIVATED") && versionOf(each) > 1);
    site.run("south", "feed stop tower");
    site.awaitConfirmedRecord();
  }

  private void queueChange() throws IOException {
    Instant start = Instant.now().truncatedTo(ChronoUnit.MINUTES).minus(Duration.ofMinutes(35));
    String flight = declare(site, "QUEUED", ROUND_TRIP.formatted(46, "FL220"), "--start " + start);
    site.run("south", "notice activate --took-off planned " + flight);
    site.awaitConfirmedRecord();
    site.stop("east");
    var _ = site.attempt("south", "notice change " + flight + " level --level FL280-290");
    var _ = site.attempt("south", "notice take-off " + flight + " now");
    site.await("south", "status show", status -> status.at("/line/outbox/waiting").asInt() == 1);
  }

  private void saveReadings() throws IOException {
    List<Reading> readings = new ArrayList<>();
    for (String label : List.of("FOLLOWED", "QUEUED")) {
      readings.add(Reading.take(site, "south", "notice show " + entityOf(label)));
      readings.add(Reading.take(site, "south", "notice took-off " + entityOf(label)));
    }
    for (String command :
        List.of("notice show " + entityOf("LOWER"), "conflict locks", "arrangement list")) {
      readings.add(Reading.take(site, "south", command));
    }
    readings.add(
        Reading.take(
            site, "", "proof verify FOLDER/incident.zip --genesis FOLDER/south/genesis.cbor"));
    Reading.saveAll(site, readings);
  }

  /** Waits until the copy is newer than the last change of the flights. */
  private void awaitRecoveryCopy() throws IOException {
    Instant changed = Instant.now();
    Path copy = site.path("south/.private.db.copy");
    // Any further write makes the node refresh its copy.
    site.run("south", "conflict lock --time " + entityOf("LOWER"));
    Await.atMost(Duration.ofMinutes(1))
        .pollingEvery(Duration.ofMillis(200))
        .until(
            () ->
                Files.exists(copy) && Files.getLastModifiedTime(copy).toInstant().isAfter(changed),
            "a new recovery copy");
  }

  private void assertLineContinues() throws IOException {
    JsonNode queued = awaitFlight(site, "QUEUED");
    assertThat(queued.get("volumes").toString()).contains("FL220").doesNotContain("FL290");
    site.start("east");
    site.await(
        "south",
        "notice show " + queued.get("entity").asString(),
        each ->
            versionOf(each) == versionOf(queued) + 1
                && each.get("volumes").toString().contains("FL290"));
    assertThat(awaitFlight(site, "FOLLOWED").get("phase").asString()).isEqualTo("AIRBORNE");
    awaitAgreement("south");
    awaitAgreement("east");
    String firstPeriod = periodsOf(site.run("south", "notice list")).getFirst();
    assertThat(site.run("south", "notice end " + firstPeriod).toString()).contains("still renewed");
    EveryFeatureCheck.assertLineContinues(site);
  }

  /** Returns the flights of the area's periods, in the order of their starts. */
  private static List<String> periodsOf(JsonNode flights) {
    return flights
        .valueStream()
        .filter(each -> each.path("label").asString("").equals(AREA))
        .sorted(Comparator.comparing(each -> each.get("start").asString()))
        .map(each -> each.get("entity").asString())
        .toList();
  }

  private String awaitExactConflict(String party) throws IOException {
    return site.await(
            party, "conflict list", all -> all.at("/0/certainty").asString("").equals("EXACT"))
        .at("/0/reference")
        .asString();
  }

  private void awaitAgreement(String party) throws IOException {
    site.await(
        party,
        "arrangement list",
        all -> all.at("/0/arrangement/state").asString("").equals("AGREED"));
  }

  private static int versionOf(JsonNode flight) {
    return flight.get("version").asInt();
  }

  private String entityOf(String label) throws IOException {
    return awaitFlight(site, label).get("entity").asString();
  }
}
