package hotline.connectors.tak;

import hotline.connectors.spi.SkipReason;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Splits the byte stream from a TAK server into events. The stream is not an XML document, so it is
 * split at the tags {@code <event} and {@code </event>}, and each piece is parsed alone.
 *
 * <p>Every start tag begins a new piece, so malformed input never prevents a later event from being
 * read. The result does not depend on how the stream is divided into chunks. This class is not
 * thread-safe.
 */
final class CotFramer {
  static final int EVENT_BYTES_MAX = 1 << 20;
  private static final byte[] EVENT_START_TAG = "<event".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] EVENT_END_TAG = "</event".getBytes(StandardCharsets.US_ASCII);

  /**
   * Matches what may precede an event: white space, a byte order mark, an XML declaration, other
   * processing instructions and comments.
   */
  private static final Pattern EVENT_PREAMBLE_PATTERN =
      Pattern.compile("(?:[\\s\\x00\\uFEFF]++|<\\?[^<>]*+>|<!--[^<>]*+>){0,16}+");

  private enum State {
    BETWEEN_EVENTS,
    IN_EVENT,
    /** The rest of an oversized event is being discarded. */
    DISCARDING
  }

  private final Consumer<String> eventConsumer;
  private final Consumer<SkipReason> skipReasonConsumer;
  private byte[] buffer = new byte[4_096];
  private int bufferedByteCount;
  private State state = State.BETWEEN_EVENTS;

  CotFramer(Consumer<String> eventConsumer, Consumer<SkipReason> skipReasonConsumer) {
    this.eventConsumer = eventConsumer;
    this.skipReasonConsumer = skipReasonConsumer;
  }

  void accept(byte[] bytes, int count) {
    for (int i = 0; i < count; i++) {
      accept(bytes[i]);
    }
  }

  private void accept(byte next) {
    if (isWhiteSpace(next) && bufferEndsWith(EVENT_END_TAG)) {
      return; // XML allows white space between the name of an end tag and its bracket.
    }
    boolean endsEvent = next == '>' && bufferEndsWith(EVENT_END_TAG);
    if ((next == '>' || isWhiteSpace(next)) && bufferEndsWith(EVENT_START_TAG)) {
      if (state == State.IN_EVENT
          || (state == State.BETWEEN_EVENTS
              && !EVENT_PREAMBLE_PATTERN
                  .matcher(decodeBufferAsUtf8(bufferedByteCount - EVENT_START_TAG.length))
                  .matches())) {
        skipReasonConsumer.accept(SkipReason.MALFORMED);
      }
      retainLastBytes(EVENT_START_TAG.length);
      state = State.IN_EVENT;
    } else if (bufferedByteCount == EVENT_BYTES_MAX) {
      skipReasonConsumer.accept(SkipReason.TOO_LONG);
      // Discard the oversized event except for its last few bytes, which may be the beginning of an
      // XML tag.
      retainLastBytes(EVENT_END_TAG.length);
      state = State.DISCARDING;
    }
    if (bufferedByteCount == buffer.length) {
      buffer = Arrays.copyOf(buffer, 2 * bufferedByteCount);
    }
    buffer[bufferedByteCount++] = next;
    if (endsEvent) {
      if (state == State.IN_EVENT) {
        eventConsumer.accept(decodeBufferAsUtf8(bufferedByteCount));
      } else if (state == State.BETWEEN_EVENTS) {
        skipReasonConsumer.accept(SkipReason.MALFORMED);
      }
      bufferedByteCount = 0;
      state = State.BETWEEN_EVENTS;
    }
  }

  private static boolean isWhiteSpace(byte next) {
    return next >= 0 && next <= ' ';
  }

  /**
   * Decodes the buffer as UTF-8, replacing invalid bytes, so that an aircraft is not lost because
   * its call sign uses another encoding.
   */
  private String decodeBufferAsUtf8(int count) {
    return new String(buffer, 0, count, StandardCharsets.UTF_8);
  }

  private boolean bufferEndsWith(byte[] tag) {
    return bufferedByteCount >= tag.length
        && Arrays.equals(
            buffer, bufferedByteCount - tag.length, bufferedByteCount, tag, 0, tag.length);
  }

  private void retainLastBytes(int count) {
    System.arraycopy(buffer, bufferedByteCount - count, buffer, 0, count);
    bufferedByteCount = count;
  }
}
