package hotline.formats;

import hotline.text.BadInput;
import hotline.text.EncodedText;
import hotline.text.TextDecoder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.BoundedInputStream;
import org.apache.commons.io.input.CloseShieldInputStream;

/**
 * A reader that limits the length of each item in a file, and thereby the memory that a parser can
 * use for one item. The parser calls {@link #beginItem} at the start of each item. Reading throws
 * {@link BadInput} if too many characters are read between two such calls.
 */
final class ItemLimitedReader extends Reader {
  private static final int CHARS_PER_ITEM_MAX = 2_000_000;
  private static final int CHUNK_CHARS = 128 << 10;

  private final BoundedInputStream input;
  private final Reader text;
  private final long bytesMax;
  private CharBuffer decodedChunk = CharBuffer.allocate(0);
  private int currentItemCharCount;
  private int currentItemLineNumber = 1;
  private boolean endOfInput;

  /** Opens a file that is in UTF-8, or has a byte order mark. */
  ItemLimitedReader(byte[] file) throws IOException {
    this(new ByteArrayInputStream(file), file.length, StandardCharsets.UTF_8);
  }

  private ItemLimitedReader(InputStream in, long bytesMax, Charset charset) throws IOException {
    this.bytesMax = bytesMax;
    input = BoundedInputStream.builder().setInputStream(in).setMaxCount(bytesMax + 1).get();
    text = TextDecoder.open(input, charset);
  }

  /** Opens an XML document in an archive, in the encoding that it declares. */
  static ItemLimitedReader ofEntry(InputStream entry, long bytesMax) throws IOException {
    byte[] head = entry.readNBytes(EncodedText.HEAD_BYTES);
    return new ItemLimitedReader(
        new SequenceInputStream(new ByteArrayInputStream(head), CloseShieldInputStream.wrap(entry)),
        bytesMax,
        EncodedText.declaredIn(head).orElse(StandardCharsets.UTF_8));
  }

  /** Returns the beginning of the text without consuming it, so that its format can be detected. */
  String peekFirstChunk() throws IOException {
    refillChunk();
    return decodedChunk.toString();
  }

  void beginItem(int lineNumber) {
    currentItemCharCount = 0;
    currentItemLineNumber = lineNumber;
  }

  @Override
  public int read(char[] buffer, int offset, int length) throws IOException {
    refillChunk();
    int count = Math.min(length, decodedChunk.remaining());
    decodedChunk.get(buffer, offset, count);
    currentItemCharCount += count;
    if (currentItemCharCount > CHARS_PER_ITEM_MAX) {
      throw new BadInput("import.item-too-large", currentItemLineNumber);
    }
    return count == 0 && length > 0 ? -1 : count;
  }

  private void refillChunk() throws IOException {
    if (decodedChunk.hasRemaining() || endOfInput) {
      return;
    }
    char[] chars = new char[(int) Math.min(CHUNK_CHARS, bytesMax + 1)];
    int count;
    try {
      count = IOUtils.read(text, chars);
    } catch (BadInput e) {
      List<Object> location = e.sentence().values();
      throw new BadInput("import.malformed", location.get(1), location.get(2), "Unicode");
    }
    if (remainingByteAllowance() < 0) {
      throw new BadInput("import.zip-too-large");
    }
    endOfInput = count < chars.length;
    // RFC 8142 puts a record separator before each line of GeoJSON; DOS ends files with 0x1a.
    decodedChunk =
        CharBuffer.wrap(
            new String(chars, 0, count).replace((char) 0x1e, ' ').replace((char) 0x1a, ' '));
  }

  /** Returns how many more bytes may be read before the size limit is exceeded. */
  long remainingByteAllowance() {
    return bytesMax - input.getCount();
  }

  /** Leaves the underlying stream open, because an archive may have more entries. */
  @Override
  public void close() {}
}
