package hotline.cli.founding;

import static hotline.cli.Cli.runExpectingRefusal;
import static hotline.cli.Cli.runSuccessfully;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.auth.Role;
import hotline.cli.Cli;
import hotline.node.account.Account;
import hotline.node.account.Accounts;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.testkit.FreePort;
import hotline.testkit.GateTest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how {@code hotline setup} gives officers access to the pages. */
@GateTest
class PageSetupTest {
  private static final String PASSWORD = "correct horse battery";

  @TempDir private Path temp;
  private final int port = FreePort.next();
  private final int peerPort = FreePort.next();
  private final StringWriter transcript = new StringWriter();

  PageSetupTest() throws IOException {}

  private Path data() {
    return temp.resolve("north");
  }

  private Cli.ArgumentGroup setup() {
    return new Cli.ArgumentGroup(
        "setup --disclosure exact --party north --address 127.0.0.1 --data",
        data(),
        "--listen 127.0.0.1:%d --peer-listen 127.0.0.1:%d".formatted(port, peerPort));
  }

  private Cli.ArgumentGroup account(String password) throws IOException {
    return new Cli.ArgumentGroup(
        "--account anna --password-file", Files.writeString(temp.resolve("password"), password));
  }

  private NodeConfig config() throws IOException {
    return NodeConfigFile.readFrom(data()).toNodeConfig(data());
  }

  @Test
  void scriptWithoutTheNewFlagsGetsLocalPagesAndNoAccount() throws IOException {
    runSuccessfully(setup());
    assertThat(NodeConfigFile.readFrom(data()).values().propertyNames())
        .containsExactlyInAnyOrder("party", "addresses", "listen", "peer-listen", "disclosure");
    assertThat(Accounts.inDataFolder(data()).requiresSignIn()).isFalse();
  }

  @Test
  void eachChoiceReplacesTheSettingsOfThePreviousOne() throws IOException {
    runSuccessfully(setup(), "--pages network", account(PASSWORD));
    assertThat(config().host()).isEqualTo("0.0.0.0");
    assertThat(config().publicUrl()).contains(URI.create("https://127.0.0.1:" + port));
    assertThat(data().resolve("tls/browser-ca.crt")).exists();

    runSuccessfully(
        setup(), "--pages proxy --public-url https://hotline.example", account(PASSWORD));
    assertThat(config().host()).isEqualTo("127.0.0.1");
    assertThat(config().tls().pages()).isFalse();
    assertThat(config().site().hasProxies()).isTrue();
    assertThat(Accounts.inDataFolder(data()).listAll())
        .extracting(Account::role)
        .containsExactly(Role.SUPERVISOR);

    runSuccessfully(setup(), "--pages local");
    assertThat(config().publicUrl()).isEmpty();
    assertThat(config().site().hasProxies()).isFalse();
  }

  @Test
  void invalidChoiceIsExplainedAndWritesNothing() throws IOException {
    Map.of(
            "--pages network", "must sign in",
            "--pages everywhere", "Choose network, proxy or local",
            "--pages proxy", "needs --public-url",
            "--pages proxy --public-url http://hotline.example", "use https://",
            "--public-url https://hotline.example", "needs --pages",
            "--pages network --certificate a.pem", "together",
            "--pages network --certificate a.pem --certificate-key b.pem", "a.pem",
            "--account anna", "--password-file")
        .forEach((flags, error) ->
            assertThat(runExpectingRefusal(setup(), flags).err()).as(flags).contains(error));
    assertThat(runExpectingRefusal(setup(), account("supervisor123")).err())
        .contains("easy to guess");
    assertThat(data()).doesNotExist();
  }

  @Test
  void terminalAsksAgainAfterEachInvalidAnswer() throws IOException {
    runSuccessfully(
        setup(), "--pages network --public-url https://desk.example", account(PASSWORD));
    Path certificate = data().resolve("tls/browser.pem");
    Path other = temp.resolve("other");
    String answers =
        String.join(
            "\n",
            "everywhere",
            "",
            "https://desk.example/",
            "desk.example",
            temp.resolve("missing.pem").toString(),
            certificate.toString(),
            data().resolve("tls/ca.key").toString(),
            certificate.toString(),
            certificate.toString(),
            "",
            "Anna K.",
            "\n");

    PageOptions.Choice choice = choose(other, answers, "short", PASSWORD, "x", PASSWORD, PASSWORD);

    assertThat(transcript.toString())
        .containsSubsequence(
            "[network]",
            "Choose network",
            "Give only a name",
            "Cannot read",
            "is not the key",
            "must have 1 to 40",
            "[anna]",
            "12 to 200",
            "differ")
        .doesNotContain(PASSWORD);
    NodeConfig config = choice.settings().toNodeConfig(other);
    assertThat(config.publicUrl()).contains(URI.create("https://desk.example:8401"));
    assertThat(Objects.requireNonNull(config.site().certificate()).key()).isEqualTo(certificate);
    assertThat(config.tls().addresses()).as("what peers are told").containsExactly("192.0.2.7");
    assertThat(Objects.requireNonNull(choice.account()).officer()).isEqualTo("Anna K.");

    choose(other, "\n\n%1$s\n%1$s\nnone\nAnna\n\n".formatted(certificate), PASSWORD, PASSWORD);
    assertThat(transcript.toString()).contains("but not for 192.0.2.7");
    assertThat(choose(other, "local\n").account()).isNull();
  }

  private PageOptions.Choice choose(Path data, String answers, String... passwords)
      throws IOException {
    Iterator<String> secrets = List.of(passwords).iterator();
    Dialog dialog =
        new Dialog(
            new ByteArrayInputStream(answers.getBytes(StandardCharsets.UTF_8)),
            new PrintWriter(transcript),
            _ -> secrets.next().toCharArray());
    NodeConfigFile settings =
        SetupQuestions.withDefaultPorts(
            NodeConfigFile.forParty("north").withSetting("addresses", List.of("192.0.2.7")));
    return new PageOptions().choose(dialog, data, settings, true);
  }
}
