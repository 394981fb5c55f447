package hotline.node.tls;

import static hotline.node.tls.ServedLine.FORM;
import static hotline.node.tls.ServedLine.JSON;
import static hotline.node.tls.ServedLine.PASSWORD;
import static hotline.node.tls.TlsNodePair.NORTH;
import static hotline.node.tls.TlsNodePair.assertSucceeded;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.auth.TokenScope;
import hotline.api.request.CallRequest;
import hotline.node.account.Accounts;
import hotline.node.account.RestoreMark;
import hotline.node.account.ScopedTokens;
import hotline.node.web.auth.ApiToken;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Tests how clients get into a running node and lose their access: handshakes, passwords, tokens
 * and one-time links. A STOP must pass in each situation, and the server must log no error.
 */
@GateTest
@RealTime
@Isolated
@Timeout(120)
class AccessSituationsTest {
  private static ServedLine line;
  private static Path data;
  private static Accounts accounts;

  @BeforeAll
  static void startLine(@TempDir Path folder) throws Exception {
    line = new ServedLine(folder);
    data = line.pair.dataFolder(NORTH);
    accounts = Accounts.inDataFolder(data);
  }

  @AfterEach
  void assertThatStopsStillPass() throws IOException {
    line.assertStopsPass();
    line.endSituation();
  }

  @AfterAll
  static void stopLine() throws IOException {
    line.close();
  }

  private static List<Integer> bothPorts() {
    return List.of(line.north().httpPort(), line.pair.peerPort(NORTH));
  }

  /** Returns the path and query of a new one-time link. */
  private static String newLink() {
    return line.north().pageLink().replaceFirst(".*/open", "/open");
  }

  private static String pressOn(String link) {
    return line.post(link, "", FORM);
  }

  private static String newToken(String name, TokenScope... scopes) throws IOException {
    return "Authorization: Bearer "
        + ScopedTokens.inDataFolder(data)
            .create(name, List.of(scopes), null, Instant.now())
            .secret();
  }

  @Test
  void addressTypedWithoutHttpsGetsNoAnswerInPlainText() throws IOException {
    for (int port : bothPorts()) {
      try (Socket browser = new Socket(InetAddress.getLoopbackAddress(), port)) {
        browser.getOutputStream().write(line.head("GET /healthz").getBytes(ISO_8859_1));
        assertThat(new String(browser.getInputStream().readAllBytes(), ISO_8859_1))
            .doesNotContain("HTTP/");
      }
    }
  }

  @Test
  void probesThatOnlyConnectLeaveAStreamOpen() throws IOException {
    RawHttpClient stream = line.openStream("/events", line.signIn());
    for (int port : bothPorts()) {
      for (int i = 0; i < 300; i++) {
        try (Socket probe = new Socket(InetAddress.getLoopbackAddress(), port)) {
          probe.setSoLinger(i % 2 == 0, 0);
        }
      }
    }
    assertThat(stream.readThrough(line.assertStopsPass())).contains("event:entry");
  }

  @Test
  void browserThatDistrustsTheCertificateCanTryAgain() throws Exception {
    SSLContext distrusting =
        ClientTls.contextTrustingAuthority(
            ClientTls.authorityCertificatePath(line.pair.dataFolder(TlsNodePair.SOUTH)));
    for (int i = 0; i < 10; i++) {
      RawHttpClient browser = line.connect(distrusting, line.north().httpPort());
      assertThatThrownBy(browser.socket::startHandshake).isInstanceOf(SSLException.class);
    }
  }

  @Test
  void proxyThatOffersHttp2AndSendsItsOwnServerNameGetsHttp11() throws Exception {
    RawHttpClient proxy =
        line.connect(TestTlsContexts.withoutCertificate(), line.north().httpPort());
    SSLParameters parameters = proxy.socket.getSSLParameters();
    parameters.setApplicationProtocols(new String[] {"h2", "http/1.1"});
    parameters.setServerNames(List.of(new SNIHostName("hotline.example")));
    proxy.socket.setSSLParameters(parameters);
    line.assertSounds(proxy.call(line.stop(line.token())));
    assertThat(proxy.socket.getApplicationProtocol()).isNotEqualTo("h2");
  }

  @Test
  void resumedTlsSessionCarriesNoCredentials() throws Exception {
    SSLContext tls = TestTlsContexts.withoutCertificate();
    RawHttpClient first = line.connect(tls, line.north().httpPort());
    line.assertSounds(first.call(line.stop(line.token())));
    RawHttpClient second = line.connect(tls, line.north().httpPort());
    assertThat(second.call(line.head("GET /line/v1/line")).status()).isEqualTo(401);
    assertThat(second.socket.getSession().getCreationTime())
        .isEqualTo(first.socket.getSession().getCreationTime());
  }

  @Test
  void credentialsOfOnePortOpenNothingOnTheOther() throws IOException {
    RawHttpClient party = line.connect(line.southTls, line.north().httpPort());
    assertThat(party.call(line.head("GET /line/v1/line")).status()).isEqualTo(401);
    assertThat(party.call(line.head("GET /peer/v1/record/checkpoint")).status()).isEqualTo(404);
    assertThat(line.peer().call(line.head("GET /line/v1/line", line.token())).status())
        .isEqualTo(404);
  }

  @Test
  void unusualRequestLinesGetProblemDetailsOnBothPorts() throws IOException {
    String own = "127.0.0.1:" + line.north().httpPort();
    for (String request :
        List.of(
            "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n",
            line.head("OPTIONS *"),
            line.head("CONNECT " + own),
            line.head("TRACE /"),
            line.head("GET https://" + own + "?a=b"),
            line.head("GET //"),
            line.head("POST /line/v1/stop", "Expect: an-answer", "Content-Length: 2"))) {
      for (RawHttpClient client : List.of(line.browser(), line.peer())) {
        var response = client.call(request);
        assertThat(response.status()).as(request).isGreaterThanOrEqualTo(400).isNotEqualTo(500);
        assertThat(response.body()).as(request).containsAnyOf("\"code\"", "sign in:");
      }
    }
  }

  @Test
  void healthChecksNeedNoHostHeader() throws IOException {
    for (String probe : List.of("OPTIONS /healthz", "GET /readyz")) {
      assertThat(line.statusOf(probe + " HTTP/1.0\r\n\r\n")).as(probe).isEqualTo(200);
    }
  }

  @Test
  void browserWithTooManyCookiesIsToldSo() throws IOException {
    var response = line.browser().call(line.head("GET /", "Cookie: a=" + "b".repeat(40_000)));
    assertThat(response.status()).isEqualTo(431);
    assertThat(response.body()).contains("\"code\"");
  }

  @Test
  void stopMayBeSentAsScriptsOnWindowsEncodeIt() throws IOException {
    String type = "Content-Type: application/json; charset=utf-8";
    line.assertSounds(
        line.browser()
            .call(line.post("/line/v1/stop", "\u00ef\u00bb\u00bf{}\r\n", type, line.token())));
  }

  @Test
  void programWithAnOldTokenIsRefusedBeforeItSendsItsBody() throws IOException {
    String expect = "Expect: 100-continue\r\nContent-Length: 2";
    String old = "Authorization: Bearer " + "a".repeat(43);
    assertThat(line.statusOf(line.head("POST /line/v1/stop", JSON, old, expect))).isIn(401, 429);
  }

  @Test
  void programThatRetriesWithAnOldTokenLocksNobodyOut() throws IOException {
    RawHttpClient program = line.browser();
    String request = line.head("GET /line/v1/line", "Authorization: Bearer " + "a".repeat(43));
    for (int i = 0; i < 25; i++) {
      program.call(request);
    }
    assertThat(program.call(request).status()).isEqualTo(429);
    line.assertSounds(program.call(line.stop(line.signIn())));
    assertThat(line.statusOf(pressOn(newLink()))).isEqualTo(303);
  }

  @Test
  void wholeShiftSignsInAtOnce() throws IOException {
    List<RawHttpClient> desks = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      desks.add(line.browser().send(line.signInForm(line.addOfficer(), PASSWORD)));
    }
    line.assertStopsPass();
    for (RawHttpClient desk : desks) {
      assertThat(desk.readResponse().status()).isEqualTo(303);
    }
  }

  @Test
  void lockedAccountKeepsItsSessionAndLocksNoColleagueOut() throws IOException {
    String name = line.addOfficer();
    String session = line.openSession(line.signInForm(name, PASSWORD));
    for (int i = 0; i < 5; i++) {
      assertThat(line.statusOf(line.signInForm(name, "caps+lock"))).isEqualTo(401);
    }
    assertThat(line.statusOf(line.signInForm(name, PASSWORD))).isEqualTo(429);
    line.assertSounds(line.browser().call(line.stop(session)));
    line.assertSounds(line.browser().call(line.stop(line.signIn())));
  }

  @Test
  void relievingOfficersSignInEndsTheEarlierSessionOfThatBrowser() throws IOException {
    String earlier = line.signIn();
    RawHttpClient stream = line.openStream("/events", earlier);
    String form = line.signInForm(line.addOfficer(), PASSWORD);
    String later = line.openSession(form.replace("Origin:", earlier + "\r\nOrigin:"));
    stream.skipChunkedBody();
    assertThat(line.statusOf(line.head("GET /", earlier))).isEqualTo(401);
    line.assertSounds(stream.call(line.stop(later)));
  }

  @Test
  void disablingAnAccountEndsItsStreamsAndItsCall() throws IOException {
    String name = line.addOfficer();
    String session = line.openSession(line.signInForm(name, PASSWORD));
    String call = line.connectCall();
    RawHttpClient page = line.joinCall(call, session);
    var streams =
        List.of(line.openStream("/events", session), line.openStream("/line/v1/events", session));
    accounts.updateAccount(name, each -> each.asDisabledAt(Instant.now()));
    assertThat(page.readCloseCode()).isEqualTo(1000);
    for (RawHttpClient stream : streams) {
      stream.skipChunkedBody();
      assertThat(stream.call(line.stop(session)).status()).isIn(401, 429);
    }
    assertSucceeded(line.north().api().submit(new CallRequest.HangUp(call)));
  }

  @Test
  void endedSessionCannotEvictTheStreamOfItsAccount() throws IOException {
    String name = line.addOfficer();
    String ended = line.openSession(line.signInForm(name, PASSWORD));
    accounts.updateAccount(name, each -> each.withSessionsEndedAt(Instant.now()));
    RawHttpClient stream =
        line.openStream("/events", line.openSession(line.signInForm(name, PASSWORD)));
    for (int i = 0; i < 256; i++) {
      assertThat(line.browser().call(line.head("GET /", ended)).status()).isEqualTo(401);
    }
    assertThat(stream.readThrough(line.assertStopsPass())).contains("event:entry");
  }

  @Test
  void proxysOwnPasswordDoesNotHideTheSessionFromThePages() throws IOException {
    String session = line.signIn() + "\r\nAuthorization: Basic ZHV0eTpyb29t";
    assertThat(line.statusOf(line.post("/act/urgent", "do=STOP", FORM, session))).isEqualTo(200);
    assertThat(line.openStream("/events", session).readThrough(line.assertStopsPass()))
        .contains("event:alarms");
  }

  @Test
  void linkSurvivesAMailScannerAndOpensOneSessionOnADoubleClick() throws IOException {
    String link = newLink();
    line.browser().send(line.head("HEAD " + link)).readThrough("\r\n\r\n");
    assertThat(line.statusOf(line.head("GET " + link))).isEqualTo(200);
    RawHttpClient first = line.browser().send(pressOn(link));
    RawHttpClient second = line.browser().send(pressOn(link));
    assertThat(List.of(first.readResponse(), second.readResponse()))
        .filteredOn(each -> !each.header("Set-Cookie").isEmpty())
        .hasSize(1);
  }

  @Test
  void rotationEndsTheCallOfALinksSessionButNoAccountsStream() throws IOException {
    RawHttpClient officer = line.openStream("/events", line.signIn());
    String session = line.openSession(pressOn(newLink()));
    String unused = newLink();
    String call = line.connectCall();
    RawHttpClient page = line.joinCall(call, session);
    RawHttpClient stream = line.openStream("/events", session);
    ApiToken.rotate(data.resolve("api.token"));
    assertThat(page.readCloseCode()).isEqualTo(1000);
    stream.skipChunkedBody();
    assertThat(line.statusOf(pressOn(unused))).isIn(401, 429);
    assertThat(officer.readThrough(line.assertStopsPass())).contains("event:entry");
    assertSucceeded(line.north().api().submit(new CallRequest.HangUp(call)));
  }

  @Test
  void revokedTokenIsRefusedOnTheConnectionThatItHasUsed() throws IOException {
    String token = newToken("panel", TokenScope.READ, TokenScope.URGENT);
    RawHttpClient program = line.browser();
    line.assertSounds(program.call(line.stop(token)));
    RawHttpClient stream = line.openStream("/line/v1/events", token);
    ScopedTokens.inDataFolder(data).revoke("panel");
    String successor = newToken("panel", TokenScope.URGENT);
    stream.skipChunkedBody();
    assertThat(program.call(line.head("GET /line/v1/line", token)).status()).isIn(401, 429);
    line.assertSounds(program.call(line.stop(successor)));
  }

  @LongTest
  @Test
  void linksSessionSurvivesARestartUnlessTheTokenWasRotatedMeanwhile() throws IOException {
    String officer = line.signIn();
    String session = line.openSession(pressOn(newLink()));
    line.pair.stop(NORTH);
    line.startNorth();
    assertThat(line.statusOf(line.head("GET /", session))).isEqualTo(200);
    line.pair.stop(NORTH);
    ApiToken.rotate(data.resolve("api.token"));
    line.startNorth();
    assertThat(line.statusOf(line.head("GET /", session))).isEqualTo(401);
    line.assertSounds(line.browser().call(line.stop(officer)));
  }

  @LongTest
  @Test
  void unconfirmedOfficerTakesPartInACallWhichOutlastsTheConfirmation() throws IOException {
    line.pair.stop(NORTH);
    RestoreMark.of(accounts).create(List.of());
    line.startNorth();
    String session = line.signIn();
    String call = line.connectCall();
    RawHttpClient page = line.joinCall(call, session);
    RawHttpClient stream = line.openStream("/events", session);
    line.assertSounds(line.browser().call(line.stop(session)));
    assertThat(line.statusOf(line.head("GET /line/v1/traffic", session))).isEqualTo(403);
    assertThat(RestoreMark.of(accounts).remove()).isTrue();
    assertThat(line.statusOf(line.head("GET /line/v1/traffic", session))).isEqualTo(200);
    assertThat(stream.readThrough("event:change")).contains("event:alarms");
    assertSucceeded(line.north().api().submit(new CallRequest.HangUp(call)));
    assertThat(page.readThrough("\"ended\"")).contains("\"type\"");
  }

  @LongTest
  @Test
  void connectionThatABrowserOpenedInAdvanceOutlastsTheTimeoutOfHandshakes() throws IOException {
    RawHttpClient early = line.browser();
    early.socket.startHandshake();
    try (Socket silent = new Socket(InetAddress.getLoopbackAddress(), line.north().httpPort())) {
      assertThat(silent.getInputStream().readAllBytes()).isEmpty();
    }
    line.assertSounds(early.call(line.stop(line.token())));
  }
}
