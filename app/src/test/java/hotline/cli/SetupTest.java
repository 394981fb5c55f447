package hotline.cli;

import static hotline.cli.Cli.runExpectingRefusal;
import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.Cli.singleArgument;
import static hotline.cli.TwoPartyLine.awaitConfirmed;
import static hotline.cli.TwoPartyLine.awaitJson;
import static hotline.cli.TwoPartyLine.freeAddress;
import static hotline.cli.TwoPartyLine.hasElementWithField;
import static hotline.cli.TwoPartyLine.submit;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.command.ExitCode;
import hotline.cli.setup.PartyFolder;
import hotline.node.config.Disclosure;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.wiring.Node;
import hotline.testkit.FreePort;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Follows the steps of docs/operations/start.md, over TLS on this machine. */
@Timeout(300)
@GateTest
@RealTime
class SetupTest {
  @TempDir private Path temp;
  private final int hostPort = FreePort.next();

  SetupTest() throws IOException {}

  @Test
  void lineWithAnUrgentOnlyPartyTakesNoFurtherParty() throws Exception {
    for (String party : List.of("north", "south", "east")) {
      setUpParty(party);
    }
    assertThat(importFile("north", "south.party", "--profile urgent --out", tempPath("line")).out())
        .contains("South receives urgent messages only.");
    importFile("north", "south.party", "--out", tempPath("line"));
    assertThat(loadSettings("north").urgentParty()).isEqualTo("south");

    for (String options : List.of("--json", "--profile urgent", "--profile full")) {
      Cli.CommandResult refused =
          runWithInput(
              "yes\n",
              setupCommand("north"),
              tempPath("east.party"),
              options,
              "--out",
              tempPath("line"));
      assertThat(refused.code()).isEqualTo(ExitCode.REFUSED);
      assertThat(refused.out() + refused.err()).contains("has no further parties");
    }
    assertThat(loadSettings("north").peers()).containsOnlyKeys("south");

    importFile("north", "south.party", "--profile full --out", tempPath("line"));
    assertThat(NodeConfigFile.readFrom(tempPath("north")).values().has("profiles")).isFalse();
  }

  @Test
  void twoPartiesFoundALineAndAThirdJoinsItWithoutARestart() throws Exception {
    setUpParty("north");
    Cli.CommandResult interactiveRun;
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String answers =
          "South!\nsouth\n0.0.0.0\n127.0.0.1\n%d\n%d\nten\n%d\nnorth\nexact\n127.0.0.1:%d\n"
              .formatted(taken.getLocalPort(), FreePort.next(), FreePort.next(), hostPort);
      interactiveRun =
          runWithInput(answers, setupCommand("south"), "--out", tempPath("south.party"));
    }
    assertThat(interactiveRun.code()).as(interactiveRun.err()).isEqualTo(ExitCode.SUCCESS);
    assertThat(interactiveRun.err())
        .contains(
            "is not a valid name",
            "Other parties cannot connect to",
            "Cannot listen at",
            "Give a number");
    assertThat(interactiveRun.out())
        .contains("is reachable from this machine", "north does not answer", "clock", "disk")
        .endsWith(" north.line\n");

    Cli.CommandResult founded =
        runWithInput(
            "y\nyes\n", setupCommand("north"), tempPath("south.party"), "--out", tempPath("line"));
    assertThat(founded.err())
        .contains(verificationPhrase("south.party").substring(0, 4), "Type yes or no");
    importFile("south", "line");
    try (Node north = startNode("north");
        Node south = startNode("south")) {
      runSuccessfully(
          "terms draft --category transit --data", tempPath("north"), "--out", tempPath("terms"));
      awaitJson(tempPath("north"), "record show", entries -> !entries.isEmpty());
      agreeOnTerms("south");
      runSuccessfully("key away --data", tempPath("north"), "--to", tempPath("north.root"));

      assertThat(setUpParty("east").out()).contains("north accepts connections");
      assertThat(importFile("north", "east.party", "--out", tempPath("line")).out())
          .contains("Reload the node", "--party " + tempPath("east.party"));
      Files.move(tempPath("north.root"), tempPath("north/keys/root.key"));
      importFile("south", "line");
      importFile("east", "line");
      north.reload(() -> loadSettings("north"));
      south.reload(() -> loadSettings("south"));
      try (Node _ = startNode("east")) {
        runSuccessfully(
            "terms change --data",
            tempPath("north"),
            "--party",
            tempPath("east.party"),
            "--out",
            tempPath("terms"));
        agreeOnTerms("south", "east");
        String after = submit(tempPath("east"), "message send text Hello");
        awaitJson(tempPath("north"), "message list", all -> hasElementWithField(all, "id", after));
        long _ = awaitConfirmed(tempPath("north"));

        // Without the sequencer a STOP can only come directly.
        runSuccessfully("host sequencer stop --data", tempPath("north"));
        String stop = submit(tempPath("south"), "stop");
        awaitJson(
            tempPath("east"), "message alarms", alarms -> hasElementWithField(alarms, "id", stop));
      }
    }
  }

  @Test
  void filesAreTrustedOnlyWithMatchingVerificationPhrase() throws Exception {
    setUpParty("north");
    setUpParty("south");
    String phrase = verificationPhrase("south.party");
    JsonNode again =
        runSuccessfully(setupCommand("south"), "--json --out", tempPath("south.party"))
            .outputAsJson();
    assertThat(again.get("phrase").asString().replace(" ", ""))
        .as("a second run changes nothing")
        .isEqualTo(phrase);
    // A man in the middle creates a false South, and a false North that admits the real South.
    setUpParty("false-south", "south");
    setUpParty("false-north", "north");
    importFile("false-north", "south.party", "--out", tempPath("false.line"));

    Cli.ArgumentGroup swapped =
        new Cli.ArgumentGroup(setupCommand("north"), tempPath("false-south.party"));
    assertThat(runExpectingRefusal(swapped, "--phrase", phrase).err()).contains("phrase differs");
    assertThat(
            runExpectingRefusal(
                    setupCommand("north"),
                    tempPath("south.party"),
                    "--phrase",
                    phrase.substring(0, 60))
                .err())
        .contains("phrase differs");
    for (String answer : List.of("no\n", "", "\n\n\n\n\nyes\n")) {
      assertThat(runWithInput(answer, swapped).code()).isEqualTo(ExitCode.REFUSED);
    }
    assertTrustsNobody("north");

    importFile("north", "south.party", "--out", tempPath("line"));
    assertThat(
            runExpectingRefusal(
                    setupCommand("south"),
                    tempPath("false.line"),
                    "--phrase",
                    verificationPhrase("line"))
                .err())
        .contains("phrase differs");
    assertThat(importExpectingRefusal("false-south", "line")).contains("other keys in its place");
    assertThat(importExpectingRefusal("south", "false-south.party"))
        .contains("Give it to the host");
    byte[] line = Files.readAllBytes(tempPath("line"));
    Files.write(tempPath("cut"), Arrays.copyOf(line, line.length - 1));
    line[line.length - 1] ^= 1;
    Files.write(tempPath("changed"), line);
    assertThat(importExpectingRefusal("south", "cut")).contains("is not a valid line file");
    assertThat(importExpectingRefusal("south", "changed")).contains("is not a valid line file");
    assertTrustsNobody("south");

    importFile("south", "line");
    assertThat(importExpectingRefusal("south", "false.line")).contains("another line");
    assertThat(importExpectingRefusal("north", "false-south.party")).contains("another root key");
    assertThat(importExpectingRefusal("north", "line")).contains("Agree on one host");
    assertThat(runExpectingRefusal(setupCommand("south")).err()).contains("has a line already");
  }

  @Test
  void repeatedSetupShowsTheAnswersAndLetsThemBeChanged() throws IOException {
    setUpParty("south");
    NodeConfig before = loadSettings("south");
    Cli.ArgumentGroup again =
        new Cli.ArgumentGroup(setupCommand("south"), "--out", tempPath("south.party"));
    assertThat(runSuccessfully(again).err()).contains("host = \"north\"", "--ask");

    Cli.CommandResult corrected = runWithInput("\n\n\nnord\n\n\n", again, "--ask");
    assertThat(corrected.code()).as(corrected.err()).isEqualTo(ExitCode.SUCCESS);
    assertThat(corrected.err()).contains("[north]", "[https://127.0.0.1:" + hostPort + "]");
    NodeConfig after = loadSettings("south");
    assertThat(after.hostParty()).isEqualTo("nord");
    assertThat(after.peers().get("nord")).isEqualTo(before.peers().get("north"));
    assertThat(after.tls()).isEqualTo(before.tls());
    assertThat(after.port()).isEqualTo(before.port());

    runSuccessfully(again, "--host south");
    assertThat(loadSettings("south").isHost()).isTrue();
  }

  @Test
  void noCommandCreatesAPartyThatHasNotChosenBetweenExactAndBroad() throws IOException {
    Path data = tempPath("north");
    String file = tempPath("file").toString();
    for (String command :
        List.of(
            "setup --address 127.0.0.1",
            "up",
            "party export --out " + file,
            "key restore --root " + file)) {
      Cli.CommandResult refused = Cli.run(command, "--party north --data", data);
      assertThat(refused.code()).as(command).isNotZero();
      assertThat(refused.err()).as(command).contains("--disclosure exact", "--disclosure broad");
      assertThat(data).as(command).doesNotExist();
    }

    Files.writeString(Files.createDirectory(data).resolve("hotline.toml"), "party = 'north'");
    assertThat(
            runExpectingRefusal("party export --disclosure broad --out", file, "--data", data)
                .err())
        .as("the flag would not be stored")
        .contains("Set disclosure");
    assertThat(data.resolve("keys")).doesNotExist();
  }

  @Test
  void enterDoesNotChooseBetweenExactAndBroad() throws IOException {
    String answers =
        "north\n127.0.0.1\n%d\n%d\nnorth\n\n".formatted(FreePort.next(), FreePort.next());

    Cli.CommandResult unanswered = runWithInput(answers, setupCommand("north"));
    assertThat(unanswered.code()).isEqualTo(ExitCode.REFUSED);
    assertThat(unanswered.err())
        .contains("whole routes", "as many conflicts", "Answer exact or broad.");
    assertThat(tempPath("north")).doesNotExist();

    assertThat(runWithInput(answers + "broad\n", setupCommand("north")).code()).isZero();
    assertThat(loadSettings("north").disclosure()).isEqualTo(Disclosure.BROAD);
  }

  @Test
  void existingFolderWithoutTheSettingRemainsExact() throws IOException {
    setUpParty("north");
    Path settings = tempPath("north/hotline.toml");
    Files.writeString(settings, Files.readString(settings).replace("\ndisclosure =", "\n#"));

    runSuccessfully("party list --data", tempPath("north"));
    assertThat(NodeConfigFile.readFrom(tempPath("north")).values().has("disclosure")).isFalse();
    assertThat(loadSettings("north").disclosure()).isEqualTo(Disclosure.EXACT);
  }

  @Test
  void failedCheckWritesNothing() throws IOException {
    assertThat(runExpectingRefusal(setupCommand("north"), "--party north --disclosure exact").err())
        .contains("--address NAME");
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Cli.CommandResult result =
          Cli.run(
              setupCommand("north"),
              "--json --disclosure exact --party north --address 127.0.0.1 --listen "
                  + freeAddress(),
              "--peer-listen 127.0.0.1:" + taken.getLocalPort());
      assertThat(result.code()).isEqualTo(ExitCode.REFUSED);
      assertThat(hasElementWithField(result.outputAsJson().get("checks"), "result", "FAIL"))
          .isTrue();
    }
    assertThat(tempPath("north/hotline.toml")).doesNotExist();
    assertThat(tempPath("north/keys")).doesNotExist();
  }

  private void assertTrustsNobody(String folder) {
    assertThat(tempPath(folder).resolve("parties")).doesNotExist();
    assertThat(tempPath(folder).resolve("genesis.cbor")).doesNotExist();
  }

  private Path tempPath(String name) {
    return temp.resolve(name);
  }

  private Cli.ArgumentGroup setupCommand(String folder) {
    return new Cli.ArgumentGroup("setup --data", tempPath(folder));
  }

  private Cli.CommandResult setUpParty(String party) throws IOException {
    return setUpParty(party, party);
  }

  private Cli.CommandResult setUpParty(String folder, String party) throws IOException {
    return runSuccessfully(
        setupCommand(folder),
        "--disclosure exact --party %s --address 127.0.0.1 --listen %s"
            .formatted(party, freeAddress()),
        party.equals("north")
            ? "--peer-listen 127.0.0.1:" + hostPort
            : "--peer-listen %s --host north --follow https://127.0.0.1:%d"
                .formatted(freeAddress(), hostPort),
        "--out",
        tempPath(folder + ".party"));
  }

  /** Returns the SHA-256 of a file, computed independently of the product. */
  private String verificationPhrase(String file) throws Exception {
    byte[] bytes = Files.readAllBytes(tempPath(file));
    return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
  }

  private Cli.CommandResult importFile(String folder, String file, Object... more)
      throws Exception {
    String spoken = verificationPhrase(file).replaceAll("....", "$0 ");
    return runSuccessfully(
        setupCommand(folder),
        tempPath(file),
        "--phrase",
        singleArgument(spoken),
        new Cli.ArgumentGroup(more));
  }

  private String importExpectingRefusal(String folder, String file) throws Exception {
    return runExpectingRefusal(
            setupCommand(folder), tempPath(file), "--phrase", verificationPhrase(file))
        .err();
  }

  @Test
  void telephoneNumberIsAskedForAndCanBeChangedLater() throws Exception {
    setUpParty("north");
    String answers =
        "south\n127.0.0.1\n%d\n%d\nnorth\nexact\n127.0.0.1:%d\nask Boris\n+41 22 555 0142\n"
            .formatted(FreePort.next(), FreePort.next(), hostPort);
    assertThat(runWithInput(answers, setupCommand("south"), "--out", tempPath("south.party")).err())
        .contains("Give the number in digits");
    runWithInput(
        "yes\n", setupCommand("north"), tempPath("south.party"), "--out", tempPath("line"));
    importFile("south", "line");
    try (Node north = startNode("north")) {
      assertThat(telephoneOfSouth(north)).isEqualTo("+41 22 555 0142");
    }

    runSuccessfully(
        "party export --telephone +41225550199 --data",
        tempPath("south"),
        "--out",
        tempPath("south.party"));
    runSuccessfully("party add --data", tempPath("north"), tempPath("south.party"));
    try (Node north = startNode("north")) {
      assertThat(telephoneOfSouth(north)).isEqualTo("+41225550199");
    }
  }

  private static String telephoneOfSouth(Node node) {
    return String.valueOf(
        node.api().line().parties().stream()
            .filter(party -> party.party().equals("south"))
            .findFirst()
            .orElseThrow()
            .telephone());
  }

  private static Cli.CommandResult runWithInput(String answers, Object... args) {
    InputStream before = System.in;
    System.setIn(new ByteArrayInputStream(answers.getBytes(StandardCharsets.UTF_8)));
    try {
      return Cli.run(args);
    } finally {
      System.setIn(before);
    }
  }

  private NodeConfig loadSettings(String party) throws IOException {
    return PartyFolder.withPeerAddresses(
        NodeConfigFile.readFrom(tempPath(party)).toNodeConfig(tempPath(party)));
  }

  private Node startNode(String party) throws IOException {
    return Node.start(loadSettings(party));
  }

  /** Proposes the terms file as North, and signs it as each of the other parties. */
  private void agreeOnTerms(String... others) {
    runSuccessfully("terms propose --data", tempPath("north"), tempPath("terms"));
    JsonNode all =
        awaitJson(
            tempPath("north"),
            "terms show",
            terms -> hasElementWithField(terms, "state", "PROPOSED"));
    String hash = all.get(all.size() - 1).get("hash").asString();
    for (String party : others) {
      // Wait for the hash, because a node that is catching up briefly shows earlier terms as
      // proposed.
      awaitJson(tempPath(party), "terms show", terms -> hasElementWithField(terms, "hash", hash));
      runSuccessfully("terms sign --data", tempPath(party), hash);
    }
    for (String party : List.of("north", "south", others[others.length - 1])) {
      awaitJson(
          tempPath(party),
          "terms show",
          terms -> terms.size() == 1 && isInForce(terms.get(0), hash));
    }
  }

  private static boolean isInForce(JsonNode terms, String hash) {
    return terms.get("hash").asString().equals(hash)
        && terms.get("state").asString().equals("IN_FORCE");
  }
}
