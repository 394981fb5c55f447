package hotline.cli.features;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.LongTest;
import hotline.testkit.Released;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Sends keep-outs from the current build to the last release that does not know them. */
@Timeout(1_800)
class KeepOutBesideOlderNodeTest {
  private static final String AREA = " --at '47.05 N 8.3 E' --radius '20 NM' --ceiling FL250";

  @TempDir private Path line;

  @Test
  @LongTest
  void olderNodeTreatsEachVersionAsAStopUntilOneCommandLiftsThemAll() throws Exception {
    try (ReleaseBuild release = ReleaseBuild.obtain(Released.V0_4_0);
        LineSite older = new LineSite(release, line);
        LineSite current = new LineSite(new Build.Current(InstantSource.system()), line)) {
      foundLine(older, current);

      String first = current.run("south", "keep-out send" + AREA).get("id").asString();
      JsonNode alarm = older.await("north", "message alarms", all -> all.size() == 1).get(0);
      assertThat(alarm.get("kind").asString()).isEqualTo("STOP");
      assertThat(alarm.get("alarm").asString()).isEqualTo("UNACCEPTED");
      assertThat(alarm.get("text").asString()).contains("20 NM around 47.05N 8.3E, GND to FL250");
      older.run("north", "message answer " + first + " wilco");
      current.await("south", "keep-out list", all -> all.toString().contains("WILCO"));

      String second =
          current
              .run("south", "keep-out change" + AREA + " --end 'for 2 h' " + first)
              .get("id")
              .asString();
      older.await("north", "message open", all -> stopIds(all).equals(List.of(first, second)));
      assertThat(stopIds(current.run("south", "message open"))).containsExactly(second);

      // The sender goes back to the older release, and then upgrades again.
      current.run("south", "keep-out stop-checking --officer Ann " + second);
      current.stop("south");
      older.start("south");
      assertThat(stopIds(older.run("south", "message open"))).containsExactly(first, second);
      older.stop("south");
      current.start("south");
      assertThat(current.run("south", "keep-out list").findValuesAsString("check"))
          .containsExactly("STOPPED");

      current.run("south", "message lift " + second);
      older.await("north", "message open", all -> stopIds(all).isEmpty());
      assertThat(current.run("south", "keep-out list")).isEmpty();
      current.awaitConfirmedRecord();
      older.awaitConfirmedRecord();
      JsonNode statistics = older.run("north", "breach statistics");
      current.await("south", "breach statistics", statistics::equals);
    }
  }

  private static List<String> stopIds(JsonNode messages) {
    return messages
        .valueStream()
        .filter(each -> each.get("kind").asString().equals("STOP"))
        .map(each -> each.get("id").asString())
        .toList();
  }

  private void foundLine(LineSite older, LineSite current) throws Exception {
    String host = LineSite.freeAddress();
    String setup =
        "setup --party %1$s --address 127.0.0.1 --listen %2$s --out FOLDER/%1$s.party"
            + " --peer-listen ";
    older.run("north", setup.formatted("north", LineSite.freeAddress()) + host);
    current.run(
        "south",
        setup.formatted("south", LineSite.freeAddress())
            + LineSite.freeAddress()
            + " --host north --follow https://"
            + host);
    older.run("north", "setup --out FOLDER/north.line" + withPhrase("south.party"));
    current.run("south", "setup" + withPhrase("north.line"));
    older.start("north");
    current.start("south");
    older.run("north", "terms draft --category transit --out FOLDER/first.terms");
    older.run("north", "terms propose FOLDER/first.terms");
    String terms = sha256("first.terms");
    current.await("south", "terms show", all -> all.toString().contains(terms));
    current.run("south", "terms sign " + terms);
    current.awaitConfirmedRecord();
  }

  private String withPhrase(String file) throws Exception {
    return " FOLDER/%s --phrase %s".formatted(file, sha256(file));
  }

  private String sha256(String file) throws Exception {
    byte[] hash =
        MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(line.resolve(file)));
    return HexFormat.of().formatHex(hash);
  }
}
