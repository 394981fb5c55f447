package hotline.cli.features;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.LongTest;
import hotline.testkit.Released;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Arranges a conflict with a party that runs release 0.9.0. */
@LongTest
class ArrangementWithOlderReleaseTest {
  @TempDir Path line;

  @Test
  void olderOfficerAgreesWithAffirmAndItsRequestsToMoveAreSilent() throws Exception {
    try (ReleaseBuild release = ReleaseBuild.obtain(Released.V0_9_0);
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
      declare(older, "east");
      current.await("south", "notice list", all -> all.size() == 1);
      declare(current, "south");
      JsonNode conflict =
          current
              .await(
                  "south", "conflict list", all -> all.at("/0/toBeAnsweredHere").asBoolean(false))
              .get(0);
      String reference = conflict.get("reference").asString();
      current.await("south", "arrangement figures " + reference, _ -> true);

      SiteVisitor officer = current.visit("south");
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
          current
              .run("south", "arrangement propose " + reference + " levels FL160 FL150")
              .get("id")
              .asString();
      JsonNode open =
          older.await("east", "message open", all -> all.findValuesAsString("id").contains(id));
      assertThat(open.toString()).contains("stays at or above FL160", "AFFIRM agrees");
      older.run("east", "message answer " + id + " affirm");
      awaitState(current, "AGREED");

      current.run("south", "notice retime " + conflict.get("ownEntity").asString() + " 2");
      current.await(
          "south",
          "conflict list",
          all ->
              all.at("/0/messageId").isString()
                  && !all.at("/0/messageId").equals(conflict.get("messageId"))
                  && all.at("/0/certainty").asString().equals("EXACT"));
      awaitState(current, "AGREED");
      assertThat(current.run("south", "status todo").findValuesAsString("kind"))
          .contains("DISTANT_CONFLICT")
          .doesNotContain("CONFLICT");

      current.run("south", "arrangement end " + id.substring(0, 12));
      older.await("east", "status todo", all -> all.findValuesAsString("kind").contains("WARNING"));
      awaitState(current, "ENDED");

      older.run("east", "notice retime " + conflict.get("otherEntity").asString() + " 1");
      JsonNode request =
          older.await(
              "east", "conflict list", all -> all.at("/0/toBeAnsweredHere").asBoolean(false));
      older.run("east", "message answer " + request.at("/0/messageId").asString() + " unable");
      String counter =
          current
              .await("south", "conflict list", all -> all.at("/0/counterMessageId").isString())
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
