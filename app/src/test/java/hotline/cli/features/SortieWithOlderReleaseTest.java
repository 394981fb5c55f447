package hotline.cli.features;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.LongTest;
import hotline.testkit.Released;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Shows sorties to release 0.8.0, as the other party and after going back. */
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

  private static String declare(LineSite site, String label, String options) throws IOException {
    site.run(
        "south",
        "notice declare --category transit --label %s --route '%s' %s"
            .formatted(label, LEGS, options));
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
