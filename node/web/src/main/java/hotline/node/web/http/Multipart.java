package hotline.node.web.http;

import hotline.api.RefusalCodes;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A {@code multipart/form-data} form (RFC 7578), parsed from a complete body. It may have at most
 * {@value #PARTS_MAX} parts, of which one may be a file and the others are short texts. Any other
 * layout is refused, so that no two parsers can interpret a body differently.
 *
 * @param fields the text fields by name
 * @param file the content of the file, or null if none was chosen
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
public record Multipart(Map<String, List<String>> fields, byte @Nullable [] file) {
  public static final String MEDIA_TYPE = "multipart/form-data";

  private static final int PARTS_MAX = 16;
  private static final int PART_HEADER_BYTES_MAX = 1_024;
  private static final int TEXT_FIELD_BYTES_MAX = 8_192;
  private static final byte[] BLANK_LINE = {'\r', '\n', '\r', '\n'};
  private static final Pattern BOUNDARY_PATTERN =
      Pattern.compile(";\\s*boundary=(?:\"([^\"]{1,70})\"|([0-9A-Za-z'()+_,./:=?-]{1,70}))\\s*$");
  private static final Pattern DISPOSITION_PATTERN =
      Pattern.compile(
          "content-disposition: *form-data; *name=\"([A-Za-z0-9-]{1,40})\"(;"
              + " *filename=\"[^\"]*\")?",
          Pattern.CASE_INSENSITIVE);

  /** Parses a body. {@code contentType} is the complete header, including the boundary. */
  public static Multipart read(String contentType, byte[] body) {
    Matcher boundary = BOUNDARY_PATTERN.matcher(contentType);
    if (!boundary.find()) {
      throw malformedFormException();
    }
    String name = boundary.group(1) == null ? boundary.group(2) : boundary.group(1);
    return new Parser(body, ("--" + name).getBytes(StandardCharsets.ISO_8859_1)).read();
  }

  private static Problem.ProblemException malformedFormException() {
    return Problem.newException(
        400, RefusalCodes.FORM_MALFORMED, "The multipart form is malformed.");
  }

  /** Parses a body in a single pass. */
  private static final class Parser {
    private final byte[] body;
    private final byte[] firstDelimiter;
    private final byte[] partDelimiter;
    private final Map<String, List<String>> fields = new LinkedHashMap<>();
    private byte @Nullable [] file;
    private int position;

    private Parser(byte[] body, byte[] delimiter) {
      this.body = body;
      this.firstDelimiter = delimiter;
      this.partDelimiter =
          ("\r\n" + new String(delimiter, StandardCharsets.ISO_8859_1))
              .getBytes(StandardCharsets.ISO_8859_1);
    }

    private Multipart read() {
      consumeExpected(firstDelimiter);
      for (int parts = 0; parts <= PARTS_MAX; parts++) {
        if (skipIfNext("--\r\n") || skipIfNext("--")) {
          if (position != body.length) {
            throw malformedFormException();
          }
          return new Multipart(fields, file);
        }
        consumeExpected(new byte[] {'\r', '\n'});
        readPart();
      }
      throw malformedFormException();
    }

    private void readPart() {
      int blank =
          indexOfOrThrow(BLANK_LINE, Math.min(body.length, position + PART_HEADER_BYTES_MAX));
      String head = new String(body, position, blank - position, StandardCharsets.UTF_8);
      position = blank + BLANK_LINE.length;
      int end = indexOfOrThrow(partDelimiter, body.length);
      byte[] content = Arrays.copyOfRange(body, position, end);
      position = end + partDelimiter.length;
      Matcher disposition =
          head.lines()
              .map(DISPOSITION_PATTERN::matcher)
              .filter(Matcher::matches)
              .findFirst()
              .orElseThrow(Multipart::malformedFormException);
      if (disposition.group(2) == null) {
        fields
            .computeIfAbsent(disposition.group(1), _ -> new ArrayList<>())
            .add(decodeText(content));
      } else if (file == null) {
        file = isEmptyFilePlaceholder(disposition.group(2), content) ? null : content;
      } else {
        throw malformedFormException();
      }
    }

    /**
     * Returns whether the part is the empty, unnamed file that a browser sends when none was
     * chosen.
     */
    private static boolean isEmptyFilePlaceholder(String filename, byte[] content) {
      return content.length == 0 && filename.toLowerCase(Locale.ROOT).endsWith("filename=\"\"");
    }

    private static String decodeText(byte[] content) {
      if (content.length > TEXT_FIELD_BYTES_MAX) {
        throw malformedFormException();
      }
      try {
        return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(content)).toString();
      } catch (CharacterCodingException e) {
        throw malformedFormException();
      }
    }

    private void consumeExpected(byte[] expected) {
      if (!Arrays.equals(
          body,
          position,
          Math.min(body.length, position + expected.length),
          expected,
          0,
          expected.length)) {
        throw malformedFormException();
      }
      position += expected.length;
    }

    private boolean skipIfNext(String expected) {
      byte[] bytes = expected.getBytes(StandardCharsets.ISO_8859_1);
      boolean matches =
          Arrays.equals(
              body,
              position,
              Math.min(body.length, position + bytes.length),
              bytes,
              0,
              bytes.length);
      position += matches ? bytes.length : 0;
      return matches;
    }

    private int indexOfOrThrow(byte[] expected, int end) {
      for (int i = position; i + expected.length <= end; i++) {
        if (body[i] == expected[0]
            && Arrays.equals(body, i, i + expected.length, expected, 0, expected.length)) {
          return i;
        }
      }
      throw malformedFormException();
    }
  }
}
