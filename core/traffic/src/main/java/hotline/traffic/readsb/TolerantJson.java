package hotline.traffic.readsb;

import hotline.text.json.ParserFactories;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/**
 * Parses JSON whose structure is intact, but whose values may be invalid. Receivers print their
 * values without a JSON library, and one invalid value must not hide every aircraft in the file.
 */
final class TolerantJson {
  private static final JsonFactory FACTORY =
      ParserFactories.json()
          .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(16).build())
          .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
          .enable(JsonReadFeature.ALLOW_BACKSLASH_ESCAPING_ANY_CHARACTER)
          .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
          .enable(JsonReadFeature.ALLOW_LEADING_ZEROS_FOR_NUMBERS)
          .disable(StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION)
          .build();

  private static final int BYTE_ORDER_MARK_BYTES = 3;
  private static final byte[] NAN = "NaN".getBytes(StandardCharsets.US_ASCII);

  private TolerantJson() {}

  /** Returns a parser. No value that is used has a character outside ASCII, so these become "?". */
  static JsonParser parse(byte[] body) {
    byte[] bytes = body.clone();
    for (int i = BYTE_ORDER_MARK_BYTES; i < bytes.length; i++) {
      if (bytes[i] < 0) {
        bytes[i] = '?';
      } else if (bytes[i] == ':') {
        respellNonNumber(bytes, i + 1);
      }
    }
    return FACTORY.createParser(ObjectReadContext.empty(), bytes);
  }

  /** Replaces C's {@code nan} or {@code inf} at the start of a value with {@code NaN}. */
  private static void respellNonNumber(byte[] bytes, int from) {
    int at = from;
    while (at < bytes.length && (bytes[at] == ' ' || bytes[at] == '-')) {
      at++;
    }
    if (at + NAN.length <= bytes.length
        && ((bytes[at] == 'n' && bytes[at + 1] == 'a' && bytes[at + 2] == 'n')
            || (bytes[at] == 'i' && bytes[at + 1] == 'n' && bytes[at + 2] == 'f'))) {
      Arrays.fill(bytes, from, at, (byte) ' ');
      System.arraycopy(NAN, 0, bytes, at, NAN.length);
    }
  }
}
