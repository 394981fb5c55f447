package hotline.cli.features;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Writes a small line with the stored data that release 0.4.0 introduced. {@link SharingCheck}
 * verifies that another build opens the result.
 *
 * <p>East hosts the line, sends positions, and has the authority for browsers. South receives the
 * positions, acknowledges a suspension, and is interrupted while it applies a plan.
 */
final class SharingWriter {
  static final String IDEMPOTENCY_KEY = "a-key-of-a-test";

  private static final Pattern SUSPENSION_KEY_PATTERN =
      Pattern.compile("name=\"item\" value=\"(suspended:[^\"]*)\"");

  private final LineSite site;
  private final LocalDate day = LocalDate.now(ZoneOffset.UTC).plusDays(2);
  private final LineSite.HostAddresses host;

  private SharingWriter(LineSite site) throws IOException {
    this.site = site;
    host = site.foundEastSouthLine();
  }

  /** Writes the line into the empty folder of a site, and stops its nodes. */
  static void write(LineSite site) throws Exception {
    SharingWriter writer = new SharingWriter(site);
    writer.configureNodes();
    site.start("east", "south");
    writer.agreeOnSharing();
    String sharedFrom = writer.sharePositions();
    writer.acknowledgeSuspension();
    writer.declareConflictWithKey();
    writer.interruptPlan();
    Files.writeString(site.path("positions-from.txt"), sharedFrom);
    site.start("south");
    site.run("south", "positions export east --out FOLDER/positions.txt --from " + sharedFrom);
    assertThat(site.visit("south").call(site.read("south/api.token"), "plan", null).toString())
        .as("the plan after a restart")
        .contains(site.read("plan.txt"));
    site.stop("south");
    Files.copy(site.path("east/tls/browser-ca.crt"), site.path("imported-ca.crt"));
  }

  private void configureNodes() throws IOException {
    Path password = Files.writeString(site.path("password.txt"), SiteVisitor.PASSWORD + "\n");
    Files.setPosixFilePermissions(password, PosixFilePermissions.fromString("rw-------"));
    site.run("south", "officer add duty --role supervisor --password-file FOLDER/password.txt");
    site.edit(
        "east/hotline.toml",
        text ->
            """
            tls = true
            public-url = "https://%s"
            certificate = "tls/browser.pem"
            certificate-key = "tls/browser.pem"
            %s

            [feeds.tower]
            kind = "csv"
            at = "tower.csv"
            start = false
            """
                .formatted(host.pages(), text));
    List<String> rows = new ArrayList<>();
    rows.add("time_s,icao24,callsign,lat_deg,lon_deg,baro_alt_ft,ground_speed_kt,track_deg");
    for (int second = 0; second < 240; second++) {
      rows.add(
          String.format(
              Locale.ROOT,
              "%d,4b0001,SHARED,%.5f,8,12000,120,0",
              1_800_000_000 + second,
              47 + second / 1_800.0));
    }
    Files.write(site.path("east/tower.csv"), rows);
  }

  private void agreeOnSharing() throws Exception {
    site.agreeOnTerms(
        "--category patrol --category transit"
            + " --set 'shared-positions=east = south = transit = 1 s = always = continue'");
    site.openLine();
  }

  /** Lets East send a few positions, and returns a time before the first of them. */
  private String sharePositions() throws IOException {
    Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    site.run(
        "east",
        "notice declare --category transit --label SHARED --at '47 N 8 E' --radius 20NM"
            + " --floor FL100 --ceiling FL140 --end +20 --start "
            + start);
    JsonNode flights = site.await("east", "notice list", all -> all.size() == 1);
    String flight = flights.at("/0/reference").asString();
    site.run("east", "notice activate " + flight);
    site.run("east", "feed start tower");
    site.await("south", "positions show", shared -> shared.get("tracks").size() == 1);
    site.run("east", "notice end " + flight);
    site.run("east", "feed stop tower");
    site.awaitConfirmedRecord();
    return start.minusSeconds(60).toString();
  }

  private void acknowledgeSuspension() throws Exception {
    site.run("south", "watch take duty duty");
    site.run("east", "status suspend --category patrol Exercise.");
    site.awaitConfirmedRecord();
    site.await("south", "status todo", list -> SharingCheck.hasSuspension(list, true));
    SiteVisitor desk = site.visit("south");
    assertThat(desk.signIn("duty")).isTrue();
    String page = desk.get("/").body();
    Matcher key = SUSPENSION_KEY_PATTERN.matcher(page);
    assertThat(key.find()).as(page).isTrue();
    desk.postForm("/act/todo/accept", "item=" + key.group(1));
    site.await("south", "status todo", list -> SharingCheck.hasSuspension(list, false));
  }

  private void declareConflictWithKey() throws Exception {
    site.run(
        "east",
        "notice declare --category transit --at '46.9 N 7.5 E' --radius 5NM --floor FL210"
            + " --ceiling FL220 --start %sT10:00Z --end %sT10:10Z".formatted(day, day));
    site.awaitConfirmedRecord();
    String request =
        """
        {"category": "transit", "label": "KEYED", "volumes": [{"outline": ["46.9 N 7.5 E"],
          "radius": "5 NM", "floor": "FL210", "ceiling": "FL220",
          "start": "%sT10:00Z", "end": "%sT10:10Z"}]}
        """
            .formatted(day, day);
    Files.writeString(site.path("keyed.json"), request);
    JsonNode reply = SharingCheck.declareWithKey(site, site.read("keyed.json"));
    assertThat(reply.path("done").asBoolean()).as("%s", reply).isTrue();
    site.await(
        "south", "conflict list", all -> all.findValuesAsString("certainty").contains("EXACT"));
    site.awaitConfirmedRecord();
  }

  /**
   * Stops both nodes, and leaves South's private database as a power cut would leave it during the
   * application of a plan. Its one move is signed, and waits in the outbox. A silent socket in the
   * place of the host keeps the plan waiting.
   */
  private void interruptPlan() throws Exception {
    JsonNode plan = site.run("south", "conflict resolve");
    assertThat(plan.get("moves")).hasSize(1);
    String id = plan.get("id").asString();
    Files.writeString(site.path("plan.txt"), id);
    site.stop("east");
    SiteVisitor program = site.visit("south");
    String token = site.read("south/api.token");
    int port = Integer.parseInt(host.peers().replaceFirst(".*:", ""));
    Path saved = Files.createDirectory(site.path("saved"));
    try (var _ = new ServerSocket(port, 50, InetAddress.getLoopbackAddress())) {
      CompletableFuture<?> _ = program.postWithoutWaiting(token, "plan/" + id + "/apply", "{}");
      site.await("south", "status show", status -> status.at("/line/outbox/waiting").asInt(0) > 0);
      for (Path file : listDatabaseFiles(site.path("south"))) {
        Files.copy(file, saved.resolve(file.getFileName()));
      }
      assertThat(program.call(token, "plan", null).path("state").asString()).isEqualTo("APPLYING");
    } finally {
      site.stop("south");
    }
    for (Path file : listDatabaseFiles(site.path("south"))) {
      Files.delete(file);
    }
    for (Path file : listDatabaseFiles(saved)) {
      Files.move(file, site.path("south").resolve(file.getFileName()));
    }
    Files.delete(saved);
  }

  private static List<Path> listDatabaseFiles(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.getFileName().toString().startsWith("private.db")).toList();
    }
  }
}
