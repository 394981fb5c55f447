package hotline.node.scenario.call;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.auth.Visitor;
import hotline.api.query.CallConnection;
import hotline.api.request.CallRequest;
import hotline.node.scenario.TwoNodes;
import hotline.node.wiring.Node;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the WebSocket of a call against RFC 6455, with frames that no browser would send. Frames
 * are written in hexadecimal, and their first byte holds the FIN bit, the reserved bits and the
 * opcode.
 */
@GateTest
@RealTime
class WebSocketFramingTest {
  private static final HexFormat HEX = HexFormat.of();
  private static final byte[] MASK = {0x37, (byte) 0xfa, 0x21, 0x3d};
  private static final String CLOSE = frame(0x88, "03e8");

  private static TwoNodes line;
  private static Node south;
  private static String cookie;
  private static String callId;

  /** Another participant, who hears what the node accepts. It also keeps the call attended. */
  private static CallConnection listener;

  @BeforeAll
  static void connectACall(@TempDir Path folder) throws Exception {
    line = TwoNodes.inRealTime(folder);
    line.servesHttp = true;
    line.start().agreeOnTerms();
    south = Objects.requireNonNull(line.nodes.get(SOUTH));
    try (HttpClient client = HttpClient.newHttpClient()) {
      cookie = TestPage.openSession(client, south, "none=");
    }
    var ring = new CallRequest.RingParty(SOUTH, "duty", "Ann");
    callId = Objects.requireNonNull(assertSucceeded(line.north().submit(ring)).id());
    line.waitUntil(() -> !line.south().calls().currentCalls().isEmpty(), "the call rings");
    assertSucceeded(line.south().submit(new CallRequest.AnswerCall(callId, "duty", "Bo")));
    line.waitUntil(
        () -> line.north().calls().call(callId).orElseThrow().answered() != null, "it is answered");
    var joiner = new CallConnection.Joiner(Visitor.ANYBODY, "listener", "", "Ann", null);
    listener = line.api(NORTH).calls().joinCall(callId, joiner);
    line.south().calls().joinCall(callId, joiner);
  }

  @AfterAll
  static void stopNodes() throws IOException {
    line.close();
  }

  static Stream<Arguments> violations() {
    return Stream.of(
        Arguments.of("no mask", "820178", 1002),
        Arguments.of("reserved bit", frame(0xc2, "78"), 1002),
        Arguments.of("reserved data opcode", frame(0x83, ""), 1002),
        Arguments.of("reserved control opcode", frame(0x8b, ""), 1002),
        Arguments.of("continuation without a start", frame(0x80, "0000000078"), 1002),
        Arguments.of("message within a message", frame(0x02, "00") + frame(0x81, "7b7d"), 1002),
        Arguments.of("fragmented ping", frame(0x09, "00"), 1002),
        Arguments.of("ping of 126 bytes", frame(0x89, "00".repeat(126)), 1002),
        Arguments.of("close code of one byte", frame(0x88, "03"), 1002),
        Arguments.of("close code 999", frame(0x88, "03e7"), 1002),
        Arguments.of("close code 1005", frame(0x88, "03ed"), 1002),
        Arguments.of("close code 65535", frame(0x88, "ffff"), 1002),
        Arguments.of("close reason that is not UTF-8", frame(0x88, "03e8ff"), 1007),
        Arguments.of("overlong UTF-8", frame(0x81, "22c0af22"), 1007),
        Arguments.of("truncated UTF-8", frame(0x81, "7b7dd1"), 1007),
        Arguments.of("frame of 1,025 bytes", frame(0x82, "00".repeat(1_025)), 1009),
        Arguments.of("length of 65,535", "82feffff37fa213d00", 1009),
        Arguments.of("length of 2^63 + 5", "82ff8000000000000005", 1009),
        Arguments.of("length of 2^31", "82ff0000000080000000", 1009),
        Arguments.of("length of 2^32 + 5", "82ff0000000100000005", 1009),
        Arguments.of("endless fragments", frame(0x02, "") + frame(0, "00").repeat(2_000), 1009));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("violations")
  void violationIsAnsweredWithItsCloseCode(String name, String frames, int code)
      throws IOException {
    assertThat(exchange(frames)).containsExactly("close " + code);
  }

  @Test
  void validCloseIsAnsweredNormally() throws IOException {
    for (String payload : List.of("", "03e9", "1387d18f")) {
      assertThat(exchange(frame(0x88, payload))).containsExactly("close 1000");
    }
  }

  @Test
  void fragmentsAreAssembledAroundControlFrames() throws Exception {
    String longestPing = "5a".repeat(125);
    assertThat(
            exchange(
                frame(0x02, "")
                    + frame(0x00, "0000")
                    + frame(0x89, longestPing)
                    + frame(0x00, "000078aa")
                    + frame(0x8a, "01")
                    + frame(0x89, "")
                    + frame(0x00, "bb")
                    + frame(0x80, "")
                    + CLOSE))
        .containsExactly("pong " + longestPing, "pong ", "close 1000");
    List<String> heard = new ArrayList<>();
    TestPage.WAIT.until(
        () -> {
          listener.receive(Duration.ZERO).forEach(each -> heard.add(HEX.formatHex(each.opus())));
          return !heard.isEmpty();
        },
        "the packet reaches the other party");
    assertThat(heard).containsExactly("78aabb");
  }

  @Test
  void textMayBeSplitWithinACharacterAndFillTheLimit() throws IOException {
    String splitText = frame(0x01, "22d1") + frame(0x80, "8f22");
    String longestText = frame(0x81, "7b7d" + "20".repeat(1_022));
    assertThat(exchange(splitText + longestText + frame(0x89, "01") + CLOSE))
        .containsExactly("pong 01", "close 1000");
  }

  @Test
  void refusalPrecedesTheCloseFrame() throws IOException {
    List<String> received = exchange(frame(0x82, "00"));
    assertThat(received).hasSize(2).endsWith("close 1000");
    assertThat(received.getFirst()).contains("\"code\":\"malformed\"");
  }

  /** Returns a masked frame. */
  private static String frame(int firstByte, String payloadHex) {
    byte[] payload = HEX.parseHex(payloadHex);
    for (int i = 0; i < payload.length; i++) {
      payload[i] ^= MASK[i % MASK.length];
    }
    String length =
        payload.length < 126
            ? "%02x".formatted(0x80 | payload.length)
            : "fe%04x".formatted(payload.length);
    return "%02x".formatted(firstByte) + length + HEX.formatHex(MASK) + HEX.formatHex(payload);
  }

  /**
   * Opens a WebSocket, sends the frames, and describes all frames that arrive until the node
   * disconnects, except for the periodic status.
   */
  private static List<String> exchange(String frames) throws IOException {
    try (Socket socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), south.httpPort())) {
      socket.setSoTimeout(20_000);
      var input = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
      socket.getOutputStream().write(handshake());
      // The key and this value are the example in section 1.3.
      assertThat(readResponseHead(input))
          .startsWith("HTTP/1.1 101 ")
          .contains("Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=\r\n")
          .doesNotContainIgnoringCase("Sec-WebSocket-Extensions");
      socket.getOutputStream().write(HEX.parseHex(frames));
      socket.shutdownOutput();
      List<String> received = new ArrayList<>();
      for (int firstByte = input.read(); firstByte >= 0; firstByte = input.read()) {
        int length = input.readUnsignedByte();
        byte[] payload = input.readNBytes(length == 126 ? input.readUnsignedShort() : length);
        received.add(
            switch (firstByte) {
              case 0x88 -> "close " + ByteBuffer.wrap(payload).getShort();
              case 0x8a -> "pong " + HEX.formatHex(payload);
              default -> new String(payload, StandardCharsets.UTF_8);
            });
      }
      assertThat(received.getLast()).as("the last frame").startsWith("close");
      return received.stream().filter(each -> !each.contains("\"type\":\"status\"")).toList();
    }
  }

  private static byte[] handshake() {
    return """
    GET /voice/%s?page=abcdefgh&officer=Bo HTTP/1.1
    Host: %s
    Origin: %s
    Cookie: %s
    Connection: keep-alive, Upgrade
    Upgrade: WebSocket
    Sec-WebSocket-Version: 13
    Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==
    Sec-WebSocket-Extensions: permessage-deflate

    """
        .formatted(callId, south.address().replace("http://", ""), south.address(), cookie)
        .replace("\n", "\r\n")
        .getBytes(StandardCharsets.US_ASCII);
  }

  private static String readResponseHead(DataInputStream input) throws IOException {
    ByteArrayOutputStream head = new ByteArrayOutputStream();
    while (!head.toString(StandardCharsets.US_ASCII).endsWith("\r\n\r\n")) {
      head.write(input.readUnsignedByte());
    }
    return head.toString(StandardCharsets.US_ASCII);
  }
}
