package hotline.node.scenario.call;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static hotline.node.scenario.call.TestPage.WAIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import hotline.api.request.CallRequest;
import hotline.api.view.CallViews.CallState;
import hotline.node.scenario.TwoNodes;
import hotline.node.wiring.Node;
import hotline.record.merkle.Merkle;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the WebSocket of a call, from one node's page to the other's. */
@LongTest
@RealTime
class VoiceSocketTest {
  @TempDir Path folder;

  @Test
  void speechPassesBetweenPagesAndOnlyAdmittedPagesConnect() throws Exception {
    try (TwoNodes line = TwoNodes.inRealTime(folder);
        HttpClient client = HttpClient.newHttpClient()) {
      try {
        line.servesHttp = true;
        line.start().agreeOnTerms();
        converse(line, client);
      } finally {
        client.shutdownNow();
      }
    }
  }

  private static void converse(TwoNodes line, HttpClient client) throws Exception {
    Node north = Objects.requireNonNull(line.nodes.get(NORTH));
    Node south = Objects.requireNonNull(line.nodes.get(SOUTH));
    String northCookie = TestPage.openSession(client, north, "none=");
    String southCookie = TestPage.openSession(client, south, "none=");
    String id =
        assertSucceeded(line.north().submit(new CallRequest.RingParty(SOUTH, "duty", "Ann"))).id();
    Objects.requireNonNull(id);
    WAIT.until(() -> !line.south().calls().currentCalls().isEmpty(), "the call rings");
    assertSucceeded(line.south().submit(new CallRequest.AnswerCall(id, "duty", "Bo")));
    WAIT.until(
        () -> line.north().calls().call(id).orElseThrow().state() == CallState.CONNECTED,
        "the caller sees the answer");
    String path = "/voice/" + id + "?page=abcdefgh&post=duty&officer=";

    assertThat(handshakeStatus(client, north, "other=1", north.address(), path)).isEqualTo(401);
    assertThat(handshakeStatus(client, north, southCookie, north.address(), path)).isEqualTo(401);
    assertThat(handshakeStatus(client, north, northCookie, south.address(), path)).isEqualTo(403);
    assertThat(statusLineForWrongHost(north, northCookie, path)).startsWith("HTTP/1.1 421");
    assertThat(line.north().calls().call(id).orElseThrow().participants()).isEmpty();

    TestPage ann = new TestPage();
    TestPage bo = new TestPage();
    WebSocket annSocket = ann.connect(client, north, northCookie, north.address(), path + "Ann");
    WebSocket boSocket = bo.connect(client, south, southCookie, south.address(), path + "Bo");
    WAIT.until(() -> !ann.texts.isEmpty() && !bo.texts.isEmpty(), "both pages have a status");
    assertThat(ann.texts.getFirst()).startsWith("{\"type\":\"status\",\"track\":0,");
    for (int i = 0; i < 50; i++) {
      TestPage.speak(annSocket, i, TestPage.speech(i));
      TestPage.speak(boSocket, i, TestPage.speech(1_000 + i));
    }
    WAIT.until(() -> ann.packets.size() == 50 && bo.packets.size() == 50, "both hear everything");
    assertThat(bo.heardNumbers()).isEqualTo(IntStream.range(0, 50).boxed().toList());
    assertThat(ann.heardNumbers()).isEqualTo(IntStream.range(1_000, 1_050).boxed().toList());

    // Bo's page loses its connection, and resumes without missing anything.
    int next = ByteBuffer.wrap(bo.packets.getLast()).getInt(6) + 1;
    boSocket.abort();
    TestPage.speak(annSocket, 50, TestPage.speech(50));
    TestPage resumed = new TestPage();
    WebSocket resumedSocket =
        resumed.connect(client, south, southCookie, south.address(), path + "Bo&from=" + next);
    WAIT.until(() -> !resumed.packets.isEmpty(), "the page resumes");
    assertThat(resumed.heardNumbers()).containsExactly(50);

    TestPage.speak(resumedSocket, 50, new byte[] {(byte) 0xff, 1, 2});
    WAIT.until(() -> resumed.closed, "a page that sends invalid audio is disconnected");
    assertThat(resumed.texts).anyMatch(each -> each.contains("\"code\":\"malformed\""));

    TestPage signedOut = new TestPage();
    signedOut.connect(client, south, southCookie, south.address(), path + "Bo");
    WAIT.until(() -> !signedOut.texts.isEmpty(), "the page has joined again");
    String newCookie = TestPage.openSession(client, south, southCookie);
    // The node checks the session before each status message, and one may be under way.
    int statuses = signedOut.texts.size();
    WAIT.until(() -> signedOut.texts.size() >= statuses + 2, "a new session continues the call");
    signOut(client, south, newCookie);
    WAIT.until(() -> signedOut.closed, "the end of the session closes the socket");

    assertSucceeded(line.south().submit(new CallRequest.HangUp(id)));
    WAIT.until(() -> ann.closed, "the end of the call closes the socket");
    assertThat(ann.texts.getLast()).isEqualTo("{\"type\":\"ended\",\"reason\":\"HUNG_UP\"}");
    assertThat(ann.packets).hasSize(50);
  }

  private static void signOut(HttpClient client, Node node, String cookie) throws Exception {
    String secret = cookie.substring(cookie.indexOf('=') + 1);
    String csrfToken = Merkle.plain(("forms of " + secret).getBytes(StandardCharsets.UTF_8)).hex();
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(node.address() + "/sign-out"))
            .header("Origin", node.address())
            .header("Cookie", cookie)
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString("csrf=" + csrfToken))
            .build();
    assertThat(
            client
                .send(request, HttpResponse.BodyHandlers.discarding())
                .headers()
                .firstValue("Set-Cookie"))
        .as("the cookie is removed")
        .isPresent();
  }

  private static int handshakeStatus(
      HttpClient client, Node node, String cookie, String origin, String path) {
    Throwable failure =
        catchThrowable(() -> new TestPage().connect(client, node, cookie, origin, path));
    return ((WebSocketHandshakeException) Objects.requireNonNull(failure.getCause()))
        .getResponse()
        .statusCode();
  }

  private static String statusLineForWrongHost(Node node, String cookie, String path)
      throws Exception {
    try (Socket socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), node.httpPort())) {
      String host = "other.test:" + node.httpPort();
      String request =
          """
          GET %s HTTP/1.1
          Host: %s
          Origin: http://%s
          Cookie: %s
          Connection: Upgrade
          Upgrade: websocket
          Sec-WebSocket-Version: 13
          Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==

          """
              .formatted(path, host, host, cookie)
              .replace("\n", "\r\n");
      socket.setSoTimeout(20_000);
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII);
    }
  }
}
