package hotline.connectors.paging;

import static hotline.connectors.paging.SampleAlarms.START_TIME;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.view.LineMode;
import hotline.connectors.paging.DeliveryFailure.Reason;
import hotline.connectors.spi.SettingsTable;
import hotline.testkit.GateTest;
import hotline.testkit.SelfSignedCertificate;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests paging through a scripted proxy, which also plays the receiver at the end of the tunnel.
 * Its certificate names only localhost.
 */
@GateTest
class OutboundProxyTest {
  private static final PagerText TEXT = SampleAlarms.pagerText(LineMode.LIVE, "en", false);
  private static final PagerMessage PAGE =
      PagerMessage.of(
          PagerMessage.EventType.ALARM_RAISED,
          START_TIME,
          SampleAlarms.alarm("s", PagedKind.STOP, "south", START_TIME));

  @TempDir private static Path folder;
  private static SSLContext tls;
  private ServerSocket proxy;

  /** What happens in an open tunnel. The script adds each line that it receives to the list. */
  private interface Script {
    void play(Socket socket, List<String> received) throws IOException;
  }

  @BeforeAll
  static void createCertificate() throws Exception {
    tls = SelfSignedCertificate.createSslContext(folder);
    KeyStore store =
        KeyStore.getInstance(folder.resolve("loopback.p12").toFile(), "for-tests".toCharArray());
    Files.write(folder.resolve("ca.der"), store.getCertificate("loopback").getEncoded());
  }

  @BeforeEach
  void listen() throws IOException {
    proxy = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
  }

  @AfterEach
  void close() throws IOException {
    proxy.close();
  }

  private SettingsTable settings(Map<String, Object> own) {
    Map<String, Object> all = new HashMap<>(own);
    all.put("ca-file", "ca.der");
    all.put("proxy", "http://127.0.0.1:" + proxy.getLocalPort());
    all.put("proxy-username", "u");
    all.put("proxy-password", "p");
    return new SettingsTable(all, folder);
  }

  private PagerChannel ntfy(String url) {
    return NtfyChannel.Settings.parse(settings(Map.of("url", url, "topic", "duty", "token", "tk")))
        .open(TEXT);
  }

  private PagerChannel mail(String host) {
    return MailReceiver.parse(
            settings(
                Map.of(
                    "server",
                    host + ":587",
                    "from",
                    "a@example.org",
                    "to",
                    List.of("b@example.org"))))
        .open(TEXT);
  }

  private Future<List<String>> serve(int status, Script script) {
    FutureTask<List<String>> session =
        new FutureTask<>(() -> {
          List<String> received = new ArrayList<>();
          try (Socket socket = proxy.accept()) {
            readUntil("", readerOf(socket), received);
            write(socket, "HTTP/1.1 " + status + " Status\r\nVia: test\r\n");
            script.play(socket, received);
          }
          return received;
        });
    Thread.ofPlatform().daemon().start(session);
    return session;
  }

  private static BufferedReader readerOf(Socket socket) throws IOException {
    return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
  }

  private static void readUntil(String last, BufferedReader in, List<String> received)
      throws IOException {
    for (String line = in.readLine(); line != null && !line.equals(last); line = in.readLine()) {
      received.add(line);
    }
  }

  private static void write(Socket socket, String line) throws IOException {
    socket.getOutputStream().write((line + "\r\n").getBytes(UTF_8));
  }

  private static Socket startTls(Socket socket) throws IOException {
    return tls.getSocketFactory().createSocket(socket, null, true);
  }

  private static Script answerPost(String head) {
    return (plain, received) -> {
      Socket socket = startTls(plain);
      BufferedReader in = readerOf(socket);
      readUntil("", in, received);
      StringBuilder body = new StringBuilder();
      for (int next = in.read(); next >= 0 && next != '}'; next = in.read()) {
        body.append((char) next);
      }
      received.add(body.toString());
      write(socket, head + "\r\n");
    };
  }

  private static void acceptMail(Socket plain, List<String> received) throws IOException {
    BufferedReader in = readerOf(plain);
    for (String reply : List.of("220 ready", "250-hello\r\n250 STARTTLS")) {
      write(plain, reply);
      received.add(in.readLine());
    }
    write(plain, "220 go on");
    Socket socket = startTls(plain);
    in = readerOf(socket);
    for (String reply : List.of("250 hello", "250 ok", "250 ok", "354 go on")) {
      received.add(in.readLine());
      write(socket, reply);
    }
    readUntil(".", in, received);
    write(socket, "250 ok");
  }

  @Test
  void pageIsPostedInsideTheTunnelAndEachSecretReachesOnlyItsServer() throws Exception {
    Future<List<String>> session = serve(200, answerPost("HTTP/1.1 204 No Content"));
    try (PagerChannel channel = ntfy("https://localhost:8443")) {
      channel.send(PAGE);
    }
    List<String> received = session.get();
    int post = received.indexOf("POST / HTTP/1.1");
    assertThat(received.subList(0, post))
        .containsExactly(
            "CONNECT localhost:8443 HTTP/1.1",
            "Host: localhost:8443",
            "Proxy-Authorization: Basic "
                + Base64.getEncoder().encodeToString("u:p".getBytes(UTF_8)));
    assertThat(received.subList(post, received.size()))
        .contains("Host: localhost:8443", "Authorization: Bearer tk")
        .noneMatch(line -> line.startsWith("Proxy"));
    assertThat(received.getLast()).contains("STOP from south");
  }

  @Test
  void receiverCanThrottleThroughTheTunnel() {
    var _ = serve(200, answerPost("HTTP/1.1 429 Wait\r\nretry-after: 7"));
    assertThatThrownBy(() -> ntfy("https://localhost").send(PAGE))
        .isInstanceOfSatisfying(
            DeliveryFailure.class,
            failure -> assertThat(failure.retryAfter()).isEqualTo(Duration.ofSeconds(7)));
  }

  @Test
  void mailIsSentWithStartTlsInsideTheTunnel() throws Exception {
    Future<List<String>> session = serve(200, OutboundProxyTest::acceptMail);
    mail("localhost").send(PAGE);
    assertThat(session.get())
        .contains("CONNECT localhost:587 HTTP/1.1", "STARTTLS", "Subject: STOP from south");
  }

  @Test
  void certificateMustNameTheReceiverAndNotTheProxy() {
    var _ = serve(200, OutboundProxyTest::acceptMail);
    assertThatThrownBy(() -> mail("mail.invalid").send(PAGE)).hasMessageContaining("certificate");
    var _ = serve(200, answerPost("HTTP/1.1 200 OK"));
    assertThatThrownBy(() -> ntfy("https://ntfy.invalid").send(PAGE))
        .hasMessageContaining("certificate");
  }

  @ParameterizedTest
  @CsvSource({"407, ACCESS_DENIED", "403, UNREACHABLE", "502, UNREACHABLE"})
  void refusalByTheProxyNamesIt(int status, Reason reason) {
    var _ = serve(status, (_, _) -> {});
    assertThatThrownBy(() -> ntfy("https://ntfy.invalid").probe())
        .hasMessageContaining("The proxy 127.0.0.1:")
        .isInstanceOfSatisfying(
            DeliveryFailure.class, failure -> assertThat(failure.reason()).isEqualTo(reason));
  }

  @Test
  void destinationWithoutTlsCannotHaveAProxy() {
    assertThatThrownBy(() -> ntfy("http://localhost")).hasMessageStartingWith("proxy: only");
  }
}
