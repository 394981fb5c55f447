package hotline.formats;

import hotline.text.BadInput;
import hotline.text.TextDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.CharBuffer;
import java.util.List;

/**
 * A reader that limits the length of each item in a file, and thereby the memory that a parser can
 * use for one item. The parser calls {@link #beginItem} at the start of each item. Reading throws
 * {@link BadInput} if too many characters are read between two such calls.
 */
final class ItemLimitedReader extends Reader {
  private static final int CHARS_PER_ITEM_MAX = 2_000_000;
  private static final int READ_CHUNK_BYTES = 128 << 10;

  private final InputStream input;
  private final TextDecoder decoder = TextDecoder.lenient("");
  private CharBuffer decodedChunk = CharBuffer.allocate(0);
  private long remainingByteAllowance;
  private int currentItemCharCount;
  private int currentItemLineNumber = 1;
  private boolean endOfInput;

  ItemLimitedReader(InputStream input, long bytesMax) {
    this.input = input;
    this.remainingByteAllowance = bytesMax;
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
    while (!decodedChunk.hasRemaining() && !endOfInput) {
      byte[] bytes = input.readNBytes(READ_CHUNK_BYTES);
      remainingByteAllowance -= bytes.length;
      if (remainingByteAllowance < 0) {
        throw new BadInput("import.zip-too-large");
      }
      endOfInput = bytes.length == 0;
      try {
        String text = endOfInput ? decoder.finish() : decoder.decodeNext(bytes, 0, bytes.length);
        // RFC 8142 puts a record separator before each line of GeoJSON; DOS ends files with 0x1a.
        decodedChunk = CharBuffer.wrap(text.replace((char) 0x1e, ' ').replace((char) 0x1a, ' '));
      } catch (BadInput e) {
        List<Object> location = e.sentence().values();
        throw new BadInput("import.malformed", location.get(1), location.get(2), "Unicode");
      }
    }
  }

  /** Returns how many more bytes may be read before the size limit is exceeded. */
  long remainingByteAllowance() {
    return remainingByteAllowance;
  }

  boolean isEncodingGuessed() {
    return decoder.hasGuessedEncoding();
  }

  /** Leaves the underlying stream open, because an archive may have more entries. */
  @Override
  public void close() {}
}
