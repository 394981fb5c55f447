package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.TwoPartyLine.awaitJson;
import static hotline.cli.TwoPartyLine.freeAddress;
import static hotline.cli.TwoPartyLine.hasElementWithField;
import static hotline.cli.TwoPartyLine.runForJson;
import static hotline.cli.TwoPartyLine.submit;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.setup.PartyFolder;
import hotline.node.config.NodeConfigFile;
import hotline.node.wiring.Node;
import hotline.record.merkle.Merkle;
import hotline.testkit.Await;
import hotline.testkit.LongTest;
import hotline.testkit.ProjectRoot;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the example peer against a real node, which the conformance test only imitates. */
@LongTest
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@RealTime
class ExamplePeerWithNodeTest {
  @TempDir private Path temp;

  @Test
  void nodeRecordsEverythingThatTheExampleSends() throws Exception {
    Path north = temp.resolve("north");
    Path south = temp.resolve("south");
    Path line = temp.resolve("north.line");
    Path terms = temp.resolve("terms.cbor");
    assertThat(startPeer("init", south.toString(), "south", "https://" + freeAddress()).waitFor())
        .isZero();
    runSuccessfully(
        "setup --disclosure exact --party north --address 127.0.0.1 --listen " + freeAddress(),
        "--peer-listen " + freeAddress() + " --data",
        north,
        "--out",
        temp.resolve("north.party"));
    Path partyFile = south.resolve("south.party");
    runSuccessfully(
        "setup --profile urgent --data",
        north,
        partyFile,
        "--phrase",
        hash(partyFile),
        "--out",
        line);

    Process peer = startPeer("run", south.toString());
    try {
      exchangeMessages(north, peer, line, terms);
      replaceHostKeyAndLoseThePeer(north, peer);
    } finally {
      peer.destroyForcibly().waitFor();
    }
  }

  private static void exchangeMessages(Path north, Process peer, Path line, Path terms)
      throws IOException {
    try (Node node = startNode(north)) {
      type(peer, "join " + line + " " + hash(line));
      String stop = submit(north, "stop");
      awaitLine(peer, "ALARM " + stop);
      type(peer, "ack " + stop);
      type(peer, "answer " + stop + " wilco");

      awaitJson(north, "record show", entries -> !entries.isEmpty());
      runSuccessfully("terms draft --category transit --data", north, "--out", terms);
      runSuccessfully("terms propose --data", north, terms);
      awaitJson(north, "terms show", all -> hasElementWithField(all, "state", "PROPOSED"));
      type(peer, "sign " + terms + " " + hash(terms));
      awaitJson(north, "terms show", all -> hasElementWithField(all, "state", "IN_FORCE"));
      awaitJson(north, "record show", all -> hasElementWithField(all, "kind", "ANSWER"));

      type(peer, "replace-key");
      type(peer, "keep-out 47.05 -8.3 20");
      awaitJson(north, "keep-out list", all -> all.toString().contains("20 NM"));
      awaitJson(north, "record show", all -> hasElementWithField(all, "kind", "KEY-REVOKE"));
      runSuccessfully("message lift --data", north, stop);
      awaitLine(peer, "ALARM ");
      type(peer, "list");
      assertThat(awaitLine(peer, stop)).contains(" lifted ");
      assertThat(runSuccessfully("record show --json --data", north).outputAsJson())
          .allSatisfy(
              entry -> assertThat(entry.path("code").asString()).as("%s", entry).isEqualTo("ok"));
      assertThat(node.api().line().troubles())
          .extracting(warning -> warning.code())
          .containsExactly("key-revoked-south");
    }
  }

  private static void replaceHostKeyAndLoseThePeer(Path north, Process peer) throws IOException {
    Path root = north.resolve("keys/root.key");
    String oldId;
    try (Node _ = startNode(north)) {
      oldId =
          runForJson(north, "key list")
              .valueStream()
              .filter(key -> key.path("used").asBoolean())
              .findFirst()
              .orElseThrow()
              .path("id")
              .asString();
      String newKey = runForJson(north, "key new").path("key").asString();
      runSuccessfully("key enrol --data", north, "--root", root, newKey);
      awaitJson(north, "key list", keys -> hasElementWithField(keys, "key", newKey));
    }
    runSuccessfully("key use --data", north);
    try (Node node = startNode(north)) {
      runSuccessfully("key revoke --reason replaced --data", north, "--root", root, oldId);
      awaitLine(peer, "ALARM " + submit(north, "stop"));

      peer.destroyForcibly();
      Await.atMost(Duration.ofMinutes(1))
          .pollingEvery(Duration.ofMillis(200))
          .until(
              () ->
                  node.api().line().troubles().stream()
                      .anyMatch(each -> each.code().equals("not-reachable-south") && each.alarm()),
              "the alarm for the dead link sounds");
    }
  }

  private static Node startNode(Path data) throws IOException {
    return Node.start(
        PartyFolder.withPeerAddresses(NodeConfigFile.readFrom(data).toNodeConfig(data)));
  }

  private static Process startPeer(String... arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(System.getenv().getOrDefault("PYTHON", "/usr/bin/python3"));
    command.add(ProjectRoot.resolve("spec/example/peer.py").toString());
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command).redirectErrorStream(true).start();
  }

  private static String hash(Path file) throws IOException {
    return Merkle.plain(Files.readAllBytes(file)).hex();
  }

  private static void type(Process peer, String command) throws IOException {
    Writer input = peer.outputWriter(StandardCharsets.UTF_8);
    input.write(command + "\n");
    input.flush();
  }

  /** Reads the peer's output up to a line with the given start, and fails at any refusal. */
  private static String awaitLine(Process peer, String start) throws IOException {
    while (true) {
      String line = peer.inputReader(StandardCharsets.UTF_8).readLine();
      assertThat(line).isNotNull().doesNotStartWith("error").doesNotStartWith("REFUSED");
      if (line.startsWith(start)) {
        return line;
      }
    }
  }
}
