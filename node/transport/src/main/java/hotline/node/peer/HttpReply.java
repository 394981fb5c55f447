package hotline.node.peer;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An HTTP/1.1 response (RFC 9112), read from an untrusted peer with bounded memory.
 *
 * @param headers the headers by lower-case name
 * @param reusable whether the connection can carry another request
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
public record HttpReply(int status, Map<String, String> headers, byte[] body, boolean reusable) {
  private static final Pattern STATUS_LINE_PATTERN =
      Pattern.compile("HTTP/1\\.([01]) ([2-5][0-9]{2})( .*)?");
  private static final Pattern CONTENT_LENGTH_PATTERN = Pattern.compile("[0-9]{1,18}");
  private static final Pattern CHUNK_HEADER_PATTERN =
      Pattern.compile("([0-9a-fA-F]{1,15})(;.{0,64})?");
  private static final int HEADER_LINE_BYTES_MAX = 4_096;
  private static final int HEADER_COUNT_MAX = 64;
  private static final int STATUS_NO_CONTENT = 204;
  private static final int STATUS_NOT_MODIFIED = 304;

  /**
   * Reads one response. A body longer than {@code bodyBytesMax} is cut off after one extra byte.
   */
  static HttpReply read(InputStream in, int bodyBytesMax) throws IOException {
    Matcher first = requireMatch(STATUS_LINE_PATTERN, readLine(in));
    int status = Integer.parseInt(first.group(2));
    Map<String, String> headers = readHeaders(in);
    boolean reusable =
        first.group(1).equals("1") && !"close".equalsIgnoreCase(headers.get("connection"));
    String length = headers.get("content-length");
    String encoding = headers.get("transfer-encoding");
    if (encoding != null && (length != null || !encoding.equalsIgnoreCase("chunked"))) {
      throw malformedResponseException();
    }
    byte[] body;
    if (status == STATUS_NO_CONTENT || status == STATUS_NOT_MODIFIED) {
      body = new byte[0];
    } else if (encoding != null) {
      body = readChunkedBody(in, bodyBytesMax + 1);
    } else if (length != null) {
      body =
          readExactly(
              in,
              Math.min(
                  Long.parseLong(requireMatch(CONTENT_LENGTH_PATTERN, length).group()),
                  bodyBytesMax + 1L));
    } else {
      body = in.readNBytes(bodyBytesMax + 1);
      reusable = false;
    }
    return new HttpReply(status, headers, body, reusable && body.length <= bodyBytesMax);
  }

  public Optional<String> header(String name) {
    return Optional.ofNullable(headers.get(name.toLowerCase(Locale.ROOT)));
  }

  PeerEndpoints.PeerReply toPeerReply() {
    return new PeerEndpoints.PeerReply(status, header("Content-Type").orElse(""), body);
  }

  private static Map<String, String> readHeaders(InputStream in) throws IOException {
    Map<String, String> headers = new HashMap<>();
    for (int count = 0; count <= HEADER_COUNT_MAX; count++) {
      String line = readLine(in);
      if (line.isEmpty()) {
        return headers;
      }
      int colon = line.indexOf(':');
      if (colon <= 0) {
        throw malformedResponseException();
      }
      String name = line.substring(0, colon).toLowerCase(Locale.ROOT);
      String value = line.substring(colon + 1).strip();
      String earlier = headers.putIfAbsent(name, value);
      if (earlier != null && !earlier.equals(value) && name.equals("content-length")) {
        throw malformedResponseException();
      }
    }
    throw malformedResponseException();
  }

  private static byte[] readChunkedBody(InputStream in, int limit) throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    while (true) {
      long size = Long.parseLong(requireMatch(CHUNK_HEADER_PATTERN, readLine(in)).group(1), 16);
      if (size == 0) {
        Map<String, String> _ = readHeaders(in);
        return body.toByteArray();
      }
      body.writeBytes(readExactly(in, Math.min(size, limit - body.size())));
      if (body.size() == limit) {
        return body.toByteArray();
      }
      if (!readLine(in).isEmpty()) {
        throw malformedResponseException();
      }
    }
  }

  private static byte[] readExactly(InputStream in, long length) throws IOException {
    byte[] bytes = in.readNBytes((int) length);
    if (bytes.length < length) {
      throw closedEarlyException();
    }
    return bytes;
  }

  private static String readLine(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw closedEarlyException();
      }
      if (line.length() == HEADER_LINE_BYTES_MAX) {
        throw malformedResponseException();
      }
      line.append((char) next);
    }
    return line.toString().stripTrailing();
  }

  private static Matcher requireMatch(Pattern pattern, String text) throws ProtocolException {
    Matcher matcher = pattern.matcher(text);
    if (!matcher.matches()) {
      throw malformedResponseException();
    }
    return matcher;
  }

  private static ProtocolException malformedResponseException() {
    return new ProtocolException("the answer is not valid HTTP/1.1");
  }

  private static EOFException closedEarlyException() {
    return new EOFException("the connection was closed before the answer was complete");
  }
}
