package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import hotline.api.BuildInfo;
import hotline.cli.command.ExitCode;
import hotline.node.web.auth.TokenProof;
import hotline.testkit.FreePort;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands against a node of another release, whose responses they cannot read. */
class OtherReleaseTest {
  private static final String TOKEN = "secret".repeat(8);
  private static final String OWN = BuildInfo.CURRENT.version();

  @TempDir private Path temp;

  @Test
  void failedCommandNamesBothReleases() throws IOException {
    Cli.CommandResult later = run("status show", "99.1.0", 200);
    assertThat(later.code()).isEqualTo(ExitCode.REFUSED);
    assertThat(later.err()).contains("The node runs Hotline 99.1.0", OWN);
    assertThat(run("status show", null, 404).err()).contains("runs an earlier release", OWN);
    assertThat(run("status show", OWN, 404).err()).doesNotContain("The node runs");
  }

  @Test
  void stopIsJudgedByTheStatusAlone() throws IOException {
    Cli.CommandResult sent = run("stop", "99.1.0", 202);
    assertThat(sent.code()).isEqualTo(ExitCode.SUCCESS);
    assertThat(sent.out()).contains("has accepted the message");
    assertThat(run("stop", "99.1.0", 422).code()).isEqualTo(ExitCode.REFUSED);
    assertThat(run("message send text Hello", "99.1.0", 202).code()).isEqualTo(ExitCode.REFUSED);
  }

  @Test
  @GateTest
  void nodeAnnouncesItsReleaseToCommandsAndToPeers() throws Exception {
    try (TwoPartyLine line = new TwoPartyLine(temp).startBothNodes()) {
      assertThat(Cli.runExpectingRefusal("notice show N-0000 --data", line.northData).err())
          .doesNotContain("The node runs");
      var url = URI.create(TwoPartyLine.apiAddress(line.northData) + "/peer/v1/release");
      try (HttpClient client = TwoPartyLine.newHttpClient()) {
        assertThat(client.send(HttpRequest.newBuilder(url).build(), BodyHandlers.ofString()).body())
            .startsWith(OWN);
      }
    }
  }

  /** Runs a command against a node that proves its token, and gives every other call one answer. */
  private Cli.CommandResult run(String command, @Nullable String release, int status)
      throws IOException {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePort.next());
    HttpServer server = HttpServer.create(address, 0);
    server.createContext(
        "/",
        exchange -> {
          boolean isProof = exchange.getRequestURI().getPath().endsWith(TokenProof.ENDPOINT_PATH);
          if (release != null) {
            exchange.getResponseHeaders().add(TokenProof.RELEASE_HEADER, release);
          }
          String body =
              isProof
                  ? TokenProof.expectedProof(
                      TOKEN, exchange.getRequestURI().getQuery().replace("challenge=", ""))
                  : "{\"state\": \"NEW_VALUE\"}";
          exchange.sendResponseHeaders(isProof ? 200 : status, 0);
          exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    server.start();
    try {
      Path token = Files.writeString(temp.resolve("token"), TOKEN);
      return Cli.run(
          command, "--node http://127.0.0.1:" + address.getPort(), "--token-file", token);
    } finally {
      server.stop(0);
    }
  }
}
