package hotline.cli.features;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Arranges a conflict on two real nodes with the commands, and checks the buttons beside them. */
@LongTest
@RealTime
class ArrangementCommandsTest {
  @TempDir Path line;

  @Test
  void arrangementOutlastsARetimingUntilItIsEnded() throws Exception {
    try (LineSite site = new LineSite(new Build.Current(InstantSource.system()), line)) {
      site.foundEastSouthLine();
      Files.writeString(site.path("password.txt"), SiteVisitor.PASSWORD);
      site.run("south", "officer add duty --role supervisor --password-file FOLDER/password.txt");
      site.start("east", "south");
      site.agreeOnTerms("--category transit");
      site.openLine();
      declare(site, "east");
      site.await("south", "notice list", all -> all.size() == 1);
      declare(site, "south");
      JsonNode conflict =
          site.await(
                  "south", "conflict list", all -> all.at("/0/toBeAnsweredHere").asBoolean(false))
              .get(0);
      String reference = conflict.get("reference").asString();
      site.await("south", "arrangement figures " + reference, _ -> true);

      SiteVisitor officer = site.visit("south");
      assertThat(officer.signIn("duty")).isTrue();
      assertThat(officer.get("/messages").body())
          .contains("await your answer: 1")
          .doesNotContain("No messages yet");
      // A conflict in two days has no card, so its buttons are beside its side view.
      String selection =
          conflict.get("ownEntity").asString() + "." + conflict.get("otherEntity").asString();
      assertThat(officer.get("/?view=map&select=conflict:" + selection).body())
          .contains("Ask East to move", "/arrange/" + reference);
      assertThat(officer.get("/arrange/" + reference).body())
          .contains("name=\"ownLevel\"", "name=\"ownTime\"", "name=\"words\"");

      String id =
          site.run("south", "arrangement propose " + reference + " levels FL160 FL150")
              .get("id")
              .asString();
      site.await("east", "arrangement list", all -> all.toString().contains(id));
      site.run("east", "message answer " + id + " affirm");
      awaitState(site, "AGREED");

      site.run("south", "notice retime " + conflict.get("ownEntity").asString() + " 2");
      site.awaitConfirmedRecord();
      site.await(
          "south", "conflict list", all -> all.at("/0/certainty").asString("").equals("EXACT"));
      awaitState(site, "AGREED");
      assertThat(site.run("south", "status todo").findValuesAsString("kind"))
          .contains("DISTANT_CONFLICT")
          .doesNotContain("CONFLICT");

      site.run("south", "arrangement end " + id.substring(0, 12));
      site.await("east", "status todo", all -> all.findValuesAsString("kind").contains("WARNING"));
      awaitState(site, "ENDED");

      site.run("east", "notice retime " + conflict.get("otherEntity").asString() + " 1");
      JsonNode request =
          site.await(
              "east", "conflict list", all -> all.at("/0/toBeAnsweredHere").asBoolean(false));
      site.run("east", "message answer " + request.at("/0/messageId").asString() + " unable");
      String counter =
          site.await("south", "conflict list", all -> all.at("/0/counterMessageId").isString())
              .at("/0/counterMessageId")
              .asString();
      assertThat(officer.get("/todo").body())
          .contains("/act/messages/" + counter + "/answer", ">Unable<");
    }
  }

  private static void declare(LineSite site, String party) throws IOException {
    site.run(
        party,
        "notice declare --category transit --at '46.85 N 9.53 E' --radius 8NM --floor FL130 --ceiling FL180 --start %1$sT14:00Z --end %1$sT15:00Z"
            .formatted(LocalDate.now(ZoneOffset.UTC).plusDays(2)));
  }

  private static void awaitState(LineSite site, String state) throws IOException {
    site.await(
        "south",
        "arrangement list",
        all -> all.at("/0/arrangement/state").asString("").equals(state));
  }
}
