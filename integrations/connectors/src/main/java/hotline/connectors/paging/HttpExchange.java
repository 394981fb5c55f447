package hotline.connectors.paging;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Sends one HTTP/1.1 request on a socket, and reads the head of its response. This is used with a
 * proxy, because the JDK's client sends a password to a proxy only if a property allows it for the
 * whole process. The caller must limit the time with a {@link SocketDeadline}.
 */
final class HttpExchange {
  private static final int HEAD_BYTES_MAX = 16_384;

  /** The status and the headers of a response. */
  record Head(int status, HttpHeaders headers) {}

  private HttpExchange() {}

  /** Sends a request. No byte after the response's head is consumed. */
  static Head send(
      Socket socket, String method, String target, Map<String, String> headers, byte[] body)
      throws IOException {
    StringBuilder request = new StringBuilder(method + " " + target + " HTTP/1.1\r\n");
    headers.forEach((name, value) -> request.append(name + ": " + value + "\r\n"));
    OutputStream out = socket.getOutputStream();
    out.write((request + "\r\n").getBytes(StandardCharsets.US_ASCII));
    out.write(body);
    out.flush();
    Head head = readHead(socket.getInputStream());
    while (head.status() / 100 == 1) {
      head = readHead(socket.getInputStream());
    }
    return head;
  }

  private static Head readHead(InputStream in) throws IOException {
    StringBuilder text = new StringBuilder();
    while (text.length() < 2 || text.indexOf("\n\n", text.length() - 2) < 0) {
      int next = in.read();
      next = next == '\r' ? in.read() : next;
      if (next < 0 || text.length() >= HEAD_BYTES_MAX) {
        throw new IOException("the head of the response is incomplete or too long");
      }
      text.append((char) next);
    }
    List<String> lines = text.toString().lines().toList();
    if (!lines.getFirst().matches("(?s)HTTP/1\\.[01] [1-5]\\d\\d( .*)?")) {
      throw new IOException("the response is not HTTP");
    }
    Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (String line : lines.subList(1, lines.size())) {
      String[] parts = line.split(":", 2);
      if (parts.length == 2 && parts[0].matches("[!-~]+")) {
        headers.computeIfAbsent(parts[0], _ -> new ArrayList<>()).add(parts[1]);
      }
    }
    int status = Integer.parseInt(lines.getFirst().split(" ", 3)[1]);
    return new Head(status, HttpHeaders.of(headers, (_, _) -> true));
  }
}
