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
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Declares a broad flight on a line with the last release that does not know such flights. */
@Timeout(1_800)
class BroadBesideOlderNodeTest {
  /** These digits occur in the route, and in nothing else. */
  private static final String SECRET = "47.1234";

  @TempDir private Path line;

  @Test
  @LongTest
  void olderNodesSeeOrdinaryBlocksAndCannotDeclareTheRouteByMistake() throws Exception {
    Instant hour = Instant.now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(3));
    String route =
        " --category transit --label HAWK1 --route '%1$s N 7.1 E to %1$s N 8.3 E' --start %2$s --end %3$s --level "
            .formatted(SECRET, hour.plusSeconds(420), hour.plusSeconds(1_140));
    try (ReleaseBuild release = ReleaseBuild.obtain(Released.V0_7_0);
        LineSite older = new LineSite(release, line);
        LineSite current = new LineSite(new Build.Current(InstantSource.system()), line)) {
      var _ = older.foundEastSouthLine("");
      Files.writeString(older.path("password.txt"), SiteVisitor.PASSWORD);
      older.run("south", "officer add duty --role supervisor --password-file FOLDER/password.txt");
      older.start("east");
      current.start("south");
      older.agreeOnTerms("--category transit");
      older.openLine();
      current.run("south", "notice declare --broad" + route + "FL120");
      String flight =
          older.await("east", "notice list", all -> all.size() == 1).at("/0/entity").asString();
      older.run(
          "east",
          "notice declare --category transit --at '47.38 N 7.7 E' --radius 2NM --floor FL119 --ceiling FL121 --start %s --end %s"
              .formatted(hour, hour.plusSeconds(1_800)));

      // Both nodes find the conflict of the blocks, and the older one obtains nothing else.
      older.await(
          "east",
          "conflict list",
          all -> all.findValuesAsString("certainty").equals(List.of("EXACT")));
      JsonNode blocks = awaitVersion(current, flight, 1).get("volumes");
      assertThat(older.run("east", "notice show " + flight).get("volumes")).isEqualTo(blocks);

      // The older command line amends the flight on the current node.
      older.run("south", "notice amend " + flight + route + "FL160");
      JsonNode amended = awaitVersion(current, flight, 2);
      assertThat(amended.at("/broad/privateVolumes")).isNotEmpty();
      older.await("east", "conflict list", JsonNode::isEmpty);

      // After going back, the form holds the blocks, and a move declares only blocks.
      current.awaitConfirmedRecord();
      current.stop("south");
      older.start("south");
      assertThat(older.run("south", "notice show " + flight).get("volumes"))
          .isEqualTo(amended.get("volumes"));
      SiteVisitor officer = older.visit("south");
      assertThat(officer.signIn("duty")).isTrue();
      HttpResponse<String> form = officer.get("/notices/" + flight + "/amend");
      assertThat(form.statusCode()).isEqualTo(200);
      assertThat(form.body()).contains("HAWK1").doesNotContain(SECRET, "47°07");
      older.run("south", "notice shift " + flight + " --feet 1000");
      assertThat(awaitVersion(older, flight, 3).get("volumes")).hasSameSizeAs(blocks);
      older.awaitConfirmedRecord();
      older.stop("south");

      // The route is now unknown, but the flight is still broad.
      current.start("south");
      assertThat(awaitVersion(current, flight, 3).at("/broad/privateVolumes").isArray()).isTrue();
      current.run("south", "notice amend " + flight + route + "FL170");
      assertThat(awaitVersion(current, flight, 4).get("volumes")).hasSameSizeAs(blocks);
    }
  }

  private static JsonNode awaitVersion(LineSite site, String flight, int version)
      throws IOException {
    return site.await(
        "south", "notice show " + flight, each -> each.get("version").asInt() == version);
  }
}
