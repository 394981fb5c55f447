package hotline.cli;

import static hotline.cli.Cli.runExpectingRefusal;
import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.Cli.singleArgument;
import static hotline.cli.TwoPartyLine.awaitJson;
import static hotline.cli.TwoPartyLine.runForJson;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.setup.PartyFolder;
import hotline.node.config.NodeConfigFile;
import hotline.node.peer.PeerEndpoints.Log;
import hotline.node.witness.WitnessNode;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Admits an observer and a witness to a running line with the commands that operators would use.
 */
@LongTest
@RealTime
class GuestCommandsTest {
  @TempDir private Path temp;

  /**
   * Creates a data folder that has joined the line as a guest, and adds its party file at North.
   */
  private Path createGuestFolder(TwoPartyLine line, String name, String listen) throws IOException {
    Path data = temp.resolve(name);
    String host = TwoPartyLine.apiAddress(line.northData);
    runSuccessfully(
        "party export --disclosure exact --host north --party",
        name,
        "--data",
        data,
        "--listen",
        listen,
        "--follow",
        host,
        "--out",
        line.scratchFile(name));
    runSuccessfully("party add --data", data, line.scratchFile("north"));
    runSuccessfully("party add --data", data, line.scratchFile("south"));
    assertThat(runExpectingRefusal("line join --data", data, line.scratchFile("genesis")).err())
        .contains("--guest");
    runSuccessfully("line join --guest --data", data, line.scratchFile("genesis"));
    runSuccessfully("party add --data", line.northData, line.scratchFile(name));
    return data;
  }

  @Test
  void guestsAreAdmittedByTheTermsAndCannotSendMessages() throws IOException {
    try (TwoPartyLine line = new TwoPartyLine(temp).startBothNodes().agreeOnFirstTerms()) {
      String listen = TwoPartyLine.freeAddress();
      Path watcher = createGuestFolder(line, "watcher", "127.0.0.1:0");
      Path seal = createGuestFolder(line, "seal", listen);
      try (WitnessNode witness =
          WitnessNode.start(
              PartyFolder.open(NodeConfigFile.readFrom(seal).toNodeConfig(seal)).settings(),
              InstantSource.system(),
              new SecureRandom())) {
        assertThat(listen).endsWith(":" + witness.port());
        line.stopNode(line.northData);
        line.startNode(line.northData);
        Path next = temp.resolve("next.cbor");
        runSuccessfully(
            "terms change --data",
            line.northData,
            "--out",
            next,
            "--observer",
            singleArgument("The watchers=" + line.scratchFile("watcher")),
            "--witness",
            singleArgument("The seal=" + line.scratchFile("seal")));
        runSuccessfully("terms propose --data", line.northData, next);
        String hash =
            awaitJson(
                    line.southData,
                    "terms show",
                    all -> TwoPartyLine.hasElementWithField(all, "state", "PROPOSED"))
                .get(1)
                .get("hash")
                .asString();
        runSuccessfully("terms sign --data", line.southData, hash);
        awaitJson(
            line.northData,
            "third-party guests",
            all -> all.size() == 2 && !all.get(1).get("cosigned").isNull());
        assertThat(witness.witness().lastCosignedSize(Log.RECORD)).isPositive();
        assertThat(runSuccessfully("third-party guests --data", line.northData).out())
            .contains("watcher", "The seal", "to entry ");
        assertObserverIsReadOnly(line, watcher, hash);
      }
    }
  }

  private static void assertObserverIsReadOnly(TwoPartyLine line, Path watcher, String hash)
      throws IOException {
    line.startNode(watcher);
    awaitJson(
        watcher,
        "terms show",
        all -> !all.isEmpty() && all.get(0).get("hash").asString().equals(hash));
    assertThat(runForJson(watcher, "third-party guests")).hasSize(2);
    assertThat(runExpectingRefusal("stop --data", watcher).err())
        .contains("refused (observer-silent)", "watcher is an observer");
    assertThat(runExpectingRefusal("message send text hello --data", watcher).err())
        .contains("observer-silent");
    assertThat(runForJson(watcher, "status show").toString()).contains("the observer watcher");
    line.stopNode(watcher);
  }
}
