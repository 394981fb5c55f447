package hotline.text;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Decodes a text file, whole or incrementally. It detects UTF-8, UTF-16 and UTF-32, removes byte
 * order marks, and converts all line endings to LF. Invalid input causes a {@link BadInput} that
 * names the file, line, column and cause.
 *
 * <p>This class is not thread-safe.
 */
public final class TextDecoder {
  private static final Charset WINDOWS_1252 = Charset.forName("windows-1252");
  private static final int CHARSET_DETECTION_BYTES = 4;
  private static final char BYTE_ORDER_MARK = 0xfeff;
  private static final char REPLACEMENT_CHARACTER = 0xfffd;

  private final String fileName;
  private final boolean lenient;
  private @Nullable CharsetDecoder decoder;
  private ByteBuffer undecodedBytes = ByteBuffer.allocate(0);
  private long lineNumber = 1;
  private long columnNumber = 1;
  private boolean afterCarriageReturn;
  private boolean usedWindows1252Fallback;

  private TextDecoder(String fileName, boolean lenient) {
    this.fileName = fileName;
    this.lenient = lenient;
  }

  /** Creates a decoder that rejects "ANSI" files, whose bytes do not identify their code page. */
  public static TextDecoder strict(String fileName) {
    return new TextDecoder(fileName, false);
  }

  /**
   * Creates a decoder that reads invalid UTF-8 as Windows-1252. This is a guess, so it must not be
   * used for text that will be signed.
   */
  public static TextDecoder lenient(String fileName) {
    return new TextDecoder(fileName, true);
  }

  /** Decodes a complete file. */
  public String decodeAll(byte[] bytes) {
    return decode(ByteBuffer.wrap(bytes), true);
  }

  /**
   * Decodes the next chunk. A character that is split between chunks is returned by the next call.
   */
  public String decodeNext(byte[] bytes, int offset, int length) {
    undecodedBytes =
        ByteBuffer.allocate(undecodedBytes.remaining() + length)
            .put(undecodedBytes)
            .put(bytes, offset, length)
            .flip();
    return decoder == null && undecodedBytes.remaining() < CHARSET_DETECTION_BYTES
        ? ""
        : decode(undecodedBytes, false);
  }

  /** Decodes the bytes that remain after the last chunk. */
  public String finish() {
    return decode(undecodedBytes, true);
  }

  /** Returns whether any byte was read as Windows-1252. */
  public boolean hasGuessedEncoding() {
    return usedWindows1252Fallback;
  }

  private String decode(ByteBuffer bytes, boolean isLastChunk) {
    if (decoder == null) {
      decoder = detectCharset(bytes).newDecoder();
    }
    boolean utf8 = decoder.charset().equals(StandardCharsets.UTF_8);
    CharBuffer chars = CharBuffer.allocate(bytes.remaining());
    CoderResult result = decoder.decode(bytes, chars, isLastChunk);
    while (result.isError() && lenient && utf8) {
      usedWindows1252Fallback = true;
      chars.put(new String(new byte[] {bytes.get()}, WINDOWS_1252));
      result = decoder.decode(bytes, chars, isLastChunk);
    }
    String text = normaliseLineEndings(chars.array(), chars.position());
    if (result.isError()) {
      throw new BadInput(
          utf8 ? "input.encoding" : "input.not-text", fileName, lineNumber, columnNumber);
    }
    return text;
  }

  /**
   * Normalizes line endings and tracks the line and column. It also removes a byte order mark at
   * the start of a line, which results from concatenating files.
   */
  private String normaliseLineEndings(char[] chars, int count) {
    int length = 0;
    for (int i = 0; i < count; i++) {
      char c = chars[i];
      if (!lenient && (c == 0 || c == REPLACEMENT_CHARACTER)) {
        throw new BadInput("input.not-text", fileName, lineNumber, columnNumber);
      }
      if (c == '\r' || (c == '\n' && !afterCarriageReturn)) {
        chars[length++] = '\n';
        lineNumber++;
        columnNumber = 1;
      } else if (c != '\n' && (c != BYTE_ORDER_MARK || columnNumber > 1)) {
        chars[length++] = c;
        columnNumber++;
      }
      afterCarriageReturn = c == '\r';
    }
    return new String(chars, 0, length);
  }

  /**
   * Detects the encoding from the byte order mark, or from the zero bytes of ASCII letters in
   * UTF-16.
   */
  private static Charset detectCharset(ByteBuffer bytes) {
    int head = 0;
    for (int i = 0; i < CHARSET_DETECTION_BYTES; i++) {
      head = (head << 8) | (i < bytes.limit() ? bytes.get(i) & 0xff : ' ');
    }
    if (head == 0xfffe0000 || head == 0x0000feff) {
      return StandardCharsets.UTF_32;
    }
    if (head >>> 16 == 0xfffe || (head != 0 && (head & 0x00ff00ff) == 0)) {
      return StandardCharsets.UTF_16LE;
    }
    return head >>> 16 == 0xfeff || (head != 0 && (head & 0xff00ff00) == 0)
        ? StandardCharsets.UTF_16BE
        : StandardCharsets.UTF_8;
  }
}
