package hotline.node.tls;

import static hotline.node.tls.TlsNodePair.NORTH;
import static hotline.node.tls.TlsNodePair.SOUTH;
import static hotline.node.tls.TlsNodePair.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import hotline.api.auth.Role;
import hotline.api.request.CallRequest;
import hotline.api.request.MessageRequest;
import hotline.api.view.CallViews.CallState;
import hotline.api.view.MessageKind;
import hotline.api.view.traffic.FeedKind;
import hotline.node.account.Account;
import hotline.node.account.Accounts;
import hotline.node.account.PasswordHash;
import hotline.node.config.ConformanceConfig;
import hotline.node.config.FeedConfig;
import hotline.node.config.NodeConfig;
import hotline.node.config.TrafficConfig;
import hotline.node.watch.feed.FakeReceiver;
import hotline.node.web.WebFixture;
import hotline.node.wiring.Node;
import hotline.testkit.link.SimulatedLink;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.slf4j.LoggerFactory;

/** A line over TLS whose host, North, has accounts and a traffic feed, with clients for North. */
final class ServedLine implements AutoCloseable {
  static final String PASSWORD = "correct+horse+battery";
  static final String JSON = "Content-Type: application/json";
  static final String FORM = "Content-Type: application/x-www-form-urlencoded";

  private static final List<String> LOGGERS = List.of("hotline.node.web", "org.eclipse.jetty");

  final SimulatedLink link = new SimulatedLink();
  final TlsNodePair pair;
  final SSLContext browserTls;
  final SSLContext southTls;

  private final FakeReceiver receiver = new FakeReceiver();
  private final CountDownLatch closed = new CountDownLatch(1);
  private final PasswordHash password =
      PasswordHash.of(PASSWORD.replace('+', ' '), TlsNodePair.RANDOM);
  private final List<RawHttpClient> clients = new ArrayList<>();
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private int accountCount;

  ServedLine(Path folder) throws IOException, GeneralSecurityException {
    pair = new TlsNodePair(folder).routeThrough(link);
    Thread.ofVirtual().start(this::feedTraffic);
    startNorth();
    pair.start(SOUTH);
    pair.agreeOnTerms();
    browserTls =
        ClientTls.contextTrustingAuthority(
            ClientTls.authorityCertificatePath(pair.dataFolder(NORTH)));
    southTls =
        TestTlsContexts.withCertificate(
            TestTlsContexts.loadAuthority(pair.dataFolder(SOUTH)), SOUTH, -1, 10);
    pair.waitUntil(
        () -> north().api().traffic().feeds().getFirst().reports() > 0, "traffic arrives");
    log.start();
    LOGGERS.forEach(name -> ((Logger) LoggerFactory.getLogger(name)).addAppender(log));
  }

  private void feedTraffic() {
    while (closed.getCount() > 0) {
      try (Socket node = receiver.acceptConnection()) {
        do {
          FakeReceiver.sendText(node, "MSG,3,,,4B1805,,,,,,TEST01,37975,0,0,46.9,8.0,0,,0,0,0,0\n");
        } while (!closed.await(200, TimeUnit.MILLISECONDS));
      } catch (IOException | InterruptedException _) {
        // The node has stopped, and connects again when it is restarted.
      }
    }
  }

  NodeConfig northConfig() {
    return pair.config(NORTH)
        .withTraffic(
            new TrafficConfig(
                List.of(new FeedConfig("tower", FeedKind.SBS, receiver.address(), null, 1, true)),
                null,
                TrafficConfig.DEFAULT_JITTER_FT,
                TrafficConfig.DEFAULT_LOOK_AHEAD_S,
                ConformanceConfig.DEFAULT));
  }

  void startNorth() throws IOException {
    pair.nodes.put(NORTH, Node.start(northConfig(), _ -> new WebFixture.EchoPages()));
  }

  Node north() {
    return Objects.requireNonNull(pair.nodes.get(NORTH));
  }

  RawHttpClient connect(SSLContext tls, int port) throws IOException {
    clients.add(new RawHttpClient(tls, port));
    return clients.getLast();
  }

  RawHttpClient browser() throws IOException {
    return connect(browserTls, north().httpPort());
  }

  /** Connects to North's peer port with a certificate of South. */
  RawHttpClient peer() throws IOException {
    return connect(southTls, pair.peerPort(NORTH));
  }

  /** Returns the request line and the headers of a request from one of North's own pages. */
  String head(String methodAndPath, String... headers) {
    String host = "127.0.0.1:" + north().httpPort();
    return (methodAndPath + " HTTP/1.1\r\nHost: " + host + "\r\nOrigin: https://" + host + "\r\n")
        + (headers.length == 0 ? "" : String.join("\r\n", headers) + "\r\n")
        + "\r\n";
  }

  String post(String path, String body, String... headers) {
    return head("POST " + path, "Content-Length: " + body.length(), String.join("\r\n", headers))
        + body;
  }

  String token() throws IOException {
    return "Authorization: Bearer "
        + Files.readString(pair.dataFolder(NORTH).resolve("api.token")).strip();
  }

  /** Returns a request for a STOP, with the given headers as its credentials. */
  String stop(String credentials) {
    return post("/line/v1/stop", "{}", JSON, credentials);
  }

  /** Creates an officer's account, and returns its name. */
  String addOfficer() throws IOException {
    String name = "officer" + ++accountCount;
    Accounts.inDataFolder(pair.dataFolder(NORTH))
        .add(new Account(name, name, Role.OFFICER, password, null));
    return name;
  }

  String signInForm(String name, String typedPassword) {
    return post("/sign-in", "name=" + name + "&code=&password=" + typedPassword, FORM);
  }

  /** Signs a new officer in, and returns the headers with the session's cookie and form token. */
  String signIn() throws IOException {
    return openSession(signInForm(addOfficer(), PASSWORD));
  }

  /** Sends a request that opens a session, and returns headers as {@link #signIn} does. */
  String openSession(String request) throws IOException {
    try (RawHttpClient browser = browser()) {
      var opened = browser.call(request);
      assertThat(opened.status()).as(opened.body()).isEqualTo(303);
      String cookie = "Cookie: " + opened.header("Set-Cookie").replaceAll(";.*", "");
      String csrf = browser.call(head("GET /", cookie)).body().lines().findFirst().orElseThrow();
      return cookie + "\r\nX-Hotline-Form: " + csrf;
    }
  }

  /** Sends a request to the port of the pages on a new connection, and returns the status. */
  int statusOf(String request) throws IOException {
    try (RawHttpClient client = browser()) {
      return client.call(request).status();
    }
  }

  String signOut(String session) {
    return post("/sign-out", "csrf=" + session.replaceAll("(?s).* ", ""), FORM, session);
  }

  RawHttpClient openStream(String path, String... headers) throws IOException {
    RawHttpClient stream = browser();
    assertThat(stream.call(head("GET " + path, headers)).status()).isEqualTo(200);
    return stream;
  }

  /** Connects a call from North to South, and returns its id. */
  String connectCall() {
    var ring = north().api().submit(new CallRequest.RingParty(SOUTH, "", ""));
    String call = Objects.requireNonNull(assertSucceeded(ring).id());
    pair.waitUntil(() -> pair.api(SOUTH).calls().call(call).isPresent(), "the call rings");
    assertSucceeded(pair.api(SOUTH).submit(new CallRequest.AnswerCall(call, "", "")));
    pair.waitUntil(
        () -> north().api().calls().call(call).orElseThrow().state() == CallState.CONNECTED,
        "the call is answered");
    return call;
  }

  /** Joins a call with Firefox's headers and a subprotocol, and waits for the first status. */
  RawHttpClient joinCall(String call, String session) throws IOException {
    RawHttpClient page = browser();
    var upgrade =
        page.call(
            head(
                "GET /voice/" + call + "?page=abcdefgh",
                session,
                "Connection: keep-alive, Upgrade",
                "Upgrade: websocket",
                "Sec-WebSocket-Version: 13",
                "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==",
                "Sec-WebSocket-Protocol: chat",
                "Sec-WebSocket-Extensions: permessage-deflate; client_max_window_bits"));
    assertThat(upgrade.status()).isEqualTo(101);
    assertThat(upgrade.head()).doesNotContain("Extensions", "Protocol:");
    assertThat(page.readThrough("}")).contains("\"type\":\"status\"");
    return page;
  }

  /** Asserts that North has accepted a STOP and that it sounds at South, and returns its id. */
  String assertSounds(RawHttpClient.Response reply) {
    assertThat(reply.status()).as(reply.body()).isIn(200, 202);
    Matcher id = Pattern.compile("\"id\":\"([^\"]+)\"").matcher(reply.body());
    assertThat(id.find()).as(reply.body()).isTrue();
    return awaitAlarm(SOUTH, id.group(1));
  }

  /** Asserts that a STOP passes in each direction, and returns the id of the later one. */
  String assertStopsPass() throws IOException {
    try (RawHttpClient program = browser()) {
      assertSounds(program.call(stop(token())));
    }
    var stop = pair.api(SOUTH).submit(MessageRequest.Send.toAll(MessageKind.STOP, null, null));
    return awaitAlarm(NORTH, Objects.requireNonNull(assertSucceeded(stop).id()));
  }

  private String awaitAlarm(String party, String id) {
    pair.waitUntil(
        () -> pair.api(party).messages().alarms().stream().anyMatch(each -> each.id().equals(id)),
        "the STOP sounds at " + party);
    return id;
  }

  /** Closes all clients, and asserts that the server has logged no error since the last call. */
  void endSituation() throws IOException {
    for (RawHttpClient each : clients) {
      each.close();
    }
    clients.clear();
    List<ILoggingEvent> events;
    synchronized (log) {
      events = List.copyOf(log.list);
      log.list.clear();
    }
    assertThat(events).noneMatch(each -> each.getLevel().equals(Level.ERROR));
  }

  @Override
  public void close() throws IOException {
    LOGGERS.forEach(name -> ((Logger) LoggerFactory.getLogger(name)).detachAppender(log));
    closed.countDown();
    receiver.close();
    pair.close();
    link.close();
  }
}
