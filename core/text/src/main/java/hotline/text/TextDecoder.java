package hotline.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/**
 * Turns the bytes of a file into text, without guessing. The file is in the encoding that its byte
 * order mark gives, or else in the one that the caller names. All line endings become LF. Invalid
 * input causes a {@link BadInput} that names the file, line and column.
 *
 * <p>This class is not thread-safe.
 */
public final class TextDecoder extends Reader {
  private static final char BYTE_ORDER_MARK = '\uFEFF';
  private static final char REPLACEMENT = '\uFFFD';

  /** A noncharacter that stands for invalid bytes, so that their line and column are known. */
  private static final char INVALID = '\uFFFF';

  private enum Strictness {
    /** Also refuses zero bytes, and the traces of an earlier wrong decoding. */
    INTACT,
    DECODABLE,
    ANYTHING
  }

  private final Reader source;
  private final String fileName;
  private final Strictness strictness;
  private final boolean isUtf8;
  private long line = 1;
  private long column = 1;
  private boolean isAfterCarriageReturn;

  private TextDecoder(InputStream in, Charset named, String fileName, Strictness strictness)
      throws IOException {
    BOMInputStream bytes =
        BOMInputStream.builder()
            .setInputStream(in)
            .setByteOrderMarks(
                ByteOrderMark.UTF_8,
                ByteOrderMark.UTF_16LE,
                ByteOrderMark.UTF_16BE,
                ByteOrderMark.UTF_32LE,
                ByteOrderMark.UTF_32BE)
            .get();
    Charset charset = bytes.hasBOM() ? Charset.forName(bytes.getBOMCharsetName()) : named;
    source =
        new InputStreamReader(
            bytes,
            charset
                .newDecoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .onUnmappableCharacter(CodingErrorAction.REPLACE)
                .replaceWith(String.valueOf(INVALID)));
    isUtf8 = charset.equals(UTF_8);
    this.fileName = fileName;
    this.strictness = strictness;
  }

  /** Decodes a file whose text must be exact, such as settings, terms or a password. */
  public static String decodeStrictly(byte[] bytes, String fileName) {
    return decodeAll(bytes, UTF_8, fileName, Strictness.INTACT);
  }

  /** Decodes an imported file, which may have a damaged character in a part that is not read. */
  public static String decode(byte[] bytes, String fileName) {
    return decodeAll(bytes, UTF_8, fileName, Strictness.DECODABLE);
  }

  /** Decodes a file of which only the ASCII characters matter. Invalid bytes become U+FFFD. */
  public static String decodeReplacing(byte[] bytes, Charset charset) {
    return decodeAll(bytes, charset, "", Strictness.ANYTHING);
  }

  private static String decodeAll(
      byte[] bytes, Charset charset, String fileName, Strictness strictness) {
    try {
      return new TextDecoder(new ByteArrayInputStream(bytes), charset, fileName, strictness)
          .readAllAsString();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read from memory", e);
    }
  }

  /** Opens an imported file. Reading throws {@link BadInput} at the first invalid byte. */
  public static Reader open(InputStream in, Charset charset) throws IOException {
    return new TextDecoder(in, charset, charset.name(), Strictness.DECODABLE);
  }

  /** Opens a stream in the way in which {@link #decodeReplacing} decodes a file in UTF-8. */
  public static Reader openReplacing(InputStream in) throws IOException {
    return new TextDecoder(in, UTF_8, "", Strictness.ANYTHING);
  }

  /** Returns whether a file is valid in the encoding of its byte order mark, or else in UTF-8. */
  static boolean isUnicode(byte[] bytes) {
    try (Reader text = open(new ByteArrayInputStream(bytes), UTF_8)) {
      text.transferTo(Writer.nullWriter());
      return true;
    } catch (IOException | BadInput _) {
      return false;
    }
  }

  @Override
  public int read(char[] buffer, int offset, int length) throws IOException {
    int count;
    do {
      count = source.read(buffer, offset, length);
      count = count > 0 ? normalise(buffer, offset, count) : count;
    } while (count == 0 && length > 0);
    return count;
  }

  /**
   * Converts the line endings in place, and returns the number of characters that remain. It also
   * removes a byte order mark at the start of a line, which results from concatenating files.
   */
  private int normalise(char[] chars, int offset, int count) {
    int end = offset;
    for (int i = offset; i < offset + count; i++) {
      char c = chars[i];
      if (c == INVALID && strictness != Strictness.ANYTHING) {
        throw new BadInput(isUtf8 ? "input.encoding" : "input.not-text", fileName, line, column);
      }
      if ((c == 0 || c == REPLACEMENT) && strictness == Strictness.INTACT) {
        throw new BadInput("input.not-text", fileName, line, column);
      }
      if (c == '\r' || (c == '\n' && !isAfterCarriageReturn)) {
        chars[end++] = '\n';
        line++;
        column = 1;
      } else if (c != '\n' && (c != BYTE_ORDER_MARK || column > 1)) {
        chars[end++] = c == INVALID ? REPLACEMENT : c;
        column++;
      }
      isAfterCarriageReturn = c == '\r';
    }
    return end - offset;
  }

  @Override
  public void close() throws IOException {
    source.close();
  }
}
