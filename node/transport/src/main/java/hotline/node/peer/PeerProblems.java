package hotline.node.peer;

import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.text.json.JsonMappers;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Encodes and decodes the errors between nodes, which are RFC 9457 problems with a stable {@code
 * code}.
 */
public final class PeerProblems {
  private static final JsonMapper JSON = JsonMappers.shared();
  private static final String PROBLEM_MEDIA_TYPE = "application/problem+json";
  private static final int DETAIL_LENGTH_MAX = 300;

  /** The size of the largest body that is parsed. A larger one counts as having no members. */
  private static final int BODY_BYTES_MAX = 16_384;

  private PeerProblems() {}

  /** Returns an error reply, with as much of the message as a receiver shows. */
  public static PeerReply problem(int status, String code, String detail) {
    byte[] body =
        JSON.writeValueAsBytes(
            Map.of(
                "type", "about:blank", "status", status, "code", code, "detail", truncate(detail)));
    return new PeerReply(status, PROBLEM_MEDIA_TYPE, body);
  }

  /** Returns an error reply's code, or {@code http-<status>} if it has no valid one. */
  public static String code(PeerReply reply) {
    String code = readStringField(reply, "code");
    return code.matches("[a-z][a-z0-9.-]{0,63}") ? code : "http-" + reply.status();
  }

  /** Returns an error reply's message, truncated and without control characters. */
  public static String detail(PeerReply reply) {
    String text = readStringField(reply, "detail").replaceAll("\\p{Cntrl}+", " ");
    return text.isBlank() ? "the other node answered " + reply.status() : truncate(text);
  }

  private static String truncate(String text) {
    int end = Math.min(text.length(), DETAIL_LENGTH_MAX);
    boolean splitsPair = end < text.length() && Character.isLowSurrogate(text.charAt(end));
    return text.substring(0, splitsPair ? end - 1 : end);
  }

  private static String readStringField(PeerReply reply, String name) {
    if (reply.body().length > BODY_BYTES_MAX
        || !reply.mediaType().toLowerCase(Locale.ROOT).startsWith(PROBLEM_MEDIA_TYPE)) {
      return "";
    }
    try {
      JsonNode problem = JSON.readTree(new String(reply.body(), StandardCharsets.UTF_8));
      return problem.path(name).asString("");
    } catch (JacksonException _) {
      return "";
    }
  }
}
