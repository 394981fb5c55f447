package hotline.node.web.http;

import hotline.api.RefusalCodes;
import hotline.node.site.TrustedProxies;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * An HTTP request, independent of the server that received it.
 *
 * @param localPort the port on which it arrived
 * @param clientAddress the client's IP address
 * @param segments the decoded path segments, none of which is empty, {@code .} or {@code ..}, or
 *     contains a control character
 * @param header returns the first value of the header with a given name; for {@code
 *     X-Forwarded-For}, it returns all values, separated by commas
 * @param body the body, which must not be read until the caller is known to be allowed to send it
 */
public record WebRequest(
    String method,
    int localPort,
    String clientAddress,
    List<String> segments,
    Map<String, List<String>> query,
    Function<String, Optional<String>> header,
    Body body) {
  /** The body of a request, which has not been read yet. */
  @FunctionalInterface
  public interface Body {
    /**
     * Opens the body for reading.
     *
     * @param maxBytes the maximum size of the body
     * @param memoryBytesPerBodyByte the bytes of memory that each of its bytes needs until the
     *     request is answered
     */
    InputStream open(int maxBytes, int memoryBytesPerBodyByte);
  }

  /** Returns this request with the address of the client that a trusted proxy has reported. */
  public WebRequest resolveClient(TrustedProxies proxies) {
    String client =
        proxies.clientAddress(clientAddress, header.apply(TrustedProxies.HEADER).orElse(""));
    return new WebRequest(method, localPort, client, segments, query, header, body);
  }

  /** Returns the decoded path with its leading slash. */
  public String path() {
    return "/" + String.join("/", segments);
  }

  /**
   * Returns the segments after {@code first/second}, or empty if the path does not start with them.
   */
  public Optional<List<String>> segmentsAfterPrefix(String firstSegment, String secondSegment) {
    return segments.size() >= 2
            && segments.get(0).equals(firstSegment)
            && segments.get(1).equals(secondSegment)
        ? Optional.of(segments.subList(2, segments.size()))
        : Optional.empty();
  }

  /** Returns the body's media type in lower case and without parameters, or an empty string. */
  public String mediaType() {
    String type = header.apply("Content-Type").orElse("");
    int end = type.indexOf(';');
    return (end < 0 ? type : type.substring(0, end)).strip().toLowerCase(Locale.ROOT);
  }

  /** Returns the value of a query parameter, and refuses the request if it has more than one. */
  public Optional<String> queryParameter(String name) {
    List<String> values = query.getOrDefault(name, List.of());
    if (values.size() > 1) {
      throw Problem.newException(400, RefusalCodes.QUERY_MALFORMED, "Give " + name + " once.");
    }
    return values.stream().findFirst();
  }
}
