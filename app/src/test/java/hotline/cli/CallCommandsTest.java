package hotline.cli;

import static hotline.cli.Cli.runExpectingRefusal;
import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.Cli.singleArgument;
import static hotline.cli.TwoPartyLine.awaitJson;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.auth.Visitor;
import hotline.api.query.CallConnection;
import hotline.node.wiring.Node;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands for calls, the verification of a call's proof, and its backup. */
class CallCommandsTest {
  private static final byte[] SILENCE = {(byte) 0xf8, (byte) 0xff, (byte) 0xfe};

  @Test
  @GateTest
  void callIsMadeExportedVerifiedAndRestored(@TempDir Path folder) throws IOException {
    try (TwoPartyLine line = new TwoPartyLine(folder)) {
      Path north = line.northData;
      Path south = line.southData;
      List<Node> nodes = List.of(line.startNode(north), line.startNode(south));
      line.agreeOnFirstTerms();
      String id = TwoPartyLine.runForJson(north, "call ring south").path("id").asString();
      String call = id.substring(0, 12);
      awaitJson(south, "call list", all -> !all.isEmpty());
      runSuccessfully("call answer --officer Bo --data", south, call);
      assertThat(runExpectingRefusal("call decline --data", south, call).err())
          .contains("call-taken");
      awaitJson(north, "call show " + call, each -> each.hasNonNull("answered"));
      for (Node node : nodes) {
        var joiner = new CallConnection.Joiner(Visitor.ANYBODY, "a-page-id", "", "", null);
        node.api().calls().joinCall(id, joiner).send(0, SILENCE);
      }
      Path proof = line.scratchFile("proof");
      assertThat(runExpectingRefusal("call prove --data", north, "--out", proof, call).err())
          .contains("no finished recording");
      runSuccessfully("call hang-up --data", north, call);
      awaitJson(south, "call show " + call, each -> each.hasNonNull("recording"));
      assertThat(runSuccessfully("call show --data", south, call).out())
          .contains("ended: hung up", "Bo (duty)", "CHANNEL");
      assertThat(runSuccessfully("message list --data", south).out())
          .contains("CALL")
          .doesNotContain("WARNING");
      runSuccessfully("call summarise --data", south, call, singleArgument("Hold at FL120."));
      assertThat(runSuccessfully("call summaries --data", south, call).out()).contains("FL120");

      Path audio = line.scratchFile("audio");
      runSuccessfully("call export --data", south, "--out", audio, call);
      assertThat(Files.readAllBytes(audio)).asString().startsWith("OggS");
      runSuccessfully("call prove --data", south, "--out", proof, call);
      assertThat(runSuccessfully("officer audit --data", south).out())
          .contains("recording-played", "recording-exported", id);
      assertOnlyTheIntactProofIsValid(line, proof);
      Path archive = line.scratchFile("package");
      runSuccessfully("call prove --with-keys --data", south, "--out", archive, call);
      Path unpacked = Files.createDirectory(folder.resolve("unpacked"));
      try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(archive))) {
        for (var each = zip.getNextEntry(); each != null; each = zip.getNextEntry()) {
          Files.copy(zip, unpacked.resolve(each.getName()));
        }
      }
      runSuccessfully(
          "proof verify --genesis",
          unpacked.resolve("line.genesis"),
          "--terms",
          unpacked.resolve("terms.cbor"),
          unpacked.resolve("it.call"));

      Path backup = line.scratchFile("backup");
      runSuccessfully("backup --plain-text --data", south, "--out", backup);
      line.stopNode(south);
      Path restored = folder.resolve("restored");
      runSuccessfully("restore --data", restored, backup);
      Node _ = line.startNode(restored);
      try {
        assertThat(runSuccessfully("call list --data", restored).out()).contains(call);
        Path again = line.scratchFile("again");
        runSuccessfully("call export --data", restored, "--out", again, call);
        assertThat(again).hasSameBinaryContentAs(audio);
      } finally {
        line.stopNode(restored);
      }
    }
  }

  private static void assertOnlyTheIntactProofIsValid(TwoPartyLine line, Path proof)
      throws IOException {
    Path terms = line.scratchFile("signed-terms");
    Path north = line.northData;
    String hash = TwoPartyLine.runForJson(north, "terms show").findValue("hash").asString();
    runSuccessfully("terms save --data", north, "--out", terms, hash);
    var verify =
        new Cli.ArgumentGroup(
            "proof verify --genesis", north.resolve("genesis.cbor"), "--terms", terms, proof);
    assertThat(runSuccessfully(verify).out())
        .contains("north rang south", "The stream of north is complete");

    byte[] intact = Files.readAllBytes(proof);
    byte[] changed = intact.clone();
    changed[changed.length - 20] ^= 1;
    Files.write(proof, changed);
    assertThat(Cli.run(verify)).matches(r -> r.code() == 1 && r.out().contains("has been altered"));
    Files.write(proof, Arrays.copyOf(intact, intact.length - 1));
    assertThat(Cli.run(verify)).matches(r -> r.code() == 1 && r.out().contains("cut off"));
  }
}
