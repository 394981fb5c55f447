package hotline.node.peer;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP request to another party's node. It carries no header that the protocol does not need.
 *
 * @param path relative to {@code /peer/v1/}
 * @param body null for a GET
 * @param bytesMax the longest response body that the caller accepts
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
public record PeerRequest(
    String path,
    CallPolicy policy,
    Map<String, String> headers,
    byte @Nullable [] body,
    int bytesMax) {
  private static final int RESPONSE_BYTES_MAX = 1 << 20;

  /**
   * The number of bytes allowed for a short response: the HTTP headers, and a promise, a
   * cosignature or an error message.
   */
  private static final int SHORT_RESPONSE_BYTES = 2_000;

  public static PeerRequest post(PeerEndpoints.Call call, byte[] body) {
    CallPolicy policy = CallPolicy.of(call);
    Map<String, String> headers =
        Heartbeat.isHeartbeat(call, body)
            ? Map.of(Heartbeat.PREFER_HEADER, Heartbeat.PREFER_MINIMAL_VALUE)
            : Map.of("Content-Type", policy.mediaType());
    return new PeerRequest(call.path(), policy, headers, body, RESPONSE_BYTES_MAX);
  }

  static PeerRequest get(String path, Map<String, String> headers, int bytesMax) {
    return new PeerRequest(path, CallPolicy.LOG_FILE_POLICY, headers, null, bytesMax);
  }

  /**
   * Returns a request that polls another node for its calls to this node (the reverse channel). The
   * other node may delay its reply for up to {@code maxReplyDelay}.
   */
  public static PeerRequest reverseChannelPoll(
      String path, boolean urgent, Duration maxReplyDelay, byte[] body, int bytesMax) {
    CallPolicy.Priority priority =
        urgent ? CallPolicy.Priority.URGENT_POLL : CallPolicy.Priority.ROUTINE_POLL;
    CallPolicy policy = new CallPolicy(priority, maxReplyDelay.plusSeconds(2), "application/cbor");
    return new PeerRequest(
        path, policy, Map.of("Content-Type", policy.mediaType()), body, bytesMax);
  }

  int bodyLength() {
    return body == null ? 0 : body.length;
  }

  /**
   * Returns the size of the longest legitimate response, from which the call's total time limit is
   * derived. Only file downloads, polls and requests for exact volumes have long responses.
   */
  long longestLegitimateResponseBytes() {
    boolean mayBeLong = body == null || isPoll() || path.equals(PeerEndpoints.Call.DETAILS.path());
    return SHORT_RESPONSE_BYTES + (mayBeLong ? (long) bytesMax : 0);
  }

  public boolean isUrgent() {
    return policy.priority() == CallPolicy.Priority.URGENT;
  }

  boolean isPoll() {
    return policy.priority() == CallPolicy.Priority.URGENT_POLL
        || policy.priority() == CallPolicy.Priority.ROUTINE_POLL;
  }

  boolean isHeartbeat() {
    return isUrgent() && bodyLength() == 0;
  }

  /** Returns the request line, headers and body in one array, so that they can share a packet. */
  byte[] encode(URI baseUri, Instant now) {
    StringBuilder head = new StringBuilder(body == null ? "GET " : "POST ");
    head.append(baseUri.getRawPath().replaceAll("/+$", "")).append("/peer/v1/").append(path);
    head.append(" HTTP/1.1\r\nHost: ").append(baseUri.getHost());
    head.append(baseUri.getPort() < 0 ? "" : ":" + baseUri.getPort()).append("\r\n");
    headers.forEach((name, value) -> head.append(name).append(": ").append(value).append("\r\n"));
    if (body != null) {
      head.append(HttpDate.HEADER_NAME).append(": ").append(HttpDate.format(now)).append("\r\n");
      head.append("Content-Length: ").append(body.length).append("\r\n");
    }
    byte[] start = head.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1);
    byte[] all = Arrays.copyOf(start, start.length + bodyLength());
    if (body != null) {
      System.arraycopy(body, 0, all, start.length, body.length);
    }
    return all;
  }
}
