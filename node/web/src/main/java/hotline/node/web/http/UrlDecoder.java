package hotline.node.web.http;

import hotline.api.RefusalCodes;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Strictly decodes percent-encoded paths, queries and forms. Malformed input is refused with status
 * 400.
 */
public final class UrlDecoder {
  /** The limit suffices for a draft of terms with the largest number of zones, points and lines. */
  private static final int FORM_FIELDS_MAX = 2_048;

  private static final int PATH_SEGMENTS_MAX = 16;

  private UrlDecoder() {}

  /**
   * Splits and decodes a raw path. It refuses any path that another parser could interpret
   * differently.
   */
  public static List<String> decodePath(String rawPath) {
    if (!rawPath.startsWith("/")) {
      throw malformedUrlException("The path must begin with a slash.");
    }
    if (rawPath.equals("/")) {
      return List.of();
    }
    String[] raw = rawPath.substring(1).split("/", -1);
    if (raw.length > PATH_SEGMENTS_MAX) {
      throw malformedUrlException("The path is too deep.");
    }
    List<String> segments = new ArrayList<>(raw.length);
    for (String rawSegment : raw) {
      String segment = percentDecode(rawSegment, false);
      if (segment.isEmpty()
          || segment.equals(".")
          || segment.equals("..")
          || segment.chars().anyMatch(c -> c < 0x20 || c == 0x7f || c == '/' || c == '\\')) {
        throw malformedUrlException("The path contains a segment that is not allowed.");
      }
      segments.add(segment);
    }
    return List.copyOf(segments);
  }

  /** Decodes the fields of a query or of an {@code application/x-www-form-urlencoded} body. */
  public static Map<String, List<String>> decodeFields(String raw) {
    Map<String, List<String>> fields = new LinkedHashMap<>();
    if (raw.isEmpty()) {
      return fields;
    }
    String[] pairs = raw.split("&", -1);
    if (pairs.length > FORM_FIELDS_MAX) {
      throw malformedUrlException("There are more than " + FORM_FIELDS_MAX + " fields.");
    }
    for (String pair : pairs) {
      int equals = pair.indexOf('=');
      String name = percentDecode(equals < 0 ? pair : pair.substring(0, equals), true);
      String value = equals < 0 ? "" : percentDecode(pair.substring(equals + 1), true);
      fields.computeIfAbsent(name, _ -> new ArrayList<>()).add(value);
    }
    return fields;
  }

  private static String percentDecode(String raw, boolean plusIsSpace) {
    byte[] bytes = new byte[raw.length()];
    int length = 0;
    for (int i = 0; i < raw.length(); i++) {
      char c = raw.charAt(i);
      if (c == '%') {
        int high = i + 2 < raw.length() ? Character.digit(raw.charAt(i + 1), 16) : -1;
        int low = i + 2 < raw.length() ? Character.digit(raw.charAt(i + 2), 16) : -1;
        if (high < 0 || low < 0) {
          throw malformedUrlException("A percent sign is not followed by two hexadecimal digits.");
        }
        bytes[length++] = (byte) (high << 4 | low);
        i += 2;
      } else if (c > 0x7e || c < 0x20) {
        throw malformedUrlException("Control and non-ASCII characters must be percent-encoded.");
      } else {
        bytes[length++] = (byte) (c == '+' && plusIsSpace ? ' ' : c);
      }
    }
    try {
      return StandardCharsets.UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(bytes, 0, length))
          .toString();
    } catch (CharacterCodingException e) {
      throw malformedUrlException("The text is not UTF-8.");
    }
  }

  private static Problem.ProblemException malformedUrlException(String detail) {
    return Problem.newException(400, RefusalCodes.ADDRESS_MALFORMED, detail);
  }
}
