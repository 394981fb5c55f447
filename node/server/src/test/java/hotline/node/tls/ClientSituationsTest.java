package hotline.node.tls;

import static hotline.node.tls.ServedLine.JSON;
import static hotline.node.tls.TlsNodePair.NORTH;
import static hotline.node.tls.TlsNodePair.assertSucceeded;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.CallRequest;
import hotline.api.view.CallViews.CallState;
import hotline.testkit.Await;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import hotline.testkit.link.SimulatedLink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Tests both ports of a running node with what browsers, proxies, programs and other parties' nodes
 * do on good and bad days. A STOP must pass in each situation, and the server must log no error.
 */
@GateTest
@RealTime
@Isolated
@Timeout(120)
class ClientSituationsTest {
  private static final Await WAIT = Await.atMost(Duration.ofSeconds(60));
  private static final String EXPECT = "Expect: 100-continue";
  private static final String UPLOAD = "POST /line/v1/evidence/bytes";
  private static final String BYTES = "Content-Type: application/octet-stream";

  private static ServedLine line;

  @BeforeAll
  static void startLine(@TempDir Path folder) throws Exception {
    line = new ServedLine(folder);
  }

  @AfterEach
  void closeClients() throws IOException {
    line.endSituation();
  }

  @AfterAll
  static void stopLine() throws IOException {
    line.close();
  }

  private static String peerPost(String call, int length, String headers) {
    return "POST /peer/v1/%s HTTP/1.1\r\nHost: n\r\nContent-Length: %d\r\n%s\r\n"
        .formatted(call, length, headers);
  }

  @Test
  void requestsOnAProxysConnectionDoNotShareTheirCredentials() throws IOException {
    String session = line.signIn();
    RawHttpClient proxy = line.browser();
    line.assertSounds(proxy.call(line.stop(session)));
    assertThat(proxy.call(line.head("GET /")).status()).isEqualTo(401);
    line.assertSounds(proxy.call(line.stop(line.token())));
    assertThat(proxy.call(line.head("GET /line/v1/line")).status()).isEqualTo(401);
    assertThat(proxy.call(line.signOut(session)).status()).isEqualTo(200);
    assertThat(proxy.call(line.stop(session)).status()).isEqualTo(401);
  }

  @Test
  void mistypedPasswordIsCorrectedOnTheSameConnection() throws IOException {
    String name = line.addOfficer();
    RawHttpClient browser = line.browser();
    assertThat(browser.call(line.signInForm(name, "wrong")).status()).isEqualTo(401);
    assertThat(browser.call(line.signInForm(name, ServedLine.PASSWORD)).header("Set-Cookie"))
        .endsWith("; Path=/; HttpOnly; SameSite=Strict; Secure");
  }

  @Test
  void cookiesOfOtherApplicationsDoNotHideTheSession() throws IOException {
    String others = "Cookie: a={\"b\":\"\u00c3\u00bc, c\"}; d=" + "e".repeat(14_000) + "; ";
    line.assertSounds(line.browser().call(line.stop(line.signIn().replace("Cookie: ", others))));
  }

  @Test
  void habitsOfProxiesAndLibrariesAreAccepted() throws IOException {
    String stop = line.stop(line.token());
    for (String request :
        List.of(
            stop.replace("Origin:", "Connection: upgrade\r\nOrigin:"),
            stop.replace("Origin:", "Connection: Upgrade\r\nUpgrade: h2c\r\nOrigin:"),
            stop.replace("Origin:", "X-Forwarded-For:\r\nAccept:\t*/*\r\nOrigin:"),
            stop.replace("Host:", "host:").replace("Content-Length:", "content-length:"),
            stop.replace("POST ", "POST " + line.north().address()),
            stop.replace("HTTP/1.1", "HTTP/1.0"),
            "\r\n" + stop)) {
      line.assertSounds(line.browser().call(request));
    }
  }

  @Test
  void charactersThatBrowsersLeaveUnescapedReachThePages() throws IOException {
    String request = line.head("GET /a[1]|b?c={d}|[e]^`\\", line.signIn());
    assertThat(line.browser().call(request).body()).contains("GET /a[1]|b ");
  }

  @Test
  void sixteenTabsAllLearnOfAStopAndEndAtSignOut() throws IOException {
    String session = line.signIn();
    List<RawHttpClient> tabs = new ArrayList<>();
    for (int i = 0; i < 16; i++) {
      tabs.add(line.openStream("/events", session));
    }
    assertThat(line.browser().call(line.head("GET /events", session)).status()).isEqualTo(503);
    String stop = line.assertStopsPass();
    for (RawHttpClient tab : tabs) {
      assertThat(tab.readThrough(stop)).contains("event:alarms");
    }
    assertThat(line.browser().call(line.signOut(session)).status()).isEqualTo(200);
    for (RawHttpClient tab : tabs) {
      tab.readThrough("\r\n0\r\n\r\n");
      assertThat(tab.call(line.head("GET /events", session)).status()).isEqualTo(401);
    }
  }

  @Test
  void droppedStreamsGiveTheirPlacesBack() throws IOException {
    String request = line.head("GET /events", line.signIn());
    for (int reload = 0; reload < 40; reload++) {
      WAIT.until(
          () -> {
            RawHttpClient tab = line.browser();
            int status = tab.call(request).status();
            tab.reset();
            return status == 200;
          },
          "a reloaded page gets its stream");
    }
    line.assertStopsPass();
  }

  @Test
  void programResumesItsStreamAfterADropWithoutMissingAStop() throws IOException {
    RawHttpClient stream = line.openStream("/line/v1/events", line.token());
    line.assertStopsPass();
    stream.readThrough("\nid:");
    long last = Long.parseLong(stream.readThrough("\n").strip());
    stream.reset();
    String missed = line.assertStopsPass();
    stream = line.openStream("/line/v1/events", line.token(), "Last-Event-ID: " + last);
    assertThat(stream.readThrough(missed))
        .contains("id:" + (last + 1) + "\n")
        .doesNotContain("id:" + last + "\n");
  }

  @Test
  void proxyWithHttp10ReceivesAStreamWithoutChunks() throws IOException {
    RawHttpClient proxy = line.browser();
    var response = proxy.call(line.head("GET /events", line.signIn()).replace("/1.1", "/1.0"));
    assertThat(response.header("Transfer-Encoding")).isEmpty();
    assertThat(proxy.readThrough(line.assertStopsPass())).startsWith("event:").doesNotContain("\r");
  }

  @Test
  void stopsPassDuringAStreamedUploadWhichThenCompletes() throws IOException {
    RawHttpClient upload = line.browser();
    String head =
        line.head("POST /line/v1/stop", JSON, line.token(), EXPECT, "Transfer-Encoding: chunked");
    assertThat(upload.call(head).status()).isEqualTo(100);
    upload.send("1\r\n{\r\n" + ("3e8\r\n" + " ".repeat(1_000) + "\r\n").repeat(900));
    line.assertStopsPass();
    line.assertSounds(upload.call("1\r\n}\r\n0\r\nChecksum: none\r\n\r\n"));
    line.assertSounds(upload.call(line.stop(line.token())));
  }

  @Test
  void uploadSucceedsAfterManyHaveBeenDropped() throws Exception {
    String half = "x".repeat(1 << 20);
    String head = line.head(UPLOAD, BYTES, line.token(), "Content-Length: " + 2 * half.length());
    for (int i = 0; i < 14; i++) {
      line.browser().send(head + half).reset();
    }
    line.assertStopsPass();
    byte[] digest = MessageDigest.getInstance("SHA-256").digest((half + half).getBytes(US_ASCII));
    assertThat(line.browser().call(head + half + half).body())
        .contains("\"not-sealed\"", HexFormat.of().formatHex(digest));
  }

  @Test
  void browserThatUploadsAfterSigningOutReceivesTheSignInPage() throws IOException {
    String session = line.signIn();
    assertThat(line.browser().call(line.signOut(session)).status()).isEqualTo(200);
    String upload = line.post("/act/evidence/bytes", "x".repeat(900_000), BYTES, session);
    assertThat(line.browser().call(upload).body()).startsWith("sign in:");
  }

  @Test
  void stopMayArriveOneByteAtATime() throws IOException {
    RawHttpClient program = line.browser();
    for (char each : line.stop(line.token()).toCharArray()) {
      program.send(String.valueOf(each));
    }
    line.assertSounds(program.readResponse());
  }

  @Test
  void programThatClosesItsOutputAfterAStopStillGetsTheReply() throws IOException {
    RawHttpClient program = line.browser().send(line.stop(line.token()));
    program.socket.shutdownOutput();
    line.assertSounds(program.readResponse());
  }

  @Test
  void stopIsSentAlthoughItsSenderLeavesWithoutTheReply() throws IOException {
    int earlierAlarms = line.pair.api(TlsNodePair.SOUTH).messages().alarms().size();
    String stop = line.stop(line.token() + "\r\nIdempotency-Key: left");
    RawHttpClient program = line.browser();
    assertThat(program.call(line.head("GET /healthz")).status()).isEqualTo(200);
    program.send(stop).close();
    WAIT.until(
        () -> line.pair.api(TlsNodePair.SOUTH).messages().alarms().size() > earlierAlarms,
        "the STOP sounds");
    line.assertSounds(line.browser().call(stop));
    assertThat(line.pair.api(TlsNodePair.SOUTH).messages().alarms()).hasSize(earlierAlarms + 1);
  }

  @Test
  void bothPortsFollowAChangeOfTheTrafficKeys() throws IOException {
    RawHttpClient browser = line.browser();
    RawHttpClient peer = line.peer();
    for (int i = 0; i < 3; i++) {
      // On an open connection with TLS 1.3, this sends a KeyUpdate.
      browser.socket.startHandshake();
      peer.socket.startHandshake();
      line.assertSounds(browser.call(line.stop(line.token())));
      assertThat(peer.call(peerPost("urgent", 0, "")).status()).isEqualTo(422);
    }
  }

  @Test
  void renewalOfTheCertificateLeavesStreamsOpen() throws Exception {
    RawHttpClient stream = line.openStream("/events", line.signIn());
    Files.delete(line.pair.dataFolder(NORTH).resolve("tls/node.pem"));
    line.north().reload(line::northConfig);
    RawHttpClient later =
        line.connect(TestTlsContexts.withoutCertificate(), line.north().httpPort());
    assertThat(later.socket.getSession().getPeerCertificates())
        .isNotEqualTo(stream.socket.getSession().getPeerCertificates());
    assertThat(stream.readThrough(line.assertStopsPass())).contains("event:entry");
  }

  @Test
  void stopsPassAfterEachOfSeveralResetsOfTheLink() throws IOException {
    for (int i = 0; i < 4; i++) {
      line.link.resetConnections();
      line.assertStopsPass();
    }
    assertThat(line.pair.hasNoWarning(NORTH, "tls-south-calls")).isTrue();
  }

  @Test
  void officerSendsAStopOverASlowLink() throws IOException {
    try (SimulatedLink slow = new SimulatedLink()) {
      slow.setBitsPerSecond(64_000);
      slow.setRoundTripTime(Duration.ofMillis(600));
      int port = slow.openRelay("post", NORTH, line.north().httpPort()).port();
      String stop = line.stop(line.signIn());
      line.assertSounds(line.connect(line.browserTls, port).call(stop));
    }
  }

  @Test
  void clientThatPausesReadingReceivesEveryResponseWhole() throws IOException {
    String request = line.head("GET /line/v1/openapi.json");
    String document = line.browser().call(request).body();
    int count = (8 << 20) / document.length();
    RawHttpClient reader = line.browser().send(request.repeat(count));
    line.assertStopsPass();
    for (int i = 0; i < count; i++) {
      assertThat(reader.readResponse().body().equals(document)).as("response %d", i).isTrue();
    }
  }

  @Test
  void programThatLeaksConnectionsEvictsOnlyItsOwn() throws IOException {
    RawHttpClient stream = line.openStream("/events", line.signIn());
    RawHttpClient oldest = line.browser();
    String upload = line.head(UPLOAD, BYTES, line.token(), EXPECT, "Content-Length: 9");
    assertThat(oldest.call(upload).status()).isEqualTo(100);
    for (int i = 0; i < 256; i++) {
      assertThat(line.browser().call(line.head("GET /line/v1/feeds", line.token())).status())
          .isEqualTo(200);
    }
    assertThat(oldest.readToEnd()).isEmpty();
    assertThat(stream.readThrough(line.assertStopsPass())).contains("event:entry");
  }

  @Test
  void connectionsThatTheNodeHasEndedDoNotCountAgainstAParty() throws IOException {
    for (int i = 0; i < 60; i++) {
      RawHttpClient peer = line.peer().send(peerPost("urgent", 0, "Connection: close\r\n"));
      assertThat(peer.readToEnd()).as("call %d", i).startsWith("HTTP/1.1 422");
    }
    line.assertStopsPass();
  }

  @Test
  void pageRejoinsItsCallAfterADropAndLeavesItAtSignOut() throws IOException {
    String session = line.signIn();
    String call = line.connectCall();
    line.joinCall(call, session).reset();
    RawHttpClient page = line.joinCall(call, session);
    line.assertStopsPass();
    assertThat(line.browser().call(line.signOut(session)).status()).isEqualTo(200);
    assertThat(page.readCloseCode()).isEqualTo(1000);
    assertSucceeded(line.north().api().submit(new CallRequest.HangUp(call)));
  }

  @Test
  void restartClosesACallNormallyAndLeavesAnExpiredSessionAbleToStop() throws IOException {
    String session = line.signIn();
    String call = line.connectCall();
    RawHttpClient page = line.joinCall(call, session);
    line.pair.stop(NORTH);
    Path sessions = line.pair.dataFolder(NORTH).resolve("sessions.json");
    String saved = Files.readString(sessions);
    String yesterday = Instant.now().minus(Duration.ofDays(1)).toString();
    Files.writeString(sessions, saved.replaceAll("\\d{4}-\\d\\d-\\d\\dT[0-9:.]+Z", yesterday));
    line.startNorth();
    var _ = line.pair.api(TlsNodePair.SOUTH).submit(new CallRequest.HangUp(call));
    line.pair.waitUntil(
        () ->
            line.north().api().calls().currentCalls().stream()
                .noneMatch(each -> each.state() == CallState.CONNECTED),
        "the call has ended");
    line.assertSounds(line.browser().call(line.stop(session)));
    assertThat(line.browser().call(line.post("/act/speak", "", ServedLine.FORM, session)).status())
        .isEqualTo(403);
    assertThat(page.readCloseCode()).isEqualTo(1000);
  }

  /** A caller takes status 400 as final, so it would never send the statement again. */
  @Test
  void requestThatARestartInterruptsIsNotRefusedAsMalformed() throws IOException {
    RawHttpClient program = line.browser();
    RawHttpClient peer = line.peer();
    String stop = line.head("POST /line/v1/stop", JSON, line.token(), EXPECT, "Content-Length: 2");
    assertThat(program.call(stop).status()).isEqualTo(100);
    assertThat(peer.call(peerPost("urgent", 188, EXPECT + "\r\n")).status()).isEqualTo(100);
    line.pair.stop(NORTH);
    line.startNorth();
    line.assertStopsPass();
    assertThat(List.of(program.readToEnd(), peer.readToEnd()))
        .allSatisfy(reply -> assertThat(reply).matches("(?s)|HTTP/1.1 503.*\"stopping\".*"));
  }

  @LongTest
  @Test
  void peersCallOfSeveralTlsRecordsArrivesAtTheLowestRate() throws IOException {
    try (SimulatedLink slow = new SimulatedLink()) {
      int port = slow.openRelay("south", NORTH, line.pair.peerPort(NORTH)).port();
      RawHttpClient peer = line.connect(line.southTls, port);
      assertThat(peer.call(peerPost("urgent", 0, "")).status()).isEqualTo(422);
      slow.setBitsPerSecond(9_600);
      peer.send(peerPost("details", 32_000, "") + "x".repeat(32_000));
      line.assertStopsPass();
      assertThat(peer.readResponse().body()).contains("This is not a signed request.");
    }
  }

  @LongTest
  @Test
  void idleConnectionsAndSilentCallsAreClosedButStreamsAreNot() throws IOException {
    String session = line.signIn();
    String call = line.connectCall();
    RawHttpClient stream = line.openStream("/events", session);
    RawHttpClient page = line.joinCall(call, session);
    RawHttpClient idle = line.browser();
    assertThat(idle.call(line.head("GET /healthz")).status()).isEqualTo(200);
    assertThat(page.readToEnd()).contains("\"type\":\"status\"");
    assertThat(idle.readToEnd()).isEmpty();
    assertThat(stream.readThrough(line.assertStopsPass())).contains("event:entry");
    var _ = line.north().api().submit(new CallRequest.HangUp(call));
  }
}
