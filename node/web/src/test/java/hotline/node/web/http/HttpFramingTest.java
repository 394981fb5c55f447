package hotline.node.web.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.tls.ConnectionLimiter;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests how a listener separates, limits and refuses requests, whatever their routes do. */
@RealTime
class HttpFramingTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final String HEAD = " HTTP/1.1\r\nHost: h\r\n";
  private static final Duration LONG_TIMEOUT = Duration.ofSeconds(60);

  private final ConnectionLimiter connections = new ConnectionLimiter();
  private final Socket socket = new Socket();
  private Runnable stopListener = () -> {};

  private void connect(Duration requestTimeout) throws IOException {
    HttpListener listener =
        HttpListener.of(
            new InetSocketAddress(LOOPBACK, 0),
            "--listen",
            null,
            connections,
            requestTimeout,
            1 << 20,
            exchange -> HttpAdapter.handlePeerRequest(exchange, () -> echo(exchange)));
    listener.start();
    stopListener = listener::stop;
    socket.setSendBufferSize(8_192);
    socket.connect(new InetSocketAddress(LOOPBACK, listener.port()));
    socket.setSoTimeout(60_000);
  }

  private static WebResponse echo(Exchange exchange) {
    WebRequest request = exchange.toWebRequest();
    boolean isSlowLink = request.path().equals("/slow");
    if (isSlowLink) {
      exchange.allowSlowLink();
    }
    String body = new String(BodyReader.read(request, isSlowLink ? 16_384 : 100), ISO_8859_1);
    return WebResponse.text(200, "<" + request.path() + " " + body + ">");
  }

  @AfterEach
  void tearDown() throws IOException {
    socket.close();
    stopListener.run();
    connections.close();
  }

  static Stream<Arguments> malformedRequests() {
    return Stream.of(
        Arguments.of("bare line feeds", "GET / HTTP/1.1\nHost: h\n\n", 400),
        Arguments.of("folded header", "PUT /" + HEAD + "A: b\r\n c\r\n\r\n", 400),
        Arguments.of("two hosts", "GET /" + HEAD + "Host: i\r\n\r\n", 400),
        Arguments.of(
            "length and chunks",
            "POST /" + HEAD + "Content-Length: 5\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
            400),
        Arguments.of("129 headers", "GET /" + HEAD + "a: b\r\n".repeat(128) + "\r\n", 431),
        Arguments.of("large header", "GET /" + HEAD + "a: " + "b".repeat(16_384), 431),
        Arguments.of("long address", "GET /?" + "a".repeat(4_095) + HEAD + "\r\n", 414),
        Arguments.of("HTTP/2", "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", 426));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("malformedRequests")
  void malformedRequestGetsProblemDetails(String name, String request, int status)
      throws IOException {
    connect(LONG_TIMEOUT);
    send(request);
    assertThat(readThrough("}"))
        .startsWith("HTTP/1.1 " + status)
        .contains("application/problem+json", "\"code\":\"http-malformed\"", "Connection: close")
        .doesNotContainIgnoringCase("jetty");
  }

  static Stream<Arguments> requestsPastALimit() {
    return Stream.of(
        Arguments.of("GET /" + HEAD + "a: b\r\n".repeat(128) + "\r\n", 431, "128 headers"),
        Arguments.of("GET /" + HEAD + "a: " + "b".repeat(16_384), 431, "16384 bytes"),
        Arguments.of("GET /?" + "a".repeat(4_095) + HEAD + "\r\n", 414, "4096 characters"),
        Arguments.of(
            "POST /" + HEAD + "Content-Length: 1048577\r\n\r\n",
            413,
            "1048576 bytes; send less.\",\"code\":\"too-large\""));
  }

  @ParameterizedTest(name = "{2}")
  @MethodSource("requestsPastALimit")
  void refusalNamesTheLimit(String request, int status, String limit) throws IOException {
    connect(LONG_TIMEOUT);
    send(request);
    assertThat(readThrough("}"))
        .startsWith("HTTP/1.1 " + status)
        .contains(limit, "Connection: close");
  }

  @Test
  void requestAtTheLimitsIsServed() throws IOException {
    connect(LONG_TIMEOUT);
    send("GET /?" + "a".repeat(4_094) + HEAD + "a: b\r\n".repeat(127) + "\r\n");
    assertThat(readThrough(">")).startsWith("HTTP/1.1 200");
  }

  @Test
  void pathIsDecodedOnceAndNeverNormalised() throws IOException {
    connect(LONG_TIMEOUT);
    send("GET /100%25/%252e;v=1" + HEAD + "\r\n");
    assertThat(readThrough(">")).endsWith("</100%/%2e;v=1 >");
    for (String path : new String[] {"/a/../b", "/a//b", "/a%2fb"}) {
      send("GET " + path + HEAD + "\r\n");
      assertThat(readThrough("}")).as(path).contains("\"code\":\"address-malformed\"");
    }
  }

  @Test
  void eachPipelinedRequestReadsItsOwnBody() throws IOException {
    connect(LONG_TIMEOUT);
    send(
        ("POST /a" + HEAD + "Content-Length: 3\r\n\r\none")
            + ("POST /b" + HEAD + "Transfer-Encoding: chunked\r\n\r\n3\r\ntwo\r\n0\r\n\r\n")
            + ("GET /c" + HEAD + "\r\n"));
    assertThat(readThrough("</c >")).containsSubsequence("</a one>", "</b two>");
  }

  @Test
  void clientThatExpectsContinueIsAskedOnlyForABodyThatWillBeRead() throws IOException {
    connect(LONG_TIMEOUT);
    send("POST /a" + HEAD + "Expect: 100-continue\r\nContent-Length: 3\r\n\r\n");
    assertThat(readThrough("\r\n\r\n")).startsWith("HTTP/1.1 100");
    send("one");
    assertThat(readThrough(">")).endsWith("</a one>");
    send("POST /a" + HEAD + "Expect: 100-continue\r\nContent-Length: 101\r\n\r\n");
    assertThat(readThrough("}")).startsWith("HTTP/1.1 413");
  }

  @Test
  void clientCanFinishSendingARefusedBody() throws IOException {
    connect(LONG_TIMEOUT);
    send("POST /" + HEAD + "Content-Length: 1000000\r\n\r\n");
    assertThat(readThrough("}")).startsWith("HTTP/1.1 413");
    send("x".repeat(1_000_000));
    socket.shutdownOutput();
    assertThat(socket.getInputStream().read()).isEqualTo(-1);
  }

  @GateTest
  @Test
  void headersThatArriveByteByByteAreCutOff() throws IOException {
    connect(Duration.ofSeconds(1));
    send("GET /" + HEAD + "\r\n");
    assertThat(readThrough(">")).startsWith("HTTP/1.1 200");
    send("GET /" + HEAD + "a: ");
    socket.setSoTimeout(100);
    assertThat(Stream.generate(this::isClosedAfterOneMoreByte).limit(200).anyMatch(each -> each))
        .isTrue();
  }

  /** TLS delivers nothing until a whole record has arrived, which takes 14 s at 9.6 kbit/s. */
  @GateTest
  @Test
  void bodyOnASlowLinkMayArriveInOnePieceAfterTheTimeout() throws IOException {
    connect(Duration.ofSeconds(1));
    send("POST /slow" + HEAD + "Expect: 100-continue\r\nContent-Length: 16384\r\n\r\n");
    assertThat(readThrough("\r\n\r\n")).startsWith("HTTP/1.1 100");
    try (Socket later = new Socket(LOOPBACK, socket.getPort())) {
      later.getOutputStream().write(("GET /" + HEAD).getBytes(ISO_8859_1));
      assertThat(later.getInputStream().read()).as("the timeout has passed").isEqualTo(-1);
    }
    send("x".repeat(16_384));
    assertThat(readThrough(">")).startsWith("HTTP/1.1 200");
  }

  private boolean isClosedAfterOneMoreByte() {
    try {
      send("b");
      return socket.getInputStream().read() < 0;
    } catch (SocketTimeoutException e) {
      return false;
    } catch (IOException e) {
      return e instanceof SocketException;
    }
  }

  private void send(String bytes) throws IOException {
    socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
  }

  private String readThrough(String end) throws IOException {
    StringBuilder text = new StringBuilder();
    while (!text.toString().endsWith(end)) {
      int next = socket.getInputStream().read();
      assertThat(next).as("the byte after %s", text).isNotNegative();
      text.append((char) next);
    }
    return text.toString();
  }
}
