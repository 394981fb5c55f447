package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import hotline.cli.command.ExitCode;
import hotline.testkit.FreePort;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the token commands, and that a command sends a node's token only to that node. */
@Timeout(180)
class TokenTest {
  @TempDir private Path temp;

  /**
   * A killed node leaves its address file behind, and another node may have taken the port since.
   */
  @GateTest
  @Test
  void commandIsNotSentToAnotherPartysNode() throws IOException {
    try (TwoPartyLine line = new TwoPartyLine(temp).startBothNodes()) {
      Path address = line.northData.resolve("api.url");
      String own = Files.readString(address);
      Files.copy(line.southData.resolve("api.url"), address, StandardCopyOption.REPLACE_EXISTING);
      Cli.CommandResult result = Cli.run("stop --data", line.northData);
      assertThat(result.code()).isEqualTo(ExitCode.REFUSED);
      assertThat(result.err()).contains("is not the node of this token", "--node");
      assertThat(runSuccessfully("message list --json --data", line.southData).outputAsJson())
          .isEmpty();

      Files.writeString(address, own);
      assertThat(runSuccessfully("status show --data", line.northData).out()).contains("Test line");
    }
  }

  /** Starts a server that gives one response to everything, and records paths and tokens. */
  private static HttpServer startServer(int status, String body, List<String> received)
      throws IOException {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePort.next());
    HttpServer server = HttpServer.create(address, 0);
    server.createContext(
        "/",
        exchange -> {
          received.add(
              exchange.getRequestURI().getPath()
                  + exchange.getRequestHeaders().get("Authorization"));
          exchange.sendResponseHeaders(status, 0);
          exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    server.start();
    return server;
  }

  @Test
  void tokenIsNotSentToAnotherProgram() throws IOException {
    List<String> received = new CopyOnWriteArrayList<>();
    HttpServer other = startServer(200, "", received);
    Path token = Files.writeString(temp.resolve("token"), "secret".repeat(8));
    Cli.CommandResult result =
        Cli.run(
            "stop --token-file",
            token,
            "--node",
            "http://127.0.0.1:" + other.getAddress().getPort());
    other.stop(0);
    assertThat(result.code()).isEqualTo(ExitCode.REFUSED);
    assertThat(received).containsExactly("/line/v1/identitynull");
  }

  @GateTest
  @Test
  void commandsUseAScopedTokenUntilItIsRevoked() throws IOException {
    try (TwoPartyLine line = new TwoPartyLine(temp).startBothNodes().agreeOnFirstTerms()) {
      Path data = line.northData;
      Path button = temp.resolve("button.token");
      Path planner = temp.resolve("planner.token");
      runSuccessfully("token create button --scope urgent --data", data, "--out", button);
      runSuccessfully(
          "token create planner --scope read,declare --expires 90d --data", data, "--out", planner);
      var node = new Cli.ArgumentGroup("--node", TwoPartyLine.apiAddress(data), "--token-file");

      runSuccessfully("stop", node, button);
      runSuccessfully("status show", node, planner);
      runSuccessfully(
          "notice declare --category transit --floor FL310 --ceiling FL330 --start +10 --end +40",
          "--radius 5NM --at",
          Cli.singleArgument("47.3 N 9.5 E"),
          node,
          planner);
      assertThat(Cli.runExpectingRefusal("stop", node, planner).err())
          .contains("token-scope", "the scope urgent");
      assertThat(Cli.runExpectingRefusal("page", node, planner).err()).contains("api.token");

      Path old = Files.copy(data.resolve("api.token"), temp.resolve("old.token"));
      runSuccessfully("token rotate --data", data);
      runSuccessfully("token revoke button --data", data);
      assertThat(Cli.runExpectingRefusal("stop", node, button).err()).contains("revoked");
      Cli.runExpectingRefusal("stop", node, old);
      runSuccessfully("status show --data", data);
      assertThat(runSuccessfully("token list --data", data).out())
          .contains("planner", "read,declare")
          .doesNotContain("button", "hlt_");
      assertThat(runSuccessfully("officer audit --data", data).out())
          .containsPattern("by-token +button +127.0.0.1 +POST /messages")
          .containsPattern("token-created +planner +command-line +scopes read,declare until")
          .contains("token-rotated", "token-revoked")
          .doesNotContain("hlt_");
    }
  }

  @Test
  void invalidRequestCreatesNoToken() throws IOException {
    Files.writeString(temp.resolve("hotline.toml"), "party = 'north'");
    Path existing = Files.writeString(temp.resolve("existing"), "precious");
    runSuccessfully("token create taken --scope read --data", temp);
    Map.of(
            "taken --scope read",
            "already in use",
            "machine --scope read",
            "already in use",
            "Upper --scope read",
            "lower-case",
            "a --scope write",
            "choose read, declare, urgent or administer",
            "a --scope read --expires soon",
            "such as 90d",
            "a --scope read --expires 0d",
            "in the future",
            "a --scope read --out " + existing,
            "existing")
        .forEach((arguments, message) -> {
          Cli.CommandResult result = Cli.run("token create --data", temp, arguments);
          assertThat(result.code()).as(arguments).isNotZero();
          assertThat(result.err()).as(arguments).contains(message);
        });
    assertThat(TwoPartyLine.runForJson(temp, "token list")).hasSize(1);
    assertThat(existing).hasContent("precious");
  }
}
