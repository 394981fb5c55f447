package hotline.connectors.tak;

import hotline.connectors.spi.SkipReason;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Cuts a stream of bytes into events. The stream is not an XML document, so it is cut at the tags
 * {@code <event} and {@code </event>}, and each piece is parsed alone.
 *
 * <p>Every start tag begins a new piece, so broken input never hides a later event. The result does
 * not depend on how the stream is divided into chunks. This class is not thread-safe.
 */
final class CotFramer {
  static final int EVENT_BYTES_MAX = 1 << 20;
  private static final byte[] START = "<event".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] END = "</event".getBytes(StandardCharsets.US_ASCII);

  /**
   * Matches what may precede an event: white space, a byte order mark, an XML declaration, other
   * processing instructions and comments.
   */
  private static final Pattern PREAMBLE =
      Pattern.compile("(?:[\\s\\x00\\uFEFF]++|<\\?[^<>]*+>|<!--[^<>]*+>){0,16}+");

  private enum State {
    BETWEEN_EVENTS,
    IN_EVENT,
    /** The rest of an oversized piece is being discarded. */
    DISCARDING
  }

  private final Consumer<String> events;
  private final Consumer<SkipReason> skipped;
  private byte[] buffer = new byte[4_096];
  private int length;
  private State state = State.BETWEEN_EVENTS;

  CotFramer(Consumer<String> events, Consumer<SkipReason> skipped) {
    this.events = events;
    this.skipped = skipped;
  }

  void accept(byte[] bytes, int count) {
    for (int i = 0; i < count; i++) {
      accept(bytes[i]);
    }
  }

  private void accept(byte next) {
    if (isWhiteSpace(next) && endsWith(END)) {
      return; // XML allows white space between the name of an end tag and its bracket.
    }
    boolean endsEvent = next == '>' && endsWith(END);
    if ((next == '>' || isWhiteSpace(next)) && endsWith(START)) {
      if (state == State.IN_EVENT
          || (state == State.BETWEEN_EVENTS
              && !PREAMBLE.matcher(decode(length - START.length)).matches())) {
        skipped.accept(SkipReason.MALFORMED);
      }
      retainLast(START.length);
      state = State.IN_EVENT;
    } else if (length == EVENT_BYTES_MAX) {
      skipped.accept(SkipReason.TOO_LONG);
      // The last bytes may be the beginning of a tag.
      retainLast(END.length);
      state = State.DISCARDING;
    }
    if (length == buffer.length) {
      buffer = Arrays.copyOf(buffer, 2 * length);
    }
    buffer[length++] = next;
    if (endsEvent) {
      if (state == State.IN_EVENT) {
        events.accept(decode(length));
      } else if (state == State.BETWEEN_EVENTS) {
        skipped.accept(SkipReason.MALFORMED);
      }
      length = 0;
      state = State.BETWEEN_EVENTS;
    }
  }

  private static boolean isWhiteSpace(byte next) {
    return next >= 0 && next <= ' ';
  }

  /** Decodes leniently, so that a call sign in another encoding does not hide its aircraft. */
  private String decode(int count) {
    return new String(buffer, 0, count, StandardCharsets.UTF_8);
  }

  private boolean endsWith(byte[] tag) {
    return length >= tag.length
        && Arrays.equals(buffer, length - tag.length, length, tag, 0, tag.length);
  }

  private void retainLast(int count) {
    System.arraycopy(buffer, length - count, buffer, 0, count);
    length = count;
  }
}
