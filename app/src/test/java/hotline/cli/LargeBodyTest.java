package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.config.NodeConfigFile;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests oversized uploads to a node whose heap of 128 MiB leaves room for a file of only about 32
 * MiB.
 */
@RealTime
class LargeBodyTest {
  private static final int BYTES_PER_MIB = 1 << 20;

  private static final NodeSubprocess.ProcessSetup SMALL_HEAP_SETUP =
      (process, _) ->
          process.command().addAll(process.command().indexOf("-cp"), List.of("-Xmx128m"));

  @Test
  @LongTest
  void refusedUploadDoesNotCauseBusyResponseToNextUpload(@TempDir Path folder) throws Exception {
    try (TwoPartyLine line = new TwoPartyLine(folder)) {
      int port = NodeConfigFile.readFrom(line.northData).toNodeConfig(line.northData).port();
      try (NodeSubprocess node =
          new NodeSubprocess("north", line.northData, port, SMALL_HEAP_SETUP)) {
        node.start();
        String token = Files.readString(line.northData.resolve("api.token")).strip();
        // The connections stay open, so the node is still skipping the earlier bodies.
        try (Socket first = connect(port);
            Socket second = connect(port);
            Socket third = connect(port)) {
          String chunked = "Transfer-Encoding: chunked\r\n\r\n%x\r\n".formatted(50 * BYTES_PER_MIB);
          assertThat(sendPartialUpload(first, token, chunked, 34)).startsWith("HTTP/1.1 413");
          assertThat(sendPartialUpload(second, token, chunked, 34)).startsWith("HTTP/1.1 413");
          String announced = "Content-Length: " + 50 * BYTES_PER_MIB + "\r\n\r\n";
          assertThat(sendPartialUpload(third, token, announced, 1)).startsWith("HTTP/1.1 413");
        }
      }
    }
  }

  private static Socket connect(int port) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(30_000);
    return socket;
  }

  /** Sends the beginning of an import, and returns the status line. */
  private static String sendPartialUpload(Socket socket, String token, String framing, int bodyMib)
      throws IOException {
    String head =
        "POST /line/v1/import HTTP/1.1\r\nHost: 127.0.0.1:%d\r\nAuthorization: Bearer %s\r\n"
                .formatted(socket.getPort(), token)
            + "Content-Type: application/octet-stream\r\n"
            + framing;
    OutputStream out = socket.getOutputStream();
    out.write(head.getBytes(StandardCharsets.US_ASCII));
    for (int i = 0; i < bodyMib; i++) {
      out.write(new byte[BYTES_PER_MIB]);
    }
    return new BufferedReader(
            new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
        .readLine();
  }
}
