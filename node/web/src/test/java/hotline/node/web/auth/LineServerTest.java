package hotline.node.web.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.node.web.LineServer;
import hotline.node.web.RandomLineApi;
import hotline.node.web.WebFixture;
import hotline.node.web.http.ServerConfig;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the server's startup, its event streams, and the limits on tickets and sessions. */
class LineServerTest {
  @TempDir Path folder;

  private static LineServer startServer(ServerConfig settings) throws IOException {
    return LineServer.start(
        settings,
        new RandomLineApi(1).api(),
        new RandomLineApi.EchoPeers(),
        new WebFixture.EchoPages(),
        () -> "");
  }

  private ServerConfig serverConfig(String host, int port) {
    return new ServerConfig(host, port, folder.resolve("api.token"), "south", "b");
  }

  @Test
  void portInUseGivesAClearError() throws Exception {
    try (LineServer first = startServer(serverConfig("127.0.0.1", 0))) {
      assertThatThrownBy(() -> startServer(serverConfig("127.0.0.1", first.port())).close())
          .isInstanceOf(IOException.class)
          .hasMessageContaining("port " + first.port() + " on 127.0.0.1 is in use");
    }
  }

  @Test
  void nonLoopbackListenAddressIsRefused() {
    for (String host : List.of("0.0.0.0", "192.0.2.1", "::")) {
      assertThatThrownBy(() -> startServer(serverConfig(host, 0)).close())
          .isInstanceOf(IOException.class)
          .hasMessageContaining("use 127.0.0.1");
    }
  }

  @Test
  void tokenFileReadableByOthersIsRefused() throws Exception {
    Path token = folder.resolve("api.token");
    startServer(serverConfig("127.0.0.1", 0)).close();
    String original = Files.readString(token);
    startServer(serverConfig("127.0.0.1", 0)).close();
    assertThat(Files.readString(token)).isEqualTo(original);
    Files.setPosixFilePermissions(token, PosixFilePermissions.fromString("rw-r--r--"));
    assertThatThrownBy(() -> startServer(serverConfig("127.0.0.1", 0)).close())
        .hasMessageContaining("can be read by others");
    Files.writeString(token, "short\n");
    assertThatThrownBy(() -> startServer(serverConfig("127.0.0.1", 0)).close())
        .hasMessageContaining("is not a token");
  }

  @Test
  void eventStreamReportsChanges() throws Exception {
    List<String> lines = new ArrayList<>();
    try (WebFixture web = new WebFixture(folder, 1);
        HttpClient client = HttpClient.newHttpClient()) {
      HttpRequest request =
          HttpRequest.newBuilder(web.uri("/line/v1/events"))
              .header("Authorization", web.bearerHeader())
              .build();
      try (Stream<String> events =
          client.send(request, HttpResponse.BodyHandlers.ofLines()).body()) {
        events.filter(line -> !line.isEmpty()).limit(6).forEach(lines::add);
      }
      client.shutdownNow();
    }
    assertThat(String.join("\n", lines).replace(": ", ":"))
        .contains("event:change", "data:{\"change\":1,", "data:{\"change\":2,");
  }

  /**
   * The event stream must end when the user signs out. Otherwise, a page that no longer receives
   * updates would still appear to be current.
   */
  @Test
  void eventStreamEndsOnSignOut() throws Exception {
    try (WebFixture web = new WebFixture(folder, 1)) {
      String csrf = web.signInByLink();
      try (Stream<String> stream = web.openEventStream()) {
        Iterator<String> lines = stream.iterator();
        String first = lines.next() + lines.next();
        assertThat(first.replace(": ", ":"))
            .contains("event:alarms", "data:\"<p>none")
            .doesNotContain("change");
        var _ = web.submitForm("/sign-out", "csrf=" + csrf);
        while (lines.hasNext()) {
          var _ = lines.next();
        }
      }
      assertThat(web.getAsBrowser("/events").statusCode()).isEqualTo(401);
    }
  }

  /**
   * A page loaded before the latest sign-in has an old CSRF token, but its STOP must still be
   * accepted.
   */
  @Test
  void urgentFormIsAcceptedWithAnOldCsrfToken() throws Exception {
    try (WebFixture web = new WebFixture(folder, 1)) {
      String oldCsrf = web.signInByLink();
      String currentCsrf = web.signInByLink();
      assertThat(oldCsrf).isNotEqualTo(currentCsrf);
      assertThat(web.submitForm("/act/urgent", "csrf=" + oldCsrf).statusCode()).isEqualTo(200);
      assertThat(web.submitForm("/act/speak", "csrf=" + oldCsrf).statusCode()).isEqualTo(403);
      var foreign =
          web.formRequest("/act/urgent", "csrf=" + currentCsrf)
              .header("Origin", "http://elsewhere.example");
      assertThat(web.send(foreign).statusCode()).isEqualTo(403);
    }
  }

  @Test
  void ticketsAndSessionsAreLimitedInNumberAndLifetime() {
    var now = new Instant[] {Instant.EPOCH};
    Tickets tickets = new Tickets(() -> now[0], () -> "");
    List<String> issued = Stream.generate(tickets::issue).limit(33).toList();
    assertThat(tickets.redeem(issued.getFirst())).isFalse();
    assertThat(tickets.redeem(issued.get(1))).isTrue();
    assertThat(tickets.redeem(issued.get(1))).isFalse();
    now[0] = now[0].plus(Tickets.TICKET_LIFETIME);
    assertThat(tickets.redeem(issued.get(2))).isFalse();

    SessionFile file = new SessionFile(folder.resolve("sessions.json"));
    try (Sessions sessions = new Sessions(file, () -> now[0], () -> "")) {
      List<String> open = Stream.generate(() -> sessions.openSession(null)).limit(65).toList();
      assertThat(sessions.find(open.getFirst())).isEmpty();
      assertThat(sessions.find(open.get(1))).isPresent();
      now[0] = now[0].plus(Sessions.LINK_SESSION_LIFETIME).plus(Duration.ofSeconds(1));
      assertThat(sessions.find(open.get(1))).isEmpty();
    }
  }
}
