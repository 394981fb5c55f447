package hotline.node.feed;

import hotline.text.BadInput;
import hotline.text.TextDecoder;
import hotline.traffic.csv.CsvColumns;
import hotline.traffic.pcap.Capture;
import hotline.traffic.pcap.CaptureReader;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.zip.GZIPInputStream;

/**
 * Streams a recording file of any size, decompressing it if it is gzipped. Read failures are thrown
 * as {@link UncheckedIOException}, because the decoders that pull the data do not declare I/O
 * exceptions.
 */
public final class RecordingFile implements Closeable {
  private static final int CHUNK_BYTES = 1 << 16;
  private static final byte[] GZIP_MAGIC = {0x1f, (byte) 0x8b, 8};

  private final Path path;
  private final SeekableByteChannel channel;
  private InputStream in;

  /** Opens the file. */
  public RecordingFile(Path path) throws IOException {
    this.path = path;
    channel = Files.newByteChannel(path);
    in = new BufferedInputStream(Channels.newInputStream(channel), CHUNK_BYTES);
    try {
      if (Arrays.equals(peek(GZIP_MAGIC.length), GZIP_MAGIC)) {
        in = new BufferedInputStream(new GZIPInputStream(in, CHUNK_BYTES), CHUNK_BYTES);
      }
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  /** Returns the share of the file that has been read, or 0 if it is a pipe. */
  public double progress() {
    try {
      return channel.position() / Math.max(1.0, (double) channel.size());
    } catch (IOException _) {
      return 0;
    }
  }

  /** Returns the next bytes without consuming them. */
  public byte[] peek(int count) throws IOException {
    in.mark(count);
    byte[] first = in.readNBytes(count);
    in.reset();
    return first;
  }

  /** Returns whether the file starts with the header of a packet capture. */
  public boolean isPacketCapture() throws IOException {
    return Capture.isCapture(peek(CaptureReader.FILE_HEADER));
  }

  /** Reads the next {@code count} bytes, or fewer at the end of the file. */
  public byte[] readBytes(int count) {
    try {
      return in.readNBytes(count);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns the file's lines, detecting the text encoding. A line longer than any decoder accepts
   * is truncated.
   */
  public Iterator<String> lines() {
    return lines(CsvColumns.LINE_LIMIT);
  }

  /** Returns the file's lines, of which those above the given length may be truncated. */
  public Iterator<String> lines(int lengthMax) {
    return new LineIterator(lengthMax);
  }

  @Override
  public void close() throws IOException {
    in.close();
  }

  private final class LineIterator implements Iterator<String> {
    private final TextDecoder decoder = TextDecoder.lenient(path.toString());
    private final Deque<String> completeLines = new ArrayDeque<>();
    private String partialLine = "";
    private boolean isAtEnd;
    private final int lengthMax;

    LineIterator(int lengthMax) {
      this.lengthMax = lengthMax;
    }

    @Override
    public boolean hasNext() {
      while (completeLines.isEmpty() && !isAtEnd) {
        Collections.addAll(completeLines, (partialLine + readNextText()).split("\n", -1));
        String last = completeLines.removeLast();
        partialLine = last.substring(0, Math.min(last.length(), lengthMax + 1));
        if (isAtEnd && !partialLine.isEmpty()) {
          completeLines.addLast(partialLine);
        }
      }
      return !completeLines.isEmpty();
    }

    private String readNextText() {
      byte[] chunk = readBytes(CHUNK_BYTES);
      isAtEnd = chunk.length == 0;
      try {
        return isAtEnd ? decoder.finish() : decoder.decodeNext(chunk, 0, chunk.length);
      } catch (BadInput e) {
        throw new UncheckedIOException(new FeedException(e.sentence()));
      }
    }

    @Override
    public String next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      return completeLines.removeFirst();
    }
  }
}
