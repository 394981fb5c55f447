package hotline.cli.features;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.LongTest;
import hotline.testkit.Released;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Shows sorties to releases 0.8.0 and 0.9.0, as the other party and after going back. */
@LongTest
class SortieWithOlderReleaseTest {
  private static final String LEGS =
      "46.84 N 6.91 E [take off, 300 kt, rate 3000 ft/min] to 46.85 N 9.53 E [FL220] to 46.85 N 9.53 E [FL180-FL200, stay 40 min, radius 10 NM] to 46.84 N 6.91 E [FL220, land]";

  @TempDir Path line;

  @Test
  void olderReleaseSeesTheVolumesAndItsChangeWinsOverTheLegs() throws Exception {
    LocalDate day = LocalDate.now(ZoneOffset.UTC).plusDays(2);
    try (ReleaseBuild release = ReleaseBuild.obtain(Released.V0_8_0);
        LineSite older = new LineSite(release, line);
        LineSite current = new LineSite(new Build.Current(InstantSource.system()), line)) {
      current.foundEastSouthLine("--rules 4");
      Files.writeString(current.path("password.txt"), SiteVisitor.PASSWORD);
      current.run(
          "south", "officer add duty --role supervisor --password-file FOLDER/password.txt");
      older.start("east");
      current.start("south");
      current.agreeOnTerms("--set rules=4 --category transit");
      current.openLine();

      String kept = declare(current, "KEPT", "--broad --start " + day + "T10:00Z");
      String moved = declare(current, "MOVED", "--start " + day + "T14:00Z");
      older.run(
          "east",
          "notice declare --category transit --at '46.85 N 9.53 E' --radius 2NM --floor FL185 --ceiling FL195 --start %1$sT14:40Z --end %1$sT14:45Z"
              .formatted(day));
      older.await(
          "east",
          "conflict list",
          all -> all.findValuesAsString("certainty").equals(List.of("EXACT")));

      JsonNode volumes = current.run("south", "notice show " + moved).get("volumes");
      current.stop("south");
      older.start("south");
      assertThat(older.run("south", "notice show " + moved).get("volumes")).isEqualTo(volumes);
      assertThat(page(older, "/notices/" + moved + "/amend"))
          .contains("MOVED")
          .doesNotContain("stay 40");
      older.run("south", "notice retime " + moved + " 5");
      volumes =
          older
              .await("south", "notice show " + moved, each -> each.get("version").asInt() == 2)
              .get("volumes");
      older.stop("south");

      current.start("south");
      assertThat(current.run("south", "notice show " + moved).get("volumes")).isEqualTo(volumes);
      assertThat(page(current, "/notices/" + moved)).contains("The legs of this sortie are lost");
      assertThat(page(current, "/notices/" + kept)).contains("40 min").doesNotContain("are lost");
    }
  }

  @Test
  void previousReleaseSeesAClimbInFlightAndKeepsItAfterGoingBack() throws Exception {
    Instant now = Instant.now().truncatedTo(ChronoUnit.MINUTES);
    Instant takeOff = now.minus(Duration.ofMinutes(30));
    try (ReleaseBuild release = ReleaseBuild.obtain(Released.V0_9_0);
        LineSite older = new LineSite(release, line);
        LineSite current = new LineSite(new Build.Current(InstantSource.system()), line)) {
      current.foundEastSouthLine("--rules 4");
      older.start("east");
      current.start("south");
      current.agreeOnTerms("--set rules=4 --category transit");
      current.openLine();
      older.run(
          "east",
          "notice declare --category transit --at '46.85 N 9.53 E' --radius 2NM --floor FL240 --ceiling FL250 --start %s --end %s"
              .formatted(now, now.plus(Duration.ofHours(1))));
      String flight = declare(current, "HAWK1", "--start " + takeOff);
      current.run("south", "notice activate " + flight);
      current.run("south", "notice took-off " + flight + " " + takeOff);

      assertThat(
              current
                  .attempt(
                      "south", "notice change " + flight + " level --level FL280-290 --later-legs")
                  .code())
          .isEqualTo(1);
      current.run("south", "notice take-off " + flight + " now");

      older.await(
          "east",
          "conflict list",
          all -> all.findValuesAsString("certainty").equals(List.of("EXACT")));
      JsonNode volumes = current.run("south", "notice show " + flight).get("volumes");
      current.stop("south");
      older.start("south");
      assertThat(older.run("south", "notice show " + flight).get("volumes")).isEqualTo(volumes);
      older.stop("south");
      current.start("south");
      assertThat(current.run("south", "notice change " + flight + " stay --minutes 5").toString())
          .contains("hold at");
    }
  }

  @Test
  void previousReleaseAnswersTheEnquiriesOfAMovedStayAndKeepsNewerSortiesAfterGoingBack()
      throws Exception {
    LocalDate day = LocalDate.now(ZoneOffset.UTC).plusDays(2);
    String route =
        "46.84 N 6.91 E [take off, 300 kt%s] to 46.85 N 9.53 E [FL220, stay 40 min, 10 NM%s] to 46.2 N 8 E [FL220, land 1500 ft, stay 20 min] to 46.84 N 6.91 E [FL120, land]";
    try (ReleaseBuild release = ReleaseBuild.obtain(Released.V0_9_0);
        LineSite older = new LineSite(release, line);
        LineSite current = new LineSite(new Build.Current(InstantSource.system()), line)) {
      current.foundEastSouthLine("--rules 4");
      Files.writeString(current.path("password.txt"), SiteVisitor.PASSWORD);
      current.run(
          "south", "officer add duty --role supervisor --password-file FOLDER/password.txt");
      older.start("east");
      older.start("south");
      older.agreeOnTerms("--set rules=4 --category transit");
      older.openLine();
      String stored =
          declare(older, "STORED", route.formatted("", ""), "--start " + day + "T01:00Z");
      JsonNode storedVolumes = older.run("south", "notice show " + stored).get("volumes");
      older.stop("south");

      current.start("south");
      assertThat(page(current, "/notices/" + stored)).contains("40 min").doesNotContain("are lost");
      assertThat(current.run("south", "notice show " + stored).get("volumes"))
          .isEqualTo(storedVolumes);
      String moved =
          declare(current, "MOVED", route.formatted("", ""), "--start " + day + "T14:00Z");
      assertThat(current.run("south", "notice show " + moved).get("volumes").size())
          .as("has no volume for its stop")
          .isEqualTo(storedVolumes.size() - 1);
      String broad =
          declare(
              current,
              "BROAD",
              route.formatted(", descent 900 ft/min", ""),
              "--broad --start " + day + "T06:00Z");
      String fixed =
          declare(
              current,
              "FIXED",
              LEGS.replace("10 NM", "10 NM, fixed"),
              "--start " + day + "T19:00Z");
      older.run(
          "east",
          "notice declare --category transit --at '46.85 N 9.95 E' --radius 5NM --floor FL050 --ceiling FL400 --start %1$sT13:00Z --end %1$sT17:00Z"
              .formatted(day));
      current.await(
          "south",
          "conflict list",
          all -> all.findValuesAsString("certainty").equals(List.of("EXACT")));
      assertThat(current.run("south", "conflict resolve --move-stays").findValues("stay"))
          .hasSize(1);
      assertThat(page(current, "/plan"))
          .contains("min less flying time", "no borders, threats or fuel");
      current.run("south", "conflict resolve --move-stays --apply");
      older.await("east", "conflict list", JsonNode::isEmpty);
      Map<String, JsonNode> shown = new HashMap<>();
      for (String each : List.of(moved, broad, fixed)) {
        shown.put(each, current.run("south", "notice show " + each));
      }
      current.stop("south");

      older.start("south");
      for (var each : shown.entrySet()) {
        JsonNode flight = older.run("south", "notice show " + each.getKey());
        assertThat(flight.get("volumes")).isEqualTo(each.getValue().get("volumes"));
        assertThat(flight.get("broad")).isEqualTo(each.getValue().get("broad"));
        assertThat(page(older, "/notices/" + each.getKey())).contains("are lost");
        assertThat(page(older, "/notices/" + each.getKey() + "/amend"))
            .doesNotContain("descent 900", ", fixed");
      }
      older.stop("south");

      current.start("south");
      for (String each : shown.keySet()) {
        assertThat(page(current, "/notices/" + each)).contains("40 min").doesNotContain("are lost");
      }
    }
  }

  private static String declare(LineSite site, String label, String options) throws IOException {
    return declare(site, label, LEGS, options);
  }

  private static String declare(LineSite site, String label, String route, String options)
      throws IOException {
    site.run(
        "south",
        "notice declare --category transit --label %s --route '%s' %s"
            .formatted(label, route, options));
    return site.await(
            "south", "notice list", all -> all.findValuesAsString("label").contains(label))
        .valueStream()
        .filter(each -> each.get("label").asString("").equals(label))
        .findFirst()
        .orElseThrow()
        .get("entity")
        .asString();
  }

  private static String page(LineSite site, String path) throws Exception {
    SiteVisitor officer = site.visit("south");
    assertThat(officer.signIn("duty")).isTrue();
    HttpResponse<String> response = officer.get(path);
    assertThat(response.statusCode()).isEqualTo(200);
    return response.body();
  }
}
