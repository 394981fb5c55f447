package hotline.node.web.http;

import hotline.api.view.Content;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * An HTTP response, independent of the server that sends it.
 *
 * @param headers the headers in addition to those that every response has
 * @param afterSent an action to run once the response has been written to the connection
 */
public record WebResponse(
    int status,
    String mediaType,
    Content content,
    Map<String, List<String>> headers,
    Runnable afterSent) {

  private static final String RETRY_AFTER_SECONDS = "2";

  public static WebResponse of(int status, String mediaType, byte[] body) {
    return of(status, mediaType, Content.of(body));
  }

  public static WebResponse of(int status, String mediaType, Content content) {
    return new WebResponse(status, mediaType, content, Map.of(), () -> {});
  }

  /** Returns the body of a response that is known to be small. */
  public byte[] body() {
    return content.toByteArray();
  }

  public static WebResponse json(int status, Object value) {
    return of(status, "application/json", Json.write(value));
  }

  public static WebResponse text(int status, String text) {
    return of(status, "text/plain; charset=utf-8", text.getBytes(StandardCharsets.UTF_8));
  }

  public static WebResponse problem(Problem problem) {
    WebResponse baseResponse = of(problem.status(), Problem.MEDIA_TYPE, Json.write(problem));
    if (problem.code().equals(Problem.MALFORMED_HTTP_CODE)) {
      return baseResponse.withHeader("Connection", "close");
    }
    return switch (problem.status()) {
      case 401 -> baseResponse.withHeader("WWW-Authenticate", "Bearer");
      case 503 -> baseResponse.withHeader("Retry-After", RETRY_AFTER_SECONDS);
      default -> baseResponse;
    };
  }

  /** Returns a copy that sets one more cookie. */
  public WebResponse withCookie(String cookie) {
    var cookies = new java.util.ArrayList<>(headers.getOrDefault("Set-Cookie", List.of()));
    cookies.add(cookie);
    var extendedHeaders = new java.util.LinkedHashMap<>(headers);
    extendedHeaders.put("Set-Cookie", List.copyOf(cookies));
    return new WebResponse(status, mediaType, content, extendedHeaders, afterSent);
  }

  public WebResponse withHeader(String name, String value) {
    var extendedHeaders = new java.util.LinkedHashMap<>(headers);
    extendedHeaders.put(name, List.of(value));
    return new WebResponse(status, mediaType, content, extendedHeaders, afterSent);
  }
}
