package hotline.cli.keys;

import static hotline.cli.Cli.run;
import static hotline.cli.Cli.runExpectingRefusal;
import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.TwoPartyLine.awaitJson;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.TwoPartyLine;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Follows the procedures in docs/operations/parties.md by which one party joins a running line and
 * another leaves it.
 */
@LongTest
@RealTime
class PartyCommandsTest {
  @TempDir private Path temp;

  private Path startEastAsGuest(TwoPartyLine line) throws IOException {
    Path east = temp.resolve("east");
    runSuccessfully(
        "party export --disclosure exact --party east --host north --data",
        east,
        "--listen",
        TwoPartyLine.freeAddress(),
        "--peer-listen",
        TwoPartyLine.freeAddress(),
        "--follow",
        "https://" + peerAddress(line.northData),
        "--out",
        line.scratchFile("east"));
    runSuccessfully("party add --data", east, line.scratchFile("north"));
    runSuccessfully("party add --data", east, line.scratchFile("south"));
    runSuccessfully("line join --guest --data", east, line.scratchFile("genesis"));
    for (Path each : new Path[] {line.northData, line.southData}) {
      runSuccessfully("party add --data", each, line.scratchFile("east"));
      line.stopNode(each);
      line.startNode(each);
    }
    line.startNode(east);
    awaitJson(east, "terms show", all -> !all.isEmpty());
    return east;
  }

  private static String peerAddress(Path data) throws IOException {
    return Files.readAllLines(data.resolve("hotline.toml")).stream()
        .filter(each -> each.startsWith("peer-listen"))
        .map(each -> each.split("\"", -1)[1])
        .findFirst()
        .orElseThrow();
  }

  /**
   * Proposes terms as North, signs them as the other parties, and waits until they are in force
   * there.
   */
  private static void agreeOnTerms(TwoPartyLine line, Path file, Path... others) {
    runSuccessfully("terms propose --data", line.northData, file);
    JsonNode proposed =
        awaitJson(
            line.northData,
            "terms show",
            all -> TwoPartyLine.hasElementWithField(all, "state", "PROPOSED"));
    String hash = proposed.get(1).get("hash").asString();
    for (Path other : others) {
      awaitJson(other, "terms show", all -> TwoPartyLine.hasElementWithField(all, "hash", hash));
      runSuccessfully("terms sign --data", other, hash.substring(0, 12));
    }
    for (Path other : others) {
      awaitJson(other, "terms show", all -> all.get(0).get("hash").asString().equals(hash));
    }
  }

  private static void assertStopIsDelivered(Path from, Path... to) {
    String id = TwoPartyLine.submit(from, "stop");
    for (Path each : to) {
      awaitJson(each, "message list", all -> TwoPartyLine.hasElementWithField(all, "id", id));
    }
  }

  @Test
  void onePartyJoinsAndAnotherLeaves() throws IOException {
    try (TwoPartyLine line =
        TwoPartyLine.createWithTls(temp, "127.0.0.1").startBothNodes().agreeOnFirstTerms()) {
      Path east = startEastAsGuest(line);
      assertThat(runExpectingRefusal("stop --data", east).err()).contains("observer-silent");
      Path next = temp.resolve("next.cbor");
      assertThat(
              runSuccessfully(
                      "terms change --data",
                      line.northData,
                      "--party",
                      line.scratchFile("east"),
                      "--out",
                      next)
                  .out())
          .contains("east joins the line: east can read the whole record");
      agreeOnTerms(line, next, line.southData, east);
      assertStopIsDelivered(east, line.northData, line.southData);
      assertStopIsDelivered(line.southData, line.northData, east);

      assertThat(run("terms change --data", line.northData, "--without north --out", next).err())
          .contains("north hosts the record and cannot leave");
      assertThat(
              runSuccessfully("terms change --data", line.northData, "--without south --out", next)
                  .out())
          .contains("south leaves the line", "line renew");
      agreeOnTerms(line, next, east, line.southData);
      assertThat(runExpectingRefusal("stop --data", line.southData).err())
          .contains("party-left", "south has left the line");
      assertStopIsDelivered(line.northData, east);
      assertStopIsDelivered(east, line.northData);
      runSuccessfully("record verify", line.northData);
      line.stopNode(east);
    }
  }
}
