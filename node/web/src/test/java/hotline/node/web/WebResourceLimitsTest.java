package hotline.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.auth.Role;
import hotline.node.account.Account;
import hotline.node.account.Accounts;
import hotline.node.account.PasswordHash;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the limits on the server resources that one caller can use, whether signed in or not. */
@RealTime
class WebResourceLimitsTest {
  private static final PasswordHash PASSWORD_HASH =
      PasswordHash.of("correct horse battery", new SecureRandom());
  private static final String FORM_CONTENT_TYPE_HEADER =
      "Content-Type: application/x-www-form-urlencoded";

  @TempDir private Path folder;
  private WebFixture web;
  private Accounts accounts;
  private final List<Socket> sockets = new ArrayList<>();

  @BeforeEach
  void setUp() throws IOException {
    web = new WebFixture(folder, 1);
    accounts = Accounts.inDataFolder(folder);
    accounts.add(new Account("anna", "Anna", Role.OFFICER, PASSWORD_HASH, null));
    accounts.add(new Account("vera", "Vera", Role.VIEWER, PASSWORD_HASH, null));
  }

  @AfterEach
  void tearDown() throws IOException {
    for (Socket each : sockets) {
      each.close();
    }
    web.close();
  }

  /** Signs in with a new session and returns its cookie header. */
  private String signInAndGetCookieHeader(String name) throws IOException {
    String form = "name=" + name + "&password=correct+horse+battery&code=";
    String length = "Content-Length: " + form.length();
    String response =
        web.sendRawRequest(
            List.of(formatRequestHead("POST /sign-in", FORM_CONTENT_TYPE_HEADER, length).strip()),
            form);
    int cookie = response.indexOf("Set-Cookie: ") + "Set-".length();
    return response.substring(cookie, response.indexOf(';', cookie));
  }

  private String formatRequestHead(String requestLine, String... headers) {
    String host = "127.0.0.1:" + web.server.port();
    return requestLine
        + (" HTTP/1.1\r\nHost: " + host + "\r\nOrigin: http://" + host + "\r\n")
        + String.join("\r\n", headers)
        + "\r\n\r\n";
  }

  @GateTest
  @Test
  void accessIsCheckedBeforeTheBodyIsRead() throws Exception {
    web = web.restartWithShortTimeout();
    String viewer = signInAndGetCookieHeader("vera");
    String file = "Content-Type: multipart/form-data; boundary=x";
    String large = "Content-Length: 67108864";
    // No body is sent, so a server that waited for it would answer 408 or nothing.
    assertThat(web.sendRawAndReadUntilClosed(formatRequestHead("POST /sign-in", file, large)))
        .startsWith("HTTP/1.1 415");
    assertThat(
            web.sendRawAndReadUntilClosed(
                formatRequestHead("POST /sign-in", FORM_CONTENT_TYPE_HEADER, large)))
        .startsWith("HTTP/1.1 413");
    assertThat(web.sendRawAndReadUntilClosed(formatRequestHead("POST /act/speak", file, large)))
        .startsWith("HTTP/1.1 401");
    assertThat(
            web.sendRawAndReadUntilClosed(
                formatRequestHead("POST /act/speak", viewer, file, large)))
        .startsWith("HTTP/1.1 403");
    assertThat(
            web.sendRawAndReadUntilClosed(
                formatRequestHead("POST /line/v1/evidence/bytes", viewer, large)))
        .startsWith("HTTP/1.1 403");
  }

  @GateTest
  @Test
  void endlessOrStalledRequestsAreCutOff() throws Exception {
    web = web.restartWithShortTimeout();
    String chunked =
        formatRequestHead("POST /sign-in", FORM_CONTENT_TYPE_HEADER, "Transfer-Encoding: chunked");
    assertThat(web.sendRawAndReadUntilClosed(chunked + "0".repeat(120_000)))
        .startsWith("HTTP/1.1 400");
    assertThat(web.sendRawAndReadUntilClosed(chunked + "1;" + "x".repeat(120_000)))
        .startsWith("HTTP/1.1 400");
    // The form is within its limit, but its framing is 19 times as large.
    assertThat(web.sendRawAndReadUntilClosed(chunked + "000000000000001\r\nx\r\n".repeat(4_000)))
        .startsWith("HTTP/1.1 413");
    assertThat(
            web.sendRawAndReadUntilClosed(
                formatRequestHead("GET /", "a: b\r\n".repeat(200) + "c: d")))
        .startsWith("HTTP/1.1 431");
    assertThat(web.sendRawAndReadUntilClosed("GET / HTTP/1.1\r\nHost: ")).isEmpty();
    assertThat(web.getAsBrowser("/sign-in").statusCode()).isEqualTo(200);
  }

  /** Opens an event stream and returns a reader for the raw response. */
  private BufferedReader openEventStream(String path, String cookie) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), web.server.port());
    sockets.add(socket);
    socket.setSoTimeout(20_000);
    socket
        .getOutputStream()
        .write(formatRequestHead("GET " + path, cookie).getBytes(StandardCharsets.US_ASCII));
    return new BufferedReader(
        new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
  }

  @Test
  void eventStreamsOfViewerAreLimitedAndDoNotBlockOfficers() throws Exception {
    String viewer = signInAndGetCookieHeader("vera");
    for (int i = 0; i < 6; i++) {
      assertThat(openEventStream("/events", viewer).readLine()).startsWith("HTTP/1.1 200");
    }
    BufferedReader refused = openEventStream("/line/v1/events", viewer);
    assertThat(refused.readLine()).startsWith("HTTP/1.1 503");
    assertThat(refused.lines().takeWhile(line -> !line.isEmpty())).contains("Retry-After: 2");
    assertThat(openEventStream("/events", signInAndGetCookieHeader("anna")).readLine())
        .startsWith("HTTP/1.1 200");
    sockets.getFirst().close();
    String statusLine = "";
    while (!statusLine.startsWith("HTTP/1.1 200")) {
      statusLine = openEventStream("/events", viewer).readLine();
    }
  }

  @GateTest
  @Test
  void eventStreamEndsWhenTheAccountIsDisabled() throws Exception {
    String viewer = signInAndGetCookieHeader("vera");
    for (String path : List.of("/events", "/line/v1/events")) {
      BufferedReader stream = openEventStream(path, viewer);
      assertThat(stream.readLine()).startsWith("HTTP/1.1 200");
      accounts.updateAccount("vera", each -> each.asDisabledAt(Instant.EPOCH));
      // The stream ends at the next heartbeat with an empty final chunk.
      assertThat(stream.lines().anyMatch("0"::equals)).isTrue();
      accounts.updateAccount("vera", Account::asEnabled);
      viewer = signInAndGetCookieHeader("vera");
    }
  }
}
