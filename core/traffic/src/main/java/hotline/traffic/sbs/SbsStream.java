package hotline.traffic.sbs;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits a BaseStation stream into lines. The input may arrive in chunks of any size.
 *
 * <p>An overlong line is truncated to one byte more than {@link SbsLine#LENGTH_LIMIT}, so that
 * {@link SbsLine#parse} rejects it. At most one line is buffered. This class is not thread-safe.
 */
public final class SbsStream {
  private final byte[] lineBuffer = new byte[SbsLine.LENGTH_LIMIT + 1];
  private int bufferedByteCount;

  /**
   * Consumes the first {@code length} bytes and returns the lines that they complete, without
   * terminators.
   */
  public List<String> add(byte[] bytes, int length) {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < length; i++) {
      byte each = bytes[i];
      if (each == '\n' || each == '\r') {
        if (bufferedByteCount > 0) {
          lines.add(new String(lineBuffer, 0, bufferedByteCount, StandardCharsets.ISO_8859_1));
        }
        bufferedByteCount = 0;
      } else if (bufferedByteCount < lineBuffer.length) {
        lineBuffer[bufferedByteCount++] = each;
      }
    }
    return lines;
  }
}
